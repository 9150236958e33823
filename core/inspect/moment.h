// Converts between the zxids and times of a data directory and the text that users type and read.
#pragma once

#include "inspect/directory.h"

namespace zk::inspect {

// Parses a zxid ("0x700000012", a decimal number, or "7·18" and "7.18" for epoch and counter) or a time
// ("2026-03-01 20:14:07", ISO 8601 with a zone, or "20:14" on the last day of the logs that has this time).
// Returns the zxid, or that of the last transaction which is not later than the time. Times without a zone
// are local. Fails with the available range if the moment is outside it.
Result<Zxid> parseMoment(std::string_view text, const DataDirectory& directory);

// A zxid or a time as a user typed it. It may be outside the directory's range.
struct TypedMoment {
    std::optional<Zxid> zxid;
    // If `zxid` is empty, the first and the last millisecond that the text covers. "20:14" covers a minute.
    WallTime first, last;
};
// Parses the same text as parseMoment(), and fails only if it is invalid.
Result<TypedMoment> readMoment(std::string_view text, const DataDirectory& directory);

// Returns the moment just before the transaction with this zxid. If transactions are missing there, the
// result is inside the gap, because the previous readable transaction does not show the state before this
// one.
Zxid zxidBefore(const DataDirectory& directory, Zxid zxid);

// Returns the local time as ISO 8601, with milliseconds and the offset from UTC.
std::string isoTime(WallTime time);

} // namespace zk::inspect
