// The History page on its own. If VIV_PICTURES names a directory, the tests write screenshots into it.
#include "ui/history/views/history_page.h"

#include "tests/ui/support/deleted_config.h"
#include "tests/ui/support/patience.h"
#include "ui/bridge/text.h"
#include "ui/common/views/style.h"
#include "ui/history/models/open_directory.h"
#include "ui/history/models/past_tree_model.h"
#include "ui/history/views/deleted_dialog.h"
#include "ui/history/views/timeline_chart.h"
#include "ui/history/views/transaction_table.h"
#include "ui/value/views/code_editor.h"

#include <gtest/gtest.h>

#include <QApplication>
#include <QContextMenuEvent>
#include <QDir>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QMessageBox>
#include <QPushButton>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTabBar>
#include <QTest>
#include <QTimer>

namespace viv::test {
namespace {

class HistoryPageTest : public testing::Test, protected DeletedConfig {
  protected:
    void show() {
        applyTheme(*qApp, lightTheme());
        directory = std::make_unique<OpenDirectory>(files.location());
        directory->setClientSource([](const std::vector<zk::SessionId>&, const auto& done) {
            done({{kCulprit, {QStringLiteral("10.2.0.31"), QStringLiteral("payments")}}});
        });
        page = std::make_unique<HistoryPage>(*directory);
        page->resize(1060, 560);
        page->show();
        ASSERT_TRUE(wait([this] { return tree().isAttached() && child<TransactionModel>().isCurrent(); }));
    }
    void TearDown() override {
        page.reset();
        directory.reset();
        BackgroundTask::waitForAll();
    }

    static bool wait(const std::function<bool()>& condition) {
        return QTest::qWaitFor(condition, kPatienceMs);
    }
    template <class T>
    T& child(const char* name = nullptr) {
        T* const found = page->findChild<T*>(name == nullptr ? QString() : QString::fromLatin1(name));
        if (found == nullptr) throw std::runtime_error(name == nullptr ? "missing child" : name);
        return *found;
    }
    std::string textOf(const char* label) { return child<QLabel>(label).text().toStdString(); }
    PastTreeModel& tree() { return child<PastTreeModel>(); }
    std::string noteOf(const std::string& path) {
        return tree().indexOf(path).data(TreeModel::NoteRole).toString().toStdString();
    }
    bool reaches(zk::Zxid zxid, const std::string& current) {
        return wait([&] {
            return directory->tree() && directory->tree()->zxid() == zxid &&
                   tree().pathOf(child<QTreeView>("pastTree").currentIndex()) == current;
        });
    }
    bool shows(const char* editor, const char* text) {
        return wait([&] { return child<CodeEditor>(editor).text().find(text) != std::string::npos; });
    }
    void enter(const char* field, const QString& text) {
        auto& line = child<QLineEdit>(field);
        line.clear();
        QTest::keyClicks(&line, text);
        QTest::keyClick(&line, Qt::Key_Return);
    }
    static void savePicture(QWidget& widget, const char* name) {
        const QString into = qEnvironmentVariable("VIV_PICTURES");
        if (into.isEmpty()) return;
        QTest::qWait(200);
        widget.grab().save(QDir(into).filePath(QStringLiteral("history-%1.png").arg(QLatin1String(name))));
    }

