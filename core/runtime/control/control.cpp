#include "control/control.h"

#include "base/digest.h"
#include "control/fault_endpoint.h"
#include "net/clock.h"

#include <algorithm>
#include <future>

namespace zk::control {

namespace {

constexpr std::size_t kEventsWaiting = 16 * 1024; // more are left out: the view tells where servers stand
constexpr std::size_t kControlBehind =
    256 * 1024; // of what is to be written: who is so far behind is told less
constexpr std::size_t kControlOutputLimit = 32 * 1024 * 1024; // of answers to one who does not read them
constexpr std::size_t kConnectionLimit = 64;
constexpr Duration kViewEvery = std::chrono::milliseconds(100); // zxids move on without a word
// Events of transactions that are told in that time: enough to follow the servers, whatever their load.
constexpr int kTransactionsTold = 180;
constexpr Duration kHelloPatience = std::chrono::seconds(5);
constexpr Duration kFirstPatience = std::chrono::minutes(1); // until somebody is attached, where one must be

} // namespace

struct ControlServer::Connection : net::StreamUser {
    Connection(ControlServer& of, std::uint64_t number, std::unique_ptr<net::Stream> open)
        : owner(of), id(number), stream(std::move(open)), deadline(of.thread_->loop()) {}

    void received(std::string_view bytes) override {
        in.append(bytes);
        const std::string input = std::move(in);
        in.clear();
        ControlServer& server = owner;
        const std::uint64_t self = id;
        std::size_t at = 0;
        for (;;) {
            const auto frame = takeFrame(input, at);
            if (!frame) return server.remove(self);
            if (!*frame) break;
            if (!take(**frame)) return server.remove(self);
            if (!server.connections_.contains(self)) return; // it did not read what we said
        }
        in = input.substr(at);
    }

    bool take(std::string_view payload) {
        if (greeted) {
            jute::Reader reader(payload);
            ControlRequest request;
            jute::read(reader, request);
            if (reader.ok()) owner.carryOut(id, request, reader.rest());
            return reader.ok();
        }
        const auto hello = jute::decode<ControlHello>(payload);
        if (!hello || hello->version != kControlVersion || !isSameSecret(hello->token, owner.token_))
            return false;
        greeted = true;
        deadline.cancel();
        owner.sendView(*this, encodeView(owner.ensemble_.view()));
        return true;
    }

    // Is it to be told more now? Otherwise it gets the state as it is then, once it has read the rest.
    bool follows() {
        if (greeted && out.size() > kControlBehind) behind = true;
        return greeted && !behind;
    }
    void drained() override {
        if (!std::exchange(behind, false)) return;
        owner.sendView(*this, encodeView(owner.ensemble_.view()));
    }
    void lost(const Sentence&) override { owner.remove(id); }

