// The Summary page on a real server.
#include "tests/ui/support/lab_window.h"

#include "ui/common/models/table_model.h"
#include "ui/common/views/table.h"
#include "ui/znode/views/summary_tab.h"

#include <QAbstractItemModelTester>
#include <QClipboard>
#include <QLabel>
#include <QPushButton>
#include <QTabWidget>
#include <QToolButton>

namespace viv::test {
namespace {

class Summaries : public LabWindow {
  protected:
    SummaryTab& tab() { return *page().findChild<SummaryTab*>(); }
    Table& table() { return *tab().currentTable(); }
    bool inFront() { return page().tabs().currentWidget() == &tab(); }
    // Waits until the Value column of the lock has these texts.
    bool showsContenders(const QString& expected) {
        return wait([&] {
            QStringList values;
            for (int row = 0; tab().currentTable() != nullptr && row < table().model()->rowCount(); ++row)
                values += table().model()->index(row, 2).data().toString();
            return values.join(u' ') == expected;
        });
    }
    void contend(const std::string& id) {
        make("/job/" + id + "__lock__", id, zk::jute::CreateMode::EphemeralSequential);
    }
    void openLock() {
        make("/job");
        for (const char* id : {"b", "c", "a"})
            contend(id);
        ASSERT_TRUE(go("/job"));
        ASSERT_TRUE(showsContenders(QStringLiteral("b c a")));
        ASSERT_TRUE(QTest::qWaitForWindowActive(&console->window()));
        table().setFocus();
    }
};

TEST_F(Summaries, SecretsAreMaskedUntilTheyAreRevealed) {
    make("/job");
    make("/job/a__lock__", "token=s3cret", zk::jute::CreateMode::EphemeralSequential);
    make("/other");
    ASSERT_TRUE(go("/job"));
    EXPECT_TRUE(showsContenders(QStringLiteral("token=***")));
    child<QPushButton>("revealSummarySecrets")->click();
    EXPECT_TRUE(showsContenders(QStringLiteral("token=s3cret")));
    ASSERT_TRUE(go("/other"));
    ASSERT_TRUE(go("/job"));
    EXPECT_TRUE(showsContenders(QStringLiteral("token=***")));
}

TEST_F(Summaries, ADubboProviderOpensOnItsParameters) {
    const std::string provider = "/providers/dubbo%3A%2F%2Fhost%3A20880%2Fshop.Greeter%3Ftimeout%3D3000";
    make("/providers", "127.0.0.1");
    make(provider, "127.0.0.1");
    ASSERT_TRUE(go(provider));
    ASSERT_TRUE(wait([this] { return tab().currentTable() != nullptr && table().model()->rowCount() == 1; }));
    EXPECT_TRUE(inFront());
    EXPECT_EQ(table().model()->index(0, 1).data().toString().toStdString(), "3000");

    page().tabs().setCurrentWidget(&page().valuePage());
    EXPECT_TRUE(page().tabs().isTabVisible(page().tabs().indexOf(&tab())));

    page().tabs().setCurrentWidget(&tab());
    ASSERT_TRUE(go("/providers"));
    EXPECT_FALSE(inFront());
}

TEST_F(Summaries, ALongNameKeepsBothEnds) {
    make("/job");
    make("/job/a__lock__", "first" + std::string(60, 'x') + "core_node7",
         zk::jute::CreateMode::EphemeralSequential);
    ASSERT_TRUE(go("/job"));
    const QLabel* const facts = child<QLabel>("summaryFacts");
    ASSERT_TRUE(wait([&] { return facts->text().contains(u"first"); }));
    EXPECT_TRUE(facts->text().contains(u"core_node7")) << facts->text().toStdString();
}

TEST_F(Summaries, TheNameOfAContenderIsShortenedAtItsStart) {
    openLock();
    const QAbstractItemModel& model = *table().model();
    const QModelIndex name = model.index(0, model.columnCount() - 1);
    ASSERT_TRUE(name.data().toString().contains(u"__lock__"));
    ASSERT_TRUE(name.data(kElideRole).isValid());
    EXPECT_EQ(name.data(kElideRole).toInt(), Qt::ElideLeft);
    EXPECT_FALSE(model.index(0, 2).data(kElideRole).isValid());
}

TEST_F(Summaries, ReplaceOnlyTheEmptyValueOfAParent) {
    openLock();
    EXPECT_TRUE(inFront());
    EXPECT_TRUE(child<QLabel>("summaryFacts")->text().startsWith(QStringLiteral("Holder:\u00a0b")));
    QTest::keyClick(&table(), Qt::Key_Down);
    QTest::keyClick(&table(), Qt::Key_C, Qt::ControlModifier);
    EXPECT_TRUE(QGuiApplication::clipboard()->text().startsWith(u"2\twaiting\tc\t"));
    QTest::keyClick(&table(), Qt::Key_Return);
    ASSERT_TRUE(wait([this] { return page().shownPath() == "/job/c__lock__0000000001"; }));
    EXPECT_FALSE(inFront());

    setByOther("/job", "note");
    ASSERT_TRUE(go("/job"));
    EXPECT_FALSE(inFront());
    page().tabs().setCurrentWidget(&tab());
    EXPECT_TRUE(showsContenders(QStringLiteral("b c a")));
}

TEST_F(Summaries, OpenTheZnodeOfARowThatIsDoubleClicked) {
    openLock();
    const QPoint row = table().visualRect(table().model()->index(2, 0)).center();
    QTest::mouseClick(table().viewport(), Qt::LeftButton, {}, row);
    QTest::mouseDClick(table().viewport(), Qt::LeftButton, {}, row);
    EXPECT_TRUE(wait([this] { return page().shownPath() == "/job/a__lock__0000000002"; }));
}

TEST_F(Summaries, LeaveTheEmptyValueEditable) {
    openLock();
    QTest::keyClick(&table(), 'x');
    EXPECT_FALSE(inFront());
    page().tabs().setCurrentWidget(&tab());
    QGuiApplication::clipboard()->setText(QStringLiteral("y"));
    QTest::keyClick(&table(), Qt::Key_V, Qt::ControlModifier);
    ASSERT_TRUE(wait([this] { return editor().text() == u"xy"; }));
    page().save();
    EXPECT_TRUE(wait([this] { return bytesOf("/job") == "xy" && !editor().modified(); }));

    page().tabs().setCurrentWidget(&tab());
    QTest::keyClick(&table(), Qt::Key_E, Qt::AltModifier);
    EXPECT_TRUE(wait([this] { return !inFront() && editor().isAncestorOf(QApplication::focusWidget()); }));
}

TEST_F(Summaries, KeepTheSelectionAndTheOrderWhenTheLockChanges) {
    openLock();
    const QAbstractItemModelTester tester(table().model(),
                                          QAbstractItemModelTester::FailureReportingMode::Fatal);
    table().sortByColumn(2, Qt::DescendingOrder);
    table().setCurrentIndex(table().model()->index(0, 2));
    contend("d");
    EXPECT_TRUE(
        ask<void>([](auto& client, auto done) { client.remove("/job/b__lock__0000000000", -1, done); }));
    ASSERT_TRUE(showsContenders(QStringLiteral("d c a")));
    EXPECT_EQ(table().currentIndex().data().toString(), u"c");
    EXPECT_EQ(table().currentIndex().siblingAtColumn(1).data().toString(), u"holding");
    // The tree does not watch the children of a collapsed znode, so only the interval finds this change.
    setByOther("/job/a__lock__0000000002", "e");
    EXPECT_TRUE(showsContenders(QStringLiteral("e d c")));
}

TEST_F(Summaries, AreReadAgainByTheRefreshButtonOfTheTree) {
    tab().loader().setLiveCondition([] { return false; });
    openLock();
    setByOther("/job/a__lock__0000000002", "e");

    for (QToolButton* button : console->window().findChildren<QToolButton*>())
        if (button->toolTip().contains(u"Refresh this subtree")) button->click();
    EXPECT_TRUE(showsContenders(QStringLiteral("b c e")));
}

TEST_F(Summaries, DropTheResultForThePreviousZnode) {
    openLock();
    SummaryLoader& loader = tab().loader();
    QStringList kinds;
    const QObject receiver;
    QObject::connect(&loader, &SummaryLoader::changed, &receiver, [&] {
        if (loader.summary() != nullptr) kinds += QString::fromStdString(loader.summary()->kind.id);
    });
    loader.open("/job");
    loader.open("/");
    ASSERT_TRUE(wait([&] { return loader.problem().contains(u"not a known structure"); }));
    EXPECT_TRUE(kinds.isEmpty());
    EXPECT_EQ(SummaryLoader::pauseMs(1000, false, true), 10'000);
    EXPECT_EQ(SummaryLoader::pauseMs(1000, true, true), 100'000);
}

} // namespace
} // namespace viv::test
