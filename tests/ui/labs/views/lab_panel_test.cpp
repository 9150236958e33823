// Tests the lab panel: its status, its cards, and the confirmations for adding and removing servers. The
// tests of server details and port conflicts use real servers; the others use fakes.
#include "tests/ui/support/fake_window.h"
#include "tests/ui/support/lab_window.h"

#include "lab/saved_labs.h"
#include "net/sockets.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/common/models/state_look.h"
#include "ui/common/views/notice_bar.h"
#include "ui/common/views/question.h"
#include "ui/connections/views/link_strip.h"
#include "ui/labs/views/ensemble_panel.h"
#include "ui/labs/views/lab_menu.h"
#include "ui/labs/views/server_card.h"
#include "ui/labs/views/server_page.h"
#include "ui/tree/models/bookmarks.h"
#include "ui/window/views/dock.h"

#include <QLabel>
#include <QPlainTextEdit>
#include <QTabWidget>
#include <QToolButton>

namespace viv::test {
namespace {

using zk::ensemble::Verb;
using zk::trace::ServerState;

class LabPanel : public FakeWindow {
  protected:
    void SetUp() override {
        startLab();
        ASSERT_TRUE(wait([this] { return count(ServerState::Leading) == 1; }));
    }
    EnsemblePanel& panel() { return console->window().ensemblePanel(); }
    QString text(const char* label) {
        const auto* found = child<QLabel>(&panel(), label);
        return found == nullptr || found->isHidden() ? QString() : found->text();
    }
    void press(const char* name) {
        auto* button = child<QPushButton>(&panel(), name);
        ASSERT_TRUE(button != nullptr && button->isVisible()) << name;
        button->click();
    }
    std::vector<ServerCard*> cards() {
        std::vector<ServerCard*> all;
        for (auto* card : panel().findChildren<ServerCard*>())
            all.push_back(card);
        std::ranges::sort(all, {}, [](const ServerCard* card) { return card->accessibleName(); });
        return all;
    }
    static bool isInSight(const QWidget& widget) {
        return widget.visibleRegion().boundingRect().height() >= widget.height() - 2;
    }
};

TEST_F(LabPanel, ShowsTheRunningServersAndTheQuorum) {
    EXPECT_EQ(text("standing"), QStringLiteral("3 of 3 running, quorum 2"));
    EXPECT_TRUE(text("leader").chopped(1) == QStringLiteral("Leader: server "))
        << text("leader").toStdString();
    console->ensemble()->act(Verb::Stop, 3);
    console->ensemble()->act(Verb::Stop, 2);
    ASSERT_TRUE(wait([this] { return text("standing") == QStringLiteral("1 of 3 running, quorum 2"); }));
    EXPECT_EQ(text("leader"), QString());
}

TEST_F(LabPanel, AStoppedLabIsCalledStoppedAndOffersToStart) {
    console->ensemble()->actOnAll(Verb::Stop);
    ASSERT_TRUE(wait([this] { return text("standing") == QStringLiteral("Stopped"); }));
    dialer.loseAll("127.0.0.1:2181: the other side closed the connection");
    const auto* strip = console->window().connections().findChild<LinkStrip*>();
    ASSERT_TRUE(wait([&] { return strip->sentence() == QStringLiteral("The lab is stopped."); }));
    press("startAll");
    ASSERT_TRUE(wait([this] { return count(ServerState::Leading) == 1; }));
    dialer.findAll();
    EXPECT_TRUE(wait([&] { return strip->sentence().isEmpty(); }));
}

TEST_F(LabPanel, ACardHasOneLabelledButtonAndAMenu) {
    ServerCard& card = *cards()[0];
    ASSERT_EQ(card.findChildren<QAbstractButton*>().size(), 2);
    auto* button = card.findChild<QPushButton*>();
    const auto offers = [&](const char* label) {
        return wait([&] { return button->text() == QLatin1String(label); });
    };
    card.findChild<QAction*>(QStringLiteral("lab.server1.pause"))->trigger();
    for (const char* label : {"Resume", "Stop", "Start"}) {
        ASSERT_TRUE(offers(label)) << label;
        button->click();
    }
    ASSERT_TRUE(offers("Stop"));
    QTest::mouseDClick(button, Qt::LeftButton); // This sends only the second press.
    EXPECT_FALSE(button->isDown()) << "a double click on Start must not stop the server";
}

TEST_F(LabPanel, ALabHasOneName) {
    EXPECT_EQ(text("labTitle"), QStringLiteral("lab"));
    EXPECT_EQ(console->window().connections().current().name(), text("labTitle"));
}

TEST_F(LabPanel, BookmarksUnderItsFormerTitleAreKept) {
    Bookmarks(console->settings().file()).toggle(QStringLiteral("Local lab"), "/app");
    console->settings().file().setValue(QStringLiteral("schema"), 3);
    reopen();
    startLab();
    EXPECT_TRUE(Bookmarks(console->settings().file()).has(QStringLiteral("lab"), "/app"));
}

TEST_F(LabPanel, ExplainsTheNewQuorumBeforeAddingAServer) {
    Q_EMIT panel().menu().addRequested(false);
    EXPECT_TRUE(
        text("questionText")
            .startsWith(QStringLiteral("The quorum is 3 of 4, so the lab tolerates 1 server failure.")))
        << text("questionText").toStdString();
    press("questionNo");
    EXPECT_EQ(console->servers().rowCount(), 3);
    Q_EMIT panel().menu().addRequested(false);
    press("questionYes");
    ASSERT_TRUE(wait([this] { return cards().size() == 4; }));
    panel().findChild<QAction*>(QStringLiteral("lab.server2.remove"))->trigger();
    EXPECT_TRUE(
        text("questionText").startsWith(QStringLiteral("Server 2 and its directory will be deleted")));
    press("questionYes");
    ASSERT_TRUE(wait([this] { return cards().size() == 3; }));
    EXPECT_EQ(console->servers().at(1).sid, 3);
}

TEST_F(LabPanel, AfterAQuestionTheFocusIsOnACard) {
    console->window().activateWindow();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&console->window()));
    const auto answer = [this](Qt::Key key, std::size_t servers) {
        QTest::keyClick(QApplication::focusWidget(), key);
        ASSERT_TRUE(wait([&] { return cards().size() == servers; }));
        EXPECT_NE(qobject_cast<ServerCard*>(QApplication::focusWidget()), nullptr);
    };
    Q_EMIT panel().menu().addRequested(false);
    answer(Qt::Key_Escape, 3);
    Q_EMIT panel().menu().addRequested(false);
    answer(Qt::Key_Space, 4);
    panel().findChild<QAction*>(QStringLiteral("lab.server1.remove"))->trigger();
    answer(Qt::Key_Space, 3);
}

