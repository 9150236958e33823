#include "explain/explain.h"

#include "base/time_format.h"
#include "explain/inputs.h"
#include "explain/servers.h"
#include "health/rules_wording.h"

#include <algorithm>

namespace zk::explain {

using health::rules::followedBy;

namespace {

Sentence periodText(LogTime from, LogTime to) {
    if (timeText(from) == timeText(to)) return toSentence(timeText(from));

    const bool isOneDay =
        std::chrono::floor<std::chrono::days>(from) == std::chrono::floor<std::chrono::days>(to);
    return Core::tr("%1 to %2", timeText(from), isOneDay ? utcText({to.count()}, "%H:%M:%S") : timeText(to));
}

ServerSummary summaryOf(const Server& server, const std::vector<Server>& all) {
    const Status& status = server.status();
    Sentence text = server.from()
                        ? Core::tr("%1, %2.", server.subject, periodText(*server.from(), server.to().value()))
                        : Core::tr("%1, without timestamps.", server.subject);
    if (status.state)
        text = followedBy(text, Core::tr("Its last logged state is %1.", trace::name(*status.state)));
    if (status.hasJoined == false && !status.isDown())
        text = followedBy(text, Core::tr("It was not serving when its log ended."));

    const std::set<LogTime> lostAt = timesOfLosing(server, all);
    const auto loss = lostAt.lower_bound(server.to().value_or(LogTime::max()));
    if (loss != lostAt.end())
        text = followedBy(text, Core::tr("Another server lost it at %1.", timeText(*loss)));

    return {server.id,     server.source, status.state, status.hasJoined == true, loss != lostAt.end(),
            server.from(), server.to(),   text};
}

Sentence summaryOf(const std::vector<Server>& servers, const std::vector<Server>& clients,
                   const std::vector<Finding>& findings) {
    std::optional<LogTime> end;
    for (const auto* const writers : {&servers, &clients})
        for (const Server& writer : *writers)
            end = std::max(end, writer.to());

    if (std::ranges::count(findings, kUnknownError, &Finding::id) < std::ssize(findings))
        return end ? Core::tr("These logs end at %1.", timeText(*end))
                   : Core::tr("These logs have no timestamps.");
    return end ? Core::tr("No known error in these logs, which end at %1.", timeText(*end))
               : Core::tr("No known error in these logs, which have no timestamps.");
}

// Returns the servers that the logs mention as members, but whose own logs are missing.
std::set<Sid> missingServers(const std::vector<Server>& servers) {
    std::set<Sid> missing;
    for (const Server& server : servers) {
        for (const Entry& entry : server.entries) {
            // A connection that never identified itself is closed as that of learner 0.
            const bool namesMember = entry.kind != Kind::UnknownPeer && entry.kind != Kind::LearnerClosed;
            if (entry.peer >= 0 && namesMember) missing.insert(entry.peer.value());
            if (entry.kind == Kind::VoteReceived && entry.vote.leader >= 0) missing.insert(entry.vote.leader);
        }
    }

    for (const Server& server : servers)
        if (server.id) missing.erase(*server.id);
    return missing;
}

// Once a cause has been found, the user does not need more logs.
void addMissingLogs(const std::vector<Server>& servers, Explanation& result) {
    Sentence remedy =
        result.hasProblem() ? Sentence() : Core::tr("Add the logs of all servers, from their last start.");
    const auto add = [&](const char* id, Sentence reason) {
        result.omissions.push_back({id, std::move(reason), std::exchange(remedy, {})});
    };

    if (const std::set<Sid> missing = missingServers(servers); !missing.empty())
        add("missing-log", Core::tr("No log was identified for these servers: %1.", idListText(missing)));
    else if (servers.empty())
        add("missing-log", Core::tr("No log of a server was found."));

    const auto isFiltered = [](const Server& each) { return each.omitsStates && !each.status().isDown(); };
    if (std::ranges::any_of(servers, isFiltered))
        add("no-states", Core::tr("Not every log has states or votes, which are logged at the level INFO."));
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
    std::vector<Outage> outages;
    for (const Server& server : servers)
        if (server.status().state != trace::ServerState::Standalone)
            std::ranges::copy(server.outages, std::back_inserter(outages));

    std::erase_if(outages, [](const Outage& each) { return each.from == each.to; });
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
    for (const Server& server : servers)
        result.servers.push_back(summaryOf(server, servers));
    result.summary = summaryOf(servers, clients, result.findings);
    addMissingLogs(servers, result);
    result.events = loggedEvents(servers);
    result.leaders = leadersOf(servers);
    result.outages = outagesOf(servers);
    result.states = stateHistory(servers);
    result.elections = loggedElections(servers);
    return result;
}

Sentence omissionsText(const std::vector<Omission>& omissions) {
    Sentence text;
    for (const Omission& omission : omissions)
        text = followedBy(text, followedBy(omission.reason, omission.remedy));
    return text;
}

Sentence eventText(const Event& event) {
    return event.time ? Core::tr("%1  %2", timeText(*event.time), event.text) : event.text;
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
