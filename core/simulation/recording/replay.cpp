#include "recording/replay.h"

namespace zk::recording {

ensemble::ElectionScene sceneOfStep(ensemble::ElectionScene scene, const ReplayStep& step) {
    if (!step.isVoting()) return scene;

    for (auto& [sid, server] : scene.servers) {
        const auto part = step.servers.find(sid);
        const auto vote = step.votes.find(sid);
        if (part == step.servers.end() && vote == step.votes.end()) continue;
        server.state = trace::ServerState::Looking;
        server.phase = ensemble::Phase::Election;
        server.vote = vote != step.votes.end() ? vote->second : part->second.vote;
        server.before = part != step.servers.end() ? part->second.before : std::nullopt;
        server.joined = false;
    }
    return scene;
}

} // namespace zk::recording
