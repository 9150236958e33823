// Tests the default ACL and the shortcuts of the Create dialog against a real server.
#include "tests/ui/support/lab_window.h"

#include "tests/ui/support/reviews.h"
#include "tree/acl.h"
#include "ui/changes/models/pending_changes.h"
#include "ui/changes/models/znode_edits.h"
#include "ui/tree/views/create_dialog.h"

#include <QApplication>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>

namespace viv::test {
namespace {

class NewZnode : public LabWindow {
  protected:
    // Opens the dialog and fills in the name without returning to the event loop.
    void openDialog(const std::string& parent, const char* name) {
        dialog = new CreateDialog(*console->session(), parent, &console->window());
        dialog->open();
        child<QLineEdit>("name", dialog)->setText(QString::fromLatin1(name));
    }
    void pressEnter() { QTest::keyClick(child<QLineEdit>("name", dialog), Qt::Key_Return); }
    bool closed() {
        return wait([this] { return dialog.isNull(); });
    }
    void makeProtected(std::int32_t permissionsOfEveryone) {
        acl = {{permissionsOfEveryone, {"world", "anyone"}},
               {zk::jute::kPermAll, {"digest", zk::tree::digestId("alice:secret")}}};
        make("/secure", "", zk::jute::CreateMode::Persistent, acl);
    }

