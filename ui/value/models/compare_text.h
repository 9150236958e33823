// Prepares two values for a view of their differences. Values are decoded as in the editor.
// The functions can take long for large values, and may be called on any thread.
#pragma once

#include <QString>

#include "queries/compare.h"
#include "ui/bridge/acts.h"
#include "ui/value/models/value_display.h"

namespace viv {

// Returns two values as text. If either is not text, or if they would look the same although their bytes
// differ, it returns hex dumps of both.
PerSide<DisplayText> textsForComparison(const PerSide<ValueDocument>& documents);

// The number of characters of a value that a table cell shows.
inline constexpr qsizetype kPreviewCharacters = 80;
// Describes the change from the left value to the right one without its secrets, as in "size: 8 → 10" or "3
// lines differ".
QString changeSummary(const PerSide<ValueDocument>& values);

// One of two texts whose lines have been aligned, so that both have the same number of rows.
struct AlignedText {
    std::string text, masked;      // `masked` has the same rows without their secrets.
    std::vector<int> changedRows;  // The row numbers start at 0.
    std::vector<int> numbers = {}; // The line number of each row in the whole text, or 0 if it has none.
};
inline constexpr int kMaxAlignedRows = 5000;

// Aligns two texts line by line. If they differ, long runs of identical lines are replaced by one row that
// counts them. After kMaxAlignedRows rows, a last row reports that the rest is not shown.
PerSide<AlignedText> alignLines(const DisplayText& left, const DisplayText& right);

} // namespace viv
