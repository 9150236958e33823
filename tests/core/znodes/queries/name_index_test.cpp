// Tests the ranking of names, and compares the index with a changing tree whose listings arrive out of order.
#include "queries/name_index.h"

#include "base/join.h"
#include "queries/search.h"
#include "tests/core/znodes/acts/fake_client.h"
#include "tests/seeds.h"
#include "tree/path.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>
#include <set>

namespace zk::queries {
namespace {

NameIndex indexOfPaths(std::initializer_list<const char*> paths) {
    NameIndex index;
    for (const char* path : paths)
        index.update({path, {}, Zxid(1), NameListing::Kind::Partial});
    return index;
}

std::string bestPaths(const NameIndex& index, std::string_view text, std::size_t limit = 1000) {
    return joinWith(index.find(text, limit).best, " ",
                    [](const NameIndex::Match& match) { return match.path; });
}

TEST(NameIndexTest, MatchesInTheNameComeFirst) {
    const NameIndex index = indexOfPaths({"/config/payment/query.ms", "/dubbo/payment.RefundQuery",
                                          "/dubbo/shop.PaymentQuery/providers", "/dubbo/OrderQuery"});
    EXPECT_EQ(bestPaths(index, "payment QUERY"),
              "/dubbo/shop.PaymentQuery /dubbo/payment.RefundQuery "
              "/config/payment/query.ms /dubbo/shop.PaymentQuery/providers");
    EXPECT_EQ(bestPaths(index, "/dubbo/refund"), "/dubbo/payment.RefundQuery");
    EXPECT_EQ(index.find("query", 1).count, 5U);
    EXPECT_EQ(bestPaths(index, " "), "");
}

TEST(NameIndexTest, AWordCanBeAPatternAndAFullWidthSpaceSeparatesWords) {
    const NameIndex index = indexOfPaths({"/config/Orders.yml", "/config/my-orders", "/订单/超时"});
    EXPECT_EQ(bestPaths(index, "orders*"), "/config/Orders.yml");
    EXPECT_EQ(bestPaths(index, "/config/*.y?l"), "/config/Orders.yml");
    EXPECT_EQ(bestPaths(index, "订单\u3000超时"), "/订单/超时");
}

TEST(NameIndexTest, TheProvidersOfOneServiceDoNotHideAnotherService) {
    const NameIndex index = indexOfPaths({"/PaymentQuery/host1-PaymentQuery", "/payment.RefundQuery"});
    EXPECT_EQ(bestPaths(index, "payment query", 2), "/PaymentQuery /payment.RefundQuery");
}

TEST(NameIndexTest, APathIsCompletedInNaturalOrder) {
    const NameIndex index = indexOfPaths({"/app/node-10", "/app/node-2", "/app/a-node", "/app/other"});
    EXPECT_EQ(bestPaths(index, "/app/no"), "/app/node-2 /app/node-10 /app/a-node");
    EXPECT_EQ(bestPaths(index, "/app/", 2), "/app /app/a-node");
    EXPECT_EQ(bestPaths(index, "/"), "/ /app");
}

TEST(NameIndexTest, NamesAndWordsAreDecoded) {
    const NameIndex index = indexOfPaths({"/dubbo%3A%2F%2F10.0.0.7%3Fa%3Db%252Cc"});
    for (const char* text : {"dubbo://10.0.0.7", "dubbo%3A%2F%2F10", "a=b,c"})
        EXPECT_EQ(index.find(text, 1).count, 1U) << text;
}

TEST(NameIndexTest, ASearchReportsWhatItsLimitLeavesOut) {
    acts::FakeClient client;
    for (const char* path : {"/a", "/a/1", "/a/2", "/a/3", "/b"})
        client.znodes[path] = {};
    const auto search = std::make_shared<Search>(
        Search::Query{.names = false, .mostZnodes = 2, .reportsListings = true, .subtrees = {"/gone", "/a"}},
        nullptr, nullptr);
    search->start(client);

    const std::vector<NameListing> listings = search->takeListings();
    ASSERT_EQ(listings.size(), 2U);
    EXPECT_EQ(listings[0].kind, NameListing::Kind::Missing);
    EXPECT_EQ(listings[1].kind, NameListing::Kind::Partial);
}

// Changes a tree at random, and returns listings from all times. They include the final one of each znode.
std::vector<NameListing> listingsOfRandomChanges(std::mt19937& random, std::set<std::string>& paths) {
    std::vector<NameListing> listings;
    Zxid zxid(1);
    const auto list = [&](const std::string& parent) {
        NameListing listing{parent, {}, zxid};
        for (const std::string& path : paths)
            if (path != "/" && tree::parentOf(path) == parent) listing.names.emplace_back(tree::nameOf(path));
        listings.push_back(std::move(listing));
    };

    for (int step = 0; step < 60; ++step) {
        const std::string path = *std::next(paths.begin(), long(random() % paths.size()));
        list(path);
        zxid = zxid.next();
        if (path != "/" && random() % 4 == 0)
            std::erase_if(paths, [&](const std::string& other) { return tree::isAtOrBelow(other, path); });
        else
            paths.insert(tree::join(path, std::string{char('a' + random() % 3), char('a' + random() % 2)}));
    }
    std::ranges::for_each(paths, list);
    return listings;
}

TEST(NameIndexTest, FindsExactlyTheCurrentPathsInAnyOrderOfListings) {
    for (const unsigned seed : zk::test::SeedRange(200, 0)) {
        std::mt19937 random(seed);
        std::set<std::string> paths{"/"};
        std::vector<NameListing> listings = listingsOfRandomChanges(random, paths);
        std::ranges::shuffle(listings, random);
        NameIndex index;
        for (const NameListing& listing : listings)
            index.update(listing);

        std::set<std::string> expected, found;
        for (const std::string& path : paths)
            if (path.find("ab") != std::string::npos && path.find('c') != std::string::npos)
                expected.insert(path);
        const NameIndex::Matches matches = index.find("C ab", 1000);
        for (const NameIndex::Match& match : matches.best)
            found.insert(match.path);
        ASSERT_EQ(found, expected) << "seed " << seed;
        ASSERT_EQ(matches.names, paths.size() - 1) << "seed " << seed;
    }
}

} // namespace
} // namespace zk::queries
