#include "ui/classroom/models/polled_servers.h"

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
    // A monitor that knows the members and does not survey the tree opens no session.
    options_.connection = connection;
    options_.interval = std::chrono::seconds(1);
    options_.survey = false;
    options_.statusOnly = true;
    options_.membership = zk::health::Membership();
    for (const zk::client::Address& address : connection.connect.servers) {
        options_.membership->members.emplace_back().address = address;
        ServerView& server = servers_.emplace_back();
        server.sid = std::ssize(servers_);
        server.inferred = true;
    }
    recording_.begin(servers_, LiveEnsemble::now());
    setPolling(true);
}

void PolledServers::setPolling(bool polling) {
    if (polling && !monitor_)
        monitor_ = monitors_.start(options_, guarded(this, [this](const auto& report) { take(*report); }));
    if (polling) return;
    monitor_.reset();
    for (const ServerView& server : servers_)
        if (unpolled_.insert(server.sid).second)
            recording_.take({{LiveEnsemble::now(), {}, server.sid, zk::trace::Log{}}});
}

void PolledServers::markGaps(const Recording& recording, zk::health::ZxidRecorder& recorder) {
    const auto& events = recording.events();
    for (auto event = events.begin(); event != events.end(); ++event) {
        const auto* const log = event->as<zk::trace::Log>();
        if (log == nullptr || !log->text.empty()) continue;
        const auto next =
            std::ranges::find(event + 1, events.end(), event->server, &zk::trace::Event::server);
        recorder.addGap(event->server, event->at, next == events.end() ? zk::kNever : next->at);
    }
}

void PolledServers::take(const zk::health::Report& report) {
    if (!monitor_) return; // The report was queued before the pause.
    std::vector<zk::trace::Event> events;
    const auto add = [&, at = LiveEnsemble::now()](const ServerView& server, zk::trace::What what) {
        events.push_back({at, report.time, server.sid, std::move(what)});
    };
    bool statesChanged = false;
    for (ServerView& server : servers_) {
        const zk::client::Address& address = options_.connection.connect.servers[std::size_t(server.sid - 1)];
        const auto member = std::ranges::find(report.members, address, &zk::health::Member::address);
        if (member == report.members.end() || member->polled.ms == 0) continue;
        const ServerView before = server;
        const bool resumed = unpolled_.erase(server.sid) > 0;
        server.state = polledStateOf(*member);
        server.serving = zk::health::isServing(member->state);
        server.observer = member->observer;
        if (server.serving) server.zxid = member->zxid.value_or(server.zxid);
        server.epoch = server.zxid.epoch();
        if (server.state != before.state) {
            statesChanged = true;
            add(server, zk::trace::StateChanged{server.state, server.zxid, server.epoch, member->problem});
        } else if (server.zxid != before.zxid || resumed) {
            add(server, zk::trace::Committed{server.zxid});
        }
    }
    // srvr does not name the leader, so every serving server is assumed to follow the one that is leading.
    const auto leader = std::ranges::find(servers_, ServerState::Leading, &ServerView::state);
    for (const ServerView& server : servers_) {
        if (!statesChanged || leader == servers_.end() || !server.serving || unpolled_.contains(server.sid))
            continue;
        add(server, zk::trace::ElectionDecided{server.state, {leader->sid, leader->zxid, 0, leader->epoch}});
        add(server, zk::trace::Serving{leader->epoch});
    }
    recording_.setServers(servers_, recording_.start());
    recording_.take(events);
}

} // namespace viv
