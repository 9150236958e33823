// StoreFiles names, lists, locks and deletes the files of a Store, whose header describes the layout and the
// threading rules. It does not interpret their contents. Every function may block, and may fail with
// Errc::Io.
#pragma once

#include "storage/txn_log.h"

namespace zk::storage {

class StoreFiles {
  public:
    StoreFiles(Disk& disk, const StoreOptions& options);

    // Locks the directories for the lifetime of this object, and deletes unfinished files. Errors: Locked;
    // Missing, if a directory does not exist and may not be created, or if a file is in the wrong directory.
    Result<void> open(bool createDirectories);
    // Makes the last log and the directories durable. A killed server may have left them unsynchronised, and
    // other servers will rely on what this one reads.
    Result<void> syncExisting();
    // These implement Store::wipe() and Store::purge().
    Result<void> wipe();
    // It keeps older snapshots too until one is intact. The snapshot `intact` is not read to verify that.
    Result<std::size_t> purge(int keep, std::optional<Zxid> intact = {});

    // Both lists start with the oldest file.
    Result<std::vector<NamedFile>> logs() const { return filesNamed(disk_, logDir_, "log"); }
    Result<std::vector<NamedFile>> snapshots() const { return filesNamed(disk_, snapDir_, "snapshot"); }

    const std::string& logDir() const { return logDir_; }
    const std::string& snapDir() const { return snapDir_; }
    std::string currentEpochPath() const { return snapDir_ + "/currentEpoch"; }
    std::string acceptedEpochPath() const { return snapDir_ + "/acceptedEpoch"; }
    std::string initializePath() const { return dataLogDir_ + "/initialize"; }

  private:
    Result<void> requireDirectories();
    Result<void> lockDirectories();
    Result<void> refuseMisplaced();
    Result<void> removeUnfinished();
    // Deletes the files, which are in `directory`, and makes the deletion durable.
    Result<void> remove(const std::vector<NamedFile>& files, const std::string& directory);

    Disk& disk_;
    std::string dataDir_, dataLogDir_;
    std::string snapDir_, logDir_; // These are the "version-2" subdirectories of the two above.
    std::vector<std::unique_ptr<DirectoryLock>> locks_;
};

} // namespace zk::storage
