#include "vivarium/console_window.h"

#include "ui/common/models/shared_file.h"
#include "vivarium/console.h"

#include "ui/browser/views/browser.h"
#include "ui/browser/views/changes_panel.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/chart/views/zxid_chart.h"
#include "ui/classroom/views/classroom_page.h"
#include "ui/classroom/views/recording_menu.h"
#include "ui/common/views/notice_bar.h"
#include "ui/common/views/success_message.h"
#include "ui/faults/views/fault_menu.h"
#include "ui/labs/views/ensemble_panel.h"
#include "ui/labs/views/fault_bar.h"
#include "ui/labs/views/log_panel.h"
#include "ui/lessons/views/lesson_menu.h"
#include "ui/lessons/views/own_ensemble_dialog.h"
#include "ui/operate/models/monitored_ensembles.h"
#include "ui/operate/views/directory_pages.h"
#include "ui/operate/views/ensemble_pages.h"
#include "ui/operate/views/logs_page.h"
#include "ui/requests/views/requests_panel.h"
#include "ui/shell/views/shell_panel.h"
#include "ui/tracking/views/tracking_controls.h"
#include "ui/tree/views/node_tree.h"
#include "ui/window/views/dock.h"
#include "ui/window/views/settings_dialog.h"
#include "ui/window/views/shortcuts_dialog.h"
#include "ui/window/views/welcome.h"
#include "ui/znode/views/node_page.h"

#include <QTabWidget>
#include <QTreeView>

