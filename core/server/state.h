// The states of a server, as a variant. Each struct holds the data that only its state needs.
#pragma once

#include "server/authority.h"
#include "server/history.h"
#include "zab/learner.h"

#include <map>
#include <unordered_map>
#include <variant>

namespace zk::server {

// Bounds for the number of transactions that a standalone server commits in one turn.
inline constexpr std::size_t kCommitsInATurn = 128, kMostCommitsInATurn = 1024;

// Builds a tree from a SNAP stream.
class TreeSink : public zab::SnapshotSink {
  public:
    explicit TreeSink(tree::TreeOptions options) : loader_(options) {}
    Result<std::size_t> feed(std::string_view bytes) override { return loader_.feed(bytes); }
    bool done() const override { return loader_.done(); }
    std::unique_ptr<tree::DataTree> finish(Zxid zxid) { return loader_.finish(zxid); }

  private:
    tree::Loader loader_;
};

// The part of the log that a learner lacks. It is read twice: to measure its size, and then to send it.
struct Missed {
    storage::LogPlace begin, next;
    Instant since;
    std::size_t bytes = 0;
    bool isWeighed = false;
};

struct Looking {
    Instant readersAt = kNever; // When read-only mode starts.
};
// Read-only mode during an election. The sessions are local to this server and end when a leader is found.
struct ReadOnly {
    explicit ReadOnly(std::chrono::milliseconds tick) : sessions(tick, true) {}
    Sessions sessions;
};
struct Standalone {
    Standalone(const History& history, const Common& common)
        : authority(history.tree(), common.config, common.now) {}
    Authority authority;
    bool handedLast = false; // The previous turn submitted a batch instead of committing.
};
struct Leading {
    Leading(zab::LeaderOptions options, History& history, Common& common);
    zab::Leader leader;
    std::optional<Authority> authority;    // Set once the leader is established and serves clients.
    std::map<std::uint64_t, Origin> syncs; // Syncs of local clients, keyed by the leader's token.
    std::uint64_t lastSync = 0;
};
struct Following {
    // `lastLogged` is the last zxid that this server reports to the leader.
    Following(const zab::LearnerOptions& options, Zxid lastLogged, const History& history, Common& common);
    Sid leader;
    bool observes; // True for an observer.
    TreeSink sink;
    zab::Learner learner;
    Instant since;
    bool serves = false;
    // The link to the leader, and the schedule for reconnecting.
    LinkId link = 0;
    bool linkUp = false;
    Instant dialAt = kNever, dialUntil = kNever;
    // Requests that were forwarded to the leader and have not completed yet.
    struct Write {
        std::int32_t cxid = 0;
        Origin origin;
    };
    std::unordered_map<SessionId, std::deque<Write>> writes;
    std::deque<Origin> syncs;
    std::unordered_map<SessionId, std::uint64_t> revalidating; // The values are connection IDs.

    // Removes and returns the local request that caused this transaction, if there is one.
    Origin takeOrigin(const jute::TxnHeader& header);
};
struct Over {
    explicit Over(trace::ServerState itsState) : state(itsState) {}
    trace::ServerState state; // Stopped or Crashed
};

using State = std::variant<Looking, ReadOnly, Standalone, Leading, Following, Over>;

} // namespace zk::server
