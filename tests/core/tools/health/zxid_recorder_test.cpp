// Tests what the zxid chart states about servers that report their own events.
#include "health/zxid_recorder.h"

#include "health/chart.h"
#include "trace/handover.h"

#include <gtest/gtest.h>

namespace zk::health::recorder_test {
namespace {

using namespace std::chrono_literals;
using enum trace::ServerState;

// Server 3 leads epoch 1, and servers 1 and 2 follow it.
class ZxidRecording : public testing::Test {
  protected:
    ZxidRecording() {
        for (const Sid sid : {1, 2, 3}) {
            servers.emplace_back().sid = sid;
            server(sid).state = sid == 3 ? Leading : Following;
            server(sid).zxid = Zxid(1, 0);
        }
        recorder.sample(servers, now);
    }
    ensemble::ServerView& server(Sid sid) { return servers[std::size_t(sid - 1)]; }
    void report(Sid sid, trace::What what) {
        recorder.recordEvents({{now += 4ms, {}, sid, std::move(what)}});
    }
    void become(Sid sid, trace::ServerState state) {
        server(sid).state = state;
        report(sid, trace::StateChanged{state, server(sid).zxid, 0, {}});
    }
    // One second later, all servers that are awake have this zxid.
    void commit(Zxid zxid) {
        for (auto& each : servers)
            if (ensemble::isAwake(each.state)) each.zxid = zxid;
        recorder.sample(servers, now += 1s);
    }
    void electServer2() {
        become(2, Looking);
        become(1, Looking);
        report(2, trace::VoteReceived{1, Looking, {}});
        become(1, Following);
        become(2, Leading);
        report(2, trace::Serving{2});
    }
    MetricHistory history() const { return recorder.history(now, 60s, 2s); }
    std::string notes() const {
        std::string text;
        for (const HistoryNote& note : chartNotes(history()))
            text += note.text.english() + ";";
        return text;
    }
    std::string ends() const {
        std::string text;
        for (const ChartEnd& end : chartEnds(history())) {
            for (const std::size_t member : end.members)
                text += std::to_string(member + 1) + " ";
            text += zxidLabel(end.zxid) + (end.status ? " " + end.status.english() : "") + ";";
        }
        return text;
    }

