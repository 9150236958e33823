#include "shell/objections.h"

#include "plan/access.h"
#include "plan/messages.h"
#include "plan/replica_loss.h"
#include "plan/server_limits.h"
#include "summary/secret_ranges.h"
#include "summary/secrets.h"
#include "tree/path.h"
#include "values/content.h"

#include <algorithm>

namespace zk::shell {
namespace {

bool isCreated(const plan::Row& row) {
    return row.selected && row.action == plan::Action::Create;
}

bool isDeleted(const plan::Row& row) {
    return row.selected && row.action == plan::Action::Delete;
}

// Objects if the plan deletes children of the server's root. If the user has forgotten the chroot of an
// export, they are the data of every application.
Objection objectionToDeletions(const plan::Plan& plan) {
    if (!plan.chroot.empty()) return {};

    const auto isTopLevel = [](const plan::Row& row) {
        return isDeleted(row) && tree::parentOf(row.path) == "/";
    };
    const auto first = std::ranges::find_if(plan.rows, isTopLevel);
    if (first == plan.rows.end()) return {};
    return {Core::tr("This connection has no chroot, so --delete deletes %1 top-level {subtree|subtrees}, "
                     "starting with %2. This cannot be undone.",
                     std::ranges::count_if(plan.rows, isTopLevel), first->path),
            "yes"};
}

// Objects if the plan deletes everything below its targets, which suggests that they are the wrong ones.
Objection objectionToUnrelatedTarget(const WriteCommand& write, const plan::Plan& plan) {
    const auto isShared = [&write](const plan::Row& row) {
        const auto isAbove = [&row](const std::string& target) {
            return tree::isAtOrBelow(target, row.path);
        };
        return row.goal == plan::Goal::Write && row.seen.presence != plan::Presence::Missing &&
               std::ranges::none_of(write.targets, isAbove);
    };
    const auto deleted = std::ranges::count_if(plan.rows, isDeleted);
    if (deleted < 2 || std::ranges::any_of(plan.rows, isShared)) return {};

    return {Core::tr("The source has none of the znodes below %1, so --delete deletes %2 of them. Check the "
                     "target. This cannot be undone.",
                     write.targets.front(), deleted),
            "yes"};
}

// Objects if an export is imported below its own root. The user probably meant a part that the export lacks.
Objection objectionToNesting(const WriteCommand& write, const plan::Plan& plan) {
    if (write.command.spec->verb != Verb::Import || write.source.isFolder || write.targets.empty()) return {};

    const auto absolute = [](const std::string& chroot, const std::vector<std::string>& paths) {
        return subtrees::movedFrom("/", {subtrees::commonParent(paths)}, chroot.empty() ? "/" : chroot)
            .front();
    };
    const std::string root = absolute(write.source.chroot.value_or(plan.chroot), write.source.roots);
    const std::string target = absolute(plan.chroot, write.targets);
    if (target == root || !tree::isAtOrBelow(target, root)) return {};

    return {Core::tr("This would write the whole export of %1 to its descendant %2. To restore only a part, "
                     "give a path that the export contains, and use the export's chroot.",
                     root, target),
            "yes"};
}

// Objects if an import creates the parent of its target, which then lacks its original ACL. That matters if
// the export has the parent too, or if anyone could then delete a protected subtree.
Objection objectionToMissingParent(const WriteCommand& write, const plan::Plan& plan) {
    if (write.command.spec->verb != Verb::Import) return {};

    for (const std::string& target : write.targets) {
        const plan::Row* const root = findRow(plan, target);
        if (root == nullptr || root->parent == plan::Row::kNoParent) continue;

        const plan::Row& parent = plan.rows[root->parent];
        const bool isProtected = root->acl != nullptr && !plan::isOpen(*root->acl);
        if (isCreated(parent) && (write.isPartOfExport || (isProtected && plan::isOpen(*parent.acl))))
            return {Core::tr(
                        "%1 does not exist, and would inherit an ACL that may not protect %2. Create %1 with "
                        "its ACL first, or import it too.",
                        parent.path, target),
                    "yes"};
    }
    return {};
}

// Objects to a replaced ACL that takes away the admin permission, as setAcl does.
Objection objectionToReplacedAcls(const plan::Plan& plan) {
    const auto locksOut = [&plan](const plan::Row& row) {
        const bool replacesAcl = row.isApplied() && row.action == plan::Action::Change && row.setsAcl();
        return replacesAcl && !plan.access.mayHave(row.acl, jute::kPermAdmin);
    };
    const auto first = std::ranges::find_if(plan.rows, locksOut);
    return first == plan.rows.end() ? Objection() : objectionToLockout(first->path);
}

// Objects to every value that a review marks as invalid, as `create` and `set` do, and to the overwrite of a
// sequential znode that may be unrelated. Only the user knows whether the source is a backup or a mistake.
Objection objectionToValues(const WriteCommand& write, const plan::Plan& plan) {
    const auto isDamaging = [](const plan::Row& row) {
        return row.isApplied() && (row.hasInvalidValue || row.caution == plan::Caution::SequenceCollision);
    };
    const auto first = std::ranges::find_if(plan.rows, isDamaging);
    if (first == plan.rows.end()) return {};

    Sentence reason = first->hasInvalidValue ? Core::tr("%1: %2", first->path, plan.valueProblemOf(*first))
                                             : Core::tr("%1: %2.", first->path, describe(first->caution));
    if (const auto count = std::ranges::count_if(plan.rows, isDamaging); count > 1)
        reason = Core::tr("%1 In total, %2 values fail the check, and -n lists them.", reason, count);
    if (first->hasInvalidValue && write.command.spec->verb != Verb::Replace)
        reason = Core::tr("%1 Correct the source, unless it is a backup that you want to restore exactly.",
                          reason);
    return {reason};
}

// Returns true if the source's ACLs were left behind, and may have been stricter. A folder may never have
// had ACLs, so it counts only if the destination uses them.
bool mayLoseAcls(const Task& task, const WriteCommand& write, const plan::Plan& plan) {
    if (!write.source.isFolder) return write.source.valuesOnly;

    const auto isProtected = [](const plan::Acl* acl) { return acl != nullptr && !plan::isOpen(*acl); };
    return !task.environment.identities.empty() || isProtected(plan.aclAboveChroot) ||
           std::ranges::any_of(plan.rows, [&](const plan::Row& row) { return isProtected(row.seen.acl); });
}

Objection objectionToUnknownAcls(const Task& task, const WriteCommand& write, const plan::Plan& plan) {
    if (!mayLoseAcls(task, write, plan) || plan.choices.acls == plan::AclRule::PreferParent) return {};

    const auto isWritten = [](const plan::Row& row) {
        return row.isApplied() && !isDeleted(row) && row.sourceAcl == nullptr;
    };
    const auto first = std::ranges::find_if(plan.rows, isWritten);
    if (first == plan.rows.end()) return {};
    return {Core::tr("The source has no ACLs, so the destination's ACLs apply to %1 {value|values}, starting "
                     "with %2. That may give more clients access than the original ACLs did.",
                     std::ranges::count_if(plan.rows, isWritten), first->path),
            "keep-acls"};
}

bool containsSecret(const plan::Row& row) {
    const std::string text = values::contentOf(row.path, row.value().value_or(""), {}).bytes;
    return summary::isWholeValueSecret(row.path, text) || summary::withoutSecrets(text) != text;
}

// A script that always has --keep-acls would otherwise publish each secret that is added to its source.
Objection objectionToPublicSecrets(const Task& task, const WriteCommand& write, const plan::Plan& plan) {
    if (!mayLoseAcls(task, write, plan)) return {};

    const auto first = std::ranges::find_if(plan.rows, [](const plan::Row& row) {
        return isCreated(row) && row.sourceAcl == nullptr && acts::letsEveryoneRead(*row.acl) &&
               containsSecret(row);
    });
    if (first == plan.rows.end()) return {};
    return {
        Core::tr("%1 seems to contain a secret, but everyone could read it, because the source has no ACLs. "
                 "Create it with its ACL first.",
                 first->path)};
}

// A server that rejects some of the writes leaves the destination neither old nor new.
Objection objectionToLimits(const plan::Plan& plan) {
    if (!plan.summary.mayExceedLimit) return {};

    const std::vector<Sentence> quotas = plan::quotaWarnings(plan);
    return {quotas.empty() ? plan::oversizedValueWarnings(plan).front() : quotas.front()};
}

// These all take --yes, so only the first is returned.
Objection objectionToScope(const Task& task, const WriteCommand& write, const plan::Plan& plan) {
    if (task.command.spec->verb == Verb::Replace) return objectionToWholeEnsemble(task.path, plan.chroot);

    for (const Objection& each : {objectionToNesting(write, plan), objectionToMissingParent(write, plan),
                                  objectionToDeletions(plan), objectionToUnrelatedTarget(write, plan)})
        if (each.reason) return each;
    return {};
}

} // namespace

std::vector<Objection> objectionsTo(const Task& task, const WriteCommand& write, const plan::Plan& plan) {
    std::vector<Objection> objections{{plan::replicaLossOf(plan), kEraseIndexesOption},
                                      objectionToScope(task, write, plan),
                                      objectionToValues(write, plan),
                                      objectionToReplacedAcls(plan),
                                      objectionToUnknownAcls(task, write, plan),
                                      objectionToPublicSecrets(task, write, plan),
                                      objectionToLimits(plan)};
    std::erase_if(objections, [](const Objection& each) { return !each.reason; });
    return objections;
}

} // namespace zk::shell
