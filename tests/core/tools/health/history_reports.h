// Invented reports for the tests and the benchmark of the archive and its charts.
#pragma once

#include "health/report.h"

namespace zk::health::invented {

inline constexpr std::int64_t kMinute = 60, kHour = 60 * kMinute, kDay = 24 * kHour;

// Returns the time that is this many seconds after 2025-03-01T00:00:00Z.
constexpr WallTime second(std::int64_t seconds) {
    return {(1'740'787'200 + seconds) * 1000};
}

inline void setValue(Member& member, Metric metric, std::optional<double> value) {
    member.values[static_cast<std::size_t>(metric)] = value;
}

inline void setZxid(Member& member, Zxid zxid) {
    member.zxid = zxid;
    setValue(member, Metric::Zxid, zxid.counter());
}

// Returns the report of a healthy ensemble that commits ten transactions per second. Its members are
// zk1:2181, zk2:2181 and so on, and the first one leads. Each has a latency of 2 ms and 40 clients.
inline Report reportAt(std::int64_t seconds, int members = 3, std::int64_t intervalSeconds = 5) {
    Report report;
    report.time = second(seconds);
    report.interval = std::chrono::seconds(intervalSeconds);
    report.quorum.exists = true;
    report.rounds = kRoundsOfACheck;
    for (int id = 1; id <= members; ++id) {
        Member& member = report.members.emplace_back();
        member.address = {"zk" + std::to_string(id), 2181};
        member.id = id;
        member.state = id == 1 ? State::Leading : State::Following;
        member.polled = report.time;
        member.version = "3.9.3";
        setZxid(member, Zxid(1, static_cast<std::uint32_t>(seconds * 10)));
        setValue(member, Metric::Latency, 2);
        setValue(member, Metric::Connections, 40);
    }
    return report;
}

// Marks the member as not responding, and clears its zxid and metrics.
inline void freeze(Member& member) {
    member.state = State::NotResponding;
    member.zxid.reset();
    member.values = {};
}

// Returns connected sessions with the ids 1 to `count`.
inline std::vector<SessionInfo> sessionsAt(std::int64_t seconds, int count) {
    std::vector<SessionInfo> sessions(static_cast<std::size_t>(count));
    SessionId id = 0;
    for (SessionInfo& session : sessions) {
        session.id = ++id;
        session.host = "10.0.0." + std::to_string(id % 250);
        session.port = static_cast<std::uint16_t>(40000 + id % 20000);
        session.server = {"zk1", 2181};
        session.timeoutMs = 30000;
        session.firstSeen = second(0);
        session.lastSeen = second(seconds);
    }
    return sessions;
}

inline Report withSessions(Report report, std::vector<SessionInfo> sessions) {
    report.sessions = std::make_shared<const std::vector<SessionInfo>>(std::move(sessions));
    return report;
}

inline Report withEvent(Report report, Event::Kind kind, const Sentence& text) {
    report.events.push_back({report.time, kind, Severity::Warning, text});
    return report;
}

} // namespace zk::health::invented
