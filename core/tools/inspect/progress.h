// The progress of long work on a data directory, and its cancellation.
//
// Every function in this module blocks, so the console calls it in the background. No function changes the
// directory that it reads, takes a lock on it, or needs permission to write to it.
#pragma once

#include "base/result.h"

#include <cstdint>
#include <functional>

namespace zk::inspect {

struct Progress {
    Sentence stage;                    // Describes the current step, such as "Reading log.100000001".
    std::uint64_t done = 0, total = 0; // The unit is arbitrary. The total is 0 if it is unknown.
};

// Called on the working thread, at least ten times per second. If it returns false, the work stops and fails
// with cancelled(). It may be empty.
using OnProgress = std::function<bool(const Progress&)>;

inline Error cancelled() {
    return {make_error_code(boost::system::errc::operation_canceled),
            Core::tr("The operation was cancelled.")};
}
inline bool isCancelled(const Error& error) {
    return error.code == boost::system::errc::operation_canceled;
}

} // namespace zk::inspect
