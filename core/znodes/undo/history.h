// The undo history of one connection on disk: a private folder with one file per change (undo/record_file.h).
// Several windows can therefore share a history without overwriting each other's changes.
//
// All calls block. Use each object on one thread at a time.
#pragma once

#include "acts/image.h"
#include "subtrees/quota.h"
#include "undo/key_ring.h"
#include "writes/overwrite.h"

#include <chrono>

namespace zk::undo {

// Describes where the values of a write came from. The enumerators' values are part of the file format.
struct Origin {
    enum class Kind { Unknown, Copy, Move, Import, Restore, Replace, Commit, Create, Edit };

    Kind kind = Kind::Unknown;
    // Names the connection and the path, the file, or the two texts of a replacement. It may be empty.
    std::string source = {};
};

// A Change holds the data needed to undo one edit. The enumerators' values are part of the file format.
struct Change {
    enum class Kind { Set, Create, Acl, Delete, Restore, Quota, Write };
    enum class Stage { Done, InProgress, Undone, Partial };
    // One version of a znode's value or ACL. The czxid distinguishes znodes that had the same path.
    struct Mark {
        Zxid czxid;
        std::int32_t version = -1;
        bool operator==(const Mark&) const = default;
    };

    Kind kind = Kind::Set;
    std::vector<std::string> roots;
    std::size_t count = 1;                  // The number of znodes.
    std::shared_ptr<acts::Images> before{}; // The previous znodes. Null if none existed or none are kept.
    // The image of a Set has the previous value, the ACL, and the stat after the change. Earlier releases
    // stored only the value. `left` is the version after a Set or Create. `stoodOn` is the version before a
    // Set.
    Mark left{}, stoodOn{};
    std::optional<subtrees::QuotaLimits> quotaBefore{}, quotaAfter{};
    std::string movedTo{}; // If this change removed the source of a move, this is the target path.
    std::string copy{};    // With `movedTo`, the `name` of the change that wrote the target; see reversal.h.
    Stage stage = Stage::Done;
    bool reverts = false;  // True if this change undid another one.
    std::int64_t atMs = 0; // Milliseconds since 1970.
    std::string name{};    // uniqueName() supplies this name, which is also the stem of the file's name.
    Origin origin{};
    // Undoing a later change updates the revisions in `before`. The next older change still refers to the
    // original ones, which are kept here.
    writes::Revisions originalRevisions{};
    std::size_t unknown = 0; // The number of writes that may not have been applied. `count` includes them.
    // True if an earlier release has stored the images in clear text. Without a key, they may remain so.
    bool predatesEncryption = false;
};

inline constexpr std::string_view kChangeSuffix = ".change";

// The limits of each connection's history. The oldest changes are deleted first.
inline constexpr std::size_t kMostChanges = 1000;
inline constexpr std::uint64_t kMostHistoryBytes = 128 * 1024 * 1024;
inline constexpr std::chrono::days kLongestAge{30};

// Returns the key of the history of these servers: the sorted addresses, the chroot, and " via " with the SSH
// host if there is one. The order and case of the hosts, and the spelling of the loopback address, do not
// matter.
std::string historyKey(const client::ConnectString& connect, const std::string& tunnelHost);

class ChangeHistory {
  public:
    // `home` holds the histories of all connections. `key` identifies the connection's servers.
    // `keys` encrypts and decrypts the confidential records.
    ChangeHistory(const std::string& home, const std::string& key,
                  std::shared_ptr<const KeyRing> keys = std::make_shared<KeyRing>());
    // Returns the histories of all connections.
    static std::vector<ChangeHistory> allIn(const std::string& home,
                                            const std::shared_ptr<const KeyRing>& keys);

    // Returns the changes, oldest first. Files that cannot be read or decrypted are skipped and left as they
    // are.
    std::vector<Change> load() const;
    // Writes a change, or replaces its earlier file. A crash leaves the old file or the new one. If the
    // change is confidential and there is no key, this stores it without its images, and fails with
    // KeyErrc::Missing.
    Result<void> save(const Change& change) const;
    // See encryptEarlierRecords() in undo/history_encryption.h.
    void encryptEarlierChanges() const;
    void remove(const Change& change) const;
    // Deletes all changes and operation logs.
    void erase() const;
    const std::string& folder() const { return folder_; }
    const std::shared_ptr<const KeyRing>& keys() const { return keys_; }

  private:
    std::string folder_;
    std::shared_ptr<const KeyRing> keys_;
};

// Applies the limits to every history below `home`, including those of connections that are no longer used.
// Operation logs expire too. An empty folder is kept, because another process may be about to write into it.
// `nowMs` is in milliseconds since 1970.
void pruneHistories(const std::string& home, std::int64_t nowMs);

} // namespace zk::undo
