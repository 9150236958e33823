// The tree on a real server: large branches, live modes and a storm of events, marks and the preview of a
// delete.
#include "acts/natural_order.h"
#include "tests/ui/support/reviews.h"
#include "tests/ui/support/storm.h"
#include "tests/ui/support/tree_window.h"
#include "ui/tree/views/tree_bar.h"

#include <QLabel>

#include <algorithm>

namespace viv::test {
namespace {

using zk::jute::CreateMode;

using TreeLive = TreeWindow;

// The window stays responsive because the GUI thread receives the events in batches. tree_bench measures its
// pauses.
TEST_F(TreeLive, AStormOfEventsArrivesInBatchesAndLeavesTheModelRight) {
    constexpr int kEvents = 20'000;
    make("/storm");
    make("/storm/first");
    ASSERT_TRUE(openBranch("/storm", 1));
    ASSERT_TRUE(wait([this] { return console->session()->following() > 0; }));

    int deliveries = 0;
    QObject receiver;
    QObject::connect(console->session(), &Session::told, &receiver, [&] { ++deliveries; });
    QObject::connect(console->session(), &Session::watchFired, &receiver, [&] { ++deliveries; });
    Storm storm(*console->session(), options(), "/storm");
    ASSERT_TRUE(wait([&] { return storm.events() >= kEvents && shownBelow("/storm").size() > 1; }))
        << "The tree must be updated during the storm.";
    storm.end();
    EXPECT_GT(deliveries, 0);
    EXPECT_LT(deliveries, kEvents / 10);

    std::vector<std::string> right = namesBelow("/storm");
    std::sort(right.begin(), right.end(), zk::acts::naturallyBefore);
    EXPECT_TRUE(wait([&] { return shownBelow("/storm") == right; }));
    EXPECT_EQ(tree().currentPath(), "/storm");
}

TEST_F(TreeLive, ALargeBranchIsFilteredSortedAndFollowed) {
    make("/large");
    makeMany("/large", 0, 6000); // more than is arranged in place
    ASSERT_TRUE(openBranch("/large", 6000));
    EXPECT_EQ(shownBelow("/large")[10], "n10");
    tree().filter();
    auto* line = child<QLineEdit>("filter", &tree());
    line->setText(QStringLiteral("N59"));
    EXPECT_TRUE(wait([this] { return shownBelow("/large").empty(); }))
        << "capitals count where there are some";
    line->setText(QStringLiteral("n59"));
    EXPECT_TRUE(wait([this] { return shownBelow("/large").size() == 111; }));
    makeMany("/large", 59000, 59010);
    makeMany("/large", 70000, 70010);
    EXPECT_TRUE(wait([this] { return shownBelow("/large").size() == 121; })) << "what comes is filtered, too";
    ASSERT_TRUE(go("/large/n42")); // hidden; asked for by its path it is shown
    EXPECT_EQ(shownBelow("/large").size(), 6020U);
    tree().setOrder(TreeOrder::NameBackwards);
    EXPECT_TRUE(wait([this] { return shownBelow("/large").front() == "n70009"; }));
    EXPECT_EQ(tree().currentPath(), "/large/n42") << "what is current stays so";
}

TEST_F(TreeLive, AVeryLargeBranchIsAnnouncedBeforeItIsFetched) {
    make("/huge");
    makeMany("/huge", 0, 10001);
    model().setAnnounceAbove(10000);
    ASSERT_TRUE(go("/huge"));
    ASSERT_TRUE(wait([this] { return model().hasChildren(model().indexOf("/huge")); }));
    tree().view().expand(model().indexOf("/huge"));
    auto* bar = tree().findChild<TreeBar*>();
    ASSERT_TRUE(wait([&] {
        return bar->isVisible() && bar->accessibleDescription().contains(QLocale().toString(10001));
    }));
    EXPECT_TRUE(shownBelow("/huge").empty());
    ASSERT_TRUE(press(child<QPushButton>("no", bar)));
    EXPECT_FALSE(tree().view().isExpanded(model().indexOf("/huge")));
    tree().view().expand(model().indexOf("/huge"));
    ASSERT_TRUE(press(child<QPushButton>("yes", bar)));
    EXPECT_TRUE(wait([this] { return shownBelow("/huge").size() == 10001; }));
    model().setAnnounceAbove(10001);
    make("/edge");
    makeMany("/edge", 0, 10001);
    EXPECT_TRUE(openBranch("/edge", 10001)) << "as many as the limit are fetched unasked";
}

TEST_F(TreeLive, OnlyWhatIsInSightIsWatched) {
    make("/app");
    makeMany("/app", 0, 1000);
    ASSERT_TRUE(openBranch("/app", 1000));
    ASSERT_TRUE(wait([this] { return console->session()->following() > 10; }));
    EXPECT_LE(console->session()->following(), TreeModel::kInSight + 4);
    auto* status = child<QWidget>("statusline");
    ASSERT_TRUE(
        wait([this] { return console->session()->status().watches >= console->session()->following(); }));
    EXPECT_TRUE(wait([&] { return status->toolTip().contains(u"Watches: "); }));

    tree().setLive(TreeModel::Live::Off);
    EXPECT_EQ(console->session()->following(), 0U);
    EXPECT_TRUE(wait([this] { return console->session()->status().watches <= 4; }))
        << "of the znodes that were opened, and beside those: " << console->session()->status().watches;
    make("/app/new");
    tree().refresh();
    EXPECT_TRUE(wait([this] { return shownBelow("/app").size() == 1001; }));

    tree().setLive(TreeModel::Live::Pinned);
    EXPECT_EQ(console->session()->following(), 0U);
    tree().togglePin();
    EXPECT_EQ(console->session()->following(), 1U);
    make("/app/newer");
    EXPECT_TRUE(wait([this] { return shownBelow("/app").size() == 1002; }));
    tree().togglePin();
    EXPECT_EQ(console->session()->following(), 0U);
}

TEST_F(TreeLive, DetailsFollowWhatIsInSight) {
    make("/app", "12345");
    ASSERT_TRUE(go("/app"));
    tree().toggleColumn(TreeModel::Size);
    tree().toggleColumn(TreeModel::Version);
    const auto cell = [this](int column) {
        return model().indexOf("/app").siblingAtColumn(column).data().toString();
    };
    EXPECT_TRUE(wait([&] {
        return cell(TreeModel::Size) == QStringLiteral("5 B") &&
               cell(TreeModel::Version) == QStringLiteral("0");
    }));
    EXPECT_TRUE(
        ask<zk::jute::Stat>([](auto& client, auto done) { client.setData("/app", "123", -1, done); }));
    EXPECT_TRUE(wait([&] {
        return cell(TreeModel::Size) == QStringLiteral("3 B") &&
               cell(TreeModel::Version) == QStringLiteral("1");
    }));
}

TEST_F(TreeLive, MarkedZnodesGoThroughThePreview) {
    make("/a");
    make("/a/x", "12345");
    make("/a/y");
    make("/a/y/leaf", "", CreateMode::Ephemeral);
    make("/a/z");
    ASSERT_TRUE(openBranch("/a", 3));
    ASSERT_TRUE(go("/a/x"));
    console->window().activateWindow();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&console->window()));
    tree().view().setFocus();
    QTest::keyClick(&tree().view(), Qt::Key_Space);
    EXPECT_EQ(tree().currentPath(), "/a/y") << "a mark moves on to the next";
    QTest::keyClick(&tree().view(), Qt::Key_Space);
    EXPECT_EQ(model().marked(), 2U);
    EXPECT_EQ(child<QLabel>("marks", &tree())->text(), QStringLiteral("2 marked"));

