#include "ui/operate/views/operate_workspace.h"

#include "ui/browser/views/browser.h"
#include "ui/browser/views/compare_dialog.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/common/views/command.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/notice_bar.h"
#include "ui/common/views/sizing.h"
#include "ui/common/views/style.h"
#include "ui/common/views/success_message.h"
#include "ui/connections/views/connector.h"
#include "ui/connections/views/login.h"
#include "ui/history/models/directory_text.h"
#include "ui/history/models/open_directories.h"
#include "ui/history/views/download_dialog.h"
#include "ui/history/views/history_page.h"
#include "ui/history/views/lab_history_tab.h"
#include "ui/history/views/open_directory_dialog.h"
#include "ui/history/views/restore_dialog.h"
#include "ui/labs/models/open_lab.h"
#include "ui/labs/views/ensemble_panel.h"
#include "ui/labs/views/lab_menu.h"
#include "ui/operate/models/monitored_ensembles.h"
#include "ui/operate/views/directory_pages.h"
#include "ui/operate/views/ensemble_pages.h"
#include "ui/operate/views/logs_page.h"
#include "ui/operate/views/sessions_page.h"
#include "ui/tree/views/node_tree.h"
#include "ui/window/views/browse_workspace.h"
#include "ui/window/views/welcome.h"

#include <QDropEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QMimeData>
#include <QPushButton>
#include <QSplitter>
#include <QStackedWidget>
#include <QTreeView>
#include <QUrl>
#include <QVBoxLayout>

#include <algorithm>

