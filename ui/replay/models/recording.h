// Recording stores the events of an ensemble in chronological order. For any point in time, it computes the
// scene (the state of all servers and links) and the messages in flight. The ensemble can be live, simulated
// (and therefore rewindable), or loaded from a file.
//
// Events that arrive late are inserted in order. Use this class on the GUI thread only.
#pragma once

#include <QObject>

#include "ensemble/election_scene.h"
#include "ensemble/ensemble.h"
#include "ensemble/scriptable.h"
#include "recording/elections.h"
#include "recording/recorded.h"
#include "ui/replay/models/event_axis.h"

#include <cstdint>
#include <optional>
#include <unordered_map>

namespace viv {

using zk::Duration;
using zk::Instant;
using zk::Sid;
using zk::ensemble::DecidingField;
using zk::ensemble::decidingFieldOf;
using zk::ensemble::ElectionScene;
using zk::ensemble::Phase;
using zk::ensemble::Prediction;
using zk::ensemble::SceneServer;
using zk::ensemble::ServerKey;
using zk::ensemble::TimerInterval;
using zk::recording::Replay;
using zk::recording::ReplayStep;

class Recording : public QObject {
    Q_OBJECT

  public:
    // Beyond this limit, the older half of the events is discarded.
    static constexpr std::size_t kMostEvents = zk::recording::Recorded::kMostEvents;
    // The limit for a lab, whose recording is never closed. See keepElections().
    static constexpr std::size_t kMaxLabEvents = 40'000;
    static constexpr std::size_t kNone = SIZE_MAX;
    // A message that has not been received after this time counts as lost. See isLost().
    static constexpr Duration kLostAfter = std::chrono::milliseconds(500);

    struct Message {
        Sid from = 0, to = 0;
        Instant sent{}, received = zk::kNever;      // `received` is kNever if it is lost or in flight.
        std::size_t sending = 0, receiving = kNone; // Indexes into events().
        std::uint64_t number = 0;
        std::size_t former = kNone; // The index of the previous copy, if this message was resent.
    };
    // A message in flight.
    struct Flight {
        const Message* message = nullptr;
        double way = 0; // The progress, from 0 at the sender to 1 at the receiver.
        bool lost = false;
    };

    using Link = zk::recording::Link;
    using Note = zk::recording::Note;
    using Write = zk::recording::Write;
    using Handshake = zk::recording::Handshake;

    // What a monitor knows about an ensemble beyond the states of the polled servers.
    struct Coverage {
        std::size_t missing = 0; // The number of voters that are not polled. It is not saved.
    };

    // The contents of the transactions, which the events lack. They are not saved.
    struct Values {
        std::vector<zk::ensemble::LoggedWrite> writes{}; // They are in zxid order.
        bool areComplete = false;                        // True if the servers have logged no other writes.
        bool operator==(const Values&) const = default;
    };

    // A copy of a recording from which it can be continued.
    struct Contents {
        zk::recording::Recorded recorded{};
        ElectionScene first{}, last{};  // The scenes at the start and at the end.
        std::vector<Note> savedNotes{}; // The notes as last saved.
        Values values{};
    };

    explicit Recording(QObject* parent = nullptr) : QObject(parent) {}

    // Starts a new recording from the current state of the servers.
    void begin(const std::vector<zk::ensemble::ServerView>& servers, Instant at);
    // Loads a finished recording. No further events are expected. A member without any event gets
    // SceneServer::hasNoLog, unless its lab or simulation has reported its initial state.
    void begin(const zk::recording::Recorded& recorded);
    bool isOver() const { return isOver_; }
    // Returns everything up to `until`, for saving. If an election was in progress at the start of the
    // recording, only the servers' states are kept from before the start, not their votes.
    zk::recording::Recorded toRecorded(Instant until) const;
    // contents() copies everything up to `until`. restore() replaces the recording with such a copy.
    Contents contents(Instant until) const;
    void restore(Contents contents);
    // Returns true if there is an event, a change to a link or a note after `from`, up to `until`.
    bool hasAnythingBetween(Instant from, Instant until) const;
    // Sets the list of servers from this time on. Changes of state arrive as events instead.
    void setServers(const std::vector<zk::ensemble::ServerView>& servers, Instant at);
    void recordEvents(const std::vector<zk::trace::Event>& events);
    // Records how far the serving servers have committed. A series of samples without other events between
    // them takes the space of two.
    void sample(const std::vector<zk::ensemble::ServerView>& servers, Instant at);
    // Returns the events that sample() records. The servers are not read at the same instant, so each zxid
    // is limited to what the leader and a quorum are known to have.
    static std::vector<zk::trace::Event> samplesOf(const std::vector<zk::ensemble::ServerView>& servers,
                                                   Instant at);
    // Corrects the sampled logs with what these events, which are already recorded, reveal. A follower that
    // was cut off from its leader reports the end of its log when it becomes LOOKING. It has received nothing
    // since the cut, so that entry is recorded at the time of the cut.
    void correctSampledLogs(const std::vector<zk::trace::Event>& events);
    // Lowers the limit to kMaxLabEvents. At the limit, routine events are discarded before elections.
    void keepElections() { keepsElections_ = true; }
    void setLink(const Link& link);
    // Adds a write, or replaces the one that has the same time.
    void setWrite(const Write& write);
    void setValues(Values values);
    void setHandshake(Handshake handshake);
    void setCoverage(Coverage coverage) { coverage_ = coverage; }
    // Sets the servers whose IDs are unknown (see Recorded::unidentified). They remain set after begin().
    void setUnidentified(const std::map<Sid, zk::client::Address>& addresses);
    // Extends the recording to this time. All events up to it must have been delivered.
    void extendTo(Instant moment);
    // Discards everything after this time.
    void cutAfter(Instant moment);
    // Sets or replaces the note at this time. An empty text deletes the note.
    void note(Instant moment, const std::string& text);
    // Returns true if there are unsaved notes. Notes that were loaded from a file count as saved.
    bool hasNewNotes() const { return !notes_.empty() && notes_ != written_; }
    // Marks these notes as saved. The content of the recording does not change.
    void markNotesSaved(const std::vector<Note>& notes) const { written_ = notes; }

