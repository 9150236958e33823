#include "storage/store_files.h"

#include "storage/log_repair.h"
#include "storage/snapshot_file.h"

#include <algorithm>

namespace zk::storage {

namespace {

std::string withoutTrailingSlash(std::string path) {
    while (path.size() > 1 && path.ends_with('/'))
        path.pop_back();
    return path;
}

} // namespace

StoreFiles::StoreFiles(Disk& disk, const StoreOptions& options)
    : disk_(disk), dataDir_(withoutTrailingSlash(options.dataDir)),
      dataLogDir_(options.dataLogDir.empty() ? dataDir_ : withoutTrailingSlash(options.dataLogDir)),
      snapDir_(dataDir_ + "/version-2"), logDir_(dataLogDir_ + "/version-2") {}

Result<void> StoreFiles::open(bool createDirectories) {
    if (!createDirectories)
        if (auto done = requireDirectories(); !done) return done;
    if (auto done = lockDirectories(); !done) return done;
    if (auto done = refuseMisplaced(); !done) return done;
    return removeUnfinished();
}

// The epochs are deleted first, and newer files before older ones, so that a server can start with whatever a
// crash leaves.
Result<void> StoreFiles::wipe() {
    if (auto done = lockDirectories(); !done) return done;
    if (auto done = removeUnfinished(); !done) return done;

    for (const std::string& state :
         {currentEpochPath(), acceptedEpochPath(), snapDir_ + "/membership", separateLogsPath(snapDir_)})
        for (const std::string& file : {state + ".tmp", state}) {
            const auto exists = disk_.exists(file);
            if (!exists) return exists.error();
            if (!*exists) continue;
            if (auto done = disk_.remove(file); !done) return done;
        }
    // A server whose epoch is newer than its data could win an election.
    if (auto done = disk_.syncDirectory(snapDir_); !done) return done;

    // The sync mark would reveal that logs are missing, so it is deleted before them.
    for (const std::string& directory : {logDir_, snapDir_}) {
        const auto names = disk_.list(directory);
        if (!names) return names.error();
        std::vector<NamedFile> companions;
        for (const std::string& name : *names)
            if (isLogCompanion(name)) companions.push_back({{}, directory + "/" + name});
        if (auto done = remove(companions, directory); !done) return done;
    }

    for (const auto& [directory, kind] : {std::pair(logDir_, "log"), std::pair(snapDir_, "snapshot")}) {
        auto found = filesNamed(disk_, directory, kind);
        if (!found) return found.error();
        std::ranges::reverse(*found);
        if (auto done = remove(*found, directory); !done) return done;
    }
    return {};
}

Result<void> StoreFiles::requireDirectories() {
    for (const std::string& directory : {dataDir_, dataLogDir_}) {
        const auto exists = disk_.exists(directory);
        if (!exists) return exists.error();
        if (!*exists)
            return Error{Errc::Missing, Core::tr("%1 does not exist, and datadir.autocreate is false; create "
                                                 "the directory or remove the setting",
                                                 directory)};
    }
    return {};
}

Result<void> StoreFiles::syncExisting() {
    const auto logs = filesNamed(disk_, logDir_, "log");
    if (!logs) return logs.error();
    if (!logs->empty()) {
        // Windows syncs only a file that is open for writing, but the log may belong to another user.
        auto file = disk_.open(logs->back().path);
        if (!file) file = disk_.openToRead(logs->back().path);
        if (!file) return file.error();
        if (auto done = (*file)->sync(); !done) return done;
    }
    if (auto done = disk_.syncDirectory(logDir_); !done || snapDir_ == logDir_) return done;
    return disk_.syncDirectory(snapDir_);
}

Result<void> StoreFiles::lockDirectories() {
    if (auto done = disk_.makeDirectories(snapDir_); !done) return done;
    if (auto done = disk_.makeDirectories(logDir_); !done) return done;
    for (const std::string& directory : {dataDir_, dataLogDir_}) {
        if (!locks_.empty() && dataDir_ == dataLogDir_) break;
        auto lock = disk_.lock(directory);
        if (!lock) return lock.error();
        locks_.push_back(std::move(*lock));
    }
    return {};
}

// If logs and snapshots have separate directories, recovery would ignore a file in the wrong one.
Result<void> StoreFiles::refuseMisplaced() {
    if (snapDir_ == logDir_) return {};
    const auto refuse = [](const NamedFile& file, const char* key, const std::string& directory) {
        return Error{
            Errc::Missing,
            Core::tr("%1 is not in %2, the directory that %3 specifies; move the file there or correct %3",
                     file.path, directory, key)};
    };

    const auto logs = filesNamed(disk_, snapDir_, "log");
    if (!logs) return logs.error();
    if (!logs->empty()) return refuse(logs->front(), "dataLogDir", logDir_);

    const auto snapshots = filesNamed(disk_, logDir_, "snapshot");
    if (!snapshots) return snapshots.error();
    if (!snapshots->empty()) return refuse(snapshots->front(), "dataDir", snapDir_);
    return {};
}

Result<void> StoreFiles::removeUnfinished() {
    const auto names = disk_.list(snapDir_);
    if (!names) return names.error();
    for (const std::string& name : *names)
        if (name.starts_with(kUnfinishedPrefix) || isTemporaryName(name))
            if (auto done = disk_.remove(snapDir_ + "/" + name); !done) return done;
    return {};
}

Result<void> StoreFiles::remove(const std::vector<NamedFile>& files, const std::string& directory) {
    if (files.empty()) return {};
    for (const NamedFile& file : files)
        if (auto done = disk_.remove(file.path); !done) return done;
    return disk_.syncDirectory(directory);
}

Result<std::size_t> StoreFiles::purge(int keep, std::optional<Zxid> intact) {
    const auto snapshots = filesNamed(disk_, snapDir_, "snapshot");
    if (!snapshots) return snapshots.error();

    std::size_t oldest = snapshots->size();
    int kept = 0;
    bool keepsIntact = false;
    for (; (kept < keep || !keepsIntact) && oldest > 0; --oldest) {
        const NamedFile& file = (*snapshots)[oldest - 1];
        const auto whole = looksWhole(disk_, file.path);
        if (!whole) return whole.error();
        if (!*whole) continue;

        ++kept;
        keepsIntact = keepsIntact || file.zxid == intact || checkSnapshot(disk_, file.path);
    }
    if (kept < keep || !keepsIntact) return std::size_t(0);

    auto logs = filesNamed(disk_, logDir_, "log");
    if (!logs) return logs.error();
    // The log that begins at or before the oldest kept snapshot contains the transactions after it.
    const Zxid needed = (*snapshots)[oldest].zxid;
    std::size_t firstNeeded = 0;
    while (firstNeeded + 1 < logs->size() && (*logs)[firstNeeded + 1].zxid <= needed)
        ++firstNeeded;
    logs->resize(std::min(firstNeeded, logs->size()));

    const std::vector<NamedFile> old(snapshots->begin(),
                                     snapshots->begin() + static_cast<std::ptrdiff_t>(oldest));
    if (auto done = remove(old, snapDir_); !done) return done.error();
    if (auto done = remove(*logs, logDir_); !done) return done.error();
    return old.size() + logs->size();
}

} // namespace zk::storage
