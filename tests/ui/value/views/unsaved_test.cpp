// What somebody has typed is not lost without a word: on a real server.
#include "tests/ui/support/lab_window.h"

#include "ui/changes/models/pending_changes.h"
#include "ui/value/views/conflict_dialog.h"
#include "ui/value/views/diff_dialog.h"

#include <QLineEdit>
#include <QPushButton>

namespace viv::test {
namespace {

using zk::jute::Acl;

class Unsaved : public LabWindow {
  protected:
    void SetUp() override {
        LabWindow::SetUp();
        make("/a", "one");
        make("/b", "other");
    }
    void type(const QString& text) { editor().edit().setPlainText(text); }
    void giveAcl(const std::string& path, const std::vector<Acl>& acl) {
        ASSERT_TRUE(
            ask<zk::jute::Stat>([&](auto& client, auto done) { client.setAcl(path, acl, -1, done); }));
    }
    AclPage& acl() { return page().aclPage(); }
    bool openAcl(const std::string& path) {
        return go(path) && wait([&] { return acl().path() == path && !acl().readAcl().empty(); });
    }
    PendingChanges& pending() { return PendingChanges::of(*console->session()); }
};

TEST_F(Unsaved, TextThatCannotBeKeptAmongThePendingStaysInTheEditor) {
    const std::string most(PendingChanges::kBytesAtMost, 'x');
    ASSERT_EQ(pending().add(zk::client::SetDataOp{"/b", most, 0}, {}), QString());
    ASSERT_TRUE(go("/a"));
    type(QStringLiteral("mine"));
    page().collect();
    EXPECT_TRUE(notice().contains(QStringLiteral("request size limit"))) << notice().toStdString();
    EXPECT_EQ(editor().text(), QStringLiteral("mine"));
    EXPECT_TRUE(editor().modified());
    EXPECT_EQ(pending().add(zk::client::SetDataOp{"/b", most, 0}, {}), QString()) << "it takes its own place";
    pending().clear();
    page().collect();
    EXPECT_FALSE(editor().modified());
    EXPECT_EQ(pending().rowCount(), 1);
}

TEST_F(Unsaved, ASecondPendingValueIsShownBesideTheFirst) {
    ASSERT_TRUE(go("/a"));
    type(QStringLiteral("first"));
    page().collect();
    ASSERT_TRUE(go("/b"));
    ASSERT_TRUE(go("/a"));
    EXPECT_EQ(editor().text(), QStringLiteral("one"));
    type(QStringLiteral("second"));
    page().collect();
    auto* dialog = page().findChild<DiffDialog*>();
    ASSERT_NE(dialog, nullptr);
    EXPECT_EQ(dialog->lines().text(), "- first\n+ second\n");
    EXPECT_EQ(pending().values(0).second, "first");
    dialog->reject();
    EXPECT_EQ(pending().values(0).second, "first");
    EXPECT_EQ(editor().text(), QStringLiteral("second"));
    ASSERT_TRUE(wait([this] { return page().findChild<DiffDialog*>() == nullptr; }));
    page().collect();
    press("act");
    EXPECT_EQ(pending().values(0).second, "second");
    EXPECT_EQ(pending().rowCount(), 1);
    EXPECT_FALSE(editor().modified());
}

TEST_F(Unsaved, PendingChangesKeepAConnectionAndTheWindowOpen) {
    ASSERT_TRUE(go("/a"));
    page().collectDeletion();
    console->window().closeConnection();
    ASSERT_NE(console->session(), nullptr);
    EXPECT_TRUE(notice().contains(QStringLiteral("1 unsaved change"))) << notice().toStdString();
    for (int time = 0; time < 2; ++time) { // the second time as well: more may have been typed since
        console->window().notices().hide();
        console->window().close();
        ASSERT_NE(console->session(), nullptr) << time;
        EXPECT_TRUE(notice().contains(QStringLiteral("1 unsaved change"))) << notice().toStdString();
    }
    pending().clear();
    console->window().closeConnection();
    EXPECT_EQ(console->session(), nullptr);
}

TEST_F(Unsaved, AnAclStaysWhileAnotherZnodeIsOpened) {
    const std::vector<Acl> mine{{zk::jute::kPermAll, {"world", "anyone"}},
                                {zk::jute::kPermRead, {"ip", "10.0.0.1"}}};
    ASSERT_TRUE(openAcl("/a"));
    acl().model().add(mine.back());
    ASSERT_TRUE(openAcl("/b"));
    EXPECT_EQ(acl().model().acl(), zk::jute::openAcl());
    EXPECT_EQ(page().unsaved(), 1);
    ASSERT_TRUE(openAcl("/a"));
    EXPECT_EQ(acl().model().acl(), mine);
    EXPECT_EQ(page().unsaved(), 1);
    press("aclApply");
    ASSERT_TRUE(wait([&] { return aclOf("/a").acl == mine; })) << notice().toStdString();
    EXPECT_TRUE(wait([this] { return page().unsaved() == 0; }));
}

TEST_F(Unsaved, ADraftStaysWhileItsZnodeIsOnlyPassedBy) {
    ASSERT_TRUE(go("/a"));
    type(QStringLiteral("mine"));
    ASSERT_TRUE(go("/b"));
    page().open("/a");
    page().open("/b"); // before the first has been answered
    ASSERT_TRUE(wait([this] { return page().shownPath() == "/b"; }));
    EXPECT_EQ(page().unsaved(), 1);
    ASSERT_TRUE(go("/a"));
    EXPECT_EQ(editor().text(), QStringLiteral("mine"));
}

TEST_F(Unsaved, WhatIsTypedWhileSavingStaysToo) {
    ASSERT_TRUE(go("/a"));
    type(QStringLiteral("two"));
    page().save();
    type(QStringLiteral("three"));
    ASSERT_TRUE(go("/b")); // before the answer has come
    ASSERT_TRUE(wait([this] { return Journal::of(*console->session()).rowCount() == 1; }));
    EXPECT_EQ(bytesOf("/a"), "two");
    ASSERT_TRUE(go("/a"));
    EXPECT_EQ(editor().text(), QStringLiteral("three"));
    page().save();
    EXPECT_TRUE(wait([this] { return bytesOf("/a") == "three"; }));
}

TEST_F(Unsaved, TextStaysWhereItsZnodeCannotBeReadAnyMore) {
    ASSERT_TRUE(go("/a"));
    type(QStringLiteral("mine"));
    giveAcl("/a", {{zk::jute::kPermAll & ~zk::jute::kPermRead, {"world", "anyone"}}});
    page().reload();
    ASSERT_TRUE(wait([this] { return notice().contains(QStringLiteral("/a")); }));
    giveAcl("/a", zk::jute::openAcl());
    page().reload();
    bool answered = false; // and so has been what the page asked for before
    console->session()->data("/a", false, console.get(), [&](const auto&) { answered = true; });
    ASSERT_TRUE(wait([&] { return answered; }));
    EXPECT_EQ(editor().text(), QStringLiteral("mine"));
}

TEST_F(Unsaved, WhoStillTypesWhenAConflictIsShownChoosesNothing) {
    ASSERT_TRUE(go("/a"));
    type(QStringLiteral("mine"));
    setByOther("/a", "theirs");
    page().save();
    ASSERT_TRUE(wait([this] { return page().findChild<ConflictDialog*>() != nullptr; }));
    const QPointer<ConflictDialog> dialog = page().findChild<ConflictDialog*>();
    QTest::keyClicks(dialog->focusWidget(), QStringLiteral("a b"));
    QTest::keyClick(dialog->focusWidget(), Qt::Key_Return);
    EXPECT_TRUE(dialog && dialog->isVisible());
    EXPECT_EQ(editor().text(), QStringLiteral("mine"));
}

// A picture that was edited as text, and looked at.
TEST_F(Unsaved, ADraftStaysInEveryFace) {
    const QString picture = QStringLiteral(
        "<svg xmlns='http://www.w3.org/2000/svg' width='4' height='3'><rect width='%1'/></svg>");
    make("/picture", picture.arg(1).toStdString());
    ASSERT_TRUE(go("/picture"));
    editor().showFace(int(Face::Text));
    type(picture.arg(2));
    editor().showFace(int(Face::Image));
    ASSERT_TRUE(go("/b"));
    ASSERT_TRUE(go("/picture"));
    EXPECT_TRUE(editor().modified());
    page().save();
    EXPECT_TRUE(wait([&] { return bytesOf("/picture") == picture.arg(2).toStdString(); }));
}

TEST_F(Unsaved, LimitsStayWhileSomebodyChangesTheValue) {
    ASSERT_TRUE(go("/a"));
    page().tabs().setCurrentWidget(&page().quotaPage());
    ASSERT_TRUE(wait([this] { return child<QPushButton>("quotaApply")->isEnabled(); }));
    child<QLineEdit>("softCount")->setText(QStringLiteral("10"));
    setByOther("/a", "two");
    ASSERT_TRUE(wait([this] { return page().version() == 1; }));
    EXPECT_EQ(child<QLineEdit>("softCount")->text(), u"10");
    press("quotaApply");
    EXPECT_TRUE(wait([this] { return page().quotaPage().quota().limits.count == 10; }));
}

} // namespace
} // namespace viv::test
