// The structures that have a summary. Each one is a function in its own file, and a row in summarise.cpp.
#pragma once

#include "summary/cells.h"
#include "summary/fields.h"
#include "summary/reader.h"
#include "tree/path.h"

#include <optional>

namespace zk::summary {

// Returns the summary of the znode, or nothing if it is not this structure. The function is called again
// until none of its reads is pending, so it must have no side effects. It must treat every read that has not
// succeeded as unknown. Roots are configurable, so it must not rely on absolute paths.
using Structure = std::optional<Summary>(Reader& reader, const std::string& path);

Structure summariseLock, summariseSemaphore, summariseQueue, summariseDiscovery, summariseDubbo;
Structure summariseKafka, summariseSolr, summariseClickHouse, summarisePatroni;
Structure summariseDubboUrl;
// This is the fallback, which can summarise any znode.
Structure summariseChildren;

// Returns the parent of `path` if the znode has one of these names, and otherwise `path`. It lets a structure
// be recognised from its main children too.
inline std::string rootFrom(const std::string& path, std::initializer_list<std::string_view> names) {
    for (const std::string_view name : names)
        if (path != "/" && tree::nameOf(path) == name) return std::string(tree::parentOf(path));
    return path;
}

} // namespace zk::summary
