// Checks which widgets get the keyboard focus, and in which order.
#include "tests/ui/support/keyboard_window.h"

#include "ui/common/models/settings.h"
#include "ui/common/views/notice_bar.h"
#include "ui/labs/views/ensemble_panel.h"
#include "ui/shell/views/shell_panel.h"
#include "ui/tree/views/address_bar.h"
#include "ui/tree/views/node_tree.h"
#include "ui/window/views/command_palette.h"
#include "ui/window/views/dock.h"
#include "ui/window/views/settings_dialog.h"
#include "ui/znode/views/node_page.h"

#include <QLineEdit>
#include <QScreen>
#include <QShortcut>
#include <QVBoxLayout>

#include <algorithm>
#include <random>

namespace viv::test {
namespace {

class KeyboardFocus : public KeyboardWindow {
  protected:
    void SetUp() override {
        KeyboardWindow::SetUp();
        make("/app", "value");
        ASSERT_TRUE(go("/app"));
    }
    ConsoleWindow& top() { return console->window(); }

    // Moves the focus through a whole cycle, and returns the stops. Each of them must be on screen.
    QWidgetList walk(bool forward) {
        struct Access : QWidget {
            using QWidget::focusNextPrevChild;
        };
        QCoreApplication::processEvents();

        QWidgetList stops;
        while ((top().*&Access::focusNextPrevChild)(forward) && !stops.contains(top().focusWidget())) {
            QWidget* const stop = top().focusWidget();
            const auto* area = qobject_cast<QAbstractScrollArea*>(stop); // Its viewport may cover all of it.
            EXPECT_FALSE((area != nullptr ? area->viewport() : stop)->visibleRegion().isEmpty())
                << stop->metaObject()->className() << " " << qPrintable(stop->accessibleName());
            stops += stop;
        }
        return stops;
    }
    void expectBothDirectionsVisitTheSameVisibleControls() {
        const QWidgetList forward = walk(true), backward = walk(false);
        EXPECT_GT(forward.size(), 5);
        EXPECT_TRUE(std::ranges::is_permutation(forward, backward));
    }
};

TEST_F(KeyboardFocus, TabVisitsOnlyWhatIsOnScreen) {
    top().showSearch();
    for (const Dock* dock : top().findChildren<Dock*>()) {
        SCOPED_TRACE(qPrintable(dock->objectName()));
        top().showPanel(dock->panel());
        expectBothDirectionsVisitTheSameVisibleControls();

        for (const char* workspace : {"Ctrl+2", "Ctrl+3", "Ctrl+1"}) {
            SCOPED_TRACE(workspace);
            send(workspace);
            expectBothDirectionsVisitTheSameVisibleControls();
        }
    }
}

TEST_F(KeyboardFocus, ACoveredPanelLosesTheFocusAndItsAccessKeys) {
    send("Ctrl+Shift+T");
    const auto* shell = top().findChild<ShellPanel*>();
    ASSERT_TRUE(shell->isAncestorOf(QApplication::focusWidget()));

    top().showPanel(top().findChild<Dock*>(QStringLiteral("changes"))->panel());
    EXPECT_TRUE(tree().view().hasFocus());
    EXPECT_FALSE(shell->isVisible()) << "Qt offers the access keys of all visible widgets";
}

TEST_F(KeyboardFocus, TabFollowsTheLayoutOfBrowse) {
    ZK_REQUIRE_OWN_LAB();
    auto* dock = top().findChild<Dock*>(QStringLiteral("shell"));
    top().showPanel(dock->panel());
    const QWidgetList parts = {top().findChild<AddressBar*>(), &top().ensemblePanel(), &tree(), &top().page(),
                               dock};

    focus(*child<QWidget>("searchCommands", &top()));
    QWidgetList visited;
    for (const QWidget* stop : walk(true))
        for (QWidget* part : parts)
            if (part->isAncestorOf(stop) && !visited.endsWith(part)) visited += part;

    ASSERT_FALSE(visited.isEmpty());
    visited.prepend(visited.takeLast()); // The walk starts after the toolbar.
    EXPECT_EQ(visited, parts);
}

TEST_F(KeyboardFocus, TheCommandSearchTakesTextInTheMainWindowAndReturnsTheFocus) {
    focus(editor().edit());
    send("Ctrl+K");
    const QPointer palette = top().findChild<CommandPalette*>();
    ASSERT_TRUE(palette);
    EXPECT_EQ(palette->window(), &top());
    EXPECT_EQ(QGuiApplication::focusObject(), &palette->line());

    send("Ctrl+2");
    send("Tab");
    EXPECT_TRUE(palette->line().hasFocus());
    EXPECT_EQ(top().workspace(), nullptr);

    send("Esc");
    EXPECT_TRUE(editor().edit().hasFocus());
    ASSERT_TRUE(wait([&] { return palette.isNull(); }));

    send("Ctrl+K");
    const QPointer second = top().findChild<CommandPalette*>();
    QTest::mouseClick(tree().view().viewport(), Qt::LeftButton);
    EXPECT_TRUE(wait([&] { return second.isNull(); }));
}

TEST_F(KeyboardFocus, AnUnfinishedCompositionIsNotPartOfTheValue) {
    const auto compose = [](const char* unfinished, const char* finished) {
        QInputMethodEvent event(QString::fromUtf8(unfinished), {});
        event.setCommitString(QString::fromUtf8(finished));
        QCoreApplication::sendEvent(QApplication::focusWidget(), &event);
    };
    focus(editor().edit());
    editor().edit().goToEnd();

    compose("ni", "");
    compose("", "你");
    compose("h", "");
    compose("hao", "");
    EXPECT_EQ(editor().edit().text(), "value你");

    compose("", "好");
    send("Ctrl+S");
    EXPECT_TRUE(serverHas("/app", "value你好"));

    compose("ma", "");
    editor().edit().replaceText("other");
    compose("", "");
    EXPECT_EQ(editor().edit().text(), "other");
    EXPECT_EQ(editor().edit().textSize(), 5U);
}

TEST_F(KeyboardFocus, NoShortcutRunsDuringAComposition) {
    int runs = 0;
    QShortcut shortcut(QKeySequence(QStringLiteral("Ctrl+Alt+F7")), &top(), [&] { ++runs; });
    QLineEdit field(&top());
    field.show();
    focus(editor().edit());

    std::mt19937 random(1);
    bool isComposing = false;
    for (int step = 0; step < 100; ++step) {
        const auto choice = random() % 4;
        if (choice < 2) {
            isComposing = choice == 0;
            QInputMethodEvent event(isComposing ? QStringLiteral("t ru e") : QString(), {});
            QCoreApplication::sendEvent(QApplication::focusWidget(), &event);
        } else if (choice == 2) {
            field.hasFocus() ? editor().edit().setFocus() : field.setFocus();
            isComposing = false;
        } else {
            editor().edit().replaceText("other"); // This cancels the editor's composition.
            isComposing = isComposing && field.hasFocus();
        }

        send("Ctrl+Alt+F7");
        ASSERT_EQ(std::exchange(runs, 0), isComposing ? 0 : 1) << "step " << step;
    }
}

TEST_F(KeyboardFocus, ShiftF10OpensTheContextMenu) {
    focus(tree().view());
    send("Shift+F10");
    QWidget* const menu = QApplication::activePopupWidget();
    ASSERT_NE(menu, nullptr);
    EXPECT_TRUE(tree().isAncestorOf(menu->parentWidget()));
    menu->close();
}

TEST_F(KeyboardFocus, TheMinimumSizeOfAWindowNeverExceedsItsScreen) {
    QWidget window;
    auto* content = new QWidget(&window);
    (new QVBoxLayout(&window))->addWidget(content);
    const QSize screen = window.screen()->availableSize();
    window.show();

    for (const QSize needed : {screen / 2, screen * 2, screen / 4, screen * 3}) {
        content->setMinimumSize(needed);
        QCoreApplication::processEvents();
        EXPECT_LT(window.minimumWidth(), screen.width());
        EXPECT_LT(window.minimumHeight(), screen.height());
        EXPECT_EQ(window.minimumSize() == window.minimumSizeHint(), needed.width() < screen.width());
    }
}

TEST_F(KeyboardFocus, TheQuitQuestionTakesTheFocusAndEscapeCancelsIt) {
    focus(editor().edit());
    type("x");
    const std::string edited = editor().edit().text();

    for (const char* key : {"Esc", "Space"}) {
        top().close();
        ASSERT_TRUE(top().notices().isAncestorOf(QApplication::focusWidget()));
        send(key);
        EXPECT_TRUE(top().notices().isHidden());
        EXPECT_TRUE(editor().edit().hasFocus());
    }
    EXPECT_FALSE(console->isClosing());
    EXPECT_EQ(editor().edit().text(), edited);
}

TEST_F(KeyboardFocus, TheValueIsUsableOnAScreenOf1024By640) {
    top().resize(1024, 600);
    EXPECT_TRUE(wait([this] {
        return top().height() == 600 && editor().edit().visibleRegion().boundingRect().height() >= 200;
    }));
}

TEST_F(KeyboardFocus, TheSettingsScrollIfTheScreenIsTooLow) {
    console->settings().set(Choice::Zoom, 150);
    top().showSettings();
    const auto* dialog = top().findChild<SettingsDialog*>();
    EXPECT_LE(dialog->height(), dialog->screen()->availableSize().height());
    console->settings().reset(Choice::Zoom);
}

} // namespace
} // namespace viv::test
