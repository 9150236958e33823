#include "ui/window/views/browse_workspace.h"

#include "ui/bridge/text.h"
#include "ui/browser/views/browser.h"
#include "ui/browser/views/compare_dialog.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/browser/views/empty_lab_bar.h"
#include "ui/changes/views/mask_warning.h"
#include "ui/common/models/name_display.h"
#include "ui/common/models/settings.h"
#include "ui/common/models/shared_file.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/command.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/notice_bar.h"
#include "ui/common/views/overflow_area.h"
#include "ui/common/views/question.h"
#include "ui/common/views/style.h"
#include "ui/common/views/success_message.h"
#include "ui/connections/models/connection_list.h"
#include "ui/connections/models/connection_text.h"
#include "ui/connections/views/connections_panel.h"
#include "ui/connections/views/connector.h"
#include "ui/connections/views/lock_button.h"
#include "ui/connections/views/login.h"
#include "ui/labs/views/ensemble_panel.h"
#include "ui/labs/views/lab_menu.h"
#include "ui/labs/views/server_page.h"
#include "ui/monitoring/views/member_cards.h"
#include "ui/tree/models/bookmarks.h"
#include "ui/tree/views/address_bar.h"
#include "ui/tree/views/bookmark_bar.h"
#include "ui/tree/views/node_tree.h"
#include "ui/tree/views/search_panel.h"
#include "ui/tree/views/tree_menu.h"
#include "ui/window/views/command_registry.h"
#include "ui/window/views/dock.h"
#include "ui/window/views/status_line.h"
#include "ui/window/views/welcome.h"
#include "ui/window/views/work_splitter.h"
#include "ui/znode/views/node_page.h"

#include <QApplication>
#include <QStatusBar>
#include <QTabWidget>
#include <QToolButton>
#include <QTreeView>
#include <QVBoxLayout>

namespace viv {

// Registers a command for each tab of the znode page that has none yet. Alt+1 to Alt+4 choose the value's
// view, so the first tab gets Alt+0 and the next ones get Alt+5 to Alt+9.
static void addZnodeTabCommands(NodePage& page) {
    QTabWidget& tabs = page.tabs();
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
        // Users' shortcuts refer to two tabs by the IDs with which they were released.
        QString name = QString::fromLatin1(tabs.widget(index)->metaObject()->className()).section(u':', -1);
        if (name == u"HistoryTab") name = QStringLiteral("LabHistoryTab");
        if (name == u"ValuePanes") name = QStringLiteral("ValueEditor");

        const QString id = QStringLiteral("znode.tab.") + name;
        const int digit = index == 0 ? 0 : index + 4;
        if (findCommand(tabs, id) == nullptr)
            set.add(id, tabs.tabText(index), nullptr,
                    digit <= 9 ? QStringLiteral("Alt+%1").arg(digit) : QString(), [&page, select, index] {
                        if (index == 0)
                            page.focusEditor();
                        else
                            select(index);
                    });
    }
}

BrowseWorkspace::BrowseWorkspace(MainWindow& window, Settings& settings, Connections& saved)
    : QStackedWidget(&window), window_(window), settings_(&settings), saved_(&saved),
      bookmarks_(new Bookmarks(settings.file(), this)), connector_(new Connector(window)),
      welcome_(new Welcome(saved, settings.file(), this)), status_(new StatusLine(this)),
      toolBar_(new QWidget(this)), addressBar_(new AddressBar(toolBar_)) {
    fillToolBar();
    window.addWorkspace(*this, "workspace.browse", tr("Browse"), "Ctrl+1");
    window.statusBar()->addWidget(status_, 1);
    addWidget(new OverflowArea(welcome_, kSmallestPage, this));
    addConnectionCommands();
    makeWork();
    addViewCommands();
    connectLabs();
    connectConnections();
    connectSavedLists();
    connect(&window, &MainWindow::workspaceChanged, this, [this] {
        showTitle();
        status_->setOnlyForMessages(!window_.usesCurrentConnection());
    });
    followSettings();
    reportMaskedCopies(*this, [this](const QString& sentence) { done().showMessage(sentence); });
    showWelcomeOrWork();
}

