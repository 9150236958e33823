#include "tracking/restoration.h"

#include "acts/znode_kind.h"
#include "tree/path.h"

#include <algorithm>

namespace zk::tracking {
namespace {

using ChangeKind = TrackedChange::Kind;

SharedVersion currentVersionOf(const Timeline& timeline, const std::string& path) {
    const auto found = timeline.znodes().find(path);
    return found != timeline.znodes().end() ? found->second.current : nullptr;
}

bool changesOnlyValue(const TrackedChange& change) {
    return change.kind() == ChangeKind::Changed &&
           change.before->stat.aversion == change.version->stat.aversion;
}

// Like an undo, the restoration expects what the change has left, so that it reverts no later change. If the
// later changes have been reverted already, the znode has that state under a new revision.
plan::Expected resultOfChange(const Timeline& timeline, const TrackedChange& change) {
    if (const SharedChange recreation = recreationAfter(timeline, change))
        return resultOfChange(timeline, *recreation);
    if (!change.version) return plan::Missing();

    const SharedVersion current = currentVersionOf(timeline, change.path);
    const bool isBack = current && current->value && current->value == change.version->value &&
                        (changesOnlyValue(change) || current->acl == change.version->acl);
    const writes::Revision left = (isBack ? current : change.version)->revision();
    if (changesOnlyValue(change)) return plan::Versions{left.czxid, left.version};
    return plan::unchangedSince(left, plan::Goal::Write);
}

// `wanted` has the version that each znode should get, which is null if it should be deleted.
Restoration restorationTo(const Timeline& timeline, const Versions& wanted,
                          const plan::Expectations& expected = {}) {
    Restoration restoration;
    acts::Images images;
    plan::WantedZnodes deletions;
    for (const auto& [path, version] : wanted) {
        const SharedVersion current = currentVersionOf(timeline, path);
        const SharedVersion& affected = version ? version : current;
        if (!affected) continue;

        restoration.recreates = restoration.recreates || !current;
        if (acts::isEphemeral(affected->stat))
            ++restoration.ephemerals;
        else if (!version)
            deletions.push_back({.path = path,
                                 .goal = plan::Goal::Delete,
                                 .expected = plan::unchangedSince(affected->revision(), plan::Goal::Delete)});
        else if (version->value && version->acl)
            images.push_back({path, *version->value, *version->acl, version->stat});
        else
            restoration.unknown.push_back(path);
    }

    plan::WantedZnodes znodes = plan::writesOf(std::move(images));
    znodes.insert(znodes.end(), deletions.begin(), deletions.end());
    for (plan::Wanted& znode : znodes)
        if (const auto known = expected.find(znode.path); known != expected.end())
            znode.expected = known->second;

    restoration.write.znodes = std::make_shared<const plan::WantedZnodes>(std::move(znodes));
    restoration.write.choices.acls = plan::AclRule::Reproduce;
    return restoration;
}

// A recursive deletion removes the children first, and may take several rounds.
void addDeletedDescendants(const Timeline& timeline, const TrackedChange& deletion, Versions& wanted,
                           plan::Expectations& expected) {
    std::vector<SharedChange> removals;
    for (auto [each, end] = descendantsIn(timeline.znodes(), deletion.path); each != end; ++each)
        for (const SharedChange& change : each->second.changes) {
            const bool removes =
                change->kind() == ChangeKind::Deleted || change->kind() == ChangeKind::Recreated;
            if (removes && change->atMs <= deletion.atMs) removals.push_back(change);
        }
    std::ranges::sort(removals, std::greater(), [](const SharedChange& change) { return change->atMs; });

    std::int64_t laterMs = deletion.atMs;
    for (const SharedChange& removal : removals) {
        if (std::chrono::milliseconds(laterMs - removal->atMs) > kDeletionPause) break;
        laterMs = removal->atMs;
        wanted.try_emplace(removal->path, removal->before);
        expected.try_emplace(removal->path, resultOfChange(timeline, *removal));
    }
}

// Without its recorded version, a missing ancestor would be created with no value and its parent's ACL.
void addDeletedAncestors(const Timeline& timeline, std::string_view path, Versions& wanted) {
    while (path.size() > timeline.coverage().root.size()) {
        path = tree::parentOf(path);
        const auto found = timeline.znodes().find(path);
        if (found != timeline.znodes().end() && !found->second.current && !found->second.changes.empty())
            wanted.try_emplace(found->first, found->second.changes.back()->before);
    }
}

} // namespace

Restoration restorationOf(const Timeline& timeline, const TrackedChange& change) {
    Versions wanted{{change.path, change.before}};
    plan::Expectations expected{{change.path, resultOfChange(timeline, change)}};
    if (!change.before) {
        for (auto [each, end] = descendantsIn(timeline.znodes(), change.path); each != end; ++each)
            wanted.emplace(each->first, nullptr);
        return restorationTo(timeline, wanted, expected);
    }

    const ChangeKind kind = change.kind();
    if (kind == ChangeKind::Deleted || kind == ChangeKind::Recreated)
        addDeletedDescendants(timeline, change, wanted, expected);
    addDeletedAncestors(timeline, change.path, wanted);
    Restoration restoration = restorationTo(timeline, wanted, expected);

    // Restoring a value must not revert an ACL that was set afterwards.
    if (currentVersionOf(timeline, change.path) && changesOnlyValue(change))
        restoration.write.choices.acls = plan::AclRule::Protect;
    return restoration;
}

Restoration restorationBefore(const Timeline& timeline, std::int64_t atMs) {
    Versions wanted;
    std::vector<std::string> unknown;
    for (const auto& [path, znode] : timeline.znodes()) {
        const auto next = std::ranges::lower_bound(znode.changes, atMs, {},
                                                   [](const SharedChange& change) { return change->atMs; });
        if (next == znode.changes.end()) continue;

        const TrackedChange& change = **next;
        const bool wasDropped = change.firstMs != 0 && change.firstMs < atMs;
        if (wasDropped || (change.before && change.before->isUnreadable))
            unknown.push_back(path);
        else
            wanted.emplace_hint(wanted.end(), path, change.before);
    }

    Restoration restoration = restorationTo(timeline, wanted);
    restoration.unknown.insert(restoration.unknown.end(), unknown.begin(), unknown.end());
    restoration.mayLackShortLived = atMs <= timeline.coverage().shortLivedUntilMs;
    return restoration;
}

} // namespace zk::tracking
