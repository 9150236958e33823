// ClassroomEnsemble is the ensemble that the classroom shows: its recording, its playback, and the actions on
// it. An ensemble that was loaded from a file has no servers and supports no actions.
//
// On a live ensemble, actions take effect immediately, and playback returns to the present. A simulated
// ensemble advances as playback requires. An action on it takes effect at the playback position. If later
// events have been shown, they are kept as another ending, which the user can switch to and continue. Use
// this class on the GUI thread only.
#pragma once

#include "ui/bridge/live_ensemble.h"
#include "ui/bridge/session.h"
#include "ui/replay/models/endings.h"
#include "ui/replay/models/playback.h"

#include <QPointer>
#include <QTimer>

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <utility>
#include <vector>

namespace zk::health {
class MonitorService;
}

namespace viv {

class PolledServers;
class ValueSource;
class WriteClient;

class ClassroomEnsemble : public QObject {
    Q_OBJECT

  public:
    using Verb = zk::ensemble::Verb;

    // Specifies what advances simulated time: playback (Playback), or an external driver such as a lesson
    // (External). The user's first action on the ensemble ends External, and playback takes over.
    enum class TimeSource { Playback, External };
    // The dialer, if not null, connects the clients that write to the ensemble.
    ClassroomEnsemble(LiveEnsemble& ensemble, std::shared_ptr<zk::ensemble::Dialer> dialer,
                      TimeSource time = TimeSource::Playback);
    explicit ClassroomEnsemble(const zk::recording::Recorded& recorded);
    // Shows the servers of a connection (see PolledServers). `monitors` must outlive this object.
    ClassroomEnsemble(zk::health::MonitorService& monitors, const zk::client::Options& remote);
    ~ClassroomEnsemble() override;

    const Recording& recording() const { return recording_; }
    // Returns the recording for saving. For a simulation, this is only the part that has been shown.
    zk::recording::Recorded toRecorded() const;
    // Returns the replays that the user may choose. Those in the unseen future of a simulation are omitted.
    std::vector<const Replay*> replays() const;
    void note(Instant moment, const std::string& text) { recording_.note(moment, text); }
    void setHandshake(Recording::Handshake handshake) { recording_.setHandshake(handshake); }
    // Returns true if any ending has unsaved notes.
    bool hasNewNotes() const { return recording_.hasNewNotes() || endings_.hasNewNotes(); }
    Playback& playback() { return playback_; }
    const Playback& playback() const { return playback_; }
    // Returns the scene at the playback position.
    const ElectionScene& scene() const { return recording_.sceneAt(playback_.moment()); }
    bool isSimulated() const { return simulated_; }
    bool isLive() const { return !simulated_ && !recording_.isOver(); }
    bool supportsActions() const { return !ensemble_.isNull(); }
    bool isOf(const LiveEnsemble* ensemble) const { return ensemble_.data() == ensemble; }
    // Returns true for a remote ensemble, whose servers are only polled for their status.
    bool isPolled() const { return polled_ != nullptr; }
    // Sets the session of a lab's tab. Writes use its identities, and are refused while it is read-only.
    void setClient(Session* client) { labSession_ = client; }
    bool hasClient() const { return ensemble_ && dialer_ != nullptr; }
    bool isDrivenExternally() const { return isDrivenExternally_; }
    // The external driver calls this after it has run the simulation up to `until` and made these changes to
    // links. `done` is called when the events are ready to be shown.
    void catchUp(Instant until, const std::vector<Recording::Link>& links, std::function<void()> done);
    // Sets whether the ensemble is on screen. A remote ensemble is polled only during that time. A lab's
    // individual transactions are recorded only during that time, and only if they are few.
    void setOnScreen(bool watched);
    // Records the zxids of a lab's servers. Call it about ten times per second, after LiveEnsemble::look().
    void sample();
    // Returns true while the recording of a live ensemble grows without events, because something moves.
    bool isPassingTime() const { return pass_.isActive() || isAnimated(); }

    // These return what an action would find: the present of a lab, or else the playback position.
    std::vector<zk::ensemble::ServerView> servers() const;
    zk::ensemble::Links cuts() const;

    void act(Verb verb, Sid sid);
    void actOnAll(Verb verb);
    // setLinks() cuts or restores each link in both directions.
    using Links = std::vector<std::pair<Sid, Sid>>;
    void setLinks(const Links& links, bool cut);
    // Cuts or restores the links between a server and all others.
    void isolate(Sid sid, bool cut);
    void healAll();
    // Cuts the links between these servers and the others.
    void partition(const std::set<Sid>& side);
    // Increases the number in /x through this server, and records the write for a replay.
    void writeAt(Sid sid);
    // Works like writeAt(), but creates a sequential "/znode-". If `preferred` is not a running server, the
    // write uses the leader or another server.
    void createZnode(Sid preferred);
    // Connects clients, partitions the network, and writes on each side. A side that has a quorum but not
    // the leader gets its write after its election.
    void partitionAndWrite(const std::set<Sid>& side);

