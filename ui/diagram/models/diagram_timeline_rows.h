// Turns the events of a step into the rows of a sequence diagram. This is the content of the Timeline panel,
// without its geometry. All types are plain values.
#pragma once

#include "ui/diagram/models/diagram.h"

#include <cstddef>
#include <map>
#include <set>
#include <vector>

namespace viv {

struct TimelineRow {
    enum class Kind {
        Messages, // One or more messages with the same name.
        State,    // One or more servers enter the same state.
        Idle,     // Time passes without a message or a change of state.
    };
    Kind kind = Kind::Messages;
    Instant at{};                        // The time of its first event, or the end of the idle period.
    std::size_t event = 0;               // The index of its first event in Recording::events().
    std::vector<std::size_t> messages{}; // Indexes into Recording::messages(), in order.
    zk::trace::ServerState state = zk::trace::ServerState::Looking;
    std::set<ServerKey> servers{}; // The servers that enter `state`.
    Duration idle{};
    bool hidden = false; // There is no room for this row.
};

struct TimelineRows {
    std::map<ServerKey, zk::trace::ServerState> before{}; // The state of each server before the first row.
    std::vector<TimelineRow> rows{};                      // The rows are in chronological order.
    std::size_t hiddenMessages = 0;
};

// Returns what happened from the input's `since` to its `moment`, with at most `capacity` visible rows.
// A broadcast is always one row. If there are too many rows, it combines equal messages of different servers,
// then repeated votes and writes, and finally hides the oldest rows that the step does not name.
TimelineRows timelineRowsOf(const DiagramInput& input, std::size_t capacity);

} // namespace viv
