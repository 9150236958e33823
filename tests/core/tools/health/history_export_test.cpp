// Tests what is made from a MetricHistory: charts, CSV and the HTML report.
#include "health/archive.h"
#include "health/chart.h"
#include "health/csv.h"
#include "health/html.h"
#include "tests/core/tools/health/history_reports.h"

#include <gtest/gtest.h>

namespace zk::health::invented {
namespace {

MetricHistory historyFromReports(const std::vector<Report>& reports, std::size_t maxPoints = 360) {
    Archive archive;
    EXPECT_TRUE(archive.open({}));
    for (const Report& report : reports)
        EXPECT_TRUE(archive.record(report));
    EXPECT_TRUE(archive.flush());
    return archive.history(reports.front().time, reports.back().time, maxPoints).value();
}

std::vector<double> chartRunValues(const ChartRun& run) {
    std::vector<double> values;
    for (const ChartPoint& point : run.points)
        values.push_back(point.value);
    return values;
}

// Returns one report for each value, five seconds apart.
std::vector<Report> reportsWithValues(Metric metric, const std::vector<double>& values) {
    std::vector<Report> reports;
    for (const double value : values)
        setValue(reports.emplace_back(reportAt(5 * std::ssize(reports), 1)).members[0], metric, value);
    return reports;
}

TEST(HistoryChart, LinesHaveGapsWhereNothingIsKnown) {
    std::vector<Report> reports;
    for (const int time : {0, 5, 10, 15, 20, 100, 105})
        reports.push_back(reportAt(time, 2));
    freeze(reports[2].members[1]);
    const MetricHistory history = historyFromReports(reports);
    std::vector<std::pair<std::size_t, std::size_t>> runs;
    for (const ChartRun& run : chartOf(history, Metric::Latency).runs)
        runs.emplace_back(run.member, run.points.size());
    EXPECT_EQ(runs, (decltype(runs){{0, 5}, {0, 2}, {1, 2}, {1, 2}, {1, 2}}));
    EXPECT_TRUE(chartOf(history, Metric::Fsync).runs.empty());
}

TEST(HistoryChart, ZxidProgressContinuesAcrossEpochs) {
    std::vector<Report> reports;
    for (const Zxid zxid :
         {Zxid(4, 1000), Zxid(4, 1100), Zxid(4, 1200), Zxid(7, 10), Zxid(7, 50), Zxid(8, 0)}) {
        Report& report = reports.emplace_back(reportAt(5 * std::ssize(reports), 2));
        setZxid(report.members[0], zxid);
        setZxid(report.members[1], Zxid(4, 1000));
    }
    const Chart chart = chartOf(historyFromReports(reports), Metric::Zxid);
    EXPECT_EQ(chartRunValues(chart.runs.at(0)), (std::vector<double>{0, 100, 200, 235, 275, 300}))
        << "a gap of 25 separates the epochs";
    EXPECT_EQ(chartRunValues(chart.runs.at(1)), std::vector<double>(6, 0));
    // With two polls per period, the transactions shortly before an election still count.
    EXPECT_EQ(chartRunValues(chartOf(historyFromReports(reports, 3), Metric::Zxid).runs.at(0)),
              (std::vector<double>{100, 235, 300}));
}

TEST(HistoryChart, PollsProveOnlyTheLeaderAndALowerBoundOfTheLag) {
    std::vector<Report> reports{reportAt(0, 3),
                                withEvent(reportAt(5, 3), Event::Kind::Election, toSentence("x"))};
    auto& members = reports[1].members;
    freeze(members[0]);
    members[1].state = State::Leading;
    members[2].state = State::Following;
    setZxid(members[1], Zxid(9, 50));
    setZxid(members[2], Zxid(9, 30));
    setValue(members[2], Metric::Lag, 12);
    const MetricHistory history = historyFromReports(reports);
    EXPECT_EQ(chartNotes(history).at(0).text, "Election · leader: server 2");
    EXPECT_EQ(chartEnds(history).at(1).status, "≥ 12 behind");
    EXPECT_EQ(chartEnds(history).at(2).status, "last seen");
    EXPECT_EQ(chartLane(history, history.members[0]).back().state, memberShape(State::NotResponding));
    EXPECT_FALSE(isIdle(history)) << "no poll has measured the writes";

    const MetricHistory interrupted = historyFromReports({reportAt(0), reportAt(5), reportAt(100)});
    EXPECT_EQ(chartLane(interrupted, interrupted.members[0]).size(), 2U);
}

TEST(HistoryChart, ClientsShowDipsAndLatencyShowsPeaks) {
    const auto line = [](Metric metric) {
        const MetricHistory history =
            historyFromReports(reportsWithValues(metric, {40, 40, 40, 3, 40, 40}), 3);
        return chartRunValues(chartOf(history, metric).runs.at(0));
    };
    EXPECT_EQ(line(Metric::Connections), (std::vector<double>{40, 40, 3, 40}));
    EXPECT_EQ(line(Metric::Latency), (std::vector<double>{40, 40, 40}));
}

TEST(HistoryChart, ValueAxesAreRoundAndDistinct) {
    const auto labels = [](Metric metric, const std::vector<double>& values) {
        const auto all = chartOf(historyFromReports(reportsWithValues(metric, values)), metric).labels;
        return all[0].text + " " + all[1].text + " " + all[2].text;
    };
    EXPECT_EQ(labels(Metric::Latency, {1, 912}), "0 500 1,000");
    EXPECT_EQ(labels(Metric::Latency, {0.35}), "0 0.2 0.4");
    EXPECT_EQ(labels(Metric::Outstanding, {0}), "0 1 2");
    EXPECT_EQ(labels(Metric::Watches, {2'900'000}), "0 1.5M 3M");
    EXPECT_EQ(labels(Metric::Znodes, {182'044, 182'051}), "182,044 182,048 182,052");
}

TEST(HistoryChart, TicksFallOnLocalMidnightAcrossAChangeOfOffset) {
    const auto offset = [](WallTime time) {
        return std::chrono::seconds(time.ms < second(3 * kDay).ms ? kHour : 2 * kHour);
    };
    const auto week = chartTicks(second(0), second(7 * kDay), 8, offset);
    EXPECT_EQ(week.size(), 7U);
    for (const ChartTick& tick : week) {
        EXPECT_EQ((tick.time.ms / 1000 + offset(tick.time).count()) % kDay, 0);
        EXPECT_EQ(tick.shows, ChartTick::Unit::Date);
    }
    const auto minute = chartTicks(second(7), second(67), 4, offset);
    ASSERT_EQ(minute.size(), 4U);
    EXPECT_EQ(minute[0].time.ms, second(15).ms);
    EXPECT_EQ(minute[0].shows, ChartTick::Unit::Seconds);
}

TEST(HistoryChart, AMemberWithoutAnIdIsColouredByItsRow) {
    Report report = reportAt(0);
    report.members[0].id = 7;
    report.members[1].id = report.members[2].id = std::nullopt;
    const MetricHistory history = historyFromReports({report});
    report.members.erase(report.members.begin() + 1);
    const auto keys = chartKeys(history, report.members);
    ASSERT_EQ(keys.size(), 3U);
    EXPECT_EQ(keys[0].style, 7);
    EXPECT_EQ(keys[1].style, 3); // It has been removed, so it comes after the rows.
    EXPECT_EQ(keys[2].style, 2);
    EXPECT_EQ(keys[2].shortName, "zk3:2181");
}

TEST(HistoryChart, AMemberWithoutAnIdDoesNotGetTheColourOfAnId) {
    for (const Sid id : {2, 3, 4}) {
        Report report = reportAt(0);
        report.members[0].id = id;
        report.members[1].id = report.members[2].id = std::nullopt;
        const auto keys = chartKeys(historyFromReports({report}), report.members);
        ASSERT_EQ(keys.size(), 3U);
        for (const ChartKey& key : keys)
            EXPECT_EQ(std::ranges::count(keys, key.style, &ChartKey::style), 1) << id;
    }
}

TEST(HistoryCsv, HasOneRowPerPeriodAndMember) {
    std::vector<Report> reports{reportAt(0, 2), withEvent(reportAt(5, 2), Event::Kind::Election, {})};
    setValue(reports[0].members[0], Metric::Latency, 1234.0625);
    freeze(reports[1].members[1]);
    reports[0].members[1].id = reports[1].members[1].id = std::nullopt;
    EXPECT_EQ(
        historyCsv(historyFromReports(reports)),
        "\ufefftime,period_seconds,member,id,states,zxid,elections,zxid_counter_min,zxid_counter_max,"
        "lag_min,lag_max,latency_ms_min,latency_ms_max,fsync_ms_min,fsync_ms_max,outstanding_min,"
        "outstanding_max,connections_min,connections_max,znodes_min,znodes_max,watches_min,watches_max,"
        "writes_per_second_min,writes_per_second_max,requests_per_second_min,requests_per_second_max\r\n"
        "2025-03-01T00:00:00Z,1,\"zk1:2181\",1,LEADING,0x100000000,0,0,0,,,1234.063,1234.063,,,,,40,40,,,,,,,"
        ",\r\n"
        "2025-03-01T00:00:00Z,1,\"zk2:2181\",,FOLLOWING,0x100000000,0,0,0,,,2,2,,,,,40,40,,,,,,,,\r\n"
        "2025-03-01T00:00:05Z,1,\"zk1:2181\",1,LEADING,0x100000032,1,50,50,,,2,2,,,,,40,40,,,,,,,,\r\n"
        "2025-03-01T00:00:05Z,1,\"zk2:2181\",,NOT_RESPONDING,,1,,,,,,,,,,,,,,,,,,,,\r\n");
}

TEST(HistoryCsv, TextCannotStartAFormula) {
    EXPECT_EQ(csvTextField("zk-1.example.org"), "\"zk-1.example.org\"");
    EXPECT_EQ(csvTextField("=SUM(\"a\")"), "\"'=SUM(\"\"a\"\")\"");
    EXPECT_EQ(csvTextField("\t+1\r\n@a"), "\" '+1  '@a\"");
    EXPECT_EQ(csvTextField("12 - Wang -1, - 2"), "\"12 - Wang '-1, '- 2\"");
    EXPECT_EQ(csvTextField("a;-1,\uff1d2"), "\"a;'-1,'\uff1d2\"");
    Report report = reportAt(0, 1);
    report.members[0].address.host = "=1+1";
    EXPECT_NE(historyCsv(historyFromReports({report})).find(",\"'=1+1:2181\","), std::string::npos);
}

TEST(HistoryHtml, EscapesEveryTextAndLoadsNothing) {
    const std::string markup = "<script src=\"x\">'&\x1b\xff";
    const Sentence hostile = toSentence(markup);
    HtmlReportInput input;
    input.title = input.language = markup;
    input.report = withEvent(reportAt(0), Event::Kind::Election, hostile);
    input.report.quorum.summary = input.report.members[0].problem = hostile;
    input.report.members[0].address.host = input.report.members[0].version = markup;
    Finding& finding = input.report.findings.emplace_back();
    finding.id = markup;
    finding.title = finding.evidence = finding.remedy = hostile;
    input.report.gaps.push_back({hostile, hostile, markup, false});
    input.events = input.report.events;
    input.history = historyFromReports({input.report});

    const std::string html = htmlReport(input);
    for (const char* forbidden : {"<script", "src=\"", "href", "url(", "@import", "\x1b", "\xff", "M-"})
        EXPECT_EQ(html.find(forbidden), std::string::npos) << forbidden;
    for (const char* wanted : {"<h3>&lt;script src=&quot;x&quot;&gt;&#39;&amp; \ufffd</h3>",
                               "default-src 'none'", "<figcaption>Clients", "class='election'",
                               "prefers-color-scheme: dark", "@media print", "Missing information"})
        EXPECT_NE(html.find(wanted), std::string::npos) << wanted;
    EXPECT_EQ(html.find("<figcaption>Watches"), std::string::npos);
}

TEST(HistoryHtml, UsesTheLanguageAndTimeZoneAndOmitsEmptySections) {
    HtmlReportInput input;
    input.title = "shop";
    input.report = reportAt(100'000);
    input.report.quorum.summary = Sentence::data("Quorum");
    input.report.timing = Timing{Timing::Request::Sync, {}, std::chrono::milliseconds(12)};
    input.translate = [](std::string_view text) { return "[" + std::string(text) + "]"; };
    input.utcOffset = -std::chrono::minutes(210);
    const std::string html = htmlReport(input);
    for (const char* wanted : {"<h1>[Health report: shop]</h1>", "2025-03-02 00:16:40 UTC-03:30",
                               "[A sync took [12 ms].]", "1\u00b71,000,000", "LEADING"})
        EXPECT_NE(html.find(wanted), std::string::npos) << wanted;
    for (const char* absent : {"[Findings]", "[History]", "[Events]", "<svg"})
        EXPECT_EQ(html.find(absent), std::string::npos) << absent;
}

} // namespace
} // namespace zk::health::invented
