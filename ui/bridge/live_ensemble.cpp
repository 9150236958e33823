#include "ui/bridge/live_ensemble.h"

#include "ensemble/reset.h"
#include "ensemble/write_filter.h"
#include "ui/bridge/background_task.h"
#include "ui/bridge/guarded.h"
#include "ui/bridge/text.h"

#include <algorithm>
#include <mutex>

namespace viv {

using zk::ensemble::Verb;
using zk::trace::Event;

namespace {
constexpr std::size_t kMailboxLimit = 16384; // events between two drains
constexpr int kDrainEveryMs = 33;

// What a person waits for is not held back until the next drain.
bool isUrgent(const Event& event) {
    using namespace zk::trace;
    return event.is<StateChanged, ElectionDecided, EpochAgreed, Serving>();
}

// Returns true if the command makes sense for a lab whose servers are all stopped.
bool appliesToStoppedLab(Verb verb) {
    return verb != Verb::Stop && verb != Verb::Crash && verb != Verb::Pause && verb != Verb::Resume;
}
} // namespace

// Lives on the servers' side: puts events into the mailbox and wakes the GUI thread, once for many.
class LiveEnsemble::Relay : public zk::ensemble::Observer {
  public:
    explicit Relay(LiveEnsemble* owner)
        : limitsTransactions_(!owner->isSimulated()), drainNow_(guarded(owner, [owner] { owner->drain(); })),
          drainSoon_(guarded(owner, [owner] {
              if (!owner->pace_.isActive()) owner->pace_.start();
          })) {}

    void event(const Event& event) override {
        // A burst of writes must not crowd out the events of an election.
        if (zk::trace::isOfTransaction(event) && limitsTransactions_ && ++transactions_ > kMailboxLimit / 4)
            return;
        deliver(event);
    }
    void deliver(const Event& event) {
        const bool first = box_.put(event);
        if (isUrgent(event))
            wake();
        else if (first)
            drainSoon_();
    }
    void changed() override {
        viewChanged_ = true;
        wake();
    }

    zk::ensemble::Mailbox<Event>::Taken take() {
        woken_ = false;
        transactions_ = 0;
        return box_.take();
    }
    bool takeViewChanged() { return viewChanged_.exchange(false); }

  private:
    void wake() {
        if (!woken_.exchange(true)) drainNow_();
    }

    zk::ensemble::Mailbox<Event> box_{kMailboxLimit};
    const bool limitsTransactions_;
    std::atomic<std::size_t> transactions_ = 0; // Counts the events of transactions since the last drain.
    std::atomic<bool> woken_ = false, viewChanged_ = false;
    std::function<void()> drainNow_, drainSoon_;
};

// Filters on the servers' threads, because the mailbox cannot hold all events of a busy lab.
class LiveEnsemble::WriteRelay : public zk::ensemble::Observer {
  public:
    explicit WriteRelay(std::shared_ptr<Relay> relay) : relay_(std::move(relay)) {}

    void start(zk::Sid server, zk::SessionId session) {
        const std::lock_guard lock(mutex_);
        filter_.emplace(server, session);
        started_ = now();
    }
    void event(const Event& event) override {
        const std::lock_guard lock(mutex_);
        std::vector<Event> selected;
        if (filter_) filter_->selectEvents(event, selected);
        for (Event& each : selected) {
            // An event has the time at which its server's turn began, which can precede the request.
            each.at = std::max(each.at, started_);
            relay_->deliver(each);
        }
    }
    void changed() override {}

