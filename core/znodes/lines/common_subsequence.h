// Finds a longest common subsequence in a time that does not depend on how much the two sequences differ. The
// function may be called on any thread.
#pragma once

#include <cstddef>
#include <span>
#include <utility>
#include <vector>

namespace zk::lines {

// Returns the indexes in `a` and in `b` of each element of such a subsequence, in order. All elements must be
// less than `symbols`. It takes about a.size() * b.size() / 32 steps, and linear memory.
std::vector<std::pair<std::size_t, std::size_t>>
longestCommonSubsequence(std::span<const std::size_t> a, std::span<const std::size_t> b, std::size_t symbols);

} // namespace zk::lines
