// cp and import: write znodes with the plan of acts/write_operations.h, and report the result for each of
// them.
#include "acts/forecast.h"
#include "acts/write_operations.h"
#include "shell/print.h"
#include "shell/subtrees.h"
#include "tree/path.h"

#include <boost/json/array.hpp>
#include <fmt/format.h>

namespace zk::shell {

namespace {

using Obstacle = acts::Subtree::Obstacle;

// What happened to one znode or, in a dry run, what would happen.
struct ZnodeResult {
    enum class Kind { Remaining, Created, Overwritten, Unchanged, Skipped, Failed, Unknown };
    Kind kind = Kind::Remaining;
    Obstacle obstacle = Obstacle::None;
    Error error = {}; // Set if the kind is Failed.
};

// The state of one cp or import.
struct CopyJob {
    std::shared_ptr<const WritePlan> plan;
    std::shared_ptr<const acts::Images> images; // The znodes at their destination.
    std::size_t ancestors = 0;             // The first images, which are created only if they are missing.
    std::vector<ZnodeResult> results = {}; // One for each image.
};

ZnodeResult::Kind plannedResult(Obstacle obstacle, bool overwrites) {
    using Kind = ZnodeResult::Kind;
    if (obstacle == Obstacle::None) return Kind::Created;
    if (obstacle == Obstacle::Same) return Kind::Unchanged;
    return overwrites && acts::Subtree::differs(obstacle) ? Kind::Overwritten : Kind::Skipped;
}

// Returns the reason for JSON and the reason for people.
std::pair<std::string_view, std::string_view> skipReason(Obstacle obstacle) {
    switch (obstacle) {
    case Obstacle::OtherValue: return {"value", "it exists with a different value"};
    case Obstacle::OtherAcl: return {"acl", "it exists with a different ACL"};
    case Obstacle::OtherValueAndAcl: return {"valueAndAcl", "it exists with a different value and ACL"};
    case Obstacle::Itself: return {"source", "it is the source"};
    case Obstacle::HiddenAcl:
        return {
            "unreadable",
            "it has the same value, but its ACL cannot be compared, because the server hides its digests"};
    default: return {"unreadable", "it exists but cannot be read"};
    }
}

// Collects the results as text or as JSON.
class CopyReport {
  public:
    CopyReport(bool json, bool dryRun) : json_(json), dryRun_(dryRun) {}

    void add(const std::string& path, const ZnodeResult& result) {
        ++counts_[result.kind];
        differs_ = differs_ || (result.kind == Kind::Skipped && acts::Subtree::differs(result.obstacle));
        if (json_)
            addJson(path, result);
        else
            addLine(path, result);
    }

    Outcome outcome(const WritePlan& plan, bool stopped) {
        const std::size_t remaining = counts_[Kind::Remaining], unknown = counts_[Kind::Unknown];
        const bool complete =
            counts_[Kind::Skipped] + counts_[Kind::Failed] + unknown + remaining + plan.source.leftOut == 0;
        Outcome result{complete ? kStatusOk : kStatusFailed, {}, skippedText(plan.source), nullptr, !dryRun_};
        if (stopped && remaining + unknown > 0) result.status = kStatusInterrupted;
        if (plan.warning) result.err += plan.warning.english() + "\n";
        if (differs_) result.err += "To overwrite the znodes that differ, use -f.\n";
        if (remaining + unknown > 0 && !dryRun_)
            result.err += "The command did not finish. Run it again to write the remaining znodes.\n";
        if (json_) {
            result.out = jsonLine({{"dryRun", dryRun_},
                                   {"created", lists_[Kind::Created]},
                                   {"overwritten", lists_[Kind::Overwritten]},
                                   {"skipped", lists_[Kind::Skipped]},
                                   {"failed", lists_[Kind::Failed]},
                                   {"unknown", lists_[Kind::Unknown]},
                                   {"unchanged", counts_[Kind::Unchanged]},
                                   {"remaining", remaining},
                                   {"ephemerals", plan.source.ephemerals},
                                   {"unreadable", plan.source.leftOut},
                                   {"omitted", formats::omissionsJson(plan.source.omissions)}});
            return result;
        }
        result.out = std::move(text_);
        if (dryRun_)
            result.out += fmt::format("Dry run. To create: {}, to overwrite: {}, unchanged: {}, to skip: {}",
                                      counts_[Kind::Created], counts_[Kind::Overwritten],
                                      counts_[Kind::Unchanged], counts_[Kind::Skipped]);
        else
            result.out +=
                fmt::format("Created: {}, overwritten: {}, unchanged: {}, skipped: {}, failed: {}",
                            counts_[Kind::Created], counts_[Kind::Overwritten], counts_[Kind::Unchanged],
                            counts_[Kind::Skipped], counts_[Kind::Failed]);
        if (dryRun_ && counts_[Kind::Failed] > 0)
            result.out += fmt::format(", expected to fail: {}", counts_[Kind::Failed]);
        if (unknown > 0) result.out += fmt::format(", unknown: {}", unknown);
        if (remaining > 0) result.out += fmt::format(", remaining: {}", remaining);
        result.out += ".\n";
        return result;
    }

