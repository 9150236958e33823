// Identifies the setting of each line in two versions of a text, whatever the order of their blocks. The
// functions may be called on any thread.
#pragma once

#include "lines/line_diff.h"
#include "syntax/structured_text.h"

#include <cstddef>
#include <string_view>
#include <vector>

namespace zk::lines {

// Key paths are represented by numbers, which are equal for two versions of one line.
struct LineKey {
    std::size_t path = 0;
    std::size_t parent = 0; // The path of the enclosing block. It is 0 for a comment.
    std::size_t depth = 0;  // The number of enclosing blocks. A comment has the depth of the line after it.
    bool isNamed = false;
};

// Returns one key for each line. Blocks that have the same name, such as the entries of a list, are
// identified by a setting such as "id" or "name", and otherwise by matchEntries().
PerSide<std::vector<LineKey>> lineKeysOf(const PerSide<std::vector<std::string_view>>& lines,
                                         syntax::Syntax syntax);

// Returns the changes from the left text to the right one, in order. A change replaces one line with another
// version of it, or adds or removes a block of lines. A line that has moved to another block is removed and
// added, even if its text is the same. Each added line is placed in its own block, before any
// removed block that follows that one.
std::vector<Change> changesByKey(const PerSide<std::vector<std::string_view>>& lines,
                                 const PerSide<std::vector<LineKey>>& keys);

} // namespace zk::lines
