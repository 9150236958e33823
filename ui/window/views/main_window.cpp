#include "ui/window/views/main_window.h"

#include "ui/bridge/session.h"
#include "ui/changes/models/journal.h"
#include "ui/common/models/settings.h"
#include "ui/common/models/theme.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/moving_bar.h"
#include "ui/common/views/notice_bar.h"
#include "ui/common/views/overflow_area.h"
#include "ui/common/views/quiet_message.h"
#include "ui/common/views/style.h"
#include "ui/connections/models/connections.h"
#include "ui/connections/views/connect_dialog.h"
#include "ui/connections/views/connection_tabs.h"
#include "ui/connections/views/connections_panel.h"
#include "ui/connections/views/connector.h"
#include "ui/faults/views/fault_bar.h"
#include "ui/history/views/directory_pages.h"
#include "ui/history/views/history_page.h"
#include "ui/labs/views/empty_lab_bar.h"
#include "ui/labs/views/ensemble_panel.h"
#include "ui/labs/views/lab_menu.h"
#include "ui/labs/views/log_panel.h"
#include "ui/labs/views/server_page.h"
#include "ui/operate/models/monitored_ensembles.h"
#include "ui/operate/views/member_cards.h"
#include "ui/operate/views/operate_workspace.h"
#include "ui/tree/models/bookmarks.h"
#include "ui/tree/views/address_bar.h"
#include "ui/tree/views/bookmark_bar.h"
#include "ui/tree/views/browser.h"
#include "ui/tree/views/node_tree.h"
#include "ui/tree/views/search_panel.h"
#include "ui/window/views/dock.h"
#include "ui/window/views/settings_dialog.h"
#include "ui/window/views/status_line.h"
#include "ui/window/views/welcome.h"
#include "ui/window/views/work_splitter.h"
#include "ui/znode/views/node_page.h"

#include <QAction>
#include <QActionGroup>
#include <QApplication>
#include <QCloseEvent>
#include <QDialog>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QMenu>
#include <QPointer>
#include <QPushButton>
#include <QStackedWidget>
#include <QStatusBar>
#include <QToolButton>
#include <QTreeView>
#include <QVBoxLayout>

