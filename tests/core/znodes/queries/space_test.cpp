// Tests of measureUsage(), SpaceScan and SpaceSummary.
#include "queries/space_summary.h"

#include "tests/core/znodes/acts/fake_client.h"

#include <gtest/gtest.h>

namespace zk::queries {
namespace {

// A server that computes its tree from a function, and responds only when the test lets it.
class ScannedServer : public acts::FakeClient {
  public:
    using Listing = Result<client::Children>;

    static Listing withChildren(std::size_t count, std::int32_t valueBytes = 0,
                                const std::string& prefix = "n") {
        client::Children children;
        for (std::size_t index = 0; index < count; ++index)
            children.names.push_back(prefix + std::to_string(index));
        children.stat.dataLength = valueBytes;
        children.stat.numChildren = static_cast<std::int32_t>(count);
        return children;
    }

    void getChildren(std::string path, client::Watcher, client::Callback<client::Children> done) override {
        ++requests;
        inFlight.emplace_back(std::move(path), std::move(done));
        mostInFlight = std::max(mostInFlight, inFlight.size());
    }
    void respond(std::size_t count = SpaceScan::kUnlimited) {
        for (; count > 0 && !inFlight.empty(); --count) {
            const auto request = std::move(inFlight.front());
            inFlight.pop_front();
            request.second(list(request.first));
        }
    }
    void loseConnection() {
        for (const auto& request : std::exchange(inFlight, {}))
            request.second(error(jute::ErrorCode::ConnectionLoss));
    }

    std::function<Listing(const std::string& path)> list;
    std::deque<std::pair<std::string, client::Callback<client::Children>>> inFlight;
    std::size_t requests = 0, mostInFlight = 0;
};

class SpaceScans : public testing::Test {
  protected:
    using Stage = SpaceScan::Stage;
    using Figure = SpaceSummary::Figure;

    static std::size_t depthOf(const std::string& path) {
        return path == "/" ? 0 : static_cast<std::size_t>(std::ranges::count(path, '/'));
    }
    // The znodes at depth n have fanOuts[n] children. Every value has 10 bytes.
    void setTree(std::vector<std::size_t> fanOuts) {
        server.list = [fanOuts](const std::string& path) {
            return ScannedServer::withChildren(depthOf(path) < fanOuts.size() ? fanOuts[depthOf(path)] : 0,
                                               10);
        };
    }
    // Replaces the response for one path.
    void setResponse(const std::string& special, ScannedServer::Listing response) {
        server.list = [others = server.list, special, response](const std::string& path) {
            return path == special ? response : others(path);
        };
    }
    void start(std::size_t requests = SpaceScan::kUnlimited) {
        collector = {};
        scan = std::make_shared<SpaceScan>(
            "/", [this](const ZnodeUsage& znode, std::size_t depth) { collector.add(znode, depth); },
            [this](const SpaceScan::Status&) { ++ended; });
        scan->grant(server, requests);
    }
    SpaceSummary scanAll() {
        start();
        server.respond();
        SpaceSummary summary = collector.summary();
        summary.root = "/";
        return summary;
    }
    SubtreeSize total() const { return collector.summary().znodes.at(0).subtree; }
    Result<Usage> measure(const std::string& root, std::size_t depth, scheduling::Stopped stopped = {}) {
        std::optional<Result<Usage>> result;
        measureUsage(server, root, depth, std::move(stopped), [&](Result<Usage> usage) { result = usage; });
        server.respond();
        return result.value();
    }

