// Applies seeded random crashes, restarts, pauses, partitions and membership changes to an ensemble, which
// may be simulated or real. It checks nothing: a test compares what it shows with statuses() after each step.
//
//     const FaultScenario scenario = randomFaults(seed, isReal);
//     const auto opened = isReal ? zk::local::openReal(scenario.options) : zk::sim::openSimulation(...);
//     FaultDriver driver(*opened->ensemble, [] { QCoreApplication::processEvents(); });
//     for (const FaultStep& step : scenario.steps) {
//         driver.apply(step);
//         ASSERT_TRUE(driver.settle()) << driver.description();
//     }
//
// Use a driver on one thread, which must not be one of the ensemble's.
#pragma once

#include "base/rng.h"
#include "ensemble/ensemble.h"
#include "tests/ui/support/patience.h"

#include <algorithm>
#include <future>
#include <thread>

namespace viv::test {

struct FaultStep {
    enum class Kind {
        StartAll,
        Crash,
        CrashLeader,
        Stop,
        Start,
        Restart,
        Pause,
        PauseLeader,
        Resume,
        Partition, // Splits the servers into two or three groups, and replaces any earlier partition.
        IsolateLeader,
        Heal,
        Recover, // Restores all links, and resumes and starts all servers.
        // These four first restore all links and resume all servers.
        AddVoter,
        AddObserver,
        Remove,
        RemoveLeader,
    };
    Kind kind = Kind::StartAll;
    // Selects the servers among those to which the step applies. If there are none, the step does nothing.
    std::uint64_t choice = 0;
};

struct FaultScenario {
    zk::ensemble::SimulationOptions options; // The ensemble has 1 to 9 servers, including its observers.
    std::vector<FaultStep> steps;            // The first step is StartAll, and the last is Recover.
};

// Returns the scenario of a seed, with `faults` random steps. Nine consecutive seeds cover all sizes. Only a
// real lab gets membership changes, which a simulation does not support, and a short tick time.
inline FaultScenario randomFaults(std::uint64_t seed, bool isReal, int faults = 10) {
    using enum FaultStep::Kind;
    std::vector kinds = {Crash,     CrashLeader,   CrashLeader, Stop,    Start,  Start,
                         Start,     Restart,       Pause,       Resume,  Resume, PauseLeader,
                         Partition, IsolateLeader, Heal,        Recover, Heal,   Partition};
    if (isReal) kinds.insert(kinds.end(), {AddVoter, AddObserver, Remove, Remove});
    zk::Rng rng(seed);
    FaultScenario scenario;
    const int size = int((seed + 8) % 9) + 1;
    scenario.options.observers = size >= 4 && rng.chance(0.4) ? 1 + int(rng.below(2)) : 0;
    scenario.options.servers = size - scenario.options.observers;
    scenario.options.seed = seed;
    if (isReal) scenario.options.tickTimeMs = 100;
    scenario.steps.push_back({StartAll});
    for (int count = 0; count < faults; ++count)
        scenario.steps.push_back({kinds[rng.below(kinds.size())], rng.next()});
    scenario.steps.push_back({Recover});
    return scenario;
}

class FaultDriver {
  public:
    // Maps the ID of each server that is running and not paused to the status that it reports.
    using Statuses = std::map<zk::Sid, zk::admin::NodeStatus>;

    // `idle` is called repeatedly while the driver waits, for example to process events. It may be null.
    explicit FaultDriver(zk::ensemble::Ensemble& ensemble, std::function<void()> idle = {})
        : ensemble_(ensemble), idle_(std::move(idle)) {}

