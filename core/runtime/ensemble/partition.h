// Network partitions. An ensemble stores only its cut links, so these functions derive a partition from them,
// whichever program cut them. They keep no state and may be called on any thread.
#pragma once

#include "ensemble/ensemble.h"

namespace zk::ensemble {

// Returns the IDs of these servers.
std::set<Sid> serverIds(const std::vector<ServerView>& servers);

// Returns the links between `side` and the other servers of `all`, in both directions. IDs that are not in
// `all` are ignored.
Links linksAcross(const std::set<Sid>& side, const std::set<Sid>& all);

struct Partition {
    // The groups between which no message can pass, ordered by their lowest ID. A network that is not
    // partitioned has one group.
    std::vector<std::set<Sid>> sides;
    // The cut links between the groups. Cut links within a group are not included.
    Links cuts;

    bool isActive() const { return sides.size() > 1; }
};

// Returns the partition that `cuts` causes among `servers`. A link separates two servers only if it is cut in
// both directions.
Partition findPartition(const std::vector<ServerView>& servers, const Links& cuts);

// Returns true if the voters in `side` that are running and not paused form a quorum of `servers`.
bool canFormQuorum(const std::set<Sid>& side, const std::vector<ServerView>& servers);

} // namespace zk::ensemble
