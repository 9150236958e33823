// SpaceStore keeps the latest complete scans of one ensemble, in memory and as private files. The files are
// read and written in the background, and the destructor waits for that. GUI thread only.
#pragma once

#include <QObject>
#include <QThreadPool>

#include "queries/space_summary.h"

namespace viv {

using SpaceScanResult = std::shared_ptr<const zk::queries::SpaceSummary>;

class SpaceStore : public QObject {
    Q_OBJECT

  public:
    // Adding a scan deletes the oldest ones beyond these limits.
    static constexpr std::size_t kScansPerRoot = 10, kScans = 30;

    // Starts reading the scans in `directory`. If the name is empty, scans are kept only in memory.
    explicit SpaceStore(const QString& directory, QObject* parent = nullptr);

    bool isLoaded() const { return loaded_; }
    // Returns the scans, newest first.
    std::vector<SpaceScanResult> scans() const;
    // Saves a complete scan as the newest one. Its time is advanced if that is needed to keep the order.
    void add(const std::shared_ptr<zk::queries::SpaceSummary>& scan);

  Q_SIGNALS:
    // Emitted once the files have been read, unless there is no directory.
    void loaded();
    // Emitted if a file cannot be read or written. Files that cannot be read are never changed or deleted.
    void failed(const QString& message);

  private:
    struct Saved {
        SpaceScanResult scan;
        QString file;
    };

    void load();
    void deleteOldest();

    const QString directory_;
    std::vector<Saved> saved_; // The newest scan is first.
    bool loaded_;
    QThreadPool thread_;
};

} // namespace viv
