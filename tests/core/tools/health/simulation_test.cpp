// Tests the rules against the simulator, which knows the true state. Each seed chooses an ensemble, a limited
// view of it and a fault. No report may contradict the truth, and the fault must be reported. The only
// exception is the limit of load balancers that limits.md describes under "Member discovery".
#include "simulated_monitor.h"
#include "tests/seeds.h"

#include <gtest/gtest.h>

#include <deque>
#include <iostream>
#include <memory>
#include <set>

namespace zk::health {
namespace {

enum class InjectedFault {
    None,
    Kill,
    Freeze,
    Isolate,
    KillMajority,
    FreezeMajority,
    WriteLoop,
    CreateFlood
};
constexpr const char* kInjectedFaultNames[] = {
    "none",       "kill",        "freeze", "isolate", "kill a majority", "freeze a majority",
    "write loop", "create flood"};

// The true state at one moment.
struct TrueState {
    std::set<Sid> inQuorum; // The voters that run, and that lead or follow.
    std::set<Sid> leaders;
};

using SimulationCounts = std::map<std::string, int>;
constexpr const char* kMistakenBalancers = "reports that mistake a load balancer for one server";

class MonitoredScenario {
  public:
    MonitoredScenario(std::uint64_t seed, SimulationCounts& counts)
        : rng_(seed), counts_(counts), voters_(rng_.chance(0.5) ? 3 : 5),
          fault_(static_cast<InjectedFault>(seed % std::size(kInjectedFaultNames))),
          world_(chooseEnsemble(seed)), monitor_(world_, chooseConnectString(), seed) {}

    void run() {
        for (const Sid sid : world_.servers())
            world_.start(sid);
        ASSERT_TRUE(
            world_.runUntil([this] { return truth().inQuorum.size() == voters_; }, std::chrono::seconds(60)));
        world_.runFor(std::chrono::seconds(1));

        reader_ = connect(anyServer());
        repeat(*reader_, 100, [](client::Client& client) { client.exists("/", {}, [](const auto&) {}); });

        // The monitor starts either before the fault, or when its effects have settled.
        const bool startsLate = rng_.chance(0.3);
        if (rng_.chance(0.25)) hide();
        watch(startsLate ? 0 : 4);
        if (rng_.chance(0.25)) hide();

        inject();
        SCOPED_TRACE(description_);
        if (startsLate) world_.runFor(std::chrono::seconds(6));
        watch(8);

        ++counts_["scenarios"];
        // A steady rate of updates is ordinary load, unless a server's own address lists its session.
        const bool isOrdinaryLoad = fault_ == InjectedFault::WriteLoop && !seesWriter();
        if (fault_ != InjectedFault::None && !isOrdinaryLoad) expectFaultReported();
        if (fault_ != InjectedFault::None || !monitor_.hidden.empty() || !leaderServes_) return;
        for (const Finding& finding : report_.findings)
            ADD_FAILURE() << "false alarm: " << finding.title;
    }

  private:
    sim::WorldOptions chooseEnsemble(std::uint64_t seed) {
        const std::vector<std::string> whitelists[] = {
            {"srvr"}, {"srvr", "mntr"}, {"srvr", "cons"}, {"srvr", "conf"}, {"*"}};
        const std::vector<std::string> whitelist = whitelists[rng_.below(std::size(whitelists))];
        const bool clientPorts = rng_.chance(0.5);
        leaderServes_ = !rng_.chance(0.15);
        description_ = std::to_string(voters_) + " voters, whitelist " + whitelist.back() +
                       (clientPorts ? ", client ports" : "") + (leaderServes_ ? "" : ", leaderServes=no");

        sim::WorldOptions options;
        options.servers = static_cast<int>(voters_);
        options.seed = seed;
        options.snapCount = 100'000;
        options.configure = [whitelist, clientPorts, serves = leaderServes_](config::ServerConfig& config) {
            config.whitelist = whitelist;
            config.leaderServes = serves;
            for (auto& [sid, server] : config.servers)
                if (clientPorts)
                    server.client = config::Endpoint{sim::addressOf(sid).host, sim::addressOf(sid).port};
        };
        return options;
    }