    tree().removeMarked();
    auto* dialog = tree().findChild<ReviewDialog*>();
    ASSERT_NE(dialog, nullptr);
    auto* detail = child<QLabel>("foldedNotes", dialog);
    ASSERT_TRUE(reviewShows("1 ephemeral znode"));
    EXPECT_TRUE(detail->text().contains(QStringLiteral("5 B")));
    EXPECT_EQ(dialog->review().script(), QStringLiteral("deleteall /a/x\ndeleteall /a/y\n"));
    EXPECT_EQ(child<QTreeView>("first", dialog)->model()->rowCount(), 3);
    EXPECT_TRUE(exists("/a/x")) << "nothing goes before the button is pressed";
    ASSERT_TRUE(press(child<QPushButton>("delete", dialog)));
    EXPECT_TRUE(wait([this] { return shownBelow("/a") == std::vector<std::string>{"z"}; }));
    EXPECT_EQ(namesBelow("/a"), std::vector<std::string>{"z"});
    EXPECT_EQ(model().marked(), 0U);
}

TEST_F(TreeLive, WhatCannotBeDeletedIsReported) {
    make("/a");
    make("/a/x");
    make("/a/y");
    ASSERT_TRUE(openBranch("/a", 2));
    tree().remove();
    auto* dialog = tree().findChild<ReviewDialog*>();
    auto* button = child<QPushButton>("delete", dialog);
    ASSERT_TRUE(wait([&] { return button->isEnabled(); }));
    EXPECT_TRUE(
        ask<zk::jute::Stat>([](auto& client, auto done) { client.setData("/a/x", "new", -1, done); }));
    button->click();
    ASSERT_TRUE(reviewShows("Deleted 1 of 3 znodes. Another client has changed 1 znode."));
    EXPECT_EQ(namesBelow("/a"), std::vector<std::string>{"x"});
    EXPECT_EQ(reviewRows(), "Skipped /a, Skipped /a/x");
    dialog->reject();
}

} // namespace
} // namespace viv::test
