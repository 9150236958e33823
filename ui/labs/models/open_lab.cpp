#include "ui/labs/models/open_lab.h"

#include "base/address.h"
#include "ui/bridge/background_task.h"
#include "ui/bridge/guarded.h"
#include "ui/bridge/port_check.h"
#include "ui/bridge/text.h"
#include "ui/faults/models/lab_faults.h"
#include "ui/labs/models/lab_name.h"

#include <QDir>

#include <algorithm>
#include <utility>

namespace viv {

using zk::ensemble::ServerView;
using zk::trace::Event;

namespace {

constexpr std::chrono::milliseconds kHostPollInterval{500};
constexpr const char* kOwningLabProperty = "owningLab";

// Returns the servers as they are shown. Those of a process that has exited are simply stopped.
std::vector<ServerView> serversToShow(const zk::ensemble::EnsembleView& view) {
    std::vector<ServerView> servers = view.servers;
    if (!view.hostExited) return servers;
    for (ServerView& server : servers) {
        server.inferred = false;
        server.problem = {};
    }
    return servers;
}

bool describeSameFiles(const zk::ensemble::EnsembleView& one, const zk::ensemble::EnsembleView& other) {
    return one.connectString == other.connectString && one.setup == other.setup &&
           std::ranges::equal(one.servers, other.servers, {}, &ServerView::sid, &ServerView::sid);
}

} // namespace

OpenLab::OpenLab(zk::ensemble::Stage& stage, Options requested, QObject* parent)
    : QObject(parent), stage_(stage), options_(std::move(requested)), faults_(new LabFaults(this)) {
    connect(&sampler_, &QTimer::timeout, this, &OpenLab::sample);
    hostPoll_.setSingleShot(true);
    hostPoll_.setInterval(kHostPollInterval);
    connect(&hostPoll_, &QTimer::timeout, this, &OpenLab::lookForHost);
    connect(&load_, &LoadGenerator::changed, this, &OpenLab::changed);
    connect(&load_, &LoadGenerator::failed, this, &OpenLab::operationFailed);
}

OpenLab::~OpenLab() = default;

QString OpenLab::name() const {
    if (options_.data == Options::Data::Temporary) return tr("temporary");
    if (options_.data == Options::Data::Memory) return tr("in memory");
    return options_.directory.empty() ? place() : unsavedLabName(place().toStdString());
}

OpenLab::Options OpenLab::existingAt(const std::string& place) {
    Options lab;
    (place.find('/') == std::string::npos ? lab.name : lab.directory) = place;
    lab.mustExist = true;
    return lab;
}

QString OpenLab::placeOf(const Options& lab) {
    if (!lab.directory.empty()) return QDir(fromUtf8(lab.directory)).absolutePath();
    return lab.name.empty() ? QStringLiteral("lab") : fromUtf8(lab.name);
}

bool OpenLab::canBeHostedHere() const {
    // A temporary lab of another process is opened by its directory, so isSaved() is true for it.
    const bool isTemporary = QDir(place()).dirName().startsWith(fromUtf8(zk::ensemble::kTemporaryPrefix));
    return runsElsewhere() && !closed_ && !isTemporary;
}

bool OpenLab::runsServerAt(const zk::client::Address& address) const {
    return dialer_ && dialer_->hasPort(address.port) && zk::normalisedHost(address.host) == "127.0.0.1";
}

void OpenLab::rename(const std::string& name) {
    options_.name = name;
    options_.directory.clear(); // The directory belonged to the old name.
}

void OpenLab::open(When when) {
    if (busy_) return;
    busy_ = true;
    Options options = options_;
    options.attachOnly = when != When::Always;
    stage_.openLab(options,
                   guarded(this, [this, when](auto result) { finishOpening(std::move(result), when); }));
}

void OpenLab::host(const LiveEnsemble::Request& request) {
    if (busy_ || closed_) return;
    request_ = request;
    open();
}

// Attaches to the lab's new process, if there is one. Otherwise follows any changes to the lab's files.
void OpenLab::lookForHost() {
    if (closed_ || !isUnhosted()) return;
    Options options = options_;
    options.attachOnly = true;
    stage_.openLab(options, guarded(this, [this](zk::Result<zk::ensemble::Stage::Opened> found) {
                       hostPoll_.start();
                       if (!busy_ && isUnhosted()) setGone(!found);
                       if (!found) return;
                       const zk::ensemble::EnsembleView view = found->ensemble->view();
                       const bool isNews = !view.hostExited || !describeSameFiles(view, ensemble_->view());
                       if (isNews && !busy_ && !closed_ && isUnhosted()) return show(*found, true);
                       BackgroundTask::release(std::move(found->ensemble));
                   }));
}

void OpenLab::finishOpening(zk::Result<zk::ensemble::Stage::Opened> result, When when) {
    busy_ = false;
    if (!result) {
        request_ = nullptr;
        if (closed_) setGone(true);
        Q_EMIT refused(fromCore(result.error().sentence()));
    } else if (when == When::OnlyIfHosted && (!result->attached || result->ensemble->view().hostExited)) {
        // Destroying an ensemble joins its threads, which must not block the GUI thread.
        BackgroundTask::release(std::move(result->ensemble));
        Q_EMIT refused({});
    } else {
        show(*result, (ensemble_ && !closed_) || when == When::WithoutHosting);
    }
    runDeferred();
}

// Runs the request that was deferred while the lab was opening or closing.
void OpenLab::runDeferred() {
    if (busy_) return;
    if (const auto waiting = std::exchange(waiting_, nullptr)) waiting();
}

void OpenLab::show(const zk::ensemble::Stage::Opened& opened, bool isReplacement) {
    wasReplaced_ = isReplacement;
    servers_.setServers({});
    progress_ = {};
    log_.clear();
    quorumStatus_ = {};

    if (ensemble_) ensemble_.release()->deleteLater(); // This call may come from the old ensemble.
    ensemble_ = std::make_unique<LiveEnsemble>(opened.ensemble, opened.attached);
    const auto mark = [this](zk::SessionId session) { faults_->markConsoleSession(session); };
    if (!dialer_) // The tab keeps its session.
        dialer_ = std::make_shared<LabDialer>(opened.dialer, guarded(this, mark));
    faults_->setEnsemble(ensemble_.get());
    project_ = projectOfLab(ensemble_->view().directory);

    connect(ensemble_.get(), &LiveEnsemble::viewChanged, this, &OpenLab::onView);
    connect(ensemble_.get(), &LiveEnsemble::hostNeeded, this, &OpenLab::host);
    connect(ensemble_.get(), &LiveEnsemble::told, this, &OpenLab::onEvents);
    connect(ensemble_.get(), &LiveEnsemble::refused, this, &OpenLab::reportRefusal);
    connect(ensemble_.get(), &LiveEnsemble::missed, this,
            [this] { progress_.sample(ensemble_->view().servers, LiveEnsemble::now(), true); });

    sampler_.start(zk::health::ZxidRecorder::kSampleInterval);
    closed_ = isGone_ = false;
    if (isSaved()) { // The lab is now saved, so reopening it must use its saved servers and ports.
        options_.mustExist = true;
        options_.clientPort.reset();
        options_.listenAddress.reset();
        options_.settings.clear();
    }

    const LiveEnsemble::Request request = std::exchange(request_, nullptr);
    starting_ = !opened.attached && !request;
    onView();
    Q_EMIT this->opened();

    if (request) request(*ensemble_);
    if (starting_)
        ensemble_->actOnAll(zk::ensemble::Verb::Start, [this](bool) {
            starting_ = false;
            onView();
        });
}

void OpenLab::close(std::function<void()> next) {
    if (busy_) {
        waiting_ = [this, next] { close(next); };
        return;
    }
    if (!ensemble_) return next();

    load_.setRunning(false);
    busy_ = true;
    ensemble_->shutDown([this, next](const QString& problem) {
        busy_ = false;
        closed_ = true;
        updatePorts();
        sampler_.stop();
        faults_->setEnsemble(nullptr);

        if (!problem.isEmpty()) qWarning("%s", qUtf8Printable(problem));
        next();
        runDeferred();
    });
}

void OpenLab::setSession(Session* session) {
    session_ = session;
    if (session == nullptr) return;

    session->setProperty(kOwningLabProperty, QVariant::fromValue(QPointer<OpenLab>(this)));
    connect(session, &QObject::destroyed, [needed = dialer_] {}); // Keeps the dialer alive for the session.

    connect(session, &Session::remedyAsked, this, [this] {
        if (!ensemble_) return;
        if (quorumStatus_.isPartitioned()) {
            for (const auto [from, to] : zk::ensemble::Links(ensemble_->view().cuts))
                ensemble_->actOnLink(zk::ensemble::LinkVerb::Heal, from, to);
            return;
        }
        if (!isUnhosted()) ensemble_->actOnAll(zk::ensemble::Verb::Resume);
        ensemble_->actOnAll(zk::ensemble::Verb::Start);
    });

    updateSession();
}

OpenLab* OpenLab::ownerOf(const Session& session) {
    return session.property(kOwningLabProperty).value<QPointer<OpenLab>>();
}

QString OpenLab::connectString() const {
    if (!ensemble_) return {};
    QStringList own;
    for (const ServerView& server : servers_.servers())
        if (!portProblems_.contains(fromCore(server.problem)))
            own += fromUtf8(zk::client::toString(zk::client::Address{server.host, server.clientPort}));
    return hasPortConflict() ? own.join(u',') : fromUtf8(ensemble_->view().connectString);
}

const ServerView* OpenLab::leader() const {
    return findLeader(servers_.servers());
}

const ServerView* findLeader(const std::vector<ServerView>& servers) {
    const ServerView* found = nullptr;
    for (const ServerView& server : servers) {
        const bool leads = server.state == zk::trace::ServerState::Leading ||
                           server.state == zk::trace::ServerState::Standalone;
        if (leads && (found == nullptr || server.epoch > found->epoch)) found = &server;
    }
    return found;
}

zk::client::ConnectString OpenLab::addresses() const {
    zk::client::ConnectString all;
    for (const ServerView& server : servers_.servers())
        if (server.problem.empty()) all.servers.push_back({server.host, server.clientPort});
    return all;
}

void OpenLab::updatePorts() {
    std::set<std::uint16_t> ports;
    if (!closed_ && !isUnhosted())
        for (const ServerView& server : servers_.servers())
            if (zk::ensemble::isRunning(server.state)) ports.insert(server.clientPort);
    dialer_->setPorts(std::move(ports));
}

void OpenLab::setGone(bool isGone) {
    if (std::exchange(isGone_, isGone) == isGone) return;
    updateSession();
    Q_EMIT changed();
}

QString OpenLab::summary() const {
    return isGone_ ? tr("Removed or unreadable") : quorumStatus_.summary();
}

// Gives the session the servers' addresses once one is serving. Until then, sets the message that explains
// why the lab is unavailable.
void OpenLab::updateSession() {
    if (!session_ || !ensemble_) return;
    // Renaming a lab moves its certificates, so they can change while the tab is open.
    session_->setCredentials(ensemble_->view().clientTls, ensemble_->view().clientSasl);

    const QString trouble = quorumStatus_.outageReason();
    const bool offersStart = quorumStatus_.state() == QuorumStatus::State::Stopped ||
                             quorumStatus_.state() == QuorumStatus::State::NoQuorum;
    if (isGone_)
        session_->setAbsence({tr("The lab no longer exists, or its files cannot be read."),
                              {},
                              tr("Copy any unsaved edits before you close this tab.")});
    else if (hasPortConflict()) // The sidebar offers other ports; starting again would not help.
        session_->setAbsence({tr("Another program is using a client port of this lab."), {}});
    else if (quorumStatus_.isPartitioned())
        session_->setAbsence({trouble, tr("Restore all links")});
    else
        session_->setAbsence({trouble, offersStart ? tr("&Start all") : QString()});

    const auto& servers = servers_.servers();
    if (std::ranges::none_of(servers, [](const ServerView& each) { return each.serving; })) return;

    const auto& known = session_->options().connect.servers;
    const bool knowsAServer = std::ranges::any_of(known, [&](const zk::client::Address& address) {
        return std::ranges::any_of(servers, [&](const ServerView& each) {
            return each.host == address.host && each.clientPort == address.port;
        });
    });
    if (!knowsAServer) session_->goTo(addresses().servers);
}

// After a reset, the servers refuse a session that has seen a newer zxid than theirs. The client alone would
// need a whole session timeout to find out why.
void OpenLab::replaceSessionAfterReset() {
    if (!session_ || session_->connected() || leader() == nullptr || !leader()->serving) return;

    const zk::Zxid seen = session_->status().lastZxid;
    const auto isOlder = [seen](const ServerView& server) { return server.zxid < seen; };
    if (!std::ranges::all_of(servers_.servers(), isOlder)) return;

    // The zxids of a lab in another process may be out of date, so ask the leader itself.
    ensemble_->status(leader()->sid, [this, seen](const std::optional<zk::admin::NodeStatus>& now) {
        const bool isStillRefused = session_ && !session_->connected() && session_->status().lastZxid == seen;
        if (isStillRefused && now && now->serving && now->zxid < seen) session_->retry();
    });
}

// Polls the servers' zxids once per chart update, because an event for every transaction would slow them
// down. This also picks up any other change that was not reported.
void OpenLab::sample() {
    ensemble_->look();
    servers_.setServers(serversToShow(ensemble_->view()));
    progress_.sample(servers_.servers(), LiveEnsemble::now());
    replaceSessionAfterReset();
    Q_EMIT sampled();
}

void OpenLab::onView() {
    servers_.setServers(serversToShow(ensemble_->view()));
    // A process that exits does not report that its servers have stopped.
    progress_.sample(servers_.servers(), LiveEnsemble::now(), isUnhosted());
    progress_.sampleLinks(ensemble_->view().cuts, LiveEnsemble::now());
    quorumStatus_.setServers(servers_.servers(), starting_, ensemble_->view().cuts);
    if (isUnhosted() && !hostPoll_.isActive()) hostPoll_.start();
    findPortConflicts();
    updatePorts();
    updateSession();
    Q_EMIT changed();
}

void OpenLab::findPortConflicts() {
    portProblems_.clear();
    for (const ServerView& server : servers_.servers())
        if (!server.problem.empty() && !server.inferred && !zk::ensemble::isRunning(server.state) &&
            isPortInUse(server.host, server.clientPort))
            portProblems_ += fromCore(server.problem);
}

// A port conflict is shown on the server's card, next to the offer of other ports, so it is not repeated.
void OpenLab::reportRefusal(const QString& sentence) {
    if (!portProblems_.contains(sentence)) Q_EMIT operationFailed(sentence);
}

void OpenLab::detectReset(const std::vector<Event>& events) {
    for (const Event& event : events) {
        const auto* const change = event.as<zk::trace::StateChanged>();
        if (change == nullptr) continue;

        if (change->state != zk::trace::ServerState::Stopped || change->zxid.value > 0 || change->epoch > 0)
            wiped_.erase(event.server);
        else if (wiped_.insert(event.server).second && wiped_.size() >= ensemble_->view().servers.size())
            Q_EMIT wasReset();
    }
}

void OpenLab::onEvents(const std::vector<Event>& events) {
    detectReset(events);
    progress_.recordEvents(events);
    log_.append(events);
    quorumStatus_.receiveEvents(events);
    const auto decides = [](const Event& event) { return event.is<zk::trace::ElectionDecided>(); };
    if (std::ranges::any_of(events, decides)) Q_EMIT changed(); // The reason for the result is now known.
}

} // namespace viv
