// State is the interface between Role and the state that the server is in: Looking, Following, Leading or
// Standalone. Each state owns the data that only it needs, and handles the inputs that concern it. A plain
// State ignores all input, and represents a server that has not started or has stopped.
//
// A state never replaces itself. It reports in pump() that it has ended, and Role makes the transition.
#pragma once

#include "server/clients.h"
#include "server/quorum_port.h"
#include "server/snapshots.h"

namespace zk::server {

// The parts of the server that every state works with. They outlive the states.
struct StateContext {
    Common& common;
    TxnHistory& history;
    Snapshots& snapshots;
    Clients& clients;
    QuorumPort& port;
};

class State : public Requests {
  public:
    // The result of one call of pump().
    struct Progress {
        bool again = false;                // Another call may find more work.
        bool established = false;          // The state has just become ready to serve clients.
        Sentence ended = {};               // If set, the server must look for a leader, for this reason.
        std::optional<Sid> successor = {}; // Set with `ended` if the next leader is already known.
        bool hasHigherEpoch = false;       // Set with `ended` if the leader's epoch is too low to accept.
    };

    State(const StateContext& context, trace::ServerState state)
        : common_(context.common), history_(context.history), snapshots_(context.snapshots),
          clients_(context.clients), port_(context.port), kind_(state) {}
    State(const State&) = delete;
    State& operator=(const State&) = delete;

    trace::ServerState kind() const { return kind_; }
    // Returns true if the server is standalone or synchronised with a quorum.
    bool isServing() const { return serving_; }

    virtual void tick() {}
    virtual Instant wakeAt() const { return kNever; }
    // Performs the actions that the state's Zab machine has requested.
    virtual Progress pump() { return {}; }
    // Called at the end of each turn. `submitsBatch` is true if a batch goes to the disk in this turn.
    virtual void endTurn(bool /*submitsBatch*/) {}
    // Called before the state is replaced.
    virtual void leave() {}
    // Called when a batch of disk operations is durable.
    virtual void stored(Performed& /*performed*/) {}
    // Called when the members have changed. Returns a reason if the state cannot continue.
    virtual Sentence membersChanged() { return {}; }

    // --- The quorum port ---
    virtual void linkAccepted(LinkId link) { port_.hangUp(link); }
    virtual void linkConnected(LinkId /*link*/) {}
    virtual void linkReceived(LinkId /*link*/, std::string_view /*bytes*/) {}
    virtual void linkWritable(LinkId /*link*/) {}
    virtual void linkClosed(LinkId /*link*/, const Sentence& /*why*/) {}

    // --- Clients ---
    void openSession(SessionId session, std::int32_t timeoutMs, std::uint64_t connection) override;
    void reopenSession(SessionId session, std::int32_t timeoutMs, std::uint64_t connection) override;
    jute::ErrorCode touch(SessionId session, std::int32_t timeoutMs) override;
    void write(const WriteRequest& /*request*/, const Origin& /*origin*/) override {}
    void sync(const WriteRequest& /*request*/, const Origin& /*origin*/) override {}
    void closeReadOnlySession(SessionId /*session*/) override {}
    std::size_t writeBytes() const override { return writeBytes_; }
    bool hasUnappliedWrites(SessionId session) const override;
    // Expires a session before its timeout, if this state decides about expiry.
    virtual void expireSession(SessionId /*session*/) {}

    virtual void describe(admin::NodeStatus& status, admin::Parts parts) const;
    virtual void forgetObserversPackets() {}
    virtual std::size_t learnerQueueBytes() const { return 0; }
    // Returns false for an observer that keeps no transaction log.
    bool logs() const { return common_.config.syncEnabled || kind_ != trace::ServerState::Observing; }

  protected:
    std::int32_t packetDataLimit() const;
    // Queues a disk operation that Zab has requested, except InstallSnapshot.
    void persist(zab::Persist& duty);
    // Applies the transactions that Zab has committed. Each sync completes at the position in the transaction
    // order at which the leader received it.
    void commitAndSync(const std::vector<zab::LogEntry>& committed, const std::vector<zab::DueSync>& syncs);
    // Applies a committed transaction to the tree, and responds to the client that requested it.
    void apply(const TxnHistory::Waiting& committed);
    // Called by apply() after the tree has changed. Returns the local request that the transaction completes.
    virtual Origin applied(const jute::Txn& /*txn*/, const TxnHistory::Waiting& committed) {
        return committed.origin;
    }
    virtual void syncDue(std::uint64_t /*token*/) {}

    // The identities of a request that the server makes itself.
    static inline const std::vector<jute::Id> kNoIdentities;

    Common& common_;
    TxnHistory& history_;
    Snapshots& snapshots_;
    Clients& clients_;
    QuorumPort& port_;
    bool serving_ = false;
    std::size_t writeBytes_ = 0;
    std::int64_t writeCount_ = 0;  // The number of writes that writeBytes_ counts.
    Sessions* sessions_ = nullptr; // The sessions that this server expires, if any. The subclass owns them.

  private:
    const trace::ServerState kind_;
};

} // namespace zk::server
