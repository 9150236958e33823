// SessionBook joins the client connections that the members report into one list of sessions, and remembers
// each session's address after the session has ended. It performs no I/O. Use it on one thread.
#pragma once

#include "health/sample.h"

#include <memory>

namespace zk::health {

struct SessionInfo {
    SessionId id = 0;
    std::string host; // The client's IP address when it was last seen.
    std::uint16_t port = 0;
    client::Address server; // The member that the client was last connected to.
    std::int64_t timeoutMs = 0;
    std::int64_t queued = 0;
    std::optional<double> requestsPerSecond; // Empty until the connection has been seen twice.
    std::string lastOperation;
    WallTime firstSeen, lastSeen;
    // Connected: a member reports it. Unknown: its member does not respond, or the client may still
    // reconnect. Ended: no member has reported it for longer than its timeout.
    enum class Status { Connected, Unknown, Ended };
    Status status = Status::Connected;
    bool isMonitor = false; // True for the monitor's own session.
};
// An immutable list that may be shared between threads. It is sorted by session id.
using SessionList = std::shared_ptr<const std::vector<SessionInfo>>;

class SessionBook {
  public:
    // The number of ended sessions that are kept in memory. The oldest ones are dropped first.
    static constexpr std::size_t kEndedKept = 10'000;

    // Records a member's sample. Returns the sessions that are now known to have ended.
    std::vector<SessionInfo> take(const client::Address& member, const Sample& sample);
    void setMonitorSession(SessionId id);
    // Returns the current and the ended sessions. The result is never null.
    SessionList list();
};

} // namespace zk::health
