#include "explain/explain.h"

#include "base/time_format.h"
#include "explain/inputs.h"
#include "explain/servers.h"
#include "health/rules_wording.h"

#include <algorithm>

namespace zk::explain {

namespace {

Sentence periodText(LogTime from, LogTime to) {
    if (timeText(from) == timeText(to)) return toSentence(timeText(from));

    const bool isOneDay =
        std::chrono::floor<std::chrono::days>(from) == std::chrono::floor<std::chrono::days>(to);
    return Core::tr("%1 to %2", timeText(from), isOneDay ? utcText({to.count()}, "%H:%M:%S") : timeText(to));
}

Sentence finalStatusText(const Status& status) {
    using enum trace::ServerState;
    if (status.state == Crashed) return Core::tr("Its log ends with a fatal error.");
    if (status.state == Stopped) return Core::tr("Its log ends with a shutdown.");
    if (status.state == Standalone) return Core::tr("It is standalone at the end of this log.");
    if (status.state == Looking) return Core::tr("It has no leader at the end of this log.");
    if (status.state && status.hasJoined != true)
        return Core::tr("It is %1 at the end of this log, which does not show that it serves clients.",
                        trace::name(*status.state));

    if (status.state == Leading) return Core::tr("It is the leader at the end of this log.");
    if (status.state && status.leader)
        return Core::tr("Its leader is server %1 at the end of this log.", *status.leader);
    if (status.state) return Core::tr("It has a leader at the end of this log.");
    if (status.hasJoined == true) return Core::tr("It serves clients at the end of this log.");
    if (status.hasJoined == false) return Core::tr("This log does not show it serving clients at the end.");
    return Core::tr("This log does not show whether it has a leader.");
}

ServerSummary summaryOf(const Server& server, const std::vector<Leader>& leaders) {
    const std::optional<Sid> successor = successorOf(server, leaders);
    const Sentence status =
        successor ? Core::tr("Its log ends while it leads, but server %1 led a later epoch.", *successor)
                  : finalStatusText(server.status());

    const Sentence heading =
        server.from() ? Core::tr("%1, %2.", server.subject, periodText(*server.from(), server.to().value()))
                      : Core::tr("%1, without timestamps.", server.subject);
    return {server.id,     server.source, server.status().state,
            server.from(), server.to(),   health::rules::followedBy(heading, status)};
}

// Epochs give the order without any clock, unless they have started again because the data was reset.
std::vector<Leader> leadersOf(const std::vector<Server>& servers) {
    std::vector<Leader> leaders;
    std::map<std::pair<Sid, std::int64_t>, std::size_t> places;
    bool epochsIncrease = true;
    for (const Server& server : servers) {
        epochsIncrease = epochsIncrease && std::ranges::is_sorted(server.leaders, {}, &Leader::epoch);
        for (const Leader& leader : server.leaders) {
            const auto [place, isNew] = places.try_emplace({leader.server, leader.epoch}, leaders.size());
            if (isNew) leaders.push_back(leader);
            if (!leaders[place->second].since) leaders[place->second].since = leader.since;
        }
    }

    // If lines are missing from a follower's log, it can pair a leader with the epoch of the next one.
    std::set<std::int64_t> provenEpochs;
    for (const Leader& leader : leaders)
        if (leader.since) provenEpochs.insert(leader.epoch);
    std::erase_if(leaders,
                  [&](const Leader& each) { return !each.since && provenEpochs.contains(each.epoch); });

    if (epochsIncrease)
        std::ranges::stable_sort(leaders, {}, &Leader::epoch);
    else if (std::ranges::all_of(leaders, [](const Leader& each) { return each.since.has_value(); }))
        std::ranges::stable_sort(leaders, {}, &Leader::since);
    return leaders;
}

std::vector<Outage> outagesOf(const std::vector<Server>& servers) {
    constexpr LogTime kShortestOutage =
        std::chrono::milliseconds(100); // Clients do not notice a shorter one.
    std::vector<Outage> outages;
    for (const Server& server : servers) {
        for (Outage outage : server.outages) {
            if (outage.from == outage.to || server.status().state == trace::ServerState::Standalone) continue;
            if (outage.end == Outage::End::Recovery &&
                outage.to.value() - outage.from.value() < kShortestOutage)
                continue;

            const Sentence length = durationText(outage.to.value() - outage.from.value());
            if (outage.end == Outage::End::Recovery)
                outage.text = Core::tr("%1: %2 (%3)", server.subject,
                                       periodText(outage.from.value(), outage.to.value()), length);
            else if (outage.end == Outage::End::Gap)
                outage.text = Core::tr("%1: from %2 to a gap in its log (at least %3)", server.subject,
                                       timeText(outage.from.value()), length);
            else
                outage.text = Core::tr("%1: from %2 to the end of its log (at least %3)", server.subject,
                                       timeText(outage.from.value()), length);
            outages.push_back(std::move(outage));
        }
    }

    std::ranges::stable_sort(outages, {}, &Outage::from);
    return outages;
}

} // namespace

Result<Explanation> explainLogs(const std::vector<Input>& inputs, const inspect::OnProgress& progress) {
    Explanation result;
    auto streams = readInputs(inputs, progress, result);
    if (!streams) return streams.error();

    std::vector<Server> clients = clientsIn(*streams);
    for (Server& client : clients)
        followStates(client, {});

    std::vector<Server> servers = groupByServer(*streams, result);
    alignClocks(servers, result.notes);
    for (Server& server : servers)
        followStates(server, servers);

    diagnose(servers, clients, result);
    if (servers.empty() && result.findings.empty()) return noServerLog({clients.front().source}, true);

    result.leaders = leadersOf(servers);
    for (const Server& server : servers)
        result.servers.push_back(summaryOf(server, result.leaders));
    assess(servers, result);
    result.outages = outagesOf(servers);
    result.states = stateHistory(servers);
    result.elections = loggedElections(servers);
    return result;
}

std::string timeText(LogTime time) {
    return utcText({time.count()}, hasDate(time) ? "%Y-%m-%d %H:%M:%S" : "%H:%M:%S");
}

Sentence leaderText(const Leader& leader) {
    return leader.since ? Core::tr("Epoch %1: server %2, from %3", leader.epoch, leader.server,
                                   timeText(*leader.since))
                        : Core::tr("Epoch %1: server %2", leader.epoch, leader.server);
}

} // namespace zk::explain
