// What a comparison of two subtrees has found and left out. The shell's `diff` (compare.h) and the console's
// Compare (plan/comparison.h) both derive their verdicts from it. It is a value, and may be used on any
// thread.
#pragma once

#include "base/verdict.h"

namespace zk::queries {

struct CompareCounts {
    std::size_t confirmed = 0;  // The znodes that are known to differ.
    std::size_t unreadable = 0; // The znodes that could not be fully compared, whether they differ or not.
    std::size_t ephemerals = 0; // The ephemeral znodes that were skipped, on both sides together.
    std::size_t withoutAcl = 0; // The znodes whose ACL a file does not contain.
    std::size_t implied = 0;    // The ancestors that a file does not contain, although it has descendants.
    bool fileIsPartial = false; // True if znodes were skipped when a compared file was written or read.
    // The znodes that may number their children, and whose sequence counter is lower or higher in the copy.
    // The copy is the right side, unless only that side is a file.
    std::size_t lowerCounters = 0, higherCounters = 0;
    std::string firstLowerCounter = {}; // The path in the copy.
    std::size_t unknownCounters = 0;    // The znodes whose counter a server does not reveal.

    // Returns the verdict of a finished comparison.
    Verdict verdict() const;
};

} // namespace zk::queries
