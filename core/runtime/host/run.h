// Run: one run of a server, from its start to its end, on its host's thread: the Node with its disk queue and
// links, and what happens at the end of each turn.
#pragma once

#include "host/admin_server.h"
#include "host/audit_queue.h"
#include "host/client_links.h"
#include "host/data_status.h"
#include "host/disk_queue.h"
#include "host/election_links.h"
#include "host/gated_disk.h"
#include "host/join_failures.h"
#include "host/mark_flusher.h"
#include "host/own_ports.h"
#include "host/quorum_links.h"
#include "host/running_servers.h"
#include "net/clock.h"

namespace zk::host {

// As the configuration has them.
storage::StoreOptions storeOptions(const config::ServerConfig& config);

class Run : public Turn {
  public:
    // Locks and recovers the data directory, binds the ports, starts the node.
    static Result<std::unique_ptr<Run>> start(net::Loop& loop, config::ServerConfig config,
                                              std::unique_ptr<storage::Disk> disk, trace::Sink& sink);
    ~Run() override;

    // The end of a turn: carries out what the node asks for.
    void finishTurn();
    void cutOff(const CutPeers& peers);
    // These are in run_faults.cpp; see ensemble::ServerFaults.
    void recordInto(ensemble::RequestLog& log);
    void setFaults(const ensemble::FaultPlan& plan, const ensemble::ReportSink& sink);
    ensemble::ServerSessions listSessions(const ensemble::SessionQuery& query) const;
    void actOnSessions(const ensemble::SessionQuery& query);
    // Says goodbye and waits until everything is durable. Then the run is to be destroyed.
    void stop();
    // From here on nothing reaches the disk. Then the run is to be destroyed.
    void kill();

    std::uint16_t clientPort() const { return clients_->port(); }
    // Returns the text for HostView::warning.
    const Sentence& warning() const { return loss_ ? loss_ : admin_->problem(); }
    std::uint16_t secureClientPort() const { return clients_->securePort(); }
    const server::Node& peek() const { return *node_; }
    const Sentence& fault() const {
        return fault_;
    } // what the disk said when it failed; empty while it works
    // Returns true if the run cannot continue. It must then be killed and destroyed.
    bool hasCrashed() const { return auditFailed_ || node_->state() == trace::ServerState::Crashed; }

    // --- Turn ---
    server::Node& node() override;
    void log(trace::Severity severity, Sentence text) override;
    void tell(trace::What what) override;
    void again() override;
    void reportMistake(Sentence mistake) override;

  private:
    Run(net::Loop& loop, config::ServerConfig config, std::unique_ptr<storage::Disk> disk, trace::Sink& sink);
    Result<void> bind();
    Sentence ofThisServer(const Sentence& port) const;
    Result<void> bindClients();
    Result<std::unique_ptr<net::Listener>> bindOwn(const config::Endpoint& at, const Sentence& purpose);
    Result<std::unique_ptr<net::Listener>> bindClient(const config::Endpoint& at, const Sentence& purpose);
    void trackOwnPorts(const config::Server& self);
    void registerAsRunning();
    void publishReasonSoon();
    void reportPause(Instant now);
    void setMembers(const std::map<Sid, config::Server>& members);
    Result<void> recover();
    Result<void> openAuditLog();
    void collectAudit();
    void watchAudit();
    // Waits briefly for the audit log, then copies the lines that it has not written to the server's log.
    // Call it before any unlimited wait for a disk, because the process may be ended during that wait.
    void reportUnwrittenAudit();
    void watchSnapshots(Duration wait);
    // Tells the node what has become durable. Was there anything?
    bool collect();
    void wake(Instant at);

    net::Loop& loop_;
    const config::ServerConfig config_;
    trace::Tracer tracer_;
    JoinFailures sink_;
    GatedDisk disk_;
    std::unique_ptr<AuditQueue> audit_; // Null unless the audit log is enabled.
    bool auditFailed_ = false;
    bool isSnapshotStuck_ = false;
    bool isAuditStuck_ = false;
    std::unique_ptr<storage::Store> store_; // until the disk queue has it
    std::unique_ptr<ClientLinks> clients_;
    // The gate is null for a standalone server. It must outlive the links that use it.
    std::unique_ptr<PeerGate> gate_;
    std::unique_ptr<ElectionLinks> elections_; // both null: standalone
    std::unique_ptr<QuorumLinks> quorums_;
    std::unique_ptr<OwnPorts> ownPorts_; // Null for a standalone server.
    std::unique_ptr<server::Node> node_;
    std::unique_ptr<DiskQueue> queue_;
    Sentence loss_; // Describes the data that was found lost at the start, until the server serves.
    std::unique_ptr<MarkFlusher> markFlusher_; // Null unless the log is synced to a real disk.
    std::unique_ptr<AdminServer> admin_;
    std::unique_ptr<ServerRegistration> sign_; // null: its data is in memory
    std::atomic<int> queuedRegistrations_ = 0;
    std::unique_ptr<FileThread> registrar_; // It writes sign_, and must be destroyed first.
    DataStatus dataStatus_;
    std::shared_ptr<bool> alive_ = std::make_shared<bool>(true); // for what was posted to the loop
    net::Timer timer_, reasonTimer_, auditTimer_, snapshotTimer_;
    bool isReasonPending_ = false; // True while reasonTimer_ is running.
    Instant wakeAt_ = kNever, lastTurn_ = net::now();
    bool inTurn_ = false, anotherTurn_ = false;
    net::Promptness sync_{net::kSyncAwake}; // of the disk's answer to a batch
    Sentence fault_;
    admin::Condition condition_; // The node's condition at the end of the last turn.
    Sentence mistake_;           // The first argument of reportMistake().
};

} // namespace zk::host
