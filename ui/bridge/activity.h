// ActivityFeed runs an queries::Activity on a session of its own, and delivers its updates to the GUI thread
// five times a second. Destroying the feed closes that session, which removes the watch. GUI thread only.
#pragma once

#include <QObject>
#include <QPointer>
#include <QTimer>

#include "queries/activity.h"
#include "ui/bridge/session.h"

namespace viv {

// Opens a read-only session for recursive watches, which always uses the addresses and identities of
// `connection`. It is destroyed with `connection`, its parent.
Session* openWatchSession(Session& connection, zk::ensemble::Dialer& dialer, zk::client::Options options);

class ActivityFeed : public QObject {
    Q_OBJECT

  public:
    // Starts watching `root`, which must be a valid path. The other arguments are for openWatchSession().
    ActivityFeed(Session& connection, zk::ensemble::Dialer& dialer, zk::client::Options options,
                 const std::string& root, QObject* parent = nullptr);
    ~ActivityFeed() override;

    // Returns the reason why the feed's session is not connected, or an empty string.
    QString connectionError() const;
    void resetCounts();

  Q_SIGNALS:
    void updated(const zk::queries::Activity::Update& update);

  private:
    void start();
    void poll();

    const std::shared_ptr<zk::queries::Activity> activity_;
    QPointer<Session> session_;
    QTimer timer_;
};

} // namespace viv