// The toolbar has one row, so that its height does not depend on the current connection's bookmarks.
void BrowseWorkspace::fillToolBar() {
    auto* row = makeInnerRow(toolBar_, 2);
    row->addWidget(addressBar_, 3);
    row->addWidget(new BookmarkBar(*addressBar_, toolBar_), 2);
    toolButtons_ = new QWidget(toolBar_);
    row->addWidget(toolButtons_);

    auto* buttons = makeInnerRow(toolButtons_, 2);
    const auto add = [&](const QString& iconName, const QString& label, const char* command) {
        QToolButton* const button = makeIconButton(iconName, label, toolButtons_);
        button->setObjectName(iconName + QStringLiteral("Tool"));
        connect(button, &QToolButton::clicked, this, [this, command] {
            CommandAction* const action = findCommand(*this, command);
            action->refresh();
            action->trigger();
        });
        buttons->addWidget(button);
    };
    add(QStringLiteral("search"), tr("Search znodes (Ctrl+Shift+F)"), "znode.search");
    add(QStringLiteral("compare"), tr("Compare this subtree…"), "znode.compare");
}

// The column shows either the servers of a lab, or those of a connection above the list of open labs.
QWidget* BrowseWorkspace::makeServersColumn() {
    auto* servers = new QWidget(this);
    members_ = new MemberCards(servers);
    members_->hide();
    ensemble_ = new EnsemblePanel(servers);
    auto* column = makeInnerColumn(servers, 0);
    column->addWidget(members_, 1);
    column->addWidget(ensemble_);
    return servers;
}

void BrowseWorkspace::makeWork() {
    QWidget* const servers = makeServersColumn();
    connections_ = new ConnectionTabs(window_.notices(), this);
    savedPanel_ = new ConnectionsPanel(*saved_, settings_->file(), this);
    emptyLab_ = new EmptyLabBar(this);

    auto* centre = new QWidget(this);
    auto* centreColumn = makeInnerColumn(centre, 0);
    centreColumn->addWidget(connections_, 1);
    centreColumn->addWidget(emptyLab_);

    // In a low window, a panel that the user opens still gets a usable height.
    constexpr int kLowestCentre = 140;
    work_ = new DockArea(new OverflowArea(centre, {kSmallestPage.width(), kLowestCentre}, this), this);
    across_ = new WorkSplitter(servers, savedPanel_, work_, this);
    addWidget(across_);

    connect(members_, &MemberCards::operateRequested, this, &BrowseWorkspace::healthRequested);
    connect(status_, &StatusLine::draftsRequested, this, &BrowseWorkspace::draftsRequested);
    connect(status_, &StatusLine::operateRequested, this, &BrowseWorkspace::healthRequested);
}

void BrowseWorkspace::connectLabs() {
    LabMenu* const menu = &ensemble_->menu();
    connect(welcome_, &Welcome::startLabAsked, this, &BrowseWorkspace::startLabRequested);
    connect(welcome_, &Welcome::newLabAsked, menu, &LabMenu::newLabRequested);
    connect(welcome_, &Welcome::labsAsked, menu, &LabMenu::labsRequested);

    // A command from another workspace may ask for confirmation in the sidebar.
    connect(ensemble_->findChild<Question*>(), &Question::focusRequested, this, [this] {
        // The classroom can show another lab than the current tab does.
        if (!isVisible() && ensemble_->lab() != nullptr) Q_EMIT labRequested(ensemble_->lab());
        window_.showWorkspace(this);
    });

    connect(emptyLab_, &EmptyLabBar::samplesRequested, menu, &LabMenu::samplesRequested);
    connect(emptyLab_, &EmptyLabBar::clientSettingsRequested, menu, &LabMenu::clientSettingsRequested);
    connect(work_, &DockArea::focusLost, this, [this] { tree().view().setFocus(); });

    connect(ensemble_, &EnsemblePanel::startLabAsked, this, &BrowseWorkspace::startLabRequested);
    connect(ensemble_, &EnsemblePanel::browseAsked, this, &BrowseWorkspace::labRequested);
    connect(ensemble_, &EnsemblePanel::labsAsked, menu, &LabMenu::labsRequested);
    connect(ensemble_, &EnsemblePanel::serverAsked, this,
            [this](OpenLab* lab, zk::Sid sid) { (new ServerPage(*lab, sid, &window_))->show(); });
}

