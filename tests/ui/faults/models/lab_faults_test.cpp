// Tests the list of active faults, the list of sessions and the request trace against a fake injector.
#include "tests/ui/faults/fake_injector.h"
#include "tests/ui/support/patience.h"
#include "ui/bridge/request_feed.h"
#include "ui/faults/models/lab_session_list.h"
#include "ui/faults/models/request_trace.h"
#include "ui/replay/models/classroom_ensemble.h"

#include <gtest/gtest.h>

#include <QAbstractItemModelTester>
#include <QSignalSpy>
#include <QTest>

namespace viv::test {
namespace {

using std::chrono::milliseconds;
using zk::ensemble::FaultKind;

class LabFaultsTest : public testing::Test {
  protected:
    using Texts = std::vector<std::string>;
    using State = RequestTrace::State;

    LabFaultsTest() {
        lab->open = {{0xa, 1, "127.0.0.1:5001", {}, 0}, {0xb, 2, "127.0.0.1:5002", {}, 3}};
        faults.setEnsemble(&live);
    }
    static bool wait(const std::function<bool()>& condition) {
        return QTest::qWaitFor(condition, kPatienceMs);
    }
    Texts listed() const {
        Texts texts;
        for (const ActiveFault& fault : listFaults(faults.view()))
            texts.push_back(fault.text.toStdString());
        return texts;
    }
    bool lists(const Texts& texts) {
        return wait([&] { return listed() == texts; });
    }
    static std::string cell(const QAbstractItemModel& model, int row, int column) {
        return model.index(row, column).data().toString().toStdString();
    }
    // Reports requests for the paths /first, /first+1 and so on, and waits until the trace has received them.
    void send(RequestTrace& trace, std::size_t first, std::size_t count, std::uint64_t skipped = 0) {
        ASSERT_TRUE(wait([&] { return trace.state() == State::Tracing; }));
        QSignalSpy received(&trace, &RequestTrace::statusChanged);
        for (std::size_t each = first; each < first + count; ++each)
            (*lab->sink.lock())({0xb, 2, {}, {}, "getData", "/" + std::to_string(each), "OK", {}, false},
                                std::exchange(skipped, 0));
        ASSERT_TRUE(wait([&] { return !received.isEmpty(); }));
    }