    std::vector<ensemble::ServerView> servers;
    ZxidRecorder recorder;
    Instant now{1h};
};

TEST_F(ZxidRecording, ACrashedLeaderStaysFlatWhileTheNextEpochRises) {
    commit({1, 1180});
    become(3, Crashed);
    electServer2();
    commit({2, 640});
    EXPECT_EQ(notes(), "Server 3 crashed · no writes for 24 ms · server 2 elected in 12 ms · epoch 2;");
    EXPECT_EQ(ends(), "1 2 2·640;3 1·1,180 640 behind;");
    const Chart chart = chartOf(history(), Metric::Zxid);
    EXPECT_EQ(chart.runs.front().points.back().value, 2002) << "a gap of 182 separates the epochs";
    EXPECT_TRUE(chart.runs.back().halted);
    EXPECT_EQ(chart.runs.back().points.back().value, 1180);
    std::string axis;
    for (const ChartLabel& label : chart.labels)
        axis += label.text + "=" + plainNumber(label.value) + " ";
    EXPECT_EQ(axis, "1·0=0 1·500=500 1·1,000=1000 2·0=1362 2·500=1862 ");
    commit({2, 1820});
    EXPECT_EQ(chartOf(history(), Metric::Zxid).labels.size(), 7U) << "the step is still 500";
}

TEST_F(ZxidRecording, AHandoverIsNoLossOfTheQuorum) {
    commit({1, 10});
    for (const Sid sid : {1, 2, 3})
        report(sid, trace::StateChanged{Looking, {1, 10}, 1, trace::handoverReason(2)});
    become(1, Following);
    become(2, Leading);
    report(2, trace::Serving{2});
    EXPECT_TRUE(notes().starts_with("The leader handed over · no writes for ")) << notes();
}

TEST_F(ZxidRecording, CatchingUpIsNotedButIsNoPeakOfCommits) {
    become(1, Paused);
    commit({1, 380});
    become(1, Following);
    EXPECT_EQ(notes(), "") << "it has not caught up yet";
    commit({1, 430});
    EXPECT_EQ(notes(), "Server 1 caught up 380 transactions;");
    EXPECT_EQ(history().members[0].points.back().value(Metric::Writes), (Extremes{50, 50}));
    EXPECT_FALSE(isIdle(history()));
    commit({1, 430});
    EXPECT_TRUE(isIdle(history()));
    EXPECT_EQ(recorder.lastChange(), now - 1s);
}

TEST_F(ZxidRecording, TransactionsInFlightAreNoLag) {
    commit({1, 10});
    server(3).zxid = Zxid(1, 12);
    recorder.sample(servers, now += 1s);
    EXPECT_EQ(ends(), "1 2 3 1·10;");
    now += ZxidRecorder::kSampleInterval;
    EXPECT_EQ(ends(), "3 1·12;1 2 1·10 2 behind;");
}

TEST_F(ZxidRecording, AnUncommittedTailDoesNotCountAndItsTruncationShows) {
    commit({1, 4});
    server(3).zxid = Zxid(1, 9);
    become(3, Looking);
    become(3, Stopped);
    electServer2();
    commit({2, 7});
    EXPECT_EQ(ends(), "1 2 2·7;3 1·9 7 behind;");
    report(3, trace::LogTruncated{Zxid(1, 4)});
    EXPECT_EQ(ends(), "1 2 2·7;3 1·4 7 behind;");
}

TEST_F(ZxidRecording, LagAcrossAnUnobservedEpochIsUnknown) {
    become(1, Stopped);
    commit({5, 7});
    EXPECT_EQ(ends(), "2 3 5·7;1 1·0;");
}

TEST_F(ZxidRecording, AnIsolatedLeaderIsReplacedBeforeItNotices) {
    electServer2();
    become(3, Looking);
    EXPECT_EQ(
        notes(),
        "Server 3 lost its quorum · no writes for at least 16 ms · server 2 elected in 12 ms · epoch 2;");
    now -= 12ms;
    EXPECT_EQ(notes(), "Server 3 lost its quorum · no writes for at least 8.0 ms;")
        << "rewinding hides the result";
}

TEST_F(ZxidRecording, TheOutageIncludesTheTimeToNoticeAPausedLeader) {
    become(3, Paused);
    now += 10s;
    EXPECT_EQ(notes(), "Server 3 was paused · no writes for 10 s so far;");
    electServer2();
    EXPECT_EQ(notes(), "Server 3 was paused · no writes for 10 s · server 2 elected in 12 ms · epoch 2;");
}

TEST_F(ZxidRecording, TheElectionExcludesTheWaitForAQuorum) {
    become(1, Stopped);
    become(3, Stopped);
    become(2, Looking);
    now += 14s;
    become(1, Looking);
    report(2, trace::VoteReceived{1, Looking, {}});
    become(2, Leading);
    report(2, trace::Serving{2});
    EXPECT_EQ(chartNotes(history()).front().text.english(),
              "Server 3 was stopped · no writes for 14 s · server 2 elected in 8.0 ms · epoch 2");
}

TEST_F(ZxidRecording, TheOutageOfAPartitionBeginsWithTheCut) {
    recorder.sampleLinks({{3, 1}}, now);
    EXPECT_FALSE(recorder.hasOutage());
    recorder.sampleLinks({{3, 1}, {3, 2}}, now += 1s);
    now += 10s;
    electServer2();
    EXPECT_EQ(notes(), "Network partition · no writes for 10 s · server 2 elected in 12 ms · epoch 2;");
}

TEST_F(ZxidRecording, ServersShareALineWhileTheyAreInSync) {
    commit({1, 10});
    become(1, Stopped);
    commit({1, 20});
    server(3).zxid = Zxid(1, 22);
    recorder.sample(servers, now += 1s);
    std::string lines;
    for (const ChartRun& run : sharedRuns(history(), chartOf(history(), Metric::Zxid).runs))
        if (run.points.back().time.ms == history().to.ms)
            lines += plainNumber(run.points.back().value) + (run.shared ? " shared" : "") +
                     (run.halted ? " halted;" : ";");
    EXPECT_EQ(lines, "10 halted;20 shared;");
}

TEST_F(ZxidRecording, RejoiningOrStoppingEverythingIsNoElection) {
    become(1, Looking);
    EXPECT_EQ(notes(), "");
    for (const Sid sid : {3, 2, 1})
        become(sid, Stopped);
    EXPECT_EQ(notes(), "");
    electServer2();
    EXPECT_EQ(notes(), "Servers started · server 2 elected in 12 ms · epoch 2;");
}

TEST_F(ZxidRecording, InferredEventsYieldNoCauseDurationOrLag) {
    server(3).inferred = true;
    commit({1, 5});
    report(3, trace::Serving{1});
    become(3, Stopped);
    electServer2();
    commit({2, 7});
    EXPECT_EQ(notes(), "Election · leader: server 2 · epoch 2;");
    EXPECT_EQ(ends(), "1 2 2·7;3 1·5 last seen;");
}

TEST_F(ZxidRecording, ALateEventStillSetsTheState) {
    server(1).state = Looking;
    recorder.sample(servers, now + 1s, true);
    become(1, Following);
    now += 2s;
    EXPECT_EQ(history().members[0].phases.back().state, Following);
}

TEST_F(ZxidRecording, OldRecordsAreDiscarded) {
    electServer2();
    now += ZxidRecorder::kKept;
    commit({2, 1});
    const MetricHistory all = recorder.history(now, 1h, 1h);
    EXPECT_TRUE(all.notes.empty());
    EXPECT_EQ(all.members[0].phases.size(), 1U);
}

} // namespace
} // namespace zk::health::recorder_test
