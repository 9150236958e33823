// Tests that changing the language keeps everything that is open in the window.
#include "tests/ui/support/fake_window.h"

#include "ui/browser/views/browser.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/classroom/views/classroom_page.h"
#include "ui/window/views/settings_dialog.h"
#include "ui/znode/views/acl_page.h"

#include <QComboBox>
#include <QLocale>
#include <QTabWidget>

namespace viv::test {
namespace {

class LanguageTest : public FakeWindow {
  protected:
    void choose(const QString& language) {
        const MainWindow* before = &console->window();
        console->settings().set(Choice::Language, language);
        ASSERT_TRUE(wait([&] { return &console->window() != before; }));
    }
    QString save() { return child<QPushButton>(&page(), "save")->text(); }
};

TEST_F(LanguageTest, ChangesImmediatelyAndKeepsTheOpenTabs) {
    make("/app");
    make("/app/config", "one");
    startLab();
    console->connectTo(console->session()->options(), production());
    ASSERT_TRUE(connected());
    ASSERT_TRUE(go("/app/config"));
    ASSERT_TRUE(wait([this] { return page().editor().edit().text() == "one"; }));
    page().editor().edit().setPlainText(QStringLiteral("two"));
    AclPage& acl = page().aclPage();
    ASSERT_TRUE(wait([&] { return acl.path() == "/app/config"; }));
    acl.model().setAcl(std::vector{zk::jute::Acl{1, {"world", "anyone"}}});
    page().tabs().setCurrentWidget(&page().aclPage());
    ASSERT_EQ(page().unsaved(), 2);
    const QStringList titles = console->window().connections().titles();
    Session* const session = console->session();
    EXPECT_EQ(save(), QStringLiteral("&Save"));

    choose(QStringLiteral("zh_CN"));
    EXPECT_TRUE(console->window().isVisible());
    EXPECT_EQ(save(), QStringLiteral("保存(&S)"));
    EXPECT_EQ(QLocale().language(), QLocale::Chinese);
    EXPECT_EQ(console->session(), session);
    EXPECT_EQ(console->window().connections().count(), titles.size());
    EXPECT_TRUE(
        wait([&] { return tree().currentPath() == "/app/config" && page().shownPath() == "/app/config"; }));
    EXPECT_EQ(page().editor().edit().text(), "two");
    EXPECT_TRUE(wait([&] { return page().aclPage().path() == "/app/config"; }));
    EXPECT_EQ(page().aclPage().model().acl().front().perms, 1);
    EXPECT_EQ(page().tabs().currentWidget(), &page().aclPage());
    page().save();
    press("confirmAction"); // It is a production connection.
    EXPECT_TRUE(wait([&] { return bytesOf("/app/config") == "two"; }));

    choose(QStringLiteral("en"));
    EXPECT_EQ(save(), QStringLiteral("&Save"));
    EXPECT_EQ(console->window().connections().titles(), titles);
}

TEST_F(LanguageTest, IsChosenInTheSettingsWhichStayOpen) {
    const auto settings = [this]() -> SettingsDialog* {
        for (auto* each : console->window().findChildren<SettingsDialog*>())
            if (each->isVisible()) return each;
        return nullptr;
    };
    console->window().showSettings();
    ASSERT_NE(settings(), nullptr);
    auto* box = child<QComboBox>(settings(), "language");
    ASSERT_NE(box, nullptr);
    Q_EMIT box->activated(2);
    EXPECT_TRUE(
        wait([&] { return settings() != nullptr && settings()->windowTitle() == QStringLiteral("设置"); }));
}

TEST_F(LanguageTest, LeavesTheClassroomAsItIs) {
    startLab();
    auto* classroom = &console->window().classroom();
    console->window().showWorkspace(classroom);
    ASSERT_TRUE(wait([&] { return classroom->ensemble() != nullptr; }));
    const ClassroomEnsemble* const ensemble = classroom->ensemble();
    choose(QStringLiteral("zh_CN"));
    classroom = &console->window().classroom();
    EXPECT_TRUE(classroom->isVisible());
    ASSERT_EQ(classroom->ensemble(), ensemble);
    EXPECT_TRUE(ensemble->playback().isFollowing());
}

// The language changes only after the user has answered an open prompt.
TEST_F(LanguageTest, WaitsForAnOpenQuestion) {
    console->window().askToConnect();
    auto* question = console->window().findChild<QDialog*>();
    ASSERT_TRUE(question != nullptr && question->isVisible());
    const MainWindow* before = &console->window();
    console->settings().set(Choice::Language, QStringLiteral("zh_CN"));
    QCoreApplication::processEvents();
    EXPECT_EQ(&console->window(), before);
    question->reject();
    EXPECT_TRUE(wait([&] { return &console->window() != before; }));
}

TEST(Languages, TheFirstSupportedPreferenceIsChosen) {
    const auto first = [](const char* read) {
        return Language::firstSupported(QString::fromLatin1(read).split(QLatin1Char(' '))).toStdString();
    };
    EXPECT_EQ(first("zh-Hans-CN zh-CN zh"), "zh_CN");
    EXPECT_EQ(first("zh-CN"), "zh_CN");
    EXPECT_EQ(first("de-DE zh-CN en"), "zh_CN");
    EXPECT_EQ(first("en-GB zh-CN"), "en");
    EXPECT_EQ(first("zh-Hant-TW zh-TW"), "en") << "it is written with other signs";
    EXPECT_EQ(first("de-DE"), "en");
}

} // namespace
} // namespace viv::test
