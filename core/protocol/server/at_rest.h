// Operations on the data of a stopped server: inspect it, wipe it, or put it ahead of the other servers. The
// store's lock ensures exclusive access. The calls may block, so make them on the server's disk thread.
#pragma once

#include "base/time.h"
#include "config/config.h"
#include "storage/store.h"
#include "trace/trace.h"

#include <optional>

namespace zk::server {

enum class AtRest {
    Inspect, // Reads the data without changing any transaction.
    Wipe,    // Deletes everything except the server ID.
    Advance, // Appends one transaction, as if a leader had logged it and crashed before sending it.
};

// The epoch and zxid that the server will vote with.
struct AtRestResult {
    std::int64_t epoch = 0;
    Zxid zxid;
    Sentence told;                         // Describes the change. Empty if nothing was changed.
    std::optional<trace::Logged> logged{}; // The transaction that Advance appended.
};

// Returns the store's errors, including Locked. Advance creates or updates the znode /only-on-N. The caller
// must ensure that no other server uses the same zxid (see ensemble/group.cpp).
Result<AtRestResult> workAtRest(storage::Disk& disk, storage::StoreOptions options,
                                const config::ServerConfig& config, AtRest what, WallTime wall);

} // namespace zk::server
