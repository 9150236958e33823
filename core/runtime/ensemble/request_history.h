// RequestHistory merges the request logs of a lab's servers, and numbers the lab's clients. It is updated
// only when somebody reads it, so a lab that nobody inspects pays only for its servers' logs. Use it on one
// thread, and let each update finish before the servers are queried for the next one.
#pragma once

#include "ensemble/server_faults.h"

#include <deque>

namespace zk::ensemble {

// The history remembers this many clients whose sessions have ended, and lists the latest of them.
inline constexpr std::size_t kRememberedEndedClients = 10'000, kListedEndedClients = 100;

class RequestHistory {
  public:
    // Returns the place from which the server's log must be read next.
    RequestCursor cursorOf(Sid sid) const;
    // Adds the responses of the servers. Those in `silent` have not responded. `hasEnded` returns true if a
    // session is known not to exist any more.
    void update(std::map<Sid, ServerSessions>& servers, const std::set<Sid>& silent,
                const std::function<bool(SessionId)>& hasEnded);
    // Records a gap for a server that has been removed together with its log.
    void removeServer(Sid sid, WallTime now);

    // See FaultInjector::markConsoleSession().
    void markConsoleSession(SessionId session);
    bool isConsoleSession(SessionId session) const;

    LabRequests read(RequestCursor after) const;

  private:
    LabClient& clientOf(SessionId session);
    void add(RequestRecord& record);
    void end(LabClient& client, LabClient::State state);
    void updateConnections(std::map<Sid, ServerSessions>& servers, const std::set<Sid>& silent);

    RequestLog log_;
    std::map<Sid, RequestCursor> cursors_;
    std::map<SessionId, LabClient> clients_;
    std::deque<SessionId> ended_;                  // The session that ended first is at the front.
    std::int32_t applications_ = 0, consoles_ = 0; // These count the numbers that have been assigned.
};

} // namespace zk::ensemble
