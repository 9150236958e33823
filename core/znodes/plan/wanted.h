// The inputs of a plan. A Wanted describes what should become of one znode, and the state in which that znode
// is expected. Everything here is a plain value, and may be used on any thread.
#pragma once

#include "acts/image.h"
#include "writes/overwrite.h"

#include <variant>

namespace zk::plan {

using Acl = std::vector<jute::Acl>;

// What the producer of a plan wants for a znode.
enum class Goal : std::uint8_t {
    Ancestor,    // Other rows depend on it. If it is missing and its row has a Wanted, it is created.
    Write,       // It should exist, and have the wanted value.
    SetAcl,      // It should have the wanted ACL, and keep its value.
    Delete,      // It should not exist.
    DeleteExtra, // The source of a write lacks it. Such a row is not selected initially.
};

// The znode may be in any state.
struct Anything {};
// The znode should not exist.
struct Missing {};
// The znode should be the one that was created with this zxid. An empty version is not compared.
struct Versions {
    Zxid czxid;
    std::optional<std::int32_t> value = {}, acl = {};
};
// The znode has changed, and the user has not accepted that change. No state matches.
struct Conflict {};
// The state in which the user knows a znode. If it is in another one, its row gets Caution::Changed.
using Expected = std::variant<Anything, Missing, Versions, Conflict>;
using Expectations = std::map<std::string, Expected>; // The key is the path.

// Returns the expectation that a znode still has this revision, in everything that matters to the goal.
Expected unchangedSince(const writes::Revision& seen, Goal goal);
// Returns true if a znode with this revision is as expected.
bool matches(const Expected& expected, const writes::Revision& now);

// Identifies a znode across connections. The znodes of one multi have the same identity, and so do those of
// an ensemble and its clone.
struct Identity {
    Zxid czxid = {};
    std::int64_t ctime = 0;
    bool operator==(const Identity&) const = default;
};

// The type with which a znode is created.
struct Lifetime {
    jute::CreateMode mode = jute::CreateMode::Persistent; // It is never sequential.
    std::chrono::milliseconds ttl{0};                     // It applies only to CreateMode::Ttl.
    SessionId owner = 0;                                  // It applies only to CreateMode::Ephemeral.
};

struct Wanted {
    std::string path;
    Goal goal = Goal::Write;
    std::uint32_t sourceIndex = 0;    // The position of the znode in its source.
    std::optional<Buffer> value = {}; // If empty, an existing znode keeps its value, and a new one has none.
    std::shared_ptr<const Acl> acl = {}; // It is null if the source does not specify an ACL.
    Lifetime lifetime = {};
    // The sequence counters of the source and of its parent. They are empty if the source lacks them.
    std::optional<std::int32_t> counter = {}, parentCounter = {};
    // For the source of a move, this is the counter that was copied. If it has risen, the znode remains.
    std::optional<std::int32_t> copiedCounter = {};
    std::optional<Identity> origin = {}; // The znode from which the value was read, if any.
    Expected expected = {};
};
using WantedZnodes = std::vector<Wanted>;
using SharedWanted = std::shared_ptr<const WantedZnodes>;

// Converts znodes that were read from a server or a file to writes at the same paths, in the same
// order. Equal ACLs share their memory.
WantedZnodes writesOf(acts::Images images);

} // namespace zk::plan