void BrowseWorkspace::connectConnections() {
    connect(connector_, &Connector::said, &window_, &MainWindow::say);
    connect(connector_, &Connector::duplicated, bookmarks_, &Bookmarks::copy);
    connect(connector_, &Connector::removedChanged, this, &BrowseWorkspace::offerRestore);

    connect(connections_, &ConnectionTabs::done, this, [this](const QString& sentence, bool undoable) {
        done().showMessage(sentence, undoable ? [this] { undoChange(); } : std::function<void()>());
    });
    connect(connections_, &ConnectionTabs::opened, this,
            [this](const std::string& path) { addressBar_->showPath(path); });
    connect(connections_, &ConnectionTabs::currentChanged, this, &BrowseWorkspace::showConnection);
    connect(connections_, &ConnectionTabs::closeAsked, this, &BrowseWorkspace::askToClose);
    connect(connections_, &ConnectionTabs::diagnosisAsked, this, &BrowseWorkspace::diagnose);
    connect(connections_, &ConnectionTabs::changeAsked, this, &BrowseWorkspace::change);
    connect(connections_, &ConnectionTabs::certificateAsked, connector_,
            [this](Session* of) { connector_->showServerCertificate(of->options()); });
}

void BrowseWorkspace::followSettings() {
    across_->follow(*saved_);
    connector_->setSaved(saved_);
    connections_->setSaved(saved_);
    connections_->setSettings(settings_);
    addressBar_->setBookmarks(bookmarks_);

    // Each store emits changed() before notKept(), so the notice remains until the next change.
    const auto report = [this] {
        window_.say(settings_->notKeptSentence())
            ->until(settings_, &Settings::changed)
            ->until(bookmarks_, &Bookmarks::changed)
            ->until(saved_, &Connections::changed);
    };
    connect(settings_, &Settings::notKept, this, report);
    connect(bookmarks_, &Bookmarks::notKept, this, report);
    connect(saved_, &Connections::notKept, this, report);

    connect(settings_, &Settings::changedElsewhere, saved_, &Connections::readAgain);
    connect(settings_, &Settings::changedElsewhere, bookmarks_, &Bookmarks::readAgain);
}

void BrowseWorkspace::createPages() {
    addZnodeTabCommands(page());
}

bool BrowseWorkspace::perform(Request request) {
    switch (request) {
    case Request::Find: findInFocusedView(); break;
    case Request::Search: showSearch(); break;
    case Request::Close: askToClose(session()); break;
    case Request::ShowConnection: window_.showWorkspace(this); break;
    case Request::Refresh: tree().refresh();
    }
    return true;
}

void BrowseWorkspace::showWelcomeOrWork() {
    setCurrentIndex(anyLab_ || session() != nullptr ? 1 : 0);
    addressBar_->setVisible(!showsWelcome());
    toolButtons_->setVisible(session() != nullptr);
}

SuccessMessage& BrowseWorkspace::done() {
    return status_->message();
}

void BrowseWorkspace::showLab(OpenLab* lab, const std::vector<OpenLab*>& all, EnsembleHealth* health) {
    anyLab_ = !all.empty();
    const bool showsMembers = lab == nullptr && health != nullptr;
    members_->setHealth(showsMembers ? health : nullptr);
    members_->setVisible(showsMembers);

    ensemble_->show(lab, all);
    ensemble_->setOffersLabs(!showsMembers);
    ensemble_->setVisible(!showsMembers || anyLab_);

    status_->setHealth(health);
    across_->setLabs(anyLab_, lab != nullptr || showsMembers);
    emptyLab_->follow(lab != nullptr && lab->session() == session() ? lab : nullptr, tree().model());

    QList<QWidget*> suspended;
    if (lab == nullptr) suspended = showsMembers ? labPanels_ : labPanels_ + serverPanels_;
    work_->suspend(suspended);
    showWelcomeOrWork();
}

