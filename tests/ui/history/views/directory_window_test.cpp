// Opening data directories in the window, and getting data back from them, with real servers.
#include "tests/ui/support/lab_window.h"

#include "tests/core/runtime/host/hosts.h"
#include "tests/core/tools/inspect/directory_builder.h"
#include "tests/ui/support/shown_child.h"
#include "tree/acl.h"
#include "ui/bridge/text.h"
#include "ui/common/views/file_field.h"
#include "ui/common/views/success_message.h"
#include "ui/history/views/download_dialog.h"
#include "ui/history/views/history_page.h"
#include "ui/history/views/lab_from_dialog.h"
#include "ui/history/views/lab_history_tab.h"
#include "ui/history/views/open_directory_dialog.h"
#include "ui/history/views/restore_dialog.h"
#include "ui/labs/views/ensemble_panel.h"
#include "ui/labs/views/lab_menu.h"
#include "ui/operate/models/monitored_ensembles.h"
#include "ui/operate/views/directory_pages.h"
#include "ui/operate/views/operate_workspace.h"

#include "tests/ui/support/reviews.h"
#include "undo/history.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDir>
#include <QDropEvent>
#include <QLabel>
#include <QLineEdit>
#include <QMimeData>
#include <QPushButton>
#include <QSpinBox>
#include <QTabWidget>

namespace viv::test {
namespace {

using zk::inspect::DirectoryBuilder;
using zk::jute::CreateMode;

class DirectoryWindow : public LabWindow {
  protected:
    ConsoleWindow& window() { return console->window(); }
    OpenDirectory& directory() { return window().shownDirectory()->directory(); }
    bool hasTree() {
        return wait([this] { return window().shownDirectory() != nullptr && directory().tree() != nullptr; });
    }
    bool openAt(const DirectoryBuilder& files, zk::Zxid zxid) {
        window().openDirectory(files.location()).directory().goTo(zxid);
        return hasTree() && directory().tree()->zxid() == zxid;
    }
    // Returns the text of the visible label with this name, once it contains `part`.
    testing::AssertionResult shows(const char* name, const char* part) {
        QString text;
        const bool found = wait([&] {
            const auto* label = shownChild<QLabel>(window(), name);
            text = label != nullptr ? label->text() : QString();
            return text.contains(QString::fromUtf8(part));
        });
        return testing::AssertionResult(found) << name << ": " << text.toStdString();
    }
    template <class Widget>
    Widget& field(const char* name) {
        auto* const found = shownChild<Widget>(window(), name);
        if (found == nullptr) throw std::runtime_error(std::string(name) + " is not visible");
        return *found;
    }
    void askToRestore(const std::string& path) {
        Q_EMIT window().shownDirectory()->showHistory().restoreRequested(path);
        ASSERT_NE(shown<RestoreDialog>(), nullptr);
    }
    void remove(const std::string& path) {
        EXPECT_TRUE(ask<void>([&](auto& client, auto done) { client.remove(path, -1, done); })) << path;
    }
    QStringList listedRows() {
        QStringList names;
        for (const EnsembleList::Row& row : window().findChild<EnsembleList*>()->rows())
            names += row.name;
        return names;
    }
    void chooseRow(const QString& name) {
        auto* list = window().findChild<EnsembleList*>();
        list->setCurrentRow(int(listedRows().indexOf(name)));
        QTest::keyClick(list, Qt::Key_Return);
    }

