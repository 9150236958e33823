// The Compare page in the real window. The lab's session and the second connection use different threads.
#include "tests/ui/support/shop_window.h"
#include "tests/ui/support/tree_window.h"

#include "tests/ui/support/reviews.h"
#include "ui/browser/views/browser.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/common/views/file_field.h"
#include "ui/operate/models/compare_model.h"
#include "ui/operate/views/compare_page.h"
#include "ui/value/views/code_editor.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDateTime>
#include <QFile>
#include <QMenu>
#include <QToolButton>

namespace viv::test {
namespace {

class CompareWindow : public TreeWindow {
  protected:
    void SetUp() override {
        TreeWindow::SetUp();
        for (const char* path : {"/a", "/b", "/b/old", "/b/old/one", "/b/old/two"})
            make(path);
        make("/a/config", "host=db1\nport=5432\n");
        make("/b/config", "host=db2\nport=5432\n");
        make("/a/new", "parent", zk::jute::CreateMode::Persistent, restricted);
        make("/a/new/leaf", "leaf", zk::jute::CreateMode::Persistent, restricted);
    }

    template <class T>
    T& part(const char* name) {
        return *child<T>(name, compare);
    }
    void open() { compare = &operate<ComparePage>(OperatePage::Compare); }
    void start(const char* left = "/a", const char* right = "/b") {
        part<QLineEdit>("leftPath").setText(QString::fromLatin1(left));
        part<QLineEdit>("rightPath").setText(QString::fromLatin1(right));
        QTest::keyClick(&part<QLineEdit>("rightPath"), Qt::Key_Return);
    }
    testing::AssertionResult reports(const char* text, const char* label = "comparisonStatus") {
        const bool found = wait([&] { return part<QLabel>(label).text().contains(QString::fromUtf8(text)); });
        return testing::AssertionResult(found) << part<QLabel>(label).text().toStdString();
    }
    // Waits for a finished comparison whose list has these paths.
    testing::AssertionResult lists(const std::string& expected) {
        std::string paths;
        const bool found = wait([&] {
            paths.clear();
            for (const Difference& each : compare->findChild<DifferenceModel*>()->differences())
                paths += (paths.empty() ? "" : " ") + each.path;
            return paths == expected && part<QLabel>("comparisonStatus").text().startsWith(u"Compared");
        });
        return testing::AssertionResult(found) << paths;
    }
    void toggle(const std::string& path) {
        auto& table = part<QTreeView>("differences");
        table.setCurrentIndex(table.model()->index(compare->findChild<DifferenceModel*>()->rowNear(path), 1));
        QTest::keyClick(&table, Qt::Key_Space);
    }
    // Waits until the preview is ready, types the confirmation if one is given, and confirms.
    void confirm(const char* button, const char* typed = nullptr) {
        auto* dialog = shown<ReviewDialog>();
        ASSERT_NE(dialog, nullptr);
        ASSERT_TRUE(
            wait([&] { return child<QLabel>("detail", dialog)->text().startsWith(u"Selected znodes: "); }));
        if (typed != nullptr) {
            EXPECT_FALSE(child<QPushButton>(button, dialog)->isEnabled());
            child<QLineEdit>("name", dialog)->setText(QString::fromLatin1(typed));
        }
        ASSERT_TRUE(press(child<QPushButton>(button, dialog)));
    }

