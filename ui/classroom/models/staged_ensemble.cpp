#include "ui/classroom/models/staged_ensemble.h"

#include "ui/bridge/text.h"
#include "ui/classroom/models/polled_servers.h"

#include <algorithm>
#include <utility>

namespace viv {

using zk::ensemble::LinkVerb;

namespace {

constexpr int kPassMs = 33;

} // namespace

StagedEnsemble::StagedEnsemble(LiveEnsemble& ensemble, std::shared_ptr<zk::ensemble::Dialer> dialer,
                               Time time)
    : ensemble_(&ensemble), transactions_(ensemble.listenToTransactions()), dialer_(std::move(dialer)),
      simulated_(ensemble.isSimulated()), playback_(recording_), led_(time == Time::Led) {
    recording_.begin(ensemble.view().servers, simulated_ ? Instant() : LiveEnsemble::now());
    for (const auto& [from, to] : ensemble.view().cuts)
        recording_.setLink({recording_.start(), from, to, true});
    connect(&ensemble, &LiveEnsemble::told, &recording_, &Recording::take);
    connect(&ensemble, &LiveEnsemble::viewChanged, this,
            [this] { recording_.setServers(ensemble_->view().servers); });
    connect(&ensemble, &LiveEnsemble::missed, this, &StagedEnsemble::onMissed);
    connect(&ensemble, &LiveEnsemble::refused, this, &StagedEnsemble::said);
    connect(&playback_, &Playback::needed, this, &StagedEnsemble::runTo);
    playback_.seek(recording_.start());
    if (simulated_) return;
    cuts_ = ensemble.view().cuts;
    connect(&ensemble, &LiveEnsemble::viewChanged, this, &StagedEnsemble::followCuts);
    pass_.setSingleShot(true);
    pass_.setInterval(kPassMs);
    connect(&pass_, &QTimer::timeout, this, [this] { recording_.reach(LiveEnsemble::now()); });
    connect(&playback_, &Playback::moved, this, &StagedEnsemble::passTime);
    playback_.setFollows(true);
}

// Records the changes to a lab's links, which the lab's menus and other programs can also make.
void StagedEnsemble::followCuts() {
    const zk::ensemble::Links before = std::exchange(cuts_, ensemble_->view().cuts);
    std::vector<zk::ensemble::Link> changed;
    std::ranges::set_symmetric_difference(before, cuts_, std::back_inserter(changed));
    const Instant at = LiveEnsemble::now();
    for (const zk::ensemble::Link& link : changed)
        recording_.setLink({at, link.from, link.to, cuts_.contains(link)});
}

// Servers report no events while they wait, so the recording is extended to let their timeouts count down.
void StagedEnsemble::passTime() {
    if (!pass_.isActive() && awaitsTimeout()) pass_.start();
}

bool StagedEnsemble::awaitsTimeout() const {
    return transactions_ && playback_.follows() && scene().waitsAt(playback_.moment());
}

StagedEnsemble::StagedEnsemble(const zk::recording::Recorded& recorded)
    : simulated_(false), playback_(recording_) {
    recording_.begin(recorded);
    playback_.seek(recording_.start());
}

StagedEnsemble::StagedEnsemble(zk::health::MonitorService& monitors, const zk::client::Options& remote)
    : simulated_(false), playback_(recording_),
      polled_(std::make_unique<PolledServers>(monitors, remote, recording_)) {
    playback_.seek(recording_.start());
    playback_.setFollows(true);
}

StagedEnsemble::~StagedEnsemble() = default;

zk::recording::Recorded StagedEnsemble::kept() const {
    return recording_.kept(simulated_ ? playback_.seen() : recording_.end());
}

void StagedEnsemble::setWatched(bool watched) {
    if (polled_) return polled_->setPolling(watched);
    if (simulated_ || !ensemble_ || watched == (transactions_ != nullptr)) return;
    if (!watched) return transactions_.reset();
    transactions_ = ensemble_->listenToTransactions();
    ensemble_->look();
    std::vector<zk::trace::Event> reached; // Catches up on commits made while the ensemble was hidden.
    for (const auto& server : ensemble_->view().servers)
        reached.push_back({LiveEnsemble::now(), {}, server.sid, zk::trace::Committed{server.zxid}});
    recording_.take(reached);
}

// --- Time ---

void StagedEnsemble::runTo(Instant until) {
    const bool isAdvancing = asked_ > recording_.end();
    if (!simulated_ || !ensemble_ || led_ || turning_ > 0 || isAdvancing || until <= asked_) return;
    asked_ = until;
    ensemble_->runTo(until, whileHere([this, until] { recording_.reach(until); }));
}

void StagedEnsemble::catchUp(Instant until, const std::vector<Recording::Link>& links,
                             std::function<void()> done) {
    if (!ensemble_) return;
    ensemble_->runTo(until, whileHere([this, until, links, done = std::move(done)] {
                         if (!led_) return; // The user has left the lesson in the meantime.
                         for (const Recording::Link& link : links)
                             recording_.setLink(link);
                         recording_.reach(until);
                         done();
                     }));
}

// Some events were lost, so this resynchronises with the states that the servers report now.
void StagedEnsemble::onMissed() {
    const Instant now = simulated_ ? recording_.end() : LiveEnsemble::now();
    std::vector<zk::trace::Event> states;
    for (const auto& server : ensemble_->view().servers)
        if (recording_.sceneAt(now).servers.at(server.sid).state != server.state)
            states.push_back(
                {now, {}, server.sid, zk::trace::StateChanged{server.state, server.zxid, server.epoch, {}}});
    recording_.take(states);
}

// --- Actions ---

// Performs an action. A simulation is first rewound to the playback position, and continues from there.
void StagedEnsemble::now(std::function<void(Instant)> act, bool alwaysForks) {
    if (!ensemble_) return;
    if (!simulated_) return act(LiveEnsemble::now());
    if (switching_) return afterPendingCalls([this, act, alwaysForks] { now(act, alwaysForks); });
    const Instant moment = playback_.moment(), seen = playback_.seen();
    // While a rewind is pending, the later events have already been dealt with.
    const bool forks =
        offersForks() && turning_ == 0 && (alwaysForks || recording_.hasAnythingBetween(moment, seen));
    if (forks && !endings_.canFork(recording_))
        return Q_EMIT said(tr("Cannot start another ending: at most %1 are kept, and the others all have "
                              "unsaved notes. Switch to one of them, and save it or delete its notes.")
                               .arg(Endings::kMost));
    if (std::exchange(led_, false)) Q_EMIT tookOver();
    ++turning_;
    // The rewind expires the client's session. Reconnecting would advance the time before the action.
    client_.reset();
    const auto restore = forks ? forkable_->saveHistory(seen) : nullptr;
    ensemble_->returnTo(moment, whileHere([this, moment, seen, restore, act = std::move(act)] {
                            const int previous = endings_.current().number;
                            const auto removed =
                                restore ? endings_.fork({recording_.contents(seen), restore}, moment)
                                        : std::nullopt;
                            recording_.cutAfter(moment);
                            client_.reset(); // An earlier pending action may have created another.
                            act(moment);
                            continueFrom(moment);
                            if (!restore) return;
                            Q_EMIT endingChanged();
                            Q_EMIT forked(previous, removed.value_or(0));
                        }));
}

// Calls `next` once the simulation has processed all earlier calls and their events are in the recording.
void StagedEnsemble::afterPendingCalls(std::function<void()> next) {
    ensemble_->runTo({}, whileHere(std::move(next)));
}

void StagedEnsemble::continueFrom(Instant moment) {
    --turning_;
    asked_ = moment;
    runTo(moment + 2 * Playback::kAhead);
}

void StagedEnsemble::act(Verb verb, Sid sid) {
    now([this, verb, sid](Instant) { ensemble_->act(verb, sid); });
}

void StagedEnsemble::actOnAll(Verb verb) {
    now([this, verb](Instant) { ensemble_->actOnAll(verb); });
}

void StagedEnsemble::setOneWay(Sid from, Sid to, bool cut, Instant at) {
    if (scene().cuts.contains({from, to}) == cut) return;
    ensemble_->actOnLink(cut ? LinkVerb::Cut : LinkVerb::Heal, from, to,
                         [this, from, to, cut, at](bool worked) {
                             if (worked && simulated_) recording_.setLink({at, from, to, cut});
                         });
}

void StagedEnsemble::setLinks(const Links& links, bool cut) {
    now([this, links, cut](Instant at) {
        for (const auto& [one, other] : links)
            setOneWay(one, other, cut, at), setOneWay(other, one, cut, at);
    });
}

void StagedEnsemble::isolate(Sid sid, bool cut) {
    Links links;
    for (const auto& [other, server] : scene().servers)
        if (other != sid) links.emplace_back(sid, other);
    setLinks(links, cut);
}

void StagedEnsemble::healAll() {
    const auto& cuts = scene().cuts;
    setLinks({cuts.begin(), cuts.end()}, false);
}

Session* StagedEnsemble::client() {
    if (lent_ != nullptr) return lent_;
    if (client_ != nullptr || dialer_ == nullptr) return client_.get();
    zk::client::Options options;
    for (const auto& server : ensemble_->view().servers)
        options.connect.servers.push_back({server.host, server.clientPort});
    client_ = std::make_unique<Session>(*dialer_, options);
    return client_.get();
}

void StagedEnsemble::createZnode() {
    now([this](Instant) {
        Session* const creates = client();
        if (creates == nullptr) return;
        creates->create("/znode-", {}, zk::jute::CreateMode::PersistentSequential, this,
                        [this](const zk::Result<zk::client::Created>& made) {
                            if (!made) Q_EMIT said(failureSentence(Deed::Create, "/znode-", made.error()));
                        });
    });
}

// --- Endings ---

void StagedEnsemble::enableForks(const std::shared_ptr<zk::ensemble::Ensemble>& ensemble) {
    forkable_ = std::dynamic_pointer_cast<zk::ensemble::Forkable>(ensemble);
}

void StagedEnsemble::fork() {
    if (!offersForks()) return;
    now([](Instant) {}, true);
    playback_.pause();
}

void StagedEnsemble::switchToEnding(int number) {
    if (!offersForks()) return;
    if (turning_ > 0) return afterPendingCalls([this, number] { switchToEnding(number); });
    if (endings_.find(number) == nullptr || number == endings_.current().number) return;
    playback_.pause();
    client_.reset();
    ++turning_;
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
