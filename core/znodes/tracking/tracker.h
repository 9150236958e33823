// A Tracker reports how the znodes of one subtree change. It works in rounds. A round reads the znodes for
// which the watch has sent notifications. If notifications may be missing, it first lists the whole subtree
// and compares it with the known versions.
//
// After each round, the tracker waits for proceed(). The owner thereby limits the rate, and a flood of writes
// only leads to missed versions. A znode is reported as deleted only if reading it, or one of its ancestors,
// fails with NoNode. Below an unreadable znode, only the znodes that are already known are tracked.
//
// Create it with make_shared, and use it on the client's thread only. queries/recursive_watch.h describes the
// session that it needs.
#pragma once

#include "queries/recursive_watch.h"
#include "subtrees/subtree_contents.h"
#include "tracking/timeline.h"

namespace zk::tracking {

// What tracking a subtree would read.
struct Cost {
    std::size_t znodes = 0, bytes = 0; // These exclude ephemeral znodes.
    std::size_t ephemerals = 0, ephemeralBytes = 0, unreadable = 0;
};
// Lists a subtree without reading its values. A missing root costs nothing. Fails with an error for which
// acts::isTooLarge() is true if the subtree exceeds kMaxZnodes or kMaxValueBytes.
void measureCost(client::Client& client, const std::string& root, scheduling::Stopped stopped,
                 acts::OnFinished<Cost> done);

class Tracker : public std::enable_shared_from_this<Tracker> {
  public:
    enum class Stage {
        Disconnected, // The watch has not been set yet, or its connection is lost.
        Watching,
        OnRequest, // The watch cannot be set, so only compare() finds changes.
    };
    struct Status {
        Stage stage = Stage::Disconnected;
        Sentence watchProblem = {}; // It is set in the stage OnRequest.
        // If this is set, the last comparison has failed, and nothing is recorded until the next one.
        Sentence problem = {};
        bool isComparing = false;
        std::int64_t comparedAtMs = 0; // The end of the last complete comparison, or 0.
        std::size_t vanished = 0;      // The number of new znodes that were deleted before they were read.
    };
    struct Update {
        Status status;
        bool endsRound = false; // If true, the tracker waits for proceed().
        Observations observations = {};
        std::size_t bytesRead = 0;
    };
    using Report = std::function<void(Update update)>;

    // Continues a timeline, which is not used afterwards, so this may be called on the timeline's thread. The
    // differences that the first comparison finds get the source `first`.
    Tracker(const Timeline& timeline, Source first, std::function<WallTime()> clock, Report report);

    // Sets the watch and compares. If the session has been replaced, call it again with the new client.
    void start(client::Client& client);
    // Allows the next round.
    void proceed(client::Client& client);
    // Requests a comparison of the whole subtree. It also finds changed ACLs, which no watch reports.
    void compare(client::Client& client);
    // Removes the watch. Nothing is reported afterwards.
    void stop(client::Client& client);

  private:
    enum class Phase { Idle, Reading, Paused };
    struct Reading;
    struct Round;
    using SharedRound = std::shared_ptr<Round>;
    // The writes to a known znode since it was read, until its deletion.
    struct UnreadWrites {
        std::int32_t count = 0;
        bool isDeleted = false;
    };

    template <class Function>
    auto whileCurrent(Function function);
    scheduling::Stopped superseded();
    void enter(client::Client& client, Stage stage);
    void notified(client::Client& client, const client::WatchEvent& event);
    bool isHidden(const std::string& path) const;
    void beginRound(client::Client& client);
    void list(client::Client& client, const SharedRound& round);
    void chooseReadings(Round& round) const;
    void read(client::Client& client, const SharedRound& round);
    void received(Round& round, Reading& reading, Result<acts::Image> image);
    void record(Round& round, const Reading& reading);
    void recordDeletion(Round& round, const Reading& reading);
    void observe(Round& round, const std::string& path, const SharedVersion& version, Source source);
    void endRound(Round& round);

    const Coverage coverage_;
    const Source first_;
    const std::function<WallTime()> clock_;
    const Report report_;
    queries::RecursiveWatch watch_;
    Status status_;
    Phase phase_ = Phase::Idle;
    int generation_ = 0;
    std::string chroot_;

    Versions known_;
    std::size_t knownBytes_ = 0;
    std::int64_t latestMs_;
    bool lacksSecretNames_;

    std::optional<Source> dueComparison_;
    std::map<std::string, bool> notified_; // The value is true if the znode was created.
    std::map<std::string, UnreadWrites> unreadWrites_;
    std::optional<Source> runningComparison_;
};

} // namespace zk::tracking
