// The shell in its panel, on the whole window and a real server; a second client sees what it did.
#include "tests/ui/support/lab_window.h"

#include "tests/ui/support/reviews.h"
#include "ui/changes/models/journal.h"
#include "ui/connections/views/connect_dialog.h"
#include "ui/shell/views/shell_panel.h"
#include "ui/shell/views/transcript.h"
#include "ui/window/views/dock.h"

#include <QAbstractButton>
#include <QClipboard>
#include <QFile>
#include <QGuiApplication>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTabBar>
#include <QTextBlock>
#include <QTextLayout>

#include <fstream>

namespace viv::test {
namespace {

using zk::ensemble::Verb;

class ShellWindow : public LabWindow {
  protected:
    void SetUp() override {
        LabWindow::SetUp();
        openShell();
    }
    void openShell() {
        QTest::keyClick(&console->window(), Qt::Key_T, Qt::ControlModifier | Qt::ShiftModifier);
        ASSERT_TRUE(wait([this] { return panel().isVisible(); }));
    }
    ShellPanel& panel() { return *console->window().findChild<ShellPanel*>(); }
    QLineEdit& line() { return *panel().findChild<QLineEdit*>(QStringLiteral("line")); }
    QString text() { return panel().findChild<Transcript*>()->toPlainText(); }
    bool ready() {
        return wait([this] { return !panel().shell().busy(); });
    }
    void type(const char* command) {
        QTest::keyClicks(&line(), QString::fromLatin1(command));
        QTest::keyClick(&line(), Qt::Key_Return);
    }
    // All that the transcript has more when the command has ended.
    std::string say(const char* command) {
        const auto before = text().size();
        type(command);
        EXPECT_TRUE(ready()) << command;
        return text().mid(before).trimmed().toStdString();
    }
};

TEST_F(ShellWindow, CommandsAreCarriedOutOnTheConnectionInFront) {
    EXPECT_EQ(say("create /a 'two words'"), "lab › create /a 'two words'\nCreated /a");
    EXPECT_EQ(bytesOf("/a"), "two words");
    EXPECT_EQ(say("get /a"), "lab › get /a\ntwo words");
    EXPECT_EQ(say("get /b"), "lab › get /b\nerror: Node does not exist: /b");
    connectAgain(true);
    EXPECT_NE(say("set /a x").find("error: "), std::string::npos) << "this one is locked";
    EXPECT_EQ(bytesOf("/a"), "two words");
}

TEST_F(ShellWindow, SecretsAreMaskedUntilTheyAreRevealed) {
    make("/a", "user=ann\npassword=hunter2");
    make("/a/token", "swordfish");
    const QLabel& notice = *panel().findChild<QLabel*>(QStringLiteral("maskedShellSecrets"));
    EXPECT_TRUE(say("set /a/token x").starts_with("lab › set /a/token x\n***\nThe current value"));
    EXPECT_EQ(notice.text(), u"1 secret is masked.");
    EXPECT_TRUE(say("get -s /a").starts_with("lab › get -s /a\nuser=ann\npassword=***\ncZxid"));
    for (const char* command : {"get /a/token", "get -b /a", "get -x /a", "get --decode /a", "export /a"})
        EXPECT_TRUE(say(command).ends_with("***")) << command;
    EXPECT_EQ(notice.text(), u"8 secrets are masked.");
    EXPECT_FALSE(text().contains(u"hunter2") || text().contains(u"swordfish"));

    panel().findChild<QPushButton*>(QStringLiteral("revealShellSecrets"))->click();
    EXPECT_TRUE(text().contains(u"lab › get /a/token\nswordfish\nlab › get -b /a\ndXNlcj1h"));
    EXPECT_FALSE(text().contains(u"***") || notice.isVisible());

    EXPECT_EQ(say("get /a/token"), "lab › get /a/token\n***");
    panel().findChild<Transcript*>()->clear();
    EXPECT_FALSE(notice.isVisible());
}

TEST_F(ShellWindow, OnlyWhatWasTypedIsBold) {
    make("/a", "one\ntwo\n\nthree\nfour");
    say("get /a");
    const QTextDocument& all = *panel().findChild<Transcript*>()->document();
    for (QTextBlock block = all.firstBlock(); block.isValid(); block = block.next()) {
        if (block.text().isEmpty()) continue;
        const auto formats = block.layout()->formats();
        const bool bold = !formats.isEmpty() && formats.constFirst().format.fontWeight() == QFont::Bold;
        EXPECT_EQ(bold, block.text().startsWith(QStringLiteral("lab ›"))) << block.text().toStdString();
    }
}

TEST_F(ShellWindow, WhatACommandChangedCanBeUndone) {
    make("/a", "one");
    make("/gone", "kept");
    Journal& journal = Journal::of(*console->session());
    const auto undo = [&] {
        QSignalSpy undone(&journal, &Journal::undone);
        console->window().undoChange();
        return wait([&] { return undone.size() == 1; });
    };
    for (const char* command :
         {"get /a", "set /a two", "getAcl /a", "setAcl /a world:anyone:rwa", "delete /gone", "create /new"})
        say(command);
    ASSERT_EQ(journal.rowCount(), 4);
    EXPECT_TRUE(undo());
    EXPECT_FALSE(exists("/new"));
    EXPECT_TRUE(undo());
    EXPECT_EQ(bytesOf("/gone"), "kept");
    EXPECT_TRUE(undo());
    EXPECT_EQ(aclOf("/a").acl, zk::jute::openAcl());
    EXPECT_TRUE(undo());
    EXPECT_EQ(bytesOf("/a"), "one");
}

TEST_F(ShellWindow, WhatCouldNotBePutBackIsDeletedAtTheSecondWord) {
    make("/hidden", "one");
    const std::vector<zk::jute::Acl> nobodyReads{{zk::jute::kPermWrite, {"world", "anyone"}}};
    ASSERT_TRUE(ask<zk::jute::Stat>(
        [&](auto& client, auto done) { client.setAcl("/hidden", nobodyReads, -1, done); }));
    Journal& journal = Journal::of(*console->session());
    EXPECT_NE(say("delete /hidden").find("without undo, enter the command again."), std::string::npos);
    EXPECT_TRUE(say("ls /").ends_with("[hidden, zookeeper]"));
    EXPECT_NE(say("delete /hidden").find("could not be undone"), std::string::npos)
        << "another line came in between";
    EXPECT_EQ(journal.rowCount(), 0);
    say("delete /hidden");
    EXPECT_TRUE(say("ls /").ends_with("[zookeeper]"));
    ASSERT_EQ(journal.rowCount(), 1);
    EXPECT_EQ(journal.index(0, Journal::Before).data().toString(), QStringLiteral("no copy kept"));
}

TEST_F(ShellWindow, AnAclThatLocksTheUserOutIsConfirmedWithUpAndEnter) {
    make("/a");
    say("getAcl /a");
    EXPECT_NE(say("setAcl /a digest:ann:hunter2:cdrwa").find("Nothing was written"), std::string::npos);
    EXPECT_EQ(aclOf("/a").acl, zk::jute::openAcl());

    QTest::keyClick(&line(), Qt::Key_Up);
    QTest::keyClick(&line(), Qt::Key_Return);
    ASSERT_TRUE(ready());
    EXPECT_NE(say("get /a").find("error: "), std::string::npos);

    for (int i = 0; i < 2; ++i)
        QTest::keyClick(&line(), Qt::Key_Up);
    EXPECT_EQ(line().text(), QStringLiteral("getAcl /a")) << "the credentials are no longer in the history";
}

TEST_F(ShellWindow, PastedLinesWaitWhileACommandAsksToBeRepeated) {
    QGuiApplication::clipboard()->setText(QStringLiteral("create /a x digest:ann:hunter2:r\ncreate /b"));
    QTest::keySequence(&line(), QKeySequence::Paste);
    QTest::keyClick(&line(), Qt::Key_Return);
    ASSERT_TRUE(ready());
    EXPECT_EQ(line().text(), QString());

    QTest::keyClick(&line(), Qt::Key_Up);
    QTest::keyClick(&line(), Qt::Key_Return);
    ASSERT_TRUE(ready());
    EXPECT_EQ(line().text(), QStringLiteral("create /b"));

    line().clear();
    EXPECT_TRUE(say("ls /").ends_with("[a, zookeeper]"));
}

TEST_F(ShellWindow, AQuotaThatACommandChangedCanBeUndone) {
    const std::string limits = "/zookeeper/quota/a/zookeeper_limits";
    make("/a");
    Journal& journal = Journal::of(*console->session());
    std::vector<std::string> before;
    int rows = 0;
    for (const char* command : {"setquota -n 10 /a", "setquota -B 500 /a", "delquota -n /a", "delquota /a"}) {
        before.push_back(exists(limits) ? bytesOf(limits) : "");
        say(command);
        ASSERT_TRUE(wait([&] { return journal.rowCount() == rows + 1; })) << command;
        ++rows;
    }
    EXPECT_FALSE(exists(limits));
    for (; !before.empty(); before.pop_back()) {
        console->window().undoChange();
        ASSERT_TRUE(wait([&] { return journal.rowCount() == rows + 1; })) << notice().toStdString();
        ++rows;
        EXPECT_EQ(exists(limits) ? bytesOf(limits) : "", before.back());
    }
    say("setquota -n 10 /none");
    say("delquota /a");
    EXPECT_EQ(journal.rowCount(), rows) << "nothing was changed";
}

TEST_F(ShellWindow, WatchEventsArePrintedAsTheyCome) {
    make("/a", "one");
    say("get -w /a");
    setByOther("/a", "two");
    EXPECT_TRUE(wait([this] {
        return text().contains(
            QStringLiteral("event: lab: WatchedEvent state:SyncConnected type:NodeDataChanged path:/a"));
    }));
}

TEST_F(ShellWindow, TabCompletesAndUpGoesBack) {
    make("/config");
    make("/config/database");
    QTest::keyClicks(&line(), QStringLiteral("get /conf"));
    QTest::keyClick(&line(), Qt::Key_Tab);
    ASSERT_TRUE(wait([this] { return line().text() == QStringLiteral("get /config"); }));
    QTest::keyClicks(&line(), QStringLiteral("/"));
    QTest::keyClick(&line(), Qt::Key_Tab);
    ASSERT_TRUE(wait([this] { return line().text() == QStringLiteral("get /config/database"); }));
    QTest::keyClick(&line(), Qt::Key_Return);
    ASSERT_TRUE(ready());
    EXPECT_TRUE(line().text().isEmpty());
    QTest::keyClick(&line(), Qt::Key_Up);
    EXPECT_EQ(line().text(), QStringLiteral("get /config/database"));
    QTest::keyClick(&line(), Qt::Key_Down);
    EXPECT_TRUE(line().text().isEmpty());
}

TEST_F(ShellWindow, TheHistorySurvivesARestartWithoutSecrets) {
    say("ls /");
    say("create /password s3cret");
    say("addauth digest ann:hunter2");
    EXPECT_FALSE(text().contains(QStringLiteral("hunter2")));
    QTest::keyClick(&line(), Qt::Key_Up);
    EXPECT_EQ(line().text(), QStringLiteral("create /password s3cret"));
    console->close();
    ASSERT_TRUE(wait([this] { return !console->window().isVisible(); }));
    second.reset();
    openConsole();
    QTest::keyClick(&line(), Qt::Key_Up);
    EXPECT_EQ(line().text(), QStringLiteral("create /password ")) << "the value can be typed again";
    QTest::keyClick(&line(), Qt::Key_Up);
    EXPECT_EQ(line().text(), QStringLiteral("ls /"));
    QFile settings(folder.filePath(QStringLiteral("vivarium.ini")));
    ASSERT_TRUE(settings.open(QIODevice::ReadOnly));
    const QByteArray kept = settings.readAll();
    EXPECT_FALSE(kept.contains("hunter2"));
    EXPECT_FALSE(kept.contains("s3cret"));
}

TEST_F(ShellWindow, TheImportOfAFolderKeepsChangesOnTheServer) {
    make("/a");
    make("/a/edited", "first");
    make("/a/hotfixed", "first");
    connectAgain(false);
    const std::string conf = folder.filePath(QStringLiteral("conf")).toStdString();
    type(("export -format folder /a '" + conf + "'").c_str());
    ASSERT_TRUE(applyReview("download") && ready());
    setByOther("/a/hotfixed", "server");

    for (const char* value : {"second", "third"}) {
        std::ofstream(conf + "/edited") << value;
        type(("import -f '" + conf + "' /a").c_str());
        ASSERT_TRUE(applyReview("write") && ready());
        EXPECT_EQ(bytesOf("/a/edited"), value);
        EXPECT_EQ(bytesOf("/a/hotfixed"), "server");
    }
}

TEST_F(ShellWindow, CpAndImportArePreviewedConfirmedOnProductionAndRecordedForUndo) {
    make("/a", "one");
    make("/a/b", "two");
    make("/copy", "old");
    connectToProduction();
    const std::string file = "'" + folder.filePath(QStringLiteral("a.txt")).toStdString() + "'";
    EXPECT_NE(say(("export /a " + file).c_str()).find("Exported 2 znodes"), std::string::npos);
    EXPECT_NE(say("cp -rn /a /copy").find("Would create /copy/b"), std::string::npos);
    Journal& journal = Journal::of(*console->session());
    const auto confirm = [&](const std::string& command, bool overwrites) {
        type(command.c_str());
        ASSERT_TRUE(reviewShows("PRODUCTION"));
        EXPECT_EQ(reviewPart<QPushButton>("write").isEnabled(), !overwrites);
        reviewPart<QLineEdit>("name").setText(QStringLiteral("2"));
        ASSERT_TRUE(applyReview("write"));
        ASSERT_TRUE(ready());
        EXPECT_TRUE(text().trimmed().endsWith(u"Applied 2 changes.")) << text().toStdString();
    };
    confirm("cp -r -f /a /copy", true);
    EXPECT_EQ(bytesOf("/copy"), "one");
    confirm("import " + file + " /imported", false);
    EXPECT_EQ(bytesOf("/imported/b"), "two");
    ASSERT_EQ(journal.rowCount(), 2);
    EXPECT_EQ(journal.changeAt(0).origin.kind, Journal::Kind::Import);
    EXPECT_TRUE(journal.whyNot(1).isEmpty());

    connectAgain(true);
    EXPECT_NE(say("cp /a /locked").find("read-only"), std::string::npos);
    EXPECT_FALSE(exists("/locked"));
}

TEST_F(ShellWindow, AValueThatWasOnlySearchedDoesNotCountAsSeen) {
    make("/a");
    make("/a/b", "one");
    EXPECT_TRUE(say("find /a -value one").ends_with("\n/a/b"));
    EXPECT_NE(say("set /a/b two").find("enter the command again"), std::string::npos);
}

TEST_F(ShellWindow, InProductionADeleteNeedsATypedNumber) {
    make("/a");
    make("/a/b");
    connectToProduction();
    type("delete /a/b");
    ReviewDialog* dialog = nullptr;
    ASSERT_TRUE(wait([&] { return (dialog = tree().findChild<ReviewDialog*>()) != nullptr; }));
    dialog->reject();
    ASSERT_TRUE(ready());
    EXPECT_TRUE(text().endsWith(QStringLiteral("Nothing was deleted.")));
    EXPECT_TRUE(exists("/a/b"));
    ASSERT_TRUE(wait([&] { return tree().findChild<ReviewDialog*>() == nullptr; }));

    type("deleteall /a");
    ASSERT_TRUE(wait([&] { return (dialog = tree().findChild<ReviewDialog*>()) != nullptr; }));
    auto* name = child<QLineEdit>("name", dialog);
    auto* button = child<QPushButton>("delete", dialog);
    ASSERT_TRUE(wait([&] { return button->text().contains(QLatin1Char('2')); }));
    EXPECT_FALSE(button->isEnabled());
    EXPECT_TRUE(exists("/a/b"));
    name->setText(QStringLiteral("2"));
    ASSERT_TRUE(wait([&] { return button->isEnabled(); }));
    button->click();
    ASSERT_TRUE(ready());
    EXPECT_TRUE(text().endsWith(QStringLiteral("Deleted 2 znodes.")));
    EXPECT_FALSE(exists("/a"));
}

TEST_F(ShellWindow, ADeleteNeedsATypedNumberWhereThatIsChosen) {
    make("/a");
    make("/a/b");
    console->settings().set(Choice::TypedName, QStringLiteral("always"));
    type("deleteall /a");
    ReviewDialog* dialog = nullptr;
    ASSERT_TRUE(wait([&] { return (dialog = tree().findChild<ReviewDialog*>()) != nullptr; }));
    EXPECT_FALSE(reviewPart<QLineEdit>("name").isHidden());
    dialog->reject();
    ASSERT_TRUE(ready());
    EXPECT_TRUE(exists("/a"));
}

TEST_F(ShellWindow, WhatIsLeftWhileThereIsNoServerIsNotDoneLater) {
    ZK_REQUIRE_OWN_LAB();
    console->ensemble()->act(Verb::Stop, 1);
    // The session may lose its connection before the lab reports why.
    ASSERT_TRUE(wait([this] {
        const auto obstacle = console->session()->whyNot(Need::Write);
        return !console->session()->connected() && obstacle && obstacle->reason == u"The lab is stopped.";
    }));
    type("create /late");
    EXPECT_TRUE(text().contains(QStringLiteral("Nothing was written. The lab is stopped.")));
    type("ls /");
    auto* stop = child<QAbstractButton>("stopShell");
    EXPECT_TRUE(wait([&] { return stop->isVisible(); })) << "it takes long, and can be left";
    QTest::keyClick(&line(), Qt::Key_Escape);
    ASSERT_TRUE(ready());
    EXPECT_TRUE(text().contains(QStringLiteral("error: ")));
    console->ensemble()->act(Verb::Start, 1);
    ASSERT_TRUE(wait([this] { return console->session()->connected(); }));
    EXPECT_EQ(say("ls /"), "lab › ls /\n[zookeeper]");
    EXPECT_FALSE(exists("/late"));
}

TEST_F(ShellWindow, AClickOnThePanelsTabFocusesTheInput) {
    const QList<Dock*> docks = console->window().findChildren<Dock*>();
    const Dock& shell = **std::ranges::find(docks, &panel(), &Dock::panel);
    const QTabBar& ownTabs = *shell.titleBarWidget()->findChild<QTabBar*>();
    ASSERT_TRUE(wait([&] { return ownTabs.count() > 1; }));
    const int shellTab = ownTabs.currentIndex();
    const auto clickTab = [&](int index) {
        for (const Dock* dock : docks)
            if (auto* tabs = dock->titleBarWidget()->findChild<QTabBar*>(); tabs->isVisible())
                return QTest::mouseClick(tabs, Qt::LeftButton, {}, tabs->tabRect(index).center());
    };

    clickTab(shellTab == 0 ? 1 : 0);
    ASSERT_TRUE(wait([&] { return shell.isCovered() && !line().hasFocus(); }));
    clickTab(shellTab);
    EXPECT_TRUE(wait([&] { return line().isVisible() && line().hasFocus(); }));
}

TEST_F(ShellWindow, AnUnfinishedCommandDoesNotOutliveItsTab) {
    connectAgain(false);
    const QPointer<Session> second = console->session();
    panel().focusLine();
    QTest::keyClicks(&line(), QStringLiteral("delete /job-1"));
    QTest::keyClick(&line(), Qt::Key_W, Qt::ControlModifier);
    EXPECT_EQ(line().text(), QStringLiteral("delete "));
    ASSERT_EQ(console->session(), second);

    console->window().closeConnection();
    EXPECT_TRUE(wait([&] { return !second && line().text().isEmpty(); }));
}

TEST_F(ShellWindow, ALongValueIsWrittenWhole) {
    const QString value(50'000, u'x');
    line().insert(QStringLiteral("create /long ") + value);
    QTest::keyClick(&line(), Qt::Key_Return);
    ASSERT_TRUE(ready());
    EXPECT_TRUE(bytesOf("/long") == value.toStdString());
}

TEST_F(ShellWindow, SeveralPastedLinesRunOneAtATime) {
    QGuiApplication::clipboard()->setText(QStringLiteral("create /one\ncreate /two\n"));
    QTest::keyClick(&line(), Qt::Key_V, Qt::ControlModifier);
    EXPECT_EQ(line().text(), QStringLiteral("create /one"));
    QTest::keyClick(&line(), Qt::Key_Return);
    ASSERT_TRUE(ready());
    EXPECT_TRUE(exists("/one"));
    EXPECT_FALSE(exists("/two"));
    EXPECT_EQ(line().text(), QStringLiteral("create /two"));
    QTest::keyClick(&line(), Qt::Key_Return);
    ASSERT_TRUE(ready());
    EXPECT_TRUE(exists("/two"));
}

TEST_F(ShellWindow, ConnectCloseAndQuitMeanWhatTheyDoInTheWindow) {
    Session* lab = console->session();
    type("quit");
    EXPECT_FALSE(panel().isVisible());
    EXPECT_EQ(console->session(), lab) << "the connection stays";
    openShell();
    make("/app");
    make("/app/inside");
    console->settings().set(Choice::SessionTimeout, 12);
    type(("connect " + connectString() + "/app").c_str());
    ASSERT_TRUE(wait([&] { return console->session() != lab && console->session()->connected(); }));
    EXPECT_EQ(console->session()->options().sessionTimeout, std::chrono::seconds(12));
    EXPECT_EQ(console->window().focusWidget(), &line());
    EXPECT_TRUE(say("ls /").ends_with("\n[inside]"));
    type("close");
    ASSERT_TRUE(wait([&] { return console->session() == lab; }));
    EXPECT_EQ(console->window().connections().count(), 1);
    type("close");
    ASSERT_TRUE(wait([&] { return console->session() == nullptr; }));
    EXPECT_NE(say("ls /").find("error: Not connected"), std::string::npos);
    type("connect");
    auto* dialog = console->window().findChild<ConnectDialog*>();
    ASSERT_NE(dialog, nullptr);
    dialog->reject();
}

TEST_F(ShellWindow, WhatWasPrintedIsCopiedAndCleared) {
    say("ls /");
    child<QAbstractButton>("copyShell")->click();
    EXPECT_EQ(QGuiApplication::clipboard()->text(), QStringLiteral("lab › ls /\n[zookeeper]"));
    child<QAbstractButton>("trashShell")->click();
    EXPECT_TRUE(text().isEmpty());
}

} // namespace
} // namespace viv::test
