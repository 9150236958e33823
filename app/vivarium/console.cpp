#include "vivarium/console.h"

#include "base/address.h"
#include "vivarium/background_labs.h"
#include "vivarium/lab_desk.h"

#include "ui/bridge/text.h"
#include "ui/common/models/shared_file.h"
#include "ui/common/models/theme.h"
#include "ui/common/views/notice_bar.h"
#include "ui/common/views/style.h"
#include "ui/connections/views/connection_tabs.h"
#include "ui/faults/models/lab_faults.h"
#include "ui/labs/views/ensemble_panel.h"
#include "ui/labs/views/lab_menu.h"
#include "ui/operate/models/monitored_ensembles.h"
#include "ui/tree/views/node_tree.h"
#include "ui/window/views/dock.h"
#include "ui/window/views/welcome.h"
#include "vivarium/home.h"

#include <QApplication>
#include <QDir>
#include <QFileInfo>
#include <QPointer>
#include <QRandomGenerator>
#include <QStandardPaths>
#include <QTreeView>

#include <algorithm>

namespace viv {

using zk::ensemble::LabOptions;
using zk::ensemble::ServerView;
using zk::trace::ServerState;

namespace {
constexpr int kRecentAtMost = 10;
constexpr int kCameraEveryMs = 100, kSettledAfter = 25; // looks; the chart has something to show by then
} // namespace

Console::Console(zk::ensemble::Stage& stage, zk::ensemble::Dialer& dialer, Choices choices,
                 Connector::Ports ports)
    : stage_(stage), dialer_(dialer), choices_(std::move(choices)), ports_(ports),
      settings_(choices_.settingsFile.isEmpty() ? usualSettingsFile() : choices_.settingsFile),
      history_(QFileInfo(settings_.path()).absoluteDir().filePath(QStringLiteral("history"))),
      saved_(settings_.file()), viewChoices_(settings_.file()), none_(stage_, {}),
      directories_([this](const auto& ids, const auto& done) { findClients(ids, done); }),
      classroom_(stage_, ports_.monitors),
      background_(std::make_unique<BackgroundLabs>(choices_.viv, settings_.file())) {
    if (!choices_.theme.isEmpty()) settings_.set(Choice::Theme, choices_.theme);
    putThemeOn(); // before there is a window: nothing has to be drawn anew
    connect(&settings_, &Settings::changed, this, [this](Choice choice) {
        if (choice == Choice::Theme || choice == Choice::Motion) putThemeOn();
        if (choice == Choice::LabsFolder) keepLabs();
        // Queued: the window that it is chosen in gives way to another one.
        if (choice == Choice::Language)
            QMetaObject::invokeMethod(this, &Console::recreateWindow, Qt::QueuedConnection);
    });
    connect(&saved_, &Connections::changed, this, &Console::applyHistorySettings);
    connect(&settings_, &Settings::changedElsewhere, &viewChoices_.rules(), &CodecRules::readSettings);
    connect(&camera_, &QTimer::timeout, this, &Console::watchForScreenshot);
    if (ports_.monitors != nullptr) {
        monitored_ = std::make_unique<MonitoredEnsembles>(
            *ports_.monitors, QFileInfo(settings_.path()).absoluteDir().filePath(QStringLiteral("health")));
        connect(monitored_.get(), &MonitoredEnsembles::replaced, this, &Console::showFront);
    }
    keepLabs();
    labs_ = std::make_unique<LabDesk>(*this, stage_);
    language_.speak(settings_.value(Choice::Language).toString());
    makeWindow();
}

Console::~Console() {
    closeAll();
}

void Console::makeWindow() {
    window_ = std::make_unique<ConsoleWindow>(*this, classroom_, viewChoices_);
    window_->connector().setPorts(ports_);
    window_->browse().setRecent(settings_.file().value(QStringLiteral("recent")).toStringList());
    window_->restoreGeometry(settings_.file().value(QStringLiteral("geometry")).toByteArray());
    window_->browse().docks().restore(settings_.file().value(QStringLiteral("docks")).toByteArray());
    labs_->join(*window_);
    window_->browse().welcome().showLastLab(lastLab());
    joinWindow();
    showFront();
}

void Console::joinWindow() {
    connect(&window_->browse(), &BrowseWorkspace::startLabRequested, this, &Console::startLab);
    connect(&window_->browse(), &BrowseWorkspace::labRequested, this,
            [this](OpenLab* lab) { browseLab(*lab); });
    connect(&window_->connections(), &ConnectionTabs::currentChanged, this, &Console::showFront);
    connect(window_.get(), &MainWindow::themeAsked, this,
            [this](const QString& name) { settings_.set(Choice::Theme, name); });
    connect(&window_->browse(), &BrowseWorkspace::closeSessionRequested, this, &Console::closeTab);
    connect(window_.get(), &MainWindow::closeAsked, this, &Console::quitUnlessEditsAreLost);
    connect(&window_->connector(), &Connector::ready, this, &Console::connectAsked);
    connect(&window_->ensemblePanel().menu(), &LabMenu::takeBackAsked, this, [this] {
        if (lab() == nullptr) return;
        background_->takeBack(*lab(), [this, lab = QPointer<OpenLab>(lab())](const QString& problem) {
            if (lab && !problem.isEmpty())
                window_->say(problem)->until(lab.data(), &OpenLab::opened,
                                             [lab = lab.data()] { return lab->isHostedHere(); });
        });
    });
}

void Console::connectAsked(const zk::client::Options& options, const Connection& connection) {
    const Care known = saved_.careOf(connection);
    QStringList recent;
    changeShared(settings_.file(), [&] {
        recent = settings_.file().value(QStringLiteral("recent")).toStringList();
        recent.removeAll(connection.hosts);
        recent.prepend(connection.hosts);
        settings_.file().setValue(QStringLiteral("recent"), QStringList(recent.mid(0, kRecentAtMost)));
    });
    window_->browse().setRecent(recent);
    Connection named = connection;
    if (named.name.isEmpty()) named.name = saved_.recognised(connection).name;
    connectWithCare(options, named, known);
}

void Console::putThemeOn() {
    const Theme& theme = *themeNamed(settings_.value(Choice::Theme).toString());
    applyTheme(*qApp, theme, settings_.value(Choice::Motion).toBool());
}

void Console::open() {
    window_->show();
    if (const QString problem = settings_.problem(); !problem.isEmpty()) window_->say(problem);
    openHistoryFolder();
    findBackgroundLabs();
    if (!choices_.connect.isEmpty()) {
        const Connection connection = saved_.recognised(newConnection(choices_.connect));
        if (auto options = optionsOf(connection)) {
            options->sasl = choices_.sasl;
            connectWithCare(*options, connection, saved_.careOf(connection));
        } else
            window_
                ->say(tr("Cannot connect to “%1”: %2")
                          .arg(choices_.connect, fromCore(options.error().sentence())))
                ->until(&window_->connector(), &Connector::ready);
    }
    if (choices_.startLab) startLab();
    if (!choices_.recording.isEmpty()) return window_->playRecording(choices_.recording, choices_.screenshot);
    if (!choices_.screenshot.isEmpty()) camera_.start(kCameraEveryMs);
}

// Where was chosen, or beside a portable program, or among the user's data.
void Console::keepLabs() {
    const QString chosen = settings_.value(Choice::LabsFolder).toString();
    stage_.keepLabsIn((chosen.isEmpty() ? choices_.labsFolder : chosen).toStdString());
}

QString Console::lastLab() const {
    return settings_.file().value(QStringLiteral("lab")).toString();
}

void Console::startLab() {
    LabOptions lab = choices_.lab;
    const bool chosen = !lab.name.empty() || !lab.directory.empty() || lab.data != LabOptions::Data::Kept;
    if (!chosen) lab.name = lastLab().toStdString();
    lab.mustExist = !chosen && !lab.name.empty();
    const bool settled = lab.mustExist || lab.clientPort || !lab.directory.empty();
    if (settled) return void(openLab(lab));
    labs_->openAtFreePorts(lab);
}

OpenLab* Console::find(const LabOptions& lab) const {
    if (lab.data != LabOptions::Data::Kept) return nullptr;
    const auto at = std::ranges::find_if(
        open_, [&](const auto& each) { return each->isKept() && each->place() == OpenLab::placeOf(lab); });
    return at == open_.end() ? nullptr : at->get();
}

OpenLab* Console::openLab(const LabOptions& lab, OpenLab::When when) {
    if (closing_) return nullptr;
    if (OpenLab* const there = find(lab)) {
        if (there->isKept() && there->asked().directory.empty()) remember(there->name());
        window_->perform(Workspace::Request::ShowConnection);
        browseLab(*there);
        return there;
    }
    open_.push_back(std::make_unique<OpenLab>(stage_, lab));
    OpenLab* const made = open_.back().get();
    connect(made, &OpenLab::opened, this, [this, made] { opened(*made); });
    connect(made, &OpenLab::refused, this, [this, made](const QString& why) { refused(*made, why); });
    connect(made, &OpenLab::said, this, [this, made](const QString& sentence) {
        const auto isWell = [made] {
            return std::ranges::all_of(made->servers().servers(),
                                       [](const ServerView& each) { return each.problem.empty(); });
        };
        window_->notices()
            .say(sentence, made->session())
            ->until(made->ensemble(), &LiveEnsemble::worked, isWell)
            ->until(made, &OpenLab::opened);
    });
    made->faults().setConsoleSessions([this] { return ownSessionIds(); });
    made->open(when);
    return made;
}

void Console::refused(OpenLab& lab, const QString& why) {
    const LabOptions asked = lab.asked();
    forgetLab(lab);
    if (why.isEmpty()) return;
    if (asked.mustExist && asked.name == lastLab().toStdString())
        remember({}); // it may be gone; the next start is that of the first lab
    window_->say(labProblem(asked, why))->until(this, &Console::labOpened, [this, asked] {
        return asked.data != LabOptions::Data::Kept || find(asked) != nullptr;
    });
}

void Console::opened(OpenLab& lab) {
    if (closing_) return;
    if (lab.isKept() && lab.asked().directory.empty()) remember(lab.name());
    browseLab(lab);
    restoreLabTab(lab);
    sayWhatDiffers(lab);
    Q_EMIT labOpened();
    showFront();
    labs_->refresh();
}

void Console::sayWhatDiffers(OpenLab& lab) {
    const auto& servers = lab.ensemble()->view().servers;
    const auto voters = std::ranges::count_if(servers, [](const ServerView& each) { return !each.observer; });
    const zk::ensemble::EnsembleView& view = lab.ensemble()->view();
    // The stage refuses such a lab, but one that kept running in the background is reopened without it.
    if (((choices_.lab.tls && !view.clientTls) || (choices_.lab.sasl && !view.clientSasl)) &&
        find(choices_.lab) == &lab)
        window_->notices().say(
            tr("Lab “%1” already exists without the protection that --tls or --sasl requests. "
               "Create a secured lab under another name with --lab NAME.")
                .arg(lab.name()),
            lab.session());
    else if (choices_.shaped && find(choices_.lab) == &lab && voters != choices_.lab.servers)
        window_->notices().say(
            tr("Lab “%1” already exists with a different number of servers (%2, not %3). Add or remove "
               "servers in the lab menu, or create another lab with --lab NAME.")
                .arg(lab.name())
                .arg(voters)
                .arg(choices_.lab.servers),
            lab.session());
    else if (lab.ensemble()->attached())
        window_->notices().say(
            tr("This lab runs in another process, so it keeps running when you close this window."),
            lab.session());
}

void Console::remember(const QString& lab) {
    settings_.file().setValue(QStringLiteral("lab"), lab);
    window_->browse().welcome().showLastLab(lab);
}

void Console::closeLab(OpenLab& lab, Tab tab, std::function<void()> next) {
    if (closing_) return; // all of them are being closed
    if (lab.session() != nullptr && tab == Tab::Closes) closeSession(lab.session());
    lab.close(std::move(next));
}

void Console::reopenLab(OpenLab& lab) {
    if (!closing_) lab.open();
}

void Console::renameLab(OpenLab& lab, const std::string& name) {
    const QString former = lab.name();
    lab.rename(name);
    storeHistory(lab);
    std::vector<Session*> open;
    if (lab.session() != nullptr) open.push_back(lab.session());
    window_->browse().rename(former, lab.name(), open);
}

void Console::forgetLab(OpenLab& lab) {
    if (lab.session() != nullptr) closeSession(lab.session());
    const auto at = std::ranges::find_if(open_, [&](const auto& each) { return each.get() == &lab; });
    if (at == open_.end()) return;
    OpenLab* const gone = at->release(); // perhaps it is what calls
    open_.erase(at);
    showFront();
    gone->deleteLater();
    labs_->refresh();
}

// Whose servers the session is to, by whichever connection.
OpenLab* Console::labOf(const Session* session) const {
    if (session == nullptr) return nullptr;
    for (const auto& lab : open_)
        if (lab->session() == session) return lab.get();
    for (const auto& lab : open_)
        for (const auto& own : lab->addresses().servers)
            for (const auto& address : session->options().connect.servers)
                if (address.port == own.port && zk::normalisedHost(address.host) == "127.0.0.1")
                    return lab.get();
    return nullptr;
}

EnsembleHealth* Console::health() {
    return monitored_ ? monitored_->of(session()) : nullptr;
}

void Console::showFront() {
    if (monitored_)
        for (const auto& each : sessions_)
            monitored_->setLab(each.get(), labOf(each.get()));
    std::vector<OpenLab*> all;
    for (const auto& each : open_)
        if (each->ensemble() != nullptr) all.push_back(each.get());
    Q_EMIT window_->frontChanged(all);
    if (!movingTabs_) classroom_.setLabs(all, remotes());
}

// Connections to ensembles that are no lab's. Through a tunnel nobody asks their servers.
std::vector<ClassroomModel::Remote> Console::remotes() const {
    std::vector<ClassroomModel::Remote> all;
    if (ports_.monitors == nullptr) return all;
    for (const auto& session : sessions_) {
        const QString title = window_->connections().titleOf(session.get()); // none: it is being closed
        if (zk::client::targetOf(session->options().connect.servers)) continue;
        if (!title.isEmpty() && !session->options().tunnel && labOf(session.get()) == nullptr)
            all.push_back({title, session.get()});
    }
    return all;
}

void Console::browseLab(OpenLab& lab) {
    if (lab.ensemble() == nullptr) return; // it comes to the front when it is open
    if (lab.session() != nullptr) return window_->connections().bringToFront(lab.session());
    zk::client::Options options;
    options.seed = QRandomGenerator::global()->generate64();
    Connection connection = newConnection(fromUtf8(lab.ensemble()->view().connectString));
    options.sessionTimeout = std::chrono::seconds(connection.timeoutSeconds);
    connection.name = lab.name();
    // Version 0.1.0 stored the bookmarks of such a lab under the translated title of its tab.
    if (lab.isKept() && (lab.asked().name.empty() || lab.asked().name == "lab"))
        for (const QString& former : {QStringLiteral("Local lab"), tr("Local lab")})
            if (saved_.rowOf(former) < 0) window_->browse().rename(former, lab.name(), {});
    // The lab leads it to the servers that serve.
    sessions_.push_back(std::make_unique<Session>(lab.dialer(), options, Session::Begins::WhenLed));
    lab.setSession(sessions_.back().get());
    storeHistory(lab);
    window_->browse().addSession(lab.session(), connection);
}

// As the settings want those that nothing is saved of.
Connection Console::newConnection(const QString& hosts) const {
    Connection one;
    one.hosts = hosts;
    one.timeoutSeconds = settings_.value(Choice::SessionTimeout).toInt();
    return one;
}

// `told`: what the person could know of these servers when they chose how to treat them. By another name or
// address they may turn out to be others', which ask for more care.
void Console::connectWithCare(const zk::client::Options& options, const Connection& connection, Care told) {
    saved_.lookUp(connection, [=, this] {
        if (closing_) return;
        if (saved_.careOf(connection) <= told) return connectTo(options, connection);
        const Connection* known = saved_.sharingServers(connection);
        Connection careful = connection;
        careful.kind = known->kind;
        careful.readOnly = known->readOnly;
        zk::client::Options locked = options;
        locked.readOnly = known->readOnly;
        connectTo(locked, careful);
        window_->notices().say(tr("These servers belong to the saved connection “%1” (%2), so its safety "
                                  "settings also apply here.")
                                   .arg(known->name, kindWord(known->kind).toLower()),
                               session());
    });
}

void Console::connectTo(const zk::client::Options& options, const Connection& connection) {
    sessions_.push_back(std::make_unique<Session>(dialer_, options));
    storeHistory(*sessions_.back(), connection);
    window_->browse().addSession(sessions_.back().get(), connection);
}

void Console::closeSession(Session* session) {
    window_->connections().remove(session);
    if (monitored_) monitored_->remove(session);
    std::erase_if(sessions_, [session](const auto& each) { return each.get() == session; });
}

void Console::closeAll() {
    while (!sessions_.empty())
        closeSession(sessions_.back().get());
}

// The picture is taken once one server leads and the tree is there, and a little later, when the charts show
// something.
void Console::watchForScreenshot() {
    const bool led =
        !choices_.startLab || (lab() != nullptr && lab()->standing().state() == Standing::State::Serving);
    TreeModel& tree = window_->tree().model();
    if (!led || tree.rowCount(tree.index(0, 0)) == 0) return;
    if (!window_->tree().view().currentIndex().isValid())
        window_->tree().view().setCurrentIndex(tree.index(0, 0));
    if (++looks_ < kSettledAfter) return;
    camera_.stop();
    Q_EMIT screenshotTaken(window_->grab().save(choices_.screenshot));
}

} // namespace viv