    ControlServer& owner;
    const std::uint64_t id;
    std::unique_ptr<net::Stream> stream;
    net::Timer deadline; // to say hello
    std::string in, out;
    bool greeted = false, transactions = false;
    bool behind = false; // something was left out
    std::unique_ptr<FaultEndpoint> faults; // Null until its first fault request.
};

Result<std::unique_ptr<ControlServer>> ControlServer::open(ensemble::Ensemble& ensemble, std::string token,
                                                           ensemble::ServerFaults* faults) {
    std::unique_ptr<ControlServer> server(new ControlServer(ensemble, std::move(token)));
    server->serverFaults_ = faults;
    if (faults == nullptr) server->journal_.emplace();
    std::promise<Result<void>> opened;
    server->thread_->post([&] {
        auto listener =
            net::Listener::open(server->thread_->loop(), "127.0.0.1", 0, 0, Core::tr("control port"));
        if (!listener) return opened.set_value(listener.error());
        server->listener_ = std::move(*listener);
        server->port_ = server->listener_->port();
        server->listener_->accept(
            [self = server.get()](std::unique_ptr<net::Stream> stream) { self->accepted(std::move(stream)); },
            [](const Sentence&) {});
        server->watchView();
        opened.set_value({});
    });
    if (const auto result = opened.get_future().get(); !result) return result.error();
    server->watching_ = ensemble.subscribe(*server);
    return server;
}

ControlServer::ControlServer(ensemble::Ensemble& ensemble, std::string token)
    : ensemble_(ensemble), token_(std::move(token)), events_(kEventsWaiting), viewTimer_(thread_->loop()),
      firstTimer_(thread_->loop()) {}

ControlServer::~ControlServer() {
    watching_.reset();
    thread_->post([this] {
        transactions_.reset();
        viewTimer_.cancel();
        firstTimer_.cancel();
        listener_.reset();
        connections_.clear();
    });
    thread_->finish();
}

void ControlServer::onShutDown(std::function<void()> shutDown) {
    thread_->post([this, shutDown = std::move(shutDown)] { shutDown_ = shutDown; });
}

void ControlServer::onLeft(std::function<void()> left) {
    thread_->post([this, left = std::move(left)] {
        left_ = left;
        firstTimer_.at(net::now() + kFirstPatience, [this] { tellLeft(); });
    });
}

void ControlServer::admitOthers() {
    thread_->post([this] { joined_.open(); });
}

bool ControlServer::closeIfUnused() {
    const auto isUnused = std::make_shared<std::promise<bool>>();
    thread_->post([this, isUnused] {
        if (joined_.empty()) joined_.close();
        isUnused->set_value(joined_.empty());
    });
    return isUnused->get_future().get();
}

void ControlServer::tellLeft() {
    const bool attached =
        std::ranges::any_of(connections_, [](const auto& one) { return one.second->greeted; });
    if (left_ && !attached) left_();
}

void ControlServer::event(const trace::Event& event) {
    if (trace::isOfTransaction(event) && ration_.fetch_sub(1) <= 0) return;
    if (events_.put(event)) thread_->post([this] { tellEvents(); });
}

void ControlServer::changed() {
    thread_->post([this] { tellView(); });
}

void ControlServer::accepted(std::unique_ptr<net::Stream> stream) {
    if (connections_.size() >= kConnectionLimit) return;
    const std::uint64_t id = ++lastId_;
    Connection& connection =
        *connections_.emplace(id, std::make_unique<Connection>(*this, id, std::move(stream))).first->second;
    connection.deadline.at(net::now() + kHelloPatience, [this, id] { remove(id); });
    connection.stream->start(connection, connection.out);
}

void ControlServer::remove(std::uint64_t connection) {
    const auto found = connections_.find(connection);
    if (found == connections_.end()) return;
    found->second->stream->close();
    const bool wasAttached = found->second->greeted;
    // Later: its own calls may still be under way.
    thread_->post([gone = std::make_shared<std::unique_ptr<Connection>>(std::move(found->second))] {});
    connections_.erase(found);
    joined_.remove(connection);
    if (wasAttached) tellLeft();
}

void ControlServer::carryOut(std::uint64_t connection, const ControlRequest& request, std::string_view rest) {
    // Outcomes come on the hosts' threads, perhaps after our end.
    const auto done = [this, thread = thread_, connection, id = request.id](const Sentence& problem) {
        thread->post([this, connection, id, problem] { answer(connection, id, problem, {}); });
    };
    const auto verb = static_cast<ensemble::Verb>(request.verb);
    if (ensemble::findLabCommand(verb) == nullptr)
        return done(Core::tr("The process that runs this lab does not support this operation, because "
                             "it is a different version of Vivarium."));
    switch (static_cast<ControlOp>(request.op)) {
    case ControlOp::Act: return ensemble_.act(verb, request.sid, done);
    case ControlOp::ActOnAll: return ensemble_.actOnAll(verb, done);
    case ControlOp::ActOnLink: {
        if (request.verb > static_cast<std::int32_t>(ensemble::LinkVerb::Heal)) break;
        const auto [from, to] = unpackLink(request.sid);
        return ensemble_.actOnLink(static_cast<ensemble::LinkVerb>(request.verb), from, to, done);
    }
    case ControlOp::Configure: {
        auto change = decodeChange(rest);
        return change ? ensemble_.configure(std::move(*change), done) : done(change.error().sentence());
    }
    case ControlOp::Status:
        return ensemble_.status(request.sid, [this, thread = thread_, connection, id = request.id](
                                                 const std::optional<admin::NodeStatus>& status) {
            thread->post([this, connection, id, body = status ? encodeStatus(*status) : std::string()] {
                answer(connection, id, {}, body);
            });
        });
    case ControlOp::Fault: return performFault(*connections_.at(connection), request.id, rest);
    case ControlOp::RecentElections:
        tellEvents();
        return answer(connection, request.id, {}, journal_ ? journal_->encode() : std::string());
    case ControlOp::RecentLog: tellEvents(); return answer(connection, request.id, {}, log_.encode());
    case ControlOp::Join: return joined_.request(connection, [done] { done({}); });
    case ControlOp::Transactions:
        connections_.at(connection)->transactions = request.flag;
        return followTransactions();
    case ControlOp::ShutDown:
        if (!shutDown_)
            return done(
                Core::tr("This lab runs inside a console window, so it cannot be shut down from here. "
                         "Stop its servers instead, or close the lab in that window."));
        joined_.close();
        done({});
        thread_->post([shutDown = shutDown_] { shutDown(); }); // after the answer is written
        return;
    }
    done(Core::tr("The process that runs this lab does not support this request, because it is a "
                  "different version of Vivarium."));
}

void ControlServer::performFault(Connection& connection, std::int64_t id, std::string_view request) {
    // The callbacks may run after this object is destroyed. Its thread then runs no more work.
    if (!connection.faults)
        connection.faults = std::make_unique<FaultEndpoint>(
            ensemble_.faultInjector(), serverFaults_,
            [this, thread = std::weak_ptr(thread_), to = connection.id](ensemble::LossReport report) {
                if (const auto alive = thread.lock()) alive->post([this, to, report] { sendReport(to, report); });
            });
    connection.faults->perform(request,
                               [this, thread = thread_, to = connection.id, id](Result<std::string> body) {
                                   thread->post([this, to, id, body = std::move(body)] {
                                       if (!body) return answer(to, id, body.error().sentence(), {});
                                       answer(to, id, {}, *body);
                                   });
                               });
}

void ControlServer::sendReport(std::uint64_t connection, const ensemble::LossReport& report) {
    const auto found = connections_.find(connection);
    if (found == connections_.end()) return;
    say(*found->second, {static_cast<std::int32_t>(ControlWhat::Report), 0, {}, jute::encode(report)});
}

void ControlServer::sendView(Connection& connection, std::string view) {
    say(connection, {static_cast<std::int32_t>(ControlWhat::View), shutDown_ ? 0 : 1, {}, std::move(view)});
}

void ControlServer::answer(std::uint64_t connection, std::int64_t id, const Sentence& problem,
                           std::string body) {
    tellEvents(); // what happened comes before what came of it
    tellView();
    const auto found = connections_.find(connection);
    if (found == connections_.end()) return;
    Connection& asker = *found->second; // which may be removed now, and goes later
    if (problem) body = jute::encode(problem);
    say(asker, {static_cast<std::int32_t>(ControlWhat::Answer), id, problem.english(), std::move(body)});
    if (asker.out.size() > kControlOutputLimit) remove(connection);
}

std::vector<ControlServer::Connection*> ControlServer::followers() {
    std::vector<Connection*> found;
    for (const auto& [id, connection] : connections_)
        if (connection->follows()) found.push_back(connection.get());
    return found;
}

void ControlServer::tellEvents() {
    const auto taken = events_.take();
    if (ration_ <= 0) followTransactions();
    if (journal_)
        for (const trace::Event& event : taken.values) {
            journal_->recordEvent(event);
            log_.record(event);
        }
    const std::vector<Connection*> told = followers();
    if (taken.values.empty() || told.empty()) return;
    std::string frames;
    for (const trace::Event& event : taken.values)
        appendFrame(frames,
                    ControlMessage{static_cast<std::int32_t>(ControlWhat::Event), 0, {}, encodeEvent(event)});
    for (Connection* const connection : told) {
        connection->out += frames;
        connection->stream->flush();
    }
}

void ControlServer::tellView() {
    if (connections_.empty() && !journal_) return;
    const ensemble::EnsembleView current = ensemble_.view();
    if (journal_) journal_->recordView(current, net::now());
    if (connections_.empty()) return;
    std::string view = encodeView(current);
    if (view == toldView_) return;
    toldView_ = std::move(view);
    for (Connection* const connection : followers())
        sendView(*connection, toldView_);
}

void ControlServer::watchView() {
    tellView();
    ration_ = kTransactionsTold;
    followTransactions();
    viewTimer_.at(net::now() + kViewEvery, [this] { watchView(); });
}

// While somebody wants to know of them, and until the ration is used up: servers need not tell more.
void ControlServer::followTransactions() {
    const bool wanted = ration_ > 0 && std::ranges::any_of(connections_, [](const auto& one) {
                            return one.second->transactions;
                        });
    if (!wanted)
        transactions_.reset();
    else if (!transactions_)
        transactions_ = ensemble_.listenToTransactions(*this);
}

void ControlServer::say(Connection& connection, const ControlMessage& message) {
    appendFrame(connection.out, message);
    connection.stream->flush();
}

} // namespace zk::control
