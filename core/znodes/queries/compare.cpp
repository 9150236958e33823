#include "queries/compare.h"

#include "acts/hidden_digests.h"
#include "acts/znode_kind.h"
#include "client/dialect_rules.h"
#include "subtrees/sequence_counter.h"
#include "tree/path.h"

#include <algorithm>
#include <ranges>
#include <set>

namespace zk::queries {
namespace {

using ReadStatus = ComparedZnode::Status;

// Decoding a list of this many names briefly takes much memory, so its sides are listed one after the other.
constexpr std::size_t kLongListNames = 10'000;

// A path, with what has been read of it on each side.
struct ComparedPath {
    std::string path;       // Relative to the roots.
    PerSide<bool> mayExist; // False if the parent's list of children shows that the znode is missing.
    PerSide<ComparedZnode> znode = {};
    int awaited = 0; // The number of reads in progress.
    std::optional<Difference> difference = {};
    std::optional<WhichSide> higherCounter = {}; // The side whose sequence counter is known to be higher.
    bool isListed = false;
    PerSide<std::size_t> offset = {}; // The position of the next name in ComparedZnode::children.

    bool foundOnBoth() const {
        return znode.left.status == ReadStatus::Present && znode.right.status == ReadStatus::Present;
    }
    PerSide<bool> hasChildren() const {
        return {znode.left.stat.numChildren > 0, znode.right.stat.numChildren > 0};
    }
    bool hasSequentialChild(WhichSide side) const {
        return std::ranges::any_of(std::views::split(znode[side].children, '/'), [](const auto& name) {
            return subtrees::sequenceOf(std::string_view(name.begin(), name.end())) >= 0;
        });
    }
    std::string_view nextName(WhichSide side) const {
        const std::string_view rest = std::string_view(znode[side].children).substr(offset[side]);
        return rest.substr(0, rest.find('/'));
    }

    // Merges the two sorted lists of children, one name per call. Returns null after the last name.
    std::shared_ptr<ComparedPath> takeChild() {
        const PerSide<std::string_view> names{nextName(WhichSide::Left), nextName(WhichSide::Right)};
        const std::string_view name = names.left.empty() || names.right.empty()
                                          ? std::max(names.left, names.right)
                                          : std::min(names.left, names.right);
        if (name.empty()) return nullptr;

        const PerSide<bool> isChild{names.left == name, names.right == name};
        for (const WhichSide side : kBothSides)
            if (isChild[side]) offset[side] += name.size() + 1;
        return std::make_shared<ComparedPath>(ComparedPath{path + '/' + std::string(name), isChild});
    }
};
using SharedPath = std::shared_ptr<ComparedPath>;

Sentence whyUnreadable(WhichSide side, ReadStatus status) {
    if (status == ReadStatus::TooLarge)
        return side == WhichSide::Left
                   ? Core::tr("The value or the list of children on the left is too large.")
                   : Core::tr("The value or the list of children on the right is too large.");
    return side == WhichSide::Left
               ? Core::tr("The ACL on the left denies reading. Authenticate as a user who may read it.")
               : Core::tr("The ACL on the right denies reading. Authenticate as a user who may read it.");
}

// Returns a difference if the last read has failed on one side.
std::optional<Difference> failedRead(const ComparedPath& each) {
    for (const WhichSide side : kBothSides) {
        const ReadStatus status = each.znode[side].status;
        if (status == ReadStatus::Denied || status == ReadStatus::TooLarge)
            return Difference{each.path, Difference::Kind::Unreadable, whyUnreadable(side, status)};
    }
    return std::nullopt;
}

// Returns the difference between two readable znodes, or nothing if they are equal.
std::optional<Difference> differenceOfContents(const ComparedPath& each, bool sameValue) {
    using enum Difference::Kind;
    const std::vector<jute::Acl>& left = each.znode.left.acl;
    const std::vector<jute::Acl>& right = each.znode.right.acl;
    // A zkui file has no ACLs, so only its values are compared.
    const bool hasAcls = !left.empty() && !right.empty();

    if (hasAcls && !acts::looksLikeAcl(left, right))
        return Difference{each.path, sameValue ? Acl : ValueAndAcl};
    if (hasAcls && acts::mayDifferInHiddenDigests(left, right))
        return Difference{each.path, sameValue ? Unreadable : Value,
                          Core::tr("The ACLs cannot be compared, because the server hides their password "
                                   "digests. Authenticate as a user with the admin permission.")};
    if (sameValue) return std::nullopt;
    return Difference{each.path, Value};
}

// An ephemeral znode that an export has skipped counts as missing, as it does on a server.
subtrees::PathSet uncomparablePaths(const subtrees::SubtreeContents& file) {
    subtrees::PathSet paths = subtrees::omittedPaths(file);
    for (const subtrees::Omission& omission : file.omissions)
        if (omission.expected && !file.isFolder) paths.erase(omission.path);
    return paths;
}

struct DifferenceOrder {
    bool operator()(const Difference& left, const Difference& right) const {
        return tree::inTreeOrder(left.path, right.path);
    }
};

// The job owns this object, and outlives the callbacks of its requests.
class SubtreeComparison {
  public:
    SubtreeComparison(PerSide<CompareSide> sides, std::string chroot)
        : sides_(std::move(sides)), chroot_(std::move(chroot)) {
        for (const WhichSide side : kBothSides)
            if (sides_[side].file) noteOmissionsOf(*sides_[side].file, side);
    }

