// RecentElections is what a lab remembers of its past, so that a console that attaches to the lab later can
// still replay its elections.
#pragma once

#include "ensemble/ensemble.h"

#include <functional>
#include <vector>

namespace zk::ensemble {

// Returns true if the replay of an election needs this event. All others are routine.
inline bool isElectionEvent(const trace::Event& event) {
    return !trace::isOfTransaction(event) &&
           !event.is<trace::Log, trace::SessionOpened, trace::SessionClosed, trace::ClientConnected,
                     trace::ClientDisconnected, trace::LinkUp, trace::LinkDown, trace::DigestMismatch>();
}

struct RecentElections {
    // The lab's view at the time `at`. Its members and links changed after `unchangedAt`, if they did.
    struct View {
        Instant unchangedAt{}, at{};
        EnsembleView view;
    };
    std::vector<View> views;          // The oldest is first. It has the state before all events.
    std::vector<trace::Event> events; // These are in the order in which the lab received them.
};

// An Ensemble also implements this interface if it may have run before it was opened.
class ElectionMemory {
  public:
    virtual ~ElectionMemory() = default;
    // Calls `done` on one of the ensemble's threads. The result is empty if the lab cannot be reached, or was
    // started by a version that remembers nothing. This function may be called on any thread.
    virtual void recentElections(std::function<void(RecentElections)> done) = 0;
};

} // namespace zk::ensemble
