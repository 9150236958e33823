// ElectionScene is the state of an ensemble at one moment, as the classroom (the console's election view)
// shows it: each server's current and previous vote, the votes it has received, and its timers. It is built
// by applying the servers' events in order, and it uses the election rules of protocol/election.
//
// A polled server may have an unknown ID, so the scene identifies its servers by ServerKey. A Sid in a scene
// comes from a vote, a link or a session, and is always a real ID.
//
// It is a value type. Recording stores checkpoints of it, and reconstructs the scene for any moment.
#pragma once

#include "base/quorum.h"
#include "ensemble/ensemble.h"
#include "ensemble/scene_log.h"
#include "ensemble/server_key.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace zk::ensemble {

// An event or a server's initial state has this zxid if its source, such as a text log, does not report one.
inline constexpr Zxid kUnknownZxid{-1};

// Returns the zxid of a state change, or nothing if the server has not reported one. A polled server reports
// its zxid only while it serves clients.
std::optional<Zxid> reportedZxid(const trace::StateChanged& changed, bool isPolled);

// Returns true if the event was made from a sample of a server's zxid. Such an event has no wall-clock time.
bool isSample(const trace::Event& event);

// Decides whom a polled learner follows, because a poll does not report that. `leaders` has the epochs of the
// servers that are LEADING. A learner reports the epoch of its last write, so its leader's can be newer.
// Returns the index of the only leader that it can have, or nothing if there are several or none.
std::optional<std::size_t> leaderOfPolled(std::int64_t learnerEpoch,
                                          const std::vector<std::int64_t>& leaders);

// The protocol phase of a server, from its start until it serves clients.
enum class Phase { Down, Election, Discovery, Synchronisation, Broadcast };

// The field that decides between two votes: the first one that differs, in this order.
enum class DecidingField { None, Epoch, Zxid, Id };
DecidingField decidingFieldOf(const trace::Vote& better, const trace::Vote& other);

// The interval during which a timer runs.
struct TimerInterval {
    Instant from = kNever, until = kNever;
    bool runsAt(Instant moment) const { return from <= moment && moment < until; }
    bool operator==(const TimerInterval&) const = default;
};

struct SceneServer : Seat {
    using Vote = trace::Vote;
    using State = trace::ServerState;

    State state = State::Stopped;
    Phase phase = Phase::Down;
    std::int64_t epoch = 0;
    std::optional<Zxid> zxid = Zxid(); // The server's log ends with this zxid. It is empty if unknown.
    std::optional<Vote> vote, before;  // These are the server's current and previous votes.
    std::optional<Vote> sent;          // The vote that the server last sent while LOOKING.
    std::optional<Vote> decision;      // The vote with which the server last ended an election.
    bool joined = false;          // True if the server joined an elected leader, even with a better vote.
    std::map<Sid, Vote> heard;    // The latest vote received from each other server.
    TimerInterval finalizeWait;   // The server awaits a better vote after a quorum agrees.
    TimerInterval resendWait;     // The server resends its vote when this timer ends.
    TimerInterval silenceTimeout; // The timeout for a silent leader or silent followers.
    bool polls = false; // True for the older election, which has neither `resendWait` nor `finalizeWait`.
    bool isOutsider = false; // True if it acts as a voter, but is not a member. `observer` is then true.
    bool hasNoLog = false;   // True if nothing is known about the server. `inferred` is then true.
    bool isSampled = false;  // True if `zxid` is from a sample under load, so that the log may be longer.
    SceneLog log;

    bool isUp() const;
    bool operator==(const SceneServer&) const = default;
};

// A client session. It expires if no server receives anything from the client for `timeout`.
struct SceneSession {
    Duration timeout{};
    Sid server = 0;     // The server that the client last connected to.
    TimerInterval left; // The expiry timer runs while the client is disconnected.
    bool operator==(const SceneSession&) const = default;
};

// The weight of some votes and the total weight, either of all voters or of one voting group. A majority is
// more than half of the total.
struct VoteShare {
    std::optional<std::int64_t> group;
    std::int64_t votes = 0, all = 0;
    std::int64_t needed() const { return all / 2 + 1; }
    bool isEnough() const { return votes >= needed(); }
    bool operator==(const VoteShare&) const = default;
};

// A Prediction states which server will become leader, or why none will.
struct Prediction {
    enum class Kind {
        TooFew,      // The running servers are not a quorum.
        Partitioned, // A quorum is running, but too few can reach each other or their candidate.
        HasLeader,   // A leader already has a quorum.
        WillLead,
    };
    Kind kind = Kind::TooFew;
    ServerKey leader; // The server that a quorum votes for, or 0.
    DecidingField edge =
        DecidingField::None; // `leader` beats the runner-up in this field. None if there is no runner-up.
    std::set<ServerKey> out; // Voters that are down or that `leader` cannot reach.
    bool operator==(const Prediction&) const = default;
};