TEST_F(LabPanel, ARemoteConnectionHasNoLabPanels) {
    const auto shown = [this](const char* name) {
        return child<Dock>(&console->window(), name)->isVisible();
    };
    ASSERT_TRUE(wait([&] { return shown("zxids"); }));
    auto options = zk::client::Options();
    options.connect.servers = {{"10.0.0.1", 2181}};
    console->connectTo(options, production());
    EXPECT_FALSE(shown("zxids") || shown("log"));
    EXPECT_FALSE(shown("changes") || shown("shell")) << "empty panels start collapsed";
    EXPECT_FALSE(child<QToolButton>(&console->window(), "expand-log")->isVisible());
    child<QToolButton>(&console->window(), "expand-changes")->click();
    EXPECT_TRUE(shown("changes"));
    EXPECT_TRUE(cards().empty() || !cards()[0]->isVisible());
    for (auto* button : panel().findChildren<QPushButton*>()) // leads back
        if (button->isVisible() && button->text() == QStringLiteral("lab")) button->click();
    EXPECT_NE(console->lab(), nullptr);
    EXPECT_TRUE(wait([&] { return !child<Dock>(&console->window(), "zxids")->visibleRegion().isEmpty(); }));
}

TEST_F(LabPanel, ALabKeepsRunningWithoutItsTabAndCanBeReopened) {
    console->closeSession(console->session());
    EXPECT_EQ(console->lab(), nullptr);
    EXPECT_EQ(console->openLabs().all()[0]->quorumStatus().running(), 3);
    for (auto* button : panel().findChildren<QPushButton*>())
        if (button->isVisible() && button->text() == QStringLiteral("lab")) button->click();
    ASSERT_TRUE(connected());
    EXPECT_NE(console->lab(), nullptr);
}

