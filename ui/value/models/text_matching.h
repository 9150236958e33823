// Finds the versions of the same entry in two lists. The function may be called on any thread.
#pragma once

#include "queries/compare.h"
#include "ui/bridge/acts.h"

#include <cstddef>
#include <string_view>
#include <vector>

namespace viv {

using TextBlock = std::vector<std::string_view>; // The lines of one entry.

// Returns a number for each entry, which is the same for two versions of an entry. Equal entries are matched
// first. Two of the others match if they have the most words that no third one has. If equally many entries
// then remain on both sides, they are matched in order, unless they share no word at all.
PerSide<std::vector<std::size_t>> matchTexts(const PerSide<std::vector<TextBlock>>& entries);

} // namespace viv
