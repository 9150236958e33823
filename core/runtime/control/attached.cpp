#include "control/attached.h"

#include "base/error_message.h"
#include "control/election_journal.h"
#include "control/recent_log.h"
#include "control/remote_faults.h"
#include "ensemble/observers.h"
#include "net/clock.h"
#include "net/loop_thread.h"

#include <atomic>
#include <future>
#include <map>
#include <mutex>

namespace zk::control {

namespace {

Sentence cutOff() {
    return Core::tr("The connection to the process that runs this lab was lost and is being restored. "
                    "Check whether the operation took effect.");
}
Sentence gone() {
    return Core::tr("The process that was running this lab has exited.");
}
constexpr Duration kRelinkPause = std::chrono::milliseconds(200);
constexpr int kRelinkRefusals = 10; // in a row, by who takes the connection: it is another process by now

ControlRequest requestOf(ControlOp op, std::int64_t operand = 0, bool flag = false, std::int32_t verb = 0) {
    return {0, static_cast<std::int32_t>(op), verb, operand, flag};
}

class Attached : public AttachedEnsemble, public ensemble::ElectionMemory, private net::StreamUser {
  public:
    explicit Attached(std::int32_t version) : version_(version) {}
    ~Attached() override {
        thread_.post([this] {
            again_.cancel();
            dial_.reset();
            stream_.reset();
            first_ = nullptr;
            gone_ = true;
            held_.clear();
            failAll(gone());
        });
        thread_.finish();
    }

    void open(std::uint16_t port, const std::string& token, Duration patience,
              std::function<void(Sentence)> first) {
        thread_.post([=, this] {
            port_ = port, token_ = token, patience_ = patience;
            first_ = first;
            link();
        });
    }

    ensemble::EnsembleView view() const override {
        const std::lock_guard lock(mutex_);
        return view_;
    }

    void act(ensemble::Verb verb, std::int64_t operand, std::function<void(Sentence)> done) override {
        ask(requestOf(ControlOp::Act, operand, false, static_cast<std::int32_t>(verb)), done);
    }
    void actOnAll(ensemble::Verb verb, std::function<void(Sentence)> done) override {
        ask(requestOf(ControlOp::ActOnAll, 0, false, static_cast<std::int32_t>(verb)), done);
    }
    void actOnLink(ensemble::LinkVerb verb, Sid from, Sid to, std::function<void(Sentence)> done) override {
        ask(requestOf(ControlOp::ActOnLink, packLink({from, to}), false, static_cast<std::int32_t>(verb)),
            done);
    }
    void configure(ensemble::LabChange change, std::function<void(Sentence)> done) override {
        ask(requestOf(ControlOp::Configure), done, encodeChange(change));
    }
    void shutDown(std::function<void(Sentence)> done) override { ask(requestOf(ControlOp::ShutDown), done); }
    bool refusesShutDown() const override { return refusesShutDown_; }
    void join(std::function<void(Sentence)> done) override {
        ask(requestOf(ControlOp::Join), done);
    }

    void recentLog(std::function<void(Result<std::vector<trace::Event>>)> done) override {
        send(requestOf(ControlOp::RecentLog), [done = std::move(done)](const ControlMessage& answer) {
            if (const Sentence problem = problemOf(answer)) return done(makeError(problem));
            done(decodeRecentLog(answer.body));
        });
    }

    void status(Sid sid, std::function<void(std::optional<admin::NodeStatus>)> done) override {
        send(requestOf(ControlOp::Status, sid), [done = std::move(done)](const ControlMessage& answer) {
            auto status = answer.body.empty() ? Result<admin::NodeStatus>(Error{Errc::Malformed, {}})
                                              : decodeStatus(answer.body);
            if (status)
                done(std::move(*status));
            else
                done(std::nullopt);
        });
    }

    void recentElections(std::function<void(ensemble::RecentElections)> done) override {
        send(requestOf(ControlOp::RecentElections), [done = std::move(done)](const ControlMessage& answer) {
            done(answer.text.empty() ? decodeElectionJournal(answer.body) : ensemble::RecentElections());
        });
    }

