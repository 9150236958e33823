// Parses the responses that list the ephemeral znodes and the watches of each session. Apache ZooKeeper,
// Vivarium and ClickHouse Keeper are supported. The functions accept any bytes, and may run on any thread.
#pragma once

#include "base/ids.h"
#include "base/result.h"

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace zk::health {

// The paths of one session's ephemeral znodes or watches.
struct OwnedPaths {
    static constexpr std::size_t kPathsKept = 10'000;

    std::size_t count = 0;
    std::vector<std::string> paths; // Holds at most kPathsKept sorted paths, including the client's chroot.
};
using PathsBySession = std::map<SessionId, OwnedPaths>;

// Parses the response to `dump`, as a four-letter word or an AdminServer command. Every member reports all
// ephemeral znodes. Returns Errc::Malformed, quoting the text, if it is not such a response.
Result<PathsBySession> parseEphemerals(std::string_view response);
// Parses the response to `wchc` in the same way. A member reports only its own clients' data watches.
Result<PathsBySession> parseWatches(std::string_view response);

// Returns the path as a client with this chroot ("" for none) sees it, or nothing if it is outside the
// chroot.
std::optional<std::string> pathInChroot(std::string_view path, std::string_view chroot);

} // namespace zk::health
