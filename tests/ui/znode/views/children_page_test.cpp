// The Children and Stat tabs on a real server.
#include "tests/ui/support/tree_window.h"

#include "formats/packing.h"
#include "ui/changes/models/pending_changes.h"
#include "ui/common/views/style.h"
#include "ui/znode/views/children_page.h"

#include <QAbstractItemModelTester>
#include <QLabel>
#include <QLineEdit>

namespace viv::test {
namespace {

class ChildrenTab : public TreeWindow {
  protected:
    void SetUp() override {
        TreeWindow::SetUp();
        make("/c");
        make("/c/a", "one");
    }
    ChildrenModel& rows() { return page().childrenPage().model(); }
    Table& table() { return *page().childrenPage().findChild<Table*>(); }
    testing::AssertionResult shows(const std::string& expected, int column = ChildrenModel::Value) {
        std::string all;
        const bool found = wait([&] {
            all.clear();
            for (int row = 0; row < rows().rowCount(); ++row)
                all += rows().index(row, column).data().toString().toStdString() + '|';
            return all.starts_with(expected);
        });
        return testing::AssertionResult(found) << all;
    }
    void pressF2(int row) {
        console->window().activateWindow();
        table().setFocus();
        ASSERT_TRUE(wait([this] { return table().hasFocus() && rows().rowCount() > 0; }));
        table().setCurrentIndex(rows().index(row, 0));
        QTest::keyClick(&table(), Qt::Key_F2);
    }
    void type(int row, const char* text) {
        ASSERT_TRUE(wait([&] { return row < rows().rowCount() && rows().dataAt(row); }));
        pressF2(row);
        ASSERT_TRUE(wait([this] { return page().childrenPage().edit() != nullptr; }));
        QTest::keyClicks(QApplication::focusWidget(), QString::fromLatin1(text));
    }
    static void hit(Qt::Key key, Qt::KeyboardModifiers modifiers = {}) {
        QTest::keyClick(QApplication::focusWidget(), key, modifiers);
    }
};

TEST_F(ChildrenTab, ShowsDecodedValuesSortsThemAndFollowsChanges) {
    const QAbstractItemModelTester tester(&rows(), QAbstractItemModelTester::FailureReportingMode::Fatal);
    make("/c/b", zk::formats::packed("x=1\ny=2\n", Packing::Gzip));
    make("/c/c", std::string("\0\0\1\0", 4));
    make("/c/d", std::string(ChildrenModel::kReadBytes + 1, 'x'));
    make("/c/e", "hidden", zk::jute::CreateMode::Persistent, {{16, {"world", "anyone"}}});
    ASSERT_TRUE(go("/c"));
    ASSERT_TRUE(shows("one|gzip · x=1 ↵ y=2↵|256|(too large to preview)|(protected)|"));
    table().setCurrentIndex(rows().index(2, 0));
    table().sortByColumn(ChildrenModel::Size, Qt::DescendingOrder);
    EXPECT_TRUE(shows("d|b|", ChildrenModel::Name));
    table().sortByColumn(ChildrenModel::Value, Qt::DescendingOrder);
    setByOther("/c/a", "1000");
    make("/c/f", "new");
    EXPECT_TRUE(shows("(too large to preview)|new|gzip · x=1 ↵ y=2↵|1000|256|"));
    QTest::keyClick(&table(), Qt::Key_Return);
    EXPECT_TRUE(wait([this] { return page().shownPath() == "/c/c" && editor().isVisible(); }));
}

TEST_F(ChildrenTab, ReadsOnlyVisibleRowsUnlessTheOrderNeedsMore) {
    makeMany("/c", 0, 1000);
    setByOther("/c/n500", "the largest");
    ASSERT_TRUE(go("/c"));
    ASSERT_TRUE(shows("one|(empty)|"));
    table().scrollToBottom();
    ASSERT_TRUE(wait([this] { return rows().index(1000, ChildrenModel::Size).data().toString() == u"0 B"; }));
    EXPECT_TRUE(rows().index(501, ChildrenModel::Size).data().toString().isEmpty());
    table().sortByColumn(ChildrenModel::Size, Qt::DescendingOrder);
    EXPECT_TRUE(shows("n500|a|", ChildrenModel::Name));
}

TEST_F(ChildrenTab, AnOpenTabShowsWhatWasTypedInItsRow) {
    ASSERT_TRUE(go("/c/a"));
    ZnodeEdits::of(*console->session()).keepTab("/c/a");
    ASSERT_TRUE(go("/c"));

    type(0, "two");
    ASSERT_TRUE(go("/c/a"));
    EXPECT_EQ(editor().edit().text(), "two");
}

TEST_F(ChildrenTab, AnEditKeepsItsCodecAndCanBeDiscardedUndoneOrStaged) {
    setByOther("/c/a", zk::formats::packed("one", Packing::Gzip));
    ASSERT_TRUE(go("/c"));

    type(0, "dropped");
    table().doItemsLayout();
    EXPECT_EQ(table().visualRect(rows().index(0, 0)).height(), kRowHeight);
    hit(Qt::Key_Escape);
    EXPECT_EQ(page().unsaved(), 0);

    type(0, "two");
    hit(Qt::Key_Return);
    ASSERT_TRUE(shows("gzip · two|"));
    console->window().undoChange();
    ASSERT_TRUE(shows("gzip · one|"));

    type(0, "three");
    hit(Qt::Key_P, Qt::ControlModifier | Qt::ShiftModifier);
    EXPECT_EQ(PendingChanges::of(*console->session()).rowOf("/c/a"), 0);
    EXPECT_EQ(aclOf("/c/a").stat.version, 3);

    press("commitPending");
    press("commit");
    EXPECT_TRUE(shows("gzip · three|"));
    EXPECT_EQ(aclOf("/c").stat.version, 0);
}

TEST_F(ChildrenTab, AnEditObeysTheLockProductionAndTheVersion) {
    ASSERT_TRUE(go("/c"));
    console->session()->setLabel(QStringLiteral("Shop"), true);
    console->session()->setReadOnly(true);
    pressF2(0);
    EXPECT_TRUE(notice().contains(u"read-only"));
    console->session()->setReadOnly(false);
    type(0, "mine");
    setByOther("/c/a", "theirs");
    rows().poll();
    ASSERT_TRUE(shows("theirs|"));
    ASSERT_TRUE(wait([this] { return page().childrenPage().edit()->outdated(); }));
    hit(Qt::Key_Return);
    ASSERT_NE(shown<ConflictDialog>(), nullptr);
    EXPECT_EQ(child<QLabel>("writeTarget", shown<ConflictDialog>())->text(), u"Shop (production): /c/a");
    EXPECT_EQ(bytesOf("/c/a"), "theirs");
    press("overwrite");
    ASSERT_TRUE(shows("mine|"));

    type(0, "again");
    hit(Qt::Key_Return);
    EXPECT_EQ(child<QLabel>("writeTarget", shown<QDialog>())->text(), u"Shop (production): /c/a");
    EXPECT_EQ(bytesOf("/c/a"), "mine");
    press("confirmAction");
    EXPECT_TRUE(shows("again|"));
}

TEST_F(ChildrenTab, SecretsStayMaskedAndSeveralLinesOpenInTheEditor) {
    make("/c/b", "token=s3cret");
    make("/c/db.password", "hunter2");
    make("/c/lines", "1\n2");
    ASSERT_TRUE(go("/c"));
    ASSERT_TRUE(shows("one|token=***|***|"));

    pressF2(2);
    ASSERT_TRUE(wait([this] { return notice().contains(u"contains a secret"); }));
    EXPECT_EQ(page().childrenPage().edit(), nullptr);

    page().childrenPage().findChild<QPushButton*>()->click();
    EXPECT_TRUE(shows("one|token=s3cret|hunter2|"));

    type(0, "kept");
    pressF2(3);
    ASSERT_TRUE(wait([this] { return page().shownPath() == "/c/lines" && editor().isVisible(); }));
    ASSERT_TRUE(go("/c/a"));
    EXPECT_EQ(editor().text(), u"kept");

    page().edit()->discard();
    ASSERT_TRUE(go("/c"));
    EXPECT_TRUE(shows("one|token=***|***|"));
}

using StatTab = ChildrenTab;

TEST_F(StatTab, AgesAdvance) {
    ASSERT_TRUE(go("/c/a"));
    page().tabs().setCurrentWidget(&page().statPage());
    const QModelIndex mtime = page().statPage().model().index(4, StatModel::Readable);
    const QVariant first = mtime.data();
    EXPECT_TRUE(wait([&] { return mtime.data() != first; }));
}

} // namespace
} // namespace viv::test