    std::vector<client::Address> chooseConnectString() {
        std::vector<client::Address> addresses;
        for (const Sid sid : world_.servers())
            addresses.push_back(sim::addressOf(sid));
        for (std::uint64_t dropped = rng_.chance(0.5) ? 1 + rng_.below(voters_ - 1) : 0; dropped > 0;
             --dropped)
            addresses.erase(addresses.begin() + static_cast<std::ptrdiff_t>(rng_.below(addresses.size())));
        if (rng_.chance(0.1)) addresses = {SimulatedMonitor::balancer()};
        for (const client::Address& address : addresses)
            description_ += ", lists " + address.host;
        return addresses;
    }

    Sid anyServer() { return static_cast<Sid>(1 + rng_.below(voters_)); }

    void hide() {
        const Sid sid = anyServer();
        monitor_.hidden[sid] = rng_.chance(0.5) ? State::Down : State::NotResponding;
        description_ += ", hides " + std::to_string(sid);
    }

    std::unique_ptr<sim::SimSession> connect(Sid sid) {
        while (!leaderServes_ && truth().leaders.contains(sid))
            sid = anyServer();
        client::Options options;
        options.connect.servers = {sim::addressOf(sid)};
        return std::make_unique<sim::SimSession>(world_, options);
    }

    void repeat(sim::SimSession& session, int perSecond, void (*request)(client::Client&)) {
        world_.scheduler().after(std::chrono::microseconds(1'000'000 / perSecond),
                                 [this, &session, perSecond, request] {
                                     if (session.status().server) session.use(request);
                                     repeat(session, perSecond, request);
                                 });
    }

    void inject() {
        description_ += std::string("; fault: ") + kInjectedFaultNames[static_cast<int>(fault_)];
        if (fault_ >= InjectedFault::WriteLoop) writer_ = connect(anyServer());
        if (fault_ == InjectedFault::WriteLoop)
            repeat(*writer_, 70,
                   [](client::Client& client) { client.setData("/", "x", -1, [](const auto&) {}); });
        if (fault_ == InjectedFault::CreateFlood)
            repeat(*writer_, 150, [](client::Client& client) {
                client.create("/n", "", jute::openAcl(), jute::CreateMode::PersistentSequential,
                              [](const auto&) {});
            });
        if (fault_ == InjectedFault::None || writer_) return;

        while (victims_.size() < (fault_ >= InjectedFault::KillMajority ? voters_ / 2 + 1 : 1))
            victims_.insert(anyServer());
        for (const Sid sid : victims_) {
            description_ += " " + std::to_string(sid);
            if (fault_ == InjectedFault::Kill || fault_ == InjectedFault::KillMajority)
                world_.kill(sid);
            else if (fault_ == InjectedFault::Isolate)
                world_.network().partition({sid});
            else
                world_.pause(sid);
        }
    }

    TrueState truth() const {
        TrueState state;
        for (const Sid sid : world_.servers()) {
            if (!world_.isUp(sid) || world_.isPaused(sid)) continue;
            if (world_.node(sid)->state() == trace::ServerState::Leading) state.leaders.insert(sid);
            // An elected leader is in a quorum only once its followers have synchronised.
            if (world_.node(sid)->serving()) state.inQuorum.insert(sid);
        }
        return state;
    }

    // Servers need syncLimit, which is two polls here, to notice a silent peer. A claim is therefore true if
    // it held during this poll or one of the three before it.
    template <class Claim>
    bool held(Claim claim) const {
        return std::ranges::any_of(recent_,
                                   [&](const auto& states) { return std::ranges::any_of(states, claim); });
    }
    bool hasQuorum(const TrueState& state) const { return state.inQuorum.size() > voters_ / 2; }

    void watch(int polls) {
        for (int round = 0; round < polls; ++round) {
            const Instant start = world_.scheduler().now();
            if (recent_.size() == 4) recent_.pop_front();
            recent_.push_back({truth()});
            // An election can begin and end within one poll.
            monitor_.onResponse = [this] { recent_.back().push_back(truth()); };
            report_ = monitor_.poll();

            SCOPED_TRACE(description_ + "; poll " + std::to_string(round) + ": " +
                         report_.quorum.summary.english());
            ++counts_["reports"];
            checkQuorumAndStates();
            for (const Finding& finding : report_.findings) {
                if (finding.clearing) continue;
                ++counts_["findings"];
                expectTrue(isTrue(finding), finding.title.english() + ". " + finding.evidence.english());
            }

            world_.runFor(start + SimulatedMonitor::kInterval - world_.scheduler().now());
        }
    }

