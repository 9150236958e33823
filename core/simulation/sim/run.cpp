#include "sim/run.h"

#include "sim/abandoned_epochs.h"
#include "sim/applications.h"
#include "sim/checkers.h"
#include "sim/nemesis.h"
#include "sim/reader.h"
#include "sim/reconfigurer.h"
#include "sim/workload.h"

#include <algorithm>
#include <cstdio>
#include <iterator>
#include <memory>
#include <optional>
#include <string>
#include <variant>

namespace zk::sim {

namespace {

bool hasTinyLimits(std::uint64_t seed, const Scenario& scenario) {
    return scenario.applications.empty() && (seed % 13 == 6 || seed % 13 == 12);
}

// Makes each queue hold at most a few large values, and gives the servers different bandwidths.
void applyTinyLimits(WorldOptions& world) {
    Rng rng(world.seed ^ 0xB17E5);
    const auto upTo = [&rng](std::size_t values) {
        return static_cast<std::size_t>(1 + rng.below(values * SimClient::kLargestValue));
    };
    config::BufferLimits& limits = world.buffers;
    limits.clientRequests = upTo(6);
    limits.clientOutput = upTo(2);
    limits.writes = upTo(3);
    limits.diskBacklog = limits.leaderBacklog = upTo(3);
    limits.diskBatch = 2 * SimClient::kLargestValue + upTo(2);
    limits.committedLog = upTo(3);
    limits.learnerOutput = SimClient::kLargestValue / 2 + upTo(2);
    limits.learnerQueue = upTo(4);
    for (Sid sid = 1; sid <= world.servers + world.observers + world.spares + world.joiners; ++sid)
        world.network.bandwidthTo[sid] = rng.chance(0.4) ? 60'000 : 2'000'000;
}

WorldOptions worldOf(const RunOptions& options, const Scenario& scenario) {
    WorldOptions world;
    world.seed = options.seed;
    if (options.seed % 8 == 5) world.servers = 5;
    if (options.seed % 8 == 3) world.observers = 1;
    if (options.seed % 8 == 1) world.spares = 2;
    if (options.seed % 8 == 2 || options.seed % 8 == 7) world.joiners = 2;
    if (options.seed % 8 == 6) world.readOnlyMode = true;
    if (options.seed % 3 == 1) world.commitLogCount = 10;
    if (options.seed % 5 == 2) world.syncMax = std::chrono::milliseconds(100);
    if (options.seed % 7 == 4) world.network.delayMax = std::chrono::milliseconds(30);
    if (options.seed % 5 == 3) world.electionWay = config::ElectionWay::Patient;
    // In some runs, all servers or half of them are synchronised as if they were Apache servers.
    world.configure = [kind = options.seed % 11](config::ServerConfig& config) {
        config.offersTruncation = kind >= 6 || (kind >= 3 && config.self.value_or(1) % 2 == 0);
    };
    if (scenario.faults != Scenario::Faults::Mixed) {
        world.servers = scenario.servers;
        world.observers = scenario.observers;
        world.spares = world.joiners = 0;
        world.readOnlyMode = false;
        world.network.electionLoss = 0;
    }
    world.buffers = scenario.buffers;
    if (hasTinyLimits(options.seed, scenario)) applyTinyLimits(world);
    if (options.shape) options.shape(world);
    return world;
}

// Long enough that servers find no leader for a while.
constexpr NemesisOptions kLasting{std::chrono::seconds(3), std::chrono::seconds(7)};
constexpr int kReaders = 2, kLastingFactor = 3;

// A run's story as one number.
class TraceHash {
  public:
    void add(const trace::Event& event) {
        bytes_.clear();
        jute::Writer out(bytes_);
        out.i64(event.at.time_since_epoch().count());
        out.i64(event.server);
        out.i64(static_cast<std::int64_t>(event.what.index()));
        std::visit([&](const auto& what) { jute::write(out, what); }, event.what);
        for (const char byte : bytes_)
            value_ = (value_ ^ static_cast<unsigned char>(byte)) * 0x100000001B3ULL;
    }
    std::uint64_t value() const { return value_; }

