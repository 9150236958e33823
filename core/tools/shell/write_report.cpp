// The output of cp, import and replace, as text and as JSON.
#include "base/verdict_json.h"
#include "plan/counters.h"
#include "plan/executor.h"
#include "plan/messages.h"
#include "shell/decoding.h"
#include "shell/print.h"
#include "shell/subtrees.h"
#include "shell/write_command.h"

#include <boost/json/array.hpp>
#include <fmt/format.h>

#include <algorithm>

namespace zk::shell {
namespace {

// Returns the value of "kind" in JSON.
std::string_view skipKind(plan::Skip skip) {
    switch (skip) {
    case plan::Skip::Ephemeral:
    case plan::Skip::EphemeralTarget: return "ephemeral";
    case plan::Skip::Omitted: return "omitted";
    case plan::Skip::ChildRemains: return "children";
    case plan::Skip::Vanished: return "vanished";
    default: return "unreadable";
    }
}

class WriteReport {
  public:
    WriteReport(const Task& task, const WriteCommand& write, const plan::Plan& plan,
                const plan::Executor* executor)
        : task_(task), write_(write), source_(write.source), plan_(plan), executor_(executor),
          dryRun_(executor == nullptr) {}

    Outcome outcome() {
        for (std::size_t index = 0; index < plan_.rows.size(); ++index)
            addRow(index);

        const bool wasStopped = !dryRun_ && executor_->progress().stage == plan::Progress::Stage::Stopped;
        const bool isUnfinished = wasStopped || (!dryRun_ && remaining_ + unknown_.count > 0);
        const bool hasFailed =
            skipped_.count > vanished_ || failed_.count + unknown_.count + source_.leftOut > 0;

        Outcome result{hasFailed || isUnfinished ? kStatusFailed : kStatusOk, {}, {}, nullptr, !dryRun_};
        if (isUnfinished && scheduling::isStopped(task_.stopped)) result.status = kStatusInterrupted;
        result.out = task_.json ? json() : std::move(text_) + totals();
        result.err = skippedText(source_) + accessWarnings_ + valueWarnings_;
        for (const Sentence& note : notes(isUnfinished))
            result.err += note.english() + "\n";
        return result;
    }

  private:
    // The znodes with one result. A line starts with `done`, or with `planned` in a dry run.
    struct Group {
        std::string_view done, planned;
        std::size_t count = 0;
        boost::json::array list = {};
    };

    void add(Group& group, const std::string& path, const std::string& reason = {},
             boost::json::object details = {}) {
        ++group.count;
        if (!task_.json)
            text_ += fmt::format("{} {}{}{}\n", dryRun_ ? group.planned : group.done, path,
                                 reason.empty() ? "" : ": ", reason);
        else if (details.empty())
            group.list.emplace_back(path);
        else
            group.list.emplace_back(std::move(details));
    }

    void addSkipped(const plan::Row& row, std::string_view kind, const std::string& reason) {
        add(row.goal == plan::Goal::DeleteExtra ? kept_ : skipped_, row.path, reason,
            {{"path", row.path}, {"kind", kind}});
    }

    void addVanished(const plan::Row& row) {
        if (row.goal != plan::Goal::Write) return;
        ++vanished_;
        addSkipped(row, skipKind(plan::Skip::Vanished), describe(plan::Skip::Vanished).english());
    }

    void addFailure(const plan::Row& row, const Error& error) {
        const bool deletes = row.action == plan::Action::Delete;
        add(failed_, (deletes ? "delete " : "write ") + row.path, error.message(),
            errorJson(error, row.path));
    }

    void addRow(std::size_t index) {
        const plan::Row& row = plan_.rows[index];
        const Error* const error =
            !dryRun_ && executor_->errors().contains(index) ? &executor_->errors().at(index) : nullptr;

        if (row.isApplied() && !dryRun_) return addAttempt(row, executor_->outcome(index), error);
        if (error != nullptr) return addFailure(row, *error); // Its counter could not be advanced.
        if (row.isApplied() && row.isExpectedToFail()) return addFailure(row, expectedError(row.risk));
        if (row.isApplied() && row.risk == plan::Risk::Unknown) return addUnpredictable(row);
        if (row.isApplied()) return addApplied(row);

        if (row.isIdentical())
            ++unchanged_;
        else if (row.skip != plan::Skip::None)
            addSkipped(row, skipKind(row.skip), describe(row.skip).english());
        else if (row.action == plan::Action::Change)
            addUnselectedChange(row);
        else if (row.action == plan::Action::Create)
            addVanished(row);
    }