namespace viv {

static constexpr const char* kClassroomId = "workspace.classroom";

ConsoleWindow::ConsoleWindow(Console& console, ClassroomModel& model, ViewChoices& choices)
    : MainWindow(console.settings()), console_(console),
      browse_(new BrowseWorkspace(*this, console.settings(), console.saved())) {
    connections().setViewChoices(&choices);
    connect(this, &ConsoleWindow::frontChanged, browse_, [this](const std::vector<OpenLab*>& labs) {
        labs_ = labs;
        browse_->showLab(console_.lab(), labs, console_.health());
        targetVisibleLab();
    });

    addRequests();
    addPanels();
    addShell();
    new TrackingControls(*this, *browse_);
    addFaults();
    addClassroom(model);

    if (console.monitored() != nullptr) {
        operate_ = new OperateWorkspace(*this, *browse_, *console.monitored(), console.directories(),
                                        console.saved(), console.finder());
        connect(operate_, &OperateWorkspace::replayRequested, this,
                [this](const auto& recorded, const QString& name) {
                    RecordingMenu& menu = classroom().recordingMenu();
                    menu.confirmDiscard([&menu, recorded, name] { Q_EMIT menu.opened(recorded, name); });
                });
        connect(this, &ConsoleWindow::frontChanged, operate_, &OperateWorkspace::setLabs);
    }

    const CommandSet set{*this, MenuSection::FileApplication};
    set.add("window.settings", tr("Settings…"), nullptr, "Ctrl+,", [this] { showSettings(); })
        ->setMenuRole(QAction::PreferencesRole);
    set.add("window.quit", tr("Quit"), nullptr, standardKeys(QKeySequence::Quit), [this] { close(); })
        ->setMenuRole(QAction::QuitRole);

    restoreGeometry(console.settings().file().value(QStringLiteral("geometry")).toByteArray());
    browse_->docks().restore(console.settings().file().value(QStringLiteral("docks")).toByteArray());
}

// The classroom is hidden while the base class is being destroyed, when this class cannot react any more.
ConsoleWindow::~ConsoleWindow() {
    if (classroom_ != nullptr) classroom_->disconnect(this);
}

void ConsoleWindow::saveLayout() {
    setShared(console_.settings().file(), QStringLiteral("geometry"), saveGeometry());
    if (const QByteArray docks = browse().docks().save(); !docks.isEmpty())
        setShared(console_.settings().file(), QStringLiteral("docks"), docks);
}

void ConsoleWindow::addRequests() {
    auto* requests = new RequestsPanel;
    requests->setProperty("panelIsOnRequest", true);
    browse_->addPanel(requests, QStringLiteral("requests"), tr("Requests"), BrowseWorkspace::PanelOf::Lab);
    connect(this, &ConsoleWindow::frontChanged, requests, [this, requests] {
        requests->setLab(console_.lab() != nullptr ? &console_.lab()->faults() : nullptr);
    });
    connect(requests, &RequestsPanel::znodeRequested, this, [this](const std::string& path) {
        if (session() != nullptr) tree().goExactly(path);
    });

    const CommandSet set{.owner = *browse_, .section = MenuSection::EditFind, .enabled = [this] {
                             return console_.lab() != nullptr;
                         }};
    set.add("requests.find", tr("Filter the requests"), nullptr, {}, [this, requests] {
        showPanel(requests);
        requests->focusFilter();
    });
}

void ConsoleWindow::addPanels() {
    using Of = BrowseWorkspace::PanelOf;
    auto* zxids = new ZxidChart;
    auto* log = new LogPanel;
    auto* changes = new ChangesPanel;
    browse_->addPanel(zxids, QStringLiteral("zxids"), tr("Zxid progress"), Of::Servers);
    browse_->addPanel(log, QStringLiteral("log"), tr("Log"), Of::Lab);
    browse_->addPanel(changes, QStringLiteral("changes"), tr("Changes"));

    connect(this, &ConsoleWindow::frontChanged, this, [=, this] {
        zxids->follow(console_.lab(), console_.health());
        zxids->setElectionsActivatable(console_.lab() != nullptr);
        log->show(console_.openLabs().shown().log(), &console_.servers());
    });
    connect(zxids, &ZxidChart::electionActivated, this,
            [this](zk::Instant during) { replayElection(console_.lab(), during); });

    connect(browse_, &BrowseWorkspace::draftsRequested, this, [this, changes] {
        showWorkspace(nullptr);
        if (page().showNextUnsaved()) return;

        showPanel(changes);
        changes->showPending();
    });
    connect(&connections(), &ConnectionTabs::currentChanged, changes,
            [this, changes] { changes->setBrowser(&connections().current()); });

    const CommandSet set{.owner = *browse_, .section = MenuSection::EditFind, .enabled = [this] {
                             return console_.lab() != nullptr;
                         }};
    set.add("log.find", tr("Filter the log"), nullptr, {}, [this, log] {
        showPanel(log);
        log->focusFilter();
    });
}

void ConsoleWindow::addShell() {
    auto* shell = new ShellPanel(console_.settings().file());
    browse_->addPanel(shell, QStringLiteral("shell"), tr("Shell"));
    shell->setMonitors([this](Session* of) -> zk::health::Monitor* {
        EnsembleHealth* const found = console_.healthOf(of);
        return found != nullptr ? &found->monitor() : nullptr;
    });
    connect(&connections(), &ConnectionTabs::currentChanged, shell,
            [this, shell] { shell->setBrowser(&connections().current()); });

    const CommandSet set{*browse_, MenuSection::WindowPanels};
    set.add("shell.focus", tr("Go to the shell"), "shell", "Ctrl+Shift+T", [this, shell] {
        if (browse_->showsWelcome()) {
            say(tr("The shell needs a connection. Connect to ZooKeeper or start a lab first."))
                ->until(&connections(), &ConnectionTabs::currentChanged);
            return;
        }
        showPanel(shell);
        shell->focusLine();
    });

    connect(shell, &ShellPanel::closeAsked, this, &ConsoleWindow::closeConnection);
    connect(shell, &ShellPanel::quitAsked, this, [this, shell] { browse_->docks().putAway(shell); });
    connect(shell, &ShellPanel::connectAsked, this, [this](const QString& hosts) {
        if (hosts.isEmpty()) return askToConnect();
        for (int row = 0; row < console_.saved().rowCount(); ++row)
            if (console_.saved().at(row).hosts == hosts) return connector().open(console_.saved().at(row));

        Connection typed = console_.saved().recognised(console_.sessions().newConnection(hosts));
        typed.name.clear(); // A name would save the connection again.
        if (session() != nullptr && session()->readOnly())
            typed.readOnly = true; // The new connection inherits the lock.
        connector().open(typed);
    });
}

void ConsoleWindow::addFaults() {
    auto* bar = new FaultBar(this);
    addBar(bar);
    connect(this, &ConsoleWindow::frontChanged, bar, &FaultBar::setLabs);
    connect(bar, &FaultBar::succeeded, this, [this](const QString& message) {
        if (!message.isEmpty()) done().showMessage(message);
    });
    connect(bar, &FaultBar::failed, this,
            [this, bar](const QString& message) { say(message)->until(bar, &FaultBar::succeeded); });
    connect(&registry(), &CommandRegistry::aboutToCollect, bar, [this, bar] {
        const OpenLab* lab = ensemblePanel().lab();
        registerFaultCommands(*bar, lab != nullptr ? &lab->faults() : nullptr,
                              operate_ != nullptr ? operate_->selectedSession() : 0);
    });
}

void ConsoleWindow::addClassroom(ClassroomModel& model) {
    addWorkspace([this, &model]() -> Workspace& { return createClassroom(model); }, kClassroomId,
                 tr("Classroom"), "Ctrl+2");

    CommandSet{*this, MenuSection::LabMore}.add(
        "lab.replayElection", tr("Replay the last election"), nullptr, {},
        [this] { replayElection(ensemblePanel().lab(), std::nullopt); },
        [this] { return ensemblePanel().lab() != nullptr; });

    // The classroom registers this command too, and takes over once it exists.
    const auto openRecording = [this] { classroom().recordingMenu().askToOpen(); };
    CommandSet{*this, MenuSection::FileOpen}.add("recording.open", tr("Open a recording…"), "folder", {},
                                                 openRecording, [this] { return classroom_ == nullptr; });

    CommandSet{*this, MenuSection::FileOpen}.add("lesson.open", tr("Open a lesson file…"), nullptr, {},
                                                 [this] {
                                                     showWorkspace(&classroom());
                                                     classroom().findChild<LessonMenu*>()->askForFile();
                                                 });

    connect(&browse_->welcome(), &Welcome::openRecordingAsked, this, openRecording);
    connect(&browse_->welcome(), &Welcome::classroomAsked, this, [this, &model] {
        const QStringList finished = classroom().findChild<LessonMenu*>()->files().finished();
        classroom().recordingMenu().confirmDiscard([&model, finished] { model.teachFirst(finished); });
        showWorkspace(&classroom());
    });
}

ClassroomPage& ConsoleWindow::createClassroom(ClassroomModel& model) {
    classroom_ = new ClassroomPage(model);
    classroom_->showProblemsOf(connections());
    classroom_->setLabs(labs_);
    connect(this, &ConsoleWindow::frontChanged, classroom_, &ClassroomPage::setLabs);
    connect(&console_.openLabs(), &OpenLabs::openedOnRequest, classroom_, &ClassroomPage::leaveLessonFor);
    connect(classroom_, &ClassroomPage::shownChanged, this, &ConsoleWindow::targetVisibleLab);
    connect(classroom_, &ClassroomPage::noticeRequested, this, [this, &model](const QString& sentence) {
        say(sentence)
            ->until(&model, &ClassroomModel::currentChanged)
            ->until(&classroom_->recordingMenu(), &RecordingMenu::written);
    });
    connect(&classroom_->recordingMenu(), &RecordingMenu::opened, this,
            [this] { showWorkspace(classroom_); });

    auto* lessons = classroom_->findChild<LessonMenu*>();
    lessons->files().storeIn(console_.settings().file());
    connect(lessons, &LessonMenu::ownEnsembleChosen, this,
            [this] { (new OwnEnsembleDialog(console_.localServerPoller(), this))->show(); });
    connect(this, &MainWindow::searchOpening, lessons, [this, lessons](std::vector<Command>& entries) {
        lessons->addSearchEntries(entries, [this] { showWorkspace(classroom_); });
    });
    return *classroom_;
}

ClassroomPage& ConsoleWindow::classroom() {
    return static_cast<ClassroomPage&>(workspaceWithId(kClassroomId));
}

// The commands on labs, servers and faults belong to the sidebar's panel. While the classroom covers it, they
// act on the lab that the classroom shows, and are disabled if it shows anything else.
void ConsoleWindow::targetVisibleLab() {
    const bool isInClassroom = classroom_ != nullptr && classroom_->isOnScreen();
    ensemblePanel().show(isInClassroom ? classroom_->model().lab() : console_.lab(), labs_);
    ensemblePanel().confirmMembersIn(isInClassroom ? &classroom_->question() : nullptr);
}

void ConsoleWindow::replayElection(const OpenLab* lab, std::optional<zk::Instant> during) {
    if (lab == nullptr) return;
    showWorkspace(&classroom());
    classroom_->replayElection(*lab, during);
}

void ConsoleWindow::playRecording(const QString& file, const QString& screenshot) {
    const bool isLesson =
        file.endsWith(u".yaml", Qt::CaseInsensitive) || file.endsWith(u".yml", Qt::CaseInsensitive);
    if (isLesson && screenshot.isEmpty()) {
        showWorkspace(&classroom());
        return classroom().findChild<LessonMenu*>()->openFile(file);
    }

    RecordingMenu& records = classroom().recordingMenu();
    if (!screenshot.isEmpty()) {
        connect(&records, &RecordingMenu::opened, this, [this, &records, screenshot] {
            classroom_->ensemble()->playback().seek(classroom_->ensemble()->recording().end());
            records.exportTo(screenshot);
        });
        connect(&records, &RecordingMenu::written, this, [this] { Q_EMIT screenshotTaken(true); });
        connect(&records, &RecordingMenu::failed, this,
                [this](const QString& problem) { Q_EMIT screenshotTaken(false, problem); });
    }
    records.open(file);
}

void ConsoleWindow::takeScreenshot(const QString& file) {
    auto* timer = new QTimer(this);
    connect(timer, &QTimer::timeout, this, [this, timer, file, ticksLeft = 25]() mutable {
        const bool serving =
            console_.openLabs().shown().quorumStatus().state() == QuorumStatus::State::Serving;
        const QModelIndex root = tree().model().index(0, 0);
        if ((console_.choices().startLab && !serving) || tree().model().rowCount(root) == 0) return;
        if (!tree().view().currentIndex().isValid()) tree().view().setCurrentIndex(root);
        if (--ticksLeft > 0) return;
        timer->stop();
        Q_EMIT screenshotTaken(grab().save(file));
    });
    timer->start(std::chrono::milliseconds(100));
}

void ConsoleWindow::confirmQuit(const std::function<void()>& then) {
    if (classroom_ == nullptr) return then();
    classroom_->recordingMenu().confirmDiscard(then);
}

void ConsoleWindow::showSettings() {
    auto* dialog = new SettingsDialog(console_.settings(), connections().viewChoices(), this);
    connect(dialog, &SettingsDialog::shortcutsRequested, this, [this, dialog] {
        createWorkspaces();
        (new ShortcutsDialog(registry(), dialog))->open();
    });
    dialog->open();
}

std::function<void(ConsoleWindow&)> ConsoleWindow::takeState() {
    struct Place {
        Session* session;
        Connection connection;
        std::string path;
        int page;
    };
    std::vector<Place> places;
    for (Browser* each : connections().browsers())
        places.push_back({each->session(), each->connection(), each->tree().openPath(),
                          each->page().tabs().currentIndex()});

    Session* const front = session();
    const bool isInClassroom = classroom_ != nullptr && workspace() == classroom_;
    std::optional<OperatePage> operatePage;
    const DirectoryPages* const files = operate() != nullptr ? operate()->currentDirectory() : nullptr;
    const bool isInLogs = isInOperate() && operate()->showsLogs();
    if (isInOperate()) {
        const EnsemblePages* pages = operate()->current();
        operatePage = pages != nullptr ? pages->page() : OperatePage::Health;
        showWorkspace(nullptr); // Removing the tabs would otherwise show each ensemble in turn.
    }

    for (const Place& each : places)
        connections().remove(each.session);

    return [=, this](ConsoleWindow& next) {
        for (const Place& each : places) {
            next.browse().addSession(each.session, each.connection);
            next.page().tabs().setCurrentIndex(each.page);
            if (!each.path.empty()) next.tree().goExactly(each.path);
        }
        if (front != nullptr) next.connections().bringToFront(front);

        if (classroom_ != nullptr) next.classroom().takeOver(*classroom_);
        if (isInClassroom) next.showWorkspace(next.classroom_);
        if (operatePage) next.showOperate(*operatePage);
        if (files != nullptr) next.operate()->showDirectory(files->directory()).showPage(files->page());
        if (operate_ != nullptr && operate_->hasLogs())
            next.operate()->logs().analysis().takeOver(operate_->logs().analysis());
        if (isInLogs) next.operate()->showLogs();
    };
}

} // namespace viv
