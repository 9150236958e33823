// Line diff: which lines two texts share and which each has for itself, after Myers.
//
// The result is a shortest list of changes, unless that would exceed the limits below. The comparison then
// gives up, and returns one coarse change between the common beginning and the common end.
#pragma once

#include "queries/per_side.h"
#include "summary/secrets.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace zk::lines {

using queries::kBothSides;
using queries::PerSide;
using queries::WhichSide;

// Lines that only one text has count towards neither limit. The comparison gives up if more than kDiffedLines
// of the others have changed, and the product of their numbers in both texts exceeds kMaxComparedPairs.
inline constexpr std::size_t kDiffedLines = 2000;
inline constexpr std::uint64_t kMaxComparedPairs = std::uint64_t{1} << 34;

// A text's lines, each with its line end; the last one may have none.
std::vector<std::string_view> linesOf(std::string_view text);
// Returns one masked line for each line of the revealed text.
std::vector<std::string_view> maskedLinesOf(const summary::DisplayText& text);

// Returns the parts of `revealed` that `masked` replaces with the mask. They point into `revealed`.
std::vector<std::string_view> maskedPartsOf(std::string_view revealed, std::string_view masked);

// Lines [aFrom, aTo) of one text stand for [bFrom, bTo) of the other.
struct Change {
    std::size_t aFrom = 0, aTo = 0, bFrom = 0, bTo = 0;
    bool isCoarse = false; // True if the comparison gave up, so the ranges may contain equal lines.
    bool operator==(const Change&) const = default;
};
// In order; what lies between them is the same in both.
std::vector<Change> changesBetween(const std::vector<std::string_view>& a,
                                   const std::vector<std::string_view>& b,
                                   std::uint64_t maxPairs = kMaxComparedPairs);
// Returns the number of lines that differ, in which a replaced line counts once. Returns nothing if a change
// is coarse.
std::optional<std::size_t> countChangedLines(const std::vector<Change>& changes);

// Returns the parts of `line` that differ from `other`, in whole words. They point into `line`.
std::vector<std::string_view> changedWords(std::string_view line, std::string_view other);
// Returns `line` with a visible symbol for each white-space character that alone distinguishes it from
// `other`. Both lines may include their line ends, which the result keeps after the symbols.
std::string withVisibleSpace(std::string_view line, std::string_view other);

} // namespace zk::lines
