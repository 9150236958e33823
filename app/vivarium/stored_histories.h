// StoredHistories decides where the undo and health histories of each connection are stored, and reports
// interrupted operations at startup. GUI thread only.
#pragma once

#include "ui/changes/models/history_folder.h"
#include "ui/operate/models/monitored_ensembles.h"
#include "vivarium/console_window.h"
#include "vivarium/earlier_histories.h"

namespace viv {

class StoredHistories : public QObject {
    Q_OBJECT

  public:
    // The histories are stored next to the settings file. If `monitors` is null, nothing is monitored. If
    // `keychain` is null, confidential records stay in memory.
    StoredHistories(Console& console, zk::ensemble::Dialer& dialer, zk::health::MonitorService* monitors,
                    Keychain* keychain);

    // Deletes expired histories, converts those of earlier releases, and reports the latest interrupted
    // operation in the window.
    void open();
    // These two start monitoring a session, and store its histories unless the user has turned that off.
    void store(Session& session, const Connection& connection);
    void store(OpenLab& lab);
    // Gives a saved lab's histories to its new name. If `to` is empty, they are deleted.
    void moveLab(const std::string& from, const std::string& to);
    // Looks up the client addresses of sessions in all health histories.
    void findClients(const std::vector<zk::SessionId>& ids, std::function<void(OpenDirectory::Clients)> done);

    // Returns true if an undo or health history is stored under the key.
    bool has(const std::string& key) const;

    HistoryFolder& folder() { return history_; }
    MonitoredEnsembles* monitored() { return monitored_.get(); }

  private:
    void erase(const std::string& key);
    void applySettings();
    void reportInterruption(const std::string& key, const QString& sentence);
    void connectByKey(const std::string& key);

    Console& console_;
    zk::ensemble::Dialer& dialer_;
    Connections& saved_;
    HistoryFolder history_;
    std::unique_ptr<MonitoredEnsembles> monitored_;
    EarlierHistories earlier_;
};

} // namespace viv
