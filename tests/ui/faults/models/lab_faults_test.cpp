// Tests the list of active faults and the list of sessions against a fake injector.
#include "tests/ui/faults/fake_injector.h"
#include "tests/ui/support/patience.h"
#include "ui/faults/models/lab_session_list.h"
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

} // namespace
} // namespace viv::test
