// The window's shell and its history, on fakes.
#include "tests/ui/support/fake_monitor.h"
#include "tests/ui/support/fakes.h"
#include "tests/ui/support/patience.h"
#include "ui/shell/models/line_history.h"
#include "ui/shell/models/shell.h"

#include <gtest/gtest.h>

#include <QLocale>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

namespace viv::test {
namespace {

using zk::jute::CreateMode;

class ShellTest : public testing::Test {
  protected:
    ShellTest() {
        QObject::connect(&shell, &Shell::printed, &shell, [this](Shell::Kind kind, const QString& text) {
            printed[kind] += text + QLatin1Char('\n');
        });
        use(false, false);
    }
    void use(bool readOnly, bool careful) {
        zk::client::Options options;
        options.connect.servers = {{"fake", 2181}};
        options.readOnly = readOnly;
        session = std::make_unique<Session>(dialer, options);
        shell.setSession(session.get(), QStringLiteral("lab"), careful);
        EXPECT_TRUE(wait([this] { return session->connected(); }));
    }
    bool wait(const std::function<bool()>& condition) { return QTest::qWaitFor(condition, kPatienceMs); }
    // What it says to the line, of that kind.
    std::string say(const char* line, Shell::Kind kind = Shell::Kind::Answer) {
        printed.clear();
        shell.take(QString::fromUtf8(line));
        EXPECT_TRUE(wait([this] { return !shell.busy(); })) << line;
        return printed[kind].toStdString();
    }
    void make(const std::string& path, const std::string& bytes = "") {
        dialer.inZooKeeper([&](FakeZooKeeper& keeper) {
            std::string made = path;
            keeper.create(made, bytes, CreateMode::Persistent, 7, nullptr);
        });
    }
    bool exists(const std::string& path) {
        bool found = false;
        dialer.inZooKeeper([&](FakeZooKeeper& keeper) { found = keeper.find(path) != nullptr; });
        return found;
    }

