// The folder records (folder_records.h) that `viv shell` uses. They belong to the identity of a subtree's
// root, so they apply through any address and chroot. The console adds copies of its own records.
//
// The functions block, and may be called on any thread.
#pragma once

#include "formats/folder_records.h"
#include "plan/wanted.h"

namespace zk::formats {

// The state in which a folder and a subtree last agreed.
struct ExportRecord {
    FolderLink link = {};
    FolderRecord record = {}; // It is empty if the folder was not exported from the subtree.
};

// Returns the link under which the record of a folder is stored. `root` is the identity of the znode `path`.
FolderLink exportLinkOf(const plan::Identity& root, const std::string& path, const std::string& folder);

// Returns the links that may have the record for the import of a folder at `target`. The first is the
// folder's own, and the others belong to the larger exports of which it may be a part.
std::vector<FolderLink> importLinksOf(const plan::Plan& plan, const std::string& target,
                                      const std::string& folder);

// Returns the record of the first link that has one. If none has, the folder may have been moved or copied,
// so this takes the subtree's recent record that matches most of its files. If no file matches, the record is
// empty. Fails if a link's own record is damaged.
Result<ExportRecord> findExportRecord(const FolderStore& store, const std::vector<FolderLink>& links);

} // namespace zk::formats
