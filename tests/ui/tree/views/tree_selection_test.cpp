// Tests marking, filtering and sorting the children of a large znode, and paths under a chroot.
#include "tests/ui/support/tree_window.h"

#include "tests/ui/support/reviews.h"
#include "ui/tree/views/address_bar.h"

#include <QApplication>
#include <QClipboard>
#include <QLabel>

namespace viv::test {
namespace {

class TreeSelection : public TreeWindow {
  protected:
    void openMany(int children) {
        make("/many");
        makeMany("/many", 0, children);
        ASSERT_TRUE(openBranch("/many", children));
    }
    void click(const std::string& path, Qt::KeyboardModifiers keys = Qt::NoModifier) {
        const QModelIndex row = model().indexOf(path);
        ASSERT_TRUE(row.isValid()) << path;
        tree().view().scrollTo(row);
        QTest::mouseClick(tree().view().viewport(), Qt::LeftButton, keys,
                          tree().view().visualRect(row).center());
    }
    bool isInSight(const std::string& path) {
        const QRect place = tree().view().visualRect(model().indexOf(path));
        return place.isValid() && tree().view().viewport()->rect().contains(place.center());
    }
    QString matches() { return child<QLabel>("matches", &tree())->text(); }
    using Paths = std::vector<std::string>;
};

TEST_F(TreeSelection, CtrlAndShiftSelectSeveralAndDelAsksForConfirmation) {
    openMany(9);
    click("/many/n1");
    EXPECT_EQ(tree().chosen(), Paths{"/many/n1"});
    click("/many/n4", Qt::ControlModifier);
    EXPECT_EQ(tree().chosen(), (Paths{"/many/n1", "/many/n4"}));
    click("/many/n1", Qt::ControlModifier);
    EXPECT_EQ(tree().chosen(), Paths{"/many/n4"});

    click("/many/n2");
    click("/many/n5", Qt::ShiftModifier);
    EXPECT_EQ(tree().chosen(), (Paths{"/many/n2", "/many/n3", "/many/n4", "/many/n5"}));
    QTest::keyClick(&tree().view(), Qt::Key_Up, Qt::ShiftModifier);
    EXPECT_EQ(tree().chosen(), (Paths{"/many/n2", "/many/n3", "/many/n4"}));

    QTest::keyClick(&tree().view(), Qt::Key_Delete);
    EXPECT_EQ(shown<ReviewDialog>()->review().request().roots.size(), 3U);
    ASSERT_TRUE(press(child<QPushButton>("delete", &tree())));
    EXPECT_TRUE(wait([this] { return namesBelow("/many").size() == 6; }));
    EXPECT_TRUE(exists("/many/n5"));

    click("/many/n6");
    EXPECT_EQ(tree().chosen(), Paths{"/many/n6"}) << "a click chooses one alone";
}

// Covers both small lists, which are sorted immediately, and large ones, which are sorted in the background.
class Filtering : public TreeSelection, public testing::WithParamInterface<int> {};

TEST_P(Filtering, ShowsTheFirstMatchAndTheCountAndKeepsTheOpenZnode) {
    openMany(GetParam());
    const std::string open = "/many/n" + std::to_string(GetParam() - 1);
    ASSERT_TRUE(go(open));
    tree().filter();
    child<QLineEdit>("filter", &tree())->setText(QStringLiteral("n12"));
    const int rows = GetParam() > 2000 ? 111 : 11;
    ASSERT_TRUE(wait([&] { return model().rowCount(model().indexOf("/many")) == rows; }));
    EXPECT_TRUE(wait([&] { return isInSight("/many/n12"); }));
    EXPECT_TRUE(matches().startsWith(QStringLiteral("%1 of ").arg(rows))) << matches().toStdString();
    const auto* count = child<QLabel>("matches", &tree());
    EXPECT_TRUE(wait([&] { return count->width() >= count->sizeHint().width(); })) << "all of it can be read";
    EXPECT_EQ(page().path(), open);
    QTest::keyClick(child<QLineEdit>("filter", &tree()), Qt::Key_Escape);
    ASSERT_TRUE(wait([&] { return model().rowCount(model().indexOf("/many")) == GetParam(); }));
    EXPECT_TRUE(wait([&] { return tree().currentPath() == open && isInSight(open); }));
    EXPECT_EQ(page().path(), open);
}

INSTANTIATE_TEST_SUITE_P(Levels, Filtering, testing::Values(200, 3000));

TEST_F(TreeSelection, SortsByStatFields) {
    make("/many");
    for (const char* path : {"/many/a", "/many/b", "/many/c"})
        make(path);
    make("/many/b/x");
    setByOther("/many/c", "long value");
    setByOther("/many/a", "short");
    ASSERT_TRUE(openBranch("/many", 3));

    const auto stands = [this](TreeOrder order, const Paths& names) {
        tree().setOrder(order);
        return wait([&] { return shownBelow("/many") == names; });
    };
    EXPECT_TRUE(stands(TreeOrder::Modified, {"a", "c", "b"}));
    EXPECT_TRUE(stands(TreeOrder::Size, {"c", "a", "b"}));
    EXPECT_TRUE(stands(TreeOrder::Children, {"b", "a", "c"}));

    make("/many/d");
    make("/many/d/x");
    make("/many/d/y");
    ASSERT_TRUE(wait([&] { return model().indexOf("/many/d").isValid(); }));
    tree().view().setCurrentIndex(model().indexOf("/many"));
    tree().refresh();
    EXPECT_TRUE(wait([&] { return shownBelow("/many") == Paths{"d", "b", "a", "c"}; }));
    EXPECT_TRUE(stands(TreeOrder::Name, {"a", "b", "c", "d"}));
}

TEST_F(TreeSelection, SequentialSiblingsAreInSequenceOrderUnlessTheUserSelectsAnother) {
    const Paths bySequence{"b9", "b10", "_c_f3-latch-0000000000", "_c_07-latch-0000000001"};
    make("/latch");
    for (const std::string& name : bySequence)
        make("/latch/" + name);
    ASSERT_TRUE(openBranch("/latch", 4));
    EXPECT_EQ(shownBelow("/latch"), bySequence);

    EXPECT_EQ(model().order(), TreeOrder::Sequence);
    tree().setOrder(TreeOrder::Name);
    const QVariantMap saved = tree().look();
    tree().setLook({{QStringLiteral("order"), int(TreeOrder::NameBackwards)}});
    EXPECT_EQ(model().order(), TreeOrder::NameBackwards);
    tree().setLook(saved);
    EXPECT_TRUE(wait([&] { return shownBelow("/latch").front() == bySequence.back(); }));
}

TEST_F(TreeSelection, AChrootIsVisibleAndFullPathsAreCopied) {
    make("/shop");
    make("/shop/config", "of the shop");
    zk::client::Options below = options();
    below.connect.chroot = "/shop";
    console->connectTo(below, {});
    ASSERT_TRUE(connected());
    ASSERT_TRUE(go("/config"));
    auto* chroot = child<QLabel>("chroot", console->window().findChild<AddressBar*>());
    EXPECT_TRUE(chroot->isVisible());
    EXPECT_EQ(chroot->text(), QStringLiteral("/shop"));
    tree().copyPath();
    EXPECT_EQ(QApplication::clipboard()->text(), QStringLiteral("/shop/config"));
    ASSERT_TRUE(go("/"));
    tree().go(QStringLiteral("/shop/config"));
    EXPECT_TRUE(wait([this] { return tree().currentPath() == "/config"; }));
}

} // namespace
} // namespace viv::test