    ScannedServer server;
    SpaceCollector collector;
    std::shared_ptr<SpaceScan> scan;
    int ended = 0;
};

TEST_F(SpaceScans, UsageHasTheTotalsDownToADepthInTreeOrder) {
    acts::FakeClient immediate;
    for (const char* path : {"/a", "/a/y", "/a/y/deep", "/a/x", "/a/y-2"})
        immediate.znodes[path].stat.dataLength = 5;
    immediate.znodes["/a/y/deep"].stat.ephemeralOwner = 7;
    std::vector<std::string> lines;
    measureUsage(immediate, "/a", 1, {}, [&](Result<Usage> usage) {
        for (const SubtreeSize& size : usage->subtrees)
            lines.push_back(size.path + " " + std::to_string(size.znodes) + " " +
                            std::to_string(size.valueBytes) + " " + std::to_string(size.ephemerals));
    });
    EXPECT_EQ(lines, (std::vector<std::string>{"/a 5 25 1", "/a/x 1 5 0", "/a/y 2 10 1", "/a/y-2 1 5 0"}));
}

TEST_F(SpaceScans, UsageFailsForAMissingOrForbiddenRootAndWhenCancelled) {
    for (const auto code : {jute::ErrorCode::NoNode, jute::ErrorCode::NoAuth}) {
        server.list = [code](const std::string&) { return acts::FakeClient::error(code); };
        EXPECT_TRUE(client::is(measure("/a", 0).error(), code));
    }
    setTree({1000});
    EXPECT_EQ(measure("/", 0, [this] { return server.requests >= 100; }).error().code,
              boost::system::errc::operation_canceled);
    EXPECT_EQ(server.requests, 100u);
}

TEST_F(SpaceScans, AMillionChildrenTakeOnePipelinedRequestPerZnodeAndGiveABoundedSummary) {
    setTree({1'000'000});
    setResponse("/n999999", ScannedServer::withChildren(0, 500'000));
    const SpaceSummary summary = scanAll();
    EXPECT_EQ(scan->status().stage, Stage::Complete);
    EXPECT_EQ(server.requests, 1'000'001u);
    EXPECT_EQ(server.mostInFlight, scheduling::LinkBudget::kInitial.operations);
    EXPECT_EQ(summary.find("/")->subtree.znodes, 1'000'001);
    EXPECT_EQ(summary.find("/")->subtree.valueBytes, 10'500'000);
    EXPECT_LE(summary.znodes.size(), SpaceSummary::kSubtrees + 1);
    ASSERT_EQ(summary.largestValues().size(), SpaceSummary::kLargest);
    EXPECT_EQ(summary.largestValues().front()->subtree.path, "/n999999");
    ASSERT_EQ(summary.largestLists().size(), 1u);
    EXPECT_EQ(summary.largestLists().front()->children, 1'000'000);
}

TEST_F(SpaceScans, FewLongChildListsAreRequestedAtOnce) {
    std::size_t mostListsInFlight = 0;
    server.list = [&](const std::string& path) {
        const auto lists = std::ranges::count_if(
            server.inFlight, [](const auto& request) { return request.first.size() < 10; });
        mostListsInFlight = std::max(mostListsInFlight, static_cast<std::size_t>(lists));
        if (path == "/") return ScannedServer::withChildren(60);
        return ScannedServer::withChildren(path.size() < 10 ? 3 : 0, 0, std::string(100'000, 'x'));
    };
    std::size_t measured = 0;
    std::make_shared<SpaceScan>("/", [&](const ZnodeUsage&, std::size_t) {
        ++measured;
    })->grant(server, SpaceScan::kUnlimited);
    server.respond();
    EXPECT_EQ(measured, 241u);
    EXPECT_LE(mostListsInFlight, 16u);
}

TEST_F(SpaceScans, AVeryDeepTreeKeepsTheZnodesNearTheRootWithinThePathLimit) {
    constexpr std::size_t kDepth = 2500;
    server.list = [](const std::string& path) {
        return ScannedServer::withChildren(path.size() < 3 * kDepth ? 1 : 0);
    };
    const SpaceSummary summary = scanAll();
    EXPECT_EQ(summary.find("/n0/n0")->subtree.znodes, std::int64_t{kDepth} - 1);
    std::size_t pathBytes = 0;
    for (const ZnodeUsage& znode : summary.znodes)
        pathBytes += znode.subtree.path.size();
    EXPECT_LE(pathBytes, SpaceSummary::kPathBytes);
    EXPECT_EQ(summary.znodes.back().subtree.path.size(), 3 * (summary.znodes.size() - 1))
        << "there is no gap";
}

TEST_F(SpaceScans, ASmallSubtreeNearTheRootIsKeptAmongManyLargerOnes) {
    setTree({2, 2100, 2});
    setResponse("/n1", ScannedServer::withChildren(0));
    EXPECT_EQ(scanAll().childrenOf("/").size(), 2u);
}

TEST_F(SpaceScans, DeletedZnodesAndInvalidNamesAreOmitted) {
    setTree({3, 2});
    setResponse("/n0", acts::FakeClient::error(jute::ErrorCode::NoNode));
    setResponse("/n1", client::Children{{"", "a/b"}, {}});
    scanAll();
    EXPECT_EQ(scan->status().stage, Stage::Complete);
    EXPECT_EQ(total().znodes, 5);
    EXPECT_EQ(scan->status().unreadable, 0);
}

TEST_F(SpaceScans, AZnodeThatCannotBeListedIsMeasuredByItsStat) {
    setTree({4});
    for (const char* path : {"/n0", "/n1", "/n2"})
        setResponse(path, acts::FakeClient::error(jute::ErrorCode::NoAuth));
    setResponse("/n3", acts::FakeClient::error(jute::ErrorCode::MarshallingError));
    server.znodes["/n0"].stat = ScannedServer::withChildren(5, 100)->stat;
    server.refusals["/n1"] = jute::ErrorCode::NoAuth; // Newer servers refuse the stat too. /n2 was deleted.
    server.znodes["/n3"].stat.numChildren = 9'000'000;
    const SpaceSummary summary = scanAll();
    EXPECT_EQ(scan->status().stage, Stage::Complete);
    EXPECT_EQ(scan->status().unreadable, 3);
    EXPECT_EQ(total().znodes, 9'000'004);
    EXPECT_EQ(total().valueBytes, 110);
    EXPECT_EQ(summary.largestLists().at(0), summary.find("/n3"));
    EXPECT_EQ(summary.find("/n3")->listBytes, kListTooLarge);
}

TEST_F(SpaceScans, LostRequestsAreRepeatedAndCountedOnce) {
    setTree({30, 30});
    start();
    while (!server.inFlight.empty()) {
        server.loseConnection();
        server.respond(300);
    }
    EXPECT_EQ(scan->status().stage, Stage::Complete);
    EXPECT_EQ(total().znodes, 931);
}

TEST_F(SpaceScans, ARequestThatIsAlwaysLostEndsTheScanWithAPartialResult) {
    setTree({3});
    setResponse("/n1", acts::FakeClient::error(jute::ErrorCode::ConnectionLoss));
    scanAll();
    ASSERT_EQ(scan->status().stage, Stage::Failed);
    EXPECT_EQ(scan->status().failure->path, "/n1");
    EXPECT_EQ(server.requests, 3u + SpaceScan::kAttempts);
    EXPECT_EQ(total().znodes, 3);
}

TEST_F(SpaceScans, OnlyGrantedRequestsAreSentAndGrantsDoNotAccumulate) {
    setTree({100});
    start(10);
    scan->grant(server, 10); // The root has not responded, so the previous grant is mostly unused.
    server.respond();
    EXPECT_EQ(server.requests, 11u);
    scan->grant(server, 1000);
    server.respond();
    EXPECT_EQ(scan->status().stage, Stage::Complete);
}

TEST_F(SpaceScans, StoppingReportsTheTotalsSoFarWithoutWaiting) {
    setTree({5, 5, 5});
    start();
    server.respond(40);
    scan->stop();
    EXPECT_EQ(scan->status().stage, Stage::Cancelled);
    EXPECT_EQ(total().znodes, 40);
    const std::size_t sent = server.requests;
    server.respond();
    scan->stop();
    EXPECT_EQ(server.requests, sent);
    EXPECT_EQ(total().znodes, 40);
    EXPECT_EQ(ended, 1);
}

TEST_F(SpaceScans, GrowthIsExactOrALowerBoundButNeverAGuess) {
    setTree({2, 0});
    setResponse("/n0", ScannedServer::withChildren(3000));
    const SpaceSummary before = scanAll();
    const auto growth = [&](const std::string& path, std::int64_t bytes) {
        return before.growthTo({{path, 1, bytes, 0}, bytes, 0, 0}, Figure::OwnBytes);
    };
    ASSERT_EQ(before.find("/n0/n2999"), nullptr);
    EXPECT_EQ(growth("/n1", 4), (Growth{Growth::Kind::Exact, -6}));
    EXPECT_EQ(growth("/n1/new/child", 4), (Growth{Growth::Kind::Exact, 4}));
    EXPECT_EQ(growth("/n0/n2999", 50), (Growth{Growth::Kind::AtLeast, 40}));
    EXPECT_EQ(growth("/n0/n2999", 10), Growth());
}

TEST_F(SpaceScans, AChangeOfPermissionsIsNeverGrowth) {
    std::vector<SpaceSummary> scans;
    for (const char* hidden : {"/none", "/n0", "/n0/n0", "/n0/n1"}) {
        setTree({2, 2, 3});
        server.znodes[hidden] = {};
        setResponse(hidden, acts::FakeClient::error(jute::ErrorCode::NoAuth));
        scans.push_back(scanAll());
    }

    for (const SpaceSummary& before : scans)
        for (const SpaceSummary& after : scans)
            for (const Figure figure :
                 {Figure::Znodes, Figure::SubtreeBytes, Figure::OwnBytes, Figure::Children}) {
                for (const ZnodeUsage& znode : after.znodes)
                    EXPECT_EQ(before.growthTo(znode, figure).amount, 0) << znode.subtree.path;
                EXPECT_EQ(before.growthTo(*after.find("/n1"), figure).kind, Growth::Kind::Exact);
            }
}

} // namespace
} // namespace zk::queries
