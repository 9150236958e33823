// Stores the unsaved edits of one open connection, so that they survive a crash. They are in a private,
// locked folder inside the connection's undo history, in the same file format (record_file.h).
//
// All calls block. Use each object on one thread at a time.
#pragma once

#include "storage/disk.h"
#include "undo/history.h"

namespace zk::undo {

// A Draft is a change that the user has not written yet. The enumerators' values are part of the file format.
struct Draft {
    enum class Kind { Text, Bytes, Acl, PendingSet, PendingCreate, PendingDelete };

    Kind kind = Kind::Text;
    acts::Image base;             // The znode as it was read. Its version is -1 if it had not been read.
    client::CreateOp wanted = {}; // The path, and the new value, ACL and mode as far as the kind has them.
    Buffer typed = {};            // For Text and Bytes: the editor's contents, which replace `wanted.data`.
};

inline constexpr std::string_view kDraftsSuffix = ".drafts";

class DraftStore {
  public:
    // `nowMs` is in milliseconds since 1970. Nothing is written until there is a draft.
    DraftStore(ChangeHistory history, std::int64_t nowMs);

    // Takes over the drafts that no running console owns, and returns them. Call this before save(). If two
    // consoles have edited the same value or ACL, or both have pending changes, the older of those drafts
    // remain for the next recovery. Files that cannot be read or decrypted are left as they are. To repeat
    // the call when a key has arrived, pass the drafts that the console has by then. They are not returned.
    std::vector<Draft> recover(const std::vector<Draft>& current = {});
    // Replaces the stored drafts atomically. If there are none, the folder is deleted. If some are
    // confidential and there is no key, this stores the others, and fails with KeyErrc::Missing. Pending
    // changes are stored either all together or not at all.
    Result<void> save(const std::vector<Draft>& drafts);

    // See encryptEarlierRecords() in undo/history_encryption.h.
    static void encryptEarlierDrafts(const ChangeHistory& history);

  private:
    DraftStore(ChangeHistory history, std::string folder, std::unique_ptr<storage::DirectoryLock> lock);
    void takeOver(DraftStore older, std::vector<Draft>& recovered);
    Result<void> saveWithoutKey(const std::vector<Draft>& drafts);

    const ChangeHistory history_;
    // The drafts that were recovered. Without a key they were in clear text, and may therefore remain so.
    std::vector<Draft> inherited_;
    std::string folder_;
    std::unique_ptr<storage::DirectoryLock> lock_;
};

} // namespace zk::undo
