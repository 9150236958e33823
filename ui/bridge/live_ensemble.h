// LiveEnsemble: an Ensemble as a QObject. It observes the ensemble: what the servers' threads tell goes
// through a bounded mailbox and comes out as signals on the GUI thread, state changes at once, everything
// else at 30 Hz.
//
// All calls on the GUI thread; none waits. While nothing happens nothing runs.
#pragma once

#include <QObject>
#include <QTimer>

#include "ensemble/ensemble.h"
#include "ensemble/mailbox.h"
#include "ensemble/recent_elections.h"
#include "ensemble/scriptable.h"

#include <atomic>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace viv {

class LiveEnsemble : public QObject {
    Q_OBJECT

  public:
    LiveEnsemble(std::shared_ptr<zk::ensemble::Ensemble> ensemble, bool attached, QObject* parent = nullptr);
    ~LiveEnsemble() override;

    // Returns the time on the clock with which real servers stamp their events.
    static zk::Instant now() { return zk::Instant(std::chrono::steady_clock::now().time_since_epoch()); }

    // As last told, or looked at.
    const zk::ensemble::EnsembleView& view() const { return view_; }
    // Reads it, since zxids move on without a word. viewChanged() follows where more has changed than they.
    void look();
    // Hosted by another process: it is left, not stopped, when the window closes.
    bool attached() const { return attached_; }

    // Each of these is done, or refused() tells why not; `done` follows either way.
    using Done = std::function<void(bool worked)>;
    void act(zk::ensemble::Verb verb, std::int64_t operand, Done done = {});
    void actOnAll(zk::ensemble::Verb verb, Done done = {});
    void actOnLink(zk::ensemble::LinkVerb verb, zk::Sid from, zk::Sid to, Done done = {});
    // Calls Ensemble::configure(). `done` receives the error message, which is empty on success.
    void configure(zk::ensemble::LabChange change, std::function<void(const QString& problem)> done);
    // Deletes all data of a running lab, and restarts its servers. `done` is called as for configure().
    void reset(const std::function<void(const QString& problem)>& done) { resetFrom(0, done); }
    // Returns null unless this is a lab with real servers that has not been shut down.
    zk::ensemble::FaultInjector* faultInjector() const {
        return ensemble_ ? ensemble_->faultInjector() : nullptr;
    }
    // Its time is simulated, and goes on and back as it is told (see ensemble/timeline.h). What happened
    // until then has been told before `done`.
    bool isSimulated() const { return ensemble_ && ensemble_->timeline() != nullptr; }
    void runTo(zk::Instant moment, std::function<void()> done);
    void returnTo(zk::Instant moment, std::function<void()> done);
    // Calls `done` with the writes that a simulation's servers have logged. It does nothing for a lab.
    void readWrites(std::function<void(std::vector<zk::ensemble::LoggedWrite>)> done);
    // What a server tells of itself; nothing where it does not run.
    void status(zk::Sid sid, std::function<void(const std::optional<zk::admin::NodeStatus>&)> done);
    // What the servers that serve now tell of themselves.
    void statuses(std::function<void(const std::vector<zk::admin::NodeStatus>&)> done);
    // Calls `done` with the elections that a lab in another process remembers, after told() has delivered the
    // events so far. For any other ensemble, it does nothing.
    void recentElections(std::function<void(const zk::ensemble::RecentElections&)> done);
    // Stops what is hosted, then lets go of it on a thread of its own; `done` follows on the GUI thread with
    // what went wrong, or nothing. Of an attached ensemble it only lets go.
    void shutDown(std::function<void(QString)> done);

    // Until it is gone, told() has the events of single transactions, too: servers tell them only for that.
    [[nodiscard]] zk::ensemble::Subscription listenToTransactions();

    // Until `subscription` ends, told() has the events of one write, however busy the servers are. Call
    // `start` with the client's session just before the write is sent.
    struct WriteTrace {
        zk::ensemble::Subscription subscription{};
        std::function<void(zk::SessionId)> start{};
    };
    [[nodiscard]] WriteTrace traceWrite(zk::Sid server);
    // Returns the virtual time of a simulation, or else now().
    zk::Instant time() const { return isSimulated() ? ensemble_->timeline()->now() : now(); }

    using Request = std::function<void(LiveEnsemble&)>;

  Q_SIGNALS:
    // Emitted instead of performing a request that starts or changes a lab whose process has exited. The
    // receiver opens the lab again, and passes the new ensemble to `request`.
    void hostNeeded(const viv::LiveEnsemble::Request& request);
    void viewChanged();
    // Emitted before a command on a server is sent. The view has just been read.
    void aboutToAct();
    // In the order in which they came; the view is already up to date.
    void told(const std::vector<zk::trace::Event>& events);
    // More happened than the mailbox holds: the view is right, some events are missing.
    void missed();
    // What was asked for is done; or it was refused: a sentence.
    void worked();
    void refused(const QString& sentence);
    // Emitted before the ensemble is released, also by the destructor. Receivers must end the subscriptions
    // that they have from its fault injector, and do nothing else.
    void aboutToRelease();

  private:
    class Relay;
    class WriteRelay;
    void drain();
    void readView();
    void resetFrom(std::size_t step, const std::function<void(const QString& problem)>& done);
    std::function<void(zk::Sentence)> reporter(Done done);
    std::function<void()> afterTelling(std::function<void()> done);

    std::shared_ptr<zk::ensemble::Ensemble> ensemble_;
    const bool attached_;
    std::shared_ptr<Relay> relay_;
    zk::ensemble::Subscription watching_;
    zk::ensemble::EnsembleView view_;
    QTimer pace_;
};

} // namespace viv
