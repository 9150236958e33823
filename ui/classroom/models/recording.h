// Recording: what the servers of an ensemble told, in order of time, and from it what there was to see at any
// moment: the scene, and the messages that were under way. It is the same for a live ensemble, which goes on
// telling, for a simulated one, whose time can be turned back, and for one that is long over.
//
// What is told late is put where it belongs. GUI thread.
#pragma once

#include <QObject>

#include "ensemble/election_scene.h"
#include "ensemble/ensemble.h"
#include "recording/recorded.h"
#include "ui/classroom/models/event_axis.h"

#include <cstdint>
#include <unordered_map>

namespace viv {

using zk::Duration;
using zk::Instant;
using zk::Sid;
using zk::ensemble::Edge;
using zk::ensemble::edgeOf;
using zk::ensemble::ElectionScene;
using zk::ensemble::Phase;
using zk::ensemble::Prediction;
using zk::ensemble::SceneServer;
using zk::ensemble::Wait;

class Recording : public QObject {
    Q_OBJECT

  public:
    // Then the older half is forgotten.
    static constexpr std::size_t kMostEvents = zk::recording::Recorded::kMostEvents;
    static constexpr std::size_t kNone = SIZE_MAX;
    // Nobody has received it after so long: it is lost.
    static constexpr Duration kLostAfter = std::chrono::milliseconds(500);

    struct Message {
        Sid from = 0, to = 0;
        Instant sent{}, received = zk::kNever;      // never: it is lost, or still under way
        std::size_t sending = 0, receiving = kNone; // the events that tell of it
        std::uint64_t number = 0;
        std::size_t former = kNone; // the same message as it was sent the time before
    };
    // A message as it is on its way.
    struct Flight {
        const Message* message = nullptr;
        double way = 0; // from 0, where it is sent, to 1
        bool lost = false;
    };

    using Link = zk::recording::Link;
    using Note = zk::recording::Note;

    explicit Recording(QObject* parent = nullptr) : QObject(parent) {}

    // Begins anew with the servers as they are.
    void begin(const std::vector<zk::ensemble::ServerView>& servers, Instant at);
    // With what was recorded before: nothing is told any more.
    void begin(const zk::recording::Recorded& recorded);
    bool isOver() const { return isOver_; }
    // Everything up to a moment, to be kept. Of an election that was half over when this began only how the
    // servers stood is left.
    zk::recording::Recorded kept(Instant until) const;
    // Servers have come or gone; what the others do is told by events.
    void setServers(const std::vector<zk::ensemble::ServerView>& servers);
    void take(const std::vector<zk::trace::Event>& events);
    void setLink(const Link& link);
    // Everything up to this moment has been told.
    void reach(Instant moment);
    // What came after it has not happened.
    void cutAfter(Instant moment);
    // What a person says about a moment, in the place of what was said there before. Empty: nothing.
    void note(Instant moment, const std::string& text);
    // Are there notes that would be lost with it? Those of a file that it was read from are not.
    bool hasNewNotes() const { return !notes_.empty() && notes_ != written_; }
    // A file has these now. Of the recording itself that changes nothing.
    void notesAreWritten(const std::vector<Note>& notes) const { written_ = notes; }
    // Both get a scale of the same moments, which are those of one clock: so they can be compared. For those
    // that are over.
    void shareAxis(Recording& other);

    Instant start() const { return start_; }
    Instant end() const { return end_; }
    const std::vector<zk::trace::Event>& events() const { return events_; }
    // A scale for pictures of it.
    const EventAxis& axis() const { return axis_; }
    // How many events there were up to a moment, those of the moment included.
    std::size_t countAt(Instant moment) const;
    // In the order in which they were sent.
    const std::vector<Message>& messages() const { return messages_; }
    const std::vector<Link>& links() const { return links_; } // these two in order of time
    const std::vector<Note>& notes() const { return notes_; }
    // Of each server, which of the events changed its state.
    const std::map<Sid, std::vector<std::size_t>>& changes() const { return changes_; }

    // Good until the next call.
    const ElectionScene& sceneAt(Instant moment) const;
    // Each message is to be seen for `least`, however quick it was.
    std::vector<Flight> underWay(Instant moment, Duration least) const;

  Q_SIGNALS:
    void changed();

  private:
    struct Kept {
        ElectionScene scene;
        std::size_t events = 0, links = 0; // that are in it
    };

    void forgetFrom(std::size_t event);
    void forgetOldest();
    std::size_t arriving(const zk::trace::Event& event) const;
    void index(std::size_t event);
    void unindexFrom(std::size_t first);
    void indexAll();
    void play(Kept& kept, std::size_t events, Instant until) const;

    Instant start_{}, end_{};
    std::vector<zk::trace::Event> events_;
    std::vector<Link> links_;
    std::vector<Note> notes_;
    mutable std::vector<Note> written_; // the notes as a file has them
    bool isOver_ = false;
    EventAxis axis_;
    std::vector<Message> messages_;
    std::unordered_map<std::uint64_t, std::size_t> latest_; // the message that was sent last with this number
    std::map<Sid, std::vector<std::size_t>> changes_;
    Duration longest_{};                                    // of a message's way, within reason
    mutable std::vector<Kept> kept_ = std::vector<Kept>(1); // after none, after kKeepEvery, and so on
    mutable Kept shown_;                                    // the one that was asked for last
    mutable Instant shownAt_{};
};

} // namespace viv
