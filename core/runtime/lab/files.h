// Files: what stands in the directory of a lab, told apart by place and name: what a lab makes itself, and
// what somebody else has put there. Wiping and deleting remove the first kind only. A link is never a lab's
// own, and never followed.
#pragma once

#include "base/result.h"
#include "storage/disk.h"

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace zk::lab {

// A lab whose directory holds this file goes with the process that hosts it.
inline constexpr std::string_view kTemporaryMark = "vivarium.temporary";

struct Files {
    std::vector<std::string> data;        // logs, snapshots and epochs
    std::vector<std::string> rest;        // configurations, credentials, ids, locks, what `viv ensemble` logs
    std::vector<std::string> directories; // the innermost first
    std::vector<std::string> foreign;     // not gone into where it is a directory
    std::uint64_t dataBytes = 0;
    std::int64_t writtenMs = 0; // when the newest data was written, as ms since 1970; 0: there is none
};

// Errors: Io, where a directory cannot be read.
Result<Files> filesOf(const std::string& lab);

// Removes these, each of which is a file or an empty directory; directories that hold something stay. What is
// gone already is no error.
Result<void> removeEach(const std::vector<std::string>& paths);

// Determines whether removeLab() also deletes the lab's directory itself, if nothing else is in it.
enum class TopDirectory { Remove, Keep };

// Removes everything that the lab has made, and nothing else. `locks`: those that the caller has on it.
Result<void> removeLab(const std::string& lab, std::vector<std::unique_ptr<storage::DirectoryLock>>& locks,
                       TopDirectory top = TopDirectory::Remove);
Result<void> removeLab(const std::string& lab, std::unique_ptr<storage::DirectoryLock> lock,
                       TopDirectory top = TopDirectory::Remove);
// Removes what the lab has made in that directory of one of its servers, the configuration first: without it
// the server is none.
Result<void> removeServerFiles(const std::string& directory);

} // namespace zk::lab