    Instant start() const { return start_; }
    Instant end() const { return end_; }
    const std::vector<zk::trace::Event>& events() const { return events_; }
    // Returns the time axis for drawing the recording.
    const EventAxis& axis() const { return axis_; }
    // Returns the number of events at or before this time.
    std::size_t countAt(Instant moment) const;
    // Returns the messages in the order in which they were sent.
    const std::vector<Message>& messages() const { return messages_; }
    const std::vector<Link>& links() const { return links_; } // Links and notes are in chronological order.
    const std::vector<Note>& notes() const { return notes_; }
    const std::vector<Write>& writes() const { return writes_; }
    const Values& values() const { return values_; }
    const Coverage& coverage() const { return coverage_; }
    Handshake handshake() const { return elections_.handshake(); }
    // Returns, for each server, the indexes into events() of its state changes.
    const std::map<ServerKey, std::vector<std::size_t>>& changes() const { return changes_; }

    // Returns the time of the last event or change of a link, not counting samples.
    Instant lastActivity() const;
    // Returns the recent elections, oldest first. The reference is valid until the recording changes.
    const std::vector<Replay>& elections() const;
    // Returns the elections and the writes in the order in which they began. The pointers are valid until the
    // recording changes.
    std::vector<const Replay*> replays() const;
    // Returns the replay of the write that was sent at this time, or null.
    const Replay* writeAt(Instant sent) const;
    // Returns the election that is closest to this time, or null if there is none within `tolerance`.
    const Replay* electionAt(Instant moment, Duration tolerance = {}) const;

    // Returns the scene at this time. The reference is valid until the next call.
    const ElectionScene& sceneAt(Instant moment) const;
    // Returns the scene before all events. This does not invalidate the result of sceneAt().
    const ElectionScene& firstScene() const { return checkpoints_.front().scene; }
    // Returns the messages in flight. Each stays visible for at least `least`, even if it arrived sooner.
    std::vector<Flight> inFlight(Instant moment, Duration least) const;
    // Returns true if the message will never arrive: its link is cut, its receiver is down, or it has timed
    // out. A message that is neither received nor lost is still in flight at the end of the recording. This
    // function and inFlight() do not invalidate the result of sceneAt().
    bool isLost(const Message& message) const;

  Q_SIGNALS:
    void changed();

  private:
    struct Checkpoint {
        ElectionScene scene;
        std::size_t events = 0, links = 0, members = 0; // These count the items that the scene includes.
    };

    void markMissingLogs(const zk::recording::Recorded& recorded);
    const std::vector<Replay>& completeElections() const;
    const std::vector<Replay>& writeReplays() const;
    void invalidateReplays(Instant from);
    void discardFrom(Instant moment);
    void discardRoutineEvents();
    void discardOldest();
    std::size_t arriving(const zk::trace::Event& event) const;
    void receive(std::size_t event);
    zk::trace::ServerState stateAt(Sid server, Instant moment) const;
    bool isBlocked(const Message& message, Instant moment) const;
    void index(std::size_t event);
    void unindexFrom(std::size_t first);
    void indexAll();
    void play(Checkpoint& checkpoint, std::size_t events, Instant until) const;

    Instant start_{}, end_{};
    std::vector<zk::trace::Event> events_;
    std::vector<Link> links_;
    std::vector<zk::recording::Members> members_;
    std::vector<Note> notes_;
    std::vector<Write> writes_;
    mutable std::optional<std::vector<Replay>> writeReplays_;
    // This is set if there is a split brain. It is valid while `writeReplays_` is set.
    mutable std::optional<std::vector<Replay>> abridgedElections_;
    Values values_;
    Coverage coverage_;
    mutable std::vector<Note> written_; // The notes as last saved or loaded.
    bool isOver_ = false, keepsElections_ = false;
    mutable zk::recording::ElectionIndex elections_;
    EventAxis axis_;
    std::vector<Message> messages_;
    // The most recent message for each message number.
    std::unordered_map<std::uint64_t, std::size_t> latest_;
    std::map<ServerKey, std::vector<std::size_t>> changes_;
    Duration longest_{}; // The highest latency, at most kMaxLatency.
    mutable std::vector<Checkpoint> checkpoints_ =
        std::vector<Checkpoint>(1); // The scene after every kEventsPerCheckpoint events.
    mutable Checkpoint shown_;      // The scene that was requested last.
    mutable Instant shownAt_{};
};

// Returns the links that are cut in a scene.
zk::ensemble::Links cutsOf(const ElectionScene& scene);

} // namespace viv
