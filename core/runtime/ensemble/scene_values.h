// Derives the znodes that one server holds from its log. Trace events contain no values, so the values come
// from a list of known writes. The functions are pure.
#pragma once

#include "ensemble/election_scene.h"
#include "ensemble/scriptable.h"

#include <span>
#include <vector>

namespace zk::ensemble {

struct ServerValues {
    // The latest committed write of each znode that exists, in zxid order.
    std::vector<LoggedWrite> committed;
    // The writes and deletions that are stored but not committed, in zxid order.
    std::vector<LoggedWrite> pending;
};

// Applies those of `writes` that are in the server's log. They must be in zxid order.
ServerValues valuesOf(const SceneServer& server, std::span<const LoggedWrite> writes);

} // namespace zk::ensemble
