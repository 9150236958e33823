// Prepares two values for a view of their differences. Values are decoded as in the editor.
// The functions can take long for large values, and may be called on any thread.
#pragma once

#include <QString>
#include <QStringList>

#include "queries/per_side.h"
#include "ui/bridge/acts.h"
#include "ui/value/models/value_display.h"

namespace viv {

// The old and the new state of something, as text. Every view of a difference displays all three members.
struct TextChange {
    DisplayText before, after;
    QStringList storageChanges = {}; // Sentences about differences in how the texts are stored.
};

// Describes a change of the encoding, the byte order mark or the compression, or returns an empty string.
QString encodingChangeOf(const PerSide<ValueDocument>& documents);
// Returns that sentence, and another one if all line endings change.
QStringList storageChangesOf(const PerSide<ValueDocument>& documents);

// Returns two values as text. If all line endings change, both texts have line feeds, so that only edited
// lines differ. If either value is not text, or if nothing else would show that their bytes differ, it
// returns hex dumps of both.
TextChange textsForComparison(const PerSide<ValueDocument>& documents);

// Returns the size to pass to BackgroundTask::run() for decoding, masking and comparing two values.
std::size_t comparisonCostOf(const zk::Buffer& before, const zk::Buffer& after);
// Like the overload above, for decoded texts that have this many bytes in total.
std::size_t comparisonCostOf(std::size_t textBytes);

// Returns true if a view of these versions of a value must mask all of its text. That is the case if a whole
// version is a secret, or if one has a secret and the view shows hex dumps instead of texts.
bool needsWholeMask(const std::vector<ValueDocument>& versions, bool showsText);

// The number of characters of a value that a table cell shows.
inline constexpr qsizetype kPreviewCharacters = 80;
// Describes the change from the left value to the right one without its secrets, as in "size: 8 → 10" or "3
// lines differ". Changes in storage follow.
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
// Like the overload above, but the first rows state the changes in storage.
PerSide<AlignedText> alignLines(const TextChange& change);

} // namespace viv
