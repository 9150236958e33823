#include "host/apache_server.h"

#include "base/text_file.h"
#include "config/properties.h"
#include "storage/disk.h"

#include <filesystem>
#include <fstream>
#include <map>

namespace zk::host {
namespace {

namespace fs = std::filesystem;

// Returns the path of the zoo.cfg, if the process runs one of Apache's main classes.
std::optional<std::string> apacheConfigOf(const fs::path& process) {
    std::ifstream arguments(process / "cmdline");
    for (std::string argument; std::getline(arguments, argument, '\0');) {
        const bool isMainClass = argument == "org.apache.zookeeper.server.quorum.QuorumPeerMain" ||
                                 argument == "org.apache.zookeeper.server.ZooKeeperServerMain";
        if (isMainClass && std::getline(arguments, argument, '\0')) return argument;
    }
    return {};
}

// The process may be in a container, in which the same path leads to another directory.
fs::path pathInProcess(const fs::path& process, const fs::path& path) {
    return process / (path.is_relative() ? "cwd" : "root") / path.relative_path();
}

// Returns the directories that the process's zoo.cfg names. It opens no log before its first write.
std::vector<fs::path> configuredDirectories(const fs::path& process) {
    const std::optional<std::string> file = apacheConfigOf(process);
    if (!file) return {};
    const auto text = readBytes(pathInProcess(process, *file).string(), kSmallFileLimit);
    if (!text) return {};
    const auto properties = config::readProperties(*text, *file);
    if (!properties) return {};

    std::map<std::string, fs::path> byKey; // The last value of a key applies.
    for (const config::Property& property : *properties)
        if (property.key == "dataDir" || property.key == "dataLogDir")
            byKey[property.key] = pathInProcess(process, property.value);

    std::vector<fs::path> directories;
    directories.reserve(byKey.size());
    for (const auto& [key, directory] : byKey)
        directories.push_back(directory);
    return directories;
}

// Returns the directories in which the process has a log open. This also finds a server embedded in Solr.
std::vector<fs::path> directoriesOfOpenLogs(const fs::path& process) {
    std::vector<fs::path> directories;
    std::error_code error, closed;
    for (fs::directory_iterator entry(process / "fd", error), end; !error && entry != end;
         entry.increment(error)) {
        const fs::path file = fs::read_symlink(entry->path(), closed);
        if (file.parent_path().filename() == "version-2")
            directories.push_back(pathInProcess(process, file.parent_path().parent_path()));
    }
    return directories;
}

bool isJava(const fs::path& process) {
    std::string program;
    std::getline(std::ifstream(process / "comm"), program);
    return program == "java";
}

bool usesDirectory(const fs::path& process, const std::string& own) {
    std::error_code missing;
    for (const auto& directories : {configuredDirectories(process), directoriesOfOpenLogs(process)})
        for (const fs::path& directory : directories)
            if (fs::equivalent(directory, own, missing)) return true;
    return false;
}

} // namespace

Result<void> checkNoApacheServer(const config::ServerConfig& config) {
    std::error_code error;
    for (fs::directory_iterator entry("/proc", error), end; !error && entry != end; entry.increment(error)) {
        if (!isJava(entry->path())) continue;

        for (const std::string& directory : {config.dataDir, config.dataLogDir})
            if (usesDirectory(entry->path(), directory))
                return Error{storage::Errc::Locked,
                             Core::tr("%1 is in use by Apache ZooKeeper (process %2), and two servers would "
                                      "destroy each other's writes. Stop that process. To run both, copy its "
                                      "data and its zoo.cfg, and edit only the copy.",
                                      directory, entry->path().filename().string())};
    }
    return {};
}

} // namespace zk::host
