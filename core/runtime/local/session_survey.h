// SessionSurvey combines the session lists of a lab's servers, which can disagree: a follower may lag behind,
// a former leader may not know that it was replaced, and a server may not have noticed that a client left.
#pragma once

#include "ensemble/server_faults.h"

namespace zk::local {

class SessionSurvey {
  public:
    explicit SessionSurvey(std::map<Sid, ensemble::ServerSessions> servers);

    // Returns the sessions in the order of their IDs. Fails if no server is serving.
    Result<std::vector<ensemble::LabSession>> sessions() const;
    // Returns the session. Fails if no server is serving, or if the session does not exist.
    Result<ensemble::LabSession> find(SessionId session) const;
    // Returns true if the leader does not have the session. Without a leader, it returns false.
    bool hasEnded(SessionId session) const;
    // Returns true if a server that responds to clients still has the session.
    bool isVisible(SessionId session) const;
    // Returns true if there is a leader or a standalone server, and it is not paused.
    bool hasActiveLeader() const;
    bool isPaused(Sid sid) const;

  private:
    // Returns the serving server that is most up to date, or null if there is none.
    const ensemble::ServerSessions* reference() const;

    std::map<Sid, ensemble::ServerSessions> servers_; // This map has only the servers that are serving.
};

} // namespace zk::local