    const std::vector<zk::jute::Acl> restricted_{{zk::jute::kPermAll, {"ip", "127.0.0.1"}}};
};

TEST_F(DirectoryWindow, TheShortcutForFindingAZnodeSearchesTheDirectory) {
    ZK_REQUIRE_OWN_LAB();
    Q_EMIT window().ensemblePanel().menu().historyRequested();
    ASSERT_TRUE(hasTree());
    window().activateWindow();
    QLineEdit& filter = field<QLineEdit>("transactionFilter");
    filter.setFocus();
    ASSERT_TRUE(wait([&] { return filter.hasFocus(); }));

    QTest::keyClick(&filter, Qt::Key_L, Qt::ControlModifier);
    EXPECT_TRUE(filter.isVisible());
    EXPECT_NE(shownChild<QDialog>(window(), "pastSearch"), nullptr);
}

TEST_F(DirectoryWindow, TheShortcutSearchesTheDirectoryWhileTheSidebarHasTheFocus) {
    ZK_REQUIRE_OWN_LAB();
    Q_EMIT window().ensemblePanel().menu().historyRequested();
    ASSERT_TRUE(hasTree());
    window().activateWindow();
    auto* const list = window().findChild<EnsembleList*>();
    list->setFocus();
    ASSERT_TRUE(wait([&] { return list->hasFocus(); }));

    QTest::keyClick(list, Qt::Key_L, Qt::ControlModifier);
    EXPECT_NE(shownChild<QDialog>(window(), "pastSearch"), nullptr);
}

TEST_F(DirectoryWindow, ADeletedSubtreeIsFoundRestoredAndUndone) {
    ZK_REQUIRE_OWN_LAB();
    make("/app");
    make("/app/config", "top");
    make("/app/config/db", "host=a", CreateMode::Persistent, restricted_);
    make("/app/config/owner", "", CreateMode::Ephemeral);
    setByOther("/app/config/db", "host=b");
    for (const char* path : {"/app/config/db", "/app/config/owner", "/app/config"})
        remove(path);

    Q_EMIT window().ensemblePanel().menu().historyRequested();
    ASSERT_TRUE(hasTree());
    EXPECT_EQ(directory().tree()->tree().find("/app/config"), nullptr);
    press("findDeleted");
    field<QLineEdit>("deletedName").setText(QStringLiteral("config"));
    press("showBeforeDeletion");
    press("restore");
    ASSERT_NE(shown<RestoreDialog>(), nullptr);
    EXPECT_EQ(field<QLineEdit>("restoreTarget").text(), QStringLiteral("/app/config"));
    press("submitForm");
    EXPECT_TRUE(reviewRowShows("/app/config/owner", "ephemeral"));
    EXPECT_FALSE(field<QLabel>("detail").text().contains(QStringLiteral("not exact")));
    EXPECT_FALSE(exists("/app/config"));
    press("write");

    ASSERT_TRUE(
        wait([this] { return window().workspace() == nullptr && page().shownPath() == "/app/config"; }));
    EXPECT_EQ(bytesOf("/app/config"), "top");
    EXPECT_EQ(bytesOf("/app/config/db"), "host=b");
    EXPECT_TRUE(aclOf("/app/config/db").acl == restricted_);
    EXPECT_FALSE(exists("/app/config/owner"));

    window().undoChange();
    press("undo");
    EXPECT_TRUE(wait([this] { return !exists("/app/config"); }));
    EXPECT_TRUE(exists("/app"));
}

TEST_F(DirectoryWindow, ARestoreFromTheMiddleOfADeletionOffersTheEarlierTree) {
    DirectoryBuilder files;
    files.create("/shop");
    const zk::Zxid intact = files.create("/shop/prices");
    ASSERT_TRUE(openAt(files, files.remove("/shop/prices")));

    askToRestore("/shop");
    ASSERT_TRUE(shows("missingZnodes", "1 znode was deleted"));
    press("showEarlierTree");
    EXPECT_EQ(directory().zxid(), intact);
}

TEST_F(DirectoryWindow, ARestoreObeysTheLockTheChrootAndProductionAndWarnsOfGaps) {
    DirectoryBuilder files;
    files.create("/shop");
    files.create("/shop/prices", "old");
    files.setLogging(false);
    files.create("/lost");
    files.setLogging(true);
    ASSERT_TRUE(openAt(files, files.create("/shop/prices/tea", "3")));
    make("/shop");
    make("/shop/prices", "new");
    askToRestore("/shop/prices");

    // The connection is opened while the dialog waits, and the directory stays in front.
    zk::client::Options locked = options();
    locked.connect.chroot = "/shop";
    locked.readOnly = true;
    Connection production;
    production.name = QStringLiteral("payments");
    production.kind = Connection::Kind::Production;
    console->connectTo(locked, production);
    ASSERT_TRUE(connected());
    EXPECT_NE(window().shownDirectory(), nullptr);
    EXPECT_EQ(field<QLineEdit>("restoreTarget").text(), QStringLiteral("/prices"));
    press("submitForm");

    ASSERT_TRUE(shows("detail", "This past state is not exact."));
    EXPECT_FALSE(reviewPart<QPushButton>("write").isVisible());
    EXPECT_FALSE(field<QPushButton>("unlock").isEnabled());
    field<QLineEdit>("name").setText(QStringLiteral("2"));
    press("unlock");
    EXPECT_TRUE(
        wait([this] { return bytesOf("/shop/prices/tea") == "3" && bytesOf("/shop/prices") == "old"; }));
}

TEST_F(DirectoryWindow, AnEphemeralZnodeIsNeverRestored) {
    DirectoryBuilder files;
    files.createSession();
    ASSERT_TRUE(openAt(files, files.createEphemeral("/lock")));
    askToRestore("/lock");
    press("submitForm");
    EXPECT_TRUE(shows("directoryProblem", "nothing to restore"));
    shown<RestoreDialog>()->reject();
}

TEST_F(DirectoryWindow, ALabStartsFromAPastPoint) {
    ZK_REQUIRE_OWN_LAB();
    console->settings().set(Choice::LabsFolder, folder.filePath(QStringLiteral("labs")));
    DirectoryBuilder files({.epoch = 7});
    files.setData("/zookeeper/config", "server.1=127.0.0.1:1:2:participant;127.0.0.1:3\nversion=700000001");
    files.create("/app", "first", restricted_);
    const zk::Zxid point = files.setData("/app", "second");
    files.remove("/app");
    ASSERT_TRUE(openAt(files, point));
    press("startLabFromPoint");
    ASSERT_NE(shown<LabFromDialog>(), nullptr);
    field<QSpinBox>("servers").setValue(3);
    press("submitForm");

    ASSERT_TRUE(wait([this] { return console->lab() != nullptr && console->servers().rowCount() == 3; }));
    ASSERT_TRUE(connected());
    EXPECT_EQ(window().workspace(), nullptr);
    EXPECT_EQ(bytesOf("/app"), "second");
    EXPECT_EQ(aclOf("/app").stat.mzxid, point);
    EXPECT_TRUE(aclOf("/app").acl == restricted_);
    EXPECT_EQ(bytesOf("/zookeeper/config").find("127.0.0.1:1:2"), std::string::npos);
    setByOther("/app", "third");
    EXPECT_GT(aclOf("/app").stat.mzxid.epoch(), 7);
}

TEST_F(DirectoryWindow, DirectoriesAreOpenedListedReloadedAndClosed) {
    ZK_REQUIRE_OWN_LAB();
    DirectoryBuilder files({.separateLogs = true}), dropped;
    const zk::Zxid first = files.create("/a");
    window().showWorkspace(window().operate());
    chooseRow(QStringLiteral("Open data directory…"));
    ASSERT_NE(shown<OpenDirectoryDialog>(), nullptr);
    field<FileField>("dataDirectory").setPath(folder.filePath(QStringLiteral("missing")));
    press("submitForm");
    EXPECT_TRUE(shows("directoryProblem", "missing"));
    field<FileField>("dataDirectory").setPath(fromUtf8(files.path()));
    field<FileField>("logDirectory").setPath(fromUtf8(files.logDir()));
    press("submitForm");
    ASSERT_TRUE(hasTree());
    EXPECT_TRUE(shows("directorySummary", "1 transaction"));

    // A reload follows the end of the logs, but keeps an earlier moment.
    const zk::Zxid later = files.create("/b");
    press("refreshDirectory");
    ASSERT_TRUE(hasTree());
    EXPECT_EQ(directory().tree()->zxid(), later);
    directory().goTo(first);
    directory().cancel();
    EXPECT_FALSE(directory().problem().isEmpty());
    press("refreshDirectory");
    ASSERT_TRUE(hasTree());
    EXPECT_EQ(directory().tree()->zxid(), first);

    const QString name = directory().name();
    chooseRow(console->lab()->name());
    EXPECT_EQ(window().shownDirectory(), nullptr);
    chooseRow(name);
    window().shownDirectory()->showPage(DirectoryPages::Page::Space);
    console->settings().set(Choice::Language, QStringLiteral("zh_CN"));
    ASSERT_TRUE(wait([] { return QLocale().language() == QLocale::Chinese; }));
    ASSERT_TRUE(hasTree());
    EXPECT_EQ(directory().tree()->zxid(), first);
    EXPECT_EQ(window().shownDirectory()->page(), DirectoryPages::Page::Space);
    console->settings().set(Choice::Language, QStringLiteral("en"));
    ASSERT_TRUE(wait([] { return QLocale().language() != QLocale::Chinese; }));

    window().closeConnection();
    EXPECT_TRUE(console->directories().all().empty());
    EXPECT_NE(console->session(), nullptr);

    dropped.create("/dropped");
    QMimeData data;
    data.setUrls({QUrl::fromLocalFile(fromUtf8(dropped.snapshot()))});
    QDragEnterEvent enter({5, 5}, Qt::CopyAction | Qt::MoveAction, &data, Qt::LeftButton, Qt::ShiftModifier);
    QApplication::sendEvent(&window(), &enter);
    ASSERT_TRUE(enter.isAccepted());
    QDropEvent drop({5, 5}, Qt::CopyAction | Qt::MoveAction, &data, Qt::LeftButton, Qt::ShiftModifier);
    QApplication::sendEvent(&window(), &drop);
    EXPECT_EQ(drop.dropAction(), Qt::CopyAction);
    ASSERT_TRUE(hasTree());
    EXPECT_NE(directory().tree()->tree().find("/dropped"), nullptr);
    press("closeDirectory");
    EXPECT_TRUE(wait([this] { return console->directories().all().empty(); }));
}

TEST_F(DirectoryWindow, SpaceAndCompareWorkOnThePastTree) {
    DirectoryBuilder files;
    const zk::Zxid early = files.create("/app", "past");
    ASSERT_TRUE(openAt(files, files.create("/app/db", "12345")));
    window().shownDirectory()->showPage(DirectoryPages::Page::Space);
    press("spaceScan");
    EXPECT_TRUE(shows("spaceStatus", "9 B"));
    directory().goTo(early);
    ASSERT_TRUE(hasTree());
    press("spaceScan");
    EXPECT_TRUE(shows("spaceStatus", "4 B"));

    make("/app", "present");
    press("comparePastTree");
    comparePaths("/app", "/app");
    ASSERT_EQ(reviewRows(), "(Change /app)");
    EXPECT_FALSE(reviewPart<QAbstractButton>("swapEnds").isEnabled());
    clickInReview("selectAll");
    clickInReview("write");
    EXPECT_TRUE(wait([this] { return bytesOf("/app") == "past"; }));

    ASSERT_TRUE(reviewShows("The two subtrees have the same"));
    directory().reload();
    EXPECT_TRUE(reviewShows("The source has been closed."));
}

TEST_F(DirectoryWindow, AComparisonPairsEachPastZnodeWithTheSameZnodeBelowAChroot) {
    DirectoryBuilder files;
    files.create("/shop");
    const zk::Zxid last = files.create("/shop/db");
    make("/shop");
    zk::client::Options below = options();
    below.connect.chroot = "/shop";
    console->connectTo(below, Connection());
    ASSERT_TRUE(connected());
    ASSERT_TRUE(openAt(files, last));

    const auto paths = [] {
        return (reviewPart<QLineEdit>("fromPath").text() + u' ' + reviewPart<QLineEdit>("toPath").text())
            .toStdString();
    };
    press("comparePastTree");
    EXPECT_EQ(paths(), "/shop /");
    QTest::keyClicks(&reviewPart<QLineEdit>("fromPath"), QStringLiteral("/d"));
    EXPECT_EQ(paths(), "/shop/d /d");

    window().shownDirectory()->showHistory().showZnode("/shop/db");
    press("comparePastTree");
    EXPECT_EQ(paths(), "/shop/db /db");

    auto& destinations = reviewPart<QComboBox>("compareTo");
    const int withChroot = destinations.currentIndex();
    destinations.setCurrentIndex(1 - withChroot);
    EXPECT_EQ(paths(), "/shop/db /shop/db");
    destinations.setCurrentIndex(withChroot);
    EXPECT_EQ(paths(), "/shop/db /db");

    reviewPart<QLineEdit>("fromPath").selectAll();
    QTest::keyClicks(&reviewPart<QLineEdit>("fromPath"), QStringLiteral("/"));
    EXPECT_EQ(paths(), "/ ");
}

TEST_F(DirectoryWindow, DirectoriesWithTheSameNameHaveDifferentRows) {
    DirectoryBuilder one, other;
    ASSERT_TRUE(openAt(one, one.create("/a")));
    ASSERT_TRUE(openAt(other, other.create("/a")));

    for (const DirectoryBuilder* const files : {&one, &other})
        EXPECT_EQ(listedRows().filter(fromUtf8(zk::inspect::fileNameIn(files->folder()))).size(), 1);
}

TEST_F(DirectoryWindow, ClientAddressesComeFromOpenAndSavedConnections) {
    make("/a");
    const zk::SessionId writer = second->status().session;
    Connection saved;
    saved.name = QStringLiteral("payments");
    saved.hosts = QStringLiteral("127.0.0.1:1");
    console->saved().put(saved);
    auto report = std::make_shared<zk::health::Report>();
    zk::health::SessionInfo recorded;
    recorded.id = 0x42;
    recorded.host = "10.2.0.31";
    report->sessions = std::make_shared<const std::vector<zk::health::SessionInfo>>(1, recorded);
    const std::string key = saved.route().key();
    HealthArchive(EnsembleHealth::archiveFileIn(console->monitored()->directoryOf(key))).record(report);
    ASSERT_TRUE(wait([&] {
        const auto& sessions = *health().report()->sessions;
        return std::ranges::find(sessions, writer, &zk::health::SessionInfo::id) != sessions.end();
    }));

    const DirectoryBuilder files;
    OpenDirectory& opened = console->directories().open(files.location());
    ASSERT_TRUE(wait([&] { return opened.clientOf(writer) && opened.clientOf(0x42); }));
    EXPECT_EQ(opened.clientOf(writer)->address, QStringLiteral("127.0.0.1"));
    EXPECT_EQ(opened.clientOf(0x42)->address, QStringLiteral("10.2.0.31"));
    EXPECT_EQ(opened.clientOf(0x42)->connection, saved.name);
    EXPECT_FALSE(opened.clientOf(0x43));
}

TEST_F(DirectoryWindow, TheHistoryTabOfALabFollowsTheOpenZnode) {
    ZK_REQUIRE_OWN_LAB();
    make("/a", "one");
    make("/b");
    ASSERT_TRUE(go("/a"));
    auto* tab = page().findChild<LabHistoryTab*>();
    ASSERT_NE(tab, nullptr);
    const auto lists = [tab](int versions) {
        return wait([&] {
            const auto* view = tab->findChild<QTreeView*>();
            return view->isVisible() && view->model()->rowCount() == versions;
        });
    };

    EXPECT_FALSE(tab->findChild<QTreeView*>()->isVisible());
    page().tabs().setCurrentWidget(tab->parentWidget());
    EXPECT_TRUE(lists(1));
    setByOther("/a", "two");
    EXPECT_TRUE(lists(2));

    page().tabs().setCurrentIndex(0);
    setByOther("/a", "three");
    page().tabs().setCurrentWidget(tab->parentWidget());
    EXPECT_TRUE(lists(3));

    auto* versions = tab->findChild<QTreeView*>();
    versions->setCurrentIndex(versions->model()->index(2, 0));
    press("editVersion");
    EXPECT_EQ(editor().edit().text(), "one");
    EXPECT_TRUE(editor().modified());
    page().edit()->discard();

    ASSERT_TRUE(go("/b"));
    page().tabs().setCurrentWidget(tab->parentWidget());
    EXPECT_TRUE(lists(1));
}

// If VIV_ADMIN_PORT is set, the test uses that AdminServer of VIV_SERVER instead of a Vivarium server.
TEST_F(DirectoryWindow, ASnapshotIsDownloadedAndOpened) {
    const zk::host::Directory place;
    zk::host::Server server(zk::host::standalone(place));
    int port = qEnvironmentVariableIntValue("VIV_ADMIN_PORT");
    if (port == 0) {
        server.config.admin.enabled = true;
        server.config.admin.at = {"127.0.0.1", zk::host::freePort()};
        server.config.superDigest = zk::tree::digestId("super:secret");
        ASSERT_EQ(server.start(), "");
        port = server.config.admin.at.port;
        zk::client::Options standalone;
        standalone.connect.servers = {{"127.0.0.1", server.port()}};
        second = std::make_unique<zk::net::BlockingSession>(standalone);
    }

    make("/app", std::string(300'000, 'x'));
    second.reset();

    const auto download = [&] {
        window().operate()->askForSnapshot();
        ASSERT_NE(shown<DownloadDialog>(), nullptr);
        field<QSpinBox>("adminPort").setValue(port);
        field<QLineEdit>("adminUser").setText(QStringLiteral("super"));
        field<QLineEdit>("adminPassword").setText(QStringLiteral("secret"));
        field<FileField>("snapshotFolder").setPath(folder.filePath(QStringLiteral("downloads")));
        press("submitForm");
    };

    download();
    ASSERT_TRUE(hasTree()) << shows("directoryProblem", ".").message();
    const zk::tree::Znode* const znode = directory().tree()->tree().find("/app");
    ASSERT_NE(znode, nullptr);
    EXPECT_EQ(znode->stat().dataLength, 300'000);

    download();
    EXPECT_TRUE(shows("directoryProblem", "admin.rateLimiterIntervalInMS"));
    press("openCopy");
    ASSERT_NE(shown<OpenDirectoryDialog>(), nullptr);
    shown<OpenDirectoryDialog>()->reject();
    EXPECT_EQ(QDir(folder.filePath(QStringLiteral("downloads")))
                  .entryList(QDir::Dirs | QDir::NoDotAndDotDot)
                  .size(),
              1);
}

} // namespace
} // namespace viv::test