void BrowseWorkspace::addSession(Session* session, const Connection& connection) {
    window_.perform(Request::ShowConnection);
    if (!connection.id.isEmpty()) ConnectionList::recordUse(settings_->file(), connection.id);
    connections_->add(session, connection);
    connect(session, &Session::statusChanged, this, &BrowseWorkspace::markOpenConnections);
    connect(session, &QObject::destroyed, this, &BrowseWorkspace::markOpenConnections, Qt::QueuedConnection);
    tree().setLook(settings_->file().value(QStringLiteral("tree")).toMap());
    connect(&connections_->current(), &Browser::draftsRequested, this, &BrowseWorkspace::draftsRequested);
    connect(&tree(), &NodeTree::lookChanged, this, &BrowseWorkspace::saveTreeAppearance);
    connect(&tree(), &NodeTree::sought, this, [this] { window_.showWorkspace(nullptr); });
    connect(&page(), &NodePage::sessionRequested, this, &BrowseWorkspace::sessionRequested);
}

void BrowseWorkspace::rename(const QString& from, const QString& to, const std::vector<Session*>& open) {
    bookmarks_->rename(from, to);
    for (Session* each : open)
        connections_->rename(each, to);
}

Session* BrowseWorkspace::session() {
    return connections_->current().session();
}

NodeTree& BrowseWorkspace::tree() {
    return connections_->current().tree();
}

NodePage& BrowseWorkspace::page() {
    return connections_->current().page();
}

void BrowseWorkspace::showConnection() {
    done().hide(); // Its Undo button belongs to the previous connection.
    window_.notices().setFront(session());
    const QString& name = connections_->current().name();
    showTitle();
    const QString& id = connections_->current().connection().labelId();
    addressBar_->setTree(&tree(), id.isEmpty() ? name : id);
    status_->setSession(session());
    nameConnection();
    showWelcomeOrWork();
}

void BrowseWorkspace::showTitle() {
    const QString name = window_.usesCurrentConnection() ? connections_->current().name() : QString();
    window_.setWindowTitle(name.isEmpty() ? tr("Vivarium") : tr("%1 \u2013 Vivarium").arg(name));
}

void BrowseWorkspace::nameConnection() {
    const Browser& front = connections_->current();
    const Connection* const saved = saved_->find(front.connection().id);

    // The status line already names the server, so hosts are not repeated as a name.
    const bool usesSaved = saved != nullptr && !Login::isOutdated(*front.session());
    const QString name = usesSaved ? qualifiedName(*saved) : front.name();
    status_->setConnection(name == front.connection().hosts ? QString() : name, front.isProduction());
}

void BrowseWorkspace::askToClose(Session* session) {
    if (session != nullptr) Q_EMIT closeSessionRequested(session);
}

void BrowseWorkspace::addPanel(QWidget* panel, const QString& name, const QString& title, PanelOf of) {
    if (of == PanelOf::Lab) labPanels_ += panel;
    if (of == PanelOf::Servers) serverPanels_ += panel;
    work_->add(panel, name, title);

    const CommandSet panels{*this, MenuSection::WindowPanels, CommandContext::Window, tr("Panels"),
                            [this] { return !showsWelcome(); }};
    const auto isShown = [panel] { return !panel->visibleRegion().isEmpty(); };
    panels.addChoice(
        QStringLiteral("panel.") + name, title,
        [=, this] {
            if (isShown())
                work_->putAway(panel);
            else
                showPanel(panel);
        },
        isShown);
}

void BrowseWorkspace::showPanel(QWidget* panel) {
    window_.showWorkspace(nullptr);
    work_->bringToFront(panel);
}

void BrowseWorkspace::setRecent(const QStringList& connectStrings) {
    connector_->setRecent(connectStrings);
    welcome_->setRecent(connectStrings);
}

void BrowseWorkspace::askToConnect() {
    connector_->ask(connectionTo(connector_->recent().value(0, QStringLiteral("127.0.0.1:2181"))));
}

