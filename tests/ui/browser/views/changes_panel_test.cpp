// Tests the layout of the Changes panel.
#include "tests/ui/support/shop_window.h"

#include "tests/ui/support/changes.h"
#include "ui/browser/views/changes_panel.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/common/views/table.h"

#include <QHeaderView>
#include <QScrollBar>
#include <QSignalSpy>

namespace viv::test {
namespace {

class ChangesPanelLayout : public ShopWindow {
  protected:
    void SetUp() override {
        connectTo(shop);
        panel.setBrowser(&console->window().findChild<ConnectionTabs*>()->current());
        panel.show();
    }

    void addChange() {
        const int rows = table.model()->rowCount();
        console->session()->set("/app/b", "new", -1, console.get(), [this](const auto& stat) {
            journal().add(
                valueChange("/app/b", "a previous value that is too long for a narrow panel", *stat));
        });
        ASSERT_TRUE(wait([&] { return table.model()->rowCount() > rows; }));
    }
    static void runEventLoop() {
        for (int pass = 0; pass < 10; ++pass)
            QCoreApplication::processEvents();
    }
    // Returns true if the table stops changing its columns and its scroll bar at this size.
    bool becomesIdle(QSize size) {
        table.setFixedSize(size);
        runEventLoop();

        const QSignalSpy columns(table.header(), &QHeaderView::sectionResized);
        const QSignalSpy scrollBar(table.horizontalScrollBar(), &QScrollBar::rangeChanged);
        runEventLoop();
        return columns.isEmpty() && scrollBar.isEmpty();
    }

    ChangesPanel panel;
    Table& table = panel.journal();
};

TEST_F(ChangesPanelLayout, TheHistoryBecomesIdleAtEverySize) {
    for (int rows = 0; rows < 3; ++rows, addChange())
        for (int height = 20; height < 120; height += 9)
            for (int width = 200; width < 800; width += 23)
                ASSERT_TRUE(becomesIdle({width, height})) << rows << " rows, " << width << " x " << height;
}

// The columns decide which scroll bars are needed, so fitting them to those scroll bars could loop.
TEST_F(ChangesPanelLayout, AScrollBarDoesNotRefitTheColumns) {
    addChange();
    for (int width = 300; width < 800; width += 23) {
        table.setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
        ASSERT_TRUE(becomesIdle({width, 150}));
        const int before = table.columnWidth(Journal::Before), viewport = table.viewport()->width();

        table.setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOn);
        ASSERT_LT(table.viewport()->width(), viewport);
        EXPECT_EQ(table.columnWidth(Journal::Before), before) << width;
    }
}

} // namespace
} // namespace viv::test
