// Common is the state shared by Clients, TxnHistory, Snapshots and Role: the configuration, the current time,
// the queues to the disk and the driver, and the metrics. The driver is the event loop that performs the
// server's I/O, and a turn is one iteration of that loop (see node.h).
#pragma once

#include "base/rng.h"
#include "server/audit.h"
#include "server/measures.h"
#include "server/membership.h"
#include "server/store_queue.h"

namespace zk::server {

struct Common {
    Common(config::ServerConfig itsConfig, std::uint64_t seed, trace::Sink& sink)
        : config(std::move(itsConfig)), sid(config.self.value_or(1)), members(config), tracer(sid, sink),
          rng(seed) {
        if (config.audit.enabled) audit = std::make_unique<AuditTrail>(config.audit.user, wall, ready.audit);
    }

    void setTime(Instant newNow, WallTime newWall) {
        now = newNow;
        wall = newWall;
        measures.beginTurn(now, wall);
        tracer.setTime(now, wall);
    }

    const config::ServerConfig config;
    const Sid sid;
    Membership members; // Empty for a standalone server.
    trace::Tracer tracer;
    Rng rng;
    Instant now{}, startedAt{};
    WallTime wall{};
    StoreQueue store;
    Instant diskBusySince = kNever;    // The start of the disk batch in flight, if there is one.
    Ready ready;                       // The work for the driver after this turn.
    std::unique_ptr<AuditTrail> audit; // Null unless the audit log is enabled.
    Measures measures;
    admin::Counters counters;
    std::map<std::string, std::int64_t> quotaRefusals; // Rejected writes, counted per top-level znode.
};

} // namespace zk::server
