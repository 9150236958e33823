#include "health/responses.h"
#include "health/rules_wording.h"
#include "modelled_ensemble.h"
#include "tests/seeds.h"

#include <gtest/gtest.h>

#include <random>

namespace zk::health {
namespace {

using EventTexts = std::vector<std::string>;

// Returns the member's figure after two polls with these metrics.
std::optional<double> metricAfter(Metric figure, decltype(Sample::metrics) first,
                                  decltype(Sample::metrics) second) {
    ModelledEnsemble model;
    for (const auto* metrics : {&first, &second}) {
        Sample sample;
        sample.at = model.now += ModelledEnsemble::kInterval;
        sample.state = State::Following;
        sample.metrics = *metrics;
        model.tracker.addSample(ModelledEnsemble::address(0), sample);
    }
    return model.tracker.report(model.now, {}).members[0].value(figure);
}

TEST(Tracker, LatencyCoversOnlyTheLatestPoll) {
    const auto sums = [](double count, double sum) {
        return decltype(Sample::metrics){{"cnt_updatelatency", count}, {"sum_updatelatency", sum}};
    };
    EXPECT_EQ(metricAfter(Metric::Latency, sums(1e6, 1e6), sums(1e6 + 10, 1e6 + 9120)), 912);
    EXPECT_EQ(metricAfter(Metric::Latency, sums(10, 10), sums(10, 10)), std::nullopt) << "no request";
    EXPECT_EQ(metricAfter(Metric::Latency, sums(1e6, 1e6), sums(10, 10)), std::nullopt) << "srst";
}

TEST(Tracker, AddingAVoterDoesNotWarnThatNoFailureIsTolerated) {
    ModelledEnsemble model;
    model.poll(3);
    model.servers.emplace_back();
    model.monitor({0, 1, 2, 3}, 4);
    for (int round = 0; round < 3; ++round) {
        model.poll();
        EXPECT_FALSE(model.finding("no-failure-tolerated")) << round;
    }
    EXPECT_EQ(model.report.quorum.tolerated, 1U);

    model.servers[3].state = State::Down;
    model.poll(3);
    EXPECT_TRUE(model.finding("no-failure-tolerated"));
}

TEST(Tracker, ARestartLeavesRatesEmptyEvenIfTheCountersAreHigher) {
    const auto fsync = [](double laterUptime) {
        return metricAfter(Metric::Fsync, {{"uptime", 9000}, {"cnt_fsynctime", 1}, {"sum_fsynctime", 1}},
                           {{"uptime", laterUptime}, {"cnt_fsynctime", 5}, {"sum_fsynctime", 41}});
    };
    EXPECT_EQ(fsync(14'000), 10);
    EXPECT_EQ(fsync(2000), std::nullopt);
}

TEST(Tracker, LagIsNotAnArtefactOfPollingOrOfEpochs) {
    ModelledEnsemble model;
    model.writesPerSecond = 10'000;
    model.servers[2].delay = std::chrono::milliseconds(100);
    model.poll(3);
    EXPECT_EQ(model.report.members[0].value(Metric::Lag), 0);
    EXPECT_EQ(model.report.members[2].value(Metric::Lag), std::nullopt);
    EXPECT_EQ(model.report.members[2].value(Metric::Writes), 10'000);

    model.writesPerSecond = 0;
    const Zxid old = model.zxid;
    model.elect(2);
    model.zxid = Zxid(8, 30);
    model.servers[0].behind = model.zxid.value - old.value;
    EXPECT_EQ(model.poll().members[2].value(Metric::Writes), std::nullopt);
    EXPECT_EQ(model.poll().members[0].value(Metric::Lag), 30);
}

TEST(Tracker, TheQuorumSummaryClaimsOnlyWhatIsKnown) {
    ModelledEnsemble model;
    EXPECT_EQ(model.tracker.report({}, {}).quorum.summary, "Quorum: unknown");
    EXPECT_EQ(model.poll().quorum.summary, "Quorum: 3 of 3 voters are serving");

    model.unseenFollowers = 2;
    model.monitor({1, 2}, 5);
    EXPECT_EQ(model.poll().quorum.summary, "Quorum: at least 5 of 5 voters are serving")
        << "the voters have just changed";
    EXPECT_EQ(model.poll().quorum.summary, "Quorum: 5 of 5 voters are serving");

    model.monitor({1}, 5);
    EXPECT_EQ(model.poll().quorum.summary, "Quorum: at least 3 of 5 voters are serving");
    model.monitor({1}, std::nullopt);
    EXPECT_EQ(model.poll().quorum.summary, "Quorum: yes, the number of voters is unknown");

    model.servers[1].state = State::Unknown;
    EXPECT_EQ(model.poll().quorum.summary, "Quorum: unknown");
    EXPECT_TRUE(model.report.findings.empty());
    model.servers[1].state = State::NotServing;
    EXPECT_EQ(model.poll().quorum.summary, "Quorum: unknown");

    model.monitor({0, 1, 2}, 3);
    model.servers[0].state = model.servers[2].state = State::Down;
    EXPECT_EQ(model.poll().quorum.summary, "No quorum among the reachable servers");
    model.servers[0].state = model.servers[2].state = State::NotServing;
    EXPECT_EQ(model.poll().quorum.summary, "No quorum");
}

TEST(Tracker, ALeaderThatServesNoClientsIsRecognisedByItsFollowers) {
    ModelledEnsemble model;
    model.servers[2].state = State::NotServing;
    EXPECT_EQ(model.poll().members[2].state, State::Leading);
    EXPECT_EQ(model.report.quorum.summary, "Quorum: 3 of 3 voters are serving");
    model.poll(3);
    EXPECT_TRUE(model.isQuiet());
    model.servers[0].state = State::Down;
    EXPECT_EQ(model.poll(2).members[2].state, State::Leading);
    model.servers[0].state = State::NotServing;
    EXPECT_EQ(model.poll(2).members[2].state, State::Unknown) << "either of the two may be the leader";
    EXPECT_TRUE(model.report.quorum.exists);
}

TEST(Tracker, ClientsOnTheOtherPortAreAGap) {
    ModelledEnsemble model;
    model.securePort = "2281";
    model.connect(0, "10.0.0.1", "PING", 1, 10);
    model.connect(1, "10.0.0.1", "PING", 1, 10);
    model.connect(2, "10.0.0.1", "PING", 1, 9);
    ASSERT_EQ(model.poll(3).gaps.size(), 1u);
    EXPECT_TRUE(
        model.report.gaps[0].missing.english().starts_with("Some sessions are missing for server 3,"));
    EXPECT_TRUE(model.report.gaps[0].affectsSessions);
}

TEST(Tracker, AnElectionIsRecordedOnceWithItsLeaderAndEpoch) {
    ModelledEnsemble model;
    model.poll(2);
    model.servers[2].state = State::Down;
    model.elect(1);
    model.poll(3);
    EXPECT_EQ(model.eventTexts(Event::Kind::Started).size(), 1u);
    EXPECT_EQ(model.eventTexts(Event::Kind::Election),
              EventTexts{"Election: server 2 leads epoch 8; server 3 led before"});
    EXPECT_EQ(model.eventTexts(Event::Kind::StateChanged),
              (EventTexts{"Server 2: LEADING (was FOLLOWING)", "Server 3: down (was LEADING)"}));
    EXPECT_EQ(model.report.rounds, 5u);
}

TEST(Tracker, AServerThatWasOnlyInaccessibleIsNotReportedAsDown) {
    for (const std::size_t leader : {0, 1, 2}) {
        ModelledEnsemble model;
        model.elect(leader);
        model.poll(3);
        const auto running = model.servers;
        for (ModelledEnsemble::Server& server : model.servers) {
            server.state = State::Down;
            server.noAccess = true;
        }
        model.poll(3);

        model.events.clear();
        model.servers = running;
        model.poll(2);

        const EventTexts texts = model.eventTexts(Event::Kind::StateChanged);
        EXPECT_EQ(texts.size(), 3U) << leader;
        for (const std::string& text : texts)
            EXPECT_TRUE(text.ends_with("ING (was inaccessible)")) << text;
    }
}

TEST(Tracker, ElectionsAreSeenWithoutTheLeaderAndWithoutEpochs) {
    ModelledEnsemble follower, keeper;
    follower.monitor({0}, 3);
    keeper.product = Product::Keeper;
    for (ModelledEnsemble* model : {&follower, &keeper}) {
        model->poll(3);
        model->elect(1);
        model->poll(3);
    }
    EXPECT_EQ(follower.eventTexts(Event::Kind::Election), EventTexts{"Election: epoch 8 began"});
    EXPECT_EQ(keeper.eventTexts(Event::Kind::Election),
              EventTexts{"Election: server 2 leads; server 3 led before"});
}

TEST(Tracker, EndedSessionsAreSummarised) {
    ModelledEnsemble model;
    model.connect(0, "10.2.0.17", "PING", 1, 2);
    model.connect(0, "10.2.0.18", "PING", 1, 2);
    model.tracker.setMonitorSession(4);
    model.poll();
    model.servers[0].connections.clear();
    model.poll(20);
    EXPECT_EQ(model.eventTexts(Event::Kind::SessionsEnded),
              EventTexts{"3 sessions have ended, and were last seen at this time (10.2.0.17, 10.2.0.18)"});
}

TEST(Tracker, EachBurstOfEndedSessionsIsOneEventWithTheTimeAtWhichTheyWereLastSeen) {
    for (const unsigned seed : test::SeedRange(100)) {
        std::mt19937 random(seed);
        ModelledEnsemble model;
        std::vector<std::pair<std::int64_t, int>> expected, reported; // The times and the counts.
        for (int burst = 0; burst < 5; ++burst) {
            const int count = 1 + static_cast<int>(random() % 40);
            for (int made = 0; made < count; ++made)
                model.connect(random() % 3, "10.2.0.17", "PING", 1);
            model.poll(3 + static_cast<int>(random() % 15));
            expected.emplace_back(model.wallTime().ms, count);

            // All but one of the sessions may last for one more poll.
            const auto first = std::ranges::find_if(
                model.servers, [](const auto& each) { return !each.connections.empty(); });
            first->connections.pop_back();
            model.poll(static_cast<int>(random() % 2));
            for (ModelledEnsemble::Server& server : model.servers)
                server.connections.clear();
        }

        model.poll(20);
        for (const Event& event : model.events)
            if (event.kind == Event::Kind::SessionsEnded)
                reported.emplace_back(event.time.ms, std::stoi(event.text.english()));
        EXPECT_EQ(reported, expected);
    }
}

TEST(Tracker, SessionsThatKeepEndingHaveFewEvents) {
    ModelledEnsemble model;
    model.eachRound = [&model] {
        model.servers[0].connections.clear();
        model.connect(0, "10.2.0.17", "PING", 1);
    };
    model.poll(60);
    EXPECT_EQ(
        model.eventTexts(Event::Kind::SessionsEnded),
        EventTexts(
            4, "13 sessions have ended, and were last seen between this time and 60 s later (10.2.0.17)"));
}

TEST(Tracker, EventsAreBounded) {
    ModelledEnsemble model;
    for (std::size_t index = 0; index < Tracker::kEventsKept; ++index) {
        Sample sample;
        sample.state = index % 2 == 0 ? State::Down : State::Following;
        model.tracker.addSample(ModelledEnsemble::address(0), sample);
    }
    EXPECT_EQ(model.tracker.report({}, {}).events.size(), Tracker::kEventsKept);
    EXPECT_TRUE(model.tracker.report({}, {}).events.empty());
}

TEST(Tracker, GapsAdviseNothingThatTheReleaseLacks) {
    ModelledEnsemble model;
    for (auto& server : model.servers) {
        server.version = "3.4.13";
        server.metrics.erase("datadir_size");
    }
    EXPECT_EQ(model.poll(3).gaps.at(0).remedy, "Directory sizes require ZooKeeper 3.5.1 or later.");

    model.srvrOnly = true;
    for (const Gap& gap : model.poll(3).gaps)
        EXPECT_EQ(gap.remedy.english().find("AdminServer"), std::string::npos);
}

TEST(Tracker, GapsNameTheServersAndTheSetting) {
    ModelledEnsemble model;
    EXPECT_TRUE(model.poll(3).gaps.empty());
    model.srvrOnly = true;
    EXPECT_TRUE(model.poll().gaps.empty()) << "one poll may lack a response";
    ASSERT_EQ(model.poll(2).gaps.size(), 2u);
    EXPECT_EQ(model.report.gaps[1].missing,
              "Sessions are missing for servers 1, 2, 3, because cons is not allowed.");
    EXPECT_TRUE(model.report.gaps[1].affectsSessions);
    EXPECT_EQ(model.report.gaps[1].setting, "4lw.commands.whitelist=srvr,mntr,cons,conf,dirs,ruok");
    EXPECT_NE(model.report.gaps[1].remedy.english().find("Keep the commands"), std::string::npos);
    model.product = Product::Keeper;
    EXPECT_TRUE(model.poll().gaps[0].setting.starts_with("<four_letter_word_white_list>"));
}

TEST(Tracker, ARemedyNamesOnlyTheRefusedCommand) {
    for (const std::string command : {"cons", "conf"}) {
        ModelledEnsemble model;
        model.refused[0] = command;
        EXPECT_NE(model.poll(4).gaps.at(0).remedy.english().find("Add " + command + " to 4lw"),
                  std::string::npos)
            << model.report.gaps[0].remedy.english();
    }
}

TEST(Tracker, AReportStatesThatDigestsWereNotChecked) {
    ModelledEnsemble model;
    model.servers[1].metrics.erase("digest_mismatches_count");
    EXPECT_TRUE(
        model.poll(3).gaps.at(0).missing.english().starts_with("Digests were not checked for server 2,"));
    model.srvrOnly = true;
    EXPECT_NE(model.poll(3).gaps.at(0).missing.english().find("digests were not checked"), std::string::npos);
}

TEST(Tracker, ASuspendInflatesNoRateAndRaisesNoFinding) {
    ModelledEnsemble model;
    model.writesPerSecond = 8;
    model.connect(0, "10.0.0.9", "GETD", 20);
    model.poll(5);
    constexpr int kSeconds = 3600;
    model.suspended = std::chrono::seconds(kSeconds);
    model.zxid = Zxid(model.zxid.value + 8 * kSeconds);
    model.servers[0].connections[0].received += 20 * kSeconds;
    model.servers[2].metrics["stale_sessions_expired"] += 30;
    for (const std::optional<double> writes : {std::optional<double>(), std::optional(8.0)}) {
        const Report& report = model.poll();
        EXPECT_EQ(report.members[2].value(Metric::Writes), writes);
        EXPECT_EQ(report.sessions->at(0).requestsPerSecond, 20);
        EXPECT_TRUE(report.findings.empty());
    }
}

TEST(Tracker, NumbersAreReadable) {
    EXPECT_EQ(rules::grouped(1'234'567.6), "1,234,568");
    EXPECT_EQ(rules::grouped(-5), "0");
    EXPECT_EQ(rules::sizeText(512), "512 B");
    EXPECT_EQ(rules::rateText(0.002), "173 per day");
    EXPECT_EQ(rules::listText({"a", "b", "c", "d", "e", "f", "g"}), "a, b, c, d, e and 2 more");
}

TEST(Tracker, AMemberIsCalledLookingOnlyIfItRevealsThat) {
    const auto stateAfter = [](std::string_view srvr, std::string_view mntr) {
        ModelledEnsemble model;
        Sample sample;
        parseWordResponse(Topic::Status, srvr, sample);
        parseNotServingReason(mntr, sample);
        model.tracker.addSample(ModelledEnsemble::address(0), sample);
        return std::string(model.tracker.report({}, {}).members[0].stateName());
    };

    constexpr std::string_view kRefusal = "This ZooKeeper instance is not currently serving requests\n";
    EXPECT_EQ(stateAfter(kRefusal, kRefusal), "NOT_SERVING");
    EXPECT_EQ(stateAfter(kRefusal, "zk_not_serving_reason\tsynchronising\n"), "NOT_SERVING");
    EXPECT_EQ(stateAfter(kRefusal, "zk_not_serving_reason\tlooking\n"), "LOOKING");
    EXPECT_EQ(stateAfter("Zxid: 0x100000002\nMode: read-only\n", ""), "LOOKING");
}

TEST(Findings, StateThatMoreZnodesAreNearTheLimit) {
    ModelledEnsemble model;
    for (int index = 0; index < 12; ++index)
        model.surveyed.push_back({"/big" + std::to_string(index), 900'000, 0, 88, 0});

    const auto findings = model.poll(10).findings;
    ASSERT_EQ(findings.size(), 5U);
    EXPECT_NE(findings[0].evidence.english().find("12 znodes are near this limit"), std::string::npos);
}

} // namespace
} // namespace zk::health