namespace viv {
MainWindow::MainWindow()
    : connector_(new Connector(*this)), place_(new QStackedWidget(this)), notices_(new NoticeBar(this)),
      status_(new StatusLine(this)) {
    setWindowTitle(tr("Vivarium"));
    setWindowIcon(applicationIcon());
    resize(1280, 800);
    welcome_ = new Welcome(this);
    connect(welcome_, &Welcome::startLabAsked, this, &MainWindow::startLabAsked);
    connect(welcome_, &Welcome::newLabAsked, this, &MainWindow::newLabAsked);
    connect(welcome_, &Welcome::labsAsked, this, &MainWindow::labsAsked);
    connect(welcome_, &Welcome::connectAsked, this, &MainWindow::askToConnect);
    connect(welcome_, &Welcome::classroomAsked, this, &MainWindow::classroomAsked);
    connect(welcome_, &Welcome::openRecordingAsked, this, &MainWindow::openRecordingAsked);
    connect(welcome_, &Welcome::directoryRequested, this, &MainWindow::askForDirectory);
    connect(welcome_, &Welcome::openAsked, connector_, &Connector::open);
    place_->addWidget(new OverflowArea(welcome_, kSmallestPage, this));
    makeWork();
    auto* busyPage = new QWidget(this);
    busy_ = new QLabel(busyPage);
    busy_->setAlignment(Qt::AlignCenter);
    auto* moving = new MovingBar(busyPage);
    moving->setRange(0, 0);
    moving->setTextVisible(false);
    moving->setFixedWidth(240);
    moving->setAccessibleName(tr("In progress"));
    auto* busyColumn = new QVBoxLayout(busyPage);
    busyColumn->setSpacing(12);
    busyColumn->addStretch(1);
    busyColumn->addWidget(busy_);
    busyColumn->addWidget(moving, 0, Qt::AlignHCenter);
    busyColumn->addStretch(1);
    place_->addWidget(busyPage);

    auto* whole = new QWidget(this);
    auto* column = makeInnerColumn(whole, 0);
    column->addWidget(makeToolbar());
    column->addWidget(place_, 1);
    column->addWidget(makeFaultBar());
    column->addWidget(notices_); // below: what somebody is about to click on stays where it is
    setCentralWidget(whole);
    done_ = &status_->message();
    statusBar()->setSizeGripEnabled(false);
    statusBar()->addWidget(status_, 1);
    makeMenu();
    qApp->installEventFilter(this);
    showPlace();
}

QWidget* MainWindow::makeToolbar() {
    auto* bar = new QFrame(this);
    bar->setObjectName(QStringLiteral("toolbar"));
    const auto button = [bar](const QString& name, const QString& text, const QString& tip) {
        auto* made = makeIconButton(name, tip, bar);
        made->setText(text);
        made->setToolButtonStyle(text.isEmpty() ? Qt::ToolButtonIconOnly : Qt::ToolButtonTextBesideIcon);
        return made;
    };
    lab_ = button(QStringLiteral("lab"), tr("Start a lab"),
                  tr("Start a lab: three ZooKeeper servers on this machine (Ctrl+Shift+L)"));
    connect_ = button(QStringLiteral("connect"), tr("Connect"), tr("Connect to ZooKeeper (Ctrl+O)"));
    theme_ = button(QStringLiteral("moon"), {}, tr("Next theme (Ctrl+Shift+D)"));
    menu_ = button(QStringLiteral("menu"), {}, tr("Menu (Alt+M)"));
    menu_->setPopupMode(QToolButton::InstantPopup);
    addressBar_ = new AddressBar(bar);
    address_ = &addressBar_->line();
    connect(lab_, &QToolButton::clicked, this, &MainWindow::startLabAsked);
    connect(connect_, &QToolButton::clicked, this, &MainWindow::askToConnect);
    connect(theme_, &QToolButton::clicked, this, &MainWindow::askForNextTheme);
    auto* row = new QHBoxLayout;
    row->setSpacing(4);
    workspaces_ = new QActionGroup(this);
    switch_ = new QHBoxLayout;
    switch_->setSpacing(2);
    row->addLayout(switch_);
    row->addWidget(lab_);
    row->addWidget(connect_);
    row->addSpacing(8);
    row->addWidget(addressBar_, 1);
    row->addSpacing(8);
    row->addWidget(theme_);
    row->addWidget(menu_);
    auto* column = new QVBoxLayout(bar);
    column->setContentsMargins(8, 6, 8, 6);
    column->setSpacing(2);
    column->addLayout(row);
    column->addWidget(new BookmarkBar(*addressBar_, bar));
    return bar;
}

QWidget* MainWindow::makeFaultBar() {
    faults_ = new FaultBar(this);
    connect(faults_, &FaultBar::succeeded, this, [this](const QString& message) {
        if (!message.isEmpty()) done_->tell(message);
    });
    connect(faults_, &FaultBar::failed, this,
            [this](const QString& message) { say(message)->until(faults_, &FaultBar::succeeded); });
    return faults_;
}

// The column shows either the servers of a lab, or those of a connection above the list of open labs.
QWidget* MainWindow::makeServersColumn() {
    auto* servers = new QWidget(this);
    members_ = new MemberCards(servers);
    members_->hide();
    ensemble_ = new EnsemblePanel(servers);
    auto* column = makeInnerColumn(servers, 0);
    column->addWidget(members_, 1);
    column->addWidget(ensemble_);
    return servers;
}

void MainWindow::makeWork() {
    QWidget* const servers = makeServersColumn();
    connections_ = new ConnectionTabs(*notices_, this);
    savedPanel_ = new ConnectionsPanel(this);
    emptyLab_ = new EmptyLabBar(this);
    auto* centre = new QWidget(this);
    auto* centreColumn = makeInnerColumn(centre, 0);
    centreColumn->addWidget(connections_, 1);
    centreColumn->addWidget(emptyLab_);
    constexpr int kLowestCentre =
        140; // In a low window, a panel that the user opens still gets a usable height.
    work_ = new DockArea(new OverflowArea(centre, {kSmallestPage.width(), kLowestCentre}, this), this);
    across_ = new WorkSplitter(servers, savedPanel_, work_, this);
    place_->addWidget(across_);
    connect(emptyLab_, &EmptyLabBar::samplesRequested, &ensemble_->menu(), &LabMenu::samplesAsked);
    connect(emptyLab_, &EmptyLabBar::clientSettingsRequested, &ensemble_->menu(),
            &LabMenu::clientSettingsRequested);
    connect(work_, &DockArea::focusLost, this, [this] { tree().view().setFocus(); });
    connect(ensemble_, &EnsemblePanel::startLabAsked, this, &MainWindow::startLabAsked);
    connect(ensemble_, &EnsemblePanel::browseAsked, this, &MainWindow::browseLabAsked);
    connect(ensemble_, &EnsemblePanel::labsAsked, this, &MainWindow::labsAsked);
    connect(&ensemble_->menu(), &LabMenu::newLabAsked, this, &MainWindow::newLabAsked);
    connect(&ensemble_->menu(), &LabMenu::labsAsked, this, &MainWindow::labsAsked);
    connect(ensemble_, &EnsemblePanel::serverAsked, this,
            [this](OpenLab* lab, zk::Sid sid) { (new ServerPage(*lab, sid, this))->show(); });
    connect(savedPanel_, &ConnectionsPanel::addAsked, this, &MainWindow::askToConnect);
    connect(savedPanel_, &ConnectionsPanel::addLikeAsked, this, &MainWindow::askToConnectTo);
    connect(savedPanel_, &ConnectionsPanel::editAsked, connector_, &Connector::edit);
    connect(
        connector_, &Connector::entered, this, [this](const Connection& entered, const QString& replaces) {
            if (saved_ == nullptr) return;
            saved_->put(entered);
            const int former = replaces.isEmpty() || replaces == entered.name ? -1 : saved_->rowOf(replaces);
            if (former < 0) return;
            rename(replaces, entered.name, connections_->sessionsOf(saved_->at(former)));
            connector_->forget(saved_->at(former));
            saved_->remove(replaces);
        });
    connect(savedPanel_, &ConnectionsPanel::openAsked, connector_, &Connector::open);
    connect(savedPanel_, &ConnectionsPanel::diagnosisAsked, connector_,
            [this](const Connection& connection) { connector_->diagnose(connection); });
    connect(savedPanel_, &ConnectionsPanel::removed, connector_, &Connector::forget);
    connect(connector_, &Connector::ready, this, &MainWindow::connectAsked);
    connect(connector_, &Connector::said, this, &MainWindow::say);
    connect(savedPanel_, &ConnectionsPanel::removed, this, [this](const Connection& connection) {
        notices_
            ->offer(tr("The saved connection “%1” was removed.").arg(connection.name), tr("Restore"),
                    [this, connection] { saved_->put(connection); })
            ->until(saved_, &Connections::changed,
                    [this, connection] { return saved_->rowOf(connection.name) >= 0; });
    });
    connect(connections_, &ConnectionTabs::done, this, [this](const QString& sentence, bool undoable) {
        done_->tell(sentence, undoable ? [this] { undoChange(); } : std::function<void()>());
    });
    connect(connections_, &ConnectionTabs::opened, this,
            [this](const std::string& path) { addressBar_->showPath(path); });
    connect(connections_, &ConnectionTabs::currentChanged, this, &MainWindow::showConnection);
    connect(connections_, &ConnectionTabs::closeAsked, this, &MainWindow::askToClose);
    connect(connections_, &ConnectionTabs::diagnosisAsked, this, &MainWindow::diagnose);
    connect(connections_, &ConnectionTabs::changeAsked, this, &MainWindow::change);
    connect(connections_, &ConnectionTabs::certificateAsked, connector_,
            [this](Session* of) { connector_->showServerCertificate(of->options()); });
}

void MainWindow::showPlace() {
    place_->setCurrentIndex(workspacePages_.value(workspace_, anyLab_ || session() != nullptr ? 1 : 0));
    addressBar_->setEnabled(session() != nullptr);
}

void MainWindow::showLab(OpenLab* lab, const std::vector<OpenLab*>& all) {
    anyLab_ = !all.empty();
    lab_->setVisible(lab == nullptr);
    EnsembleHealth* const health = monitored_ != nullptr ? monitored_->of(session()) : nullptr;
    const bool showsMembers = lab == nullptr && health != nullptr;
    members_->setHealth(showsMembers ? health : nullptr);
    members_->setVisible(showsMembers);
    ensemble_->show(lab, all);
    ensemble_->setOffersLabs(!showsMembers);
    ensemble_->setVisible(!showsMembers || anyLab_);
    status_->setHealth(health);
    faults_->setLabs(all);
    across_->setLabs(anyLab_, lab != nullptr || showsMembers);
    emptyLab_->follow(lab != nullptr && lab->session() == session() ? lab : nullptr, tree().model());
    work_->suspend(lab != nullptr ? QList<QWidget*>()
                   : showsMembers ? labPanels_
                                  : labPanels_ + serverPanels_);
    if (operate_ != nullptr) operate_->setLabs(all);
    if (lab != nullptr) addHistoryTab(*lab);
    showPlace();
}

void MainWindow::addSession(Session* session, const Connection& connection) {
    revealConnection();
    connections_->add(session, connection);
    if (settings_ != nullptr) tree().setLook(settings_->file().value(QStringLiteral("tree")).toMap());
    connect(&tree(), &NodeTree::lookChanged, this, &MainWindow::keepLook);
    connect(&tree(), &NodeTree::sought, this, [this] { showWorkspace(nullptr); });
    connect(&page(), &NodePage::sessionRequested, this, &MainWindow::showSessionInOperate);
}

void MainWindow::removeSession(Session* session) {
    connections_->remove(session);
}

void MainWindow::rename(const QString& from, const QString& to, const std::vector<Session*>& open) {
    if (bookmarks_ != nullptr) bookmarks_->rename(from, to);
    for (Session* each : open)
        connections_->rename(each, to);
}

Session* MainWindow::session() {
    return connections_->current().session();
}

NodeTree& MainWindow::tree() {
    return connections_->current().tree();
}

NodePage& MainWindow::page() {
    return connections_->current().page();
}

void MainWindow::showConnection() {
    if (done_ != nullptr) done_->hide(); // its way back is that of the connection that was in front
    notices_->setFront(session());
    const QString& name = connections_->current().name();
    setWindowTitle(name.isEmpty() ? tr("Vivarium") : tr("%1 \u2013 Vivarium").arg(name));
    addressBar_->setTree(&tree(), connections_->current().name());
    status_->setSession(session());
    status_->setProduction(connections_->current().isProduction());
    showPlace();
}

void MainWindow::closeConnection() {
    shownDirectory() != nullptr ? operate_->closeDirectory() : askToClose(session());
}

void MainWindow::askToClose(Session* session) {
    if (session == nullptr) return;
    connections_->bringToFront(session);
    const int unsaved = connections_->current().unsaved();
    if (unsaved == 0) return Q_EMIT closeSessionAsked(session);
    notices_
        ->offer(
            tr("This connection has %Ln unsaved changes. Save or commit them, or close the connection "
               "without saving.",
               nullptr, unsaved),
            tr("Close without saving"), [this, session] { Q_EMIT closeSessionAsked(session); }, session)
        ->until(connections_, &ConnectionTabs::unsavedChanged,
                [this, session] { return connections_->unsaved(session) == 0; });
}

void MainWindow::addPanel(QWidget* panel, const QString& name, const QString& title, PanelOf of) {
    if (of == PanelOf::Lab) labPanels_ += panel;
    if (of == PanelOf::Servers) serverPanels_ += panel;
    QAction* shown = work_->add(panel, name, title);
    panels_->insertAction(panelsEnd_, shown);
    addAction(shown);
}

void MainWindow::showPanel(QWidget* panel) {
    showWorkspace(nullptr);
    work_->bringToFront(panel);
}

void MainWindow::putAway(QWidget* panel) {
    work_->putAway(panel);
}

QByteArray MainWindow::docks() const {
    return work_->save();
}

void MainWindow::restoreDocks(const QByteArray& docks) {
    work_->restore(docks);
}

void MainWindow::fitInto(const QSize& room) {
    constexpr int kTitleBar = 40;                   // pixels that the desktop may put above a window
    if (windowState() != Qt::WindowNoState) return; // maximised, as it was left
    resize(size().boundedTo(room - QSize(0, kTitleBar)));
}

void MainWindow::showBusy(const QString& sentence) {
    busy_->setText(sentence);
    place_->setCurrentIndex(2);
    if (sentence.isEmpty()) showPlace();
    for (QWidget* each :
         {static_cast<QWidget*>(lab_), static_cast<QWidget*>(connect_), static_cast<QWidget*>(addressBar_)})
        each->setEnabled(sentence.isEmpty());
}

void MainWindow::showTheme(const Theme& theme) {
    // The button shows what comes next.
    const Theme& next = themeAfter(theme);
    theme_->setIcon(icon(&next == &lightTheme()  ? QStringLiteral("sun")
                         : &next == &darkTheme() ? QStringLiteral("moon")
                                                 : QStringLiteral("contrast")));
    for (QAction* action : themes_->actions())
        action->setChecked(action->data() == theme.name);
}

void MainWindow::askForNextTheme() {
    Q_EMIT themeAsked(themeAfter(themeOf(QApplication::palette())).name);
}

Notice* MainWindow::say(const QString& sentence) {
    return notices_->say(sentence);
}

void MainWindow::setSaved(Connections* saved) {
    saved_ = saved;
    savedPanel_->show(saved);
    across_->follow(*saved);
    welcome_->follow(*saved);
    connector_->setSaved(saved);
    connections_->setSaved(saved);
}

void MainWindow::showLastLab(const QString& name) {
    welcome_->showLastLab(name);
}

void MainWindow::setRecent(const QStringList& connectStrings) {
    connector_->setRecent(connectStrings);
}

void MainWindow::askToConnect() {
    Connection usual;
    usual.hosts =
        connector_->recent().isEmpty() ? QStringLiteral("127.0.0.1:2181") : connector_->recent().first();
    if (settings_ != nullptr) usual.timeoutSeconds = settings_->value(Choice::SessionTimeout).toInt();
    askToConnectTo(usual);
}

void MainWindow::askToConnectTo(const Connection& connection) {
    connector_->ask(connection);
}

void MainWindow::diagnose(Session* session) {
    if (session != nullptr) connector_->diagnose(session->options(), connections_->titleOf(session));
}

// A saved one is edited; one that is not may be saved, or corrected where it leads nowhere.
void MainWindow::change(Session* session) {
    connections_->bringToFront(session);
    const Connection& one = connections_->current().connection();
    const bool isSaved = saved_ != nullptr && saved_->rowOf(one.name) >= 0;
    connector_->change(one, *session, [this, isSaved, former = QPointer<Session>(session)] {
        if (!former || former->connected() || connections_->unsaved(former) > 0) return;
        const zk::client::Status& status = former->status();
        if (!isSaved || status.session == 0 || status.state == zk::client::SessionState::AuthFailed)
            Q_EMIT closeSessionAsked(former);
    });
}

// A place to search, made when it is asked for first.
void MainWindow::showSearch() {
    if (DirectoryPages* pages = shownDirectory()) return pages->showHistory().search();
    if (search_ == nullptr) {
        search_ = new SearchPanel(this);
        addPanel(search_, QStringLiteral("search"), tr("Search"));
        connect(search_, &SearchPanel::opened, this, [this](Session* where, const std::string& path) {
            connections_->bringToFront(where);
            tree().goExactly(path);
        });
    }
    showPanel(search_);
    search_->prepare(session(), tree().currentPath());
}

void MainWindow::findHere() {
    if (isInOperate()) return operate_->focusFilter();
    for (const QWidget* each = QApplication::focusWidget(); each != nullptr; each = each->parentWidget()) {
        if (qobject_cast<const LogPanel*>(each) != nullptr) return Q_EMIT filterLogAsked();
        if (each == &tree()) return tree().filter();
    }
    page().path().empty() ? tree().filter() : page().find();
}

// How the trees look is one for all of them, and kept from one start to the next.
void MainWindow::setSettings(Settings* settings) {
    settings_ = settings;
    connections_->setSettings(settings);
    bookmarks_ = new Bookmarks(settings->file(), this);
    // Each tells what has changed before it tells that it was not kept.
    const auto tell = [this] {
        say(settings_->notKeptSentence())
            ->until(settings_, &Settings::changed)
            ->until(bookmarks_, &Bookmarks::changed)
            ->until(saved_, &Connections::changed);
    };
    connect(settings, &Settings::notKept, this, tell);
    connect(bookmarks_, &Bookmarks::notKept, this, tell);
    if (saved_ != nullptr) {
        connect(saved_, &Connections::notKept, this, tell);
        connect(settings, &Settings::changedElsewhere, saved_, &Connections::readAgain);
    }
    connect(settings, &Settings::changedElsewhere, bookmarks_, &Bookmarks::readAgain);
    addressBar_->setBookmarks(bookmarks_);
}

void MainWindow::keepLook() {
    if (settings_ == nullptr) return;
    settings_->file().setValue(QStringLiteral("tree"), tree().look());
    const QSignalBlocker quiet(settings_); // the other trees stay as they are
    settings_->set(Choice::Live, Settings::ruleOf(Choice::Live).words[int(tree().model().live())]);
}

void MainWindow::undoChange() {
    if (session() == nullptr) return;
    Journal& journal = Journal::of(*session());
    journal.undo(journal.newest());
}

void MainWindow::showSettings() {
    if (settings_ != nullptr) (new SettingsDialog(*settings_, connections_->viewChoices(), this))->open();
}

// Text fields know Ctrl+K as "delete to the end of the line"; here it opens the palette wherever one types.
bool MainWindow::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::KeyPress) { // as in dialogs, Enter presses the button that has the focus
        const int key = static_cast<QKeyEvent*>(event)->key();
        auto* button = qobject_cast<QPushButton*>(watched);
        if (button != nullptr && qobject_cast<QDialog*>(button->window()) == nullptr &&
            (key == Qt::Key_Return || key == Qt::Key_Enter)) {
            button->click();
            return true;
        }
    }
    if (event->type() == QEvent::ShortcutOverride &&
        QKeySequence(static_cast<QKeyEvent*>(event)->keyCombination()) == palette_->shortcut()) {
        event->ignore();
        return true;
    }
    return QMainWindow::eventFilter(watched, event);
}

void MainWindow::closeEvent(QCloseEvent* event) {
    if (mayClose_) return event->accept();
    event->ignore();
    const int unsaved = connections_->unsaved();
    if (unsaved == 0) return Q_EMIT closeAsked();
    notices_
        ->offer(tr("You have %Ln unsaved changes. Save or commit them, or close without saving.", nullptr,
                   unsaved),
                tr("Close without saving"), [this] { Q_EMIT closeAsked(); })
        ->until(connections_, &ConnectionTabs::unsavedChanged,
                [this] { return connections_->unsaved() == 0; });
}

} // namespace viv
