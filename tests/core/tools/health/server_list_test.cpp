// Checks that the members' server lists count as different only if their meanings differ.
#include "modelled_ensemble.h"
#include "tests/seeds.h"

#include <gtest/gtest.h>
#include <random>

namespace zk::health {
namespace {

// Rewrites each member's lines in ways that do not affect an election.
void respellServerLists(ModelledEnsemble& model, std::mt19937& random) {
    const std::vector<std::string> spellings[] = {{"zk1:1:2", "ZK1:1:2"},
                                                  {"[fd00::2]:1:2", "[fd00:0:0:0:0:0:0:2]:1:2"},
                                                  {"a:1:2|b:1:2", "b:1:2|a:1:2"}};
    for (std::size_t owner = 0; owner < 3; ++owner)
        for (std::size_t peer = 0; peer < 3; ++peer) {
            std::string value = spellings[peer][random() % 2];
            if (peer == owner && random() % 2 == 0)
                value = random() % 2 == 0 ? "0.0.0.0:1:2" : "10.0.0.1:5:6";
            value += random() % 2 == 0 ? ":participant" : ":participant;0.0.0.0:2181";
            model.servers[owner].serverList["server." + std::to_string(peer + 1)] = value;
        }
}

TEST(ServerLists, OnlyARealDifferenceEndsTheTolerance) {
    for (const unsigned seed : zk::test::SeedRange(100, 0)) {
        std::mt19937 random(seed);
        ModelledEnsemble model;
        respellServerLists(model, random);
        model.poll();
        EXPECT_TRUE(model.isQuiet());
        EXPECT_EQ(model.report.quorum.tolerated, 1U);

        const std::size_t owner = random() % 3;
        auto& lines = model.servers[owner].serverList;
        std::string key = "server." + std::to_string((owner + 1 + random() % 2) % 3 + 1);
        switch (random() % 4) {
        case 0: lines.erase(key); break;
        case 1: lines[key] = "moved:1:2:participant"; break;
        case 2: lines[key].replace(lines[key].find("participant"), std::string::npos, "observer"); break;
        default: lines[key = "server.4"] = "retired:1:2:participant";
        }

        EXPECT_EQ(model.poll().quorum.summary, "Quorum: yes, but the server lists differ");
        EXPECT_EQ(model.report.quorum.tolerated, 0U);
        ASSERT_EQ(model.report.findings.size(), 1U);
        const std::string evidence = model.report.findings[0].evidence.english();
        EXPECT_NE(evidence.find(key), std::string::npos) << evidence;
        EXPECT_NE(evidence.find("Server " + std::to_string(owner + 1)), std::string::npos) << evidence;
    }
}

TEST(ServerLists, ADifferenceIsFoundOrItsListIsReportedAsUnread) {
    for (const unsigned seed : zk::test::SeedRange(30)) {
        std::mt19937 random(seed);
        ModelledEnsemble model;
        const std::size_t owner = random() % 3, hidden = random() % 3;
        model.servers[owner].serverList["server.4"] = "retired:1:2:participant";
        model.refused[hidden] = "conf";
        model.hasSession = random() % 2 == 0;

        const Verdict verdict = model.poll(3).verdict();
        const bool isDoubtful = hidden == 2 && owner == hidden; // The leader's znode may be outdated.
        EXPECT_EQ(verdict.outcome() == Verdict::Outcome::Found,
                  owner != hidden || (model.hasSession && !isDoubtful));
        if (!model.hasSession || isDoubtful) {
            EXPECT_TRUE(verdict.hasOmission("unread-server-list"));
        }
    }
}

TEST(ServerLists, AServersOwnPortsAreComparedIfItsHostIsTheSame) {
    for (const unsigned seed : zk::test::SeedRange(20)) {
        std::mt19937 random(seed);
        ModelledEnsemble model;
        const std::size_t owner = random() % 3;
        const bool isForwarded = random() % 2 == 0;
        const std::string id = std::to_string(owner + 1), host = isForwarded ? "10.0.0.1" : "zk" + id;
        model.servers[owner].serverList["server." + id] =
            host + (random() % 2 == 0 ? ":2889:3888" : ":2888:3889");
        EXPECT_EQ(model.poll().quorum.tolerated, isForwarded ? 1U : 0U);
    }
}

TEST(ServerLists, AListFromBeforeAReconfigurationOrACutResponseIsNotCompared) {
    ModelledEnsemble model;
    model.servers[0].serverList["version"] = "100000000";
    model.servers[0].serverList["server.4"] = "removed:1:2:participant";
    model.servers[1].serverList["version"] = "100000007";
    model.servers[2].serverList = {{"server.1", "zk"}};
    model.poll();
    EXPECT_TRUE(model.isQuiet());
}

} // namespace
} // namespace zk::health