    void addAttempt(const plan::Row& row, plan::Outcome outcome, const Error* error) {
        using enum plan::Outcome;
        const bool hasExpired = error != nullptr && client::is(*error, jute::ErrorCode::SessionExpired);
        if (outcome == Applied && error == nullptr) return addApplied(row);
        if (outcome == Applied || outcome == Unfinished || outcome == Unknown) noteAccess(row);

        if (outcome == Unknown)
            add(unknown_, row.path, "it may or may not have been written");
        else if (outcome == NotAttempted || outcome == Unfinished || hasExpired)
            ++remaining_;
        else if (outcome == Vanished)
            addVanished(row);
        else if (outcome == ChildRemains)
            addFailure(row, expectedError(plan::Risk::ChildRemains));
        else if (error != nullptr)
            addFailure(row, *error);
        else
            ++failed_.count; // The executor keeps a limited number of errors.
    }

    void addUnpredictable(const plan::Row& row) {
        add(unknown_, row.path, expectedError(row.risk).sentence().english());
        noteAccess(row);
    }

    void addApplied(const plan::Row& row) {
        if (row.action == plan::Action::Delete) return add(deleted_, row.path);
        add(row.action == plan::Action::Create ? created_ : overwritten_, row.path);
        if (write_.changedLines.contains(row.path)) text_ += write_.changedLines.at(row.path);
        if (row.hasInvalidValue)
            valueWarnings_ += invalidValueWarning(row.path, plan_.valueProblems.at(row.path));
        noteCaution(row);
        noteAccess(row);
    }

    // The option -f overrides a caution, so it is reported both with and without that option.
    void noteCaution(const plan::Row& row) {
        if (row.caution == plan::Caution::None) return;
        valueWarnings_ += fmt::format("Warning: {}: {}.\n", row.path, describe(row.caution).english());
    }

    void addUnselectedChange(const plan::Row& row) {
        if (row.caution == plan::Caution::Changed) return addFailure(row, writes::changedSince());
        if (task_.command.has("f")) {
            const char* const advice = row.widening == plan::Widening::NewReaders
                                           ? ". To accept that, use --prefer-acl parent."
                                           : ". Restrict its ACL first.";
            return addSkipped(row, "exposed", describe(row.widening).english() + advice);
        }

        needsForce_ = true;
        noteCaution(row);
        if (!row.setsAcl()) return addSkipped(row, "value", "it exists with a different value");
        if (!row.seen.valueDiffers) return addSkipped(row, "acl", "it exists with a different ACL");
        addSkipped(row, "valueAndAcl", "it exists with a different value and ACL");
    }

    void noteAccess(const plan::Row& row) {
        if (row.action == plan::Action::Create && plan::isOpen(*row.acl)) ++createdOpen_;
        if (row.widening == plan::Widening::None) return;

        opened_.emplace_back(row.path);
        accessWarnings_ += fmt::format("Warning: {} access to {}: {}.\n", dryRun_ ? "Would widen" : "Widened",
                                       row.path, describe(row.widening).english());
    }

    std::vector<Sentence> notes(bool isUnfinished) const {
        std::vector<Sentence> lines;
        if (!opened_.empty() && plan_.choices.acls == plan::AclRule::ReproduceOrOpen)
            lines.push_back(Core::tr("To keep the destination's protection, use --keep-acls. To restrict "
                                     "znodes that have already been written, use setAcl."));
        // The ACLs that were left behind may have protected the values.
        if (source_.valuesOnly && !source_.isFolder && createdOpen_ > 0)
            lines.push_back(Core::tr("Only values are copied, so %1 new {znode gives|znodes give} everyone "
                                     "full access.",
                                     createdOpen_));

        if (dryRun_) std::ranges::copy(plan_.summary.details, std::back_inserter(lines));
        if (!dryRun_ && plan_.summary.mayLockOut)
            lines.push_back(Core::tr("Warning: The new ACLs may prevent this session from reading or "
                                     "deleting some of the znodes."));
        std::ranges::copy(plan_.summary.warnings, std::back_inserter(lines));
        addCounterNotes(lines);
        if (write_.search && !write_.search->omissions().empty()) lines.push_back(write_.search->summary());
        if (needsForce_) lines.push_back(Core::tr("To overwrite the znodes that differ, use -f."));
        if (!isUnfinished) return lines;

        if (task_.command.spec->verb == Verb::Replace)
            lines.push_back(
                Core::tr("The command did not finish. Before you run it again, check with -n that "
                         "it does not change the same values twice."));
        else
            lines.push_back(
                Core::tr("The command did not finish. Run it again to write the remaining znodes."));
        if (const std::size_t count = executor_->progress().count(plan::Outcome::Unfinished); count > 0)
            lines.push_back(plan::unfinishedWarning(count));
        return lines;
    }

