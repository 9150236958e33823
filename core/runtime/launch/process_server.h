// ProcessServer is a lab member whose server runs in a separate process. A crash is a real kill -9, and a
// faulty server cannot bring down the others.
//
// Every operation except Verb::Crash uses the control port that the child process opens (see
// launch/serve_for_parent.h).
//
// Invariant: the child process exits when its parent exits, for whatever reason.
#pragma once

#include "base/result.h"
#include "local/lab_member.h"
#include "net/loop_thread.h"
#include "trace/trace.h"

#include <memory>
#include <mutex>
#include <optional>
#include <string>

namespace zk::launch {

class ProcessServer : public local::LabMember, private ensemble::Observer, private trace::Sink {
  public:
    // The main() of `program` must call serveForParent(). See local::MakeMember for the other parameters.
    ProcessServer(std::string program, lab::Server server, local::HeldPorts& ports,
                  ensemble::Observers& observers, std::function<void()> changed);
    ~ProcessServer() override;

    void act(ensemble::Verb verb, Done done) override;
    void workAtRest(server::AtRest what, Done done) override;
    void cut(const ensemble::Links& links, Done done) override;
    void status(std::function<void(std::optional<admin::NodeStatus>)> done) override;
    void setFaults(ensemble::FaultPlan plan, ensemble::ReportSink sink, std::function<void()> done) override;
    void querySessions(ensemble::SessionQuery query,
                       std::function<void(ensemble::ServerSessions)> done) override;
    ensemble::ServerView view() const override;
    std::string ownerPassword() const override;

  private:
    struct Process;
    // The server's last known state, used while it has no process.
    struct LastState {
        trace::ServerState state = trace::ServerState::Stopped;
        std::int64_t epoch = 0;
        Zxid zxid;
        Sentence problem;
    };

    // --- Callbacks from the child process, called on the control connection's threads ---
    void event(const trace::Event& event) override { observers_.event(event); }
    void changed() override;
    bool wantsTransactions() const override { return observers_.wantTransactions(); }

    // --- These run on thread_, which performs one request at a time ---
    Result<void> perform(ensemble::Verb verb);
    Result<void> start();
    Result<void> launch();
    void followTransactions();
    using Request = std::function<void(ensemble::Ensemble& server, Done done)>;
    Result<void> sendRequest(const Request& request);
    Result<void> forward(ensemble::Verb verb);
    Result<void> forward(ensemble::LinkVerb verb, const ensemble::Links& links);
    std::optional<ensemble::ServerSessions> collectRequests();
    void setLastState(trace::ServerState state, Sentence problem);
    void crashed(const Sentence& problem);
    trace::Tracer makeTracer();

    const std::string program_;
    const std::function<void()> changed_;
    ensemble::Links cuts_;       // This server's cut links. Only thread_ uses them.
    ensemble::FaultPlan faults_; // Only thread_ uses the plan and its sink.
    ensemble::ReportSink reportSink_;
    ensemble::RequestLog requests_; // The records of all child processes so far. Only thread_ uses it.
    net::LoopThread thread_;

    mutable std::mutex mutex_; // Guards the members below. Only thread_ modifies them.
    LastState lastState_;
    // Null if no process is running. Declared after lastState_, because it reports changes until it is
    // destroyed.
    std::unique_ptr<Process> process_;
    const ensemble::Subscription wanting_; // Declared last, because its callback reads process_.
};

// Returns a factory that runs each lab member in a process of `program`, or of this program if it is empty.
local::MakeMember inProcesses(std::string program = {});

} // namespace zk::launch
