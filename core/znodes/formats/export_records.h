// Finds the record of a folder (folder_records.h) in the store that the console and `viv shell` share. A
// record belongs to the identity of its subtree's root, so it applies through any address and chroot.
#pragma once

#include "client/client.h"
#include "formats/folder_records.h"

namespace zk::formats {

// The places in which a folder may have its record. The first is the folder's own. The others belong to the
// enclosing folders that have the same names as the znode's ancestors. If a znode does not exist, its link
// has no connection.
using FolderLinks = std::vector<FolderLink>;

// Resolves the folder's path, which blocks, and reads the identities of the znodes. Call it on the client's
// thread, which also runs `done`. Fails if the server does not respond.
void findFolderLinks(client::Client& client, const std::string& folder, const std::string& znode,
                     const client::Callback<FolderLinks>& done);

// The state in which a folder and a subtree last agreed. It may describe an enclosing folder.
struct ExportRecord {
    FolderLink link = {};
    FolderRecord record = {}; // It is empty if the folder was not exported from the subtree.

    // Replaces the entries of the subtree at `znode`, and keeps the others.
    void replaceSubtree(const std::string& znode, FolderRecord entries);
};

// Returns the record of the first link that has one. If none has, the folder may have been moved or copied,
// so this takes the subtree's recent record that matches most of its files. If no file matches, it returns an
// empty record with the first link. Fails if a link's own record is damaged. It blocks, and may be called on
// any thread.
Result<ExportRecord> findExportRecord(const FolderStore& store, const FolderLinks& links);

} // namespace zk::formats
