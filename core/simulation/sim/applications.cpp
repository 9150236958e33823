#include "sim/applications.h"

#include "sim/workload.h"

#include <algorithm>
#include <array>

namespace zk::sim {

namespace {

using jute::CreateMode;
using jute::OpCode;
using End = ClientConnection::End;
using namespace std::chrono_literals;

constexpr const char* kRoot = "/app";
constexpr const char* kValue = "/app/value";
constexpr const char* kLarge = "/app/large";
constexpr const char* kCounter = "/app/counter";
constexpr const char* kLock = "/app/lock";
constexpr const char* kPair = "/app/pair";
constexpr const char* kFirstOfPair = "/app/pair/a";
constexpr const char* kSecondOfPair = "/app/pair/b";
constexpr const char* kMembers = "/app/members";
constexpr const char* kLeases = "/app/leases";

std::string childOf(const std::string& parent, const std::string& name) {
    return parent + "/" + name;
}

class Installer : public Application {
  public:
    using Application::Application;
    bool isDone() const { return done_; }

  private:
    void step() override {
        for (const char* const path : {kRoot, kValue, kLarge, kCounter, kLock, kPair, kMembers, kLeases})
            create(path, CreateMode::Persistent);
        set(kLarge, SimClient::kLargestValue, -1, [this](const Call&) { done_ = true; });
    }

    bool done_ = false;
};

class IdleClient : public Application {
    using Application::Application;
    void step() override {}
};

// It starts with a read, so that it finds out after a reconnect whether its last write succeeded.
class ValueWriter : public Application {
    using Application::Application;
    void step() override {
        get(OpCode::GetData, kValue);
        set(kValue);
    }
};

class BulkWriter : public Application {
    using Application::Application;
    void step() override { set(kLarge, SimClient::kLargestValue); }
};

class BulkReader : public Application {
    using Application::Application;
    void step() override {
        for (int count = 0; count < 14; ++count)
            get(OpCode::GetData, kLarge);
        for (int count = 0; count < 2; ++count)
            set(kLarge, SimClient::kLargestValue);
    }
};

// It reads and writes in separate steps, so that other clients often write in between.
class SharedCounter : public Application {
    using Application::Application;
    void step() override {
        if (version_) return set(kCounter, 1, std::exchange(version_, std::nullopt).value());

        send({.op = OpCode::Sync, .path = kCounter}, jute::encode(jute::PathRecord{kCounter}));
        get(OpCode::GetData, kCounter, false, [this](const Call& call) { version_ = call.stat.version; });
    }

    std::optional<std::int32_t> version_;
};

class PairWriter : public Application {
    using Application::Application;
    void step() override {
        get(OpCode::GetChildren, kPair, false, [this](const Call& call) { toggle(call.children.empty()); });
    }

    // Some multis fail after their first operation.
    void toggle(bool creates) {
        const auto operation = [creates](const char* path) -> jute::MultiOp {
            if (!creates) return {OpCode::Delete, jute::encode(jute::DeleteRequest{path, -1})};
            return {OpCode::Create, jute::encode(jute::CreateRequest{path, "", jute::openAcl(), 0})};
        };
        const jute::CheckVersionRequest check{kPair, rng().chance(0.3) ? 1 : 0};
        send({.op = OpCode::Multi, .path = kPair, .parts = {kFirstOfPair, kSecondOfPair}},
             jute::encodeMulti(
                 {operation(kFirstOfPair), {OpCode::Check, jute::encode(check)}, operation(kSecondOfPair)}));
    }
};

class OneTimeWatcher : public Application {
    using Application::Application;
    void step() override {
        constexpr std::array paths{kValue, kPair, kFirstOfPair, kSecondOfPair, kLock, kMembers};
        constexpr std::array reads{OpCode::Exists, OpCode::GetData, OpCode::GetChildren};
        if (rng().chance(0.1)) return reconnect(End::Left);

        for (const OpCode op : reads)
            get(op, paths[rng().below(paths.size())], true);
    }
};

class SubtreeCache : public Application {
    using Application::Application;
    void step() override {
        if (!watches().recursive.empty()) return set(kValue);

        const auto mode = static_cast<std::int32_t>(jute::AddWatchMode::PersistentRecursive);
        send({.op = OpCode::AddWatch, .path = kRoot, .watch = true},
             jute::encode(jute::AddWatchRequest{kRoot, mode}));
    }
};

class GroupMember : public Application {
    using Application::Application;
    void step() override {
        if (std::exchange(registered_, session()) != session())
            return create(childOf(kMembers, "member-"), CreateMode::EphemeralSequential);

        get(OpCode::GetChildren, kMembers, false, [this](const Call&) {
            if (rng().chance(0.2)) reconnect(End::Silent);
        });
    }

    SessionId registered_ = 0;
};

// Its pipeline is below the limit of one connection in scaledLimits(), but needs several turns on a saturated
// server. It skips the first step of each session, so that few sessions accumulate.
class Vanisher : public Application {
    using Application::Application;
    void step() override {
        if (std::exchange(known_, session()) != session()) return;

        for (int count = 0; count < 7; ++count)
            set(kLarge, SimClient::kLargestValue / 2);
        reconnect(End::Silent);
    }

