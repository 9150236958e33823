// Tests that every write from the znode's pages names its target on a production connection.
#include "tests/ui/support/lab_window.h"

#include "ui/tree/views/create_dialog.h"
#include "ui/value/views/diff_dialog.h"
#include "ui/value/views/scintilla.h"

#include <QLabel>
#include <QLineEdit>
#include <QSpinBox>

namespace viv::test {
namespace {

class ProductionPages : public LabWindow {
  protected:
    void SetUp() override {
        LabWindow::SetUp();
        make("/config", "old");
        ASSERT_TRUE(go("/config"));
        console->session()->setLabel(QStringLiteral("Shop"), true);
    }
    std::string targetOf(QDialog* dialog) {
        const auto* label = dialog == nullptr ? nullptr : child<QLabel>("writeTarget", dialog);
        return label != nullptr && label->isVisible() ? label->text().toStdString() : "";
    }
    void answer(Qt::Key key) {
        auto* dialog = shown<QDialog>();
        ASSERT_EQ(targetOf(dialog), "Shop (production): /config");
        QTest::keyClick(dialog->focusWidget(), key);
        EXPECT_FALSE(dialog->isVisible());
        // This reply follows the reply to any request that the key has sent.
        bool answered = false;
        console->session()->stat("/", console.get(), [&](const auto&) { answered = true; });
        ASSERT_TRUE(wait([&] { return answered; }));
    }
};

TEST_F(ProductionPages, SaveAsksFirst) {
    editor().takeText("new");
    page().save();
    answer(Qt::Key_Escape);
    EXPECT_FALSE(page().edit()->isWriting());
    EXPECT_EQ(bytesOf("/config"), "old");
    EXPECT_TRUE(editor().modified());
    page().save();
    answer(Qt::Key_Return);
    EXPECT_TRUE(wait([this] { return bytesOf("/config") == "new"; }));
}

TEST_F(ProductionPages, TheConfirmationCountsEveryChangeAndOpensOnTheFirst) {
    const auto valueWith = [](const std::string& first, const std::string& later) {
        std::string text;
        for (int line = 0; line < 100; ++line)
            text += "key" + std::to_string(line) + "=1\n" +
                    (line == 10        ? first
                     : line % 20 == 19 ? later
                                       : "");
        return text;
    };
    const std::vector<std::pair<std::string, std::string>> firstChanges{
        {"url=db\n", ""}, {"", "url=db\n"}, {"url=a\n", "url=b\n"}, {"password=a\n", "password=b\n"}};

    for (const auto& [before, after] : firstChanges) {
        const std::string stored = valueWith(before, "size=1\n");
        setByOther("/config", stored);
        ASSERT_TRUE(wait([&] { return editor().base() == stored; }));
        editor().takeText(valueWith(after, "size=2\n"));
        page().save();

        auto* const dialog = shown<QDialog>();
        ASSERT_NE(dialog, nullptr);
        EXPECT_TRUE(wait([&] { return child<QLabel>("differenceCount", dialog)->text().startsWith(u"6 "); }));
        // A warning, a note on omitted lines and three unchanged lines may precede the first change.
        EXPECT_LE(dialog->findChild<QsciScintilla*>()->firstVisibleLine(), 5) << before << after;
        answer(Qt::Key_Escape);
        page().edit()->discard();
    }
}

TEST_F(ProductionPages, ReviewAndConflictDialogsNameTheTargetAndDoNotAskTwice) {
    editor().takeText("new");
    setByOther("/config", "theirs");
    page().reviewAndSave();
    EXPECT_EQ(targetOf(shown<DiffDialog>()), "Shop (production): /config");
    press("act");
    EXPECT_EQ(targetOf(shown<ConflictDialog>()), "Shop (production): /config");
    press("overwrite");
    EXPECT_TRUE(wait([this] { return bytesOf("/config") == "new"; }));
}

TEST_F(ProductionPages, AnAclChangeAsksFirst) {
    page().tabs().setCurrentWidget(&page().aclPage());
    page().aclPage().model().add({zk::jute::kPermRead, {"ip", "10.0.0.1"}});
    press("aclApply");
    answer(Qt::Key_Escape);
    EXPECT_EQ(aclOf("/config").acl, zk::jute::openAcl());
    press("aclApply");
    answer(Qt::Key_Return);
    EXPECT_TRUE(wait([this] { return aclOf("/config").acl.size() == 2; }));
}

TEST_F(ProductionPages, AQuotaChangeAsksFirst) {
    page().tabs().setCurrentWidget(&page().quotaPage());
    for (const bool set : {true, false}) {
        const char* button = set ? "quotaApply" : "quotaRemove";
        press(button);
        answer(Qt::Key_Escape);
        EXPECT_NE(exists("/zookeeper/quota/config"), set);
        press(button);
        answer(Qt::Key_Return);
        ASSERT_TRUE(wait([&] { return exists("/zookeeper/quota/config") == set; }));
    }
}

TEST_F(ProductionPages, TheCreateDialogNamesTheTarget) {
    tree().create();
    auto* dialog = shown<CreateDialog>();
    ASSERT_NE(dialog, nullptr);
    child<QLineEdit>("name", dialog)->setText(QStringLiteral("db"));
    EXPECT_EQ(targetOf(dialog), "Shop (production): /config/db");
    dialog->reject();
}

} // namespace
} // namespace viv::test
