#include "shell/write_command.h"

#include "base/bytes.h"
#include "plan/executor.h"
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
        "--prefer-acl parent.",
        plan.summary.aclConflicts, first->path);
}

// Returns a question if the plan deletes children of the server's root, or an empty message. If the user has
// forgotten the chroot of an export, they are the data of every application.
Sentence topLevelDeletionQuestion(const plan::Plan& plan) {
    if (!plan.chroot.empty()) return {};

    const auto isDeleted = [](const plan::Row& row) {
        return row.isApplied() && row.action == plan::Action::Delete && tree::parentOf(row.path) == "/";
    };
    const auto first = std::ranges::find_if(plan.rows, isDeleted);
    if (first == plan.rows.end()) return {};
    return Core::tr(
        "This connection has no chroot. Delete %1 top-level {subtree|subtrees}, starting with %2? "
        "This cannot be undone.",
        std::ranges::count_if(plan.rows, isDeleted), first->path);
}

void applyAndReport(const Task& task, const std::shared_ptr<const WriteCommand>& write,
                    const std::shared_ptr<const plan::Plan>& plan) {
    if (task.command.has("delete") && plan->extrasProblem) return task.fail("Refused", plan->extrasProblem);
    if (plan->needsAclChoice()) return task.fail("Refused", aclConflictMessage(*plan));

    const auto report = [task, write, plan](const std::shared_ptr<const plan::Executor>& executor) {
        offload(
            task, [task, write, plan, executor] { return writeOutcome(task, *write, *plan, executor.get()); },
            task.finish);
    };
    if (task.command.has("n")) return report(nullptr);

    const Sentence question = task.environment.confirm ? topLevelDeletionQuestion(*plan) : Sentence();
    if (!question) return applyPlan(task, plan, nullptr, report);
    offload(
        task, [task, question] { return task.environment.confirm(withoutControls(question.english())); },
        [task, plan, report](bool isConfirmed) {
            if (!isConfirmed) return task.fail("Refused", Core::tr("Nothing was written or deleted."));
            applyPlan(task, plan, nullptr, report);
        });
}

} // namespace

void selectRows(const Command& command, plan::Plan& plan) {
    if (command.spec->verb == Verb::Replace) return;

    const bool mayWiden = plan.choices.acls == plan::AclRule::ReproduceOrOpen;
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

    // An invalid value stays selected, and only gets a warning in the report.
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
