// Finds the latest fault or repair in a recording, for the caption of a live ensemble. GUI thread only.
#pragma once

#include "ui/replay/models/recording.h"

#include <optional>
#include <set>

namespace viv {

// Equal changes that follow each other within a second count as one.
struct LatestChange {
    // The losses are first. FellSilent and Responded apply only to polled servers.
    enum class Kind { Crashed, Stopped, Paused, FellSilent, Cut, Started, Resumed, Responded, Restored };

    Kind kind = Kind::Crashed;
    Instant at{};
    // For Cut and Restored, these servers have left or joined the side with a quorum. There may be none.
    std::set<ServerKey> servers{};

    bool isLoss() const { return kind <= Kind::Cut; }
};

// Returns the latest change up to this time, or nothing if there was none since the recording started.
std::optional<LatestChange> latestChangeOf(const Recording& recording, Instant moment);
// Returns true if this is a server's first event after a pause in polling, so that its real time is unknown.
// The event must be an element of the recording's events.
bool followsPollingPause(const Recording& recording, const zk::trace::Event& event);

} // namespace viv
