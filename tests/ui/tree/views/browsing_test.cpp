// Tests the keys, the input and the layout of everyday work in the Browse workspace.
#include "tests/ui/support/keyboard_window.h"
#include "tests/ui/support/reviews.h"

#include "ui/common/views/command.h"
#include "ui/connections/views/connect_dialog.h"
#include "ui/tree/views/subtree_expansion.h"
#include "ui/tree/views/znode_mime_data.h"
#include "ui/znode/views/children_page.h"

#include <QClipboard>
#include <QComboBox>
#include <QListView>
#include <QScrollBar>
#include <QTabWidget>

namespace viv::test {
namespace {

class Browsing : public KeyboardWindow {
  protected:
    void makeQueue(int length) {
        make("/q");
        for (int job = 0; job < length; ++job)
            make("/q/job-" + std::to_string(job));
    }
    QTreeView& openChildren(int rows) {
        EXPECT_TRUE(go("/q"));
        page().tabs().setCurrentWidget(&page().childrenPage());
        EXPECT_TRUE(wait([&] { return page().childrenPage().model().rowCount() == rows; }));
        return *page().childrenPage().findChild<QTreeView*>();
    }
    // Deletes the first ten jobs of a queue whose job 40 is current.
    void expectCurrentRowStaysInPlace(QTreeView& view) {
        view.scrollTo(view.currentIndex(), QAbstractItemView::PositionAtCenter);
        view.grab();
        const int top = view.visualRect(view.currentIndex()).top();

        for (int job = 0; job < 10; ++job)
            deleteByOther("/q/job-" + std::to_string(job));
        EXPECT_TRUE(wait([&] {
            return view.currentIndex().row() == 30 && view.visualRect(view.currentIndex()).top() == top;
        }));
    }
    void create(const char* name, const char* value, const std::string& expectedPath) {
        focus(tree().view());
        send("Ctrl+N");
        focus(*child<QLineEdit>("name", shown<QDialog>()));
        type(name);
        send("Tab");
        type(value);
        answer("create");
        ASSERT_TRUE(wait([&] { return tree().currentPath() == expectedPath; })) << tree().currentPath();
        EXPECT_EQ(bytesOf(expectedPath), value);
    }
};

TEST_F(Browsing, TheSelectedRowOfTheTreeStaysInPlace) {
    makeQueue(80);
    ASSERT_TRUE(go("/q/job-40"));
    expectCurrentRowStaysInPlace(tree().view());
    EXPECT_TRUE(wait([this] { return child<QLabel>("treeParent")->text() == u"/q"; }));
    EXPECT_EQ(child<QLabel>("treeTitle")->text(), u"ZNODES");
}

TEST_F(Browsing, TheParentSticksToTheTopUnlessItWouldCoverTheCurrentRow) {
    makeQueue(80);
    ASSERT_TRUE(go("/q/job-60"));
    auto* const parent = child<QLabel>("treeParent");
    ASSERT_TRUE(wait([&] { return parent->isVisible(); }));
    EXPECT_EQ(parent->pos(), tree().view().viewport()->pos());

    tree().view().scrollTo(tree().view().currentIndex(), QAbstractItemView::PositionAtTop);
    tree().view().setCurrentIndex(tree().view().indexAt({1, 1}));
    EXPECT_TRUE(wait([&] { return !parent->isVisible(); }));

    ASSERT_TRUE(go("/q/job-70"));
    ASSERT_TRUE(wait([&] { return parent->isVisible(); }));
    QTest::mouseClick(parent, Qt::LeftButton);
    EXPECT_TRUE(wait([&] { return page().path() == "/q" && !parent->isVisible(); }));
}

TEST_F(Browsing, TheFocusFrameSurroundsOnlyTheCurrentRow) {
    makeQueue(3);
    ASSERT_TRUE(go("/q/job-0"));
    QTreeView& view = tree().view();
    view.clearFocus();
    view.setFocus(Qt::TabFocusReason);
    for (int step = 0; step < 2; ++step) {
        EXPECT_TRUE(wait([&] {
            const auto* ring = view.findChild<QFrame*>(QStringLiteral("focusRing"));
            const QRect row = view.visualRect(view.currentIndex());
            return ring != nullptr && ring->y() == row.y() && ring->height() == row.height();
        }));
        send("Down");
    }
}

TEST_F(Browsing, TheSelectedChildStaysInPlaceUnlessTheUserSorts) {
    makeQueue(80);
    QTreeView& table = openChildren(80);
    table.setCurrentIndex(table.model()->index(40, 0));
    expectCurrentRowStaysInPlace(table);

    table.setCurrentIndex(table.model()->index(0, 0));
    table.grab();
    table.sortByColumn(0, Qt::DescendingOrder);
    ASSERT_TRUE(wait([&] { return table.currentIndex().row() == 69; }));
    QCoreApplication::sendPostedEvents();
    EXPECT_EQ(table.verticalScrollBar()->value(), 0);
}

TEST_F(Browsing, ChildrenCopiesAllSelectedRowsAsTextAndAsZnodes) {
    makeQueue(2);
    focus(openChildren(2));
    send("Ctrl+A");
    send("Ctrl+C");
    EXPECT_TRUE(QGuiApplication::clipboard()->text().contains(u"\njob-1\t"));
    EXPECT_EQ(znodesOf(QGuiApplication::clipboard()->mimeData()).value().paths,
              (std::vector<std::string>{"/q/job-0", "/q/job-1"}));
}

TEST_F(Browsing, SettingsThatAreCreatedInARowBecomeSiblings) {
    ASSERT_TRUE(go("/"));
    create("db", "", "/db");
    create("host", "a", "/db/host");
    create("port", "1", "/db/port");
    ASSERT_TRUE(go("/db/port"));
    create("note", "b", "/db/port/note");
}

TEST_F(Browsing, PathsMayEndWithASlashAndHostsMayBeAUrl) {
    makeQueue(0);
    tree().go(QStringLiteral("/q/"));
    EXPECT_EQ(tree().openPath(), "/q");

    send("Ctrl+O");
    auto* dialog = shown<ConnectDialog>();
    for (QComboBox* field : dialog->findChildren<QComboBox*>())
        if (field->accessibleName() == u"Hosts")
            field->setCurrentText(QString::fromStdString("zookeeper://" + connectString() + "/q/"));
    EXPECT_EQ(dialog->connection().hosts.toStdString(), connectString() + "/q");
}

TEST_F(Browsing, ThePageNamesAMissingChroot) {
    zk::client::Options missing = options();
    missing.connect.chroot = "/missing";
    console->connectTo(missing, {});
    ASSERT_TRUE(connected());
    tree().goExactly("/");
    EXPECT_TRUE(wait([this] {
        return std::ranges::any_of(page().findChildren<QLabel*>(), [](const QLabel* label) {
            return label->text().contains(u"chroot /missing");
        });
    }));
}

TEST_F(Browsing, WritingKeysExplainALockedConnection) {
    makeQueue(0);
    ASSERT_TRUE(go("/q"));
    console->session()->setReadOnly(true);
    send("Ctrl+N");
    EXPECT_TRUE(notice().contains(u"unlock"));

    send("Del");
    EXPECT_TRUE(reviewPart<QPushButton>("unlock").isVisible());
    settledReview().review().apply();
    EXPECT_EQ(settledReview().review().stage(), Review::Stage::Ready);
}

TEST_F(Browsing, CollapseAllLeavesTheTopLevelAndTheOpenZnode) {
    makeQueue(1);
    ASSERT_TRUE(go("/q/job-0"));
    tree().collapseAll();
    EXPECT_TRUE(tree().view().isExpanded(tree().model().indexOf("/")));
    EXPECT_FALSE(tree().view().isExpanded(tree().model().indexOf("/q")));
    EXPECT_EQ(tree().openPath(), "/q/job-0");
}

TEST_F(Browsing, TheFilterAcceptsWildcards) {
    makeQueue(22);
    ASSERT_TRUE(go("/q/job-0"));
    send("Ctrl+J");
    type("job-2*");
    EXPECT_TRUE(wait([this] { return child<QLabel>("matches")->text() == u"3 of 22"; }));
    EXPECT_TRUE(passesNameFilter("dubbo%3A%2F%2Fa%3Fgroup%3D*%26side", "?group=*"));
}

TEST_F(Browsing, TheFilterAppliesToTheChildrenOfACollapsedZnode) {
    makeQueue(3);
    ASSERT_TRUE(go("/q"));
    ASSERT_TRUE(wait([this] { return tree().model().hasChildren(tree().model().indexOf("/q")); }));
    send("Ctrl+J");
    type("job-2");
    EXPECT_TRUE(wait([this] { return child<QLabel>("matches")->text() == u"1 of 3"; }));

    ASSERT_TRUE(go("/q/job-0"));
    EXPECT_FALSE(child<QLineEdit>("filter", &tree())->isVisible());
}

TEST_F(Browsing, ASubtreeIsExpandedUpToTheLimit) {
    makeQueue(SubtreeExpansion::kMaxZnodes);
    for (const char* path : {"/a", "/a/b", "/a/b/c"})
        make(path);
    ASSERT_TRUE(go("/a"));
    ASSERT_TRUE(go("/q"));
    ASSERT_TRUE(go("/"));
    tree().expandSubtree();

    ASSERT_TRUE(wait([this] { return notice().contains(u"not expanded"); }));
    EXPECT_TRUE(tree().view().isExpanded(tree().model().indexOf("/a/b")));
    EXPECT_TRUE(tree().model().indexOf("/a/b/c").isValid());
    EXPECT_FALSE(tree().model().isListed("/q"));
}

TEST_F(Browsing, CreateAcceptsAnAbsolutePath) {
    makeQueue(0);
    ASSERT_TRUE(go("/q"));
    create("/config/app", "1", "/config/app");
}

TEST_F(Browsing, CreateWarnsOfAnInvisibleCharacter) {
    ASSERT_TRUE(go("/"));
    send("Ctrl+N");
    auto* dialog = shown<QDialog>();
    child<QLineEdit>("name", dialog)->setText(QStringLiteral("d\u200bb"));
    EXPECT_TRUE(child<QLabel>("createProblem", dialog)->text().contains(u"invisible"));
    EXPECT_TRUE(child<QLabel>("writeTarget", dialog)->text().contains(u"/d<U+200B>b"));
}

TEST_F(Browsing, ALeafHasNoTabsAboutDescendants) {
    make("/q", "parent");
    make("/q/leaf", "value");
    const auto hasChildrenTab = [this] {
        return page().tabs().isTabVisible(page().tabs().indexOf(&page().childrenPage()));
    };
    ASSERT_TRUE(go("/q/leaf"));
    EXPECT_TRUE(wait([&] { return !hasChildrenTab(); }));
    ASSERT_TRUE(go("/q"));
    EXPECT_TRUE(wait(hasChildrenTab));
}

TEST_F(Browsing, CompareStartsFromTheSelectedPath) {
    makeQueue(1);
    for (const char* path : {"/q", "/q/job-0"}) {
        ASSERT_TRUE(go(path));
        press("compareTool");
        EXPECT_TRUE(reviewPart<QLineEdit>("fromPath").isVisible());
        EXPECT_EQ(reviewPart<QLineEdit>("fromPath").text().toStdString(), path);
    }
}

TEST_F(Browsing, ABookmarkDoesNotMoveTheTabs) {
    ASSERT_TRUE(go("/zookeeper"));
    const int height = child<QWidget>("toolbar")->sizeHint().height();
    send("Ctrl+D");
    ASSERT_NE(child<QWidget>("openBookmark"), nullptr);
    QCoreApplication::processEvents();
    EXPECT_EQ(child<QWidget>("toolbar")->sizeHint().height(), height);
}

TEST_F(Browsing, SavedConnectionsUseTheSpaceThatTheServersLeave) {
    Connection saved;
    saved.hosts = QString::fromStdString(connectString());
    for (int number = 0; number < 18; ++number) {
        saved.name = QString::number(number);
        console->saved().put(saved);
    }

    const auto* list = child<QListView>("savedConnections");
    EXPECT_TRUE(wait([&] { return list->height() >= 10 * kRowHeight; })) << list->height();
    EXPECT_EQ(console->window().height(), 720);
}

TEST_F(Browsing, NoButtonOfThePageTakesAShortcutOfTheWindow) {
    QList<QKeySequence> taken;
    for (const CommandAction* command : CommandAction::all())
        if (command->context == CommandContext::Window) taken += command->defaultKeys;

    for (const QAbstractButton* button : page().findChildren<QAbstractButton*>())
        EXPECT_FALSE(taken.contains(button->shortcut())) << button->text().toStdString();
}

} // namespace
} // namespace viv::test