class ManyServers : public LabPanel {
  protected:
    void SetUp() override {
        zk::ensemble::LabOptions lab;
        lab.servers = 5;
        console->window().resize(1024, 700);
        console->openLabs().open(lab);
        ASSERT_TRUE(connected());
        ASSERT_TRUE(wait([this] { return count(ServerState::Leading) == 1; }));
    }
};

TEST_F(ManyServers, AreAllVisibleInASmallWindow) {
    ASSERT_TRUE(
        wait([this] { return std::ranges::all_of(cards(), [](auto* card) { return isInSight(*card); }); }));
    EXPECT_EQ(cards().size(), 5U);
}

class LabServers : public OwnLabWindow {
  protected:
    LabServers() { ours.servers = 3; }
    template <class T>
    QString textOf(QWidget& in, const char* name) {
        return in.findChild<T*>(QString::fromLatin1(name))->text();
    }
};

TEST_F(LabServers, AServersPageShowsItsClientsAndConfiguration) {
    const std::uint16_t port = console->session()->status().server->port; // this window is its client
    const auto& servers = console->servers().servers();
    const auto server = std::ranges::find(servers, port, &zk::ensemble::ServerView::clientPort);
    ASSERT_NE(server, servers.end());

    for (auto* card : console->window().ensemblePanel().findChildren<ServerCard*>())
        if (card->accessibleName().startsWith(QStringLiteral("Server %1:").arg(server->sid)))
            QTest::mouseDClick(card, Qt::LeftButton, {}, QPoint(4, 4));
    auto* page = shown<ServerPage>();
    EXPECT_TRUE(wait([&] {
        return textOf<QLabel>(*page, "serverState") ==
               QStringLiteral("Server %1 \u00b7 %2").arg(server->sid).arg(stateWord(server->state));
    }));

    auto* connections = qobject_cast<QTreeView*>(page->tabs().widget(1));
    ASSERT_TRUE(wait([&] { return connections->model()->rowCount() == 1; }));
    EXPECT_EQ(connections->model()->index(0, 1).data().toString().toStdString(),
              zk::hex(console->session()->status().session));
    EXPECT_TRUE(page->findChild<QPlainTextEdit*>()->toPlainText().contains(QStringLiteral("clientPort=")));
    page->close();
}

TEST_F(LabServers, APortConflictIsResolvedFromItsNotice) {
    const std::uint16_t taken = console->ensemble()->view().servers[0].clientPort;
    const std::string home = folder.filePath(QStringLiteral("home")).toStdString();
    zk::ensemble::LabOptions other;
    other.name = "other";
    other.servers = 1;
    other.clientPort = taken;
    const zk::lab::SavedLabs labs(zk::net::portIsFree, home);
    ASSERT_TRUE(labs.create(other));

    zk::ensemble::LabOptions there;
    there.directory = *labs.directoryOf("other");
    console->openLabs().open(there);
    ASSERT_TRUE(wait([this] {
        return console->openLabs().all().size() == 2 && console->lab() == console->openLabs().all()[1].get();
    }));
    auto* question = console->window().ensemblePanel().findChild<Question*>();
    ASSERT_TRUE(wait([&] { return question->isVisible(); }));

    press("questionYes");
    ASSERT_TRUE(connected());
    EXPECT_NE(console->ensemble()->view().servers[0].clientPort, taken);
    EXPECT_FALSE(question->isVisible());
}

} // namespace
} // namespace viv::test
