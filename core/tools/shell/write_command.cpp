#include "shell/write_command.h"

#include "plan/executor.h"
#include "shell/decoding.h"
#include "shell/objections.h"
#include "shell/server_changes.h"
#include "shell/subtrees.h"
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

// `executor` is null for a dry run. It fails if the real run would, but needs no --yes, because a dry run is
// how the user checks what --yes would confirm.
Outcome checkedOutcome(const Task& task, const WriteCommand& write, const plan::Plan& plan,
                       const plan::Executor* executor) {
    Outcome outcome = writeOutcome(task, write, plan, executor);
    if (const Sentence message = unwrittenAclsMessage(task.command, plan)) {
        outcome.err += message.english() + "\n";
        if (outcome.status == kStatusOk) outcome.status = kStatusFailed;
    }
    if (executor != nullptr) return outcome;

    for (const Objection& objection : objectionsTo(task, write, plan)) {
        if (task.command.has(objection.option)) continue;

        outcome.err += dryRunNote(objection, outcome.err);
        if (objection.option != "yes") outcome.status = kStatusFailed;
    }
    return outcome;
}

void applyAndReport(const Task& task, const std::shared_ptr<const WriteCommand>& write,
                    const std::shared_ptr<const plan::Plan>& plan,
                    const std::shared_ptr<const ExportRecord>& known = {}) {
    if (task.command.has("delete") && plan->extrasProblem) return task.fail("Refused", plan->extrasProblem);
    if (plan->needsAclChoice()) return task.fail("Refused", aclConflictMessage(*plan));

    const auto report = [=](const std::shared_ptr<const plan::Executor>& executor) {
        offload(
            task,
            [=] {
                Outcome outcome = checkedOutcome(task, *write, *plan, executor.get());
                if (!known || known->record.empty() || !executor) return outcome;

                const ExportRecord after{known->link, recordAfterImport(known->record, *executor)};
                if (const Sentence warning = saveExportRecord(task.environment, after))
                    outcome.err += warning.english() + "\n";
                return outcome;
            },
            task.finish);
    };
    if (task.command.has("n")) return report(nullptr);

    requireEachConsent(task, objectionsTo(task, *write, *plan),
                       [=] { applyPlan(task, plan, nullptr, report); });
}

// Without the record, even a creation could revert a deletion on the server.
void importFolder(const Task& task, const std::shared_ptr<const WriteCommand>& write,
                  const std::shared_ptr<plan::Plan>& plan, const Result<formats::FolderLinks>& links) {
    if (!links) return failAt(task, write->targets.front(), links.error());

    offload(
        task,
        [=] {
            auto known = loadExportRecord(task.environment, *links);
            if (known) keepServerChanges(task.command, *plan, known->record);
            return known;
        },
        [=](Result<ExportRecord> known) {
            if (known)
                return applyAndReport(task, write, plan, std::make_shared<ExportRecord>(std::move(*known)));

            if (plan->summary.applied() == 0 || task.command.has(kOverwriteNewerOption))
                return applyAndReport(task, write, plan);
            task.fail("Refused",
                      Core::tr("%1 To import the folder anyway, add --overwrite-newer.", known.error()));
        });
}

} // namespace

void selectRows(const Command& command, plan::Plan& plan) {
    // A command is refused as a whole if it would erase indexes, so those rows are selected too.
    const auto onlyErasesIndexes = [](const plan::Row& row) {
        return row.erasesIndexes && row.caution == plan::Caution::None;
    };
    if (command.spec->verb == Verb::Replace) return selectIf(plan, onlyErasesIndexes, true);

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

                        const auto selected = std::make_shared<plan::Plan>(std::move(*plan));
                        if (!write->source.isFolder) return applyAndReport(task, write, selected);
                        formats::findFolderLinks(task.client, write->folder, write->targets.front(),
                                                 std::bind_front(importFolder, task, write, selected));
                    });
}

} // namespace zk::shell
