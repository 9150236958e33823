// ControlServer: the control port of an ensemble, on loopback, for those who know its token: its verbs,
// its view and its trace, so that `viv ensemble status` and other windows attach to it.
#pragma once

#include "control/control_records.h"
#include "control/election_journal.h"
#include "control/joined_clients.h"
#include "control/recent_log.h"
#include "ensemble/mailbox.h"
#include "ensemble/server_faults.h"
#include "net/loop_thread.h"

#include <atomic>
#include <map>

namespace zk::control {

class ControlServer : private ensemble::Observer {
  public:
    // The ensemble and `faults` must outlive it. A server's child process passes `faults`, so that the lab in
    // the parent process can inject faults.
    static Result<std::unique_ptr<ControlServer>> open(ensemble::Ensemble& ensemble, std::string token,
                                                       ensemble::ServerFaults* faults = nullptr);
    ~ControlServer() override;

    std::uint16_t port() const { return port_; }
    // Called, on a thread of its own, where somebody asks that the hosting process ends. Without one it
    // refuses.
    void onShutDown(std::function<void()> shutDown);
    // Called likewise where nobody is attached any more: the last one has left, or none has come in time.
    void onLeft(std::function<void()> left);
    // Lets other processes join the lab. Call it when the lab has started. See AttachedEnsemble::join().
    void admitOthers();
    // Returns false while a process that has joined is still connected. After it has returned true, no
    // process can join. It waits for the control port's thread.
    bool closeIfUnused();

  private:
    struct Connection;
    ControlServer(ensemble::Ensemble& ensemble, std::string token);
    void event(const trace::Event& event) override;
    void changed() override;

    // --- The control port's thread ---
    void accepted(std::unique_ptr<net::Stream> stream);
    void carryOut(std::uint64_t connection, const ControlRequest& request, std::string_view rest);
    void performFault(Connection& connection, std::int64_t id, std::string_view request);
    void sendReport(std::uint64_t connection, const ensemble::LossReport& report);
    void sendView(Connection& connection, std::string view);
    void answer(std::uint64_t connection, std::int64_t id, const Sentence& problem, std::string body);
    std::vector<Connection*> followers();
    void tellEvents();
    void tellView();
    void watchView();
    void followTransactions();
    void say(Connection& connection, const ControlMessage& message);
    void remove(std::uint64_t connection);
    void tellLeft();

    ensemble::Ensemble& ensemble_;
    ensemble::ServerFaults* serverFaults_ = nullptr;
    const std::string token_;
    ensemble::Mailbox<trace::Event> events_;
    std::atomic<int> ration_ = 0; // of events of transactions, until the view is looked at again
    std::unique_ptr<net::Listener> listener_;
    std::uint16_t port_ = 0;
    std::uint64_t lastId_ = 0;
    std::map<std::uint64_t, std::unique_ptr<Connection>> connections_;
    std::string toldView_;
    std::optional<ElectionJournal> journal_; // A server's child process has none, because its lab has one.
    RecentLog log_;                          // It remains empty in a server's child process.
    JoinedClients joined_;
    std::function<void()> shutDown_, left_;
    // Shared with the outcomes that are on their way: where those come after our end they find a loop that
    // does nothing.
    std::shared_ptr<net::LoopThread> thread_ = std::make_shared<net::LoopThread>();
    net::Timer viewTimer_, firstTimer_; // the latter for the first one who is to come
    ensemble::Subscription watching_, transactions_;
};

} // namespace zk::control
