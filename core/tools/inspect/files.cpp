#include "inspect/files.h"

#include "base/parse.h"
#include "base/path.h"
#include "base/text_file.h"
#include "config/properties.h"
#include "config/server_line.h"
#include "inspect/directory.h"
#include "inspect/single_file.h"
#include "storage/txn_log.h"

#include <algorithm>
#include <map>

namespace zk::inspect {

namespace {

// Returns the path with forward slashes, and without one at its end.
std::string withoutFinalSlash(const std::string& path) {
    std::string text = pathText(pathOf(path));
    while (text.size() > 1 && text.ends_with('/') && !text.ends_with(":/"))
        text.pop_back();
    return text;
}

std::filesystem::file_type typeOfFile(const std::string& path) {
    std::error_code ignored;
    return std::filesystem::status(pathOf(path), ignored).type();
}

bool isExistingDirectory(const std::string& path) {
    return typeOfFile(path) == std::filesystem::file_type::directory;
}

bool isExistingFile(const std::string& path) {
    return typeOfFile(path) == std::filesystem::file_type::regular;
}

Result<void> requireExistingPath(const std::string& path) {
    std::error_code failure;
    if (std::filesystem::status(pathOf(path), failure).type() == std::filesystem::file_type::not_found)
        return Error{storage::Errc::Missing, Core::tr("\"%1\" does not exist.", path)};
    if (failure) return Error{storage::Errc::Io, Core::tr("cannot access %1: %2", path, failure)};
    return {};
}

Error noDataFilesIn(const std::string& path) {
    return {
        storage::Errc::Missing,
        Core::tr(
            "%1 contains no ZooKeeper snapshots or transaction logs. Choose a data directory that contains "
            "version-2, a snapshot or log file, a zoo.cfg, or a lab.",
            path)};
}

bool hasDataFiles(const Files& files) {
    return !files.snapshots.empty() || !files.logs.empty();
}

DataFile describeDataFile(const std::string& path, Zxid zxid) {
    DataFile file{path, zxid};
    std::error_code failure;
    if (const auto bytes = std::filesystem::file_size(pathOf(path), failure); !failure) file.bytes = bytes;
    if (const auto written = std::filesystem::last_write_time(pathOf(path), failure); !failure)
        file.modifiedMs = std::chrono::duration_cast<std::chrono::milliseconds>(
                              std::chrono::file_clock::to_sys(written).time_since_epoch())
                              .count();
    return file;
}

Result<std::vector<DataFile>> listDataFiles(const std::string& directory, std::string_view prefix) {
    const auto named = storage::filesNamed(*storage::systemDisk(), directory, prefix);
    if (!named) return named.error();
    std::vector<DataFile> files;
    for (const storage::NamedFile& file : *named) {
        std::error_code ignored;
        // Opening a pipe or a device could block forever.
        if (!std::filesystem::is_other(pathOf(file.path), ignored))
            files.push_back(describeDataFile(file.path, file.zxid));
    }
    return files;
}

// Lists a directory's version-2, or the directory itself if it has none.
Result<Files> listDataDirectory(const std::string& directory) {
    const std::string inner = directory + "/version-2";
    Files files;
    files.snapshotDirectory = files.logDirectory = isExistingDirectory(inner) ? inner : directory;
    auto snapshots = listDataFiles(files.snapshotDirectory, "snapshot");
    if (!snapshots) return snapshots.error();
    auto logs = listDataFiles(files.logDirectory, "log");
    if (!logs) return logs.error();
    files.snapshots = std::move(*snapshots);
    files.logs = std::move(*logs);
    return files;
}

Result<Files> listSingleFile(const std::string& path, FileContents contents, const OnProgress& progress) {
    Files files;
    files.name = fileNameIn(path);
    files.snapshotDirectory = files.logDirectory = storage::parentOf(path);
    files.singleFile = true;

    const bool isLog = contents == FileContents::Log;
    const std::optional<Zxid> named = storage::zxidOfName(isLog ? "log" : "snapshot", files.name);
    const auto zxid = [&]() -> Result<Zxid> {
        if (named) return *named;
        if (isLog) return firstZxidInLog(path);
        return highestZxidInSnapshot(path, progress);
    }();
    if (!zxid) return zxid.error();

    DataFile file = describeDataFile(path, *zxid);
    file.renamed = !named;
    (isLog ? files.logs : files.snapshots).push_back(std::move(file));
    return files;
}

// A file with a server's name counts as a snapshot or a log even if it is damaged.
Result<FileContents> classifyDataFile(const std::string& path) {
    if (storage::zxidOfName("log", fileNameIn(path))) return FileContents::Log;
    if (storage::zxidOfName("snapshot", fileNameIn(path))) return FileContents::Snapshot;
    return identifyFile(path);
}

// Replaces the logs with those of a dataLogDir, or with a single log.
Result<void> useLogsAt(Files& files, const std::string& path) {
    if (auto found = requireExistingPath(path); !found) return found;
    auto logs = isExistingFile(path) ? listSingleFile(path, FileContents::Log, {}) : listDataDirectory(path);
    if (!logs) return logs.error();
    files.logDirectory = std::move(logs->logDirectory);
    files.logs = std::move(logs->logs);
    return {};
}

// A server resolves a relative path against its working directory, which is usually the directory of its
// zoo.cfg or the one above.
Result<std::string> findConfiguredDirectory(const std::string& configFile, const config::Property& setting) {
    std::string named = withoutFinalSlash(setting.value), home = storage::parentOf(configFile);
    if (pathOf(named).is_relative())
        for (const std::string& candidate : {home + "/" + named, home + "/../" + named})
            if (isExistingDirectory(candidate))
                return withoutFinalSlash(pathText(pathOf(candidate).lexically_normal()));

    const auto hasOwnFiles = [&named](std::string_view prefix) {
        const auto files = listDataFiles(named, prefix);
        return files && !files->empty();
    };
    if (fileNameIn(named) == "version-2" && (hasOwnFiles("log") || hasOwnFiles("snapshot")))
        return Error{storage::Errc::Missing,
                     Core::tr("%1 sets %2 to \"%3\", but servers append /version-2 themselves, so they would "
                              "not find the files there. Remove it from the setting.",
                              configFile, setting.key, setting.value)};

    // The directory may have been moved or copied together with the zoo.cfg, which still names the original.
    std::string copy =
        (fileNameIn(home) == "conf" ? storage::parentOf(home) : home) + "/" + fileNameIn(named);
    const bool hasCopy = isExistingDirectory(copy + "/version-2");
    std::error_code ignored;
    if (hasCopy && isExistingDirectory(named) &&
        !std::filesystem::equivalent(pathOf(copy), pathOf(named), ignored))
        return Error{
            storage::Errc::Missing,
            Core::tr("%1 sets %2 to \"%3\", but it may have been copied together with %4. Choose one of "
                     "these directories instead of the file.",
                     configFile, setting.key, setting.value, copy)};
    if (isExistingDirectory(named)) return named;
    if (std::string moved = home + "/" + fileNameIn(named); isExistingDirectory(moved + "/version-2"))
        return moved;
    if (hasCopy) return copy;

    return Error{
        storage::Errc::Missing,
        Core::tr(
            "%1 sets %2 to \"%3\", but that directory does not exist or cannot be accessed. Choose the data "
            "directory itself.",
            configFile, setting.key, setting.value)};
}

// Returns nothing if the file cannot be read, or does not set a valid jute.maxbuffer.
std::optional<std::uint32_t> configuredMaxBuffer(const std::string& configFile) {
    if (!isExistingFile(configFile)) return std::nullopt;
    const auto text = readTextFile(configFile, kSmallFileLimit);
    if (!text) return std::nullopt;
    const auto properties = config::readProperties(*text, configFile);
    if (!properties) return std::nullopt;

    std::optional<std::int64_t> bytes;
    for (const config::Property& property : *properties)
        if (config::withoutPrefix(property.key) == "jute.maxbuffer")
            bytes = config::decodedNumber(property.value);
    if (!bytes || *bytes < 1 || *bytes > INT32_MAX) return std::nullopt;
    return static_cast<std::uint32_t>(*bytes);
}

// Reads only the keys that it needs, so that a zoo.cfg with which no server would start still works.
Result<Files> listConfiguredFiles(const std::string& configFile, bool withLogs) {
    Error unknown{
        storage::Errc::Missing,
        Core::tr("%1 is not a ZooKeeper snapshot, a transaction log, or a zoo.cfg that sets dataDir.",
                 configFile)};
    const auto text = readTextFile(configFile, kSmallFileLimit);
    if (!text) return unknown;
    const auto properties = config::readProperties(*text, configFile);
    if (!properties) return properties.error();

    config::Property data, logs;
    for (const config::Property& property : *properties) {
        if (property.key == "dataDir") data = property;
        if (property.key == "dataLogDir") logs = property;
    }
    if (data.value.empty()) return unknown;

    const auto dataDir = findConfiguredDirectory(configFile, data);
    if (!dataDir) return dataDir.error();
    auto files = listDataDirectory(*dataDir);
    if (files) files->isConfigured = true;
    if (files) files->maxBuffer = configuredMaxBuffer(configFile);
    if (!files || !withLogs || logs.value.empty()) return files;

    const auto logDir = findConfiguredDirectory(configFile, logs);
    if (!logDir) return logDir.error();
    if (auto used = useLogsAt(*files, *logDir); !used) return used.error();
    return files;
}

// Searches a directory that contains one server's dataDir, and perhaps its dataLogDir or its zoo.cfg. The
// data that is inside has priority over the zoo.cfg, which in a copy still names the original.
Result<Files> listServerHome(const std::string& home, bool withLogs) {
    const auto names = storage::systemDisk()->list(home);
    if (!names) return names.error();

    std::vector<Files> data, logs;
    for (const std::string& name : *names) {
        if (!isExistingDirectory(home + "/" + name + "/version-2")) continue;
        auto files = listDataDirectory(home + "/" + name);
        if (!files) return files;
        if (hasDataFiles(*files)) (files->snapshots.empty() ? logs : data).push_back(std::move(*files));
    }
    if (data.size() > 1 || logs.size() > 1)
        return Error{storage::Errc::Missing,
                     Core::tr("%1 contains several data directories. Choose one of them.", home)};

    Files files;
    if (!data.empty())
        files = data.front();
    else if (!logs.empty())
        files = logs.front();
    if (files.logs.empty() && !logs.empty()) {
        files.logs = logs.front().logs;
        files.logDirectory = logs.front().logDirectory;
    }

    const std::vector<std::string> configFiles{home + "/zoo.cfg", home + "/conf/zoo.cfg"};
    if (const auto found = std::ranges::find_if(configFiles, isExistingFile); found != configFiles.end())
        files.maxBuffer = configuredMaxBuffer(*found);
    if (!files.logs.empty()) return files;

    for (const std::string& configFile : configFiles) {
        if (!isExistingFile(configFile)) continue;
        auto configured = listConfiguredFiles(configFile, withLogs);
        if (!hasDataFiles(files)) return configured;
        std::error_code ignored;
        if (configured && std::filesystem::equivalent(pathOf(configured->snapshotDirectory),
                                                      pathOf(files.snapshotDirectory), ignored))
            return configured;
    }
    return files;
}

Result<Files> listOneServer(const std::string& path, bool withLogs, const OnProgress& progress) {
    if (isExistingDirectory(path)) {
        auto files = listDataDirectory(path);
        if (!files || hasDataFiles(*files) || files->snapshotDirectory != path) return files;
        auto inside = listServerHome(path, withLogs);
        return !inside || hasDataFiles(*inside) ? inside : files;
    }

    if (!isExistingFile(path)) return noDataFilesIn(path);
    const auto contents = classifyDataFile(path);
    if (!contents) return contents.error();

    if (*contents == FileContents::Archive)
        return Error{storage::Errc::Missing,
                     Core::tr("%1 is an archive. Extract it, and choose the extracted files.", path)};
    if (*contents == FileContents::Other) return listConfiguredFiles(path, withLogs);
    return listSingleFile(path, *contents, progress);
}

std::optional<Sid> parseServerId(std::string_view text) {
    const auto sid = parseInteger<Sid>(text);
    return sid && *sid >= 0 ? sid : std::nullopt;
}

std::string absoluteDirectory(const std::string& path) {
    std::error_code ignored;
    return withoutFinalSlash(pathText(std::filesystem::absolute(pathOf(path), ignored).lexically_normal()));
}

// Fills in the name and the ID of the server.
void identifyServer(Files& files) {
    if (files.singleFile) return;
    std::string dataDir = absoluteDirectory(files.snapshotDirectory);
    if (fileNameIn(dataDir) == "version-2") dataDir = storage::parentOf(dataDir);
    const std::string home = storage::parentOf(dataDir);
    const bool hasConfig = isExistingFile(home + "/zoo.cfg") || isExistingFile(home + "/conf/zoo.cfg");
    const bool isNamedByHome = hasConfig && fileNameIn(dataDir) == "data" && !fileNameIn(home).empty();
    files.name = fileNameIn(isNamedByHome ? home : dataDir);
    if (!isExistingFile(dataDir + "/myid")) return;
    const auto text = readTextFile(dataDir + "/myid", kSmallFileLimit);
    if (!text) return;
    const std::size_t first = std::min(text->find_first_not_of(" \t\n"), text->size());
    files.myid = parseServerId(text->substr(first, text->find_first_of(" \t\n", first) - first));
}

// Returns the directories of a lab's servers in the order of their IDs, or none if the path is not a lab.
std::map<Sid, std::string> labServerHomes(const std::string& path) {
    constexpr std::string_view kPrefix = "server";
    std::map<Sid, std::string> homes;
    if (!isExistingDirectory(path) || isExistingDirectory(path + "/version-2")) return homes;
    const auto names = storage::systemDisk()->list(path);
    if (!names) return homes;
    for (const std::string& name : *names)
        if (name.starts_with(kPrefix) && isExistingDirectory(path + "/" + name))
            if (const auto sid = parseServerId(name.substr(kPrefix.size()))) homes[*sid] = path + "/" + name;
    return homes;
}

// Returns the last zxid of a server. Its newest log can still be empty, so two logs are read.
Result<Zxid> lastZxidOfServer(Files files, const OnProgress& progress) {
    if (files.logs.size() > 2) files.logs.erase(files.logs.begin(), files.logs.end() - 2);
    const auto directory = DataDirectory::open(std::move(files), progress);
    if (!directory) return directory.error();
    // A snapshot that only marks the start of an epoch is not newer than the transactions before it.
    Zxid last = (*directory)->size() > 0 ? (*directory)->zxidAt((*directory)->size() - 1) : Zxid();
    for (const DataFile& snapshot : (*directory)->files().snapshots)
        if (snapshot.zxid.counter() != 0) last = std::max(last, snapshot.zxid);
    return last;
}

} // namespace

Result<std::vector<Files>> findMembers(const Location& location, const OnProgress& progress) {
    const std::string path = withoutFinalSlash(location.path);
    if (auto found = requireExistingPath(path); !found) return found.error();
    std::vector<Files> members;
    for (const auto& [sid, home] : labServerHomes(path)) {
        auto files = listOneServer(home, true, progress);
        if (!files && files.error().code != storage::Errc::Missing) return files.error();
        if (!files || !hasDataFiles(*files)) continue;
        identifyServer(*files);
        files->name = fileNameIn(absoluteDirectory(path)) + "/" + fileNameIn(home);
        members.push_back(std::move(*files));
    }
    if (!members.empty() && !location.logPath.empty())
        return Error{
            storage::Errc::Missing,
            Core::tr(
                "%1 is a lab with its own logs. To use a separate log directory, choose one of its servers.",
                path)};
    if (!members.empty()) return members;

    auto files = listOneServer(path, location.logPath.empty(), progress);
    if (!files) return files.error();
    if (!location.logPath.empty())
        if (auto used = useLogsAt(*files, withoutFinalSlash(location.logPath)); !used) return used.error();
    if (!hasDataFiles(*files)) return noDataFilesIn(files->snapshotDirectory);
    identifyServer(*files);
    members.push_back(std::move(*files));
    return members;
}

Result<Files> findFiles(const Location& location, const OnProgress& progress) {
    auto members = findMembers(location, progress);
    if (!members) return members.error();
    if (members->size() == 1) return std::move(members->front());

    // Of the servers that are equally recent, choose the one whose logs go back furthest.
    Files* best = &members->front();
    std::pair<Zxid, std::uint64_t> bestRank;
    for (Files& member : *members) {
        const auto last = lastZxidOfServer(member, progress);
        if (!last) return last.error();

        const std::uint64_t reach =
            member.logs.empty() ? 0 : ~static_cast<std::uint64_t>(member.logs.front().zxid.value);
        if (std::pair(*last, reach) <= bestRank) continue;
        bestRank = {*last, reach};
        best = &member;
    }
    best->otherMembers = members->size() - 1;
    return std::move(*best);
}

std::string fileNameIn(std::string_view path) {
    return std::string(path.substr(path.find_last_of("/\\") + 1));
}

} // namespace zk::inspect
