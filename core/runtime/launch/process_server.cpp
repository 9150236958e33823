#include "launch/process_server.h"

#include "base/error_message.h"
#include "control/attached.h"
#include "launch/boost_process.h"
#include "launch/no_console_window.h"
#include "launch/serve_for_parent.h"
#include "net/clock.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/read_until.hpp>
#include <boost/dll/runtime_symbol_info.hpp>

#include <algorithm>
#include <future>
#include <iterator>
#include <sstream>

namespace zk::launch {

using ensemble::LinkVerb;
using ensemble::Verb;
using trace::ServerState;

namespace {

constexpr std::chrono::minutes kResponseTimeout{1};          // Starting a server loads all its data.
constexpr std::chrono::milliseconds kRequestLogTimeout{500}; // A frozen process must not delay its crash.
constexpr std::size_t kFirstLineMax = 4096;

} // namespace

struct ProcessServer::Process {
    process::child child; // The destructor kills the process if it is still running.
    std::string token;
    std::shared_ptr<control::AttachedEnsemble> server;
    ensemble::Subscription watching, transactions; // `transactions` is set only while it has listeners.
    ensemble::RequestCursor collected;             // The child's records up to here have been copied.
};

ProcessServer::ProcessServer(std::string program, lab::Server server, local::HeldPorts& ports,
                             ensemble::Observers& observers, std::function<void()> changed)
    : LabMember(std::move(server), ports, observers), program_(std::move(program)),
      changed_(std::move(changed)),
      wanting_(observers_.onWantTransactions([this] { thread_.post([this] { followTransactions(); }); })) {}

ProcessServer::~ProcessServer() {
    act(Verb::Stop, [](const Sentence&) {});
    thread_.finish();
}

ensemble::ServerView ProcessServer::view() const {
    const std::lock_guard lock(mutex_);
    ensemble::ServerView view = lab::viewOf(configured());
    if (process_) { // The child's role and peer ports are those that it started with.
        ensemble::ServerView running = process_->server->view().servers.front();
        view.inferred = running.inferred;
        view.silence = running.silence;
        static_cast<ensemble::Seat&>(running) = static_cast<const ensemble::Seat&>(view);
        running.isMember = view.isMember;
        running.quorumPort = view.quorumPort;
        running.electionPort = view.electionPort;
        return running;
    }

    view.state = lastState_.state;
    view.epoch = lastState_.epoch;
    view.zxid = lastState_.zxid;
    view.problem = lastState_.problem;
    return view;
}

std::string ProcessServer::ownerPassword() const {
    const std::lock_guard lock(mutex_);
    return process_ ? process_->token : std::string();
}

void ProcessServer::act(Verb verb, Done done) {
    thread_.post([this, verb, done = std::move(done)] { done(errorMessage(perform(verb))); });
}

Result<void> ProcessServer::perform(Verb verb) {
    switch (verb) {
    case Verb::Start: return start();
    case Verb::Stop: // After the server has stopped, the process has nothing to clean up and can be killed.
        if (!process_) return {};
        if (auto stopped = forward(verb); !stopped) return stopped;
        setLastState(ServerState::Stopped, {});
        return {};
    case Verb::Crash:
        if (process_) crashed({});
        return {};
    default: return forward(verb);
    }
}

Result<void> ProcessServer::start() {
    if (ensemble::isRunning(view().state)) return makeError(Core::tr("Server %1 is already running.", sid()));
    if (process_) setLastState(view().state, {}); // The server crashed inside its process.

    Result<void> started = launch();
    if (!started) makeTracer().log(trace::Severity::Error, started.error().sentence());
    if (started) started = forward(LinkVerb::Cut, cuts_);
    if (started) {
        process_->server->serverFaults().setFaults(faults_, reportSink_, [] {});
        started = forward(Verb::Start);
    }

    if (!started) setLastState(ServerState::Stopped, started.error().sentence());
    return started;
}

void ProcessServer::workAtRest(server::AtRest what, Done done) {
    thread_.post([this, what, done = std::move(done)] {
        if (ensemble::isRunning(view().state))
            return done(Core::tr("Server %1 is running. Stop it first.", sid()));
        if (process_) setLastState(view().state, {}); // The server crashed inside its process.
        const auto end = workOnData(*storage::privateDisk(), what);
        if (!end) return done(end.error().sentence());

        {
            const std::lock_guard lock(mutex_);
            lastState_.epoch = end->epoch;
            lastState_.zxid = end->zxid;
            if (end->told) {
                lastState_.state = ServerState::Stopped;
                lastState_.problem = {};
            }
        }
        changed_();

        if (end->logged) makeTracer().tell(*end->logged);
        if (end->told)
            makeTracer().tell(
                trace::StateChanged{lastState_.state, lastState_.zxid, lastState_.epoch, end->told});
        done({});
    });
}

void ProcessServer::cut(const ensemble::Links& links, Done done) {
    thread_.post([this, links, done = std::move(done)] {
        ensemble::Links cuts, healed, added;
        std::ranges::copy_if(links, std::inserter(cuts, cuts.end()),
                             [this](const auto& link) { return link.from == sid() || link.to == sid(); });
        std::ranges::set_difference(cuts_, cuts, std::inserter(healed, healed.end()));
        std::ranges::set_difference(cuts, cuts_, std::inserter(added, added.end()));
        cuts_ = std::move(cuts);
        if (!process_) return done({});
        const auto sent = forward(LinkVerb::Heal, healed);
        done(errorMessage(sent ? forward(LinkVerb::Cut, added) : sent));
    });
}

void ProcessServer::status(std::function<void(std::optional<admin::NodeStatus>)> done) {
    thread_.post([this, done = std::move(done)] {
        if (process_)
            process_->server->status(sid(), done);
        else
            done(std::nullopt);
    });
}

void ProcessServer::setFaults(ensemble::FaultPlan plan, ensemble::ReportSink sink,
                              std::function<void()> done) {
    thread_.post([this, plan = std::move(plan), sink = std::move(sink), done = std::move(done)] {
        faults_ = plan;
        reportSink_ = sink;
        if (process_)
            process_->server->serverFaults().setFaults(plan, sink, done);
        else
            done();
    });
}

void ProcessServer::querySessions(ensemble::SessionQuery query,
                                  std::function<void(ensemble::ServerSessions)> done) {
    thread_.post([this, query = std::move(query), done = std::move(done)] {
        if (!query.requestsAfter) {
            if (process_) return process_->server->serverFaults().querySessions(query, done);
            return done({});
        }

        auto sessions = process_ ? collectRequests() : ensemble::ServerSessions();
        if (!sessions) return; // The lab treats the server as silent.
        sessions->requests = requests_.read(*query.requestsAfter);
        done(std::move(*sessions));
    });
}

// Copies the child's new records, so that they outlive it. Returns nothing if the child does not respond.
std::optional<ensemble::ServerSessions> ProcessServer::collectRequests() {
    const auto promise = std::make_shared<std::promise<ensemble::ServerSessions>>();
    auto response = promise->get_future();
    process_->server->serverFaults().querySessions(
        {{}, {}, process_->collected},
        [promise](ensemble::ServerSessions sessions) { promise->set_value(std::move(sessions)); });
    if (response.wait_for(kRequestLogTimeout) != std::future_status::ready) return std::nullopt;

    ensemble::ServerSessions sessions = response.get();
    process_->collected = sessions.requests.next;
    requests_.countDropped(sessions.requests.dropped);
    for (const ensemble::RequestRecord& record : sessions.requests.records)
        requests_.add(record);
    return sessions;
}

// Also detects a process that has exited unexpectedly.
void ProcessServer::changed() {
    changed_();
    thread_.post([this] {
        if (process_ && view().inferred)
            crashed(Core::tr("The process of server %1 exited unexpectedly.", sid()));
    });
}

Result<void> ProcessServer::launch() {
    if (const auto loaded = loadForStart(*storage::privateDisk()); !loaded) return loaded.error();
    const lab::Server server = configured();
    ports_.release(server.config);

    boost::asio::io_context context;
    // Start one process at a time. Another child would inherit the write end of this pipe, and we would not
    // see end-of-file when ours exits. Boost closes our copy of that end once the child is running.
    static std::mutex starting;
    std::unique_lock startLock(starting);
    process::async_pipe out(context);
    std::error_code error;
    auto started = std::make_unique<Process>();
    started->child = process::child(
        process::exe = program_, process::args = std::vector<std::string>{kServeForParent, server.configFile},
        process::std_in<process::null, process::std_out> out, kNoConsoleWindow, error);
    startLock.unlock();
    if (error)
        return makeError(Core::tr("Cannot start the process for server %1 (%2): %3", sid(), program_, error));

    std::string line;
    boost::asio::async_read_until(out, boost::asio::dynamic_buffer(line, kFirstLineMax), '\n',
                                  [](const boost::system::error_code&, std::size_t) {});
    context.run_for(kResponseTimeout);
    const auto pass = parseChildEndpoint(line);
    if (!pass)
        return makeError(Core::tr("The process of server %1 failed to initialise: %2", sid(), pass.error()));

    auto attached = control::attach(pass->port, pass->token, kResponseTimeout);
    if (!attached)
        return makeError(
            Core::tr("The process of server %1 failed to initialise: %2", sid(), attached.error()));

    started->token = pass->token;
    started->server = std::move(*attached);
    started->watching = started->server->subscribe(*this);
    {
        const std::lock_guard lock(mutex_);
        process_ = std::move(started);
    }
    followTransactions();
    return {};
}

void ProcessServer::followTransactions() {
    if (!process_) return;
    if (!observers_.wantTransactions())
        process_->transactions.reset();
    else if (!process_->transactions)
        process_->transactions = process_->server->listenToTransactions(*this);
}

// Sends a request to the child process and waits for the result.
Result<void> ProcessServer::sendRequest(const Request& request) {
    if (!process_) return makeError(Core::tr("Server %1 is not running.", sid()));
    const auto promise = std::make_shared<std::promise<Sentence>>();
    auto outcome = promise->get_future();
    request(*process_->server, [promise](Sentence problem) { promise->set_value(std::move(problem)); });
    if (outcome.wait_for(kResponseTimeout) == std::future_status::ready) return toResult(outcome.get());
    return makeError(Core::tr(
        "The process of server %1 is not responding. Crash the server, then start it again.", sid()));
}

Result<void> ProcessServer::forward(Verb verb) {
    return sendRequest(
        [&](ensemble::Ensemble& server, Done done) { server.act(verb, sid(), std::move(done)); });
}

Result<void> ProcessServer::forward(LinkVerb verb, const ensemble::Links& links) {
    for (const ensemble::Link& link : links) {
        auto sent = sendRequest([&](ensemble::Ensemble& server, Done done) {
            server.actOnLink(verb, link.from, link.to, std::move(done));
        });
        if (!sent) return sent;
    }
    return {};
}

// Terminates the process and records the last known state of the server.
void ProcessServer::setLastState(ServerState state, Sentence problem) {
    const ensemble::ServerView last = view();
    // A server that is still running may have requests in flight, which it has not recorded yet.
    const bool isComplete =
        !process_ || (collectRequests() && !last.inferred && !ensemble::isRunning(last.state));
    std::unique_ptr<Process> ended;
    {
        const std::lock_guard lock(mutex_);
        ended = std::move(process_);
        lastState_ = {state, last.epoch, last.zxid, std::move(problem)};
    }
    if (ended) {
        std::error_code ignored;
        ended->child.terminate(ignored); // Kill the child before closing its control connection.
        ended.reset();
    }
    if (!isComplete)
        requests_.add({.type = ensemble::RequestRecord::Type::Gap,
                       .server = sid(),
                       .receivedMs = net::wallNow().ms,
                       .instant = net::now() - Instant()});
    changed_();
}

// An empty `problem` means that the server was killed on request.
void ProcessServer::crashed(const Sentence& problem) {
    // Take the time now: a new leader may be elected before the process is reaped.
    trace::Tracer then = makeTracer();
    setLastState(ServerState::Crashed, problem);
    then.tell(trace::StateChanged{ServerState::Crashed, lastState_.zxid, lastState_.epoch,
                                  problem ? problem : Core::tr("killed")});
}

// Returns a tracer for the events that the child process cannot report itself.
trace::Tracer ProcessServer::makeTracer() {
    trace::Tracer tracer(sid(), *this);
    tracer.setTime(net::now(), net::wallNow());
    return tracer;
}

local::MakeMember inProcesses(std::string program) {
    if (program.empty()) program = boost::dll::program_location().string();
    return [program = std::move(program)](lab::Server server, local::HeldPorts& ports,
                                          ensemble::Observers& observers, std::function<void()> changed) {
        return std::make_shared<ProcessServer>(program, std::move(server), ports, observers,
                                               std::move(changed));
    };
}

} // namespace zk::launch