    // Performs a step, and returns when the ensemble has completed or refused its commands. The other servers
    // may not have reacted yet.
    void apply(const FaultStep& step) {
        using enum FaultStep::Kind;
        using zk::ensemble::isAwake, zk::ensemble::isRunning;
        const auto pick = [&](auto applies) { return pickServer(step.choice, applies); };

        switch (step.kind) {
        case StartAll: return actOnAll(Verb::Start);
        case Crash: return act(Verb::Crash, pick(isRunning));
        case CrashLeader: return act(Verb::Crash, leader());
        case Stop: return act(Verb::Stop, pick(isRunning));
        case Start: return act(Verb::Start, pick([](State state) { return !isRunning(state); }));
        case Restart: return act(Verb::Restart, pick(isAwake));
        case Pause: return act(Verb::Pause, pick(isAwake));
        case PauseLeader: return act(Verb::Pause, leader());
        case Resume: return act(Verb::Resume, pick([](State state) { return state == State::Paused; }));
        case Partition:
            return partition([rng = zk::Rng(step.choice), groups = 2 + step.choice % 2](zk::Sid) mutable {
                return rng.below(groups);
            });
        case IsolateLeader: return partition([isolated = leader()](zk::Sid sid) { return sid == isolated; });
        case Heal: return heal();
        case Recover: healAndResume(); return actOnAll(Verb::Start);
        case AddVoter:
        case AddObserver:
            if (ensemble_.view().servers.size() < 9) changeMembers(Verb::AddServer, step.kind == AddObserver);
            return;
        case Remove: return changeMembers(Verb::RemoveServer, pick([](State) { return true; }));
        case RemoveLeader: return changeMembers(Verb::RemoveServer, leader());
        }
    }

    // Waits until `condition` holds, and returns false if it does not within the timeout. A simulation
    // advances in steps of 50 ms meanwhile.
    bool waitFor(const std::function<bool()>& condition) {
        using namespace std::chrono_literals;
        zk::ensemble::Timeline* const timeline = ensemble_.timeline();
        const auto deadline = std::chrono::steady_clock::now() + kPatience;
        const zk::Instant virtualDeadline = timeline != nullptr ? timeline->now() + 3min : zk::kNever;
        while (!condition()) {
            if (timeline != nullptr ? timeline->now() > virtualDeadline
                                    : std::chrono::steady_clock::now() > deadline)
                return false;
            if (timeline != nullptr)
                runFor(50ms);
            else
                std::this_thread::sleep_for(5ms); // This is the polling interval.
            if (idle_) idle_();
        }
        return true;
    }
    // Waits until isSettled() holds. On a busy machine, a real lab can start another election at any time.
    bool settle() {
        return waitFor([this] { return isSettled(statuses()); });
    }
    // Advances a simulation. Does nothing to a real lab.
    void runFor(zk::Duration time) {
        if (zk::ensemble::Timeline* const timeline = ensemble_.timeline())
            await<bool>([&](auto done) { timeline->runTo(timeline->now() + time, [done] { done(true); }); });
    }

    // Queries each server in turn.
    Statuses statuses() {
        Statuses all;
        for (const zk::ensemble::ServerView& server : ensemble_.view().servers)
            if (auto status = await<std::optional<zk::admin::NodeStatus>>(
                    [&](auto done) { ensemble_.status(server.sid, done); }))
                all[server.sid] = std::move(*status);
        return all;
    }
    // Returns the servers of the partition that has a quorum of responding voters, or an empty set.
    std::set<zk::Sid> quorumSide(const Statuses& statuses) const {
        const zk::ensemble::EnsembleView view = ensemble_.view();
        const auto voters = std::ranges::count(view.servers, false, &zk::ensemble::ServerView::observer);
        for (const auto& [first, status] : statuses) {
            std::set<zk::Sid> side;
            int votes = 0;
            for (const zk::ensemble::ServerView& server : view.servers) {
                if (!statuses.contains(server.sid) || view.cuts.contains({first, server.sid})) continue;
                side.insert(server.sid);
                votes += server.observer ? 0 : 1;
            }
            if (2 * votes > voters) return side;
        }
        return {};
    }
    // Returns true if all servers of quorumSide() serve under one of them, and all others are LOOKING.
    bool isSettled(const Statuses& statuses) const {
        const std::set<zk::Sid> side = quorumSide(statuses);
        return std::ranges::all_of(statuses, [&](const auto& entry) {
            const zk::admin::NodeStatus& status = entry.second;
            if (!side.contains(entry.first)) return status.state == State::Looking;
            if (status.state == State::Standalone) return status.serving;
            if (!status.serving || !side.contains(status.leader.value_or(0))) return false;
            const zk::admin::NodeStatus& leading = statuses.at(status.leader.value_or(0));
            return leading.state == State::Leading && leading.epoch == status.epoch;
        });
    }

