#include "ui/monitoring/models/ensemble_health.h"

#include "base/assert.h"
#include "client/target.h"
#include "storage/disk.h"
#include "ui/bridge/error_text.h"
#include "ui/labs/models/open_lab.h"
#include "ui/monitoring/models/health_summary.h"
#include "ui/monitoring/models/lab_findings.h"

#include <algorithm>
#include <utility>

namespace viv {

// Adds a gap while the history is not being saved, and an event if that status has changed.
static std::shared_ptr<const zk::health::Report>
withArchiveStatus(zk::health::Report report, const zk::Sentence& problem, bool changed) {
    using zk::health::Severity;
    const zk::Sentence text = problem ? zk::Core::tr("The history is not being saved. %1", problem)
                                      : zk::Core::tr("The history is being saved again.");
    const zk::Sentence remedy =
        zk::Core::tr("New history is kept in memory. If you close this connection now, it will be lost.");
    if (problem) report.gaps.insert(report.gaps.begin(), {text, remedy, {}, false});
    if (changed)
        report.events.push_back({report.time, zk::health::Event::Kind::Started,
                                 problem ? Severity::Warning : Severity::Info, text});
    return std::make_shared<const zk::health::Report>(std::move(report));
}

// What the tabs of one ensemble have in common.
struct EnsembleHealth::Shared {
    std::vector<EnsembleHealth*> users; // The first one that has started records its reports.
    MonitorSettings settings;
    QString settingsProblem;
    std::unique_ptr<HealthArchive> archive; // It is opened on first use.
    bool saving = true; // False if the last recorded report found that the history was not being saved.
};

EnsembleHealth::EnsembleHealth(zk::health::MonitorService& service, Session& session,
                               const QString& directory, QObject* parent)
    : QObject(parent), service_(service), session_(session), directory_(directory),
      shared_(std::make_shared<Shared>()) {
    auto empty = std::make_shared<zk::health::Report>();
    empty->sessions = std::make_shared<const std::vector<zk::health::SessionInfo>>();
    report_ = std::move(empty);
    shared_->users.push_back(this);

    if (auto stored = readMonitorSettings(directory_))
        shared_->settings = std::move(*stored);
    else
        shared_->settingsProblem = fromCore(stored.error().sentence());

    connect(&session_, &Session::identified, this, &EnsembleHealth::configure);
    // If the user retries a failed login, the monitor does too.
    connect(&session_, &Session::renewed, this, [this] {
        if (session_.options().sasl) configure();
    });
    configure();
}

EnsembleHealth::~EnsembleHealth() {
    std::erase(shared_->users, this);
}

void EnsembleHealth::shareWith(EnsembleHealth& other) {
    shared_ = other.shared_;
    shared_->users.push_back(this);
    configure();
}

void EnsembleHealth::start() {
    if (monitor_) return;
    configure();
    monitor_ = service_.start(options_, guarded(this, [this](std::shared_ptr<const zk::health::Report> next) {
                                  receiveReport(std::move(next));
                              }));
    if (!shared_->settingsProblem.isEmpty()) Q_EMIT failed(std::exchange(shared_->settingsProblem, {}));
}

Session& EnsembleHealth::session() const {
    return session_;
}

const std::shared_ptr<const zk::health::Report>& EnsembleHealth::report() const {
    return report_;
}

const zk::health::MonitorOptions& EnsembleHealth::options() const {
    return options_;
}

zk::health::Monitor& EnsembleHealth::monitor() {
    start();
    return *monitor_;
}

HealthArchive& EnsembleHealth::archive() {
    if (shared_->archive) return *shared_->archive;
    // If the directory cannot be created, the archive reports that it cannot open its file.
    if (!directory_.isEmpty()) (void)zk::storage::privateDisk()->makeDirectories(directory_.toStdString());
    shared_->archive = std::make_unique<HealthArchive>(archiveFileIn(directory_));
    connect(shared_->archive.get(), &HealthArchive::failed, this, &EnsembleHealth::failed);
    return *shared_->archive;
}

QString EnsembleHealth::archiveFileIn(const QString& directory) {
    return directory.isEmpty() ? QString() : directory + QStringLiteral("/history.sqlite");
}

const QString& EnsembleHealth::directory() const {
    return directory_;
}

zk::ensemble::Dialer& EnsembleHealth::dialer() const {
    ZK_ASSERT(dialer_ != nullptr);
    return *dialer_;
}

OpenLab* EnsembleHealth::lab() const {
    return static_cast<OpenLab*>(lab_.data());
}

void EnsembleHealth::setLab(OpenLab* lab) {
    if (lab == lab_) return;
    if (lab_) lab_->disconnect(this);
    lab_ = lab;
    if (lab != nullptr) {
        connect(lab, &OpenLab::changed, this, &EnsembleHealth::followLab);
        connect(lab, &OpenLab::wasReset, this, [this] {
            ++options_.resets;
            configure();
        });
    }
    followLab();
}

void EnsembleHealth::followLab() {
    std::optional<zk::health::Membership> membership;
    if (lab() != nullptr) {
        membership.emplace().voters = 0;
        for (const zk::ensemble::ServerView& server : lab()->servers().servers()) {
            if (!server.observer) ++membership->voters.value();
            // If a server failed to start, its port may belong to another program.
            if (server.problem.empty())
                membership->members.push_back(
                    {{server.host, server.clientPort}, server.sid, server.observer, true, false});
        }
    }

    if (membership == options_.membership) return;
    options_.membership = std::move(membership);
    options_.mayDial = lab() != nullptr ? lab()->dialer().filter() : nullptr;
    options_.sessionOpened = lab() != nullptr ? lab()->dialer().sessionListener() : nullptr;
    configure();
}

bool EnsembleHealth::repairInLab(const zk::health::Finding& finding) const {
    const auto verb = labRemedyOf(finding);
    if (!verb || lab() == nullptr) return false;

    for (const zk::ensemble::ServerView& server : lab()->servers().servers()) {
        const bool isAffected = finding.member == zk::client::Address{server.host, server.clientPort};
        if (!isAffected || !zk::ensemble::findLabCommand(*verb)->appliesTo(server.state)) continue;
        lab()->ensemble()->act(*verb, server.sid);
        break;
    }
    return true;
}

const MonitorSettings& EnsembleHealth::settings() const {
    return shared_->settings;
}

void EnsembleHealth::setSettings(const MonitorSettings& settings) {
    if (settings == shared_->settings) return;
    shared_->settings = settings;
    for (EnsembleHealth* user : shared_->users)
        user->configure();
    if (directory_.isEmpty()) return;
    if (const auto written = writeMonitorSettings(directory_, settings); !written)
        Q_EMIT failed(errorText(written));
}

void EnsembleHealth::configure() {
    options_.connection = session_.options();
    if (options_.membership) {
        options_.connection.connect.servers.clear();
        for (const zk::health::MemberInfo& member : options_.membership->members)
            options_.connection.connect.servers.push_back(member.address);
    }

    options_.addedMembers = settings().addedMembers;
    options_.adminPort = settings().adminPort;
    options_.adminTransport = settings().adminTransport;
    options_.packetLimit = settings().packetLimit;
    options_.interval = std::chrono::seconds(settings().intervalSeconds);
    options_.survey = settings().survey;

    if (monitor_) monitor_->configure(options_);
}

void EnsembleHealth::receiveReport(std::shared_ptr<const zk::health::Report> report) {
    if (lab() != nullptr) {
        auto explained = std::make_shared<zk::health::Report>(*report);
        explainHaltedServers(*explained, lab()->servers().servers());
        report = std::move(explained);
    }

    report_ = std::move(report);
    if (!settings().adminPort && zk::client::targetOf(options_.connection.connect.servers))
        options_.adminPort = report_->adminPort;
    const bool records = *std::ranges::find_if(shared_->users, &EnsembleHealth::isStarted) == this;
    const zk::Sentence& problem = archive().problem();
    const bool changed = records && std::exchange(shared_->saving, problem.empty()) != problem.empty();
    if (problem || changed) report_ = withArchiveStatus(*report_, problem, changed);
    if (records) archive().record(report_);
    Q_EMIT updated();
}

} // namespace viv
