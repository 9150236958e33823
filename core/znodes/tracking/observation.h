// An Observation is one fact about a tracked subtree. The Tracker produces observations, a Timeline applies
// them, and a TimelineStore stores them. Everything here is a plain value, and may be used on any thread.
#pragma once

#include "plan/step.h"

#include <map>

namespace zk::tracking {

// The limits of one tracked subtree. The second is the total size of its values.
inline constexpr std::size_t kMaxZnodes = 50'000, kMaxValueBytes = 64 << 20;

// A znode as it was read. The value and the ACL are empty if they are confidential and could not be stored.
struct Version : plan::State {
    // If true, the znode exists but cannot be read. The other members are then those of the last version that
    // was read, or empty.
    bool isUnreadable = false;
};
// It is null if the znode does not exist.
using SharedVersion = std::shared_ptr<const Version>;
using Versions = std::map<std::string, SharedVersion, std::less<>>; // The key is the path.

// How an observation was made. The enumerators' values are part of the file format.
enum class Source : std::int8_t {
    Baseline,          // It is not a change: the version is the first one known, or is known more completely.
    Watch,             // The znode has changed just before the observation.
    WhileClosed,       // It has changed since the connection was last open.
    WhileDisconnected, // It has changed while the connection was lost.
    Comparison,        // It has changed at an unknown time since the last observation.
    Seen,              // The user has seen its changes until this time. An empty path means all znodes.
    OmittedName,       // A znode whose name contains a secret could not be stored. The path is empty.
};

struct Observation {
    std::string path;
    SharedVersion version = {};
    Source source = Source::Baseline;
    // In milliseconds since 1970. Znodes that were read together have the same time, and later ones a higher
    // one, even if the clock is set back.
    std::int64_t atMs = 0;
    // If this replaces several changes, this is the time of the first one. Otherwise it is 0.
    std::int64_t firstMs = 0;
    // For a deletion, this counts the writes that were reported after the last version had been read.
    std::int32_t unreadWrites = 0;
};
using Observations = std::vector<Observation>;

// An observation that differs from the previous one of its znode.
struct TrackedChange : Observation {
    enum class Kind { Created, Changed, Recreated, Deleted, Unreadable };

    SharedVersion before = {};

    Kind kind() const;
    // Returns the first and the last number of the versions that preceded this one and are not recorded.
    std::optional<std::pair<std::int32_t, std::int32_t>> missedVersions() const;
};
using SharedChange = std::shared_ptr<const TrackedChange>;

// Describes what is tracked, and what has been dropped. The times are in milliseconds since 1970.
struct Coverage {
    std::string root;
    bool includesEphemerals = false;
    std::int64_t sinceMs = 0;
    std::int64_t droppedUntilMs = 0;    // All changes until this time have been dropped.
    std::int64_t shortLivedUntilMs = 0; // Short-lived znodes may have been dropped until this time.
};

// Returns true if both stats belong to the same creation of a znode. Wiped servers use their zxids again.
inline bool isSameZnode(const jute::Stat& one, const jute::Stat& other) {
    return one.czxid == other.czxid && one.ctime == other.ctime;
}
// Returns the size of the value in bytes, or 0 if the znode does not exist.
inline std::size_t valueBytesOf(const SharedVersion& version) {
    return version ? static_cast<std::size_t>(version->stat.dataLength) : 0;
}

// Returns the range of the descendants of `path` in a map or a set that is sorted by path.
template <class Sorted>
auto descendantsIn(Sorted& sorted, const std::string& path) {
    const std::string stem = path == "/" ? std::string() : path;
    return std::pair(sorted.upper_bound(stem + '/'), sorted.lower_bound(stem + static_cast<char>('/' + 1)));
}

} // namespace zk::tracking
