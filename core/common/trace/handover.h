// A leader that a reconfiguration replaces names its successor, so no server votes. The events show this by
// the reason with which the servers become LOOKING. The functions may be called on any thread.
#pragma once

#include "trace/trace.h"

namespace zk::trace {

// Returns that reason. Recordings contain its text, so the text must not change.
inline Sentence handoverReason(Sid successor) {
    return Core::tr("the ensemble was reconfigured, and server %1 is the new leader", successor);
}

// Returns true if the server has left its role because of a handover.
inline bool isHandover(const StateChanged& change) {
    return change.why.text() == handoverReason(0).text();
}

} // namespace zk::trace