    // Starts the next step. It takes the children of the deepest parent first, so that few lists of children
    // are in memory.
    bool next(scheduling::BulkClient& client) {
        if (client_ == nullptr) {
            client_ = &client;
            readAcls(std::make_shared<ComparedPath>(ComparedPath{"", {true, true}}));
            return true;
        }
        if (error_ || listing_ > 0 || parents_.empty()) return false;

        if (!parents_.back()->isListed)
            listParents();
        else if (const SharedPath child = parents_.back()->takeChild())
            readAcls(child);
        else
            parents_.pop_back();
        return true;
    }

    Result<CompareResult> takeResult() {
        if (error_) return *error_;
        if (result_.compared == 0)
            return acts::refusal(jute::ErrorCode::NoNode,
                                 result_.ephemerals > 0
                                     ? Core::tr("Ephemeral znodes are not compared. Choose other paths.")
                                     : Core::tr("Neither %1 nor %2 exists. Check both paths.",
                                                sides_.left.root, sides_.right.root));

        result_.differences.reserve(differences_.size());
        while (!differences_.empty())
            result_.differences.push_back(std::move(differences_.extract(differences_.begin()).value()));
        return std::move(result_);
    }

  private:
    using Step = void (SubtreeComparison::*)(const SharedPath&);

    void noteOmissionsOf(const subtrees::SubtreeContents& file, WhichSide side) {
        omitted_[side] = uncomparablePaths(file);
        const auto isCompared = [&](const std::string& path) {
            return tree::isAtOrBelow(path, sides_[side].root);
        };
        if (file.isFolder ? file.leftOut > 0 : std::ranges::any_of(omitted_[side], isCompared))
            result_.fileIsPartial = true;
    }

    // Reads one part of a znode on the given sides, and then runs the step `then`.
    void read(const SharedPath& each, PerSide<bool> sides, ComparedZnode::Part part, Step then) {
        const client::Callback<void> ended = [this, each, then](const Result<void>& result) {
            if (!result && !error_) error_ = result.error();
            if (--each->awaited == 0 && !error_) (this->*then)(each);
        };

        each->awaited = 1 + int{sides.left} + int{sides.right};
        for (const WhichSide side : kBothSides)
            if (sides[side]) sides_[side].read(*client_, each->path, part, each->znode[side], ended);
        ended({});
    }

    // Returns true if a path counts as missing on this side.
    bool excludes(WhichSide side, std::string_view relative) const {
        const CompareSide &own = sides_[side], &other = sides_[otherSide(side)];
        const auto isInside = [&, path = own.pathOf(relative)](std::string_view subtree) {
            return tree::isAtOrBelow(path, subtree) && !tree::isAtOrBelow(own.root, subtree);
        };
        const bool isServerRoot = !own.file && chroot_.empty();
        return (isServerRoot && isInside("/zookeeper")) || (own.file == other.file && isInside(other.root));
    }

