// SpaceScanner runs a SpaceScan (queries/space_scan.h) on a session's I/O thread, limits its rate, and
// delivers its progress and its summary. It must be destroyed before the session. GUI thread only.
#pragma once

#include "ui/bridge/result_signal.h"

#include <QElapsedTimer>
#include <QObject>

#include "queries/space_summary.h"
#include "ui/bridge/session.h"

namespace viv {

class SpaceScanner : public QObject {
    Q_OBJECT

  public:
    // Starts the scan. `rate` is the maximum number of requests per second, or 0 for no limit.
    SpaceScanner(Session& session, std::string root, int rate, QObject* parent = nullptr);
    // Cancels the scan without emitting ended().
    ~SpaceScanner() override;

    const std::string& root() const { return root_; }
    // Returns the number of znodes that have been measured.
    std::int64_t measured() const { return measured_; }
    void setRate(int rate) { rate_ = rate; }
    // Ends the scan without waiting for the server. ended() follows with the partial result.
    void cancel();

  Q_SIGNALS:
    void progressed();
    // Emitted once. The summary is null if nothing was measured. A failed scan may have a partial one.
    void ended(const std::shared_ptr<zk::queries::SpaceSummary>& summary, const zk::Result<void>& result);

  private:
    struct Work;

    std::size_t nextGrant();
    void step();
    void receiveStatus(const zk::queries::SpaceScan::Status& status,
                       const std::shared_ptr<zk::queries::SpaceSummary>& summary);
    void end(const std::shared_ptr<zk::queries::SpaceSummary>& summary);

    Session& session_;
    const std::string root_;
    const std::shared_ptr<Work> work_;
    std::shared_ptr<zk::queries::SpaceScan> scan_; // Null once the scan has ended.
    int rate_;
    double credit_ = 0; // The rate limiter carries this fraction of a request over to the next step.
    QElapsedTimer sinceGrant_;
    std::int64_t measured_ = 0;
    zk::Result<void> result_;
};

} // namespace viv
