// HealthArchive gives the GUI thread access to the stored history of one ensemble (health/archive.h). The
// disk work runs in the background, in the order of the calls. A callback runs on the GUI thread, and only if
// its receiver still exists.
#pragma once

#include <QObject>

#include "health/report.h"

namespace viv {

class HealthArchive : public QObject {
    Q_OBJECT

  public:
    // `file` is created, with its directory, if it does not exist. If it is empty, the history is kept in
    // memory only.
    explicit HealthArchive(const QString& file, QObject* parent = nullptr);
    ~HealthArchive() override;

    // Stores the report's figures, events and sessions.
    void record(std::shared_ptr<const zk::health::Report> report);
    // Loads at most `limit` events that are not older than `from`, newest first.
    void events(zk::WallTime from, std::size_t limit, QObject* receiver,
                std::function<void(std::vector<zk::health::Event>)> done);
    // Loads at most `limit` stored sessions, the most recently seen first. Their status is Ended.
    void sessions(std::size_t limit, QObject* receiver,
                  std::function<void(std::vector<zk::health::SessionInfo>)> done);
    // Looks up one stored session.
    void session(zk::SessionId id, QObject* receiver,
                 std::function<void(std::optional<zk::health::SessionInfo>)> done);

  Q_SIGNALS:
    // Emitted once if the file cannot be opened or written. The history is then kept in memory.
    void failed(const QString& message);
};

} // namespace viv
