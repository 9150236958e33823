#include "sim/scenario.h"

#include "sim/workload.h"

#include <algorithm>
#include <array>

namespace zk::sim {

namespace {

using namespace std::chrono_literals;

void chooseFaults(Scenario& scenario, Rng& rng) {
    if (rng.chance(0.3)) return;

    constexpr std::array sizes{0, 3, 3, 3, 3, 5};
    scenario.servers = sizes[rng.below(sizes.size())];
    scenario.observers = scenario.servers == 3 && rng.chance(0.3) ? 1 : 0;
    scenario.faults = Scenario::Faults::DiskEpisode;
    if (rng.chance(0.9)) return;

    scenario.faults = Scenario::Faults::Scripted;
    scenario.script = [](World& world) { world.runFor(6s); };
}

void chooseApplications(Scenario& scenario, Rng& rng) {
    using enum ApplicationKind;
    const auto servers = static_cast<std::uint64_t>(std::max(1, scenario.servers + scenario.observers));
    const auto anyServer = [&] { return rng.chance(0.5) ? static_cast<Sid>(1 + rng.below(servers)) : 0; };
    const auto add = [&](ApplicationKind kind, int count) {
        constexpr std::array timeouts{1200ms, 2400ms, 4000ms}; // The first is shorter than syncLimit.
        scenario.applications.push_back({kind, count, timeouts[rng.below(timeouts.size())], anyServer()});
    };

    // These two clients show whether the ensemble is available.
    scenario.applications = {{Writer, 1, 2400ms}, {Idle, 1, 8000ms}};
    add(Idle, 2);
    for (const ApplicationKind kind : {Counter, Multi, Lock, Member})
        if (rng.chance(0.3)) add(kind, 2);
    for (const ApplicationKind kind : {Watcher, Cache, Mover, Lease})
        if (rng.chance(0.3)) add(kind, 1);
    if (rng.chance(0.5)) return;

    scenario.buffers = scaledLimits();
    if (rng.chance(0.7)) scenario.applications.push_back({BulkWriter, 12, 8000ms, anyServer()});
    for (const ApplicationKind kind : {SlowReader, BlockingSender})
        if (rng.chance(0.3)) add(kind, 1);
    if (rng.chance(0.5)) add(Vanisher, 1);
    if (rng.chance(0.5)) scenario.buffers.leaderBacklog *= 3;
}

} // namespace

config::BufferLimits scaledLimits() {
    constexpr std::size_t value = SimClient::kLargestValue;
    config::BufferLimits limits;
    limits.clientRequests = 4 * value;
    limits.clientOutput = 2 * value;
    limits.writes = 4 * value;
    limits.diskBacklog = limits.leaderBacklog = 8 * value;
    limits.diskBatch = 2 * value;
    limits.committedLog = 8 * value;
    limits.learnerOutput = value;
    limits.learnerQueue = 16 * value;
    return limits;
}

Scenario scenarioOf(std::uint64_t seed) {
    Scenario scenario;
    if (seed % 17 % 2 == 0) return scenario;

    Rng rng(seed ^ 0xA9915);
    chooseFaults(scenario, rng);
    chooseApplications(scenario, rng);
    return scenario;
}

} // namespace zk::sim
