// The log is written with direct I/O, so it is not in the page cache when a server restarts. LogPrefetch
// reads the logs that recovery will replay on a thread of its own, while the server loads its snapshot.
#pragma once

#include "storage/store.h"

#include <atomic>
#include <string>
#include <thread>
#include <vector>

namespace zk::host {

// Returns the paths of the logs that may have transactions after the newest snapshot, in the order in which
// recovery first reads them: the last log, and then the others from the oldest. Errors give an empty list.
std::vector<std::string> logsToReplay(storage::Disk& disk, const storage::StoreOptions& options);

class LogPrefetch {
  public:
    // Reading more would risk evicting the first logs from the cache before they are used.
    static constexpr std::uint64_t kMostBytes = std::uint64_t{512} << 20;

    // Starts reading these files of the system's disk. Errors are ignored, because recovery reports them.
    explicit LogPrefetch(std::vector<std::string> paths);
    // Stops reading, and waits for the thread.
    ~LogPrefetch();
    LogPrefetch(const LogPrefetch&) = delete;
    LogPrefetch& operator=(const LogPrefetch&) = delete;

    // Returns the number of bytes read so far. May be called on any thread.
    std::uint64_t bytesRead() const { return bytesRead_; }

  private:
    void read(const std::vector<std::string>& paths);

    std::atomic<bool> stopping_ = false;
    std::atomic<std::uint64_t> bytesRead_ = 0;
    std::thread thread_;
};

} // namespace zk::host
