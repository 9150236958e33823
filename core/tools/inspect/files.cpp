#include "inspect/files.h"

#include "base/parse.h"
#include "base/path.h"
#include "base/text_file.h"
#include "config/properties.h"
#include "config/server_line.h"
#include "inspect/directory.h"
#include "inspect/repair_marker.h"
#include "inspect/single_file.h"
#include "storage/data_loss.h"
#include "storage/txn_log.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <ranges>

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

// Returns true if a directory without logs and snapshots shows that it once had some.
bool wasEmptied(const Files& files) {
    const auto evidence =
        storage::readLossEvidence(*storage::systemDisk(), files.snapshotDirectory, files.logDirectory);
    return evidence && storage::findDataLoss(*evidence, {}, true);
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

bool isSameDirectory(const std::string& one, const std::string& other) {
    std::error_code ignored;
    return std::filesystem::equivalent(pathOf(one), pathOf(other), ignored);
}

// Finds a configured directory that has been moved or copied together with the zoo.cfg.
Result<std::string> findCopiedDirectory(const std::string& configFile, const config::Property& setting) {
    const std::string home = storage::parentOf(configFile),
                      name = fileNameIn(withoutFinalSlash(setting.value));
    std::string copy = (fileNameIn(home) == "conf" ? storage::parentOf(home) : home) + "/" + name;
    if (auto found = requireExistingPath(copy + "/version-2"); !found) return found.error();
    return copy;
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

    // The zoo.cfg of a copy still names the original.
    auto copy = findCopiedDirectory(configFile, setting);
    if (copy && isExistingDirectory(named) && !isSameDirectory(*copy, named))
        return Error{
            storage::Errc::Missing,
            Core::tr("%1 sets %2 to \"%3\", but it may have been copied together with %4. Choose one of "
                     "these directories instead of the file.",
                     configFile, setting.key, setting.value, *copy)};
    if (isExistingDirectory(named)) return named;
    if (std::string moved = home + "/" + fileNameIn(named); isExistingDirectory(moved + "/version-2"))
        return moved;
    if (copy) return copy;

    return Error{
        storage::Errc::Missing,
        Core::tr(
            "%1 sets %2 to \"%3\", but that directory does not exist or cannot be accessed. Choose the data "
            "directory itself.",
            configFile, setting.key, setting.value)};
}

// The keys of a zoo.cfg that matter here. No others are read, so that a zoo.cfg with which no server would
// start still works.
struct ServerSettings {
    std::string file;
    config::Property data = {}, logs = {};
    std::optional<std::uint32_t> maxBuffer = {};
    std::set<Sid> servers = {};
};

Error notAServerFile(const std::string& path) {
    return {
        storage::Errc::Missing,
        Core::tr("%1 is not a ZooKeeper snapshot, a transaction log, or a zoo.cfg that sets dataDir.", path)};
}

std::optional<Sid> parseServerId(std::string_view text) {
    const auto sid = parseInteger<Sid>(text);
    return sid && *sid >= 0 ? sid : std::nullopt;
}

void addServerId(const config::Property& property, std::set<Sid>& servers) {
    constexpr std::string_view kServerKey = "server.";
    if (!property.key.starts_with(kServerKey)) return;
    if (const auto sid = parseServerId(property.key.substr(kServerKey.size()))) servers.insert(*sid);
}

// A file that cannot be read adds nothing, because zoo.cfg may have been copied from another machine.
void addDynamicServers(const std::string& configFile, const std::string& named, std::set<Sid>& servers) {
    auto text = readTextFile(named, kSmallFileLimit);
    if (!text) text = readTextFile(storage::parentOf(configFile) + "/" + fileNameIn(named), kSmallFileLimit);
    if (!text) return;

    if (const auto properties = config::readProperties(*text, named))
        for (const config::Property& property : *properties)
            addServerId(property, servers);
}

Result<ServerSettings> readServerSettings(const std::string& configFile) {
    const auto text = readTextFile(configFile, kSmallFileLimit);
    if (!text) return notAServerFile(configFile);
    const auto properties = config::readProperties(*text, configFile);
    if (!properties) return properties.error();

    ServerSettings settings{configFile};
    std::optional<std::int64_t> bytes;
    for (const config::Property& property : *properties) {
        if (property.key == "dataDir") settings.data = property;
        if (property.key == "dataLogDir") settings.logs = property;
        if (config::withoutPrefix(property.key) == "jute.maxbuffer")
            bytes = config::decodedNumber(property.value);
        if (property.key == "dynamicConfigFile")
            addDynamicServers(configFile, property.value, settings.servers);
        addServerId(property, settings.servers);
    }

    if (bytes && *bytes >= 1 && *bytes <= INT32_MAX) settings.maxBuffer = static_cast<std::uint32_t>(*bytes);
    return settings;
}

Files withSettings(Files files, const ServerSettings& settings) {
    files.maxBuffer = settings.maxBuffer;
    files.listedServers = settings.servers;
    return files;
}

using FindDirectory = Result<std::string> (*)(const std::string& configFile, const config::Property& setting);

Result<Files> listConfiguredFiles(const ServerSettings& settings, bool withLogs, FindDirectory find) {
    if (settings.data.value.empty()) return notAServerFile(settings.file);
    const auto dataDir = find(settings.file, settings.data);
    if (!dataDir) return dataDir.error();
    auto files = listDataDirectory(*dataDir);
    if (!files) return files;
    files->isConfigured = true;

    if (withLogs && !settings.logs.value.empty()) {
        const auto logDir = find(settings.file, settings.logs);
        if (!logDir) return logDir.error();
        if (auto used = useLogsAt(*files, *logDir); !used) return used.error();
    }
    return withSettings(std::move(*files), settings);
}

// Lists the subdirectories of `home` that have snapshots or logs in their version-2.
Result<std::vector<Files>> listInnerDirectories(const std::string& home) {
    const auto names = storage::systemDisk()->list(home);
    if (!names) return names.error();

    std::vector<Files> inner;
    for (const std::string& name : *names) {
        if (!isExistingDirectory(home + "/" + name + "/version-2")) continue;
        auto files = listDataDirectory(home + "/" + name);
        if (!files) return files.error();
        if (hasDataFiles(*files)) inner.push_back(std::move(*files));
    }
    return inner;
}

// Takes the only directory with snapshots as the dataDir, and the only one with logs as the dataLogDir.
Result<Files> combineInnerDirectories(const std::string& home, const std::vector<Files>& inner) {
    Files files = inner.empty() ? Files() : inner.front();
    for (const Files& each : inner | std::views::drop(1)) {
        const bool isAmbiguous = (!each.snapshots.empty() && !files.snapshots.empty()) ||
                                 (!each.logs.empty() && !files.logs.empty());
        if (isAmbiguous)
            return Error{storage::Errc::Missing,
                         Core::tr("%1 contains several data directories. Choose one of them.", home)};

        if (!each.snapshots.empty()) {
            files.snapshots = each.snapshots;
            files.snapshotDirectory = each.snapshotDirectory;
        }
        if (!each.logs.empty()) {
            files.logs = each.logs;
            files.logDirectory = each.logDirectory;
        }
    }
    return files;
}

// Lists a folder that contains one server's directories or its zoo.cfg. The result is that of opening the
// zoo.cfg, unless the folder is a copy whose zoo.cfg still names the original. Only if the zoo.cfg does not
// lead to the data in the folder are the directories identified by their contents.
Result<Files> listServerHome(const std::string& home, bool withLogs) {
    const auto inner = listInnerDirectories(home);
    if (!inner) return inner.error();

    const std::vector<std::string> configFiles{home + "/zoo.cfg", home + "/conf/zoo.cfg"};
    const auto configFile = std::ranges::find_if(configFiles, isExistingFile);
    if (configFile == configFiles.end()) return combineInnerDirectories(home, *inner);
    const auto settings = readServerSettings(*configFile);
    if (!settings) return inner->empty() ? settings.error() : combineInnerDirectories(home, *inner);

    const auto usesInnerData = [&inner](const Result<Files>& files) {
        return files && std::ranges::any_of(*inner, [&files](const Files& each) {
                   return isSameDirectory(each.snapshotDirectory, files->snapshotDirectory);
               });
    };
    auto configured = listConfiguredFiles(*settings, withLogs, findConfiguredDirectory);
    if (inner->empty() || usesInnerData(configured)) return configured;
    if (auto copied = listConfiguredFiles(*settings, withLogs, findCopiedDirectory)) return copied;

    auto files = combineInnerDirectories(home, *inner);
    if (!files) return files;

    // A server with a separate dataLogDir does not start on a directory that has both kinds of file.
    const bool needsTwo = withLogs && !settings->logs.value.empty() &&
                          withoutFinalSlash(settings->logs.value) != withoutFinalSlash(settings->data.value);
    const bool hasOne = inner->size() == 1 && !files->logs.empty() && !files->snapshots.empty();
    if (needsTwo && hasOne && !configured) return configured;
    return withSettings(std::move(*files), *settings);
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
    if (*contents != FileContents::Other) return listSingleFile(path, *contents, progress);

    const auto settings = readServerSettings(path);
    if (!settings) return settings.error();
    return listConfiguredFiles(*settings, withLogs, findConfiguredDirectory);
}

// Returns the error for a folder without data files. It names the subdirectories that can be opened instead.
Error noServerIn(const std::string& folder) {
    constexpr std::size_t kMostNames = 9;
    auto names = storage::systemDisk()->list(folder);
    if (!names) return noDataFilesIn(folder);
    std::ranges::sort(*names);

    std::vector<std::string> members;
    for (const std::string& name : *names) {
        if (members.size() == kMostNames || !isExistingDirectory(folder + "/" + name)) continue;
        const auto files = listOneServer(folder + "/" + name, false, {});
        if (files && hasDataFiles(*files)) members.push_back(name);
    }
    if (members.empty()) return noDataFilesIn(folder);

    return {storage::Errc::Missing,
            Core::tr("%1 is not the directory of one server. Choose one of its subdirectories, such as: %2.",
                     folder, fmt::format("{}", fmt::join(members, ", ")))};
}

std::string absoluteDirectory(const std::string& path) {
    std::error_code ignored;
    return withoutFinalSlash(pathText(std::filesystem::absolute(pathOf(path), ignored).lexically_normal()));
}

// Fills in the name and the ID of the server, and whether its files are a repaired copy.
void identifyServer(Files& files) {
    if (files.singleFile) return;
    files.isRepairedCopy = files.logs.empty() && hasValidRepairMarker(files.snapshotDirectory);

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
    if (!hasDataFiles(*files) && !wasEmptied(*files)) return noServerIn(files->snapshotDirectory);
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

std::string fileNameIn(std::string_view path) {
    return std::string(path.substr(path.find_last_of("/\\") + 1));
}

} // namespace zk::inspect
