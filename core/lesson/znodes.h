// What a lesson's clients have made of the tree, for a class to see: the znodes, whose they are, and who
// watches them.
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
    bool exists = true; // false: it is only watched
    bool ephemeral = false;
    std::string owner;              // of an ephemeral: the client's name
    std::set<std::string> watchers; // of its value, its children or its coming
    bool operator==(const Znode&) const = default;
};
using Znodes = std::vector<Znode>; // a parent before its children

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

// Which session is whose, and which watches there are. One thread at a time.
class Holdings {
  public:
    void name(SessionId session, const std::string& client);
    // The client watches the path for as long as what is returned lives.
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
