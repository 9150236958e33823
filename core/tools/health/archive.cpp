#include "health/archive.h"

#include "health/archive_tables.h"
#include "health/rules_wording.h"

#include <algorithm>
#include <cmath>
#include <filesystem>

namespace zk::health {
namespace {

constexpr std::int64_t kArchiveApplicationId = 0x56697648; // "VivH"
// Expired data is deleted at this interval, or after this many rows have been written.
constexpr std::int64_t kPruningIntervalMs = 10 * 60'000;
constexpr std::size_t kPruningRows = 10'000;
// Ages are measured from the minute that this many recorded minutes follow.
constexpr int kMinutesToTrustClock = 30;
constexpr std::int64_t kSessionRefreshMs = 60 * 60'000;

std::int64_t tierKeptMs(const tables::Tier& tier) {
    return std::chrono::milliseconds(tier.kept).count();
}

// Opens the file. If it or its directory is new, only this user can access it. SQLite gives its journal the
// permissions of the file.
std::unique_ptr<SqlDatabase> openPrivateDatabase(const std::string& file, std::chrono::milliseconds timeout) {
    if (file.empty()) return std::make_unique<SqlDatabase>(file, timeout);
    namespace fs = std::filesystem;
    const fs::path path(std::u8string(file.begin(), file.end()));
    std::error_code ignored; // SQLite reports an unusable path, and some file systems have no permissions.
    if (fs::create_directories(path.parent_path(), ignored))
        fs::permissions(path.parent_path(), fs::perms::owner_all, ignored);
    auto database = std::make_unique<SqlDatabase>(file, timeout);
    if (fs::file_size(path, ignored) == 0)
        fs::permissions(path, fs::perms::owner_read | fs::perms::owner_write, ignored);
    return database;
}

HistoryPoint historyPointOf(const Member& member, Duration interval) {
    HistoryPoint point;
    point.interval = std::chrono::duration_cast<std::chrono::milliseconds>(interval);
    point.states = 1U << static_cast<int>(member.state);
    point.zxid = member.zxid;
    for (std::size_t i = 0; i < kMetrics; ++i)
        if (const auto& value = member.values[i]; value && std::abs(*value) <= kLargestValue)
            point.values[i] = Extremes{*value, *value};
    return point;
}

bool isStoredAlike(const SessionInfo& a, const SessionInfo& b) {
    return a.status == b.status && a.port == b.port && a.timeoutMs == b.timeoutMs &&
           a.isMonitor == b.isMonitor &&
           a.lastSeen.ms / kSessionRefreshMs == b.lastSeen.ms / kSessionRefreshMs && a.host == b.host &&
           a.server == b.server;
}

// Returns the shortest round multiple of the tier's step that divides the span into at most `maxPoints`.
std::chrono::seconds historyStep(const tables::Tier& tier, std::int64_t spanMs, std::size_t maxPoints) {
    for (const int seconds : {1, 2, 5, 10, 15, 20, 30, 60, 120, 300, 600, 1200, 1800, 3600, 7200, 21600})
        if (seconds % tier.step.count() == 0 && double(spanMs) <= 1000.0 * seconds * double(maxPoints))
            return std::chrono::seconds(seconds);
    return std::chrono::hours(24);
}

// Deletes the rows that exceed the limit, beginning with those whose time is furthest from now. `key` has the
// columns that identify one of the rows that `condition` selects.
void limitArchiveRows(SqlDatabase& database, const std::string& table, const std::string& condition,
                      const std::string& key, const std::string& time, WallTime now, std::int64_t limit) {
    const std::string rows = " FROM " + table + " WHERE " + condition;
    const std::int64_t excess = SqlStatement(database, "SELECT count(*)" + rows).scalar().value_or(0) - limit;
    if (excess <= 0) return;
    SqlStatement(database, "DELETE" + rows + " AND (" + key + ") IN (SELECT " + key + rows +
                               " ORDER BY abs(" + time + " - ?) DESC LIMIT ?)")
        .with(now.ms, excess)
        .next();
}

// Runs a query in a transaction, and returns its result.
template <class T, class Query>
Result<T> queryArchive(SqlDatabase& database, const Query& query) {
    T value;
    const auto done = database.transaction(SqlDatabase::Access::Read, [&] { value = query(); });
    if (!done) return done.error();
    return value;
}

} // namespace

struct Archive::Unwritten {
    tables::SampleRows samples;
    std::vector<Event> events;
    std::map<SessionId, SessionInfo> sessions;
    WallTime since; // The time of the first report, even if that has been discarded.