    ensemble::Subscription subscribe(ensemble::Observer& observer) override {
        return observers_.subscribe(observer);
    }
    ensemble::Subscription listenToTransactions(ensemble::Observer& observer) override {
        auto subscription = observers_.listenToTransactions(observer);
        thread_.post([this] { askForTransactions(); });
        return subscription;
    }

    ensemble::FaultInjector* faultInjector() override { return &faults_; }
    ensemble::ServerFaults& serverFaults() override { return faults_; }

  private:
    using Answered = std::function<void(const ControlMessage&)>;

    void sendFault(const FaultRequest& request, RemoteFaults::Response response) {
        send(
            requestOf(ControlOp::Fault),
            [response = std::move(response)](const ControlMessage& answer) {
                if (const Sentence problem = problemOf(answer)) return response(makeError(problem));
                response(answer.body);
            },
            jute::encode(request));
    }

    static ControlMessage refusal(const Sentence& why) {
        return {static_cast<std::int32_t>(ControlWhat::Answer), 0, why.english(), jute::encode(why)};
    }
    static Sentence problemOf(const ControlMessage& answer) {
        if (answer.text.empty()) return {};
        jute::Reader in(answer.body);
        Sentence problem;
        jute::read(in, problem);
        return in.ok() && problem ? problem : Sentence::data(answer.text);
    }

    void ask(const ControlRequest& request, std::function<void(Sentence)> done, std::string rest = {}) {
        send(
            request, [done = std::move(done)](const ControlMessage& answer) { done(problemOf(answer)); },
            std::move(rest));
    }

    // `rest` follows the request in the same frame.
    void send(ControlRequest request, Answered answered, std::string rest = {}) {
        thread_.post([this, request, answered = std::move(answered), rest = std::move(rest)]() mutable {
            if (gone_) return answered(refusal(gone()));
            request.id = ++lastId_;
            waiting_[request.id] = std::move(answered);
            const std::string payload = jute::encode(request) + rest;
            if (!linked_) return held_.push_back({request.id, payload});
            jute::Writer(out_).bytes(payload);
            stream_->flush();
        });
    }

    void link() {
        dial_ = std::make_unique<net::Dial>(thread_.loop(), "127.0.0.1", port_, patience_,
                                            [this](Result<std::unique_ptr<net::Stream>> stream) {
                                                if (!stream) return notLinked(stream.error());
                                                stream_ = std::move(*stream);
                                                in_.clear();
                                                out_.clear();
                                                stream_->start(*this, out_);
                                                appendFrame(out_, ControlHello{version_, token_});
                                                stream_->flush();
                                            });
    }

    // A host that is busy takes its time; one that has ended listens no more.
    void notLinked(const Error& why) {
        if (first_) return opened(why.sentence());
        if (why.code == boost::system::errc::connection_refused) return end();
        linkAgain();
    }

    void linkAgain(Duration pause = kRelinkPause) {
        again_.at(net::now() + pause, [this] { link(); });
    }

    // The host has sent its view, so it takes requests.
    void linked() {
        if (std::exchange(linked_, true)) return;
        refusals_ = 0;
        transactions_ = false;
        for (const auto& [id, payload] : std::exchange(held_, {}))
            jute::Writer(out_).bytes(payload);
        stream_->flush();
        askForTransactions();
    }

    // Asks for events of transactions while somebody listens to them. This request has no answer.
    void askForTransactions() {
        const bool wanted = observers_.wantTransactions();
        if (!linked_ || std::exchange(transactions_, wanted) == wanted) return;
        appendFrame(out_, requestOf(ControlOp::Transactions, 0, wanted));
        stream_->flush();
    }

    void received(std::string_view bytes) override {
        in_.append(bytes);
        std::size_t at = 0;
        for (;;) {
            const auto frame = takeFrame(in_, at);
            if (!frame) return lost(frame.error().sentence());
            if (!*frame) break;
            auto message = jute::decode<ControlMessage>(**frame);
            if (!message) return lost(message.error().sentence());
            take(*message);
        }
        in_.erase(0, at);
    }

