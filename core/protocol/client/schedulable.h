// Schedulable marks a Client whose bulk operations share one scheduler (scheduling/scheduler.h), and whose
// requests may be combined into multi and multiRead requests. A wrapper that must see each write separately
// does not derive from it. Use it on the client's thread only.
#pragma once

#include "jute/client_records.h"

#include <memory>
#include <optional>
#include <set>

namespace zk::client {

struct Schedulable {
    // The scheduler exists only while it has requests in flight. Its type belongs to a higher module.
    std::weak_ptr<void> scheduler;
    // The remaining members keep what earlier schedulers of the session have learned.
    std::optional<std::size_t> voters; // The size of the ensemble, which is 0 for a standalone server.
    std::set<jute::OpCode> tried;      // The newer requests that a server has accepted or rejected.
};

} // namespace zk::client