    std::size_t size() const { return samples.size() + events.size() + sessions.size(); }
};

Archive::Archive(ArchiveLimits limits) : limits_(limits), unwritten_(std::make_unique<Unwritten>()) {}

Archive::~Archive() {
    if (!database_) return;
    // The sessions that are still connected get the exact time at which they were last seen.
    if (sessions_)
        for (const SessionInfo& session : *sessions_)
            if (session.status != SessionInfo::Status::Ended) unwritten_->sessions[session.id] = session;
    (void)flush();
}

Result<void> Archive::open(const std::string& file) {
    database_.reset();
    sessions_.reset();

    auto database = openPrivateDatabase(file, limits_.lockTimeout);
    const auto number = [&](const std::string& sql) { return SqlStatement(*database, sql).scalar(); };
    std::optional<std::int64_t> application, schema;
    auto opened = database->transaction(SqlDatabase::Access::Write, [&] {
        if (number("SELECT count(*) FROM sqlite_master") == 0 && number("PRAGMA user_version") == 0) {
            database->execute("PRAGMA application_id = " + std::to_string(kArchiveApplicationId) +
                              "; PRAGMA user_version = " + std::to_string(kSchema));
            tables::create(*database);
        }
        application = number("PRAGMA application_id");
        schema = number("PRAGMA user_version");
        if (writer_ == 0) writer_ = number("SELECT random()").value_or(0);
    });
    if (!opened) return opened;

    const auto unsupported = boost::system::errc::make_error_code(boost::system::errc::not_supported);
    if (application != kArchiveApplicationId)
        return Error{unsupported, Core::tr("%1 is not a history file of Vivarium. Move or delete it.", file)};
    if (schema != kSchema)
        return Error{unsupported, Core::tr("A newer version of Vivarium wrote the history file %1. Upgrade "
                                           "Vivarium, or move the file.",
                                           file)};

    database_ = std::move(database);
    // If the samples cannot be read, the next query or write reports that.
    if (now_.ms == 0)
        (void)database_->transaction(SqlDatabase::Access::Read,
                                     [this] { earlierZxids_ = tables::readLatestZxids(*database_); });
    return {};
}

Result<void> Archive::openCopyOf(const Archive& other) {
    if (auto opened = open({}); !opened) return opened;
    if (other.database_) database_->copyFrom(*other.database_);
    *unwritten_ = *other.unwritten_;
    now_ = other.now_;
    writer_ = other.writer_;
    return {};
}

Result<void> Archive::record(const Report& report) {
    now_ = report.time;
    if (unwritten_->size() == 0) unwritten_->since = now_;

    for (const Member& member : report.members) {
        if (member.state == State::Unknown && member.polled.ms == 0) continue;
        const HistoryPoint point = historyPointOf(member, report.interval);
        // A report also repeats the metrics of members that have not been polled since the previous one.
        const WallTime polled = member.polled.ms != 0 ? member.polled : now_;
        for (const tables::Tier& tier : tables::kTiers) {
            tables::SampleRow& row =
                unwritten_->samples[{tier.step.count(), periodStart(polled, tier.step).ms,
                                     member.address.host, member.address.port}];
            if (member.id) row.id = member.id;
            row.point.merge(point);
        }
    }

    unwritten_->events.insert(unwritten_->events.end(), report.events.begin(), report.events.end());
    recordDataLoss(report);
    recordSessions(report.sessions);

    if (unwritten_->size() < limits_.unwritten) return {};
    const auto flushed = flush();
    if (!flushed) {
        const WallTime since = unwritten_->since;
        *unwritten_ = {};
        unwritten_->since = since;
        unwritten_->events.push_back(
            {now_, Event::Kind::Started, Severity::Warning,
             Core::tr("The history from %1 to %2 is missing, because the history file "
                      "could not be written",
                      isoUtcTime(since), isoUtcTime(now_))});
        sessions_.reset(); // The next report then counts as changed in every session.
    }
    return flushed;
}

// The rule zxid-decreased compares only the polls of one monitor, so it misses a loss between two of them.
void Archive::recordDataLoss(const Report& report) {
    const auto leader = std::ranges::find_if(report.members, [](const Member& each) {
        return (each.state == State::Leading || each.state == State::Standalone) && each.zxid && !each.shared;
    });
    if (leader == report.members.end()) return;

    const auto stored = std::exchange(earlierZxids_, {});
    const auto earlier = stored.find(client::toString(leader->address));
    if (earlier == stored.end() || !leader->dialect().reportedZxidOnlyRises) return;

    // Another console may have stored a later poll.
    const bool isOlder = earlier->second.time.ms < periodStart(leader->polled, tables::kTiers[0].step).ms;
    const Zxid before = earlier->second.zxid.value(), current = leader->zxid.value();
    if (isOlder && current < before && mustHaveZxid(leader->state, before))
        unwritten_->events.push_back({now_, Event::Kind::FindingRaised, Severity::Critical,
                                      Core::tr("Data has probably been lost: the zxid of server %1 decreased "
                                               "from %2 to %3 while it was not monitored",
                                               rules::shortName(*leader), hex(before), hex(current))});
}

// Both lists are sorted by id, so one pass finds the differences.
void Archive::recordSessions(const SessionList& list) {
    if (!list || list == sessions_) return;
    const SessionInfo* before = sessions_ ? sessions_->data() : nullptr;
    const SessionInfo* const end = sessions_ ? before + sessions_->size() : nullptr;
    for (const SessionInfo& session : *list) {
        while (before != end && before->id < session.id)
            ++before;
        if (before == end || before->id != session.id || !isStoredAlike(*before, session))
            unwritten_->sessions[session.id] = session;
    }
    sessions_ = list;
}

Result<void> Archive::flush() {
    if (unwritten_->size() == 0) return {};
    if (!database_)
        return Error{make_error_code(boost::system::errc::io_error),
                     Core::tr("The history file is not open.")};

    const std::size_t rows = writtenSincePruning_ + unwritten_->size();
    const bool prunes =
        !pruned_ || std::abs(now_.ms - pruned_->ms) >= kPruningIntervalMs || rows >= kPruningRows;
    auto written = database_->transaction(SqlDatabase::Access::Write, [&] {
        tables::writeSamples(*database_, unwritten_->samples);
        tables::writeEvents(*database_, unwritten_->events, writer_);
        tables::writeSessions(*database_, unwritten_->sessions);
        if (prunes) prune();
    });
    if (!written) return written;

    *unwritten_ = {};
    writtenSincePruning_ = prunes ? 0 : rows;
    if (prunes) pruned_ = now_;
    return {};
}

void Archive::prune() {
    SqlDatabase& database = *database_;
    const auto trusted =
        SqlStatement(database, "SELECT DISTINCT time FROM samples WHERE step = 60 AND time <= ?"
                               " ORDER BY time DESC LIMIT 1 OFFSET ?")
            .with(now_.ms, kMinutesToTrustClock)
            .scalar();
    if (trusted) {
        for (const tables::Tier& tier : tables::kTiers)
            SqlStatement(database, "DELETE FROM samples WHERE step = ? AND time < ?")
                .with(tier.step.count(), *trusted - tierKeptMs(tier))
                .next();
        const std::int64_t oldest = *trusted - std::chrono::milliseconds(kHistoryKept).count();
        SqlStatement(database, "DELETE FROM events WHERE time < ?").with(oldest).next();
        SqlStatement(database, "DELETE FROM sessions WHERE last_seen < ?").with(oldest).next();
    }

    for (const tables::Tier& tier : tables::kTiers)
        limitArchiveRows(database, "samples", "step = " + std::to_string(tier.step.count()),
                         "time, host, port", "time", now_, limits_.samplesPerTier);
    limitArchiveRows(database, "events", "1", "id", "time", now_, limits_.events);
    limitArchiveRows(database, "sessions", "1", "id", "last_seen", now_, limits_.sessions);
}

Result<MetricHistory> Archive::history(WallTime from, WallTime to, std::size_t maxPoints) {
    return queryArchive<MetricHistory>(*database_, [&] {
        MetricHistory loaded;
        loaded.from = from;
        loaded.to = to;

        // Each tier narrows down when the record starts. The next finer one is used if it reaches that far.
        const tables::Tier* chosen = nullptr;
        SqlStatement first(*database_,
                           "SELECT min(time) FROM samples WHERE step = ? AND time BETWEEN ? AND ?");
        for (auto tier = std::rbegin(tables::kTiers); tier != std::rend(tables::kTiers); ++tier) {
            if (chosen != nullptr && to.ms - loaded.from.ms > tierKeptMs(*tier)) break;
            const auto start =
                first.with(tier->step.count(), periodStart(loaded.from, tier->step).ms, to.ms).scalar();
            if (!start) break;
            loaded.from.ms = std::max(loaded.from.ms, *start);
            chosen = &*tier;
        }
        if (chosen == nullptr) return loaded;

        loaded.step = historyStep(*chosen, to.ms - loaded.from.ms, maxPoints);
        tables::readSamples(*database_, *chosen, loaded);

        SqlStatement election(*database_, "SELECT time FROM events WHERE kind = ? AND time BETWEEN ? AND ?"
                                          " ORDER BY time DESC LIMIT ?");
        election.with(Event::Kind::Election, loaded.from.ms, to.ms, kElectionsLoaded);
        while (election.next())
            loaded.elections.push_back({election.integer(0)});
        std::ranges::reverse(loaded.elections);
        return loaded;
    });
}

Result<std::vector<Event>> Archive::events(WallTime from, std::size_t limit) {
    return queryArchive<std::vector<Event>>(*database_,
                                            [&] { return tables::readEvents(*database_, from, limit); });
}

Result<std::vector<SessionInfo>> Archive::sessions(std::size_t limit) {
    return queryArchive<std::vector<SessionInfo>>(*database_, [&] {
        return tables::readSessions(*database_, "ORDER BY last_seen DESC LIMIT ?",
                                    static_cast<std::int64_t>(limit));
    });
}

Result<std::optional<SessionInfo>> Archive::session(SessionId id) {
    return queryArchive<std::optional<SessionInfo>>(*database_, [&] {
        const auto found = tables::readSessions(*database_, "WHERE id = ?", id);
        return found.empty() ? std::nullopt : std::optional(found.front());
    });
}

} // namespace zk::health
