// A folder as a format of export and import, with the layout of Solr's upconfig and downconfig (see its class
// ZkMaintenanceUtils). A file is a znode with the same name and bytes, and a subfolder is a znode with
// children. Names are never changed, and symbolic links inside the folder are never followed. Whatever cannot
// be represented is skipped and listed. The manual page formats.md has the rules.
//
// The functions block, keep no state and may be called on any thread.
#pragma once

#include "acts/protection.h"
#include "formats/subtree_file.h"

namespace zk::formats {

// The file that holds the value of the znode that its folder represents.
inline constexpr std::string_view kFolderValueFile = "zknode.data";
// The largest total size of the files that are uploaded, in bytes.
inline constexpr std::uint64_t kFolderLimit = std::uint64_t{256} << 20;

// Reads a folder as a subtree without ACLs, whose root is "/" followed by the folder's name. The paths of the
// omissions are relative to the folder. If `path` is not a folder, the function calls openSubtreeFile().
SubtreeFile openFileOrFolder(const std::string& path, const acts::Stopped& stopped = {});

struct FolderOptions {
    bool dryRun = false; // If true, nothing is written, and the report is a prediction.
    // Returns true if this existing file may be replaced. If it is null, none may.
    std::function<bool(const std::string& file)> mayReplace = {};
    acts::Stopped stopped = {};
};
// The result of writeFolder(). The names of files are relative to the folder.
struct FolderReport {
    std::vector<std::string> created, replaced;
    std::size_t unchanged = 0;             // The number of files that already had the right contents.
    std::size_t znodes = 0;                // The number of znodes that the folder now represents.
    std::uint64_t bytes = 0;               // The total size of their values.
    std::vector<acts::Omission> omissions; // The znodes that were not written.
    std::vector<acts::SharedFile> shared;  // The replaced files that other users can read.
};
// Writes a subtree into a folder, which represents the first znode and is created if it is missing. Only this
// user can read new files, replaced files keep their owner and mode, and nothing is deleted. Fails if the
// folder cannot be used, or if the operation is stopped. `znodes` must have one root, and be in tree order.
Result<FolderReport> writeFolder(const std::string& folder, const acts::Images& znodes,
                                 const FolderOptions& options);

// Returns why a znode with this name is not written to a folder, or an empty message. `windows` adds the
// rules of that system.
Sentence fileNameProblem(std::string_view name, bool windows);

} // namespace zk::formats
