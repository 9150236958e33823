// Line diff: which lines two texts share and which each has for itself, after Myers.
//
// Bounded: texts that differ in more than kDiffedLines lines are told as one change between what they share
// at the beginning and at the end, which is right, only coarse.
#pragma once

#include "queries/per_side.h"
#include "summary/secrets.h"

#include <string>
#include <string_view>
#include <vector>

namespace zk::lines {

using queries::kBothSides;
using queries::PerSide;
using queries::WhichSide;

inline constexpr std::size_t kDiffedLines = 2000;

// A text's lines, each with its line end; the last one may have none.
std::vector<std::string_view> linesOf(std::string_view text);
// Returns one masked line for each line of the revealed text.
std::vector<std::string_view> maskedLinesOf(const summary::DisplayText& text);

// Returns the parts of `revealed` that `masked` replaces with the mask. They point into `revealed`.
std::vector<std::string_view> maskedPartsOf(std::string_view revealed, std::string_view masked);

// Lines [aFrom, aTo) of one text stand for [bFrom, bTo) of the other.
struct Change {
    std::size_t aFrom = 0, aTo = 0, bFrom = 0, bTo = 0;
    bool operator==(const Change&) const = default;
};
// In order; what lies between them is the same in both.
std::vector<Change> changesBetween(const std::vector<std::string_view>& a,
                                   const std::vector<std::string_view>& b);

// Returns the parts of `line` that differ from `other`, in whole words. They point into `line`.
std::vector<std::string_view> changedWords(std::string_view line, std::string_view other);
// Returns `line` with a visible symbol for each white-space character that alone distinguishes it from
// `other`. Both lines may include their line ends, which the result keeps after the symbols.
std::string withVisibleSpace(std::string_view line, std::string_view other);

} // namespace zk::lines
