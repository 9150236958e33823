// ProcessServer: a member of a lab whose server runs in a process of its own: a crash is a real kill -9, and
// a server that goes wrong takes no other with it.
//
// All but kill() goes through the control port that the process opens for its one server
// (launch/serve_for_parent.h).
//
// Always true: the process ends with the one that has started it, however that ends.
#pragma once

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
    // `program`: one whose main() calls serveForParent(). The rest as local::MakeMember says.
    ProcessServer(std::string program, lab::Server server, local::HeldPorts& ports,
                  ensemble::Observers& observers, std::function<void()> changed);
    ~ProcessServer() override;

    void start(Done done) override;
    void stop(Done done) override;
    void kill(Done done) override;
    void pause(Done done) override;
    void resume(Done done) override;
    void workAtRest(server::AtRest what, Done done) override;
    void cut(const ensemble::Links& links, Done done) override;
    void status(std::function<void(std::optional<admin::NodeStatus>)> done) override;
    ensemble::ServerView view() const override;

  private:
    struct Process;
    // What is known of the server while it has no process.
    struct Rest {
        trace::ServerState state = trace::ServerState::Stopped;
        std::int64_t epoch = 0;
        Zxid zxid;
        Sentence problem;
    };

    // --- Of the process, on threads of its link ---
    void event(const trace::Event& event) override { observers_.event(event); }
    void changed() override;

    // --- The member's thread, which carries out one request after another ---
    Sentence launch();
    void followTransactions();
    using Request = std::function<void(ensemble::Ensemble& server, Done done)>;
    Sentence ask(const Request& request);
    Sentence act(ensemble::Verb verb);
    Sentence act(ensemble::LinkVerb verb, const ensemble::Links& links);
    void rest(trace::ServerState state, Sentence problem);
    void crashed(const Sentence& problem);
    trace::Tracer voice();

    const std::string program_;
    const std::function<void()> changed_;
    ensemble::Links cuts_; // of this server; the thread's own
    net::LoopThread thread_;

    mutable std::mutex mutex_; // of what follows, which the thread alone changes
    Rest rest_;
    // Null: none runs. Behind the rest: it tells us of changes until it is gone.
    std::unique_ptr<Process> process_;
    const ensemble::Subscription wanting_; // last: it has process_ looked at
};

// Gives each member of a lab a process of that program; empty: of this one.
local::MakeMember inProcesses(std::string program = {});

} // namespace zk::launch
