#include "queries/compare.h"

#include "acts/hidden_digests.h"
#include "acts/znode_kind.h"
#include "subtrees/sequence_counter.h"
#include "tree/path.h"

#include <algorithm>
#include <ranges>
#include <set>

namespace zk::queries {
namespace {

using ReplyStatus = ZnodeReply::Status;

bool isUnreadable(const ZnodeReply& reply) {
    return reply.status == ReplyStatus::Denied || reply.status == ReplyStatus::TooLarge;
}

Sentence whyUnreadable(WhichSide side, ReplyStatus status) {
    if (status == ReplyStatus::TooLarge)
        return side == WhichSide::Left
                   ? Core::tr("The value or the list of children on the left is too large.")
                   : Core::tr("The value or the list of children on the right is too large.");
    return side == WhichSide::Left
               ? Core::tr("The ACL on the left denies reading. Authenticate as a user who may read it.")
               : Core::tr("The ACL on the right denies reading. Authenticate as a user who may read it.");
}

// An ephemeral znode that an export has skipped counts as missing, as it does on a server.
subtrees::PathSet uncomparablePaths(const subtrees::SubtreeContents& file) {
    subtrees::PathSet paths = subtrees::omittedPaths(file);
    for (const subtrees::Omission& omission : file.omissions)
        if (omission.expected && !file.isFolder) paths.erase(omission.path);
    return paths;
}

// A path of the current batch, with what each side has reported about it.
struct ComparedPath {
    std::string path;          // Relative to the roots.
    PerSide<bool> listed = {}; // False if the parent's list of children shows that the znode is missing.
    PerSide<ZnodeReply> znode = {};
    bool sameValue = false;

    bool foundOnBoth() const {
        return znode.left.status == ReplyStatus::Present && znode.right.status == ReplyStatus::Present;
    }
    // Returns the side whose sequence counter is known to be higher.
    std::optional<WhichSide> higherCounter() const {
        const auto &left = znode.left.counter, &right = znode.right.counter;
        if (!foundOnBoth() || !left || !right || left == right) return {};

        // A counter that is not known is an upper bound, which can only prove that the other one is higher.
        const WhichSide higher = left > right ? WhichSide::Left : WhichSide::Right;
        return hasKnownCounter(higher) ? std::optional(higher) : std::nullopt;
    }
    bool hasKnownCounter(WhichSide side) const {
        return subtrees::isCounterKnown(znode[side].stat, *znode[side].dialect);
    }
    bool needsValues() const {
        return foundOnBoth() && znode.left.stat.dataLength == znode.right.stat.dataLength;
    }
};

// Returns the difference between two readable znodes, or null if they are equal.
std::optional<Difference> differenceOfContents(const ComparedPath& each) {
    using enum Difference::Kind;
    const std::vector<jute::Acl>& left = each.znode.left.acl;
    const std::vector<jute::Acl>& right = each.znode.right.acl;
    // A zkui file has no ACLs, so only its values are compared.
    const bool hasAcls = !left.empty() && !right.empty();

    if (hasAcls && !acts::looksLikeAcl(left, right))
        return Difference{each.path, each.sameValue ? Acl : ValueAndAcl};
    if (hasAcls && acts::mayDifferInHiddenDigests(left, right))
        return Difference{each.path, each.sameValue ? Unreadable : Value,
                          Core::tr("The ACLs cannot be compared, because the server hides their password "
                                   "digests. Authenticate as a user with the admin permission.")};
    if (each.sameValue) return std::nullopt;
    return Difference{each.path, Value};
}

std::optional<Difference> differenceAt(const ComparedPath& each) {
    for (const WhichSide side : kBothSides)
        if (isUnreadable(each.znode[side]))
            return Difference{each.path, Difference::Kind::Unreadable,
                              whyUnreadable(side, each.znode[side].status)};
    if (each.foundOnBoth()) return differenceOfContents(each);
    for (const WhichSide side : kBothSides)
        if (const ZnodeReply& znode = each.znode[side];
            znode.status == ReplyStatus::Present &&
            each.znode[otherSide(side)].status == ReplyStatus::Missing)
            return Difference{each.path, onlyOn(side)};
    return std::nullopt; // The znode is missing on both sides, or an export file only implies it.
}

// A znode whose children remain to be compared.
struct ComparedParent {
    std::string path;
    bool differs = false;                        // True if it has been counted as a difference.
    bool isIncomplete = false;                   // True if it has been counted as unreadable.
    PerSide<std::size_t> expected = {};          // The numbers of children according to the stats.
    std::optional<WhichSide> higherCounter = {}; // It matters only if that side has sequential children.
    bool listed = false;
    PerSide<std::string> children = {}; // See ZnodeReply::children.
    PerSide<std::size_t> offset = {};   // The position of the next name in `children`.

