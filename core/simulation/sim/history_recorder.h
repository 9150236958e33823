// Records the faults and the committed transactions of a run. It derives the states of the znodes from the
// transactions itself, so that the checks do not depend on the server's data tree.
#pragma once

#include "jute/txn.h"
#include "sim/run_history.h"

namespace zk::sim {

class HistoryRecorder {
  public:
    // Starts sampling the world's faults. The world must not run after the recorder is destroyed.
    explicit HistoryRecorder(World& world);

    // The owner must pass on every trace event, and every transaction that a server gives to its disk.
    void event(const trace::Event& event);
    void appended(Zxid zxid, const std::string& txn);

    // Returns the history, to which applications add their observations.
    RunHistory& history() { return history_; }

  private:
    struct Proposal {
        Instant leaderSince{}, at{};
        std::string bytes;
    };

    void sampleFaults();
    void commitUpTo(Zxid last);
    void apply(const jute::TxnBody& body, CommittedTxn& txn);
    void closeSession(CommittedTxn& txn);
    void change(jute::EventType type, const std::string& path, CommittedTxn& txn);
    ZnodeState& newState(const std::string& path, Zxid zxid);

    World& world_;
    RunHistory history_;
    std::map<Sid, LeaderTerm> terms_; // The latest term of each server.
    // A snapshot can be labelled with an epoch's initial zxid. This maps it to its last transaction.
    std::map<Zxid, Zxid> snapshotLabels_;
    std::map<Zxid, Proposal> proposals_; // The transactions that are not committed yet.
    std::map<std::string, SessionId> ephemerals_;
};

} // namespace zk::sim