    // Returns the commands so far, one per line, and the current state of each server.
    std::string description() const {
        std::string text = log_;
        for (const zk::ensemble::ServerView& server : ensemble_.view().servers)
            text += std::string(server.observer ? "  observer " : "  server ") + std::to_string(server.sid) +
                    ": " + std::string(zk::trace::name(server.state)) + ", epoch " +
                    std::to_string(server.epoch) + ", zxid " + zk::hex(server.zxid) + "\n";
        return text;
    }

  private:
    using State = zk::trace::ServerState;
    using Verb = zk::ensemble::Verb;

    // Calls `start` with a callback, and returns the value that the callback receives.
    template <class T, class Start>
    T await(Start start) {
        const auto promise = std::make_shared<std::promise<T>>();
        std::future<T> result = promise->get_future();
        start([promise](T value) { promise->set_value(std::move(value)); });
        while (result.wait_for(std::chrono::milliseconds(5)) != std::future_status::ready)
            if (idle_) idle_();
        return result.get();
    }
    template <class Applies>
    zk::Sid pickServer(std::uint64_t choice, Applies applies) const {
        std::vector<zk::Sid> candidates;
        for (const zk::ensemble::ServerView& server : ensemble_.view().servers)
            if (applies(server.state)) candidates.push_back(server.sid);
        return candidates.empty() ? 0 : candidates[choice % candidates.size()];
    }
    zk::Sid leader() const {
        return pickServer(0,
                          [](State state) { return state == State::Leading || state == State::Standalone; });
    }
    void record(Verb verb, const std::string& operand, const zk::Sentence& problem) {
        log_ += std::string(zk::ensemble::findLabCommand(verb)->name) + " " + operand +
                (problem ? " (refused: " + problem.english() + ")\n" : "\n");
    }
    void act(Verb verb, std::int64_t operand) {
        if (operand == 0 && verb != Verb::AddServer) return;
        record(verb,
               verb != Verb::AddServer ? std::to_string(operand)
               : operand != 0          ? "observer"
                                       : "voter",
               await<zk::Sentence>([&](auto done) { ensemble_.act(verb, operand, done); }));
    }
    void actOnAll(Verb verb) {
        record(verb, "all", await<zk::Sentence>([&](auto done) { ensemble_.actOnAll(verb, done); }));
    }
    // Cuts the links between servers of different groups, and restores all others.
    void partition(const std::function<std::uint64_t(zk::Sid)>& groupOf) {
        using zk::ensemble::LinkVerb;
        const zk::ensemble::EnsembleView view = ensemble_.view();
        std::map<zk::Sid, std::uint64_t> groups;
        std::map<std::uint64_t, std::string> names;
        for (const zk::ensemble::ServerView& server : view.servers)
            names[groups[server.sid] = groupOf(server.sid)] += " " + std::to_string(server.sid);
        if (names.size() == 1 && view.cuts.empty()) return;

        log_ += names.size() == 1 ? "heal" : "partition";
        for (const auto& [group, members] : names)
            log_ += " [" + members.substr(1) + "]";
        log_ += "\n";

        for (const auto& from : groups)
            for (const auto& to : groups)
                if (const bool cut = from.second != to.second;
                    cut != view.cuts.contains({from.first, to.first}))
                    await<zk::Sentence>([&](auto done) {
                        ensemble_.actOnLink(cut ? LinkVerb::Cut : LinkVerb::Heal, from.first, to.first, done);
                    });
    }
    void heal() {
        partition([](zk::Sid) { return 0; });
    }
    void healAndResume() {
        heal();
        actOnAll(Verb::Resume);
    }
    // A lab waits for its running servers to learn of the change, so all of them must be reachable.
    void changeMembers(Verb verb, std::int64_t operand) {
        healAndResume();
        if (settle()) act(verb, operand);
    }

    zk::ensemble::Ensemble& ensemble_;
    std::function<void()> idle_;
    std::string log_;
};

} // namespace viv::test
