// The panels beneath the window, by themselves: their heights need more room than the window of the other
// tests has.

#include "tests/ui/support/patience.h"
#include "ui/window/views/dock.h"

#include <QLabel>
#include <QLayout>
#include <QTest>

#include <gtest/gtest.h>

namespace viv {

struct Panels {
    Panels() { area.add(panel, QStringLiteral("log"), QStringLiteral("Log")); }
    void show() {
        area.resize(900, 800);
        area.show();
    }
    int height() const { return panel->parentWidget()->height(); }

    QLabel* panel = new QLabel; // the area's
    DockArea area{new QLabel};
};

TEST(DockTest, PanelsAreAsHighAsTheyWereLeft) {
    Panels left;
    left.show();
    left.area.resizeDocks({qobject_cast<QDockWidget*>(left.panel->parentWidget())}, {500}, Qt::Vertical);
    ASSERT_TRUE(QTest::qWaitFor([&] { return left.height() == 500; }, test::kPatienceMs));

    Panels found;
    found.area.resize(900, 300); // the window is smaller while it is being made
    found.area.restore(left.area.save());
    found.area.layout()->activate();
    found.show();
    EXPECT_TRUE(QTest::qWaitFor([&] { return found.height() == 500; }, test::kPatienceMs)) << found.height();
}

} // namespace viv
