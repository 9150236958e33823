// Tracks a subtree in a simulated ensemble, and compares the timeline with the leader's tree. To run more
// seeds, set VIV_SEEDS.
#include "client/forwarding_client.h"
#include "plan/executor.h"
#include "tests/core/protocol/client/recipes/room.h"
#include "tests/core/znodes/acts/fake_client.h"
#include "tests/core/znodes/undo/scratch_folder.h"
#include "tests/seeds.h"
#include "tracking/restoration.h"
#include "tracking/timeline_store.h"
#include "tracking/tracker.h"
#include "tree/path.h"

namespace zk::tracking {
namespace {

using namespace std::chrono_literals;
using client::Callback;
using client::Client;
using Tree = std::map<std::string, std::string>; // For each path, the value and the scheme of the ACL.

const plan::Acl kLocalAcl{{jute::kPermAll, {"ip", "127.0.0.1"}}};
const plan::Acl kForeignAcl{{jute::kPermAll & ~jute::kPermRead & ~jute::kPermAdmin, {"world", "anyone"}},
                            {jute::kPermAll, {"auth", ""}}};

std::string contentsOf(const plan::State& state) {
    return state.value.value().value_or("null") + " " + state.acl.value().back().id.scheme;
}

std::string identityOf(const std::string& path, const plan::State& state) {
    const jute::Stat& stat = state.stat;
    return path + " " + std::to_string(stat.czxid.value) + " " + std::to_string(stat.version) + " " +
           std::to_string(stat.aversion) + " " + contentsOf(state);
}

// Behaves like a server before ZooKeeper 3.6.
struct ClientWithoutRecursiveWatches : client::ForwardingClient {
    Client& target() const override { return *real; }
    void addWatch(std::string, jute::AddWatchMode, client::Watcher, Callback<void> done) override {
        done(acts::refusal(jute::ErrorCode::Unimplemented, {}));
    }
    Client* real = nullptr;
};

// A console that tracks /app, and another client that writes.
class TrackingTrial {
  public:
    explicit TrackingTrial(std::uint64_t seed = 1, std::string chroot = {})
        : room(seed), chroot_(std::move(chroot)) {
        const std::string key = undo::generateKey().value();
        keys_->add(undo::keyIdOf(key), key);
        EXPECT_TRUE(room.ask<void>(*other_, [](Client& client, const Callback<void>& done) {
            client.addAuth({"digest", "ann:secret"}, done);
        }));
        create("/app", "");
    }

    // Resumes from the files if there are any.
    void open(Coverage coverage = {"/app"}) {
        store_.emplace(undo::ChangeHistory(home_.path, "key", keys_), coverage.root);
        const bool isNew = !store_->exists();
        timeline = isNew ? Timeline(std::move(coverage)) : store_->load().value();
        status = {};
        isPaused_ = false;
        tracker_ = std::make_shared<Tracker>(
            timeline, isNew ? Source::Baseline : Source::WhileClosed, [] { return WallTime{1}; },
            [this](const Tracker::Update& update) { receive(update); });
        renewSession();
    }
    void close() {
        session.reset();
        tracker_.reset();
        store_.reset();
    }
    void renewSession() {
        client::Options options = sim::sessionOptions(room.world, 4s, room.rng.next());
        options.connect.chroot = chroot_;
        session = std::make_unique<sim::SimSession>(room.world, options);
        old_.real = &session->client();
        use([this](Client& client) { tracker_->start(client); });
    }
    void proceed() {
        if (!session) return;
        if (session->status().state == client::SessionState::Expired) renewSession();
        if (std::exchange(isPaused_, false)) use([this](Client& client) { tracker_->proceed(client); });
    }
    void compare() {
        use([this](Client& client) { tracker_->compare(client); });
        settle();
    }
    // Runs until the tracker has had nothing to do for a while.
    void settle() {
        for (int quiet = 0, left = 3000; quiet < 5; --left) {
            ASSERT_GT(left, 0);
            const bool isBusy =
                isPaused_ || status.isComparing || status.stage == Tracker::Stage::Disconnected;
            quiet = isBusy ? 0 : quiet + 1;
            proceed();
            room.pass(50ms);
        }
    }

