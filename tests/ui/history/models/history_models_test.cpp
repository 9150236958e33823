// The models of the History page: the timeline, the transactions and the versions of a znode.
#include "tests/ui/support/deleted_config.h"
#include "tests/ui/support/patience.h"
#include "ui/bridge/text.h"
#include "ui/history/models/history_moments.h"
#include "ui/history/models/open_directory.h"
#include "ui/history/models/transaction_model.h"
#include "ui/history/models/versions_model.h"
#include "ui/history/models/write_timeline.h"

#include <gtest/gtest.h>

#include <QAbstractItemModelTester>
#include <QFile>
#include <QSignalSpy>
#include <QTest>

namespace viv::test {
namespace {

class HistoryModels : public testing::Test, protected DeletedConfig {
  protected:
    static bool wait(const std::function<bool()>& condition) {
        return QTest::qWaitFor(condition, kPatienceMs);
    }
    static void filter(TransactionModel& model, const char* text) {
        model.setFilter(QString::fromUtf8(text));
        ASSERT_TRUE(wait([&] { return !model.progress(); }));
    }
    void TearDown() override { BackgroundTask::waitForAll(); }
};

TEST_F(HistoryModels, TimelineMarksEventsAndZoomsWithinTheLogs) {
    using MarkerKind = WriteTimeline::Marker::Kind;
    WriteTimeline timeline;
    timeline.setDirectory(files.open());
    ASSERT_TRUE(
        wait([&] { return !timeline.markers().empty() && timeline.markers()[0].kind == MarkerKind::Burst; }));
    const WriteTimeline::Marker burst = timeline.markers()[0];
    EXPECT_EQ(burst.zxid, intact);
    EXPECT_EQ(burst.path, "/app/config");
    EXPECT_EQ(burst.label.toStdString(), "8 deletes in 1 s");
    EXPECT_EQ(std::ranges::count(timeline.markers(), MarkerKind::Snapshot, &WriteTimeline::Marker::kind), 2);
    EXPECT_FALSE(timeline.adjacentBurst(intact, true));
    EXPECT_TRUE(timeline.adjacentBurst(files.last(), false));
    EXPECT_GT(timeline.stepBar(intact, true), intact);
    EXPECT_LT(timeline.stepBar(intact, false), intact);

    const std::int64_t from = timeline.from(), to = timeline.to();
    timeline.zoom(1e12, burst.ms);
    EXPECT_EQ(timeline.to() - timeline.from(), WriteTimeline::kShortestRangeMs);
    EXPECT_TRUE(timeline.from() <= burst.ms && burst.ms <= timeline.to());
    timeline.pan(to - from);
    EXPECT_EQ(timeline.to(), to);
    timeline.zoom(1e-12, to);
    EXPECT_EQ(timeline.from(), from);
    EXPECT_FALSE(timeline.isZoomed());
}

TEST_F(HistoryModels, TransactionsAreFilteredReadInAWindowAndExported) {
    OpenDirectory open(files.location());
    ASSERT_TRUE(wait([&] { return open.tree() != nullptr; }));
    TransactionModel model(open);
    const QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::Fatal);
    filter(model, "");
    EXPECT_GE(model.total().value_or(0), open.directory()->size());
    filter(model, "op:delete path:/app/config");
    ASSERT_EQ(model.size(), kDeleted);
    EXPECT_EQ(model.countUpTo(intact), 0U);
    model.setWindow(6, 5);
    ASSERT_EQ(model.rowCount(), 2);
    ASSERT_TRUE(wait([&] { return model.operationAt(1) != nullptr; }));
    EXPECT_EQ(model.index(1, TransactionModel::Path).data().toString().toStdString(), "/app/config");

    const QSignalSpy exported(&model, &TransactionModel::exported);
    QFile file(fromUtf8(files.folder() + "/deletes.jsonl"));
    model.exportTo(file.fileName());
    ASSERT_TRUE(wait([&] { return exported.count() == 1; }));
    ASSERT_TRUE(file.open(QIODevice::ReadOnly));
    const QByteArray lines = file.readAll();
    EXPECT_TRUE(lines.startsWith('{'));
    EXPECT_EQ(std::size_t(lines.count('\n')), kDeleted);
    model.exportTo(fromUtf8(files.logs() + "/deletes.csv"));
    EXPECT_TRUE(model.problem().contains(QLatin1String("inside the data directory")));

    filter(model, "op:destroy");
    EXPECT_TRUE(model.problem().contains(QLatin1String("destroy")));
    EXPECT_FALSE(model.isCurrent());
    EXPECT_EQ(withFilterCondition(QStringLiteral("path:\"/a b\" op:delete"), QStringLiteral("path"),
                                  QStringLiteral("/c d"))
                  .toStdString(),
              "op:delete path:\"/c d\"");
}

TEST_F(HistoryModels, VersionsAreComparedWithThePreviousOne) {
    const auto directory = files.open();
    const std::string path = "/app/config/db";
    const zk::inspect::Versions versions = zk::inspect::versionsOf(*directory, path).value();
    const auto& list = versions.list;
    ASSERT_EQ(list.size(), 4U);
    VersionsModel model;
    const QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::Fatal);
    model.setVersions(directory, versions);
    EXPECT_EQ(model.index(0, VersionsModel::What).data().toString().toStdString(), "deleted");
    EXPECT_EQ(model.rowAt(changed), 2);
    EXPECT_EQ(model.rowAt(zk::Zxid()), 3);

    const VersionTexts value = versionTextsOf(list[0], list[1], path);
    EXPECT_NE(value.before.value_or("").revealed.find("10.0.0.7"), std::string::npos);
    EXPECT_NE(value.after.revealed.find("10.0.0.9"), std::string::npos);
    const VersionTexts acl = versionTextsOf(list[1], list[2], path);
    EXPECT_NE(acl.before.value_or("").revealed.find("anyone"), std::string::npos);
    EXPECT_NE(acl.after.revealed.find("10.0.0.0/8"), std::string::npos);
    EXPECT_FALSE(versionTextsOf(std::nullopt, list[1], path).before) << "the previous value is unknown";

    const zk::inspect::Version deletion =
        zk::inspect::versionsOf(*directory, "/app/config").value().list.back();
    EXPECT_EQ(momentOfVersion(*directory, "/app/config", deletion, {}).value(), intact)
        << "the descendants were deleted first";
    EXPECT_EQ(adjacentZxid(*directory, adjacentZxid(*directory, intact, true), false), intact);
}

} // namespace
} // namespace viv::test
