#include "sim/machine.h"

#include "base/assert.h"
#include "server/recovery.h"

#include <algorithm>

namespace zk::sim {

namespace {

storage::StoreOptions storeOptions(const config::ServerConfig& config) {
    storage::StoreOptions options;
    options.dataDir = config.dataDir;
    options.preallocateBytes = config.preallocateKilobytes * 1024;
    options.canRejoin = !config.standalone();
    return options;
}

// The duty must be part of a divided batch.
bool needsSyncOnLogThread(const server::StoreDuty& duty) {
    return !server::isBackgroundDuty(duty) && !std::holds_alternative<server::RollLog>(duty);
}

} // namespace

World::World(WorldOptions options)
    : options_(options), rng_(options.seed), network_(options.network, scheduler_, rng_.fork(), *this) {
    std::set<Sid> voters;
    for (Sid sid = 1; sid <= options.servers; ++sid)
        voters.insert(sid);
    const int count = std::max(options.servers + options.observers + options.spares + options.joiners, 1);
    for (Sid sid = 1; sid <= count; ++sid) {
        machines_.emplace_back(std::make_unique<Machine>(sid, *this));
        list(sid, voters);
    }
}

World::~World() = default;

void World::list(Sid sid, const std::set<Sid>& voters) {
    machine(sid).voters = voters;
    machine(sid).config = configOf(machine(sid));
}

const std::set<Sid>& World::listed(Sid sid) const {
    return machine(sid).voters;
}

std::set<Sid> World::spares() const {
    std::set<Sid> spares;
    for (Sid number = 1; number <= options_.spares; ++number)
        spares.insert(options_.servers + options_.observers + number);
    return spares;
}

config::ServerConfig World::configOf(const Machine& at) const {
    config::ServerConfig config;
    config.dataDir = "/server" + std::to_string(at.sid);
    config.tickTime = options_.tick;
    config.initLimit = options_.initLimit;
    config.syncLimit = options_.syncLimit;
    config.snapCount = options_.snapCount;
    config.commitLogCount = options_.commitLogCount;
    config.buffers = options_.buffers;
    config.preallocateKilobytes = 16;
    config.maxClientCnxns = 0;
    config.extendedTypes = true;
    config.readOnlyMode = options_.readOnlyMode;
    config.electionWay = options_.electionWay;
    config.containerCheckInterval = std::chrono::milliseconds(300);
    const auto add = [&config](Sid sid, config::Role role) {
        config::Server server;
        server.sid = sid;
        server.quorum = {"127.0.0.1", static_cast<std::uint16_t>(2887 + sid)};
        server.election = {"127.0.0.1", static_cast<std::uint16_t>(3887 + sid)};
        server.role = role;
        config.servers[sid] = server;
    };
    for (const Sid sid : at.voters)
        add(sid, config::Role::Participant);
    for (Sid sid = options_.servers + 1; sid <= options_.servers + options_.observers; ++sid)
        add(sid, config::Role::Observer);
    if (options_.joiners > 0) {
        if (!config.servers.contains(at.sid))
            add(at.sid, at.sid % 2 == 0 ? config::Role::Observer : config::Role::Participant);
        for (auto& [sid, server] : config.servers)
            server.client = config::Endpoint{"127.0.0.1", static_cast<std::uint16_t>(2180 + sid)};
        config.reconfigEnabled = config.skipAcl = true;
        config.standaloneEnabled = false;
    }
    if (!config.servers.empty()) config.self = at.sid;
    if (options_.configure) options_.configure(config);
    return config;
}

World::Machine& World::machine(Sid sid) const {
    ZK_ASSERT(sid >= 1 && static_cast<std::size_t>(sid) <= machines_.size());
    return *machines_[static_cast<std::size_t>(sid - 1)];
}

std::vector<Sid> World::servers() const {
    std::vector<Sid> sids;
    for (const auto& each : machines_)
        sids.push_back(each->sid);
    return sids;
}

bool World::isUp(Sid sid) const {
    return sid >= 1 && static_cast<std::size_t>(sid) <= machines_.size() && machine(sid).node != nullptr;
}
bool World::isPaused(Sid sid) const {
    return machine(sid).paused;
}
const server::Node* World::node(Sid sid) const {
    return machine(sid).node.get();
}

void World::start(Sid sid) {
    if (const auto booted = boot(sid); !booted)
        faults_.push_back("server " + std::to_string(sid) + " cannot start: " + booted.error().message());
}

Result<void> World::boot(Sid sid) {
    Machine& at = machine(sid);
    if (at.node) return {};
    mendDisk(sid);
    at.seen = options_.disk ? options_.disk(sid, *at.disk) : nullptr;
    auto store = storage::Store::open(at.seen ? *at.seen : *at.disk, storeOptions(at.config));
    if (!store) return store.error();
    auto recovered = server::recover(**store, at.config);
    if (!recovered) return recovered.error();

    // A rejoin would hide a bug that makes the server's own files unusable.
    const auto& loss = (*store)->loss();
    if (loss && !at.hasLostData && options_.endsAtFault) return *loss;

    at.store = std::move(*store);
    ++at.life;
    at.paused = false;
    at.wakeAt = at.delayedSince = at.backgroundSince = kNever;
    if (at.config.servers.contains(sid)) at.addresses[sid] = at.config.servers.at(sid);
    at.node = std::make_unique<server::Node>(at.config, std::move(*recovered), rng_.next(), at);
    turn(sid, [this, &at](server::Node& node) { node.start(scheduler_.now(), wallOf(at)); });
    network_.started(sid);
    return {};
}

void World::stop(Sid sid) {
    Machine& at = machine(sid);
    resume(sid);
    turn(sid, [](server::Node& node) { node.stop(); });
    while (at.node && !at.batch.empty())
        workDisk(sid); // the process waits for it
    while (at.node && !at.background.empty())
        turn(sid, [this, &at](server::Node&) { workBackground(at); });
    if (!at.node) return;
    at.node.reset();
    network_.crashed(sid);
    forgetClients(sid);
    at.store.reset();
}

// At once; false where there is none.
bool World::endProcess(Sid sid) {
    Machine& at = machine(sid);
    if (!at.node) return false;
    at.node.reset();
    at.paused = false;
    at.putOff.clear();
    network_.crashed(sid);
    forgetClients(sid);
    // The batch that was under way stopped at some operation of its own.
    if (!at.batch.empty() && !options_.losesUnsynced) {
        at.disk->failAt(at.disk->operations() + 1 + rng_.below(4), storage::Fault::Crash);
        (void)server::perform(*at.store, at.config, at.batch);
    }
    at.batch.clear();
    at.background.clear();
    at.disk->crash(); // The store must not write as it does at a clean stop.
    at.store.reset();
    return true;
}

void World::crash(Sid sid) {
    if (!endProcess(sid)) return;
    auto& disk = machine(sid).disk; // what was never synced may or may not survive
    disk = options_.losesUnsynced ? disk->survivors() : disk->survivors(rng_.next());
}

void World::crashStarting(Sid sid) {
    Machine& at = machine(sid);
    if (at.node) return;
    mendDisk(sid); // otherwise boot() would, and take the crash back as well
    at.disk->failAt(at.disk->operations() + 1 + rng_.below(60), storage::Fault::Crash);
    if (boot(sid)) return crash(sid);
    at.disk = at.disk->survivors(rng_.next());
}

void World::kill(Sid sid) {
    if (endProcess(sid)) machine(sid).disk->goOn();
}

void World::failDisk(Sid sid) {
    Machine& at = machine(sid);
    if (!at.node) return;
    at.diskFails = true;
    const storage::Fault fault = rng_.chance(0.5) ? storage::Fault::Tear : storage::Fault::Fail;
    at.disk->failAt(at.disk->operations() + 1 + rng_.below(20), fault);
}

void World::mendDisk(Sid sid) {
    Machine& at = machine(sid);
    if (std::exchange(at.diskFails, false)) at.disk->goOn();
}

Result<server::AtRestResult> World::workAtRest(Sid sid, server::AtRest what) {
    Machine& at = machine(sid);
    ZK_ASSERT(!at.node);
    // Opening the store repairs a torn log. A look uses a copy, so that the server's next start does that.
    const auto copy = what == server::AtRest::Inspect ? at.disk->survivors() : nullptr;
    return server::workAtRest(copy ? *copy : *at.disk, storeOptions(at.config), at.config, what,
                              scheduler_.wall());
}

void World::pause(Sid sid) {
    if (isUp(sid)) machine(sid).paused = true;
}

void World::resume(Sid sid) {
    Machine& at = machine(sid);
    if (!at.paused) return;
    at.paused = false;
    for (auto& input : std::exchange(at.putOff, {}))
        turn(sid, std::move(input));
    if (options_.network.bandwidthTo.contains(sid)) network_.readOn();
}

void World::turn(Sid sid, std::function<void(server::Node&)> input) {
    Machine& at = machine(sid);
    if (!at.node) return;
    if (at.paused) {
        at.putOff.push_back(std::move(input));
        return;
    }
    try {
        at.node->tick(scheduler_.now(), wallOf(at));
        input(*at.node);
        perform(at, at.node->take());
        if (turnListener_) turnListener_(sid, *at.node);
    } catch (const BrokenPromise& broken) {
        faults_.push_back("server " + std::to_string(sid) + ": " + broken.what());
        crash(sid);
        return;
    }
    if (options_.endsAtFault && at.node && at.node->state() == trace::ServerState::Crashed) {
        if (!at.diskFails)
            faults_.push_back("server " + std::to_string(sid) + " stopped after a fatal error");
        crash(sid);
    }
}

void World::setClockError(Sid sid, std::chrono::milliseconds error) {
    machine(sid).clockError = error;
}

WallTime World::wallOf(const Machine& at) const {
    return {scheduler_.wall().ms + at.clockError.count()};
}

// An election connection carries votes in both directions, and either server can cause it to be opened.
bool World::canAddress(Sid from, Sid to, trace::Port port) const {
    if (options_.joiners == 0) return true; // No address ever changes.
    const auto knows = [this, port](Sid caller, Sid peer) {
        const auto &known = machine(caller).addresses, &actual = machine(peer).addresses;
        const auto endpoint =
            port == trace::Port::Quorum ? &config::Server::quorum : &config::Server::election;
        if (!known.contains(peer) || !actual.contains(peer)) return false;
        const auto listening = (actual.at(peer).*endpoint).port;
        const auto& pending = machine(caller).pendingElection;
        return (known.at(peer).*endpoint).port == listening ||
               (port == trace::Port::Election && pending.contains(peer) &&
                pending.at(peer).port == listening);
    };
    return knows(from, to) || (port == trace::Port::Election && knows(to, from));
}

void World::updateAddresses(Machine& at, server::Ready& ready) {
    if (!ready.members || options_.joiners == 0) return;
    std::map<Sid, config::Server>& addresses = *ready.members;
    addresses.try_emplace(at.sid, at.addresses[at.sid]); // A server that is not listed keeps its ports.
    if (addresses == at.addresses && ready.pendingElection == at.pendingElection) return;
    std::vector<Sid> unreachable = servers();
    std::erase_if(unreachable, [&](Sid peer) { return canAddress(at.sid, peer, trace::Port::Election); });
    at.addresses = std::move(addresses);
    at.pendingElection = std::move(ready.pendingElection);
    for (const Sid peer : unreachable)
        network_.reconnectElection(at.sid, peer);
}

void World::perform(Machine& at, server::Ready ready) {
    updateAddresses(at, ready);
    performStore(at, ready);
    for (auto& message : ready.election)
        network_.sendElection(at.sid, message.to, std::move(message.payload));
    for (const auto& dial : ready.dial)
        network_.dial(at.sid, dial.link, dial.to);
    for (auto& bytes : ready.quorum)
        network_.send(at.sid, bytes.link, std::move(bytes.bytes));
    for (const auto link : ready.hangUp)
        network_.hangUp(at.sid, link);
    if (const auto before = std::exchange(at.pausedLink, ready.pausedLink);
        before != 0 && before != at.pausedLink)
        scheduler_.after(Duration(0), [this] { network_.readOn(); });
    performClients(at, ready);
    wake(at, ready.again ? scheduler_.now() : ready.wakeAt);
}

void World::performStore(Machine& at, server::Ready& ready) {
    if (ready.store.empty()) return;
    ZK_ASSERT(at.batch.empty());
    at.batch = std::move(ready.store);
    at.batchNumber = ready.storeBatch;
    at.batchKind = at.classifier.classify(at.batch);
    if (appendListener_)
        for (const auto& duty : at.batch)
            if (const auto* append = std::get_if<server::AppendTxn>(&duty))
                appendListener_(at.sid, append->zxid, std::string(*append->txn));
    const auto span = static_cast<std::uint64_t>((options_.syncMax - options_.syncMin).count());
    const Duration needed = options_.syncMin + Duration(static_cast<std::int64_t>(rng_.below(span + 1)));
    scheduler_.after(needed, [this, sid = at.sid, life = at.life] {
        Machine& then = machine(sid);
        if (then.life != life || then.diskHeld) return;
        then.delayedSince = scheduler_.now();
        awaitSlowDisk(then);
    });
}

void World::setDiskDelay(Sid sid, Duration delay) {
    machine(sid).diskDelay = delay;
    awaitSlowDisk(machine(sid));
    awaitBackground(machine(sid));
}

// Completes the delayed batch, if there is one, as soon as the disk's current delay has passed.
void World::awaitSlowDisk(Machine& at) {
    if (at.delayedSince == kNever) return;

    const bool onlyHandsOver =
        at.batchKind == server::BatchKind::Divided && std::ranges::none_of(at.batch, needsSyncOnLogThread);
    const Instant due = at.delayedSince + (onlyHandsOver ? Duration::zero() : at.diskDelay);
    if (due > scheduler_.now()) return scheduler_.at(due, [this, &at] { awaitSlowDisk(at); });

    at.delayedSince = kNever;
    workDisk(at.sid);
}

// A frozen process does not work on its disk either.
void World::workDisk(Sid sid) {
    turn(sid, [this, &at = machine(sid)](server::Node& node) {
        if (at.batch.empty()) return;
        auto duties = std::exchange(at.batch, {});
        while (at.batchKind == server::BatchKind::Exclusive && !at.background.empty())
            workBackground(at);

        const bool hasTwoThreads = at.diskDelay > Duration::zero() || !at.background.empty();
        std::vector<server::StoreDuty> background;
        if (hasTwoThreads && at.batchKind == server::BatchKind::Divided)
            background = server::takeBackgroundDuties(duties);

        server::Performed done = server::perform(*at.store, at.config, duties);
        done.snapshotPending = done.result && !background.empty();
        if (done.snapshotPending) {
            if (at.background.empty()) at.backgroundSince = scheduler_.now();
            at.background.push_back(std::move(background));
            scheduler_.after(Duration(0), [this, &at] { awaitBackground(at); });
        }
        node.stored(at.batchNumber, std::move(done));
    });
}

// Completes the first background batch, if there is one, as soon as the disk's current delay has passed.
void World::awaitBackground(Machine& at) {
    if (at.backgroundSince == kNever) return;

    const Instant due = at.backgroundSince + at.diskDelay;
    if (due > scheduler_.now()) return scheduler_.at(due, [this, &at] { awaitBackground(at); });

    at.backgroundSince = kNever;
    turn(at.sid, [this, &at](server::Node&) { workBackground(at); });
}

// Performs the first background batch, if there is one. The caller must be in a turn of the server.
void World::workBackground(Machine& at) {
    if (at.background.empty()) return;

    server::Performed done = server::performInBackground(*at.store, at.background.front());
    at.background.pop_front();

    at.backgroundSince = at.background.empty() ? kNever : scheduler_.now();
    scheduler_.after(Duration(0), [this, &at] { awaitBackground(at); });
    at.node->snapshotStored(std::move(done));
    if (at.node->state() == trace::ServerState::Crashed) at.background.clear();
}

void World::wake(Machine& at, Instant when) {
    if (when == kNever || when >= at.wakeAt) return;
    at.wakeAt = when;
    scheduler_.at(when, [this, sid = at.sid, life = at.life, when] {
        Machine& then = machine(sid);
        if (then.life != life || then.wakeAt != when) return;
        then.wakeAt = kNever;
        turn(sid, [](server::Node&) {});
    });
}

void World::runFor(Duration duration) {
    const Instant limit = scheduler_.now() + duration;
    while ((faults_.empty() || !options_.endsAtFault) && scheduler_.step(limit)) {
    }
}

bool World::runUntil(const std::function<bool()>& condition, Duration limit) {
    const Instant end = scheduler_.now() + limit;
    while (faults_.empty() || !options_.endsAtFault) {
        if (condition()) return true;
        if (!scheduler_.step(end)) return condition();
    }
    return false;
}

std::uint64_t World::accepted(Sid at, Sid from) {
    const std::uint64_t link = machine(at).nextLink++;
    turn(at, [link, from](server::Node& node) {
        node.quorumAccepted(link, "127.0.0." + std::to_string(from) + ":40000");
    });
    return link;
}

// If the bandwidth is unlimited, so are the socket buffers, which then accept the input of a paused process.
bool World::isReading(Sid at, std::uint64_t link) const {
    const Machine& reader = machine(at);
    return reader.pausedLink != link && !(reader.paused && options_.network.bandwidthTo.contains(at));
}

void World::connected(Sid at, std::uint64_t link) {
    turn(at, [link](server::Node& node) { node.quorumConnected(link); });
}

void World::received(Sid at, std::uint64_t link, std::string bytes) {
    turn(at, [link, bytes = std::move(bytes)](server::Node& node) { node.quorumReceived(link, bytes); });
}

void World::writable(Sid at, std::uint64_t link) {
    turn(at, [link](server::Node& node) { node.quorumWritable(link); });
}

void World::closed(Sid at, std::uint64_t link, const Sentence& why) {
    turn(at, [link, why](server::Node& node) { node.quorumClosed(link, why); });
}

void World::electionMessage(Sid at, Sid from, std::string payload) {
    turn(at,
         [from, payload = std::move(payload)](server::Node& node) { node.electionMessage(from, payload); });
}

void World::electionConnected(Sid at, Sid to) {
    scheduler_.after(Duration(0), [this, at, to, life = machine(at).life] {
        if (machine(at).life == life) turn(at, [to](server::Node& node) { node.electionConnected(to); });
    });
}

void World::electionUndelivered(Sid at, Sid to) {
    // As net tells it: some turn later, never inside the turn that sent the message.
    scheduler_.after(Duration(0), [this, at, to, life = machine(at).life] {
        if (machine(at).life == life) turn(at, [to](server::Node& node) { node.electionUndelivered(to); });
    });
}

} // namespace zk::sim