    std::string_view nextName(WhichSide side) const {
        const std::string_view rest = std::string_view(children[side]).substr(offset[side]);
        return rest.substr(0, rest.find('/'));
    }
    bool hasSequentialChild(WhichSide side) const {
        return std::ranges::any_of(std::views::split(children[side], '/'), [](const auto& name) {
            return subtrees::sequenceOf(std::string_view(name.begin(), name.end())) >= 0;
        });
    }
    // Merges the two sorted lists, one name per call. Returns null after the last name.
    std::optional<ComparedPath> takeChild() {
        const PerSide<std::string_view> names{nextName(WhichSide::Left), nextName(WhichSide::Right)};
        const std::string_view name = names.left.empty() || names.right.empty()
                                          ? std::max(names.left, names.right)
                                          : std::min(names.left, names.right);
        if (name.empty()) return std::nullopt;
        ComparedPath child{path + '/' + std::string(name), {names.left == name, names.right == name}};
        for (const WhichSide side : kBothSides)
            if (child.listed[side]) offset[side] += name.size() + 1;
        return child;
    }
};

struct DifferenceOrder {
    bool operator()(const Difference& left, const Difference& right) const {
        return tree::inTreeOrder(left.path, right.path);
    }
};

// A state machine. Each step may send a batch to each side, and names the step that follows the replies.
class SubtreeComparison : public std::enable_shared_from_this<SubtreeComparison> {
  public:
    SubtreeComparison(CompareScope scope, PerSide<SideReader> readers, CompareOptions options,
                      client::Callback<CompareResult> done)
        : scope_(std::move(scope)), readers_(std::move(readers)), options_(std::move(options)),
          done_(std::move(done)) {
        batch_.push_back({"", {true, true}});
        for (const WhichSide side : kBothSides)
            if (scope_.files[side]) noteOmissionsOf(*scope_.files[side], side);
    }

    // Runs steps until one has to wait. If a reader replies at once, the loop continues instead of recursing.
    void run() {
        if (std::exchange(running_, true)) return;
        while (done_ && awaited_ == 0) {
            if (scheduling::isStopped(options_.stopped))
                finish(subtrees::stoppedError(Core::tr("the comparison is incomplete")));
            else
                (this->*next_)();
        }
        running_ = false;
    }

  private:
    using Step = void (SubtreeComparison::*)();

    void noteOmissionsOf(const subtrees::SubtreeContents& file, WhichSide side) {
        omitted_[side] = uncomparablePaths(file);
        const auto isCompared = [&](const std::string& path) {
            return tree::isAtOrBelow(path, scope_.roots[side]);
        };
        if (file.isFolder ? file.leftOut > 0 : std::ranges::any_of(omitted_[side], isCompared))
            counts_.fileIsPartial = true;
    }

    // Counts what is known about a znode, and what its comparison has left out.
    void countEvidence(const ComparedPath& each, const std::optional<Difference>& difference) {
        const ZnodeReply &left = each.znode.left, &right = each.znode.right;
        if (difference && difference->kind != Difference::Kind::Unreadable) ++counts_.confirmed;
        if (difference && difference->problem) ++counts_.unreadable;
        if (each.foundOnBoth() && (left.acl.empty() || right.acl.empty())) ++counts_.withoutAcl;
        if (!difference && !each.foundOnBoth()) ++counts_.implied;

        const bool knowsCounters =
            each.hasKnownCounter(WhichSide::Left) && each.hasKnownCounter(WhichSide::Right);
        if (each.foundOnBoth() && !knowsCounters && !each.higherCounter()) ++counts_.unknownCounters;
    }

    void countDifferentCounter(const std::string& path, WhichSide higher) {
        const WhichSide copy = scope_.files.right && !scope_.files.left ? WhichSide::Left : WhichSide::Right;
        if (higher == copy)
            ++counts_.higherCounters;
        else if (++counts_.lowerCounters == 1)
            counts_.firstLowerCounter = scope_.pathOn(copy, path);
    }

    // Starts a batch for one side. `index` identifies the path or parent that a query belongs to.
    void add(WhichSide side, std::size_t index, const std::string& path, ZnodeQuery::Property property,
             std::int32_t valueBytes = -1) {
        queries_[side].push_back({scope_.pathOn(side, path), property, valueBytes});
        owners_[side].push_back(index);
    }

