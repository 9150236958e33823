// The Search panel with several connections.
#include "tests/ui/support/lab_window.h"

#include "tests/ui/support/search_status.h"
#include "tree/acl.h"
#include "ui/tree/views/search_panel.h"

#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QSpinBox>

namespace viv::test {
namespace {

class SearchTabs : public LabWindow {
  protected:
    void SetUp() override {
        LabWindow::SetUp();
        make("/shop");
        make("/shop/needle");
        console->window().activateWindow();
        console->window().showSearch();
        panel = console->window().findChild<SearchPanel*>();
        field().setText(QStringLiteral("needle"));
    }
    QLineEdit& field() { return *child<QLineEdit>("text", panel); }
    QTreeView& results() { return *child<QTreeView>("results", panel); }
    QString label(const char* name) { return child<QLabel>(name, panel)->text(); }
    QString firstResult() { return results().model()->index(0, 0).data().toString(); }
    void search() { QTest::keyClick(&field(), Qt::Key_Return); }
    bool completes() {
        return wait([this] { return isCompleteSearch(label("state")); });
    }

    SearchPanel* panel = nullptr;
};

TEST_F(SearchTabs, EachConnectionHasItsOwnResults) {
    Session* const first = console->session();
    search();
    zk::client::Options below = options();
    below.connect.chroot = "/shop";
    Connection shop;
    shop.name = QStringLiteral("shop");
    shop.kind = Connection::Kind::Production;
    console->connectTo(below, shop);
    ASSERT_TRUE(connected());
    Session* const other = console->session();
    EXPECT_EQ(label("searchConnection"), u"PRODUCTION · shop ›");
    EXPECT_EQ(label("state") + firstResult(), QString());
    search();
    ASSERT_TRUE(completes());
    EXPECT_EQ(firstResult(), u"/needle");
    EXPECT_EQ(results().model()->rowCount(), 1);

    console->window().connections().bringToFront(first);
    ASSERT_TRUE(completes());
    EXPECT_EQ(firstResult(), u"/shop/needle");
    console->window().connections().bringToFront(other);
    search();
    console->closeSession(other);
    ASSERT_TRUE(wait([&] { return console->session() == first; }));
    search();
    ASSERT_TRUE(completes());
    EXPECT_EQ(firstResult(), u"/shop/needle");
}

TEST_F(SearchTabs, TheResultsDoNotDependOnWhereTheTextWasTyped) {
    make("/shop/depot", "consumer.timeout=3000");
    for (const auto& [text, matches] : {std::pair{u"depot timeout", 0},
                                        {u"3000 consumer", 0},
                                        {u"depot shop", 1},
                                        {u"timeout=3000", 1},
                                        {u"shop", 1},
                                        {u"shop/de", 1},
                                        {u"nee*", 1},
                                        {u"needle timeout", 0}}) {
        panel->searchEverywhere(QString::fromUtf16(text));
        ASSERT_TRUE(completes());
        EXPECT_EQ(results().model()->rowCount(), matches) << field().text().toStdString();

        panel->searchEverywhere(QStringLiteral("another text"));
        ASSERT_TRUE(completes());
        field().setText(QString::fromUtf16(text));
        search();
        ASSERT_TRUE(completes());
        EXPECT_EQ(results().model()->rowCount(), matches) << field().text().toStdString();
    }
}

TEST_F(SearchTabs, AReplacedSessionLeavesTheSearchIncomplete) {
    search();
    console->session()->retry();
    EXPECT_TRUE(label("state").contains(u"the connection was lost"));
    EXPECT_EQ(results().accessibleDescription(), QString());
    search();
    EXPECT_TRUE(completes());
}

TEST_F(SearchTabs, OffersToSearchBeyondItsLimit) {
    child<QSpinBox>("mostZnodes", panel)->setValue(1);
    search();
    ASSERT_TRUE(wait([this] { return child<QPushButton>("searchFurther", panel)->isVisible(); }));
    EXPECT_EQ(label("state"),
              u"No match in 1 znode. The rest was not searched, because of the limit on znodes.");
    EXPECT_EQ(results().accessibleDescription(), QString());

    child<QPushButton>("searchFurther", panel)->click();
    ASSERT_TRUE(completes());
    EXPECT_EQ(firstResult(), u"/shop/needle");
    EXPECT_FALSE(child<QPushButton>("searchFurther", panel)->isVisible());
}

TEST_F(SearchTabs, HasOneRowOfControlsAndItsLimitsInADialog) {
    auto* const limits = child<QPushButton>("limits", panel);
    for (const QWidget* control : limits->parentWidget()->findChildren<QWidget*>(Qt::FindDirectChildrenOnly))
        EXPECT_TRUE(wait([&] {
            return std::abs(control->geometry().center().y() - limits->geometry().center().y()) <= 1;
        }));

    limits->click();
    QDialog& dialog = *child<QDialog>("searchLimits", panel);
    ASSERT_TRUE(wait([&] { return QApplication::activeWindow() == &dialog; }));
    ASSERT_NE(dialog.focusWidget(), nullptr);
    QTest::keyClick(dialog.focusWidget(), Qt::Key_Down);
    EXPECT_EQ(limits->text(), u"Limited by age");

    for (int step = 0; step < 3; ++step) // The age has an amount and a unit.
        QTest::keyClick(dialog.focusWidget(), Qt::Key_Tab);
    EXPECT_EQ(dialog.focusWidget()->accessibleName(), u"Maximum number of znodes to search");
    QTest::keyClick(dialog.focusWidget(), Qt::Key_Return);
    EXPECT_FALSE(dialog.isVisible());
}

TEST_F(SearchTabs, OffersToAuthenticateForAProtectedSubtree) {
    make("/vault", "", zk::jute::CreateMode::Persistent,
         {{zk::jute::kPermCreate, {"world", "anyone"}},
          {zk::jute::kPermAll, {"digest", zk::tree::digestId("joe:pw")}}});
    make("/vault/gold");
    field().setText(QStringLiteral("gold"));
    search();
    ASSERT_TRUE(wait([this] { return child<QPushButton>("authenticateSearch", panel)->isVisible(); }));
    EXPECT_TRUE(label("state").endsWith(u"1 protected subtree was not searched."));
    EXPECT_EQ(results().accessibleDescription(), QString());

    child<QPushButton>("authenticateSearch", panel)->click();
    auto* const dialog = child<QDialog>("authenticate", panel);
    dialog->findChildren<QLineEdit*>().at(0)->setText(QStringLiteral("joe"));
    dialog->findChildren<QLineEdit*>().at(1)->setText(QStringLiteral("pw"));
    child<QPushButton>("yes", dialog)->click();
    ASSERT_TRUE(completes());
    EXPECT_EQ(firstResult(), u"/vault/gold");
}

TEST_F(SearchTabs, DownAndTabLeadToTheResults) {
    search();
    ASSERT_TRUE(completes() && wait([this] { return field().hasFocus(); }));
    while (!results().hasFocus() && panel->isAncestorOf(QApplication::focusWidget()))
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
    EXPECT_TRUE(results().hasFocus());
    field().setFocus();
    QTest::keyClick(&field(), Qt::Key_Down);
    ASSERT_TRUE(results().hasFocus());
    QTest::keyClick(&results(), Qt::Key_Return);
    EXPECT_TRUE(wait([this] { return tree().currentPath() == "/shop/needle"; }));
}

} // namespace
} // namespace viv::test