  private:
    using Kind = ZnodeResult::Kind;

    void addLine(const std::string& path, const ZnodeResult& result) {
        if (result.kind == Kind::Created)
            text_ += (dryRun_ ? "Would create " : "Created ") + path + "\n";
        else if (result.kind == Kind::Overwritten)
            text_ += (dryRun_ ? "Would overwrite " : "Overwrote ") + path + "\n";
        else if (result.kind == Kind::Skipped)
            text_ += fmt::format("{} {}: {}\n", dryRun_ ? "Would skip" : "Skipped", path,
                                 skipReason(result.obstacle).second);
        else if (result.kind == Kind::Failed)
            text_ += fmt::format("{} to write {}: {}\n", dryRun_ ? "Would fail" : "Failed", path,
                                 result.error.message());
        else if (result.kind == Kind::Unknown)
            text_ += fmt::format("No response for {}: it may or may not have been written\n", path);
    }

    void addJson(const std::string& path, const ZnodeResult& result) {
        boost::json::array& list = lists_[result.kind];
        if (result.kind == Kind::Skipped)
            list.push_back(boost::json::object{{"path", path}, {"kind", skipReason(result.obstacle).first}});
        else if (result.kind == Kind::Failed)
            list.push_back(errorJson(result.error, path));
        else if (result.kind != Kind::Unchanged && result.kind != Kind::Remaining)
            list.emplace_back(path);
    }

