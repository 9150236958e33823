// Repairs a data directory into a new copy. The original is only read.
//
// The copy contains one snapshot of the latest state that can be reproduced without skipping a transaction,
// the epoch files, myid and a marker (repair_marker.h). Transactions after a gap are never applied, because
// the result would be a tree that never existed.
#pragma once

#include "inspect/check.h"

namespace zk::inspect {

// Consecutive transactions that the copy lacks.
struct LostRange {
    Zxid first, last;
    bool readable = false; // True if the transactions can still be read in the original.

    std::uint64_t count() const { return std::uint64_t{last.counter()} - first.counter() + 1; }
};

inline constexpr std::size_t kMaxLostRanges = 100, kMaxLostPaths = 1000;

struct RepairPlan {
    Recoverable state; // The values of `state.oversized` are replaced with empty ones.
    struct Epochs {
        std::int64_t current = 0, accepted = 0;
    };
    std::optional<Epochs> epochs; // Empty if the original has no epoch files.

    // Only the first kMaxLostRanges ranges are listed, but the two totals cover all ranges.
    std::vector<LostRange> lostRanges;
    std::uint64_t lostReadable = 0, lostMissing = 0;
    // The first kMaxLostPaths paths that the lost, readable transactions change, sorted.
    std::vector<std::string> lostPaths;
    bool morePaths = false;

    // The outcome is Found if the copy lacks data, and CannotTell if it may.
    Verdict verdict;
    // These give the details.
    Sentence contents;
    std::vector<Sentence> losses, notes;

    // Returns true if the copy lacks data, or may. It must then be written only if the user accepts that.
    bool isIncomplete() const { return verdict.outcome() != Verdict::Outcome::NoneFound; }
    // Returns true if the server may have logs that were not given.
    bool mayLackLogs() const { return verdict.hasOmission(kNoLogs) || verdict.hasOmission(kLogsEndEarly); }
};

// Works out what a repair keeps and loses. `report` must be the result of checking `directory`. Fails if
// there is no state to recover, or if files are in the wrong directory or cannot be opened.
Result<RepairPlan> planRepair(const DataDirectory& directory, const CheckReport& report,
                              const OnProgress& progress = {});

// Fails unless `destination` is outside the original, and is an empty directory or does not exist.
Result<void> checkRepairDestination(const Files& original, const std::string& destination);

// Writes the copy as a dataDir that only this user can read. Its version-2 directory appears only when it is
// complete and durable. If the function fails or is cancelled, it deletes what it has written.
Result<void> repairInto(const DataDirectory& directory, const RepairPlan& plan,
                        const std::string& destination, const OnProgress& progress = {});

} // namespace zk::inspect
