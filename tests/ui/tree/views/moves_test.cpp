// Tests copying, moving, exporting and importing subtrees against a real server. A second client checks the
// result.
#include "tests/ui/support/tree_window.h"

#include "tests/ui/support/reviews.h"
#include "ui/bridge/route.h"
#include "ui/browser/views/changes_panel.h"
#include "ui/changes/models/journal.h"
#include "ui/changes/models/known_folders.h"
#include "ui/common/views/table.h"
#include "ui/tree/views/destination_dialog.h"

#include <QApplication>
#include <QCheckBox>
#include <QClipboard>
#include <QDir>
#include <QDropEvent>
#include <QFile>
#include <QFileDialog>
#include <QLabel>
#include <QMimeData>
#include <QProcess>
#include <QSignalSpy>
#include <QTreeView>

namespace viv::test {
namespace {

using zk::jute::Acl;

const std::vector<Acl> kNoWrite{{zk::jute::kPermAll & ~zk::jute::kPermWrite, {"world", "anyone"}}};

class Moves : public TreeWindow {
  protected:
    void SetUp() override {
        TreeWindow::SetUp();
        make("/app", "one");
        make("/app/config", "two", zk::jute::CreateMode::Persistent, kNoWrite);
        make("/app/config/db", std::string("\0\xff", 2));
        make("/other");
        ASSERT_TRUE(go("/app"));
    }
    void key(const QKeySequence& keys) {
        console->window().activateWindow();
        ASSERT_TRUE(QTest::qWaitForWindowActive(&console->window()));
        tree().view().setFocus();
        QTest::keyClick(&tree().view(), keys[0].key(), keys[0].keyboardModifiers());
    }
    bool place(const std::string& path) {
        auto* dialog = shown<DestinationDialog>();
        dialog->findChild<QLineEdit*>(QStringLiteral("place"))->setText(QString::fromStdString(path));
        auto* button = dialog->findChild<QPushButton*>(QStringLiteral("putThere"));
        return button->isEnabled() && (button->click(), true);
    }
    static void importAt(const std::string& path) { reviewPart<QLineEdit>("place").setText(fromUtf8(path)); }
    void writeFile(const char* name, const char* contents) {
        QFile file(folder.filePath(QLatin1String(name)));
        ASSERT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(contents);
    }
    QByteArray readFile(const char* name) {
        QFile file(folder.filePath(QLatin1String(name)));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : "missing";
    }
    void undo() {
        console->window().undoChange();
        agreeToUndo();
    }
    void agreeToUndo() {
        auto* dialog = shown<ReviewDialog>();
        const QPointer<ReviewDialog> open = dialog;
        ASSERT_TRUE(press(dialog->findChild<QPushButton*>(QStringLiteral("undo"))));
        ASSERT_TRUE(wait([&] { return !open || !open->isVisible(); }));
    }
    void expectCopyAt(const std::string& path) {
        EXPECT_EQ(bytesOf(path), "one");
        EXPECT_EQ(bytesOf(path + "/config"), "two");
        EXPECT_EQ(aclOf(path + "/config").acl, kNoWrite);
        EXPECT_EQ(bytesOf(path + "/config/db"), std::string("\0\xff", 2));
    }
};

TEST_F(Moves, ASubtreeIsCopiedWithShortcutsAndTheCopyIsUndone) {
    key(QKeySequence::Copy);
    EXPECT_EQ(QApplication::clipboard()->text(), QStringLiteral("/app"));
    ASSERT_TRUE(go("/other"));
    key(QKeySequence::Paste);
    EXPECT_FALSE(exists("/other/app")) << "nothing is written before the plan was seen";
    ASSERT_TRUE(applyReview("write"));
    EXPECT_TRUE(wait([this] { return tree().currentPath() == "/other/app"; }));
    expectCopyAt("/other/app");
    expectCopyAt("/app");
    undo();
    EXPECT_FALSE(exists("/other/app"));
    expectCopyAt("/app");
}

TEST_F(Moves, ACopyUnderTheSameParentGetsAnotherName) {
    key(QKeySequence::Copy);
    ASSERT_TRUE(go("/"));
    key(QKeySequence::Paste);
    ASSERT_TRUE(applyReview("write"));
    expectCopyAt("/app-copy");
}

TEST_F(Moves, F2RenamesASubtreeAndUndoRestoresIt) {
    key(Qt::Key_F2);
    ASSERT_FALSE(place("/app/below")) << "not below itself";
    ASSERT_TRUE(place("/new/place"));
    EXPECT_TRUE(settledReview().review().script().startsWith(QStringLiteral("# These commands only copy")));
    ASSERT_TRUE(applyReview("write"));
    ASSERT_TRUE(wait([this] { return !exists("/app"); }));
    expectCopyAt("/new/place");
    EXPECT_TRUE(wait([this] { return tree().currentPath() == "/new/place"; }));
    const QAbstractItemModel* history = console->window().findChild<ChangesPanel*>()->journal().model();
    console->window().showPanel(console->window().findChild<ChangesPanel*>());
    ASSERT_EQ(history->rowCount(), 1);
    EXPECT_EQ(history->index(0, Journal::What).data().toString(), u"moved to /new/place");

    undo();
    expectCopyAt("/app");
    EXPECT_FALSE(exists("/new"));
    EXPECT_EQ(history->rowCount(), 2);
}

TEST_F(Moves, TheCopyStaysIfTheSourceIsNotRestored) {
    tree().rename();
    ASSERT_TRUE(place("/new"));
    ASSERT_TRUE(applyReview("write"));
    make("/app", "theirs");

    Journal::of(*console->session()).undo(1);
    EXPECT_TRUE(reviewShows("stays, because not all of the source will be restored"));
    clickInReview("undo");
    EXPECT_TRUE(reviewShows("was kept"));
    expectCopyAt("/new");
    clickInReview("cancel");

    console->window().undoChange();
    toggleReviewRow("/app");
    ASSERT_TRUE(applyReview("undo"));
    expectCopyAt("/app");
    EXPECT_FALSE(exists("/new"));
}

TEST_F(Moves, TheCopyIsNotSelectedIfTheConnectionOfTheSourceIsClosed) {
    Session* const source = console->session();
    key(QKeySequence::Cut);
    connectAgain(false);
    ASSERT_TRUE(go("/other"));
    key(QKeySequence::Paste);
    ASSERT_TRUE(applyReview("write"));
    const QPointer<Session> closed = source;
    console->closeSession(source);
    ASSERT_TRUE(wait([&] { return closed.isNull(); }));

    console->window().undoChange();
    EXPECT_TRUE(reviewShows("may be the only copy"));
    EXPECT_FALSE(settledReview().review().canApply());
}

TEST_F(Moves, EnterDoesNotConfirmAMoveOverAnExistingZnode) {
    tree().rename();
    ASSERT_TRUE(place("/other"));
    EXPECT_TRUE(reviewShows("The move overwrites 1 znode"));
    EXPECT_EQ(reviewPart<QPushButton>("write").text(), u"M&ove 3, overwrite 1");
    EXPECT_FALSE(reviewPart<QPushButton>("write").isDefault());
}

TEST_F(Moves, DifferingZnodesAreListedAndOverwrittenOnlyIfSelected) {
    make("/other/app", "theirs");
    key(QKeySequence::Copy);
    ASSERT_TRUE(go("/other"));
    key(QKeySequence::Paste);
    EXPECT_TRUE(reviewRows().starts_with("Change /other/app,"));
    toggleReviewRow("/other/app");
    ASSERT_TRUE(applyReview("write"));
    EXPECT_EQ(bytesOf("/other/app"), "theirs");
    EXPECT_EQ(bytesOf("/other/app/config"), "two");
    ASSERT_TRUE(wait([this] { return tree().currentPath() == "/other/app"; }));
    ASSERT_TRUE(go("/other"));
    key(QKeySequence::Paste);
    ASSERT_TRUE(applyReview("write"));
    expectCopyAt("/other/app");
    undo();
    EXPECT_EQ(bytesOf("/other/app"), "theirs");
}

TEST_F(Moves, ACutSubtreeMovesToAnotherConnection) {
    key(QKeySequence::Cut);
    EXPECT_TRUE(exists("/app"));
    connectAgain(false);
    ASSERT_TRUE(go("/other"));
    key(QKeySequence::Paste);
    ASSERT_TRUE(applyReview("write"));
    EXPECT_TRUE(wait([this] { return !exists("/app"); }));
    expectCopyAt("/other/app");
}

// The second connection leads to the same servers, so that source and target are one.
TEST_F(Moves, ASubtreeIsNeverMovedOntoItself) {
    key(QKeySequence::Cut);
    connectAgain(false);
    ASSERT_TRUE(go("/"));
    key(QKeySequence::Paste);
    EXPECT_TRUE(reviewRowShows("/app", "it is the source"));
    EXPECT_EQ(settledReview().review().count(), 0U);
    clickInReview("cancel");
    ASSERT_TRUE(go("/app/config"));
    expectCopyAt("/app");
}

TEST_F(Moves, ALockedConnectionShowsTheReviewAndWritesOnlyAfterUnlockingAndConfirming) {
    connectToProduction();
    console->session()->setReadOnly(true);
    ASSERT_TRUE(go("/app"));
    key(QKeySequence::Cut);
    ASSERT_TRUE(go("/other"));
    key(QKeySequence::Paste);
    ASSERT_TRUE(reviewShows("The source is deleted after"));
    EXPECT_TRUE(reviewShows("PRODUCTION · payments · locked"));
    EXPECT_FALSE(reviewPart<QPushButton>("write").isVisible());

    settledReview().review().apply();
    EXPECT_EQ(settledReview().review().stage(), Review::Stage::Ready);
    EXPECT_FALSE(reviewPart<QPushButton>("unlock").isEnabled());
    EXPECT_FALSE(exists("/other/app"));

    reviewPart<QLineEdit>("name").setText(QString::number(settledReview().review().count()));
    ASSERT_TRUE(applyReview("unlock"));
    EXPECT_TRUE(exists("/other/app") && !exists("/app"));

    console->window().undoChange();
    ASSERT_TRUE(reviewShows("After the source has been restored"));
    reviewPart<QLineEdit>("name").setText(QString::number(settledReview().review().count()));
    ASSERT_TRUE(applyReview("unlock"));
    EXPECT_TRUE(!exists("/other/app") && exists("/app"));
    EXPECT_TRUE(console->session()->readOnly());
}

TEST_F(Moves, TheDestinationOfAPasteCanBeEdited) {
    ASSERT_TRUE(go("/app"));
    key(QKeySequence::Cut);
    ASSERT_TRUE(go("/other"));
    key(QKeySequence::Paste);
    EXPECT_EQ(reviewPart<QLineEdit>("destination").text(), u"/other/app");

    reviewPart<QLineEdit>("destination").setText(QStringLiteral("/app/inner"));
    EXPECT_TRUE(reviewShows("cannot be moved into its own subtree"));
    EXPECT_FALSE(settledReview().review().canApply());

    reviewPart<QLineEdit>("destination").setText(QStringLiteral("/renamed"));
    ASSERT_TRUE(applyReview("write"));
    EXPECT_TRUE(exists("/renamed/config"));
    EXPECT_FALSE(exists("/app") || exists("/other/app"));

    console->window().undoChange();
    ASSERT_TRUE(applyReview("undo"));
    EXPECT_TRUE(exists("/app/config"));
    EXPECT_FALSE(exists("/renamed"));
}

TEST_F(Moves, CopiesFromSeveralParentsKeepTheirStructure) {
    for (const char* path : {"/s", "/s/a", "/s/a/test", "/s/b", "/s/b/test"})
        make(path);
    tree().copyPaths({"/s/a/test", "/s/b/test"}, {});
    ASSERT_TRUE(go("/other"));
    tree().paste();
    ASSERT_TRUE(applyReview("write"));
    EXPECT_TRUE(exists("/other/a/test") && exists("/other/b/test"));
}

TEST_F(Moves, ZnodesOfAClosedConnectionCannotBePasted) {
    connectAgain(true);
    ASSERT_TRUE(go("/app"));
    key(QKeySequence::Copy);
    console->closeSession(console->session());
    EXPECT_EQ(QApplication::clipboard()->text(), QStringLiteral("/app"));
    ASSERT_TRUE(go("/other"));
    key(QKeySequence::Paste);
    EXPECT_TRUE(notice().contains(QStringLiteral("closed"))) << notice().toStdString();
}

TEST_F(Moves, InProductionAMoveRequiresTypingTheNumber) {
    connectToProduction();
    ASSERT_TRUE(go("/app"));
    tree().rename();
    ASSERT_TRUE(place("/new"));
    auto* plan = shown<ReviewDialog>();
    auto* button = plan->findChild<QPushButton*>(QStringLiteral("write"));
    ASSERT_TRUE(reviewShows("The source is deleted after"));
    EXPECT_FALSE(button->isEnabled());
    plan->findChild<QLineEdit*>(QStringLiteral("name"))->setText(QStringLiteral("3"));
    ASSERT_TRUE(applyReview("write"));
    EXPECT_TRUE(wait([this] { return !exists("/app"); }));
}

TEST_F(Moves, ASubtreeIsExportedAndImportedAtAnyPath) {
    for (const char* name : {"branch.txt", "branch.json"}) {
        const QString file = folder.filePath(QString::fromLatin1(name));
        ASSERT_TRUE(go("/app"));
        tree().exportTo(file);
        ASSERT_TRUE(wait([&] { return QFile::exists(file); }));

        tree().importFrom(file);
        const std::string there = std::string("/imported/") + name;
        EXPECT_EQ(reviewPart<QLineEdit>("place").text(), QStringLiteral("/app")) << "where it was";
        importAt(there);
        ASSERT_TRUE(applyReview("write"));
        expectCopyAt(there);
    }

    QFile broken(folder.filePath(QStringLiteral("broken.txt")));
    ASSERT_TRUE(broken.open(QIODevice::WriteOnly));
    broken.write("vivarium-branch 1\n\n/app\n  what\n");
    broken.close();
    tree().importFrom(broken.fileName());
    EXPECT_TRUE(reviewShows("Line 4"));
}

TEST_F(Moves, AFolderCanBeChosenByTypingItsPath) {
    const QString conf = folder.filePath(QStringLiteral("conf"));
    ASSERT_TRUE(QDir().mkpath(conf + QStringLiteral("/lang")));
    ASSERT_TRUE(go("/other"));
    tree().askToUpload();
    auto* dialog = shown<QFileDialog>();
    dialog->setDirectory(folder.path());
    auto* name = dialog->findChild<QLineEdit*>(QStringLiteral("fileNameEdit"));
    name->setCompleter(nullptr); // Without a window manager, its list would take the focus.
    name->clear();
    ASSERT_TRUE(wait([&] { return name->hasFocus(); }));
    QTest::keyClicks(name, conf);
    ASSERT_EQ(dialog->selectedFiles(), QStringList(conf));
    QTest::keyClick(name, Qt::Key_Return);
    ASSERT_TRUE(applyReview("write"));
    EXPECT_TRUE(exists("/other/conf/lang"));
}

TEST_F(Moves, AFolderIsDownloadedAndDroppedOnTheTreeAndUndone) {
    const QString conf = folder.filePath(QStringLiteral("conf"));
    QSignalSpy finished(&tree(), &NodeTree::done);
    tree().downloadTo(conf, "/app");
    EXPECT_EQ(reviewRows(), "Create /app, Create /app/config, Create /app/config/db");
    EXPECT_FALSE(QFile::exists(conf));
    ASSERT_TRUE(applyReview("download"));
    EXPECT_FALSE(finished.isEmpty());

    QMimeData mime;
    mime.setUrls({QUrl::fromLocalFile(conf)});
    const QPoint at = tree().view().visualRect(model().indexOf("/other")).center();
    const Qt::DropActions actions = Qt::CopyAction | Qt::MoveAction;
    QDragEnterEvent enter(at, actions, &mime, Qt::LeftButton, Qt::ShiftModifier);
    QDragMoveEvent move(at, actions, &mime, Qt::LeftButton, Qt::ShiftModifier);
    QDropEvent drop(at, actions, &mime, Qt::LeftButton, Qt::ShiftModifier);
    for (QEvent* event : std::initializer_list<QEvent*>{&enter, &move, &drop})
        QApplication::sendEvent(tree().view().viewport(), event);
    EXPECT_EQ(drop.dropAction(), Qt::CopyAction) << "the file manager must keep the folder";
    ASSERT_TRUE(applyReview("write"));
    EXPECT_EQ(bytesOf("/other/conf/config"), "two");
    EXPECT_EQ(bytesOf("/other/conf/config/db"), bytesOf("/app/config/db"));
    undo();
    EXPECT_FALSE(exists("/other/conf"));

    ASSERT_TRUE(QDir(conf).mkdir(QStringLiteral("zookeeper")));
    tree().importFrom(conf);
    importAt("/");
    EXPECT_TRUE(reviewRowShows("/zookeeper", "Skip: it is reserved"));
}

TEST_F(Moves, TheUploadOfASubfolderKeepsAChangeOnTheServer) {
    const QString conf = folder.filePath(QStringLiteral("conf"));
    connectAgain(false); // The history of a lab in memory has no folder records.
    tree().downloadTo(conf, "/app");
    ASSERT_TRUE(applyReview("download"));
    ASSERT_TRUE(ask<zk::jute::Stat>(
        [](auto& client, auto done) { client.setData("/app/config/db", "hotfix", -1, done); }));

    tree().importFrom(conf + QStringLiteral("/config"));
    importAt("/app/config");
    EXPECT_TRUE(reviewRowShows("/app/config/db", "has changed on the server"));
}

// Runs a command of `viv shell` on the servers of the session, and returns its exit status.
int runInTerminal(Session& session, const QStringList& words) {
    if (HistoryFolder* const history = Journal::of(session).folder()) history->flush();

    QProcess viv;
    viv.start(QStringLiteral(VIV_COMMAND), QStringList{QStringLiteral("shell"), QStringLiteral("--server"),
                                                       fromUtf8(Route(session.options()).hosts())} +
                                               words);
    return QTest::qWaitFor([&viv] { return viv.state() == QProcess::NotRunning; }, kPatienceMs)
               ? viv.exitCode()
               : -1;
}

TEST_F(Moves, TheConsoleAndTheTerminalShareTheRecordOfAFolder) {
    const QString conf = folder.filePath(QStringLiteral("conf")), force = QStringLiteral("-f"),
                  root = QStringLiteral("/other");
    const QStringList upload{QStringLiteral("import"), force, conf, root};
    for (const char* name : {"hotfixed", "pool"})
        make(std::string("/other/") + name, "16");
    connectAgain(false);
    const auto hotfix = [this](const char* value) {
        ASSERT_TRUE(ask<zk::jute::Stat>(
            [value](auto& client, auto done) { client.setData("/other/hotfixed", value, -1, done); }));
    };

    // The console knows the terminal's export, and its import of a value that the user then rolls back.
    ASSERT_EQ(runInTerminal(*console->session(), {QStringLiteral("export"), QStringLiteral("-format"),
                                                  QStringLiteral("folder"), root, conf}),
              0);
    writeFile("conf/pool", "64");
    ASSERT_EQ(runInTerminal(*console->session(), upload), 0);
    writeFile("conf/pool", "16");
    hotfix("first");
    tree().importFrom(conf);
    importAt("/other");
    EXPECT_TRUE(reviewRowShows("/other/hotfixed", "has changed on the server"));
    ASSERT_TRUE(applyReview("write"));
    EXPECT_EQ(bytesOf("/other/hotfixed"), "first");
    EXPECT_EQ(bytesOf("/other/pool"), "16");

    // The terminal knows the console's upload and download.
    tree().downloadTo(conf, "/other");
    ASSERT_TRUE(applyReview("download"));
    writeFile("conf/pool", "32");
    EXPECT_EQ(runInTerminal(*console->session(), upload), 0);
    hotfix("second");
    EXPECT_EQ(runInTerminal(*console->session(), upload), 1);
    EXPECT_EQ(bytesOf("/other/hotfixed"), "second");

    const Journal& journal = Journal::of(*console->session());
    KnownFolders::eraseSharedRecords(*journal.folder(), journal.key());
    EXPECT_EQ(runInTerminal(*console->session(), upload), 0);
}

TEST_F(Moves, ADownloadKeepsFilesThatAppearOrChangeDuringItsReview) {
    make("/app/config/new", "server");
    writeFile("db", "old");
    tree().downloadTo(folder.path(), "/app/config");
    toggleReviewRow("/app/config/db");
    writeFile("db", "edited");
    writeFile("new", "added");

    clickInReview("download");
    ASSERT_TRUE(reviewShows("2 znodes were skipped"));
    EXPECT_EQ(reviewRows(), "Skipped /app/config/db, Skipped /app/config/new");
    EXPECT_EQ(readFile("db"), "edited");
    EXPECT_EQ(readFile("new"), "added");
}

TEST_F(Moves, ADownloadMakesTheFileOfAProtectedValuePrivate) {
    make("/app/config/key", "secret", zk::jute::CreateMode::Persistent,
         {{zk::jute::kPermAll, {"ip", "127.0.0.1"}}});
    for (const char* name : {"db", "key"}) {
        writeFile(name, "");
        ASSERT_TRUE(QFile::setPermissions(folder.filePath(QLatin1String(name)),
                                          QFile::ReadOwner | QFile::WriteOwner | QFile::ReadOther));
    }

    tree().downloadTo(folder.path(), "/app/config");
    toggleReviewRow("/app/config/key");
    toggleReviewRow("/app/config/db");
    ASSERT_TRUE(applyReview("download"));
    EXPECT_EQ(readFile("key"), "secret");
    EXPECT_NE(readFile("db"), "");
    EXPECT_FALSE(QFile::permissions(folder.filePath(QStringLiteral("key"))).testFlag(QFile::ReadOther));
    EXPECT_TRUE(QFile::permissions(folder.filePath(QStringLiteral("db"))).testFlag(QFile::ReadOther));
}

TEST_F(Moves, ASecondDownloadSparesTheUsersFilesAndRemembersItsFolder) {
    const QString conf = folder.filePath(QStringLiteral("conf"));
    for (const char* name : {"edited", "plain", "retired"})
        make(std::string("/other/") + name, "first");
    connectAgain(true);
    tree().downloadTo(conf, "/other");
    ASSERT_TRUE(applyReview("download"));

    writeFile("conf/README.md", "mine");
    writeFile("conf/edited", "mine");
    ASSERT_TRUE(ask<zk::jute::Stat>(
        [](auto& client, auto done) { client.setData("/other/plain", "second", -1, done); }));
    ASSERT_TRUE(ask<void>([](auto& client, auto done) { client.remove("/other/retired", -1, done); }));

    ASSERT_TRUE(go("/other"));
    tree().askToDownload();
    auto* chooser = shown<QFileDialog>();
    EXPECT_EQ(chooser->directory().canonicalPath(), QDir(conf).canonicalPath());
    static_cast<QDialog*>(chooser)->accept();
    EXPECT_EQ(reviewRows(),
              "(Change /other/edited), Change /other/plain, (Delete /other/retired), Skip /other/README.md");
    const QModelIndex value = goToReviewRow("/other/plain");
    EXPECT_TRUE(wait([&] { return value.data().toString() == u"first → second"; }));

    clickInReview("extras");
    ASSERT_TRUE(applyReview("download"));
    EXPECT_EQ(readFile("conf/README.md") + readFile("conf/edited"), "minemine");
    EXPECT_EQ(readFile("conf/plain"), "second");
    EXPECT_EQ(readFile("conf/retired"), "missing");
}

TEST_F(Moves, APasteOffersValuesOnlyAndReportsErrorsInItsOwnTab) {
    make("/app/public", "three", zk::jute::CreateMode::Persistent,
         {{zk::jute::kPermAll, {"digest", "admin:hash"}}, {zk::jute::kPermRead, {"world", "anyone"}}});
    key(QKeySequence::Copy);
    connectAgain(false);
    ASSERT_TRUE(go("/other"));
    key(QKeySequence::Paste);
    EXPECT_TRUE(reviewRowShows("/app/public", "hides part of its ACL"));
    clickInReview("valuesOnly");
    EXPECT_TRUE(reviewPromisesUndo());
    ASSERT_TRUE(applyReview("write"));
    EXPECT_EQ(bytesOf("/other/app/public"), "three");
    giveToJoe("/app");
    ASSERT_TRUE(go("/other"));
    key(QKeySequence::Paste);
    EXPECT_TRUE(reviewPart<QLabel>("banner").text().contains(u"/app"));
}

TEST_F(Moves, AZkuiImportKeepsExistingAclsAndCanBeUndone) {
    const std::vector<Acl> noDelete{{zk::jute::kPermAll & ~zk::jute::kPermDelete, {"world", "anyone"}}};
    make("/app/pool", "5", zk::jute::CreateMode::Persistent, noDelete);
    QFile file(folder.filePath(QStringLiteral("zkui.txt")));
    ASSERT_TRUE(file.open(QIODevice::WriteOnly));
    file.write("/app=pool=10\n/app/dev=url=a=b\n");
    file.close();

    tree().importFrom(file.fileName());
    auto* preview = shown<ReviewDialog>();
    EXPECT_TRUE(reviewRowShows("/app/pool", "The ACL stays"));
    EXPECT_TRUE(reviewRowShows("/app/dev/url", "The ACL will be world:anyone cdrwa."));
    EXPECT_TRUE(preview->review().script().contains(QStringLiteral("create /app/dev/url ")));

    ASSERT_TRUE(applyReview("write"));
    EXPECT_EQ(bytesOf("/app/pool"), "10");
    EXPECT_EQ(aclOf("/app/pool").acl, noDelete);
    EXPECT_EQ(bytesOf("/app/dev/url"), "a=b");
    EXPECT_EQ(aclOf("/app/dev/url").acl, zk::jute::openAcl());
    EXPECT_EQ(bytesOf("/app"), "one");

    undo();
    EXPECT_EQ(bytesOf("/app/pool"), "5");
    EXPECT_EQ(aclOf("/app/pool").acl, noDelete);
    EXPECT_FALSE(exists("/app/dev"));
}

TEST_F(Moves, ADroppedZnodeMovesBelowItsTarget) {
    tree().copy();
    const QMimeData* carried = QApplication::clipboard()->mimeData();
    QMimeData mime;
    for (const QString& format : carried->formats())
        mime.setData(format, carried->data(format));

    auto& view = tree().view();
    const QPoint where = view.visualRect(model().indexOf("/other")).center();
    QDragEnterEvent enter(where, Qt::MoveAction, &mime, Qt::LeftButton, Qt::NoModifier);
    QApplication::sendEvent(view.viewport(), &enter);
    EXPECT_TRUE(enter.isAccepted());

    QDragMoveEvent move(where, Qt::MoveAction, &mime, Qt::LeftButton, Qt::NoModifier);
    QApplication::sendEvent(view.viewport(), &move);
    EXPECT_TRUE(move.isAccepted());

    QDropEvent drop(where, Qt::MoveAction, &mime, Qt::LeftButton, Qt::NoModifier);
    QApplication::sendEvent(view.viewport(), &drop);
    ASSERT_TRUE(applyReview("write"));
    EXPECT_TRUE(wait([this] { return !exists("/app"); }));
    expectCopyAt("/other/app");
}

} // namespace
} // namespace viv::test
