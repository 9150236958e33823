// Reads the summary of a znode from a server. It only reads, sets no watches, and keeps to the limits in
// reader.h. Call it on the client's thread. No callback runs after the client has been destroyed.
#pragma once

#include "subtrees/walk.h"
#include "summary/summary.h"

namespace zk::summary {

struct Summarised {
    Summary summary;
    std::size_t requests = 0;
};

// An unrecognised structure yields either a table of its children, or an empty summary without a kind.
// The latter has a gap if the children could not be listed.
enum class Fallback { Children, Empty };

// Recognises the structure at `path` and summarises it.
// The function fails if `path` itself is missing or protected, if the connection is lost, or if it is
// stopped. Other znodes that cannot be read are reported in Summary::gaps.
void summarise(client::Client& client, const std::string& path, scheduling::Stopped stopped,
               client::Callback<Summarised> done, Fallback fallback = Fallback::Children);

} // namespace zk::summary
