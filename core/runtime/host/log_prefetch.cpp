#include "host/log_prefetch.h"

#include "storage/txn_log.h"

#include <algorithm>

namespace zk::host {

std::vector<std::string> logsToReplay(storage::Disk& disk, const storage::StoreOptions& options) {
    const std::string& logDir = options.dataLogDir.empty() ? options.dataDir : options.dataLogDir;
    const auto snapshots = storage::filesNamed(disk, options.dataDir + "/version-2", "snapshot");
    const auto logs = storage::filesNamed(disk, logDir + "/version-2", "log");
    if (!snapshots || !logs) return {};
    const Zxid loaded = snapshots->empty() ? Zxid(0) : snapshots->back().zxid;
    std::vector<std::string> paths;
    for (const storage::NamedFile& log : *logs) {
        if (log.zxid <= loaded) paths.clear();
        paths.push_back(log.path);
    }
    if (!paths.empty()) std::rotate(paths.begin(), paths.end() - 1, paths.end());
    return paths;
}

LogPrefetch::LogPrefetch(std::vector<std::string> paths) {
    if (!paths.empty()) thread_ = std::thread([this, paths = std::move(paths)] { read(paths); });
}

LogPrefetch::~LogPrefetch() {
    stopping_ = true;
    if (thread_.joinable()) thread_.join();
}

void LogPrefetch::read(const std::vector<std::string>& paths) {
    constexpr std::size_t kPrefetchBytes = std::size_t{1} << 20;
    const std::unique_ptr<storage::Disk> disk = storage::systemDisk();
    for (const std::string& path : paths) {
        const auto file = disk->openToRead(path);
        if (!file) continue;
        for (std::uint64_t offset = 0; !(*file)->isHoleFrom(offset); offset += kPrefetchBytes) {
            if (stopping_ || bytesRead_ >= kMostBytes) return;
            const auto piece = (*file)->read(offset, kPrefetchBytes);
            if (!piece || piece->empty()) break;
            bytesRead_ += piece->size();
        }
    }
}

} // namespace zk::host