    void addCounterNotes(std::vector<Sentence>& lines) const {
        const plan::Summary& summary = plan_.summary;
        if (summary.offeredCounters > 0 && plan_.choices.counters != plan::CounterRule::None)
            lines.push_back(
                Core::tr("To advance %1 more sequence {counter|counters}, repeat the shell command %3 with "
                         "--all-counters. This creates and deletes %2 temporary {child|children}, "
                         "and triggers watches.",
                         summary.offeredCounters, summary.offeredCounterSteps, task_.command.spec->name));
        if (summary.advances.empty()) return;

        if (dryRun_)
            lines.push_back(
                Core::tr("To advance %1 sequence {counter|counters}, %2 temporary {child|children} "
                         "will be created and deleted. To skip this, use --no-counters.",
                         summary.advances.size(), summary.counterSteps));
        else if (plan_.choices.counters == plan::CounterRule::All)
            lines.push_back(Core::tr("Sequence counters advanced: %1 of %2.",
                                     executor_->progress().advancedCounters, summary.advances.size()));
        else if (summary.counterSteps > plan::kAffordableCounterSteps && executor_->hasSucceeded())
            lines.push_back(Core::tr("To advance %1 sequence {counter|counters}, %2 temporary children were "
                                     "created and deleted. If the names are not sequence numbers, use "
                                     "--no-counters next time.",
                                     summary.advances.size(), summary.counterSteps));
    }

    std::string totals() const {
        std::string text =
            dryRun_
                ? fmt::format("Dry run. To create: {}, to overwrite: {}, unchanged: {}, to skip: {}",
                              created_.count, overwritten_.count, unchanged_, skipped_.count)
                : fmt::format("Created: {}, overwritten: {}, unchanged: {}, skipped: {}, failed: {}",
                              created_.count, overwritten_.count, unchanged_, skipped_.count, failed_.count);
        if (task_.command.spec->verb == Verb::Replace) {
            const std::size_t skipped = skipped_.count + source_.leftOut;
            text = dryRun_
                       ? fmt::format("Dry run. To overwrite: {}, to skip: {}", overwritten_.count, skipped)
                       : fmt::format("Overwritten: {}, skipped: {}, failed: {}", overwritten_.count, skipped,
                                     failed_.count);
        }

        if (task_.command.has("delete"))
            text += fmt::format(", {}: {}", dryRun_ ? "to delete" : "deleted", deleted_.count);
        if (dryRun_ && failed_.count > 0) text += fmt::format(", expected to fail: {}", failed_.count);
        if (unknown_.count > 0) text += fmt::format(", unknown: {}", unknown_.count);
        if (remaining_ > 0) text += fmt::format(", remaining: {}", remaining_);
        return text + ".\n";
    }

    std::string json() const {
        boost::json::object result{{"dryRun", dryRun_},
                                   {"created", created_.list},
                                   {"overwritten", overwritten_.list},
                                   {"skipped", skipped_.list},
                                   {"failed", failed_.list},
                                   {"unknown", unknown_.list},
                                   {"unchanged", unchanged_},
                                   {"remaining", remaining_},
                                   {"ephemerals", source_.ephemerals},
                                   {"unreadable", source_.leftOut},
                                   {"omitted", formats::omissionsJson(plan_.omissions)},
                                   {"deleted", deleted_.list},
                                   {"kept", kept_.list},
                                   {"opened", opened_}};
        if (write_.search) addAssessment(result, *write_.search);
        return jsonLine(result);
    }

    const Task& task_;
    const WriteCommand& write_;
    const subtrees::SubtreeContents& source_;
    const plan::Plan& plan_;
    const plan::Executor* const executor_;
    const bool dryRun_;

    Group created_{"Created", "Would create"}, overwritten_{"Overwrote", "Would overwrite"};
    Group deleted_{"Deleted", "Would delete"}, kept_{"Kept", "Would keep"}, skipped_{"Skipped", "Would skip"};
    Group failed_{"Failed to", "Would fail to"}, unknown_{"No response for", "Cannot predict the result for"};
    std::size_t unchanged_ = 0, remaining_ = 0, vanished_ = 0, createdOpen_ = 0;
    boost::json::array opened_;
    std::string text_, accessWarnings_, valueWarnings_;
    bool needsForce_ = false; // True if a znode was skipped that -f would overwrite.
};

} // namespace

Outcome writeOutcome(const Task& task, const WriteCommand& write, const plan::Plan& plan,
                     const plan::Executor* executor) {
    return WriteReport(task, write, plan, executor).outcome();
}

} // namespace zk::shell
