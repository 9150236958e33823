// Converts between the zxids and times of a data directory and the text that users type and read.
#pragma once

#include "inspect/directory.h"

namespace zk::inspect {

// A zxid or a time as a user typed it. It may be outside the directory's range.
struct TypedMoment {
    std::optional<Zxid> zxid;
    // If `zxid` is empty, the first and the last millisecond that the text covers. "20:14" covers a minute.
    WallTime first, last;
    // True if the time is in a format that omits the milliseconds of a transaction, such as that of stat.
    bool truncated = false;
    // True if this is the end of a range, and its day was chosen to follow the start.
    bool followsStart = false;
};
// Parses a zxid ("0x700000012", a decimal number, or "7·18" and "7.18" for epoch and counter), or a time in
// any format that Vivarium or Apache ZooKeeper prints. A time without a zone is local, and a time without a
// date is on the last day of the logs that has it. Fails with Errc::Malformed if the text is neither, and
// with another code if it is an ambiguous time or has an unknown zone.
Result<TypedMoment> readMoment(std::string_view text, const DataDirectory& directory);

// Returns the moment's zxid, or that of the last transaction which is not later than its time. A truncated
// time includes its whole second. Fails with the available range if the moment is outside it, except that a
// time with `followsStart` may be later than the logs.
Result<Zxid> zxidOfMoment(const TypedMoment& moment, const DataDirectory& directory);
// Combines readMoment() and zxidOfMoment().
Result<Zxid> parseMoment(std::string_view text, const DataDirectory& directory);

// The range is unbounded on a side whose moment is empty.
struct TypedRange {
    std::optional<TypedMoment> from, to;
};
// Parses both ends of a range together. An end without a date is on the same day as the other end, or across
// midnight if the range is then shorter than 12 hours. Fails like readMoment(), or if the range runs
// backwards.
Result<TypedRange> readRange(std::optional<std::string_view> from, std::optional<std::string_view> to,
                             const DataDirectory& directory);
// Returns a sentence with the dates and the zone of the range, and with the extent of the logs if the range
// is outside them. It is empty for a range of zxids that overlaps the logs.
Sentence describeRange(const TypedRange& range, const DataDirectory& directory);

// Returns the moment just before the transaction with this zxid. If transactions are missing there, the
// result is inside the gap, because the previous readable transaction does not show the state before this
// one.
Zxid zxidBefore(const DataDirectory& directory, Zxid zxid);

// Returns the local time as ISO 8601, with milliseconds and the offset from UTC.
std::string isoTime(WallTime time);

} // namespace zk::inspect
