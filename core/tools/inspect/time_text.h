// Parses the ways in which Vivarium, Apache ZooKeeper and their tools print a time. It does not decide what a
// missing date or zone means; moment.h does that. Private to tools/inspect.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace zk::inspect {

inline constexpr std::int64_t kDayMs = 86'400'000;

// The fields of a time. Those that the text does not contain are empty.
struct TimeText {
    std::optional<int> year, month, day;
    std::optional<int> weekday;           // Sunday is 0.
    std::int64_t clockMs = 0;             // The time since midnight.
    std::int64_t precisionMs = kDayMs;    // The length of the period that the text covers.
    std::optional<std::int64_t> offsetMs; // The zone is this far ahead of UTC.
    std::string zone;                     // The name of the zone, as plainZoneName() returns it.
    bool zoneBeforeYear = false;          // True if `zone` precedes the year, so it must be a time zone.
    // True for the formats of stat and zkTxnLogToolkit, which omit the milliseconds of a transaction's time.
    bool truncated = false;
};

// Trims the text, converts it to lower case, and replaces full-width characters and unusual spaces with
// ASCII.
std::string plainMomentText(std::string_view text);
// Returns the name of a zone in lower case, without spaces and punctuation.
std::string plainZoneName(std::string_view name);

// Returns each possible reading of the result of plainMomentText(), or none if it is not a time. There are
// several readings if the order of day, month and year is unknown, as in "3/1/26". The date of a reading
// may not exist.
std::vector<TimeText> parseTimeText(std::string_view plain);

// Returns the offsets from UTC, in milliseconds, of the zones that have this abbreviation.
std::vector<std::int64_t> zoneOffsetsMs(std::string_view zone);

} // namespace zk::inspect
