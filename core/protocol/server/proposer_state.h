// ProposerState is the state that only a leader or a standalone server has. It decides when sessions expire,
// turns requests into transactions, and selects the containers to delete.
#pragma once

#include "server/prepare.h"
#include "server/reaper.h"

namespace zk::server {

struct ProposerState {
    // Starts with the tree's sessions, each with a full timeout. A session that no longer exists but still
    // owns ephemeral znodes expires at once. The tree and the configuration must outlive this object.
    ProposerState(const tree::DataTree& tree, const config::ServerConfig& config, Instant now)
        : sessions(config.tickTime, config.standalone(), config.localSessions ? config.self : std::nullopt),
          preparer(tree, sessions, config), reaper(config, now) {
        for (const auto& [session, timeoutMs] : tree.sessions())
            sessions.takeOver(session, timeoutMs, now);
        for (const auto& [owner, paths] : tree.ephemeralsBySession())
            if (!tree.sessions().contains(owner)) sessions.takeOver(owner, 0, now);
    }
    ProposerState(const ProposerState&) = delete;
    ProposerState& operator=(const ProposerState&) = delete;

    Sessions sessions;
    Preparer preparer;
    Reaper reaper;
};

} // namespace zk::server
