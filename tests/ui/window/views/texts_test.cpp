// Text that does not fit is elided, and shown in full in a tooltip.
#include "tests/ui/support/patience.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/table.h"

#include <gtest/gtest.h>

#include <QApplication>
#include <QHeaderView>
#include <QHelpEvent>
#include <QStandardItemModel>
#include <QTest>
#include <QToolTip>

namespace viv::test {
namespace {

const QString kLong = QStringLiteral("/providers/com.example.shop.OrderService/configurators/of-this-one");

// Returns the tooltip that appears at this position.
QString toolTipAt(QWidget& widget, const QPoint& place) {
    QToolTip::hideText();
    EXPECT_TRUE(QTest::qWaitFor([] { return !QToolTip::isVisible(); }, kPatienceMs));
    QHelpEvent rests(QEvent::ToolTip, place, widget.mapToGlobal(place));
    QApplication::sendEvent(&widget, &rests);
    return QToolTip::isVisible() ? QToolTip::text() : QString();
}

TEST(Texts, AnElidedLabelHasAFullTooltip) {
    ElidedLabel label(kLong);
    EXPECT_LT(label.minimumSizeHint().width(), 60) << "it widens no window";
    label.resize(120, label.sizeHint().height());
    label.show();
    EXPECT_EQ(toolTipAt(label, {5, 5}), kLong);
    label.resize(label.sizeHint());
    EXPECT_EQ(toolTipAt(label, {5, 5}), QString());
}

TEST(Texts, AnElidedCellHasAFullTooltip) {
    QStandardItemModel rows;
    rows.appendRow({new QStandardItem(kLong), new QStandardItem(QStringLiteral("short"))});
    Table table(QStringLiteral("Rows"), {0});
    table.setModel(&rows);
    table.resize(400, 200);
    table.header()->setSectionResizeMode(0, QHeaderView::Fixed);
    table.header()->resizeSection(0, 150);
    table.show();
    const auto told = [&](int column) {
        return toolTipAt(*table.viewport(), table.visualRect(rows.index(0, column)).center());
    };
    EXPECT_EQ(told(0), kLong);
    EXPECT_EQ(told(1), QString());
}

} // namespace
} // namespace viv::test
