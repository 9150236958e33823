#include "recording/replay.h"

#include <algorithm>

namespace zk::recording {

bool ReplayStep::involves(ensemble::ServerKey key) const {
    return std::ranges::any_of(servers, [key](const auto& each) { return key == each.first; });
}

// Reverts a server's copy of a write to the stage that a step has reached.
static void showProgress(ensemble::SceneServer& server, Sid sid, const ReplayStep::Progress& progress) {
    std::vector<ensemble::LogEntry>& entries = server.log.entries;
    const auto entry = std::ranges::find(entries, progress.zxid.value(), &ensemble::LogEntry::zxid);
    if (entry == entries.end()) return;

    entry->committed = progress.committed.contains(sid);
    if (entry->committed || progress.logged.contains(sid) || entry == entries.begin()) return;
    entries.erase(entry, entries.end());
    server.zxid = entries.back().zxid;
}

ensemble::ElectionScene sceneOfStep(ensemble::ElectionScene scene, const ReplayStep& step) {
    if (step.progress.zxid)
        for (auto& [key, server] : scene.servers)
            if (const auto sid = scene.idOf(key)) showProgress(server, *sid, step.progress);
    if (!step.isVoting()) return scene;

    for (auto& [key, server] : scene.servers) {
        const auto sid = scene.idOf(key);
        if (!sid) continue;

        const auto part = step.servers.find(*sid);
        const auto vote = step.votes.find(*sid);
        if (part == step.servers.end() && vote == step.votes.end()) continue;
        server.state = trace::ServerState::Looking;
        server.phase = ensemble::Phase::Election;
        server.vote = vote != step.votes.end() ? vote->second : part->second.vote;
        server.before = part != step.servers.end() ? part->second.before : std::nullopt;
        server.joined = false;
    }
    return scene;
}

ensemble::ElectionScene withChangesSince(ensemble::ElectionScene scene,
                                         const ensemble::ElectionScene& earlier) {
    for (auto& [key, server] : scene.servers) {
        const auto found = earlier.servers.find(key);
        if (server.polls || !server.vote || !server.before || found == earlier.servers.end()) continue;

        const ensemble::SceneServer& then = found->second;
        if (server.state != trace::ServerState::Looking) {
            if (then.vote == server.vote) server.before.reset();
            continue;
        }
        const auto sid = scene.idOf(key);
        if (!sid || !server.zxid || server.before->round != server.vote->round) continue;

        trace::Vote shown{*sid, *server.zxid, server.vote->round, server.epoch};
        if (then.state == trace::ServerState::Looking && then.vote && then.vote->round == shown.round)
            shown = *then.vote;
        if (shown.leader != server.vote->leader) server.before = shown;
    }
    return scene;
}

} // namespace zk::recording