    void readAcls(const SharedPath& each) {
        for (const WhichSide side : kBothSides)
            if (excludes(side, each->path)) each->mayExist[side] = false;
        read(each, each->mayExist, ComparedZnode::Part::Acl, &SubtreeComparison::readValues);
    }

    void readValues(const SharedPath& each) {
        for (const WhichSide side : kBothSides) {
            // The session may have connected only for the first request.
            if (each->path.empty() && !sides_[side].file) dialects_[side] = client_->status().dialect;
            if (!acts::isEphemeral(each->znode[side].stat)) continue;

            ++result_.ephemerals;
            each->znode[side] = {};
        }

        const bool mayBeEqual = each->foundOnBoth() && hasSameLength(*each);
        read(each, {mayBeEqual, mayBeEqual}, ComparedZnode::Part::Value, &SubtreeComparison::compare);
    }

    void compare(const SharedPath& each) {
        auto& [left, right] = each->znode;
        if (left.status == ReadStatus::Missing && right.status == ReadStatus::Missing) return;

        each->difference = differenceAt(*each);
        left.value = right.value = {};

        ++result_.compared;
        if (each->difference && each->difference->kind != Difference::Kind::Unreadable) ++result_.confirmed;
        if (!each->difference && !each->foundOnBoth()) ++result_.implied;
        if (each->foundOnBoth() && (left.acl.empty() || right.acl.empty())) ++result_.withoutAcl;
        if (each->foundOnBoth()) compareCounters(*each);

        // If one side denies reading, it is unknown which children exist there.
        const bool isDenied = left.status == ReadStatus::Denied || right.status == ReadStatus::Denied;
        if (!isDenied && (each->hasChildren().left || each->hasChildren().right))
            parents_.push_back(each);
        else
            record(*each);
    }

    static bool hasSameLength(const ComparedPath& each) {
        return each.znode.left.stat.dataLength == each.znode.right.stat.dataLength;
    }

    bool hasSameValue(const ComparedPath& each) const {
        const Buffer &left = each.znode.left.value, &right = each.znode.right.value;
        const auto looksEqualOn = [&](WhichSide side) {
            const bool isFolder = sides_[side].file && sides_[side].file->isFolder;
            return isFolder ? left.value_or("") == right.value_or("")
                            : client::isSameValue(left, right, *dialects_[side]);
        };
        return hasSameLength(each) && std::ranges::any_of(kBothSides, looksEqualOn);
    }

    std::optional<Difference> differenceAt(const ComparedPath& each) const {
        using enum Difference::Kind;
        if (auto failed = failedRead(each)) return failed;
        if (each.foundOnBoth()) return differenceOfContents(each, hasSameValue(each));

        for (const WhichSide side : kBothSides) {
            const WhichSide other = otherSide(side);
            if (each.znode[side].status != ReadStatus::Present) continue;
            if (each.znode[other].status != ReadStatus::Missing) continue;

            if (subtrees::containsAncestor(omitted_[other], sides_[other].pathOf(each.path)))
                return Difference{each.path, Unreadable,
                                  Core::tr("It was skipped when the file or folder was written or read.")};
            return Difference{each.path, side == WhichSide::Left ? OnlyLeft : OnlyRight};
        }
        return std::nullopt; // An export file only implies the znode.
    }

    void compareCounters(ComparedPath& each) {
        const auto isKnown = [&](WhichSide side) {
            return subtrees::isCounterKnown(each.znode[side].stat, *dialects_[side]);
        };
        const auto &left = each.znode.left.counter, &right = each.znode.right.counter;
        const WhichSide higher = left > right ? WhichSide::Left : WhichSide::Right;

        // A counter that is not known is an upper bound, which can only prove that the other one is higher.
        if (left && right && left != right && isKnown(higher))
            each.higherCounter = higher;
        else if (!std::ranges::all_of(kBothSides, isKnown))
            ++result_.unknownCounters;
    }

