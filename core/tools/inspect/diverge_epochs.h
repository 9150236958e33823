// Compares the points at which members left each epoch. Private to tools/inspect.
//
// The zxids of an epoch are consecutive, so one logged transaction or the name of one snapshot proves that a
// member had all earlier transactions of that epoch. The functions do not read the disk.
#pragma once

#include "inspect/directory.h"

#include <cstdint>
#include <vector>

namespace zk::inspect {

// Transactions that one member has had, and that another left out when it started a new epoch.
struct SkippedTransactions {
    enum class Fate {
        Last,     // The owner's files end with them.
        Replaced, // The owner has since received a snapshot.
        Kept,     // The owner has continued in a later epoch with these transactions in its tree.
    };
    Fate fate = Fate::Last;
    Zxid before; // The other member's last transaction before the new epoch.
    Zxid first, last;
    std::uint64_t count = 0;
};

// Returns, oldest first, the transactions of `owner` that the logs of `other` have skipped.
std::vector<SkippedTransactions> findSkippedTransactions(const DataDirectory& owner,
                                                         const DataDirectory& other);

// Returns the last zxid that the member had in each epoch which it left by receiving a snapshot. Its own
// files do not show whether the ensemble kept these transactions.
std::vector<Zxid> replacedEpochEnds(const DataDirectory& member);

// Returns true if the member's logs show at which transaction the epoch ended, or that it was skipped.
bool showsEndOfEpoch(const DataDirectory& member, std::int64_t epoch);

} // namespace zk::inspect
