#include "health/outage_log.h"

#include "base/time_format.h"
#include "ensemble/availability.h"
#include "trace/handover.h"

#include <algorithm>

namespace zk::health {

using ensemble::ServerState;
using ensemble::ServerView;

void OutageLog::sample(const std::vector<ServerView>& servers, Instant at, bool eventsMissed) {
    std::vector<ServerView> next;
    for (const ServerView& view : servers) {
        const auto known = std::ranges::find(servers_, view.sid, &ServerView::sid);
        const bool isNew = known == servers_.end();
        ServerView& server = next.emplace_back(isNew || eventsMissed ? view : *known);
        static_cast<ensemble::Seat&>(server) = view;

        // The first scene of a recording does not state these two facts.
        server.observer = server.observer || server.state == ServerState::Observing;
        if (isNew && server.epoch == 0 && server.state != ServerState::Looking)
            server.serving = ensemble::isRunning(server.state);
    }

    if (next == servers_) return;
    servers_ = std::move(next);

    if (eventsMissed) {
        ballots_.clear();
        // The event that ends the outage may be among the missed ones, so its duration is unknown.
        if (inProgress() && ensemble::availabilityOf(servers_, cuts_).leader != 0) {
            outages_.back().start = Start::Unknown;
            outages_.back().winner = ensemble::availabilityOf(servers_, cuts_).leader;
            outages_.back().election.reset();
            outages_.back().ended = at;
        }
    }

    update(at, {}, Start::Unknown);
}

void OutageLog::setCuts(const ensemble::Links& cuts, Instant at) {
    if (std::exchange(cuts_, cuts) == cuts) return;
    unblocked_ = at;
    update(at, Core::tr("Network partition"), Start::Exact);
}

void OutageLog::recordEvent(const trace::Event& event) {
    const auto server = std::ranges::find(servers_, event.server, &ServerView::sid);
    if (server == servers_.end()) return;
    if (const auto* changed = event.as<trace::StateChanged>()) {
        changeState(*server, *changed, event.at);
    } else if (const auto* vote = event.as<trace::VoteReceived>()) {
        if (vote->state != ServerState::Looking) return;
        // The two servers could vote together as soon as both were LOOKING and connected.
        const Instant since =
            std::max({ballots_[event.server].since, ballots_[vote->from].since, unblocked_});
        ballots_[event.server].firstVotes.emplace(vote->from, std::min(since, event.at));
    } else if (const auto* serving = event.as<trace::Serving>()) {
        serve(*server, serving->epoch, event.at);
    }
}

void OutageLog::serve(ServerView& server, std::int64_t epoch, Instant at) {
    // A leader serves once a quorum has synchronised. Those followers report that slightly later.
    const bool leads = server.state == ServerState::Leading;
    for (ServerView& each : servers_)
        if (&each == &server || (leads && each.state == ServerState::Following && !each.serving)) {
            each.serving = true;
            each.epoch = epoch;
        }

    if (leads && inProgress() && outages_.back().winner == server.sid) {
        outages_.back().ended = at;
        outages_.back().epoch = epoch;
        leader_ = server.sid;
    }

    // A partition may have begun while the servers were synchronising.
    update(at, cuts_.empty() ? Sentence() : Core::tr("Network partition"), Start::Noticed);
}

void OutageLog::changeState(ServerView& server, const trace::StateChanged& change, Instant at) {
    const Sid sid = server.sid;
    const ServerState state = change.state;
    const bool isFirstStart = std::ranges::none_of(servers_, ensemble::isRunning, &ServerView::state);
    const ServerState before = std::exchange(server.state, state);
    if (state != ServerState::Paused && (before != ServerState::Paused || !ensemble::isRunning(state)))
        server.serving = false;
    if (state == ServerState::Observing) server.observer = true;
    if (before == ServerState::Paused) unblocked_ = at;
    if (state == ServerState::Leading && before == ServerState::Looking) win(sid, at);
    if (state == ServerState::Looking) ballots_[sid] = {at, {}};
    if (state != ServerState::Following)
        for (auto& [other, ballot] : ballots_)
            ballot.firstVotes.erase(sid);

    if (isFirstStart)
        update(at, Core::tr("Servers started"), Start::Unknown);
    else if (state == ServerState::Crashed)
        update(at, Core::tr("Server %1 crashed", sid), Start::Exact);
    else if (state == ServerState::Stopped)
        update(at, Core::tr("Server %1 was stopped", sid), Start::Exact);
    else if (state == ServerState::Paused)
        update(at, Core::tr("Server %1 was paused", sid), Start::Exact);
    else if (trace::isHandover(change))
        update(at, Core::tr("The leader handed over"), Start::Exact);
    else if (leader_ == 0)
        update(at, {}, Start::Unknown);
    else
        update(at,
               sid == leader_ ? Core::tr("Server %1 stopped leading", leader_)
                              : Core::tr("Server %1 lost its quorum", leader_),
               Start::Noticed);
    if (state == ServerState::Looking && !server.observer && inProgress()) {
        Outage& outage = outages_.back();
        outage.firstVoted = std::min(outage.firstVoted, at);
        outage.began = std::min(outage.began, at); // A sample can be ahead of the events.
    }
}

void OutageLog::win(Sid winner, Instant at) {
    // During a membership change, the known voters may suggest that the previous leader still has a quorum.
    if (!inProgress()) outages_.push_back({std::min(at, ballots_[winner].since), {}});
    Outage& outage = outages_.back();
    outage.began = std::min(outage.began, at);
    outage.firstVoted = std::min(outage.firstVoted, at);
    outage.won = at;
    outage.winner = winner;
    const auto since = quorumVotingSince(winner);
    outage.election = since ? std::optional(at - *since) : std::nullopt;
}

// Returns since when the winner could reach a quorum of LOOKING voters, including itself. Until
// then, it was only waiting.
std::optional<Instant> OutageLog::quorumVotingSince(Sid winner) const {
    const auto ballot = ballots_.find(winner);
    if (ballot == ballots_.end() || ballot->second.since == kNever) return std::nullopt;

    std::vector<Instant> contacts;
    std::size_t voters = 0;
    for (const ServerView& server : servers_) {
        if (server.observer) continue;
        ++voters;
        const auto vote = ballot->second.firstVotes.find(server.sid);
        if (server.sid == winner)
            contacts.push_back(ballot->second.since);
        else if (vote != ballot->second.firstVotes.end())
            contacts.push_back(vote->second);
    }

    std::ranges::sort(contacts);
    return contacts.size() > voters / 2 ? std::optional(contacts[voters / 2]) : std::nullopt;
}

// Begins an outage with this cause if the ensemble has just become unavailable.
void OutageLog::update(Instant at, Sentence cause, Start start) {
    const Sid before = std::exchange(leader_, ensemble::availabilityOf(servers_, cuts_).leader);
    const bool isStopped = std::ranges::none_of(servers_, ensemble::isRunning, &ServerView::state);
    const auto leads = [](const ServerView& server) { return server.state == ServerState::Leading; };
    if (inProgress()) {
        const auto winner = std::ranges::find(servers_, outages_.back().winner, &ServerView::sid);
        const bool awaitsWinner = winner != servers_.end() && leads(*winner) && !winner->serving;
        if (isStopped || (leader_ != 0 && !awaitsWinner)) outages_.pop_back();
    } else if (leader_ == 0 && !isStopped && (before != 0 || std::ranges::none_of(servers_, leads))) {
        outages_.push_back({at, std::move(cause), start});
    }
}

void OutageLog::discardBefore(Instant oldest) {
    std::erase_if(outages_, [&](const Outage& outage) { return outage.ended < oldest; });
}

HistoryNote OutageLog::describe(const Outage& outage, Instant to) {
    const bool isOver = outage.ended <= to;
    HistoryNote note{recordedTime(outage.began), recordedTime(std::min(outage.ended, to)), {}};
    note.began = outage.began;
    if (isOver) note.ended = outage.ended;
    if (outage.firstVoted <= to) note.voted = outage.won <= to ? outage.won : outage.firstVoted;

    note.text = outage.cause;
    if (!outage.cause) note.text = isOver ? Core::tr("Election") : Core::tr("No leader");
    const auto append = [&note](const Sentence& part) {
        note.shorter.push_back(note.text);
        note.text = Core::tr("%1 · %2", note.text, part);
    };

    const Sentence length = durationText(std::min(outage.ended, to) - outage.began);
    if (outage.start == Start::Unknown) {
        if (!isOver && outage.cause) append(Core::tr("no leader yet"));
    } else if (outage.start == Start::Noticed) {
        append(Core::tr("no writes for at least %1", length));
    } else {
        append(isOver ? Core::tr("no writes for %1", length) : Core::tr("no writes for %1 so far", length));
    }

    if (!isOver) return note;
    append(outage.election
               ? Core::tr("server %1 elected in %2", outage.winner, durationText(*outage.election))
               : Core::tr("leader: server %1", outage.winner));
    if (outage.epoch != 0) append(Core::tr("epoch %1", outage.epoch));
    return note;
}

std::vector<HistoryNote> OutageLog::notes(Instant from, Instant to) const {
    std::vector<HistoryNote> all;
    for (const Outage& outage : outages_)
        if (outage.began <= to && outage.ended >= from) all.push_back(describe(outage, to));
    return all;
}

} // namespace zk::health