    void listParents() {
        std::size_t names = 0;
        for (const SharedPath& parent : std::views::reverse(parents_)) {
            if (parent->isListed || names >= kCompareBatchNames) break;

            const auto& [left, right] = parent->znode;
            const auto count =
                static_cast<std::size_t>(std::max(left.stat.numChildren, right.stat.numChildren));
            names += count;
            ++listing_;
            for (const WhichSide side : kBothSides)
                parent->znode[side].status = ReadStatus::Missing; // Forget a failure to read the value.

            if (count < kLongListNames)
                read(parent, parent->hasChildren(), ComparedZnode::Part::Children,
                     &SubtreeComparison::finishListing);
            else
                read(parent, {parent->hasChildren().left, false}, ComparedZnode::Part::Children,
                     &SubtreeComparison::listRight);
        }
    }

    void listRight(const SharedPath& parent) {
        read(parent, {false, parent->hasChildren().right}, ComparedZnode::Part::Children,
             &SubtreeComparison::finishListing);
    }

    void finishListing(const SharedPath& parent) {
        --listing_;
        parent->isListed = true;
        if (auto failed = failedRead(*parent)) {
            parent->difference = std::move(failed);
            parent->znode.left.children = parent->znode.right.children = "";
        }
        record(*parent);
    }

    // Adds a path to the result once everything about it has been read.
    void record(ComparedPath& each) {
        // A counter matters only if the znode may be used to number its children.
        const std::optional<WhichSide> higher = each.higherCounter;
        if (higher && (!each.hasChildren()[*higher] || each.hasSequentialChild(*higher)))
            countDifferentCounter(each.path, *higher);
        if (!each.difference) return;

        ++result_.differing;
        if (each.difference->problem) ++result_.unreadable;
        differences_.insert(differences_.end(), std::move(*each.difference));
        if (differences_.size() > kMaxDifferences) differences_.erase(std::prev(differences_.end()));
    }

    void countDifferentCounter(const std::string& path, WhichSide higher) {
        const WhichSide copy = sides_.right.file && !sides_.left.file ? WhichSide::Left : WhichSide::Right;
        if (higher == copy) {
            ++result_.higherCounters;
            return;
        }

        std::string absolute = sides_[copy].pathOf(path);
        if (++result_.lowerCounters == 1 || tree::inTreeOrder(absolute, result_.firstLowerCounter))
            result_.firstLowerCounter = std::move(absolute);
    }

    const PerSide<CompareSide> sides_;
    const std::string chroot_;
    PerSide<subtrees::PathSet> omitted_; // A file does not show whether these subtrees exist at its source.
    PerSide<const jute::Dialect*> dialects_{&jute::kZooKeeperDialect, &jute::kZooKeeperDialect};

    scheduling::BulkClient* client_ = nullptr; // It is null before the first step.
    std::vector<SharedPath> parents_;          // A stack of the znodes whose children remain to be compared.
    std::size_t listing_ = 0;                  // The number of parents that are being listed.
    std::optional<Error> error_;
    CompareResult result_;
    std::set<Difference, DifferenceOrder> differences_;
};

} // namespace

void compareSubtrees(client::Client& client, PerSide<CompareSide> sides, scheduling::Stopped stopped,
                     client::Callback<CompareResult> done) {
    // The server that responds may lag behind the leader.
    if (!sides.left.file || !sides.right.file) client.sync("/", [](const auto&) {});

    const auto comparison = std::make_shared<SubtreeComparison>(std::move(sides), client.status().chroot);
    const auto next = [comparison, stopped](scheduling::BulkClient& bulk) {
        return !scheduling::isStopped(stopped) && comparison->next(bulk);
    };
    const auto ended = [comparison, stopped, done = std::move(done)] {
        if (scheduling::isStopped(stopped))
            return done(subtrees::stoppedError(Core::tr("the comparison is incomplete")));
        done(comparison->takeResult());
    };
    scheduling::schedule(client, {next, ended, scheduling::kLossRetries, std::move(stopped)});
}

} // namespace zk::queries