class ElectionScene {
  public:
    using Vote = trace::Vote;

    // The default delays of both Apache ZooKeeper and Vivarium.
    static constexpr Duration kFinalizeWait = std::chrono::milliseconds(200);
    static constexpr Duration kFirstResendDelay = std::chrono::milliseconds(200);
    static constexpr Duration kLongestResendDelay = std::chrono::seconds(60);

    // More sessions than this would clutter the classroom.
    static constexpr std::size_t kMostSessions = 32;

    std::map<ServerKey, SceneServer> servers;
    std::map<Sid, client::Address> unidentified; // See recording::Recorded::unidentified.
    std::set<std::pair<Sid, Sid>> cuts;          // (from, to): `to` receives nothing from `from`.
    std::map<SessionId, SceneSession> sessions;
    std::size_t mostLogEntries = SceneLog::kMostEntries; // Each log lists this many of its latest entries.

    // Returns the server's ID. If that is unknown, returns the part of its address that distinguishes it,
    // such as "zk-a" or ":2182". No two servers have the same name.
    std::string nameOf(ServerKey key) const;
    // Returns the server's ID, or nothing if that is unknown.
    std::optional<Sid> idOf(ServerKey key) const;
    // Returns the servers as a recording stores them. An unidentified server has its placeholder as its
    // `sid`.
    std::vector<ServerView> views() const;

    void setSeat(Sid sid, const Seat& seat);
    // Replaces the list of servers. Those that remain keep their state.
    void setSeats(const std::map<Sid, Seat>& seats);
    void applyEvent(const trace::Event& event);
    // Initialises the log of a server that was already there when the scene started. Set the server's `zxid`
    // and `phase` first. The log then lists its last entry, of which only the zxid is known.
    void startLog(Sid sid);
    // Cuts or restores the link from `from` to `to`.
    void setLink(Sid from, Sid to, bool cut, Instant at);

    int voters() const { return int(quorum_.voters().size()); }
    int needed() const { return voters() / 2 + 1; } // Assumes equal weights.
    std::set<ServerKey> running() const;            // Returns the running voters.
    bool isVoter(ServerKey key) const { return quorum_.isVoter(key.sid_); }
    bool votesInGroups() const;
    // Returns true if these servers, which are keys or IDs, form a quorum.
    template <class Key = ServerKey>
    bool isMajority(const std::set<Key>& votes) const {
        std::set<Sid> sids;
        for (const ServerKey key : votes)
            sids.insert(key.sid_);
        return quorum_.contains(sids);
    }
    // Returns how close these votes are to a majority: one share, or one per voting group in group order.
    std::vector<VoteShare> shares(const std::set<ServerKey>& votes) const;
    // Returns true if the link between two servers works in both directions.
    bool joined(ServerKey one, ServerKey other) const { return !isCut(one, other) && !isCut(other, one); }
    // Returns true if `to` receives nothing from `from`.
    bool isCut(ServerKey from, ServerKey to) const { return cuts.contains({from.sid_, to.sid_}); }
    // Returns true if any timer other than the vote resend delay is running at that moment.
    bool waitsAt(Instant moment) const;
    // Returns the servers that server `of` knows to vote for the same candidate as it does, including itself.
    std::set<Sid> supporters(Sid of) const;
    // Returns the candidate with the most votes among the running voters, and the servers that vote for it.
    std::pair<Sid, std::set<Sid>> frontRunner() const;
    Prediction predict() const;
    bool operator==(const ElectionScene&) const = default;

  private:
    static bool isPauseOrResume(const SceneServer& server, const trace::StateChanged& changed);
    void changeState(SceneServer& server, const trace::StateChanged& changed);
    void startPolling(Sid sid);
    void recordVote(SceneServer& server, Instant at, const Vote& vote);
    void sendVote(SceneServer& server, Instant at, const Vote& vote);
    void receiveVote(Sid sid, Instant at, const trace::VoteReceived& received);
    void updateFinalizeWait(Sid sid, Instant at);
    void decide(Sid sid, const trace::ElectionDecided& decided);
    void adoptDecision(Sid sid);
    void settle(SceneServer& server, const trace::Event& event);
    void trackLog(SceneServer& server, const trace::Event& event); // Defined in scene_log.cpp.
    void shareCommitsWithLeader(const SceneServer& learner);       // Defined in scene_log.cpp.
    void trackSessions(const trace::Event& event);
    void abandon(Sid server, Instant at);
    void updateTimeouts(Instant at);
    bool lacksQuorumContact(ServerKey sid) const;
    std::optional<ServerKey> establishedLeader() const;
    std::set<Sid> reachableFrom(Sid from) const;
    void updateQuorum();

    Quorum quorum_;
};

} // namespace zk::ensemble
