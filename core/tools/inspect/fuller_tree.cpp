// Finds out whether a past tree may be in the middle of a deletion, or after an attempt at one.
#include "inspect/deletion_search.h"
#include "inspect/moment.h"
#include "inspect/txn_index.h"
#include "subtrees/sequence_counter.h"

#include <algorithm>
#include <set>

namespace zk::inspect {

namespace {

// The longest time between two attempts to delete a subtree.
constexpr std::int64_t kLongestRetryPauseMs = 600'000;

// The session and the time of each request that may have stopped a recursive delete.
using FailedDeletes = std::set<std::pair<SessionId, std::int64_t>>;

// The logs have the error of a failed request, but not its path. A recursive delete fails with NotEmpty if a
// client adds a child. Apache's shell deletes in large batches, which also fail if a client deletes a child.
bool stopsRecursiveDelete(const jute::Txn& txn) {
    constexpr std::size_t kSmallestBatch = 10;
    const auto failsWith = [](const jute::TxnBody& body, jute::ErrorCode code) {
        const auto* const error = std::get_if<jute::ErrorTxn>(&body);
        return error != nullptr && error->err == static_cast<std::int32_t>(code);
    };
    const auto* const multi = std::get_if<jute::MultiTxn>(&txn.body);
    if (multi == nullptr) return failsWith(txn.body, jute::ErrorCode::NotEmpty);

    const bool isBatch = multi->txns.size() >= kSmallestBatch;
    for (const jute::SubTxn& part : multi->txns) {
        const auto type = static_cast<jute::OpCode>(part.type);
        if (type == jute::OpCode::Delete) continue;
        if (type != jute::OpCode::Error || !part.body) return false;

        jute::Reader in(*part.body);
        const auto body = jute::decodeTxnBody(type, in);
        if (!body) return false;
        if (failsWith(*body, jute::ErrorCode::NotEmpty)) return true;
        if (isBatch && failsWith(*body, jute::ErrorCode::NoNode)) return true;
    }
    return false;
}

Result<FailedDeletes> findFailedDeletes(const DataDirectory& directory, std::int64_t sinceMs,
                                        const OnProgress& progress) {
    std::vector<Position> failures;
    for (Position position = 0; position < directory.size(); ++position) {
        const bool hasFailed =
            directory.typeAt(position) == jute::OpCode::Error || directory.index()[position].rolledBack;
        if (hasFailed && directory.timeAt(position).ms >= sinceMs) failures.push_back(position);
    }

    FailedDeletes found;
    const auto take = [&found](Position, const jute::Txn& txn) {
        if (stopsRecursiveDelete(txn))
            found.emplace(txn.header.clientId, TxnIndex::plausibleTime(txn.header.timeMs));
        return true;
    };
    if (const auto scanned = directory.scan(failures, take, progress); !scanned) return scanned.error();
    return found;
}

// Receives the changes to a subtree before a past tree, newest first, and finds the state in which it had the
// most znodes that the past tree lacks.
class FullerTreeSearch {
  public:
    FullerTreeSearch(const PastTree& past, FailedDeletes failures)
        : past_(past), failures_(std::move(failures)) {}
    const std::optional<FullerTree>& result() const { return fullest_; }

    void examine(const LoggedChange& change) {
        if (tree::nameOf(change.path) == subtrees::kTemporaryChild) return;

        const bool isSequential = looksSequential(change.path);
        if (change.kind == ZnodeChange::Kind::Create) {
            consumed_.erase(change.path);
            lost_.erase(change.path);
            if (isSequential) --shrinkage_;
        }
        if (change.kind != ZnodeChange::Kind::Delete || change.expired ||
            past_.tree().find(change.path) != nullptr)
            return;

        if (!isSequential) deleters_.insert(change.session);
        if (deleters_.contains(change.session) || isNearFailure(change)) {
            lost_.insert(change.path);
        } else {
            consumed_.insert(change.path);
            ++shrinkage_;
        }

        // Another session's deletions must exceed the usual variation in the length of a queue.
        const std::int64_t margin = change.session == firstDeleter_ ? 0 : kOrdinaryShrinkage;
        if (lost_.size() <= mostLost_ && shrinkage_ <= mostShrinkage_ + margin) return;

        firstDeleter_ = change.session;
        mostLost_ = std::max(mostLost_, lost_.size());
        mostShrinkage_ = std::max(mostShrinkage_, shrinkage_);
        fullest_ = FullerTree{zxidBefore(*past_.directory(), change.zxid), lost_.size() + consumed_.size()};
    }

  private:
    static constexpr std::int64_t kOrdinaryShrinkage = 9;

    // Requests are pipelined, so a few deletions can also follow the failure.
    bool isNearFailure(const LoggedChange& change) const {
        const auto failure = failures_.lower_bound({change.session, change.timeMs - kLongestDeletePauseMs});
        return failure != failures_.end() &&
               *failure <= std::pair(change.session, change.timeMs + kLongestDeletePauseMs);
    }

    const PastTree& past_;
    const FailedDeletes failures_;
    std::set<SessionId> deleters_; // The sessions that have deleted other than sequential znodes.
    // The missing znodes that those sessions have deleted, and those that queues and locks may have consumed.
    std::set<std::string> lost_, consumed_;
    std::size_t mostLost_ = 0;
    // The number of consumed znodes minus the number of produced ones.
    std::int64_t shrinkage_ = 0, mostShrinkage_ = 0;
    std::optional<FullerTree> fullest_;
    std::optional<SessionId> firstDeleter_; // The session whose deletion directly follows `fullest_`.
};

} // namespace

Result<std::optional<FullerTree>> findFullerTree(const PastTree& past, const std::string& path,
                                                 const OnProgress& progress) {
    const DataDirectory& directory = *past.directory();
    const Position end = directory.countUpTo(past.zxid());
    if (end == 0) return std::optional<FullerTree>();

    const std::int64_t sinceMs = TxnIndex::plausibleTime(directory.timeAt(end - 1).ms) - kLongestRetryPauseMs;
    auto failures = findFailedDeletes(directory, sinceMs - kLongestDeletePauseMs, progress);
    if (!failures) return failures.error();

    FullerTreeSearch search(past, std::move(*failures));
    const auto examine = [&](const LoggedChange& change) {
        if (change.timeMs < sinceMs) return false;
        if (tree::isAtOrBelow(change.path, path) && !tree::isReserved(change.path)) search.examine(change);
        return true;
    };

    if (const auto scanned = scanBackwards(directory, end, examine, progress); !scanned)
        return scanned.error();
    return search.result();
}

Sentence missingZnodesWarning(const FullerTree& fuller, const std::string& path) {
    return Core::tr("%1 may be incomplete: %2 {znode was|znodes were} deleted from it in the ten minutes "
                    "before this moment. If that was intended, no action is needed.",
                    path, fuller.missing);
}

} // namespace zk::inspect