  private:
    std::string bytes_; // its memory serves the next
    std::uint64_t value_ = 1;
};

// Do all servers that run serve, with the same last transaction, and no session left?
bool isCalm(const World& world) {
    std::optional<Zxid> zxid;
    for (const Sid sid : world.servers()) {
        const server::Node* const node = world.node(sid);
        if (node == nullptr) continue; // peace has started all that belong to the ensemble
        if (!node->serving() || !node->tree().sessions().empty()) return false;
        if (zxid.value_or(node->lastZxid()) != node->lastZxid()) return false;
        zxid = node->lastZxid();
    }
    return true;
}

void print(Instant at, const std::string& what) {
    std::printf("%10.3f ms  %s\n", std::chrono::duration<double, std::milli>(at.time_since_epoch()).count(),
                what.c_str());
}

// Who uses the ensemble.
class Users {
  public:
    Users(World& world, Checkers& witness, const RunOptions& options, const Scenario& scenario, Rng& rng)
        : world_(world), scenario_(scenario) {
        if (!scenario.applications.empty()) history_ = &witness.recordHistory();
        for (int number = 0; history_ == nullptr && number < options.clients; ++number)
            clients_.push_back(std::make_unique<SimClient>(
                world, witness, number, options.clients, rng.fork(),
                hasTinyLimits(options.seed, scenario) && number < SimClient::kHeavyClients));
        for (int number = 0; world.options().readOnlyMode && number < kReaders; ++number)
            readers_.push_back(std::make_unique<SimReader>(world, number, rng.fork()));
    }
    // Adds an operator who reconfigures the ensemble.
    void addReconfigurer(World& world, Rng rng, std::function<void(const std::string&)> onRequest) {
        reconfigurer_.emplace(world, rng, std::move(onRequest)).start();
    }
    void start(Rng& rng) {
        if (history_ != nullptr)
            applications_ = startApplications(world_, *history_, scenario_.applications, rng.fork());
        for (const auto& client : clients_)
            client->start();
        for (const auto& reader : readers_)
            reader->start();
    }
    void stop() {
        if (history_ != nullptr) history_->clientsStoppedAt = world_.scheduler().now();
        for (const auto& application : applications_)
            application->stop();
        for (const auto& client : clients_)
            client->stop();
        for (const auto& reader : readers_)
            reader->stop();
        if (reconfigurer_) reconfigurer_->stop();
    }
    // Lets each client send one more pipeline. Returns what went wrong, or an empty string.
    std::string runLastPipelines(World& world) {
        for (const auto& client : clients_)
            client->startLastPipeline();
        const auto allDone = [this] { return std::ranges::all_of(clients_, &SimClient::isDone); };
        const bool done = world.runUntil(allDone, std::chrono::seconds(60));
        stop();
        if (std::ranges::any_of(clients_, &SimClient::wasDisconnected))
            return "a client was disconnected although it was reading its responses";
        return done || !world.faults().empty() ? "" : "requests were not answered within a minute";
    }
    void report(const World& world, bool recovered, Outcome& outcome) const {
        if (history_ != nullptr)
            history_->forEachCall([&outcome](const ClientConnection&, const Call& call) {
                if (call.isWrite() && call.succeeded()) ++outcome.acknowledged;
            });
        for (const auto& client : clients_)
            outcome.acknowledged += client->writes();
        for (const auto& reader : readers_) {
            outcome.refused += reader->refused();
            for (const std::string& violation : reader->violations(world))
                outcome.violations.push_back("read-only servers never write: " + violation);
        }
        if (!reconfigurer_) return;
        outcome.reconfigurations = reconfigurer_->changes();
        for (const std::string& violation : reconfigurer_->violations(recovered))
            outcome.violations.push_back("reconfigurations take effect on all servers: " + violation);
    }

