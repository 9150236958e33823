// A simulated server behind a link with a delay and a limited bandwidth, and a user who works through it.
#pragma once

#include "acts/subtree_contents.h"
#include "acts/write_operations.h"
#include "sim/session.h"
#include "tree/path.h"

#include <gtest/gtest.h>

namespace zk::acts {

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
    void openSession() {
        session = std::make_unique<sim::SimSession>(link, sim::sessionOptions(world, 30s, 1));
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

    // Counts the images or, if there are none, the subtree.
    void count(const Subtree::Known& known, const std::string& root = "/app") {
        stopped = false;
        subtree = std::make_shared<Subtree>(0, [this] { return stopped; });
        session->use([&](client::Client& client) {
            if (known.images) return subtree->count(client, known);
            subtree->count(client, {root}, Subtree::kMaxFound, {});
        });
        until([this] { return report().stage != Subtree::Stage::Counting; });
    }
    void start(const Subtree::Act& act) {
        session->use([&](client::Client& client) { subtree->perform(client, act); });
    }
    void finish() {
        until([this] { return report().stage != Subtree::Stage::Working; });
    }
    void perform(const Subtree::Act& act) {
        start(act);
        finish();
    }
    const Subtree::Report& report() const { return subtree->report(); }

    // Reads a subtree, and returns its images at the target.
    std::shared_ptr<const Images> readFor(const std::string& root, const std::string& target) {
        const auto read = std::make_shared<SubtreeReading>();
        count({}, root);
        perform(reading(read));
        return std::make_shared<const Images>(placedAt(subtreeContentsOf({root}, *read, report()), {target}));
    }
    // Previews writing the images, and returns the operation that writes or overwrites them.
    Subtree::Act plan(const std::shared_ptr<const Images>& images) {
        const auto how = std::make_shared<SubtreeWriting>();
        how->overwrites = true;
        count(asPlanned(images));
        return writing(images, how, kept);
    }
    // Returns the undo data of the operations since the last call.
    std::shared_ptr<const Images> takeKept() {
        sortParentsFirst(kept->images);
        return std::make_shared<const Images>(std::exchange(kept, std::make_shared<Kept>())->images);
    }
    void undoDeletion() {
        const auto images = takeKept();
        count(asDeleted(images, 0));
        perform(puttingBack(images, 0, std::make_shared<Kept>()));
    }
    void undoWrite() {
        const auto images = takeKept();
        count(asWritten(images));
        perform(undoOfWrite(images, std::make_shared<Kept>()));
    }

    Rng rng;
    sim::World world;
    SlowLink link{world};
    std::unique_ptr<sim::SimSession> session, other;
    std::shared_ptr<Subtree> subtree;
    std::shared_ptr<Kept> kept = std::make_shared<Kept>();
    bool stopped = false;
    std::size_t mostPending = 0;
};

} // namespace zk::acts
