// Timeline: the time of a simulated ensemble. It stands still unless it is told to go on, so that a picture
// can follow at any speed: playing, stepping and looking back work on what observers were told. Only to act
// in the past must the ensemble itself go back.
//
// Every call may be made from any thread and returns at once. `done` comes on a thread of the
// implementation's own, after the last event that belongs to it was told.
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
        SessionId owner = 0; // of an ephemeral
    };
    using Znodes = std::optional<std::vector<Znode>>;

    virtual ~Timeline() = default;
    // The latest moment that has been. It starts at Instant().
    virtual Instant now() const = 0;
    // Lets the time pass up to `moment`, as fast as it can be computed. Nothing where that has been already.
    virtual void runTo(Instant moment, std::function<void()> done) = 0;
    // Goes back to `moment`: what was told of later ones has not happened, and acts take effect there. What
    // was told up to and at it is as it was, and not told again. Nothing where `moment` is still to come.
    virtual void returnTo(Instant moment, std::function<void()> done) = 0;
    // What is committed now, without "/" and "/zookeeper" and in no order; null where no server serves. It
    // takes no time and no session.
    virtual void znodes(std::function<void(Znodes)> done) = 0;
};

} // namespace zk::ensemble
