// The undo history on disk, confirmations of an undo, and recovery from interrupted operations.
#include "tests/ui/support/shop_window.h"

#include "formats/folder_records.h"
#include "tests/ui/support/changes.h"
#include "tests/ui/support/reviews.h"
#include "ui/browser/views/changes_panel.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/changes/models/drafts.h"
#include "ui/common/views/table.h"
#include "ui/connections/models/secrets.h"
#include "ui/value/views/code_editor.h"
#include "ui/value/views/diff_dialog.h"
#include "undo/record_file.h"

#include <QDirIterator>

namespace viv::test {
namespace {

class StoredHistory : public ShopWindow {
  protected:
    int files() {
        console->histories().folder().flush();
        int found = 0;
        for (QDirIterator all(folder.filePath(QStringLiteral("history")), QDir::Files,
                              QDirIterator::Subdirectories);
             all.hasNext(); all.next())
            ++found;
        return found;
    }
    // Sets /app/b and records the change, as the editor does.
    void save(const char* text) {
        console->session()->set("/app/b", text, -1, console.get(), [this](const auto& stat) {
            journal().add(valueChange("/app/b", "value of /app/b", *stat, zk::jute::openAcl()));
        });
        ASSERT_TRUE(wait([this] { return journal().rowCount() == 1; }));
    }
    void pressNoticeButton() { console->window().notices().findChild<QPushButton*>()->click(); }
    // Quits while an operation waits for its connection, and starts again.
    void restartDuringDeletion() {
        ASSERT_TRUE(wait([this] { return !exists("/app/a/x"); }));
        failDeletionOf({});
        console->saved().put(shop);
        // This process lives on, so the log is unlocked only when the operation's last callback is destroyed.
        console->closeSession(console->session());
        ASSERT_TRUE(wait([this] {
            return !zk::undo::OperationLog::findInterrupted(console->histories().folder().path()).empty();
        }));
        reopen();
        ASSERT_TRUE(notifies("Shop: /app was interrupted")) << notice().toStdString();
        pressNoticeButton();
        ASSERT_TRUE(connected());
    }
    void interruptMove() {
        connectTo(shop);
        failDeletionOf("/app/a");
        planMove();
        click("write");
        restartDuringDeletion();
        ASSERT_TRUE(shows("interruption", "The move of Shop: /app was interrupted"));
    }
    void interruptImport() { interruptWrite({.origin = {Journal::Kind::Import}, .roots = {"/in"}}); }
    // Simulates a process that was killed after it had created the first of two znodes.
    void interruptWrite(Operation operation) {
        operation.atMs = QDateTime::currentMSecsSinceEpoch();
        const zk::undo::ChangeHistory history(console->histories().folder().path(), "127.0.0.1:2181");
        const auto log = zk::undo::OperationLog::begin(history, operation);
        ASSERT_TRUE(log);
        ASSERT_TRUE(logIntents(
            **log, {{"/in", "one", zk::jute::openAcl(), {}}, {"/in/two", "two", zk::jute::openAcl(), {}}}));
        ASSERT_TRUE((*log)->add(plan::Attempt{"/in"}, zk::undo::Secrecy::Public));
        make("/in", "one");
    }
    // Simulates a move of /app to another connection that was killed after it had deleted /app/a/x.
    void interruptSourceDeletion(const std::string& target = "/elsewhere") {
        const zk::undo::ChangeHistory history(console->histories().folder().path(), "127.0.0.1:2181");
        const auto log =
            zk::undo::OperationLog::begin(history, {.origin = {Journal::Kind::Delete},
                                                    .roots = {"/app"},
                                                    .others = {target},
                                                    .atMs = QDateTime::currentMSecsSinceEpoch()});
        ASSERT_TRUE(log);
        zk::acts::Images copied;
        dialer.inZooKeeper([&](FakeZooKeeper& keeper) {
            for (const std::string path : {"/app", "/app/a", "/app/a/x", "/app/b"})
                copied.push_back({path, "value of " + path, zk::jute::openAcl(), keeper.find(path)->stat});
        });
        ASSERT_TRUE(logIntents(**log, copied));
        const plan::Attempt deleted{
            .path = copied[2].path, .before = plan::stateOf(copied[2]), .deletes = true};
        ASSERT_TRUE((*log)->add(deleted, zk::undo::Secrecy::Public));
        dialer.inZooKeeper([&](FakeZooKeeper& keeper) { keeper.remove(deleted.path, -1); });
    }
    bool resolves() {
        return wait([this] { return !journal().interruption(); });
    }
};

TEST_F(StoredHistory, StaysWithThePreviousHostsAndANoticeLeadsToIt) {
    shop.id = console->saved().put(shop);
    connectTo(shop);
    save("new");
    console->window().closeConnection();
    ASSERT_GT(files(), 0);

    Connection moved = shop;
    moved.hosts = QStringLiteral("localhost:2181");
    console->saved().put(moved);
    EXPECT_EQ(notice(), QString()) << "another spelling has the same history";

    moved.hosts = QStringLiteral("127.0.0.1:2182");
    console->saved().put(moved);
    EXPECT_TRUE(notifies("connect to 127.0.0.1:2181")) << notice().toStdString();
    connectTo(moved);
    console->histories().folder().flush();
    QCoreApplication::processEvents();
    EXPECT_EQ(journal().rowCount(), 0);

    pressNoticeButton();
    click("connect");
    EXPECT_TRUE(wait([this] { return journal().rowCount() == 1; }));
    EXPECT_EQ(console->saved().find(shop.id)->hosts, moved.hosts);
}

TEST_F(StoredHistory, AnEarlierHistoryOfSeveralRoutesOpensWholeForEach) {
    const zk::undo::ChangeHistory earlier(console->histories().folder().path(), "127.0.0.1:2181 via jump");
    const std::int64_t now = QDateTime::currentMSecsSinceEpoch();
    ASSERT_TRUE(earlier.save({.origin = {Journal::Kind::Create},
                              .roots = {"/app/b"},
                              .atMs = now,
                              .name = zk::undo::uniqueName(now)}));
    zk::undo::Draft draft;
    draft.kind = zk::undo::Draft::Kind::Acl;
    draft.base.path = "/app/b";
    draft.wanted = {"/app/b", {}, zk::jute::openAcl(), {}};
    ASSERT_TRUE(zk::undo::DraftStore(earlier, now).save({draft}));

    std::vector<Connection> routes{shop, shop};
    routes[0].tunnel = {true, QStringLiteral("jump"), {}, {}, 2201};
    routes[1].tunnel = {true, QStringLiteral("jump"), {}, {}, 2202};
    routes = console->saved().add(routes);
    reopen();

    for (const Connection& route : routes) {
        console->connectTo(optionsOf(route).value(), route);
        ASSERT_TRUE(connected());
        ASSERT_TRUE(notifies("An earlier version stored")) << notice().toStdString();
        EXPECT_EQ(journal().rowCount(), 0);

        pressNoticeButton();
        EXPECT_TRUE(wait([this] { return journal().rowCount() == 1; }));
        Drafts& drafts = Drafts::of(*console->session());
        ASSERT_TRUE(wait([&drafts] { return drafts.count() == 1; }));
        ZnodeEdits::of(*console->session()).closeTab(*drafts.paths().begin());
    }
    EXPECT_EQ(console->settings().problem().toStdString(), "");
}

TEST_F(StoredHistory, AnEarlierHistoryIsRenamedOnceForItsSoleRoute) {
    const std::string home = console->histories().folder().path(), earlierKey = "127.0.0.1:2181 via jump";
    const auto recordsOf = [&home](const std::string& key) {
        return zk::formats::FolderStore(zk::undo::ChangeHistory(home, key).folder() + "/folders");
    };
    const zk::undo::ChangeHistory earlier(home, earlierKey);
    const std::int64_t now = QDateTime::currentMSecsSinceEpoch();
    ASSERT_TRUE(recordsOf(earlierKey).save({earlierKey, "/app", "/downloads"}, {}));
    ASSERT_TRUE(zk::undo::OperationLog::begin(
        earlier, {.origin = {Journal::Kind::Import}, .roots = {"/in"}, .place = earlierKey, .atMs = now}));

    shop.tunnel = {true, QStringLiteral("jump"), {}, {}, 2201};
    shop.id = console->saved().put(shop);
    reopen();
    EXPECT_FALSE(QFileInfo::exists(fromUtf8(earlier.folder())));
    EXPECT_EQ(recordsOf(shop.route().key()).links(shop.route().key()).size(), 1U);

    ASSERT_TRUE(notifies("was interrupted")) << notice().toStdString();
    pressNoticeButton();
    ASSERT_TRUE(connected());
    EXPECT_EQ(journal().key(), "127.0.0.1:2181 through jump port 2201");
}

TEST_F(StoredHistory, AHistoryIsRenamedForTheRouteThatTheReleasedVersionChose) {
    const QString earlier = folder.filePath(QStringLiteral("history/0615c5b2ce697cc1b604129d47731255"));
    const QSettings released(QStringLiteral(VIV_TESTS_DIR "/vectors/settings/e6f74d6f.ini"),
                             QSettings::IniFormat);
    for (const QString& key : released.allKeys().filter(QStringLiteral("historyRoutes/")))
        console->settings().file().setValue(key, released.value(key));
    ASSERT_TRUE(QDir().mkpath(earlier + QStringLiteral("/folders")));

    shop.hosts = QStringLiteral("zk1,zk2");
    shop.tunnel = {true, QStringLiteral("jump"), {}, {}, 2202};
    console->saved().put(shop);
    reopen();
    EXPECT_FALSE(QFileInfo::exists(earlier));
    EXPECT_TRUE(console->histories().has("zk1:2181,zk2:2181 through jump port 2201"));
    EXPECT_FALSE(console->histories().has(shop.route().key()));
}

TEST_F(StoredHistory, ASharedHistoryIsNotGivenToTheLastRemainingRoute) {
    const QString earlier = fromUtf8(
        zk::undo::ChangeHistory(console->histories().folder().path(), "127.0.0.1:2181 via jump").folder());
    ASSERT_TRUE(QDir().mkpath(earlier + QStringLiteral("/folders")));
    std::vector<Connection> routes{shop, shop};
    routes[0].tunnel = {true, QStringLiteral("jump"), {}, {}, 2201};
    routes[1].tunnel = {true, QStringLiteral("jump"), {}, {}, 2202};
    routes = console->saved().add(routes);
    reopen();

    console->saved().remove(routes[1].id);
    reopen();
    EXPECT_TRUE(QFileInfo::exists(earlier));
    EXPECT_FALSE(console->histories().has(routes[0].route().key()));
}

TEST_F(StoredHistory, SurvivesClosingTheTabAndQuitting) {
    connectTo(shop);
    deleteApp();
    console->window().closeConnection();
    ASSERT_EQ(console->session(), nullptr);

    connectTo(shop);
    ASSERT_TRUE(wait([this] { return journal().rowCount() == 1; }));

    reopen();
    connectTo(shop);
    ASSERT_TRUE(wait([this] { return journal().rowCount() == 1; }));

    console->window().undoChange();
    click("undo");
    ASSERT_TRUE(dialogsClose());
    EXPECT_EQ(bytesOf("/app/a/x"), "value of /app/a/x");

    reopen();
    connectTo(shop);
    ASSERT_TRUE(wait([this] { return journal().rowCount() == 2; }));
    EXPECT_EQ(journal().newest(), -1) << "the change is still marked as undone";
    EXPECT_EQ(files(), 2) << "no operation log remains";
}

TEST_F(StoredHistory, AChangeFromAnEarlierRunIsUndoneOnlyAfterConfirmation) {
    startLab();
    save("new");
    reopen();
    startLab();
    ASSERT_TRUE(wait([this] { return journal().rowCount() == 1; }));
    console->window().undoChange();
    ASSERT_TRUE(shows("heading", "lab: /app/b"));
    EXPECT_EQ(bytesOf("/app/b"), "new");
    click("act");
    EXPECT_TRUE(wait([this] { return bytesOf("/app/b") == "value of /app/b"; }));
}

TEST_F(StoredHistory, TurningItOffErasesTheFilesAndClosingAsks) {
    connectTo(shop);
    save("new");
    ASSERT_EQ(files(), 1);
    console->window().closeConnection();
    shop.keepHistory = false;
    connectTo(shop);
    deleteApp();
    EXPECT_EQ(files(), 0);
    console->window().close();
    EXPECT_TRUE(notifies("is not saved on disk"));
    EXPECT_TRUE(console->window().isVisible());
    console->window().closeConnection();
    ASSERT_NE(console->session(), nullptr);
    EXPECT_TRUE(notifies("that 1 change deleted"));
    pressNoticeButton();
    EXPECT_EQ(console->session(), nullptr);
}

TEST_F(StoredHistory, ASavedConnectionTurnsItOffWhileOpen) {
    shop.id = console->saved().put(shop);
    connectTo(shop);
    save("new");
    ASSERT_EQ(files(), 1);
    shop.keepHistory = false;
    console->saved().put(shop);
    EXPECT_EQ(files(), 0);
    EXPECT_EQ(journal().onlyCopies(), 1);
}

TEST_F(StoredHistory, FollowsARenamedLabAndIsDeletedWithIt) {
    startLab();
    save("new");
    reopen();
    console->histories().moveLab("lab", "other");
    ASSERT_EQ(files(), 1);
    EXPECT_EQ(zk::undo::ChangeHistory(console->histories().folder().path(), "lab:other").load().size(), 1U);
    console->histories().moveLab("other", {});
    EXPECT_EQ(files(), 0);
}

TEST_F(StoredHistory, AFailedWriteIsReportedAndClosingAsks) {
    QFile obstacle(folder.filePath(QStringLiteral("history")));
    ASSERT_TRUE(obstacle.open(QIODevice::WriteOnly));
    connectTo(shop);
    save("new");
    ASSERT_TRUE(notifies("The undo history could not be saved"));
    console->window().closeConnection();
    EXPECT_NE(console->session(), nullptr);
    EXPECT_TRUE(notifies("is not saved on disk"));
}

TEST_F(StoredHistory, OnProductionUndoAndRedoShowTheDifferenceFirst) {
    connectTo(production());
    save("new");
    ASSERT_TRUE(go("/app/a"));
    console->window().undoChange();
    ASSERT_TRUE(shows("heading", "payments (production): /app/b"));
    auto* dialog = visible<DiffDialog>("diff");
    EXPECT_EQ(dialog->lines().toPlainText(), QStringLiteral("- new\n+ value of /app/b\n"));
    dialog->reject();
    EXPECT_EQ(bytesOf("/app/b"), "new");
    console->window().undoChange();
    click("act");
    ASSERT_TRUE(wait([this] { return journal().rowCount() == 2; }));
    journal().undo(0);
    ASSERT_TRUE(shows("heading", "payments (production): /app/b"));
    EXPECT_EQ(bytesOf("/app/b"), "value of /app/b");
    click("act");
    EXPECT_TRUE(wait([this] { return bytesOf("/app/b") == "new"; }));
}

TEST_F(StoredHistory, UnreadableZnodesAreRecoveredAfterAuthentication) {
    interruptImport();
    dialer.inZooKeeper([](FakeZooKeeper& keeper) {
        keeper.forbidden.insert("/in");
        keeper.password = "ops:password";
    });
    connectTo(shop);
    ASSERT_TRUE(shows("interruption", "cannot be read: 1."));
    journal().rollBack();
    ASSERT_TRUE(journal().interruption());

    console->session()->authenticate({"digest", "ops:password"}, console.get(), [](const auto&) {});
    ASSERT_TRUE(shows("interruption", "Znodes changed so far: 1."));
    click("rollBackOperation");
    click("undo");
    EXPECT_TRUE(resolves());
    EXPECT_FALSE(exists("/in"));
}

TEST(InterruptionText, ALongPathIsDecodedAndElided) {
    const std::string path = "/providers/dubbo%3A%2F%2F10.9.9.9%3A20880%2F" + std::string(500, 'x') + "end";
    const Operation deletion{.origin = {Journal::Kind::Delete}, .roots = {path, "/other"}};

    for (const QString& text : {interruptionText(deletion, rootsText(deletion.roots)), pathsText({path})}) {
        EXPECT_TRUE(text.contains(u"/providers/dubbo://10.9.9.9:20880/")) << text.toStdString();
        EXPECT_TRUE(text.contains(u"xend")) << text.toStdString();
        EXPECT_LT(text.size(), 200);
    }
}

TEST_F(StoredHistory, AnInterruptedMoveIsFinished) {
    interruptMove();
    click("finishOperation");
    click("write");
    EXPECT_TRUE(wait([this] { return !exists("/app"); }));
    EXPECT_EQ(bytesOf("/new/a/x"), "value of /app/a/x");
    EXPECT_TRUE(resolves());
}

TEST_F(StoredHistory, RollingBackAMoveKeepsACopyWhoseSourceHasBeenDeleted) {
    interruptWrite(
        {.origin = {Journal::Kind::Copy}, .roots = {"/in"}, .others = {"/gone"}, .sameConnection = true});
    connectTo(shop);
    click("rollBackOperation");
    ASSERT_TRUE(reviewShows("its copy is not selected"));
    EXPECT_EQ(findRow(settledReview().review().plan(), "/in")->action, plan::Action::Delete);
    EXPECT_EQ(settledReview().review().count(), 0U);
}

// Commit e6f74d6f left both logs if it was killed again, and did not link them.
TEST_F(StoredHistory, TheLogOfAMovesCopyEndsWhenALaterAttemptHasDeletedTheSource) {
    interruptWrite({.origin = {Journal::Kind::Copy}, .roots = {"/in"}, .others = {"/app"}});
    QTest::qSleep(2); // The times of the logs must differ.
    interruptSourceDeletion("/in");
    connectTo(shop);
    ASSERT_TRUE(shows("interruption", "while the source was being deleted"));
    click("finishOperation");
    click("delete");

    ASSERT_TRUE(wait([this] { return journal().rowCount() == 2; }));
    EXPECT_FALSE(journal().interruption());
    EXPECT_EQ(journal().changeAt(1).origin.kind, Journal::Kind::Move);
}

TEST_F(StoredHistory, FinishingAMoveKeepsALaterEditOfTheDestination) {
    interruptMove();
    setByOther("/new/a", "newer");
    click("finishOperation");
    click("write");
    EXPECT_TRUE(resolves());
    EXPECT_EQ(bytesOf("/new/a"), "newer");
    EXPECT_EQ(bytesOf("/app/a"), "value of /app/a");
}

TEST_F(StoredHistory, FinishingAMoveFromAnotherConnectionCompletesOnlyTheCopy) {
    interruptWrite({.origin = {Journal::Kind::Copy}, .roots = {"/in"}, .others = {"/app"}});
    connectTo(shop);
    ASSERT_TRUE(shows("interruption", "The move to Shop: /in was interrupted"));
    click("finishOperation");
    EXPECT_TRUE(reviewShows("The source is on another connection and will not be deleted."));
    click("write");
    EXPECT_TRUE(resolves());
    EXPECT_EQ(bytesOf("/in/two"), "two");
    EXPECT_TRUE(exists("/app/a/x")) << "this /app is not the source, although it has the same path";
}

TEST_F(StoredHistory, FinishingAMoveToAnotherConnectionDeletesTheSource) {
    interruptSourceDeletion();
    connectTo(shop);
    ASSERT_TRUE(shows("interruption", "Znodes changed so far: 1."));
    click("finishOperation");
    EXPECT_TRUE(reviewShows("The destination is on another connection"));
    click("delete");
    EXPECT_TRUE(wait([this] { return !exists("/app"); }));
    EXPECT_TRUE(resolves());
    EXPECT_FALSE(exists("/elsewhere"));
}

TEST_F(StoredHistory, FinishingAMoveToAnotherConnectionKeepsWhatWasModifiedSince) {
    interruptSourceDeletion();
    setByOther("/app/b", "newer");
    connectTo(shop);
    click("finishOperation");
    EXPECT_TRUE(reviewShows("b is not selected: it has changed"));
    ASSERT_TRUE(applyReview("delete"));
    EXPECT_FALSE(exists("/app/a"));
    EXPECT_EQ(bytesOf("/app/b"), "newer");
}

TEST_F(StoredHistory, AnInterruptedMoveIsRolledBack) {
    interruptMove();
    click("rollBackOperation");
    ASSERT_TRUE(reviewShows("4 znodes are deleted at Shop: /new"));
    click("undo");
    EXPECT_TRUE(wait([this] { return !exists("/new"); }));
    EXPECT_EQ(bytesOf("/app/a/x"), "value of /app/a/x");
    EXPECT_EQ(bytesOf("/app/b"), "value of /app/b");
    EXPECT_TRUE(resolves());
}

TEST_F(StoredHistory, AnInterruptedDeletionIsOfferedUntilItIsFinished) {
    connectTo(shop);
    failDeletionOf("/app/a");
    tree().confirmDelete({"/app"});
    click("delete");
    restartDuringDeletion();
    ASSERT_TRUE(shows("interruption", "The deletion of Shop: /app"));
    reopen();
    connectTo(shop);
    click("finishOperation");
    EXPECT_EQ(journal().rowCount(), 1) << "the recovered change is recorded once";
    click("delete");
    EXPECT_TRUE(resolves());
    EXPECT_FALSE(exists("/app"));
    EXPECT_EQ(files(), 1) << "both attempts are one change";
}

TEST_F(StoredHistory, AFailedAttemptToFinishKeepsTheInterruption) {
    interruptSourceDeletion();
    connectTo(shop);
    failDeletionOf("/app/a", zk::jute::ErrorCode::NoAuth);
    click("finishOperation");
    click("delete");
    EXPECT_TRUE(shows("interruption", "Znodes changed so far: 2."));
    EXPECT_EQ(journal().rowCount(), 1);
}

TEST_F(StoredHistory, AnInterruptedImportIsFinishedWithoutItsFile) {
    interruptImport();
    connectTo(shop);
    ASSERT_TRUE(shows("interruption", "Znodes changed so far: 1."));
    click("finishOperation");
    click("write");
    EXPECT_TRUE(resolves());
    EXPECT_EQ(bytesOf("/in/two"), "two");
}

TEST_F(StoredHistory, AnInterruptedAclChangeIsFinished) {
    const std::vector<zk::jute::Acl> readable{{1, {"world", "anyone"}}};
    {
        const auto log = zk::undo::OperationLog::begin(
            zk::undo::ChangeHistory(console->histories().folder().path(), "127.0.0.1:2181"),
            {.origin = {Journal::Kind::SetAcl},
             .roots = {"/app"},
             .atMs = QDateTime::currentMSecsSinceEpoch()});
        ASSERT_TRUE(log);
        ASSERT_TRUE((*log)->add(zk::undo::SubtreeAcl{readable}, zk::undo::Secrecy::Public));
    }
    connectTo(shop);
    click("finishOperation");
    click("applyBelow");
    EXPECT_TRUE(resolves());
    dialer.inZooKeeper([&](FakeZooKeeper& keeper) { EXPECT_TRUE(keeper.find("/app/a/x")->acl == readable); });
}

TEST_F(StoredHistory, ADismissedInterruptionCanStillBeUndone) {
    interruptImport();
    connectTo(shop);
    click("dismissOperation");
    EXPECT_EQ(files(), 1);
    console->window().undoChange();
    click("undo");
    EXPECT_TRUE(wait([this] { return !exists("/in"); }));
}

TEST_F(StoredHistory, ColumnsFitTheirText) {
    connectTo(shop);
    save("new");
    auto* panel = console->window().findChild<ChangesPanel*>();
    console->window().resize(1280, 720);
    console->window().showPanel(panel);
    QCoreApplication::processEvents();

    const QAbstractItemView& table = panel->journal();
    for (int column = 0; column < Journal::State; ++column)
        EXPECT_GT(panel->journal().columnWidth(column),
                  table.sizeHintForIndex(table.model()->index(0, column)).width());
}

TEST_F(StoredHistory, BackgroundLabsReopenInOrderWithTheirSelection) {
    stage.attached = true;
    std::vector<Session*> sessions;
    for (const char* name : {"one", "two"}) {
        zk::ensemble::LabOptions lab;
        lab.name = name;
        const OpenLab* opened = console->openLabs().open(lab);
        stage.last.lock()->serveUntold();
        ASSERT_TRUE(wait([&] { return opened->session() != nullptr && opened->session()->connected(); }));
        sessions.push_back(opened->session());
    }

    ASSERT_TRUE(go("/app/b"));
    console->window().connections().moveToEnd(sessions.front());
    const QStringList titles = console->window().connections().titles();
    ASSERT_EQ(titles.front(), QStringLiteral("two"));

    reopen();
    ASSERT_TRUE(wait([this] { return console->window().connections().count() == 2; }));
    EXPECT_EQ(console->window().connections().titles(), titles);
    stage.last.lock()->serveUntold();
    EXPECT_TRUE(wait([this] { return tree().currentPath() == "/app/b"; }));
}

TEST_F(StoredHistory, AdviceAboutTheLabDirectoryDoesNotDependOnPunctuation) {
    stage.refuse = "实验已不存在。";
    zk::ensemble::LabOptions lab;
    lab.directory = folder.filePath(QStringLiteral("lab")).toStdString();
    console->openLabs().open(lab);
    ASSERT_TRUE(notifies("could not be opened"));
    EXPECT_FALSE(notice().contains(QStringLiteral("--dir")));
    QFile file(folder.filePath(QStringLiteral("file")));
    ASSERT_TRUE(file.open(QIODevice::WriteOnly));
    lab.directory = folder.filePath(QStringLiteral("file/lab")).toStdString();
    console->openLabs().open(lab);
    EXPECT_TRUE(notifies("--dir"));
}

} // namespace
} // namespace viv::test
