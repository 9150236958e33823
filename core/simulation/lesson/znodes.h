// Tracks the znodes that a lesson's clients have created, with their owners and watchers, for display in the
// classroom.
#pragma once

#include "ensemble/timeline.h"

#include <cstdint>
#include <set>
#include <string>
#include <vector>

namespace zk::lesson {

struct Znode {
    std::string path, value;
    bool exists = true; // This is false if the path is watched but does not exist.
    bool ephemeral = false;
    std::string owner;              // The name of the client that owns an ephemeral znode.
    std::set<std::string> watchers; // The clients with a data, child or existence watch.
    std::int32_t version = 0;
    bool operator==(const Znode&) const = default;
};
using Znodes = std::vector<Znode>; // The list is in tree order: a parent precedes its children.

// A lesson stores the changes of each moment instead of a copy of all znodes per step.
struct ZnodeChange {
    Instant at{};
    Znodes written; // These znodes were created or modified.
    std::vector<std::string> removed;
};
// Returns the change from one state to the next. Both are in tree order.
ZnodeChange changeBetween(const Znodes& before, const Znodes& after, Instant at);

// Adds a client to the watchers of a path. If the path is not listed, inserts it as a missing znode.
void addWatcher(Znodes& znodes, const std::string& path, const std::string& client);

} // namespace zk::lesson
