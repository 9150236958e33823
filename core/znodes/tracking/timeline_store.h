// A TimelineStore keeps the timeline of one tracked subtree in a folder of a connection's undo history, as a
// snapshot and the logs that follow it. core/znodes/README.md describes the files.
//
// Observations are classified and encrypted like the steps of the undo history (undo/confidential.h). Without
// a key, a confidential version is stored without its value and its ACL. Any number of consoles can read the
// folder, but only the one that has locked it writes.
//
// All calls block. Use each object on one thread at a time.
#pragma once

#include "tracking/timeline.h"
#include "undo/record_file.h"

namespace zk::tracking {

class TimelineStore {
  public:
    static constexpr std::int32_t kFormatVersion = 1;
    // A new snapshot is due after this many logs, or if they exceed both the snapshot and this many bytes.
    static constexpr std::size_t kMaxLogs = 50, kLogBytes = 8 << 20;

    // Refers to the folder of this subtree, which need not exist.
    TimelineStore(const undo::ChangeHistory& history, const std::string& root);
    // Returns the stores of all subtrees that are tracked in a history.
    static std::vector<std::shared_ptr<TimelineStore>> allIn(const undo::ChangeHistory& history);

    // Returns true if the folder has a snapshot.
    bool exists() const;
    // Returns the subtree's root, or an empty string if the snapshot cannot be read.
    std::string readRoot() const;
    // Locks the folder if possible, and reads the timeline. Fails with undo::KeyErrc::Missing if a record
    // cannot be decrypted yet, and with Errc::Malformed if the snapshot is damaged or has a newer version.
    Result<Timeline> load();

    struct Saved {
        bool lacksKey = false;      // True if confidential data was omitted.
        bool needsSnapshot = false; // True if the caller should call replace() next.
    };
    // Atomically replaces everything. Fails with storage::Errc::Locked if another console has the folder.
    Result<Saved> replace(const Coverage& coverage, const Observations& observations);
    // Adds observations, which survive the process, but are not synced. It fails like replace(). After a
    // failure, it writes nothing until replace() has succeeded.
    Result<Saved> append(const Observations& observations);
    // Deletes the folder. It fails like replace().
    Result<void> erase();

  private:
    Result<void> lock();
    std::string nextFile(std::string_view suffix) const;
    Result<Saved> write(undo::RecordWriter& writer, const Observations& observations,
                        std::size_t& bytes) const;

    std::string folder_;
    std::shared_ptr<const undo::KeyRing> keys_;
    std::unique_ptr<storage::DirectoryLock> lock_;
    bool isCurrent_ = false; // True if the files contain everything that this object has loaded and received.
    std::optional<undo::RecordWriter> log_;
    std::size_t snapshotBytes_ = 0, logBytes_ = 0, logs_ = 0;
};

} // namespace zk::tracking
