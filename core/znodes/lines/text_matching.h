// Finds the versions of the same entry in two lists. The functions may be called on any thread.
#pragma once

#include "lines/line_diff.h"

#include <cstddef>
#include <string_view>
#include <vector>

namespace zk::lines {

using TextBlock = std::vector<std::string_view>; // The lines of one entry.

// Returns a number for each entry of a list, which is the same for two versions of an entry. Two entries
// match if they are equal. They also match if they alone have the same text, or the same text in their first
// three lines, apart from numbers and flags. If that matches nothing, and the lists differ only in their
// digits, as those of two environments do, the entries are matched in order.
PerSide<std::vector<std::size_t>> matchEntries(const PerSide<std::vector<TextBlock>>& entries);

// Like matchEntries(), but for lines that name no setting, such as comments. Equal ones are matched
// first. Two of the others match if they have the most words that no third one has. If equally many entries
// then remain on both sides, they are matched in order, unless they share no word at all.
PerSide<std::vector<std::size_t>> matchTexts(const PerSide<std::vector<TextBlock>>& entries);

} // namespace zk::lines