    void send(Step next) {
        next_ = next;
        for (const WhichSide side : kBothSides) {
            if (queries_[side].empty() || !done_) continue;
            ++awaited_;
            readers_[side](std::exchange(queries_[side], {}),
                           [self = shared_from_this(), side](Result<ZnodeReplies> replies) {
                               if (!replies) return self->finish(replies.error());
                               self->replies_[side] = std::move(*replies);
                               --self->awaited_;
                               self->run();
                           });
        }
    }

    // Calls `use` with each reply of one side and the index that was given to add().
    template <class Use>
    void receive(WhichSide side, const Use& use) {
        ZnodeReplies replies = std::exchange(replies_[side], {});
        const std::vector<std::size_t> owners = std::exchange(owners_[side], {});
        for (std::size_t at = 0; at < owners.size(); ++at)
            use(owners[at], replies[at]);
    }

    void readAcls() {
        for (std::size_t index = 0; index < batch_.size(); ++index)
            for (const WhichSide side : kBothSides)
                if (const ComparedPath& each = batch_[index];
                    each.listed[side] && !scope_.excludes(side, scope_.pathOn(side, each.path)))
                    add(side, index, each.path, ZnodeQuery::Property::Acl);
        send(&SubtreeComparison::takeAcls);
    }

    void takeAcls() {
        for (const WhichSide side : kBothSides)
            receive(side, [&](std::size_t index, ZnodeReply& reply) {
                if (acts::isEphemeral(reply.stat))
                    ++counts_.ephemerals;
                else
                    batch_[index].znode[side] = std::move(reply);
            });
        nextValue_ = 0;
        next_ = &SubtreeComparison::readValues;
    }

    void readValues() {
        for (std::size_t bytes = 0; nextValue_ < batch_.size() && bytes < kCompareBatchBytes; ++nextValue_) {
            const ComparedPath& each = batch_[nextValue_];
            if (!each.needsValues()) continue;
            bytes += static_cast<std::size_t>(each.znode.left.stat.dataLength);
            for (const WhichSide side : kBothSides)
                add(side, nextValue_, each.path, ZnodeQuery::Property::Value,
                    each.znode.left.stat.dataLength);
        }
        send(queries_.left.empty() ? &SubtreeComparison::finishBatch : &SubtreeComparison::takeValues);
    }

    void takeValues() {
        const bool hasFolder = std::ranges::any_of(kBothSides, [this](WhichSide side) {
            return scope_.files[side] && scope_.files[side]->isFolder;
        });
        for (std::size_t at = 0; at < owners_.left.size(); ++at) {
            const Buffer &left = replies_.left[at].value, &right = replies_.right[at].value;
            const bool ignoresNull = hasFolder || !replies_.left[at].dialect->storesNullValues ||
                                     !replies_.right[at].dialect->storesNullValues;
            batch_[owners_.left[at]].sameValue =
                ignoresNull ? left.value_or("") == right.value_or("") : left == right;
        }

        for (const WhichSide side : kBothSides)
            receive(side, [&](std::size_t index, const ZnodeReply& reply) {
                batch_[index].znode[side].status = reply.status;
            });
        next_ = &SubtreeComparison::readValues;
    }

    void finishBatch() {
        for (const ComparedPath& each : std::exchange(batch_, {})) {
            const ZnodeReply &left = each.znode.left, &right = each.znode.right;
            if (left.status == ReplyStatus::Missing && right.status == ReplyStatus::Missing) continue;

            ++counts_.compared;
            std::optional<Difference> difference = differenceAt(each);
            for (const WhichSide side : kBothSides)
                if (difference && difference->kind == onlyOn(otherSide(side)) &&
                    subtrees::containsAncestor(omitted_[side], scope_.pathOn(side, each.path)))
                    difference =
                        Difference{each.path, Difference::Kind::Unreadable,
                                   Core::tr("It was skipped when the file or folder was written or read.")};

            countEvidence(each, difference);
            const bool differs = difference.has_value();
            const bool isIncomplete = differs && difference->problem;
            if (differs) {
                difference->compared = {writes::revisionOf(left.stat), writes::revisionOf(right.stat)};
                record(std::move(*difference), true);
            }

            // If one side denies reading, it is unknown which children exist there.
            if (left.status == ReplyStatus::Denied || right.status == ReplyStatus::Denied) continue;
            const PerSide<std::size_t> children{static_cast<std::size_t>(left.stat.numChildren),
                                                static_cast<std::size_t>(right.stat.numChildren)};
            const std::optional<WhichSide> higher = each.higherCounter();
            if (higher && children[*higher] == 0) countDifferentCounter(each.path, *higher);
            if (children.left > 0 || children.right > 0)
                parents_.push_back({each.path, differs, isIncomplete, children, higher});
        }

        if (options_.progressed) options_.progressed(counts_);
        next_ = &SubtreeComparison::startBatch;
    }

