// The output of cp, import and replace, as text and as JSON.
#include "base/exit_status.h"
#include "base/verdict_json.h"
#include "formats/folder_acls.h"
#include "plan/counters.h"
#include "plan/executor.h"
#include "plan/follow_up.h"
#include "plan/messages.h"
#include "plan/temporary_identity.h"
#include "shell/print.h"
#include "shell/server_changes.h"
#include "shell/subtrees.h"
#include "shell/write_command.h"
#include "subtrees/root_index.h"
#include "subtrees/sequence_counter.h"
#include "tree/path.h"
#include "values/replacement.h"

#include <boost/json/array.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <set>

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
        addLowCounters();

        const bool wasStopped = !dryRun_ && executor_->progress().stage == plan::Progress::Stage::Stopped;
        const bool isUnfinished = wasStopped || (!dryRun_ && remaining_ + unknown_.count > 0);

        Outcome result{exitStatus(verdict(isUnfinished), kStatusFailed), {}, {}, nullptr, !dryRun_};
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

    // The verdict is Found if the destination is not, or would not be, what the command asks for. Its
    // sentences are not printed, because the report has a line for each cause.
    Verdict verdict(bool isUnfinished) const {
        Verdict made;
        const Sentence examined = Sentence::data("examined");
        made.setExamined(examined, examined);
        const auto cannotTell = [&made](const char* id) { made.omit({id, Sentence::data(id)}); };

        // A value that has been deleted needs no replacement, but a copy lacks it.
        const std::size_t harmless = task_.command.spec->verb == Verb::Replace ? vanished_ : 0;
        const bool lacksZnodes = skipped_.count > harmless || source_.leftOut > write_.unsearched;
        if (isUnfinished || failed_.count > 0 || lacksZnodes || keepsUnreadable_ || keepsNewer_)
            made.setFound(Sentence::data("incomplete"));

        if (dryRun_ && (unknown_.count > 0 || plan_.summary.mayExceedLimit)) cannotTell("unpredictable");
        if (!std::ranges::all_of(source_.omissions, &subtrees::Omission::expected)) cannotTell("omitted");
        if (hasUnknownCounters()) cannotTell("counters");
        if (lacksQuota()) cannotTell("quotas");
        if (write_.search)
            for (const Verdict::Omission& omission : write_.search->omissions())
                made.omit(omission);
        return made;
    }

    bool hasUnknownCounters() const {
        const auto isUnknown = [](const auto& low) { return low.second == plan::CounterObstacle::Unknown; };
        if (std::ranges::any_of(plan_.summary.lowCounters, isUnknown)) return true;
        if (!source_.lacksCounters || plan_.choices.counters == plan::CounterRule::None) return false;

        // The only sequential name may have been the folder's own, which the target has replaced.
        return !source_.isFolder || std::ranges::any_of(plan_.rows, [](const plan::Row& row) {
            return row.goal == plan::Goal::Write && subtrees::sequenceOf(row.path) >= 0;
        });
    }

    // Returns true if a new znode lacks the quota that its source has, whose limits are never read. An
    // existing znode keeps its own limits.
    bool lacksQuota() const {
        const subtrees::RootIndex roots(source_.roots);
        for (const std::string& path : source_.quotas)
            for (const std::size_t index : roots.containing(path)) {
                const std::string target =
                    subtrees::movedFrom(source_.roots[index], {path}, write_.targets[index]).front();
                const plan::Row* const row = findRow(plan_, target);
                const bool isNew = row != nullptr && row->isApplied() && row->action == plan::Action::Create;
                if (isNew && !plan_.quotas.contains(target)) return true;
            }
        return false;
    }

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
        if (row.goal == plan::Goal::DeleteExtra && row.skip == plan::Skip::Unreadable)
            keepsUnreadable_ = true;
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

        if (client::is(error, jute::ErrorCode::InvalidAcl) && row.sendsAcl())
            for (const jute::Acl& entry : *row.acl)
                rejectedSchemes_.insert(entry.id.scheme);
    }

    const Error* errorOf(std::size_t index) const {
        return !dryRun_ && executor_->errors().contains(index) ? &executor_->errors().at(index) : nullptr;
    }

    void addLowCounters() {
        for (const std::size_t index : plan_.summary.waivedCounters)
            lowCounters_.emplace_back(plan_.rows[index].path);

        if (dryRun_) {
            for (const auto& [index, obstacle] : plan_.summary.lowCounters) {
                lowCounters_.emplace_back(plan_.rows[index].path);
                if (obstacle != plan::CounterObstacle::Unknown)
                    addFailure(plan_.rows[index], plan::lowCounterError(obstacle));
            }
            return;
        }

        for (const std::size_t index : executor_->lowCounters()) {
            lowCounters_.emplace_back(plan_.rows[index].path);

            if (plan_.summary.hasUnknownCounter(index)) continue; // Nothing is known to have failed.

            // If the row itself has failed, the error is its own, and has been reported.
            const plan::Outcome outcome = executor_->outcome(index);
            const bool isWritten = !plan_.rows[index].isApplied() || outcome == plan::Outcome::Applied;
            if (isWritten && errorOf(index) != nullptr) addFailure(plan_.rows[index], *errorOf(index));
        }
    }

    void addRow(std::size_t index) {
        const plan::Row& row = plan_.rows[index];
        if (row.isApplied() && !dryRun_) return addAttempt(row, executor_->outcome(index), errorOf(index));
        if (row.isApplied() && row.isExpectedToFail()) return addFailure(row, expectedError(row.risk));
        if (row.isApplied() && row.risk == plan::Risk::Unknown) return addUnpredictable(row);
        if (row.isApplied()) return addApplied(row);

        if (row.isIdentical())
            ++unchanged_;
        else if (row.skip != plan::Skip::None)
            addSkipped(row, skipKind(row.skip), describe(row.skip).english());
        else if (keepsServerChange(row))
            addServerChange(row);
        else if (row.action == plan::Action::Change)
            addUnselectedChange(row);
        else if (row.action == plan::Action::Create)
            addVanished(row);
    }

    void addAttempt(const plan::Row& row, plan::Outcome outcome, const Error* error) {
        using enum plan::Outcome;
        const bool hasExpired = error != nullptr && client::is(*error, jute::ErrorCode::SessionExpired);
        if (outcome == Applied) return addApplied(row);
        if (outcome == Unfinished || outcome == Unknown) noteAccess(row);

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
            valueWarnings_ += fmt::format("Warning: {}: {}\n", row.path, plan_.valueProblemOf(row).english());
        noteCaution(row);
        noteAccess(row);
    }

    // The option -f overrides a caution, so it is reported both with and without that option.
    void noteCaution(const plan::Row& row) {
        if (row.caution == plan::Caution::None) return;
        valueWarnings_ += fmt::format("Warning: {}: {}.\n", row.path, describe(row.caution).english());
    }

    void addServerChange(const plan::Row& row) {
        keepsNewer_ = true;
        addSkipped(row, "newer", describe(row.caution).english());
    }

    void addUnselectedChange(const plan::Row& row) {
        if (row.caution == plan::Caution::Changed) return addFailure(row, writes::changedSince());
        if (task_.command.has("f")) {
            const char* const advice = row.widening == plan::Widening::NewReaders
                                           ? ". To accept that, use --prefer-acl parent."
                                           : ". Restrict its ACL first, or use --replace-acls.";
            return addSkipped(row, "exposed", describe(row.widening).english() + advice);
        }

        needsForce_ = true;
        noteCaution(row);
        if (!row.setsAcl()) return addSkipped(row, "value", "it exists with a different value");
        if (!row.seen.valueDiffers) return addSkipped(row, "acl", "it exists with a different ACL");
        addSkipped(row, "valueAndAcl", "it exists with a different value and ACL");
    }

    void noteAccess(const plan::Row& row) {
        if (row.action == plan::Action::Create && acts::letsEveryoneRead(*row.acl)) ++createdPublic_;
        if (row.widening == plan::Widening::None) return;

        opened_.emplace_back(row.path);
        const std::string reason = describe(row.widening).english();

        // In the other cases, the destination's ACLs stay as they are, and only differ from the source's.
        if (row.widening == plan::Widening::BeyondCurrent || row.widening == plan::Widening::BeyondParent)
            accessWarnings_ += fmt::format("Warning: {} access to {}: {}.\n",
                                           dryRun_ ? "Would widen" : "Widened", row.path, reason);
        else
            accessWarnings_ += fmt::format("Warning: {}: {}.\n", row.path, reason);
    }

    std::vector<Sentence> notes(bool isUnfinished) const {
        std::vector<Sentence> lines;
        // The ACLs that were left behind may have protected the values.
        if (source_.valuesOnly && !source_.isFolder && createdPublic_ > 0)
            lines.push_back(Core::tr("Only values are copied, so everyone can read %1 new {znode|znodes}.",
                                     createdPublic_));
        if (Sentence advice = formats::missingDigestsAdvice(plan_); advice && source_.isFolder)
            lines.push_back(std::move(advice));

        if (dryRun_) std::ranges::copy(plan_.summary.details, std::back_inserter(lines));
        if (!dryRun_ && plan_.summary.mayLockOut)
            lines.push_back(Core::tr("Warning: The new ACLs may prevent this session from reading or "
                                     "deleting some of the znodes."));
        std::ranges::copy(plan_.summary.warnings, std::back_inserter(lines));
        std::ranges::copy(plan::followUpsOf(plan_), std::back_inserter(lines));
        addCounterNotes(lines);
        for (const auto& [scheme, option] : {std::pair{"sasl", "--sasl"}, {"x509", "--tls"}})
            if (rejectedSchemes_.contains(scheme))
                lines.push_back(
                    Core::tr("A server rejects ACLs with the scheme %1 unless it has enabled that scheme. "
                             "For a lab, add %2 when you create it.",
                             scheme, option));
        if (write_.search && !write_.search->omissions().empty()) lines.push_back(write_.search->summary());
        if (write_.search && write_.search->hasOmission(values::kSecretsOmission))
            lines.push_back(write_.search->remedy());
        if (needsForce_) lines.push_back(Core::tr("To overwrite the znodes that differ, use -f."));
        if (keepsNewer_)
            lines.push_back(Core::tr("To discard the changes that were made on the server since the export, "
                                     "add --overwrite-newer."));
        if (!isUnfinished) return lines;

        if (task_.command.spec->verb == Verb::Replace)
            lines.push_back(
                Core::tr("The command did not finish. Before you run it again, check with -n that "
                         "it does not change the same values twice."));
        else
            lines.push_back(
                Core::tr("The command did not finish. Run it again to write the remaining znodes."));

        const std::size_t unfinished = executor_->progress().count(plan::Outcome::Unfinished);
        if (unfinished > 0) lines.push_back(plan::unfinishedWarning(unfinished));
        // The password is lost when this process exits, and the final ACLs may admit nobody who could finish.
        if (unfinished + unknown_.count > 0 && usesTemporaryIdentity(plan_))
            lines.push_back(
                Core::tr("In a new session, first run: addauth digest %1", plan::temporaryIdentity().auth));
        return lines;
    }

    void addCounterNotes(std::vector<Sentence>& lines) const {
        const plan::Summary& summary = plan_.summary;
        if (summary.sparesPossibleContainers())
            lines.push_back(Core::tr("If the empty znodes are not containers, use --all-counters."));
        if (!summary.lowCounters.empty() || hasUnknownCounters())
            lines.push_back(
                Core::tr("If no application depends on the sequence numbers, use --no-counters."));

        if (dryRun_ && !summary.advances.empty())
            lines.push_back(
                Core::tr("To advance %1 sequence {counter|counters}, %2 temporary {child|children} "
                         "will be created and deleted. To skip this, use --no-counters.",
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
                                   {"opened", opened_},
                                   {"lowCounters", lowCounters_}};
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
    std::size_t unchanged_ = 0, remaining_ = 0, vanished_ = 0, createdPublic_ = 0;
    boost::json::array opened_, lowCounters_;
    std::set<std::string> rejectedSchemes_; // The schemes in the ACLs that the server has rejected.
    std::string text_, accessWarnings_, valueWarnings_;
    bool keepsUnreadable_ = false; // True if --delete has spared a znode that it cannot read.
    bool keepsNewer_ = false;      // True if a change on the server was neither overwritten nor deleted.
    bool needsForce_ = false;      // True if a znode was skipped that -f would overwrite.
};

} // namespace

Outcome writeOutcome(const Task& task, const WriteCommand& write, const plan::Plan& plan,
                     const plan::Executor* executor) {
    return WriteReport(task, write, plan, executor).outcome();
}

} // namespace zk::shell