    template <class T>
    void write(const std::function<void(Client&, Callback<T>)>& request) {
        (void)room.ask<T>(*other_, request);
        for (const auto& [path, state] : truth())
            history.insert(identityOf(path, state));
    }
    void create(const std::string& path, const std::string& value, const plan::Acl& acl = jute::openAcl(),
                jute::CreateMode mode = jute::CreateMode::Persistent) {
        write<client::Created>(
            [&](Client& client, auto done) { client.create(path, value, acl, mode, done); });
    }
    void set(const std::string& path, const std::string& value) {
        write<jute::Stat>([&](Client& client, auto done) { client.setData(path, value, -1, done); });
    }
    void setAcl(const std::string& path, const plan::Acl& acl) {
        write<jute::Stat>([&](Client& client, auto done) { client.setAcl(path, acl, -1, done); });
    }
    void removeSubtree(const std::string& root) {
        const auto all = truth();
        for (auto each = all.rbegin(); each != all.rend(); ++each)
            if (tree::isAtOrBelow(each->first, root))
                write<void>([&](Client& client, auto done) { client.remove(each->first, -1, done); });
    }
    void restartServer() {
        const Sid sid = room.world.servers()[room.rng.below(3)];
        room.world.crash(sid);
        room.pass(300ms);
        room.world.start(sid);
        room.pass(2s);
        while (!room.ask<void>(*other_, [](Client& client, auto done) { client.sync("/", done); }))
            room.pass(100ms);
    }
    void restore(const Restoration& restoration) {
        std::shared_ptr<plan::Executor> executor;
        other_->use([&](Client& client) {
            plan::planWrite(client, restoration.write, {}, [&](acts::OrFailure<plan::Plan> planned) {
                plan::selectIf(planned.value(), [](const plan::Row&) { return true; }, true);
                executor = std::make_shared<plan::Executor>(std::make_shared<const plan::Plan>(*planned),
                                                            nullptr, [] { return false; });
                executor->start(client);
            });
        });
        EXPECT_TRUE(room.until([&] { return executor && executor->progress().hasEnded(); }));
    }

    std::map<std::string, plan::State> truth() const {
        const tree::DataTree& data = room.world.node(room.leader())->tree();
        std::map<std::string, plan::State> states;
        for (std::vector<std::string> paths{"/app"}; !paths.empty();) {
            const std::string path = paths.back();
            paths.pop_back();
            const tree::Znode* const znode = data.find(path);
            if (znode == nullptr) continue;
            states[path] = {Buffer(znode->data()), data.acl(*znode), znode->stat()};
            for (const std::string_view name : znode->children())
                paths.push_back(tree::join(path, name));
        }
        return states;
    }
    Tree serverTree() const {
        Tree tree;
        for (const auto& [path, state] : truth())
            if (state.stat.ephemeralOwner == 0) tree[path] = contentsOf(state);
        return tree;
    }
    Tree recordedTree() const {
        Tree tree;
        for (const auto& [path, version] : timeline.current())
            if (version->value) tree[path] = contentsOf(*version);
        return tree;
    }
    // Returns the changes since the last call.
    std::string news() {
        constexpr const char* kKinds[] = {"created", "changed", "recreated", "deleted", "unreadable"};
        constexpr const char* kSources[] = {"", "", " closed", " disconnected", " compared"};
        settle();
        std::string text;
        for (; listed_ < timeline.changes().size(); ++listed_) {
            const TrackedChange& change = *timeline.changes()[listed_];
            text += kKinds[static_cast<int>(change.kind())] + (" " + change.path) +
                    kSources[static_cast<int>(change.source)];
            if (const auto missed = change.missedVersions())
                text += " missed " + std::to_string(missed->first) + "-" + std::to_string(missed->second);
            text += ";";
        }
        return text;
    }