    std::unique_ptr<OpenDirectory> directory;
    std::unique_ptr<HistoryPage> page;
};

TEST_F(HistoryPageTest, AMissingSubtreeIsFoundByNameAndOfferedForRestore) {
    show();
    savePicture(*page, "start");
    std::string requested;
    QObject::connect(page.get(), &HistoryPage::restoreRequested,
                     [&](const std::string& path) { requested = path; });
    child<QPushButton>("findDeleted").click();
    QTest::keyClicks(&child<QLineEdit>("deletedName"), QStringLiteral("CONF"));
    auto& choose = child<QPushButton>("showBeforeDeletion");
    ASSERT_TRUE(wait([&] { return choose.isEnabled(); }));
    EXPECT_EQ(child<Table>("deletions").model()->rowCount(), 1) << "descendants are not listed";
    savePicture(child<DeletedDialog>(), "deleted");
    choose.click();

    ASSERT_TRUE(reaches(intact, "/app/config"));
    EXPECT_TRUE(wait([&] { return noteOf("/app/config") == "deleted later, 8 znodes"; }));
    EXPECT_TRUE(wait([&] { return noteOf("/app/config/db") == "deleted later"; }));
    EXPECT_EQ(noteOf("/jobs"), "changed later");
    auto& restore = child<QPushButton>("restore");
    EXPECT_EQ(page->focusWidget(), &restore);
    page->showZnode("/app/config/db");
    ASSERT_TRUE(shows("value", "10.0.0.9"));
    EXPECT_TRUE(child<CodeEditor>("value").isReadOnly());
    savePicture(*page, "value");
    restore.click();
    EXPECT_EQ(requested, "/app/config") << "the znode was deleted along with its parent";
    page->showZnode("/app/locks/owner");
    EXPECT_FALSE(restore.isEnabled()) << "it is ephemeral";
}

TEST_F(HistoryPageTest, ASearchAndLatestIncludeWhatWasWrittenAfterOpening) {
    show();
    const zk::Zxid created = files.create("/written-later");
    files.remove("/written-later");

    page->findDeleted(QStringLiteral("written-later"));
    auto& choose = child<QPushButton>("showBeforeDeletion");
    ASSERT_TRUE(wait([&] { return choose.isEnabled(); }));
    choose.click();
    ASSERT_TRUE(reaches(created, "/written-later"));

    const zk::Zxid latest = files.create("/latest");
    child<QAbstractButton>("latestMoment").click();
    EXPECT_TRUE(wait([&] { return directory->tree() && directory->tree()->zxid() == latest; }));
}

TEST_F(HistoryPageTest, AChildLeadsToTheWholeDeletionDespiteLaterWork) {
    for (int number = 0; number <= int(DeletedDialog::kMaxResults); ++number) {
        const std::string job = zk::tree::sequential("/jobs/db-", number);
        files.create(job);
        files.remove(job);
    }
    show();

    page->findDeleted(QStringLiteral("db"));
    auto& choose = child<QPushButton>("showBeforeDeletion");
    ASSERT_TRUE(wait([&] { return choose.isEnabled(); }));
    const QAbstractItemModel& rows = *child<Table>("deletions").model();
    ASSERT_EQ(rows.rowCount(), 2);
    EXPECT_EQ(rows.index(0, rows.columnCount() - 1).data().toString().toStdString(),
              "deleted with /app/config (8 znodes)");
    savePicture(child<DeletedDialog>(), "deleted-with");

    choose.click();
    EXPECT_TRUE(reaches(intact, "/app/config"));
}

TEST_F(HistoryPageTest, TheTimelineChoosesMomentsAndItsLabelsNeverOverlap) {
    for (int each = 0; each < 6; ++each) {
        files.setData("/jobs", "x");
        files.snapshot();
    }
    show();
    auto& chart = child<TimelineChart>();
    QRect burst;
    ASSERT_TRUE(wait([&] {
        for (const auto& label : chart.labels())
            if (label.text.startsWith(QLatin1String("8 deletes"))) burst = label.place;
        return burst.isValid() && child<WriteTimeline>().hasRange();
    }));
    QTest::mouseClick(&chart, Qt::LeftButton, {}, burst.center());
    ASSERT_TRUE(reaches(intact, "/app/config"));
    QTest::keyClick(&chart, Qt::Key_Right, Qt::ShiftModifier);
    ASSERT_TRUE(reaches(intact.next(), "/app/config"));
    QTest::mousePress(&chart, Qt::LeftButton, {}, {chart.width() / 4, chart.height() - 4});
    EXPECT_EQ(directory->zxid(), intact.next()) << "the tree is built when the button is released";
    QTest::mouseRelease(&chart, Qt::LeftButton, {}, {chart.width() / 4, chart.height() - 4});
    EXPECT_LT(directory->zxid(), changed);

    for (const int width : {1060, 740, 300}) {
        chart.resize(width, chart.height());
        const auto labels = chart.labels();
        for (std::size_t one = 0; one < labels.size(); ++one)
            for (std::size_t other = 0; other < one; ++other)
                EXPECT_FALSE(labels[one].place.intersects(labels[other].place)) << width;
    }
    enter("moment", QStringLiteral("yesterday"));
    EXPECT_NE(textOf("momentProblem").find("yesterday"), std::string::npos);
    enter("moment", fromUtf8(zk::hex(created)));
    EXPECT_EQ(directory->zxid(), created);
    EXPECT_TRUE(child<QLabel>("momentProblem").isHidden());
}

TEST_F(HistoryPageTest, TheSelectionAndTheExpandedZnodesSurviveAChangeOfMoment) {
    show();
    directory->goTo(intact);
    page->showZnode("/app/config/features/search");
    ASSERT_TRUE(reaches(intact, "/app/config/features/search"));
    page->showZnode("/app/config/db");
    directory->goTo(files.last());
    ASSERT_TRUE(reaches(files.last(), "/app"));
    EXPECT_TRUE(wait([&] { return textOf("pastMessage").find("does not exist") != std::string::npos; }));

    child<QTabBar>("pastTabs").setCurrentIndex(3);
    auto& versions = child<Table>("versions");
    ASSERT_TRUE(wait([&] { return versions.model()->rowCount() == 4; }));
    versions.setCurrentIndex(versions.model()->index(2, 0));
    EXPECT_TRUE(shows("versionLines", "-   \"host\": \"10.0.0.7\",\n+   \"host\": \"10.0.0.9\","));
    child<QPushButton>("showTreeAtVersion").click();
    ASSERT_TRUE(reaches(changed, "/app/config/db"));
    EXPECT_TRUE(wait([&] { return tree().indexOf("/app/config/features/search").isValid(); }));
    EXPECT_TRUE(child<QTreeView>("pastTree").isExpanded(tree().indexOf("/app/config/features")));
    savePicture(*page, "versions");
    page->resize(1220, 740);
    savePicture(*page, "large");
    page->resize(740, 370);
    EXPECT_EQ(page->minimumSizeHint().boundedTo({740, 370}), page->minimumSizeHint());
    if (qEnvironmentVariableIsSet("VIV_PICTURES")) applyTheme(*qApp, darkTheme());
    savePicture(*page, "small-dark");
}

TEST_F(HistoryPageTest, RestoreUsesTheSelectedVersion) {
    show();
    directory->goTo(intact);
    page->showZnode("/app/config/db");
    ASSERT_TRUE(reaches(intact, "/app/config/db"));

    child<QTabBar>("pastTabs").setCurrentIndex(3);
    auto& versions = child<Table>("versions");
    auto& restore = child<QPushButton>("restore");
    ASSERT_TRUE(wait([&] { return versions.model()->rowCount() == 4 && restore.isEnabled(); }));
    versions.setCurrentIndex(versions.model()->index(2, 0));

    std::string restored;
    QObject::connect(page.get(), &HistoryPage::restoreRequested, [&](const std::string& path) {
        EXPECT_EQ(directory->tree()->zxid(), changed);
        restored = path;
    });
    restore.click();
    EXPECT_TRUE(wait([&] { return restored == "/app/config/db"; }));
}

TEST_F(HistoryPageTest, TheTableHasOnlyTheVisibleRowsAndGoesToATransaction) {
    show();
    auto& table = child<TransactionTable>();
    auto& model = child<TransactionModel>();
    EXPECT_LT(model.rowCount(), 15);
    QTest::keyClick(&table, Qt::Key_Home);
    EXPECT_EQ(model.first(), 0U);
    QTest::keyClick(&table, Qt::Key_End);
    EXPECT_EQ(model.first() + std::size_t(table.currentIndex().row()) + 1, model.size());
    child<QScrollBar>("transactionScrollBar").setValue(0);
    EXPECT_FALSE(table.currentIndex().isValid()) << "the selection belongs to an operation, not to a row";

    enter("transactionFilter", QStringLiteral("op:delete"));
    ASSERT_TRUE(wait([&] { return textOf("transactionCount").starts_with("8 of "); }));
    QTest::keyClick(&table, Qt::Key_Home);
    ASSERT_TRUE(wait([&] {
        return model.index(0, TransactionModel::Address).data().toString() == QLatin1String("10.2.0.31");
    }));
    QTest::keyClick(&table, Qt::Key_Return);
    EXPECT_TRUE(reaches(intact.next(), "/app/config/features"));
    EXPECT_EQ(textOf("pastPath"), "/app/config/features/checkout");
    enter("transactionFilter", QStringLiteral("session:me"));
    EXPECT_TRUE(wait([&] { return child<QLabel>("transactionProblem").isVisible(); }));
    EXPECT_FALSE(child<QPushButton>("exportTransactions").isEnabled());
}

TEST_F(HistoryPageTest, AnExportFromLogsWithAGapNeedsConfirmation) {
    files.setLogging(false);
    files.setData("/jobs", "lost");
    files.setLogging(true);
    files.setData("/jobs", "kept");
    show();

    child<QPushButton>("exportTransactions").click();
    auto& question = child<QMessageBox>();
    EXPECT_TRUE(question.text().contains(QLatin1String("gaps")));
    EXPECT_EQ(question.buttonRole(question.defaultButton()), QMessageBox::RejectRole);
    EXPECT_EQ(page->findChild<QFileDialog*>(), nullptr);
    savePicture(question, "incomplete-export");
    question.reject();
}

TEST_F(HistoryPageTest, TheTableShowsTheResolvedRangeAndMarksAFailedMulti) {
    const zk::WallTime time{files.now().ms / 1000 * 1000};
    files.multi({files.part(zk::jute::OpCode::Delete, zk::jute::DeleteTxn{"/jobs"}),
                 files.part(zk::jute::OpCode::Error, zk::jute::ErrorTxn{-101})});
    files.remove("/jobs");
    show();
    page->resize(1280, 720);
    enter("transactionFilter", fromUtf8("from:" + zk::inspect::isoTime(time).substr(11, 8)));
    auto& model = child<TransactionModel>();
    ASSERT_TRUE(wait([&] { return model.size() == 3 && model.operationAt(2) != nullptr; }));
    EXPECT_NE(textOf("transactionRange").find(zk::inspect::isoTime(time)), std::string::npos);
    const auto isStruck = [&model](int row) {
        return model.index(row, TransactionModel::Path).data(Qt::FontRole).value<QFont>().strikeOut();
    };
    EXPECT_TRUE(isStruck(0));
    EXPECT_FALSE(isStruck(2));
    EXPECT_EQ(model.index(0, TransactionModel::Details).data().toString().toStdString(), "rolled back");
    savePicture(*page, "rolled-back");

    enter("transactionFilter", QStringLiteral("from:15:00 to:13:00"));
    ASSERT_TRUE(wait([&] { return textOf("transactionProblem").find("backwards") != std::string::npos; }));
    EXPECT_FALSE(child<QLabel>("transactionRange").isVisible());
}

TEST_F(HistoryPageTest, TheContextMenuOfARowFiltersByItsSession) {
    show();
    enter("transactionFilter", QStringLiteral("wishlist"));
    auto& table = child<TransactionTable>();
    auto& model = child<TransactionModel>();
    ASSERT_TRUE(wait([&] { return model.size() == 2 && model.operationAt(1) != nullptr; }));
    const QPoint point = table.visualRect(model.index(1, 0)).center();
    QContextMenuEvent event(QContextMenuEvent::Mouse, point, table.viewport()->mapToGlobal(point));
    QApplication::sendEvent(table.viewport(), &event);
    auto* const menu = table.findChild<QMenu*>();
    for (QAction* action : menu->actions())
        if (action->text() == QLatin1String("Filter by this session")) action->trigger();
    menu->close();
    EXPECT_EQ(child<QLineEdit>("transactionFilter").text().toStdString(),
              "wishlist session:" + zk::hex(kCulprit));
    EXPECT_TRUE(wait([&] { return model.size() == 1; }));
}

TEST_F(HistoryPageTest, TheSearchFindsPastZnodesAndClosesWithItsTree) {
    show();
    directory->goTo(intact);
    ASSERT_TRUE(wait([&] { return tree().isAttached(); }));
    page->search();
    auto* const text = child<QDialog>("pastSearch").findChild<QLineEdit*>(QStringLiteral("text"));
    text->setText(QStringLiteral("wallet"));
    QTest::keyClick(text, Qt::Key_Return);
    auto& results = child<Table>("results");
    ASSERT_TRUE(wait([&] { return results.model()->rowCount() == 1; }));
    Q_EMIT results.activated(results.model()->index(0, 0));
    EXPECT_TRUE(reaches(intact, "/app/config/features/wallet"));
    QTest::keyClick(text, Qt::Key_Return); // The search is still running when its tree is released.
    directory->goTo(created);
    EXPECT_EQ(page->findChild<QDialog*>(QStringLiteral("pastSearch")), nullptr);
    EXPECT_TRUE(reaches(created, "/app/config/features/wallet"));
}

TEST_F(HistoryPageTest, AGapAndAnIncompleteTreeAreLabelled) {
    files.setLogging(false);
    files.create("/lost");
    files.setLogging(true);
    files.roll();
    files.create("/found");
    show();
    ASSERT_TRUE(wait([&] { return child<QLabel>("historyAccuracy").isVisible(); }));
    EXPECT_TRUE(textOf("pastTreeTitle").starts_with("INCOMPLETE"));
    EXPECT_TRUE(child<QLabel>("historyDamage").isVisible());
    savePicture(*page, "gap");

    directory->goTo(intact);
    auto& cancelOrRetry = child<QPushButton>("cancelOrRetryTree");
    cancelOrRetry.click();
    EXPECT_FALSE(directory->progress());
    EXPECT_TRUE(cancelOrRetry.isVisible());
    savePicture(*page, "cancelled");
    cancelOrRetry.click();
    ASSERT_TRUE(wait([&] { return tree().isAttached(); }));
    EXPECT_FALSE(child<QLabel>("historyAccuracy").isVisible());
}

TEST(HistoryClients, AreExplainedUntilTheyAreRecorded) {
    constexpr zk::SessionId kOnServer3 = 0x300000b5d0d0003;
    zk::inspect::DirectoryBuilder files;
    files.create("/a");
    {
        OpenDirectory open(files.location());
        open.setClientSource([lookups = 0](const std::vector<zk::SessionId>& ids, const auto& done) mutable {
            OpenDirectory::Clients found;
            if (++lookups > 1) found[ids.front()].address = QStringLiteral("10.2.0.31");
            done(found);
        });
        EXPECT_TRUE(open.clientHint(kOnServer3).contains(u"opened on server 3"));
        ASSERT_TRUE(QSignalSpy(&open, &OpenDirectory::clientsFound).wait(kPatienceMs));
        EXPECT_TRUE(open.clientHint(kOnServer3).startsWith(u"10.2.0.31"));
    }
    BackgroundTask::waitForAll();
}

} // namespace
} // namespace viv::test