namespace viv {

static constexpr int kEnsembleListWidth = 208, kNarrowestEnsembleList = 150;

// A connection whose login has failed is not healthy, whatever its servers report.
static void markFailedLogin(EnsembleList::Row& row, const Session* session) {
    if (session == nullptr || session->status().state != zk::client::SessionState::AuthFailed) return;
    row.status = OperateWorkspace::tr("login failed");
    row.level = HealthLevel::Critical;
}

// Each directory holds a whole tree in memory, so a drop of more paths than this is refused.
static constexpr int kMaxDroppedDirectories = 8;

static QStringList droppedDataPaths(const QMimeData& data) {
    QStringList paths;
    for (const QUrl& url : data.urls())
        if (url.isLocalFile()) paths += url.toLocalFile();
    return std::ranges::count_if(paths, std::not_fn(holdsTextLogs)) <= kMaxDroppedDirectories ? paths
                                                                                              : QStringList();
}

OperateWorkspace::OperateWorkspace(MainWindow& window, BrowseWorkspace& browse, MonitoredEnsembles& monitored,
                                   OpenDirectories& directories, const Connections& saved,
                                   std::shared_ptr<const zk::ensemble::DeploymentFinder> finder)
    : QFrame(&window), window_(window), browse_(browse), monitored_(monitored), directories_(directories),
      tabs_(browse.connections()), saved_(saved), finder_(std::move(finder)) {
    setObjectName(QStringLiteral("page"));
    auto* across = new QSplitter(Qt::Horizontal, this);
    across->setHandleWidth(1);
    across->setChildrenCollapsible(false);

    list_ = new EnsembleList(across);
    list_->setMinimumWidth(kNarrowestEnsembleList);
    stack_ = new QStackedWidget(across);
    stack_->addWidget(makeEmptyState());
    across->setStretchFactor(1, 1);
    across->setSizes({kEnsembleListWidth, 4 * kEnsembleListWidth});

    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(across);

    connect(&monitored_, &MonitoredEnsembles::updated, this, &OperateWorkspace::refresh);
    connect(&monitored_, &MonitoredEnsembles::aboutToRemove, this, [this](const EnsembleHealth* health) {
        if (const auto removed = pages_.extract(health)) delete removed.mapped();
    });
    connect(&saved_, &Connections::changed, this, &OperateWorkspace::refresh);
    connect(&directories_, &OpenDirectories::changed, this, &OperateWorkspace::refresh);
    connect(&directories_, &OpenDirectories::aboutToClose, this, &OperateWorkspace::removeDirectory);

    joinWindow();
    addCommands();
}

QWidget* OperateWorkspace::makeEmptyState() {
    auto* empty = new QWidget(this);
    auto* title = new QLabel(tr("Monitor an ensemble"), empty);
    title->setFont(inBold(scaled(font(), 1.35)));

    auto* text = new QLabel(tr("Connect to ZooKeeper or start a lab to see the state of its servers, its "
                               "problems and their remedies, its sessions, and what uses its space."),
                            empty);
    text->setWordWrap(true);
    text->setAlignment(Qt::AlignCenter);
    text->setFixedWidth(420);
    makeQuiet(*text);
    followZoom(*text, [text] {
        text->setMinimumHeight(
            text->fontMetrics().boundingRect(0, 0, 420, 0, Qt::TextWordWrap, text->text()).height());
    });

    auto* open = new QPushButton(tr("Connect to ZooKeeper…"), empty);
    open->setObjectName(QStringLiteral("operateConnect"));
    makePrimary(*open);
    connect(open, &QPushButton::clicked, this, &OperateWorkspace::connectRequested);

    auto* start = new QPushButton(icon(QStringLiteral("lab")), tr("Start a lab"), empty);
    start->setObjectName(QStringLiteral("operateStartLab"));
    connect(start, &QPushButton::clicked, &browse_, &BrowseWorkspace::startLabRequested);

    auto* files = new QPushButton(icon(QStringLiteral("folder")), tr("Open data directory…"), empty);
    files->setObjectName(QStringLiteral("operateOpenDirectory"));
    files->setToolTip(
        tr("Browse earlier states of the tree in a server's files, and restore deleted znodes"));
    connect(files, &QPushButton::clicked, this, &OperateWorkspace::askForDirectory);

    auto* explain = new QPushButton(tr("Explain server logs"), empty);
    explain->setObjectName(QStringLiteral("operateExplainLogs"));
    makeLink(*explain);
    connect(explain, &QPushButton::clicked, this, [this] { showLogs(); });

    auto* buttons = new QHBoxLayout;
    buttons->addStretch(1);
    buttons->addWidget(open);
    buttons->addWidget(start);
    buttons->addWidget(files);
    buttons->addStretch(1);

    auto* column = new QVBoxLayout(empty);
    column->setSpacing(12);
    column->addStretch(2);
    column->addWidget(title, 0, Qt::AlignHCenter);
    column->addWidget(text, 0, Qt::AlignHCenter);
    column->addLayout(buttons);
    column->addWidget(explain, 0, Qt::AlignHCenter);
    column->addStretch(3);
    return empty;
}

void OperateWorkspace::setLabs(const std::vector<OpenLab*>& labs) {
    labs_.assign(labs.begin(), labs.end());
    for (const OpenLab* lab : labs)
        connect(lab, &OpenLab::changed, this, &OperateWorkspace::refresh, Qt::UniqueConnection);
    if (OpenLab* lab = browse_.ensemblePanel().lab()) addHistoryTab(*lab);
    refresh();
}

EnsemblePages* OperateWorkspace::current() {
    EnsembleHealth* const health = monitored_.of(tabs_.current().session());
    if (health == nullptr) return nullptr;
    if (const auto known = pages_.find(health); known != pages_.end()) return known->second;

    if (health->lab() != nullptr) health->start();
    auto* made = new EnsemblePages(*health, tabs_, stack_);
    pages_[health] = made;
    made->addActions(stack_->widget(0)->actions());
    stack_->addWidget(made);

    connect(made, &EnsemblePages::znodeRequested, this, &OperateWorkspace::znodeRequested);
    connect(&health->session(), &Session::statusChanged, made, [this, health] {
        if (health->session().status().state == zk::client::SessionState::AuthFailed) refresh();
    });
    connect(made, &EnsemblePages::logsRequested, this, [this] { showLogs().noteEarlierLogs(); });
    connect(made, &EnsemblePages::saved, this, &OperateWorkspace::saved);
    connect(made, &EnsemblePages::failed, this,
            [this, health](const QString& message) { Q_EMIT failed(&health->session(), message); });
    return made;
}

QWidget* OperateWorkspace::currentPage() {
    if (showsLogs_) return logs_;
    if (directory_ != nullptr) return &directory_->currentPage();
    return current() == nullptr ? nullptr : &current()->currentPage();
}

void OperateWorkspace::focusFilter() {
    if (currentPage() == nullptr) return;
    for (QLineEdit* field : currentPage()->findChildren<QLineEdit*>()) {
        if (!field->isVisible() || !field->isEnabled()) continue;
        field->setFocus(Qt::ShortcutFocusReason);
        return field->selectAll();
    }
}

void OperateWorkspace::showEvent(QShowEvent* event) {
    QFrame::showEvent(event);
    refresh();
    if (focusWidget() == nullptr && list_->isVisible()) list_->setFocus();
}

EnsembleList::Row OperateWorkspace::rowOf(const Browser& browser) {
    const EnsembleHealth* health = monitored_.of(browser.session());
    EnsembleList::Row row{EnsembleList::Row::Kind::Open, browser.name(), tr("connecting…")};
    if (health != nullptr && health->isStarted()) {
        const HealthSummary summary = summarizeHealth(*health->report());
        row.status = summary.text;
        row.level = summary.level;
    } else if (browser.session()->connected()) {
        row.status = tr("connected");
    }
    markFailedLogin(row, browser.session());

    row.isProduction = browser.session()->isProduction();
    row.inFront = showsConnection() && &browser == &tabs_.current();
    row.choose = [this, session = QPointer<Session>(browser.session())] {
        tabs_.bringToFront(session.data());
        leaveDirectory();
    };
    return row;
}

// A lab reports its own servers' states, so it has a status even if it is not monitored.
EnsembleList::Row OperateWorkspace::rowOf(OpenLab& lab) {
    const auto& servers = lab.servers().servers();
    const auto serving = std::size_t(std::ranges::count_if(
        servers, [](const auto& server) { return server.serving && zk::ensemble::isAwake(server.state); }));

    EnsembleList::Row row{lab.session() != nullptr ? EnsembleList::Row::Kind::Open
                                                   : EnsembleList::Row::Kind::Closed,
                          lab.name(), tr("%1 of %2").arg(serving).arg(servers.size())};
    if (serving == servers.size())
        row.level = HealthLevel::Healthy;
    else if (lab.quorumStatus().state() == QuorumStatus::State::NoQuorum)
        row.level = HealthLevel::Critical;
    else
        row.level = HealthLevel::Warning;

    const EnsembleHealth* health = monitored_.of(lab.session());
    const HealthSummary summary = health != nullptr ? summarizeHealth(*health->report()) : HealthSummary();
    if (lab.quorumStatus().state() == QuorumStatus::State::Stopped) {
        row.status = tr("stopped");
        row.level = HealthLevel::Unknown;
    } else if (summary.problems > 0) {
        row.status = summary.text;
        row.level = summary.level;
    }
    markFailedLogin(row, lab.session());

    row.inFront = showsConnection() && lab.session() != nullptr && lab.session() == tabs_.current().session();
    row.choose = [this, chosen = QPointer<OpenLab>(&lab)] {
        if (chosen) Q_EMIT browse_.labRequested(chosen);
        leaveDirectory();
    };
    return row;
}

// The saved connections come first and in their own order, so that a row stays in place when it is opened.
std::vector<EnsembleList::Row> OperateWorkspace::connectionRows() {
    std::vector<Browser*> open = tabs_.browsers();
    std::erase_if(open, [this](const Browser* browser) {
        return std::ranges::any_of(
            labs_, [browser](const auto& lab) { return lab && lab->session() == browser->session(); });
    });

    std::vector<EnsembleList::Row> rows;
    for (int index = 0; index < saved_.rowCount(); ++index) {
        const Connection& connection = saved_.at(index);
        if (!connection.group.isEmpty() && (index == 0 || saved_.at(index - 1).group != connection.group))
            rows.push_back({EnsembleList::Row::Kind::Group, connection.group});

        const auto isItsTab = [&connection](const Browser* browser) {
            return browser->connection().labelId() == connection.id &&
                   !Login::isOutdated(*browser->session());
        };
        for (const Browser* browser : open)
            if (isItsTab(browser)) rows.push_back(rowOf(*browser));
        if (std::erase_if(open, isItsTab) == 0)
            rows.push_back({EnsembleList::Row::Kind::Closed,
                            saved_.isNameTaken(connection) ? saved_.labelOf(connection) : connection.name,
                            tr("not connected"), HealthLevel::Unknown, false,
                            [this, connection] { Q_EMIT openRequested(connection); },
                            connection.kind == Connection::Kind::Production});
    }

    if (!open.empty() && !saved_.groups().isEmpty())
        rows.push_back({EnsembleList::Row::Kind::Group, tr("Other connections")});
    for (const Browser* browser : open)
        rows.push_back(rowOf(*browser));
    return rows;
}

void OperateWorkspace::refresh() {
    if (!isVisible()) return;
    QWidget* shown = stack_->widget(0);
    if (showsLogs_) {
        const Session* const session = tabs_.current().session();
        logs_->setTarget(finder_, session != nullptr
                                      ? zk::client::targetOf(session->options().connect.servers)
                                      : std::nullopt);
        shown = logs_;
    } else if (directory_ != nullptr) {
        shown = directory_;
    } else if (EnsemblePages* const pages = current()) {
        pages->refresh();
        shown = pages;
    }
    stack_->setCurrentWidget(shown);

    std::vector<EnsembleList::Row> rows = connectionRows();
    if (!rows.empty())
        rows.insert(rows.begin(), EnsembleList::Row{EnsembleList::Row::Kind::Heading, tr("CONNECTIONS")});
    if (!labs_.empty()) rows.push_back({EnsembleList::Row::Kind::Heading, tr("LABS")});
    for (const QPointer<OpenLab>& lab : labs_)
        if (lab) rows.push_back(rowOf(*lab));
    addDirectoryRows(rows);
    if (!rows.empty()) {
        rows.push_back({EnsembleList::Row::Kind::Heading, tr("LOGS")});
        rows.push_back({showsLogs_ ? EnsembleList::Row::Kind::Open : EnsembleList::Row::Kind::Action,
                        tr("Explain server logs"),
                        {},
                        HealthLevel::Unknown,
                        showsLogs_,
                        [this] { showLogs(); }});
    }
    list_->setVisible(!rows.empty());
    list_->setRows(std::move(rows));
}

LogsPage& OperateWorkspace::logs() {
    if (logs_ == nullptr) {
        logs_ = new LogsPage(stack_);
        stack_->addWidget(logs_);
        connect(logs_, &LogsPage::replayRequested, this, &OperateWorkspace::replayRequested);
    }
    return *logs_;
}

LogsPage& OperateWorkspace::showLogs() {
    LogsPage& page = logs();
    directory_ = nullptr;
    showsLogs_ = true;
    window_.showWorkspace(this);
    refresh();
    page.setFocus();
    return page;
}

// --- Data directories ---

DirectoryPages& OperateWorkspace::openDirectory(const zk::inspect::Location& location) {
    return showDirectory(directories_.open(location));
}

DirectoryPages& OperateWorkspace::showDirectory(OpenDirectory& directory) {
    DirectoryPages*& pages = directoryPages_[&directory];
    if (pages == nullptr) {
        pages = new DirectoryPages(directory, tabs_, stack_);
        stack_->addWidget(pages);
        connect(pages, &DirectoryPages::restoreRequested, this,
                [this, &directory](const std::string& path) { askToRestore(directory, path); });
        connect(pages, &DirectoryPages::labRequested, this,
                [this, &directory] { Q_EMIT labFromTreeRequested(directory.tree()); });
        connect(pages, &DirectoryPages::openRequested, this,
                [this](const zk::inspect::Location& location) { openDirectory(location); });
        connect(pages, &DirectoryPages::closeRequested, this, &OperateWorkspace::closeDirectory);
        connect(pages, &DirectoryPages::compareRequested, this,
                [this, &directory](const std::string& path) { comparePastTree(directory, path); });
    }

    directory_ = pages;
    showsLogs_ = false;
    refresh();
    return *pages;
}

void OperateWorkspace::leaveDirectory() {
    if (restore_ && restore_->isVisible()) return; // The user has opened a connection to restore to.
    directory_ = nullptr;
    showsLogs_ = false;
    refresh();
}

void OperateWorkspace::closeDirectory() {
    if (directory_ == nullptr) return;
    list_->setFocus();
    directories_.close(directory_->directory());
    if (current() == nullptr && !directories_.all().empty()) showDirectory(*directories_.all().back());
}

void OperateWorkspace::removeDirectory(const OpenDirectory* directory) {
    const auto removed = directoryPages_.extract(directory);
    if (!removed) return;
    if (directory_ == removed.mapped()) directory_ = nullptr;
    delete removed.mapped();
}

void OperateWorkspace::askToRestore(const OpenDirectory& directory, const std::string& path) {
    if (!directory.tree()) return;
    auto* dialog = new RestoreDialog(
        directory.tree(), path, tabs_, saved_,
        [this](Session* session, const std::string& target) { Q_EMIT znodeRequested(session, target); },
        this);
    restore_ = dialog;
    connect(dialog, &RestoreDialog::treeRequested, &directory, &OpenDirectory::goTo);
    connect(dialog, &RestoreDialog::openRequested, this, &OperateWorkspace::openRequested);
    connect(dialog, &RestoreDialog::connectRequested, this, &OperateWorkspace::connectRequested);
    dialog->open();
}

void OperateWorkspace::addDirectoryRows(std::vector<EnsembleList::Row>& rows) {
    using Kind = EnsembleList::Row::Kind;
    if (rows.empty() && directories_.all().empty() && !showsLogs_)
        return; // The empty state has its own button.

    rows.push_back({Kind::Heading, tr("DATA DIRECTORIES")});
    for (const auto& each : directories_.all()) {
        const bool unread = !each->directory() && !each->progress();
        QString status = tr("read-only");
        if (each->progress())
            status = tr("reading…");
        else if (unread)
            status = tr("not read");

        rows.push_back({Kind::Open, directories_.labelOf(*each), status,
                        unread ? HealthLevel::Warning : HealthLevel::Unknown,
                        directory_ != nullptr && &directory_->directory() == each.get(),
                        [this, chosen = QPointer<OpenDirectory>(each.get())] {
                            if (chosen) showDirectory(*chosen);
                        }});
    }

    rows.push_back({Kind::Action, tr("Open data directory…"), {}, HealthLevel::Unknown, false, [this] {
                        askForDirectory();
                    }});
}

// --- Commands, and connections to the rest of the window ---

void OperateWorkspace::joinWindow() {
    window_.addWorkspace(*this, "workspace.operate", tr("Operate"), "Ctrl+3");
    window_.setAcceptDrops(true);
    window_.installEventFilter(this);

    connect(&browse_, &BrowseWorkspace::healthRequested, this, [this] { showPage(OperatePage::Health); });
    connect(&browse_, &BrowseWorkspace::sessionRequested, this, [this](zk::SessionId id) {
        if (EnsemblePages* pages = showPage(OperatePage::Sessions)) pages->showSession(id);
    });

    const auto report = [this](const Session* about, const QString& message) {
        window_.notices().say(message, about);
    };
    connect(&monitored_, &MonitoredEnsembles::failed, this, report);
    connect(this, &OperateWorkspace::failed, this, report);
    connect(this, &OperateWorkspace::saved, this,
            [this](const QString& message) { browse_.done().showMessage(message); });

    connect(&browse_.welcome(), &Welcome::directoryRequested, this, &OperateWorkspace::askForDirectory);
    connect(&browse_.ensemblePanel().menu(), &LabMenu::historyRequested, this, [this] {
        if (const OpenLab* lab = browse_.ensemblePanel().lab())
            revealDirectory({lab->ensemble()->view().directory}).showHistory();
    });

    connect(this, &OperateWorkspace::connectRequested, &browse_, &BrowseWorkspace::askToConnect);
    connect(this, &OperateWorkspace::openRequested, &browse_.connector(), &Connector::open);
    connect(this, &OperateWorkspace::znodeRequested, this, [this](Session* where, const std::string& path) {
        window_.showWorkspace(&browse_);
        tabs_.bringToFront(where);
        browse_.tree().goExactly(path);
        browse_.tree().view().setFocus();
    });
}

void OperateWorkspace::addCommands() {
    // The empty state owns these commands, and current() shares them with each ensemble's pages. A data
    // directory uses the same shortcuts for its own pages.
    CommandSet set{*stack_->widget(0), MenuSection::ViewPages, CommandContext::Page, tr("Operate")};
    const auto addPage = [&](const char* id, const QString& title, OperatePage page) {
        set.add(id, title, nullptr, QStringLiteral("Alt+%1").arg(shortcutDigitOf(page)), [this, page] {
            if (EnsemblePages* pages = showPage(page)) pages->focusPage();
        });
    };

    addPage("operate.health", tr("Show the ensemble's health"), OperatePage::Health);
    addPage("operate.sessions", tr("Show the sessions"), OperatePage::Sessions);
    addPage("operate.activity", tr("Show live activity"), OperatePage::Activity);
    addPage("operate.space", tr("Show space usage"), OperatePage::Space);
    set.add("operate.compare", tr("Compare two subtrees"), nullptr, "Alt+5",
            [this] { CompareDialog::showFor(tabs_); });
    addPage("operate.commands", tr("Send a command to the servers"), OperatePage::Commands);

    set.enabled = [this] { return monitored_.of(browse_.session()) != nullptr; };
    set.add("operate.report", tr("Save a health report…"), nullptr, {},
            [this] { showPage(OperatePage::Health)->saveReport(); });
    set.add("operate.settings", tr("Monitoring settings…"), nullptr, {},
            [this] { showPage(current()->page())->showSettings(); });

    const CommandSet files{*this, MenuSection::FileOpen};
    files.add("directory.open", tr("Open data directory…"), "folder", {}, [this] { askForDirectory(); });
    files.add("directory.download", tr("Download a snapshot…"), nullptr, {}, [this] { askForSnapshot(); });
    files.add("logs.explain", tr("Explain server logs"), nullptr, {}, [this] { showLogs(); });
}

bool OperateWorkspace::perform(Request request) {
    if (showsLogs_ && request == Request::Close) {
        logs_->analysis().clear();
        leaveDirectory();
        return true;
    }

    if (directory_ == nullptr && request != Request::Find && request != Request::ShowConnection) return false;
    switch (request) {
    case Request::Find: focusFilter(); break;
    case Request::Search: directory_->showHistory().search(); break;
    case Request::Refresh: directory_->directory().reload(); break;
    case Request::Close: closeDirectory(); break;
    case Request::ShowConnection: leaveDirectory();
    }
    return true;
}

// The subject is the visible page, even if the focus is on a tab or in the sidebar.
const QWidget* OperateWorkspace::helpSubject(const QWidget* focus) {
    const QWidget* shown = currentPage() != nullptr ? currentPage() : this;
    return shown->isAncestorOf(focus) ? focus : shown;
}

EnsemblePages* OperateWorkspace::showPage(OperatePage page) {
    EnsemblePages* const pages = current();
    if (pages != nullptr) pages->showPage(page);
    leaveDirectory();
    window_.showWorkspace(this);
    return pages;
}

zk::SessionId OperateWorkspace::selectedSession() {
    const auto* sessions = isVisible() ? qobject_cast<SessionsPage*>(currentPage()) : nullptr;
    return sessions != nullptr ? sessions->selectedSession() : 0;
}

DirectoryPages& OperateWorkspace::revealDirectory(const zk::inspect::Location& location) {
    DirectoryPages& pages = openDirectory(location);
    window_.showWorkspace(this);
    return pages;
}

void OperateWorkspace::comparePastTree(OpenDirectory& directory, const std::string& path) {
    if (browse_.session() != nullptr)
        return CompareDialog::showFor(
            tabs_,
            {.session = directory.session(), .path = path, .warning = inexactTreeWarning(*directory.tree())});

    window_.notices()
        .offer(tr("To compare this tree, first connect to an ensemble."), tr("Connect…"),
               [this] { browse_.askToConnect(); })
        ->until(&tabs_, &ConnectionTabs::currentChanged);
}

void OperateWorkspace::askForDirectory() {
    auto* dialog = new OpenDirectoryDialog(&window_);
    connect(dialog, &OpenDirectoryDialog::chosen, this,
            [this](const zk::inspect::Location& location) { revealDirectory(location); });
    connect(dialog, &OpenDirectoryDialog::downloadRequested, this, &OperateWorkspace::askForSnapshot);
    dialog->open();
}

void OperateWorkspace::askForSnapshot() {
    std::vector<EnsembleHealth*> open;
    for (const Browser* browser : tabs_.browsers())
        if (EnsembleHealth* health = monitored_.of(browser->session()))
            open.insert(browser->session() == browse_.session() ? open.begin() : open.end(), health);
    if (open.empty()) {
        window_.notices()
            .offer(tr("To download a snapshot, first connect to its ensemble."), tr("Connect…"),
                   [this] { browse_.askToConnect(); })
            ->until(&tabs_, &ConnectionTabs::currentChanged);
        return;
    }

    auto* dialog = new DownloadDialog(open, monitored_.snapshotDownloader(), &window_);
    connect(dialog, &DownloadDialog::directoryRequested, this, &OperateWorkspace::askForDirectory);
    connect(dialog, &DownloadDialog::downloaded, this,
            [this](const zk::inspect::Location& location) { revealDirectory(location); });
    dialog->open();
}

void OperateWorkspace::addHistoryTab(OpenLab& lab) {
    Browser& browser = tabs_.current();
    if (lab.ensemble() == nullptr || lab.ensemble()->view().directory.empty() ||
        browser.findChild<LabHistoryTab*>() != nullptr)
        return;
    connect(new LabHistoryTab(browser, lab), &LabHistoryTab::treeRequested, this,
            [this](const zk::inspect::Location& location, zk::Zxid zxid, const std::string& path) {
                DirectoryPages& pages = revealDirectory(location);
                pages.directory().goTo(zxid);
                pages.showHistory().showZnode(path);
            });
}

// Opens the data directories and the logs that are dropped anywhere on the window.
bool OperateWorkspace::eventFilter(QObject* /*watched*/, QEvent* event) {
    if (event->type() != QEvent::DragEnter && event->type() != QEvent::Drop) return false;
    auto* drop = static_cast<QDropEvent*>(event);
    const QStringList paths = droppedDataPaths(*drop->mimeData());
    // After a move, the file manager would delete the files.
    if (paths.isEmpty() || !drop->possibleActions().testFlag(Qt::CopyAction)) return false;
    drop->setDropAction(Qt::CopyAction);
    drop->accept();
    if (event->type() != QEvent::Drop) return true;

    QStringList logPaths;
    for (const QString& path : paths) {
        if (holdsTextLogs(path) || (showsLogs_ && isVisible()))
            logPaths += path;
        else
            revealDirectory({path.toStdString()});
    }
    if (!logPaths.isEmpty()) showLogs().analysis().addPaths(logPaths);
    return true;
}

} // namespace viv
