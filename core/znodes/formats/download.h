// Describes the download of a subtree into a folder (folder.h) as a plan, so that the user can review it like
// any other change. Each row is a znode whose file or subfolder will be created, replaced or deleted.
//
// A file is replaced by default, or offered for deletion, only if a download has written it and it has not
// been edited since.
//
// The functions block, and may be called on any thread.
#pragma once

#include "formats/folder_records.h"
#include "plan/plan.h"

namespace zk::formats {

// What a download knows in addition to its plan.
struct Download {
    std::string folder;
    std::shared_ptr<const subtrees::SubtreeContents> source; // It has one root.

    // planDownload() sets these members.
    std::map<std::string, std::string> hashes = {}; // The existing files that it may replace or delete.
    std::size_t unchanged = 0;                      // The number of files that are up to date.
};

// Compares the folder with the source, and writes nothing. It fails like writeFolder().
Result<plan::Plan> planDownload(Download& download, const FolderRecord& record,
                                const scheduling::Stopped& stopped);

// The result of applyDownload().
struct DownloadResult {
    FolderReport report;
    std::size_t applied = 0; // The number of selected rows that were applied.
    std::vector<subtrees::Omission>
        problems; // What was not done, unless the plan or the selection implied that.
};
// Applies the selected rows of a plan from planDownload(). It keeps each file that has changed since then. It
// fails like writeFolder().
Result<DownloadResult> applyDownload(const Download& download, const plan::Plan& plan,
                                     const scheduling::Stopped& stopped);

// Returns true if a file, named as in a FolderReport, has changed since it last agreed with its znode.
bool isEditedFile(const std::string& folder, const FolderRecord& record, const std::string& file,
                  const std::string& znode);

// Returns the value of the znode `path` in a folder that represents `root`. It is null for a subfolder
// without a value.
Result<Buffer> readFolderValue(const std::string& folder, const std::string& root, const std::string& path);

} // namespace zk::formats