    client::recipes::Room room;
    std::unique_ptr<sim::SimSession> session;
    Timeline timeline{Coverage()};
    Tracker::Status status;
    bool isOldServer = false;
    std::set<std::string> history;            // All versions that the server has had.
    std::map<std::int64_t, Tree> treesBefore; // For each recorded time, the recorded tree just before it.

  private:
    void use(const std::function<void(Client&)>& work) {
        session->use([&](Client& client) { work(isOldServer ? old_ : client); });
    }
    void receive(const Tracker::Update& update) {
        status = update.status;
        if (!update.endsRound) return;

        isPaused_ = true;
        const Tree before = recordedTree();
        for (const Observation& observation : update.observations) {
            if (observation.source != Source::Baseline) treesBefore.try_emplace(observation.atMs, before);
            timeline.apply(observation);
        }

        const bool isDue = store_.value().append(update.observations).value().needsSnapshot;
        if (status.comparedAtMs != 0 && (isDue || room.rng.chance(0.03)))
            EXPECT_TRUE(store_.value().replace(timeline.coverage(), timeline.observations()));
    }

    const std::string chroot_;
    const undo::ScratchFolder home_;
    const std::shared_ptr<undo::KeyRing> keys_ = std::make_shared<undo::KeyRing>();
    const std::unique_ptr<sim::SimSession> other_ = room.session(30s);
    ClientWithoutRecursiveWatches old_;
    std::optional<TimelineStore> store_;
    std::shared_ptr<Tracker> tracker_;
    bool isPaused_ = false;
    std::size_t listed_ = 0;
};

void writeRandomly(TrackingTrial& trial, const std::string& value) {
    Rng& rng = trial.room.rng;
    const auto all = trial.truth();
    if (all.empty()) return trial.create("/app", value);

    const std::string path = std::next(all.begin(), static_cast<int>(rng.below(all.size())))->first;
    const std::string child = tree::join(path, std::vector{"a", "a-b", "b"}[rng.below(3)]);
    switch (rng.below(12)) {
    case 0: return trial.removeSubtree(path);
    case 1: return trial.setAcl(path, rng.chance(0.5) ? kLocalAcl : jute::openAcl());
    case 2: return trial.create(child, value, jute::openAcl(), jute::CreateMode::PersistentSequential);
    case 3: return trial.create(path + "/owner", value, jute::openAcl(), jute::CreateMode::Ephemeral);
    case 4:
    case 5:
    case 6:
    case 7: return trial.create(child, value);
    default: return trial.set(path, value);
    }
}

void disturbRandomly(TrackingTrial& trial) {
    if (!trial.session) return trial.open();

    switch (trial.room.rng.below(6)) {
    case 0: return trial.close();
    case 1: return trial.restartServer();
    case 2: return trial.renewSession();
    case 3: return trial.session->mend();
    case 4: return trial.session->cut();
    default: return trial.room.pass(3s);
    }
}

TEST(Tracker, RandomChangesAreRecordedTrulyAndEveryRecordedTimeCanBeRestored) {
    for (const unsigned seed : test::SeedRange(25)) {
        TrackingTrial trial(seed);
        Rng& rng = trial.room.rng;
        trial.open();
        trial.settle();
        for (int step = 0; step < 150; ++step) {
            writeRandomly(trial, "value " + std::to_string(step));
            if (rng.chance(0.5)) trial.proceed();
            if (rng.chance(0.2)) trial.room.pass(std::chrono::microseconds(rng.below(30'000)));
            if (rng.chance(0.1)) disturbRandomly(trial);
        }

        if (!trial.session) trial.open();
        trial.session->mend();
        trial.room.pass(8s);
        trial.settle();

        // Without a comparison, only an ACL may be outdated.
        const auto valuesOf = [](Tree tree) {
            for (auto& [path, contents] : tree)
                contents.erase(contents.rfind(' '));
            return tree;
        };
        ASSERT_EQ(valuesOf(trial.recordedTree()), valuesOf(trial.serverTree()));
        trial.compare();
        ASSERT_EQ(trial.recordedTree(), trial.serverTree());

        trial.close();
        trial.open();
        ASSERT_GT(trial.timeline.changes().size(), 5U);
        for (const SharedChange& change : trial.timeline.changes())
            for (const SharedVersion& version : {change->before, change->version})
                ASSERT_TRUE(!version || trial.history.contains(identityOf(change->path, *version)))
                    << identityOf(change->path, *version);

        // An ephemeral znode would prevent the deletion of its parent.
        for (const auto& [path, state] : trial.truth())
            if (state.stat.ephemeralOwner != 0) trial.removeSubtree(path);
        const std::map<std::int64_t, Tree> recorded = trial.treesBefore;
        for (const auto& [atMs, tree] : recorded) {
            trial.compare();
            trial.restore(restorationBefore(trial.timeline, atMs));
            ASSERT_EQ(trial.serverTree(), tree) << "before " << atMs;
        }
    }
}

TEST(Tracker, ChangesStateWhenTheyHappenedAndWhichVersionsWereMissed) {
    TrackingTrial trial;
    for (const char* path : {"/app/a", "/app/b", "/app/c"})
        trial.create(path, "0");
    trial.open();
    EXPECT_EQ(trial.news(), "");

    trial.set("/app/a", "1");
    trial.room.pass(100ms); // The tracker now waits for proceed().
    for (const char* value : {"2", "3", "4"})
        trial.set("/app/a", value);
    trial.set("/app/c", "1");
    trial.removeSubtree("/app/c");
    trial.create("/app/brief", "");
    trial.removeSubtree("/app/brief");
    trial.room.pass(100ms);
    EXPECT_EQ(trial.news(), "changed /app/a;deleted /app/c missed 1-1;changed /app/a missed 2-3;");
    EXPECT_EQ(trial.status.vanished, 1U);

    trial.close();
    trial.removeSubtree("/app/b");
    trial.create("/app/b", "0");
    trial.open();
    EXPECT_EQ(trial.news(), "recreated /app/b closed;");

    trial.set("/app/a", "5");
    trial.renewSession();
    trial.settle();
    trial.session->cut();
    trial.set("/app/b", "1");
    trial.room.pass(3s);
    trial.session->mend();
    EXPECT_TRUE(trial.news().ends_with("changed /app/b disconnected;"));
}

TEST(Tracker, AnUnreadableZnodeIsNeitherDeletedNorUnchanged) {
    TrackingTrial trial;
    for (const char* path : {"/app/db", "/app/db/url"})
        trial.create(path, "0");
    trial.open();
    trial.settle();

    trial.setAcl("/app/db", kForeignAcl);
    trial.compare();
    EXPECT_EQ(trial.news(), "unreadable /app/db compared;");
    EXPECT_EQ(trial.timeline.unreadable(), 1U);

    trial.create("/app/db/hidden", "0");
    trial.set("/app/db/url", "1");
    EXPECT_EQ(trial.news(), "changed /app/db/url;");
    const Restoration restoration = restorationBefore(trial.timeline, trial.timeline.latestMs());
    EXPECT_EQ(restoration.write.znodes->size(), 1U);

    // The console cannot know when the hidden znode was created, so a restoration must not delete it.
    trial.setAcl("/app/db", jute::openAcl());
    trial.compare();
    EXPECT_EQ(trial.news(), "changed /app/db compared;");
    EXPECT_EQ(trial.recordedTree(), trial.serverTree());
}

TEST(Tracker, EphemeralZnodesAreRecordedOnlyOnRequestAndNeverRestored) {
    for (const bool includes : {false, true}) {
        TrackingTrial trial;
        trial.open({"/app", includes});
        trial.settle();
        trial.create("/app/owner", "", jute::openAcl(), jute::CreateMode::Ephemeral);
        EXPECT_EQ(trial.news(), includes ? "created /app/owner;" : "");
        EXPECT_TRUE(restorationBefore(trial.timeline, 0).write.znodes->empty());
    }
}

TEST(Tracker, AnOlderServerIsComparedOnRequest) {
    TrackingTrial trial;
    trial.isOldServer = true;
    trial.open();
    trial.settle();
    EXPECT_EQ(trial.status.stage, Tracker::Stage::OnRequest);

    trial.create("/app/a", "0");
    EXPECT_EQ(trial.news(), "");
    trial.compare();
    EXPECT_EQ(trial.news(), "created /app/a compared;");
}

TEST(Tracker, ASubtreeBeyondALimitIsReportedAndComparedAgainOnRequest) {
    for (const bool hasManyZnodes : {false, true}) {
        acts::FakeClient server;
        server.znodes["/app"].acl = jute::openAcl();
        Tracker::Update last;
        const auto tracker = std::make_shared<Tracker>(
            Timeline({"/app"}), Source::Baseline, [] { return WallTime{1}; },
            [&last](Tracker::Update update) {
                if (update.endsRound) last = std::move(update);
            });
        tracker->start(server);
        const auto small = server.znodes;

        server.znodes["/app/large"].stat.dataLength = hasManyZnodes ? 0 : kMaxValueBytes + 1;
        for (std::size_t count = 0; hasManyZnodes && count < kMaxZnodes; ++count)
            server.znodes["/app/" + std::to_string(count)];
        tracker->proceed(server);
        tracker->compare(server);
        EXPECT_TRUE(last.status.problem);
        EXPECT_TRUE(last.observations.empty());

        server.znodes = small;
        server.znodes["/app/new"].acl = jute::openAcl();
        tracker->proceed(server);
        tracker->compare(server);
        EXPECT_FALSE(last.status.problem);
        EXPECT_EQ(last.observations.at(0).path, "/app/new");
    }
}

TEST(Tracker, AZnodeOfWipedServersIsNotMistakenForItsPredecessor) {
    acts::FakeClient server;
    server.znodes["/app"] = {"old", {}, jute::openAcl()};
    Timeline timeline({"/app"});
    const auto tracker = std::make_shared<Tracker>(
        timeline, Source::Baseline, [] { return WallTime{1}; },
        [&timeline](const Tracker::Update& update) {
            for (const Observation& observation : update.observations)
                timeline.apply(observation);
        });
    tracker->start(server);

    server.znodes["/app"].stat.ctime = 2; // The zxids and the version are the same.
    tracker->proceed(server);
    tracker->start(server);
    EXPECT_EQ(timeline.changes().at(0)->kind(), TrackedChange::Kind::Recreated);
}

TEST(Tracker, PathsAreRelativeToTheChroot) {
    TrackingTrial trial(1, "/app");
    trial.open({"/"});
    trial.settle();
    trial.create("/app/zookeeper", "0");
    EXPECT_EQ(trial.news(), "created /zookeeper;");
}

TEST(Tracker, TheSequenceCounterOfARestoredParentCoversItsChildren) {
    TrackingTrial trial;
    trial.open();
    trial.settle();
    for (int count = 0; count < 3; ++count)
        trial.create("/app/job-", "", jute::openAcl(), jute::CreateMode::PersistentSequential);
    trial.removeSubtree("/app/job-0000000000");
    trial.settle();

    const std::int64_t deletedMs = trial.timeline.latestMs() + 1;
    trial.removeSubtree("/app");
    trial.settle();
    trial.restore(restorationBefore(trial.timeline, deletedMs));
    trial.create("/app/job-", "", jute::openAcl(), jute::CreateMode::PersistentSequential);
    EXPECT_TRUE(trial.serverTree().contains("/app/job-0000000003"));
}

} // namespace
} // namespace zk::tracking
