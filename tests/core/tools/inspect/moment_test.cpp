// The zxids, times and ranges that users type.
#include "inspect/moment.h"

#include "shell/print.h"
#include "tests/core/tools/inspect/directory_builder.h"

#include <fstream>
#include <gtest/gtest.h>

#include <cstdlib>
#include <ctime>

namespace zk::inspect {
namespace {

TEST(TypedMoments, NameZxidsAndTimes) {
    DirectoryBuilder builder;
    builder.every(3'600'000);
    for (int hour = 0; hour < 31; ++hour) // Until 18:00 UTC on the next day.
        builder.createSession();
    const auto directory = builder.open();

    const std::pair<std::string, Zxid> valid[] = {{"0x100000012", {1, 18}},
                                                  {" 0X10000000A\n", {1, 10}},
                                                  {"4294967298", {1, 2}},
                                                  {"1.18", {1, 18}},
                                                  {"1\u00b718", {1, 18}},
                                                  {"0", {0, 0}},
                                                  {"2026-03-01T13:59:59.999Z", {1, 2}},
                                                  {"2026/3/1 14:00:00,000 UTC", {1, 3}},
                                                  {"2026-03-01T19:30+05:30", {1, 3}},
                                                  {"2026-03-01 06:00 -0800", {1, 3}},
                                                  {"13:00Z", {1, 26}},
                                                  {"20\uff1a14Z", {1, 9}},
                                                  {isoTime(directory->timeAt(20)), {1, 21}},
                                                  {isoTime(directory->timeAt(20)).substr(0, 19), {1, 21}}};
    for (const auto& [text, zxid] : valid) {
        const auto parsed = parseMoment(text, *directory);
        ASSERT_TRUE(parsed) << text << ": " << parsed.error().message();
        EXPECT_EQ(*parsed, zxid) << text;
    }

    for (const char* const text :
         {"", "0x", "-1", "1.4294967296", "20:1", "24:00", "01/02/2026", "13:00 PM", "2026-03-01T"})
        EXPECT_FALSE(readMoment(text, *directory)) << text;
    for (const char* const text : {"0x100000020", "2026-03-01T11:59Z", "2026-03-02T18:01Z"})
        EXPECT_NE(parseMoment(text, *directory).error().message().find("which cover"), std::string::npos)
            << text;
}

#ifndef _WIN32
class LocalTimes : public testing::Test {
  protected:
    static constexpr const char* kBerlin = "CET-1CEST,M3.5.0,M10.5.0/3";

