// Finds the elections in a recording, and divides each into the steps in which the classroom replays it.
//
// The steps depend on the order of the events, not on the speed of the machine. A step ends at a real moment
// of the recording, and lists only what its servers reported until then. Servers that do the same thing one
// after another share a step. Writes, pings and client sessions have no steps.
//
// The types are plain values. Use each ElectionIndex on one thread.
#pragma once

#include "ensemble/election_scene.h"
#include "recording/recorded.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace zk::recording {

struct ElectionStep {
    // The faults are first. The other kinds are in the order of a successful election.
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
        NoLeader, // The servers stay LOOKING.
    };
    // What one server did in the step.
    struct Part {
        trace::ServerState was = trace::ServerState::Stopped; // The state before the step.
        std::optional<trace::Vote> vote{}, before{};          // As in SceneServer.
        bool polls = false;                                   // As in SceneServer.
        jute::PacketType method = jute::PacketType::Diff;     // How the server is synchronised.
        Zxid from{}, to{};                                    // Its zxid before and after that.
    };
    // Identifies a message by its trace::messageNumber(), and the time at which it was sent or received.
    struct Message {
        std::uint64_t number = 0;
        Instant at{};
    };

    Kind kind = Kind::Looking;
    // The steps of a recording never overlap. Steps that happened at once are a few nanoseconds apart.
    Instant from{}, until{};
    Duration length{}; // The real length of a wait, or else the time since the previous step.
    std::map<Sid, Part> servers{};
    std::vector<Message> messages{};
    Sid leader = 0;           // The elected leader. It is 0 before a decision.
    std::int64_t epoch = 0;   // The leader's new epoch, once it is known.
    bool established = false; // True if the leader was already serving.

    bool isFault() const { return kind < Kind::Timeout; }
    bool isWait() const { return kind == Kind::Timeout || kind == Kind::FinalWait; }
};

// An election with its cause and the synchronisation that follows. A server that joins an existing leader
// also holds one.
struct Election {
    Instant began{}; // The time of the first step that is neither the cause nor the wait after it.
    std::vector<ElectionStep> steps{}; // There is at least one step.
    bool inProgress = false;           // True if more steps may follow.

    Instant from() const { return steps.front().from; }
    Instant until() const { return steps.back().until; }
};

// Erases the events before `until` that a replay of elections does not need. The events must be in
// chronological order. Each server's last commit before an event of an election stays, because it has the
// zxid.
void eraseRoutineEvents(std::vector<trace::Event>& events, Instant until);

// Turns events into elections. It must receive them in chronological order.
class ElectionNarrator {
  public:
    // An election with more steps continues as another one.
    static constexpr std::size_t kMostSteps = 64;

    // These apply an event or a change of a link to the scene, and note what it means.
    void take(const trace::Event& event, ensemble::ElectionScene& scene);
    void take(const Link& link, ensemble::ElectionScene& scene);
    // Ends the current election if nothing has happened in it for too long before `now`.
    void endIfIdle(Instant now);
    // Removes and returns the elections that have ended.
    std::vector<Election> takeEnded() { return std::exchange(ended_, {}); }
    // Returns the election that is in progress.
    std::optional<Election> current() const;

  private:
    void changeState(const trace::Event& event, const ensemble::SceneServer& before);
    void confirmChange(Sid sid, const trace::Vote& reported);
    void decide(const trace::Event& event, const ensemble::SceneServer& before,
                const ensemble::ElectionScene& scene);
    void receivePacket(const trace::Event& event, const ensemble::ElectionScene& scene);
    void addFault(const ElectionStep& fault);
    void begin(const ElectionStep& first, bool timedOut);
    void add(const ElectionStep& step);
    void append(ElectionStep step);
    void updateOutlook(Instant at, const ensemble::ElectionScene& scene);
    void end();

    std::vector<Election> ended_;
    std::optional<Election> current_;
    std::optional<ElectionStep> fault_;   // The latest fault since the previous election.
    std::map<Sid, ElectionStep> changes_; // Changes of vote that their servers have not reported yet.
    std::set<Sid> decided_, looking_;
    // The latest vote that one server has received from another, with its candidate.
    std::map<std::pair<Sid, Sid>, std::pair<Sid, ElectionStep::Message>> votes_;
    Instant last_ = Instant::min(); // The end of the latest step.
    Instant active_{};              // The time of the latest event that could have been a step.
    bool expectsMore_ = false;      // True if a timeout or a handshake is in progress.
};

// Keeps the recent elections of a recording that grows, without reading all of its events again.
class ElectionIndex {
  public:
    static constexpr std::size_t kMostElections = 200;

    // The parts of a recording. `first` is the scene before all events.
    struct Source {
        const ensemble::ElectionScene& first;
        const std::vector<trace::Event>& events;
        const std::vector<Link>& links;
        const std::vector<Members>& members;
        Instant end;
    };

    // Call this if anything at or after this time was added to the recording or removed from it.
    void invalidate(Instant from);
    // Returns the elections, oldest first. The reference is valid until the next call.
    const std::vector<Election>& elections(const Source& source);

  private:
    struct Position {
        ensemble::ElectionScene scene;
        ElectionNarrator narrator{};
        std::size_t events = 0, links = 0, members = 0; // These count the items that have been read.
        Instant at = Instant::min();

        void advance(const Source& source, Instant until);
    };

    std::optional<Position> settled_; // Late events are unlikely to arrive before this position.
    std::vector<Election> elections_;
    std::size_t settledElections_ = 0; // This many elections ended before `settled_`.
    bool isValid_ = false;
};

} // namespace zk::recording
