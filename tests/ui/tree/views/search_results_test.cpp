// Tests sorting, opening, copying, exporting and deleting the results of a search.
#include "tests/ui/support/keyboard_window.h"
#include "tests/ui/support/search_status.h"

#include "tests/ui/support/reviews.h"
#include "ui/changes/models/value_history.h"
#include "ui/tree/models/search_results.h"
#include "ui/tree/views/search_panel.h"
#include "ui/tree/views/znode_mime_data.h"

#include <QAbstractItemModelTester>
#include <QAction>
#include <QClipboard>
#include <QComboBox>
#include <QFileDialog>

namespace viv::test {
namespace {

class FoundZnodes : public KeyboardWindow {
  protected:
    void SetUp() override {
        KeyboardWindow::SetUp();
        for (const char* path :
             {"/t", "/t/test-10", "/t/test-10/keep", "/t/test-2", "/t/test-2/test-1", "/t/latest-1"})
            make(path);
        ASSERT_TRUE(go("/t"));
        press("searchTool");
        panel = console->window().findChild<SearchPanel*>();
    }
    QTreeView& results() { return *child<QTreeView>("results", panel); }
    std::string paths() {
        QStringList all;
        for (int row = 0; row < results().model()->rowCount(); ++row)
            all += results().model()->index(row, 0).data().toString();
        return all.join(u' ').toStdString();
    }
    std::string search(const char* text) {
        child<QLineEdit>("text", panel)->setText(QString::fromLatin1(text));
        child<QAbstractButton>("go", panel)->click();
        EXPECT_TRUE(wait([this] { return isCompleteSearch(child<QLabel>("state", panel)->text()); }));
        return paths();
    }
    void selectAll() {
        focus(results());
        send("Ctrl+A");
    }