    void take(const ControlMessage& message) {
        switch (static_cast<ControlWhat>(message.what)) {
        case ControlWhat::Answer:
            if (const auto found = waiting_.extract(message.id); !found.empty()) found.mapped()(message);
            return;
        case ControlWhat::Report: return faults_.received(message.body);
        case ControlWhat::View:
            refusesShutDown_ = message.id != 0;
            if (auto view = decodeView(message.body)) show(std::move(*view));
            linked();
            return opened({});
        case ControlWhat::Event:
            if (const auto event = decodeEvent(message.body)) observers_.event(*event);
            return askForTransactions(); // or for no more of them
        }
    }

    void show(ensemble::EnsembleView view) {
        bool same = false;
        {
            const std::lock_guard lock(mutex_);
            same = ensemble::sameButZxids(view_, view);
            view_ = std::move(view);
        }
        if (!same) observers_.changed();
    }

    void lost(const Sentence&) override {
        stream_.reset();
        if (first_)
            return opened(
                Core::tr("the control port rejected the token or this version of Vivarium"));
        const bool was = std::exchange(linked_, false);
        if (!was && ++refusals_ >= kRelinkRefusals) return end();
        failAll(cutOff());
        // If the host has exited, find that out before another process can take the ports of its servers.
        linkAgain(was ? Duration::zero() : kRelinkPause);
    }

    void end() {
        gone_ = true;
        ensemble::EnsembleView last = view();
        for (ensemble::ServerView& server : last.servers) {
            server.state = trace::ServerState::Stopped;
            server.serving = false;
            server.inferred = true;
            server.problem = gone();
        }
        last.faults = {};
        last.cuts = {};
        last.hostExited = true;
        show(std::move(last));
        held_.clear();
        failAll(gone());
    }

    // What was asked for and is on its way.
    void failAll(const Sentence& why) {
        std::map<std::int64_t, Answered> failed = std::exchange(waiting_, {});
        for (const auto& [id, payload] : held_)
            waiting_.insert(failed.extract(id));
        for (auto& [id, answered] : failed)
            answered(refusal(why));
    }

    void opened(const Sentence& problem) {
        if (const auto told = std::exchange(first_, nullptr)) told(problem);
    }

    mutable std::mutex mutex_; // of the view
    ensemble::EnsembleView view_;
    ensemble::Observers observers_;
    std::atomic<bool> refusesShutDown_ = false;
    const std::int32_t version_; // The version of the host.
    // The thread's own:
    std::unique_ptr<net::Dial> dial_;
    std::unique_ptr<net::Stream> stream_;
    std::string in_, out_;
    std::int64_t lastId_ = 0;
    std::map<std::int64_t, Answered> waiting_;
    // The IDs and payloads of the requests that wait for the connection to be restored.
    std::vector<std::pair<std::int64_t, std::string>> held_;
    std::function<void(Sentence)> first_;
    std::uint16_t port_ = 0;
    std::string token_;
    Duration patience_{};
    bool linked_ = false, gone_ = false;
    bool transactions_ = false; // are asked for
    int refusals_ = 0;
    net::LoopThread thread_;
    net::Timer again_{thread_.loop()};
    // Declared after thread_, because a subscription that ends posts to it until this field is destroyed.
    RemoteFaults faults_{[this](const FaultRequest& request, RemoteFaults::Response response) {
        sendFault(request, std::move(response));
    }};
};

} // namespace

Result<std::shared_ptr<AttachedEnsemble>> attach(std::uint16_t controlPort, const std::string& token,
                                                 Duration patience, std::int32_t version) {
    const auto attached = std::make_shared<Attached>(version);
    const auto first = std::make_shared<std::promise<Sentence>>();
    auto opened = first->get_future();
    attached->open(controlPort, token, patience,
                   [first](Sentence problem) { first->set_value(std::move(problem)); });
    const bool inTime = opened.wait_for(patience + std::chrono::seconds(1)) == std::future_status::ready;
    const Sentence problem = inTime ? opened.get() : Core::tr("the process is not responding");
    if (!problem.empty())
        return Error{boost::system::errc::make_error_code(boost::system::errc::connection_refused), problem};
    return std::shared_ptr<AttachedEnsemble>(attached);
}

} // namespace zk::control
