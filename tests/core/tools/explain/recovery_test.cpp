// The evidence that ends a problem. tests/interop/explain_test.py withholds parts of real logs.
#include "tests/core/tools/explain/logged.h"

#include "tests/seeds.h"

#include <gtest/gtest.h>

#include <random>

namespace zk::explain {
namespace {

// Servers 2 and 3 serve, and server 1 is left to the test.
const std::string kOthersServe =
    logged(0, "Peer state changed: leading - broadcast", 2) + logged(0, kJoined, 3);

bool isFirstServing(const std::string& text) {
    return explained(text).servers.at(0).isServing;
}

TEST(LogRecovery, ASynchronisationIsCompleteOnlyWithEvidence) {
    const std::string start = kOthersServe + logged(0, "FOLLOWING");
    const std::string snapshot = start + logged(1, "Getting a snapshot from leader 0x1");
    const std::string diff = start + logged(1, "Getting a diff from the leader 0x1");
    const std::string later = logged(400, "Processing srvr command");

    EXPECT_FALSE(isFirstServing(snapshot + later));
    EXPECT_FALSE(isFirstServing(diff));
    EXPECT_FALSE(
        isFirstServing(diff + logged(1, "Peer state changed: following - synchronization - diff") + later));

    // ZooKeeper 3.4 would have logged a failure by now.
    EXPECT_TRUE(isFirstServing(diff + later));
    EXPECT_TRUE(isFirstServing(snapshot + logged(2, "Snapshotting: 0x1 to snapshot.1") + later));
}

TEST(LogRecovery, OnlyTheFollowerThatTimedOutCanEndTheProblem) {
    const std::string loss =
        kOthersServe + logged(0, kJoined) +
        logged(60, "Unexpected exception in LearnerHandler:\njava.net.SocketTimeoutException: Read timed out",
               2) +
        logged(60, "Synchronously closing socket to learner 1.", 2);
    for (const Sid joiner : {1, 3}) {
        const std::string join = logged(70, "Follower sid: " + std::to_string(joiner) + " : info", 2) +
                                 logged(70, kJoined, joiner);
        EXPECT_EQ(explained(loss + join).hasProblem(), joiner != 1);
    }
}

// The log of a follower whose volume hangs simply ends, so only its leader can show the loss.
TEST(LogRecovery, AFollowerThatVivariumsLeaderHasDroppedIsReportedUntilItReturns) {
    const char* const reasons[] = {"the follower did not acknowledge proposal 0x1 within syncLimit",
                                   "timed out waiting for a packet from the peer", "end of file",
                                   "a reason that a later version adds"};
    for (const unsigned seed : zk::test::SeedRange(60)) {
        std::mt19937 random(seed);
        std::string log = kOthersServe + logged(0, kJoined);
        std::set<Sid> dropped;
        for (int second = 20; second < 100; second += 20) {
            const Sid follower = random() % 2 == 0 ? 1 : 3;
            const std::string link = "quorum link to server " + std::to_string(follower);
            if (dropped.insert(follower).second) {
                log += logged(second, link + " is down: " + reasons[random() % 4], 2);
            } else {
                dropped.erase(follower);
                log += logged(second, link + " is up", 2) + logged(second + 1, kJoined, follower);
            }

            std::set<Sid> reported;
            for (const ServerSummary& server : explained(log).servers)
                if (server.isLost) reported.insert(server.id.value());
            EXPECT_EQ(reported, dropped) << log;
        }
    }
}

TEST(LogRecovery, AnUnknownErrorBecomesPast) {
    const std::string log = kOthersServe + logged(0, kJoined) + logged(5, "Something broke", 1, "ERROR");
    EXPECT_EQ(findingsIn(log), "info other-error");
    EXPECT_EQ(findingsIn(log + logged(900, "Established session 0x1")), "past other-error");
}

TEST(LogRecovery, OnlyAnAbnormalExitIsAProblem) {
    const std::string all = kOthersServe + "zk1 | " + logged(0, kJoined);
    EXPECT_FALSE(isFirstServing(all + "zk1 exited with code 143\n"));
    EXPECT_EQ(findingsIn(all + "zk1 exited with code 143\n"), "");
    EXPECT_EQ(findingsIn(all + "zk1 exited with code 137\n"), "critical fatal-error");
    EXPECT_EQ(findingsIn(all + "kafka exited with code 137\n"), "");
    EXPECT_EQ(findingsIn(all + "# A fatal error has been detected by the Java Runtime Environment:\n"),
              "critical fatal-error");
    EXPECT_EQ(findingsIn(all + "Exception in thread \"WorkerSender\" java.lang.Error\n"), "info other-error");
}

TEST(LogRecovery, AnExitIsQuotedWithTheErrorBeforeIt) {
    const std::string log = logged(0, kJoined) + logged(5, "Something broke", 1, "ERROR");
    const Explanation result = explained(log + logged(5, "Exiting JVM with code 1", 1, "ERROR"));
    ASSERT_EQ(result.findings.size(), 1U);
    EXPECT_EQ(joinWith(result.findings[0].lines, "; ", &SourceLine::text),
              "Something broke; Exiting JVM with code 1");
    EXPECT_EQ(findingsIn(logged(0, kJoined) + logged(5, "Exiting JVM with code 0")), "");
}

TEST(LogRecovery, ARestartDoesNotEndADigestMismatch) {
    const std::string log = logged(0, "First digest mismatch on txn: 1") + logged(60, kStarted);
    const std::string joined = logged(62, kJoined) + logged(90'000, "Established session 0x1");
    EXPECT_EQ(findingsIn(log + logged(61, "Getting a diff from the leader") + joined),
              "critical digest-mismatch");
    EXPECT_EQ(findingsIn(log + logged(61, "Getting a snapshot from leader") + joined),
              "past digest-mismatch");
}

// Returns what Apache's RateLogger writes if one transaction per minute mismatches until `end`, and a later
// one matches if `isRepaired` is true.
std::string mismatchesUntil(int end, bool isRepaired, Sid server = 1) {
    const std::string count = "[9 times] Message: Digests are not matching. Value is Zxid. Last value:7";
    std::string log = logged(10, "Message:Digests are not matching. Value is Zxid. Value:1", server);
    for (int second = 910; second < end; second += 900)
        log += logged(second, count, server);
    return isRepaired ? log + logged(end, count, server) : log;
}

TEST(LogRecovery, OurServersDigestMismatchIsKnown) {
    const std::string log =
        logged(10, "the data tree's digest differs from the leader's at zxid 0x200000001");
    EXPECT_EQ(explained(log).findings.at(0).id, "digest-mismatch");
}

TEST(LogRecovery, ADigestMismatchEndsWhenATransactionMatches) {
    for (const unsigned seed : zk::test::SeedRange(40)) {
        std::mt19937 random(seed);
        const int end = static_cast<int>(20 + random() % 4 * 900 + random() % 800);
        const bool isRepaired = random() % 2 == 0;
        const std::string log = kOthersServe + logged(0, kJoined) + mismatchesUntil(end, isRepaired);
        EXPECT_EQ(explained(log).hasProblem(), !isRepaired) << log;
    }
}

TEST(LogRecovery, ALeaderThatMatchesItselfProvesNothing) {
    const std::string leader =
        logged(0, "Peer state changed: leading - broadcast") + mismatchesUntil(60, true);
    const std::string follower = logged(0, kJoined, 2);
    EXPECT_EQ(findingsIn(leader), "critical digest-mismatch");
    EXPECT_EQ(findingsIn(leader + follower), "past digest-mismatch");
    EXPECT_EQ(findingsIn(leader + follower + logged(60, "First digest mismatch on txn: 1", 2)),
              "critical digest-mismatch, critical digest-mismatch");
}

TEST(LogRecovery, ACorrectedIdIsPast) {
    const std::string failures[] = {
        "Exception while listening\njava.net.BindException: Cannot assign requested address",
        "Connection broken for id 3, my id = 3", "LOOKING"};
    for (const unsigned seed : zk::test::SeedRange(40)) {
        std::mt19937 random(seed);
        std::string log = random() % 2 == 0 ? logged(0, kStarted) + logged(1, kJoined) : "";
        int second = 10;
        for (auto starts = 1 + random() % 3; starts > 0; --starts, second += 1000)
            log += logged(second, kStarted, 3) + logged(second + 1, failures[random() % 3], 3);

        const bool isCorrected = random() % 2 == 0;
        if (isCorrected) log += logged(second, kStarted) + logged(second + 1, kJoined);
        const auto other = [](const std::string& state, Sid id) {
            return textInput("zk" + std::to_string(id),
                             logged(0, state, id) + logged(9000, "Processing srvr", id));
        };
        const Explanation result = explainLogs({textInput("zk1", log), other(kJoined, 3),
                                                other("Peer state changed: leading - broadcast", 2)})
                                       .value();
        EXPECT_EQ(result.hasProblem(), !isCorrected) << log;
    }
}

TEST(LogRecovery, AnotherServersStartDoesNotEndAProblem) {
    const std::string next = logged(20, kStarted, 2) + logged(21, kJoined, 2);
    const std::string notLocal = "Couldn't bind to\njava.net.BindException: Cannot assign requested address";
    EXPECT_EQ(findingsIn(logged(0, kStarted) + logged(1, "No space left on device") + next),
              "critical disk-full");
    EXPECT_EQ(findingsIn(logged(0, kStarted) + logged(1, kJoined, 2) + logged(2, notLocal) + next),
              "critical address-not-local");
}

TEST(LogRecovery, AStartBeforeACommittedZxidShowsLostData) {
    for (const unsigned seed : zk::test::SeedRange(40)) {
        std::mt19937 random(seed);
        const bool isStandalone = random() % 3 == 0;
        const Sid witness = isStandalone ? 1 : static_cast<Sid>(1 + random() % 2);
        const Zxid reached(1, 100), loaded(1, static_cast<std::uint32_t>(98 + random() % 5));
        const std::string role = isStandalone ? "running in standalone mode" : kJoined;

        std::string log = logged(0, role, witness) + logged(5, "Snapshotting: " + hex(reached), witness);
        if (!isStandalone && random() % 2 == 0)
            log = logged(0, "FOLLOWING", witness) +
                  logged(1, "Getting a diff from the leader " + hex(reached), witness) +
                  logged(2, "Peer state changed: following - broadcast", witness);
        log += logged(60, kStarted);
        if (isStandalone)
            log += logged(61, role) + logged(62, "Snapshotting: " + hex(loaded));
        else
            log += logged(61, "New election. My id = 1, proposed zxid=" + hex(loaded)) +
                   logged(62, "LEADING") +
                   logged(63, "Have quorum of supporters; setting last processed zxid: 0x200000000");
        EXPECT_EQ(findingsIn(log).starts_with("critical zxid-decreased"), loaded < reached) << log;
    }
}

TEST(LogRecovery, AnEpochThatStartsAgainShowsLostData) {
    const auto term = [](int second, const std::string& zxid) {
        return logged(second, kStarted) + logged(second, "LEADING") +
               logged(
                   second,
                   "Have quorum of supporters, sids: [ 1,2 ]; starting up and setting last processed zxid: " +
                       zxid) +
               logged(second + 5, "Peer state changed: leading - broadcast");
    };
    EXPECT_EQ(findingsIn(term(0, "0x700000000") + term(60, "0x100000000")), "critical epoch-reused");
    EXPECT_EQ(findingsIn(term(0, "0x700000000") + term(60, "0x800000000")), "");

    // A follower that reconnects can have proposals that this leader has not committed yet.
    const auto learner = [](const std::string& zxid) {
        return logged(9, "Synchronizing with Learner sid: 2 maxCommittedLog=0x100000006 minCommittedLog=0x1 "
                         "peerLastZxid=" +
                             zxid);
    };
    EXPECT_EQ(findingsIn(term(0, "0x100000000") + learner("0x100000009")), "critical epoch-reused");
    EXPECT_EQ(findingsIn(term(0, "0x100000000") + learner("0x0") + learner("0x100000009")), "");
    EXPECT_EQ(findingsIn(term(0, "0x200000000") + learner("0x100000009")), "");
}

} // namespace
} // namespace zk::explain