    std::shared_ptr<FakeLab> lab = std::make_shared<FakeLab>(3);
    LiveEnsemble live{lab, false};
    LabFaults faults;
};

TEST_F(LabFaultsTest, EachFaultIsListedAndEndsIndependently) {
    faults.inject({FaultKind::Stall, 0xb});
    faults.inject({FaultKind::Delay, 0xb, milliseconds(200), milliseconds(50)});
    faults.inject({FaultKind::LoseReply, 0xb});
    faults.inject({FaultKind::SlowDisk, 2, milliseconds(500)});
    faults.cutLinks({{2, 1}}, true);
    faults.inject({FaultKind::DelayLink, 1, milliseconds(70), {}, 3});
    faults.inject({FaultKind::DelayLink, 3, milliseconds(70), {}, 1});

    Texts expected{"Session 0xb: traffic stalled",
                   "Session 0xb: latency 200 ms, jitter 50 ms",
                   "Session 0xb: next write loses its response",
                   "Server 2: disk slowed by 500 ms",
                   "Link 2 → 1: cut",
                   "Link 1 ↔ 3: delayed by 70 ms"};
    ASSERT_TRUE(lists(expected)) << testing::PrintToString(listed());
    EXPECT_EQ(serverFaultLabels(faults.view(), 2).toStdString(), "Slow disk · Link cut");
    EXPECT_EQ(sessionMarks(true, faults.ofSession(0xb)).toStdString(),
              "Stalled · Delayed · Loses next response · This console");

    while (!expected.empty()) {
        faults.end(listFaults(faults.view()).front());
        expected.erase(expected.begin());
        ASSERT_TRUE(lists(expected)) << testing::PrintToString(listed());
    }
}

TEST_F(LabFaultsTest, TheLinksOfAnIsolatedServerAreOneFault) {
    faults.cutLinks(linksOfServer(faults.view(), 3), true);
    ASSERT_TRUE(lists({"Server 3: isolated"}));
    EXPECT_EQ(serverFaultLabels(faults.view(), 1), QString());
    faults.cutLinks({{3, 2}}, false);
    EXPECT_TRUE(lists({"Link 1 ↔ 3: cut", "Link 2 → 3: cut"}));
}

TEST_F(LabFaultsTest, ReportsTheResultOfAnOperation) {
    QSignalSpy succeeded(&faults, &LabFaults::succeeded), failed(&faults, &LabFaults::failed);
    faults.inject({FaultKind::Expire, 0xb});
    lab->refusal = zk::Sentence::data("No such session.");
    faults.inject({FaultKind::Disconnect, 0xb});
    ASSERT_TRUE(wait([&] { return !failed.isEmpty(); }));
    ASSERT_EQ(succeeded.size(), 1);
    EXPECT_EQ(succeeded[0][0].toString().toStdString(), "Session 0xb has expired.");
    EXPECT_EQ(failed[0][0].toString().toStdString(), "No such session.");
}

TEST_F(LabFaultsTest, CutLinksAreClearedWithoutAnInjector) {
    LiveEnsemble plain(std::make_shared<FakeEnsemble>(2), false);
    faults.setEnsemble(&plain);
    EXPECT_FALSE(faults.isAvailable());
    faults.cutLinks({{1, 2}, {2, 1}}, true);
    ASSERT_TRUE(lists({"Link 1 ↔ 2: cut"}));
    faults.clear();
    EXPECT_TRUE(lists({}));
}

TEST_F(LabFaultsTest, TheClassroomRecordsEachChangeToALinkOnce) {
    ClassroomEnsemble ensemble(live, nullptr);
    const Recording& recording = ensemble.recording();
    ensemble.isolate(3, true);
    ASSERT_TRUE(lists({"Server 3: isolated"}));
    EXPECT_EQ(recording.sceneAt(recording.end()).cuts.size(), 4U);
    faults.end(listFaults(faults.view()).front());
    ASSERT_TRUE(lists({}));
    EXPECT_TRUE(recording.sceneAt(recording.end()).cuts.empty());
    EXPECT_EQ(recording.links().size(), 8U);
}

TEST_F(LabFaultsTest, TheConsolesSessionsAreListedLast) {
    faults.setConsoleSessions([] { return LabFaults::SessionIds{0xa}; });
    LabSessionList list(faults, 0);
    const QAbstractItemModelTester tester(&list, QAbstractItemModelTester::FailureReportingMode::Fatal);
    ASSERT_TRUE(wait([&] { return list.isLoaded(); }));
    EXPECT_EQ(cell(list, 0, LabSessionList::Id), "0xb");
    EXPECT_EQ(cell(list, 0, LabSessionList::Ephemerals), "3");
    EXPECT_EQ(cell(list, 1, LabSessionList::Status), "This console");
    lab->refusal = zk::Sentence::data("No server is serving.");
    ASSERT_TRUE(wait([&] { return !list.isLoaded(); }));
    EXPECT_EQ(list.problem().toStdString(), "No server is serving.");
    EXPECT_EQ(list.rowCount(), 2);
}

TEST_F(LabFaultsTest, APausedTraceCollectsRequestsUntilItResumes) {
    RequestTrace trace(faults, 0xb);
    const QAbstractItemModelTester tester(&trace, QAbstractItemModelTester::FailureReportingMode::Fatal);
    send(trace, 0, 2);
    trace.setPaused(true);
    (*lab->sink.lock())({0xb, 1, {}, std::chrono::microseconds(1500), "create", "/a\nb", "OK", {}, true}, 0);
    send(trace, 2, 1, 7);
    EXPECT_EQ(trace.rowCount(), 2);
    trace.setPaused(false);
    ASSERT_EQ(trace.rowCount(), 4);
    EXPECT_EQ(cell(trace, 2, RequestTrace::Path), "/a\\x0ab");
    EXPECT_EQ(cell(trace, 2, RequestTrace::Outcome), "OK, response lost");
    EXPECT_EQ(cell(trace, 2, RequestTrace::Took), "1.50 ms");
    EXPECT_EQ(trace.statusText().toStdString(),
              "Tracing. Requests: 4. Skipped because they arrived too quickly: 7.");
    trace.clear();
    EXPECT_EQ(trace.rowCount(), 0);
    EXPECT_EQ(trace.statusText().toStdString(), "Tracing. Requests: 0.");
}

TEST_F(LabFaultsTest, ATraceIsBounded) {
    constexpr std::size_t kBatch = RequestFeed::kLargestBatch, kKept = RequestTrace::kMaxRequests;
    RequestTrace trace(faults, 0xb);
    std::size_t sent = 0;
    for (const bool paused : {false, true}) {
        trace.setPaused(paused);
        for (std::size_t each = 0; each <= kKept; each += kBatch, sent += kBatch)
            send(trace, sent, kBatch + 1); // The last request of each batch is skipped.
        trace.setPaused(false);
        ASSERT_EQ(trace.rowCount(), int(kKept));
        EXPECT_EQ(cell(trace, 0, RequestTrace::Path), "/" + std::to_string(sent - kKept));
    }
    EXPECT_TRUE(trace.statusText().endsWith(
        QStringLiteral("are kept. Skipped because they arrived too quickly: 6.")));
}

TEST_F(LabFaultsTest, ATraceShowsAGapWithoutCountingItAsARequest) {
    RequestTrace trace(faults, 0xb);
    (*lab->sink.lock())(zk::ensemble::TracedRequest::gap(0xb, 2, {}), 0);
    send(trace, 0, 1);
    ASSERT_EQ(trace.rowCount(), 2);
    EXPECT_EQ(cell(trace, 0, RequestTrace::Path), "Requests to server 2 may be missing here.");
    EXPECT_EQ(trace.statusText().toStdString(), "Tracing. Requests: 1. Some requests may be missing.");

    trace.clear();
    EXPECT_EQ(trace.statusText().toStdString(), "Tracing. Requests: 0.");
}

TEST_F(LabFaultsTest, ATraceStopsWithTheProcessThatItTraces) {
    RequestTrace first(faults, 0xb);
    send(first, 0, 1);
    lab->hostExited = true;
    live.look();
    EXPECT_EQ(first.state(), State::HostExited);

    const auto nextLab = std::make_shared<FakeLab>(3);
    nextLab->open = lab->open;
    LiveEnsemble next(nextLab, true);
    faults.setEnsemble(&next);
    const RequestTrace second(faults, 0xb);
    ASSERT_TRUE(wait([&] { return second.state() == State::Tracing; }));
    EXPECT_EQ(first.state(), State::HostExited);
    EXPECT_EQ(first.rowCount(), 1);

    // The lab can also be replaced before the exit of its process has been reported.
    LiveEnsemble last(std::make_shared<FakeLab>(3), true);
    faults.setEnsemble(&last);
    EXPECT_EQ(second.state(), State::HostExited);
}

TEST_F(LabFaultsTest, ATraceReportsWhyItEnded) {
    RequestTrace trace(faults, 0xb);
    send(trace, 0, 1);
    faults.inject({FaultKind::Expire, 0xb});
    ASSERT_TRUE(wait([&] { return trace.state() == State::SessionEnded; }));
    EXPECT_EQ(trace.rowCount(), 1);

    lab->refusal = zk::Sentence::data("No such session.");
    const RequestTrace refused(faults, 0xb);
    ASSERT_TRUE(wait([&] { return refused.state() == State::Failed; }));
    EXPECT_EQ(refused.statusText().toStdString(), "No such session.");

    bool closed = false;
    live.shutDown([&closed](const QString&) { closed = true; });
    ASSERT_TRUE(wait([&] { return closed; }));
    EXPECT_TRUE(lab->sink.expired());
    faults.setEnsemble(nullptr);
    EXPECT_EQ(trace.state(), State::LabClosed);
}

} // namespace
} // namespace viv::test
