#include "health/archive.h"

#include "health/archive_sql.h"
#include "tests/core/tools/health/history_reports.h"
#include "tests/seeds.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <random>
#include <sstream>

namespace zk::health::invented {
namespace {

class ArchiveFile : public testing::Test {
  protected:
    ~ArchiveFile() override {
        archive.reset();
        std::filesystem::remove_all(folder);
    }

    void open(ArchiveLimits limits = {}) {
        archive.reset();
        const auto opened = archive.emplace(limits).open(file);
        ASSERT_TRUE(opened) << opened.error().message();
    }
    void record(const Report& report) { ASSERT_TRUE(archive->record(report)); }
    void flush() {
        const auto flushed = archive->flush();
        ASSERT_TRUE(flushed) << flushed.error().message();
    }
    void recordMinutes(std::int64_t from, int minutes) {
        for (int minute = 0; minute < minutes; ++minute)
            record(reportAt(from + minute * kMinute, 1, kMinute));
        flush();
    }
    MetricHistory load(std::int64_t from, std::int64_t to, std::size_t maxPoints = 360) {
        flush();
        return archive->history(second(from), second(to), maxPoints).value();
    }

    // These use a connection of their own.
    void execute(const std::string& sql) const {
        SqlDatabase database(file, {});
        ASSERT_TRUE(database.transaction(SqlDatabase::Access::Write, [&] { database.execute(sql); }));
    }
    std::int64_t count(const std::string& rows) const {
        SqlDatabase database(file, {});
        return SqlStatement(database, "SELECT count(*) FROM " + rows).scalar().value_or(-1);
    }
    std::string bytes() const {
        std::ostringstream all;
        all << std::ifstream(file, std::ios::binary).rdbuf();
        return all.str();
    }

