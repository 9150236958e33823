// Details of the window that a new user meets: the command palette, hints, counts and messages.
#include "tests/ui/support/fake_window.h"

#include "ui/browser/views/connection_tabs.h"
#include "ui/browser/views/empty_lab_bar.h"
#include "ui/common/models/table_model.h"
#include "ui/common/views/notice_bar.h"
#include "ui/common/views/success_message.h"
#include "ui/common/views/table.h"
#include "ui/connections/views/connect_dialog.h"
#include "ui/connections/views/link_strip.h"
#include "ui/labs/views/ensemble_panel.h"
#include "ui/tree/views/search_panel.h"
#include "ui/window/views/command_palette.h"

#include <QClipboard>
#include <QLabel>
#include <QLineEdit>
#include <QListView>
#include <QSignalSpy>
#include <QStatusBar>
#include <QTcpServer>
#include <QToolButton>

#include <algorithm>

namespace viv::test {
namespace {

class WindowDetails : public FakeWindow {
  protected:
    using Verb = zk::ensemble::Verb;
    using State = zk::trace::ServerState;

    void SetUp() override {
        startLab();
        ASSERT_TRUE(wait([this] { return count(State::Leading) == 1; }));
    }
    // Types into the command palette and runs the best match. Returns its text.
    std::string runCommand(const char* typed) {
        console->window().showPalette();
        const std::unique_ptr<CommandPalette> palette(console->window().findChild<CommandPalette*>());
        palette->line().setText(QString::fromLatin1(typed));
        const QString best = palette->list().currentIndex().data().toString();
        QTest::keyClick(&palette->line(), Qt::Key_Return);
        return best.toStdString();
    }
    void act(Verb verb, zk::Sid sid) {
        bool answered = false;
        console->ensemble()->act(verb, sid, [&](bool) { answered = true; });
        ASSERT_TRUE(wait([&] { return answered; }));
    }
    // Gives server 1 this client port, and makes it fail to start with this message.
    void failToStart(std::uint16_t port, const std::string& problem) {
        bool moved = false;
        console->ensemble()->act(Verb::MovePorts, port, [&](bool) { moved = true; });
        ASSERT_TRUE(wait([&] { return moved; }));
        act(Verb::Stop, 1);
        stage.last.lock()->hinder(1, problem);
        act(Verb::Start, 1);
    }
};

TEST_F(WindowDetails, ThePaletteRunsLabAndServerActions) {
    EXPECT_EQ(runCommand("crash"), "Server 1: Crash");
    ASSERT_TRUE(wait([this] { return count(State::Crashed) == 1; }));
    EXPECT_EQ(runCommand("pause server"), "Server 2: Pause") << "a crashed server cannot be paused";
    ASSERT_TRUE(wait([this] { return count(State::Paused) == 1; }));
    EXPECT_EQ(runCommand("resume all"), "Ensemble: Resume all");
    EXPECT_TRUE(wait([this] { return count(State::Paused) == 0; }));
}

TEST_F(WindowDetails, APortConflictIsRecognisedWhateverTheMessageSays) {
    QTcpServer other;
    ASSERT_TRUE(other.listen(QHostAddress::LocalHost));
    failToStart(other.serverPort(), "Adresse belegt");
    EXPECT_TRUE(console->lab()->hasPortConflict());
    EXPECT_TRUE(
        wait([this] { return shownChild<QPushButton>(console->window(), "questionYes") != nullptr; }));
    EXPECT_EQ(console->window().notices().sentence(), QString()) << "the card shows the message";
    dialer.loseAll("the other side closed the connection");
    ASSERT_TRUE(wait([this] { return !console->session()->connected(); }));
    EXPECT_EQ(console->window().connections().findChild<LinkStrip*>()->sentence(), QString());
}

TEST_F(WindowDetails, AMessageThatContainsThePortNumberIsNotAPortConflict) {
    QTcpServer finder;
    ASSERT_TRUE(finder.listen(QHostAddress::LocalHost));
    const std::uint16_t port = finder.serverPort();
    finder.close();
    failToStart(port, "The directory /labs/" + std::to_string(port) + " is read-only.");
    EXPECT_FALSE(console->lab()->hasPortConflict());
    EXPECT_TRUE(console->window().notices().sentence().contains(QStringLiteral("read-only")));
}

TEST_F(WindowDetails, AListingOfAReplacedSessionIsRepeated) {
    make("/a");
    make("/a/b");
    ASSERT_TRUE(wait(
        [this] { return model().hasChildren(model().indexOf("/a")) && model().indexOf("/a").isValid(); }));
    dialer.inZooKeeper([](FakeZooKeeper& keeper) { keeper.forbidden.insert("/a"); });
    const QSignalSpy failures(&model(), &TreeModel::failed);
    model().fetchMore(model().indexOf("/a"));
    // The request has failed by now, but the tree learns that only after the session was replaced.
    dialer.inZooKeeper([](FakeZooKeeper& keeper) { keeper.forbidden.clear(); });
    console->session()->goTo({{"127.0.0.1", 2182}});
    EXPECT_TRUE(wait([this] { return model().indexOf("/a/b").isValid(); }));
    EXPECT_EQ(failures.size(), 0);
}

TEST_F(WindowDetails, TheMarkCountDisappearsWithTheLastMarkedZnode) {
    make("/a");
    ASSERT_TRUE(wait([this] { return model().indexOf("/a").isValid(); }));
    model().setMarked(model().indexOf("/a"), true);
    const auto* marks = child<QLabel>(&tree(), "marks");
    ASSERT_TRUE(marks->isVisible());
    dialer.inZooKeeper([](FakeZooKeeper& keeper) { keeper.remove("/a", -1); });
    ASSERT_TRUE(wait([this] { return !model().indexOf("/a").isValid(); }));
    EXPECT_FALSE(marks->isVisible());
}

TEST_F(WindowDetails, SearchSuggestsValuesAndHighlightsMatches) {
    make("/database", "host=DB1.example");
    console->window().showSearch();
    auto* panel = console->window().findChild<SearchPanel*>();
    const auto* results = child<QTreeView>(panel, "results");

    const auto search = [&](const char* text) {
        child<QLineEdit>(panel, "text")->setText(QString::fromLatin1(text));
        auto* go = child<QPushButton>(panel, "go");
        go->click();
        ASSERT_TRUE(wait([&] { return go->text() == QStringLiteral("&Search"); }));
    };
    const auto highlight = [&](int column) {
        return results->model()->index(0, column).data(kHighlightRole).toString();
    };

    search("db1");
    EXPECT_TRUE(results->accessibleDescription().contains(QStringLiteral("Select “Values”")));

    child<QAbstractButton>(panel, "values")->click();
    search("db1");
    EXPECT_EQ(highlight(1), QStringLiteral("DB1"));

    search("base");
    EXPECT_EQ(highlight(0), QStringLiteral("base"));
}

TEST_F(WindowDetails, TheConnectStringOutlastsTheOfferOfSampleZnodes) {
    auto* bar = console->window().findChild<EmptyLabBar*>();
    ASSERT_TRUE(wait([&] { return bar->isVisible(); }));
    make("/a");
    EXPECT_TRUE(wait([&] { return !bar->isVisible(); }));
    auto* copy = child<QPushButton>(&console->window(), "copyConnectString");
    EXPECT_TRUE(copy->isVisible());
    copy->click();
    EXPECT_EQ(QGuiApplication::clipboard()->text().toStdString(), console->ensemble()->view().connectString);
}

TEST_F(WindowDetails, AMessageCoversNothingAndMovesNothing) {
    ConsoleWindow& window = console->window();
    QTest::qWait(0);
    const int height = window.statusBar()->height();
    window.done().showMessage(QStringLiteral("Saved"), [] {});
    QTest::qWait(0);
    EXPECT_TRUE(window.statusBar()->isAncestorOf(&window.done()));
    EXPECT_EQ(window.statusBar()->height(), height);
}

TEST_F(WindowDetails, FormLabelsAreLevelWithTheirFields) {
    ConnectDialog dialog({});
    dialog.setAttribute(Qt::WA_DeleteOnClose, false);
    dialog.show();
    QTest::qWait(0);
    const auto* field = child<QLineEdit>(&dialog, "saveAs");
    const auto labels = dialog.findChildren<QLabel*>();
    const auto label = std::ranges::find(labels, field, &QLabel::buddy);
    ASSERT_NE(label, labels.end());
    EXPECT_EQ((*label)->geometry().center().y(), field->geometry().center().y());
}

} // namespace
} // namespace viv::test
