// Converts the entries to the values that the chart and the classroom display. Every message in a replay is
// in some log: a vote counts as sent to a server only if the sender or that server has logged it.
#include "ensemble/election_scene.h"
#include "explain/servers.h"

#include <algorithm>

namespace zk::explain {

namespace {

using ensemble::kUnknownZxid;

constexpr std::size_t kMostElections = 20, kMostReplayedMembers = 15;

struct Period {
    std::size_t clock;
    LogTime from, to;
};

// Returns the periods in which any server with a known ID had no leader.
std::vector<Period> electionPeriods(const std::vector<Server>& servers) {
    std::vector<Period> outages, periods;
    for (const Server& server : servers)
        if (server.from() && findServer(servers, server.id) != nullptr)
            for (const Outage& outage : server.outages)
                outages.push_back({server.clock, outage.from.value(), outage.to.value()});
    std::ranges::sort(outages, {}, [](const Period& each) { return std::pair(each.clock, each.from); });

    for (const Period& outage : outages) {
        if (periods.empty() || periods.back().clock != outage.clock || periods.back().to < outage.from)
            periods.push_back(outage);
        periods.back().to = std::max(periods.back().to, outage.to);
    }
    std::ranges::stable_sort(periods, {}, &Period::from);
    if (periods.size() > kMostElections) periods.erase(periods.begin(), periods.end() - kMostElections);
    return periods;
}

// Produces the events of one server in one period.
class EventWriter {
  public:
    EventWriter(const Server& server, const std::vector<Server>& all, const Period& period,
                Election& election, std::map<Sid, std::int64_t>& formerLeaders)
        : server_(server), all_(all), period_(period), election_(election), formerLeaders_(formerLeaders) {}

    void run() {
        election_.members[server_.id.value()].zxid = kUnknownZxid;
        bool hasBegun = false;
        constexpr std::ptrdiff_t kLookback =
            500; // These earlier entries provide the server's epoch and zxid.
        const auto first = std::ranges::lower_bound(server_.entries, period_.from, {},
                                                    [](const Entry& each) { return *each.time; }) -
                           server_.entries.begin();
        for (auto index = static_cast<std::size_t>(first - std::min(first, kLookback));
             index < server_.entries.size() && server_.entries[index].time <= period_.to; ++index) {
            const Entry& entry = server_.entries[index];
            const Status &before = server_.statuses[index], &after = server_.statuses[index + 1];
            if (entry.time >= period_.from && !std::exchange(hasBegun, true) && entry.kind != Kind::Starting)
                writeInitialState(before);

            noteHistory(index);
            if (!hasBegun) continue;
            if (entry.kind == Kind::Starting) write(*entry.time, trace::Started{});
            writeChange(before, after, *entry.time);
            if (server_.isOwnVote(entry) && after.state)
                write(std::exchange(firstVoteAt_, {}).value_or(*entry.time),
                      trace::VoteSent{*entry.peer, entry.peerState.value_or(*after.state), entry.vote});
            else if (entry.kind == Kind::VoteReceived && !server_.isOwnVote(entry) && !isStarting_)
                write(*entry.time, trace::VoteReceived{*entry.peer, *entry.peerState, entry.vote});
        }
    }

  private:
    // Apache logs a server's zxid and epoch only in its first vote, shortly after it becomes LOOKING. That
    // zxid is valid until the server joins a quorum, because writes are not logged.
    void noteHistory(std::size_t index) {
        constexpr std::size_t kLookahead = 30;
        const Entry& entry = server_.entries[index];
        const Status& after = server_.statuses[index + 1];
        if (entry.kind == Kind::VoteReceived || entry.kind == Kind::VoteSent || entry.kind == Kind::Decided)
            votes_[entry.vote.leader] = &entry;

        const bool isRunning = after.state && ensemble::isRunning(*after.state);
        isStarting_ = (isStarting_ || entry.kind == Kind::Starting) && !isRunning;
        if (after.state != server_.statuses[index].state) knowsEpoch_ = false;
        const bool hasEpoch =
            (entry.kind == Kind::EpochAdopted || entry.kind == Kind::Serving) && entry.vote.peerEpoch > 0;
        if (hasEpoch || entry.kind == Kind::Established) {
            epoch_ = hasEpoch ? entry.vote.peerEpoch : entry.vote.zxid.epoch();
            knowsEpoch_ = true;
        } else if (!knowsEpoch_ && after.hasJoined == true && after.leader && changesState(entry.kind)) {
            inferEpoch(*after.leader);
        }

        if (after.hasJoined == true) zxid_ = kUnknownZxid;
        if (after.state != trace::ServerState::Looking || server_.statuses[index].state == after.state)
            return;

        zxid_ = kUnknownZxid;
        for (const Entry& next : std::span(server_.entries)
                                     .subspan(index, std::min(kLookahead, server_.entries.size() - index))) {
            if (!server_.isOwnVote(next) || next.vote.leader != server_.id) continue;
            zxid_ = next.vote.zxid;
            epoch_ = next.vote.peerEpoch;
            return;
        }
    }