    const bool json_, dryRun_;
    std::map<Kind, std::size_t> counts_;
    std::map<Kind, boost::json::array> lists_;
    std::string text_;
    bool differs_ = false; // True if a znode was skipped that -f would overwrite.
};

Outcome copyOutcome(const Task& task, const CopyJob& job, const acts::Subtree::Report& run) {
    using Kind = ZnodeResult::Kind;
    CopyReport report(task.json, task.command.has("n"));
    for (std::size_t at = 0; at < job.results.size(); ++at) {
        const Kind kind = job.results[at].kind;
        const bool existingAncestor =
            at < job.ancestors && (kind == Kind::Unchanged || kind == Kind::Skipped);
        if (!existingAncestor) report.add((*job.images)[at].path, job.results[at]);
    }
    Outcome outcome = report.outcome(*job.plan, acts::isStopped(task.stopped));
    const acts::Subtree::Notes& notes = run.survey.notes;
    std::vector<Sentence> lines = task.command.has("n") ? notes.details : std::vector<Sentence>();
    if (notes.counters > 0 && !job.plan->advancesCounters)
        lines.push_back(acts::skippedCountersWarning(notes.counters));
    else if (notes.counters > 0 && task.command.has("n"))
        lines.push_back(Core::tr("To advance %1 sequence {counter|counters}, %2 temporary {child|children} "
                                 "will be created and deleted. To skip this, use --no-counters.",
                                 notes.counters, notes.counterSteps));
    if (notes.warning) lines.push_back(notes.warning);
    if (run.unfinished > 0 && !task.command.has("n"))
        lines.push_back(acts::unfinishedWarning(run.unfinished));
    for (const Sentence& line : lines)
        outcome.err += line.english() + "\n";
    return outcome;
}

// Returns acts::writing(), extended to record each znode's result. A dry run only records.
acts::Subtree::Act recordedWriting(const std::shared_ptr<CopyJob>& job, bool dryRun) {
    using Kind = ZnodeResult::Kind;
    const auto options = std::make_shared<acts::SubtreeWriting>();
    options->overwrites = job->plan->overwrites;
    acts::Subtree::Act act = acts::writing(job->images, options, std::make_shared<acts::Kept>());
    act.advancesCounters = job->plan->advancesCounters;
    act.run = [job, dryRun, write = act.run](client::Client& client, const acts::Subtree::Found& found,
                                             std::size_t at, const client::Callback<void>& next) {
        const Kind planned = plannedResult(found.obstacle, job->plan->overwrites);
        const auto record = [job, at, planned, obstacle = found.obstacle, last = found.passes == found.pass,
                             next](const Result<void>& result) {
            ZnodeResult& entry = job->results[at];
            if (result)
                entry = {last ? planned : Kind::Remaining, obstacle};
            else if (acts::isWithheld(result.error()))
                entry.kind = Kind::Remaining;
            else if (acts::isInDoubt(result.error()) || acts::isUnverifiable(result.error()) ||
                     result.error().code == boost::system::errc::operation_canceled)
                entry.kind = Kind::Unknown;
            else if (!client::is(result.error(), jute::ErrorCode::SessionExpired)) // It proves nothing.
                entry = {Kind::Failed, obstacle, result.error()};
            next(result);
        };
        if (found.failed) return dryRun ? next({}) : write(client, found, at, next); // Keeps the first error.
        if (!dryRun) return write(client, found, at, record);
        const bool fails = found.risk != acts::Subtree::Risk::None && planned != Kind::Skipped;
        if (fails)
            record(acts::expectedError(found.risk));
        else
            record({});
    };
    return act;
}

void runCopyJob(const Task& task, const std::shared_ptr<CopyJob>& job) {
    const SubtreeRun run(task);
    run->count(task.client, acts::asPlanned(job->images, {job->ancestors}));
    run.whenSettled([task, job, run] {
        if (!run.reached(acts::Subtree::Stage::Counted, task)) return;
        run->perform(task.client, recordedWriting(job, task.command.has("n")));
        run.whenSettled([task, job, run] {
            offload(
                task, [task, job, report = run->report()] { return copyOutcome(task, *job, report); },
                task.finish);
        });
    });
}

void writePlan(const Task& task, WritePlan given) {
    for (const std::string& target : given.targets)
        if (tree::isReserved(target))
            return task.fail("Refused",
                             Core::tr("%1 is reserved for ZooKeeper. Choose another path.", target));
    const auto plan = std::make_shared<WritePlan>(std::move(given));
    plan->advancesCounters = !task.command.has("no-counters");
    if (task.environment.console && !task.command.has("n")) return task.finish({kStatusOk, {}, {}, plan});
    offload(
        task,
        [plan] {
            // The report needs only the numbers of the source, so its znodes are moved instead of copied.
            acts::Images images =
                acts::placedAt({plan->source.roots, std::move(plan->source.znodes), 0, {}, 0}, plan->targets);
            const auto job = std::make_shared<CopyJob>();
            job->plan = plan;
            job->ancestors =
                acts::addAncestors(images, plan->targets, [](const std::string&) { return false; });
            job->results.resize(images.size());
            job->images = std::make_shared<const acts::Images>(std::move(images));
            return job;
        },
        [task](const std::shared_ptr<CopyJob>& job) { runCopyJob(task, job); });
}

// Returns true if the command may run. Otherwise it ends the task with an error.
bool mayWriteZnodes(const Task& task) {
    if (!task.environment.readOnly || task.command.has("n")) return true;
    task.fail("NotReadOnly", Core::tr("This connection is read-only, so %1 is not allowed. Use --dry-run to "
                                      "see what it would change.",
                                      task.command.spec->name));
    return false;
}

// Returns the path of the copy of `source`. An argument that ends with a slash names the copy's parent.
std::optional<std::string> targetArgument(const Task& task, const std::string& argument,
                                          const std::string& source) {
    auto target = znodeArgument(task, argument);
    if (!target || !argument.ends_with('/') || source == "/") return target;
    return tree::join(*target, tree::nameOf(source));
}

} // namespace

void runCp(const Task& given) {
    const auto source = znodeArgument(given, given.command.arguments[0]);
    const auto target = source ? targetArgument(given, given.command.arguments[1], *source) : std::nullopt;
    if (!target) return;
    Task task = given;
    task.path = *source;
    const bool recursive = task.command.has("r");
    if (recursive ? tree::isAtOrBelow(*target, *source) : *target == *source)
        return task.misuse(
            Core::tr("Cannot copy %1 into itself (%2). Choose another target.", *source, *target));
    if (!mayWriteZnodes(task)) return;
    readSubtree(task, *source, recursive, [task, to = *target, recursive](acts::SubtreeContents read) {
        WritePlan plan{std::move(read), {to}, false, task.command.has("f")};
        if (!recursive && plan.source.znodes.front().stat.numChildren > 0)
            plan.warning = Core::tr("The children of %1 are not copied. To copy them, use -r.", task.path);
        if (task.command.has("values-only"))
            plan.warning = formats::joinWarnings(plan.warning, acts::valuesOnlyWarning());
        writePlan(task, std::move(plan));
    });
}

void runImport(const Task& task) {
    const std::vector<std::string>& given = task.command.arguments;
    if ((given.size() > 1 && !znodeArgument(task, given[1])) || !mayWriteZnodes(task)) return;
    readExportFile(task, given[0], [task](formats::SubtreeFile file) {
        const std::vector<std::string>& arguments = task.command.arguments;
        const std::string place = acts::commonParent(file.branch.roots);
        // As in cp(1), "folder/." means the folder's contents, so its name is not appended to the target.
        const std::string named = arguments[0].ends_with("/.") ? "/" : place;
        const std::string target = arguments.size() > 1 ? *targetArgument(task, arguments[1], named) : place;
        if (target == "/" && acts::reachesReserved(file.branch, place, target))
            return task.fail("Refused", Core::tr("%1 is reserved for ZooKeeper. Choose another path.",
                                                 std::string("/zookeeper")));
        std::vector<std::string> targets = acts::movedFrom(place, file.branch.roots, target);
        writePlan(task,
                  {std::move(file.branch), std::move(targets), true, task.command.has("f"), file.warning});
    });
}

} // namespace zk::shell
