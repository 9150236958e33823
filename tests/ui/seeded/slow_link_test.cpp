// Checks what the window shows in particular situations on a slow link, in virtual time.
#include "tests/ui/seeded/slow_link.h"
#include "tree/acl.h"
#include "ui/changes/models/drafts.h"
#include "ui/changes/models/pending_changes.h"
#include "ui/common/views/command.h"
#include "ui/common/views/notice_bar.h"
#include "ui/tree/views/node_tree.h"
#include "ui/value/models/acl_model.h"
#include "ui/znode/views/children_page.h"
#include "ui/znode/views/loading_cover.h"
#include "ui/znode/views/node_page.h"

#include <gtest/gtest.h>

#include <QPushButton>

namespace viv::test {
namespace {

using namespace std::chrono_literals;

TEST_F(SlowLink, TheEditorStaysOnADeletedZnodeAndRecreatesIt) {
    replaceValue("/x/y/z/a", "time");
    deleteOnServer("/x/y/z");
    desktop.type("out");
    desktop.press("Ctrl+S");
    EXPECT_TRUE(noticeHas("has been deleted"));
    EXPECT_FALSE(desktop.runCommand("znode.delete"));
    ASSERT_TRUE(desktop.click(desktop.find("recreate")));
    ASSERT_TRUE(desktop.runUntil([&] { return stored().contains("/x/y/z/a"); }));
    EXPECT_TRUE(historyHas(1));
    EXPECT_EQ(stored().at("/x/y/z/a"), "timeout");
    EXPECT_TRUE(
        desktop.runUntil([&] { return page().unsaved() == 0 && desktop.find("recreate") == nullptr; }));
}

TEST_F(SlowLink, ALostResponseIsUnknownUntilItHasBeenChecked) {
    replaceValue("/app/a", "new");
    desktop.server().loseNextWrite(RemoteServer::Loss::Response, 9s); // The session expires.
    desktop.press("Ctrl+S");
    desktop.runFor(2000);
    EXPECT_TRUE(desktop.textOf("sessionState").starts_with("waiting for the server"));
    EXPECT_NE(desktop.textOf("valueSummary").find("saving"), std::string::npos);
    EXPECT_TRUE(desktop.runUntil([&] { return desktop.find("unknownWrites") != nullptr; }));
    ASSERT_TRUE(historyHas(1));
    EXPECT_EQ(desktop.find("unknownWrites"), nullptr);
    EXPECT_FALSE(noticeHas("/app/a"));
    EXPECT_EQ(page().unsaved(), 0);
}

TEST_F(SlowLink, ALostRequestIsReportedAsNotSaved) {
    replaceValue("/app/a", "new");
    desktop.server().loseNextWrite(RemoteServer::Loss::Request, 1s);
    desktop.press("Ctrl+S");
    EXPECT_TRUE(desktop.runUntil([&] { return noticeHas("/app/a was not saved"); }));
    desktop.press("Ctrl+S");
    ASSERT_TRUE(historyHas(1));
    EXPECT_EQ(stored().at("/app/a"), "new");
}

TEST_F(SlowLink, AnEarlierFailureIsNotShownWhileTheNextSaveIsUnknown) {
    replaceValue("/app/a", "new");
    desktop.server().loseNextWrite(RemoteServer::Loss::Request, 1s);
    desktop.press("Ctrl+S");
    ASSERT_TRUE(desktop.runUntil([&] { return noticeHas("/app/a was not saved"); }));

    desktop.server().loseNextWrite(RemoteServer::Loss::Response, 9s);
    desktop.press("Ctrl+S");
    ASSERT_TRUE(desktop.runUntil([&] { return desktop.find("unknownWrites") != nullptr; }));
    EXPECT_FALSE(noticeHas("was not saved"));
    EXPECT_TRUE(historyHas(1));
}

TEST_F(SlowLink, TheShellRecordsASequentialZnodeWhoseResponseWasLost) {
    desktop.runCommand("shell.focus");
    desktop.server().loseNextWrite(RemoteServer::Loss::Response, 9s);
    desktop.enter("create -s /app/job- 1");
    desktop.press("Return");
    ASSERT_TRUE(historyHas(1));
    EXPECT_EQ(Journal::of(session()).change(1)->roots.front(), desktop.server().log.back().path);
}

TEST_F(SlowLink, ALoadingZnodeAcceptsNoCommandAndNoPartOfAText) {
    open("/app/a");
    desktop.goTo("/x/y/z/b");
    for (const char* command : {"znode.delete", "znode.rename", "znode.paste", "znode.create", "znode.cut"})
        EXPECT_FALSE(desktop.runCommand(command)) << command;
    ASSERT_TRUE(desktop.click(page().findChild<LoadingCover*>()));
    desktop.type("1");
    desktop.runFor(2000);
    desktop.type("5000");
    EXPECT_TRUE(noticeHas("typing was ignored"));
    EXPECT_EQ(page().unsaved(), 0);
    EXPECT_EQ(desktop.window().tree().currentPath(), "/x/y/z/b");
}

TEST_F(SlowLink, SeveralChildrenCanBeEditedWithinOneRoundTrip) {
    open("/app");
    pressF2On("/app/a");
    desktop.type("15000");
    for (const char* key : {"Return", "Down", "F2", "7", "Return"})
        desktop.press(key);
    ASSERT_TRUE(historyHas(2));
    EXPECT_EQ(stored().at("/app/a"), "15000");
    EXPECT_EQ(stored().at("/app/b"), "7");
}

TEST_F(SlowLink, ReplacingAChildThatWasNotDisplayedYetNeedsAReview) {
    desktop.goTo("/app");
    ASSERT_TRUE(desktop.runUntil([&] { return page().childrenPage().model().rowCount() > 0; }));
    pressF2On("/app/a");
    desktop.type("15000");
    desktop.press("Return");
    desktop.runFor(1000);
    EXPECT_EQ(dialogText(), "- 102\n+ 15000\n");
}

TEST_F(SlowLink, AChildContinuesInTheEditorIfItIsDeletedOrHasSeveralLines) {
    open("/app");
    pressF2On("/app/c");
    desktop.type("1");
    EXPECT_EQ(page().editor().edit().text(), stored().at("/app/c") + "1");
    open("/app");
    pressF2On("/app/a");
    desktop.type("15");
    deleteOnServer("/app/a");
    desktop.type("000");
    EXPECT_EQ(page().path(), "/app/a");
    EXPECT_EQ(page().editor().edit().text(), "15000");
    EXPECT_NE(desktop.find("deleted"), nullptr);
}

TEST_F(SlowLink, ACopyCanBeUndoneAfterUndoingItsEditAndDeletion) {
    const auto confirm = [this](const char* button, int changes) {
        return desktop.runUntil([&] { return desktop.click(desktop.find(button)); }) && historyHas(changes);
    };

    open("/app/a");
    desktop.runCommand("znode.copy");
    open("/x");
    desktop.runCommand("znode.paste");
    ASSERT_TRUE(confirm("write", 1));

    replaceValue("/x/a", "edited");
    desktop.press("Ctrl+S");
    ASSERT_TRUE(historyHas(2));
    desktop.runCommand("znode.delete");
    ASSERT_TRUE(confirm("delete", 3));

    for (const int changes : {4, 5}) {
        desktop.window().undoChange();
        ASSERT_TRUE(historyHas(changes));
    }

    desktop.window().undoChange();
    ASSERT_TRUE(confirm("undo", 6));
    EXPECT_FALSE(stored().contains("/x/a"));
}

TEST_F(SlowLink, AnotherClientsChangeDoesNotMoveTheCursor) {
    replaceValue("/app/c", "");
    desktop.press("Ctrl+End");
    desktop.server().changeLater(0ms, "/app/c", "12345\n67");
    desktop.runFor(1000);
    desktop.type("x");
    EXPECT_EQ(page().editor().edit().text(), "12345\n6x7");
}

TEST_F(SlowLink, ChildrenKeepTheirValuesDuringAnOutage) {
    open("/app");
    desktop.server().cutLink(9s);
    page().childrenPage().model().poll();
    desktop.runFor(6000);
    EXPECT_EQ(page().childrenPage().model().index(0, ChildrenModel::Value).data().toString(), u"102");
}

TEST_F(SlowLink, AnAclDraftIsRecoveredWithoutItsPlainPassword) {
    open("/app/a");
    page().aclPage().model().add({31, {"digest", "bob:plain"}});
    desktop.runFor(3000); // The first confidential draft waits for a key from the keychain.
    desktop.restart();
    open("/app/a");
    EXPECT_EQ(page().aclPage().model().acl().back().id.id, zk::tree::digestId("bob:plain"));
    ASSERT_EQ(Drafts::of(session()).count(), 1);
    ZnodeEdits::of(session()).discardAclDraft("/app/a");
    EXPECT_FALSE(page().aclPage().modified());
}

TEST_F(SlowLink, ProductionShowsBothValuesAfterItIsUnlocked) {
    desktop.runCommand("connection.next");
    open("/app");
    pressF2On("/app/a");
    EXPECT_TRUE(noticeHas("read-only"));
    desktop.runCommand("connection.unlock5");
    EXPECT_FALSE(noticeHas("read-only"));
    pressF2On("/app/a");
    desktop.type("15000");
    desktop.press("Return");
    EXPECT_EQ(dialogText(), "- 202\n+ 15000\n");
}

// The timers' clock is stopped here, as it is during a suspend.
TEST_F(SlowLink, TheLockReturnsByTheWallClock) {
    replaceValue("/app/a", "new");
    session().unlockFor(1ms);
    const QDateTime deadline = session().unlockedUntil().value();
    while (QDateTime::currentDateTime() <= deadline)
        QCoreApplication::processEvents();
    page().save();
    EXPECT_TRUE(session().readOnly());
    desktop.runFor(1000);
    EXPECT_EQ(desktop.server().writeRequests, 0);
}

TEST_F(SlowLink, ARecoveredEditIsMaskedUntilItsSecretsAreRevealed) {
    replaceValue("/app/a", "password=hunter2");
    desktop.runFor(2 * Drafts::kStoreDelayMs);
    desktop.restart();
    desktop.goTo("/app/a");
    ASSERT_TRUE(desktop.runUntil([&] { return desktop.find("revealSecrets") != nullptr; }));
    EXPECT_EQ(page().editor().edit().text().find("hunter2"), std::string::npos);

    ASSERT_TRUE(desktop.click(desktop.find("revealSecrets")));
    EXPECT_EQ(page().editor().edit().text(), "password=hunter2");
    desktop.press("Ctrl+S");
    EXPECT_TRUE(desktop.runUntil([&] { return stored().at("/app/a") == "password=hunter2"; }));
}

TEST_F(SlowLink, DraftsAreRecoveredMarkedListedAndStillDetectConflicts) {
    replaceValue("/app/a", "pending");
    desktop.runCommand("value.collect");
    replaceValue("/app/b", "draft");
    desktop.runFor(2 * Drafts::kStoreDelayMs);
    ASSERT_EQ(draftFiles().size(), 1);
    EXPECT_FALSE(draftFiles().front().permissions() & (QFile::ReadGroup | QFile::ReadOther));

    desktop.server().changeLater(0ms, "/app/b", "other");
    desktop.restart();
    EXPECT_TRUE(noticeHas("2 unsaved changes were recovered"));
    EXPECT_TRUE(findCommand(desktop.window(), "window.reopenTabs")->isEnabled());
    ASSERT_EQ(PendingChanges::of(session()).rowCount(), 1);
    EXPECT_EQ(PendingChanges::of(session()).values(0).second, "pending");

    ASSERT_TRUE(desktop.click(desktop.find("showDrafts")));
    desktop.runFor(1000);
    EXPECT_EQ(page().editor().edit().text(), "draft");
    EXPECT_TRUE(desktop.window().tree().model().indexOf("/app/b").data(TreeModel::DraftRole).toBool());

    desktop.press("Ctrl+S");
    ASSERT_TRUE(desktop.runUntil([&] { return desktop.find("overwrite") != nullptr; }));
    desktop.press("Esc");
    desktop.runCommand("valueTab.close");
    desktop.press("Return");
    open("/app/b");
    desktop.runCommand("panel.changes");

    desktop.runCommand("changes.commit");
    ASSERT_TRUE(desktop.runUntil([&] { return desktop.click(desktop.find("commit")); }));
    desktop.runFor(2000);
    EXPECT_EQ(stored().at("/app/a"), "pending");
    EXPECT_EQ(page().editor().edit().text(), "other");
    EXPECT_TRUE(draftFiles().empty());
}

TEST_F(SlowLink, QuittingNamesTheDraftsAndKeepsThemInTheirTabs) {
    replaceValue("/app/b", "draft");
    desktop.runFor(2 * Drafts::kStoreDelayMs);
    desktop.window().close();
    EXPECT_TRUE(noticeHas("kept until you open this connection again (staging: /app/b"));
    desktop.window().notices().findChild<QPushButton*>()->click();
    desktop.restart();
    ASSERT_NE(ZnodeEdits::of(session()).tabs().find("/app/b"), nullptr);
    EXPECT_EQ(*ZnodeEdits::of(session()).editOf("/app/b").shown(), "draft");
}

TEST_F(SlowLink, ClosingAConnectionDeletesItsDraftsAfterConfirmation) {
    replaceValue("/app/b", "draft");
    desktop.runFor(2 * Drafts::kStoreDelayMs);
    desktop.runCommand("connection.close");
    EXPECT_TRUE(noticeHas("will be lost (staging: /app/b"));
    desktop.window().notices().findChild<QPushButton*>()->click();
    desktop.restart();
    EXPECT_EQ(page().unsaved(), 0);
    EXPECT_TRUE(draftFiles().empty());
}

} // namespace
} // namespace viv::test
