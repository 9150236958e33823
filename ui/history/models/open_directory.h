// OpenDirectory is a data directory that is open in the console, and the moment at which it is viewed. It
// lives outside the window. GUI thread only; all reading happens in the background.
#pragma once

#include <QObject>

#include "inspect/past_tree.h"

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
    // Null until the logs have been read.
    std::shared_ptr<const zk::inspect::DataDirectory> directory() const;
    // The tree that is shown, and a read-only session on it. Both are null while a tree is being built,
    // because the previous one is released first.
    std::shared_ptr<const zk::inspect::PastTree> tree() const;
    Session* session() const;
    // The zxid that was requested last, even if its tree is not ready yet.
    zk::Zxid zxid() const;

    // Builds the tree at this zxid. It replaces an earlier request that is still in progress.
    void goTo(zk::Zxid zxid);
    // Reads the files again, to include what a running server has written since. It keeps the moment.
    void reload();
    void cancel();

    // Empty unless work is in progress.
    std::optional<zk::inspect::Progress> progress() const;
    // The error of the latest work, or an empty string.
    QString problem() const;

    // The address that Operate has recorded for a session, and the name of the connection that recorded it.
    struct ClientAddress {
        QString address, connection;
    };
    // Returns nothing if it is not known yet. It is then looked up, and clientsFound() may follow.
    std::optional<ClientAddress> clientOf(zk::SessionId session);

  Q_SIGNALS:
    void progressChanged(); // Also emitted when the work ends or fails.
    void directoryChanged();
    void zxidChanged();
    // Emitted before the tree and its session are released. Receivers must stop using both at once.
    void aboutToChangeTree();
    void treeChanged();
    void clientsFound();
};

} // namespace viv
