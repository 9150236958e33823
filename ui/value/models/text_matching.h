// Finds the versions of the same entry in two lists, by their content and not by their position. The function
// may be called on any thread.
#pragma once

#include "queries/compare.h"
#include "ui/bridge/acts.h"

#include <cstddef>
#include <string_view>
#include <vector>

namespace viv {

using TextBlock = std::vector<std::string_view>; // The lines of one entry.

// Returns a number for each entry. Two entries have the same number if their lines are equal. Among the other
// entries, a left and a right one have the same number if they share more words with each other than with any
// third. Only words that occur in one entry of each side count, and a number counts less than a name.
PerSide<std::vector<std::size_t>> matchTexts(const PerSide<std::vector<TextBlock>>& entries);

} // namespace viv
