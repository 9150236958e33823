#include "inspect/past_tree.h"

#include "inspect/omissions.h"
#include "inspect/past_accuracy.h"
#include "tree/quota.h"

#include <algorithm>

namespace zk::inspect {

namespace {

// The search for an exact tree ends after this many intact snapshots.
constexpr int kRebuildAttempts = 3;
constexpr std::size_t kZnodesPerProgress = 1024;

struct RebuiltTree {
    std::unique_ptr<tree::DataTree> tree; // Null if the snapshot cannot be read at all.
    AccuracyVerdict verdict;
    bool damaged = false;
};

// Returns the last zxid up to `wanted` that is known to have existed, even if its transaction is missing.
Zxid existingZxid(const DataDirectory& directory, Zxid wanted) {
    std::optional<Zxid> before;
    bool existed = false;
    const auto consider = [&](Zxid known) {
        if (known <= wanted)
            before = std::max(before.value_or(known), known);
        else
            existed = existed || (known.epoch() == wanted.epoch() && wanted.counter() != 0);
    };

    const Position count = directory.countUpTo(wanted);
    if (count > 0) consider(directory.zxidAt(count - 1));
    if (count < directory.size()) consider(directory.zxidAt(count));
    for (const DataFile& snapshot : directory.files().snapshots)
        consider(snapshot.zxid);

    if (existed) return wanted;
    return before.value_or(logsStartAtOrigin(directory) ? Zxid() : wanted);
}

// Returns the reason why a replay from this snapshot cannot be exact, if it is known in advance.
Sentence rebuildObstacle(const DataDirectory& directory, const DataFile* file, Zxid zxid) {
    if (file != nullptr && file->zxid > zxid)
        return Core::tr("There is no readable snapshot before this point, so the later %1 was used. Znodes "
                        "may be missing or have later values, and unknown ACLs are shown as open.",
                        snapshotFileName(*file));
    if (file == nullptr && !logsStartAtOrigin(directory))
        return Core::tr("There is no readable snapshot, so this state has only the znodes that the logs "
                        "mention. Unknown values are shown as empty, and unknown ACLs as open.");
    if (const auto gap = logCoverage(directory, file != nullptr ? file->zxid : Zxid(), zxid).gap)
        return Core::tr("The transactions between %1 and %2 are missing. Znodes may be missing or out of "
                        "date, and unknown ACLs are shown as open.",
                        hex(gap->after), hex(gap->before));
    return {};
}

// Rebuilds the tree from one snapshot, or from the empty tree if `file` is null.
Result<RebuiltTree> rebuildTreeFrom(const DataDirectory& directory, const DataFile* file, Zxid zxid,
                                    const OnProgress& progress) {
    const bool tooLate = file != nullptr && file->zxid > zxid;
    const Zxid from = file != nullptr && !tooLate ? file->zxid : Zxid();
    // Znodes that the logs create later are skipped. Otherwise the replay could apply the changes of an
    // earlier znode with the same path to them.
    const auto createdLater = [&](const tree::StatPersisted& stat) {
        if (stat.czxid <= from) return false;
        const auto position = loggedPosition(directory, stat.czxid);
        return (tooLate && stat.czxid > zxid) || (position && directory.timeAt(*position).ms == stat.ctime);
    };
    SnapshotTree snapshot;
    if (file != nullptr) {
        auto loaded = loadSnapshotTree(*file, from, createdLater, progress);
        if (!loaded) return loaded.error();
        snapshot = std::move(*loaded);
    } else {
        snapshot.tree = std::make_unique<tree::DataTree>(tree::TreeOptions{true});
    }
    if (!snapshot.tree) return RebuiltTree{nullptr, {Accuracy::Incomplete, snapshot.damage}, true};

    const Sentence obstacle =
        snapshot.damage ? Core::tr("The snapshot is damaged, so znodes may be missing or wrong, and "
                                   "unknown ACLs are shown as open: %1",
                                   snapshot.damage)
                        : rebuildObstacle(directory, file, zxid);
    if (obstacle) {
        if (const auto done = replayLogsLeniently(directory, *snapshot.tree, from, zxid, progress); !done)
            return done.error();
        return RebuiltTree{
            std::move(snapshot.tree), {Accuracy::Incomplete, obstacle}, !snapshot.damage.empty()};
    }
    const bool sealed = file != nullptr && isSealed(*file, snapshot);
    const auto evidence = replayLogs(directory, *snapshot.tree, from, zxid, progress);
    if (!evidence) return evidence.error();
    const auto verdict = judgeAccuracy(
        directory, {file, snapshot, sealed, zxid, *evidence, logCoverage(directory, from, zxid).doubt},
        progress);
    if (!verdict) return verdict.error();
    return RebuiltTree{std::move(snapshot.tree), *verdict, false};
}

// Returns the snapshots to start from, the most promising first. Null stands for the empty tree.
std::vector<const DataFile*> rebuildStarts(const DataDirectory& directory, Zxid zxid) {
    std::vector<const DataFile*> starts, later;
    for (const DataFile& snapshot : directory.files().snapshots)
        (snapshot.zxid <= zxid ? starts : later).push_back(&snapshot);
    std::ranges::reverse(starts);
    if (logsStartAtOrigin(directory)) starts.push_back(nullptr);
    // This avoids loading a snapshot that was not finished at this zxid.
    if (starts.size() > 1 && peekDigestZxid(*starts[0]).value_or(Zxid()) > zxid &&
        !rebuildObstacle(directory, starts[1], zxid))
        std::swap(starts[0], starts[1]);
    starts.insert(starts.end(), later.begin(), later.end());
    if (!logsStartAtOrigin(directory) && directory.size() > 0) starts.push_back(nullptr);
    return starts;
}

bool isBetterTree(const RebuiltTree& tree, const RebuiltTree& than) {
    if (!than.tree) return true;
    if (tree.verdict.accuracy != than.verdict.accuracy) return tree.verdict.accuracy < than.verdict.accuracy;
    return than.damaged && tree.tree->znodeCount() > than.tree->znodeCount();
}

Result<RebuiltTree> rebuildBestTree(const DataDirectory& directory, Zxid zxid, int maxAttempts,
                                    const OnProgress& progress) {
    RebuiltTree best;
    Sentence unreadable;
    int attempts = 0;
    for (const DataFile* const start : rebuildStarts(directory, zxid)) {
        if (attempts > 0 && rebuildObstacle(directory, start, zxid)) continue;
        auto rebuilt = rebuildTreeFrom(directory, start, zxid, progress);
        if (!rebuilt) return rebuilt.error();
        if (!rebuilt->tree) {
            if (!unreadable) unreadable = rebuilt->verdict.caveat;
            continue;
        }

        if (!rebuilt->damaged) ++attempts;
        if (isBetterTree(*rebuilt, best)) best = std::move(*rebuilt);
        if (best.verdict.accuracy == Accuracy::Exact || attempts == maxAttempts) break;
    }

    // Without digests, all recent snapshots can be fuzzy. A replay of all logs is slower, but needs none.
    const bool hasOnlyFuzzyTrees = attempts == kRebuildAttempts && best.verdict.accuracy == Accuracy::Fuzzy;
    if (hasOnlyFuzzyTrees && !rebuildObstacle(directory, nullptr, zxid)) {
        auto replayed = rebuildTreeFrom(directory, nullptr, zxid, progress);
        if (!replayed) return replayed.error();
        if (isBetterTree(*replayed, best)) best = std::move(*replayed);
    }

    if (best.tree) return best;
    return Error{storage::Errc::Corrupt,
                 unreadable ? unreadable : Core::tr("There is no readable snapshot or transaction.")};
}

// Returns true if an incomplete tree only has a substitute for the znode's value or ACL. The lenient replay
// creates such znodes with the zxid 0, which the root has too if it does not come from a snapshot.
bool hasUnknownContents(const tree::DataTree& tree, const tree::Znode& znode) {
    const tree::StatPersisted stat = znode.persisted();
    const bool wasOverwritten = stat.mzxid != Zxid() && stat.aversion > 0;
    return (stat.czxid == Zxid() && !wasOverwritten) || tree.acl(znode).empty();
}

} // namespace

std::string_view name(Accuracy accuracy) {
    switch (accuracy) {
    case Accuracy::Exact: return "exact";
    case Accuracy::Fuzzy: return "fuzzy";
    case Accuracy::Incomplete: break;
    }
    return "incomplete";
}

Result<std::shared_ptr<const PastTree>> PastTree::at(std::shared_ptr<const DataDirectory> directory,
                                                     Zxid zxid, const OnProgress& progress) {
    return rebuild(std::move(directory), zxid, kRebuildAttempts, progress);
}

Result<std::shared_ptr<const PastTree>> PastTree::asLoaded(std::shared_ptr<const DataDirectory> directory,
                                                           Zxid zxid, const OnProgress& progress) {
    return rebuild(std::move(directory), zxid, 1, progress);
}

Result<std::shared_ptr<const PastTree>> PastTree::rebuild(std::shared_ptr<const DataDirectory> directory,
                                                          Zxid zxid, int attempts,
                                                          const OnProgress& progress) {
    std::shared_ptr<PastTree> past(new PastTree);
    past->zxid_ = std::max(existingZxid(*directory, zxid), Zxid());
    auto rebuilt = rebuildBestTree(*directory, past->zxid_, attempts, progress);
    if (!rebuilt) return rebuilt.error();
    past->directory_ = std::move(directory);
    past->tree_ = std::move(rebuilt->tree);
    past->accuracy_ = rebuilt->verdict.accuracy;
    past->caveat_ = rebuilt->verdict.caveat;
    past->contradictsDigest_ = rebuilt->verdict.contradictsDigest;
    return std::shared_ptr<const PastTree>(std::move(past));
}

const tree::DataTree& PastTree::tree() const {
    return *tree_;
}

const std::shared_ptr<const DataDirectory>& PastTree::directory() const {
    return directory_;
}

Zxid PastTree::zxid() const {
    return zxid_;
}

std::optional<WallTime> PastTree::time() const {
    const auto position = loggedPosition(*directory_, zxid_);
    return position ? std::optional(directory_->timeAt(*position)) : std::nullopt;
}

Accuracy PastTree::accuracy() const {
    return accuracy_;
}

const Sentence& PastTree::caveat() const {
    return caveat_;
}

Verdict PastTree::verdict(Chosen chosen) const {
    Verdict made;
    const bool isOneSnapshot = directory_->files().singleFile && directory_->files().logs.empty();
    if (chosen == Chosen::ByTime && !isOneSnapshot) {
        TypedRange following{TypedMoment{zxid_.next(), {}, {}}, {}};
        if (const Position next = directory_->countUpTo(zxid_); next < directory_->size())
            following.to = TypedMoment{directory_->zxidAt(next), {}, {}};
        made = logVerdict(*directory_, following);
    }

    if (accuracy_ != Accuracy::Exact)
        made.omit(
            {"inexact-tree", caveat_,
             Core::tr("Choose another point in time, or use a directory with all snapshots and logs.")});
    made.setExamined(Core::tr("This past state is exact."), Core::tr("This past state is not exact."));
    return made;
}

bool PastTree::hasTtlZnodes() const {
    std::uint64_t place = 0;
    while (const tree::Znode* const znode = tree_->nextRemovable(place))
        if (znode->ownerKind() == tree::OwnerKind::Ttl) return true;
    return false;
}

Result<subtrees::SubtreeContents> PastTree::subtree(const std::string& path, const OnProgress& progress,
                                                    Chosen chosen) const {
    const tree::Znode* const root = tree::isValidPath(path) ? tree_->find(path) : nullptr;
    if (root == nullptr)
        return Error{client::toErrorCode(jute::ErrorCode::NoNode),
                     Core::tr("%1 does not exist at zxid %2.", path, hex(zxid_))};

    subtrees::SubtreeContents copy;
    copy.roots = {path};
    copy.chroot = "";
    copy.znodes.reserve(root->descendantCount() + 1);
    Progress state{Core::tr("Copying the subtree"), 0, root->descendantCount() + 1};
    std::string ephemeral; // The last one that was left out.
    const bool finished = walkSubtree(*tree_, path, [&](const std::string& each, const tree::Znode& znode) {
        if (state.done++ % kZnodesPerProgress == 0 && progress && !progress(state)) return false;
        if (tree::isReserved(each)) return true;

        // Only in damaged files can an ephemeral znode have children.
        if (!ephemeral.empty() && tree::isAtOrBelow(each, ephemeral)) {
            ++copy.leftOut;
            return true;
        }
        if (znode.ownerKind() == tree::OwnerKind::Session) {
            ephemeral = each;
            ++copy.ephemerals;
            copy.omissions.push_back({each, Core::tr("it is an ephemeral znode."), true});
            return true;
        }

        if (accuracy_ == Accuracy::Incomplete && hasUnknownContents(*tree_, znode)) {
            ++copy.leftOut;
            copy.omissions.push_back({each, Core::tr("the files do not contain its value or its ACL.")});
            return true;
        }

        if (tree_->find(tree::quotaLimitsPath(each)) != nullptr) copy.quotas.push_back(each);
        jute::Stat stat = znode.stat();
        stat.ephemeralOwner = znode.persisted().ephemeralOwner; // It marks containers and TTL znodes.
        copy.znodes.push_back({each, Buffer(znode.data()), tree_->acl(znode), stat});
        return true;
    });

    if (!finished) return cancelled();

    const bool isRootOmitted = !copy.omissions.empty() && copy.omissions.front().path == path;
    if (!isRootOmitted && !verdict(chosen).isClean())
        copy.omissions.insert(copy.omissions.begin(),
                              {path, Core::tr("some of its descendants may be missing or out of date.")});
    return copy;
}

bool walkSubtree(const tree::DataTree& tree, std::string_view root, const VisitZnode& visit) {
    const tree::Znode* const top = tree.find(root);
    if (top == nullptr) return true;
    std::string path(root);
    if (!visit(path, *top)) return false;

    struct Level {
        std::vector<std::string_view> names; // The children that are left, the next one last.
        std::size_t length = 0;              // The length of the parent's path.
    };
    std::vector<Level> levels;
    const auto descend = [&levels](const tree::Znode& parent, std::size_t length) {
        if (parent.childCount() == 0) return;
        levels.push_back({{parent.children().begin(), parent.children().end()}, length});
        std::ranges::sort(levels.back().names, std::greater<>());
    };

    descend(*top, root == "/" ? 0 : root.size());
    while (!levels.empty()) {
        Level& level = levels.back();
        path.resize(level.length);
        path.append(1, '/').append(level.names.back());
        level.names.pop_back();
        if (level.names.empty()) levels.pop_back();

        const tree::Znode& znode = *tree.find(path);
        if (!visit(path, znode)) return false;
        descend(znode, path.size());
    }
    return true;
}

} // namespace zk::inspect
