// The console in a project, and its labs as a terminal controls them.
#include "tests/ui/support/lab_window.h"
#include "tests/ui/support/shown_child.h"

#include "ui/labs/views/ensemble_panel.h"

#include <QDir>
#include <QFile>
#include <QLabel>
#include <QProcess>

namespace viv::test {
namespace {

class ProjectLab : public OwnLabWindow {
  protected:
    void SetUp() override {
        qputenv("XDG_DATA_HOME", folder.path().toUtf8());
        ASSERT_TRUE(QDir().mkpath(project + QStringLiteral("/seed")));
        write(QStringLiteral("seed/colour"), "blue");
        write(QStringLiteral("vivarium.yaml"), "{servers: 1, clientPort: 0, import: seed=/app}");
    }
    void TearDown() override {
        EXPECT_EQ(run(QStringLiteral("ensemble down --if-needed")), 0) << output_.toStdString();
        if (console) OwnLabWindow::TearDown();
        dataHome_.isNull() ? qunsetenv("XDG_DATA_HOME") : qputenv("XDG_DATA_HOME", dataHome_);
    }

    void write(const QString& name, const QByteArray& text) const {
        QFile file(project + u'/' + name);
        ASSERT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(text);
    }
    void openWindow() {
        Console::Choices choices;
        choices.settingsFile = folder.filePath(QStringLiteral("vivarium.ini"));
        choices.viv = QStringLiteral(VIV_COMMAND);
        choices.project = project;
        console = std::make_unique<Console>(*stage, *dialer, choices);
        console->open();
    }
    void start(QProcess& process, const char* program, const QString& words) const {
        process.setWorkingDirectory(project);
        process.setProcessChannelMode(QProcess::MergedChannels);
        process.start(QString::fromUtf8(program), words.split(u' ', Qt::SkipEmptyParts));
    }
    // Runs viv in the project, and returns its exit status.
    int run(const QString& words) {
        QProcess process;
        start(process, VIV_COMMAND, words);
        EXPECT_TRUE(wait([&] { return process.state() == QProcess::NotRunning; }));
        output_ = process.readAll();
        return process.exitCode();
    }
    bool prints(const QString& words, const char* text) { return run(words) == 0 && output_.contains(text); }

    const QString project = QDir(folder.path()).canonicalPath() + QStringLiteral("/shop");

  private:
    const QByteArray dataHome_ = qgetenv("XDG_DATA_HOME");
    QByteArray output_;
};

TEST_F(ProjectLab, OpensWithItsSeedAndShowsItsProject) {
    openWindow();
    ASSERT_TRUE(connected()) << notice().toStdString();
    EXPECT_EQ(bytesOf("/app/colour"), "blue");
    EXPECT_TRUE(console->lab()->name().startsWith(u"shop-"));

    const auto* const label = shownChild<QLabel>(console->window(), "labProject");
    ASSERT_NE(label, nullptr);
    EXPECT_EQ(label->text(), QStringLiteral("Project: ") + project);
}

TEST_F(ProjectLab, AMistakeInTheFileIsShown) {
    write(QStringLiteral("vivarium.yaml"), "server: 1");
    openWindow();
    EXPECT_TRUE(wait([this] { return notice().contains(u"vivarium.yaml:1: Unknown key"); }));
    EXPECT_TRUE(console->openLabs().all().empty());
    write(QStringLiteral("vivarium.yaml"), "");
}

TEST_F(ProjectLab, KeepsItsTabWhenItIsStoppedAndStartedElsewhere) {
    openWindow();
    ASSERT_TRUE(connected());
    OpenLab& lab = *console->lab();
    const Session* const tab = lab.session();
    console->background().hostHere(lab);
    ASSERT_TRUE(wait([&] { return lab.isHostedHere() && lab.leader() != nullptr; }));

    console->openLabs().stopHosting(std::string(lab.ensemble()->view().directory));
    ASSERT_TRUE(wait([&] { return lab.isUnhosted(); }));
    EXPECT_NE(shownChild<QAbstractButton>(console->window(), "startAll"), nullptr);

    ASSERT_EQ(run(QStringLiteral("ensemble up")), 0);
    EXPECT_TRUE(wait([&] { return lab.runsElsewhere() && tab->connected(); }));
    EXPECT_EQ(lab.session(), tab);
}

TEST_F(ProjectLab, TheProgramStartsItUnlessAnOptionNamesAnotherLab) {
    QProcess other;
    start(other, VIV_PROGRAM, QStringLiteral("--lab other --ensemble 1"));
    ASSERT_TRUE(wait([this] { return prints(QStringLiteral("shell --lab other ls /"), "[zookeeper]"); }));
    EXPECT_FALSE(prints(QStringLiteral("ensemble list"), "shop-"));

    QProcess own;
    start(own, VIV_PROGRAM, {});
    EXPECT_TRUE(wait([this] { return prints(QStringLiteral("shell get /app/colour"), "blue"); }));
}

TEST_F(ProjectLab, ATerminalStopsALabThatTheProgramHosts) {
    ASSERT_EQ(run(QStringLiteral("ensemble up --detach --lab other --servers 1 --client-port 0")), 0);
    for (const QString& command : {QStringLiteral("down"), QStringLiteral("rm --yes")}) {
        ASSERT_EQ(run(QStringLiteral("ensemble down --if-needed --lab other")), 0);
        QProcess program;
        start(program, VIV_PROGRAM, QStringLiteral("--lab other"));
        ASSERT_TRUE(wait([this] { return prints(QStringLiteral("shell --lab other ls /"), "[zookeeper]"); }));

        EXPECT_EQ(run(QStringLiteral("ensemble %1 --lab other").arg(command)), 0);
        EXPECT_EQ(run(QStringLiteral("shell --lab other ls /")), 3);
        EXPECT_EQ(program.state(), QProcess::Running);
    }
}

} // namespace
} // namespace viv::test