    void expectTrue(bool isTrue, const std::string& claim) {
        counts_["contradictions"] += isTrue ? 0 : 1;
        EXPECT_TRUE(isTrue) << claim;
    }

    void checkQuorumAndStates() {
        const Quorum& quorum = report_.quorum;
        const std::string summary = quorum.summary.english();
        if (quorum.exists)
            expectTrue(held([&](const auto& state) {
                           return hasQuorum(state) && state.inQuorum.size() >= quorum.serving;
                       }),
                       summary);
        if (summary.ends_with("serving") && summary.find("at least") == std::string::npos &&
            quorum.tolerated == 0)
            expectTrue(held([&](const auto& state) { return state.inQuorum.size() == quorum.serving; }),
                       summary);
        if (summary == "No quorum")
            expectTrue(held([&](const auto& state) { return !hasQuorum(state); }), summary);

        for (const Member& member : report_.members) {
            // The state of a load balancer is a claim about the server whose ID it shows.
            const Sid sid = member.address == SimulatedMonitor::balancer() ? member.id.value_or(0)
                                                                           : sim::serverAt(member.address);
            if (sid == 0 || isTrueOfServer(member, sid)) continue;

            if (member.address == SimulatedMonitor::balancer() && monitor_.balancerPassedCheck)
                ++counts_[kMistakenBalancers];
            else
                expectTrue(false, member.address.host + " is " + std::string(name(member.state)));
        }
    }

    // Returns true if server `sid` can have had the state that the report gives `member`.
    bool isTrueOfServer(const Member& member, Sid sid) const {
        if (member.state == State::Following && member.address == SimulatedMonitor::balancer())
            return held([&](const auto& state) { return !state.leaders.contains(sid); });
        if (member.state == State::Leading)
            return held([&](const auto& state) { return state.leaders.contains(sid); });
        // Without a visible follower, nothing distinguishes a leader with leaderServes=no.
        if (member.state == State::NotServing && (leaderServes_ || report_.quorum.exists))
            return held([&](const auto& state) { return !state.inQuorum.contains(sid); });
        return true;
    }

    // Returns true if the monitor cannot use this server, whatever the reason.
    bool isUnusable(Sid sid) const {
        return monitor_.hidden.contains(sid) || held([&](const TrueState& state) {
                   return !state.inQuorum.contains(sid) || (!leaderServes_ && state.leaders.contains(sid));
               });
    }

    bool isTrue(const Finding& finding) const {
        const std::string text = finding.title.english() + ". " + finding.evidence.english();
        const auto has = [&text](std::string_view part) { return text.find(part) != std::string::npos; };
        const Sid sid = finding.member ? sim::serverAt(*finding.member) : 0;
        const auto serving = [this](auto condition) {
            return held([&](const auto& state) { return condition(state.inQuorum.size()); });
        };
        const bool someUnusable =
            std::ranges::any_of(world_.servers(), [this](Sid each) { return isUnusable(each); });

        if (finding.id == "write-flood") return isTrueOfWrites(text);
        if (has("The ensemble has no quorum"))
            return serving([&](auto count) { return count <= voters_ / 2; });
        if (has("will stop the ensemble"))
            return serving([&](auto count) { return count <= voters_ / 2 + 1; });
        if (has("has left the quorum")) return serving([&](auto count) { return count < voters_; });
        if (has("all voters follow it")) return serving([&](auto count) { return count == voters_; });
        if (finding.member == SimulatedMonitor::balancer()) return someUnusable;
        if (has("is down.") || has("is not part of the quorum"))
            return held([&](const auto& state) { return !state.inQuorum.contains(sid); });

        // The remaining findings claim only what the monitor can see.
        if (finding.id.starts_with("member-") && finding.id != "member-lagging") return isUnusable(sid);
        if (finding.id == "no-failure-tolerated") return someUnusable;
        if (finding.id != "no-quorum" && finding.id != "quorum-unknown") return false;
        return std::ranges::all_of(report_.members, [&](const Member& member) {
            return member.address == SimulatedMonitor::balancer() ? someUnusable
                                                                  : isUnusable(sim::serverAt(member.address));
        });
    }