    void writeInitialState(const Status& status) {
        ensemble::ServerView& view = election_.members[server_.id.value()];
        view.state = status.state.value_or(view.state);
        view.serving = status.hasJoined == true;
        view.epoch = epoch_;
        if (view.state != trace::ServerState::Looking) zxid_ = kUnknownZxid;
        view.zxid = zxid_;
        if (view.state == trace::ServerState::Following && view.serving && status.leader)
            formerLeaders_[*status.leader] = epoch_;
    }

    // Before 3.9, a follower does not log the epoch that it joins, but other lines may show it.
    void inferEpoch(Sid leader) {
        if (!votes_.contains(leader)) return;

        const Entry& latest = *votes_.at(leader);
        const bool isSettled = latest.peerState && latest.peerState != trace::ServerState::Looking;
        for (const Server& server : all_) {
            for (const Leader& known : server.leaders) {
                const bool isNext = known.epoch - 1 == latest.vote.peerEpoch;
                const bool isCurrent = isSettled && known.epoch == latest.vote.peerEpoch;
                if (known.server != leader || !(isNext || isCurrent)) continue;

                epoch_ = known.epoch;
                knowsEpoch_ = true;
                return;
            }
        }
    }

    void writeChange(const Status& before, const Status& after, LogTime time) {
        if (!after.state) return;
        if (after.state != before.state) {
            firstVoteAt_ = after.state == trace::ServerState::Looking ? std::optional(time) : std::nullopt;
            if (after.leader && votes_.contains(*after.leader))
                write(time, trace::ElectionDecided{*after.state, votes_.at(*after.leader)->vote});
            write(time, trace::StateChanged{*after.state, zxid_, epoch_, {}});
        }
        if (after.hasJoined != true || before.hasJoined == true) return;
        write(time, trace::SyncFinished{server_.id.value(), kUnknownZxid});
        if (knowsEpoch_) write(time, trace::Serving{epoch_});
    }

    void write(LogTime time, trace::What what) {
        election_.events.push_back(
            {Instant(time - period_.from), {time.count()}, server_.id.value(), std::move(what)});
    }

