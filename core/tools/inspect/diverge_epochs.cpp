#include "inspect/diverge_epochs.h"

#include "inspect/check_run.h"
#include "storage/txn_log.h"

#include <algorithm>
#include <map>
#include <ranges>

namespace zk::inspect {
namespace {

// Returns the position of the first transaction in a later epoch than the one at `position`.
Position startOfNextEpoch(const DataDirectory& member, Position position) {
    const std::int64_t epoch = member.zxidAt(position).epoch();
    const auto later = std::views::iota(position, member.size());
    const auto isInEpoch = [&](Position each) { return member.zxidAt(each).epoch() == epoch; };
    return position + static_cast<Position>(std::ranges::partition_point(later, isInEpoch) - later.begin());
}

// Returns the highest zxid that the logs or the names of the snapshots show in each epoch.
std::map<std::int64_t, Zxid> lastZxidByEpoch(const DataDirectory& member) {
    std::map<std::int64_t, Zxid> ends;
    for (Position position = 0; position < member.size();) {
        position = startOfNextEpoch(member, position);
        const Zxid last = member.zxidAt(position - 1);
        ends[last.epoch()] = last;
    }

    for (const DataFile& snapshot : member.files().snapshots) {
        if (snapshot.zxid.counter() == 0) continue; // The start of an epoch is not a transaction.
        Zxid& end = ends[snapshot.zxid.epoch()];
        end = std::max(end, snapshot.zxid);
    }
    return ends;
}

// Returns true if a snapshot is named after a zxid between `zxid` and the next logged transaction. The member
// then probably received its state from a leader, whatever its log contains.
bool isFollowedBySnapshot(const DataDirectory& member, Zxid zxid) {
    const Position next = member.countUpTo(zxid);
    return std::ranges::any_of(member.files().snapshots, [&](const DataFile& snapshot) {
        return snapshot.zxid > zxid && (next == member.size() || snapshot.zxid < member.zxidAt(next));
    });
}

// Two transactions in different epochs, which a member applied with nothing in between.
struct EpochChange {
    Zxid last, next;
};

std::vector<EpochChange> loggedEpochChanges(const DataDirectory& member) {
    std::vector<EpochChange> changes;
    if (member.size() == 0) return changes;

    for (Position next = startOfNextEpoch(member, 0); next < member.size();
         next = startOfNextEpoch(member, next)) {
        const EpochChange change{member.zxidAt(next - 1), member.zxidAt(next)};
        const auto hidesTransactions = [&](const Damage& damage) {
            return damage.next == next && mayHideTransactions(member, damage, change.last);
        };
        const bool isDirect = storage::follows(change.last, change.next) &&
                              !isFollowedBySnapshot(member, change.last) &&
                              std::ranges::none_of(member.damage(), hidesTransactions);
        if (isDirect) changes.push_back(change);
    }
    return changes;
}

SkippedTransactions::Fate fateAfter(const DataDirectory& owner, Zxid last) {
    if (owner.lastZxid() == last) return SkippedTransactions::Fate::Last;
    return isFollowedBySnapshot(owner, last) ? SkippedTransactions::Fate::Replaced
                                             : SkippedTransactions::Fate::Kept;
}

} // namespace

std::vector<SkippedTransactions> findSkippedTransactions(const DataDirectory& owner,
                                                         const DataDirectory& other) {
    const std::map<std::int64_t, Zxid> ends = lastZxidByEpoch(owner);
    std::vector<SkippedTransactions> found;
    for (const EpochChange& change : loggedEpochChanges(other)) {
        SkippedTransactions skipped;
        skipped.before = change.last;
        for (const auto& [epoch, end] : ends) {
            const Zxid kept = std::max(change.last, Zxid(epoch, 0));
            if (end <= kept || end >= change.next) continue;

            if (skipped.count == 0) skipped.first = kept.next();
            skipped.count += static_cast<std::uint64_t>(end.value - kept.value);
            skipped.last = end;
        }
        if (skipped.count == 0) continue;

        skipped.fate = fateAfter(owner, skipped.last);
        found.push_back(skipped);
    }
    return found;
}

std::vector<Zxid> replacedEpochEnds(const DataDirectory& member) {
    std::vector<Zxid> replaced;
    for (const auto& [epoch, end] : lastZxidByEpoch(member))
        if (isFollowedBySnapshot(member, end)) replaced.push_back(end);
    return replaced;
}

bool showsEndOfEpoch(const DataDirectory& member, std::int64_t epoch) {
    return std::ranges::any_of(loggedEpochChanges(member), [epoch](const EpochChange& change) {
        return change.last.epoch() <= epoch && epoch < change.next.epoch();
    });
}

} // namespace zk::inspect
