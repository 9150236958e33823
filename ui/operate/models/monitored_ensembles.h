// MonitoredEnsembles owns one EnsembleHealth for each open session, and the directories that hold their
// histories. It is not owned by the window, so monitoring continues when the window is recreated.
//
// A connection is monitored once its session's first attempt to connect has ended, so that ssh never asks two
// questions at once. A lab is monitored only after somebody has called EnsembleHealth::start().
//
// GUI thread only. Directories are moved and deleted in the background.
#pragma once

#include <QObject>

#include "ui/history/models/open_directory.h"
#include "ui/monitoring/models/ensemble_health.h"

#include <set>

namespace viv {

class MonitoredEnsembles : public QObject {
    Q_OBJECT

  public:
    static constexpr int kUnusedDaysKept = 90;

    // `home` is the directory that holds one subdirectory per ensemble. It is created on first use.
    MonitoredEnsembles(zk::health::MonitorService& service, QString home, QObject* parent = nullptr);
    ~MonitoredEnsembles() override;

    // Adds the session, or changes its key. `key` identifies the ensemble's directory (see Route::key()).
    // If it is empty, nothing is written to disk. A changed key replaces the session's EnsembleHealth.
    // `dialer` is the one that opened the session. It is ignored if the session has been added before.
    void put(Session& session, zk::ensemble::Dialer& dialer, const std::string& key);
    // Stops monitoring the session. Call this before the session is destroyed.
    void remove(const Session* session);
    // Sets the lab that the session is connected to, or null.
    void setLab(const Session* session, OpenLab* lab);
    // Returns null if the session has not been added.
    EnsembleHealth* of(const Session* session) const;

    // Returns the directory of a key, which may not exist.
    QString directoryOf(const std::string& key) const;
    // Moves the files and sessions from one key to another. If `to` is empty, the files are deleted.
    void moveHistory(const std::string& from, const std::string& to);
    // Deletes the directories in which no file has changed for kUnusedDaysKept days.
    void removeUnused();

    // Looks up the addresses of sessions in the histories of the open connections, and in those of `saved`,
    // which maps keys to the names of connections. `done` is called once, later.
    void findClients(const std::vector<zk::SessionId>& ids, std::map<std::string, QString> saved,
                     std::function<void(OpenDirectory::Clients)> done);
    zk::health::SnapshotDownloader snapshotDownloader() const { return service_.snapshotDownloader(); }

  Q_SIGNALS:
    // Emitted before an EnsembleHealth is destroyed. Receivers must stop using it at once.
    void aboutToRemove(viv::EnsembleHealth* health);
    // Emitted after a session has received a new EnsembleHealth.
    void replaced();
    // Emitted when any ensemble has a new report.
    void updated();
    void failed(viv::Session* session, const QString& message);

  private:
    struct Entry {
        Session* session;
        zk::ensemble::Dialer* dialer;
        std::string key;
        std::unique_ptr<EnsembleHealth> health;
    };

    void updateDirectory(Entry& entry);
    static void startIfReady(EnsembleHealth& health);

    zk::health::MonitorService& service_;
    const QString home_;
    std::vector<Entry> entries_;
    std::multiset<std::string> arriving_; // The keys whose directories are being moved into place.
};

} // namespace viv
