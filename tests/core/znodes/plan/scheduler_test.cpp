// The scheduler on a simulated link. All times are virtual, so the results do not depend on the machine.
#include "queries/compare.h"
#include "queries/space.h"
#include "slow_link.h"
#include "subtrees/delete_subtree.h"
#include "subtrees/walk.h"
#include "tests/seeds.h"

namespace zk::plan {
namespace {

void deleteAsTheShell(RemoteUser& user, const std::string& root) {
    std::optional<Result<std::size_t>> result;
    const std::size_t count = user.values(root).size();
    user.session->use([&](client::Client& client) {
        deleteSubtree(client, root, SIZE_MAX, {}, [&](const auto& ended) {
            result = ended ? Result<std::size_t>(*ended) : ended.error().error;
        });
    });
    user.until([&] { return result.has_value(); });
    EXPECT_EQ(result.value().value(), count);
    EXPECT_EQ(user.find(root), nullptr);
}

TEST(Scheduling, OperationsTakeAtMostTwiceTheTimeOfTheLink) {
    zk::test::forEachSeed(
        [](std::uint64_t seed) {
            RemoteUser user(seed);
            user.link.roundTrip = 1ms * static_cast<int>(20 + user.rng.below(131));
            const std::size_t bytes = std::size_t{16} << user.rng.below(12), parents = 1 + user.rng.below(40);
            user.createTree(parents, 2'000'000 / (bytes + 500) / parents, bytes);
            const auto original = user.values("/app");

            const auto expectFast = [&](const char* name, const std::function<void()>& operation) {
                user.link.up.bytes = user.link.down.bytes = 0;
                const Instant start = user.now();
                operation();
                EXPECT_LE((user.now() - start) / 1ms, 2 * user.link.minimumTime() / 1ms)
                    << name << ", " << bytes;
            };

            std::shared_ptr<const Images> images;
            expectFast("read", [&] { images = user.readFor("/app", "/copy"); });
            expectFast("delete", [&] { user.perform(user.plan(deleting("/app"))); });
            EXPECT_EQ(user.find("/app"), nullptr);
            expectFast("undo", [&] { user.undo(); });
            EXPECT_TRUE(user.values("/app") == original);
            expectFast("write", [&] { user.perform(user.plan(images)); });
            EXPECT_TRUE(user.values("/copy") == original);
            expectFast("deleteall", [&] { deleteAsTheShell(user, "/copy"); });

            EXPECT_LE(user.mostPending, LinkBudget::kMaxRequests);
            EXPECT_LE(user.link.largestRequest, kMaxBatch.bytes + 1000);
        },
        6);
}

TEST(Scheduling, AClickTakesLessThanASecondDuringAnExport) {
    for (const std::size_t bytes : {2'000U, 200'000U, 800'000U}) {
        RemoteUser user;
        user.createTree(1, 6'400'000 / bytes, bytes);
        bool exported = false;
        user.session->use([&](client::Client& client) {
            readSubtrees(client, {"/app"}, {}, [&](const auto&) { exported = true; });
        });
        while (!exported) {
            const Instant start = user.now();
            bool answered = false;
            user.session->use([&](client::Client& client) {
                client.getData("/app", {}, [&](const auto&) { answered = true; });
            });
            user.until([&] { return answered; });
            EXPECT_LT((user.now() - start) / 1ms, 1000) << bytes;
        }
    }
}

TEST(Scheduling, OperationsShareOneBudgetThatIsSmallForANearbyServer) {
    for (const Duration roundTrip : {0ms, 150ms}) {
        RemoteUser user;
        user.link.roundTrip = roundTrip;

        std::vector<int> ended;
        user.session->use([&](client::Client& client) {
            for (const int count : {3000, 2000, 10})
                readZnodes(client, std::vector<std::string>(static_cast<std::size_t>(count), "/"),
                           {.read = [](std::size_t, const auto& znode) { EXPECT_TRUE(znode); },
                            .ended = [&ended, count] { ended.push_back(count); }});
        });
        user.until([&] { return ended.size() == 3; });

        EXPECT_EQ(ended, (std::vector{10, 2000, 3000})) << "they take turns";
        if (roundTrip > 0ms) {
            EXPECT_EQ(user.mostPending, LinkBudget::kMaxRequests);
        } else {
            EXPECT_LE(user.mostPending, 2 * LinkBudget::kMin.operations);
        }
    }
}

TEST(Scheduling, RequestsStayBelowAMembersShareOfTheOutstandingLimit) {
    for (const Sid voters : {3, 5, 7}) {
        sim::WorldOptions options;
        options.servers = static_cast<decltype(options.servers)>(voters);
        sim::World world(options);
        for (Sid sid = 1; sid <= voters; ++sid)
            world.start(sid);
        SlowLink link(world);
        client::Options connection = sim::sessionOptions(world, 30s, 1);
        connection.connect.chroot = "/zookeeper";
        sim::SimSession session(link, connection);

        bool ended = false;
        session.use([&](client::Client& client) {
            readZnodes(client, std::vector<std::string>(3000, "/"),
                       {.read = [](std::size_t, const auto& znode) { EXPECT_TRUE(znode); },
                        .ended = [&ended] { ended = true; }});
        });
        std::size_t most = 0;
        const auto hasEnded = [&] {
            most = std::max(most, session.status().pending);
            return ended;
        };
        ASSERT_TRUE(world.runUntil(hasEnded, 600s));

        const auto share = static_cast<std::size_t>(1000 / (voters - 1));
        EXPECT_LT(most, share);
        EXPECT_GT(most, share * 2 / 3);
    }
}

TEST(Scheduling, BatchedCreatesReturnTheStatsThatTheServerHas) {
    zk::test::forEachSeed(
        [](std::uint64_t seed) {
            RemoteUser user(seed);
            user.createTree(1 + user.rng.below(5), 1 + user.rng.below(150), user.rng.below(2000));
            const SharedImages copies = user.readFor("/app", "/copy");
            std::vector<std::string> paths;
            for (const Image& copy : *copies)
                paths.push_back(copy.path);

            Images created;
            const auto create = [&](BulkClient& bulk, const std::string& path,
                                    const client::Callback<void>& next) {
                const Buffer& value = std::ranges::find(*copies, path, &Image::path)->bytes;
                bulk.create(path, value, jute::openAcl(), jute::CreateMode::Persistent,
                            [&created, next](const Result<client::Created>& made) {
                                created.push_back({made.value().path, {}, {}, made.value().stat});
                                next({});
                            });
            };
            bool hasEnded = false;
            user.session->use([&](client::Client& client) {
                forEach(client, paths, {}, create, [&hasEnded](const Result<bool>&) { hasEnded = true; });
            });
            user.until([&hasEnded] { return hasEnded; });

            ASSERT_EQ(created.size(), user.values("/app").size());
            for (const Image& image : created) {
                jute::Stat actual;
                user.asOther([&](client::Client& client) {
                    client.getData(image.path, {}, [&](const auto& data) { actual = data.value().stat; });
                });
                actual.pzxid = actual.czxid; // A znode has no children when it is created.
                actual.cversion = actual.numChildren = 0;
                ASSERT_EQ(image.stat, actual) << image.path;
            }
        },
        6);
}

TEST(Scheduling, TheBudgetGrowsToItsMaximumAndShrinksWhenTheServerSlowsDown) {
    LinkBudget budget;
    const auto exchange = [&](Duration roundTrip) {
        for (int round = 0; round < 10; ++round) {
            const LinkLoad load = budget.limit();
            budget.received(budget.sent(load), load.bytes, roundTrip);
        }
        return std::pair(budget.limit().operations, budget.limit().bytes);
    };
    EXPECT_EQ(exchange(50ms), std::pair(LinkBudget::kMax.operations, LinkBudget::kMax.bytes));
    EXPECT_EQ(exchange(1s), std::pair(LinkBudget::kMin.operations, LinkBudget::kMin.bytes));
}

TEST(Scheduling, ValuesOfUnknownSizeAreFewAndNotBatched) {
    RemoteUser user;
    user.createTree(20, 1, 1);
    user.read("/"); // The session measures the link, and counts the voters.
    user.link.requests = user.mostPending = 0;
    int started = 0;
    bool ended = false;
    const auto next = [&](BulkClient& client) {
        if (started == 100) return false;
        ++started;
        client.getData("/", {}, [](const auto&) {});
        return true;
    };
    user.session->use([&](client::Client& client) { schedule(client, {next, [&] { ended = true; }}); });
    user.until([&] { return ended; });
    EXPECT_EQ(user.link.requests, 100U);
    EXPECT_EQ(user.mostPending, BulkClient::kMaxUnknownSizes);
}

TEST(Scheduling, APreviewDoesNotLookBelowAMissingDestination) {
    RemoteUser user;
    user.createTree(10, 300, 1);
    const auto images = user.readFor("/app", "/copy");
    user.link.requests = 0;
    user.plan(images);
    EXPECT_LT(user.link.requests, 10U);
}

TEST(Scheduling, ReadingRequestsOnlyTheAclsThatHaveChangedSinceTheListing) {
    RemoteUser user;
    user.createTree(1, 100, 600); // Smaller values would be read during the listing.
    const Acl readOnly{{jute::kPermRead, jute::openAcl().front().id}};
    const auto changeAfterListing = [&](std::size_t, std::size_t read) {
        if (read != 1) return;
        user.other->use([&](client::Client& client) { client.setAcl("/app/p0/key7", readOnly, -1, {}); });
        user.link.requests = 0;
    };

    const Images znodes = user.read("/app", {.progressed = changeAfterListing}).znodes;
    EXPECT_LT(user.link.requests, 10U);
    EXPECT_EQ(znodes.size(), 102U);
    for (const Image& image : znodes)
        EXPECT_EQ(image.acl, image.path == "/app/p0/key7" ? readOnly : jute::openAcl()) << image.path;
}

// The tree and the link are those of tests/bench/link.py.
TEST(Scheduling, ReadingManySmallValuesKeepsTheLinkBusy) {
    RemoteUser user;
    user.createTree(100, 200, 98);
    const auto timeOf = [&](const std::function<void()>& operation) {
        user.openSession();
        user.link.up.bytes = user.link.down.bytes = 0;
        const Instant start = user.now();
        operation();
        return (user.now() - start) / 1ms;
    };
    const auto expectNearLink = [&](const std::function<void()>& operation) {
        const auto time = timeOf(operation);
        EXPECT_LE(time, user.link.minimumTime() / 1ms * 5 / 4);
    };

    expectNearLink([&] { user.read("/app", {.valuesOnly = true}); });
    SharedImages images;
    expectNearLink([&] { images = user.readFor("/app", "/copy"); });
    expectNearLink([&] { user.perform(user.plan(images)); });
    EXPECT_TRUE(user.values("/copy") == user.values("/app"));

    bool ended = false;
    const auto wait = [&] { user.until([&] { return std::exchange(ended, false); }); };
    expectNearLink([&] {
        user.session->use([&](client::Client& client) {
            queries::compareSubtrees(client, {{"/app"}, {"/copy"}}, {}, [&](const auto&) { ended = true; });
        });
        wait();
    });

    // Stats cannot be batched, so the leaves alone need 40 round trips.
    const auto usageTime = timeOf([&] {
        user.session->use([&](client::Client& client) {
            queries::measureUsage(client, "/app", 0, {}, [&](const auto&) { ended = true; });
        });
        wait();
    });
    EXPECT_LE(usageTime, 47 * user.link.roundTrip / 1ms);
}

TEST(Scheduling, ListingWithAclsFindsTheSameZnodesAsWithout) {
    zk::test::forEachSeed(
        [](std::uint64_t seed) {
            RemoteUser user(seed);
            user.createTree(5, 300, 1);
            for (int count = 0; count < 100; ++count) {
                const std::string path = "/app/p" + std::to_string(count % 5) + "/key" +
                                         std::to_string(count * 3 + static_cast<int>(user.rng.below(3)));
                if (user.rng.below(2) == 0) user.create(path + "/child");

                const Acl acl{{static_cast<std::int32_t>(1 + user.rng.below(jute::kPermAll)),
                               jute::openAcl().front().id}};
                user.asOther([&](client::Client& client) { client.setAcl(path, acl, -1, {}); });
            }

            const auto list = [&](bool withAcls) {
                std::map<std::string, std::optional<jute::Stat>> found;
                ZnodeListing listing{
                    .found = [&](const auto& path, const auto& stat) { found[path] = stat; }};
                if (withAcls) listing.aclRead = [](const Acl&) {};
                EXPECT_TRUE(user.await<void>([&](client::Client& client, const auto& done) {
                    listZnodes(client, {"/app"}, listing, done);
                }));
                return found;
            };
            EXPECT_TRUE(list(true) == list(false));
        },
        4);
}

TEST(Scheduling, ADeletionKeepsTheAclsOfItsPreviewUnlessTheyHaveChanged) {
    zk::test::forEachSeed(
        [](std::uint64_t seed) {
            RemoteUser user(seed);
            user.createTree(5, 300, 10);
            const auto original = user.values("/app");
            const Acl acl{{jute::kPermRead | jute::kPermAdmin, jute::openAcl().front().id}};
            const auto protect = [&](const std::string& parent) {
                std::string path = parent + "/key" + std::to_string(user.rng.below(300));
                user.asOther([&](client::Client& client) { client.setAcl(path, acl, -1, {}); });
                return path;
            };

            const std::string before = protect("/app/p1");
            Plan deletion = user.plan(deleting("/app"));
            const std::string after = protect("/app/p3");
            const bool evenIfChanged = deletion.choices.evenIfChanged = seed % 2 == 0;
            user.link.requests = 0;
            user.perform(deletion);

            EXPECT_EQ(user.count(Outcome::Failed), 0U);
            EXPECT_EQ(user.values("/app").size(), evenIfChanged ? 0U : 3U);
            EXPECT_TRUE(evenIfChanged || user.link.requests < original.size() / 4) << user.link.requests;

            user.undo();
            EXPECT_TRUE(user.values("/app") == original);
            for (const Image& image : user.read("/app").znodes)
                EXPECT_EQ(image.acl, image.path == before || image.path == after ? acl : jute::openAcl());
        },
        4);
}

TEST(Scheduling, EachZnodeGetsItsOwnResultIfABatchFailsOrIsNotSupported) {
    zk::test::forEachSeed(
        [](std::uint64_t seed) {
            RemoteUser user(seed);
            user.link.isKeeper = seed % 2 == 0;
            user.openSession();
            user.createTree(1 + user.rng.below(8), 1 + user.rng.below(150), 10);
            auto expected = user.values("/app");
            const Plan copy = user.plan(user.readFor("/app", "/copy"));
            for (const std::string path : {"", "/p0", "/p0/key0"})
                user.create("/copy" + path, expected[path] = "theirs");
            user.perform(copy);
            EXPECT_EQ(user.count(Outcome::Changed), 3U);
            EXPECT_EQ(user.record->steps.size(), expected.size() - 3);
            EXPECT_TRUE(user.values("/copy") == expected);

            const Plan deletion = user.plan(deleting("/copy"));
            user.create("/copy/p0/key0/new", expected["/p0/key0/new"] = "new");
            user.perform(deletion);
            EXPECT_EQ(user.count(Outcome::Failed), 1U);
            EXPECT_EQ(user.values("/copy").size(), 4U);
            user.undo();
            EXPECT_TRUE(user.values("/copy") == expected);
            deleteAsTheShell(user, "/copy");
        },
        8);
}

} // namespace
} // namespace zk::plan
