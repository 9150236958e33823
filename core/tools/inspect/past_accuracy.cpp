#include "inspect/past_accuracy.h"

#include "inspect/past_changes.h"

#include <boost/unordered/unordered_flat_set.hpp>

namespace zk::inspect {

namespace {

// A transaction has the leader's time, and a file has that of the server that wrote it.
constexpr std::int64_t kClockAllowanceMs = 60'000;

AccuracyVerdict containsLaterChanges(const DataFile& file) {
    return {Accuracy::Fuzzy,
            Core::tr("The tree changed while %1 was written, so this state may contain later changes. Choose "
                     "a later zxid for an exact state.",
                     snapshotFileName(file))};
}

// Returns a position after the snapshot's window. Returns nothing if the logs cannot be shown to contain the
// whole window.
std::optional<Position> endOfSnapshotWindow(const DataDirectory& directory, const DataFile& file,
                                            const SnapshotTree& snapshot) {
    std::optional<Position> end;
    const auto propose = [&](Zxid covered, Position position) {
        if (covered >= snapshot.newestZxid && !logCoverage(directory, file.zxid, covered).gap)
            end = std::min(end.value_or(position), position);
    };

    // A server writes one snapshot at a time.
    for (const DataFile& later : directory.files().snapshots) {
        if (later.zxid <= file.zxid || later.zxid < snapshot.newestZxid) continue;
        propose(later.zxid, directory.countUpTo(later.zxid));
        break;
    }

    // A copy of the file may have a later time, which is safe. A time before its contents is ignored.
    const Position first = directory.countUpTo(file.zxid);
    const std::int64_t earliest = std::max(snapshot.newestMs, first > 0 ? directory.timeAt(first - 1).ms : 1);
    if (file.modifiedMs >= earliest) {
        const auto last = directory.lastAt({file.modifiedMs + kClockAllowanceMs});
        const Position after = std::max(last ? *last + 1 : 0, first);
        if (after < directory.size()) propose(directory.zxidAt(after), after);
    }
    return end;
}

// Looks in the window for changes that leave no zxid in a snapshot: deletions and new ACLs.
Result<AccuracyVerdict> checkSnapshotWindow(const DataDirectory& directory, const FinishedReplay& replay,
                                            Position end, const OnProgress& progress) {
    const tree::DataTree& tree = *replay.snapshot.tree;
    AccuracyVerdict verdict;
    boost::unordered_flat_set<SessionId> opened;
    boost::unordered_flat_set<std::string> created; // After the tree's zxid.

    const auto checkLater = [&](const ZnodeChange& change) {
        if (change.kind == ZnodeChange::Kind::SetData) return;
        if (change.kind == ZnodeChange::Kind::Create) created.emplace(change.path);
        if (created.contains(std::string(change.path))) return;
        const tree::Znode* const znode = tree.find(change.path);
        if (znode == nullptr ||
            (change.kind == ZnodeChange::Kind::SetAcl && znode->persisted().aversion >= change.version))
            verdict = containsLaterChanges(*replay.file);
    };

    const auto take = [&](Position, const jute::Txn& txn) {
        if (std::holds_alternative<jute::CreateSessionTxn>(txn.body)) opened.insert(txn.header.clientId);
        if (txn.header.zxid > replay.zxid) forEachZnodeChange(txn, checkLater);
        // If the snapshot already lacks an ephemeral znode, no replay updates its parent (ZOOKEEPER-3145).
        if (closesWithoutPaths(txn) && !opened.contains(txn.header.clientId))
            verdict = {
                Accuracy::Fuzzy,
                Core::tr("Session %1 may have ended while %2 was written, and the log does not list its "
                         "ephemeral znodes. They may be missing, and the pzxid of their parents may be "
                         "out of date.",
                         hex(txn.header.clientId), snapshotFileName(*replay.file))};
        return verdict.accuracy == Accuracy::Exact;
    };

    const Position first = directory.countUpTo(replay.file->zxid);
    if (const auto scanned = directory.scan(first, std::max(first, end), take, progress); !scanned)
        return scanned.error();
    return verdict;
}

// Returns the verdict if any znode still lacks the ACL that the snapshot did not define.
std::optional<AccuracyVerdict> findUndefinedAcl(const SnapshotTree& snapshot) {
    for (const std::string& path : snapshot.withoutAcl)
        if (const tree::Znode* const znode = snapshot.tree->find(path); znode && znode->aclId() == 0)
            return AccuracyVerdict{
                Accuracy::Incomplete,
                Core::tr("The snapshot does not contain the ACL of %1, which is shown without permissions.",
                         path.empty() ? std::string("/") : path)};
    return std::nullopt;
}

} // namespace

bool isSealed(const DataFile& file, const SnapshotTree& snapshot) {
    if (snapshot.newestZxid > file.zxid) return false;
    if (file.zxid == Zxid() && !file.renamed) return true; // A server writes it before it accepts clients.
    return snapshot.digest == snapshot.tree->digest() && snapshot.digestZxid <= file.zxid;
}

Result<AccuracyVerdict> judgeAccuracy(const DataDirectory& directory, const FinishedReplay& replay,
                                      const OnProgress& progress) {
    const ReplayEvidence& evidence = replay.evidence;
    const SnapshotTree& snapshot = replay.snapshot;
    const bool mayBeFuzzy = replay.file != nullptr && !replay.sealed;
    if (evidence.lastDigest && !evidence.digestMatches) {
        if (mayBeFuzzy && replay.zxid < std::max(snapshot.newestZxid, snapshot.digestZxid))
            return containsLaterChanges(*replay.file);
        return AccuracyVerdict{
            Accuracy::Incomplete,
            Core::tr("This state does not match the digest in transaction %1. Transactions "
                     "may be missing, or this server's data differed from the leader's.",
                     hex(directory.zxidAt(*evidence.lastDigest))),
            true};
    }

    // Transactions from this position on must fit the tree.
    Position settled = evidence.lastDigest ? *evidence.lastDigest + 1 : 0;
    if (replay.doubt && replay.doubt->next >= settled)
        return AccuracyVerdict{Accuracy::Incomplete,
                               Core::tr("Transactions between %1 and %2 may be missing from the logs.",
                                        hex(replay.doubt->after), hex(replay.doubt->before))};

    if (mayBeFuzzy && !evidence.lastDigest) {
        if (snapshot.newestZxid > replay.zxid) return containsLaterChanges(*replay.file);
        const auto end = endOfSnapshotWindow(directory, *replay.file, snapshot);
        if (!end)
            return AccuracyVerdict{Accuracy::Fuzzy,
                                   Core::tr("The files do not show whether the tree changed while %1 was "
                                            "written, so this state may contain later changes.",
                                            snapshotFileName(*replay.file))};

        auto verdict = checkSnapshotWindow(directory, replay, *end, progress);
        if (!verdict || verdict->accuracy != Accuracy::Exact) return verdict;
        settled = *end;
    }

    if (evidence.lastMisfit && *evidence.lastMisfit >= settled)
        return AccuracyVerdict{
            Accuracy::Incomplete,
            Core::tr("Transaction %1 cannot be applied to the tree, so earlier transactions are missing.",
                     hex(directory.zxidAt(*evidence.lastMisfit)))};
    return findUndefinedAcl(snapshot).value_or(AccuracyVerdict());
}

} // namespace zk::inspect
