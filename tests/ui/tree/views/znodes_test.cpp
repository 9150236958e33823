// Znodes in the window on fakes: the tree, the open znode, and what is created, edited and deleted there.
#include "tests/ui/support/conflicts.h"
#include "tests/ui/support/fake_window.h"

#include "tests/ui/support/reviews.h"
#include "ui/common/views/notice_bar.h"

#include <QAbstractItemModelTester>
#include <QApplication>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QToolTip>
#include <QTreeView>
#include <algorithm>

namespace viv::test {
namespace {

using zk::jute::CreateMode;

using Znodes = FakeWindow;

TEST_F(Znodes, TheTreeFollowsWhatOthersDo) {
    startLab();
    const QAbstractItemModelTester tester(&model(), QAbstractItemModelTester::FailureReportingMode::Fatal);
    make("/app");
    make("/app/b");
    ASSERT_TRUE(wait([this] { return model().indexOf("/app").isValid(); }));
    tree().view().expand(model().indexOf("/app"));
    ASSERT_TRUE(wait([this] { return model().indexOf("/app/b").isValid(); }));
    make("/app/a");
    make("/app/lock-", "", CreateMode::EphemeralSequential);
    ASSERT_TRUE(wait([this] { return model().indexOf("/app/lock-0000000000").isValid(); }));
    EXPECT_EQ(model().indexOf("/app/a").row(), 0);
    EXPECT_TRUE(wait(
        [this] { return model().indexOf("/app/lock-0000000000").data(TreeModel::EphemeralRole).toBool(); }));
    EXPECT_TRUE(model().indexOf("/app/lock-0000000000").data(TreeModel::SequentialRole).toBool());
    dialer.inZooKeeper(
        [](FakeZooKeeper& keeper) { EXPECT_EQ(keeper.remove("/app/b", -1), zk::jute::ErrorCode::Ok); });
    EXPECT_TRUE(wait([this] { return !model().indexOf("/app/b").isValid(); }));
}

TEST_F(Znodes, OpeningALargeBranchBringsItsCountUpToDate) {
    constexpr int kTooManyToWatch = 150;
    startLab();
    make("/app");
    ASSERT_TRUE(wait([this] { return model().indexOf("/app").isValid(); }));
    for (int i = 0; i < kTooManyToWatch; ++i)
        make("/app/n" + std::to_string(i));
    model().refresh(root());
    const auto count = [this] { return model().indexOf("/app").data(TreeModel::ChildrenRole).toInt(); };
    ASSERT_TRUE(wait([&] { return count() == kTooManyToWatch; }));
    make("/app/another"); // no watch tells of this one
    ASSERT_TRUE(go("/app"));
    EXPECT_TRUE(wait([&] { return count() == kTooManyToWatch + 1; }));
}

TEST_F(Znodes, CreatesAZnodeAndEditsIt) {
    startLab();
    ASSERT_TRUE(go("/"));
    tree().create();
    child<QLineEdit>(&tree(), "name")->setText(QStringLiteral("config"));
    press("create");
    ASSERT_TRUE(wait([this] { return page().path() == "/config"; }));
    EXPECT_TRUE(exists("/config"));
    ASSERT_TRUE(wait([this] { return !page().editor().edit().isReadOnly(); }));
    page().editor().edit().setPlainText(QStringLiteral("host = 10.0.0.7"));
    page().save();
    ASSERT_TRUE(wait([this] { return !page().editor().modified(); }));
    EXPECT_EQ(bytesOf("/config"), "host = 10.0.0.7");
    dialer.inZooKeeper(
        [](FakeZooKeeper& keeper) { EXPECT_EQ(keeper.lastSetVersion, 0) << "the version that was read"; });
    EXPECT_EQ(page().version(), 1);
}

class Conflict : public FakeWindow {
  protected:
    void SetUp() override {
        startLab();
        make("/app", "first");
        ASSERT_TRUE(wait([this] { return model().indexOf("/app").isValid(); }));
        ASSERT_TRUE(go("/app"));
        ASSERT_TRUE(wait([this] { return page().editor().text() == QStringLiteral("first"); }));
        page().editor().edit().setPlainText(QStringLiteral("mine"));
        dialer.inZooKeeper([](FakeZooKeeper& keeper) { keeper.set("/app", "theirs", -1, nullptr); });
        page().save();
        ASSERT_TRUE(wait([this] { return child<QDialog>(&page(), "conflict") != nullptr; }));
        EXPECT_EQ(conflictVersion(page(), "mine"), "mine");
        EXPECT_EQ(conflictVersion(page(), "theirs"), "theirs");
        EXPECT_EQ(bytesOf("/app"), "theirs") << "nothing is written unasked";
    }
};

TEST_F(Conflict, OverwritesTheShownVersionOnly) {
    press("overwrite");
    ASSERT_TRUE(wait([this] { return bytesOf("/app") == "mine"; }));
    dialer.inZooKeeper([](FakeZooKeeper& keeper) { EXPECT_EQ(keeper.lastSetVersion, 1); });
    EXPECT_TRUE(wait([this] { return !page().editor().modified() && page().version() == 2; }));
}

TEST_F(Conflict, AThirdChangeMeanwhileIsShownAgain) {
    dialer.inZooKeeper([](FakeZooKeeper& keeper) { keeper.set("/app", "third", -1, nullptr); });
    press("overwrite");
    ASSERT_TRUE(wait([this] {
        return std::ranges::any_of(page().findChildren<ConflictDialog*>(), [](auto* dialog) {
            return conflictVersion(*dialog, "theirs") == "third";
        });
    }));
    EXPECT_EQ(bytesOf("/app"), "third");
}

TEST_F(Conflict, DiscardTakesTheirs) {
    press("discard");
    EXPECT_TRUE(wait([this] {
        return page().editor().text() == QStringLiteral("theirs") && !page().editor().modified();
    }));
    EXPECT_EQ(bytesOf("/app"), "theirs");
}

TEST_F(Conflict, WhoKeepsEditingIsAskedAgain) {
    press("keep");
    EXPECT_EQ(page().editor().text(), QStringLiteral("mine"));
    page().editor().edit().setPlainText(QStringLiteral("mine, longer"));
    page().save();
    ASSERT_TRUE(wait([this] {
        return std::ranges::any_of(page().findChildren<ConflictDialog*>(), [](auto* dialog) {
            return conflictVersion(*dialog, "mine") == "mine, longer";
        });
    }));
    EXPECT_EQ(bytesOf("/app"), "theirs") << "they have agreed to nothing";
}

TEST_F(Znodes, DeletesASubtreeAfterShowingItsSize) {
    startLab();
    make("/app");
    for (int i = 0; i < 150; ++i) {
        make("/app/n" + std::to_string(i));
        make("/app/n" + std::to_string(i) + "/leaf");
    }
    ASSERT_TRUE(wait([this] { return model().indexOf("/app").isValid(); }));
    ASSERT_TRUE(go("/app"));
    tree().remove();
    auto* button = child<QPushButton>(&tree(), "delete");
    ASSERT_NE(button, nullptr);
    ASSERT_TRUE(wait([&] { return button->isEnabled(); }));
    EXPECT_TRUE(button->text().contains(QStringLiteral("301"))) << button->text().toStdString();
    EXPECT_TRUE(exists("/app")) << "nothing goes before the button is pressed";
    button->click();
    EXPECT_TRUE(wait([this] { return !exists("/app"); }));
    EXPECT_TRUE(wait([this] { return !model().indexOf("/app").isValid(); }));
}

TEST_F(Znodes, NamesAreTextWhateverTheyLookLike) {
    startLab();
    const std::string path = "/orders<span style='font-size:1px'>";
    make(path);
    ASSERT_TRUE(wait([&] { return model().indexOf(path).isValid(); }));
    ASSERT_TRUE(go(path));
    tree().remove();
    auto* dialog = tree().findChild<ReviewDialog*>();
    ASSERT_NE(dialog, nullptr);
    ASSERT_TRUE(wait([&] { return dialog->isVisible(); }));
    console->window().say(fromUtf8(path));
    int named = 0;
    for (const QWidget* top : QApplication::topLevelWidgets())
        for (const QLabel* label : top->findChildren<QLabel*>())
            if (label->isVisible() && label->text().contains(QLatin1String("<span"))) {
                ++named;
                EXPECT_EQ(label->textFormat(), Qt::PlainText) << label->text().toStdString();
            }
    EXPECT_GE(named, 2) << "the notice and the dialog name it";
    QToolTip::showText({}, fromUtf8(path), &console->window());
    ASSERT_TRUE(QToolTip::isVisible());
    for (const QWidget* top : QApplication::topLevelWidgets())
        if (const auto* tip = qobject_cast<const QLabel*>(top)) {
            EXPECT_EQ(tip->textFormat(), Qt::PlainText);
        }
    QToolTip::hideText();
    dialog->reject();
}

TEST_F(Znodes, AReadOnlyConnectionOffersNoChangeWithoutUnlocking) {
    make("/app", "x");
    auto options = zk::client::Options();
    options.readOnly = true;
    options.connect.servers = {{"127.0.0.1", 2181}};
    console->connectTo(options, {});
    ASSERT_TRUE(wait([this] { return model().indexOf("/app").isValid(); }));
    ASSERT_TRUE(go("/app"));
    ASSERT_TRUE(wait([this] { return page().editor().text() == QStringLiteral("x"); }));
    tree().create();
    EXPECT_EQ(tree().findChild<QDialog*>(), nullptr);
    tree().remove();
    EXPECT_FALSE(reviewPart<QPushButton>("delete").isVisible());
    EXPECT_TRUE(reviewPart<QPushButton>("unlock").isVisible());
}

TEST_F(Znodes, InProductionADeleteNeedsATypedNumber) {
    make("/app");
    make("/app/child");
    zk::client::Options options;
    options.connect.servers = {{"10.0.0.1", 2181}};
    console->connectTo(options, production());
    ASSERT_TRUE(wait([this] { return model().indexOf("/app").isValid(); }));
    ASSERT_TRUE(go("/app"));
    tree().remove();
    auto* dialog = tree().findChild<ReviewDialog*>();
    ASSERT_NE(dialog, nullptr);
    auto* name = child<QLineEdit>(dialog, "name");
    auto* button = child<QPushButton>(dialog, "delete");
    ASSERT_TRUE(wait([&] { return button->text().contains(QLatin1Char('2')); }));
    EXPECT_FALSE(button->isEnabled());
    name->setText(QStringLiteral("1"));
    EXPECT_FALSE(button->isEnabled());
    name->setText(QStringLiteral("2"));
    EXPECT_TRUE(wait([&] { return button->isEnabled(); })); // once all of it has been counted
    button->click();
    EXPECT_TRUE(wait([this] { return !exists("/app"); }));
}

TEST_F(Znodes, TheAddressBarGoesThereOrSaysWhyNot) {
    startLab();
    make("/a");
    make("/a/b");
    make("/a/b/c", "deep");
    EXPECT_TRUE(go("/a/b/c"));
    EXPECT_TRUE(wait([this] { return page().editor().text() == QStringLiteral("deep"); }));
    tree().go(QStringLiteral("/a/x"));
    EXPECT_TRUE(
        wait([this] { return console->window().notices().sentence().contains(QStringLiteral("/a/x")); }));
    tree().go(QStringLiteral("a//b"));
    EXPECT_TRUE(console->window().notices().sentence().contains(QStringLiteral("not a valid path")));
}

TEST_F(Znodes, UnsavedTextIsKeptWhenAnotherZnodeIsOpened) {
    startLab();
    make("/a", "one");
    make("/b", "two");
    ASSERT_TRUE(go("/a"));
    ASSERT_TRUE(wait([this] { return page().editor().text() == QStringLiteral("one"); }));
    page().editor().edit().setPlainText(QStringLiteral("draft"));
    ASSERT_TRUE(go("/b"));
    ASSERT_TRUE(wait([this] { return page().editor().text() == QStringLiteral("two"); }));
    EXPECT_EQ(page().unsaved(), 1);
    ASSERT_TRUE(go("/a"));
    EXPECT_TRUE(wait(
        [this] { return page().editor().text() == QStringLiteral("draft") && page().editor().modified(); }));
    page().save();
    EXPECT_TRUE(wait([this] { return bytesOf("/a") == "draft"; }));
    EXPECT_TRUE(wait([this] { return page().unsaved() == 0; }));
}

} // namespace
} // namespace viv::test
