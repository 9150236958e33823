// Tests the bottom panels without a main window, because the shared test window is too small for them.

#include "tests/ui/support/patience.h"
#include "ui/window/views/dock.h"

#include <QLabel>
#include <QLayout>
#include <QTabBar>
#include <QTest>
#include <QToolButton>

#include <gtest/gtest.h>

#include <random>

namespace viv {

struct Panels {
    Panels() { area.add(panel, QStringLiteral("log"), QStringLiteral("Log")); }
    void show() {
        area.resize(900, 800);
        area.show();
    }
    Dock* dock() const { return area.findChild<Dock*>(); }
    int height() const { return dock()->height(); }

    QLabel* panel = new QLabel; // Owned by the area.
    DockArea area{new QLabel};
};

TEST(DockTest, PanelsKeepTheirHeight) {
    Panels left;
    left.show();
    left.area.resizeDocks({left.dock()}, {500}, Qt::Vertical);
    ASSERT_TRUE(QTest::qWaitFor([&] { return left.height() == 500; }, test::kPatienceMs));

    Panels found;
    found.area.resize(900, 300); // The window is smaller during construction.
    found.area.restore(left.area.save());
    found.area.layout()->activate();
    found.show();
    EXPECT_TRUE(QTest::qWaitFor([&] { return found.height() == 500; }, test::kPatienceMs)) << found.height();
}

TEST(DockTest, AReturningPanelDoesNotCoverTheOneInFront) {
    Panels panels;
    auto* chart = new QLabel;
    panels.area.add(chart, QStringLiteral("chart"), QStringLiteral("Chart"));
    panels.show();
    for (int round = 0; round < 2; ++round) {
        panels.area.bringToFront(chart);
        panels.area.suspend({panels.panel});
        panels.area.bringToFront(chart);
        QCoreApplication::processEvents();
        panels.area.suspend({});
        QCoreApplication::processEvents();
        EXPECT_FALSE(chart->visibleRegion().isEmpty());
        EXPECT_TRUE(panels.panel->visibleRegion().isEmpty());
    }
}

TEST(DockTest, CollapsedPanelsStayCollapsedAndKeepTheirHeight) {
    Panels left;
    left.show();
    left.area.resizeDocks({left.dock()}, {400}, Qt::Vertical);
    ASSERT_TRUE(QTest::qWaitFor([&] { return left.height() == 400; }, test::kPatienceMs));
    left.dock()->findChild<QToolButton*>(QStringLiteral("closePanel"))->click();
    EXPECT_FALSE(left.dock()->isVisible());

    Panels found;
    found.area.restore(left.area.save());
    found.show();
    EXPECT_FALSE(found.dock()->isVisible());
    auto* expand = found.area.findChild<QToolButton*>(QStringLiteral("expand-log"));
    ASSERT_TRUE(expand->isVisible());
    expand->click();
    EXPECT_TRUE(found.dock()->isVisible());
    EXPECT_FALSE(expand->isVisible());
    EXPECT_TRUE(QTest::qWaitFor([&] { return found.height() == 400; }, test::kPatienceMs)) << found.height();
}

TEST(DockTest, ClosingAPanelDoesNotShowTheNextOne) {
    Panels panels;
    auto* shell = new QLabel;
    panels.area.add(shell, QStringLiteral("shell"), QStringLiteral("Shell"));
    panels.show();
    panels.area.findChild<Dock*>(QStringLiteral("log"))
        ->findChild<QToolButton*>(QStringLiteral("closePanel"))
        ->click();
    EXPECT_FALSE(panels.panel->isVisible());
    EXPECT_FALSE(shell->isVisible());
}

TEST(DockTest, AClosedPanelLeavesAButtonThatReopensIt) {
    const auto buttonOf = [](const Panels& panels) {
        return panels.area.findChild<QToolButton*>(QStringLiteral("expand-log"));
    };
    Panels left;
    left.show();
    EXPECT_FALSE(buttonOf(left)->isVisible());
    left.dock()->close();
    EXPECT_TRUE(QTest::qWaitFor([&] { return buttonOf(left)->isVisible(); }, test::kPatienceMs));

    Panels found;
    found.area.restore(left.area.save());
    found.show();
    ASSERT_TRUE(buttonOf(found)->isVisible());
    buttonOf(found)->click();
    EXPECT_TRUE(found.dock()->isVisible());
    EXPECT_TRUE(QTest::qWaitFor([&] { return !buttonOf(found)->isVisible(); }, test::kPatienceMs));
}

TEST(DockTest, APanelsButtonShowsItAfterAnyRestart) {
    constexpr int kCount = 4;
    struct Area {
        explicit Area(const QByteArray& state) {
            for (int i = 0; i < kCount; ++i) {
                panels += new QLabel;
                area.add(panels.back(), QString::number(i), QString::number(i));
            }
            area.restore(state);
            area.resize(900, 800);
            area.show();
        }
        QList<QWidget*> panels;
        DockArea area{new QLabel};
    };

    for (unsigned seed = 0; seed < 20; ++seed) {
        std::mt19937 random(seed);
        auto now = std::make_unique<Area>(QByteArray());
        for (int step = 0; step < 20; ++step) {
            const int index = int(random() % kCount);
            QWidget* const panel = now->panels[index];
            const unsigned action = random() % 5;
            if (action == 0) now->area.putAway(panel);
            if (action == 1) now->area.toggleAll();
            if (action == 2) now->area.suspend(now->panels.mid(0, index == 0 ? 0 : index - 1));
            if (action == 3) now = std::make_unique<Area>(now->area.save());
            QCoreApplication::processEvents();

            auto* const button = now->area.findChild<QToolButton*>(QStringLiteral("expand-%1").arg(index));
            if (action != 4 || !button->isVisible()) continue;
            button->click();
            QCoreApplication::processEvents();
            ASSERT_FALSE(panel->visibleRegion().isEmpty()) << "seed " << seed << ", step " << step;
        }
    }
}

TEST(DockTest, TheTitleBarHasTheTabsOfItsGroup) {
    Panels panels;
    auto* shell = new QLabel;
    panels.area.add(shell, QStringLiteral("shell"), QStringLiteral("Shell"));
    auto* tabs = panels.area.findChild<Dock*>(QStringLiteral("log"))->findChild<QTabBar*>();
    panels.show();
    ASSERT_TRUE(QTest::qWaitFor([&] { return tabs->count() == 2; }, test::kPatienceMs));
    QTest::keyClick(tabs, Qt::Key_Right);
    EXPECT_TRUE(QTest::qWaitFor([&] { return !shell->visibleRegion().isEmpty(); }, test::kPatienceMs));
    panels.area.putAway(shell);
    EXPECT_TRUE(QTest::qWaitFor([&] { return tabs->count() == 1; }, test::kPatienceMs));
}

// Version 0.1.0 stored the result of QMainWindow::saveState().
TEST(DockTest, ALayoutOfAnEarlierVersionIsRestored) {
    QMainWindow earlier;
    auto* dock = new QDockWidget(&earlier);
    dock->setObjectName(QStringLiteral("log"));
    earlier.addDockWidget(Qt::RightDockWidgetArea, dock);
    earlier.show();

    Panels found;
    found.area.restore(earlier.saveState());
    found.show();
    EXPECT_EQ(found.area.dockWidgetArea(found.dock()), Qt::RightDockWidgetArea);
    EXPECT_TRUE(found.dock()->isVisible());
}

} // namespace viv
