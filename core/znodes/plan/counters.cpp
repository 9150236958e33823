#include "plan/counters.h"

#include "acts/failure.h"
#include "plan/evaluation.h"
#include "subtrees/sequence_counter.h"

#include <algorithm>

namespace zk::plan {
namespace {

// Returns true if the znode will replace its source. Only then must its numbers not repeat the source's.
bool willExistAsCopy(const Row& row) {
    if (row.goal != Goal::Write || row.exclusion != Skip::None || row.skip == Skip::EphemeralTarget)
        return false;
    return row.seen.presence != Presence::Missing || (row.isApplied() && !row.isExpectedToFail());
}

// Returns true if the row restores a znode below the parent that it had, whose counter has never decreased.
bool returnsToItsParent(const Plan& plan, const Row& row) {
    const std::optional<Identity>& origin = row.wanted->origin;
    const bool hasNewParent = origin && origin->czxid < plan.rows[row.parent].seen.revision.czxid;
    return plan.isUndo && !hasNewParent;
}

// Returns the number that a server has generated for the row's name, or -1.
std::int64_t generatedNumber(const Plan& plan, const Row& row) {
    const std::int64_t number = subtrees::sequenceOf(row.path);
    if (number < 0) return -1;

    // A server has generated only the numbers below the source parent's counter. A name that merely looks
    // sequential, such as user-0000090000, must not cause thousands of writes.
    const Row& parent = plan.rows[row.parent];
    std::optional<std::int32_t> sourceCounter = row.wanted->parentCounter;
    if (returnsToItsParent(plan, row)) sourceCounter = parent.seen.counter;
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

// What is needed so that no number repeats. The keys are the indices of the rows.
struct CounterNeeds {
    std::map<std::size_t, CounterAdvance> advances;
    // The counters that may have to reach these numbers, but whose steps cannot be counted.
    std::map<std::size_t, std::int64_t> unknown;
};

CounterNeeds findCounterNeeds(const Plan& plan) {
    const std::vector<Row>& rows = plan.rows;
    std::vector<std::int32_t> created(rows.size()), namedChildren(rows.size());
    for (const Row& row : rows) {
        if (row.parent == Row::kNoParent) continue;

        // Every creation advances the parent's counter by itself, whatever the child's name.
        const bool isCreated = row.isApplied() && row.seen.presence == Presence::Missing;
        if (isCreated && !row.isExpectedToFail()) ++created[row.parent];
        if (row.goal == Goal::Write && generatedNumber(plan, row) < 0) ++namedChildren[row.parent];
    }

    CounterNeeds needs;
    const auto require = [&](std::size_t index, std::int64_t counter, bool isExact, bool isOwnHistory) {
        // If the server hides a counter, the children are its only proof. That does not matter for an undo
        // within the same znode, because the upper bound never decreases either.
        const SeenState& seen = rows[index].seen;
        const bool isReadable = plan.dialect->cversionRevealsSequence;
        const std::int64_t reached = isReadable || isOwnHistory ? seen.counter : seen.children;
        const std::int64_t steps = counter - reached - created[index];
        if (steps <= 0) return;

        if (!isExact || !isReadable)
            needs.unknown[index] = std::max(needs.unknown[index], counter);
        else if (steps > needs.advances[index].steps)
            needs.advances[index] = {index, counter, steps};
    };

    for (std::size_t index = 0; index < rows.size(); ++index) {
        const Row& row = rows[index];
        // A comparison writes only what the user has selected, so its other rows must not advance a counter.
        const bool isUnchosen = plan.isComparison && !row.isApplied();
        if (!willExistAsCopy(row) || isUnchosen) continue;
        if (row.parent != Row::kNoParent)
            require(row.parent, generatedNumber(plan, row) + 1, true, returnsToItsParent(plan, row));

        // If the children with ordinary names explain the counter, the source has never generated a number.
        const std::int64_t counter = row.wanted->counter.value_or(0);
        const bool isSameZnode =
            plan.isUndo && row.wanted->origin && row.wanted->origin->czxid == row.seen.revision.czxid;
        if (counter > namedChildren[index])
            require(index, counter, plan.sourceDialect->cversionRevealsSequence, isSameZnode);
    }

    // An advance that reaches the upper bound leaves nothing in doubt.
    for (const auto& [index, advance] : needs.advances)
        if (needs.unknown.contains(index) && needs.unknown.at(index) <= advance.target)
            needs.unknown.erase(index);
    return needs;
}

// Returns true if the znode will never have had a child. Only then can a step cause a container's deletion.
bool isUnused(const CounterAdvance& advance) {
    return advance.steps == advance.target;
}

std::optional<CounterObstacle> obstacleTo(const Plan& plan, const CounterAdvance& advance) {
    const Row& row = plan.rows[advance.row];
    if (advance.steps > subtrees::kMaxCounterSteps) return CounterObstacle::TooFar;
    if (subtrees::countsWrites(row.path)) return {}; // Its steps involve no children.

    // A new znode gets a temporary ACL if its own would deny the steps.
    const bool isNew = row.action == Action::Create;
    const bool allowsSteps = isNew || (riskBelow(plan, row, jute::kPermCreate) == Risk::None &&
                                       riskBelow(plan, row, jute::kPermDelete) == Risk::None);
    if (!allowsSteps) return CounterObstacle::Denied;

    const bool sparesContainers = !isNew && plan.choices.counters != CounterRule::All;
    if (sparesContainers && isUnused(advance)) return CounterObstacle::MayBeContainer;
    return {};
}

// Returns the paths of the first rows.
std::string examplePaths(const Plan& plan, const std::vector<std::size_t>& indices) {
    constexpr std::size_t kExamples = 3;

    std::string text;
    for (std::size_t at = 0; at < std::min(indices.size(), kExamples); ++at)
        text += (at == 0 ? "" : ", ") + plan.rows[indices[at]].path;
    return indices.size() > kExamples ? text + ", ..." : text;
}

void reportUnknownCounters(Plan& plan, const std::vector<std::size_t>& indices) {
    if (indices.empty()) return;

    for (const std::size_t index : indices) {
        if (plan.choices.counters == CounterRule::None)
            plan.summary.waivedCounters.push_back(index);
        else
            plan.summary.lowCounters.emplace(index, CounterObstacle::Unknown);
    }
    plan.summary.warnings.push_back(Core::tr(
        "%1 sequence {counter is|counters are} not copied, because ClickHouse Keeper does not report "
        "counters: %2. If an application creates sequential znodes there, their numbers may repeat.",
        indices.size(), examplePaths(plan, indices)));
}

} // namespace

void planCounters(Plan& plan) {
    Summary& summary = plan.summary;
    const CounterNeeds needs = findCounterNeeds(plan);
    std::vector<std::size_t> lower, containers;
    for (const auto& [index, advance] : needs.advances) {
        if (isUnused(advance) && isContainer(plan.rows[index])) {
            // The source would restart at 0 too, because a server deletes a container that has become empty.
            summary.waivedCounters.push_back(index);
            containers.push_back(index);
        } else if (plan.choices.counters == CounterRule::None) {
            summary.waivedCounters.push_back(index);
            lower.push_back(index);
        } else if (const auto obstacle = obstacleTo(plan, advance)) {
            summary.lowCounters.emplace(index, *obstacle);
            lower.push_back(index);
        } else {
            summary.advances.push_back(advance);
            summary.counterSteps += advance.steps;
        }
    }

    // A counter that is known to stay lower has been listed already.
    std::vector<std::size_t> unknown;
    for (const auto& [index, upperBound] : needs.unknown)
        if (!std::ranges::binary_search(lower, index) && !std::ranges::binary_search(containers, index))
            unknown.push_back(index);
    reportUnknownCounters(plan, unknown);

    if (!containers.empty())
        summary.warnings.push_back(
            Core::tr("%1 empty {container keeps its|containers keep their} sequence counter at 0, because "
                     "the server deletes a container once its last child is deleted: %2. The numbers of "
                     "sequential znodes there may repeat.",
                     containers.size(), examplePaths(plan, containers)));
    if (!lower.empty())
        summary.warnings.push_back(Core::tr(
            "%1 sequence {counter stays|counters stay} lower than at the source: %2. If an application "
            "creates sequential znodes there, their numbers may repeat.",
            lower.size(), examplePaths(plan, lower)));

    if (summary.lowCounters.empty()) return;
    const auto& [first, obstacle] = *summary.lowCounters.begin();
    summary.details.push_back(
        Core::tr("%1: %2", plan.rows[first].path, lowCounterError(obstacle).sentence()));
}

bool Summary::hasUnknownCounter(std::size_t row) const {
    const auto low = lowCounters.find(row);
    return low != lowCounters.end() && low->second == CounterObstacle::Unknown;
}

bool Summary::sparesPossibleContainers() const {
    return std::ranges::any_of(lowCounters,
                               [](const auto& low) { return low.second == CounterObstacle::MayBeContainer; });
}

Error lowCounterError(CounterObstacle obstacle) {
    using enum jute::ErrorCode;
    const auto because = [](jute::ErrorCode code, const Sentence& cause) {
        return subtrees::counterError(acts::refusal(code, cause));
    };

    switch (obstacle) {
    case CounterObstacle::MayBeContainer:
        return because(BadArguments, Core::tr("the znode has never had a child. If it is a container, "
                                              "advancing its counter would make the server delete it."));
    case CounterObstacle::Denied:
        return because(NoAuth, Core::tr("this connection may not create and delete children there."));
    case CounterObstacle::Unknown:
        return because(BadArguments, Core::tr("ClickHouse Keeper does not report sequence counters."));
    case CounterObstacle::TooFar: break;
    }
    return because(BadArguments,
                   Core::tr("it would take more than %1 steps. To keep all counters, copy the servers' data "
                            "directory instead.",
                            subtrees::kMaxCounterSteps));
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
