// Ways to a znode on a real server: odd names, the address bar, back and forward, bookmarks, search, and an
// ACL in the way.
#include "tests/ui/support/tree_window.h"
#include "ui/common/views/style.h"
#include "ui/tree/views/address_bar.h"
#include "ui/tree/views/search_panel.h"
#include "ui/tree/views/tree_bar.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QCheckBox>
#include <QClipboard>
#include <QDialog>
#include <QLabel>
#include <QSpinBox>
#include <QToolButton>

namespace viv::test {
namespace {

using zk::jute::CreateMode;

using TreePaths = TreeWindow;

TEST_F(TreePaths, OddNamesSurvive) {
    make("/odd");
    const std::vector<std::string> names{"two words", " ends with blanks  ",      "50%25 off",
                                         "a%2Fb",     "\xe8\x8a\x82\xe7\x82\xb9", "quote\"s'"};
    for (const std::string& name : names)
        make("/odd/" + name, "of " + name);
    ASSERT_TRUE(openBranch("/odd", int(names.size())));
    for (const std::string& name : names) {
        const std::string path = "/odd/" + name;
        ASSERT_TRUE(go(path)) << name;
        tree().copyPath();
        EXPECT_EQ(QApplication::clipboard()->text().toStdString(), path);
        // What stands in the address bar leads there again.
        ASSERT_TRUE(go("/odd"));
        console->window().findChild<AddressBar*>()->showPath(path);
        Q_EMIT child<QLineEdit>("address")->returnPressed();
        EXPECT_TRUE(wait([&] { return tree().currentPath() == path; })) << name;
    }
    const auto shown = [this](const char* path) {
        return model().indexOf(path).data().toString().toStdString();
    };
    EXPECT_EQ(shown("/odd/a%2Fb"), "a/b");
    EXPECT_EQ(shown("/odd/50%25 off"), "50% off");
    tree().setDecoded(false);
    EXPECT_EQ(shown("/odd/a%2Fb"), "a%2Fb");
    EXPECT_EQ(model().pathOf(model().indexOf("/odd/a%2Fb")), "/odd/a%2Fb") << "a view only";
    // And go, through the preview.
    ASSERT_TRUE(go("/odd/two words"));
    tree().remove();
    ASSERT_TRUE(press(child<QPushButton>("delete", &tree())));
    EXPECT_TRUE(wait([this] { return !exists("/odd/two words"); }));
}

TEST_F(TreePaths, BackAndForwardThroughWhereOneHasBeen) {
    for (const char* path : {"/a", "/b", "/c"})
        make(path);
    for (const char* path : {"/a", "/b", "/c"})
        ASSERT_TRUE(go(path));
    const auto at = [this](const char* path) { return wait([&] { return tree().currentPath() == path; }); };
    tree().step(-1);
    EXPECT_TRUE(at("/b"));
    tree().step(-1);
    EXPECT_TRUE(at("/a"));
    tree().step(1);
    EXPECT_TRUE(at("/b"));
    ASSERT_TRUE(go("/a"));
    EXPECT_FALSE(tree().canStep(1)) << "from there one went another way";
    console->window().activateWindow();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&console->window()));
    QTest::keyClick(&tree().view(), Qt::Key_Left, Qt::AltModifier);
    EXPECT_TRUE(at("/b"));
}

TEST_F(TreePaths, BookmarksAreThereAtTheNextStart) {
    make("/kept  here ");
    ASSERT_TRUE(go("/kept  here "));
    auto* bar = console->window().findChild<AddressBar*>();
    bar->bookmark();
    EXPECT_EQ(bar->bookmarks(), std::vector<std::string>{"/kept  here "});
    tree().toggleColumn(TreeModel::Size);
    second.reset();
    TearDown();
    SetUp();
    bar = console->window().findChild<AddressBar*>();
    EXPECT_EQ(bar->bookmarks(), std::vector<std::string>{"/kept  here "});
    EXPECT_FALSE(tree().view().isColumnHidden(TreeModel::Size)) << "columns are remembered";
    if (!exists("/kept  here ")) make("/kept  here "); // a server in memory has forgotten it
    auto* button = child<QToolButton>("openBookmark", &console->window());
    ASSERT_NE(button, nullptr);
    ASSERT_TRUE(wait([&] { return button->isVisible(); })) << "it is in sight, in no menu";
    button->click();
    ASSERT_TRUE(wait([this] { return tree().currentPath() == "/kept  here "; }));
    bar->bookmark();
    EXPECT_TRUE(bar->bookmarks().empty());
    EXPECT_TRUE(wait([this] { return child<QToolButton>("openBookmark", &console->window()) == nullptr; }));
}

