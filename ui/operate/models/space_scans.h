// SpaceScans is the state of an ensemble's Space page: the running scan, the saved scans, and the one that is
// shown. It belongs to the EnsembleHealth, so it survives when the window is recreated. GUI thread only.
#pragma once

#include <QObject>

#include "ui/bridge/space_store.h"

namespace viv {

class EnsembleHealth;
class Session;
class SpaceScanner;

class SpaceScans : public QObject {
    Q_OBJECT

  public:
    // The default rate limit of a production connection, in requests per second. Others have no limit.
    static constexpr int kProductionRate = 2000;

    // Returns the scans of an ensemble. The first call starts reading the saved ones.
    static SpaceScans& of(EnsembleHealth& health);
    // Creates the state for an unmonitored session, which must outlive it. Its scans are not saved.
    SpaceScans(Session& session, QObject* parent);

    // Returns false while the saved scans are being read.
    bool isLoaded() const { return store_.isLoaded(); }
    // Returns the scan to show, which may be partial, or null if there is none.
    const SpaceScanResult& current() const { return current_; }
    // Returns the scans that the current one can be compared with, newest first.
    std::vector<SpaceScanResult> earlier() const;
    // Returns the roots of the saved scans, most recently scanned first.
    std::vector<std::string> roots() const;
    // Makes the latest scan of this root the current one, if there is such a scan.
    void selectRoot(const std::string& root);
    // Selects the latest scan that has details of this znode. Returns false if there is none.
    bool selectContaining(const std::string& path);

    // Starts a scan, unless one is running. An invalid path is reported through problem().
    void start(const std::string& root);
    void cancel();
    // Returns the running scan, or null.
    const SpaceScanner* running() const { return running_; }
    // Returns the number of znodes that the running scan will probably measure, or 0 if that is unknown.
    std::int64_t expectedZnodes() const;
    // The rate limit is in requests per second, or 0 for none. Changing it also affects the running scan.
    int rate() const;
    void setRate(int rate);
    // Returns the latest error message. Starting a scan clears it.
    const QString& problem() const { return problem_; }

  Q_SIGNALS:
    // Emitted when anything other than the progress of the running scan has changed.
    void changed();
    void progressed();

  private:
    explicit SpaceScans(EnsembleHealth& health);
    SpaceScanResult latest(const std::function<bool(const zk::queries::SpaceSummary&)>& matches) const;
    void receiveSummary(const std::shared_ptr<zk::queries::SpaceSummary>& summary,
                        const zk::Result<void>& result);
    void setProblem(const QString& problem);

    Session& session_;
    EnsembleHealth* const health_ = nullptr;
    SpaceStore store_;
    SpaceScanResult current_;
    SpaceScanner* running_ = nullptr;
    std::optional<int> rate_; // Empty until the user chooses one.
    QString problem_;
};

} // namespace viv
