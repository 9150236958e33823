#include "ui/operate/views/space_page.h"

#include "tests/ui/support/fake_monitor.h"
#include "tests/ui/support/fakes.h"
#include "tests/ui/support/lab_window.h"
#include "ui/bridge/text.h"
#include "ui/operate/models/space_scans.h"
#include "ui/operate/views/space_table.h"
#include "ui/operate/views/treemap_view.h"

#include <QAbstractItemModelTester>
#include <QApplication>
#include <QComboBox>
#include <QContextMenuEvent>
#include <QDir>
#include <QFile>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QTabBar>

namespace viv::test {
namespace {

class SpacePages : public testing::Test {
  protected:
    using Lines = std::vector<std::string>;

    SpacePages() {
        add("/app", 3);
        add("/app/config", 900'000);
        add("/jobs");
        add("/jobs/queue");
        addJobs(30);
        reopen();
    }

    void add(std::string path, std::size_t bytes = 0) {
        dialer.inZooKeeper([&](FakeZooKeeper& keeper) {
            keeper.create(path, std::string(bytes, 'x'), zk::jute::CreateMode::Persistent, 0, nullptr);
        });
    }
    void addJobs(int count) {
        dialer.inZooKeeper([&](FakeZooKeeper& keeper) {
            for (int index = 0; index < count; ++index) {
                std::string path = "/jobs/queue/job-";
                keeper.create(path, "1", zk::jute::CreateMode::PersistentSequential, 0, nullptr);
            }
        });
    }
    int listings() {
        int count = 0;
        dialer.inZooKeeper([&](FakeZooKeeper& keeper) { count = keeper.listings; });
        return count;
    }

    // Simulates a restart of the console.
    void reopen(bool withDirectory = true) {
        page.reset();
        health.reset();
        health = std::make_unique<EnsembleHealth>(monitors, session, withDirectory ? directory() : QString());
        recreatePage();
        EXPECT_TRUE(
            QTest::qWaitFor([this] { return scans().isLoaded() && session.connected(); }, kPatienceMs));
    }
    void recreatePage() {
        page = std::make_unique<SpacePage>(*health);
        QObject::connect(page.get(), &SpacePage::znodeRequested,
                         [this](const std::string& path) { opened.push_back(path); });
        page->resize(1060, 560);
        page->show();
    }
    QString directory() const { return folder.filePath(QStringLiteral("ensemble")); }
    QStringList savedFiles() const { return QDir(directory()).entryList({QStringLiteral("space-*")}); }

    template <class T>
    T& part(const char* name = "") {
        return *page->findChild<T*>(*name == '\0' ? QString() : QString::fromLatin1(name));
    }
    SpaceScans& scans() { return SpaceScans::of(*health); }
    SpaceTable& table() { return part<SpaceTable>(); }
    std::string label(const char* name) { return part<QLabel>(name).text().toStdString(); }
    bool statusHas(const char* text) { return label("spaceStatus").find(text) != std::string::npos; }
    void waitForScan() {
        EXPECT_TRUE(QTest::qWaitFor([this] { return scans().running() == nullptr; }, kPatienceMs));
    }
    void startScan(const char* root) {
        part<QComboBox>("spaceRoot").setEditText(QString::fromUtf8(root));
        part<QPushButton>("spaceScan").click();
    }
    void scan(const char* root = "/") {
        startScan(root);
        waitForScan();
    }
    // Starts a scan that takes a minute at its rate limit, and waits for its first progress.
    void startSlowScan() {
        addJobs(6000);
        scans().setRate(100);
        startScan("/");
        EXPECT_TRUE(QTest::qWaitFor([this] { return !statusHas("measured: 0"); }, kPatienceMs));
    }
    std::string line(int row) {
        QStringList cells;
        for (int column = 0; column < table().model()->columnCount(); ++column)
            cells += table().model()->index(row, column).data().toString();
        return cells.join(QLatin1Char('|')).toStdString();
    }
    Lines lines() {
        Lines all;
        for (int row = 0; row < table().model()->rowCount(); ++row)
            all.push_back(line(row));
        return all;
    }
    std::string current() {
        return table().currentIndex().siblingAtColumn(0).data().toString().toStdString();
    }

    QTemporaryDir folder;
    FakeDialer dialer;
    FakeMonitorService monitors;
    Session session{dialer, {}};
    std::unique_ptr<EnsembleHealth> health;
    std::unique_ptr<SpacePage> page;
    Lines opened;
};

TEST_F(SpacePages, ScansOnlyOnRequestAndListsSubtreesValuesAndChildLists) {
    const QAbstractItemModelTester tester(table().model(),
                                          QAbstractItemModelTester::FailureReportingMode::Fatal);
    EXPECT_TRUE(part<QLabel>("spaceIntroduction").isVisible());
    EXPECT_EQ(listings(), 0);
    scan();
    EXPECT_TRUE(statusHas("Znodes: 36."));
    EXPECT_EQ(lines(), (Lines{"jobs|32|30 B", "app|2|878.9 kB", "zookeeper|1|0 B"}));
    part<QComboBox>("spaceArea").setCurrentIndex(1);
    EXPECT_EQ(line(0), "app|2|878.9 kB");
    EXPECT_EQ(current(), "jobs") << "sorting keeps the selection";

    part<QTabBar>().setCurrentIndex(1);
    EXPECT_EQ(line(0), "/app/config|878.9 kB|85.8%|145.0 kB");
    part<QTabBar>().setCurrentIndex(2);
    EXPECT_TRUE(line(0).starts_with("/jobs/queue|30|628 B|0.0%|")) << line(0);
    QTest::mouseClick(table().header()->viewport(), Qt::LeftButton, {}, {40, 5});
    EXPECT_TRUE(line(0).starts_with("/|3|"));

    const Lines& surveyed = monitors.last().surveyed;
    EXPECT_EQ(std::ranges::count(surveyed, "/jobs/queue") + std::ranges::count(surveyed, "/app/config"), 2);
    dialer.inZooKeeper(
        [](FakeZooKeeper& keeper) { EXPECT_EQ(keeper.valuesRead + int(keeper.watches()), 0); });
}

TEST_F(SpacePages, TheMonitorKnowsThatAScanIsTheConsolesOwn) {
    scan();
    EXPECT_EQ(monitors.last().ownSessions, std::vector{session.status().session});
}

TEST_F(SpacePages, FollowsThePacketLimit) {
    reopen(false);
    scan();
    page->showPath("/app/config");
    MonitorSettings settings;
    settings.packetLimit = 500'000;
    health->setSettings(settings);
    monitors.publish(healthyThreeMembers());
    EXPECT_EQ(line(0), "/app/config|878.9 kB|180.0%|exceeded");
}

TEST_F(SpacePages, TheKeyboardDrillsDownAndUpInTheTableAndTheTreemap) {
    scan();
    QTest::keyClick(&table(), Qt::Key_Right);
    EXPECT_EQ(label("spaceLocation"), "/jobs");
    QTest::keyClick(&table(), Qt::Key_Return);
    QTest::keyClick(&table(), Qt::Key_Left);
    EXPECT_EQ(current(), "jobs");

    auto& treemap = part<TreemapView>();
    for (const Qt::Key key : {Qt::Key_Right, Qt::Key_Down})
        if (current() == "jobs") QTest::keyClick(&treemap, key);
    EXPECT_EQ(current(), "app");
    EXPECT_TRUE(treemap.accessibleDescription().startsWith(QLatin1String("/app\nZnodes: 2")));
    QTest::keyClick(&treemap, Qt::Key_Space);
    EXPECT_EQ(lines(), (Lines{"config|1|878.9 kB", "(this znode)|1|3 B"}));
    QTest::keyClick(&treemap, Qt::Key_Return);
    QTest::keyClick(&treemap, Qt::Key_Backspace);
    EXPECT_EQ(current(), "app");
    EXPECT_EQ(opened, (Lines{"/jobs/queue", "/app/config"}));
}

TEST_F(SpacePages, ADoubleClickOnASubtreeInTheTableShowsItsChildren) {
    scan();
    QTest::mouseDClick(table().viewport(), Qt::LeftButton, {}, {80, 12});
    EXPECT_EQ(label("spaceLocation"), "/jobs");
    EXPECT_EQ(opened, Lines{});
}

TEST_F(SpacePages, TheMouseDrillsDownAndOpensWhatWasClicked) {
    scan();
    auto& treemap = part<TreemapView>();
    const QPoint queue = treemap.tileOf("/jobs/queue").center().toPoint();
    QTest::mouseClick(&treemap, Qt::LeftButton, {}, queue);
    EXPECT_EQ(current(), "queue");
    QTest::mouseDClick(&treemap, Qt::LeftButton, {}, queue);
    EXPECT_EQ(opened, Lines{"/jobs/queue"});

    QTest::mouseClick(table().viewport(), Qt::LeftButton, {}, {12, 12});
    EXPECT_EQ(label("spaceLocation"), "/jobs/queue");
    QContextMenuEvent menuKey(QContextMenuEvent::Keyboard, {}, {});
    QApplication::sendEvent(&table(), &menuKey);
    part<QMenu>().actions().front()->trigger();
    EXPECT_EQ(opened.back(), "/jobs/queue/job-0000000000");
}

TEST_F(SpacePages, ShowsTheLatestScanAfterARestartAndTheGrowthSinceAChosenOne) {
    scan();
    addJobs(5);
    scan();
    addJobs(2);
    add("/new", 7);
    scan();

    const int before = listings();
    reopen();
    EXPECT_EQ(listings(), before);
    EXPECT_EQ(lines(), (Lines{"jobs|39|+2|37 B|+2 B", "app|2|0|878.9 kB|0", "new|1|+1|7 B|+7 B",
                              "zookeeper|1|0|0 B|0"}));

    part<QComboBox>("spaceBaseline").setCurrentIndex(2);
    EXPECT_EQ(line(0), "jobs|39|+7|37 B|+7 B");
    part<QComboBox>("spaceBaseline").setCurrentIndex(0);
    EXPECT_EQ(line(0), "jobs|39|37 B");

#ifndef _WIN32
    const auto others = QFile::ReadGroup | QFile::ReadOther;
    EXPECT_FALSE(QFile::permissions(QDir(directory()).filePath(savedFiles().front())) & others);
#endif
}

TEST_F(SpacePages, KeepsScansInMemoryWithoutADirectoryEvenIfThePageIsRecreated) {
    reopen(false);
    scan();
    addJobs(1);
    startScan("/");
    recreatePage();
    waitForScan();
    EXPECT_EQ(line(0), "jobs|33|+1|31 B|+1 B");
    EXPECT_TRUE(savedFiles().isEmpty());
}

TEST_F(SpacePages, DeletesTheOldestScansButNeverAFileThatItCannotRead) {
    const auto save = [this](std::size_t count, bool differentRoots) {
        SpaceStore store(directory());
        EXPECT_TRUE(QTest::qWaitFor([&] { return store.isLoaded(); }, kPatienceMs));
        for (std::size_t index = 0; index < count; ++index) {
            const auto summary = std::make_shared<zk::queries::SpaceSummary>();
            summary->root = differentRoots ? "/r" + std::to_string(index) : "/";
            summary->time = {1'700'000'000'000};
            summary->znodes.push_back({{summary->root, 1, 0, 0}, 0, 0, 0});
            store.add(summary);
        }
    };

    save(SpaceStore::kScansPerRoot + 2, false);
    EXPECT_EQ(std::size_t(savedFiles().size()), SpaceStore::kScansPerRoot);

    QFile newer(QDir(directory()).filePath(QStringLiteral("space-1.json")));
    ASSERT_TRUE(newer.open(QIODevice::WriteOnly));
    newer.write(R"({"format": "vivarium-space", "version": 2})");
    newer.close();
    save(SpaceStore::kScans, true);
    EXPECT_EQ(std::size_t(savedFiles().size()), SpaceStore::kScans + 1);
    EXPECT_TRUE(newer.exists());

    reopen();
    EXPECT_TRUE(statusHas("Scan of /r29 "));
    EXPECT_NE(label("spaceProblem").find("space-1.json: the scan has format version 2"), std::string::npos);
}

TEST_F(SpacePages, ACancelledScanIsShownAsPartialAndIsNeitherSavedNorCompared) {
    scan();
    startSlowScan();
    QTest::keyClick(page.get(), Qt::Key_Escape);
    waitForScan();
    EXPECT_TRUE(statusHas("Partial scan of /"));
    EXPECT_EQ(table().model()->columnCount(), 3);
    reopen();
    EXPECT_TRUE(statusHas("Znodes: 36."));
}

TEST_F(SpacePages, TheRateLimitIsGentleInProductionAndCanBeLiftedDuringAScan) {
    auto& rate = part<QComboBox>("spaceRate");
    EXPECT_EQ(rate.currentData().toInt(), 0);
    session.setLabel(QStringLiteral("shop"), true);
    page->hide();
    page->show();
    EXPECT_EQ(rate.currentData().toInt(), SpaceScans::kProductionRate);
    startSlowScan();
    EXPECT_LT(listings(), 6000);
    QTest::keyClick(&rate, Qt::Key_End);
    ASSERT_EQ(scans().rate(), 0);
    waitForScan();
    EXPECT_EQ(scans().current()->znodes.front().subtree.znodes, 6036);
    QTest::keyClick(&table(), Qt::Key_Space);
    QTest::keyClick(&table(), Qt::Key_Space);
    const int kept = table().model()->rowCount() - 1;
    const std::string others = countText(std::size_t(6030 - kept)).toStdString();
    EXPECT_TRUE(line(kept).starts_with("(" + others + " other children)|" + others)) << line(kept);
}

TEST_F(SpacePages, AnExpiredSessionEndsTheScanWithAPartialResult) {
    startSlowScan();
    dialer.expireAll();
    waitForScan();
    EXPECT_TRUE(statusHas("Partial scan"));
    EXPECT_EQ(label("spaceProblem"), "The scan ended early because the session was lost. Scan again.");
}

TEST_F(SpacePages, ExplainsInvalidMissingAndForbiddenPaths) {
    scan("jobs");
    EXPECT_TRUE(label("spaceProblem").starts_with("“jobs” is not a valid path"));
    scan("/nothing");
    EXPECT_EQ(label("spaceProblem"), "/nothing does not exist. Check the path.");
    dialer.inZooKeeper([](FakeZooKeeper& keeper) { keeper.forbidden.insert("/jobs/queue"); });
    scan("/jobs/queue");
    EXPECT_NE(label("spaceProblem").find("the ACL does not allow this"), std::string::npos);
    scan("/jobs/");
    EXPECT_FALSE(part<QLabel>("spaceProblem").isVisible());
    EXPECT_TRUE(statusHas("could not be listed"));
}

TEST_F(SpacePages, ThePathFieldScansOnEnterAndListsTheScannedPaths) {
    auto& root = part<QComboBox>("spaceRoot");
    QTest::keyClicks(&root, QStringLiteral("app"));
    QTest::keyClick(&root, Qt::Key_Return);
    waitForScan();
    EXPECT_TRUE(statusHas("Scan of /app "));
    scan("/jobs");
    const int before = listings();
    QTest::keyClick(&root, Qt::Key_Down);
    EXPECT_TRUE(statusHas("Scan of /app "));
    EXPECT_EQ(line(0), "config|1|878.9 kB");
    EXPECT_EQ(listings(), before);
}

TEST_F(SpacePages, ShowPathScansOnlyIfNoScanHasTheZnode) {
    page->showPath("/jobs/queue");
    waitForScan();
    EXPECT_EQ(part<QTabBar>().currentIndex(), 2);
    EXPECT_EQ(current(), "/jobs/queue");
    scan("/app");
    const int before = listings();
    page->showPath("/jobs/queue/job-0000000007");
    EXPECT_EQ(current(), "/jobs/queue/job-0000000007");
    EXPECT_EQ(listings(), before);
    page->showPath("/deleted");
    waitForScan();
    EXPECT_EQ(label("spaceProblem"), "/deleted does not exist. Check the path.");
}

class SpaceOnAServer : public LabWindow {};

TEST_F(SpaceOnAServer, TheSizesAreThoseOfTheResponses) {
    make("/q", std::string(1000, 'x'));
    for (const char* path : {"/q/a", "/q/longer", "/q/\xe8\x8a\x82\xe7\x82\xb9"})
        make(path);
    SpaceScans& scans = SpaceScans::of(health());
    operate<SpacePage>(OperatePage::Space).showPath("/q");
    ASSERT_TRUE(wait([&] { return scans.current() != nullptr; })) << scans.problem().toStdString();
    const zk::queries::ZnodeUsage queue = scans.current()->znodes.front();
    EXPECT_EQ(queue.subtree.znodes, 4);

    // The client rejects a response that is even one byte larger than its limit.
    const auto canList = [this](std::int64_t limit) {
        return ask<zk::client::Children>([limit](zk::client::Client& client, auto done) {
                   client.setMaxReplyBytes(std::size_t(limit));
                   client.getChildren("/q", {}, done);
               })
            .has_value();
    };
    const auto canRead = [this](std::int64_t limit) {
        return ask<zk::client::Data>([limit](zk::client::Client& client, auto done) {
                   client.setMaxReplyBytes(std::size_t(limit));
                   client.getData("/q", {}, done);
               })
            .has_value();
    };
    EXPECT_FALSE(canList(queue.listBytes - 1));
    EXPECT_TRUE(canList(queue.listBytes));
    EXPECT_FALSE(canRead(zk::queries::valueResponseBytes(queue.ownBytes) - 1));
    EXPECT_TRUE(canRead(zk::queries::valueResponseBytes(queue.ownBytes)));
}

TEST_F(SpacePages, EachViewKeepsItsOrder) {
    scan();
    const Lines byCount = lines();
    part<QComboBox>("spaceArea").setCurrentIndex(1);
    const Lines bySize = lines();
    ASSERT_NE(bySize, byCount);
    part<QTabBar>("spaceViews").setCurrentIndex(1);
    part<QTabBar>("spaceViews").setCurrentIndex(0);
    EXPECT_EQ(lines(), bySize);
}

} // namespace
} // namespace viv::test
