#include "recording/split_brain.h"

#include <algorithm>
#include <set>
#include <span>

namespace zk::recording {

namespace {

bool hasStepOfKind(const Replay& replay, ReplayStep::Kind kind) {
    return std::ranges::count(replay.steps, kind, &ReplayStep::kind) > 0;
}

// Leaves the request and its result.
void abridgeWrite(Replay& write) {
    using enum ReplayStep::Kind;
    std::erase_if(write.steps, [](const ReplayStep& step) {
        return step.kind == Forwarded || step.kind == Proposed || step.kind == Acknowledged ||
               step.kind == Committed || step.kind == NoResponse;
    });
}

bool isResignation(const ReplayStep& step) {
    return step.kind == ReplayStep::Kind::Looking &&
           step.servers.begin()->second.was == trace::ServerState::Leading;
}

// Leaves the timeout, the old leader's resignation, and the stages of the election that has a quorum. If no
// side has a quorum, the votes of all sides remain.
void abridgePartition(std::span<Replay> elections) {
    using enum ReplayStep::Kind;
    std::set<Sid> cutOff;
    for (const Replay& election : elections)
        for (const ReplayStep& step : election.steps)
            for (const auto& [sid, part] : step.servers)
                if (part.isCutOff) cutOff.insert(sid);
    if (std::ranges::none_of(elections, [](const Replay& each) { return hasStepOfKind(each, Decided); }))
        cutOff.clear();

    const auto isCutOff = [&cutOff](const auto& each) { return cutOff.contains(each.first); };
    for (Replay& election : elections)
        std::erase_if(election.steps, [&](const ReplayStep& step) {
            if (step.kind == LinksCut || step.kind == FinalWait || step.kind == EpochOffered) return true;
            if (step.kind == Looking) return !isResignation(step);
            if (step.kind == Timeout) return &election != elections.data();
            return (step.isVoting() || step.kind == NoLeader) && std::ranges::all_of(step.servers, isCutOff);
        });
}

// Makes the truncation the conclusion.
void abridgeRecovery(Replay& election) {
    using enum ReplayStep::Kind;
    const bool truncates = hasStepOfKind(election, Truncated);
    std::erase_if(election.steps, [truncates](const ReplayStep& step) {
        return (step.kind == Decided && step.established) || step.kind == EpochOffered ||
               (step.kind == Serving && truncates);
    });
}

} // namespace

bool beginsSplitBrain(const Replay& write) {
    using enum ReplayStep::Kind;
    return hasStepOfKind(write, LinksCut) && hasStepOfKind(write, Stalled) &&
           !hasStepOfKind(write, Committed);
}

void abridgeSplitBrains(std::vector<Replay>& elections, std::vector<Replay>& writes,
                        const std::vector<Link>& links) {
    for (auto write = writes.begin(); write != writes.end(); ++write) {
        if (!beginsSplitBrain(*write)) continue;

        const auto next = std::ranges::upper_bound(links, write->began, {}, &Link::at);
        const Instant until = next == links.end() ? kNever : next->at;
        abridgeWrite(*write);
        if (write + 1 != writes.end() && write[1].began < until) abridgeWrite(write[1]);

        const auto first = std::ranges::lower_bound(elections, write->began, {}, &Replay::began);
        const auto after = std::ranges::lower_bound(elections, until, {}, &Replay::began);
        abridgePartition({first, after});
        if (after != elections.end() && after->cause && after->cause->kind == ReplayStep::Kind::LinksRestored)
            abridgeRecovery(*after);
    }

    std::erase_if(elections, [](const Replay& election) { return election.steps.empty(); });
}

} // namespace zk::recording
