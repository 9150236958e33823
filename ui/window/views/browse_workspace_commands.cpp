// The commands and search entries that apply to the current connection.
#include "ui/window/views/browse_workspace.h"

#include "ui/bridge/text.h"
#include "ui/common/views/command.h"
#include "ui/common/views/icons.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/connections/views/connector.h"
#include "ui/connections/views/lock_button.h"
#include "ui/tree/views/address_bar.h"
#include "ui/tree/views/node_tree.h"
#include "ui/tree/views/tree_menu.h"
#include "ui/window/views/command_registry.h"
#include "ui/window/views/dock.h"
#include "ui/window/views/status_line.h"
#include "ui/znode/views/node_page.h"
#include <QTabWidget>

namespace viv {

// Registers a command for each tab of the znode page that has none yet. Alt+1 to Alt+4 choose the value's
// view, so the first tab gets Alt+0 and the next ones get Alt+5 to Alt+9.
static void addZnodeTabCommands(QTabWidget& tabs) {
    const CommandSet set{tabs, MenuSection::ViewPages, CommandContext::Visible,
                         BrowseWorkspace::tr("Znode tab")};
    const auto select = [&tabs](int index) {
        tabs.setCurrentIndex((index + tabs.count()) % tabs.count());
        tabs.setFocus(Qt::ShortcutFocusReason);
    };
    if (tabs.actions().isEmpty()) {
        set.add("znode.tab.next", BrowseWorkspace::tr("Next tab"), nullptr, "Ctrl+PgDown",
                [&tabs, select] { select(tabs.currentIndex() + 1); });
        set.add("znode.tab.previous", BrowseWorkspace::tr("Previous tab"), nullptr, "Ctrl+PgUp",
                [&tabs, select] { select(tabs.currentIndex() - 1); });
    }
    for (int index = 0; index < tabs.count(); ++index) {
        const QString name = QLatin1String(tabs.widget(index)->metaObject()->className());
        const QString id = QStringLiteral("znode.tab.") + name.section(u':', -1);
        const int digit = index == 0 ? 0 : index + 4;
        if (findCommand(tabs, id) == nullptr)
            set.add(id, tabs.tabText(index), nullptr,
                    digit <= 9 ? QStringLiteral("Alt+%1").arg(digit) : QString(),
                    [select, index] { select(index); });
    }
}

void BrowseWorkspace::addConnectionCommands() {
    CommandSet{*this, MenuSection::LabOpen}.add("lab.start", tr("Start a lab"), "lab", "Ctrl+Shift+L",
                                                [this] { Q_EMIT startLabRequested(); });
    CommandSet{*this, MenuSection::FileOpen}.add("connection.open", tr("Connect…"), "connect", "Ctrl+O",
                                                 [this] { askToConnect(); });
    CommandSet set{.owner = *this, .section = MenuSection::FileConnection, .enabled = [this] {
                       return session() != nullptr;
                   }};
    set.add("connection.edit", tr("Edit connection…"), nullptr, {}, [this] { change(session()); });
    set.add("connection.diagnose", tr("Diagnose this connection…"), nullptr, "Ctrl+Shift+I",
            [this] { diagnose(session()); });
    set.add(
        "connection.certificate", tr("Server certificate…"), nullptr, "Ctrl+Shift+R",
        [this] { connector_->showServerCertificate(session()->options()); },
        [this] { return session() != nullptr && session()->options().tls; });
    status_->findChild<LockButton*>()->registerCommands();
    set.add(
        "connection.close", tr("Close this connection"), "close", "Ctrl+W",
        [this] { window_.perform(Request::Close); }, [this] { return session() != nullptr || !isVisible(); });
    set.section = MenuSection::WindowTabs;
    const auto step = [this](int by) {
        window_.perform(Request::ShowConnection);
        connections_->step(by);
    };
    set.add("connection.next", tr("Next connection"), nullptr, standardKeys(Shortcut::NextTab),
            [step] { step(1); });
    set.add("connection.previous", tr("Previous connection"), nullptr, standardKeys(Shortcut::PreviousTab),
            [step] { step(-1); });
    set.section = MenuSection::EditChanges;
    set.add("changes.undo", tr("Undo the last change"), "undo", standardKeys(QKeySequence::Undo),
            [this] { undoChange(); });
    set.section = MenuSection::ZnodeValue;
    set.add("value.save", tr("Save the value"), "save", standardKeys(QKeySequence::Save),
            [this] { page().save(); });
    set.enabled = [this] { return page().mayDo("review"); };
    set.add("value.review", tr("Review changes and save…"), nullptr, "Ctrl+Shift+S",
            [this] { page().reviewAndSave(); });
    set.add("value.collect", tr("Add the value to the pending changes"), nullptr, "Ctrl+Shift+P",
            [this] { page().collect(); });
}

void BrowseWorkspace::addViewCommands() {
    addTreeCommands(*this, *addressBar_, [this]() -> NodeTree& { return tree(); });
    CommandSet{*this, MenuSection::EditFind}.add("znode.search", tr("Search znodes…"), "search",
                                                 "Ctrl+Shift+F",
                                                 [this] { window_.perform(Request::Search); });
    // The classroom registers the same command for its own chart.
    CommandSet{*this, MenuSection::ViewPages, CommandContext::Visible}.add(
        "classroom.chart", tr("Show or hide the zxid chart"), nullptr, {},
        [this] { findCommand(*this, "panel.zxids")->trigger(); }, [this] { return !showsWelcome(); });
    const CommandSet panels{*this, MenuSection::WindowLayout};
    panels.add("panels.toggle", tr("Hide or show all panels"), nullptr, "Ctrl+Shift+H",
               [this] { work_->toggleAll(); });
    panels.add("panels.reset", tr("Reset the panel layout"), nullptr, {}, [this] { work_->putBack(); });
    connect(&window_.registry(), &CommandRegistry::aboutToCollect, this,
            [this] { addZnodeTabCommands(page().tabs()); });
    connect(&window_, &MainWindow::searchOpening, this, &BrowseWorkspace::addSearchEntries);
    connect(&window_, &MainWindow::pathEntered, this, [this](const QString& path) {
        if (session() != nullptr) tree().go(path);
    });
}

// Appends the tabs, the saved connections, the bookmarks and the znodes that the tree has loaded.
void BrowseWorkspace::addSearchEntries(std::vector<Command>& all) {
    constexpr std::size_t kZnodesAtMost = 10000;
    const QStringList titles = connections_->titles();
    for (int tab = 0; titles.size() > 1 && tab < titles.size(); ++tab)
        all.push_back({icon(QStringLiteral("connect")), titles[tab], tr("switch to this tab"), [this, tab] {
                           window_.perform(Request::ShowConnection);
                           connections_->bringToFront(tab);
                       }});
    for (int row = 0; row < saved_->rowCount(); ++row) {
        const Connection one = saved_->at(row);
        all.push_back({icon(QStringLiteral("connect")), tr("Open %1").arg(one.name), one.hosts,
                       [this, one] { connector_->open(one); }});
    }
    if (session() == nullptr) return;
    for (const std::string& path : addressBar_->bookmarks())
        all.push_back({icon(QStringLiteral("bookmark")), fromUtf8(path), tr("bookmark"),
                       [this, path] { tree().goExactly(path); }});
    for (const std::string& path : tree().model().loadedPaths(kZnodesAtMost))
        all.push_back({{}, fromUtf8(path), {}, [this, path] { tree().goExactly(path); }});
}

} // namespace viv
