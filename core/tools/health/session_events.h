// SessionEvents turns ended sessions into events. A session is known to have ended only after its timeout, so
// an event has the time at which its sessions were last seen. Sessions that were last seen within two polls
// of each other share an event. It performs no I/O. Use it on one thread.
#pragma once

#include "health/report.h"

#include <set>

namespace zk::health {

class SessionEvents {
  public:
    // `interval` is the time between polls.
    explicit SessionEvents(Duration interval) : interval_(interval) {}

    // Records a session that was found at `now` to have ended.
    void add(const SessionInfo& session, Instant now);
    // Returns the events that have gained no session for two polls. If sessions keep ending, their event is
    // returned after twelve polls.
    std::vector<Event> take(Instant now);

  private:
    struct Group {
        WallTime first, last; // The earliest and the latest SessionInfo::lastSeen.
        Instant createdAt, extendedAt;
        std::size_t count = 0;
        std::set<std::string> hosts = {};

        Event event() const;
    };

    // Returns two intervals, with a margin for late polls.
    Duration longestGap() const { return interval_ * 5 / 2; }

    Duration interval_;
    std::vector<Group> groups_;
};

} // namespace zk::health
