// The rules of a move, which consists of two plans: a write, and then the deletion of its source. A source is
// deleted only if it has not changed since it was read, and if the destination has a lasting copy of it.
// If a sequence counter of the copy stays lower, the whole source remains.
//
// Call the functions that take a client on that client's thread, and the others on any thread.
#pragma once

#include "plan/executor.h"
#include "plan/sources.h"

namespace zk::plan {

// Returns the input of planExactDeletion() for the source of a move.
WantedZnodes deletionsOf(const SourceStates& source);

// Reads the znodes of the plan's identical rows again, because an executor does not look at them. It calls
// back with true if all of them are still as they were seen.
void checkIdenticalRows(client::Client& client, std::shared_ptr<const Plan> plan, scheduling::Stopped stopped,
                        std::function<void(bool areIntact)> done);

// Deselects the rows of `deletion` that must remain after `copy` has ended, and evaluates it.
void keepUncopiedSources(const Executor& copy, Plan& deletion);

// A Remainder describes the znodes that are left at the source of a move. The paths are in tree order.
struct Remainder {
    std::size_t znodes = 0;
    std::vector<std::string> onlyAtSource; // These were not copied: they are new, ephemeral or unreadable.
    std::vector<std::string> modified;     // These were changed after the copy was made.
};
// Lists the roots of the source again, and compares them with what `copy` has copied. It fails if a znode
// cannot be listed for another reason than its ACL.
void findRemainder(client::Client& client, const std::vector<std::string>& roots, const SourceStates& source,
                   const Executor& copy, client::Callback<Remainder> done);

} // namespace zk::plan
