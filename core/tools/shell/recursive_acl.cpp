// setAcl -R: gives a whole subtree one ACL.
#include "base/exit_status.h"
#include "plan/executor.h"
#include "plan/producers.h"
#include "shell/consent.h"
#include "shell/print.h"
#include "shell/subtrees.h"

#include <boost/json/array.hpp>

#include <algorithm>

namespace zk::shell {
namespace {

// Objects to the rows that plan::deselectStricterAcls() has deselected.
Objection objectionToWidening(const Task& task, const plan::Plan& plan) {
    const auto first = std::ranges::find(plan.rows, plan::Caution::StricterAcl, &plan::Row::caution);
    if (first == plan.rows.end() || task.command.has("keep-acls")) return {};
    return {Core::tr("The new ACL widens access to %1 {descendant|descendants} with a stricter ACL than the "
                     "subtree's root, starting with %2. To skip {it|them}, add --keep-acls.",
                     std::ranges::count(plan.rows, plan::Caution::StricterAcl, &plan::Row::caution),
                     first->path),
            "replace-acls"};
}

// As in zkCli, every znode is written, even if it has the ACL already, and -v applies to each of them.
// Returns false if the root has another version.
bool selectAclRows(const Task& task, plan::Plan& plan) {
    const std::int64_t version = task.command.number("v", -1);
    plan.choices.evenIfChanged = version == -1;

    for (plan::Row& row : plan.rows) {
        if (row.goal != plan::Goal::SetAcl || row.seen.presence == plan::Presence::Missing) continue;
        if (row.caution == plan::Caution::StricterAcl && task.command.has("keep-acls")) continue;

        row.seen.acl = nullptr;
        row.selected = version == -1 || version == row.seen.revision.aversion;
        if (!row.selected && row.path == task.path) return false;
    }
    evaluate(plan);
    return true;
}

// Returns the errors by the index of their rows. The descendants of an unreadable znode were not reached.
std::map<std::size_t, Error> aclErrors(const plan::Executor& executor) {
    std::map<std::size_t, Error> errors = executor.errors();
    for (std::size_t index = 0; index < executor.plan().rows.size(); ++index) {
        const plan::Row& row = executor.plan().rows[index];
        if (row.goal != plan::Goal::SetAcl) continue;

        if (row.seen.presence == plan::Presence::Unreadable)
            errors.try_emplace(index, acts::refusal(jute::ErrorCode::NoAuth, {}));
        const bool isKept = row.caution == plan::Caution::StricterAcl && row.seen.acl != nullptr;
        if (!row.selected && !isKept)
            errors.try_emplace(index, acts::refusal(jute::ErrorCode::BadVersion, {}));
    }
    return errors;
}

// Returns the result of looking for znodes that were created while the command ran.
Verdict verdictOfCheck(const acts::OrFailure<plan::MissedAcls>& missed) {
    Verdict verdict;
    const Sentence changed = Core::tr("Every listed ACL was changed.");
    verdict.setExamined(changed, changed);

    if (!missed)
        verdict.omit({"unchecked", Core::tr("The subtree could not be checked for new znodes. Cause: %1",
                                            missed.error().error)});
    else if (!missed->paths.empty())
        verdict.setFound(Core::tr(
            "Warning: %1 {znode was|znodes were} created in the meantime with another ACL, starting with "
            "%2. To change every ACL, run the command again.",
            missed->paths.size(), missed->paths.front()));
    return verdict;
}

// `changes` has the new stats. It is null unless they are to be printed.
Outcome aclOutcome(const Task& task, const plan::Executor& executor, const plan::UndoRecord* changes,
                   const acts::OrFailure<plan::MissedAcls>& checked) {
    const plan::Progress& progress = executor.progress();
    const std::size_t changed = progress.count(plan::Outcome::Applied);
    const std::map<std::size_t, Error> errors = aclErrors(executor);

    if (errors.empty() && executor.hasSucceeded()) {
        std::string stats;
        if (changes != nullptr)
            for (const plan::Step& step : changes->steps) {
                jute::Stat stat = step.before.value().stat;
                stat.aversion = step.after.value().aversion;
                stats += statText(stat);
            }

        const std::vector<std::string> missed = checked ? checked->paths : std::vector<std::string>();
        const boost::json::array paths(missed.begin(), missed.end());
        Outcome outcome =
            done(stats, {{"path", task.path}, {"changed", changed}, {"missed", paths}}, task.json);

        const auto kept = std::ranges::count_if(executor.plan().rows, [](const plan::Row& row) {
            return row.caution == plan::Caution::StricterAcl && !row.selected;
        });
        if (kept > 0)
            outcome.err +=
                Core::tr("Skipped %1 {descendant|descendants} with a stricter ACL.", kept).english() + "\n";

        const Verdict verdict = verdictOfCheck(checked);
        if (!verdict.isClean()) outcome.err += verdict.summary().english() + "\n";
        if (!followsZkCli(task)) outcome.status = exitStatus(verdict, kStatusFailed);
        return outcome;
    }

    Error error = subtrees::stoppedError(Core::tr("run the command again to change the remaining ACLs"));
    if (!scheduling::isStopped(task.stopped)) error = acts::refusal(jute::ErrorCode::SessionExpired, {});
    if (!errors.empty()) error = errors.begin()->second;
    const std::string& path = errors.empty() ? task.path : executor.plan().rows[errors.begin()->first].path;

    Outcome outcome{kStatusFailed, {}, {}, nullptr, true};
    if (task.json) {
        boost::json::object object = errorJson(error, path);
        object["changed"] = changed;
        outcome.out = jsonLine(object);
        return outcome;
    }

    outcome.err = errorText(error, path);
    for (const Sentence& warning : executor.plan().summary.warnings)
        outcome.err += warning.english() + "\n";
    outcome.err += Core::tr("ACLs changed: %1, errors: %2, remaining: %3.", changed, errors.size(),
                            progress.count(plan::Outcome::NotAttempted))
                       .english() +
                   "\n";
    return outcome;
}

void applyAcls(const Task& task, const std::shared_ptr<const plan::Plan>& applied) {
    const auto changes = task.command.has("s") ? std::make_shared<plan::UndoRecord>() : nullptr;
    applyPlan(task, applied, changes, [task, applied, changes](const auto& executor) {
        if (!executor->hasSucceeded())
            return task.finish(aclOutcome(task, *executor, changes.get(), plan::MissedAcls()));

        // As in zkCli, the command also succeeds if the new ACL prevents this session from listing.
        plan::findMissedAcls(task.client, applied, task.stopped, [=](const auto& missed) {
            task.finish(aclOutcome(task, *executor, changes.get(), missed));
        });
    });
}

} // namespace

void runRecursiveAcl(const Task& task, const std::vector<jute::Acl>& acl) {
    if (task.environment.console && !task.environment.readOnly)
        return task.finish({.out = {}, .err = {}, .subtreeAcl = acl});

    plan::planAcl(task.client, {task.path}, acl, {task.stopped}, [task](acts::OrFailure<plan::Plan> plan) {
        if (scheduling::isStopped(task.stopped))
            return task.fail(subtrees::stoppedError(Core::tr("no ACL was changed")));
        if (!plan) return failAt(task, plan.error().path, plan.error().error);

        deselectStricterAcls(*plan);
        if (!selectAclRows(task, *plan)) return task.fail(acts::refusal(jute::ErrorCode::BadVersion, {}));

        const auto selected = std::make_shared<const plan::Plan>(std::move(*plan));
        requireEachConsent(
            task,
            {objectionToWholeEnsemble(task.path, selected->chroot), objectionToWidening(task, *selected)},
            [task, selected] { applyAcls(task, selected); });
    });
}

} // namespace zk::shell
