#include "recording/stages.h"

#include <algorithm>
#include <chrono>
#include <span>

namespace zk::recording {

namespace {

// A longer pause separates two periods of voting.
constexpr Duration kVotingPause = std::chrono::seconds(1);

// Returns the length of the period of voting with which the steps begin. No server joins it twice.
std::size_t votingLength(std::span<const ReplayStep> steps) {
    std::set<Sid> voters;
    std::size_t length = 0;
    for (const ReplayStep& step : steps) {
        const auto hasVoted = [&](const auto& each) { return voters.contains(each.first); };
        const bool restarts =
            step.kind == ReplayStep::Kind::Looking && std::ranges::any_of(step.servers, hasVoted);
        const bool isLate = length > 0 && step.from - steps[length - 1].until >= kVotingPause;
        if (!step.isVoting() || restarts || isLate) break;

        for (const auto& [sid, part] : step.servers)
            voters.insert(sid);
        ++length;
    }
    return length;
}

// Returns true if both servers become LOOKING for the same reason, so that one caption describes them.
bool looksAlike(const ReplayStep::Part& one, const ReplayStep::Part& other) {
    return ensemble::isRunning(one.was) == ensemble::isRunning(other.was) &&
           (one.was == trace::ServerState::Leading) == (other.was == trace::ServerState::Leading);
}

// Returns the steps in which the servers of a period of voting become LOOKING.
std::vector<ReplayStep> lookingStage(std::span<const ReplayStep> voting) {
    std::vector<ReplayStep> stage;
    for (const ReplayStep& step : voting) {
        if (step.kind != ReplayStep::Kind::Looking) continue;
        if (stage.empty() ||
            !looksAlike(stage.back().servers.begin()->second, step.servers.begin()->second)) {
            stage.push_back(step);
            continue;
        }

        stage.back().length += step.until - stage.back().until;
        stage.back().until = step.until;
        stage.back().servers.insert(step.servers.begin(), step.servers.end());
    }
    return stage;
}

// Returns one step with each server's last change. `votes` has the votes before the period.
ReplayStep changeStage(std::span<const ReplayStep> voting,
                       const std::map<Sid, std::optional<trace::Vote>>& votes) {
    ReplayStep stage{.kind = ReplayStep::Kind::VoteChange, .until = voting.back().until, .votes = votes};
    std::map<Sid, ReplayStep::Message> causes;
    for (const ReplayStep& step : voting) {
        if (step.kind != ReplayStep::Kind::VoteChange) continue;
        stage.length += step.length;
        for (const auto& [sid, part] : step.servers) {
            stage.servers[sid] = part;
            stage.votes[sid] = part.vote;
        }
        for (const ReplayStep::Message& message : step.messages)
            causes[message.reporter] = message;
    }

    for (auto& [sid, part] : stage.servers) {
        part.before = votes.at(sid);
        // A newer round starts from a vote for the server itself.
        if (part.before && part.vote && part.before->leader == sid) part.before->round = part.vote->round;
    }
    std::erase_if(stage.servers, [](const auto& each) {
        return !each.second.before || !each.second.vote ||
               each.second.before->leader == each.second.vote->leader;
    });
    for (const auto& [sid, message] : causes)
        if (stage.servers.contains(sid)) stage.messages.push_back(message);
    return stage;
}

void appendVoting(std::vector<ReplayStep>& steps, std::span<const ReplayStep> voting) {
    // A server's first vote is for itself. If it had voted before this period, that vote is the first.
    ReplayStep first{.kind = ReplayStep::Kind::FirstVotes};
    for (const ReplayStep& step : voting)
        for (const auto& [sid, part] : step.servers) {
            if (step.kind == ReplayStep::Kind::VoteChange) first.votes.try_emplace(sid, part.before);
            if (step.kind != ReplayStep::Kind::Looking || !part.vote) continue;
            first.votes[sid] = part.vote;
            first.servers[sid] = part;
        }

    Instant next = voting.front().from;
    std::vector<ReplayStep> lookings = lookingStage(voting);
    auto votes = first.votes;
    for (const ReplayStep& looking : lookings)
        std::erase_if(votes, [&](const auto& each) { return looking.servers.contains(each.first); });
    for (ReplayStep& looking : lookings) {
        for (auto& [sid, part] : looking.servers)
            votes[sid] = part.vote = std::nullopt;
        looking.votes = votes;
        next = looking.until + Duration(1);
        steps.push_back(std::move(looking));
    }

    ReplayStep changes = changeStage(voting, first.votes);
    if (!first.servers.empty()) {
        first.from = first.until = next;
        next += Duration(1);
        steps.push_back(std::move(first));
    }
    if (changes.servers.empty()) return;
    changes.from = next;
    changes.until = std::max(changes.until, next);
    steps.push_back(std::move(changes));
}

// The truncation takes the time of the step in which it was reported, and that step follows it.
void appendWithTruncation(std::vector<ReplayStep>& steps, ReplayStep step) {
    ReplayStep truncation{
        .kind = ReplayStep::Kind::Truncated, .from = step.from, .until = step.until, .leader = step.leader};
    for (const auto& [sid, part] : step.servers)
        if (!part.removed.empty()) truncation.servers[sid] = part;

    if (!truncation.servers.empty()) {
        step.from = step.until = truncation.until + Duration(1);
        steps.push_back(std::move(truncation));
    }
    steps.push_back(std::move(step));
}

// A server that rejoins can first receive old votes that were still queued for it. If they form a quorum, it
// also waits for a better vote. Neither has an effect on which leader it finds.
void eraseChangeBeforeJoining(std::vector<ReplayStep>& steps, const ReplayStep& next) {
    if (next.kind != ReplayStep::Kind::Decided || !next.established) return;

    const auto findsLeader = [&next](const auto& each) { return next.servers.contains(each.first); };
    for (const ReplayStep::Kind kind : {ReplayStep::Kind::FinalWait, ReplayStep::Kind::VoteChange})
        if (!steps.empty() && steps.back().kind == kind &&
            std::ranges::all_of(steps.back().servers, findsLeader))
            steps.pop_back();
}

} // namespace

Replay inStages(Replay election) {
    std::vector<ReplayStep> steps;
    for (std::span<const ReplayStep> rest = election.steps; !rest.empty();) {
        eraseChangeBeforeJoining(steps, rest.front());
        const std::size_t length = votingLength(rest);
        if (length > 0)
            appendVoting(steps, rest.first(length));
        else
            appendWithTruncation(steps, rest.front());
        rest = rest.subspan(std::max<std::size_t>(length, 1));
    }

    // If every change was undone, no stage is left, but a replay needs a step.
    if (!steps.empty()) election.steps = std::move(steps);
    return election;
}

} // namespace zk::recording