    SessionId known_ = 0;
};

// It moves only after a write, whose zxid keeps it away from the servers of a deposed leader.
class SessionMover : public Application {
    using Application::Application;
    void step() override {
        writeOnOldConnection(kValue);
        set(kValue, 1, -1, [this](const Call&) {
            if (rng().chance(0.4)) reconnect(End::Moved);
        });
    }
};

class LeaseHolder : public Application {
    using Application::Application;
    void step() override {
        switch (steps_++ % 5) {
        case 0:
            path_ = childOf(kLeases, std::to_string(rng().next()));
            return rng().chance(0.5) ? create(path_, CreateMode::Container) : createWithTtl();
        case 1: return set(path_);
        case 2: return create(childOf(path_, "child"), CreateMode::Ephemeral);
        case 3: return remove(childOf(path_, "child"));
        default: return get(OpCode::GetChildren, kLeases);
        }
    }

    void createWithTtl() {
        const auto ttlMs = static_cast<std::int64_t>(200 + rng().below(2000));
        const jute::CreateTtlRequest request{path_, "", jute::openAcl(),
                                             static_cast<std::int32_t>(CreateMode::Ttl), ttlMs};
        send({.op = OpCode::CreateTtl, .path = path_, .mode = CreateMode::Ttl, .ttlMs = ttlMs},
             jute::encode(request));
    }

    int steps_ = 0;
    std::string path_;
};

// Follows Curator's InterProcessMutex. The name of its znode has a unique prefix. If the response to the
// create is lost, it lists the children, and creates the znode again only if none has that prefix. It stops
// relying on the lock as soon as it is disconnected.
class LockUser : public Application {
    using Application::Application;
    void step() override {
        if (hold_ == nullptr)
            return get(OpCode::GetChildren, kLock, false,
                       [this](const Call& call) { acquire(call.children); });
        if (rng().chance(0.7)) return;

        endHold();
        releasing_ = true;
        step();
    }

    void connectionEnded() override { endHold(); }

    void endHold() {
        if (hold_ != nullptr) std::exchange(hold_, nullptr)->until = now();
    }

    void acquire(std::vector<std::string> queue) {
        const std::string prefix = hex(session()) + "-" + std::to_string(round_) + "-";
        const auto isOwn = [&prefix](const std::string& name) { return name.starts_with(prefix); };
        if (std::ranges::count_if(queue, isOwn) > 1) {
            history().selfBlockedLocks.push_back(session());
            return reconnect(End::Silent);
        }

        std::ranges::sort(queue, {}, [](const std::string& name) { return name.substr(name.rfind('-')); });
        const auto own = std::ranges::find_if(queue, isOwn);
        if (releasing_ && own != queue.end()) {
            remove(childOf(kLock, *own));
        } else if (releasing_) {
            releasing_ = false;
            ++round_;
        } else if (own == queue.end()) {
            create(childOf(kLock, prefix), CreateMode::EphemeralSequential);
        } else if (own == queue.begin()) {
            hold_ = &history().lockHolds.emplace_back(LockHold{session(), now()});
        } else {
            get(OpCode::GetData, childOf(kLock, *std::prev(own)), true);
        }
    }

    int round_ = 0;
    bool releasing_ = false;
    LockHold* hold_ = nullptr;
};

std::unique_ptr<Application> makeApplication(World& world, RunHistory& history, const ApplicationGroup& group,
                                             Rng rng) {
    ApplicationOptions options{.server = group.server, .timeout = group.timeout};
    switch (group.kind) {
    case ApplicationKind::Idle: break;
    case ApplicationKind::Writer: return std::make_unique<ValueWriter>(world, history, options, rng);
    case ApplicationKind::Counter: return std::make_unique<SharedCounter>(world, history, options, rng);
    case ApplicationKind::Multi: return std::make_unique<PairWriter>(world, history, options, rng);
    case ApplicationKind::Watcher: return std::make_unique<OneTimeWatcher>(world, history, options, rng);
    case ApplicationKind::Cache: return std::make_unique<SubtreeCache>(world, history, options, rng);
    case ApplicationKind::Member: return std::make_unique<GroupMember>(world, history, options, rng);
    case ApplicationKind::Mover: return std::make_unique<SessionMover>(world, history, options, rng);
    case ApplicationKind::Lease: return std::make_unique<LeaseHolder>(world, history, options, rng);
    case ApplicationKind::Lock:
        options.thinkTime = 200ms;
        return std::make_unique<LockUser>(world, history, options, rng);
    case ApplicationKind::BulkWriter:
        options.thinkTime = 1200ms;
        return std::make_unique<BulkWriter>(world, history, options, rng);
    case ApplicationKind::Vanisher:
        options.thinkTime = 2s;
        return std::make_unique<Vanisher>(world, history, options, rng);
    case ApplicationKind::SlowReader:
        options.socketBytes = 8 * SimClient::kLargestValue;
        options.readBytesPerSecond = 3 * SimClient::kLargestValue / 2;
        return std::make_unique<BulkReader>(world, history, options, rng);
    case ApplicationKind::BlockingSender:
        options.thinkTime = 2s;
        options.socketBytes = SimClient::kLargestValue / 2;
        options.readsWhileSending = false;
        return std::make_unique<BulkReader>(world, history, options, rng);
    }
    return std::make_unique<IdleClient>(world, history, options, rng);
}

} // namespace

std::vector<std::unique_ptr<Application>>
startApplications(World& world, RunHistory& history, const std::vector<ApplicationGroup>& groups, Rng rng) {
    auto installer = std::make_unique<Installer>(world, history, ApplicationOptions(), rng.fork());
    installer->start();
    world.runUntil([&installer] { return installer->isDone(); }, 60s);
    installer->stop();

    std::vector<std::unique_ptr<Application>> applications;
    applications.push_back(std::move(installer));
    for (const ApplicationGroup& group : groups)
        for (int count = 0; count < group.count; ++count)
            applications.emplace_back(makeApplication(world, history, group, rng.fork()))->start();
    return applications;
}

} // namespace zk::sim
