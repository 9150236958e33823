// Arranges the blocks of one text in the order that they have in another, so that a key that has only moved
// is not a difference. The functions may be called on any thread.
#pragma once

#include "lines/line_keys.h"

namespace zk::lines {

// Returns the index after the line at `head` and its nested lines.
std::size_t endOfBlock(const std::vector<LineKey>& keys, std::size_t head);
// Returns true for a comment or an empty line.
bool isCommentKey(const LineKey& key);
// Returns the number of brackets that a line of an unknown format opens, minus those that it closes. For
// other formats it returns 0, because their closing lines are nested in their blocks.
int bracketsOpenedBy(std::string_view line, syntax::Syntax syntax);

// Returns the indices of the right text's lines, ordered so that the keys of each block appear as in the left
// text. A comment moves with the key after it, and a new key with the one before it. If that would move any
// line into another block, the order is unchanged.
std::vector<std::size_t> orderLikeLeft(const PerSide<std::vector<std::string_view>>& lines,
                                       const PerSide<std::vector<LineKey>>& keys, syntax::Syntax syntax);

} // namespace zk::lines
