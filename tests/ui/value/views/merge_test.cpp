// Tests the conflict dialog and "Merge and save" against a real server.
#include "tests/ui/support/conflicts.h"
#include "tests/ui/support/lab_window.h"

#include "ui/value/views/conflict_dialog.h"

#include <QComboBox>
#include <QPushButton>

namespace viv::test {
namespace {

class MergeAndSave : public LabWindow {
  protected:
    static std::string config(int pool, int heartbeat) {
        return R"({"db": {"pool": )" + std::to_string(pool) + R"(}, "heartbeat": )" +
               std::to_string(heartbeat) + "}";
    }
    ConflictDialog* provokeConflict(const std::string& base, const std::string& mine,
                                    const std::string& theirs, const char* path = "/config") {
        make(path, base);
        if (!go(path)) return nullptr;
        editor().takeText(mine);
        setByOther(path, theirs);
        page().save();
        return shown<ConflictDialog>();
    }
    static std::string allTextsIn(const ConflictDialog& dialog) {
        return conflictChanges(dialog, "mine") + conflictChanges(dialog, "theirs") +
               conflictChanges(dialog, "merged");
    }
    bool saved() {
        return wait([this] { return !editor().modified(); });
    }
};

TEST_F(MergeAndSave, SavesShortJsonThatKeepsChanging) {
    auto* dialog = provokeConflict(config(10, 0), config(25, 0), config(10, 1));
    ASSERT_NE(dialog, nullptr);
    EXPECT_NE(conflictChanges(*dialog, "theirs").find("-   \"heartbeat\": 0\n+   \"heartbeat\": 1\n"),
              std::string::npos);
    EXPECT_EQ(dialog->findChild<QComboBox*>(), nullptr);
    QTest::keyClick(dialog->focusWidget(), Qt::Key_Return);
    ASSERT_TRUE(dialog->isVisible()) << "Enter must not write";
    setByOther("/config", config(10, 2));
    press("mergeAndSave");
    EXPECT_TRUE(child<QPushButton>("stopMerging")->isVisible());
    ASSERT_TRUE(saved());
    EXPECT_EQ(bytesOf("/config"), config(25, 2));
    EXPECT_FALSE(child<QPushButton>("stopMerging")->isVisible());
}

TEST_F(MergeAndSave, ShowsWhiteSpaceThatOneSideHasAdded) {
    auto* dialog = provokeConflict("mode=on\n", "mode=off\n", "mode=on \n");
    ASSERT_NE(dialog, nullptr);
    EXPECT_EQ(conflictChanges(*dialog, "mine"), "- mode=on\n+ mode=off\n");
    EXPECT_EQ(conflictChanges(*dialog, "theirs"), "- mode=on\n+ mode=on␣\n");
}

TEST_F(MergeAndSave, AsksForEachCollidingKey) {
    auto* dialog = provokeConflict(config(10, 0), config(25, 7), config(11, 1));
    ASSERT_NE(dialog, nullptr);
    EXPECT_EQ(child<QComboBox>("conflict0", dialog)->toolTip(), QStringLiteral("db.pool"));
    child<QComboBox>("conflict0", dialog)->setCurrentText(QStringLiteral("Mine"));
    EXPECT_FALSE(child<QPushButton>("mergeAndSave", dialog)->isEnabled());
    child<QComboBox>("conflict1", dialog)->setCurrentText(QStringLiteral("Theirs"));
    setByOther("/config", config(11, 2));
    press("mergeAndSave");
    ASSERT_TRUE(saved());
    EXPECT_EQ(bytesOf("/config"), config(25, 2));
}

TEST_F(MergeAndSave, AsksAgainIfALaterChangeCollides) {
    ASSERT_NE(provokeConflict(config(10, 0), config(25, 0), config(10, 1)), nullptr);
    setByOther("/config", config(11, 2));
    press("mergeAndSave");
    auto* dialog = shown<ConflictDialog>();
    ASSERT_NE(dialog, nullptr);
    EXPECT_NE(child<QComboBox>("conflict0", dialog), nullptr);
    EXPECT_EQ(bytesOf("/config"), config(11, 2));
}

TEST_F(MergeAndSave, KeepsTheHeaderOfTheLatestVersion) {
    const auto gzip = [](const std::string& text, char time) {
        std::string bytes = packed(text, Packing::Gzip);
        bytes[4] = time;
        return bytes;
    };
    ASSERT_NE(provokeConflict(gzip(config(10, 0), 1), config(25, 0), gzip(config(10, 1), 2)), nullptr);
    press("mergeAndSave");
    ASSERT_TRUE(saved());
    EXPECT_EQ(bytesOf("/config"), gzip(config(25, 1), 2));
}

TEST_F(MergeAndSave, TheMergedTextShowsTheChangesOfBothSides) {
    std::string lines;
    for (int line = 0; line < 200; ++line)
        lines += "key" + std::to_string(line) + "=1\n";
    auto* dialog =
        provokeConflict(lines + "a=1\nb=1\nc=1\n", lines + "a=2\nb=1\nc=1\n", lines + "a=1\nb=1\n");
    ASSERT_NE(dialog, nullptr);
    EXPECT_EQ(conflictChanges(*dialog, "merged"),
              "… 197 identical lines\n  key197=1\n  key198=1\n  key199=1\n- a=1\n+ a=2\n  b=1\n- c=1\n");
    EXPECT_EQ(child<CodeEditor>("merged", dialog)->place().line, 4);
}

TEST_F(MergeAndSave, MasksTheSecretsOfBothSidesAndSavesThemUnmasked) {
    auto* dialog = provokeConflict("a=1\nb=1\nc=1\n", "token=hidden1\na=1\nb=2\nc=1\n",
                                   "a=1\nb=3\nc=1\npassword=hidden2\n");
    ASSERT_NE(dialog, nullptr);
    child<QComboBox>("conflict0", dialog)->setCurrentText(QStringLiteral("Mine"));
    EXPECT_EQ(allTextsIn(*dialog).find("hidden"), std::string::npos) << allTextsIn(*dialog);
    press("mergeAndSave");
    ASSERT_TRUE(saved());
    EXPECT_EQ(bytesOf("/config"), "token=hidden1\na=1\nb=2\nc=1\npassword=hidden2\n");
}

TEST_F(MergeAndSave, MasksASecretZnodeUntilOneButtonRevealsAllViews) {
    auto* dialog = provokeConflict("", "hidden1", "hidden2", "/db.password");
    ASSERT_NE(dialog, nullptr);
    EXPECT_EQ(allTextsIn(*dialog).find("hidden"), std::string::npos) << allTextsIn(*dialog);

    child<CodeEditor>("mine", dialog)->findChild<QPushButton*>()->click();
    EXPECT_EQ(conflictChanges(*dialog, "theirs"), "+ hidden2\n");
    child<QComboBox>("conflict0", dialog)->setCurrentText(QStringLiteral("Mine"));
    EXPECT_EQ(conflictChanges(*dialog, "merged"), "- hidden2\n+ hidden1\n");
}

TEST_F(MergeAndSave, MasksTheHexDumpOfASecret) {
    auto* dialog = provokeConflict("a=1\n", "password=x\n", "\xff\xfe\x01");
    ASSERT_NE(dialog, nullptr);
    EXPECT_EQ(conflictChanges(*dialog, "mine").find("password=x"), std::string::npos);
}

TEST_F(MergeAndSave, RetriesOtherTextsByLine) {
    ASSERT_NE(provokeConflict("a=1\nb=1\nc=1\n", "a=2\nb=1\nc=1\n", "a=1\nb=1\nc=2\n"), nullptr);
    setByOther("/config", "a=1\nb=1\nc=3\n");
    press("mergeAndSave");
    ASSERT_TRUE(saved());
    EXPECT_EQ(bytesOf("/config"), "a=2\nb=1\nc=3\n");
}

} // namespace
} // namespace viv::test