    const Server& server_;
    const std::vector<Server>& all_;
    const Period& period_;
    Election& election_;
    std::map<Sid, std::int64_t>& formerLeaders_; // The leaders before the election, with their epochs.
    std::map<Sid, const Entry*> votes_;          // The latest vote for each candidate.
    std::optional<LogTime> firstVoteAt_; // A server votes when it becomes LOOKING, but logs that later.
    Zxid zxid_ = kUnknownZxid;
    std::int64_t epoch_ = 0;
    bool isStarting_ = false; // Apache logs incoming votes before it is LOOKING, but only queues them.
    bool knowsEpoch_ = false; // True if `epoch_` is that of the current leader.
};

// Logs have only milliseconds, within which Vivarium exchanges several votes. This function delays a receipt
// that has the time of its sending, together with the receiver's later events.
void orderWithinMilliseconds(std::vector<trace::Event>& events) {
    constexpr int kLongestChain = 6;
    constexpr Duration kStep = std::chrono::microseconds(10), kResolution = std::chrono::milliseconds(2);
    for (int pass = 0; pass < kLongestChain; ++pass) {
        std::map<std::uint64_t, Instant> firstSent;
        for (const trace::Event& event : events)
            if (event.is<trace::VoteSent>())
                firstSent.try_emplace(trace::messageNumber(event).value(), event.at);

        std::map<Sid, Instant> latest;
        for (trace::Event& event : events) {
            const auto sent = event.is<trace::VoteReceived>()
                                  ? firstSent.find(trace::messageNumber(event).value())
                                  : firstSent.end();
            if (sent != firstSent.end() && sent->second < event.at + kResolution)
                event.at = std::max(event.at, sent->second + kStep);
            event.at = latest[event.server] = std::max(event.at, latest[event.server]);
        }
    }
}

// Apache logs only the copy of a vote that a server sends to itself. This function replaces that copy with
// the sendings that the receivers' logs prove. The classroom needs each sending to precede its receipt.
std::vector<trace::Event> withSendings(const std::vector<trace::Event>& events) {
    constexpr Duration kTransit = std::chrono::microseconds(100);
    std::map<std::uint64_t, std::vector<const trace::Event*>> sendings;
    std::set<Sid> logged;
    for (const trace::Event& event : events) {
        logged.insert(event.server);
        if (event.is<trace::VoteSent>()) sendings[trace::messageNumber(event).value()].push_back(&event);
    }

    std::vector<trace::Event> proven;
    std::set<const trace::Event*> replaced;
    for (const trace::Event& event : events) {
        const auto* const received = event.as<trace::VoteReceived>();
        if (received == nullptr || !logged.contains(received->from) ||
            sendings.contains(trace::messageNumber(event).value()))
            continue;

        trace::Event sent{event.at - kTransit, event.wall, received->from,
                          trace::VoteSent{received->from, received->state, received->vote}};
        if (const auto copies = sendings.find(trace::messageNumber(sent).value()); copies != sendings.end()) {
            sent.at = std::min(sent.at, copies->second.front()->at);
            replaced.insert(copies->second.begin(), copies->second.end());
        } else if (received->state == trace::ServerState::Looking) {
            continue; // The vote has waited in a queue since an earlier election.
        }
        std::get<trace::VoteSent>(sent.what).to = event.server;
        sendings.try_emplace(trace::messageNumber(sent).value());
        proven.push_back(std::move(sent));
    }

    std::vector<trace::Event> all;
    for (const trace::Event& event : events) {
        if (replaced.contains(&event)) continue;
        all.push_back(event);
        if (const auto* const sent = event.as<trace::VoteSent>(); sent != nullptr && sent->to == event.server)
            all.push_back({event.at + kTransit, event.wall, event.server,
                           trace::VoteReceived{sent->to, sent->state, sent->vote}});
    }
    all.insert(all.end(), proven.begin(), proven.end());
    std::ranges::stable_sort(all, {}, &trace::Event::at);
    return all;
}

Election electionIn(const Period& period, const std::vector<Server>& servers) {
    Election election{Core::tr("Election at %1", timeText(period.from)), {}, {}};
    std::map<Sid, std::int64_t> formerLeaders;
    for (const Server& server : servers) {
        if (server.clock != period.clock) continue;
        EventWriter(server, servers, period, election, formerLeaders).run();
        election.members[server.id.value()].sid = server.id.value();
        election.members[server.id.value()].observer =
            std::ranges::count(server.entries, trace::ServerState::Observing, &Entry::state) > 0;
        for (const Entry& entry : server.entries)
            if (entry.peer >= 0 && entry.kind != Kind::UnknownPeer && entry.kind != Kind::ChannelBroken)
                election.members[entry.peer.value()].sid = entry.peer.value();
    }

    for (const trace::Event& event : election.events)
        if (const auto* const received = event.as<trace::VoteReceived>();
            received != nullptr && received->vote.leader >= 0)
            election.members[received->vote.leader].sid = received->vote.leader;

    // A leader that was killed logs nothing more, so only its followers show that it was the leader.
    for (const auto& [sid, epoch] : formerLeaders) {
        if (!election.members.contains(sid) ||
            std::ranges::count(election.events, sid, &trace::Event::server) > 0)
            continue;
        election.members[sid].state = trace::ServerState::Leading;
        election.members[sid].epoch = epoch;
    }

    std::ranges::stable_sort(election.events, {}, &trace::Event::at);
    orderWithinMilliseconds(election.events);
    election.events = withSendings(election.events);
    return election;
}

} // namespace

health::MetricHistory stateHistory(const std::vector<Server>& servers) {
    health::MetricHistory history;
    history.polled = false;
    for (const Server& server : servers) {
        if (!server.from()) continue;
        health::MemberHistory member{{server.origin(), 0}, server.id, {}};
        for (std::size_t index = 1; index < server.entries.size(); ++index) {
            const Entry& entry = server.entries[index];
            const auto state = server.statuses[index].state;
            if (!state || entry.kind == Kind::Starting || entry.followsGap)
                continue; // The end of that state is unknown.

            const WallTime from{server.entries[index - 1].time.value().count()},
                to{entry.time.value().count()};
            if (member.phases.empty() || member.phases.back().state != state ||
                member.phases.back().to.ms != from.ms)
                member.phases.push_back({from, to, *state});
            member.phases.back().to = to;
        }
        const auto isInstant = [](const health::StatePhase& each) { return each.from.ms == each.to.ms; };
        if (std::ranges::all_of(member.phases, isInstant)) continue;

        const std::int64_t from = server.from().value().count();
        history.from.ms = history.members.empty() ? from : std::min(history.from.ms, from);
        history.to.ms = std::max<std::int64_t>({history.to.ms, server.to().value().count(), from + 1});
        history.members.push_back(std::move(member));
    }
    return history;
}

std::vector<Election> loggedElections(const std::vector<Server>& servers) {
    std::vector<Election> elections;
    for (const Period& period : electionPeriods(servers)) {
        Election election = electionIn(period, servers);
        const auto isVote = [](const trace::Event& event) { return event.is<trace::VoteReceived>(); };
        if (election.members.size() <= kMostReplayedMembers && std::ranges::any_of(election.events, isVote))
            elections.push_back(std::move(election));
    }
    return elections;
}

} // namespace zk::explain
