#include "health/survey.h"
#include "tests/core/znodes/acts/fake_client.h"
#include "tests/seeds.h"

#include <gtest/gtest.h>

#include <random>

namespace zk::health {
namespace {

// A tree that counts requests, and can hold back its responses.
class SurveyedTree : public acts::FakeClient {
  public:
    jute::Stat& add(const std::string& path) {
        const std::string parent(tree::parentOf(path));
        if (!znodes.contains(parent)) add(parent);
        names[parent].emplace_back(tree::nameOf(path));
        ++znodes[parent].stat.numChildren;
        ++znodes[parent].stat.cversion;
        return znodes[path].stat;
    }
    void addChildren(const std::string& parent, int count) {
        for (int index = 0; index < count; ++index)
            add(parent + "/n" + std::to_string(1'000'000 + znodes.size()));
    }
    void exists(std::string path, client::Watcher,
                client::Callback<std::optional<jute::Stat>> done) override {
        ++stats;
        if (holds) return held.push_back([this, path, done] { FakeClient::exists(path, nullptr, done); });
        FakeClient::exists(path, nullptr, done);
    }
    void getChildren(std::string path, client::Watcher, client::Callback<client::Children> done) override {
        ++listings[path];
        if (path == protectedPath) return done(error(jute::ErrorCode::NoAuth));
        done(client::Children{names[path], znodes[path].stat});
    }
    // Returns the result of one run by path. It is empty if the run did not end.
    std::map<std::string, ZnodeSize> measure(Survey& survey) {
        const auto result = std::make_shared<std::map<std::string, ZnodeSize>>();
        survey.run(*this, now += std::chrono::seconds(30), [result](const std::vector<ZnodeSize>& sizes) {
            for (const ZnodeSize& size : sizes)
                (*result)[size.path] = size;
        });
        return *result;
    }

    std::map<std::string, std::vector<std::string>> names{{"/", {"zookeeper"}}};
    std::map<std::string, int> listings;
    std::string protectedPath;
    std::size_t stats = 0;
    bool holds = false;
    std::vector<std::function<void()>> held;
    Instant now;
};

TEST(WithheldEvidence, ASurveyFindsALargeValueOrReportsWhatItLeftOut) {
    for (const unsigned seed : test::SeedRange(20)) {
        std::mt19937 random(seed);
        SurveyedTree client;
        const int siblings = seed % 2 == 0 ? 10 : 5000;
        const int before = static_cast<int>(random() % static_cast<unsigned>(siblings));
        client.addChildren("/app/items", before);
        client.add("/app/items/big").dataLength = 900'000;
        client.addChildren("/app/items", siblings - before);
        const char* const protectedPaths[] = {"", "/app", "/app/items"};
        client.protectedPath = protectedPaths[random() % 3];

        Survey survey("");
        const bool isFound = client.measure(survey).contains("/app/items/big");
        const bool isComplete = !survey.coverage().isSample && survey.coverage().unlisted == 0;
        EXPECT_EQ(isComplete, siblings == 10 && client.protectedPath.empty());
        EXPECT_TRUE(isFound || !isComplete);
    }
}

TEST(Survey, MeasuresValuesListsAndSequenceNumbersBelowTheChroot) {
    SurveyedTree client;
    client.add("/app/a/b/big").dataLength = 900'000;
    client.add("/outside").dataLength = 999'999;
    client.addChildren("/app/queue", 100);
    client.znodes["/app/queue"].stat.cversion = static_cast<std::int32_t>(2u * 2'000'000'000u - 100u);
    Survey survey("/app");
    auto found = client.measure(survey);
    EXPECT_EQ(found["/a/b/big"].valueBytes, 900'000);
    EXPECT_EQ(found["/queue"].listBytes, 88 + 100 * (4 + 8));
    EXPECT_EQ(found["/queue"].sequence, 2'000'000'000);
    EXPECT_FALSE(found.contains("/outside"));
    EXPECT_LE(found.size(), 3 * Survey::kLargestKept);
}

TEST(Survey, IsBoundedButReachesDeepPathsBesideAWideLevel) {
    SurveyedTree client;
    client.addChildren("/wide", 3000);
    client.add("/z/1/2/3/4/5/6/big").dataLength = 900'000;
    Survey survey("");
    EXPECT_TRUE(client.measure(survey).contains("/z/1/2/3/4/5/6/big"));
    EXPECT_LE(client.stats, Survey::kStatsPerSearch);
    client.stats = 0;
    EXPECT_TRUE(client.measure(survey).contains("/wide"));
    EXPECT_LE(client.stats, 3 * Survey::kLargestKept);
}

TEST(Survey, ListsALongListOnceAndAHugeOneNever) {
    SurveyedTree client;
    client.addChildren("/long", 1500);
    client.add("/huge").numChildren = Survey::kLongestList + 1;
    Survey survey("");
    client.measure(survey);
    client.add("/new").dataLength = 5;
    for (int run = 1; run < Survey::kRunsPerSearch; ++run)
        EXPECT_FALSE(client.measure(survey).contains("/new"));
    auto found = client.measure(survey);
    EXPECT_TRUE(found.contains("/new"));
    EXPECT_EQ(client.listings["/long"], 1);
    EXPECT_EQ(client.listings["/huge"], 0);
    EXPECT_GT(found["/huge"].listBytes, 1'000'000);
}

TEST(Survey, SkipsReservedAndProtectedZnodesAndMeasuresIncludedOnes) {
    SurveyedTree client;
    client.znodes["/zookeeper"].stat.dataLength = 900'000;
    client.add("/secret/included");
    client.refusals["/secret"] = jute::ErrorCode::NoAuth;
    Survey survey("");
    survey.include({"/secret/included", "/missing", "invalid"});
    const auto found = client.measure(survey);
    EXPECT_EQ(found.size(), 2u);
    EXPECT_TRUE(found.contains("/") && found.contains("/secret/included"));
}

TEST(Survey, ReturnsThePreviousResultIfTheConnectionIsLost) {
    SurveyedTree client;
    client.add("/big").dataLength = 900'000;
    Survey survey("");
    client.measure(survey);
    client.refusals["/big"] = jute::ErrorCode::ConnectionLoss;
    EXPECT_EQ(client.measure(survey)["/big"].valueBytes, 900'000);
    client.refusals.clear();
    client.znodes.erase("/big");
    EXPECT_FALSE(client.measure(survey).contains("/big"));
}

TEST(Survey, OutlivesItsClientAndTheOtherWayRound) {
    SurveyedTree client;
    auto survey = std::make_unique<Survey>("");
    client.holds = true;
    client.measure(*survey);
    client.measure(*survey);
    EXPECT_EQ(client.held.size(), 1u) << "a run is in progress";
    client.held.clear(); // A client that is destroyed drops its callbacks.
    survey->run(client, {},
                [](const std::vector<ZnodeSize>&) { ADD_FAILURE() << "the survey was destroyed"; });
    ASSERT_EQ(client.held.size(), 1u);
    survey.reset();
    client.held[0]();
}

} // namespace
} // namespace zk::health
