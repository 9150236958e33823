// Tests the shortcuts, the focus, the warnings and the minimum size of the znode's pages.
#include "tests/ui/support/lab_window.h"

#include "ui/changes/views/write_confirmation.h"
#include "ui/common/views/style.h"
#include "ui/tree/views/create_dialog.h"
#include "ui/value/views/diff_dialog.h"

#include <QApplication>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QToolButton>

namespace viv::test {
namespace {

class ZnodePages : public LabWindow {
  protected:
    void openValue(const std::string& bytes) {
        make("/config", bytes);
        ASSERT_TRUE(go("/config"));
        ASSERT_TRUE(QTest::qWaitForWindowActive(&console->window()));
        editor().edit().setFocus();
    }
    QWidget* textView() { return editor().edit().focusProxy(); }
    // Presses Alt with a key, and returns true once the menu of the button has opened.
    bool opensMenu(char key, const QToolButton& button) {
        bool opened = false;
        QObject receiver;
        QObject::connect(button.menu(), &QMenu::aboutToShow, &receiver, [&] {
            opened = true;
            QTimer::singleShot(0, button.menu(), &QMenu::close);
        });
        QTest::keyClick(QApplication::focusWidget(), key, Qt::AltModifier);
        return wait([&] { return opened; });
    }
    static void expectFits(QWidget& widget, QSize limit) {
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
        const QSize least = widget.minimumSizeHint().expandedTo(widget.minimumSize());
        EXPECT_LE(least.width(), limit.width()) << widget.metaObject()->className();
        EXPECT_LE(least.height(), limit.height()) << widget.metaObject()->className();
    }
};

TEST_F(ZnodePages, AltROpensReadAs) {
    openValue("a=1\nb=2");
    EXPECT_TRUE(opensMenu('r', *child<QToolButton>("reading")));
    EXPECT_FALSE(editor().modified());
}

TEST_F(ZnodePages, TheShortcutOfAnUnavailableButtonTypesNothing) {
    openValue("plain text");
    ASSERT_FALSE(child<QMenu>("format")->menuAction()->isEnabled());
    for (const char key : {'f', '3', '4', 's', 'c'})
        QTest::keyClick(textView(), key, Qt::AltModifier);
    EXPECT_EQ(editor().edit().text(), "plain text");
}

TEST_F(ZnodePages, EnterInsertsTheLineEndOfTheValue) {
    int index = 0;
    for (const std::string end : {"\n", "\r\n", "\r"}) {
        const std::string path = "/lines" + std::to_string(++index);
        make(path, "a" + end + "b");
        ASSERT_TRUE(go(path));
        QTest::keyClick(textView(), Qt::Key_Return);
        EXPECT_EQ(editor().edit().text(), end + "a" + end + "b");
        page().edit()->discard();
    }
}

TEST_F(ZnodePages, DiscardLeavesTheFocusInTheValue) {
    openValue("old");
    editor().takeText("new");
    page().discard();
    EXPECT_FALSE(editor().modified());
    EXPECT_EQ(console->window().focusWidget(), textView());
}

TEST_F(ZnodePages, ARefusedSaveIsShownAsAnError) {
    openValue("{}");
    const auto colour = [this] {
        return child<QLabel>("note", &editor())->palette().color(QPalette::WindowText);
    };
    editor().takeText("{");
    page().save();
    EXPECT_EQ(colour(), themeOf(page()).crashed);
    editor().takeText("{}");
    editor().check();
    EXPECT_EQ(colour(), themeOf(page()).quiet);
}

TEST_F(ZnodePages, ProductionShowsAKnownConflictInsteadOfAConfirmation) {
    connectToProduction();
    openValue("old");
    editor().takeText("mine");
    setByOther("/config", "theirs");
    ASSERT_TRUE(wait([this] { return page().edit()->outdated(); }));

    page().save();
    ASSERT_TRUE(wait([this] { return page().findChild<QDialog*>() != nullptr; }));
    ASSERT_EQ(page().findChild<QDialog*>()->objectName().toStdString(), "conflict");
    EXPECT_EQ(bytesOf("/config"), "theirs");

    press("overwrite");
    EXPECT_TRUE(wait([this] { return bytesOf("/config") == "mine"; }));
}

TEST_F(ZnodePages, FindDoesNotCoverItsMatch) {
    openValue("wwwwwwwwwwwwwwww");
    editor().find();
    child<QLineEdit>("findWords")->setText(QStringLiteral("wwwwwwwwwwwwwwww"));
    const QImage image = editor().edit().grab().toImage();
    int outline = 0, filled = 0;
    const auto isMark = [&](int x, int y) { return image.pixelColor(x, y) == themeOf(page()).looking; };
    for (int y = 1; y + 1 < image.height(); ++y)
        for (int x = 1; x + 1 < image.width(); ++x)
            if (isMark(x, y)) ++(isMark(x - 1, y - 1) && isMark(x + 1, y + 1) ? filled : outline);
    EXPECT_GT(outline, 0);
    EXPECT_EQ(filled, 0);
}

TEST_F(ZnodePages, AclHeadersAreNotClipped) {
    openValue("");
    page().tabs().setCurrentWidget(&page().aclPage());
    const QHeaderView* header = page().aclPage().findChild<QTreeView*>()->header();
    for (int column = 0; column < header->count(); ++column)
        EXPECT_GE(header->sectionSize(column), header->sectionSizeHint(column)) << column;
}

TEST_F(ZnodePages, QuotaUsageStaysCurrentAndIsFlaggedAboveTheLimit) {
    openValue("");
    page().tabs().setCurrentWidget(&page().quotaPage());
    ASSERT_TRUE(wait([this] { return child<QPushButton>("quotaApply")->isEnabled(); }));
    child<QLineEdit>("hardCount")->setText(QStringLiteral("1"));
    press("quotaApply");
    ASSERT_TRUE(wait([this] { return page().quotaPage().quota().set; }));
    EXPECT_TRUE(child<QLabel>("quotaHelp")->text().contains(u"enforceQuota=true"));
    EXPECT_FALSE(child<QLabel>("quotaExcess")->isVisible());
    child<QLineEdit>("softBytes")->setText(QStringLiteral("77"));
    make("/config/child");
    ASSERT_TRUE(wait([this] { return child<QLabel>("quotaCount")->text() == u"2"; }));
    EXPECT_TRUE(child<QLabel>("quotaExcess")->isVisible());
    EXPECT_EQ(child<QLabel>("quotaExcess")->text(),
              QStringLiteral("The number of znodes (2) exceeds the hard limit of 1."));
    EXPECT_EQ(child<QLineEdit>("softBytes")->text(), u"77") << "the refresh keeps a typed limit";
}

TEST_F(ZnodePages, FitASmallWindowWithEveryBarShowing) {
    const std::string path = "/" + std::string(200, 'n');
    make(path, "{}", zk::jute::CreateMode::Ephemeral);
    ASSERT_TRUE(go(path));
    console->session()->unlockFor(std::chrono::minutes(5));
    editor().takeText("{");
    page().save();
    editor().find();
    ASSERT_FALSE(editor().note().isEmpty());
    expectFits(page(), {400, 230});

    page().setFixedSize(400, 230);
    for (QWidget* tab : std::initializer_list<QWidget*>{&editor(), &page().statPage(), &page().aclPage(),
                                                        &page().quotaPage()}) {
        page().tabs().setCurrentWidget(tab == &editor() ? &page().valuePage() : tab);
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
        EXPECT_EQ(tab->findChild<QScrollArea*>(QString(), Qt::FindDirectChildrenOnly)
                      ->horizontalScrollBar()
                      ->maximum(),
                  0)
            << tab->metaObject()->className();
    }

    page().edit()->discard();
}

TEST_F(ZnodePages, DialogsFitASmallScreen) {
    const std::string path = "/" + std::string(200, 'n');
    const QString shownPath = QString::fromStdString(path);
    Session& session = *console->session();
    session.setLabel(QStringLiteral("Shop"), true);
    auto* create = new CreateDialog(session, path, &page());
    auto* diff = new DiffDialog(shownPath, {"a", "b"}, QStringLiteral("Save"), &page());
    auto* conflict =
        new ConflictDialog(shownPath, {R"({"a":1})", R"({"a":2})", R"({"a":3})"}, {}, {}, &page());
    addWriteTarget(*diff, session, path);
    addWriteTarget(*conflict, session, path);
    confirmZnodeWrite(page(), session, path, QStringLiteral("Save?"), QStringLiteral("Save"), [] {});
    for (QDialog* dialog :
         std::initializer_list<QDialog*>{child<QDialog>("confirmation"), create, diff, conflict}) {
        dialog->show();
        expectFits(*dialog, {940, 500});
        dialog->reject();
    }
}

} // namespace
} // namespace viv::test
