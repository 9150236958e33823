// EnsembleHealth is the monitoring state of one open connection or lab: its monitor, its latest report and
// its stored history. Every page of the Operate workspace shows one of these. It is owned outside the window,
// and is destroyed before its session. GUI thread only.
#pragma once

#include <QObject>
#include <QPointer>

#include "health/monitor.h"
#include "ui/bridge/health_archive.h"
#include "ui/bridge/session.h"
#include "ui/monitoring/models/monitor_settings.h"

namespace viv {

class OpenLab;
class SpaceScans;

class EnsembleHealth : public QObject {
    Q_OBJECT

  public:
    // `directory` holds this ensemble's files. If the name is empty, nothing is written to disk.
    EnsembleHealth(zk::health::MonitorService& service, Session& session, const QString& directory,
                   QObject* parent = nullptr);
    ~EnsembleHealth() override;

    // Starts polling, unless it has started already.
    void start();
    bool isStarted() const { return monitor_ != nullptr; }

    // Returns the session of the connection's tab in Browse.
    Session& session() const;
    // Returns the latest report. Before the first one arrives, it has no members and no sessions, but its
    // session list is not null.
    const std::shared_ptr<const zk::health::Report>& report() const;
    const zk::health::MonitorOptions& options() const;
    // Returns the monitor, and starts it if necessary.
    zk::health::Monitor& monitor();
    HealthArchive& archive();
    zk::health::MonitorService& service() const { return service_; }
    // Returns the directory for files about this ensemble, which may not exist yet, or an empty string.
    const QString& directory() const;

    // Returns the dialer that opened the session, for pages that need a session of their own. Precondition:
    // setDialer() has been called.
    zk::ensemble::Dialer& dialer() const;
    void setDialer(zk::ensemble::Dialer& opener) { dialer_ = &opener; }

    // Sets the lab that the session is connected to, or null. The members of a lab are not discovered: they
    // follow the lab's own list of servers.
    void setLab(OpenLab* lab);
    OpenLab* lab() const;
    // Starts or resumes the lab's server that the finding is about. Returns false for any other finding.
    bool repairInLab(const zk::health::Finding& finding) const;

    // Returns the path of the archive in an ensemble's directory, or an empty string if `directory` is "".
    static QString archiveFileIn(const QString& directory);

    const MonitorSettings& settings() const;
    // Applies the settings, and saves them if there is a directory. Emits failed() if they cannot be saved.
    void setSettings(const MonitorSettings& settings);
    // Uses the history and settings of `other`, which monitors the same ensemble. Only one of the two records
    // its reports at any time. Call this before any other function.
    void shareWith(EnsembleHealth& other);

  Q_SIGNALS:
    // Emitted after report() has changed and the new report has been passed to the archive.
    void updated();
    // Emitted if the history or the settings cannot be read or written. Monitoring continues.
    void failed(const QString& message);

  private:
    struct Shared;

    void configure();
    void followLab();
    void receiveReport(std::shared_ptr<const zk::health::Report> report);

    zk::health::MonitorService& service_;
    Session& session_;
    zk::ensemble::Dialer* dialer_ = nullptr;
    const QString directory_;
    std::shared_ptr<Shared> shared_;
    QPointer<QObject> lab_;
    zk::health::MonitorOptions options_;
    std::shared_ptr<const zk::health::Report> report_;
    std::unique_ptr<zk::health::Monitor> monitor_;

    friend class SpaceScans;
    SpaceScans* spaceScans_ = nullptr; // SpaceScans::of() creates this child. It is opaque in this layer.
    friend class ActivityPage;
    QObject* activityState_ = nullptr; // The first ActivityPage creates this child, and later ones reuse it.
};

} // namespace viv
