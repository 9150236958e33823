// StagedEnsemble: an ensemble on the stage: what its servers did, the moment of it that is shown, and acts.
// Of one that was recorded there are no servers any more, and no acts.
//
// A live ensemble is watched, and acts take effect now. The time of a simulated one is given to it as the
// picture needs it; an act takes effect at the moment that is shown, and what had come after has not
// happened. GUI thread.
#pragma once

#include "ui/bridge/live_ensemble.h"
#include "ui/bridge/session.h"
#include "ui/classroom/models/playback.h"

#include <QPointer>
#include <QTimer>

#include <functional>
#include <memory>
#include <utility>
#include <vector>

namespace viv {

class StagedEnsemble : public QObject {
    Q_OBJECT

  public:
    using Verb = zk::ensemble::Verb;

    // Who lets the time of a simulated one go on: the picture, as it needs it; or somebody else, as a lesson
    // does, until the next act on the stage.
    enum class Time { OfThePicture, Led };
    // The dialer is that of a simulated one, by which it gets a client of its own.
    StagedEnsemble(LiveEnsemble& ensemble, std::shared_ptr<zk::ensemble::Dialer> dialer,
                   Time time = Time::OfThePicture);
    explicit StagedEnsemble(const zk::recording::Recorded& recorded);

    const Recording& recording() const { return recording_; }
    // What has been seen of it, to be kept.
    zk::recording::Recorded kept() const;
    void note(Instant moment, const std::string& text) { recording_.note(moment, text); }
    void shareAxis(StagedEnsemble& other) { recording_.shareAxis(other.recording_); }
    Playback& playback() { return playback_; }
    const Playback& playback() const { return playback_; }
    // As it is shown.
    const ElectionScene& scene() const { return recording_.sceneAt(playback_.moment()); }
    bool isSimulated() const { return simulated_; }
    bool isLive() const { return !simulated_ && !recording_.isOver(); }
    bool takesActs() const { return offers(Verb::Start); }
    bool isOf(const LiveEnsemble* ensemble) const { return ensemble_.data() == ensemble; }
    bool offers(Verb verb) const { return ensemble_ && ensemble_->offers(verb); }
    // Somebody else's, who is only asked how its servers stand.
    bool isOnlyWatched() const { return ensemble_ && !takesActs(); }
    // Whose client creates znodes on the stage: of a lab the session of its tab, with its lock.
    void setClient(Session* client) { lent_ = client; }
    bool hasClient() const { return lent_ != nullptr || dialer_ != nullptr; }
    bool isLed() const { return led_; }
    // Who leads it has done that, up to this moment and with these links cut or joined. `done` follows once
    // it can be shown.
    void catchUp(Instant until, const std::vector<Recording::Link>& links, std::function<void()> done);
    // Does somebody look at it? The servers of a lab tell single transactions only for that.
    void setWatched(bool watched);
    // Returns true while the recording of a live ensemble grows without events, because a timeout is running.
    bool isPassingTime() const { return pass_.isActive() || awaitsTimeout(); }

    void act(Verb verb, Sid sid);
    void actOnAll(Verb verb);
    // In both directions each.
    using Links = std::vector<std::pair<Sid, Sid>>;
    void setLinks(const Links& links, bool cut);
    // Cuts a server off from all others, or joins it to them again.
    void isolate(Sid sid, bool cut);
    void healAll();
    // A client creates one, which every server then proposes, logs and commits.
    void createZnode();

  Q_SIGNALS:
    void said(const QString& sentence); // what was refused
    void tookOver();                    // by an act on the stage: nobody leads it any more

  private:
    // What the ensemble calls when it is done: it may live longer than this.
    template <class Done>
    auto whileHere(Done done) {
        return [alive = QPointer(this), done = std::move(done)] {
            if (alive) done();
        };
    }
    void now(std::function<void(Instant)> act);
    void setOneWay(Sid from, Sid to, bool cut, Instant at);
    void runTo(Instant until);
    void onMissed();
    void passTime();
    bool awaitsTimeout() const;
    Session* client();

    QPointer<LiveEnsemble> ensemble_;
    zk::ensemble::Subscription transactions_; // which the stage shows, too
    std::shared_ptr<zk::ensemble::Dialer> dialer_;
    const bool simulated_;
    Recording recording_;
    Playback playback_;
    QPointer<Session> lent_;
    std::unique_ptr<Session> client_; // made when it is first needed
    Instant asked_{};                 // so far its time has been told to go
    QTimer pass_;                     // of a live one that tells nothing, while somebody waits
    bool led_ = false;
    int turning_ = 0; // acts that wait for it to be back at their moment: until then it stands still
};

} // namespace viv
