// KnownVersions lists the versions of a znode's value. They come from the steps of the undo history, from
// a tracked subtree, and from the states that were read, which this class keeps in memory. Use each object on
// one thread at a time.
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
    plan::Identity znode = {}; // It distinguishes the znodes that have had the same path.

    bool isSameAs(const KnownVersion& other) const { return number == other.number && znode == other.znode; }
};

class KnownVersions {
  public:
    // The limits for the values that were read.
    static constexpr std::size_t kMaxVersionsPerZnode = 100, kMaxVersions = 20'000,
                                 kMaxBytes = 32 * 1024 * 1024;

    // How a value was shown. At a limit, the oldest listed values are dropped, and then the oldest opened
    // ones.
    enum class Shown { Listed, Opened };
    using States = std::vector<std::shared_ptr<const plan::State>>;

    // Keeps a value that was read or written. Returns false if this version is kept already.
    bool record(const std::string& path, const Buffer& value, const jute::Stat& stat,
                Shown shown = Shown::Opened);
    // Returns the versions at this path, newest first, including those of znodes that have been deleted.
    // `tracked` has further states of the path, each with its value.
    std::vector<KnownVersion> versionsOf(const std::string& path, const ChangeList& changes,
                                         const States& tracked = {}) const;

  private:
    using Rank = std::pair<Shown, std::uint64_t>; // The lowest rank is dropped first.
    using Readings = std::map<Rank, std::shared_ptr<const plan::State>>;

    void drop(Rank rank);

    std::map<std::string, Readings> readings_; // The key is the path.
    std::map<Rank, std::string> paths_;
    std::uint64_t recorded_ = 0;
    std::size_t bytes_ = 0;
};

} // namespace zk::undo
