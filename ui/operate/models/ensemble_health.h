// EnsembleHealth is the monitoring state of one open connection or lab: its monitor, its latest report and
// its stored history. Every page of the Operate workspace shows one of these. It is owned outside the window,
// and is destroyed before its session. GUI thread only.
#pragma once

#include <QObject>

#include "health/monitor.h"
#include "ui/bridge/health_archive.h"
#include "ui/bridge/session.h"

namespace viv {

class EnsembleHealth : public QObject {
    Q_OBJECT

  public:
    // `directory` holds the files about this ensemble. If it is empty, nothing is written to disk.
    EnsembleHealth(zk::health::MonitorService& service, Session& session, const QString& directory,
                   QObject* parent = nullptr);
    ~EnsembleHealth() override;

    // Starts polling, unless it has started already.
    void start();

    // Returns the session of the connection's tab in Browse.
    Session& session() const;
    // Returns the latest report. Before the first one arrives, it has no members and no sessions, but its
    // session list is not null.
    const std::shared_ptr<const zk::health::Report>& report() const;
    const zk::health::MonitorOptions& options() const;
    // Returns the monitor, and starts it if necessary.
    zk::health::Monitor& monitor();
    HealthArchive& archive();
    // Returns the directory for files about this ensemble, which may not exist yet, or an empty string.
    const QString& directory() const;

  Q_SIGNALS:
    // Emitted after report() has changed and the new report has been passed to the archive.
    void updated();
};

} // namespace viv
