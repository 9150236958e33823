// The help: F1, links, back and forward, and the search through all pages.
#include "tests/ui/support/fake_window.h"

#include "ui/common/models/theme.h"
#include "ui/window/views/help_window.h"

#include <QAbstractTextDocumentLayout>
#include <QApplication>
#include <QLineEdit>
#include <QListWidget>
#include <QScrollBar>
#include <QTextBlock>
#include <QToolButton>
#include <QTreeView>

namespace viv::test {
namespace {

class Help : public FakeWindow {
  protected:
    HelpWindow& open() {
        console->window().activateWindow();
        EXPECT_TRUE(wait([this] { return QApplication::activeWindow() == &console->window(); }));
        QTest::keyClick(&console->window(), Qt::Key_F1);
        auto* help = child<HelpWindow>(&console->window(), "help");
        if (help == nullptr) throw std::runtime_error("F1 opens nothing");
        EXPECT_TRUE(wait([help] { return QApplication::activeWindow() == help; }));
        return *help;
    }
    static std::string file(HelpWindow& help) {
        return help.view().page() == nullptr ? "" : help.view().page()->file.toStdString();
    }
    // Clicks the link with the mouse, at the position where it is drawn.
    static void click(ManualView& view, const QString& link) {
        for (QTextBlock block = view.document()->begin(); block.isValid(); block = block.next())
            for (auto part = block.begin(); !part.atEnd(); ++part) {
                if (part.fragment().charFormat().anchorHref() != link) continue;
                QTextCursor at(view.document());
                at.setPosition(part.fragment().position() + 1);
                view.setTextCursor(at);
                view.ensureCursorVisible();
                QTest::qWait(0); // Let the view repaint.
                QTest::mouseClick(view.viewport(), Qt::LeftButton, {}, view.cursorRect(at).center());
                return;
            }
        FAIL() << "no link to " << link.toStdString();
    }
};

TEST_F(Help, F1OpensThePageAboutWhatIsInFocus) {
    EXPECT_EQ(file(open()), "tutorial.md");
    startLab();
    tree().view().setFocus();
    HelpWindow& help = open();
    EXPECT_EQ(file(help), "browse.md");
    const int aboutTheTree = help.view().textCursor().position();
    page().editor().edit().setFocus();
    EXPECT_EQ(file(open()), "browse.md");
    EXPECT_GT(help.view().textCursor().position(), aboutTheTree);
}

TEST_F(Help, ALinkLeadsToItsPageAndBack) {
    HelpWindow& help = open();
    help.showPage(QStringLiteral("index.md"));
    click(help.view(), QStringLiteral("browse.md"));
    EXPECT_EQ(file(help), "browse.md");
    EXPECT_EQ(help.list().currentItem()->text(), help.view().page()->title);
    child<QToolButton>(&help, "back")->click();
    EXPECT_EQ(file(help), "index.md");
    QTest::keyClick(&help.view(), Qt::Key_Right, Qt::AltModifier);
    EXPECT_EQ(file(help), "browse.md");
}

TEST_F(Help, ALinkLeadsToItsHeading) {
    HelpWindow& help = open();
    help.view().setSource(QUrl(QStringLiteral("qrc:/help/formats.md#recordings")));
    EXPECT_EQ(help.view().textCursor().block().text(), QStringLiteral("Recordings"));
}

TEST_F(Help, ATableShowsPipesWithoutTheirEscapes) {
    HelpWindow& help = open();
    help.showPage(QStringLiteral("shell.md"));
    EXPECT_TRUE(help.view().toPlainText().contains(u"set path data|-file file"));
    EXPECT_FALSE(help.view().toPlainText().contains(u"\\|"));
}

TEST_F(Help, SearchFindsThePageAndThePosition) {
    HelpWindow& help = open();
    QTest::keyClick(&help, Qt::Key_F, Qt::ControlModifier);
    ASSERT_TRUE(help.line().hasFocus());
    QTest::keyClicks(&help.line(), QStringLiteral("vivarium.ini"));
    QStringList found;
    for (int row = 0; row < help.list().count(); ++row)
        found += help.list().item(row)->data(Qt::UserRole).toString();
    EXPECT_TRUE(found.contains(QStringLiteral("files.md"))) << found.join(QLatin1Char(' ')).toStdString();
    EXPECT_FALSE(found.contains(QStringLiteral("browse.md")));
    QTest::keyClick(&help.line(), Qt::Key_Return);
    EXPECT_EQ(file(help), found.first().toStdString());
    EXPECT_EQ(help.view().textCursor().selectedText(), QStringLiteral("vivarium.ini"));
    help.line().setText(QStringLiteral("xylophone"));
    EXPECT_EQ(help.list().count(), 1);
    QTest::keyClick(&help.line(), Qt::Key_Return); // There is no match to go to.
    EXPECT_EQ(file(help), found.first().toStdString());
}

TEST_F(Help, EveryPageIsShownAndFollowsTheTheme) {
    HelpWindow& help = open();
    const Manual manual(QStringLiteral(":/help"));
    ASSERT_GT(manual.pages().size(), 10U);
    for (const ManualPage& page : manual.pages()) {
        help.showPage(page.file);
        EXPECT_TRUE(page.text.startsWith(QStringLiteral("# ") + help.view().document()->begin().text()))
            << page.file.toStdString();
    }

    help.showPage(QStringLiteral("shell.md"));
    const auto ground = [&] {
        for (QTextBlock block = help.view().document()->begin(); block.isValid(); block = block.next())
            if (block.blockFormat().hasProperty(QTextFormat::BlockCodeFence))
                return block.blockFormat().background().color();
        return QColor();
    };
    EXPECT_EQ(ground(), lightTheme().raised);

    Q_EMIT console->window().themeAsked(darkTheme().name);
    EXPECT_TRUE(wait([&] { return ground() == darkTheme().raised; }));
    Q_EMIT console->window().themeAsked(lightTheme().name);
}

TEST_F(Help, ScreenshotsAreAsWideAsTheText) {
    HelpWindow& help = open();
    help.showPage(QStringLiteral("tutorial.md"));
    for (const int width : {700, 1100}) {
        help.resize(width, 600);
        int images = 0;
        for (QTextBlock block = help.view().document()->begin(); block.isValid(); block = block.next()) {
            if (!block.text().startsWith(QChar::ObjectReplacementCharacter)) continue;
            ++images;
            help.view().document()->documentLayout()->blockBoundingRect(block); // This lays out the block.
            EXPECT_NEAR(block.layout()->lineAt(0).naturalTextWidth(), help.view().viewport()->width() - 40,
                        1);
        }
        EXPECT_GT(images, 0);
        EXPECT_EQ(help.view().horizontalScrollBar()->maximum(), 0);
    }
}

// One layout pass per table cell would freeze the window for seconds.
TEST_F(Help, ALongPageIsLaidOutAsAWhole) {
    HelpWindow& help = open();
    int layouts = 0;
    QObject::connect(help.view().document()->documentLayout(),
                     &QAbstractTextDocumentLayout::documentSizeChanged, &help, [&] { ++layouts; });
    help.showPage(QStringLiteral("configuration.md"));
    EXPECT_LT(layouts, 10);
}

TEST_F(Help, BackAndANewThemeKeepTheScrollPosition) {
    HelpWindow& help = open();
    QScrollBar& bar = *help.view().verticalScrollBar();
    const auto end = [&] {
        return qRound(help.view().document()->size().height()) - help.view().viewport()->height();
    };
    for (const char* page : {"commands.md", "security.md", "json.md"}) {
        help.showPage(QString::fromLatin1(page));
        bar.setValue(bar.maximum());
        EXPECT_EQ(bar.value(), end()) << page;
        help.showPage(QStringLiteral("browse.md"));
        child<QToolButton>(&help, "back")->click();
        EXPECT_EQ(bar.value(), end()) << page;
    }
    Q_EMIT console->window().themeAsked(darkTheme().name);
    EXPECT_TRUE(wait([&] { return themeOf(help.palette()).name == darkTheme().name; }));
    EXPECT_EQ(bar.value(), end());
    Q_EMIT console->window().themeAsked(lightTheme().name);
}

} // namespace
} // namespace viv::test