    SearchPanel* panel = nullptr;
};

TEST_F(FoundZnodes, MatchByWildcardAndAge) {
    EXPECT_EQ(search("TEST-1*"), "/t/test-2/test-1 /t/test-10");
    EXPECT_EQ(search("test-??"), "/t/test-10");

    auto* age = child<QComboBox>("ageRule", panel);
    age->setCurrentText(QStringLiteral("Older than"));
    EXPECT_EQ(search(""), "");
    age->setCurrentText(QStringLiteral("Newer than"));
    search("");
    EXPECT_EQ(results().model()->rowCount(), 5);
    EXPECT_FALSE(results().isColumnHidden(SearchResults::Modified));
}

TEST_F(FoundZnodes, AreNotDeletedIfTheyHaveBeenWrittenSinceTheSearch) {
    child<QComboBox>("ageRule", panel)->setCurrentText(QStringLiteral("Newer than"));
    EXPECT_EQ(search("*test-1"), "/t/latest-1 /t/test-2/test-1");
    setByOther("/t/latest-1", "in use");
    selectAll();
    send("Del");
    EXPECT_EQ(reviewRows(), "(Delete /t/latest-1), Delete /t/test-2/test-1");
}

TEST_F(FoundZnodes, StaySelectedWhenTheyAreSorted) {
    const QAbstractItemModelTester tester(results().model(),
                                          QAbstractItemModelTester::FailureReportingMode::Fatal);
    EXPECT_EQ(search("test-*"), "/t/test-2 /t/test-2/test-1 /t/test-10");
    focus(results());
    results().sortByColumn(SearchResults::Path, Qt::DescendingOrder);
    EXPECT_EQ(paths(), "/t/test-10 /t/test-2/test-1 /t/test-2");
    send("Ctrl+C");
    EXPECT_EQ(QGuiApplication::clipboard()->text(), u"/t/test-2\tname matches");
}

TEST_F(FoundZnodes, LeaveTheValuesThatTheyShowInTheHistory) {
    setByOther("/t/test-10/keep", "host=db1");
    child<QAbstractButton>("values", panel)->click();
    EXPECT_EQ(search("db1"), "/t/test-10/keep");

    setByOther("/t/test-10/keep", "host=db2");
    const auto versions = ValueHistory::of(*console->session()).versionsOf("/t/test-10/keep");
    ASSERT_EQ(versions.size(), 1U);
    EXPECT_EQ(*versions.front().value, "host=db1");
}

TEST_F(FoundZnodes, OpenAtTheirMatchAndKeepTheSubtreeForTheNextSearch) {
    setByOther("/t/test-10", "配置" + std::string(300, '\n') + "host=DB1");
    child<QAbstractButton>("values", panel)->click();
    search("db1");
    focus(results());
    send("Return");
    EXPECT_TRUE(wait([this] { return editor().edit().selectedText() == u"DB1"; }));
    EXPECT_TRUE(results().hasFocus());

    send("Ctrl+Shift+F");
    EXPECT_EQ(search("latest"), "/t/latest-1");
}

TEST_F(FoundZnodes, AreCopiedAndExportedTogether) {
    search("test-*");
    selectAll();
    send("Ctrl+C");
    EXPECT_EQ(QGuiApplication::clipboard()->text().count(u'\n'), 2);
    EXPECT_EQ(znodesOf(QGuiApplication::clipboard()->mimeData()).value().paths,
              (std::vector<std::string>{"/t/test-10", "/t/test-2"}));

    child<QAction>("search.export", panel)->trigger();
    QFile file(folder.filePath(QStringLiteral("results.txt")));
    Q_EMIT shown<QFileDialog>()->fileSelected(file.fileName());
    ASSERT_TRUE(wait([&] { return file.exists(); }) && file.open(QIODevice::ReadOnly));
    const QByteArray text = file.readAll();
    EXPECT_TRUE(text.contains("test-10") && text.contains("test-2") && !text.contains("latest"));
}

TEST_F(FoundZnodes, AnExportForVersionControlOmitsCounters) {
    make("/t/job-", "", zk::jute::CreateMode::PersistentSequential);
    for (const bool forVersionControl : {false, true}) {
        tree().askToExportPaths({"/t"});
        auto* const dialog = shown<QFileDialog>();
        if (forVersionControl)
            dialog->selectNameFilter(dialog->nameFilters().filter(u"version control").at(0));
        QFile file(folder.filePath(QStringLiteral("export%1.txt").arg(int(forVersionControl))));
        Q_EMIT dialog->fileSelected(file.fileName());
        dialog->close();

        ASSERT_TRUE(wait([&] { return file.exists(); }) && file.open(QIODevice::ReadOnly));
        const QByteArray text = file.readAll();
        EXPECT_TRUE(text.contains("job-"));
        EXPECT_NE(text.contains("counter"), forVersionControl);
    }
}

TEST_F(FoundZnodes, ATextWithASlashMatchesPaths) {
    EXPECT_EQ(search("10/ke"), "/t/test-10/keep");
    EXPECT_EQ(results().model()->index(0, 0).data(kHighlightRole), QStringLiteral("10/ke"));
}

TEST_F(FoundZnodes, OtherDescendantsAreDeletedOnlyIfTheReviewSelectsThem) {
    search("test-*");
    selectAll();
    send("Del");
    answer("delete");
    ASSERT_TRUE(wait([this] { return paths() == "/t/test-10"; }));
    EXPECT_FALSE(exists("/t/test-2"));
    EXPECT_TRUE(exists("/t/test-10/keep"));

    selectAll();
    send("Del");
    EXPECT_EQ(settledReview().review().count(), 0U);
    reviewPart<QAbstractButton>("selectAll").click();
    answer("delete");
    EXPECT_TRUE(wait([this] { return !exists("/t/test-10"); }));
    EXPECT_TRUE(exists("/t/latest-1"));
}

TEST_F(FoundZnodes, AVanishedResultDoesNotPreventDeletingTheOthers) {
    search("*-1");
    deleteByOther("/t/latest-1");
    selectAll();
    send("Del");
    answer("delete");
    EXPECT_TRUE(wait([this] { return !exists("/t/test-2/test-1"); }));
}

TEST_F(FoundZnodes, CannotBeDeletedOnALockedConnection) {
    search("latest");
    selectAll();
    console->session()->setReadOnly(true);
    send("Del");
    EXPECT_TRUE(reviewPart<QPushButton>("unlock").isVisible());
    settledReview().review().apply();
    EXPECT_EQ(settledReview().review().stage(), Review::Stage::Ready);
}

} // namespace
} // namespace viv::test
