// Tests that the reviews of a write state what its application needs in addition.
#include "tests/ui/support/lab_window.h"

#include "tests/ui/support/reviews.h"
#include "ui/changes/models/journal.h"
#include "ui/value/views/conflict_dialog.h"
#include "ui/value/views/diff_dialog.h"

#include <QLabel>

namespace viv::test {
namespace {

class FollowUps : public LabWindow {
  protected:
    static constexpr const char* kTopic = "/config/topics/orders";
    static constexpr const char* kBefore = R"({"version":1,"config":{}})";
    static constexpr const char* kAfter = R"({"version":1,"config":{"retention.ms":"1"}})";

    void SetUp() override {
        LabWindow::SetUp();
        make("/config");
        make("/config/topics");
        make(kTopic, kBefore);
        ASSERT_TRUE(go(kTopic));
    }
    bool namesNotification(QDialog* dialog) {
        const auto* note = dialog == nullptr ? nullptr : child<QLabel>("followUp", dialog);
        return note != nullptr && note->text().endsWith(uR"({"version":2,"entity_path":"topics/orders"})");
    }
};

TEST_F(FollowUps, SaveOpensAReviewAndSoDoesItsUndoInProduction) {
    editor().takeText(kAfter);
    page().save();
    EXPECT_TRUE(namesNotification(shown<DiffDialog>()));
    EXPECT_EQ(bytesOf(kTopic), kBefore);
    press("act");
    ASSERT_TRUE(wait([this] { return bytesOf(kTopic) == kAfter && !editor().modified(); }));

    console->session()->setLabel(QStringLiteral("Shop"), true);
    console->window().undoChange();
    EXPECT_TRUE(namesNotification(shown<DiffDialog>()));
}

TEST_F(FollowUps, AnUndoShowsTheNoteBeforeItWrites) {
    editor().takeText(kAfter);
    page().save();
    ASSERT_NE(shown<DiffDialog>(), nullptr);
    press("act");
    ASSERT_TRUE(wait([this] { return bytesOf(kTopic) == kAfter && !editor().modified(); }));

    Journal& journal = Journal::of(*console->session());
    journal.undo(journal.newest());
    EXPECT_TRUE(reviewShows("topics/orders\"}"));
    EXPECT_EQ(bytesOf(kTopic), kAfter);
}

TEST_F(FollowUps, AConflictRepeatsTheNote) {
    editor().takeText(kAfter);
    setByOther(kTopic, R"({"version":1,"config":{"a":"b"}})");
    page().save();
    ASSERT_NE(shown<DiffDialog>(), nullptr);
    press("act");
    EXPECT_TRUE(namesNotification(shown<ConflictDialog>()));
}

TEST_F(FollowUps, TheReviewOfAPlanShowsTheNote) {
    for (const char* path : {"/configs", "/configs/shop", "/configs/shop/synonyms.txt"})
        make(path, "a");
    ASSERT_TRUE(go("/configs/shop/synonyms.txt"));
    tree().remove();
    EXPECT_TRUE(reviewShows("reload each collection that uses the configset shop"));
}

} // namespace
} // namespace viv::test
