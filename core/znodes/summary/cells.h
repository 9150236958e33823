// Builds the cells and labels that several summaries share. A read that has not succeeded yields an unknown
// cell. The functions keep no state.
#pragma once

#include "summary/reader.h"
#include "summary/summary.h"

namespace zk::summary {

inline constexpr std::size_t kMaxCellBytes = 1'000;    // Longer text is shortened.
inline constexpr std::size_t kMaxPreviewBytes = 4'096; // A larger value is not read for a preview.

inline Cell unknownCell() {
    return {Cell::Type::Unknown};
}
// Returns a cell with a message, which the console translates.
inline Cell statusCell(Sentence status, Tone tone = Tone::Normal) {
    return {Cell::Type::Text, 0, std::move(status), tone};
}
// Returns a cell with the application's own text. Secrets are masked, and binary data is shown as its size.
Cell textCell(std::string_view text, Tone tone = Tone::Normal);
// Returns a cell of a numeric type, or an unknown cell if there is no number.
Cell numberCell(Cell::Type type, std::optional<std::int64_t> number);
// Returns a count. If `complete` is false, it is a lower bound, or unknown if it is zero. The tone applies
// to counts above zero.
Cell countCell(std::size_t count, bool complete = true, Tone tone = Tone::Normal);
// Returns the number of children, which is zero for a missing znode.
Cell childCountCell(const Read<jute::Stat>& stat);
// Returns the time at which the znode was created.
Cell createdCell(const Read<jute::Stat>& stat);
// Returns the session that owns the znode. The cell is empty if the znode is not ephemeral.
Cell sessionCell(const Read<jute::Stat>& stat);
// Returns the znode's value as text, or its size if it is large. `unwrap` may remove a framing from it.
Cell previewCell(Reader& reader, const std::string& path,
                 std::string_view (*unwrap)(std::string_view) = nullptr);

} // namespace zk::summary
