#include "faultsearch/path_pattern.h"
#include "faultsearch/plan.h"
#include "tests/seeds.h"
#include "tree/path.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <functional>
#include <random>

namespace zk::faultsearch {
namespace {

using jute::OpCode;

std::vector<std::string> plannedIds(const History& run, const Selection& selection) {
    std::vector<std::string> ids;
    for (const Injection& injection : planInjections(run, run, selection))
        ids.push_back(idOf(injection));
    return ids;
}

const Step* targetIn(const History& run, const Injection& injection) {
    RequestFinder finder(injection);
    for (const Step& step : run)
        if (finder.isTarget(step, true)) return &step;
    return nullptr;
}

// The seed `shape` decides what an application does, and `names` decides its random IDs and numbers.
History randomApplication(unsigned shape, unsigned names) {
    std::mt19937 ofShape(shape), ofNames(names);
    const auto randomText = [&](std::string_view alphabet, int length) {
        std::string text;
        while (length-- > 0)
            text += alphabet[ofNames() % alphabet.size()];
        return text;
    };
    const auto hexText = std::bind_front(randomText, "0123456789abcdef");

    History run;
    for (int count = 0; count < 30; ++count) {
        const auto number = static_cast<std::int32_t>(ofNames() % 5);
        const std::vector<std::string> paths{
            "/",
            "/queue/",
            "/config/v2",
            tree::sequential("/queue/", number),
            tree::sequential("/curator/_c_" + hexText(8) + "-" + hexText(4) + "-" + hexText(12) + "-lock-",
                             number),
            tree::sequential("/kazoo/" + hexText(32) + "__lock__", number),
            "/uuid/" + hexText(32),
            "/nano/" + randomText("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-", 21),
            "/tests/test-" + randomText("abcdefghijklmnopqrstuvwxyz", 8) + "/leader",
            "/hosts/10.0.0.1:" + std::to_string(40000 + names)};
        run.push_back({Step::Type::Request, static_cast<int>(1 + ofShape() % 3),
                       ofShape() % 2 == 0 ? OpCode::Create2 : OpCode::Exists,
                       paths[ofShape() % paths.size()]});
    }
    return run;
}

TEST(FaultPlan, FindsEveryRequestAgainInARunWithOtherRandomNames) {
    for (const unsigned seed : zk::test::SeedRange(300, 0)) {
        const History later = randomApplication(seed, 3 * seed + 2);
        std::set<const Step*> reached;
        for (const Injection& injection :
             planInjections(randomApplication(seed, 3 * seed), randomApplication(seed, 3 * seed + 1),
                            {{Kind::Expire}})) {
            EXPECT_EQ(parseInjection(idOf(injection)).value(), injection);
            const Step* const target = targetIn(later, injection);
            EXPECT_NE(target, nullptr) << idOf(injection);
            reached.insert(target);
        }
        EXPECT_EQ(reached.size(), later.size()) << "seed " << seed;
    }
}

// Three services connect in a random order, and each creates the same znodes in a random order. `created`
// identifies each request for the test. The pattern of the last name, /*, also matches all the others.
History shuffledServices(std::mt19937& random) {
    std::vector<std::string> services{"/web", "/cron", "/"};
    std::ranges::shuffle(services, random);
    History run;
    int client = 0;
    for (const std::string& service : services) {
        run.push_back({Step::Type::Request, ++client, OpCode::Exists, service});
        std::vector<std::string> paths{"/db1", "/db2", "/10.0.0.1:80", "/10.0.0.2:80", "/q1-", "/q2-", "/-"};
        std::ranges::shuffle(paths, random);
        for (const std::string& path : paths)
            run.push_back({.client = client,
                           .op = OpCode::Create,
                           .path = path.ends_with('-') ? path + std::to_string(random()) + "x" : path,
                           .created = service + path});
    }
    return run;
}

TEST(FaultPlan, EachRequestGetsItsFaultWhateverTheOrderOfClientsAndZnodes) {
    for (const unsigned seed : zk::test::SeedRange(50, 0)) {
        std::mt19937 random(seed);
        const History first = shuffledServices(random), second = shuffledServices(random);
        std::set<std::string> reached;
        for (const Injection& injection : planInjections(first, second, {{Kind::LoseReply}})) {
            const History later = shuffledServices(random);
            if (const Step* const target = targetIn(later, parseInjection(idOf(injection)).value()))
                reached.insert(target->created);
        }
        EXPECT_EQ(reached.size(), 21U) << "seed " << seed;
    }
}

// One client deletes these znodes in a random order. In their paths, $ becomes the run's process ID, @ its
// time, and ? a random ID. `created` identifies each request for the test.
History shuffledDeletes(std::vector<std::string> paths, std::mt19937& random, int second) {
    const std::string process = std::to_string(random() % 4'000'000);
    std::ranges::shuffle(paths, random);

    History run{{Step::Type::Request, 1, OpCode::Exists, "/job-"}};
    for (const std::string& path : paths) {
        const std::map<char, std::string> values{
            {'$', process},
            {'@', std::to_string(1'800'000'000 + second)},
            {'?', std::to_string(random()) + "e" + std::to_string(random()) + "f"}};
        Step step{.client = 1, .op = OpCode::Delete, .created = path};
        for (const char c : path)
            step.path += values.contains(c) ? values.at(c) : std::string(1, c);
        run.push_back(step);
    }
    return run;
}

TEST(FaultPlan, AFaultHitsOnlyItsOwnRequestUnlessOnlyARandomIdDistinguishesIt) {
    const std::vector<std::vector<std::string>> families{
        {"/acct-4000000001", "/acct-4000000002", "/acct-4000000007"},
        {"/padded-0000000003", "/padded-0000000017"},
        {"/1234567890123456781", "/1234567890123456782"},
        {"/test-@/4000000001/state", "/test-@/4000000002/state"},
        {"/job-0000000000", "/job-0000000001", "/job-0000000002"},
        {"/r-$", "/w-$", "/w-$-", "/meta"},
        {"/reader$", "/writer$", "/admin$"},
        {"/?", "/?0?"}};

    for (const unsigned seed : zk::test::SeedRange(100, 0)) {
        std::mt19937 random(seed);
        std::vector<std::string> paths;
        for (const auto& family : families)
            if (random() % 2 == 0) paths.insert(paths.end(), family.begin(), family.end());
        const History first = shuffledDeletes(paths, random, 0), second = shuffledDeletes(paths, random, 0);

        for (const Injection& injection : planInjections(first, second, {{Kind::LoseReply}})) {
            SCOPED_TRACE("seed " + std::to_string(seed) + ", " + idOf(injection));
            History later = shuffledDeletes(paths, random, 1);
            const Step *const planned = targetIn(first, injection), *const hit = targetIn(later, injection);
            ASSERT_TRUE(planned != nullptr && hit != nullptr);
            if (planned->created.starts_with("/?")) continue;

            ASSERT_EQ(hit->created, planned->created);
            std::erase_if(later, [&](const Step& step) { return step.created == planned->created; });
            ASSERT_EQ(targetIn(later, injection), nullptr) << "another request got the fault";
        }
    }
}

TEST(FaultPlan, TriesDistinctRequestsFirstAndFollowsTheSelection) {
    const History run{{Step::Type::Request, 1, OpCode::Create, "/a/job-1"},
                      {Step::Type::Request, 1, OpCode::Create, "/a/job-2"},
                      {Step::Type::Request, 2, OpCode::Create, "/a/job-1"},
                      {Step::Type::Request, 2, OpCode::GetChildren2, "/ab"},
                      {Step::Type::Request, 2, OpCode::CloseSession}};
    using Ids = std::vector<std::string>;
    EXPECT_EQ(plannedIds(run, {{Kind::Expire}}),
              (Ids{"expire:1:create:/a/job-1:1", "expire:any:getChildren:/ab:1",
                   "expire:any:create:/a/job-2:1", "expire:2:create:/a/job-1:1"}));
    EXPECT_EQ(plannedIds(run, {.excludedPaths = {"/a"}}),
              (Ids{"expire:any:getChildren:/ab:1", "lose-request:any:getChildren:/ab:1"}));
    EXPECT_EQ(plannedIds(run, {{Kind::LoseReply}, {"/*/job-2/"}}), Ids{"lose-reply:any:create:/a/job-2:1"});
    EXPECT_EQ(plannedIds(run, {.paths = {"/"}}), plannedIds(run, {}));
}

TEST(FaultPlan, APatternMatchesWholeNames) {
    EXPECT_TRUE(matchesPattern("/a/*-lock-#", "/a/x-lock-y-lock-0000000001"));
    EXPECT_TRUE(matchesPattern("/a#b*", "/a#b*"));
    for (const char* const path : {"/", "/a", "/a/", "/a/b/c", "/ab/c", ""})
        EXPECT_FALSE(matchesPattern("/a/*", path)) << path;
    EXPECT_FALSE(matchesPattern("/", "/a"));
}

TEST(FaultPlan, RejectsInvalidIds) {
    for (const char* const id :
         {"", "expire", "expire:1:create:/a", "expire:0:create:/a:1", "expire:1:create:a:1",
          "expire:1:create:/a:0", "expire:1:get:/a:1", "lose-reply:1:getData:/a:1", "kill:1:create:/a:1"})
        EXPECT_FALSE(parseInjection(id)) << id;
}

} // namespace
} // namespace zk::faultsearch
