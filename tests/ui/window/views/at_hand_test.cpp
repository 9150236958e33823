// Tests that new users find features where they expect them.
#include "tests/ui/support/fake_window.h"

#include "ui/browser/views/browser.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/common/models/theme.h"
#include "ui/common/views/notice_bar.h"
#include "ui/common/views/success_message.h"
#include "ui/connections/views/connect_dialog.h"
#include "ui/labs/views/lab_dialog.h"
#include "ui/labs/views/server_card.h"
#include "ui/labs/views/server_page.h"
#include "ui/window/views/command_palette.h"
#include "ui/window/views/dock.h"

#include <QComboBox>
#include <QGraphicsTextItem>
#include <QGraphicsView>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QMenuBar>
#include <QTabBar>
#include <QToolButton>

#include <algorithm>

namespace viv::test {
namespace {

class AtHand : public FakeWindow {
  protected:
    void SetUp() override { startLab(); }
    int panels() {
        const auto all = console->window().findChildren<Dock*>();
        return int(std::ranges::count_if(all, [](const Dock* dock) { return !dock->isHidden(); }));
    }
};

TEST_F(AtHand, SavingShowsAMessageWithUndo) {
    make("/a", "one");
    ASSERT_TRUE(wait([this] { return model().indexOf("/a").isValid(); }));
    ASSERT_TRUE(go("/a"));
    ASSERT_TRUE(wait([this] { return page().editor().edit().text() == "one"; }));
    page().editor().edit().setPlainText(QStringLiteral("two"));
    auto* save = child<QPushButton>(&page(), "save");
    ASSERT_TRUE(wait([&] { return save->isEnabled(); }));
    save->setFocus();
    save->click();
    ASSERT_TRUE(wait([this] { return !console->window().done().sentence().isEmpty(); }));
    EXPECT_EQ(bytesOf("/a"), "two");
    EXPECT_EQ(console->window().focusWidget(), page().editor().edit().focusProxy()) << "one goes on typing";
    EXPECT_EQ(console->window().notices().sentence(), QString()) << "good news is no warning";
    press("undoThis");
    EXPECT_TRUE(wait([this] { return bytesOf("/a") == "one"; }));
}

TEST_F(AtHand, OneShortcutCollapsesAndExpandsAllPanels) {
    const int all = panels();
    ASSERT_GT(all, 1);
    const auto press = [this] {
        QTest::keyClick(&console->window(), Qt::Key_H, Qt::ControlModifier | Qt::ShiftModifier);
    };
    press();
    EXPECT_EQ(panels(), 0);
    press();
    EXPECT_EQ(panels(), all);
}

TEST_F(AtHand, EveryMenuFitsALowScreen) {
    const QList<QAction*> titles = console->window().menuBar()->actions();
    EXPECT_EQ(titles.size(), 7);
    for (const QAction* title : titles) {
        Q_EMIT title->menu()->aboutToShow();
        EXPECT_LE(title->menu()->sizeHint().height(), 660) << qPrintable(title->text());
    }
}

TEST_F(AtHand, AnOpenConnectionIsSavedFromItsTab) {
    zk::client::Options options;
    options.connect.servers = {{"10.0.0.1", 2181}};
    Connection connection;
    connection.hosts = QStringLiteral("10.0.0.1:2181");
    console->connectTo(options, connection);
    ASSERT_TRUE(connected());

    ConnectionTabs& tabs = console->window().connections();
    auto* bar = tabs.findChild<QTabBar*>();
    Q_EMIT bar->customContextMenuRequested(bar->tabRect(1).center());
    const auto menus = tabs.findChildren<QMenu*>(QString(), Qt::FindDirectChildrenOnly);
    ASSERT_EQ(menus.size(), 1);
    menus.front()->actions().constFirst()->trigger();

    auto* dialog = console->window().findChild<ConnectDialog*>();
    ASSERT_NE(dialog, nullptr);
    EXPECT_EQ(dialog->connection().hosts, connection.hosts);

    child<QLineEdit>(dialog, "saveAs")->setText(QStringLiteral("mine"));
    child<QPushButton>(dialog, "saveOnly")->click();
    ASSERT_EQ(console->saved().rowCount(), 1);
    EXPECT_EQ(console->saved().at(0).name, u"mine");
}

TEST_F(AtHand, ThePaletteShowsAHintIfNothingMatches) {
    CommandPalette* palette = nullptr;
    console->window().activateWindow();
    QTest::keyClick(&console->window(), Qt::Key_K, Qt::ControlModifier);
    ASSERT_TRUE(wait([&] {
        palette = console->window().findChild<CommandPalette*>();
        return palette != nullptr;
    }));
    auto* nothing = child<QLabel>(palette, "nothingFits");
    EXPECT_FALSE(nothing->isVisible());
    QTest::keyClicks(&palette->line(), QStringLiteral("qqqq"));
    EXPECT_TRUE(nothing->isVisible());
    EXPECT_TRUE(nothing->text().contains(QStringLiteral("Ctrl+L"))) << nothing->text().toStdString();
}

TEST_F(AtHand, TabGoesThroughEachChoiceOfANewLab) {
    LabDialog dialog(LabDialog::For::New, {}, {}, &console->window());
    dialog.setAttribute(Qt::WA_DeleteOnClose, false);
    dialog.show();
    QStringList passed;
    const QWidget* const first = dialog.findChild<QLineEdit*>(QStringLiteral("labName"));
    for (const QWidget* at = first->nextInFocusChain(); at != first; at = at->nextInFocusChain())
        if ((at->focusPolicy() & Qt::TabFocus) != 0 && at->isVisible()) passed += at->objectName();
    for (const char* choice : {"kept", "servers", "observers", "fixedPorts", "port", "tick", "samples"})
        EXPECT_TRUE(passed.contains(QLatin1String(choice))) << choice;
    EXPECT_EQ(passed.value(0), QStringLiteral("kept")) << "as one reads";
}

TEST_F(AtHand, EncodedNamesAreShownDecoded) {
    make("/dubbo%3A%2F%2F10.0.0.1%3A20880");
    ASSERT_TRUE(wait([this] { return model().indexOf("/dubbo%3A%2F%2F10.0.0.1%3A20880").isValid(); }));
    EXPECT_EQ(model().indexOf("/dubbo%3A%2F%2F10.0.0.1%3A20880").data().toString(),
              QStringLiteral("dubbo://10.0.0.1:20880"));
}

TEST_F(AtHand, ADoubleClickOnACardOpensItsServersPage) {
    QTest::mouseDClick(console->window().findChild<ServerCard*>(), Qt::LeftButton);
    EXPECT_TRUE(wait([this] { return console->window().findChild<ServerPage*>() != nullptr; }));
}

TEST_F(AtHand, TheChartFitsInASmallWindow) {
    console->window().fitInto({1024, 700});
    auto* chart = console->window().findChild<Dock*>(QStringLiteral("zxids"))->findChild<QGraphicsView*>();
    ASSERT_TRUE(wait([&] { return chart->isVisible(); }));
    EXPECT_TRUE(wait([&] { return chart->viewport()->visibleRegion().boundingRect() == chart->rect(); }));
    EXPECT_GE(chart->height(), 150);
}

TEST_F(AtHand, ColoursHaveNames) {
    ConnectDialog dialog({});
    const auto* colours = child<QComboBox>(&dialog, "colour");
    ASSERT_EQ(std::size_t(colours->count()), lightTheme().marks.size());
    for (int each = 0; each < colours->count(); ++each) {
        EXPECT_FALSE(colours->itemText(each).isEmpty());
        EXPECT_EQ(colours->findText(colours->itemText(each)), each) << "a name of its own";
        EXPECT_FALSE(
            std::ranges::any_of(colours->itemText(each), [](QChar letter) { return letter.isDigit(); }));
    }
}

} // namespace
} // namespace viv::test
