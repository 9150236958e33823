// HealthArchive gives the GUI thread access to the stored history of one ensemble (health/archive.h). The
// disk work runs in the background, in the order of the calls. A callback runs on the GUI thread, and only if
// its receiver still exists.
//
// All archives share one background thread. Reports are written every 30 seconds, before each query and when
// the archive is destroyed. The application waits for these writes before it exits.
#pragma once

#include <QObject>
#include <QTimer>

#include "health/history.h"

namespace viv {

class HealthArchive : public QObject {
    Q_OBJECT

  public:
    // If the disk is slow and this many reports are waiting, further ones are stored without their sessions,
    // which the next complete report supplies. At the second limit, further reports are discarded.
    static constexpr int kWaitingWithSessions = 16, kWaitingReports = 2048;

    // `file` is created, with its directory, if it does not exist. If it is empty, the history is kept in
    // memory only.
    explicit HealthArchive(const QString& file, QObject* parent = nullptr);
    // Returns at once. The last reports are written in the background.
    ~HealthArchive() override;

    // Runs `work` on the background thread, after everything that has been requested of any archive so far.
    // The files of destroyed archives are then closed.
    static void afterWrites(std::function<void()> work);
    // Blocks until the background thread is idle.
    static void waitForWrites();

    // Returns why the history is not being saved to its file, in whole sentences, or an empty message. After
    // a lock or a full disk, every write tries the file again.
    const zk::Sentence& problem() const { return problem_; }

    // Stores the report's figures, events and sessions.
    void record(std::shared_ptr<const zk::health::Report> report);
    // Loads the members' history, as zk::health::Archive::history() describes.
    void history(zk::WallTime from, zk::WallTime to, std::size_t maxPoints, QObject* receiver,
                 std::function<void(zk::health::MetricHistory)> done);
    // Loads at most `limit` events that are not older than `from`, newest first.
    void events(zk::WallTime from, std::size_t limit, QObject* receiver,
                std::function<void(std::vector<zk::health::Event>)> done);
    // Loads at most `limit` stored sessions, the most recently seen first. Their status is Ended.
    void sessions(std::size_t limit, QObject* receiver,
                  std::function<void(std::vector<zk::health::SessionInfo>)> done);
    // Looks up one stored session.
    void session(zk::SessionId id, QObject* receiver,
                 std::function<void(std::optional<zk::health::SessionInfo>)> done);
    // Loads those of the sessions that are stored.
    using SessionsFound = std::function<void(std::vector<zk::health::SessionInfo>)>;
    void findSessions(std::vector<zk::SessionId> ids, QObject* receiver, SessionsFound done);
    // Does the same for a history that is not open. A file that is missing or unreadable has no sessions.
    static void findSessionsIn(const QString& file, std::vector<zk::SessionId> ids, QObject* receiver,
                               SessionsFound done);

  Q_SIGNALS:
    // Emitted when saving to the file stops. The history is then kept in memory. It is also
    // emitted if a damaged file has been renamed and a new one started.
    void failed(const QString& message);

  private:
    class Store;

    std::shared_ptr<Store> store_;
    QTimer flush_;
    zk::Sentence problem_;
};

} // namespace viv
