// Groups the deletions in the logs into recursive deletes, which ZooKeeper does not record as such. Private
// to tools/inspect. The functions block, and may be called on any thread.
//
// A descendant counts as deleted along with a znode if the same session deleted it, with pauses of at most
// ten seconds and no other write to the subtree. An earlier attempt is not included, because the logs cannot
// distinguish it from an application's own work. findFullerTree() warns of it instead.
#pragma once

#include "inspect/past_changes.h"
#include "inspect/versions.h"

namespace zk::inspect {

// The longest time between two requests of one recursive delete.
inline constexpr std::int64_t kLongestDeletePauseMs = 10'000;

// Returns true if the path ends in a sequence number. The logs do not record the create mode, so the name is
// the only evidence.
bool looksSequential(std::string_view path);

// A change to one znode. Unlike a ZnodeChange, it outlives its transaction.
struct LoggedChange {
    Zxid zxid;
    std::int64_t timeMs = 0; // It is limited to plausible years, so differences cannot overflow.
    SessionId session = 0;
    ZnodeChange::Kind kind = ZnodeChange::Kind::Delete;
    std::string path;
    bool ephemeral = false, expired = false;
};
// Calls `take` for the changes before `end`, newest first, until it returns false.
Result<void> scanBackwards(const DataDirectory& directory, Position end,
                           const std::function<bool(const LoggedChange&)>& take, const OnProgress& progress);

// The callbacks of searchDeletions().
struct DeletionQuery {
    // Selects paths. If it is true for a path, it must also be true for its descendants.
    std::function<bool(std::string_view path)> matches;
    // Receives each deletion of a highest matching znode, in any order. It returns false to end the search.
    std::function<bool(Deletion)> take;
};
// Searches the transactions before `end`. How deletions are grouped does not depend on which paths match.
Result<void> searchDeletions(const DataDirectory& directory, Position end, const DeletionQuery& query,
                             const OnProgress& progress);

} // namespace zk::inspect
