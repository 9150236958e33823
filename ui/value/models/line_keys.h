// Identifies the setting of each line in two versions of a text, whatever the order of their blocks. The
// function may be called on any thread.
#pragma once

#include "queries/compare.h"
#include "syntax/structured_text.h"
#include "ui/bridge/acts.h"

#include <cstddef>
#include <string_view>
#include <vector>

namespace viv {

// Key paths are represented by numbers, which are equal in both texts if the paths are equal.
struct LineKey {
    std::size_t path = 0;   // It is 0 for a comment. The unnamed lines of one block share a path.
    std::size_t parent = 0; // The path of the enclosing block.
    bool isNamed = false;
};

// Returns one key for each line. Blocks that have the same name, such as the entries of a list, are
// identified by their "id", "name" or "key", and otherwise by their whole text, but never by their position.
PerSide<std::vector<LineKey>> lineKeysOf(const PerSide<std::vector<std::string_view>>& lines,
                                         zk::syntax::Syntax syntax);

} // namespace viv
