// KnownVersions lists the versions of a znode's value. They come from the steps of the undo history, and from
// the states that were read, which this class keeps in memory. Use each object on one thread at a time.
#pragma once

#include "undo/change_list.h"

namespace zk::undo {

// One version of a znode's value.
struct KnownVersion {
    std::int32_t number = 0;
    std::shared_ptr<const Buffer> value = {}; // It is null if the value is not kept.
    std::optional<WallTime> time = {};
    // True if the undo history has the write. Otherwise the author is unknown, because that history loses
    // writes when it is trimmed or partly undone.
    bool isOwn = false;
};

class KnownVersions {
  public:
    // The limits for the values that were read. The oldest ones are dropped first.
    static constexpr std::size_t kMaxVersionsPerZnode = 100, kMaxVersions = 2000,
                                 kMaxBytes = 32 * 1024 * 1024;

    // Keeps a value that was read or written, and forgets those of an earlier znode with the same path.
    // Returns false if this version is kept already.
    bool record(const std::string& path, const Buffer& value, const jute::Stat& stat);
    // Returns the versions of the znode that was last recorded at this path, newest first.
    std::vector<KnownVersion> versionsOf(const std::string& path, const ChangeList& changes) const;

  private:
    struct Reading {
        std::string path;
        jute::Stat stat;
        std::shared_ptr<const Buffer> value;
    };

    void drop(const std::deque<Reading>::iterator& reading);

    std::deque<Reading> readings_; // The oldest is first.
    std::size_t bytes_ = 0;
};

} // namespace zk::undo
