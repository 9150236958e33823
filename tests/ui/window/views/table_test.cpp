// Tests the widths of a table's columns, and the text that it copies.
#include "ui/common/views/table.h"

#include "tests/ui/support/patience.h"

#include <QHeaderView>
#include <QStandardItemModel>
#include <QTest>

#include <gtest/gtest.h>

namespace viv::test {
namespace {

TEST(TableTest, TheShortenedColumnGetsTheSpareWidthAndReturnsIt) {
    QStandardItemModel model;
    model.appendRow({new QStandardItem(QString(40, u'x')), new QStandardItem(QStringLiteral("3"))});
    Table table(QStringLiteral("Services"), {});
    table.setModel(&model);
    table.setColumnWidth(0, 100);
    table.resize(900, 200);
    table.show();

    const int needed = table.sizeHintForIndex(model.index(0, 0)).width();
    EXPECT_TRUE(QTest::qWaitFor([&] { return table.columnWidth(0) >= needed; }, kPatienceMs));
    table.resize(250, 200);
    EXPECT_TRUE(
        QTest::qWaitFor([&] { return table.header()->length() <= table.viewport()->width(); }, kPatienceMs));
    model.item(0, 1)->setText(QString(40, u'y'));
    EXPECT_TRUE(QTest::qWaitFor([&] { return table.columnWidth(0) == 100; }, kPatienceMs));
}

TEST(TableTest, ACopiedCellWithALineBreakIsQuoted) {
    QStandardItemModel model;
    model.appendRow(
        {new QStandardItem(QStringLiteral("a \"b\"")), new QStandardItem(QStringLiteral("x=\"1\"\ny=2"))});
    Table table(QStringLiteral("Children"), {});
    table.setModel(&model);
    table.setCurrentIndex(model.index(0, 0));
    EXPECT_EQ(table.selectedText().toStdString(), "a \"b\"\t\"x=\"\"1\"\"\ny=2\"");
}

} // namespace
} // namespace viv::test