    FakeDialer dialer;
    std::unique_ptr<Session> session;
    Shell shell;
    std::map<Shell::Kind, QString> printed;
};

TEST_F(ShellTest, SpeaksThroughTheSession) {
    EXPECT_EQ(say("create /a 'two words'"), "Created /a\n");
    EXPECT_TRUE(exists("/a"));
    EXPECT_EQ(say("get /a"), "two words\n");
    EXPECT_EQ(say("get /none", Shell::Kind::Error), "Node does not exist: /none\n");
    EXPECT_TRUE(printed[Shell::Kind::Answer].isEmpty());
    EXPECT_EQ(say("redo 1"), "two words\n");
    EXPECT_TRUE(say("frob", Shell::Kind::Error).starts_with("Command not found: frob"));
}

TEST_F(ShellTest, RiskyServerCommandsAreConfirmedOnProductionAndRefusedWhenLocked) {
    FakeMonitorService service;
    const auto monitor = service.start({}, {});
    shell.setMonitors([&](Session*) { return monitor.get(); });
    const auto& sent = service.last().sent;
    use(true, false);
    EXPECT_NE(say("srst", Shell::Kind::Error).find("read-only"), std::string::npos);
    use(false, true);
    EXPECT_NE(say("srst", Shell::Kind::Note).find("may change the servers of lab"), std::string::npos);
    EXPECT_NE(say("getAllChildrenNumber /zookeeper", Shell::Kind::Note).find("can stall"), std::string::npos);
    EXPECT_NE(say("wchc", Shell::Kind::Note).find("can stall"), std::string::npos);
    EXPECT_TRUE(sent.empty());

    shell.take(QStringLiteral("wchc"));
    ASSERT_EQ(sent.size(), 1U);
    shell.giveUp();
    EXPECT_FALSE(shell.busy());

    shell.take(QStringLiteral("ruok"));
    ASSERT_EQ(sent.size(), 2U);
    zk::health::Reply reply;
    reply.text = "imok";
    service.reply({reply});
    EXPECT_FALSE(shell.busy());
    EXPECT_EQ(printed[Shell::Kind::Answer].toStdString(), "imok\n");
}

TEST_F(ShellTest, WithoutAConnectionItSaysSoAndStillHelps) {
    shell.setSession(nullptr, {}, false);
    EXPECT_TRUE(say("ls /", Shell::Kind::Error).starts_with("Not connected"));
    EXPECT_TRUE(say("help ls").starts_with("ls "));
    const QSignalSpy asked(&shell, &Shell::connectAsked);
    say("connect 10.0.0.1:2181/app");
    ASSERT_EQ(asked.size(), 1);
    EXPECT_EQ(asked[0][0].toString(), QStringLiteral("10.0.0.1:2181/app"));
}

TEST_F(ShellTest, WhatIsTypedIsShownWithoutItsSecrets) {
    EXPECT_EQ(say("addauth digest ann:secret", Shell::Kind::Typed), "lab › addauth digest ***\n");
}

TEST_F(ShellTest, TabCompletesCommandsOptionsAndPaths) {
    make("/lock");
    make("/log");
    make("/log/one");
    QSignalSpy completed(&shell, &Shell::completed);
    const auto more = [&](const char* line) {
        const int before = int(completed.size());
        shell.complete(QString::fromUtf8(line));
        EXPECT_TRUE(wait([&] { return completed.size() > before; })) << line;
        return completed.back()[1].toString().toStdString() + "|" +
               completed.back()[2].toStringList().join(QLatin1Char(' ')).toStdString();
    };
    EXPECT_EQ(more("hist"), "history |");
    EXPECT_EQ(more("get /l"), "get /lo|");
    EXPECT_EQ(more("get /lo"), "|/lock /log");
    EXPECT_EQ(more("ls -s /log/"), "ls -s /log/one|");
    make("/two words");
    EXPECT_EQ(more("get /tw"), "get \"/two words\"|");
    EXPECT_EQ(more("ls -"), "|-s -w -R");
}

TEST_F(ShellTest, DeletionsAreAskedAboutUnlessThereIsNothingToAsk) {
    make("/a");
    make("/a/b");
    QSignalSpy asked(&shell, &Shell::deleteAsked);
    EXPECT_EQ(say("delete /a/b"), "");
    EXPECT_FALSE(exists("/a/b")) << "one znode, by its whole path";
    make("/a/b");
    use(false, true);
    EXPECT_EQ(say("delete /a", Shell::Kind::Error), "Node not empty: /a\n");
    EXPECT_EQ(say("delete -v 7 /a/b", Shell::Kind::Error), "version No is not valid : /a/b\n");
    EXPECT_EQ(say("deleteall /none", Shell::Kind::Error), "Node does not exist: /none\n");
    EXPECT_TRUE(asked.empty());
    for (const char* line : {"delete /a/b", "deleteall /a"}) {
        asked.clear();
        shell.take(QString::fromUtf8(line));
        ASSERT_TRUE(wait([&] { return asked.size() == 1; })) << line;
        EXPECT_TRUE(shell.busy());
        shell.decided(QStringLiteral("no"));
        EXPECT_FALSE(shell.busy());
    }
    EXPECT_TRUE(exists("/a/b"));
    use(true, true);
    EXPECT_NE(say("deleteall /a", Shell::Kind::Error).find("NotReadOnly"), std::string::npos);
    EXPECT_EQ(asked.size(), 1) << "a lock needs no question";
}

TEST_F(ShellTest, WhatNobodyHasSeenHereIsShownBeforeItIsWrittenOver) {
    make("/a", "theirs");
    const auto versionOf = [&](const char* line) {
        dialer.inZooKeeper([](FakeZooKeeper& keeper) { keeper.lastSetVersion = -2; });
        say(line);
        std::int32_t version = 0;
        dialer.inZooKeeper([&](FakeZooKeeper& keeper) { version = keeper.lastSetVersion; });
        return version;
    };
    EXPECT_EQ(versionOf("set /a two"), -2);
    EXPECT_EQ(printed[Shell::Kind::Answer], QStringLiteral("theirs\n"));
    EXPECT_TRUE(
        printed[Shell::Kind::Note].contains(QStringLiteral("enter the command again to overwrite it")));
    EXPECT_EQ(versionOf("set /a two"), 0) << "the version that was shown";
    EXPECT_EQ(versionOf("set /a three"), 1) << "who has written it knows it";
    dialer.inZooKeeper([](FakeZooKeeper& keeper) { keeper.set("/a", "theirs again", -1, nullptr); });
    EXPECT_EQ(versionOf("set /a four"), -2);
    EXPECT_EQ(say("get /a"), "theirs again\n");
    EXPECT_EQ(versionOf("set /a five"), 3);
    EXPECT_EQ(versionOf("set -v 4 /a six"), 4) << "who names the version knows it, too";
    make("/empty");
    EXPECT_EQ(versionOf("set /empty x"), 0) << "nothing is lost there";
    EXPECT_EQ(say("set /none x", Shell::Kind::Error), "Node does not exist: /none\n");
}

TEST_F(ShellTest, APlainDeleteSucceedsWhileTheValueKeepsChanging) {
    make("/heartbeat");
    dialer.inZooKeeper([](FakeZooKeeper& keeper) {
        keeper.removing = [&keeper](const std::string& path) {
            return keeper.set(path, "newer", -1, nullptr);
        };
    });
    EXPECT_EQ(say("delete /heartbeat", Shell::Kind::Error), "");
    EXPECT_FALSE(exists("/heartbeat"));
}

TEST_F(ShellTest, ADeletionIsNotTakenToAnotherConnection) {
    make("/a");
    Session other(dialer, {});
    const QSignalSpy asked(&shell, &Shell::deleteAsked);
    shell.take(QStringLiteral("deleteall /a"));
    shell.setSession(&other, QStringLiteral("other"), false); // before the server has answered
    ASSERT_TRUE(wait([this] { return !shell.busy(); }));
    EXPECT_TRUE(asked.empty());
    EXPECT_TRUE(printed[Shell::Kind::Note].contains(QStringLiteral("Nothing was deleted, because")));
    EXPECT_TRUE(exists("/a"));
}

TEST_F(ShellTest, AnEnsembleInProductionIsReconfiguredAtTheSecondWord) {
    use(false, true);
    EXPECT_NE(say("reconfig -remove 3", Shell::Kind::Note), "");
    EXPECT_NE(say("reconfig -remove 2", Shell::Kind::Note), "") << "another line";
    EXPECT_NE(say("reconfig -remove 2", Shell::Kind::Error), "");
    EXPECT_NE(say("reconfig -remove 2", Shell::Kind::Note), "") << "each time";
}

TEST_F(ShellTest, AStormOfEventsIsPrintedInParts) {
    make("/a");
    say("addWatch /a");
    int texts = 0;
    QObject::connect(&shell, &Shell::printed, &shell,
                     [&](Shell::Kind kind) { texts += kind == Shell::Kind::Event; });
    dialer.inZooKeeper([](FakeZooKeeper& keeper) {
        for (int i = 0; i < 10000; ++i)
            keeper.set("/a", "x", -1, nullptr);
    });
    ASSERT_TRUE(wait([&] { return texts > 0; }));
    EXPECT_TRUE(printed[Shell::Kind::Event].startsWith(
        QStringLiteral("lab: WatchedEvent state:SyncConnected type:NodeDataChanged path:/a\n")));
    EXPECT_LE(printed[Shell::Kind::Event].count(QLatin1Char('\n')), int(Shell::kEventsAtATime) + 1);
    EXPECT_TRUE(printed[Shell::Kind::Event].contains(QStringLiteral("Further events were omitted")));
    say("printwatches off");
    printed.clear();
    dialer.inZooKeeper([](FakeZooKeeper& keeper) { keeper.set("/a", "y", -1, nullptr); });
    EXPECT_EQ(say("get /a"), "y\n");
    EXPECT_TRUE(printed[Shell::Kind::Event].isEmpty());
}

TEST_F(ShellTest, OfALargeAnswerTheBeginningIsShown) {
    make("/long", std::string(1 << 20, 'x'));
    std::string lines;
    for (int i = 0; i < 100000; ++i)
        lines += "line\n";
    make("/lines", lines);
    const std::string one = say("get /long"), many = say("get /lines");
    EXPECT_LT(one.size(), Shell::kShownOfALine + 100);
    const QString omitted = QLocale().toString(int((1 << 20) - Shell::kShownOfALine));
    EXPECT_NE(one.find(omitted.toStdString() + " more bytes"), std::string::npos);
    EXPECT_LT(many.size(), Shell::kShownBytes + 100);
    EXPECT_TRUE(many.ends_with("more lines\n"));
    make("/bytes", std::string("a\0b\x1b", 4));
    EXPECT_EQ(say("get /bytes"), "a\uFFFDb\uFFFD\n");
}

TEST_F(ShellTest, ACommandEndsWithItsConnection) {
    make("/a");
    use(false, true);
    const QSignalSpy asked(&shell, &Shell::deleteAsked);
    shell.take(QStringLiteral("delete /a"));
    ASSERT_TRUE(wait([&] { return asked.size() == 1; }));
    session.reset();
    EXPECT_FALSE(shell.busy());
    EXPECT_FALSE(printed[Shell::Kind::Error].isEmpty());
}

TEST(LineHistoryTest, GoesBackAndForwardAndKeepsWhatWasBeingWritten) {
    const QTemporaryDir folder;
    QSettings settings(folder.filePath(QStringLiteral("settings.ini")), QSettings::IniFormat);
    LineHistory history(settings);
    EXPECT_TRUE(history.back(QString()).isNull());
    for (const char* line : {"ls /", "get /a", "ls /"})
        history.add(QString::fromLatin1(line));
    EXPECT_EQ(history.back(QStringLiteral("cre")), QStringLiteral("ls /"));
    EXPECT_EQ(history.back(QStringLiteral("ls /")), QStringLiteral("get /a"));
    EXPECT_TRUE(history.back(QStringLiteral("get /a")).isNull()) << "the same line is not kept twice";
    EXPECT_EQ(history.forward(), QStringLiteral("ls /"));
    EXPECT_EQ(history.forward(), QStringLiteral("cre"));
    EXPECT_TRUE(history.forward().isNull());
}

TEST(LineHistoryTest, IsFoundAgainWithoutSecretsAndBounded) {
    const QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("settings.ini"));
    {
        QSettings settings(file, QSettings::IniFormat);
        LineHistory history(settings);
        for (qsizetype i = 0; i <= LineHistory::kAtMost; ++i)
            history.add(QStringLiteral("get /n%1").arg(i));
        for (const char* line :
             {"addauth digest ann:hunter2", "setAcl /a digest:ann:hunter2:cdrwa", " set /password hunter2"})
            history.add(QString::fromLatin1(line));
    }
    QFile written(file);
    ASSERT_TRUE(written.open(QIODevice::ReadOnly));
    EXPECT_FALSE(written.readAll().contains("hunter2"));
    QSettings settings(file, QSettings::IniFormat);
    LineHistory history(settings);
    EXPECT_EQ(history.back(QString()), QStringLiteral("get /n%1").arg(LineHistory::kAtMost));
    QString oldest;
    for (QString line = history.back(QString()); !line.isNull(); line = history.back(QString()))
        oldest = line;
    EXPECT_EQ(oldest, QStringLiteral("get /n1"));
}

} // namespace
} // namespace viv::test
