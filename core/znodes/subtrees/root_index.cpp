#include "subtrees/root_index.h"

#include "tree/path.h"

#include <algorithm>

namespace zk::subtrees {

RootIndex::RootIndex(const std::vector<std::string>& roots) {
    for (const std::string& root : roots)
        positions_.emplace_hint(positions_.end(), root, positions_.size()); // Most lists are sorted.
}

std::vector<std::size_t> RootIndex::containing(std::string_view path) const {
    std::vector<std::size_t> found;
    for (; path.starts_with('/'); path = tree::parentOf(path)) {
        for (auto [entry, end] = positions_.equal_range(path); entry != end; ++entry)
            found.push_back(entry->second);
        if (path == "/") break;
    }

    std::ranges::sort(found);
    return found;
}

} // namespace zk::subtrees