    // Takes the children of the deepest parents first, so that few lists of children are in memory.
    void startBatch() {
        while (!parents_.empty() && parents_.back().listed && batch_.size() < kCompareBatchZnodes) {
            if (std::optional<ComparedPath> child = parents_.back().takeChild())
                batch_.push_back(std::move(*child));
            else
                parents_.pop_back();
        }
        if (!batch_.empty()) return readAcls();
        if (parents_.empty()) return complete();

        std::size_t names = 0;
        firstListed_ = parents_.size();
        while (firstListed_ > 0 && !parents_[firstListed_ - 1].listed && names < kCompareBatchNames &&
               parents_.size() - firstListed_ < kCompareBatchZnodes) {
            const ComparedParent& parent = parents_[--firstListed_];
            names += std::max(parent.expected.left, parent.expected.right);
        }
        list(WhichSide::Left, &SubtreeComparison::listRight);
    }

    // The sides are listed one after the other, because decoding a long list briefly takes much memory.
    void listRight() { list(WhichSide::Right, &SubtreeComparison::takeChildren); }

    void list(WhichSide side, Step next) {
        for (std::size_t index = firstListed_; index < parents_.size(); ++index)
            if (parents_[index].expected[side] > 0)
                add(side, index, parents_[index].path, ZnodeQuery::Property::Children);
        send(next);
    }

    void takeChildren() {
        for (const WhichSide side : kBothSides)
            receive(side, [&](std::size_t index, ZnodeReply& reply) {
                ComparedParent& parent = parents_[index];
                if (parent.listed) return; // The other side could not be listed.
                parent.children[side] = std::move(reply.children);
                if (!isUnreadable(reply)) return;

                record({parent.path, Difference::Kind::Unreadable, whyUnreadable(side, reply.status)},
                       !parent.differs);
                if (!parent.isIncomplete) ++counts_.unreadable;
                parent.children = {};
                parent.listed = true;
            });

        for (ComparedParent& parent : parents_ | std::views::drop(firstListed_)) {
            parent.listed = true;
            if (parent.higherCounter && parent.hasSequentialChild(*parent.higherCounter))
                countDifferentCounter(parent.path, *parent.higherCounter);
        }
        next_ = &SubtreeComparison::startBatch;
    }

    // If `isNew` is false, the difference replaces an earlier one with the same path.
    void record(Difference difference, bool isNew) {
        if (isNew)
            ++counts_.differing;
        else
            differences_.erase(difference);
        differences_.insert(differences_.end(), std::move(difference));
        if (differences_.size() > options_.maxDifferences) differences_.erase(std::prev(differences_.end()));
    }

    void complete() {
        if (counts_.compared == 0)
            return finish(acts::refusal(
                jute::ErrorCode::NoNode,
                counts_.ephemerals > 0 ? Core::tr("Ephemeral znodes are not compared. Choose other paths.")
                                       : Core::tr("Neither %1 nor %2 exists. Check both paths.",
                                                  scope_.roots.left, scope_.roots.right)));
        counts_.differences.reserve(differences_.size());
        while (!differences_.empty())
            counts_.differences.push_back(std::move(differences_.extract(differences_.begin()).value()));
        finish(std::move(counts_));
    }

    void finish(Result<CompareResult> result) {
        if (done_) std::exchange(done_, nullptr)(std::move(result));
    }

    const CompareScope scope_;
    PerSide<subtrees::PathSet> omitted_; // A file does not show whether these subtrees exist at its source.
    const PerSide<SideReader> readers_;
    const CompareOptions options_;
    client::Callback<CompareResult> done_; // Null after the end.

    Step next_ = &SubtreeComparison::readAcls;
    bool running_ = false;
    int awaited_ = 0; // The number of sides that have not replied yet.
    PerSide<ZnodeQueries> queries_;
    PerSide<std::vector<std::size_t>> owners_;
    PerSide<ZnodeReplies> replies_;

