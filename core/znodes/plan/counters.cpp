#include "plan/counters.h"

#include "plan/evaluation.h"
#include "subtrees/sequence_counter.h"

#include <algorithm>

namespace zk::plan {
namespace {

// The values that the counter of one znode could have after the operation, in ascending order.
struct CounterLevels {
    std::int64_t unadvanced = 0;
    std::int64_t beyondChildren = 0; // It exceeds the numbers of the children that are within reach.
    std::int64_t complete = 0;       // No number can repeat.
    bool isUnusedContainer = false;  // If true, the server would delete the znode after one step.
};
using LaggingCounters = std::map<std::size_t, CounterLevels>; // The key is the index of the row.

// Returns true if the znode will replace its source. Only then must its numbers not repeat the source's.
bool willExistAsCopy(const Row& row) {
    if (row.goal != Goal::Write || row.exclusion != Skip::None || row.skip == Skip::EphemeralTarget)
        return false;
    return row.seen.presence != Presence::Missing || (row.isApplied() && !row.isExpectedToFail());
}

// Returns the number that a server has generated for the row's name, or -1.
std::int64_t generatedNumber(const Plan& plan, const Row& row) {
    const std::int64_t number = subtrees::sequenceOf(row.path);
    if (number < 0) return -1;

    // A server has generated only the numbers below the source parent's counter. A name that merely looks
    // sequential, such as user-0000090000, must not cause thousands of writes.
    const Row& parent = plan.rows[row.parent];
    std::optional<std::int32_t> sourceCounter = row.wanted->parentCounter;
    if (plan.isUndo) sourceCounter = parent.seen.counter;
    if (parent.goal == Goal::Write && parent.wanted->counter) sourceCounter = parent.wanted->counter;
    if (sourceCounter) return number < *sourceCounter ? number : -1;

    // More than ten digits, as in a timestamp in milliseconds, are unlikely to end in a sequence number.
    const bool hasMoreDigits = row.path.size() - row.path.find_last_not_of("0123456789") > 11;
    const bool isOutOfReach = number - parent.seen.counter >= subtrees::kMaxCounterSteps;
    return hasMoreDigits && isOutOfReach ? -1 : number;
}

// Servers do not report this type to clients, so only the source can reveal it.
bool isContainer(const Row& row) {
    return row.wanted != nullptr && row.wanted->lifetime.mode == jute::CreateMode::Container;
}

LaggingCounters findLaggingCounters(const Plan& plan) {
    const std::vector<Row>& rows = plan.rows;
    std::vector<std::int32_t> created(rows.size()), namedChildren(rows.size());
    for (const Row& row : rows) {
        if (row.parent == Row::kNoParent) continue;

        // Every creation advances the parent's counter by itself, whatever the child's name.
        const bool isCreated = row.isApplied() && row.seen.presence == Presence::Missing;
        if (isCreated && !row.isExpectedToFail()) ++created[row.parent];
        if (row.goal == Goal::Write && generatedNumber(plan, row) < 0) ++namedChildren[row.parent];
    }

    LaggingCounters lagging;
    const auto require = [&](std::size_t index, std::int64_t counter, bool isForChild) {
        const std::int64_t now = std::int64_t{rows[index].seen.counter} + created[index];
        if (counter <= now) return;

        CounterLevels& levels = lagging.try_emplace(index, CounterLevels{now, now, now}).first->second;
        levels.complete = std::max(levels.complete, counter);
        levels.isUnusedContainer = now == 0 && isContainer(rows[index]);
        if (isForChild && counter - now <= subtrees::kMaxCounterSteps)
            levels.beyondChildren = std::max(levels.beyondChildren, counter);
    };

    for (std::size_t index = 0; index < rows.size(); ++index) {
        const Row& row = rows[index];
        // A comparison writes only what the user has selected, so its other rows must not advance a counter.
        const bool isUnchosen = plan.isComparison && !row.isApplied();
        if (!willExistAsCopy(row) || isUnchosen) continue;
        if (row.parent != Row::kNoParent) require(row.parent, generatedNumber(plan, row) + 1, true);

        // If the children with ordinary names explain the counter, the source has never generated a number.
        const std::int64_t counter = row.wanted->counter.value_or(0);
        if (counter > namedChildren[index]) require(index, counter, false);
    }
    return lagging;
}

// Returns the highest level that the ACL and the limit for one counter allow.
std::int64_t reachableLevel(const Plan& plan, const Row& row, const CounterLevels& levels) {
    // A new znode gets a temporary ACL if its own would deny the steps.
    const bool allowsSteps =
        row.action == Action::Create || (riskBelow(plan, row, jute::kPermCreate) == Risk::None &&
                                         riskBelow(plan, row, jute::kPermDelete) == Risk::None);
    if (!allowsSteps) return levels.unadvanced;

    const bool exceedsLimit = levels.complete - levels.unadvanced > subtrees::kMaxCounterSteps;
    return exceedsLimit ? levels.beyondChildren : levels.complete;
}

// Returns the paths of the first rows.
std::string examplePaths(const Plan& plan, std::vector<std::size_t> indices) {
    constexpr std::size_t kExamples = 3;
    std::ranges::sort(indices);

    std::string text;
    for (std::size_t at = 0; at < std::min(indices.size(), kExamples); ++at)
        text += (at == 0 ? "" : ", ") + plan.rows[indices[at]].path;
    return indices.size() > kExamples ? text + ", ..." : text;
}

} // namespace

void planCounters(Plan& plan) {
    const LaggingCounters lagging = findLaggingCounters(plan);
    std::vector<std::pair<std::size_t, CounterLevels>> cheapestFirst(lagging.begin(), lagging.end());
    std::ranges::stable_sort(cheapestFirst, {}, [](const auto& each) {
        return each.second.complete - each.second.beyondChildren;
    });

    Summary& summary = plan.summary;
    std::int64_t budget = kAffordableCounterSteps;
    std::vector<std::size_t> offered, unreachable, containers;
    for (const auto& [index, levels] : cheapestFirst) {
        if (levels.isUnusedContainer) {
            containers.push_back(index);
            continue;
        }

        const Row& row = plan.rows[index];
        const std::int64_t reachable = reachableLevel(plan, row, levels);

        std::int64_t target = std::min(levels.beyondChildren, reachable);

        // The steps trigger child watches, so by default only a new znode takes more than its children need.
        const bool isAffordable = row.action == Action::Create && reachable - target <= budget;
        if (plan.choices.counters == CounterRule::None) {
            target = levels.unadvanced;
        } else if (plan.choices.counters == CounterRule::All || isAffordable) {
            budget -= reachable - target;
            target = reachable;
        }

        if (target > levels.unadvanced)
            summary.advances.push_back({index, target, target - levels.unadvanced});
        summary.counterSteps += target - levels.unadvanced;
        summary.offeredCounterSteps += reachable - target;
        if (target < reachable) offered.push_back(index);
        if (reachable < levels.complete) unreachable.push_back(index);
    }

    summary.offeredCounters = offered.size();
    if (!offered.empty())
        summary.warnings.push_back(Core::tr(
            "%1 sequence {counter stays|counters stay} lower than at the source: %2. If an application "
            "creates sequential znodes there, their numbers may repeat.",
            offered.size(), examplePaths(plan, offered)));
    if (!containers.empty())
        summary.warnings.push_back(
            Core::tr("%1 empty {container keeps its|containers keep their} sequence counter at 0, because "
                     "the server deletes a container once its last child is deleted: %2. The numbers of "
                     "sequential znodes there may repeat.",
                     containers.size(), examplePaths(plan, containers)));
    if (!unreachable.empty())
        summary.warnings.push_back(
            Core::tr("%1 sequence {counter|counters} cannot be advanced far enough, because of an ACL or the "
                     "limit of %2 steps: %3. The numbers of sequential znodes there may repeat. To keep all "
                     "counters, copy the servers' data directory instead.",
                     unreachable.size(), subtrees::kMaxCounterSteps, examplePaths(plan, unreachable)));
}

Sentence lostCountersWarning(const Plan& plan) {
    std::vector<std::size_t> lost;
    for (std::size_t index = 0; index < plan.rows.size(); ++index) {
        const Row& row = plan.rows[index];
        // Restoring a child advances the counter without a step.
        const bool isOutOfReach = row.seen.counter - row.seen.children > subtrees::kMaxCounterSteps;
        if (isOutOfReach && row.isApplied() && row.action == Action::Delete) lost.push_back(index);
    }

    if (lost.empty()) return {};
    return Core::tr(
        "An undo cannot restore %1 sequence {counter|counters}, because of the limit of %2 steps: %3. "
        "The numbers of sequential znodes there would repeat.",
        lost.size(), subtrees::kMaxCounterSteps, examplePaths(plan, lost));
}

} // namespace zk::plan
