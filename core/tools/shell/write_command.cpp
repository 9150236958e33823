#include "shell/write_command.h"

#include "plan/access.h"
#include "plan/executor.h"
#include "plan/messages.h"
#include "shell/consent.h"
#include "shell/decoding.h"
#include "shell/subtrees.h"
#include "tree/path.h"
#include "values/validity.h"

#include <algorithm>

namespace zk::shell {
namespace {

Sentence aclConflictMessage(const plan::Plan& plan) {
    const auto first = std::ranges::find_if(
        plan.rows, [](const plan::Row& row) { return row.isApplied() && row.hasAclConflict; });
    return Core::tr(
        "Nothing was written, because the source and the destination have different protected "
        "ACLs for %1 new {znode|znodes}, starting with %2. Choose one with --prefer-acl source or "
        "--prefer-acl parent, or use --replace-acls.",
        plan.summary.aclConflicts, first->path);
}

// Objects if the plan deletes children of the server's root. If the user has forgotten the chroot of an
// export, they are the data of every application.
Objection objectionToDeletions(const plan::Plan& plan) {
    if (!plan.chroot.empty()) return {};

    const auto isDeleted = [](const plan::Row& row) {
        return row.isApplied() && row.action == plan::Action::Delete && tree::parentOf(row.path) == "/";
    };
    const auto first = std::ranges::find_if(plan.rows, isDeleted);
    if (first == plan.rows.end()) return {};
    return {Core::tr("This connection has no chroot, so --delete deletes %1 top-level {subtree|subtrees}, "
                     "starting with %2. This cannot be undone.",
                     std::ranges::count_if(plan.rows, isDeleted), first->path),
            "yes"};
}

// Objects if the plan deletes everything below its targets, which suggests that they are the wrong ones.
Objection objectionToUnrelatedTarget(const WriteCommand& write, const plan::Plan& plan) {
    const auto isDeleted = [](const plan::Row& row) {
        return row.isApplied() && row.action == plan::Action::Delete;
    };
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

// Objects if an import creates an open ancestor of a protected subtree, which anyone could then delete.
Objection objectionToOpenAncestor(const WriteCommand& write, const plan::Plan& plan) {
    if (write.command.spec->verb != Verb::Import) return {};

    for (const std::string& target : write.targets) {
        const plan::Row* const root = findRow(plan, target);
        const plan::Row* const parent =
            target == "/" ? nullptr : findRow(plan, std::string(tree::parentOf(target)));
        const bool isProtected = root != nullptr && root->acl != nullptr && !plan::isOpen(*root->acl);
        const bool isNew = parent != nullptr && parent->isApplied() && parent->action == plan::Action::Create;
        if (isProtected && isNew && plan::isOpen(*parent->acl))
            return {Core::tr("%1 is protected, but its missing parent would be open to everyone. Create %2 "
                             "with its ACL first.",
                             target, parent->path),
                    "yes"};
    }
    return {};
}

// Objects to a replaced ACL that takes away the admin permission, as setAcl does.
Objection objectionToLockout(const plan::Plan& plan) {
    const auto locksOut = [&plan](const plan::Row& row) {
        const bool replacesAcl = row.isApplied() && row.action == plan::Action::Change && row.setsAcl();
        return replacesAcl && !plan.access.mayHave(row.acl, jute::kPermAdmin);
    };
    const auto first = std::ranges::find_if(plan.rows, locksOut);
    if (first == plan.rows.end()) return {};
    return {Core::tr("The new ACL of %1 does not give this session the admin permission, so you "
                     "could not change or undo it.",
                     first->path)};
}

// Objects to the overwrites that a review deselects, and to a folder's invalid files, as `create` does. An
// export or a copy may create invalid values, because they must reproduce their source.
Objection objectionToValues(const WriteCommand& write, const plan::Plan& plan) {
    const auto isDamaging = [&write](const plan::Row& row) {
        if (!row.isApplied()) return false;
        if (row.action != plan::Action::Change) return write.source.isFolder && row.hasInvalidValue;
        return row.hasInvalidValue || row.caution == plan::Caution::SequenceCollision;
    };
    const auto first = std::ranges::find_if(plan.rows, isDamaging);
    if (first == plan.rows.end()) return {};

    const Sentence problem = first->hasInvalidValue
                                 ? Core::tr("%1: %2", first->path, plan.valueProblemOf(*first))
                                 : Core::tr("%1: %2.", first->path, describe(first->caution));
    const auto count = std::ranges::count_if(plan.rows, isDamaging);
    if (count == 1) return {problem};
    return {Core::tr("%1 In total, %2 values fail the check. To list them, use -n.", problem, count)};
}

// Objects if values are written whose ACLs were left behind, because those may have been stricter. A folder
// never has ACLs, so it needs consent only where ACLs are in use.
Objection objectionToUnknownAcls(const Task& task, const WriteCommand& write, const plan::Plan& plan) {
    if (!write.source.valuesOnly || plan.choices.acls == plan::AclRule::PreferParent) return {};
    const bool usesAcls =
        !task.environment.identities.empty() || !std::ranges::all_of(*plan.acls, plan::isOpen);
    if (write.source.isFolder && !usesAcls) return {};

    const auto isWritten = [](const plan::Row& row) {
        return row.isApplied() && row.action != plan::Action::Delete;
    };
    const auto first = std::ranges::find_if(plan.rows, isWritten);
    if (first == plan.rows.end()) return {};
    return {Core::tr("The source has no ACLs, so the destination's ACLs apply to %1 {value|values}, starting "
                     "with %2. That may give more clients access than the original ACLs did.",
                     std::ranges::count_if(plan.rows, isWritten), first->path),
            "keep-acls"};
}

// Returns a message if the copy's ACLs are not those of the source, and no option has accepted that.
Sentence unwrittenAclsMessage(const Command& command, const plan::Plan& plan) {
    if (plan.choices.acls != plan::AclRule::Protect || command.has("keep-acls")) return {};

    const auto lacksSourceAcl = [](const plan::Row& row) {
        const bool hasOtherAcl = row.sourceAcl != nullptr && row.acl != nullptr && row.acl != row.sourceAcl;
        return hasOtherAcl && row.skip == plan::Skip::None && !acts::looksLikeAcl(*row.acl, *row.sourceAcl);
    };
    const auto first = std::ranges::find_if(plan.rows, lacksSourceAcl);
    if (first == plan.rows.end()) return {};

    const bool hasNewReaders =
        std::ranges::count(plan.rows, plan::Widening::NewReaders, &plan::Row::widening) > 0;
    return Core::tr("The source's ACL is not copied to %1 {znode|znodes}, starting with %2. To accept the "
                    "destination's ACLs, add %3. To copy the source's, add --replace-acls.",
                    std::ranges::count_if(plan.rows, lacksSourceAcl), first->path,
                    hasNewReaders ? "--prefer-acl parent" : "--keep-acls");
}

Objection objectionToScope(const Task& task, const WriteCommand& write, const plan::Plan& plan) {
    if (task.command.spec->verb == Verb::Replace) return objectionToWholeEnsemble(task);

    for (const Objection& each : {objectionToNesting(write, plan), objectionToOpenAncestor(write, plan),
                                  objectionToDeletions(plan), objectionToUnrelatedTarget(write, plan)})
        if (each.reason) return each;
    return {};
}

// `executor` is null for a dry run, which fails if the real run would.
Outcome checkedOutcome(const Task& task, const WriteCommand& write, const plan::Plan& plan,
                       const plan::Executor* executor) {
    Outcome outcome = writeOutcome(task, write, plan, executor);
    const auto fail = [&outcome](const Sentence& why) {
        outcome.err += why.english() + "\n";
        if (outcome.status == kStatusOk) outcome.status = kStatusFailed;
    };

    if (const Sentence message = unwrittenAclsMessage(task.command, plan)) fail(message);
    if (executor != nullptr) return outcome;

    if (!task.command.has("no-check") && objectionToValues(write, plan).reason)
        fail(Core::tr("Some values fail the check, so this command needs --no-check."));
    if (const Sentence reason = objectionToLockout(plan).reason; reason && !task.command.has("no-check"))
        fail(Core::tr("%1 This command needs --no-check.", reason));
    if (!task.command.has("keep-acls") && objectionToUnknownAcls(task, write, plan).reason)
        fail(Core::tr("The source has no ACLs, so this command needs --keep-acls."));
    if (const Objection toScope = objectionToScope(task, write, plan);
        toScope.reason && !task.command.has("yes"))
        outcome.err += Core::tr("%1 Without -n, the command needs --yes.", toScope.reason).english() + "\n";
    return outcome;
}

void requireEachConsent(const Task& task, std::vector<Objection> objections,
                        const std::function<void()>& write) {
    if (objections.empty()) return write();

    const Objection first = std::move(objections.front());
    objections.erase(objections.begin());
    requireConsent(task, first, [=] { requireEachConsent(task, objections, write); });
}

void applyAndReport(const Task& task, const std::shared_ptr<const WriteCommand>& write,
                    const std::shared_ptr<const plan::Plan>& plan) {
    if (task.command.has("delete") && plan->extrasProblem) return task.fail("Refused", plan->extrasProblem);
    if (plan->needsAclChoice()) return task.fail("Refused", aclConflictMessage(*plan));

    const auto report = [task, write, plan](const std::shared_ptr<const plan::Executor>& executor) {
        offload(
            task,
            [task, write, plan, executor] { return checkedOutcome(task, *write, *plan, executor.get()); },
            task.finish);
    };
    if (task.command.has("n")) return report(nullptr);

    requireEachConsent(task,
                       {objectionToScope(task, *write, *plan), objectionToValues(*write, *plan),
                        objectionToLockout(*plan), objectionToUnknownAcls(task, *write, *plan)},
                       [=] { applyPlan(task, plan, nullptr, report); });
}

} // namespace

void selectRows(const Command& command, plan::Plan& plan) {
    if (command.spec->verb == Verb::Replace) return;

    const bool mayWiden = plan.choices.acls == plan::AclRule::Reproduce;
    const bool overwrites = command.has("f"), deletes = command.has("delete");
    for (plan::Row& row : plan.rows) {
        const bool acceptsReaders =
            row.widening == plan::Widening::NewReaders && plan.choices.acls == plan::AclRule::PreferParent;
        if (row.action == plan::Action::Change)
            row.selected = overwrites && (mayWiden || acceptsReaders || row.widening == plan::Widening::None);
        if (row.action == plan::Action::Delete) row.selected = deletes;
    }
    evaluate(plan);
}

void runWriteCommand(const Task& task, WriteCommand given) {
    const auto write = std::make_shared<WriteCommand>(std::move(given));
    if (task.environment.console && !task.command.has("n")) return task.finish({kStatusOk, {}, {}, write});

    plan::PlanningOptions options{task.stopped};
    options.checkValue = [decode = contentDecoder(task.environment)](
                             const std::string& path, const Buffer* before, const Buffer& after) {
        return values::checkValue(path, before, after, decode);
    };

    plan::planWrite(task.client, std::move(write->request), std::move(options),
                    [task, write](acts::OrFailure<plan::Plan> plan) {
                        if (!plan) return failAt(task, plan.error().path, plan.error().error);
                        addOwnDigests(*plan, task.environment.identities);
                        selectRows(task.command, *plan);
                        applyAndReport(task, write, std::make_shared<const plan::Plan>(std::move(*plan)));
                    });
}

} // namespace zk::shell