    const std::filesystem::path folder =
        std::filesystem::temp_directory_path() / ("archive-" + std::to_string(std::random_device()()));
    const std::string file = (folder / "history.sqlite").string();
    std::optional<Archive> archive;
};

TEST_F(ArchiveFile, StoresARepeatedSampleAtTheTimeOfItsPoll) {
    open();
    record(reportAt(100));
    record(reportAt(105));
    Report repeated = reportAt(105);
    repeated.time = second(109);
    record(repeated);
    flush();
    EXPECT_EQ(count("samples WHERE step = 1"), 2 * 3);
}

TEST_F(ArchiveFile, KeepsStatesAndMetricsAcrossRestarts) {
    open();
    record(reportAt(100));
    Report next = reportAt(105);
    freeze(next.members[1]);
    setValue(next.members[0], Metric::Fsync, 0.25);
    setValue(next.members[0], Metric::Lag, std::numeric_limits<double>::infinity());
    record(next);
    open();

    const MetricHistory history = load(105 - kHour, 105);
    EXPECT_EQ(history.from.ms, second(100).ms);
    EXPECT_EQ(history.step.count(), 1000);
    ASSERT_EQ(history.members.size(), 3U);
    EXPECT_EQ(history.members[1].address, (client::Address{"zk2", 2181}));
    EXPECT_EQ(history.members[1].id, 2);
    ASSERT_EQ(history.members[0].points.size(), 2U);
    const HistoryPoint &leader = history.members[0].points[1], &frozen = history.members[1].points[1];
    EXPECT_EQ(leader.zxid, Zxid(1, 1050));
    EXPECT_EQ(leader.value(Metric::Fsync), (Extremes{0.25, 0.25}));
    EXPECT_FALSE(leader.value(Metric::Lag));
    EXPECT_EQ(stateNames(frozen), "NOT_RESPONDING");
    EXPECT_FALSE(frozen.zxid || frozen.value(Metric::Latency));
}

TEST_F(ArchiveFile, ASpikeAndADipSurviveInEveryTier) {
    open();
    const std::int64_t now = 7 * kDay, spike = now - 95;
    for (std::int64_t time = 0; time < now; time += 10 * kMinute)
        record(reportAt(time, 1));

    for (std::int64_t time = spike - 10; time <= now; time += 5) {
        Report report = reportAt(time, 1);
        if (time == spike) {
            setValue(report.members[0], Metric::Latency, 900);
            setValue(report.members[0], Metric::Connections, 3);
        }
        if (time == spike + 5) freeze(report.members[0]);
        record(report);
        if (time <= spike + 10) flush(); // The rows are merged in the file, too.
    }

    for (const auto& [range, step] :
         {std::pair(kHour, 10), std::pair(kDay, 300), std::pair(7 * kDay, 1800)}) {
        const MetricHistory history = load(now - range, now);
        EXPECT_EQ(history.step, std::chrono::seconds(step));
        ASSERT_EQ(history.members.size(), 1U);
        EXPECT_LE(history.members[0].points.size(), 361U);

        HistoryPoint all;
        for (const HistoryPoint& point : history.members[0].points)
            all.merge(point);
        EXPECT_EQ(all.value(Metric::Latency), (Extremes{2, 900})) << range;
        EXPECT_EQ(all.value(Metric::Connections), (Extremes{3, 40})) << range;
        EXPECT_EQ(stateNames(all), "NOT_RESPONDING LEADING");
    }
}

TEST_F(ArchiveFile, AShortRecordKeepsItsResolutionInALongRange) {
    open();
    EXPECT_TRUE(load(0, 7 * kDay).members.empty());
    for (std::int64_t time = 0; time <= 60; time += 5)
        record(reportAt(7 * kDay + 130 + time));
    const MetricHistory history = load(190, 7 * kDay + 190);
    EXPECT_EQ(history.from.ms, second(7 * kDay + 130).ms);
    EXPECT_EQ(history.members.at(0).points.size(), 13U);
}

TEST_F(ArchiveFile, OldDataExpiresButNotBecauseOfABriefClockJump) {
    open();
    record(
        withSessions(withEvent(reportAt(0, 1), Event::Kind::Started, Core::tr("Started")), sessionsAt(0, 2)));
    recordMinutes(0, 60);
    const std::string old = " WHERE time < " + std::to_string(second(kHour).ms);
    const std::int64_t stored = count("samples" + old);

    recordMinutes(400 * kDay, 10);
    recordMinutes(-400 * kDay, 40);
    recordMinutes(kHour, 1);
    EXPECT_EQ(count("samples" + old + " AND time >= " + std::to_string(second(0).ms)), stored);
    EXPECT_EQ(load(0, kHour).members.at(0).points.size(), 61U);

    recordMinutes(2 * kDay, 40);
    EXPECT_EQ(count("samples" + old + " AND step < 600"), 0);
    EXPECT_EQ(count("samples" + old), 6);
    EXPECT_EQ(count("events") + count("sessions"), 3);
    recordMinutes(8 * kDay, 40);
    EXPECT_EQ(count("samples" + old) + count("events") + count("sessions"), 0);
}

TEST_F(ArchiveFile, RowLimitsKeepWhatIsNearestToThePresent) {
    open({.samplesPerTier = 10, .events = 5, .sessions = 3});
    record(reportAt(400 * kDay, 1));
    for (int time = 0; time < 20; ++time) {
        std::vector<SessionInfo> one = sessionsAt(time, 1);
        one[0].id = 100 + time;
        record(withSessions(withEvent(reportAt(time, 1), Event::Kind::Election, toSentence(time)), one));
    }
    const MetricHistory history = load(0, 19);
    EXPECT_EQ(count("samples WHERE step = 1"), 10);
    EXPECT_EQ(history.from.ms, second(10).ms);
    ASSERT_EQ(history.elections.size(), 5U);
    EXPECT_EQ(history.elections.front().ms, second(15).ms);
    const auto sessions = archive->sessions(100).value();
    ASSERT_EQ(sessions.size(), 3U);
    EXPECT_EQ(sessions.front().id, 119);
}

TEST_F(ArchiveFile, EventsKeepTheirTextAndArgumentsForTranslation) {
    open();
    const Sentence text = Core::tr("Server %1: %2 %3", std::string("'); DROP TABLE events; --%2"),
                                   Core::tr("slow disk, %1 ms", 840), std::string());
    record(withEvent(reportAt(0), Event::Kind::FindingRaised, text));
    record(withEvent(reportAt(5), Event::Kind::Started, toSentence("\xff\x1b" + std::string(50'000, 'x'))));
    open();
    const auto events = archive->events(second(0), 10).value();
    ASSERT_EQ(events.size(), 2U);
    EXPECT_TRUE(events[0].text.english().starts_with("\ufffd xxx"));
    EXPECT_LT(events[0].text.english().size(), 1100U);
    EXPECT_EQ(events[1].text, text);
    EXPECT_EQ(events[1].kind, Event::Kind::FindingRaised);
    EXPECT_EQ(events[1].severity, Severity::Warning);
    EXPECT_EQ(archive->events(second(1), 10).value().size(), 1U);
    EXPECT_EQ(archive->events(second(0), 1).value().at(0).time.ms, second(5).ms);
}

TEST_F(ArchiveFile, WritesOnlyChangedSessionsAndRemembersEndedOnes) {
    open();
    record(withSessions(reportAt(0), sessionsAt(0, 1000)));
    flush();
    execute("UPDATE sessions SET host = 'not written again'");
    std::vector<SessionInfo> next = sessionsAt(5, 1001);
    next[6].server.host = "zk2";
    next[7].status = SessionInfo::Status::Ended;
    record(withSessions(reportAt(5), next));
    flush();
    EXPECT_EQ(count("sessions WHERE host <> 'not written again'"), 3);

    record(withSessions(reportAt(50), sessionsAt(50, 1)));
    open();
    const SessionInfo ended = archive->session(8).value().value();
    EXPECT_EQ(ended.host, "10.0.0.8");
    EXPECT_EQ(ended.port, 40008);
    EXPECT_EQ(ended.timeoutMs, 30000);
    EXPECT_EQ(archive->session(7).value()->server.host, "zk2");
    EXPECT_EQ(archive->sessions(1).value().at(0).lastSeen.ms, second(50).ms);
    EXPECT_FALSE(archive->session(-1).value());
}

TEST_F(ArchiveFile, TwoWritersShareAFileWithoutDuplicates) {
    open();
    Archive other;
    ASSERT_TRUE(other.open(file));
    const Sentence text = Core::tr("Election");
    record(withEvent(reportAt(0, 1), Event::Kind::Election, text));
    flush();
    Report seen = withEvent(reportAt(3, 1), Event::Kind::Election, text);
    setValue(seen.members[0], Metric::Latency, 7);
    ASSERT_TRUE(other.record(seen) && other.flush());
    record(withEvent(reportAt(5, 1), Event::Kind::Election, text));
    const MetricHistory history = load(0, 5, 1);
    EXPECT_EQ(history.elections.size(), 2U);
    EXPECT_EQ(history.members.at(0).points.at(0).value(Metric::Latency), (Extremes{2, 7}));
}

TEST_F(ArchiveFile, ALockDelaysWritesUpToALimit) {
    open({.unwritten = 10, .lockTimeout = std::chrono::milliseconds(0)});
    SqlDatabase other(file, {});
    ASSERT_TRUE(other.transaction(SqlDatabase::Access::Write, [&] {
        EXPECT_FALSE(archive->record(reportAt(0, 4)));
        record(reportAt(5, 1));
        const auto flushed = archive->flush();
        ASSERT_FALSE(flushed);
        EXPECT_EQ(flushed.error().code, boost::system::errc::device_or_resource_busy);
    }));
    const MetricHistory history = load(0, 5);
    ASSERT_EQ(history.members.size(), 1U);
    EXPECT_EQ(history.members[0].points.size(), 1U);
}

TEST_F(ArchiveFile, ACopyHasTheStoredAndTheUnwrittenHistoryOfALockedFile) {
    open();
    recordMinutes(0, 2);
    record(reportAt(120, 1));
    SqlDatabase other(file, {});
    Archive copy;
    ASSERT_TRUE(
        other.transaction(SqlDatabase::Access::Write, [&] { ASSERT_TRUE(copy.openCopyOf(*archive)); }));
    ASSERT_TRUE(copy.flush());
    EXPECT_EQ(copy.history(second(0), second(120), 360).value().members.at(0).points.size(), 3U);
}

TEST_F(ArchiveFile, OneEventStatesThePeriodThatWasDiscarded) {
    open({.unwritten = 10, .lockTimeout = std::chrono::milliseconds(0)});
    recordMinutes(0, 1);
    SqlDatabase other(file, {});
    ASSERT_TRUE(other.transaction(SqlDatabase::Access::Write, [&] {
        EXPECT_FALSE(archive->open(file));
        for (const int time : {100, 200, 300})
            EXPECT_FALSE(archive->record(reportAt(time, 4)));
    }));
    ASSERT_TRUE(archive->open(file));
    record(reportAt(400, 1));
    EXPECT_EQ(load(0, 400).members.at(0).points.size(), 2U);
    const auto events = archive->events(second(0), 10).value();
    ASSERT_EQ(events.size(), 1U);
    EXPECT_NE(events[0].text.english().find(isoUtcTime(second(100)) + " to " + isoUtcTime(second(300)) +
                                            " is missing"),
              std::string::npos)
        << events[0].text.english();
}

TEST_F(ArchiveFile, ANewerForeignOrDamagedFileIsNotModified) {
    const auto refuses = [this](const std::string& words) {
        const std::string before = bytes();
        const auto opened = Archive().open(file);
        ASSERT_FALSE(opened);
        EXPECT_NE(opened.error().message().find(words), std::string::npos) << opened.error().message();
        EXPECT_EQ(opened.error().code == make_error_code(zk::Errc::Malformed), words == "damaged");
        EXPECT_TRUE(bytes() == before);
    };
    open();
    archive.reset();
    execute("PRAGMA user_version = 2");
    refuses("newer version");
    execute("PRAGMA user_version = 0; PRAGMA application_id = 0");
    refuses("not a history file");
    std::ofstream(file, std::ios::binary) << std::string(5000, 'x');
    refuses("damaged");
}

#ifndef _WIN32
TEST_F(ArchiveFile, OnlyItsOwnerCanReadIt) {
    using std::filesystem::perms;
    open();
    EXPECT_EQ(std::filesystem::status(file).permissions(), perms::owner_read | perms::owner_write);
    EXPECT_EQ(std::filesystem::status(folder).permissions(), perms::owner_all);
}
#endif

TEST_F(ArchiveFile, ALowerZxidAfterReopeningIsOneEvent) {
    std::int64_t seconds = 0;
    std::optional<Zxid> previous;
    std::size_t losses = 0;
    for (const unsigned seed : test::SeedRange(40)) {
        std::mt19937 random(seed);
        const Zxid zxid(1 + static_cast<std::int64_t>(random() % 3),
                        1 + static_cast<std::uint32_t>(random() % 3));
        if (std::exchange(previous, zxid) > zxid) ++losses;
        seconds += static_cast<std::int64_t>(random() % 600);

        open();
        // The members may be followers at first, and their polls may be written before there is a leader.
        for (const bool hasLeader : {random() % 2 == 0, true, true}) {
            Report report = reportAt(seconds += 5);
            report.members[0].state = State::Following;
            if (hasLeader) report.members[random() % 3].state = State::Leading;
            for (Member& member : report.members)
                setZxid(member, zxid);
            record(report);
            flush();
        }
        EXPECT_EQ(archive->events({}, 100).value().size(), losses);
    }
}

} // namespace
} // namespace zk::health::invented
