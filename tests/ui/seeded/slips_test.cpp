// Checks that ordinary slips lose no data: a repeated key, the wrong focus, a pasted mask or a mistyped
// password.
#include "tests/ui/seeded/slow_link.h"
#include "tree/acl.h"
#include "ui/changes/models/pending_changes.h"
#include "ui/common/views/success_message.h"
#include "ui/tree/views/node_tree.h"
#include "ui/window/views/command_registry.h"

#include <QMenu>

#include <QClipboard>
#include <QGuiApplication>

namespace viv::test {
namespace {

class Slips : public SlowLink {
  protected:
    NodeTree& tree() { return desktop.window().tree(); }
    void pressAndWait(const char* keys) {
        desktop.press(keys);
        desktop.runFor(2000);
    }
    bool clickAndWait(const char* button) {
        const bool clicked = desktop.click(desktop.find(button));
        desktop.runFor(2000);
        return clicked;
    }
    void putOnServer(const std::string& path, const std::string& value) {
        desktop.server().changeLater({}, path, value);
        desktop.runFor(1000);
    }
    void save(const std::string& path, const std::string& text) {
        replaceValue(path, text);
        pressAndWait("Ctrl+S");
    }
    void chooseUndoInMenu() {
        for (CommandAction* command : desktop.window().registry().commands())
            if (command->id == u"changes.undo") command->trigger();
        desktop.runFor(2000);
    }
    void deleteByKeyboard() {
        pressAndWait("Del");
        pressAndWait("Return");
    }
    bool warnsAboutMask() { return desktop.textOf("confirmAction") == "Use *** as the secret"; }
    // Presses Enter in the warning, which must cancel the write.
    void expectMaskWarning(const char* route) {
        ASSERT_TRUE(warnsAboutMask()) << route;
        pressAndWait("Return");
        EXPECT_EQ(desktop.server().writeRequests, 0) << route;
        EXPECT_EQ(PendingChanges::of(session()).rowCount(), 0) << route;
    }
};

TEST_F(Slips, UndoRevertsTheAclEditsOnScreenOneByOne) {
    save("/app/a", "new");
    open("/app/b");
    page().tabs().setCurrentWidget(&page().aclPage());
    AclModel& acl = page().aclPage().model();
    for (const int column : {AclModel::Create, AclModel::Write})
        acl.setData(acl.index(0, column), int(Qt::Unchecked), Qt::CheckStateRole);

    for (const char* expected : {"world:anyone drwa", "world:anyone cdrwa", "world:anyone cdrwa"}) {
        pressAndWait("Ctrl+Z");
        EXPECT_EQ(aclText(acl.acl()).toStdString(), expected);
    }
    EXPECT_EQ(stored().at("/app/a"), "new");
}

TEST_F(Slips, UndoRevertsTheTypingOnScreen) {
    save("/app/a", "new");
    open("/app/b");
    desktop.click(&page().editor().edit());
    desktop.type("x");
    chooseUndoInMenu();
    EXPECT_EQ(page().unsaved(), 0);

    desktop.type("y");
    open("/app/c");
    open("/app/b");
    pressAndWait("Ctrl+Z");
    pressAndWait("Ctrl+Z");
    EXPECT_EQ(page().unsaved(), 0);

    open("/app");
    pressF2On("/app/b");
    desktop.type("z");
    chooseUndoInMenu();
    EXPECT_EQ(page().unsaved(), 0);
    EXPECT_EQ(stored().at("/app/a"), "new");
}

TEST_F(Slips, UndoAsksOnceBeforeItChangesAnotherZnode) {
    putOnServer("/app/b", "password=1");
    save("/app/a", "new");
    open("/app/b");
    desktop.window().tree().view().setFocus();
    desktop.press("Ctrl+Z");
    pressAndWait("Ctrl+Z");
    EXPECT_EQ(desktop.textOf("heading"), "Restore the previous value of staging: /app/a?");
    EXPECT_EQ(stored().at("/app/a"), "new");

    ASSERT_TRUE(clickAndWait("act"));
    EXPECT_EQ(stored().at("/app/a"), "102");
    EXPECT_EQ(desktop.dialog(), nullptr);
}

TEST_F(Slips, UndoFollowedByEnterDoesNotDeleteAnotherZnode) {
    open("/x");
    pressAndWait("Ctrl+N");
    desktop.enter("new");
    clickAndWait("create");
    open("/app/b");
    pressAndWait("Ctrl+Z");
    pressAndWait("Return");
    EXPECT_TRUE(stored().contains("/x/new"));

    ASSERT_TRUE(clickAndWait("delete"));
    EXPECT_FALSE(stored().contains("/x/new"));
}

TEST_F(Slips, SaveAndUndoAskIfTheValueIsHidden) {
    replaceValue("/app/a", "new");
    page().tabs().setCurrentWidget(&page().aclPage());
    pressAndWait("Ctrl+S");
    EXPECT_EQ(dialogText(), "- 102\n+ new\n");

    clickAndWait("act");
    desktop.press("Ctrl+T");
    pressAndWait("Ctrl+Z");
    EXPECT_EQ(dialogText(), "- new\n+ 102\n");
}

TEST_F(Slips, SaveAppliesTheVisibleAclAndNotTheHiddenValue) {
    replaceValue("/app/a", "new");
    AclPage& acl = page().aclPage();
    page().tabs().setCurrentWidget(&acl);
    desktop.runFor(2000);
    const std::vector<zk::jute::Acl> edited = {
        {zk::jute::kPermRead | zk::jute::kPermAdmin, {"world", "anyone"}}};
    acl.model().setAcl(edited);

    pressAndWait("Ctrl+S");
    EXPECT_EQ(desktop.server().acls().at("/app/a"), edited);
    EXPECT_EQ(stored().at("/app/a"), "102");
}

TEST_F(Slips, RepeatedDeletionsStayAmongTheSiblings) {
    open("/app/b");
    for (const char* next : {"/app/c", "/app/only1", "/app/a", ""}) {
        deleteByKeyboard();
        EXPECT_EQ(tree().currentPath(), next);
    }
    pressAndWait("Del");
    EXPECT_EQ(desktop.dialog(), nullptr);
    EXPECT_TRUE(stored().contains("/app"));
}

TEST_F(Slips, DeletingTheOnlyMatchOfAFilterSparesTheHiddenSiblings) {
    open("/app/b");
    desktop.press("Ctrl+J");
    desktop.enter("only");
    pressAndWait("Return");
    for (int repetition = 0; repetition < 3; ++repetition)
        deleteByKeyboard();
    EXPECT_FALSE(stored().contains("/app/only1"));
    EXPECT_TRUE(stored().contains("/app/b"));
    EXPECT_TRUE(stored().contains("/x"));
}

TEST_F(Slips, AFailedDeletionKeepsTheSelection) {
    open("/app/b");
    pressAndWait("Del");
    putOnServer("/app/b", "changed");
    pressAndWait("Return");
    pressAndWait("Esc");
    EXPECT_EQ(tree().currentPath(), "/app/b");
}

TEST_F(Slips, DelNeverOffersOnlyHiddenMarks) {
    open("/app/a");
    desktop.press("Space");
    open("/x/y/z/a");
    EXPECT_EQ(tree().chosen(), std::vector<std::string>{"/x/y/z/a"});

    desktop.press("Space");
    tree().view().collapse(tree().model().indexOf("/x"));
    desktop.press("Home");
    pressAndWait("Del");
    ASSERT_TRUE(noticeHas("not on screen"));
    pressAndWait("Ctrl+Shift+Del");
    EXPECT_EQ(desktop.textOf("heading"), "Delete staging: /x/y/z/a");
}

TEST_F(Slips, TheEditorWarnsWhenAMaskIsCopiedAndBeforeItIsSaved) {
    putOnServer("/app/b", "user=1\npassword=2");
    open("/app/b");
    desktop.click(&page().editor().edit());
    desktop.press("Ctrl+A");
    desktop.press("Ctrl+C");
    EXPECT_TRUE(
        std::ranges::any_of(desktop.window().findChildren<SuccessMessage*>(),
                            [](const auto* message) { return message->sentence().contains(u"***"); }));

    // The text returns from another program, so it has no chips.
    QGuiApplication::clipboard()->setText(QGuiApplication::clipboard()->text());
    replaceValue("/app/a", "");
    desktop.press("Ctrl+V");
    for (const char* keys : {"Ctrl+S", "Ctrl+Shift+S", "Ctrl+Shift+P"}) {
        pressAndWait(keys);
        expectMaskWarning(keys);
    }
    deleteOnServer("/app/a");
    clickAndWait("recreate");
    expectMaskWarning("Recreate");

    clickAndWait("recreate");
    ASSERT_TRUE(clickAndWait("confirmAction"));
    EXPECT_EQ(stored().at("/app/a"), "user=1\npassword=***");
}

TEST_F(Slips, ChildrenAndCreateWarnBeforeAMaskIsSaved) {
    open("/app");
    pressF2On("/app/a");
    desktop.type("***");
    pressAndWait("Return");
    expectMaskWarning("Children");

    pressAndWait("Ctrl+N");
    desktop.enter("new");
    desktop.click(desktop.find("newValue"));
    desktop.enter("x://ann:***@host");
    for (const char* button : {"keepCreation", "create"}) {
        clickAndWait(button);
        expectMaskWarning(button);
    }
    clickAndWait("create");
    clickAndWait("confirmAction");
    EXPECT_TRUE(stored().contains("/app/new"));
}

TEST_F(Slips, AMaskThatIsTypedDuringAConflictingSaveNeedsConfirmation) {
    replaceValue("/app/a", "token=");
    putOnServer("/app/a", "theirs");
    desktop.press("Ctrl+S");
    desktop.type("***");
    desktop.runFor(2000);
    ASSERT_TRUE(clickAndWait("overwrite"));
    ASSERT_TRUE(warnsAboutMask());

    clickAndWait("confirmAction");
    EXPECT_EQ(stored().at("/app/a"), "token=***");
}

TEST_F(Slips, TheShellWritesAMaskOnlyIfTheCommandIsRepeated) {
    desktop.runCommand("shell.focus");
    for (const bool isWritten : {false, true}) {
        desktop.enter("create /new password=***");
        pressAndWait("Return");
        EXPECT_EQ(stored().contains("/new"), isWritten);
    }
}

TEST_F(Slips, AddMeOffersEveryIdentity) {
    open("/app/a");
    for (const char* credentials : {"admin:right", "admin:typo", "ann:other", "admin:right"})
        session().authenticate({"digest", credentials}, &session(), [](const auto&) {});
    page().tabs().setCurrentWidget(&page().aclPage());
    desktop.runFor(2000);

    ASSERT_TRUE(desktop.click(desktop.find("aclMe")));
    EXPECT_FALSE(page().aclPage().modified());
    const auto* menu = desktop.find("aclMe")->findChild<QMenu*>();
    ASSERT_NE(menu, nullptr);
    std::string labels;
    for (const QAction* action : menu->actions())
        labels += action->text().toStdString() + "\n";
    EXPECT_EQ(labels,
              "digest:admin (password entered last)\ndigest:ann\ndigest:admin (earlier password 1)\n");

    menu->actions().constFirst()->trigger();
    EXPECT_EQ(page().aclPage().model().acl().back().id.id, zk::tree::digestId("admin:right"));
}

} // namespace
} // namespace viv::test