    std::vector<ComparedPath> batch_;
    std::size_t nextValue_ = 0;           // The first path of the batch whose values have not been read.
    std::vector<ComparedParent> parents_; // A stack.
    std::size_t firstListed_ = 0;         // The parents from this index on are being listed.
    CompareResult counts_;
    std::set<Difference, DifferenceOrder> differences_;
};

SideReader readerOfSide(const CompareSide& side) {
    if (side.client == nullptr)
        return [file = side.file](const ZnodeQueries& queries, const client::Callback<ZnodeReplies>& done) {
            done(queryFile(*file, queries));
        };
    side.client->sync(side.root, [](const auto&) {}); // The server that responds may lag behind the leader.
    return [&client = *side.client](ZnodeQueries queries, client::Callback<ZnodeReplies> done) {
        queryServer(client, std::move(queries), std::move(done));
    };
}

} // namespace

Verdict CompareResult::verdict() const {
    using enum Verdict::Omission::Effect;
    Verdict made;
    if (confirmed > 0) made.setFound(Core::tr("%1 {znode differs|znodes differ}.", confirmed));
    made.setExamined(Core::tr("The two subtrees have the same znodes, values and ACLs."),
                     Core::tr("No differences were found in what was compared."));

    if (unreadable > 0)
        made.omit({"unreadable", Core::tr("%1 {znode|znodes} could not be fully compared.", unreadable),
                   Core::tr("If an ACL denies access, authenticate and compare again.")});
    if (fileIsPartial)
        made.omit({"partial-file",
                   Core::tr("The file or folder lacks znodes that were skipped when it was written or read."),
                   Core::tr("Compare with a complete export.")});
    // Whether a lower counter matters depends on the applications, which a comparison cannot see.
    if (lowerCounters > 0)
        made.omit({"lower-counters",
                   Core::tr("%1 sequence {counter is|counters are} lower than on the other side, starting "
                            "with that of %2. The numbers of sequential znodes there may repeat.",
                            lowerCounters, firstLowerCounter)});
    if (higherCounters > 0)
        made.omit(
            {"other-counters",
             Core::tr("%1 sequence {counter is|counters are} lower in the first subtree, or in the file.",
                      higherCounters),
             {},
             NarrowsScope});
    if (unknownCounters > 0)
        made.omit(
            {"unknown-counters",
             Core::tr("%1 sequence {counter was|counters were} not compared, because ClickHouse Keeper does "
                      "not report counters.",
                      unknownCounters),
             {},
             NarrowsScope});
    if (withoutAcl > 0)
        made.omit(
            {"no-acls",
             Core::tr("The ACLs of %1 {znode|znodes} were not compared, because the file or folder has none.",
                      withoutAcl),
             {},
             NarrowsScope});
    if (implied > 0)
        made.omit({"implied-parents",
                   Core::tr("%1 {parent was|parents were} not compared, because the file has only "
                            "{its|their} descendants.",
                            implied),
                   {},
                   NarrowsScope});
    if (ephemerals > 0)
        made.omit({"ephemerals",
                   Core::tr("%1 ephemeral {znode was|znodes were} skipped.", ephemerals),
                   {},
                   NarrowsScope});
    return made;
}

std::string CompareScope::pathOn(WhichSide side, std::string_view relative) const {
    return relative.empty() ? roots[side] : tree::join(roots[side], relative.substr(1));
}

bool CompareScope::excludes(WhichSide side, std::string_view path) const {
    const auto isInside = [&](std::string_view subtree) {
        return tree::isAtOrBelow(path, subtree) && !tree::isAtOrBelow(roots[side], subtree);
    };
    const bool isServerRoot = !files[side] && chroots[side].empty();
    return (isServerRoot && isInside("/zookeeper")) || (sameTree && isInside(roots[otherSide(side)]));
}

void compareSubtrees(CompareSide left, CompareSide right, scheduling::Stopped stopped,
                     client::Callback<CompareResult> done) {
    const bool sameTree = left.client == right.client && left.file == right.file;
    const auto chrootOf = [](const CompareSide& side) {
        return side.client != nullptr ? side.client->status().chroot : std::string();
    };
    compareSubtrees(
        CompareScope{
            {left.root, right.root}, sameTree, {chrootOf(left), chrootOf(right)}, {left.file, right.file}},
        {readerOfSide(left), readerOfSide(right)}, CompareOptions{std::move(stopped)}, std::move(done));
}

void compareSubtrees(CompareScope scope, PerSide<SideReader> readers, CompareOptions options,
                     client::Callback<CompareResult> done) {
    std::make_shared<SubtreeComparison>(std::move(scope), std::move(readers), std::move(options),
                                        std::move(done))
        ->run();
}

std::vector<jute::Acl> normalisedAcl(std::vector<jute::Acl> acl) {
    std::sort(acl.begin(), acl.end());
    acl.erase(std::unique(acl.begin(), acl.end()), acl.end());
    return acl;
}

} // namespace zk::queries
