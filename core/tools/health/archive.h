// Archive stores a week of one ensemble's history in an SQLite file: the members' states and metrics, the
// events, and the sessions with their addresses.
//
// Metrics are stored in three tiers: by the second for an hour, by the minute for a day, and by ten minutes
// for a week. Each row has the lowest and the highest value of its period, so a spike survives in every tier.
// Merging such rows is idempotent, so several processes may record into the same file.
//
// The archive reads no clock. Data expires only after half an hour of newer history has been recorded, so a
// clock that is briefly wrong deletes nothing.
//
// Every function may block. Use an archive on one thread at a time. Its errors have these codes:
//   zk::Errc::Malformed            The file is damaged.
//   errc::not_supported            A newer version or another program wrote the file. It is not modified.
//   errc::device_or_resource_busy  Another process holds a lock. A later call may succeed.
//   errc::io_error                 Any other failure, such as a full disk.
#pragma once

#include "health/history.h"

namespace zk::health {

class SqlDatabase;

// The archive keeps history for this long.
inline constexpr std::chrono::hours kHistoryKept{7 * 24};

// These limits bound the size of the file. The rows that are furthest from the present are deleted first.
struct ArchiveLimits {
    std::int64_t samplesPerTier = 100'000;
    std::int64_t events = 10'000;
    std::int64_t sessions = 100'000;
    std::size_t unwritten = 20'000; // record() calls flush() when it has collected this many changes.
    std::chrono::milliseconds lockTimeout{2000};
};

class Archive {
  public:
    // The version of the file format.
    static constexpr int kSchema = 1;
    // history() returns at most this many elections, the latest ones.
    static constexpr std::size_t kElectionsLoaded = 500;

    explicit Archive(ArchiveLimits limits = {});
    // Writes the remaining changes, and ignores errors.
    ~Archive();

    // Opens the file (a UTF-8 path), or creates it and its directory, private to this user. If `file` is
    // empty, the history is kept in memory. This must succeed before the history is read. It may be
    // called again after an error; the unwritten changes then go to the new file.
    Result<void> open(const std::string& file);
    // Opens a history in memory that starts with the unwritten changes of `other`, and with its stored
    // history if that can be read. It can replace `other` while the file is not writable.
    Result<void> openCopyOf(const Archive& other);

    // Collects the report's metrics, events and changed sessions in memory. If too many changes are unwritten
    // and flush() fails, they are replaced by an event that states the missing period, and the error is
    // returned. The first leader gets an event if its zxid is lower than the last one stored for its address.
    Result<void> record(const Report& report);
    // Writes the collected changes in one transaction, and occasionally deletes expired data. After an error,
    // the changes remain collected.
    Result<void> flush();

    // The following functions read only what has been flushed.

    // Returns the history between two times, with at most about `maxPoints` points per member. The resolution
    // is the best one that is stored for the whole span, assuming that `to` is the present.
    Result<MetricHistory> history(WallTime from, WallTime to, std::size_t maxPoints);
    // Returns at most `limit` events that are not older than `from`, the most recently recorded first.
    Result<std::vector<Event>> events(WallTime from, std::size_t limit);
    // Returns at most `limit` sessions, the most recently seen first. Their status is Ended. While a session
    // is still connected, its lastSeen is updated only once per hour.
    Result<std::vector<SessionInfo>> sessions(std::size_t limit);
    Result<std::optional<SessionInfo>> session(SessionId id);

  private:
    struct Unwritten;
    void recordDataLoss(const Report& report);
    void recordSessions(const SessionList& list);
    void prune();

    const ArchiveLimits limits_;
    std::unique_ptr<SqlDatabase> database_;
    std::unique_ptr<Unwritten> unwritten_;
    SessionList sessions_;    // The previous report's list, which the next one is compared with.
    std::int64_t writer_ = 0; // A random number that identifies this archive's events in a shared file.
    WallTime now_;            // The time of the latest report.
    // The zxids that were stored before the first report, until a leader has been compared with them.
    std::map<std::string, HistoryPoint> earlierZxids_;
    std::optional<WallTime> pruned_;
    std::size_t writtenSincePruning_ = 0;
};

} // namespace zk::health
