// The settings window, and that what is chosen there holds at once; and where a portable program keeps what
// it keeps.
#include "tests/ui/support/lab_window.h"

#include "tests/ui/support/reviews.h"
#include "ui/common/models/theme.h"
#include "ui/common/views/moving_bar.h"
#include "ui/connections/views/connect_dialog.h"
#include "ui/value/views/code_editor.h"
#include "ui/value/views/diff_dialog.h"
#include "ui/window/views/settings_dialog.h"
#include "vivarium/home.h"

#include <QApplication>
#include <QCheckBox>
#include <QComboBox>
#include <QDir>
#include <QLineEdit>
#include <QSpinBox>

namespace viv::test {
namespace {

class SettingsWindow : public LabWindow {
  protected:
    SettingsDialog& settings() {
        for (auto* each : console->window().findChildren<SettingsDialog*>())
            if (each->isVisible()) return *each;
        console->window().showSettings();
        return *console->window().findChildren<SettingsDialog*>().last();
    }
    // As a person does it: by the control.
    void choose(const char* name, int place) {
        auto* box = child<QComboBox>(name, &settings());
        box->setCurrentIndex(place);
        Q_EMIT box->activated(place);
    }
    void type(const char* name, int number) { child<QSpinBox>(name, &settings())->setValue(number); }
};

TEST_F(SettingsWindow, AChangeActsAtOnceAndIsPutBack) {
    const auto ground = [] { return QApplication::palette().color(QPalette::Base); };
    choose("theme", 1);
    EXPECT_EQ(ground(), darkTheme().ground);
    press("themeReset"); // found in the window, where the dialog stands
    EXPECT_EQ(ground(), lightTheme().ground);
    EXPECT_TRUE(child<QAbstractButton>("themeReset", &settings())->isHidden());

    EXPECT_EQ(tree().model().live(), TreeModel::Live::Visible);
    choose("live", 0);
    EXPECT_EQ(tree().model().live(), TreeModel::Live::Off);
    press("resetAll");
    EXPECT_EQ(tree().model().live(), TreeModel::Live::Visible);
}

TEST_F(SettingsWindow, WithoutMotionABarStandsFilled) {
    MovingBar bar;
    bar.setRange(0, 0);
    bar.setTextVisible(false);
    bar.resize(200, 6);
    child<QCheckBox>("motion", &settings())->click();
    const QImage picture = bar.grab().toImage();
    for (const int x : {20, 100, 180})
        EXPECT_EQ(picture.pixel(x, 3), lightTheme().accent.rgb()) << x;
}

TEST_F(SettingsWindow, ValuesAreCutReviewedAndDeletedAsChosen) {
    make("/value", std::string(20 * 1024, 'a'));
    ASSERT_TRUE(go("/value"));
    EXPECT_FALSE(editor().edit().isReadOnly());
    type("largeValue", 16);
    EXPECT_TRUE(editor().edit().isReadOnly());
    EXPECT_EQ(editor().edit().text().size(), 16U * 1024);
    press("resetAll");
    EXPECT_FALSE(editor().edit().isReadOnly());

    child<QCheckBox>("review", &settings())->click();
    editor().edit().setPlainText(QStringLiteral("b"));
    page().save();
    auto* changes = shown<DiffDialog>();
    ASSERT_NE(changes, nullptr);
    EXPECT_EQ(bytesOf("/value").size(), 20U * 1024);
    changes->accept();
    EXPECT_TRUE(wait([this] { return bytesOf("/value") == "b"; }));

    choose("typedName", 1);
    make("/value/child");
    tree().remove();
    auto* deletion = shown<ReviewDialog>();
    ASSERT_NE(deletion, nullptr);
    EXPECT_NE(child<QLineEdit>("name", deletion), nullptr);
    EXPECT_FALSE(reviewPart<QLineEdit>("name").isHidden());
}

TEST_F(SettingsWindow, ANewConnectionTakesTheTimeout) {
    type("sessionTimeout", 12);
    settings().close();
    console->window().askToConnect();
    EXPECT_EQ(shown<ConnectDialog>()->connection().timeoutSeconds, 12);
}

// The program stands in one folder, and its data with it.
TEST(Portable, KeepsEverythingBesideTheProgram) {
    const QTemporaryDir program, other;
    EXPECT_TRUE(homeOf(program.path(), false, {}).settingsFile.isEmpty()) << "a program that was installed";
    const Home made = homeOf(program.path(), true, {});
    EXPECT_EQ(made.settingsFile, program.filePath(QStringLiteral("vivarium-data/vivarium.ini")));
    EXPECT_EQ(made.labsFolder, program.filePath(QStringLiteral("vivarium-data")));
    EXPECT_EQ(homeOf(program.path(), false, {}).settingsFile, made.settingsFile) << "the folder is the sign";
    EXPECT_EQ(homeOf(program.path(), false, other.path()).settingsFile,
              other.filePath(QStringLiteral("vivarium.ini")));
    QFile file(other.filePath(QStringLiteral("file")));
    ASSERT_TRUE(file.open(QIODevice::WriteOnly));
    EXPECT_TRUE(homeOf(program.path(), false, file.fileName() + QStringLiteral("/x"))
                    .problem.contains(QStringLiteral("--settings")));
}

TEST_F(SettingsWindow, APortableLabStandsBesideTheSettings) {
    console->close();
    ASSERT_TRUE(wait([this] { return !console->window().isVisible(); }));
    const QTemporaryDir program;
    const Home home = homeOf(program.path(), true, {});
    Console::Choices choices;
    choices.settingsFile = home.settingsFile;
    choices.labsFolder = home.labsFolder;
    choices.lab.clientPort = 0;
    choices.lab.servers = 1;
    console = std::make_unique<Console>(*stage, *dialer, choices);
    console->open();
    console->startLab();
    ASSERT_TRUE(wait([this] { return console->session() != nullptr && console->session()->connected(); }));
    EXPECT_TRUE(QString::fromStdString(console->ensemble()->view().directory).startsWith(home.labsFolder));
}

} // namespace
} // namespace viv::test
