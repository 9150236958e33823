#include "ui/replay/models/classroom_ensemble.h"

#include "trace/handover.h"
#include "ui/bridge/text.h"
#include "ui/replay/models/polled_servers.h"
#include "ui/replay/models/value_source.h"
#include "ui/replay/models/write_client.h"

#include <algorithm>
#include <utility>

namespace viv {

using zk::ensemble::LinkVerb;

namespace {

constexpr int kPassMs = 33;
// A message of a lab is animated for at most this long.
constexpr Duration kMessageAnimation = std::chrono::milliseconds(600);
// A lab is busy if it commits this many transactions between two samples, and for some time afterwards.
constexpr std::int64_t kBusyCommits = 3;
constexpr Duration kBusyFor = std::chrono::seconds(1);
// A lab restores its links one at a time. Those that follow each other this closely count as one action.
constexpr Duration kSameRestoration = std::chrono::seconds(1);
// A lab lists its new members at most this long after a handover.
constexpr Duration kMembersDelay = std::chrono::seconds(5);

// Returns the servers with each voter that has joined since `scene` as a non-member, which is how it first
// synchronised. If there has been an election since, its vote has counted, and the servers are unchanged.
std::vector<zk::ensemble::ServerView> withJoinersAsNonMembers(std::vector<zk::ensemble::ServerView> servers,
                                                              const ElectionScene& scene) {
    const auto wasServing = [&scene](Sid sid) {
        const auto found = scene.servers.find(sid);
        return found != scene.servers.end() && found->second.phase == zk::ensemble::Phase::Broadcast;
    };
    const auto stillLeads = [&](const zk::ensemble::ServerView& server) {
        return server.state == zk::trace::ServerState::Leading && wasServing(server.sid) &&
               scene.servers.at(server.sid).epoch == server.epoch;
    };
    if (std::ranges::none_of(servers, stillLeads)) return servers;

    for (zk::ensemble::ServerView& server : servers)
        if (zk::ensemble::isAwake(server.state) && !scene.isVoter(server.sid) && !wasServing(server.sid))
            server.observer = true;
    return servers;
}

} // namespace

ClassroomEnsemble::ClassroomEnsemble(LiveEnsemble& ensemble, std::shared_ptr<zk::ensemble::Dialer> dialer,
                                     TimeSource time)
    : ensemble_(&ensemble), transactions_(ensemble.listenToTransactions()), dialer_(std::move(dialer)),
      simulated_(ensemble.isSimulated()), playback_(recording_),
      isDrivenExternally_(time == TimeSource::External) {
    begin(ensemble.view(), simulated_ ? Instant() : LiveEnsemble::now());

    connect(&ensemble, &LiveEnsemble::told, &recording_, &Recording::recordEvents);
    values_ = std::make_unique<ValueSource>(ensemble, recording_);
    connect(&ensemble, &LiveEnsemble::viewChanged, this, &ClassroomEnsemble::followView);
    connect(&ensemble, &LiveEnsemble::missed, this, &ClassroomEnsemble::onMissed);
    connect(&ensemble, &LiveEnsemble::refused, this, &ClassroomEnsemble::actionFailed);
    connect(&ensemble, &LiveEnsemble::aboutToRelease, this, &ClassroomEnsemble::cancelWrites);
    connect(&recording_, &Recording::changed, this, &ClassroomEnsemble::writeAfterElection,
            Qt::QueuedConnection);
    connect(&playback_, &Playback::eventsNeeded, this, &ClassroomEnsemble::runTo);

    playback_.seek(recording_.start());
    if (simulated_) return;

    recording_.keepElections();
    connect(&ensemble, &LiveEnsemble::told, &recording_, &Recording::correctSampledLogs);
    viewed_ = recording_.start();
    // A replay then starts with the zxids that the servers had when the user acted.
    connect(&ensemble, &LiveEnsemble::aboutToAct, this, &ClassroomEnsemble::sample);
    ensemble.recentElections([alive = QPointer(this)](const zk::ensemble::RecentElections& recent) {
        if (alive) alive->prepend(recent);
    });

    pass_.setSingleShot(true);
    pass_.setInterval(kPassMs);
    connect(&pass_, &QTimer::timeout, this, [this] { recording_.extendTo(LiveEnsemble::now()); });
    connect(&playback_, &Playback::moved, this, &ClassroomEnsemble::passTime);

    playback_.setPace(Playback::Pace::Reading);
    playback_.follow();
}

void ClassroomEnsemble::begin(const zk::ensemble::EnsembleView& view, Instant at) {
    recording_.begin(view.servers, at);
    cuts_ = view.cuts;
    restoring_ = {};
    for (const auto& [from, to] : cuts_)
        recording_.setLink({at, from, to, true});
}

void ClassroomEnsemble::followView() {
    if (simulated_) return recording_.setServers(ensemble_->view().servers, recording_.start());
    // A process that exits does not report that its servers have stopped.
    if (ensemble_->view().hostExited) return onMissed();
    const Instant unchangedAt = std::exchange(viewed_, LiveEnsemble::now());
    recordView(ensemble_->view(), unchangedAt, viewed_);
}

// Records the changes to a lab's members and links, which its menus and other programs can also make. They
// happened between the two times, and must precede the events that they made possible.
void ClassroomEnsemble::recordView(const zk::ensemble::EnsembleView& view, Instant unchangedAt, Instant at) {
    const Instant earliest = unchangedAt + Duration(1);
    const Instant changedAt = std::min(earliest, handoverBefore(view, at).value_or(earliest));
    // A server can start, synchronise and become a voter between two views. It must not count before that.
    recording_.setServers(withJoinersAsNonMembers(view.servers, recording_.sceneAt(recording_.end())),
                          changedAt);
    recording_.setServers(view.servers, at);

    std::vector<zk::ensemble::Link> changed;
    std::ranges::set_symmetric_difference(cuts_, view.cuts, std::back_inserter(changed));
    cuts_ = view.cuts;
    if (changed.empty()) return;

    const bool continues = restoring_.until != zk::kNever && earliest - restoring_.until < kSameRestoration;
    const Instant restoredAt = continues ? restoring_.from : earliest;
    restoring_ = {restoredAt, at};
    for (const zk::ensemble::Link& link : changed) {
        const bool cut = cuts_.contains(link);
        if (cut) restoring_ = {}; // This link must not be restored before it was cut.
        recording_.setLink({cut ? at : restoredAt, link.from, link.to, cut});
    }
}

// If the view has just removed a leader, returns the time before its handover. The removal was committed by
// then, so the replay of the handover must not count that server.
std::optional<Instant> ClassroomEnsemble::handoverBefore(const zk::ensemble::EnsembleView& view,
                                                         Instant at) const {
    // A removal that is already recorded must not move later changes of the members back to its handover.
    const ElectionScene latest = recording_.sceneAt(recording_.end());
    std::optional<Instant> before;
    const auto& events = recording_.events();
    for (auto event = events.rbegin(); event != events.rend() && at - event->at < kMembersDelay; ++event) {
        const auto* const changed = event->as<zk::trace::StateChanged>();
        if (changed == nullptr || !zk::trace::isHandover(*changed)) continue;

        const Instant moment = event->at - Duration(1);
        const auto& servers = recording_.sceneAt(moment).servers;
        const auto found = servers.find(event->server);
        if (found == servers.end() || !found->second.vote) continue;

        const Sid leader = found->second.vote.value().leader;
        const auto now = std::ranges::find(view.servers, leader, &zk::ensemble::ServerView::sid);
        if (latest.isVoter(leader) && (now == view.servers.end() || now->observer)) before = moment;
    }
    return before;
}

// Puts what the lab remembers before the events that have been recorded since the console attached to it.
void ClassroomEnsemble::prepend(const zk::ensemble::RecentElections& recent) {
    const zk::recording::Recorded since = recording_.toRecorded(recording_.end());
    if (!ensemble_ || recent.views.empty() || recent.views.front().at >= since.start) return;

    const bool followed = playback_.isFollowing();
    playback_.pause();

    std::vector<zk::trace::Event> events;
    std::ranges::copy_if(recent.events, std::back_inserter(events),
                         [&](const auto& event) { return event.at < since.start; });
    events.insert(events.end(), since.events.begin(), since.events.end());

    begin(recent.views.front().view, recent.views.front().at);
    for (const auto& [unchangedAt, at, view] : recent.views) {
        recordView(view, unchangedAt, at);
        std::ranges::copy(Recording::samplesOf(view.servers, at), std::back_inserter(events));
    }
    recording_.recordEvents(events);
    recording_.correctSampledLogs(events);

    followView();
    if (followed) playback_.follow();
}

void ClassroomEnsemble::sample() {
    if (!ensemble_ || simulated_) return;

    viewed_ = LiveEnsemble::now();
    std::map<Sid, zk::Zxid> zxids;
    for (const zk::ensemble::ServerView& server : ensemble_->view().servers) {
        if (server.state == zk::trace::ServerState::Crashed) correctCrash(server);
        if (!server.serving) continue;
        zxids[server.sid] = server.zxid;

        const auto before = sampled_.find(server.sid);
        const bool isBusy = before != sampled_.end() && before->second.epoch() == server.zxid.epoch() &&
                            server.zxid.value - before->second.value >= kBusyCommits;
        if (isBusy) busyUntil_ = viewed_ + kBusyFor;
    }

    if (!isOnScreen_ || viewed_ < busyUntil_ || !writers_.empty())
        transactions_.reset();
    else if (!transactions_)
        transactions_ = ensemble_->listenToTransactions();

    if (std::exchange(sampled_, zxids) != zxids) {
        recording_.sample(ensemble_->view().servers, viewed_);
        if (labSession_ && (isOnScreen_ || !recording_.values().writes.empty()))
            values_->readLab(*labSession_);
    }
    // An election without a result ends, and a write stalls, only when enough time has passed.
    if (isOnScreen_ && std::ranges::any_of(recording_.replays(), &Replay::inProgress))
        recording_.extendTo(viewed_);
}

// The event of a crash has the last applied zxid. The lab finds the end of the server's log only afterwards.
void ClassroomEnsemble::correctCrash(const zk::ensemble::ServerView& server) {
    const auto changes = recording_.changes().find(server.sid);
    if (changes == recording_.changes().end() || changes->second.empty()) return;
    zk::trace::Event event = recording_.events()[changes->second.back()];
    auto& change = std::get<zk::trace::StateChanged>(event.what);
    if (change.state != zk::trace::ServerState::Crashed || change.zxid >= server.zxid) return;
    change.zxid = server.zxid;
    recording_.recordEvents({event});
}

// Servers report no events while they wait, so the recording is extended to let their timeouts count down.
void ClassroomEnsemble::passTime() {
    if (!pass_.isActive() && isAnimated()) pass_.start();
}

bool ClassroomEnsemble::isAnimated() const {
    if (!isOnScreen_ || !playback_.isFollowing()) return false;
    const auto& messages = recording_.messages();
    return scene().waitsAt(playback_.moment()) ||
           (!messages.empty() && playback_.moment() - messages.back().sent < kMessageAnimation);
}

ClassroomEnsemble::ClassroomEnsemble(const zk::recording::Recorded& recorded)
    : simulated_(false), playback_(recording_) {
    recording_.begin(recorded);
    playback_.seek(recording_.start());
}

ClassroomEnsemble::ClassroomEnsemble(zk::health::MonitorService& monitors, const zk::client::Options& remote)
    : simulated_(false), playback_(recording_),
      polled_(std::make_unique<PolledServers>(monitors, remote, recording_)) {
    playback_.seek(recording_.start());
    playback_.follow();
}

ClassroomEnsemble::~ClassroomEnsemble() = default;

zk::recording::Recorded ClassroomEnsemble::toRecorded() const {
    return recording_.toRecorded(simulated_ ? playback_.seen() : recording_.end());
}

std::vector<const Replay*> ClassroomEnsemble::replays() const {
    std::vector<const Replay*> all = recording_.replays();
    if (simulated_)
        std::erase_if(all, [this](const Replay* replay) { return replay->from() > playback_.seen(); });
    return all;
}

void ClassroomEnsemble::setOnScreen(bool watched) {
    if (polled_) return polled_->setPolling(watched);
    if (simulated_ || !ensemble_) return;
    isOnScreen_ = watched;
    if (watched && labSession_) values_->readLab(*labSession_);
    ensemble_->look();
    sample();
    recording_.extendTo(viewed_);
}

// --- Time ---

void ClassroomEnsemble::runTo(Instant until) {
    const bool isAdvancing = requestedUntil_ > recording_.end();
    if (!simulated_ || !ensemble_ || isDrivenExternally_ || awaitedRewinds_ > 0 || isAdvancing ||
        until <= requestedUntil_)
        return;
    if (std::ranges::any_of(writers_, &WriteClient::isPreparing)) return;
    requestedUntil_ = until;
    ensemble_->runTo(until, whileAlive([this, until] { recording_.extendTo(until); }));
}

void ClassroomEnsemble::catchUp(Instant until, const std::vector<Recording::Link>& links,
                                std::function<void()> done) {
    if (!ensemble_) return;
    values_->readSimulation();
    ensemble_->runTo(until, whileAlive([this, until, links, done = std::move(done)] {
                         if (!isDrivenExternally_) return; // The user has left the lesson in the meantime.
                         for (const Recording::Link& link : links)
                             recording_.setLink(link);
                         recording_.extendTo(until);
                         done();
                     }));
}

// Some events were lost, so this resynchronises with the states that the servers report now.
void ClassroomEnsemble::onMissed() {
    const Instant now = simulated_ ? recording_.end() : LiveEnsemble::now();
    std::vector<zk::trace::Event> states;
    for (const auto& server : ensemble_->view().servers)
        if (const auto& known = recording_.sceneAt(now).servers;
            known.contains(server.sid) && known.at(server.sid).state != server.state)
            states.push_back(
                {now, {}, server.sid, zk::trace::StateChanged{server.state, server.zxid, server.epoch, {}}});
    recording_.recordEvents(states);
}

// --- Actions ---

// Performs an action. A simulation is first rewound to the playback position, and continues from there.
void ClassroomEnsemble::runAction(std::function<void(Instant)> act, bool alwaysForks) {
    if (!ensemble_) return;
    if (!simulated_) {
        if (isOnScreen_) playback_.follow();
        return act(LiveEnsemble::now());
    }
    if (switching_) return afterPendingCalls([this, act, alwaysForks] { runAction(act, alwaysForks); });

    const Instant moment = playback_.moment(), seen = playback_.seen();
    // While a rewind is pending, the later events have already been dealt with.
    const bool forks =
        offersForks() && awaitedRewinds_ == 0 && (alwaysForks || recording_.hasAnythingBetween(moment, seen));
    if (forks && !endings_.canFork(recording_))
        return Q_EMIT actionFailed(
            tr("Cannot start another ending: at most %1 are kept, and the others all have "
               "unsaved notes. Switch to one of them, and save it or delete its notes.")
                .arg(Endings::kMaxEndings));

    const bool leavesLesson = std::exchange(isDrivenExternally_, false);
    if (leavesLesson) Q_EMIT userTookOver();
    Q_EMIT aboutToAct();
    ++awaitedRewinds_;
    // The rewind expires the client's session. Reconnecting would advance the time before the action.
    cancelWrites();

    const auto restore = forks ? forkable_->saveHistory(seen) : nullptr;
    ensemble_->returnTo(moment, whileAlive([this, moment, seen, restore, leavesLesson, act = std::move(act)] {
                            const int previous = endings_.current().number;
                            const auto removed =
                                restore ? endings_.fork({recording_.contents(seen), restore}, moment)
                                        : std::nullopt;

                            recording_.cutAfter(moment);
                            cancelWrites(); // An earlier pending action may have created another.
                            if (playback_.pace() != Playback::Pace::Continuous) playback_.seek(moment);

                            act(moment);
                            continueFrom(moment);

                            if (!restore) return;
                            Q_EMIT endingChanged();
                            if (!leavesLesson) Q_EMIT forked(previous, removed.value_or(0));
                        }));
}

// Calls `next` once the simulation has processed all earlier calls and their events are in the recording.
void ClassroomEnsemble::afterPendingCalls(std::function<void()> next) {
    ensemble_->runTo({}, whileAlive(std::move(next)));
}

void ClassroomEnsemble::continueFrom(Instant moment) {
    --awaitedRewinds_;
    requestedUntil_ = moment;
    runTo(moment + 2 * Playback::kAhead);
}

std::vector<zk::ensemble::ServerView> ClassroomEnsemble::servers() const {
    return ensemble_ && !simulated_ ? ensemble_->view().servers : scene().views();
}

zk::ensemble::Links ClassroomEnsemble::cuts() const {
    return ensemble_ && !simulated_ ? ensemble_->view().cuts : cutsOf(scene());
}

void ClassroomEnsemble::act(Verb verb, Sid sid) {
    runAction([this, verb, sid](Instant) { ensemble_->act(verb, sid); });
}

void ClassroomEnsemble::actOnAll(Verb verb) {
    runAction([this, verb](Instant) { ensemble_->actOnAll(verb); });
}

void ClassroomEnsemble::setOneWay(Sid from, Sid to, bool cut, Instant at, const std::function<void()>& done) {
    if (cuts().contains({from, to}) == cut) return done();
    ensemble_->actOnLink(cut ? LinkVerb::Cut : LinkVerb::Heal, from, to,
                         [this, alive = QPointer(this), from, to, cut, at, done](bool worked) {
                             if (!alive) return;
                             if (worked && simulated_) recording_.setLink({at, from, to, cut});
                             done();
                         });
}

void ClassroomEnsemble::setLinks(const Links& links, bool cut) {
    runAction([this, links, cut](Instant at) {
        for (const auto& [one, other] : links) {
            setOneWay(one, other, cut, at);
            setOneWay(other, one, cut, at);
        }
    });
}

void ClassroomEnsemble::isolate(Sid sid, bool cut) {
    Links links;
    for (const zk::ensemble::ServerView& other : servers())
        if (other.sid != sid) links.emplace_back(sid, other.sid);
    setLinks(links, cut);
}

void ClassroomEnsemble::healAll() {
    Links links;
    for (const auto& [from, to] : cuts())
        links.emplace_back(from, to);
    setLinks(links, false);
}

// --- Endings ---

void ClassroomEnsemble::enableForks(const std::shared_ptr<zk::ensemble::Ensemble>& ensemble) {
    forkable_ = std::dynamic_pointer_cast<zk::ensemble::Forkable>(ensemble);
}

void ClassroomEnsemble::takeOver() {
    if (isDrivenExternally_) runAction([](Instant) {});
}

void ClassroomEnsemble::fork() {
    if (!offersForks()) return;
    runAction([](Instant) {}, true);
    playback_.pause();
}

void ClassroomEnsemble::switchToEnding(int number) {
    if (!offersForks()) return;
    if (awaitedRewinds_ > 0) return afterPendingCalls([this, number] { switchToEnding(number); });
    if (endings_.find(number) == nullptr || number == endings_.current().number) return;

    playback_.pause();
    cancelWrites();
    ++awaitedRewinds_;
    switching_ = true;

    afterPendingCalls([this, number] {
        const Instant seen = playback_.seen();
        Endings::Saved next =
            endings_.switchTo(number, {recording_.contents(seen), forkable_->saveHistory(seen)});
        next.restore();
        recording_.restore(std::move(next.contents));

        playback_.pauseAtEnd();
        switching_ = false;
        continueFrom(recording_.end());
        Q_EMIT endingChanged();
    });
}

} // namespace viv
