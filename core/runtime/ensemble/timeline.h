// Timeline controls the virtual time of a simulated ensemble. Time advances only on request, so a display can
// follow at any speed. Playing, stepping and looking back use the events that observers have received. The
// ensemble itself is rewound only to perform an action at an earlier moment.
//
// Every call may be made from any thread and returns immediately. `done` is called on the implementation's
// own thread, after the last event that the call produced.
#pragma once

#include "base/ids.h"
#include "base/time.h"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace zk::ensemble {

class Timeline {
  public:
    struct Znode {
        std::string path, value;
        SessionId owner = 0; // Set for ephemeral znodes.
    };
    using Znodes = std::optional<std::vector<Znode>>;

    virtual ~Timeline() = default;
    // Returns the current virtual time, which starts at Instant().
    virtual Instant now() const = 0;
    // Advances to `moment` as fast as possible. Does nothing if `moment` has already passed.
    virtual void runTo(Instant moment, std::function<void()> done) = 0;
    // Rewinds to `moment` and discards later events, so that new actions take effect there. Events up to and
    // including `moment` stay valid and are not reported again. Does nothing if `moment` is in the future.
    virtual void returnTo(Instant moment, std::function<void()> done) = 0;
    // Passes the committed znodes, except "/" and "/zookeeper", in no particular order, or null if no server
    // is serving. Needs no session and takes no virtual time.
    virtual void znodes(std::function<void(Znodes)> done) = 0;
};

} // namespace zk::ensemble
