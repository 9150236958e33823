#include "queries/activity.h"

#include "tests/core/znodes/acts/fake_client.h"

#include <gtest/gtest.h>

#include <map>
#include <random>

namespace zk::queries {
namespace {

// Responds to reads only in respond(), with the values that the znodes have then.
class DelayedReadClient : public acts::FakeClient {
  public:
    void getData(std::string path, client::Watcher, client::Callback<client::Data> done) override {
        ++reads;
        pending.emplace_back(std::move(path), std::move(done));
        mostPending = std::max(mostPending, pending.size());
    }
    void addWatch(std::string path, jute::AddWatchMode mode, client::Watcher watcher,
                  client::Callback<void> done) override {
        ++attempts;
        if (watchError) return done(error(*watchError));
        acts::FakeClient::addWatch(std::move(path), mode, std::move(watcher), std::move(done));
    }
    void respond() {
        while (!pending.empty()) {
            const auto [path, done] = std::move(pending.front());
            pending.pop_front();
            acts::FakeClient::getData(path, {}, done);
        }
    }
    void notify(jute::EventType type, const std::string& path) { watchers.begin()->second({type, path}); }
    void write(const std::string& path, std::string bytes) {
        const bool isNew = !znodes.contains(path);
        if (isNew) ++znodes[std::string(tree::parentOf(path))].stat.numChildren;
        Znode& znode = znodes[path];
        znode.stat.version += isNew ? 0 : 1;
        znode.stat.dataLength = static_cast<std::int32_t>(bytes.size());
        znode.data = std::move(bytes);
        if (!watchers.empty()) notify(isNew ? jute::EventType::Created : jute::EventType::DataChanged, path);
    }
    void erase(const std::string& path) {
        znodes.erase(path);
        notify(jute::EventType::Deleted, path);
    }
    void become(client::SessionState state) {
        client::Status now;
        now.state = state;
        tell(now);
    }

    std::deque<std::pair<std::string, client::Callback<client::Data>>> pending;
    std::size_t reads = 0, mostPending = 0;
    int attempts = 0;
    std::optional<jute::ErrorCode> watchError;
};

class ActivityTest : public testing::Test {
  protected:
    using Lines = std::vector<std::string>;

    ActivityTest() {
        server.write("/app", "");
        server.write("/app/db", "one");
    }
    void start() {
        activity->start(server);
        server.respond();
    }
    Activity::Update nextSecond() {
        server.respond();
        now.ms += 1000;
        return activity->collectUpdate(server);
    }
    // Returns the new entries as "KIND PATH OLD>NEW". A tilde marks an old value that may be outdated.
    Lines lines(DelayedReadClient& client) {
        constexpr const char* kKinds[] = {"created", "changed", "deleted", "skipped", "lost", "resumed"};
        client.respond();
        last = activity->collectUpdate(client);
        Lines all;
        for (const ActivityEntry& entry : last.entries) {
            std::string& line = all.emplace_back(kKinds[static_cast<int>(entry.kind)]);
            if (!entry.isChange()) continue;
            line += ' ' + entry.path + ' ';
            if (entry.before) line += (entry.beforeIsExact ? "" : "~") + entry.before->bytes;
            line += '>' + (entry.after ? entry.after->bytes : std::string());
        }
        return all;
    }

