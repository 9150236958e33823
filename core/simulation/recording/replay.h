// A Replay is an election or a write, divided into the captioned steps that the classroom shows.
// elections.h and writes.h derive replays from a recording. The types are plain values.
#pragma once

#include "ensemble/election_scene.h"
#include "recording/recorded.h"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

namespace zk::recording {

struct ReplayStep {
    // The faults are first. The other kinds are in the order of an election, and then of a write.
    enum class Kind {
        Crashed,
        Stopped,
        Paused,
        Resumed,
        LinksCut,
        LinksRestored,
        Timeout, // A server waits for its silent leader, or a leader for its followers.
        Looking,
        FirstVotes,
        VoteChange,
        FinalWait, // A server has a quorum, and waits for a better vote.
        Decided,
        Contact,       // The leader receives FOLLOWERINFO or OBSERVERINFO.
        EpochOffered,  // A learner receives LEADERINFO.
        EpochAccepted, // The leader receives ACKEPOCH.
        Synchronising, // A learner receives DIFF, TRUNC or SNAP, and NEWLEADER.
        Synchronised,  // The leader receives the ACK of NEWLEADER.
        Serving,
        NoLeader,     // The servers stay LOOKING.
        Truncated,    // Servers have removed entries that their new leader does not have.
        Reconfigured, // The set of voters has changed.
        NoSession,    // The client could not open a session.
        Requested,
        Forwarded,
        Proposed,
        Stalled, // The write has not reached a quorum.
        Acknowledged,
        Committed,
        Responded,
        NoResponse,
    };
    // What one server did in the step.
    struct Part {
        trace::ServerState was = trace::ServerState::Stopped; // The state before the step.
        std::optional<trace::Vote> vote{}, before{};          // As in SceneServer.
        bool polls = false;                                   // As in SceneServer.
        bool isSynchronised = false;                          // True if the next four members are known.
        jute::PacketType method = jute::PacketType::Diff;     // How the server is synchronised.
        Zxid from{}, to{};                                    // Its zxid before and after that.
        std::vector<ensemble::LogEntry> removed{};            // The entries that it discarded then.
        Sid formerLeader = 0;  // The leader that it had before it became LOOKING, or 0.
        bool isCutOff = false; // True if it became LOOKING without a connection to a quorum.
    };
    // Identifies a message by its trace::messageNumber(), and the time at which it was sent or received.
    struct Message {
        std::uint64_t number = 0;
        Instant at{};
        Sid reporter = 0; // In an election, this server has received the message.
    };

    // How far a write has progressed at the end of the step.
    struct Progress {
        std::optional<Zxid> zxid{}; // This is empty if no server has reported the write.
        std::set<Sid> logged{}, committed{};
        std::set<Sid> acknowledged{}; // The leader has counted these acknowledgements, including its own.
    };

    Kind kind = Kind::Looking;
    // The steps of elections never overlap. Steps that happened at once are a few nanoseconds apart. For a
    // write, `from` only orders the steps.
    Instant from{}, until{};
    Duration length{}; // The real length of a wait, or else the time since the previous step.
    std::map<Sid, Part> servers{};
    std::vector<Message> messages{};
    Sid leader = 0;           // The elected leader. It is 0 before a decision.
    std::int64_t epoch = 0;   // The leader's new epoch, once it is known.
    bool established = false; // True if the leader was already serving. In NoLeader, it is unreachable.
    bool isHandover = false;  // True if the previous leader named this one, so that no server voted.
    Instant write = kNever;   // The Write::at of the step's write, or kNever in an election.
    Progress progress{};
    // While the servers vote, a step shows these votes instead of those at its end. A server without a vote
    // here has not voted yet.
    std::map<Sid, std::optional<trace::Vote>> votes{};

    // Returns true if the step is about this server.
    bool involves(ensemble::ServerKey key) const;
    bool isFault() const { return kind < Kind::Timeout; }
    bool isVoting() const { return kind >= Kind::Looking && kind <= Kind::VoteChange; }
    bool isWait() const { return kind == Kind::Timeout || kind == Kind::FinalWait; }
};

// The replay of an election includes its cause and the synchronisation that follows. A server that joins an
// existing leader also holds an election.
struct Replay {
    Instant began{}; // The time of the first step that is neither the cause nor the wait after it.
    std::vector<ReplayStep> steps{};   // There is at least one step.
    bool inProgress = false;           // True if more steps may follow.
    std::optional<ReplayStep> cause{}; // The fault that led to the election, if it is known.
    std::optional<Write> write{};      // This is empty for an election.

    Instant from() const { return steps.front().from; }
    Instant until() const { return steps.back().until; }
};

// Returns the scene to show for a step, given the scene at its end. A server can become LOOKING, vote, change
// its vote and decide with one timestamp, and the stages of a write overlap, so this removes what belongs to
// the following steps.
ensemble::ElectionScene sceneOfStep(ensemble::ElectionScene scene, const ReplayStep& step);

// Returns the scene with each change of vote starting from the vote that the server had in an earlier scene,
// or from its first vote if it joined the round later. The audience has not seen the votes in between. A
// server that has decided on the vote that it already had shows no change.
ensemble::ElectionScene withChangesSince(ensemble::ElectionScene scene,
                                         const ensemble::ElectionScene& earlier);

} // namespace zk::recording