void BrowseWorkspace::diagnose(Session* session) {
    if (session != nullptr) connector_->diagnose(session->options(), connections_->titleOf(session));
}

// Edits a connection. If its session never worked, the corrected connection replaces it.
void BrowseWorkspace::change(Session* session) {
    connections_->bringToFront(session);
    const Connection& one = connections_->current().connection();
    const bool isSaved = saved_->find(one.labelId()) != nullptr;
    connector_->change(one, *session, [this, isSaved, former = QPointer<Session>(session)] {
        if (!former || former->connected() || connections_->unsaved(former) > 0) return;
        const zk::client::Status& status = former->status();
        if (!isSaved || status.session == 0 || status.state == zk::client::SessionState::AuthFailed)
            Q_EMIT closeSessionRequested(former);
    });
}

// If the open znode is a result or has no children, the user wants to search the previous subtree again.
void BrowseWorkspace::showSearch() {
    const std::string path = tree().openPath();
    const bool isResult = search_ != nullptr && search_->hasResult(path);
    const bool isLeaf = tree().model().indexOf(path).data(TreeModel::ChildrenRole) == QVariant(0);
    searchSubtree(isResult || isLeaf ? std::string() : path);
}

void BrowseWorkspace::searchSubtree(const std::string& root) {
    if (search_ == nullptr) {
        search_ = new SearchPanel(this);
        search_->enableActions([this]() -> NodeTree& { return tree(); });
        connect(search_, &SearchPanel::valueMatchOpened, this,
                [this](const TextPattern& pattern) { page().showMatch(pattern); });
        addPanel(search_, QStringLiteral("search"), tr("Search"));
        connect(connections_, &ConnectionTabs::currentChanged, search_,
                [this] { search_->setSession(session()); });
        connect(search_, &SearchPanel::opened, this, [this](Session* where, const std::string& path) {
            connections_->bringToFront(where);
            tree().goExactly(path);
        });
    }

    showPanel(search_);
    search_->prepare(session(), root);
}

void BrowseWorkspace::findInFocusedView() {
    for (const QWidget* each = QApplication::focusWidget(); each != nullptr; each = each->parentWidget()) {
        if (qobject_cast<const Dock*>(each) != nullptr)
            if (QAction* command = findCommand(*this, each->objectName() + QStringLiteral(".find")))
                return command->trigger();
        if (each == &tree()) return tree().filter();
    }
    if (page().path().empty())
        tree().filter();
    else
        page().find();
}

void BrowseWorkspace::saveTreeAppearance() {
    setShared(settings_->file(), QStringLiteral("tree"), tree().look());
    const QSignalBlocker quiet(settings_); // The other trees keep their settings.
    settings_->set(Choice::Live, Settings::ruleOf(Choice::Live).words[int(tree().model().live())]);
}

void BrowseWorkspace::undoChange() {
    connections_->current().undoLatestChange();
}

// --- Commands and search entries ---

