// TxnHistory tracks a server's transactions from the log to the tree.
//
// A transaction is added when it is logged, whether it was prepared here or proposed by the leader. It stays
// encoded until it is committed, and is then applied to the tree in zxid order. The most recent committed
// transactions are kept for learners that need to catch up.
#pragma once

#include "base/bytes.h"
#include "server/common.h"
#include "server/connection.h"
#include "server/recovery.h"
#include "zab/leader.h"
#include "zab/txn_room.h"

namespace zk::server {

class TxnHistory : public zab::History {
  public:
    // A transaction that has not been applied yet. It stays encoded to save memory, as there can be
    // thousands.
    struct Waiting {
        Zxid zxid;
        zab::TxnBytes bytes; // The bytes are known to be decodable.
        Origin origin;
        std::vector<Origin> syncs{}; // On a standalone server, these syncs complete after the transaction.

        // Returns the transaction's session, which is the first field of its header.
        SessionId session() const { return loadBigEndian<SessionId>(bytes->data()); }
    };
    struct Committed {
        const jute::Txn& txn; // Valid until the next transaction is applied.
        tree::Applied result;
    };

    TxnHistory(Common& common, Recovered recovered);

    // Adopts the state read from disk after the log was truncated, but keeps the epochs. The caller must
    // abandon any snapshot of the previous tree that is still being written.
    void adopt(Recovered recovered);
    // Replaces all state, in memory and on disk, with a leader's snapshot. As with adopt(), the caller must
    // abandon any snapshot in progress.
    void install(std::unique_ptr<tree::DataTree> tree);
    // Returns true if the tree contains changes that are in neither the log nor a snapshot on disk.
    bool lacksLog() const { return lacksLog_; }
    // Asks the disk to truncate the log. Until truncationEnded(), the last zxid of the log is unknown.
    void truncate(Zxid last);
    bool isTruncating() const { return truncating_; }
    void truncationEnded() { truncating_ = false; }
    // Writes the current tree to disk before any later transaction is logged.
    void save();
    // Writes the ensemble's members to /zookeeper/config. Do not call it on a standalone server.
    void writeMembers();
    // Queues the member lists for the disk, if they have changed.
    void saveMembers();
    // Called when the leader is established. Commits a pending change that is not newer than `zxid`.
    void activateMembers(Zxid zxid);

    const tree::DataTree& tree() const { return *tree_; }
    std::shared_ptr<tree::DataTree> sharedTree() const { return tree_; }
    // Returns a point-in-time view of the tree. The view keeps the tree alive.
    std::shared_ptr<tree::View> view() const;

    // --- The log ---
    // Returns the last zxid that is logged or queued for the log.
    Zxid lastLogged() const { return lastLogged_; }
    // Returns true from a start without data until the server has a leader's history and epoch.
    bool lacksData() const { return lacksData_; }
    // Returns the zxid that the server votes with and reports to a leader.
    Zxid claimedZxid() const { return lacksData_ ? kNoData : lastLogged_; }
    std::int64_t currentEpoch() const { return currentEpoch_; }
    std::int64_t acceptedEpoch() const { return acceptedEpoch_; }
    void setCurrentEpoch(std::int64_t epoch);
    void setAcceptedEpoch(std::int64_t epoch);
    // Returns the zxid that precedes the next proposal.
    Zxid lastProposed() const { return lastProposed_; }
    void setLastProposed(Zxid zxid) { lastProposed_ = zxid; }
    // Adds a transaction that was prepared here. Returns its bytes, to be logged and sent.
    zab::TxnBytes propose(Zxid zxid, std::string_view txn, Origin origin);
    // Adds a transaction that the leader proposed. Returns false if it cannot be decoded, because logging it
    // would prevent this server from starting again.
    bool keep(const zab::LogEntry& entry);
    // Logs a waiting transaction. `onDisk` is false on an observer that keeps no log.
    void log(Zxid zxid, zab::TxnBytes bytes, bool onDisk);

    // --- The tree ---
    // Returns the transactions that were proposed but not applied, oldest first.
    const std::deque<Waiting>& waiting() const { return waiting_; }
    // Schedules a sync response after the last waiting transaction. Precondition: waiting() is not empty.
    void syncAfterLast(Origin origin) { waiting_.back().syncs.push_back(origin); }
    // Removes the oldest waiting transaction once it is committed, and returns it for apply().
    Waiting takeFirst();
    // Applies a transaction. The changes for watch events are collected only if `watched` is true.
    Committed apply(const Waiting& committed, bool watched);
    // Called when a role ends. Applies the logged transactions without notifying clients, and drops the rest.
    void settle();

    Zxid lastProcessed() const override { return tree_->lastZxid(); }
    const std::deque<zab::LogEntry>& committedLog() const override { return committedLog_.entries(); }
    std::size_t committedLogBytes() const { return committedLog_.bytes(); }
    Zxid logBegins() const override { return logBegins_; }
    std::unique_ptr<zab::SnapshotSource> openSnapshot() override;

    // Volume measures the transactions that were applied since the last snapshot was started.
    struct Volume {
        std::uint64_t transactions = 0, bytes = 0;
    };
    const Volume& sinceSnapshot() const { return sinceSnapshot_; }
    // Returns true if the tree was loaded from disk, and no snapshot has been started since.
    bool hasOldSnapshot() const { return hasOldSnapshot_; }
    void snapshotBegun();

    void describe(admin::NodeStatus& status, admin::Parts parts) const;
    void resetCounts();

  private:
    void useTree(std::unique_ptr<tree::DataTree> tree);
    const jute::Txn& decode(const Waiting& waiting);
    void remember(const Waiting& applied);

    Common& common_;
    std::shared_ptr<tree::DataTree> tree_;
    CommittedLog committedLog_;
    std::deque<Waiting> waiting_;
    zab::TxnRoom txnRoom_;
    jute::Txn applying_; // Reused to avoid allocations.
    Zxid logBegins_, lastLogged_, lastProposed_;
    std::int64_t currentEpoch_ = 0, acceptedEpoch_ = 0;
    bool lacksLog_ = false, truncating_ = false;
    bool lacksData_ = false, hasOldSnapshot_ = false;
    bool hasRejectedTail_ = false; // True if a leader has requested a truncation that has not succeeded.
    Volume sinceSnapshot_;
    Sizes proposalSizes_;
};

} // namespace zk::server
