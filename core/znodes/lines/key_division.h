// Divides the difference between two texts into one change for each key. The function may be called on any
// thread.
#pragma once

#include "lines/line_keys.h"

namespace zk::lines {

// Like changesByKey(), but each added or removed key is a change of its own, together with its comments and
// nested lines. So is a key whose value changes its form, as from a number to a list. A JSON comma is not a
// change. The lines of each side must be consecutive parts of one text.
std::vector<Change> oneChangePerKey(const PerSide<std::vector<std::string_view>>& lines,
                                    const PerSide<std::vector<LineKey>>& keys, syntax::Syntax syntax);

} // namespace zk::lines
