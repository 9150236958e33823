// LoadGenerator writes steadily to a lab, so that its zxids advance. It writes only to an ephemeral znode of
// its own session, so no znode remains afterwards. Like any client, it moves that session to another server
// when its server fails. GUI thread only.
#pragma once

#include <QPointer>

#include "ui/bridge/session.h"

namespace viv {

class OpenLab;

class LoadGenerator : public QObject {
    Q_OBJECT

  public:
    static constexpr int kWritesPerSecond = 50;

    // `lab` must outlive the generator.
    explicit LoadGenerator(OpenLab& lab);

    bool isRunning() const { return timer_.isActive(); }
    // Starts or stops writing. The load also stops if the lab's tab is closed or read-only, or if the servers
    // refuse a write. It continues after an election.
    void setRunning(bool running);

  Q_SIGNALS:
    // Emitted when isRunning() may have changed.
    void changed();
    void failed(const QString& message);

  private:
    void openSession();
    void write();
    void fail(const zk::Error& error);

    OpenLab& lab_;
    QTimer timer_;
    QPointer<Session> session_; // The tab's session owns this one.
    std::string path_;          // The path is empty until the znode exists.
    std::uint64_t written_ = 0;
    bool waiting_ = false; // True while a request is in flight.
};

} // namespace viv
