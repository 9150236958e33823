#include "sim/nemesis.h"

#include "sim/machine.h"
#include "storage/txn_log.h"

#include <algorithm>
#include <iterator>

namespace zk::sim {

using std::chrono::milliseconds;

Nemesis::Nemesis(World& world, NemesisOptions options, Rng rng, std::function<void(const std::string&)> tell)
    : world_(world), options_(options), rng_(rng), tell_(std::move(tell)), growth_(world, rng_.fork()) {}

void Nemesis::start() {
    active_ = true;
    later();
}

void Nemesis::later() {
    const auto span = static_cast<std::uint64_t>((options_.pauseMax - options_.pauseMin).count());
    world_.scheduler().after(options_.pauseMin + Duration(static_cast<std::int64_t>(rng_.below(span + 1))),
                             [this] {
                                 if (!active_) return;
                                 act();
                                 later();
                             });
}

void Nemesis::tell(const std::string& what) const {
    if (tell_) tell_(what);
}

void Nemesis::act() {
    // Every run has both of the great evils, whatever its dice say later.
    switch (acts_++) {
    case 0: return crash();
    case 1: return partition();
    default: break;
    }
    mend();
    using Act = void (Nemesis::*)();
    static constexpr Act kActs[] = {
        &Nemesis::crash,       &Nemesis::crash,       &Nemesis::kill,          &Nemesis::kill,
        &Nemesis::failDisk,    &Nemesis::failPower,   &Nemesis::pause,         &Nemesis::partition,
        &Nemesis::partition,   &Nemesis::cutOneWay,   &Nemesis::cutOneWay,     &Nemesis::loseVotes,
        &Nemesis::changeClock, &Nemesis::dropClients, &Nemesis::changeMembers, &Nemesis::changeMembers,
        &Nemesis::deleteData,
    };
    const Act chosen = kActs[rng_.below(std::size(kActs))];
    // A server whose clock is set back can reuse a session ID, which a RunHistory could not tell apart.
    if (options_.slowsDisks && (chosen == &Nemesis::changeClock || rng_.chance(0.3))) return slowDisks();
    (this->*chosen)();
}

void Nemesis::runDiskEpisode() {
    slowDisks();
    world_.runFor(milliseconds(rng_.chance(0.2) ? 0 : rng_.below(3000)));

    static constexpr void (Nemesis::* kFaults[])() = {
        &Nemesis::restart,   &Nemesis::restart,   &Nemesis::restart,    &Nemesis::crash,
        &Nemesis::failPower, &Nemesis::partition, &Nemesis::dropClients};
    if (rng_.chance(0.6)) (this->*kFaults[rng_.below(std::size(kFaults))])();
    world_.runFor(milliseconds(rng_.chance(0.3) ? rng_.below(5000) : 14'000 + rng_.below(8000)));
}

void Nemesis::disruptSoon() {
    if (!rng_.chance(0.4)) return;
    const std::chrono::microseconds delay(rng_.below(rng_.chance(0.8) ? 15'000 : 150'000));
    world_.scheduler().after(delay, [this] {
        if (!active_) return;
        static constexpr void (Nemesis::* kFaults[])() = {
            &Nemesis::crash, &Nemesis::kill, &Nemesis::failPower, &Nemesis::partition, &Nemesis::cutOneWay};
        for (int count = rng_.chance(0.5) ? 1 : 2; count > 0; --count)
            (this->*kFaults[rng_.below(std::size(kFaults))])();
    });
    world_.scheduler().after(delay + milliseconds(rng_.below(600)), [this] {
        if (active_) mend();
    });
}

// Nothing stays broken for long.
void Nemesis::mend() {
    for (const Sid sid : growth_.members()) {
        if (!world_.isUp(sid) && rng_.chance(0.1)) crashStarting(sid);
        if (!world_.isUp(sid) && rng_.chance(0.6)) world_.start(sid);
        if (world_.isPaused(sid) && rng_.chance(0.6)) world_.resume(sid);
        if (options_.slowsDisks && rng_.chance(0.3)) setDiskDelay(sid, Duration::zero());
    }
    if (world_.network().isPartitioned() && rng_.chance(0.6)) {
        tell("all network links are restored");
        world_.network().heal();
    }
}

Sid Nemesis::victim() {
    const auto sids = growth_.members();
    if (rng_.chance(0.4))
        for (const Sid sid : sids)
            if (world_.node(sid) && world_.node(sid)->state() == trace::ServerState::Leading) return sid;
    return sids[rng_.below(sids.size())];
}

void Nemesis::crash() {
    const Sid sid = victim();
    if (!world_.isUp(sid)) return;
    tell("server " + std::to_string(sid) + " loses power");
    world_.crash(sid);
    ++crashes_;
}

void Nemesis::crashStarting(Sid sid) {
    tell("server " + std::to_string(sid) + " loses power during startup");
    world_.crashStarting(sid);
    ++crashes_;
}

void Nemesis::kill() {
    const Sid sid = victim();
    if (!world_.isUp(sid)) return;
    tell("server " + std::to_string(sid) + " is killed");
    world_.kill(sid);
    ++crashes_;
}

void Nemesis::failPower() {
    tell("all servers lose power");
    for (const Sid sid : growth_.members()) {
        crashes_ += world_.isUp(sid);
        world_.crash(sid);
        world_.start(sid);
    }
}

void Nemesis::failDisk() {
    const Sid sid = victim();
    if (!world_.isUp(sid)) return;
    tell("the disk of server " + std::to_string(sid) + " is about to fail");
    world_.failDisk(sid);
}

void Nemesis::deleteData() {
    // The other voters must be able to form a quorum, so the members must not change until it has rejoined.
    const Sid sid = victim();
    World::Machine& machine = world_.machine(sid);
    const auto isIntact = [&](Sid member) {
        return !world_.machine(member).hasLostData && world_.listed(member) == machine.voters;
    };
    const bool canRecover = machine.voters.size() >= 3 && !machine.config.reconfigEnabled &&
                            std::ranges::all_of(growth_.members(), isIntact);
    const bool serves = world_.isUp(sid) && world_.node(sid)->serving() && !machine.diskFails;
    if (!canRecover || !serves || options_.slowsDisks) return;

    world_.stop(sid);
    const std::string directory = machine.config.dataDir + "/version-2";
    auto files = storage::filesNamed(*machine.disk, directory, "log").value();
    const auto snapshots = storage::filesNamed(*machine.disk, directory, "snapshot").value();
    const bool newestLogIsNeeded = !files.empty() && files.back().zxid > snapshots.back().zxid;
    if (newestLogIsNeeded && rng_.chance(0.5)) {
        tell("the newest log of server " + std::to_string(sid) + " is deleted");
        files = {files.back()};
    } else {
        tell("all logs and snapshots of server " + std::to_string(sid) + " are deleted");
        files.insert(files.end(), snapshots.begin(), snapshots.end());
    }

    for (const storage::NamedFile& file : files)
        machine.disk->remove(file.path).value();
    machine.disk->syncDirectory(directory).value();
    machine.hasLostData = true;
    world_.start(sid);
    ++crashes_;
}

// Affects one disk, two disks, or all of them equally. Most delays are shorter than syncLimit.
void Nemesis::slowDisks() {
    const auto anyDelay = [this](double hangs) -> Duration {
        if (rng_.chance(hangs)) return kHungDisk;
        return milliseconds(100 + rng_.below(rng_.chance(0.8) ? 1700 : 5000));
    };

    if (rng_.chance(0.25)) {
        const Duration delay = anyDelay(0.1);
        for (const Sid sid : growth_.members())
            setDiskDelay(sid, delay);
        return;
    }

    for (int count = rng_.chance(0.75) ? 1 : 2; count > 0; --count) {
        const Sid sid = victim();
        setDiskDelay(sid, anyDelay(0.5));
    }
}

void Nemesis::setDiskDelay(Sid sid, Duration delay) {
    if (world_.machine(sid).diskDelay == delay) return;

    const std::string disk = "the disk of server " + std::to_string(sid);
    if (delay == kHungDisk)
        tell(disk + " hangs");
    else if (delay == Duration::zero())
        tell(disk + " recovers");
    else
        tell(disk + " needs " + std::to_string(delay / milliseconds(1)) + " ms longer for each sync");
    world_.setDiskDelay(sid, delay);
}

void Nemesis::restart() {
    const Sid sid = victim();
    tell("server " + std::to_string(sid) + " is killed and restarted");
    world_.kill(sid);
    world_.start(sid);
    ++crashes_;
}

void Nemesis::pause() {
    const Sid sid = victim();
    if (!world_.isUp(sid)) return;
    tell("server " + std::to_string(sid) + " is paused");
    world_.pause(sid);
}

void Nemesis::partition() {
    std::set<Sid> side{victim()};
    const auto sids = growth_.members();
    if (sids.size() > 3 && rng_.chance(0.5)) side.insert(sids[rng_.below(sids.size())]);
    const std::string first = std::to_string(*side.begin());
    tell(side.size() == 1 ? "server " + first + " is partitioned from the others"
                          : "servers " + first + " and " + std::to_string(*side.rbegin()) +
                                " are partitioned from the others");
    world_.network().partition(side);
    ++partitions_;
}

void Nemesis::cutOneWay() {
    const Sid from = victim(), to = victim();
    if (from == to) return;
    tell("server " + std::to_string(to) + " stops receiving messages from server " + std::to_string(from));
    world_.network().cut(from, to);
}

void Nemesis::loseVotes() {
    const bool lossy = rng_.chance(0.5);
    tell(lossy ? "the network starts dropping 30% of election messages"
               : "election messages are now delivered without loss");
    world_.network().setElectionLoss(lossy ? 0.3 : 0.0);
}

// By some seconds, or by more than a day.
void Nemesis::changeClock() {
    const Sid sid = victim();
    const std::int64_t farthest = rng_.chance(0.5) ? 10'000 : 100'000'000;
    const milliseconds error(static_cast<std::int64_t>(rng_.below(static_cast<std::uint64_t>(farthest * 2))) -
                             farthest);
    tell("the clock of server " + std::to_string(sid) + " is off by " + std::to_string(error.count()) +
         " ms");
    world_.setClockError(sid, error);
}

void Nemesis::dropClients() {
    const Sid sid = victim();
    if (!world_.isUp(sid)) return;
    tell("the clients of server " + std::to_string(sid) + " lose their connections");
    world_.dropClients(sid);
}

void Nemesis::changeMembers() {
    if (const std::string what = growth_.step(); !what.empty()) tell(what);
}

void Nemesis::makePeace() {
    tell("fault injection ends; all servers and links are restored");
    active_ = false;
    world_.network().setElectionLoss(0);
    world_.network().heal();
    for (const Sid sid : growth_.members())
        world_.mendDisk(sid);
    for (const Sid sid : world_.servers())
        setDiskDelay(sid, Duration::zero());
    growth_.finish();
    for (const Sid sid : growth_.members()) {
        world_.resume(sid);
        world_.start(sid);
    }
}

} // namespace zk::sim