    // --- Endings ---
    // Enables forks if `ensemble`, which must be the one that is shown, supports them. Otherwise an action
    // discards the later events.
    void enableForks(const std::shared_ptr<zk::ensemble::Ensemble>& ensemble);
    bool offersForks() const { return ensemble_ && forkable_ != nullptr; }
    const Endings& endings() const { return endings_; }
    // Ends the control of a lesson at the playback position, as any action does, without changing anything.
    void takeOver();
    // Keeps the current ending, starts a new one at the playback position, and pauses. Like any action that
    // forks, it fails with actionFailed() if no ending can be removed without losing a note.
    void fork();
    // Keeps the current ending and pauses at the end of another. Playback and actions continue from there.
    void switchToEnding(int number);

  Q_SIGNALS:
    // A new ending was started. `previous` is the number of the ending that was kept, and `removed` is that
    // of an ending that was removed to make room, or 0. It is not emitted for the ending that begins when
    // the user leaves a lesson.
    void forked(int previous, int removed);
    void endingChanged();                       // Emitted after a fork and after switchToEnding().
    void actionFailed(const QString& sentence); // An action failed.
    void aboutToAct();                          // The user is about to act on a simulation.
    void userTookOver();                        // A user action has ended TimeSource::External.

  private:
    // Wraps a callback so that it does nothing if this object has been destroyed. This is needed because the
    // LiveEnsemble that calls it may outlive this object.
    template <class Done>
    auto whileAlive(Done done) {
        return [alive = QPointer(this), done = std::move(done)] {
            if (alive) done();
        };
    }
    void runAction(std::function<void(Instant)> act, bool alwaysForks = false);
    void afterPendingCalls(std::function<void()> next);
    void continueFrom(Instant moment);
    void setOneWay(Sid from, Sid to, bool cut, Instant at, const std::function<void()>& done = [] {});
    void runTo(Instant until);
    void onMissed();
    void begin(const zk::ensemble::EnsembleView& view, Instant at);
    void followView();
    void recordView(const zk::ensemble::EnsembleView& view, Instant unchangedAt, Instant at);
    std::optional<Instant> handoverBefore(const zk::ensemble::EnsembleView& view, Instant at) const;
    void correctCrash(const zk::ensemble::ServerView& server);
    void prepend(const zk::ensemble::RecentElections& recent);
    void passTime();
    bool isAnimated() const;
    // These are defined in classroom_ensemble_writes.cpp.
    bool checkWritable();
    WriteClient* openWriter(Sid sid);
    WriteClient* startWrite(Sid sid);
    void cancelWrites();
    void cutAround(const std::set<Sid>& side, Instant at, const std::function<void()>& done);
    void writeAfterElection();

    QPointer<LiveEnsemble> ensemble_;
    zk::ensemble::Subscription transactions_; // Subscribes to individual transactions.
    std::shared_ptr<zk::ensemble::Dialer> dialer_;
    std::shared_ptr<zk::ensemble::Forkable> forkable_;
    Endings endings_;
    const bool simulated_;
    Recording recording_;
    Playback playback_;
    std::unique_ptr<PolledServers> polled_;
    std::unique_ptr<ValueSource> values_; // This is null if there are no servers to act on.
    zk::ensemble::Links cuts_;            // The cut links of a live ensemble at the end of the recording.
    QPointer<Session> labSession_;
    std::vector<std::unique_ptr<WriteClient>> writers_;
    std::set<Sid> electingSide_;      // This side of a partition gets a write when it has a leader.
    Instant requestedUntil_{};        // The time up to which the simulation has been asked to run.
    QTimer pass_;                     // Extends a live recording while something moves.
    Instant viewed_{};                // The time at which a lab's view was last read.
    Instant busyUntil_{};             // A lab has too many transactions to record them until this time.
    TimerInterval restoring_;         // The lab restored its latest series of links during this time.
    std::map<Sid, zk::Zxid> sampled_; // The zxids of a lab's serving servers at the last sample.
    bool isOnScreen_ = true;
    bool isDrivenExternally_ = false;
    bool switching_ = false; // The recording does not hold the requested ending yet.
    int awaitedRewinds_ =
        0; // The number of actions waiting for a rewind. The simulation pauses until it is 0.
};

} // namespace viv
