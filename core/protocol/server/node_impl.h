// Node::Impl connects the four parts of a server.
//
//     Clients --Requests--> Role --> TxnHistory, Snapshots
//        ^___________________|
//
// Clients passes writes to the Role. The Role has them logged and committed, applies them to TxnHistory's
// tree and notifies Clients. All parts share Common. Node::Impl itself handles status queries and admin
// commands.
#pragma once

#include "server/role.h"

namespace zk::server {

struct Node::Impl {
    Impl(config::ServerConfig config, Recovered recovered, std::uint64_t seed, trace::Sink& sink);

    void start(Instant now, WallTime wall);
    void tick(Instant now, WallTime wall);
    Ready take();
    bool handsBatch();
    bool holdsForFlush();
    Instant wakeAt() const;

    // --- node_status.cpp ---
    admin::NodeStatus status(admin::Parts parts) const;
    void describeCounters(admin::NodeStatus& status) const;
    void describeConfiguration(admin::NodeStatus& status) const;

    // --- node_admin.cpp ---
    std::optional<std::string> word(std::string_view bytes);
    Commanded command(const admin::CommandRequest& request);
    std::optional<admin::CommandResponse> refusal(const admin::CommandRow& row,
                                                  const admin::CommandRequest& request);
    void carryOut(admin::Effect effect, std::int64_t traceMask);

    Common common;
    TxnHistory history;
    Snapshots snapshots;
    Role role;
    Clients clients;

    WallTime startedWall{};
    std::int64_t traceMask = kUsualTraceMask;
    Instant snapshotsAllowedFrom{}; // The AdminServer refuses its snapshot command until this time.
    std::function<void(admin::NodeStatus&, admin::Parts)> completeStatus;
    std::function<void()> resetDriver;
};

} // namespace zk::server
