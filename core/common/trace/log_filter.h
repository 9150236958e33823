// Selects the events that a server's text log shows.
#pragma once

#include "trace/trace.h"

#include <cstdint>

namespace zk::trace {

// Returns true if the event is a line of its server's log. Every server applies the start and the end of
// every session, but only the client's server logs them. The leader logs an expiry in a message of its own.
inline bool belongsInLog(const Event& event) {
    // The highest byte of a session ID is that of the server which created it.
    if (const auto* const opened = event.as<SessionOpened>())
        return static_cast<std::uint64_t>(opened->session) >> 56 == static_cast<std::uint8_t>(event.server);
    if (const auto* const closed = event.as<SessionClosed>()) return closed->byItsClient;
    return isOfLog(event);
}

} // namespace zk::trace