    bool seesWriter() const {
        return std::ranges::any_of(*report_.sessions, [this](const SessionInfo& each) {
            return each.id == writer_->status().session && each.requestsPerSecond &&
                   each.server != SimulatedMonitor::balancer();
        });
    }

    bool isTrueOfWrites(const std::string& text) const {
        if (!writer_) return false;
        const SessionId writer = writer_->status().session;
        return text.find("Session 0x") == std::string::npos ||
               text.find("Session " + hex(writer) + " ") != std::string::npos;
    }

    // A fault that no allowed command of a reachable server reveals cannot be reported. The report must then
    // not claim that all voters are serving.
    void expectFaultReported() {
        const auto anyMember = [this](auto condition) {
            return std::ranges::any_of(report_.members, condition);
        };
        const bool reported = std::ranges::any_of(report_.findings, [&](const Finding& each) {
            if (each.clearing) return false;
            if (writer_) return each.id == "write-flood";
            if (victims_.size() > 1) return each.id == "no-quorum" || each.id == "quorum-unknown";
            if (each.id == "no-quorum")
                return each.evidence.english().find(sim::addressOf(*victims_.begin()).host) !=
                       std::string::npos;
            return each.member ? victims_.contains(sim::serverAt(*each.member))
                               : each.id == "member-down" || each.id == "quorum-unknown" ||
                                     each.id == "no-failure-tolerated";
        });

        const bool visible = writer_ ? anyMember([](const Member& each) { return each.zxid.has_value(); })
                                     : victims_.size() > 1 || anyMember([this](const Member& each) {
                                           return victims_.contains(sim::serverAt(each.address)) ||
                                                  (each.state == State::Leading && each.sources.mntr &&
                                                   !each.shared && monitor_.hidden.empty());
                                       });

        ++counts_["faults"];
        if (reported)
            ++counts_["faults reported"];
        else
            ++counts_[visible ? "faults missed" : "faults out of sight"];
        EXPECT_TRUE(reported || !visible) << "the fault was not reported: " << report_.quorum.summary;
        EXPECT_TRUE(reported || report_.quorum.serving < voters_) << report_.quorum.summary;
    }

    Rng rng_;
    SimulationCounts& counts_;
    const std::size_t voters_;
    const InjectedFault fault_;
    bool leaderServes_ = true;
    std::string description_;
    sim::World world_;
    SimulatedMonitor monitor_;
    std::unique_ptr<sim::SimSession> reader_, writer_;
    std::set<Sid> victims_;
    std::deque<std::vector<TrueState>> recent_; // By poll.
    Report report_;
};

TEST(Simulation, NoFindingContradictsTheTruthAndEveryVisibleFaultIsReported) {
    SimulationCounts counts{{"contradictions", 0}, {"faults missed", 0}};
    for (const std::uint64_t seed : zk::test::SeedRange(120)) {
        MonitoredScenario(seed, counts).run();
    }
    for (const auto& [what, count] : counts)
        std::cout << what << ": " << count << "\n";

    if (!zk::test::usesDefaultSeeds()) return;
    EXPECT_GT(counts["faults reported"], counts["faults"] * 3 / 4) << "too few faults are visible";
    EXPECT_EQ(counts[kMistakenBalancers], 0) << "this limit must remain rare";
}

TEST(Simulation, ALoadBalancerHasItsDocumentedLimit) {
    SimulationCounts counts;
    MonitoredScenario(1471, counts).run();
    EXPECT_GT(counts[kMistakenBalancers], 0);
}

TEST(Simulation, AFloodOfCreationsIsReportedBehindALoadBalancer) {
    SimulationCounts counts;
    for (const std::uint64_t seed : {751, 1335, 1543})
        MonitoredScenario(seed, counts).run();
    EXPECT_EQ(counts["faults reported"], 3);
}

} // namespace
} // namespace zk::health
