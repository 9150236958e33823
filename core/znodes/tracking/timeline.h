// A Timeline holds the current znodes of one tracked subtree, and the changes that have led to them. It
// performs no I/O. Several threads may read an object while none modifies it.
#pragma once

#include "tracking/observation.h"

#include <set>

namespace zk::tracking {

class Timeline {
  public:
    // The limits that trim() applies. kMaxBytes is the size of the replaced values.
    static constexpr std::size_t kMaxChanges = 3 * kMaxZnodes, kMaxBytes = 2 * kMaxValueBytes;
    static constexpr std::size_t kChangesPerZnode = 100;
    static constexpr std::chrono::days kMaxAge{30};
    static constexpr std::chrono::minutes kShortLife{10};

    struct Znode {
        SharedVersion current = {};
        std::vector<SharedChange> changes = {}; // The oldest is first.
        std::int64_t seenUntilMs = 0;
    };
    using Znodes = std::map<std::string, Znode, std::less<>>; // It includes deleted znodes that have changes.

    explicit Timeline(Coverage coverage) : coverage_(std::move(coverage)) {}

    // Applies an observation. Changes must arrive in the order of their times.
    void apply(const Observation& observation);
    // Returns the observations from which apply() rebuilds this timeline.
    Observations observations() const;

    // Applies the limits, and returns true if any change was dropped. So that a flood does not displace the
    // other changes, it first drops the intermediate versions of busy znodes and the znodes that existed for
    // less than kShortLife, and only then the oldest changes.
    bool trim(std::int64_t nowMs);
    // Returns true if trim() has work to do. That work grows with the whole timeline.
    bool needsTrimming(std::int64_t nowMs) const;

    const Coverage& coverage() const { return coverage_; }
    const Znodes& znodes() const { return znodes_; }
    // Returns all changes, oldest first.
    const std::vector<SharedChange>& changes() const { return changes_; }
    // Returns the znodes that exist.
    Versions current() const;
    // Returns the recorded versions of a znode. A version may be listed twice.
    std::vector<std::shared_ptr<const plan::State>> statesOf(const std::string& path) const;
    // These return the number of znodes that exist, and of those among them that cannot be read.
    std::size_t existing() const { return existing_; }
    std::size_t unreadable() const { return unreadable_; }
    // Returns the time of the latest observation.
    std::int64_t latestMs() const { return latestMs_; }
    // Returns true if znodes with a secret in their name may be missing; see Source::OmittedName.
    bool lacksSecretNames() const { return lacksSecretNames_; }

    // Returns the number of changes that the user has not seen.
    std::size_t unseen() const { return unseen_; }
    bool isSeen(const TrackedChange& change) const;
    // Returns true if the znode or one of its descendants has an unseen change.
    bool hasUnseenWithin(const std::string& path) const;
    // Returns the observations that mark the unseen results of the user's own steps as seen.
    Observations seenResultsOf(const plan::Steps& steps) const;

  private:
    void markSeen(const std::string& path, std::int64_t untilMs);
    void count(const SharedChange& change, const Znode& znode);
    bool hasExpiredChanges(std::int64_t nowMs) const;
    bool hasBusyZnode() const { return mostPerZnode_ >= 2 * kChangesPerZnode; }
    bool exceeds(std::size_t quarters) const;
    void mergeOldest(std::size_t kept);
    void dropShortLived();
    void dropUntil(std::int64_t untilMs);
    std::int64_t excessUntilMs() const;
    void reindex();

    Coverage coverage_;
    Znodes znodes_;
    std::size_t existing_ = 0, unreadable_ = 0;
    std::int64_t latestMs_ = 0;
    bool lacksSecretNames_ = false;

    // reindex() derives these members from znodes_.
    std::vector<SharedChange> changes_;
    std::set<std::string> unseenPaths_;
    std::size_t unseen_ = 0, bytes_ = 0, mostPerZnode_ = 0;
};

} // namespace zk::tracking