void BrowseWorkspace::addConnectionCommands() {
    CommandSet{*this, MenuSection::LabOpen}.add("lab.start", tr("Start a lab"), "lab", "Ctrl+Shift+L",
                                                [this] { Q_EMIT startLabRequested(); });
    CommandSet{*this, MenuSection::FileOpen}.add("connection.open", tr("Connect…"), "connect", "Ctrl+O",
                                                 [this] { askToConnect(); });

    CommandSet set{.owner = *this, .section = MenuSection::FileThisConnection, .enabled = [this] {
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
    set.section = MenuSection::FileConnection;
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
    // Undoing a step of an unsaved edit needs no connection. For a saved change, Journal::whyNot() decides.
    set.add(
        "changes.undo", tr("Undo the last change"), "undo", standardKeys(QKeySequence::Undo),
        [this] { connections_->current().undo(); }, [this] { return session() != nullptr && isVisible(); });

    set.section = MenuSection::EditSave;
    const auto current = [this] { return session(); };
    set.add("value.save", tr("Save the value"), "save", standardKeys(QKeySequence::Save),
            [this] { page().saveVisibleEdit(); })
        ->require(Need::Review, current);
    set.enabled = [this] { return session() != nullptr && page().mayDo("review"); };
    set.add("value.review", tr("Review changes and save…"), nullptr, "Ctrl+Shift+S",
            [this] { page().reviewAndSave(); })
        ->require(Need::Review, current);
    set.section = MenuSection::EditPending;
    set.add("value.collect", tr("Add the value to the pending changes"), nullptr, "Ctrl+Shift+P",
            [this] { page().collect(); });
}

void BrowseWorkspace::addViewCommands() {
    CommandSet{window_, MenuSection::EditFind}.add("znode.search", tr("Search znodes…"), "search",
                                                   "Ctrl+Shift+F",
                                                   [this] { window_.perform(Request::Search); });
    const CommandSet subtree{.owner = *this, .section = MenuSection::ZnodeSubtree, .enabled = [this] {
                                 return session() != nullptr;
                             }};
    subtree
        .add("znode.searchSubtree", tr("Search this subtree…"), "search", {},
             [this] { searchSubtree(tree().openPath()); })
        ->shortenInMenus(tr("Search…"));
    addTreeCommands(*this, *addressBar_, [this]() -> NodeTree& { return tree(); });
    subtree.add("znode.compare", tr("Compare this subtree…"), "compare", {},
                [this] { CompareDialog::showFor(*connections_); });
    CommandSet{*this, MenuSection::EditFind, CommandContext::Visible}.add(
        "value.replace", tr("Replace in the value…"), nullptr, standardKeys(Shortcut::Replace),
        [this] { page().replace(); }, [this] { return session() != nullptr && !page().shownPath().empty(); });

    findCommand(*this, "znode.compare")->shortenInMenus(tr("Compare…"));

    // The classroom registers the same command for its own chart.
    CommandSet{*this, MenuSection::ViewPages, CommandContext::Visible}.add(
        "classroom.chart", tr("Show or hide the zxid chart"), nullptr, {},
        [this] { findCommand(*this, "panel.zxids")->trigger(); }, [this] { return !showsWelcome(); });
    const CommandSet panels{*this, MenuSection::WindowLayout};
    panels.add("panels.toggle", tr("Hide or show all panels"), nullptr, "Ctrl+Shift+H",
               [this] { work_->toggleAll(); });
    panels.add("panels.reset", tr("Reset the panel layout"), nullptr, {}, [this] { work_->putBack(); });
    connect(&window_.registry(), &CommandRegistry::aboutToCollect, this, [this] {
        if (!showsWelcome()) createPages();
    });
    connect(&window_, &MainWindow::searchOpening, this, &BrowseWorkspace::addSearchEntries);
    connect(addressBar_, &AddressBar::searchRequested, this, [this](const QString& text) {
        searchSubtree("/");
        search_->searchEverywhere(text);
    });
    connect(&window_, &MainWindow::pathEntered, this, [this](const QString& path) {
        if (session() != nullptr) tree().go(path);
    });
}

// Appends the tabs, the saved connections and the bookmarks.
void BrowseWorkspace::addSearchEntries(std::vector<Command>& all) {
    const QStringList titles = connections_->titles();
    for (int tab = 0; titles.size() > 1 && tab < titles.size(); ++tab)
        all.push_back({icon(QStringLiteral("connect")), titles[tab], tr("switch to this tab"), [this, tab] {
                           window_.perform(Request::ShowConnection);
                           connections_->bringToFront(tab);
                       }});

    for (int row = 0; row < saved_->rowCount(); ++row) {
        const Connection one = saved_->at(row);
        all.push_back({icon(QStringLiteral("connect")), tr("Open %1").arg(qualifiedName(one)), one.hosts,
                       [this, id = one.id] { openSaved(id); }});
    }

    if (session() == nullptr) return;
    for (const std::string& path : addressBar_->bookmarks())
        all.push_back({icon(QStringLiteral("bookmark")), displayedName(path, false), tr("bookmark"),
                       [this, path] { tree().goExactly(path); }});
}

} // namespace viv