    const std::vector<zk::jute::Acl> restricted{{zk::jute::kPermAll, {"ip", "127.0.0.1"}},
                                                {1, {"ip", "10.0.0.1"}}};
    ComparePage* compare = nullptr;
};

TEST_F(CompareWindow, CopiesTheSelectionToAnotherConnectionAndUndoesIt) {
    Session* const lab = console->session();
    connectAgain(false);
    open();
    start();
    ASSERT_TRUE(lists("/config /new /new/leaf /old /old/one /old/two"));
    ASSERT_TRUE(wait([&] { return part<CodeEditor>("leftValue").text() == "host=db1\nport=5432"; }));
    EXPECT_EQ(part<CodeEditor>("rightValue").text(), "host=db2\nport=5432");

    for (const char* path : {"/old/one", "/new/leaf", "/config"})
        toggle(path);
    press("copyToRight");
    confirm("write");
    ASSERT_TRUE(lists("/old /old/one /old/two"));
    EXPECT_EQ(bytesOf("/b/config"), "host=db1\nport=5432\n");
    EXPECT_EQ(bytesOf("/b/new/leaf"), "leaf");
    EXPECT_TRUE(aclOf("/b/new").acl == restricted) << "A missing parent gets the ACL of its source.";
    EXPECT_EQ(part<QPushButton>("deleteOnRight").text(), QStringLiteral("Delete on right (1)…"));
    EXPECT_EQ(Journal::of(*lab).rowCount(), 1);
    EXPECT_TRUE(reports("3 znodes written", "comparisonMessage"));

    press("undoApplied");
    confirm("undo");
    ASSERT_TRUE(lists("/config /new /new/leaf /old /old/one /old/two"));
    EXPECT_EQ(bytesOf("/b/config"), "host=db2\nport=5432\n");
    EXPECT_TRUE(compare->isVisible());
}

TEST_F(CompareWindow, TheUndoCommandRevertsAPromotionBeforeAnOlderChangeOfTheSource) {
    connectAgain(false);
    Journal::of(*console->session()).created("/a/config", {});
    open();
    start();
    ASSERT_TRUE(lists("/config /new /new/leaf /old /old/one /old/two"));
    toggle("/config");
    press("copyToRight");
    ASSERT_TRUE(applyReview("write"));

    console->window().findChild<ConnectionTabs*>()->current().undo();
    EXPECT_EQ(reviewRows(), "Change /b/config");
    ASSERT_TRUE(applyReview("undo"));
    EXPECT_EQ(bytesOf("/b/config"), "host=db2\nport=5432\n");
}

TEST_F(CompareWindow, CopiesOnlyWhatWasReviewed) {
    open();
    start();
    ASSERT_TRUE(lists("/config /new /new/leaf /old /old/one /old/two"));
    toggle("/config");
    toggle("/new");
    setByOther("/a/config", "unreviewed");
    press("copyToRight");
    ASSERT_TRUE(reviewShows("The source has changed since the comparison."));
    EXPECT_EQ(reviewRows(), "(Change /b/config), Create /b/new, Create /b/new/leaf");
    clickInReview("cancel");

    start();
    ASSERT_TRUE(lists("/config /new /new/leaf /old /old/one /old/two"));
    toggle("/config");
    toggle("/new");
    setByOther("/b/config", "hotfix");
    press("copyToRight");
    ASSERT_TRUE(reviewShows("config is not selected: it has changed"));
    setByOther("/a/new/leaf", "unreviewed");
    confirm("write");
    ASSERT_TRUE(lists("/config /new/leaf /old /old/one /old/two"));
    EXPECT_EQ(bytesOf("/b/config"), "hotfix");
    EXPECT_EQ(bytesOf("/b/new/leaf"), "leaf");
}

TEST_F(CompareWindow, KeepsTheAclOfTheDestinationUnlessTheUserReplacesIt) {
    make("/b/new", "production");
    open();
    start("/b/new", "/a/new");
    ASSERT_TRUE(wait([this] { return compare->findChild<DifferenceModel*>()->differences().size() == 2; }));
    toggle("");
    press("copyToRight");
    confirm("write");
    ASSERT_TRUE(wait([this] {
        const auto& differences = compare->findChild<DifferenceModel*>()->differences();
        return !differences.empty() && differences[0].kind == Difference::Kind::Acl;
    }));
    EXPECT_EQ(bytesOf("/a/new"), "production");
    EXPECT_TRUE(aclOf("/a/new").acl == restricted);

    toggle("");
    press("copyToRight");
    chooseAclRule(plan::AclRule::Reproduce);
    ASSERT_TRUE(reviewShows("The ACL changes from"));
    confirm("write");
    EXPECT_TRUE(wait([this] { return aclOf("/a/new").acl == zk::jute::openAcl(); }));
}

TEST_F(CompareWindow, DeletesNothingThatWasNotListed) {
    open();
    start();
    ASSERT_TRUE(lists("/config /new /new/leaf /old /old/one /old/two"));
    make("/b/old/late");
    setByOther("/b/old/two", "changed");
    part<QCheckBox>("selectAllDifferences").click();
    press("deleteOnRight");
    confirm("delete");
    ASSERT_TRUE(lists("/config /new /new/leaf /old /old/late /old/two"));
    press("undoApplied");
    EXPECT_TRUE(lists("/config /new /new/leaf /old /old/late /old/one /old/two"));

    // A change that is made while the page is hidden does not start a comparison.
    console->window().showWorkspace(nullptr);
    Journal::of(*console->session()).created("/a/more", {});
    open();
    EXPECT_TRUE(reports("may be out of date"));
}

TEST_F(CompareWindow, ObeysTheLockAndTheConfirmationsOfProduction) {
    connectToProduction();
    open();
    start();
    ASSERT_TRUE(lists("/config /new /new/leaf /old /old/one /old/two"));
    toggle("/config");
    toggle("/new");
    console->session()->setReadOnly(true);
    EXPECT_FALSE(part<QPushButton>("copyToLeft").isEnabled());
    EXPECT_FALSE(part<QPushButton>("deleteOnLeft").isEnabled());
    EXPECT_TRUE(part<QPushButton>("copyToRight").isEnabled());

    console->session()->setReadOnly(false);
    press("copyToLeft");
    confirm("write", "1");
    ASSERT_TRUE(lists("/new /new/leaf /old /old/one /old/two"));
    press("deleteOnLeft");
    confirm("delete", "2");
    EXPECT_TRUE(lists("/old /old/one /old/two"));
}

TEST_F(CompareWindow, RestoresFromAnExportFile) {
    open();
    auto& source = part<QComboBox>("rightSource");
    source.setCurrentIndex(source.count() - 1);
    QFile file(folder.filePath(QStringLiteral("export.txt")));
    part<FileField>("rightFile").setPath(file.fileName());
    start("", "");
    EXPECT_TRUE(reports("export.txt"));

    ASSERT_TRUE(file.open(QIODevice::WriteOnly));
    file.write("vivarium-branch 1\n/a\n  |\n/a/config\n  | restored\n/a/lost\n");
    file.close();
    start("", "");
    ASSERT_TRUE(lists("/config /lost /new /new/leaf"));
    part<QCheckBox>("selectAllDifferences").click();
    EXPECT_FALSE(part<QPushButton>("copyToRight").isEnabled());
    press("copyToLeft");
    confirm("write");
    ASSERT_TRUE(lists("/new /new/leaf"));
    EXPECT_EQ(bytesOf("/a/config"), "restored");
}

TEST_F(CompareWindow, ReportsBadInputCancellationAndAClosedConnection) {
    Session* const lab = console->session();
    makeMany("/a", 0, 5000);
    giveToJoe("/b/old");
    connectAgain(false);
    Session* const other = console->session();
    console->window().connections().bringToFront(lab);
    open();
    start("a", "/b");
    EXPECT_TRUE(reports("“a” is not a valid path", "comparisonMessage"));
    start("/none", "");
    EXPECT_TRUE(reports("Neither /none nor /none exists."));
    start();
    ASSERT_TRUE(reports("could not be fully compared"));
    EXPECT_EQ(part<QTreeView>("differences").model()->rowCount(), 5004);
    EXPECT_FALSE(part<QLabel>("comparisonStatus").text().contains(u"as a part of"));
    start("/b", "/b/old");
    EXPECT_TRUE(reports("/b/old is not compared as a part of /b."));

    start();
    press("runComparison");
    EXPECT_EQ(part<QPushButton>("runComparison").text(), QStringLiteral("&Compare"));
    start();
    const QPointer<ComparisonJob> running = compare->findChildren<ComparisonJob*>().last();
    while (running && running->isRunning() && running->counts().compared == 0) // Stops between two batches.
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
    Q_EMIT console->window().browse().closeSessionRequested(other);
    EXPECT_TRUE(reports("was closed"));
    EXPECT_EQ(part<QTreeView>("differences").model()->rowCount(), 0);
}

using CompareRecovery = ShopWindow;

TEST_F(CompareRecovery, FinishingADeletionKeepsToTheSelectedZnodes) {
    Images selected;
    dialer.inZooKeeper([&](FakeZooKeeper& keeper) {
        for (const std::string path : {"/app/a", "/app/a/x"})
            selected.push_back({path, {}, {}, keeper.find(path)->stat});
    });

    {
        const auto log = zk::undo::OperationLog::begin(
            zk::undo::ChangeHistory(console->histories().folder().path(), "127.0.0.1:2181"),
            {.kind = Operation::Kind::Delete,
             .roots = {"/app/a"},
             .atMs = QDateTime::currentMSecsSinceEpoch()});
        ASSERT_TRUE(log);
        ASSERT_TRUE(logImages(**log, selected));
    }

    make("/app/a/later");
    connectTo(shop);
    click("finishOperation");
    click("delete");
    ASSERT_TRUE(wait([this] { return !journal().interruption(); }));
    EXPECT_FALSE(exists("/app/a/x"));
    EXPECT_TRUE(exists("/app/a/later"));
}

TEST_F(CompareWindow, UnlocksTheRightSide) {
    console->session()->setReadOnly(true);
    connectAgain(false);
    open();
    start();
    ASSERT_TRUE(lists("/config /new /new/leaf /old /old/one /old/two"));
    toggle("/config");
    EXPECT_FALSE(part<QPushButton>("copyToRight").isEnabled());
    const auto& lock = part<QToolButton>("lock");
    ASSERT_TRUE(lock.isVisible());
    Q_EMIT lock.menu()->aboutToShow();
    lock.menu()->actions().front()->trigger();
    EXPECT_TRUE(part<QPushButton>("copyToRight").isEnabled());
}

} // namespace
} // namespace viv::test
