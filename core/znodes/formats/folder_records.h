// Remembers the state in which a folder and a subtree last agreed, so that an upload can distinguish the
// user's edits from changes on the server. These records are not stored in the folder.
//
// The functions may be called on any thread. Those of FolderStore block, and the others hash every value.
#pragma once

#include "formats/folder.h"
#include "writes/overwrite.h"

#include <map>

namespace zk::plan {
struct Plan;
class Executor;
} // namespace zk::plan

namespace zk::formats {

// Identifies a folder that represents a subtree.
struct FolderLink {
    std::string connection; // A key that identifies the ensemble and the chroot.
    std::string znode;
    std::string folder; // An absolute path, which must always be spelled in the same way.
    bool operator==(const FolderLink&) const = default;
};

// A znode at the time when its file last had the same value.
struct AgreedState {
    std::string hash;
    Zxid czxid = {};           // It is zero if it is unknown.
    std::int32_t version = 0;  // It is -1 if the folder had the znode without its value.
    bool isDownloaded = false; // True if a download wrote these contents, and not the user.
    bool operator==(const AgreedState&) const = default;
};
using FolderRecord = std::map<std::string, AgreedState>; // The key is the path of the znode.

// Returns the hash for AgreedState. A null value and an empty one have the same hash.
std::string valueHashOf(const std::string& path, const Buffer& value);

// Deselects the rows of an upload that would revert a change on the server, gives them a Caution, and
// evaluates the plan. It does nothing if the record is empty.
void markServerChanges(plan::Plan& plan, const FolderRecord& record);

// Returns the record after writeFolder() has written `source` with this report.
FolderRecord recordAfterDownload(const FolderRecord& before, const subtrees::SubtreeContents& source,
                                 const FolderReport& report);
// Returns the record after an upload that has ended. `written` has the revisions that its UndoRecord reports.
FolderRecord recordAfterUpload(const FolderRecord& before, const plan::Executor& upload,
                               const writes::Revisions& written = {});

// Returns the record after the upload of these znodes has been undone. The files that the user wrote count as
// edits again. The undo itself is a change on the server, so the next upload does not select these znodes.
FolderRecord recordAfterUndo(FolderRecord record, const subtrees::PathSet& undone);

// Keeps each record in a file that only this user can read. The manual page formats.md has the format.
class FolderStore {
  public:
    // The number of records for each connection. Saving another one deletes the oldest.
    static constexpr std::size_t kMaxRecords = 100;

    // The directory is created when the first record is saved.
    explicit FolderStore(std::string directory) : directory_(std::move(directory)) {}

    // Returns the links of a connection, the most recently saved one first. Unreadable files are skipped.
    std::vector<FolderLink> links(const std::string& connection) const;
    // Returns an empty record if there is none. Fails if the file is damaged or has an unknown version.
    Result<FolderRecord> load(const FolderLink& link) const;
    // Creates or replaces the record atomically.
    Result<void> save(const FolderLink& link, const FolderRecord& record) const;
    // Deletes the records that any connection has for the link's znode and folder. Errors are ignored.
    void removeEverywhere(const FolderLink& link) const;

  private:
    std::string directoryOf(const std::string& connection) const;
    std::string fileOf(const FolderLink& link) const;

    std::string directory_;
};

} // namespace zk::formats
