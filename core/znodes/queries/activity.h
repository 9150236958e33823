// Activity follows the changes in a subtree with a RecursiveWatch.
//
// A notification has only a path, so the value is read afterwards. A server sends the notification of a
// change before any response that reflects the change. A value therefore belongs to the last notification for
// its path that arrived before it, and the values of earlier changes are reported as unknown.
//
// Give it a session of its own, and close that session to stop.
//
// Create it with make_shared, and use it on the client's thread only.
#pragma once

#include "queries/activity_counts.h"
#include "queries/activity_values.h"
#include "queries/recursive_watch.h"
#include "subtrees/walk.h"

#include <deque>
#include <unordered_map>

namespace zk::queries {

struct ActivityEntry {
    enum class Kind {
        Created,
        Changed,
        Deleted,
        Skipped,        // `count` changes were counted, but not listed, because they came too fast.
        ConnectionLost, // The changes from here to the next Resumed are missing.
        Resumed,
    };
    // Unread is the reason why a created or changed znode has no new value.
    enum class Unread { Overwritten, Deleted, Denied, Failed, TooBusy };

    Kind kind = Kind::Changed;
    WallTime time; // The notification arrived at this time.
    std::string path;
    SharedValue before, after; // Null if there is no such value, or if it is unknown.
    bool beforeIsExact =
        false; // If false, the znode may have had other values between `before` and this change.
    Unread unread = Unread::Failed;
    std::int64_t count = 0;

    bool isChange() const { return kind <= Kind::Deleted; }
    // Returns the session that owns the znode, or 0 if it is not ephemeral or was never read.
    SessionId owner() const;
};

class Activity : public std::enable_shared_from_this<Activity> {
  public:
    // Each second, the first kListedFreely changes are listed. Up to kListedAtMost, the rest of the second is
    // reserved for quiet paths, so that a flood does not hide them. Only listed changes cause a read.
    static constexpr std::size_t kListedFreely = 200, kListedAtMost = 400, kListedPerQuietPath = 5;
    static constexpr std::size_t kReadsInFlight = 8, kBytesPerSecond = 4 << 20;
    static constexpr std::size_t kEntriesQueued = 2'000;
    // After each connection, the current values are read breadth first, within these limits.
    static constexpr std::size_t kPreloadedZnodes = 5'000, kPreloadedBytes = 16 << 20;
    static constexpr std::size_t kBusiestListed = 100;

    enum class Stage { Starting, Watching, Disconnected, Failed };
    // A copy may be passed to other threads.
    struct Status {
        Stage stage = Stage::Starting;
        Sentence problem; // Set in the stage Failed.
        bool preloading = false;
        bool rootIsMissing = false; // The watch works even if the root is missing, and reports its creation.
        std::size_t denied = 0;     // The preloaded znodes whose ACL denied access.
        std::int64_t changes = 0;   // The count includes changes that were not listed.
        double perSecond = 0;
    };
    struct Update {
        Status status;
        std::vector<ActivityEntry> entries; // Holds the entries since the last collectUpdate(), oldest first.
        std::optional<std::vector<BusyPath>> busiest; // Set once per second.
    };

    // `root` must be a valid path.
    Activity(std::string root, std::function<WallTime()> clock);

    // Sets the watch. If the session has been replaced, call it again with the new client.
    void start(client::Client& client);
    // Returns what has happened since the last call. Call it several times a second: it also renews the
    // limits, so nothing accumulates if the caller stalls.
    Update collectUpdate(client::Client& client);
    // Resets the number of changes and the busiest paths.
    void resetCounts();

  private:
    // A Period tracks how much of each limit has been used in the current second.
    struct Period {
        WallTime start;
        std::int64_t changes = 0, skipped = 0;
        std::size_t listed = 0, bytes = 0;
        std::unordered_map<std::string, std::size_t> listedByPath;
    };

    template <class Function>
    auto whileCurrent(Function function);
    void resume(client::Client& client);
    void interrupt();
    void fail(Sentence problem);
    void notified(client::Client& client, const client::WatchEvent& event);
    bool admit(const client::WatchEvent& event);
    void read(client::Client& client);
    bool readNext(client::Client& client);
    void received(const std::string& path, const Result<client::Data>& data);
    void preloaded(client::Client& client, const std::string& path, const Result<client::Data>& data);
    void resolve(const std::string& path, SharedValue value, ActivityEntry::Unread unread);
    ActivityEntry& append(ActivityEntry::Kind kind);

    const std::string root_;
    const std::function<WallTime()> clock_;
    Status status_;
    int generation_ = 0;
    RecursiveWatch watch_;
    Period period_;
    ActivityCounts counts_;
    ActivityValues values_;
    std::deque<ActivityEntry> entries_; // collectUpdate() has not returned these entries yet.
    std::unordered_map<std::string, ActivityEntry*> waiting_; // The entries that wait for their new value.
    std::optional<subtrees::Window> window_;
    std::deque<std::string> toRead_, toPreload_;
    std::size_t preloadZnodesLeft_ = 0, preloadBytesLeft_ = 0, preloadsInFlight_ = 0;
};

} // namespace zk::queries