  private:
    World& world_;
    const Scenario& scenario_;
    RunHistory* history_ = nullptr; // It is null unless the scenario has applications.
    std::vector<std::unique_ptr<Application>> applications_;
    std::vector<std::unique_ptr<SimClient>> clients_;
    std::vector<std::unique_ptr<SimReader>> readers_;
    std::optional<Reconfigurer> reconfigurer_;
};

// Loads an ensemble that has recovered. Without faults, every request must be answered and no link may close.
// `lostLink` is where the run's listener records the last quorum link that went down.
void checkProgress(World& world, Users& users, std::string& lostLink, Outcome& outcome) {
    lostLink.clear();
    const std::string problem = users.runLastPipelines(world);
    for (const std::string& violation : {problem, lostLink})
        if (!violation.empty()) outcome.violations.push_back("load alone causes no outage: " + violation);
}

void injectFaults(World& world, Nemesis& nemesis, const Scenario& scenario, Duration mixedFor) {
    switch (scenario.faults) {
    case Scenario::Faults::DiskEpisode: return nemesis.runDiskEpisode();
    case Scenario::Faults::Scripted: return scenario.script(world);
    case Scenario::Faults::Mixed:
        nemesis.start();
        return world.runFor(mixedFor * (world.options().readOnlyMode ? kLastingFactor : 1));
    }
}

// Returns true if the ensemble recovers. If a server holds an abandoned epoch, this applies the manual's
// remedy.
bool awaitRecovery(World& world, const AbandonedEpochs& epochs) {
    const auto recovers = [&] {
        return world.runUntil([&] { return isCalm(world); }, std::chrono::seconds(120));
    };
    if (recovers()) return true;

    const std::optional<Sid> leader = epochs.leaderToRestart(world);
    if (!leader) return false;
    world.crash(*leader);
    world.start(*leader);
    return recovers();
}

} // namespace

Outcome run(const RunOptions& options) {
    Outcome outcome;
    outcome.seed = options.seed;
    Rng rng(options.seed ^ 0x5EED);
    const Scenario scenario = options.scenario.value_or(scenarioOf(options.seed));
    const WorldOptions shape = worldOf(options, scenario);
    World world(shape);
    if (options.prepare) options.prepare(world);
    Checkers checkers(world);
    AbandonedEpochs epochs;
    TraceHash hash;
    Zxid newest;
    std::string lostLink;
    world.onEvent([&](const trace::Event& event) {
        checkers.event(event);
        epochs.record(event);
        if (options.hashesTrace) hash.add(event);
        if (const auto* const down = event.as<trace::LinkDown>(); down && down->port == trace::Port::Quorum)
            lostLink = "server " + std::to_string(event.server) + ": " + trace::sentence(event).english();
        if (event.is<trace::ElectionDecided>()) ++outcome.elections;
        if (const auto* const committed = event.as<trace::Committed>();
            committed && committed->zxid > newest) {
            newest = committed->zxid;
            ++outcome.commits;
        }
        if (options.tell)
            print(event.at,
                  "server " + std::to_string(event.server) + "  " + trace::sentence(event).english());
    });
    const auto tellAct = [&](const std::string& what) {
        if (options.tell) print(world.scheduler().now(), "--- " + what);
    };

    Users users(world, checkers, options, scenario, rng);
    for (const Sid sid : world.servers())
        if (!world.spares().contains(sid)) world.start(sid);
    users.start(rng);
    NemesisOptions faults = shape.readOnlyMode ? kLasting : NemesisOptions();
    faults.slowsDisks = !scenario.applications.empty();
    Nemesis nemesis(world, faults, rng.fork(), tellAct);
    if (shape.joiners > 0)
        users.addReconfigurer(world, rng.fork(), [&](const std::string& command) {
            tellAct(command);
            nemesis.disruptSoon();
        });
    world.runFor(std::chrono::seconds(2));
    injectFaults(world, nemesis, scenario, options.trouble);
    nemesis.makePeace();
    world.runFor(std::chrono::seconds(2));
    users.stop();
    bool recovered = awaitRecovery(world, epochs);
    if (recovered && hasTinyLimits(options.seed, scenario)) {
        checkProgress(world, users, lostLink, outcome);
        recovered = awaitRecovery(world, epochs);
    }
    if (recovered)
        checkers.calm();
    else if (world.faults().empty())
        outcome.violations.emplace_back(
            "the ensemble recovers after faults: it did not recover within two minutes");

    for (const std::string& fault : world.faults())
        outcome.violations.push_back("servers never fail on their own: " + fault);
    std::ranges::move(checkers.violations(), std::back_inserter(outcome.violations));
    users.report(world, recovered, outcome);
    outcome.crashes = nemesis.crashes();
    outcome.partitions = nemesis.partitions();
    outcome.traceHash = hash.value();
    return outcome;
}

} // namespace zk::sim