    static constexpr std::int32_t kCreateAndAdmin = zk::jute::kPermCreate | zk::jute::kPermAdmin;
    QPointer<CreateDialog> dialog;
    std::vector<zk::jute::Acl> acl;
};

TEST_F(NewZnode, InheritsTheAclEvenIfEnterIsPressedAtOnce) {
    makeProtected(kCreateAndAdmin);
    openDialog("/secure", "child");
    pressEnter();
    ASSERT_TRUE(closed());
    EXPECT_EQ(aclOf("/secure/child").acl, acl);
}

TEST_F(NewZnode, InheritsFromTheNearestAncestorWithItsNewParents) {
    makeProtected(kCreateAndAdmin);
    openDialog("/", "secure/a/b/child");
    ASSERT_TRUE(
        wait([this] { return child<QComboBox>("newAcl", dialog)->currentText().contains(u"alice"); }));
    pressEnter();
    ASSERT_TRUE(closed());
    for (const char* path : {"/secure/a", "/secure/a/b", "/secure/a/b/child"})
        EXPECT_EQ(aclOf(path).acl, acl) << path;
}

TEST_F(NewZnode, InheritsTheAclAsAPendingChange) {
    makeProtected(kCreateAndAdmin);
    openDialog("/secure", "child");
    child<QPushButton>("keepCreation", dialog)->click();
    ASSERT_TRUE(closed());
    PendingChanges& pending = PendingChanges::of(*console->session());
    commitPendingChanges(*console->session());
    ASSERT_TRUE(wait([&] { return pending.rowCount() == 0; }));
    EXPECT_EQ(aclOf("/secure/child").acl, acl);
}

// The parent /secure is open when the work begins, and is protected before the znode is created.
class DeferredCreation : public NewZnode {
  protected:
    void fillDialog() {
        make("/secure", "");
        openDialog("/secure", "child");
        ASSERT_TRUE(
            wait([this] { return child<QComboBox>("newAcl", dialog)->currentText().contains(u"world"); }));
    }
    void addPending() {
        child<QPushButton>("keepCreation", dialog)->click();
        ASSERT_TRUE(closed());
    }
    void protectParent() {
        acl = {{kCreateAndAdmin, {"world", "anyone"}}};
        console->session()->use([wanted = acl](zk::client::Client& client) {
            client.setAcl("/secure", wanted, -1, [](const auto&) {});
        });
        ASSERT_TRUE(wait([this] { return aclOf("/secure").acl == acl; }));
    }
    void commit() {
        commitPendingChanges(*console->session());
        ASSERT_TRUE(wait([this] { return pending().rowCount() == 0; }));
    }
    PendingChanges& pending() { return PendingChanges::of(*console->session()); }
};

TEST_F(DeferredCreation, AnOpenDialogFollowsTheParent) {
    fillDialog();
    protectParent();
    pressEnter();
    ASSERT_TRUE(closed());
    EXPECT_EQ(aclOf("/secure/child").acl, acl);
}

TEST_F(DeferredCreation, ARecoveredPendingChangeFollowsTheParent) {
    fillDialog();
    addPending();
    const zk::undo::Draft stored = pending().drafts().at(0);
    pending().clear();
    pending().restore(stored);

    protectParent();
    commit();
    EXPECT_EQ(aclOf("/secure/child").acl, acl);
}

TEST_F(DeferredCreation, AChosenAclIsKept) {
    make("/secure", "");
    ASSERT_EQ(pending().add(zk::client::CreateOp{"/secure/child", "", zk::jute::openAcl()}, {}), QString());
    protectParent();
    commit();
    EXPECT_EQ(aclOf("/secure/child").acl, zk::jute::openAcl());
}

TEST_F(DeferredCreation, AChangeDuringTheReviewStopsTheCommit) {
    fillDialog();
    addPending();
    Review review(*console->session(), pending().commitRequest());
    review.start();
    ASSERT_TRUE(wait([&] { return review.canApply(); }));

    protectParent();
    review.apply();
    ASSERT_TRUE(wait([this] {
        return pending().index(0, PendingChanges::Problem).data().toString().contains(u"ACL has changed");
    }));
    EXPECT_FALSE(exists("/secure/child"));
}

TEST_F(DeferredCreation, ARecreatedZnodeFollowsTheParentAfterAConfirmation) {
    make("/secure", "");
    make("/secure/child", "old");
    ASSERT_TRUE(go("/secure/child"));
    ZnodeEdit& edit = ZnodeEdits::of(*console->session()).editOf("/secure/child");
    ASSERT_TRUE(wait([&] { return edit.isRead() && !edit.isBusy(); }));
    edit.type("password");
    console->session()->use(
        [](zk::client::Client& client) { client.remove("/secure/child", -1, [](const auto&) {}); });
    ASSERT_TRUE(wait([&] { return edit.isDeleted(); }));

    protectParent();
    child<QPushButton>("recreate")->click();
    QPushButton* confirm = nullptr;
    ASSERT_TRUE(wait([&] {
        confirm = console->window().findChild<QPushButton*>(QStringLiteral("confirmAction"));
        return confirm != nullptr;
    }));
    confirm->click();
    ASSERT_TRUE(wait([&] { return !edit.isDeleted(); }));
    EXPECT_EQ(aclOf("/secure/child").acl, acl);
}

TEST_F(NewZnode, NeedsAChoiceIfTheParentsAclIsHidden) {
    makeProtected(zk::jute::kPermCreate | zk::jute::kPermRead);
    make("/unreadable", "", zk::jute::CreateMode::Persistent, {{zk::jute::kPermCreate, {"world", "anyone"}}});
    for (const std::string parent : {"/secure", "/unreadable"}) {
        openDialog(parent, "child");
        pressEnter();
        ASSERT_TRUE(
            wait([this] { return child<QLabel>("createProblem", dialog)->text().contains(u"admin"); }));
        EXPECT_FALSE(exists(parent + "/child"));
        child<QComboBox>("newAcl", dialog)->setCurrentIndex(1);
        pressEnter();
        ASSERT_TRUE(closed());
        EXPECT_EQ(aclOf(parent + "/child").acl, zk::jute::openAcl());
    }
}

TEST_F(NewZnode, ShowsTheFollowUpBeforeItCreates) {
    openDialog("/", "kafka/config/topics/orders");
    pressEnter();
    const auto* const note = child<QLabel>("followUp", dialog);
    ASSERT_NE(note, nullptr);
    EXPECT_TRUE(note->text().contains(u"/kafka/config/changes/config_change_"));

    child<QPushButton>("confirmAction", dialog)->click();
    ASSERT_TRUE(closed());
    EXPECT_TRUE(exists("/kafka/config/topics/orders"));
}

TEST_F(NewZnode, WarnsAboutAFinalSpaceButAllowsIt) {
    openDialog("/", "my db");
    EXPECT_TRUE(child<QLabel>("createProblem", dialog)->isHidden());
    child<QLineEdit>("name", dialog)->setText(QStringLiteral("db "));
    EXPECT_TRUE(child<QLabel>("createProblem", dialog)->text().contains(u"ends with a space"));
    EXPECT_TRUE(child<QLabel>("writeTarget", dialog)->text().endsWith(u"/db␣"));

    pressEnter();
    ASSERT_TRUE(closed());
    EXPECT_TRUE(exists("/db "));
}

TEST_F(NewZnode, IsOpenedWithItsFinalSpaceOnlyIfItHasOne) {
    for (const char* path : {"/a", "/a/db", "/a/db ", "/b", "/b/db"})
        make(path);

    tree().go(QStringLiteral("/a/db "));
    ASSERT_TRUE(wait([this] { return tree().currentPath() == "/a/db "; }));
    EXPECT_EQ(tree().view().currentIndex().data().toString().toStdString(), "db␣");

    tree().go(QStringLiteral("/b/db "));
    ASSERT_TRUE(wait([this] { return tree().currentPath() == "/b/db"; }));
    EXPECT_FALSE(notice().contains(u"does not exist"));
    tree().step(-1);
    EXPECT_EQ(tree().openPath(), "/a/db ");
}

TEST_F(NewZnode, CtrlEnterCreatesItFromTheValueField) {
    openDialog("/", "child");
    ASSERT_TRUE(wait([this] { return QApplication::activeWindow() == dialog.data(); }));
    auto* value = child<QPlainTextEdit>("newValue", dialog);
    value->setFocus();
    value->setPlainText(QStringLiteral("a\u00a0b\nc"));
    QTest::keyClick(value, Qt::Key_Return, Qt::ControlModifier);
    ASSERT_TRUE(closed());
    EXPECT_EQ(bytesOf("/child"), "a\u00a0b\nc");
}

TEST_F(NewZnode, EscapeAsksOnlyIfAValueWouldBeLost) {
    openDialog("/", "child");
    QTest::keyClick(dialog.data(), Qt::Key_Escape);
    ASSERT_TRUE(closed());
    openDialog("/", "child");
    auto* value = child<QPlainTextEdit>("newValue", dialog);
    value->setPlainText(QStringLiteral("typed"));
    for (const Qt::Key key : {Qt::Key_Escape, Qt::Key_Return}) {
        QTest::keyClick(value, Qt::Key_Escape);
        ASSERT_TRUE(dialog->isVisible());
        const QPointer<QDialog> question = child<QDialog>("confirmation", dialog);
        ASSERT_FALSE(question.isNull());
        QTest::keyClick(question->focusWidget(), key);
        ASSERT_TRUE(wait([&] { return question.isNull(); }));
    }
    EXPECT_TRUE(closed());
    EXPECT_FALSE(exists("/child"));
}

} // namespace
} // namespace viv::test
