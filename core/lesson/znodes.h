// Tracks the znodes that a lesson's clients have created, with their owners and watchers, for display in the
// classroom.
#pragma once

#include "ensemble/timeline.h"

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace zk::lesson {

struct Znode {
    std::string path, value;
    bool exists = true; // False if the path is watched but does not exist.
    bool ephemeral = false;
    std::string owner;              // The name of the client that owns an ephemeral znode.
    std::set<std::string> watchers; // The clients with a data, child or existence watch.
    bool operator==(const Znode&) const = default;
};
using Znodes = std::vector<Znode>; // In tree order: a parent precedes its children.

// How the znodes changed at one moment. A lesson stores these instead of a copy of all znodes per step.
struct ZnodeChange {
    Instant at{};
    Znodes written; // Created or modified.
    std::vector<std::string> removed;
};
// Returns the change from one state to the next. Both are in tree order.
ZnodeChange changeBetween(const Znodes& before, const Znodes& after, Instant at);
// Applies a change, and keeps the znodes in tree order.
void applyChange(Znodes& znodes, const ZnodeChange& change);

// Maps sessions to client names, and tracks the clients' watches. Not thread-safe.
class Holdings {
  public:
    void name(SessionId session, const std::string& client);
    // Records that the client watches the path, until the returned token is destroyed.
    std::shared_ptr<const void> leave(const std::string& client, const std::string& path);
    Znodes on(const std::vector<ensemble::Timeline::Znode>& tree) const;

  private:
    struct Left {
        std::string client, path;
    };
    std::map<SessionId, std::string> names_;
    std::vector<std::weak_ptr<const Left>> watches_;
};

} // namespace zk::lesson
