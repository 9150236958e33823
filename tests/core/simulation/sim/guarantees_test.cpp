// Shows that each check in sim/guarantees.h detects a deliberate bug. The bugs are injected into a running
// world, through its connections or the servers' configuration.
#include "sim/guarantees.h"
#include "tests/core/simulation/sim/scripted_faults.h"
#include "tests/core/simulation/sim/tampering.h"

#include <algorithm>

namespace zk::sim {

namespace {

using namespace std::chrono_literals;
using jute::EventType;
using jute::OpCode;
using Kind = ApplicationKind;

constexpr std::size_t kRequestBodyAt = 8, kErrorAt = 12, kResponseBodyAt = 16;

template <class Record>
void changeRequests(World& world, OpCode op, void (*change)(Record&)) {
    tamperWithFrames(world, World::Way::ToServer, [op, change](Frames& frames) {
        for (std::string& frame : frames) {
            if (!asks(frame, op)) continue;
            Record request = *jute::decode<Record>(frame.substr(kRequestBodyAt));
            change(request);
            frame = frame.substr(0, kRequestBodyAt) + jute::encode(request);
        }
    });
}

void changeEachFrame(World& world, World::Way way, void (*change)(std::string&)) {
    tamperWithFrames(world, way, [change](Frames& frames) { std::ranges::for_each(frames, change); });
}

// --- Order ---

void reverseResponses(World& world) {
    tamperWithFrames(world, World::Way::ToClient, [](Frames& frames) { std::ranges::reverse(frames); });
}

// The connection breaks during a create, which takes effect only together with the client's next one.
void delayCreatePastReconnect(World& world) {
    tamperWithFrames(world, World::Way::ToServer, [&world, held = Frames()](Frames& frames) mutable {
        if (!asks(frames.front(), OpCode::Create)) return;
        if (!held.empty()) return frames.push_back(std::exchange(held, {}).front());

        held.swap(frames);
        world.dropClients(1);
    });
}

void acceptWritesFromOldConnections(World& world) {
    world.tamperWithClients(
        [&world, last = ClientId()](World::Way, ClientId client, std::string& bytes) mutable {
            if (client != last && bytes.find("old") != std::string::npos)
                world.sendClient(last, std::exchange(bytes, {}));
            else
                last = client;
        });
}

// Server 1 often lags, and treats sync as a local read.
void syncLocally(World& world) {
    changeEachFrame(world, World::Way::ToServer, [](std::string& frame) {
        if (asks(frame, OpCode::Sync))
            storeBigEndian(frame.data() + 4, static_cast<std::int32_t>(OpCode::GetAcl));
    });

    for (int round = 0; round < 20; ++round) {
        world.network().cut(awaitServingLeader(world), 1);
        world.runFor(1s);
        world.network().heal();
        world.runFor(100ms);
    }
}

// --- Data ---

void readAnotherZnode(World& world) {
    changeRequests<jute::ReadRequest>(world, OpCode::GetData, [](auto& request) { request.path = "/app"; });
}

void acknowledgeFailedWrites(World& world) {
    changeEachFrame(world, World::Way::ToClient, [](std::string& frame) {
        if (numberAt(frame, kErrorAt) == static_cast<std::int32_t>(jute::ErrorCode::BadVersion))
            storeBigEndian(frame.data() + kErrorAt, std::int32_t{0});
    });
}

void ignoreVersions(World& world) {
    changeRequests<jute::SetDataRequest>(world, OpCode::SetData, [](auto& request) { request.version = -1; });
}

// The numbers stay unique, but each pair is swapped.
void swapSequenceNumbers(World& world) {
    changeEachFrame(world, World::Way::ToClient, [](std::string& frame) {
        if (frame.find("/member-") != std::string::npos) frame.back() ^= 1;
    });
}

void applyPartOfAMulti(World& world) {
    changeEachFrame(world, World::Way::ToServer, [](std::string& frame) {
        if (!asks(frame, OpCode::Multi)) return;
        const auto operations = jute::decodeMulti(frame.substr(kRequestBodyAt));
        frame = frame.substr(0, kRequestBodyAt) + jute::encodeMulti({operations->front()});
    });
}

void shortenTtls(World& world) {
    changeRequests<jute::CreateTtlRequest>(world, OpCode::CreateTtl,
                                           [](auto& request) { request.ttlMs /= 4; });
}

// --- Sessions ---

void expireAllSessions(World& world) {
    expireSessionsOn(world, awaitServingLeader(world));
}

void expireSessionsAtFailover(World& world) {
    killAndRestart(world, awaitServingLeader(world));
    expireAllSessions(world);
}

void doubleTimeouts(World& world) {
    changeEachFrame(world, World::Way::ToServer, [](std::string& frame) {
        if (xidOf(frame) != 0) return;
        jute::ConnectRequest request = *jute::decodeConnectRequest(frame);
        request.timeoutMs *= 2;
        frame = jute::encode(request);
    });
}

void keepEphemerals(World& world) {
    changeRequests<jute::CreateRequest>(world, OpCode::Create, [](auto& request) {
        request.flags = static_cast<std::int32_t>(jute::CreateMode::PersistentSequential);
    });
}

void listOnlyOneChild(World& world) {
    changeEachFrame(world, World::Way::ToClient, [](std::string& frame) {
        if (xidOf(frame) > 0 && numberAt(frame, kResponseBodyAt) == 2 && xidOf(frame) % 3 == 0) {
            auto listing = *jute::decode<jute::GetChildrenResponse>(frame.substr(kResponseBodyAt));
            listing.children.erase(listing.children.begin() + xidOf(frame) % 2);
            frame = frame.substr(0, kResponseBodyAt) + jute::encode(listing);
        }
    });
}

// --- Watches ---

template <EventType Type>
void loseEvents(World& world) {
    tamperWithFrames(world, World::Way::ToClient, [](Frames& frames) {
        std::erase_if(frames, [](const std::string& frame) {
            return xidOf(frame) == jute::kXidNotification &&
                   numberAt(frame, kResponseBodyAt) == static_cast<std::int32_t>(Type);
        });
    });
}

void forgetChangesWhileDisconnected(World& world) {
    changeEachFrame(world, World::Way::ToServer, [](std::string& frame) {
        if (xidOf(frame) == jute::kXidSetWatches) frame[kRequestBodyAt] = 1; // This makes relativeZxid huge.
    });
}

void repeatEvents(World& world) {
    tamperWithFrames(world, World::Way::ToClient, [](Frames& frames) {
        if (xidOf(frames.back()) == jute::kXidNotification) frames.push_back(frames.back());
    });
}

// With slow disks, several transactions are committed at once.
void reverseEvents(World& world) {
    delayAllDisks(world, 300ms);
    tamperWithFrames(world, World::Way::ToClient, [](Frames& frames) {
        const auto isEvent = [](const std::string& frame) { return xidOf(frame) == jute::kXidNotification; };
        std::reverse(frames.begin(), std::ranges::find_if_not(frames, isEvent));
    });
}

// --- Availability ---

// The ensemble recovers when the faults end, so only a check during the faults can detect this.
void electOnlyIfAllServersRun(World& world) {
    const Sid leader = awaitServingLeader(world);
    world.kill(leader);
    world.network().tamperWithElection([&world, leader](Sid, Sid, std::string& bytes) {
        if (!world.isUp(leader)) bytes.clear();
    });
}

void disableReadAhead(config::ServerConfig& config) {
    config.buffers = scaledLimits();
    config.buffers.readAhead = 0;
    config.jutemaxbuffer = 2100; // A connection may always read one packet of this size ahead.
}

struct DeliberateBug {
    std::string_view name;
    Violations (*check)(const RunHistory&); // The check that must detect it.
    Kind application;
    void (*inject)(World&);
    void (*configure)(config::ServerConfig&) = nullptr;
    int applications = 2;
    Sid server = 1;
};

std::ostream& operator<<(std::ostream& out, const DeliberateBug& bug) {
    return out << bug.name;
}

constexpr DeliberateBug kDeliberateBugs[] = {
    {"ReverseResponses", checkResponseOrder, Kind::Counter, reverseResponses},
    {"DelayCreatePastReconnect", checkOrderAcrossReconnects, Kind::Lock, delayCreatePastReconnect, nullptr,
     1},
    {"HideLockZnode", checkLockRecovery, Kind::Lock, delayCreatePastReconnect, nullptr, 1},
    {"AcceptOldConnections", checkMovedSessions, Kind::Mover, acceptWritesFromOldConnections, nullptr, 1, 0},
    {"SyncLocally", checkSync, Kind::Counter, syncLocally},
    {"ReadAnotherZnode", checkReads, Kind::Writer, readAnotherZnode},
    {"AcknowledgeFailedWrites", checkAcknowledgedWrites, Kind::Counter, acknowledgeFailedWrites},
    {"IgnoreVersions", checkConditionalWrites, Kind::Counter, ignoreVersions},
    {"SwapSequenceNumbers", checkSequenceNumbers, Kind::Member, swapSequenceNumbers},
    {"ApplyPartOfAMulti", checkMultis, Kind::Multi, applyPartOfAMulti},
    {"ShortenTtls", checkContainersAndTtls, Kind::Lease, shortenTtls},
    {"DeleteNewContainers", checkContainersAndTtls, Kind::Lease, nullptr,
     [](config::ServerConfig& config) { config.containerNeverUsed = 1ms; }},
    {"ExpireLiveSessions", checkLiveSessions, Kind::Idle, expireAllSessions},
    {"ExpireAtFailover", checkFailover, Kind::Idle, expireSessionsAtFailover},
    {"DoubleTimeouts", checkSilentSessions, Kind::Member, doubleTimeouts},
    {"KeepEphemerals", checkEphemerals, Kind::Member, keepEphemerals},
    {"ListOnlyOneChild", checkMutualExclusion, Kind::Lock, listOnlyOneChild},
    {"LoseDataEvents", checkDataWatches, Kind::Watcher, loseEvents<EventType::DataChanged>},
    {"ForgetChangesWhileDisconnected", checkDataWatches, Kind::Watcher, forgetChangesWhileDisconnected,
     nullptr, 8},
    {"LoseChildEvents", checkChildAndRecursiveWatches, Kind::Watcher, loseEvents<EventType::ChildrenChanged>},
    {"LoseRecursiveEvents", checkChildAndRecursiveWatches, Kind::Cache, loseEvents<EventType::DataChanged>},
    {"LoseCreationEvents", checkExistenceWatches, Kind::Watcher, loseEvents<EventType::Created>},
    {"LoseDeletionEvents", checkExistenceWatches, Kind::Watcher, loseEvents<EventType::Deleted>},
    {"RepeatEvents", checkEventOrder, Kind::Cache, repeatEvents},
    {"ReverseEvents", checkEventOrder, Kind::Cache, reverseEvents},
    {"ElectOnlyIfAllServersRun", checkHealthyMajority, Kind::Idle, electOnlyIfAllServersRun},
    {"DropSlowFollowersEarly", checkEquallySlowDisks, Kind::Idle,
     [](World& world) { delayAllDisks(world, 1500ms); },
     [](config::ServerConfig& config) { config.syncLimit = 2; }},
    {"ServeWithoutALeader", checkTimeliness, Kind::Idle, [](World& world) { world.network().partition({1}); },
     [](config::ServerConfig& config) { config.syncLimit = 100; }},
    {"NoReadAhead", checkConnectionsWithoutFaults, Kind::BlockingSender, nullptr, disableReadAhead},
};

RunOptions runWith(const DeliberateBug& bug, std::uint64_t seed) {
    Scenario scenario{.faults = Scenario::Faults::Scripted};
    scenario.applications = {
        {Kind::Writer}, {Kind::Multi}, {bug.application, bug.applications, 2400ms, bug.server}};
    scenario.script = [&bug](World& world) {
        if (bug.inject != nullptr) bug.inject(world);
        world.runFor(15s);
    };
    return {.seed = seed,
            .shape = [&bug](WorldOptions& world) { world.configure = bug.configure; },
            .scenario = scenario};
}

class Guarantees : public testing::TestWithParam<DeliberateBug> {};

TEST_P(Guarantees, Detect) {
    const std::string_view guarantee =
        std::ranges::find(guarantees(), GetParam().check, &Guarantee::check)->name;
    for (std::uint64_t seed = 1; seed <= 8; ++seed)
        for (const std::string& violation : run(runWith(GetParam(), seed)).violations)
            if (violation.starts_with(guarantee)) return;
    FAIL() << "No seed violates \"" << guarantee << "\".";
}

TEST_P(Guarantees, HoldWithout) {
    DeliberateBug disabled = GetParam();
    disabled.inject = nullptr;
    disabled.configure = nullptr;
    EXPECT_EQ(run(runWith(disabled, 1)).violations, Violations());
}

INSTANTIATE_TEST_SUITE_P(Bugs, Guarantees, testing::ValuesIn(kDeliberateBugs),
                         [](const auto& bug) { return std::string(bug.param.name); });

TEST(DeliberateBugs, CoverEveryGuarantee) {
    for (const Guarantee& guarantee : guarantees())
        EXPECT_GT(std::ranges::count(kDeliberateBugs, guarantee.check, &DeliberateBug::check), 0)
            << guarantee.name;
}

} // namespace

} // namespace zk::sim
