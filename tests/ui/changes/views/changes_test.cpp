// What this console changed can be undone, and changes can be collected and written as one: on a real server,
// seen by a second client.
#include "tests/ui/support/lab_window.h"

#include "tests/ui/support/changes.h"
#include "tests/ui/support/reviews.h"
#include "ui/browser/views/changes_panel.h"
#include "ui/changes/models/pending_changes.h"
#include "ui/common/views/table.h"

#include <QAbstractItemModelTester>
#include <QLineEdit>
#include <QPushButton>

namespace viv::test {
namespace {

class Changes : public LabWindow {
  protected:
    void write(const std::string& path, const QString& text) {
        ASSERT_TRUE(go(path));
        editor().edit().setPlainText(text);
        page().save();
        ASSERT_TRUE(wait([this] { return !editor().modified(); }));
    }
    // Something is deleted by it, and is shown first.
    void commit() {
        press("commitPending");
        auto* preview = shown<ReviewDialog>();
        EXPECT_TRUE(exists("/c"));
        auto* button = child<QPushButton>("commit", preview);
        ASSERT_TRUE(wait([&] { return button->isEnabled(); }));
        button->click();
    }
    Journal& journal() { return Journal::of(*console->session()); }
    PendingChanges& pending() { return PendingChanges::of(*console->session()); }
    ChangesPanel& panel() { return *console->window().findChild<ChangesPanel*>(); }
};

TEST_F(Changes, AreUndoneOneAfterTheOther) {
    const QAbstractItemModelTester tester(&journal(), QAbstractItemModelTester::FailureReportingMode::Fatal);
    make("/config", "one");
    write("/config", QStringLiteral("two"));
    write("/config", QStringLiteral("three"));
    ASSERT_EQ(journal().rowCount(), 2);
    tree().view().setFocus();
    QTest::keyClick(&console->window(), Qt::Key_Z, Qt::ControlModifier);
    ASSERT_TRUE(wait([this] { return bytesOf("/config") == "two"; }));
    ASSERT_TRUE(wait([this] { return journal().rowCount() == 3; })) << "an undo is a change, too";
    EXPECT_TRUE(wait([this] { return editor().text() == QStringLiteral("two"); }));
    journal().undo(0); // the undo itself
    ASSERT_TRUE(wait([this] { return bytesOf("/config") == "three"; }));
}

TEST_F(Changes, AreUndoneBackToTheFirst) {
    make("/config", "one");
    for (const char* text : {"two", "three", "four"})
        write("/config", QString::fromLatin1(text));
    int rows = 3;
    for (const char* text : {"three", "two", "one"}) {
        console->window().undoChange();
        ++rows;
        ASSERT_TRUE(wait([&] { return journal().rowCount() == rows; })) << text << notice().toStdString();
        EXPECT_EQ(bytesOf("/config"), text);
    }
    console->window().undoChange();
    EXPECT_TRUE(notice().contains(QStringLiteral("no change to undo")));
    for (int row = 0; row < rows; ++row)
        EXPECT_EQ(journal().index(row, Journal::What).data(),
                  QStringLiteral("value set, now version %1").arg(rows - row));
}

TEST_F(Changes, AreNotUndoneOverSomebodyElses) {
    make("/config", "one");
    write("/config", QStringLiteral("two"));
    setByOther("/config", "theirs");
    console->window().undoChange();
    EXPECT_EQ(reviewRows(), "(Change /config)");
    EXPECT_EQ(bytesOf("/config"), "theirs");
}

TEST_F(Changes, ACreationIsUndoneAndSoIsThat) {
    ASSERT_TRUE(go("/"));
    tree().create();
    child<QLineEdit>("name")->setText(QStringLiteral("fresh"));
    press("create");
    ASSERT_TRUE(wait([this] { return journal().rowCount() == 1; }));
    ASSERT_TRUE(wait([this] { return page().path() == "/fresh"; }));
    console->window().undoChange();
    ASSERT_TRUE(wait([this] { return !exists("/fresh"); }));
    ASSERT_TRUE(wait([this] { return journal().rowCount() == 2; }));
    journal().undo(0);
    EXPECT_TRUE(wait([this] { return exists("/fresh"); }));
}

TEST_F(Changes, TheTextFieldsOwnUndoGoesBefore) {
    make("/config", "one");
    write("/config", QStringLiteral("two"));
    QTest::keyClicks(editor().edit().focusProxy(), QStringLiteral("x"));
    EXPECT_TRUE(editor().modified());
    QTest::keyClick(editor().edit().focusProxy(), Qt::Key_Z, Qt::ControlModifier);
    EXPECT_FALSE(editor().modified());
    EXPECT_EQ(bytesOf("/config"), "two");
}

TEST_F(Changes, ArePendingUntilTheyAreCommittedAsOne) {
    const QAbstractItemModelTester tester(&pending(), QAbstractItemModelTester::FailureReportingMode::Fatal);
    for (const char* path : {"/a", "/b", "/c"})
        make(path, "old");
    for (const char* path : {"/a", "/b"}) {
        ASSERT_TRUE(go(path));
        editor().edit().setPlainText(QStringLiteral("new"));
        page().collect();
        EXPECT_FALSE(editor().modified());
    }
    ASSERT_TRUE(go("/c"));
    page().collectDeletion();
    ASSERT_EQ(pending().rowCount(), 3);
    EXPECT_EQ(bytesOf("/a"), "old");

    // Somebody else comes in between: none of them is written, and the one is named.
    setByOther("/b", "theirs");
    press("commitPending");
    ASSERT_TRUE(reviewShows("/b is not selected"));
    EXPECT_FALSE(reviewPart<QPushButton>("commit").isEnabled()) << "The transaction must not be split.";
    EXPECT_TRUE(reviewShows("A commit writes the selected changes")) << "It must not report a commit.";
    clickInReview("cancel");
    commitPendingChanges(*console->session());
    ASSERT_TRUE(wait([this] { return notice().contains(QStringLiteral("Nothing was written")); }));
    EXPECT_TRUE(notice().contains(QStringLiteral("/b")));
    EXPECT_EQ(bytesOf("/a"), "old");
    EXPECT_TRUE(exists("/c"));
    EXPECT_EQ(pending().rowCount(), 3);
    EXPECT_FALSE(pending().index(1, PendingChanges::Problem).data().toString().isEmpty());

    // Made anew on what is there now.
    ASSERT_TRUE(go("/b"));
    ASSERT_TRUE(wait([this] { return editor().text() == QStringLiteral("theirs"); }));
    editor().edit().setPlainText(QStringLiteral("new"));
    page().collect();
    ASSERT_EQ(pending().rowCount(), 3);
    commit();
    ASSERT_TRUE(wait([this] { return pending().rowCount() == 0; }));
    EXPECT_EQ(bytesOf("/a"), "new");
    EXPECT_EQ(bytesOf("/b"), "new");
    EXPECT_FALSE(exists("/c"));
    const auto a =
        ask<zk::client::Data>([](auto& client, auto done) { client.getData("/a", nullptr, done); });
    const auto b =
        ask<zk::client::Data>([](auto& client, auto done) { client.getData("/b", nullptr, done); });
    EXPECT_EQ(a->stat.mzxid, b->stat.mzxid) << "one transaction";

    ASSERT_EQ(journal().rowCount(), 1);
    journal().undo(0);
    ASSERT_TRUE(applyReview("undo"));
    EXPECT_EQ(bytesOf("/a") + bytesOf("/b") + bytesOf("/c"), "oldtheirsold");
}

TEST_F(Changes, ArePutTogetherOnlySoFar) {
    for (std::size_t i = 0; i < PendingChanges::kAtMost; ++i)
        ASSERT_EQ(pending().add(zk::client::DeleteOp{"/n" + std::to_string(i), 0}, {}), QString());
    EXPECT_FALSE(pending().add(zk::client::DeleteOp{"/more", 0}, {}).isEmpty());
    press("discardPending");
    EXPECT_EQ(pending().rowCount(), int(PendingChanges::kAtMost));
    child<QPushButton>("confirmAction", &panel())->click();
    EXPECT_EQ(pending().rowCount(), 0);
    EXPECT_EQ(
        pending().add(zk::client::SetDataOp{"/a", std::string(PendingChanges::kBytesAtMost, 'x'), 0}, {}),
        QString());
    EXPECT_FALSE(pending().add(zk::client::SetDataOp{"/b", "x", 0}, {}).isEmpty());
}

TEST_F(Changes, TheJournalIsBounded) {
    for (std::size_t i = 0; i < Journal::kEntries + 5; ++i)
        journal().add(creationChange("/n"));
    EXPECT_EQ(std::size_t(journal().rowCount()), Journal::kEntries);
    const std::string half(journal().budget() / 2, 'x');
    journal().add(valueChange("/first", half));
    journal().add(valueChange("/second", half));
    EXPECT_LE(journal().changes().bytes(), journal().budget());
    journal().undo(1); // the first one's image has gone
    EXPECT_TRUE(notice().contains(QStringLiteral("No copy of the previous state")));
}

TEST_F(Changes, ALockedConnectionTakesNone) {
    make("/config", "one");
    connectAgain(true);
    ASSERT_TRUE(go("/config"));
    EXPECT_FALSE(child<QPushButton>("save", &page())->isEnabled());
    EXPECT_FALSE(pending().add(zk::client::SetDataOp{"/config", "two", 0}, {}).isEmpty());
    page().collect();
    page().collectDeletion();
    EXPECT_EQ(pending().rowCount(), 0);
    journal().add(valueChange("/config", "zero", aclOf("/config").stat));
    console->window().undoChange();
    EXPECT_TRUE(reviewPart<QPushButton>("unlock").isVisible());
    clickInReview("cancel");
    // And below the window: the client library itself.
    QString refused;
    console->session()->use(
        [back = guarded(console.get(), [&refused](const auto& result) {
             refused = result ? QStringLiteral("written") : QString::fromStdString(result.error().message());
         })](auto& client) { client.multi({zk::client::SetDataOp{"/config", "two", -1}}, back); });
    ASSERT_TRUE(wait([&] { return !refused.isEmpty(); }));
    EXPECT_NE(refused, QStringLiteral("written"));
    EXPECT_EQ(bytesOf("/config"), "one");
}

} // namespace
} // namespace viv::test
