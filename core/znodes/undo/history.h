// The undo history of one connection on disk: a private folder with one file per change (undo/record_file.h).
// Several windows can therefore share a history without overwriting each other's changes.
//
// All calls block. Use each object on one thread at a time.
#pragma once

#include "undo/change.h"
#include "undo/key_ring.h"

#include <chrono>

namespace zk::undo {

inline constexpr std::string_view kChangeSuffix = ".change";

// The limits of each connection's history. The oldest changes are deleted first.
inline constexpr std::size_t kMostChanges = 1000;
inline constexpr std::uint64_t kMostHistoryBytes = 128 * 1024 * 1024;
inline constexpr std::chrono::days kLongestAge{30};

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
    // change is confidential and there is no key, this stores it without its steps, and fails with
    // KeyErrc::Missing.
    Result<void> save(const Change& change) const;
    // See encryptEarlierRecords() in undo/history_encryption.h.
    void encryptEarlierChanges() const;
    // Deletes the file of the change with this name.
    void remove(const std::string& name) const;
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
