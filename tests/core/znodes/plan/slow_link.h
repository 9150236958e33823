// A simulated server behind a link with a delay and a limited bandwidth, and a user who works through it.
#pragma once

#include "producing.h"
#include "sim/session.h"
#include "tree/path.h"

#include <gtest/gtest.h>

namespace zk::plan {

using namespace std::chrono_literals;

class SlowLink : public sim::ClientSide {
  public:
    struct Direction {
        Instant freeAt{};
        std::size_t bytes = 0;
    };

    explicit SlowLink(sim::World& world) : world_(world) {}

    sim::Scheduler& scheduler() override { return world_.scheduler(); }
    sim::ClientId connectClient(Sid sid, sim::ClientEnd end) override {
        const auto received = [this, end, first = std::make_shared<bool>(true)](std::string_view view) {
            std::string bytes(view);
            // ClickHouse Keeper's handshake has a password of zeros.
            if (std::exchange(*first, false) && isKeeper) bytes.replace(24, 16, 16, '\0');
            carryInPackets(down, bytes, end.onBytes);
        };
        return world_.connectClient(sid, {received, [this, end] { carry(down, 0, end.onClosed); }});
    }
    void sendClient(sim::ClientId client, std::string bytes) override {
        for (std::string rest = bytes; const auto frame = sim::takeFrame(rest); ++requests)
            largestRequest = std::max(largestRequest, frame->size());
        carryInPackets(up, bytes, [this, client](std::string_view packet) {
            if (!closed_.contains(client)) world_.sendClient(client, std::string(packet));
        });
    }
    void closeClient(sim::ClientId client) override {
        closed_.insert(client);
        world_.closeClient(client);
    }

    // Returns the time that the bytes so far need, plus ten round trips.
    Duration minimumTime() const {
        return perByte * static_cast<int>(std::max(up.bytes, down.bytes)) + 10 * roundTrip;
    }

    Duration roundTrip = 150ms, perByte = 1us;
    bool isKeeper = false;
    Direction up, down;
    std::size_t requests = 0, largestRequest = 0;

  private:
    void carryInPackets(Direction& way, const std::string& bytes,
                        const std::function<void(std::string_view)>& deliver) {
        constexpr std::size_t kPacketBytes = 1460;
        for (std::size_t at = 0; at < bytes.size(); at += kPacketBytes) {
            const std::string packet = bytes.substr(at, kPacketBytes);
            carry(way, packet.size(), [deliver, packet] { deliver(packet); });
        }
    }
    void carry(Direction& way, std::size_t bytes, std::function<void()> deliver) {
        way.bytes += bytes;
        way.freeAt = std::max(way.freeAt, scheduler().now()) + perByte * static_cast<int>(bytes);
        scheduler().at(way.freeAt + roundTrip / 2, std::move(deliver));
    }

    sim::World& world_;
    std::set<sim::ClientId> closed_;
};

struct RemoteUser {
    using Values = std::map<std::string, Buffer>;

    explicit RemoteUser(std::uint64_t seed = 1) : rng(seed), world(optionsFor(seed)) {
        world.start(1);
        other = std::make_unique<sim::SimSession>(world, sim::sessionOptions(world, 30s, 1));
        openSession();
    }
    static sim::WorldOptions optionsFor(std::uint64_t seed) {
        sim::WorldOptions options;
        options.servers = 0;
        options.seed = seed;
        options.snapCount = 1'000'000;
        return options;
    }
    void openSession(const std::string& chroot = "") {
        client::Options options = sim::sessionOptions(world, 30s, 1);
        options.connect.chroot = chroot;
        session = std::make_unique<sim::SimSession>(link, options);
        until([this] { return session->status().state == client::SessionState::Connected; });
    }
    void until(const std::function<bool()>& condition) {
        EXPECT_TRUE(world.runUntil(
            [&] {
                mostPending = std::max(mostPending, session->status().pending);
                return condition();
            },
            600s));
    }
    Instant now() { return world.scheduler().now(); }

    // Makes requests as another client, which is close to the server, and waits for them.
    void asOther(const std::function<void(client::Client&)>& work) {
        other->use(work);
        until([this] { return other->status().pending == 0; });
    }
    void create(const std::string& path, const Buffer& value = "",
                jute::CreateMode mode = jute::CreateMode::Persistent) {
        asOther([&](client::Client& client) { client.create(path, value, jute::openAcl(), mode, {}); });
    }
    // Creates /app with two levels below it.
    void createTree(std::size_t parents, std::size_t children, std::size_t bytes) {
        create("/app");
        for (std::size_t parent = 0; parent < parents; ++parent) {
            const std::string path = "/app/p" + std::to_string(parent);
            create(path, {});
            asOther([&](client::Client& client) {
                for (std::size_t child = 0; child < children; ++child)
                    client.create(path + "/key" + std::to_string(child),
                                  std::to_string(child) + std::string(bytes, 'x'), jute::openAcl(),
                                  jute::CreateMode::Persistent, {});
            });
        }
    }
    const tree::Znode* find(const std::string& path) const { return world.node(1)->tree().find(path); }
    // Returns the server's values, keyed by their paths relative to the root.
    Values values(const std::string& root, const std::string& below = "") const {
        const tree::Znode* const znode = find(root + below);
        if (znode == nullptr) return {};
        Values all{{below, Buffer(znode->data())}};
        for (const std::string_view name : znode->children())
            all.merge(values(root, below + "/" + std::string(name)));
        return all;
    }

    // Calls a function that reports its result later, and waits for that.
    template <class T>
    OrFailure<T> await(const std::function<void(client::Client&, OnFinished<T>)>& call) {
        std::optional<OrFailure<T>> result;
        session->use([&](client::Client& client) {
            call(client, [&](OrFailure<T> ended) { result = std::move(ended); });
        });
        until([&] { return result.has_value(); });
        return std::move(result.value());
    }
    Plan plan(const Producer& producer) { return await<Plan>(producer).value(); }
    Plan plan(const SharedImages& images) { return plan(writing({wanted(*images)})); }
    SubtreeContents read(const std::string& root, const SubtreeReading& reading = {}) {
        return await<SubtreeContents>([&](client::Client& client, const auto& done) {
                   readSubtrees(client, {root}, reading, done);
               })
            .value();
    }
    // Reads a subtree, and returns its images at the target.
    SharedImages readFor(const std::string& root, const std::string& target) {
        return shared(placedAt(read(root), {target}));
    }

    void start(const Plan& planned) {
        stopped = false;
        record = std::make_shared<UndoRecord>();
        executor = std::make_shared<Executor>(std::make_shared<const Plan>(planned), record,
                                              [this] { return stopped; });
        session->use([&](client::Client& client) { executor->start(client); });
    }
    void finish() {
        until([this] { return progress().hasEnded(); });
    }
    void perform(const Plan& planned) {
        start(planned);
        finish();
    }
    // Undoes the last operation.
    void undo() { perform(plan(undoing(record->steps))); }

    const Progress& progress() const { return executor->progress(); }
    std::size_t count(Outcome outcome) const { return progress().count(outcome); }

    Rng rng;
    sim::World world;
    SlowLink link{world};
    std::unique_ptr<sim::SimSession> session, other;
    std::shared_ptr<Executor> executor;
    std::shared_ptr<UndoRecord> record;
    bool stopped = false;
    std::size_t mostPending = 0;
};

} // namespace zk::plan