  private:
    const std::shared_ptr<Relay> relay_;
    std::mutex mutex_;
    std::optional<zk::ensemble::WriteFilter> filter_;
    zk::Instant started_{};
};

LiveEnsemble::LiveEnsemble(std::shared_ptr<zk::ensemble::Ensemble> ensemble, bool attached, QObject* parent)
    : QObject(parent), ensemble_(std::move(ensemble)), attached_(attached),
      relay_(std::make_shared<Relay>(this)) {
    pace_.setSingleShot(true);
    pace_.setInterval(kDrainEveryMs);
    connect(&pace_, &QTimer::timeout, this, &LiveEnsemble::drain);
    watching_ = ensemble_->subscribe(*relay_);
    readView();
}

LiveEnsemble::~LiveEnsemble() {
    Q_EMIT aboutToRelease();
}

std::function<void(zk::Sentence)> LiveEnsemble::reporter(Done done) {
    return guarded(this, [this, done = std::move(done)](const zk::Sentence& problem) {
        if (ensemble_) readView();
        Q_EMIT viewChanged();
        problem.empty() ? Q_EMIT worked() : Q_EMIT refused(fromCore(problem));
        if (done) done(problem.empty());
    });
}

void LiveEnsemble::act(Verb verb, std::int64_t operand, Done done) {
    look();
    Q_EMIT aboutToAct();
    if (view_.hostExited && appliesToStoppedLab(verb))
        Q_EMIT hostNeeded([=](LiveEnsemble& reopened) { reopened.act(verb, operand, done); });
    else if (ensemble_)
        ensemble_->act(verb, operand, reporter(std::move(done)));
}

void LiveEnsemble::actOnAll(Verb verb, Done done) {
    if (view_.hostExited && appliesToStoppedLab(verb))
        Q_EMIT hostNeeded([=](LiveEnsemble& reopened) { reopened.actOnAll(verb, done); });
    else if (ensemble_)
        ensemble_->actOnAll(verb, reporter(std::move(done)));
}

void LiveEnsemble::configure(zk::ensemble::LabChange change, std::function<void(const QString&)> done) {
    if (view_.hostExited)
        Q_EMIT hostNeeded([=](LiveEnsemble& reopened) { reopened.configure(change, done); });
    else if (ensemble_)
        ensemble_->configure(std::move(change), guarded(this, [this, done](const zk::Sentence& problem) {
                                 look();
                                 done(fromCore(problem));
                             }));
}

void LiveEnsemble::resetFrom(std::size_t step, const std::function<void(const QString&)>& done) {
    const auto& steps = zk::ensemble::resetSteps();
    if (step == steps.size()) return done({});
    if (!ensemble_) return done(tr("The lab was closed before its data could be wiped."));

    steps[step](*ensemble_, guarded(this, [this, step, done](const zk::Sentence& problem) {
        if (problem) return done(fromCore(problem));
        resetFrom(step + 1, done);
    }));
}

void LiveEnsemble::actOnLink(zk::ensemble::LinkVerb verb, zk::Sid from, zk::Sid to, Done done) {
    if (ensemble_) ensemble_->actOnLink(verb, from, to, reporter(std::move(done)));
}

void LiveEnsemble::runTo(zk::Instant moment, std::function<void()> done) {
    if (isSimulated()) ensemble_->timeline()->runTo(moment, afterTelling(std::move(done)));
}

void LiveEnsemble::returnTo(zk::Instant moment, std::function<void()> done) {
    if (isSimulated()) ensemble_->timeline()->returnTo(moment, afterTelling(std::move(done)));
}

void LiveEnsemble::readWrites(std::function<void(std::vector<zk::ensemble::LoggedWrite>)> done) {
    if (auto* const simulation = dynamic_cast<zk::ensemble::Scriptable*>(ensemble_.get()))
        simulation->readWrites(guarded(this, std::move(done)));
}

std::function<void()> LiveEnsemble::afterTelling(std::function<void()> done) {
    return guarded(this, [this, done = std::move(done)] {
        drain();
        done();
    });
}

zk::ensemble::Subscription LiveEnsemble::listenToTransactions() {
    if (!ensemble_) return {};
    struct Listening { // which may outlive this
        std::shared_ptr<Relay> relay;
        zk::ensemble::Subscription subscription;
    };
    return std::make_shared<Listening>(Listening{relay_, ensemble_->listenToTransactions(*relay_)});
}

LiveEnsemble::WriteTrace LiveEnsemble::traceWrite(zk::Sid server) {
    struct Tracing {
        std::shared_ptr<WriteRelay> relay;
        zk::ensemble::Subscription subscription;
    };
    const auto relay = std::make_shared<WriteRelay>(relay_);
    return {std::make_shared<Tracing>(
                Tracing{relay, ensemble_ ? ensemble_->listenToTransactions(*relay) : nullptr}),
            [relay, server](zk::SessionId session) { relay->start(server, session); }};
}

void LiveEnsemble::status(zk::Sid sid,
                          std::function<void(const std::optional<zk::admin::NodeStatus>&)> done) {
    if (ensemble_) ensemble_->status(sid, guarded(this, std::move(done)));
}

void LiveEnsemble::statuses(std::function<void(const std::vector<zk::admin::NodeStatus>&)> done) {
    struct Answers {
        std::vector<zk::admin::NodeStatus> all;
        int left = 1; // ours
    };
    const auto answers = std::make_shared<Answers>();
    const auto answered = guarded(this, [answers, done](const std::optional<zk::admin::NodeStatus>& status) {
        if (status) answers->all.push_back(*status);
        if (--answers->left == 0) done(answers->all);
    });
    for (const auto& server : view_.servers)
        if (ensemble_ && server.serving && server.state != zk::trace::ServerState::Paused) {
            ++answers->left;
            ensemble_->status(server.sid, answered);
        }
    answered(std::optional<zk::admin::NodeStatus>());
}

void LiveEnsemble::recentElections(std::function<void(const zk::ensemble::RecentElections&)> done) {
    auto* const memory = dynamic_cast<zk::ensemble::ElectionMemory*>(ensemble_.get());
    if (memory == nullptr) return;
    memory->recentElections(
        guarded(this, [this, done = std::move(done)](const zk::ensemble::RecentElections& recent) {
            drain();
            done(recent);
        }));
}

void LiveEnsemble::shutDown(std::function<void(QString)> done) {
    auto letGo = [this, done](const zk::Sentence& problem) {
        if (!ensemble_) return;
        readView();
        Q_EMIT viewChanged();
        Q_EMIT aboutToRelease();
        watching_.reset();
        // Destroying an ensemble joins its threads, which must not block the GUI thread.
        const auto held = std::make_shared<decltype(ensemble_)>(std::exchange(ensemble_, nullptr));
        const auto destroy = [held, problem] {
            held->reset();
            return problem;
        };
        BackgroundTask::run(this, destroy, [done](const zk::Sentence& why) { done(fromCore(why)); });
    };
    if (!ensemble_) return done({});
    if (attached_) return letGo({});
    ensemble_->actOnAll(Verb::Stop, guarded(this, letGo));
}

void LiveEnsemble::readView() {
    view_ = ensemble_->view();
}

void LiveEnsemble::look() {
    if (!ensemble_) return;
    const zk::ensemble::EnsembleView before = std::exchange(view_, ensemble_->view());
    if (!zk::ensemble::sameButZxids(before, view_)) Q_EMIT viewChanged();
}

void LiveEnsemble::drain() {
    if (!ensemble_) return;
    pace_.stop();
    auto taken = relay_->take();
    const bool stateTold = std::any_of(taken.values.begin(), taken.values.end(), isUrgent);
    if (relay_->takeViewChanged() || stateTold || taken.overflowed) {
        readView();
        Q_EMIT viewChanged();
    }
    if (!taken.values.empty()) Q_EMIT told(taken.values);
    if (taken.overflowed) Q_EMIT missed();
}

} // namespace viv