TEST_F(TreePaths, SearchFindsNamesAndValuesWithinItsBudget) {
    make("/app");
    make("/app/Needle-1");
    make("/app/hay", "in it a needle, sharp");
    make("/app/deep");
    make("/app/deep/needle-22", "nothing");
    console->window().showSearch();
    auto* panel = console->window().findChild<SearchPanel*>();
    panel->prepare(console->session(), "/app");
    auto* results = child<QTreeView>("results", panel);
    auto* state = child<QLabel>("state", panel);
    auto* go = child<QPushButton>("go", panel);
    const auto look = [&](const QString& text) {
        child<QLineEdit>("text", panel)->setText(text);
        go->click();
        return wait([&] { return go->text() == SearchPanel::tr("&Search") && !state->text().isEmpty(); })
                   ? results->model()->rowCount()
                   : -1;
    };
    EXPECT_EQ(look(QStringLiteral("needle")), 2);
    child<QCheckBox>("values", panel)->setChecked(true);
    EXPECT_EQ(look(QStringLiteral("needle")), 3);
    EXPECT_TRUE(state->text().startsWith(u"3 matches. "));
    child<QCheckBox>("capitals", panel)->setChecked(true);
    EXPECT_EQ(look(QStringLiteral("needle")), 2);
    child<QCheckBox>("expression", panel)->setChecked(true);
    EXPECT_EQ(look(QStringLiteral("needle-\\d\\d$")), 1);
    Q_EMIT results->activated(results->model()->index(0, 0));
    EXPECT_TRUE(wait([this] { return tree().currentPath() == "/app/deep/needle-22"; }));
    look(QStringLiteral("("));
    EXPECT_TRUE(state->text().contains(QStringLiteral("regular expression"))) << state->text().toStdString();
    child<QSpinBox>("mostZnodes", panel)->setValue(2);
    look(QStringLiteral("deep"));
    EXPECT_TRUE(state->text().contains(QStringLiteral("the limit on znodes"))) << state->text().toStdString();
}

TEST_F(TreePaths, AProtectedZnodeIsOpenedInPlaceWithAnotherIdentity) {
    make("/vault");
    make("/vault/gold");
    giveToJoe("/vault");
    ASSERT_TRUE(wait([this] { return model().indexOf("/vault").isValid(); }));
    ASSERT_TRUE(go("/"));
    tree().refresh(); // no watch tells of an ACL
    EXPECT_TRUE(wait([this] { return model().indexOf("/vault").data(TreeModel::ProtectedRole).toBool(); }))
        << "a padlock before anybody tries";
    tree().view().expand(model().indexOf("/vault"));
    auto* bar = tree().findChild<TreeBar*>();
    ASSERT_TRUE(wait(
        [&] { return bar->isVisible() && bar->accessibleDescription().contains(QStringLiteral("/vault")); }));
    ASSERT_TRUE(press(child<QPushButton>("yes", bar)));
    auto* dialog = child<QDialog>("authenticate", &tree());
    ASSERT_NE(dialog, nullptr);
    EXPECT_TRUE(std::ranges::any_of(dialog->findChildren<QLabel*>(), [](const QLabel* label) {
        return label->text().contains(u"a digest user who has access to /vault");
    })) << "The dialog also opens for znodes that everyone can read.";
    child<QLineEdit>("user", dialog)->setText(QStringLiteral("joe"));
    child<QLineEdit>("password", dialog)->setText(QStringLiteral("secret"));
    ASSERT_TRUE(press(child<QPushButton>("yes", dialog)));
    EXPECT_TRUE(wait([this] { return shownBelow("/vault") == std::vector<std::string>{"gold"}; }));
    EXPECT_TRUE(wait([this] { return !model().indexOf("/vault").data(TreeModel::ProtectedRole).toBool(); }));
    ASSERT_TRUE(go("/vault"));
    auto* mayDo = child<QLabel>("mayDo", &console->window().page());
    ASSERT_NE(mayDo, nullptr);
    EXPECT_TRUE(wait([&] {
        return mayDo->text().contains(QStringLiteral("digest:joe")) &&
               !mayDo->text().contains(QStringLiteral(": none"));
    })) << mayDo->text().toStdString();
}

TEST_F(TreePaths, APadlockLeadsToTheIdentityThatOpensIt) {
    make("/vault");
    giveToJoe("/vault");
    ASSERT_TRUE(wait([this] { return model().indexOf("/vault").isValid(); }));
    ASSERT_TRUE(go("/"));
    tree().refresh();
    ASSERT_TRUE(wait([this] { return model().indexOf("/vault").data(TreeModel::ProtectedRole).toBool(); }));
    QTreeView& view = tree().view();
    const QRect row = view.visualRect(model().indexOf("/vault"));
    const int name = QFontMetrics(fixedFont()).horizontalAdvance(QStringLiteral("vault"));
    QTest::mouseClick(view.viewport(), Qt::LeftButton, {}, {row.left() + name / 2, row.center().y()});
    EXPECT_EQ(child<QDialog>("authenticate", &tree()), nullptr) << "a click on its name opens it";
    QTest::mouseClick(view.viewport(), Qt::LeftButton, {}, {row.left() + name + 20, row.center().y()});
    QPointer<QDialog> dialog = child<QDialog>("authenticate", &tree());
    ASSERT_NE(dialog, nullptr);
    dialog->reject();
    ASSERT_TRUE(wait([&] { return dialog.isNull(); }));
    QTest::keyClick(&view, Qt::Key_Return);
    EXPECT_NE(child<QDialog>("authenticate", &tree()), nullptr) << "and so does the keyboard";
}

} // namespace
} // namespace viv::test
