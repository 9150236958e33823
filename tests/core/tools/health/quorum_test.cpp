// Checks that the quorum counts only the voters that are serving, whatever evidence is withheld.
#include "base/quorum.h"
#include "modelled_ensemble.h"
#include "tests/seeds.h"

#include <gtest/gtest.h>
#include <numeric>
#include <random>

namespace zk::health {
namespace {

// Hides commands and sessions, and lets tunnels lead to the same server.
void hideCommandsAndIdentities(ModelledEnsemble& model, std::mt19937& random) {
    model.srvrOnly = random() % 2 == 0;
    model.hasSession = random() % 2 == 0;
    for (std::size_t index = 0; index < 3; ++index)
        if (random() % 2 == 0) model.refused[index] = random() % 2 == 0 ? "conf" : "mntr";
    if (random() % 2 == 0) model.monitorThroughTunnels({random() % 3, random() % 3, random() % 3}, 3);
}

TEST(WithheldEvidence, AnEnsembleWithAFaultIsNeverClean) {
    for (const unsigned seed : test::SeedRange(400)) {
        std::mt19937 random(seed);
        ModelledEnsemble model;
        ModelledEnsemble::Server& follower = model.servers[random() % 2];
        switch (random() % 7) {
        case 0: follower.state = State::Down; break;
        case 1: follower.state = State::NotServing; break;
        case 2: follower.extraZnodes = 100; break;
        case 3: follower.metrics.insert({{"disk_write_age_ms", 45'000}, {"disk_write_stuck", 1}}); break;
        case 4: model.servers[0].serverList["server.1"] = "replacement:2888:3888:participant"; break;
        case 5: follower.state = State::Standalone; break;
        default: model.servers[random() % 3].serverList["server.4"] = "retired:1:2:participant";
        }
        hideCommandsAndIdentities(model, random);

        // Different data is found only after two polls.
        const Report& report = model.poll(3);
        EXPECT_FALSE(report.verdict().isClean());
        EXPECT_LE(report.quorum.serving, follower.state == State::Following ? 3U : 2U)
            << report.quorum.summary;
    }
}

TEST(Voters, TheVotersAreCountedAlsoThroughTunnels) {
    ModelledEnsemble model;
    model.monitorThroughTunnels({2, 0, 1}, 3);
    EXPECT_EQ(model.poll(3).quorum.tolerated, 1U);
    EXPECT_TRUE(model.isQuiet());
}

TEST(Voters, AFollowerWithoutAVoteDoesNotReplaceADeadVoter) {
    for (const bool isPolled : {false, true}) {
        ModelledEnsemble model;
        model.servers[0].state = State::Down;
        model.servers.emplace_back();
        model.servers[2].metrics["synced_non_voting_followers"] = 1;
        if (isPolled) model.monitor({0, 1, 2, 3}, 3);

        EXPECT_EQ(model.poll(3).quorum.summary, "Quorum: 2 of 3 voters are serving");
        ASSERT_NE(model.finding("member-down"), nullptr);
        EXPECT_NE(model.finding("member-down")->severity, Severity::Info);
    }
}

TEST(Voters, TheLeadersCountSaysNothingAboutAnAddressThatMayBeAnObserver) {
    for (const State state : {State::Down, State::NotResponding}) {
        ModelledEnsemble model;
        model.servers.emplace_back().state = state;
        for (ModelledEnsemble::Server& server : model.servers)
            server.serverList["server.4"] = "zk4:2888:3888:observer";
        model.monitorThroughTunnels({0, 1, 2, 3}, 3);

        ASSERT_FALSE(model.poll(3).findings.empty());
        for (const Finding& finding : model.report.findings)
            EXPECT_EQ(finding.evidence.english().find("The leader"), std::string::npos) << finding.evidence;
    }
}

TEST(Voters, AStandaloneReplacementIsCriticalWithoutAVisibleLeader) {
    for (const State other : {State::Following, State::NotServing}) {
        ModelledEnsemble model;
        model.servers[0].state = State::Standalone;
        model.servers[1].state = other;
        model.monitor({0, 1}, 3);

        ASSERT_FALSE(model.poll(3).findings.empty());
        EXPECT_EQ(model.report.findings.front().severity, Severity::Critical);
        EXPECT_NE(model.report.quorum.summary, "Standalone server");
    }
}

TEST(Voters, TwoTunnelsToOneFollowerLeaveTheOtherUnknown) {
    ModelledEnsemble model;
    model.srvrOnly = true;
    model.servers[1].state = State::Down;
    model.monitorThroughTunnels({0, 0, 2}, 3);

    EXPECT_EQ(model.poll(3).quorum.summary, "Quorum: at least 2 of 3 voters are serving");
    EXPECT_EQ(model.report.verdict().outcome(), Verdict::Outcome::CannotTell);
}

TEST(Voters, ALeadersOutdatedZnodeIsAnOmissionAndNotAFinding) {
    ModelledEnsemble model;
    model.srvrOnly = true;
    model.servers[2].serverList["server.1"] = "replaced:2888:3888:participant";

    EXPECT_TRUE(model.poll(3).findings.empty());
    EXPECT_TRUE(model.report.verdict().hasOmission("unread-server-list"));
}

TEST(Voters, AnOutsiderNeverCountsAsAVoter) {
    for (const State voter : {State::Following, State::Down})
        for (const State outsider : {State::Following, State::NotServing, State::Down}) {
            ModelledEnsemble model;
            model.srvrOnly = true;
            model.servers[0].state = voter;
            model.servers.emplace_back().state = outsider;

            Membership membership{{}, 3};
            for (std::size_t index = 0; index < 4; ++index)
                membership.members.push_back({.address = ModelledEnsemble::address(index),
                                              .id = static_cast<Sid>(index + 1),
                                              .inConfiguration = index < 3,
                                              .outsider = index == 3});
            model.tracker.setMembership(membership);

            const Report& report = model.poll(5);
            EXPECT_EQ(report.quorum.serving, voter == State::Down ? 2U : 3U);
            EXPECT_EQ(model.finding("no-failure-tolerated") != nullptr, voter == State::Down);
            ASSERT_NE(model.finding("member-looking"), nullptr);
            EXPECT_EQ(model.finding("member-looking")->title,
                      "Server 4 (zk4:2181) is not a member of the ensemble");
        }
}

TEST(Voters, AStoppedKeeperDoesNotCountAlthoughAnOlderLeaderCountsIt) {
    for (const unsigned seed : test::SeedRange(100)) {
        std::mt19937 random(seed);
        ModelledEnsemble model;
        model.product = Product::Keeper;
        model.servers.resize(5);
        model.monitor({0, 1, 2, 3, 4}, 5);
        model.poll(static_cast<int>(random() % 3));

        const int stopped = 1 + static_cast<int>(random() % 2);
        for (int index = 0; index < stopped; ++index)
            model.servers[std::size_t(index)].state = random() % 2 == 0 ? State::Down : State::NotResponding;
        model.unseenFollowers = stopped;

        const Report& report = model.poll(3 + static_cast<int>(random() % 20));
        EXPECT_EQ(report.quorum.serving, std::size_t(5 - stopped));
        EXPECT_EQ(report.quorum.tolerated, std::size_t(2 - stopped));
        EXPECT_EQ(report.verdict().outcome(), Verdict::Outcome::Found);
    }
}

TEST(Voters, ACorrectedKeeperConfirmsAFollowerThatCannotBeReached) {
    ModelledEnsemble model;
    model.product = Product::Keeper;
    model.servers[0].state = State::Down;
    model.unseenFollowers = 1;
    model.servers[2].metrics["learners"] = 2;
    EXPECT_EQ(model.poll(3).quorum.summary, "Quorum: 3 of 3 voters are serving");
}

// Gives the model three to seven voters, usually with groups and weights. Returns the servers' rule.
zk::Quorum configureRandomGroups(ModelledEnsemble& model, std::mt19937& random) {
    const Sid voters = 3 + static_cast<Sid>(random() % 5);
    const auto groupCount = random() % 4;
    decltype(Sample::settings) lines{{"version", "0"}};
    std::set<Sid> ids;
    std::map<Sid, std::int64_t> weights, groups;
    for (Sid id = 1; id <= voters; ++id) {
        const std::string number = std::to_string(id);
        ids.insert(id);
        lines["server." + number] = "zk" + number + ":2888:3888:participant";
        if (groupCount == 0) continue;

        groups[id] = static_cast<std::int64_t>(1 + random() % groupCount);
        weights[id] = static_cast<std::int64_t>(id == 3 || random() % 2 == 0 ? 1 : random() % 4);
        std::string& group = lines["group." + std::to_string(groups[id])];
        group += (group.empty() ? "" : ":") + number;
        lines["weight." + number] = std::to_string(weights[id]);
    }

    model.servers.resize(ids.size());
    for (ModelledEnsemble::Server& server : model.servers)
        server.serverList = lines;
    return {ids, weights, groups};
}

// Returns the smallest number of failures among `running` that ends the quorum.
std::size_t failuresThatEnd(const zk::Quorum& rule, const std::set<Sid>& running) {
    if (!rule.contains(running)) return 0;
    std::size_t fewest = running.size();
    for (const Sid id : running) {
        std::set<Sid> others = running;
        others.erase(id);
        fewest = std::min(fewest, 1 + failuresThatEnd(rule, others));
    }
    return fewest;
}

TEST(Voters, TheToleratedFailuresAreThoseOfTheServersOwnRule) {
    for (const unsigned seed : test::SeedRange(400)) {
        std::mt19937 random(seed);
        ModelledEnsemble model;
        const zk::Quorum rule = configureRandomGroups(model, random);
        std::vector<std::size_t> indexes(model.servers.size());
        std::iota(indexes.begin(), indexes.end(), 0);
        if (random() % 2 == 0)
            model.monitor(indexes, indexes.size());
        else
            model.monitorThroughTunnels(indexes, indexes.size());
        model.srvrOnly = random() % 2 == 0;

        // Server 3 leads, so only failures that leave it a quorum are applied.
        std::set<Sid> running = rule.voters();
        for (const Sid id : rule.voters()) {
            if (id == 3 || random() % 3 != 0) continue;
            running.erase(id);
            if (rule.contains(running))
                model.servers[std::size_t(id - 1)].state =
                    random() % 2 == 0 ? State::Down : State::NotServing;
            else
                running.insert(id);
        }

        const std::size_t tolerated = failuresThatEnd(rule, running) - 1;
        const Report& report = model.poll(5);
        EXPECT_TRUE(report.quorum.exists);
        EXPECT_EQ(report.quorum.serving, running.size());
        EXPECT_EQ(report.quorum.tolerated, tolerated);
        EXPECT_EQ(model.finding("no-failure-tolerated") != nullptr, tolerated == 0);
    }
}

TEST(Voters, AMajorityWithoutARequiredGroupIsNoQuorum) {
    ModelledEnsemble model;
    for (ModelledEnsemble::Server& server : model.servers)
        server.serverList.insert({{"group.1", "1"}, {"group.2", "2:3"}});
    model.poll(3);

    model.servers[0].state = State::NotServing;
    EXPECT_EQ(model.poll().quorum.summary, "No quorum");
}

TEST(Voters, TheRemedyForALostQuorumNamesTheServersThatHaveLostData) {
    ModelledEnsemble model;
    for (ModelledEnsemble::Server& server : model.servers)
        server.state = State::NotServing;
    model.servers[0].notServing = model.servers[2].notServing = admin::NotServing::LostData;
    model.poll(2);

    ASSERT_NE(model.finding("no-quorum"), nullptr);
    const std::string remedy = model.finding("no-quorum")->remedy.english();
    EXPECT_NE(remedy.find("do not vote: 1 (zk1:2181), 3 (zk3:2181)."), std::string::npos) << remedy;
    EXPECT_EQ(remedy.find("Typical causes"), std::string::npos) << remedy;
}

} // namespace
} // namespace zk::health
