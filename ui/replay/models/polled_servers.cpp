#include "ui/replay/models/polled_servers.h"

#include "ui/bridge/guarded.h"
#include "ui/bridge/live_ensemble.h"
#include "ui/monitoring/models/health_summary.h"

#include <algorithm>

namespace viv {

using zk::ensemble::ServerView;
using zk::trace::ServerState;

static ServerState polledStateOf(const zk::health::Member& member) {
    if (!member.reachable) return ServerState::Stopped;
    // A server with a known version allows srvr. Its state is unknown only if it reports that it serves no
    // clients, which a leader with leaderServes=no also does.
    if (member.state == zk::health::State::Unknown && !member.version.empty()) return ServerState::Looking;
    return memberShape(member.state);
}

PolledServers::PolledServers(zk::health::MonitorService& monitors, const zk::client::Options& connection,
                             Recording& recording)
    : monitors_(monitors), recording_(recording) {
    options_.connection = connection;
    options_.interval = std::chrono::seconds(1);
    options_.survey = false;
    options_.statusOnly = true;

    std::vector<zk::health::Member> members;
    for (const zk::client::Address& address : connection.connect.servers)
        members.emplace_back().address = address;
    recording_.begin(servers_, LiveEnsemble::now());
    followMembers(members, 0);
    setPolling(true);
}

static zk::client::Address polledAddressOf(const ServerView& server) {
    return {server.host, server.clientPort};
}

// Lists the members in `servers_`.
void PolledServers::followMembers(const std::vector<zk::health::Member>& members, std::size_t voters) {
    // If a server responds without revealing its ID, all servers are named alike, by their addresses.
    bool namesByAddress = false;
    for (const zk::health::Member& member : members) {
        const std::string address = zk::client::toString(member.address);
        if (member.id) ids_[address] = *member.id;
        namesByAddress = namesByAddress || (member.reachable && !ids_.contains(address));
    }

    std::map<Sid, const zk::health::Member*> numbered;
    std::vector<const zk::health::Member*> others;
    for (const zk::health::Member& member : members) {
        const std::string address = zk::client::toString(member.address);
        if (namesByAddress || !ids_.contains(address) || !numbered.emplace(ids_.at(address), &member).second)
            others.push_back(&member);
    }

    const auto polledVoters = std::size_t(std::ranges::count(members, false, &zk::health::Member::observer));
    recording_.setCoverage({.missing = voters - std::min(voters, polledVoters)});

    // A connect string usually lists the servers in the order of their IDs.
    std::ranges::stable_sort(others, {}, [this](const zk::health::Member* member) {
        return std::ranges::find(options_.connection.connect.servers, member->address);
    });
    std::map<Sid, zk::client::Address> unidentified;
    Sid number = 1;
    for (const zk::health::Member* const member : others) {
        while (!numbered.emplace(number, member).second)
            ++number;
        unidentified[number] = member->address;
    }
    recording_.setUnidentified(unidentified);

    std::vector<ServerView> servers;
    for (const auto& [sid, member] : numbered) {
        ServerView& server = servers.emplace_back();
        server.sid = sid;
        server.inferred = true;
        server.zxid = zk::ensemble::kUnknownZxid;
        server.host = member->address.host;
        server.clientPort = member->address.port;
    }
    const auto identity = [](const ServerView& server) {
        return std::pair(server.sid, polledAddressOf(server));
    };
    if (!std::ranges::equal(servers, servers_, {}, identity, identity)) replaceServers(std::move(servers));
}

// Records the same history again for these servers. A server whose address was polled before keeps its
// events, even if its number has changed because an ID has become known.
void PolledServers::replaceServers(std::vector<ServerView> servers) {
    zk::recording::Recorded before = recording_.toRecorded(recording_.end());
    recording_.begin(servers, before.start);

    std::map<Sid, Sid> numbers;
    for (ServerView& server : servers) {
        const auto known = std::ranges::find(servers_, polledAddressOf(server), polledAddressOf);
        if (known == servers_.end()) continue;
        numbers[known->sid] = server.sid;
        server = *known;
        server.sid = numbers[known->sid];
    }
    servers_ = std::move(servers);

    std::set<Sid> unpolled;
    for (const Sid sid : unpolled_)
        if (numbers.contains(sid)) unpolled.insert(numbers.at(sid));
    unpolled_ = std::move(unpolled);

    std::erase_if(before.events, [&](const auto& event) { return !numbers.contains(event.server); });
    for (zk::trace::Event& event : before.events)
        event.server = numbers.at(event.server);
    recording_.recordEvents(before.events);
    recording_.extendTo(before.end);
    for (const Recording::Note& note : before.notes)
        recording_.note(note.at, note.text);
}

void PolledServers::setPolling(bool polling) {
    if (polling && !monitor_)
        monitor_ =
            monitors_.start(options_, guarded(this, [this](const auto& report) { receiveReport(*report); }));
    if (polling) return;
    monitor_.reset();
    for (const ServerView& server : servers_)
        if (unpolled_.insert(server.sid).second)
            recording_.recordEvents({{LiveEnsemble::now(), {}, server.sid, zk::trace::Log{}}});
}

void PolledServers::receiveReport(const zk::health::Report& report) {
    if (!monitor_) return; // The report was queued before the pause.
    if (!report.members.empty()) followMembers(report.members, report.quorum.voters);

    std::vector<zk::trace::Event> events;
    const auto add = [&, at = LiveEnsemble::now()](const ServerView& server, zk::trace::What what) {
        events.push_back({at, report.time, server.sid, std::move(what)});
    };
    for (ServerView& server : servers_) {
        const auto member =
            std::ranges::find(report.members, polledAddressOf(server), &zk::health::Member::address);
        if (member == report.members.end() || member->polled.ms == 0) continue;
        const ServerView before = server;
        const bool resumed = unpolled_.erase(server.sid) > 0;
        server.state = polledStateOf(*member);
        server.serving = zk::health::isServing(member->state);
        server.observer = member->observer;

        const std::optional<zk::Zxid> zxid = server.serving ? member->zxid : std::nullopt;
        server.zxid = zxid.value_or(zk::ensemble::kUnknownZxid);
        if (zxid) server.epoch = zxid->epoch();

        const bool isNews = server.zxid != before.zxid || resumed;
        if (server.state != before.state || server.epoch != before.epoch || (isNews && !zxid)) {
            add(server, zk::trace::StateChanged{server.state, server.zxid, server.epoch, member->problem});
            if (server.serving) add(server, zk::trace::Serving{server.epoch});
        } else if (isNews) {
            add(server, zk::trace::Committed{server.zxid});
        }
    }

    // Nothing is known before the first response, so that time must not look like an outage.
    if (recording_.events().empty() && recording_.notes().empty() && !events.empty())
        recording_.begin(recording_.firstScene().views(), events.front().at);

    recording_.setServers(servers_, recording_.start());
    recording_.recordEvents(events);
    recording_.extendTo(LiveEnsemble::now());
}

} // namespace viv
