// A WritePermit lets one reviewed operation write on a locked connection. The connection stays locked: only
// the requests that are sent through the permit pass the client's lock.
//
// A permit ends with end(), when the connection is lost or replaced, and when the user unlocks the
// connection. Its requests are then treated like any others. Copies share their state. Use it on the GUI
// thread, except for clientFor().
#pragma once

#include "ui/bridge/session.h"

#include <memory>

namespace viv {

class WritePermit {
  public:
    // Creates a permit that permits nothing.
    WritePermit() = default;
    // Call this only when the user has chosen "Unlock and apply". If the connection is not locked, the result
    // permits nothing.
    static WritePermit grant(Session& session);

    // Returns true if the permit was granted for a locked connection, even if it has ended since.
    bool wasGranted() const { return state_ != nullptr; }
    // Returns true if the permit was granted, and has not ended.
    bool isValid() const;
    // Ends the permit. Requests that the client has already accepted may still be applied.
    void end() const;

    // These are like the functions of Session, but a valid permit overrides the lock. `session` must be the
    // one for which the permit was granted.
    std::optional<Obstacle> whyNotWrite(const Session& session) const;
    WriteHandle write(Session& session, Session::Work work) const;
    // Returns a client that sends requests to `client` with this permit. It exists as long as any copy of the
    // permit. Call this on the dialer's thread, with the session's client.
    zk::client::Client& clientFor(zk::client::Client& client) const;

  private:
    struct State;
    std::shared_ptr<State> state_;
};

// Returns true if only its lock prevents the session from writing.
bool needsPermit(const Session& session);

} // namespace viv
