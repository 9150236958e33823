// Tests the options of the console's program by running it in another process.
#include "tests/ui/support/lab_window.h"

#include <QFileInfo>
#include <QProcess>
#include <QSettings>

namespace viv::test {
namespace {

// Returns the exit status and the output of the program on this Qt platform.
std::string runConsole(const QStringList& arguments, const char* platform) {
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QStringLiteral("QT_QPA_PLATFORM"), QString::fromLatin1(platform));

    QProcess program;
    program.setProcessEnvironment(environment);
    program.setProcessChannelMode(QProcess::MergedChannels);
    program.start(QStringLiteral(VIV_PROGRAM), arguments);
    EXPECT_TRUE(program.waitForFinished(kPatienceMs));
    return std::to_string(program.exitCode()) + " " + program.readAll().toStdString();
}

TEST(ProgramOptions, AnEmptyValueIsAUsageError) {
    for (const char* const name : {"--dir", "--lab", "--connect", "--open", "--settings"}) {
        const QString option = QString::fromLatin1(name);
        for (const QStringList& arguments : {QStringList{option, QString()}, QStringList{option + u'='}}) {
            const std::string ended = runConsole(arguments, "offscreen");
            EXPECT_TRUE(ended.starts_with("2 ") && ended.find("is empty") != std::string::npos) << ended;
        }
    }
}

TEST(ProgramOptions, HelpAndVersionWorkIfNoWindowCanBeOpened) {
    const std::string help = runConsole({QStringLiteral("--help")}, "unavailable");
    EXPECT_TRUE(help.starts_with("0 ") && help.find("--ensemble") != std::string::npos) << help;

    const std::string version = runConsole({QStringLiteral("--version")}, "unavailable");
    EXPECT_TRUE(version.starts_with("0 ") && version.find("vivarium ") != std::string::npos) << version;
}

class OpenOption : public LabWindow {
  protected:
    // The program takes the screenshot only after it has listed the root of a connection.
    std::string openSaved(const char* name) {
        return runConsole({QStringLiteral("--settings"), settings.path(), QStringLiteral("--open"),
                           QString::fromLatin1(name), QStringLiteral("--screenshot"), screenshot},
                          "offscreen");
    }

    QTemporaryDir settings;
    const QString screenshot = settings.filePath(QStringLiteral("window.png"));
};

TEST_F(OpenOption, ConnectsToTheSavedConnectionWithThatName) {
    Connection shop;
    shop.name = QStringLiteral("shop");
    shop.hosts = QString::fromStdString(connectString());
    QSettings file(settings.filePath(QStringLiteral("vivarium.ini")), QSettings::IniFormat);
    Connections(file).put(shop);
    file.sync();

    const std::string mistyped = openSaved("shpo");
    EXPECT_TRUE(mistyped.starts_with("2 ") && mistyped.find("no saved connection") != std::string::npos)
        << mistyped;

    const std::string opened = openSaved("shop");
    EXPECT_TRUE(opened.starts_with("0 ")) << opened;
    EXPECT_TRUE(QFileInfo::exists(screenshot));
}

} // namespace
} // namespace viv::test
