#include "inspect/past_replay.h"

#include "inspect/past_changes.h"
#include "inspect/past_tree.h"
#include "storage/txn_log.h"
#include "tree/txn_digest.h"

namespace zk::inspect {

namespace {

// Creating all ancestors of a path takes quadratic time, so it is not done for longer paths.
constexpr std::size_t kLongestInventedPath = 4096;

// A request that the leader refused is logged as an error, which is not a misfit. The configuration znode
// does not exist in the snapshots of 3.4.
bool isInconsistent(const tree::OpResult& result) {
    return result.err != jute::ErrorCode::Ok && result.type != jute::OpCode::Error &&
           result.type != jute::OpCode::Multi && result.type != jute::OpCode::Reconfig;
}

void applyInvented(tree::DataTree& tree, jute::OpCode type, jute::TxnBody body) {
    tree.apply({{0, 0, Zxid(), 0, static_cast<std::int32_t>(type)}, std::move(body), {}}, false);
}

// Creates the znode and its ancestors if they are missing.
void inventZnode(tree::DataTree& tree, std::string_view path) {
    if (tree.find(path) != nullptr || path.size() > kLongestInventedPath) return;
    for (std::size_t end = 0; end != std::string_view::npos;) {
        end = path.find('/', end + 1);
        if (const std::string_view part = path.substr(0, end); tree.find(part) == nullptr)
            applyInvented(tree, jute::OpCode::Create,
                          jute::CreateTxn{std::string(part), std::string(), jute::openAcl(), false, 0});
    }
}

// Deletes the descendants of the znode, and the znode too if `itself` is true.
void discardSubtree(tree::DataTree& tree, std::string_view root, bool itself) {
    if (root == "/" || root == "/zookeeper") return;
    std::vector<std::string> paths;
    walkSubtree(tree, root, [&](const std::string& path, const tree::Znode&) {
        if (itself || path != root) paths.push_back(path);
        return true;
    });
    for (; !paths.empty(); paths.pop_back())
        applyInvented(tree, jute::OpCode::Delete, jute::DeleteTxn{std::move(paths.back())});
}

// Puts the tree into a state in which the change can be applied.
void makeRoomFor(tree::DataTree& tree, const ZnodeChange& change) {
    switch (change.kind) {
    case ZnodeChange::Kind::Create:
        inventZnode(tree, tree::parentOf(change.path));
        return discardSubtree(tree, change.path, true);
    case ZnodeChange::Kind::SetData:
    case ZnodeChange::Kind::SetAcl: return inventZnode(tree, change.path);
    case ZnodeChange::Kind::Delete: return discardSubtree(tree, change.path, false);
    }
}

} // namespace

LogCoverage logCoverage(const DataDirectory& directory, Zxid from, Zxid to) {
    LogCoverage coverage;
    const Position first = directory.countUpTo(from), end = directory.countUpTo(to);
    const auto note = [&](bool certain, Position next, Zxid before) {
        const Gap gap{next > first ? directory.zxidAt(next - 1) : from, before, next};
        std::optional<Gap>& noted = certain ? coverage.gap : coverage.doubt;
        if (!noted || noted->next < next) noted = gap;
    };

    const auto checkLogged = [&](Zxid zxid) {
        if (zxid <= from || zxid > to || loggedPosition(directory, zxid)) return;
        const Position next = directory.countUpTo(zxid);
        const bool certain = zxid.counter() != 0; // The start of an epoch is not a transaction.
        note(certain, next, next < directory.size() ? directory.zxidAt(next) : zxid.next());
    };

    if (first < end && !storage::follows(from, directory.zxidAt(first)))
        note(true, first, directory.zxidAt(first));
    for (const Gap& gap : directory.gaps())
        if (gap.after >= from && gap.next < end) note(true, gap.next, gap.before);

    for (const DataFile& snapshot : directory.files().snapshots)
        checkLogged(snapshot.zxid);
    checkLogged(to);
    return coverage;
}

Result<ReplayEvidence> replayLogs(const DataDirectory& directory, tree::DataTree& tree, Zxid from, Zxid to,
                                  const OnProgress& progress) {
    ReplayEvidence evidence;
    const auto take = [&](Position position, const jute::Txn& txn) {
        if (txn.header.zxid > from) {
            const tree::Applied applied = tree.apply(txn, false);
            if (isInconsistent(applied.result) || std::ranges::any_of(applied.parts, isInconsistent))
                evidence.lastMisfit = position;
        }
        if (const auto matches = tree::matchesDigest(txn, tree.digest())) {
            evidence.lastDigest = position;
            evidence.digestMatches = *matches;
        }
        return true;
    };

    // The transaction `from` is read only for its digest.
    const Position first = loggedPosition(directory, from).value_or(directory.countUpTo(from));
    if (const auto scanned = directory.scan(first, directory.countUpTo(to), take, progress); !scanned)
        return scanned.error();
    return evidence;
}

Result<void> replayLogsLeniently(const DataDirectory& directory, tree::DataTree& tree, Zxid from, Zxid to,
                                 const OnProgress& progress) {
    const auto take = [&tree](Position, const jute::Txn& txn) {
        forEachAppliedPart(txn, [&](jute::OpCode type, const jute::TxnBody& body) {
            forEachZnodeChange(type, body, [&tree](const ZnodeChange& change) { makeRoomFor(tree, change); });
            if (&body == &txn.body)
                tree.apply(txn, false);
            else
                tree.apply({txn.header, body, {}}, false);
        });
        return true;
    };
    return directory.scan(directory.countUpTo(from), directory.countUpTo(to), take, progress);
}

} // namespace zk::inspect
