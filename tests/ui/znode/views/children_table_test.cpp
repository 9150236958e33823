// Listing, sorting, filtering, selecting and deleting in the Children table, on a real server.
#include "tests/ui/support/tree_window.h"

#include "base/rng.h"
#include "tests/ui/support/reviews.h"
#include "ui/znode/views/children_page.h"

#include <QHeaderView>
#include <QLabel>

namespace viv::test {
namespace {

class ChildrenList : public TreeWindow {
  protected:
    void openWith(int count) {
        make("/c");
        makeMany("/c", 0, count);
        ASSERT_TRUE(go("/c"));
        ASSERT_TRUE(wait([&] { return rows().rowCount() + rows().unlistedCount() == count; }));
        console->window().activateWindow();
        table().setFocus();
        ASSERT_TRUE(wait([this] { return table().hasFocus(); }));
    }
    ChildrenModel& rows() { return page().childrenPage().model(); }
    ChildrenTable& table() { return *page().childrenPage().findChild<ChildrenTable*>(); }
    QString status() { return child<QLabel>("childrenStatus")->text(); }
    void removeByOther(const std::string& path) {
        EXPECT_TRUE(ask<void>([&](auto& client, auto done) { client.remove(path, -1, done); }));
    }
    static void hit(Qt::Key key, Qt::KeyboardModifiers modifiers = {}) {
        QTest::keyClick(QApplication::focusWidget(), key, modifiers);
    }
};

TEST_F(ChildrenList, FiltersDeletesAndRestoresTheSelectedRows) {
    openWith(30);
    hit(Qt::Key_J, Qt::ControlModifier);
    QTest::keyClicks(QApplication::focusWidget(), QStringLiteral("n2"));
    EXPECT_EQ(status(), u"11 of 30 children");

    hit(Qt::Key_Return);
    hit(Qt::Key_A, Qt::ControlModifier);
    console->session()->setReadOnly(true);
    hit(Qt::Key_Delete);
    EXPECT_TRUE(reviewPart<QPushButton>("unlock").isVisible());
    EXPECT_FALSE(reviewPart<QPushButton>("delete").isEnabled());

    console->session()->setReadOnly(false);
    make("/c/n2-later");
    EXPECT_EQ(settledReview().review().count(), 11U);
    ASSERT_TRUE(press(child<QPushButton>("delete", shown<ReviewDialog>())));
    ASSERT_TRUE(wait([this] {
        return status() == u"1 of 20 children" && Journal::of(*console->session()).rowCount() == 1;
    }));
    EXPECT_EQ(rows().pathAt(0), "/c/n2-later");

    console->window().undoChange();
    ASSERT_TRUE(press(child<QPushButton>("undo", shown<ReviewDialog>())));
    EXPECT_TRUE(wait([this] { return status() == u"12 of 31 children"; }));

    ASSERT_TRUE(go("/"));
    EXPECT_EQ(child<QLineEdit>("childrenFilter")->text(), QString());
}

TEST_F(ChildrenList, TheArrowAppearsOnlyAboveSortedRows) {
    openWith(300);
    setByOther("/c/n150", "z");
    table().sortByColumn(ChildrenModel::Value, Qt::DescendingOrder);
    EXPECT_EQ(status(), u"Sorting: 0 of 300 read");
    EXPECT_FALSE(table().header()->isSortIndicatorShown());
    child<QPushButton>("stopSorting")->click();
    EXPECT_EQ(status(), u"300 children");
    EXPECT_EQ(table().header()->sortIndicatorSection(), ChildrenModel::Name);
    const QObject scope;
    table().sortByColumn(ChildrenModel::Value, Qt::DescendingOrder);
    QObject::connect(&rows(), &ChildrenModel::statusChanged, &scope, [this] {
        EXPECT_TRUE(!table().header()->isSortIndicatorShown() || rows().pathAt(0) == "/c/n150");
    });
    console->session()->retry();
    EXPECT_TRUE(wait([this] { return table().header()->isSortIndicatorShown(); }));
}

TEST_F(ChildrenList, AVeryLongListIsReadOnRequestAndInTheOrderOfNames) {
    ZK_REQUIRE_OWN_LAB(); // Emptying another server afterwards would take too long.
    table().sortByColumn(ChildrenModel::Size, Qt::DescendingOrder);
    openWith(ChildrenModel::kListedChildren + 1);
    EXPECT_EQ(rows().rowCount(), 0);
    press("listChildren");
    ASSERT_TRUE(wait([this] { return rows().rowOf("/c/n100000") == 100'000; }));
    EXPECT_EQ(table().header()->sortIndicatorSection(), ChildrenModel::Name);
    table().selectAll();
    rows().setFilter("n99999");
    EXPECT_EQ(table().selectedPaths(), std::vector<std::string>{"/c/n99999"});
}

TEST_F(ChildrenList, ARowHasItsValueAndItsDraftMark) {
    openWith(100);
    EXPECT_TRUE(ask<zk::jute::Stat>(
        [](auto& client, auto done) { client.setData("/c/n1", std::nullopt, -1, done); }));
    rows().poll();
    ASSERT_TRUE(wait([this] {
        return rows().dataAt(0) && rows().index(1, ChildrenModel::Value).data().toString() == u"(null)";
    }));
    EXPECT_EQ(rows().dataAt(0)->bytes, "");
    EXPECT_EQ(rows().dataAt(1)->stat.version, 1);
    EXPECT_FALSE(rows().dataAt(99));
    EXPECT_EQ(rows().rowOf("/other/n1"), -1);
    rows().setDrafts({"/c/n1", "/other/n0"});
    EXPECT_EQ(rows().index(0, 0).data().toString(), u"n0");
    EXPECT_EQ(rows().index(1, 0).data().toString(), u"● n1");
    EXPECT_EQ(rows().index(1, 0).data(Qt::AccessibleTextRole).toString(), u"n1 has an unsaved edit.");
}

TEST_F(ChildrenList, TheSelectionAndPersistentIndexesFollowTheirChildren) {
    openWith(300);
    zk::Rng rng(1);
    for (int step = 0; step < 30; ++step) {
        SCOPED_TRACE(step);
        const auto anyRow = [&] { return int(rng.below(std::uint64_t(rows().rowCount()))); };
        table().selectAll();
        for (auto count = rng.below(2) * 5; count > 0; --count)
            table().selectionModel()->select(rows().index(anyRow(), 0),
                                             QItemSelectionModel::Deselect | QItemSelectionModel::Rows);

        std::vector<std::string> expected = table().selectedPaths();
        const QPersistentModelIndex cell = rows().index(anyRow(), ChildrenModel::Value);
        const std::string followed = rows().pathAt(cell.row()), added = "/c/n1-" + std::to_string(step);
        const std::string removed = rng.chance(0.3) ? followed : rows().pathAt(anyRow());

        removeByOther(removed);
        make(added, std::to_string(rng.below(1000)));
        const int column = int(rng.below(ChildrenModel::ColumnCount));
        if (rng.chance(0.5)) table().sortByColumn(column, Qt::SortOrder(rng.below(2)));
        const std::string filter = rng.chance(0.3) ? "n1" : "";
        rows().setFilter(filter);
        rows().poll();
        ASSERT_TRUE(wait([&] { return rows().rowOf(added) >= 0 && !rows().isSorting(); }));

        const auto isGone = [&](const std::string& path) {
            return path == removed || !path.starts_with("/c/" + filter);
        };
        std::erase_if(expected, isGone);
        const std::vector<std::string> selected = table().selectedPaths();
        EXPECT_EQ(std::set(selected.begin(), selected.end()), std::set(expected.begin(), expected.end()));
        EXPECT_EQ(cell.isValid() ? rows().pathAt(cell.row()) : "", isGone(followed) ? "" : followed);
    }
}

} // namespace
} // namespace viv::test