    DelayedReadClient server;
    WallTime now;
    std::shared_ptr<Activity> activity = std::make_shared<Activity>("/app", [this] { return now; });
    Activity::Update last;
};

TEST_F(ActivityTest, TheFirstChangeHasItsOldValue) {
    start();
    server.write("/app/db", "two");
    EXPECT_TRUE(activity->collectUpdate(server).entries.empty()); // It waits for its value.
    EXPECT_EQ(lines(server), Lines{"changed /app/db one>two"});
    server.write("/app/lock", "me");
    server.znodes["/app/lock"].stat.ephemeralOwner = 42;
    server.respond();
    server.erase("/app/lock");
    EXPECT_EQ(lines(server), (Lines{"created /app/lock >me", "deleted /app/lock me>"}));
    EXPECT_EQ(last.entries[0].owner(), 42);
    EXPECT_EQ(last.entries[1].owner(), 42);
}

TEST_F(ActivityTest, AValueIsNeverAttributedToAnEarlierChange) {
    start();
    server.write("/app/db", "two");
    server.write("/app/db", "three");
    EXPECT_EQ(lines(server), (Lines{"changed /app/db one>", "changed /app/db ~one>three"}));
    EXPECT_EQ(last.entries[0].unread, ActivityEntry::Unread::Overwritten);
    server.write("/app/db", "four");
    server.erase("/app/db");
    server.write("/app/db", "again");
    EXPECT_EQ(lines(server),
              (Lines{"changed /app/db three>", "deleted /app/db ~three>", "created /app/db >again"}));
    EXPECT_EQ(last.entries[0].unread, ActivityEntry::Unread::Deleted);
}

TEST_F(ActivityTest, ReportsAMissingRootAndDeniedZnodes) {
    server.refusals["/app/db"] = jute::ErrorCode::NoAuth;
    start();
    server.write("/app/db", "secret");
    EXPECT_EQ(lines(server), Lines{"changed /app/db >"});
    EXPECT_EQ(last.entries[0].unread, ActivityEntry::Unread::Denied);
    EXPECT_EQ(last.status.denied, 1u);
    activity = std::make_shared<Activity>("/typo", [this] { return now; });
    start();
    EXPECT_TRUE(nextSecond().status.rootIsMissing);
}

TEST_F(ActivityTest, AFloodIsCountedButBoundedAndDoesNotHideAQuietPath) {
    start();
    server.reads = 0;
    for (int number = 0; number < 50'000; ++number)
        server.notify(jute::EventType::Created, tree::sequential("/app/queue/job-", number));
    server.write("/app/db", "two");
    const Activity::Update update = nextSecond();
    EXPECT_LE(server.reads, Activity::kListedAtMost);
    EXPECT_LE(server.mostPending, Activity::kReadsInFlight);
    ASSERT_EQ(update.entries.size(), Activity::kListedFreely + Activity::kListedPerQuietPath + 2);
    const ActivityEntry& quiet = update.entries[update.entries.size() - 2];
    EXPECT_EQ(quiet.before->bytes + quiet.after->bytes, "onetwo");
    EXPECT_EQ(update.entries.back().count + std::ssize(update.entries) - 1, 50'001);
    EXPECT_EQ(update.status.perSecond, 50'001);
    ASSERT_EQ(update.busiest->size(), 2u);
    EXPECT_EQ(update.busiest->front().path, "/app/queue");
    EXPECT_EQ(update.busiest->front().scope, BusyPath::Scope::Children);
    EXPECT_EQ(update.busiest->front().created, 50'000);
}

TEST_F(ActivityTest, NothingAccumulatesWhileTheServerDoesNotRespond) {
    start();
    for (int second = 0; second < 30; ++second) {
        for (int number = 0; number < 300; ++number)
            server.write("/app/db", "x");
        server.write("/app/new" + std::to_string(second), "x");
        now.ms += 1000;
        activity->collectUpdate(server);
    }
    EXPECT_LE(nextSecond().entries.size(), Activity::kEntriesQueued + 31);
    EXPECT_LE(server.mostPending, Activity::kReadsInFlight);
}

TEST_F(ActivityTest, LimitsTheBytesThatItReads) {
    start();
    server.reads = 0;
    for (int number = 0; number < 20; ++number)
        server.write("/app/" + std::to_string(number), std::string(ObservedValue::kBytesKept + 1, 'x'));
    const Activity::Update update = nextSecond();
    EXPECT_LE(server.reads, 4 + Activity::kReadsInFlight);
    ASSERT_EQ(update.entries.size(), 20u);
    EXPECT_EQ(update.entries.front().after->bytes.size(), ObservedValue::kBytesKept);
    EXPECT_EQ(update.entries.back().unread, ActivityEntry::Unread::TooBusy);
}

TEST_F(ActivityTest, ThePreloadSkipsAChildListThatIsTooLong) {
    server.write("/app/queue", "");
    for (std::size_t number = 0; number < Activity::kPreloadedZnodes; ++number)
        server.write("/app/queue/" + std::to_string(number), "x");
    start();
    EXPECT_EQ(server.reads, 3u);
    server.erase("/app/queue/7");
    EXPECT_EQ(lines(server), Lines{"deleted /app/queue/7 >"});
    EXPECT_FALSE(last.status.preloading);
}

TEST_F(ActivityTest, MarksALostConnectionAndReadsTheValuesAgain) {
    start();
    server.become(client::SessionState::Connecting);
    server.become(client::SessionState::Connecting);
    EXPECT_EQ(lines(server), Lines{"lost"});
    server.znodes["/app/db"].data = "unseen";
    server.become(client::SessionState::Connected);
    EXPECT_EQ(lines(server), Lines{"resumed"});
    server.write("/app/db", "two");
    EXPECT_EQ(lines(server), Lines{"changed /app/db unseen>two"});
    EXPECT_EQ(server.attempts, 1);
}

TEST_F(ActivityTest, ContinuesWithANewSessionAndIgnoresTheOldOne) {
    start();
    server.write("/app/db", "two");
    DelayedReadClient next;
    next.znodes = server.znodes;
    activity->start(next);
    server.write("/app/db", "late");
    server.respond();
    next.write("/app/db", "three");
    EXPECT_EQ(lines(next), (Lines{"changed /app/db one>", "lost", "resumed", "changed /app/db ~one>three"}));
}

TEST_F(ActivityTest, ExplainsWhatAnOldServerLacks) {
    server.watchError = jute::ErrorCode::Unimplemented;
    start();
    const Activity::Status status = nextSecond().status;
    EXPECT_EQ(status.stage, Activity::Stage::Failed);
    EXPECT_NE(status.problem.english().find("ZooKeeper 3.6"), std::string::npos);
}

TEST_F(ActivityTest, GivesUpIfTheServerKeepsClosingTheConnection) {
    server.watchError = jute::ErrorCode::ConnectionLoss;
    start();
    start();
    EXPECT_EQ(server.attempts, RecursiveWatch::kAttempts);
    EXPECT_EQ(nextSecond().status.stage, Activity::Stage::Failed);
}

TEST(ActivityLimits, ManyDifferentPathsAreMergedWithoutLosingAChange) {
    ActivityCounts counts;
    for (int number = 0; number < 30'000; ++number) {
        counts.add(jute::EventType::Created, "/jobs/job" + std::to_string(number) + "/state");
        if (number % 10 == 0) counts.add(jute::EventType::DataChanged, "/hot");
    }
    const std::vector<BusyPath> all = counts.busiest(100'000);
    EXPECT_LE(all.size(), ActivityCounts::kEntriesKept);
    std::int64_t total = 0;
    for (const BusyPath& busy : all)
        total += busy.total();
    EXPECT_EQ(total, 33'000);
    EXPECT_EQ(all[0].path, "/jobs");
    EXPECT_EQ(all[0].scope, BusyPath::Scope::Remainder);
    EXPECT_EQ(all[1].path, "/hot");
    EXPECT_EQ(all[1].changed, 3'000);
}

TEST(ActivityLimits, AParentCountsEveryChangeOfItsChildrenWhateverTheirNames) {
    using enum jute::EventType;
    for (const unsigned seed : {1U, 2U, 3U}) {
        std::mt19937_64 random(seed);
        ActivityCounts counts("/load");
        std::map<std::string, std::array<std::int64_t, 3>> expected;
        for (int number = 0; number < 20'000; ++number) {
            const std::string parent = "/load/h" + std::to_string(random() % 20);
            const std::string name = random() % 50 == 0 ? tree::sequential("job-", number)
                                                        : hex(static_cast<std::int64_t>(random()));
            const std::size_t type = random() % 3;
            counts.add(std::array{Created, DataChanged, Deleted}[type], tree::join(parent, name));
            ++expected[parent][type];
        }
        counts.add(Created, "/load"); // The unwatched parent of the root must not get an entry.
        counts.endPeriod(1);

        std::map<std::string, std::array<std::int64_t, 3>> listed;
        for (const BusyPath& busy : counts.busiest(ActivityCounts::kEntriesKept)) {
            if (busy.scope == BusyPath::Scope::Znode) continue;
            listed[busy.path] = {busy.created, busy.changed, busy.deleted};
            EXPECT_EQ(busy.perSecond, static_cast<double>(busy.total()));
        }
        EXPECT_EQ(listed, expected) << "seed " << seed;
    }
}

TEST(ActivityLimits, TheOldestValuesAreDropped) {
    ActivityValues values;
    const auto empty = std::make_shared<const ObservedValue>();
    for (std::size_t number = 0; number <= ActivityValues::kZnodesKept; ++number)
        values.store("/" + std::to_string(number), empty);
    EXPECT_FALSE(values.invalidate("/0").value);
    EXPECT_TRUE(values.invalidate("/1").isCurrent);
    EXPECT_FALSE(values.invalidate("/1").isCurrent);
    const auto large = std::make_shared<const ObservedValue>(ObservedValue{std::string(1 << 20, 'x'), {}});
    for (int number = 0; number < 33; ++number)
        values.store("/large" + std::to_string(number), large);
    EXPECT_FALSE(values.invalidate("/large0").value);
    EXPECT_TRUE(values.invalidate("/large32").value);
}

TEST(ActivityRates, AreAveragedOverSeveralPeriods) {
    ActivityCounts counts;
    for (int second = 0; second < 30; ++second) {
        if (second % 4 == 0) counts.add(jute::EventType::DataChanged, "/slow");
        counts.endPeriod(1);
        EXPECT_GE(counts.busiest(1)[0].perSecond, 0.2);
    }
    EXPECT_DOUBLE_EQ(counts.busiest(1)[0].perSecond, 0.3);
    for (std::size_t second = 0; second < ActivityCounts::kPeriodsAveraged; ++second)
        counts.endPeriod(1);
    EXPECT_EQ(counts.busiest(1)[0].perSecond, 0);
}

} // namespace
} // namespace zk::queries