    LocalTimes() {
        if (const char* const zone = std::getenv("TZ")) savedZone_ = zone;
        useZone("UTC0");
    }
    ~LocalTimes() override {
        if (savedZone_)
            ::setenv("TZ", savedZone_->c_str(), 1);
        else
            ::unsetenv("TZ");
        ::tzset();
    }
    static void useZone(const char* zone) {
        ::setenv("TZ", zone, 1);
        ::tzset();
    }
    // Logs a transaction at each of these minutes after 2026-03-01 00:00 UTC, which is a Sunday.
    void logAtMinutes(std::initializer_list<std::int64_t> minutes) {
        for (const std::int64_t minute : minutes)
            builder.at({DirectoryBuilder::kStart.ms + (minute - 720) * 60'000}).createSession();
    }
    // Returns the local day and time of both ends, or the error.
    std::string resolved(std::string_view from, std::string_view to) const {
        const auto range = readRange(from, to, *builder.open());
        if (!range) return range.error().message();
        const auto text = [](const std::optional<TypedMoment>& end) {
            return !end ? "" : end->zxid ? "zxid" : isoTime(end->first).substr(8, 8);
        };
        return text(range->from) + " " + text(range->to);
    }

    DirectoryBuilder builder;

  private:
    std::optional<std::string> savedZone_;
};

TEST_F(LocalTimes, FollowDaylightSavingTime) {
    useZone(kBerlin);
    // This is 2026-10-25 00:00 UTC, an hour before clocks are set back.
    builder.at({1'792'886'400'000}).every(1'800'000);
    builder.createSession();
    builder.createSession();
    EXPECT_EQ(parseMoment("02:30", *builder.open()).value(), Zxid(1, 2));

    builder.createSession();
    builder.createSession();
    const auto directory = builder.open();
    EXPECT_EQ(isoTime(directory->timeAt(1)), "2026-10-25T02:30:00.000+02:00");
    EXPECT_EQ(isoTime(directory->timeAt(3)), "2026-10-25T02:30:00.000+01:00");
    EXPECT_EQ(parseMoment("02:30", *directory).value(), Zxid(1, 4));
    EXPECT_EQ(parseMoment("02:30+02:00", *directory).value(), Zxid(1, 2));
    EXPECT_EQ(parseMoment("Sun Oct 25 02:30:00 CEST 2026", *directory).value(), Zxid(1, 2));
    EXPECT_EQ(parseMoment("Sun Oct 25 02:30:00 CET 2026", *directory).value(), Zxid(1, 4));

    for (const std::string day : {"", "2026-10-25 "})
        EXPECT_EQ(describeRange(readRange(day + "02:10", day + "02:50", *directory).value(), *directory),
                  "Range: from 2026-10-25T02:10:00.000+01:00 to 2026-10-25T02:50:59.999+01:00.");
}

// The texts of Java's formats were printed by OpenJDK 17, with its current and its older locale data.
TEST_F(LocalTimes, AreAcceptedAsVivariumAndApachePrintThem) {
    useZone(kBerlin);
    constexpr std::int64_t kMs = 1'772'395'207'000; // 2026-03-01 20:00:07 UTC
    logAtMinutes({-100'000, 0});
    builder.at({kMs}).createSession();
    logAtMinutes({1800});
    const auto directory = builder.open();

    for (const char* const text : {"Sun Mar 01 21:00:07 CET 2026",
                                   "Sun Mar 01 20:00:07 UTC 2026",
                                   "Mon Mar 02 04:00:07 CST 2026",
                                   "Sun Mar 01 14:00:07 CST 2026",
                                   "Mon Mar 02 01:30:07 IST 2026",
                                   "Mon Mar 02 04:00:07 GMT+08:00 2026",
                                   "Sun Mar 01 17:00:07 -03 2026",
                                   "Sun Mar  1 21:00:07 2026",
                                   "Sun, 01 Mar 2026 20:00:07 GMT",
                                   "3/1/26, 8:00:07 PM UTC",
                                   "3/1/26, 8:00:07\u202fPM UTC",
                                   "3/1/26 12:00:07 PM PST",
                                   "01/03/2026, 20:00:07 UTC",
                                   "01.03.26, 21:00:07 CET",
                                   "2026-03-01, 8:00:07 p.m. UTC",
                                   "2026/3/1 UTC 下午8:00:07",
                                   "2026/3/1 下午8:00:07 [UTC]",
                                   "26-3-1 下午09时00分07秒",
                                   "2026年3月1日 下午9:00:07",
                                   "Mar 1, 2026, 9:00:07 PM",
                                   "2026-03-01 21:00:07,000",
                                   "2026-03-01 21:00:07 CET",
                                   "2026-03-01 21:00:07 local time",
                                   "2026-03-01 21:00:07.000, 5 minutes ago",
                                   "Sun 21:00:07.000",
                                   "周日 21:00:07.000",
                                   "Mar 1, 21:00:07",
                                   "1772395207000",
                                   "1772395207"}) {
        const auto moment = readMoment(text, *directory);
        ASSERT_TRUE(moment) << moment.error().message();
        EXPECT_FALSE(moment->zxid) << text;
        EXPECT_EQ(moment->first.ms, kMs) << text;
    }

    for (const char* const text :
         {"Mon Mar 01 20:00:07 UTC 2026", "Sun Mar 01 20:00:07 XYZ 2026", "Feb 30 12:00", "Sun",
          "20:14 config", "2026 20:14", "2/1/26 10:00", "Sun Mar 01 10:00:00 CST 2026"})
        EXPECT_FALSE(readMoment(text, *directory)) << text;
    EXPECT_EQ(readMoment("9999999999999", *directory).value().zxid, Zxid(9'999'999'999'999));
}

TEST_F(LocalTimes, TheTimeInAStatFindsItsTransaction) {
    builder.advance(400).create("/a");
    builder.create("/b");
    const auto directory = builder.open();
    for (const char* const zone : {"UTC0", kBerlin, "CST-8", "<+0545>-5:45", "XYZ5"}) {
        useZone(zone);
        for (const Position position : {0U, 1U})
            EXPECT_EQ(parseMoment(shell::timeText(directory->timeAt(position).ms), *directory).value(),
                      directory->zxidAt(position))
                << zone;
    }
}

TEST_F(LocalTimes, ARangeIsResolvedAsAWhole) {
    logAtMinutes({720, 840, 1200, 1440 + 540, 1440 + 840}); // The logs end on the second day at 14:00.
    EXPECT_EQ(resolved("13:00", "15:00"), "02T13:00 02T15:00");
    EXPECT_EQ(resolved("15:00", "21:00"), "01T15:00 01T21:00");
    EXPECT_EQ(resolved("01:00", "23:00"), "02T01:00 02T23:00");
    EXPECT_EQ(resolved("23:00", "01:00"), "01T23:00 02T01:00");
    EXPECT_EQ(resolved("2026-03-01 13:00", "13:30"), "01T13:00 01T13:30");
    EXPECT_EQ(resolved("13:00", "2026-03-01 15:00"), "01T13:00 01T15:00");
    EXPECT_EQ(resolved("13:00", "Sun 15:00"), "01T13:00 01T15:00");
    EXPECT_EQ(resolved("13:00", "1.2"), "01T13:00 zxid");
    EXPECT_EQ(resolved("1.2", "13:00"), "zxid 02T13:00");

    for (const auto& [from, to] : {std::pair("15:00", "13:00"),
                                   {"13:00", "12:59"},
                                   {"2026-03-01 15:00", "13:00"},
                                   {"2026-03-02", "2026-03-01"},
                                   {"Mon 10:00", "Sun 13:00"},
                                   {"1.3", "1.2"},
                                   {"1.5", "13:00"},
                                   {"1.4", "2026-03-01 15:00"},
                                   {"2026-03-02 10:00", "1.2"}})
        EXPECT_NE(resolved(from, to).find("runs backwards"), std::string::npos) << from << " to " << to;
}

TEST_F(LocalTimes, ARangeOutsideTheLogsIsDescribedWithTheirExtent) {
    logAtMinutes({22 * 60, 26 * 60});
    const auto directory = builder.open();
    const auto described = [&](std::optional<std::string_view> from, std::optional<std::string_view> to) {
        return describeRange(readRange(from, to, *directory).value(), *directory).english();
    };
    EXPECT_EQ(described("21:00", {}), "Range: from 2026-03-01T21:00:00.000+00:00 to the end of the logs.");
    EXPECT_EQ(described({}, "03:00"), "Range: from the start of the logs to 2026-03-02T03:00:59.999+00:00.");
    EXPECT_EQ(described("1.1", "1.9"), "");
    for (const std::string& text :
         {described("2026-03-05", {}), described({}, "2026-02-05"), described("1.3", {})})
        EXPECT_NE(text.find("outside the logs, which cover 2026-03-01T22:00"), std::string::npos) << text;
}
#endif

TEST(DiscardedMoment, IsNotReplacedWithAnEarlierOne) {
    DirectoryBuilder builder;
    const Zxid kept = builder.create("/kept");
    builder.newEpoch();
    builder.roll();
    builder.create("/later");
    const auto directory = builder.open();
    std::ofstream(directory->files().logDirectory + "/discarded.log.100000002.1") << "";

    EXPECT_EQ(parseMoment(hex(kept), *directory).value(), kept);
    const auto refused = parseMoment(hex(kept.next()), *directory);
    ASSERT_FALSE(refused);
    EXPECT_NE(refused.error().message().find("discarded.log.100000002.1"), std::string::npos);
}

} // namespace
} // namespace zk::inspect
