// An error notice stays only until the problem is fixed. A connection's notices appear only in its own tab.
#include "tests/ui/support/fake_window.h"

#include "ui/browser/views/connection_tabs.h"
#include "ui/common/views/notice_bar.h"
#include "ui/value/views/code_editor.h"

#include <QTcpServer>

namespace viv::test {
namespace {

using zk::ensemble::Verb;

class Notices : public FakeWindow {
  protected:
    QString notice() { return console->window().notices().sentence(); }
    bool shows(const char* value) {
        return wait([this, value] { return page().editor().text() == QString::fromLatin1(value); });
    }
    bool says(const char* words) {
        return wait([this, words] { return notice().contains(QString::fromLatin1(words)); });
    }
    bool saysNothing() {
        return wait([this] { return notice().isEmpty(); });
    }
};

TEST_F(Notices, AMissingPathNoticeClearsWhenAnotherPathOpens) {
    make("/shop");
    startLab();
    ASSERT_TRUE(go("/shop"));
    for (const char* wrong : {"/shop/nobody", "/shop//"}) {
        tree().goExactly(wrong);
        ASSERT_TRUE(says("/shop/"));
        tree().go(QStringLiteral("/shop")); // This znode was already open.
        EXPECT_TRUE(saysNothing()) << notice().toStdString();
    }
    tree().goExactly("/nobody");
    ASSERT_TRUE(says("/nobody"));
    ASSERT_TRUE(go("/zookeeper"));
    EXPECT_TRUE(saysNothing()) << notice().toStdString();
}

TEST_F(Notices, AConnectionsNoticeAppearsOnlyInItsTab) {
    startLab();
    Session* const first = console->session();
    tree().goExactly("/one");
    ASSERT_TRUE(says("/one"));
    zk::client::Options options;
    options.connect.servers = {{"10.0.0.1", 2181}};
    console->connectTo(options, {});
    ASSERT_TRUE(connected());
    EXPECT_EQ(notice(), QString());
    tree().goExactly("/two");
    ASSERT_TRUE(says("/two"));
    console->window().connections().bringToFront(first);
    EXPECT_TRUE(notice().contains(QStringLiteral("/one"))) << notice().toStdString();
    ASSERT_TRUE(go("/zookeeper"));
    EXPECT_EQ(notice(), QString());
    console->window().connections().step(1);
    EXPECT_TRUE(notice().contains(QStringLiteral("/two"))) << "another connection's is not cured by that";
}

TEST_F(Notices, AFailureNoticeClearsAfterASuccess) {
    make("/a", "old");
    startLab();
    ASSERT_TRUE(go("/a") && shows("old"));
    page().writeFile(folder.filePath(QStringLiteral("nowhere/value")), "x");
    ASSERT_TRUE(says("could not be written"));
    page().editor().edit().setPlainText(QStringLiteral("new"));
    page().save();
    ASSERT_TRUE(wait([this] { return bytesOf("/a") == "new"; }));
    EXPECT_TRUE(saysNothing()) << notice().toStdString();
}

TEST_F(Notices, TheUnsavedEditsPromptClearsWithTheLastEdit) {
    make("/a", "old");
    startLab();
    ASSERT_TRUE(go("/a") && shows("old"));
    page().editor().edit().setPlainText(QStringLiteral("new"));
    console->window().closeConnection();
    ASSERT_TRUE(says("1 unsaved change"));
    page().save();
    EXPECT_TRUE(saysNothing()) << notice().toStdString();
    page().editor().edit().setPlainText(QStringLiteral("newer"));
    console->window().close();
    ASSERT_TRUE(says("1 unsaved change"));
    page().discard();
    EXPECT_TRUE(saysNothing()) << notice().toStdString();
}

TEST_F(Notices, ALabNoticeClearsWhenTheLabOpens) {
    stage.refuse = "Port 2182 is taken by another program. Stop it, or start the lab on 2281.";
    console->startLab();
    ASSERT_TRUE(says("2281"));
    stage.refuse.clear();
    startLab();
    EXPECT_TRUE(saysNothing()) << notice().toStdString();
}

TEST_F(Notices, AServerNoticeClearsWhenTheServerStarts) {
    startLab();
    const auto ensemble = stage.last.lock();
    const auto act = [this](Verb verb, zk::Sid sid) {
        bool answered = false;
        console->ensemble()->act(verb, sid, [&](bool) { answered = true; });
        return wait([&] { return answered; });
    };

    // A port that is really in use on this machine would be reported on the server's card instead.
    QTcpServer finder;
    ASSERT_TRUE(finder.listen(QHostAddress::LocalHost));
    console->ensemble()->act(Verb::MovePorts, std::uint16_t(finder.serverPort() - 1));
    finder.close();

    ASSERT_TRUE(act(Verb::Stop, 2));
    ensemble->hinder(2, "Port 2182 is taken by another program.");
    ASSERT_TRUE(act(Verb::Start, 2));
    EXPECT_TRUE(says("2182"));

    ASSERT_TRUE(act(Verb::Pause, 1));
    EXPECT_TRUE(says("2182")) << "that another act worked cures nothing";

    ensemble->hinder(2, "");
    ASSERT_TRUE(act(Verb::Start, 2));
    EXPECT_TRUE(saysNothing()) << notice().toStdString();
}

} // namespace
} // namespace viv::test
