// Compares the manual with the real window in both languages: the sections that F1 opens, and the shortcuts.
#include "tests/ui/screens/tour.h"

#include "tests/core/tools/inspect/directory_builder.h"
#include "tests/manual/generated.h"
#include "ui/operate/views/directory_pages.h"
#include "ui/operate/views/ensemble_pages.h"
#include "ui/operate/views/operate_workspace.h"
#include "ui/window/views/command_registry.h"
#include "ui/window/views/dock.h"
#include "ui/window/views/help_window.h"

#include <QTabBar>
#include <QTabWidget>
#include <QTextBlock>

#include <algorithm>

namespace viv::test {
namespace {

// A console in which a lab and a data directory are open, so that all kinds of pages exist.
class ManualReader : public Tour {
  public:
    explicit ManualReader(const std::string& language)
        : Tour(
              QStringLiteral("light"), Letters::Latin, [](const QString&, QWidget&) {},
              QString::fromStdString(language)),
          folder(language == "en" ? "" : language + "/") {
        startLab();
        EXPECT_TRUE(go("/app"));
        files_.create("/a");
    }
    DirectoryPages& openDirectory() {
        DirectoryPages& pages = window().openDirectory(files_.location());
        EXPECT_TRUE(wait([&] { return pages.directory().tree() != nullptr; }));
        return pages;
    }
    HelpWindow& help() { return *window().findChild<HelpWindow*>(); }

    const std::string folder; // The language's folder in the manual.

  private:
    zk::inspect::DirectoryBuilder files_;
};

// Returns a page's headings as Qt's Markdown parser finds them.
QStringList manualHeadings(const std::string& page) {
    QTextDocument document;
    document.setMarkdown(QString::fromStdString(zk::test::manualText(page)));
    QStringList headings;
    for (QTextBlock block = document.begin(); block.isValid(); block = block.next())
        if (block.blockFormat().headingLevel() > 0) headings += block.text();
    return headings;
}

// Expects the help window to show the heading of this English link, in the reader's language.
void expectSection(ManualReader& reader, const QString& link) {
    SCOPED_TRACE(link.toStdString());
    const std::string page = link.section(u'#', 0, 0).toStdString();
    const QStringList english = manualHeadings(page);
    const auto heading =
        link.contains(u'#') ? std::ranges::find(english, link.section(u'#', 1), anchorOf) : english.begin();
    ASSERT_TRUE(heading != english.end());
    const ManualView& view = reader.help().view();
    EXPECT_EQ(view.textCursor().block().text().toStdString(),
              manualHeadings(reader.folder + page).value(heading - english.begin()).toStdString());
    EXPECT_TRUE(view.viewport()->rect().contains(view.cursorRect().center()));
}

// Returns the link for the widget's own class. The link of a parent widget does not count.
QString ownHelpLink(const QWidget& widget) {
    for (const HelpTopic& topic : HelpWindow::topics())
        if (widget.inherits(topic.className)) return QString::fromLatin1(topic.link);
    ADD_FAILURE() << widget.metaObject()->className() << " has no entry in HelpWindow::topics()";
    return {};
}

TEST(ContextHelp, EveryTopicOpensItsHeadingInBothLanguages) {
    for (const char* language : {"en", "zh_CN"}) {
        ManualReader reader(language);
        reader.window().showHelp();
        for (const HelpTopic& topic : HelpWindow::topics()) {
            reader.help().showPage(QString::fromLatin1(topic.link));
            expectSection(reader, QString::fromLatin1(topic.link));
        }
    }
}

TEST(ContextHelp, EveryPanelTabAndWorkspaceHasATopic) {
    ManualReader reader("en");
    ConsoleWindow& window = reader.window();
    window.perform(Workspace::Request::Search);
    for (const Dock* dock : window.findChildren<Dock*>())
        EXPECT_EQ(HelpWindow::pageAbout(dock->titleBarWidget()), ownHelpLink(*dock->panel()));

    QTabWidget& tabs = reader.page().tabs();
    for (int tab = 0; tab < tabs.count(); ++tab) {
        tabs.setCurrentIndex(tab);
        EXPECT_EQ(HelpWindow::pageAbout(tabs.tabBar()), ownHelpLink(*tabs.widget(tab)));
    }

    const auto expectHelpAbout = [&](const QWidget& page) {
        if (QWidget* focus = QApplication::focusWidget()) focus->clearFocus();
        window.showHelp();
        expectSection(reader, ownHelpLink(page));
    };
    const auto visitPages = [&](auto& pages) {
        auto* bar = reader.child<QTabBar>("operateTabs", &pages);
        for (int tab = 0; tab < bar->count(); ++tab) {
            bar->setCurrentIndex(tab);
            expectHelpAbout(pages.currentPage());
        }
    };

    window.showWorkspace(&window.classroom());
    expectHelpAbout(*window.workspace());
    window.showWorkspace(window.operate());
    ASSERT_NE(window.operate()->current(), nullptr);
    visitPages(*window.operate()->current());
    visitPages(reader.openDirectory());
}

TEST(GeneratedReference, Shortcuts) {
    for (const char* language : {"en", "zh_CN"}) {
        ManualReader reader(language);
        reader.openDirectory();
        // The shortcut for Quit depends on the desktop and on the version of Qt.
        (void)reader.window().registry().setShortcuts(*findCommand(reader.window(), "window.quit"), {});
        reader.window().showShortcuts();
        const std::string text = reader.help().view().page()->text.toStdString();
        zk::test::expectGeneratedBlock(reader.folder + "shortcuts.md", "shortcuts",
                                       text.substr(text.find('|')));
    }
}

} // namespace
} // namespace viv::test
