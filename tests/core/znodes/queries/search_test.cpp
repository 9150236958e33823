#include "queries/search.h"

#include "tests/core/znodes/acts/fake_client.h"

#include <gtest/gtest.h>

namespace zk::queries {
namespace {

class Searches : public testing::Test {
  protected:
    using Budget = Search::Budget;
    using Stage = Search::Stage;

    Searches() {
        for (const char* path : {"/a", "/a/needle", "/a/b", "/a/b/c"})
            client.znodes[path] = {"value of " + std::string(path), {}, {}};
    }
    std::vector<std::string> find(Search::Query query) {
        query.root = "/a";
        const auto search = std::make_shared<Search>(
            query,
            [](std::string_view text) -> std::optional<std::string> {
                if (text.find("needle") == std::string_view::npos) return {};
                return std::string(text);
            },
            [this] { return stopped; });
        search->start(client);
        report = search->report();
        std::vector<std::string> found;
        for (const Search::Hit& hit : search->takeHits())
            found.push_back(hit.path + (hit.inName ? " name" : " " + hit.excerpt));
        EXPECT_TRUE(search->takeHits().empty()) << "they were taken";
        return found;
    }

    acts::FakeClient client;
    Search::Report report;
    bool stopped = false;
};

TEST_F(Searches, LooksInNamesAndValues) {
    EXPECT_EQ(find({.values = true}),
              (std::vector<std::string>{"/a/needle name", "/a/needle value of /a/needle"}));
    EXPECT_EQ(report.stage, Stage::Finished);
    EXPECT_EQ(report.budget, Budget::Enough);
    EXPECT_EQ(report.znodes, 4U);
}

TEST_F(Searches, NeverGoesBeyondItsBudget) {
    find({.mostZnodes = 4});
    EXPECT_EQ(report.budget, Budget::Enough) << "exactly as many as there are";
    find({.mostZnodes = 3});
    EXPECT_EQ(report.budget, Budget::Znodes);
    EXPECT_EQ(report.znodes, 3U);
    EXPECT_EQ(find({.values = true, .mostHits = 1}).size(), 1U);
    EXPECT_EQ(report.budget, Budget::Hits);
    find({.values = true, .mostBytes = 1});
    EXPECT_EQ(report.budget, Budget::Bytes);
}

TEST_F(Searches, CountsWhatItMayNotSeeAndFailsWhereThereIsNothing) {
    client.refusals["/a/b"] = jute::ErrorCode::NoAuth;
    find({.values = true});
    EXPECT_EQ(report.stage, Stage::Finished);
    EXPECT_EQ(report.scope.protectedSubtrees.count, 1U);
    EXPECT_EQ(report.verdict().summary(),
              "2 matches. 2 znodes were searched. 1 protected subtree was not searched.");
    stopped = true;
    find({});
    EXPECT_EQ(report.stage, Stage::Cancelled);
    stopped = false;
    client.znodes.erase("/a");
    find({});
    EXPECT_EQ(report.stage, Stage::Failed);
    EXPECT_EQ(report.problem->path, "/a");
}

TEST_F(Searches, AnAgeLimitsNamesAndValuesAndSkipsOtherReads) {
    client.znodes["/a/needle"].stat.mtime = 100;
    EXPECT_EQ(find({.modifiedBeforeMs = 101}).size(), 1U);
    EXPECT_EQ(find({.values = true, .modifiedBeforeMs = 100}).size(), 0U);
    EXPECT_EQ(find({.values = true, .modifiedSinceMs = 100}).size(), 2U);
    EXPECT_EQ(find({.values = true, .modifiedSinceMs = 101}).size(), 0U);
    EXPECT_EQ(report.bytes, 0);
}

TEST_F(Searches, AProtectedZnodeMatchesByNameButHasNoAge) {
    client.refusals["/a/needle"] = jute::ErrorCode::NoAuth;
    EXPECT_EQ(find({}).size(), 1U);
    EXPECT_EQ(find({.modifiedBeforeMs = 100}).size(), 0U);
}

TEST_F(Searches, MatchesPathsOnRequest) {
    client.znodes["/a/needle/eye"] = {};
    EXPECT_EQ(find({}).size(), 1U);
    EXPECT_EQ(find({.matchesPaths = true}),
              (std::vector<std::string>{"/a/needle name", "/a/needle/eye name"}));
}

} // namespace
} // namespace zk::queries
