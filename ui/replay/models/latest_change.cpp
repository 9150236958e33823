#include "ui/replay/models/latest_change.h"

#include "ensemble/partition.h"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <utility>
#include <vector>

namespace viv {

using zk::trace::ServerState;

namespace {

constexpr Duration kSameChange = std::chrono::seconds(1);

// Returns nothing if only the role of a running server has changed.
std::optional<LatestChange::Kind> kindOfChange(ServerState before, ServerState after, bool isPolled) {
    using enum LatestChange::Kind;
    const bool ran = zk::ensemble::isRunning(before), runs = zk::ensemble::isRunning(after);
    if (ran != runs && isPolled) return runs ? Responded : FellSilent;
    if (ran && !runs) return after == ServerState::Crashed ? Crashed : Stopped;
    if (runs && !ran) return Started;
    if ((before == ServerState::Paused) == (after == ServerState::Paused)) return {};
    return after == ServerState::Paused ? Paused : Resumed;
}

// Returns a change for each fault or repair of a server that is in the scene.
std::vector<LatestChange> changesOfServers(const Recording& recording, const ElectionScene& scene,
                                           Instant moment) {
    std::vector<LatestChange> all;
    for (const auto& [key, indexes] : recording.changes()) {
        if (!scene.servers.contains(key)) continue;

        const bool isPolled = scene.servers.at(key).inferred;
        const auto first = recording.firstScene().servers.find(key);
        ServerState state =
            first != recording.firstScene().servers.end() ? first->second.state : ServerState::Stopped;
        for (const std::size_t index : indexes) {
            const zk::trace::Event& event = recording.events()[index];
            if (event.at > moment) break;

            const ServerState next = event.as<zk::trace::StateChanged>()->state;
            const auto kind = kindOfChange(std::exchange(state, next), next, isPolled);
            // The first poll of a server finds a state, but not the time at which it began.
            const bool isUndated =
                isPolled && (index == indexes.front() || followsPollingPause(recording, event));
            if (kind && !isUndated)
                all.push_back({*kind, event.at, {key}});
            else if (kind)
                std::erase_if(all,
                              [own = key](const LatestChange& each) { return each.servers.contains(own); });
        }
    }
    return all;
}

// Returns the servers outside the side that has a quorum. The result is empty if there is no such side.
std::set<ServerKey> serversCutOff(const std::vector<zk::ensemble::ServerView>& servers,
                                  const zk::ensemble::Links& cuts) {
    std::set<ServerKey> outside;
    bool hasQuorum = false;
    for (const std::set<Sid>& side : zk::ensemble::findPartition(servers, cuts).sides) {
        if (zk::ensemble::canFormQuorum(side, servers))
            hasQuorum = true;
        else
            outside.insert(side.begin(), side.end());
    }
    return hasQuorum ? outside : std::set<ServerKey>();
}

// Links that were already cut when the recording started are not a change.
std::optional<LatestChange> latestChangeOfLinks(const Recording& recording, const ElectionScene& scene,
                                                Instant moment) {
    const auto& links = recording.links();
    const auto last =
        std::make_reverse_iterator(std::ranges::upper_bound(links, moment, {}, &Recording::Link::at));
    if (last == links.rend() || last->at <= recording.start()) return {};

    // `fewer` and `more` are the cut links without and with those of the change.
    zk::ensemble::Links fewer = cutsOf(scene), more = fewer;
    for (auto link = last; link != links.rend() && link->cut == last->cut; ++link) {
        if (link != last && std::prev(link)->at - link->at >= kSameChange) break;
        fewer.erase({link->from, link->to});
        more.insert({link->from, link->to});
    }

    LatestChange change{last->cut ? LatestChange::Kind::Cut : LatestChange::Kind::Restored, last->at};
    const std::vector<zk::ensemble::ServerView> servers = scene.views();
    std::ranges::set_difference(serversCutOff(servers, more), serversCutOff(servers, fewer),
                                std::inserter(change.servers, change.servers.end()));
    return change;
}

} // namespace

std::optional<LatestChange> latestChangeOf(const Recording& recording, Instant moment) {
    const ElectionScene& scene = recording.sceneAt(moment);
    std::vector<LatestChange> changes = changesOfServers(recording, scene, moment);
    if (auto ofLinks = latestChangeOfLinks(recording, scene, moment)) changes.push_back(std::move(*ofLinks));
    if (changes.empty()) return {};

    std::ranges::stable_sort(changes, {}, &LatestChange::at);
    LatestChange latest = changes.back();
    for (auto each = changes.rbegin() + 1; each != changes.rend() && each->kind == latest.kind; ++each) {
        if (std::prev(each)->at - each->at >= kSameChange) break;
        latest.servers.merge(each->servers);
    }
    return latest;
}

bool followsPollingPause(const Recording& recording, const zk::trace::Event& event) {
    const auto& events = recording.events();
    const auto before = std::ranges::find(events.rend() - (&event - events.data()), events.rend(),
                                          event.server, &zk::trace::Event::server);
    return before != events.rend() && before->is<zk::trace::Log>();
}

} // namespace viv
