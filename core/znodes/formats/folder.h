// A folder as a format of export and import, with the layout of Solr's `zk cp -r` (see its class
// ZkMaintenanceUtils). A file is a znode with the same name and bytes, and a subfolder is a znode with
// children. A name that a file cannot have is replaced and listed (folder_lists.h). No symbolic link leads a
// function out of the folder. Whatever cannot be written is skipped and listed. The manual page formats.md
// has the rules.
//
// The functions block, keep no state and may be called on any thread.
#pragma once

#include "formats/file_names.h"
#include "formats/folder_lists.h"
#include "formats/subtree_file.h"

namespace zk::formats {

// The largest file that is read as a value. Servers accept about 1 MiB unless jute.maxbuffer is raised.
inline constexpr std::uint64_t kValueFileLimit = std::uint64_t{64} << 20;
// The largest total size of the files that are uploaded, in bytes.
inline constexpr std::uint64_t kFolderLimit = std::uint64_t{256} << 20;

// Reads a folder as a subtree whose root is "/" followed by the folder's name. Only the znodes that a
// download has listed as protected have an ACL (folder_acls.h). The paths of the omissions are relative to
// the folder. If `path` is not a folder, the function calls openSubtreeFile().
SubtreeFile openFileOrFolder(const std::string& path, const scheduling::Stopped& stopped = {});

// Decides about a file or subfolder, whose name is given as in a FolderReport. `znode` is the path of its
// znode.
using FileDecision = std::function<bool(const std::string& file, const std::string& znode)>;
// The options of writeFolder().
struct FolderOptions {
    bool dryRun = false; // If true, nothing is written, and the report is a prediction.
    // Returns true if this existing file may be replaced. If it is null, none may.
    FileDecision mayReplace = {};
    scheduling::Stopped stopped = {};
    // Returns true if this file or subfolder, which has no znode, may be deleted. If it is null, none may.
    // Links, nested Git repositories, names that an upload skips, and the files of znodes that the source
    // omits are never deleted. Nothing is deleted if checkFolderDeletion() fails.
    FileDecision mayDelete = {};
    // Returns true if this missing file or subfolder may be created. If it is null, all may.
    FileDecision mayCreate = {};
};
// The result of writeFolder(). Names are relative to the folder, and those of subfolders end with a slash.
struct FolderReport {
    std::vector<std::string> created, replaced;
    std::vector<std::string> deleted; // A subfolder follows its contents.
    // The files and subfolders that remain although they have no znode, without their contents.
    std::vector<std::string> stale;
    std::vector<std::string> createdFolders;
    std::size_t unchanged = 0;                 // The number of files that already had the right contents.
    std::size_t znodes = 0;                    // The number of znodes that the folder now represents.
    std::uint64_t bytes = 0;                   // The total size of their values.
    std::vector<subtrees::Omission> omissions; // The znodes and files that could not be written or deleted.
    ListedNames substitutes;                   // The substitute names in all subfolders.

    // Returns the path of the znode to which one of these names belongs, if the folder represents `root`.
    std::string znodeOf(const std::string& root, std::string_view file) const;
};
// Writes a subtree into a folder, which represents the first znode and is created if it is missing. Only this
// user can read the files that are written, but a replaced file keeps its owner and mode if everyone may read
// its znode. Fails if the folder cannot be used, or if the operation is stopped. `source` must have one root,
// and be in tree order.
Result<FolderReport> writeFolder(const std::string& folder, const subtrees::SubtreeContents& source,
                                 const FolderOptions& options);

// Fails if a download of this subtree must not delete files.
Result<void> checkFolderDeletion(const subtrees::SubtreeContents& source);

} // namespace zk::formats
