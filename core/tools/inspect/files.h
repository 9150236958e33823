// Finds the snapshots and transaction logs of one server, from any path that a user might give for them.
#pragma once

#include "base/ids.h"
#include "inspect/progress.h"

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace zk::inspect {

struct Location {
    // A dataDir, its version-2 directory, one snapshot or log, a zoo.cfg, or a lab or one of its servers.
    std::string path;
    std::string logPath = {}; // The dataLogDir or its version-2 directory, if the logs are kept separately.
    bool operator==(const Location&) const = default;
};

struct DataFile {
    std::string path;
    Zxid zxid; // The zxid comes from the file's name, or from its contents if it has been renamed.
    std::uint64_t bytes = 0;
    std::int64_t modifiedMs = 0; // The time is in milliseconds since 1970.
    // True if the name contains no zxid. For a snapshot, `zxid` is then the highest one that it mentions.
    bool renamed = false;
};

struct Files {
    std::string name; // A short name to show, such as that of the directory.
    // The directories that hold the files, normally named version-2. The epoch files are in the first.
    std::string snapshotDirectory, logDirectory;
    std::vector<DataFile> snapshots, logs; // Each list starts with the oldest file.
    std::optional<Sid> myid;
    std::optional<std::uint32_t> maxBuffer; // The jute.maxbuffer in the server's zoo.cfg, in bytes.
    std::set<Sid> listedServers;            // The IDs of the server.N lines in that file.
    bool singleFile = false;                // True if the location names one snapshot or log.
    bool isConfigured = false;              // True if a zoo.cfg has named the directories.
    bool isRepairedCopy = false;            // True if a repair wrote the files, and no server has used them.
    std::size_t otherMembers = 0;           // The number of a lab's servers that findFiles() did not choose.
};

// Lists the files at the location. For a lab, it chooses the server whose data is the most recent. It fails
// if there is neither a snapshot nor a log, with an error that says what was expected. It takes long only for
// a renamed snapshot, which it must read to find the zxid.
Result<Files> findFiles(const Location& location, const OnProgress& progress = {});
// Like findFiles(), but returns the files of every server if the location is a lab.
Result<std::vector<Files>> findMembers(const Location& location, const OnProgress& progress = {});

// Reads the size and the modification time of a file. Each is 0 if it cannot be read.
DataFile describeDataFile(const std::string& path, Zxid zxid);

// Returns the last component of a path.
std::string fileNameIn(std::string_view path);

} // namespace zk::inspect
