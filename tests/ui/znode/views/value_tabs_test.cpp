// Tests the tabs of values, saving them together, and the row of controls above a value.
#include "tests/ui/support/keyboard_window.h"

#include "tests/ui/support/reviews.h"
#include "ui/common/views/command.h"
#include "ui/value/views/scintilla.h"

#include <QTabBar>
#include <QToolButton>

namespace viv::test {
namespace {

class ValueTabsTest : public KeyboardWindow {
  protected:
    void SetUp() override {
        KeyboardWindow::SetUp();
        for (const char* path : {"/a", "/b", "/c"})
            make(path, "old");
    }
    ZnodeEdits& edits() { return ZnodeEdits::of(*console->session()); }
    QTabBar& bar() { return *child<QTabBar>("valueTabBar"); }
    // Returns the paths of the tabs, with the preview in parentheses.
    std::string tabs() {
        std::string text;
        for (const auto& [path, isKept] : edits().tabs().all())
            text += isKept ? path : '(' + path + ')';
        return text;
    }
    void edit(const std::string& path, const char* text) {
        ASSERT_TRUE(go(path));
        focus(editor().edit());
        type(text);
    }
    void run(const char* id) {
        CommandAction* const command = findCommand(bar(), id);
        command->refresh();
        command->trigger();
    }
    void clickRow(const std::string& path, bool isDouble) {
        const QPoint row = tree().view().visualRect(tree().model().indexOf(path)).center();
        QTest::mouseClick(tree().view().viewport(), Qt::LeftButton, {}, row);
        if (isDouble) QTest::mouseDClick(tree().view().viewport(), Qt::LeftButton, {}, row);
    }
};

TEST_F(ValueTabsTest, AClickPreviewsAndAnEditOrADoubleClickKeeps) {
    ASSERT_TRUE(go("/c") && go("/a"));
    clickRow("/b", false);
    EXPECT_EQ(tabs(), "(/b)");
    clickRow("/a", true);
    edit("/b", "new ");
    ASSERT_TRUE(go("/c"));
    EXPECT_EQ(tabs(), "/a/b(/c)");
    EXPECT_EQ(bar().accessibleTabName(1), u"Znode /b, unsaved");

    QTest::mouseClick(&bar(), Qt::LeftButton, {}, bar().tabRect(0).topLeft() + QPoint(8, 8));
    EXPECT_EQ(page().shownPath(), "/a");
    EXPECT_EQ(tree().openPath(), "/a");
}

TEST_F(ValueTabsTest, EachTabKeepsItsCursorAndUndoSteps) {
    edit("/a", "1");
    send("End");
    type("2");
    send("Left");
    edit("/b", "3");

    send("Alt+PgUp");
    type("x");
    EXPECT_EQ(editor().edit().text(), "1oldx2");
    for (const char* text : {"1old2", "1old", "old"}) {
        send("Ctrl+Z");
        EXPECT_EQ(editor().edit().text(), text);
    }
    send("Alt+PgDown");
    EXPECT_EQ(editor().edit().text(), "3old");
}

TEST_F(ValueTabsTest, ClosingAsksAboutAnEditAndTheLastTabCanBeReopened) {
    edit("/a", "1");
    ASSERT_TRUE(go("/b"));
    send("Ctrl+Shift+W");
    ASSERT_EQ(page().path(), "/a");

    send("Ctrl+Shift+W");
    answer("confirmAction");
    EXPECT_EQ(tabs(), "");
    EXPECT_EQ(page().unsaved(), 0);
    EXPECT_FALSE(editor().isVisible());

    clickRow("/a", false);
    EXPECT_TRUE(wait([this] { return page().shownPath() == "/a"; }) && editorShows("old"));
}

TEST_F(ValueTabsTest, SavingThreeValuesTakesTwoActionsAndOneTransaction) {
    for (const char* path : {"/a", "/b", "/c"})
        edit(path, "new ");

    press("saveAll");
    EXPECT_EQ(reviewRows(), "Change /a, Change /b, Change /c");
    ASSERT_TRUE(applyReview("commit"));
    ASSERT_TRUE(wait([this] { return page().unsaved() == 0; }));
    for (const char* path : {"/a", "/b", "/c"}) {
        EXPECT_EQ(bytesOf(path), "new old");
        EXPECT_EQ(aclOf(path).stat.mzxid, aclOf("/a").stat.mzxid);
    }
    EXPECT_EQ(Journal::of(*console->session()).rowCount(), 1);

    editor().undo();
    EXPECT_EQ(editor().edit().text(), "old");
}

TEST_F(ValueTabsTest, SaveAllStopsAtABrokenValueAndSparesAChangedZnode) {
    make("/d", "{}");
    edit("/d", "[");
    edit("/a", "mine ");
    edit("/b", "mine ");
    setByOther("/a", "theirs");

    send("Alt+Shift+S");
    EXPECT_EQ(page().path(), "/d");
    EXPECT_TRUE(editor().note().startsWith(u"Not saved"));
    send("Ctrl+Z");

    send("Alt+Shift+S");
    EXPECT_EQ(reviewRows(), "(Change /a), Change /b");
    clickInReview("commit");
    ASSERT_TRUE(wait([this] { return page().unsaved() == 1; }));
    EXPECT_EQ(bytesOf("/a"), "theirs");
    EXPECT_EQ(bytesOf("/b"), "mine old");
}

TEST_F(ValueTabsTest, SaveAllWritesValuesThatExceedOneRequest) {
    const std::string large(600'000, 'x');
    for (const char* path : {"/a", "/b"}) {
        ASSERT_TRUE(go(path));
        page().edit()->type(large);
    }

    press("saveAll");
    EXPECT_TRUE(settledReview().review().plan().summary.splitsTransaction);
    ASSERT_TRUE(applyReview("commit"));
    EXPECT_TRUE(bytesOf("/a") == large && bytesOf("/b") == large);
    EXPECT_TRUE(wait([this] { return page().unsaved() == 0; }));
}

TEST_F(ValueTabsTest, TwoValuesAreEditedSideBySide) {
    edit("/a", "1");
    const ValueEditor* const left = &editor();
    edit("/b", "2");
    ValueEditor* const right = &editor();
    run("valueTab.beside");
    ASSERT_TRUE(wait([&] { return left->isVisible() && right->isVisible() && left->x() < right->x(); }));

    make("/empty");
    make("/empty/child");
    ASSERT_TRUE(go("/empty") && go("/c"));
    EXPECT_TRUE(right->isVisible() && !left->isVisible());
    EXPECT_FALSE(right->isAncestorOf(QApplication::focusWidget()));
    focus(right->edit());
    send("Ctrl+S");
    EXPECT_TRUE(serverHas("/b", "2old"));
    EXPECT_EQ(tree().openPath(), "/b");

    setByOther("/c", "live");
    EXPECT_TRUE(wait([this] { return *edits().editOf("/c").shown() == "live"; }));
    run("valueTab.beside");
    EXPECT_TRUE(wait([&] { return right->width() == page().valuePage().width(); }));
}

TEST_F(ValueTabsTest, OneRowPrecedesTheValue) {
    make("/config");
    for (const std::string service : {"/config/payment", "/config/orders"}) {
        make(service);
        make(service + "/application.yml", "spring:\n  datasource:\n    url: jdbc:mysql://db:3306/orders\n   "
                                           " password: hunter2\n    pool: 4\n");
        edit(service + "/application.yml", "# Edited\r");
    }

    const auto top = [this](const QWidget* widget) { return widget->mapTo(&page(), QPoint()).y(); };
    const QTabBar* const pages = page().tabs().tabBar();
    ASSERT_TRUE(wait([&] { return top(&editor().edit()) <= top(pages) + pages->height() + 2; }));
    for (const char* name : {"valueSummary", "reading", "revealSecrets", "save"}) {
        EXPECT_TRUE(child<QWidget>(name)->isVisible()) << name;
        EXPECT_GE(top(child<QWidget>(name)), top(pages)) << name;
        EXPECT_LT(top(child<QWidget>(name)), top(&editor())) << name;
    }

    EXPECT_FALSE(child<QWidget>("viewModes")->isVisible());
    send("Alt+2");
    EXPECT_TRUE(child<QWidget>("viewModes")->isVisible());
}

TEST_F(ValueTabsTest, ALongMissingPathDoesNotWidenTheWindow) {
    tree().goExactly("/" + std::string(785, 'n'));
    ASSERT_TRUE(wait([this] { return notice().contains(u"nnn") && page().edit()->isDeleted(); }));
    QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
    QCoreApplication::processEvents();
    EXPECT_EQ(console->window().width(), 1280);
    EXPECT_LT(console->window().minimumSizeHint().width(), 1280);
}

TEST_F(ValueTabsTest, TheTreeIsWideOnlyWhileItShowsLongNames) {
    const std::string path = "/a/" + std::string(120, 'n');
    make(path);
    ASSERT_TRUE(go("/b"));
    const int usual = tree().width();

    ASSERT_TRUE(go(path));
    ASSERT_TRUE(wait([&] { return tree().width() > usual; }));
    tree().view().collapse(tree().model().indexOf("/a"));
    EXPECT_TRUE(wait([&] { return tree().width() == usual; })) << tree().width() << " instead of " << usual;
}

TEST_F(ValueTabsTest, YamlFoldsAListThatIsNotIndentedAndAllBlocks) {
    make("/d.yml", "hosts:\n- name: a\n  port: 1\n\n- b\npool:\n  max: 1\n");
    ASSERT_TRUE(go("/d.yml"));
    const auto visibleLines = [view = qobject_cast<QsciScintilla*>(editor().edit().focusProxy())] {
        std::string lines;
        for (ulong line = 0; line < 7; ++line)
            if (view->SendScintilla(QsciScintilla::SCI_GETLINEVISIBLE, line) != 0)
                lines += std::to_string(line);
        return lines;
    };

    child<QAction>("fold")->trigger();
    EXPECT_EQ(visibleLines(), "056");
    child<QAction>("foldAll")->trigger();
    EXPECT_EQ(visibleLines(), "0123456");
    child<QAction>("foldAll")->trigger();
    EXPECT_EQ(visibleLines(), "05");
}

} // namespace
} // namespace viv::test
