// OpenDirectory is a data directory that is open in the console, and the zxid (the "moment") at which it is
// viewed. It is not owned by the window. GUI thread only; all reading happens in the background.
#pragma once

#include <QObject>
#include <QTimer>

#include "inspect/past_tree.h"
#include "ui/bridge/background_task.h"

#include <deque>
#include <map>

namespace zk::ensemble {
class Dialer;
}

namespace viv {

class Session;

class OpenDirectory : public QObject {
    Q_OBJECT

  public:
    // Starts reading the logs, and then the tree at the last zxid.
    explicit OpenDirectory(zk::inspect::Location location, QObject* parent = nullptr);
    // Cancels the work in progress without waiting for it.
    ~OpenDirectory() override;

    const zk::inspect::Location& location() const;
    QString name() const;
    // Returns null until the logs have been read.
    std::shared_ptr<const zk::inspect::DataDirectory> directory() const;
    // These return the tree that is shown, and a read-only session on it. Both are null while a tree is being
    // built, because the previous one is released first.
    std::shared_ptr<const zk::inspect::PastTree> tree() const;
    Session* session() const;
    // Returns the dialer of session(), or null if there is no session. Views open their own sessions with it.
    const std::shared_ptr<zk::ensemble::Dialer>& dialer() const { return dialer_; }
    // Returns the zxid that was requested last, even if its tree is not ready yet.
    zk::Zxid zxid() const;

    // Builds the tree at this zxid. It replaces an earlier request that is still in progress.
    void goTo(zk::Zxid zxid);
    // Reads the files again, to include what a running server has written since. The selected zxid is kept,
    // unless it was the last one in the logs.
    void reload();
    // Reads the files again, and selects their last zxid.
    void goToLatest();
    // Like reload(), but with a result of readCurrentFiles(). It does nothing if that is directory().
    void adopt(std::shared_ptr<const zk::inspect::DataDirectory> current);
    void cancel();

    // Returns the progress of the background work, or nothing if none is running.
    std::optional<zk::inspect::Progress> progress() const;
    // Returns the error of the latest background work, or an empty string.
    QString problem() const;

    // The address that Operate has recorded for a session, and the name of the connection that recorded it.
    struct ClientAddress {
        QString address, connection;
    };
    // Returns the session's client address, or nothing if it is unknown. An unknown address is looked up
    // repeatedly, because Operate may record the session later. clientsFound() reports new addresses.
    std::optional<ClientAddress> clientOf(zk::SessionId session);
    // Returns the address and its source, or else advice on how to find the client.
    QString clientHint(zk::SessionId session);
    // setClientSource() sets the function that looks up addresses. That function calls `done` once, on the
    // GUI thread, with the addresses that it found. If none is set, clientOf() always returns nothing.
    using Clients = std::map<zk::SessionId, ClientAddress>;
    using FindClients = std::function<void(std::vector<zk::SessionId>, std::function<void(Clients)> done)>;
    void setClientSource(FindClients find) { findClients_ = std::move(find); }

  Q_SIGNALS:
    void progressChanged(); // Also emitted when the work ends or fails.
    void directoryChanged();
    void zxidChanged();
    // Emitted before the tree and its session are released. Receivers must stop using both at once.
    void aboutToChangeTree();
    void treeChanged();
    void clientsFound();

  private:
    void noteChosenZxid();
    void takeDirectory(std::shared_ptr<const zk::inspect::DataDirectory> read);
    void buildTree();
    void takeTree(std::shared_ptr<const zk::inspect::PastTree> built);
    void releaseTree();
    void lookUpClients();

    const zk::inspect::Location location_;
    std::shared_ptr<const zk::inspect::DataDirectory> directory_;
    std::shared_ptr<const zk::inspect::PastTree> tree_;
    std::shared_ptr<zk::ensemble::Dialer> dialer_;
    std::unique_ptr<Session> session_;
    zk::Zxid zxid_;
    bool chosen_ = false;  // True if goTo() has set zxid_.
    bool reading_ = false; // True from reload() until the logs have been read successfully.
    QString problem_;
    BackgroundTask task_;

    FindClients findClients_;
    std::map<zk::SessionId, std::optional<ClientAddress>> clients_;
    std::deque<zk::SessionId> wantedClients_;
    QTimer clientLookup_;
};

} // namespace viv
