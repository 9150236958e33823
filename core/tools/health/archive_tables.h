// The tables of the archive's file, and the conversion between their rows and the types of this module. Call
// these functions inside a transaction. Only Archive uses them.
#pragma once

#include "health/archive.h"
#include "health/archive_sql.h"

#include <tuple>

namespace zk::health::tables {

struct Tier {
    std::chrono::seconds step, kept;
};
// The finest tier is first. A row names its tier by the step in seconds.
inline constexpr Tier kTiers[] = {{std::chrono::seconds(1), std::chrono::hours(1)},
                                  {std::chrono::minutes(1), std::chrono::hours(24)},
                                  {std::chrono::minutes(10), kHistoryKept}};

struct SampleRow {
    std::optional<Sid> id;
    HistoryPoint point;
};
// The key is the tier's step in seconds, the start of the period, and the member's host and port.
using SampleRows = std::map<std::tuple<std::int64_t, std::int64_t, std::string, std::uint16_t>, SampleRow>;

void create(SqlDatabase& database);

// Merges the rows into those that exist.
void writeSamples(SqlDatabase& database, const SampleRows& rows);
// Reads the members of `history` from a tier. Its span and its step, a multiple of the tier's, must be set.
void readSamples(SqlDatabase& database, const Tier& tier, MetricHistory& history);

// Returns the latest point with a zxid for each member in the finest tier. The key is the member's address.
std::map<std::string, HistoryPoint> readLatestZxids(SqlDatabase& database);

// Skips an event if another writer has stored the same one at about the same time.
void writeEvents(SqlDatabase& database, const std::vector<Event>& events, std::int64_t writer);
std::vector<Event> readEvents(SqlDatabase& database, WallTime from, std::size_t limit);

void writeSessions(SqlDatabase& database, const std::map<SessionId, SessionInfo>& sessions);
// Returns the sessions that an SQL clause with one parameter selects.
std::vector<SessionInfo> readSessions(SqlDatabase& database, const std::string& clause,
                                      std::int64_t parameter);

} // namespace zk::health::tables
