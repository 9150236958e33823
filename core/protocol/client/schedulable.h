// Schedulable marks a Client whose bulk operations share one scheduler (acts/scheduler.h), and whose requests
// may be combined into multi and multiRead requests. A wrapper that must see each write separately does not
// derive from it. Use it on the client's thread only.
#pragma once

#include <memory>

namespace zk::client {

struct Schedulable {
    // The scheduler exists only while it has requests in flight. Its type belongs to a higher module.
    std::weak_ptr<void> scheduler;
};

} // namespace zk::client
