// What a careful connection wants before something goes: a look at it, and a word typed. Until then a second
// client finds everything in its place.
#include "tests/ui/support/lab_window.h"

#include "tests/ui/support/reviews.h"
#include "ui/changes/models/pending_changes.h"
#include "ui/znode/views/value_editor.h"

#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

namespace viv::test {
namespace {

class Care : public LabWindow {
  protected:
    void SetUp() override {
        LabWindow::SetUp();
        connectToProduction();
    }
    void collect(const std::string& path, const QString& text) {
        ASSERT_TRUE(go(path));
        page().editor().edit().setPlainText(text);
        page().collect();
    }
    void collectDeletion(const std::string& path) {
        ASSERT_TRUE(go(path));
        page().collectDeletion();
    }
    void createInTree(const char* name) {
        ASSERT_TRUE(go("/"));
        tree().create();
        child<QLineEdit>("name")->setText(QString::fromLatin1(name));
        press("create");
        ASSERT_TRUE(wait([&] { return page().path() == std::string("/") + name; }));
        ASSERT_TRUE(wait([this] { return journal().rowCount() == 1; }));
    }
    // Everything has been counted, and the button opens for this word and for no other one.
    static void expectAskedFor(ReviewDialog* preview, const char* act, const char* word) {
        const auto* button = preview->findChild<QPushButton*>(QString::fromLatin1(act));
        auto* field = preview->findChild<QLineEdit*>(QStringLiteral("name"));
        const std::string asked = std::string("Type ") + word + " to confirm";
        ASSERT_TRUE(reviewShows(asked));
        EXPECT_TRUE(field->isVisible());
        EXPECT_EQ(field->accessibleName().toStdString(), asked);
        for (const char* other : {"", "other", "3", "a", "yes"}) {
            field->setText(QString::fromLatin1(other));
            EXPECT_FALSE(button->isEnabled()) << other;
        }
        field->setText(QString::fromLatin1(word));
        EXPECT_TRUE(button->isEnabled());
    }
    // One znode needs a click on the button. Enter is not sufficient.
    static void expectNoTypedNumber(ReviewDialog* preview, const char* act) {
        const auto* button = preview->findChild<QPushButton*>(QString::fromLatin1(act));
        ASSERT_TRUE(wait([&] { return button->isEnabled(); }));
        EXPECT_TRUE(reviewPart<QLineEdit>("name").isHidden());
        EXPECT_FALSE(button->isDefault());
    }
    Journal& journal() { return Journal::of(*console->session()); }
    PendingChanges& pending() { return PendingChanges::of(*console->session()); }
};

TEST_F(Care, ACommitNeedsItsNumberOfChanges) {
    make("/config", "old");
    make("/gone", "12345");
    collect("/config", QStringLiteral("new"));
    collectDeletion("/gone");
    press("commitPending");
    auto* preview = shown<ReviewDialog>();
    expectAskedFor(preview, "commit", "2");
    EXPECT_EQ(child<QPushButton>("commit", preview)->text(), QStringLiteral("Change 1, delete 1"));
    EXPECT_EQ(preview->review().script(), QStringLiteral("set -v 0 /config new\ndelete -v 0 /gone\n"));
    EXPECT_TRUE(exists("/gone"));
    EXPECT_EQ(bytesOf("/config"), "old");
    child<QPushButton>("commit", preview)->click();
    ASSERT_TRUE(wait([this] { return pending().rowCount() == 0; }));
    EXPECT_FALSE(exists("/gone"));
    EXPECT_EQ(bytesOf("/config"), "new");
}

TEST_F(Care, ACommitThatIsNotConfirmedWritesNothing) {
    make("/config", "old");
    make("/gone");
    collect("/config", QStringLiteral("new"));
    collectDeletion("/gone");
    press("commitPending");
    shown<ReviewDialog>()->reject();
    EXPECT_EQ(pending().rowCount(), 2);
    EXPECT_FALSE(pending().underWay());
    EXPECT_TRUE(exists("/gone"));
    pending().remove(1);
    press("commitPending");
    auto* preview = shown<ReviewDialog>();
    EXPECT_TRUE(reviewShows("payments (production): /config"));
    expectNoTypedNumber(preview, "commit");
    EXPECT_EQ(bytesOf("/config"), "old");
    press("commit");
    ASSERT_TRUE(wait([this] { return pending().rowCount() == 0; }));
    EXPECT_EQ(bytesOf("/config"), "new");
}

TEST_F(Care, SeveralZnodesWantTheirNumber) {
    for (const char* path : {"/a", "/b", "/b/x", "/b/y"})
        make(path);
    ASSERT_TRUE(go("/b"));
    for (const char* path : {"/a", "/b"})
        tree().model().setMarked(tree().model().indexOf(path), true);
    tree().removeMarked();
    auto* preview = shown<ReviewDialog>();
    expectAskedFor(preview, "delete", "4");
    EXPECT_TRUE(exists("/a") && exists("/b/x"));
    child<QPushButton>("delete", preview)->click();
    EXPECT_TRUE(wait([this] { return !exists("/a") && !exists("/b"); }));
}

TEST_F(Care, UndoingACreationNeedsAReview) {
    createInTree("fresh");
    console->window().undoChange();
    auto* preview = shown<ReviewDialog>();
    expectNoTypedNumber(preview, "delete");
    EXPECT_TRUE(exists("/fresh"));
    child<QPushButton>("delete", preview)->click();
    ASSERT_TRUE(wait([this] { return journal().rowCount() == 2; }));
    EXPECT_FALSE(exists("/fresh"));
    EXPECT_EQ(journal().index(1, Journal::State).data().toString(), QStringLiteral("undone"));
    journal().undo(0); // the undo itself
    EXPECT_FALSE(exists("/fresh"));
    press("act");
    EXPECT_TRUE(wait([this] { return exists("/fresh"); }));
}

TEST_F(Care, TheUndoOfACreationThatSomebodyHasUsedShowsTheConflict) {
    createInTree("fresh");
    make("/fresh/theirs");
    console->window().undoChange();
    EXPECT_TRUE(reviewRowShows("/fresh", "Expected to fail: a child will remain"));
    clickInReview("cancel");

    setByOther("/fresh", "theirs");
    console->window().undoChange();
    EXPECT_EQ(reviewRows(), "(Delete /fresh)");
    EXPECT_TRUE(exists("/fresh/theirs"));
}

} // namespace
} // namespace viv::test
