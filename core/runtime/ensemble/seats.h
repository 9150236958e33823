// The voting settings of an ensemble's servers, and the quorum that follows from them. The functions keep no
// state and may be called on any thread.
#pragma once

#include "base/quorum.h"
#include "ensemble/ensemble.h"

#include <map>
#include <vector>

namespace zk::ensemble {

// Returns the seat of each server, by its ID.
std::map<Sid, Seat> seatsOf(const std::vector<ServerView>& servers);

// Returns the quorum of the servers that are not observers, with their weights and groups.
Quorum quorumOf(const std::map<Sid, Seat>& seats);

} // namespace zk::ensemble
