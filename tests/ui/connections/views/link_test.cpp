// The link to an ensemble as the window shows it: lost, tried again, found, expired; and its diagnosis, on
// real servers.
#include "tests/ui/support/fake_window.h"
#include "tests/ui/support/lab_window.h"

#include "ui/browser/views/connection_tabs.h"
#include "ui/connections/views/connect_dialog.h"
#include "ui/connections/views/diagnosis_dialog.h"
#include "ui/connections/views/link_strip.h"

#include <QApplication>
#include <QClipboard>
#include <QLabel>
#include <QPushButton>
#include <QToolButton>

namespace viv::test {
namespace {

LinkStrip* stripOf(Console& console) {
    return console.window().connections().findChild<LinkStrip*>();
}
bool says(Console& console, const char* part) {
    return QTest::qWaitFor(
        [&] {
            const LinkStrip* strip = stripOf(console);
            return strip != nullptr && strip->sentence().contains(QString::fromUtf8(part));
        },
        20000);
}

class FakeLink : public FakeWindow {
  protected:
    void SetUp() override { startLab(); }
    LinkStrip* strip() { return stripOf(*console); }
};

TEST_F(FakeLink, ALostOneSaysSinceWhenWhomItTriesAndWhy) {
    EXPECT_EQ(strip()->sentence(), QString());
    dialer.loseAll("10.0.0.1:2181: the other side reset the connection");
    ASSERT_TRUE(says(*console, "Disconnected for 12 s"));
    for (const char* part :
         {"10.0.0.2:2181", "attempt 4", "in 4 s", "reset the connection", "session expires after"})
        EXPECT_TRUE(strip()->sentence().contains(QLatin1String(part)))
            << part << " in " << strip()->sentence().toStdString();
    EXPECT_TRUE(strip()->sentence().startsWith(u"10.0.0.1:2181: the other side reset the connection\n"));
    EXPECT_FALSE(strip()->accessibleDescription().isEmpty());
    dialer.loseAll("no answer", std::chrono::seconds(32)); // longer than the session's timeout
    EXPECT_TRUE(says(*console, "The session may have expired. The console will check after it reconnects."));
    dialer.findAll();
    EXPECT_TRUE(wait([this] { return strip()->sentence().isEmpty(); }));
}

using TunnelledLink = FakeWindow;

TEST_F(TunnelledLink, AttemptsAreNotCounted) {
    zk::client::Options options;
    options.connect = *zk::client::parseConnectString("127.0.0.1:2181");
    options.tunnel.emplace();
    console->connectTo(options, {});
    ASSERT_TRUE(connected());

    dialer.loseAll("the tunnel was closed");
    ASSERT_TRUE(says(*console, "Disconnected for 12 s. Connecting through the SSH tunnel."));
    for (const QLabel* label : console->window().findChildren<QLabel*>())
        EXPECT_FALSE(label->text().contains(u"(attempt")) << label->text().toStdString();
}

TEST_F(FakeLink, AnExpiredSessionSaysWhatWasLost) {
    dialer.expireAll({"/locks/a", "/locks/b", "/c", "/d", "/e", "/f"});
    ASSERT_TRUE(says(*console, "has expired"));
    for (const char* part : {"6 ephemeral znodes", "/locks/a", "/e", "including", "watches were restored"})
        EXPECT_TRUE(strip()->sentence().contains(QLatin1String(part)))
            << part << " in " << strip()->sentence().toStdString();
    EXPECT_FALSE(strip()->sentence().contains(QStringLiteral("/f")));
    ASSERT_TRUE(connected()) << "another session takes its place";
    EXPECT_FALSE(strip()->sentence().isEmpty()) << "it stays until it has been read";
    strip()->findChild<QToolButton*>()->click();
    EXPECT_TRUE(strip()->sentence().isEmpty());
}

class LiveLink : public LabWindow {
  protected:
    void SetUp() override { openConsole(); }
    LinkStrip* strip() { return stripOf(*console); }
    DiagnosisDialog* diagnosis() { return console->window().findChild<DiagnosisDialog*>(); }
    bool diagnosed() {
        return wait([this] { return diagnosis() != nullptr && diagnosis()->over(); });
    }
    QString verdict() { return diagnosis()->findChild<QLabel*>(QStringLiteral("verdict"))->text(); }
};

// A server that is paused takes the question and gives no answer; then it is gone, and the question with it.
TEST_F(LiveLink, WhatWasLostOnTheWayIsReadAgain) {
    ZK_REQUIRE_OWN_LAB();
    connect();
    make("/a", "kept");
    ASSERT_TRUE(wait([this] { return tree().model().indexOf("/a").isValid(); }));
    const auto act = [this](zk::ensemble::Verb verb) { console->ensemble()->act(verb, 1); };
    act(zk::ensemble::Verb::Pause);
    ASSERT_TRUE(wait([this] {
        return console->ensemble()->view().servers.front().state == zk::trace::ServerState::Paused;
    }));
    tree().goExactly("/a");
    ASSERT_TRUE(wait([this] { return page().path() == "/a"; }));
    act(zk::ensemble::Verb::Crash);
    ASSERT_TRUE(wait([this] { return !console->session()->connected(); }));
    act(zk::ensemble::Verb::Start);
    EXPECT_TRUE(wait([this] { return page().shownPath() == "/a"; }));
    EXPECT_EQ(editor().text(), QStringLiteral("kept"));
}

TEST_F(LiveLink, AServerThatStopsAndComesBackIsSeen) {
    ZK_REQUIRE_OWN_LAB();
    connect();
    EXPECT_TRUE(console->window()
                    .findChild<QWidget*>(QStringLiteral("statusline"))
                    ->toolTip()
                    .contains(u"Session timeout: 30 s"));
    ASSERT_TRUE(wait([this] { // the tree stands there, and is watched
        const Session& of = *console->session();
        return of.following() > 1 && of.status().watches >= of.following() && of.status().pending == 0;
    }));
    const auto session = console->session()->status().session;
    const zk::Sid sid = console->ensemble()->view().servers[0].sid;
    console->ensemble()->act(zk::ensemble::Verb::Stop, sid);
    ASSERT_TRUE(says(*console, "The lab is stopped."));
    EXPECT_TRUE(strip()->findChild<QPushButton*>(QStringLiteral("diagnoseLink"))->isHidden());
    // By now the window waits a while between two attempts, and the second client is there before it.
    ASSERT_TRUE(wait([this] { return console->session()->status().failedAttempts >= 9; }));
    strip()->findChild<QPushButton*>(QStringLiteral("remedy"))->click();
    second.reset();
    make("/meanwhile");
    ASSERT_TRUE(connected());
    EXPECT_TRUE(wait([this] { return tree().model().indexOf("/meanwhile").isValid(); }));
    EXPECT_TRUE(wait([this] { return strip()->sentence().isEmpty(); }));
    EXPECT_EQ(console->session()->status().session, session);
}

TEST_F(LiveLink, AGoodConnectionIsDiagnosedFromTheMenuAndCopied) {
    connect();
    QTest::keyClick(&console->window(), Qt::Key_I, Qt::ControlModifier | Qt::ShiftModifier);
    ASSERT_TRUE(diagnosed());
    EXPECT_EQ(verdict(), QStringLiteral("All steps passed."));
    diagnosis()->findChild<QPushButton*>(QStringLiteral("copy"))->click();
    const QString text = QApplication::clipboard()->text();
    EXPECT_TRUE(text.contains(QStringLiteral("Four-letter word"))) << text.toStdString();
    EXPECT_TRUE(text.contains(QStringLiteral("lab"))) << text.toStdString();
    diagnosis()->findChild<QPushButton*>(QStringLiteral("again"))->click();
    ASSERT_TRUE(diagnosed());
    diagnosis()->accept();
}

TEST_F(LiveLink, OneThatFailsIsDiagnosedFromItsStripAndSaysWhatToDo) {
    zk::client::Options options;
    options.connect.servers = {{"127.0.0.1", 1}};
    console->connectTo(options, {});
    ASSERT_TRUE(says(*console, "Unable to connect"));
    strip()->findChild<QPushButton*>(QStringLiteral("diagnoseLink"))->click();
    ASSERT_TRUE(diagnosed());
    EXPECT_EQ(verdict(), QStringLiteral("The connection fails at the step “TCP”."));
    EXPECT_TRUE(diagnosis()
                    ->findChild<QLabel*>(QStringLiteral("advice"))
                    ->text()
                    .contains(QStringLiteral("Start the server")));
    diagnosis()->accept();
}

TEST_F(LiveLink, OneThatFailsIsChangedWhereItSaysSo) {
    zk::client::Options options;
    options.connect.servers = {{"127.0.0.1", 1}};
    Connection wrong;
    wrong.hosts = QStringLiteral("127.0.0.1:1");
    console->connectTo(options, wrong);
    ASSERT_TRUE(says(*console, "Unable to connect"));
    strip()->findChild<QPushButton*>(QStringLiteral("changeLink"))->click();
    auto* dialog = console->window().findChild<ConnectDialog*>();
    ASSERT_NE(dialog, nullptr);
    EXPECT_EQ(dialog->connection().hosts, wrong.hosts);
    dialog->reject();
}

TEST_F(LiveLink, TheConnectDialogDiagnosesWhatIsTypedBeforeAnythingIsSaved) {
    Connection typed;
    typed.hosts = QStringLiteral("no-such-host.invalid:2181");
    console->window().askToConnectTo(typed);
    auto* dialog = console->window().findChild<ConnectDialog*>();
    ASSERT_NE(dialog, nullptr);
    dialog->findChild<QPushButton*>(QStringLiteral("diagnose"))->click();
    ASSERT_TRUE(diagnosed());
    EXPECT_EQ(verdict(), QStringLiteral("The connection fails at the step “Name lookup”."));
    EXPECT_EQ(console->session(), nullptr);
    diagnosis()->accept();
    dialog->reject();
}

} // namespace
} // namespace viv::test
