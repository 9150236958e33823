// ProductionCheck determines whether a tab has reached the ensemble of a protected connection by another
// route. Each new ZooKeeper session stays read-only until the result is known. The check is repeated after
// every reconnection and authentication, and when the saved connections change. GUI thread only.
#pragma once

#include "ensemble/identity.h"
#include "ui/bridge/background_task.h"
#include "ui/connections/models/connections.h"

namespace viv {

class ConnectionTabs;
class Console;
class Session;

class ProductionCheck : public QObject {
    Q_OBJECT

  public:
    // The session must have a tab, and becomes the owner of the check.
    ProductionCheck(Console& console, Session& session);

  private:
    ConnectionTabs& tabs() const;
    void holdWrites();
    void start();
    void listContainers(const zk::ensemble::EnsembleIdentity& identity);
    void reportOtherEnsemble(const Connection& identified);
    void finish(const Connection& identified);

    Console& console_;
    Session& session_;
    BackgroundTask listing_;
    int run_ = 0; // Counts the checks, so that outdated results are ignored.
    bool connected_ = false;
    bool holdsWrites_ = false; // True while the session is read-only only because of this check.
};

} // namespace viv
