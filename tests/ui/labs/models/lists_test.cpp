// The models that are lists: servers, log, stat, ACL.
#include "ui/labs/models/log_model.h"
#include "ui/labs/models/servers_model.h"
#include "ui/value/models/acl_model.h"
#include "ui/znode/models/stat_model.h"

#include <gtest/gtest.h>

#include <QAbstractItemModelTester>
#include <QSignalSpy>

namespace viv {
namespace {

using Mode = QAbstractItemModelTester::FailureReportingMode;
using zk::ensemble::ServerView;
using zk::trace::Event;
using zk::trace::ServerState;
using zk::trace::Severity;

ServerView server(zk::Sid sid, ServerState state = ServerState::Stopped) {
    ServerView view;
    view.sid = sid;
    view.state = state;
    return view;
}

TEST(Servers, TellOnlyTheRowsThatChanged) {
    ServersModel model;
    const QAbstractItemModelTester tester(&model, Mode::Fatal);
    model.setServers({server(2), server(1), server(3)});
    ASSERT_EQ(model.rowCount(), 3);
    EXPECT_EQ(model.at(0).sid, 1);
    QSignalSpy changes(&model, &QAbstractItemModel::dataChanged);
    model.setServers({server(1), server(2, ServerState::Leading), server(3)});
    ASSERT_EQ(changes.size(), 1);
    EXPECT_EQ(changes[0][0].toModelIndex().row(), 1);
    model.setServers({server(1), server(2, ServerState::Leading), server(3)});
    EXPECT_EQ(changes.size(), 1);
}

TEST(Servers, OneThatIsAddedIsOneRow) {
    ServersModel model;
    const QAbstractItemModelTester tester(&model, Mode::Fatal);
    model.setServers({server(1), server(2)});
    QSignalSpy inserted(&model, &QAbstractItemModel::rowsInserted),
        reset(&model, &QAbstractItemModel::modelReset);
    model.setServers({server(1), server(2), server(3)});
    EXPECT_EQ(inserted.size(), 1);
    EXPECT_EQ(reset.size(), 0);
    model.setServers({server(7)});
    EXPECT_EQ(reset.size(), 1);
}

Event said(std::string text, Severity severity = Severity::Info, zk::Sid sid = 1) {
    return {{}, {}, sid, zk::trace::Log{severity, zk::Sentence::data(std::move(text))}};
}

TEST(Log, ShowsWhatPassesTheFilter) {
    LogModel model;
    const QAbstractItemModelTester tester(&model, Mode::Fatal);
    model.append({said("one"), said("disk is full", Severity::Error, 2), said("three", Severity::Warning)});
    EXPECT_EQ(model.rowCount(), 3);
    model.setFilter({.atLeast = Severity::Warning, .server = {}, .words = {}});
    EXPECT_EQ(model.rowCount(), 2);
    model.append({said("four"), said("five", Severity::Error)});
    EXPECT_EQ(model.rowCount(), 3);
    model.setFilter({.atLeast = Severity::Info, .server = 2, .words = {}});
    EXPECT_EQ(model.rowCount(), 1);
    model.setFilter({.atLeast = Severity::Info, .server = {}, .words = QStringLiteral("DISK")});
    ASSERT_EQ(model.rowCount(), 1);
    EXPECT_TRUE(model.index(0, LogModel::Text).data().toString().contains(QStringLiteral("disk is full")));
    model.setFilter({});
    EXPECT_EQ(model.rowCount(), 5);
}

TEST(Log, ElectionsCanBeReadWithoutWhatElseHappens) {
    LogModel model;
    const auto event = [](zk::trace::What what) { return Event{{}, {}, 1, std::move(what)}; };
    model.append({said("one"), event(zk::trace::VoteSent{}), event(zk::trace::LinkUp{}),
                  event(zk::trace::ElectionDecided{})});
    LogModel::Filter elections;
    elections.elections = true;
    model.setFilter(elections);
    ASSERT_EQ(model.rowCount(), 2);
    EXPECT_TRUE(
        model.index(1, LogModel::Text).data().toString().startsWith(QStringLiteral("election decided")));
    LogModel copy;
    copy.copy(model);
    EXPECT_EQ(copy.rowCount(), 4) << "with a filter of its own";
}

TEST(Log, OfOneBatchIsOneInsertAndTransactionsHaveNoLine) {
    LogModel model;
    QSignalSpy inserted(&model, &QAbstractItemModel::rowsInserted);
    const Event committed{{}, {}, 1, zk::trace::Committed{}};
    model.append({said("a"), committed, said("b")});
    EXPECT_EQ(inserted.size(), 1);
    EXPECT_EQ(model.rowCount(), 2);
    model.append({committed});
    EXPECT_EQ(inserted.size(), 1);
}

TEST(Log, ForgetsTheOldestAtItsLimit) {
    LogModel model(100);
    const QAbstractItemModelTester tester(&model, Mode::Fatal);
    model.setFilter({.atLeast = Severity::Info, .server = {}, .words = QStringLiteral("7")});
    for (int i = 0; i < 250; ++i)
        model.append({said(std::to_string(i))});
    EXPECT_LE(model.total(), 100U);
    EXPECT_GE(model.total(), 90U);
    EXPECT_TRUE(
        model.index(model.rowCount() - 1, LogModel::Text).data().toString().contains(QStringLiteral("247")));
    model.setFilter({});
    EXPECT_EQ(model.rowCount(), int(model.total()));
}

TEST(Stat, HasEveryFieldReadableAndRaw) {
    StatModel model;
    const QAbstractItemModelTester tester(&model, Mode::Fatal);
    zk::jute::Stat stat;
    stat.czxid = zk::Zxid(4, 1287);
    stat.ephemeralOwner = 0x100000000000007;
    stat.dataLength = 348;
    model.setStat(stat, 0);
    ASSERT_EQ(model.rowCount(), 11);
    EXPECT_EQ(model.index(0, StatModel::Readable).data().toString().toStdString(), "epoch 4, counter 1287");
    EXPECT_EQ(model.index(0, StatModel::Raw).data().toString().toStdString(), "0x400000507");
    EXPECT_EQ(model.index(8, StatModel::Readable).data().toString().toStdString(),
              "session 0x100000000000007");
    EXPECT_EQ(model.index(9, StatModel::Readable).data().toString().toStdString(), "348 B");
    stat.ephemeralOwner = zk::tree::kContainerOwner;
    model.setStat(stat, 0);
    EXPECT_TRUE(model.index(8, StatModel::Readable).data().toString().contains(QStringLiteral("container")));
}

TEST(Stat, KnowsTheKindsOfOwners) {
    zk::jute::Stat stat;
    EXPECT_FALSE(isEphemeral(stat));
    stat.ephemeralOwner = 5;
    EXPECT_TRUE(isEphemeral(stat));
    stat.ephemeralOwner = zk::tree::kContainerOwner;
    EXPECT_TRUE(isContainer(stat) && !isEphemeral(stat));
    stat.ephemeralOwner = std::int64_t(0xff00000000001234);
    EXPECT_TRUE(isTtl(stat) && !isEphemeral(stat) && !isContainer(stat));
}

TEST(AclTable, HasACheckBoxForEachPermission) {
    AclModel model;
    const QAbstractItemModelTester tester(&model, Mode::Fatal);
    model.setAcl({{31, {"world", "anyone"}}, {1, {"digest", "u:x"}}, {0, {"ip", "10.0.0.0/8"}}});
    for (int column = AclModel::Create; column <= AclModel::Admin; ++column) {
        EXPECT_TRUE(model.index(0, column).data(Qt::CheckStateRole).toBool());
        EXPECT_EQ(model.index(1, column).data(Qt::CheckStateRole).toBool(), column == AclModel::Read);
        EXPECT_FALSE(model.index(2, column).data(Qt::CheckStateRole).toBool());
    }
    EXPECT_EQ(model.index(2, AclModel::Scheme).data().toString().toStdString(), "ip");
}

} // namespace
} // namespace viv
