#include "health/archive_tables.h"

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include <algorithm>
#include <cmath>

namespace zk::health::tables {
namespace {

static_assert(kMetrics == 10 && static_cast<int>(State::Standalone) == 7,
              "The file has columns for each metric and a bit for each state. Increment Archive::kSchema.");

constexpr std::size_t kStoredNameBytes = 255, kStoredTextBytes = 1000, kStoredSentenceBytes = 4000;
// Two consoles notice the same event within this time.
constexpr std::int64_t kSameEventMs = 15'000;

// Returns the pattern once for each metric, with the metric's name in place of each "@".
std::string forEachMetricColumn(std::string_view pattern) {
    std::string sql;
    for (std::size_t i = 0; i < kMetrics; ++i)
        for (const char& character : pattern)
            sql += character == '@' ? name(static_cast<Metric>(i)) : std::string_view(&character, 1);
    return sql;
}

// Data is stored as a JSON string. A translatable text is an array of the text and its arguments.
boost::json::value storedSentence(const Sentence& sentence) {
    boost::json::value text(boost::json::string(singleLineUtf8(sentence.text(), kStoredTextBytes)));
    if (sentence.isData() || sentence.empty()) return text;
    boost::json::array parts;
    parts.push_back(std::move(text));
    for (const Sentence& argument : sentence.values())
        parts.push_back(storedSentence(argument));
    return parts;
}

std::string encodeEventText(const Sentence& sentence) {
    std::string json = boost::json::serialize(storedSentence(sentence));
    if (json.size() <= kStoredSentenceBytes) return json;
    return boost::json::serialize(storedSentence(Sentence::data(sentence.english())));
}

Sentence loadedSentence(const boost::json::value& value) {
    if (const auto* text = value.if_string()) return Sentence::data(std::string(text->data(), text->size()));
    const auto* parts = value.if_array();
    if (parts == nullptr || parts->empty()) return {};
    std::vector<Sentence> arguments;
    for (std::size_t i = 1; i < parts->size(); ++i)
        arguments.push_back(loadedSentence((*parts)[i]));
    return Sentence::phrase(std::string(loadedSentence(parts->front()).text()), std::move(arguments));
}

Sentence decodeEventText(const std::string& json) {
    boost::json::parse_options options;
    options.max_depth = 200; // Lists are nested sentences.
    boost::system::error_code invalid;
    return loadedSentence(boost::json::parse(json, invalid, {}, options));
}

// Reads the columns of a sample from interval_ms on.
HistoryPoint loadedPoint(const SqlStatement& row, int column) {
    HistoryPoint point;
    point.interval = std::chrono::milliseconds(std::clamp<std::int64_t>(row.integer(column), 0, 86'400'000));
    point.states = static_cast<unsigned>(row.integer(column + 1));
    if (!row.isNull(column + 2)) point.zxid = Zxid(row.integer(column + 2));
    column += 3;
    for (auto& value : point.values) {
        const double low = row.real(column), high = row.real(column + 1);
        if (!row.isNull(column) && std::abs(low) <= kLargestValue && std::abs(high) <= kLargestValue)
            value = Extremes{low, high};
        column += 2;
    }
    return point;
}

} // namespace

void create(SqlDatabase& database) {
    database.execute(
        "CREATE TABLE samples (step INTEGER, time INTEGER, host TEXT, port INTEGER, myid INTEGER,"
        " interval_ms INTEGER, states INTEGER, zxid INTEGER" +
        forEachMetricColumn(", @_min REAL, @_max REAL") +
        ", PRIMARY KEY (step, time, host, port)) WITHOUT ROWID;"
        "CREATE TABLE events (id INTEGER PRIMARY KEY, time INTEGER, kind INTEGER,"
        " severity INTEGER, text TEXT, writer INTEGER);"
        "CREATE INDEX events_by_kind ON events (kind, time);"
        "CREATE TABLE sessions (id INTEGER PRIMARY KEY, host TEXT, port INTEGER, server_host TEXT,"
        " server_port INTEGER, timeout_ms INTEGER, last_operation TEXT, first_seen INTEGER,"
        " last_seen INTEGER, is_monitor INTEGER);"
        "CREATE INDEX sessions_by_time ON sessions (last_seen);");
}

void writeSamples(SqlDatabase& database, const SampleRows& rows) {
    // SQL's min() and max() are NULL if either argument is.
    static const std::string kMergeSample =
        "INSERT INTO samples VALUES (?, ?, ?, ?, ?, ?, ?, ?" + forEachMetricColumn(", ?, ?") +
        ") ON CONFLICT (step, time, host, port) DO UPDATE SET myid = coalesce(excluded.myid, myid),"
        " interval_ms = max(interval_ms, excluded.interval_ms), states = states | excluded.states,"
        " zxid = coalesce(max(zxid, excluded.zxid), zxid, excluded.zxid)" +
        forEachMetricColumn(", @_min = coalesce(min(@_min, excluded.@_min), @_min, excluded.@_min)"
                            ", @_max = coalesce(max(@_max, excluded.@_max), @_max, excluded.@_max)");

    SqlStatement insert(database, kMergeSample);
    for (const auto& [key, row] : rows) {
        const auto& [step, time, host, port] = key;
        insert.with(step, time, singleLineUtf8(host, kStoredNameBytes), port, row.id,
                    row.point.interval.count(), row.point.states);
        insert.bind(row.point.zxid ? std::optional(row.point.zxid->value) : std::nullopt);

        for (const auto& value : row.point.values) {
            insert.bind(value ? std::optional(value->low) : std::nullopt);
            insert.bind(value ? std::optional(value->high) : std::nullopt);
        }

        insert.next();
    }
}

void readSamples(SqlDatabase& database, const Tier& tier, MetricHistory& history) {
    SqlStatement row(database, "SELECT time, host, port, myid, interval_ms, states, zxid" +
                                   forEachMetricColumn(", @_min, @_max") +
                                   " FROM samples WHERE step = ? AND time BETWEEN ? AND ? ORDER BY time");
    row.with(tier.step.count(), periodStart(history.from, history.step).ms, history.to.ms);

    std::map<std::pair<std::string, std::uint16_t>, MemberHistory> members;
    while (row.next()) {
        MemberHistory& member = members[{row.text(1), static_cast<std::uint16_t>(row.integer(2))}];
        if (!row.isNull(3)) member.id = row.integer(3);

        HistoryPoint point = loadedPoint(row, 4);
        point.time = periodStart({row.integer(0)}, history.step);
        if (!member.points.empty() && member.points.back().time.ms == point.time.ms)
            member.points.back().merge(point);
        else
            member.points.push_back(point);
    }

    for (auto& [address, member] : members) {
        member.address = {address.first, address.second};
        history.members.push_back(std::move(member));
    }
    std::ranges::stable_sort(history.members, {}, [](const MemberHistory& member) {
        return std::pair(!member.id, member.id.value_or(0));
    });
}

std::map<std::string, HistoryPoint> readLatestZxids(SqlDatabase& database) {
    // SQLite takes the other columns from the row that has the maximum.
    SqlStatement row(database, "SELECT host, port, max(time), zxid FROM samples"
                               " WHERE step = ? AND zxid IS NOT NULL GROUP BY host, port");
    row.with(kTiers[0].step.count());

    std::map<std::string, HistoryPoint> points;
    while (row.next()) {
        HistoryPoint& point =
            points[client::toString({row.text(0), static_cast<std::uint16_t>(row.integer(1))})];
        point.time = {row.integer(2)};
        point.zxid = Zxid(row.integer(3));
    }
    return points;
}

void writeEvents(SqlDatabase& database, const std::vector<Event>& events, std::int64_t writer) {
    if (events.empty()) return;
    SqlStatement insert(database, "INSERT INTO events (time, kind, severity, text, writer)"
                                  " SELECT ?1, ?2, ?3, ?4, ?5 WHERE NOT EXISTS (SELECT 1 FROM events WHERE"
                                  " kind = ?2 AND time BETWEEN ?1 - ?6 AND ?1 + ?6 AND text = ?4 AND"
                                  " writer <> ?5)");
    for (const Event& event : events)
        insert
            .with(event.time.ms, event.kind, event.severity, encodeEventText(event.text), writer,
                  kSameEventMs)
            .next();
}

std::vector<Event> readEvents(SqlDatabase& database, WallTime from, std::size_t limit) {
    SqlStatement row(database, "SELECT time, kind, severity, text FROM events WHERE time >= ? AND"
                               " severity BETWEEN 0 AND ? ORDER BY id DESC LIMIT ?");
    row.with(from.ms, Severity::Critical, limit);
    std::vector<Event> events;
    while (row.next())
        events.push_back({WallTime{row.integer(0)}, static_cast<Event::Kind>(row.integer(1)),
                          static_cast<Severity>(row.integer(2)), decodeEventText(row.text(3))});
    return events;
}

void writeSessions(SqlDatabase& database, const std::map<SessionId, SessionInfo>& sessions) {
    if (sessions.empty()) return;
    SqlStatement insert(
        database, "INSERT INTO sessions VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10) ON CONFLICT (id)"
                  " DO UPDATE SET host = ?2, port = ?3, server_host = ?4, server_port = ?5,"
                  " timeout_ms = ?6, last_operation = ?7, first_seen = min(first_seen, ?8),"
                  " last_seen = max(last_seen, ?9), is_monitor = max(is_monitor, ?10)");
    for (const auto& [id, session] : sessions)
        insert
            .with(id, singleLineUtf8(session.host, kStoredNameBytes), session.port,
                  singleLineUtf8(session.server.host, kStoredNameBytes), session.server.port,
                  session.timeoutMs, singleLineUtf8(session.lastOperation, 16), session.firstSeen.ms,
                  session.lastSeen.ms, session.isMonitor)
            .next();
}

std::vector<SessionInfo> readSessions(SqlDatabase& database, const std::string& clause,
                                      std::int64_t parameter) {
    SqlStatement row(database, "SELECT id, host, port, server_host, server_port, timeout_ms, last_operation,"
                               " first_seen, last_seen, is_monitor FROM sessions " +
                                   clause);
    row.with(parameter);

    std::vector<SessionInfo> sessions;
    while (row.next()) {
        SessionInfo& session = sessions.emplace_back();
        session.id = row.integer(0);
        session.host = row.text(1);
        session.port = static_cast<std::uint16_t>(row.integer(2));
        session.server = {row.text(3), static_cast<std::uint16_t>(row.integer(4))};
        session.timeoutMs = row.integer(5);
        session.lastOperation = row.text(6);
        session.firstSeen = {row.integer(7)};
        session.lastSeen = {row.integer(8)};
        session.isMonitor = row.integer(9) != 0;
        session.status = SessionInfo::Status::Ended;
    }
    return sessions;
}

} // namespace zk::health::tables
