#include "lab/files.h"

#include "base/parse.h"
#include "base/path.h"
#include "ensemble/project_record.h"
#include "lab/credentials.h"
#include "lab/layout.h"
#include "lab/pass.h"
#include "storage/log_repair.h"
#include "storage/snapshot_file.h"
#include "storage/txn_log.h"

#include <algorithm>
#include <filesystem>

namespace zk::lab {

namespace fs = std::filesystem;

namespace {

constexpr std::string_view kLock = "vivarium.lock";

enum class Place {
    Lab,
    Server,
    Data,
    Version,
    Credentials
}; // DIR, DIR/server1, DIR/server1/data, DIR/server1/data/version-2, DIR/viv-credentials

bool isOneOf(std::string_view name, std::initializer_list<std::string_view> names) {
    return std::find(names.begin(), names.end(), name) != names.end();
}

std::string_view without(std::string_view name, std::string_view end) {
    return name.ends_with(end) ? name.substr(0, name.size() - end.size()) : name;
}

// The log of `viv ensemble up --detach`, and the older ones: viv-ensemble.1.log.
bool isOwnLog(std::string_view name) {
    if (!name.starts_with("viv-ensemble.") || !name.ends_with("log")) return false;
    const std::string_view number = name.substr(13, name.size() - 16);
    return number.empty() || (number.size() == 2 && number[0] >= '1' && number[0] <= '9' && number[1] == '.');
}

// Returns true for the default name of the audit log, and for its rotated files: zookeeper_audit.log.1.
bool isAuditLog(std::string_view name) {
    constexpr std::string_view kName = "zookeeper_audit.log";
    if (!name.starts_with(kName)) return false;
    name.remove_prefix(kName.size());
    return name.empty() || (name.starts_with('.') && parseInteger<unsigned>(name.substr(1)));
}

bool isData(std::string_view name) {
    if (name.starts_with(storage::kUnfinishedPrefix)) name.remove_prefix(storage::kUnfinishedPrefix.size());
    return storage::zxidOfName("log", name) || storage::zxidOfName("snapshot", name) ||
           storage::isLogCompanion(name) ||
           isOneOf(without(name, ".tmp"), {"currentEpoch", "acceptedEpoch", "membership"});
}

bool isOwnFile(Place place, std::string_view name) {
    if (storage::isTemporaryName(name)) return true;
    switch (place) {
    case Place::Lab:
        return isOneOf(name, {"ensemble.json", "ensemble.json.new", kLock, kTemporaryMark}) || isOwnLog(name) ||
               name == ensemble::kProjectRecordName;
    case Place::Server:
        return without(name, ".tmp") == "zoo.cfg" || isDynamicConfigName(without(name, ".tmp"));
    case Place::Data: return isOneOf(name, {"myid", "myid.tmp", kLock}) || isAuditLog(name);
    case Place::Version: return isData(name);
    case Place::Credentials: return isCredentialsName(without(name, ".tmp"));
    }
    return false;
}

bool isOwnDirectory(Place place, std::string_view name) {
    switch (place) {
    case Place::Lab: return sidOfDirectory(name).has_value() || name == kCredentialsName;
    case Place::Server: return name == "data";
    case Place::Data: return name == "version-2";
    case Place::Version:
    case Place::Credentials: return false;
    }
    return false;
}

// A server makes this backup when it first writes a dynamic file. Without one, the backup is the user's.
bool isServersBackup(const fs::path& file) {
    if (file.filename() != "zoo.cfg.bak") return false;
    std::error_code error;
    for (fs::directory_iterator each(file.parent_path(), error); !error && each != fs::directory_iterator();
         each.increment(error))
        if (isDynamicConfigName(each->path().filename().generic_string())) return true;
    return false;
}

Result<void> look(const fs::path& directory, Place place, Files& found) {
    std::error_code error;
    fs::directory_iterator each(directory, error);
    for (; !error && each != fs::directory_iterator(); each.increment(error)) {
        const std::string path = each->path().generic_string(),
                          name = each->path().filename().generic_string();
        const fs::file_status status = each->symlink_status(error);
        if (status.type() == fs::file_type::not_found) { // A running server has just renamed or deleted it.
            error.clear();
            continue;
        }
        if (error) break;
        if (fs::is_directory(status) && isOwnDirectory(place, name)) {
            const auto next = name == kCredentialsName ? Place::Credentials
                                                       : static_cast<Place>(static_cast<int>(place) + 1);
            if (auto looked = look(each->path(), next, found); !looked) return looked;
        } else if (!fs::is_regular_file(status) ||
                   (name == "ensemble.json" && isForeignPassFile(directory.generic_string())) ||
                   !(isOwnFile(place, name) || (place == Place::Server && isServersBackup(each->path())))) {
            found.foreign.push_back(path);
        } else if (place != Place::Version) {
            found.rest.push_back(path);
        } else {
            found.data.push_back(path);
            std::error_code gone; // while a server runs
            if (const auto bytes = each->file_size(gone); !gone) found.dataBytes += bytes;
            using namespace std::chrono;
            if (const auto written = each->last_write_time(gone); !gone)
                found.writtenMs = std::max<std::int64_t>(
                    found.writtenMs,
                    duration_cast<milliseconds>(file_clock::to_sys(written).time_since_epoch()).count());
        }
    }
    if (error)
        return Error{
            storage::Errc::Io,
            Core::tr("Cannot read %1: %2. Fix its permissions, or move it out of the lab's directory.",
                     directory.generic_string(), error)};
    found.directories.push_back(directory.generic_string());
    return {};
}

} // namespace

Result<Files> filesOf(const std::string& lab) {
    Files found;
    if (auto looked = look(pathOf(lab), Place::Lab, found); !looked) return looked.error();
    std::sort(found.foreign.begin(), found.foreign.end());
    return found;
}

// A directory with something in it stays. It is asked, since systems do not agree on the error for it.
Result<void> removeEach(const std::vector<std::string>& paths) {
    for (const std::string& path : paths) {
        std::error_code error;
        const fs::path doomed = pathOf(path);
        if (fs::is_directory(fs::symlink_status(doomed, error)) && !fs::is_empty(doomed, error) && !error)
            continue;
        fs::remove(doomed, error);
        if (error)
            return Error{
                storage::Errc::Io,
                Core::tr("Cannot remove %1: %2. Make sure that you have write permission on its directory.",
                         path, error)};
    }
    return {};
}

// Files that are locked go last: some systems remove no open file.
Result<void> removeLab(const std::string& directory,
                       std::vector<std::unique_ptr<storage::DirectoryLock>>& locks, TopDirectory top) {
    auto files = filesOf(directory);
    if (!files) return files.error();
    const auto open = std::stable_partition(files->rest.begin(), files->rest.end(),
                                            [](const std::string& path) { return !path.ends_with(kLock); });
    const std::vector<std::string> locked(open, files->rest.end());
    files->rest.erase(open, files->rest.end());
    for (const auto& some : {files->data, files->rest})
        if (auto removed = removeEach(some); !removed) return removed;
    (void)removeEach(locked);
    locks.clear();
    if (auto removed = removeEach(locked); !removed) return removed;
    if (top == TopDirectory::Keep) files->directories.pop_back();
    return removeEach(files->directories);
}

Result<void> removeLab(const std::string& directory, std::unique_ptr<storage::DirectoryLock> lock,
                       TopDirectory top) {
    std::vector<std::unique_ptr<storage::DirectoryLock>> locks;
    locks.push_back(std::move(lock));
    return removeLab(directory, locks, top);
}

Result<void> removeServerFiles(const std::string& directory) {
    Files found;
    if (auto looked = look(directory, Place::Server, found); !looked) return looked;
    if (auto removed = removeEach({directory + "/zoo.cfg"}); !removed) return removed;
    for (const auto& some : {found.data, found.rest, found.directories})
        if (auto removed = removeEach(some); !removed) return removed;
    return {};
}

} // namespace zk::lab
