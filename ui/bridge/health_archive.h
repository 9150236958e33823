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
    // These limit the queue if the disk is slow. Beyond kWaitingWithSessions, reports are stored without
    // their sessions, which the next complete report supplies. Beyond kWaitingReports, they are discarded.
    static constexpr int kWaitingWithSessions = 16, kWaitingReports = 2048;

    // Creates `file` and its directory if necessary. If the name is empty, the history is kept only in
    // memory.
    explicit HealthArchive(const QString& file, QObject* parent = nullptr);
    // Returns at once. The last reports are written in the background.
    ~HealthArchive() override;

    // Runs `work` on the background thread, after everything that has been requested of any archive so far.
    // The files of destroyed archives are then closed.
    static void afterWrites(std::function<void()> work);
    // Blocks until the background thread is idle.
    static void waitForWrites();

    // Returns the reason why the history is not being saved, in whole sentences, or an empty message. If the
    // file was locked or the disk was full, every later write tries the file again.
    const zk::Sentence& problem() const { return problem_; }

    // Stores the report's metrics, events and sessions.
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
    // findSessions() loads the sessions with these IDs, and omits those that are not stored.
    using SessionsFound = std::function<void(std::vector<zk::health::SessionInfo>)>;
    void findSessions(std::vector<zk::SessionId> ids, QObject* receiver, SessionsFound done);
    // Like findSessions(), for an archive that is not open. A missing or unreadable file has no sessions.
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
