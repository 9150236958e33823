// Finds the elections in a recording, and divides each into the steps in which the classroom replays it.
//
// The steps depend on the order of the events, not on the speed of the machine. A step ends at a real moment
// of the recording, and lists only what its servers reported. Servers that do the same thing one after
// another share a step, and stages.h merges the votes. Pings and client sessions have no steps, and writes.h
// narrates writes.
//
// The types are plain values. Use each ElectionIndex on one thread.
#pragma once

#include "recording/replay.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace zk::recording {

// Erases the events before `until` that a replay of elections does not need. The events must be in
// chronological order. Each server's last commit before an event of an election stays, because it has the
// zxid. So do the events during `writes`.
void eraseRoutineEvents(std::vector<trace::Event>& events, Instant until,
                        const std::vector<Write>& writes = {});

// Selects whether the handshake between a leader and its learners takes two steps or six. The console
// also abridges a split brain only if it is Brief.
enum class Handshake { Brief, Detailed };

// Turns events into elections. It must receive them in chronological order.
class ElectionNarrator {
  public:
    // An election with more steps, not counting those of voting, continues as another one.
    static constexpr std::size_t kMostSteps = 64;

    explicit ElectionNarrator(Handshake handshake) : handshake_(handshake) {}

    // These apply an event, or a change of a link or of the members, to the scene, and note what it means.
    void narrate(const trace::Event& event, ensemble::ElectionScene& scene);
    void narrate(const Link& link, ensemble::ElectionScene& scene);
    void narrate(const Members& members, ensemble::ElectionScene& scene);
    // Ends the current election if nothing has happened in it for too long before `now`.
    void endIfIdle(Instant now);
    // Removes and returns the elections that have ended.
    std::vector<Replay> takeEnded() { return std::exchange(ended_, {}); }
    // Returns the election that is in progress.
    std::optional<Replay> current() const;

  private:
    void changeState(const trace::Event& event, const ensemble::SceneServer& before,
                     const ensemble::ElectionScene& scene);
    void serve(const trace::Event& event, const ensemble::ElectionScene& scene);
    bool noteFirstVote(const trace::Event& event, const ensemble::SceneServer& before,
                       const ensemble::ElectionScene& scene);
    void confirmChange(Sid sid, const trace::Vote& reported);
    void decide(const trace::Event& event, const ensemble::SceneServer& before,
                const ensemble::ElectionScene& scene);
    void receivePacket(const trace::Event& event, const ensemble::ElectionScene& scene);
    void addFault(const ReplayStep& fault);
    const ReplayStep* causeOf(const ReplayStep& first, Instant silentSince) const;
    void begin(const ReplayStep& first, Instant silentSince = kNever);
    void add(const ReplayStep& step);
    void append(ReplayStep step);
    void updateOutlook(Instant at, const ensemble::ElectionScene& scene);
    void end();

    Handshake handshake_;
    std::vector<Replay> ended_;
    std::optional<Replay> current_;
    std::vector<ReplayStep> faults_;            // The latest faults, oldest first.
    std::optional<ReplayStep> reconfiguration_; // This becomes the last step of the current election.
    std::map<Sid, ReplayStep::Message> syncs_;  // The DIFF, TRUNC or SNAP that each learner last received.
    std::map<Sid, ReplayStep> changes_;         // Changes of vote that their servers have not reported yet.
    std::set<Sid> decided_, looking_;
    bool hasUnreachableLeader_ = false; // True if there is a leader that none of `looking_` can reach.
    std::set<Sid> inHandover_;          // These servers last became LOOKING because of a handover.
    // The latest vote that one server has received from another, with its candidate.
    std::map<std::pair<Sid, Sid>, std::pair<Sid, ReplayStep::Message>> votes_;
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
    Handshake handshake() const { return handshake_; }
    void setHandshake(Handshake handshake);
    // Returns the elections, oldest first. The reference is valid until the next call.
    const std::vector<Replay>& elections(const Source& source);

  private:
    struct Position {
        ensemble::ElectionScene scene;
        ElectionNarrator narrator;
        std::size_t events = 0, links = 0, members = 0; // These count the items that have been read.
        Instant at = Instant::min();

        void advance(const Source& source, Instant until);
    };

    std::optional<Position> settled_; // Late events are unlikely to arrive before this position.
    std::vector<Replay> elections_;
    std::size_t settledElections_ = 0; // This many elections ended before `settled_`.
    Handshake handshake_ = Handshake::Brief;
    bool isValid_ = false;
};

} // namespace zk::recording
