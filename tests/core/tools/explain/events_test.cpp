// Compares the events and the findings about restarts with the true history of generated logs, and checks
// that unknown and harmless messages are reported.
#include "tests/core/tools/explain/logged.h"

#include "tests/seeds.h"

#include <gtest/gtest.h>

#include <random>

namespace zk::explain {
namespace {

const std::string kLeads = "Peer state changed: leading - broadcast";
const std::string kLostFirst = "Connection broken for id 1, my id = 2\njava.io.EOFException";
const std::string kFirstReturns = "Follower sid: 1 : info";

std::int64_t secondOf(const Event& event) {
    return (event.time.value().count() - kLogStartMs) / 1000;
}

std::string eventsIn(const std::string& text) {
    return joinWith(explained(text).events, "\n", [](const Event& each) {
        return std::to_string(secondOf(each)) + " " + each.text.english();
    });
}

// A leader's log with bursts among single expiries, elections and other messages.
struct LogWithBursts {
    struct Burst {
        std::int64_t from, to;
        std::uint64_t count;
        bool tookEffect;
    };

    explicit LogWithBursts(unsigned seed) : random(seed) {
        for (auto steps = 1 + random() % 12; steps > 0; --steps) {
            // These pauses are on both sides of the time after which the reader stops merging repetitions.
            constexpr std::int64_t kPauses[] = {16, 40, 200, 400, 10'000};
            now += kPauses[random() % std::size(kPauses)];

            const auto choice = random() % 6;
            if (choice == 0)
                elect();
            else if (choice < 3)
                addBurst();
            else
                expire(1 + random() % 4, "single");
        }
        text += logged(now += 20, "Processing srvr command");
    }

    void elect() {
        text += logged(now, "LOOKING");
        text += logged(++now, kLeads);
    }

    void expire(std::uint64_t count, const std::string& mark) {
        for (; count > 0; --count) {
            text += logged(now, "Expiring session 0x1, " + mark);
            if (random() % 4 == 0) text += logged(now, "Processing srvr command");
            if (count > 1) now += static_cast<std::int64_t>(random() % 3);
        }
    }

    void addBurst() {
        Burst burst{now, now, 5 + random() % 60, random() % 4 != 0};
        expire(burst.count, "burst " + std::to_string(burst.from));
        burst.to = now;
        bursts.push_back(burst);
        if (!burst.tookEffect) elect();
    }

    static std::string titleOf(const Burst& burst) {
        const auto time = [](std::int64_t second) { return timeText(LogTime(kLogStartMs + second * 1000)); };
        const std::string period = burst.from == burst.to
                                       ? "at " + time(burst.from)
                                       : "from " + time(burst.from) + " to " + time(burst.to);
        return (burst.tookEffect ? "Server 1 expired " : "Server 1 tried to expire ") +
               std::to_string(burst.count) + " sessions " + period;
    }

    std::mt19937 random;
    std::string text = logged(0, kLeads);
    std::int64_t now = 0;
    std::vector<Burst> bursts;
};

TEST(LogEvents, ABurstOfExpiriesIsOneEventWhateverElseTheLogContains) {
    for (const unsigned seed : zk::test::SeedRange(300)) {
        const LogWithBursts log(seed);
        const Explanation explanation = explained(log.text);

        std::vector<std::pair<std::int64_t, std::string>> expected, reported;
        for (const Event& event : explanation.events)
            if (event.id == "sessions-expiring") reported.emplace_back(secondOf(event), event.text.english());

        bool hasRecentBurst = false;
        for (const LogWithBursts::Burst& burst : log.bursts) {
            const std::string title = LogWithBursts::titleOf(burst);
            expected.emplace_back(burst.from, title + ".");
            if (!burst.tookEffect) continue;

            const auto finding = std::ranges::find(explanation.findings, title,
                                                   [](const Finding& each) { return each.title.english(); });
            ASSERT_NE(finding, explanation.findings.end()) << title << ", seed " << seed;
            EXPECT_EQ(finding->count, burst.count);
            EXPECT_TRUE(finding->lines.at(0).text.ends_with("burst " + std::to_string(burst.from))) << seed;
            hasRecentBurst = hasRecentBurst || log.now - burst.to <= 300;
        }
        EXPECT_EQ(reported, expected) << "seed " << seed;
        EXPECT_EQ(explanation.hasProblem(), hasRecentBurst) << "seed " << seed;
    }
}

TEST(LogEvents, EachDowntimeBeginsWithALossOrWithSilence) {
    using Timeline = std::vector<std::pair<std::int64_t, std::string_view>>;
    for (const unsigned seed : zk::test::SeedRange(100)) {
        std::mt19937 random(seed);
        const auto pause = [&random] { return static_cast<std::int64_t>(3 + random() % 40); };
        const bool hasWitness = random() % 2 == 0;
        std::string own = logged(0, kJoined), leader = logged(0, kLeads, 2);
        Timeline truth{{0, "serving"}};

        std::int64_t now = 0;
        for (auto kills = 1 + random() % 6; kills > 0; --kills) {
            own += logged(now += pause(), "Processing srvr command");
            if (!hasWitness) truth.emplace_back(now, "silent");

            leader += logged(now += pause(), "Synchronously closing socket to learner 1.", 2);
            leader += logged(now, kLostFirst, 2);
            if (hasWitness) truth.emplace_back(now, "lost-peer");

            own += logged(now += pause(), kStarted);
            truth.emplace_back(now, "started");
            own += logged(now += pause(), kJoined);
            leader += logged(now, kFirstReturns, 2);
            truth.emplace_back(now, "serving");
        }

        const Explanation result = explained(hasWitness ? own + leader : own);
        Timeline listed;
        for (const Event& event : result.events)
            if (event.server == 1 || event.peer == 1) listed.emplace_back(secondOf(event), event.id);
        EXPECT_EQ(listed, truth) << own << leader;
    }
}

TEST(LogEvents, EachOutageLastsFromLeavingAQuorumToServing) {
    using Periods = std::vector<std::pair<std::int64_t, std::int64_t>>;
    const std::string staleVote = "Notification: my state:FOLLOWING; n.sid:3, n.state:LOOKING, n.leader:3, "
                                  "n.round:0x6, n.peerEpoch:0x5, "
                                  "n.zxid:0x500000010, message format version:0x2, n.config version:0x0";
    for (const unsigned seed : zk::test::SeedRange(100)) {
        std::mt19937 random(seed);
        std::string log = logged(0, kJoined);
        Periods truth, outages, events;
        std::int64_t now = 0;
        for (auto losses = 1 + random() % 4; losses > 0; --losses) {
            const std::int64_t from = now += 30;
            log += logged(now, kSilence);
            // A stalled disk delays the shutdown of the follower's role.
            for (auto votes = random() % 6; votes > 0; --votes)
                log += logged(now += static_cast<std::int64_t>(1 + random() % 9), staleVote);
            log += logged(++now, "LOOKING");
            log += logged(++now, kJoined);
            truth.emplace_back(from, now);
        }

        const Explanation result = explained(log);
        for (const Outage& each : result.outages)
            outages.emplace_back((each.from.value().count() - kLogStartMs) / 1000,
                                 (each.to.value().count() - kLogStartMs) / 1000);
        for (const Event& event : result.events) {
            if (event.id == "looking") events.emplace_back(secondOf(event), 0);
            if (event.id == "serving" && !events.empty()) events.back().second = secondOf(event);
        }
        EXPECT_EQ(outages, truth) << log;
        EXPECT_EQ(events, truth) << log;
    }
}

TEST(LogEvents, ALoggedStopIsNotFollowedBySilence) {
    EXPECT_EQ(eventsIn(logged(0, kLeads) + logged(5, "Exiting JVM with code 0") + logged(60, kStarted) +
                       logged(61, kJoined) + logged(70, kSilence)),
              "0 Server 1 began to serve as the leader.\n5 Server 1 stopped.\n60 Server 1 started.\n"
              "61 Server 1 joined a quorum.\n70 Server 1 timed out waiting for its leader.\n"
              "70 Server 1 left its quorum and began an election.");
}

TEST(LogEvents, AConnectionThatAnElectionReplacesIsNoLoss) {
    const std::string log = logged(0, "LOOKING", 2) + logged(1, kLostFirst, 2);
    const std::string vote = "vote from server 1 (LOOKING): leader 1, zxid 0x0, epoch 0, round 1";
    EXPECT_EQ(eventsIn(log + logged(1, vote, 2)), "");
    EXPECT_EQ(eventsIn(log + logged(30, vote, 2)), "1 Server 2 lost its connection to server 1.");
}

TEST(LogEvents, AStandaloneServerThatReadsItsConfigurationTwiceStartsOnce) {
    EXPECT_EQ(eventsIn(logged(0, kStarted) +
                       logged(1, "no quorum defined in config, running in standalone mode") +
                       logged(9, kStarted) + logged(9, "Starting server")),
              "0 Server 1 started.");
}

TEST(LogEvents, RepeatedStartsAreAFindingAtAnyStage) {
    const std::string stages[] = {"Using config", "LOOKING", "FOLLOWING", "Getting a snapshot from leader",
                                  kJoined};
    for (const unsigned seed : zk::test::SeedRange(100)) {
        std::mt19937 random(seed);
        const std::size_t restarts = random() % 7;
        const bool areFarApart = random() % 4 == 0, hasCalmedDown = random() % 2 == 0;

        std::string log;
        std::int64_t now = 0;
        for (std::size_t run = 0; run <= restarts; ++run) {
            now += areFarApart ? 86'400 : static_cast<std::int64_t>(5 + random() % 280);
            log += logged(now, kStarted) + logged(now + 1, stages[random() % std::size(stages)]);
        }
        if (hasCalmedDown) log += logged(now + 2, kJoined) + logged(now + 3600, "Processing srvr command");

        const Explanation result = explained(log);
        const auto found = std::ranges::find(result.findings, "repeated-starts", &Finding::id);
        ASSERT_EQ(found != result.findings.end(), restarts >= 3 && !areFarApart) << log;
        if (found == result.findings.end()) continue;

        EXPECT_EQ(found->count, restarts) << log;
        EXPECT_EQ(result.hasProblem(), !hasCalmedDown) << log;
    }
}

TEST(LogEvents, RepeatedStartsWithoutTimestampsAreOnlyInformation) {
    const std::string run = "INFO " + kStarted + "\nINFO " + kJoined + "\n";
    EXPECT_EQ(findingsIn(run + run + run + run), "info repeated-starts");
}

TEST(LogEvents, AFollowerThatHasNotJoinedIsNotServing) {
    const std::string log = logged(0, "LOOKING") + logged(1, "FOLLOWING");
    EXPECT_TRUE(explained(log).servers.at(0).text.english().ends_with("not serving when its log ended."));
    EXPECT_TRUE(explained(log + logged(2, kJoined)).servers.at(0).text.english().ends_with("FOLLOWING."));
}

TEST(LogEvents, AServerThatDoesNotReturnIsNamed) {
    const std::string loss = logged(0, kJoined) + logged(0, kLeads, 2) + logged(60, kLostFirst, 2);
    EXPECT_EQ(explained(loss).servers.at(0).text,
              "Server 1, 2026-03-01 10:00:00. Its last logged state is FOLLOWING. Another server lost it at "
              "2026-03-01 10:01:00.");
    EXPECT_FALSE(explained(loss + logged(70, kStarted)).servers.at(0).isLost);
}

TEST(LogSummary, ItStatesWhenTheLogsEndAndAsksForMoreOnlyWithoutACause) {
    const std::string log = logged(0, kLeads, 2) + logged(7, kFirstReturns, 2);
    EXPECT_EQ(explained(log).summary, "No known error in these logs, which end at 2026-03-01 10:00:07.");
    EXPECT_EQ(
        omissionsText(explained(log).omissions),
        "No log was identified for these servers: 1. Add the logs of all servers, from their last start.");

    const Explanation failed = explained(log + logged(9, "No space left on device", 2));
    EXPECT_EQ(failed.summary, "These logs end at 2026-03-01 10:00:09.");
    EXPECT_EQ(omissionsText(failed.omissions), "No log was identified for these servers: 1.");
}

TEST(LogUnknownErrors, EachIsQuotedOnceInTheLogsOfServersAndClients) {
    const std::string errors[] = {"The cache is broken", "The pool is empty", "The key was revoked"};
    for (const unsigned seed : zk::test::SeedRange(60)) {
        std::mt19937 random(seed);
        const bool isClient = random() % 2 == 0;
        std::string log =
            logged(0, isClient ? "Opening socket connection to server zk1" : kJoined, 1, "INFO");
        std::map<std::string, std::uint64_t> truth, quoted;
        for (int second = 1; second < 12; ++second) {
            const std::string& error = errors[random() % std::size(errors)];
            log += logged(second, error + ": /node" + std::to_string(random()), 1, "ERROR");
            ++truth[error];
        }
        if (!isClient && random() % 2 == 0) log += logged(20, kStarted) + logged(21, kJoined);
        for (std::size_t at = 0; isClient && (at = log.find(" [myid:1]")) != std::string::npos;)
            log.erase(at, 9);

        const Explanation result = explained(log);
        for (const Diagnosis& diagnosis : result.diagnoses) {
            const std::string& line = diagnosis.cause.lines.at(0).text;
            quoted[line.substr(0, line.find(':'))] = diagnosis.cause.count;
        }
        EXPECT_EQ(quoted, truth) << log;
        EXPECT_EQ(result.servers.empty(), isClient);
        EXPECT_TRUE(result.summary.english().starts_with("No known error"));
    }
}

TEST(LogUnknownErrors, AClientsExceptionIsQuotedWithOrWithoutAHeader) {
    const std::string retry =
        "WARN Session 0x0 for server null, unexpected error, closing socket connection and "
        "attempting reconnect\n";
    const std::string noMethod = "java.lang.NoSuchMethodError: java.nio.ByteBuffer.flip()";
    const std::string noClass = "java.lang.NoClassDefFoundError: org/apache/zookeeper/Watcher";
    const std::string frame = "\n\tat org.apache.zookeeper.ClientCnxn$SendThread.run(ClientCnxn.java:1)\n";

    for (const std::string& header : {retry, std::string("WARN Unexpected error\n"), std::string()})
        for (const std::string& exception : {noMethod, noClass})
            EXPECT_EQ(explained(header + exception + frame).findings.at(0).lines.back().text, exception)
                << header;
    EXPECT_EQ(findingsIn("Exception in thread \"main\" " + noClass), "info other-error");

    const std::string unresolved =
        "java.lang.IllegalArgumentException: Unable to canonicalize address zk:2181 because it";
    EXPECT_EQ(findingsIn(retry + unresolved + frame), "warning client-connect-failed");
}

TEST(LogHarmlessMessages, TheyAreExplainedAndAreNoFindings) {
    for (const std::string message :
         {"Connection request from old client", "Unhandled scenario for peer sid",
          "Unable to read additional data from client", "maxCnxns is not configured",
          "Got user-level KeeperException", "Will not attempt to authenticate using SASL"}) {
        const Explanation result =
            explained((message.ends_with("SASL") ? "INFO " : "ERROR ") + message + " (unknown error)\n");
        EXPECT_TRUE(result.findings.empty()) << message;
        EXPECT_TRUE(result.harmless.at(0).english().starts_with('"' + message + "\" is harmless"));
    }
}

} // namespace
} // namespace zk::explain
