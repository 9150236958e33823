// Outage: writes one after the other, whatever happens to the servers, and the longest time between two that
// succeeded; with servers of its own also where that time went.
#pragma once

#include "client/client.h"
#include "ensemble/restrictable_dialer.h"

#include <optional>
#include <string>
#include <vector>

namespace zk::viv {

struct Outage {
    Duration longest{0};
    std::uint64_t writes = 0; // that succeeded
    std::uint64_t failed = 0; // nobody knows, or refused
};

// Keeps a znode of its own at `path` while it runs. Errors: no server takes the first write within ten
// seconds.
Result<Outage> measureOutage(const client::ConnectString& connect, const std::optional<SaslOptions>& sasl,
                             const std::string& path, Duration time, const ensemble::AddressFilter& mayDial);

// What had happened so long after the leader's death.
struct OutageStep {
    std::string name, what; // for programs, and for people
    Duration after{0};
};
struct DissectedOutage {
    Outage outage;
    std::vector<OutageStep> steps; // in the order in which they happen
};
// Starts three servers, each a process of its own with its data in a directory that goes with them, kills
// their leader, and writes for that time.
Result<DissectedOutage> dissectOutage(const std::string& path, Duration time);

} // namespace zk::viv
