// The causes that the recorded incidents of tests/interop/explain_test.py do not show, and the limits.
#include "explain/servers.h"
#include "tests/core/tools/explain/logged.h"
#include "tests/seeds.h"

#include <gtest/gtest.h>

#include <random>

namespace zk::explain {
namespace {

const std::pair<std::string, std::string> kLoggedCauses[] = {
    {"name-unresolved", "Failed to resolve address: zk3\njava.net.UnknownHostException: zk3"},
    {"name-unresolved", "Cannot open channel to 3 at election address zk3/<unresolved>:3888"},
    {"name-unresolved", "Cannot open channel to 3 at election address zk3:3888"},
    {"election-port-unreachable",
     "Cannot open channel to 2 at election address /10.0.0.2:3888\njava.net.NoRouteToHostException"},
    {"own-name-unresolved", "Couldn't bind to zk1:2888\njava.net.SocketException: Unresolved address"},
    {"address-not-local",
     "Exception while listening\njava.net.BindException: Cannot assign requested address"},
    {"port-in-use",
     "Unexpected exception, exiting abnormally\njava.net.BindException: Address already in use"},
    {"listen-failed", "Exception while listening"},
    {"listener-ended", "As I'm leaving the listener thread, I won't be able to participate"},
    {"certificate-mismatch", "Failed to verify host address: 10.0.0.2"},
    {"tls-failed", "Cannot open secure channel to 2 at election address "
                   "/10.0.0.2:3888\njavax.net.ssl.SSLHandshakeException: PKIX"},
    {"peer-login-failed", "Server failed to authenticate quorum learner, addr: /10.0.0.2:4"},
    {"invalid-handshake", "Got unrecognized protocol version -65535"},
    {"invalid-handshake", "Invalid server id: -65536"},
    {"id-not-listed",
     "Unexpected exception, exiting abnormally\njava.lang.RuntimeException: My id 1 not in the peer list"},
    {"id-missing", "Invalid config, exiting abnormally\nCaused by: java.lang.IllegalArgumentException: myid "
                   "file is missing"},
    {"invalid-configuration", "Invalid config, exiting abnormally"},
    {"unknown-server", "Invalid server id: 4"},
    {"unknown-server", "Follower sid: 4 not in the current config 0"},
    {"sync-timeout",
     "Shutdown called. For the reason Waiting for a quorum of followers, only synced with sids: [ [1] ]"},
    {"sync-failed",
     kSilence + "\n\tat org.apache.zookeeper.server.quorum.Learner.syncWithLeader(Learner.java:1)"},
    {"join-failed",
     kSilence + "\n\tat org.apache.zookeeper.server.quorum.Learner.registerWithLeader(Learner.java:1)"},
    {"follower-silent",
     "Unexpected exception in LearnerHandler:\njava.net.SocketTimeoutException: Read timed out"},
    {"leader-behind", "Exception when following the leader\njava.io.IOException: Leaders epoch, 1 is less "
                      "than accepted epoch, 7"},
    {"follower-ahead", "java.io.IOException: Follower is ahead of the leader, leader summary: 1"},
    {"epoch-files-invalid", "Unable to load database on disk\njava.io.IOException: The current epoch, 1, is "
                            "older than the last zxid, 9"},
    {"snapshot-missing",
     "Unable to load database on disk\njava.io.IOException: No snapshot found, but there are log entries."},
    {"data-unreadable", "Unable to load database on disk\njava.io.EOFException"},
    {"data-unreadable", "Invalid arguments, exiting abnormally\njava.lang.IllegalArgumentException: Invalid "
                        "path\n\tat org.apache.zookeeper.server.ZKDatabase.loadDataBase(ZKDatabase.java:1)"},
    {"data-unreadable", "Unexpected exception, exiting abnormally\njava.io.EOFException\n\tat "
                        "org.apache.zookeeper.server.persistence.FileHeader.deserialize(FileHeader.java:1)"},
    {"fatal-error",
     "Invalid arguments, exiting abnormally\njava.lang.IllegalArgumentException: Invalid path"},
    {"file-inaccessible", "Severe unrecoverable error\njava.io.IOException: Input/output error"},
    {"client-wrong-protocol", "Len error 369296129"},
    {"client-wrong-protocol", "Len error. A message from /10.0.0.9:4 with advertised length of 1195725856"},
    {"client-over-limit", "Len error 2000000"},
    {"record-too-large",
     "Exception when following the leader\njava.io.IOException: Unreasonable length = 2000000"},
    {"file-inaccessible", "Unable to access datadir, exiting abnormally"},
    {"file-inaccessible", "java.io.IOException: Cannot write to data directory /data/version-2"},
    {"out-of-resources", "Severe unrecoverable error\njava.lang.OutOfMemoryError: Java heap space"},
    {"slow-disk", "fsync-ing the write ahead log in SyncThread:1 took 4200ms which will adversely effect"},
    {"member-lagging", "this server is more than syncLimit behind the leader, so it accepts no clients"},
    {"process-paused", "Detected pause in JVM or host machine (eg GC): pause of approximately 9000 ms"},
    {"zxid-overflow", "zxid lower 32 bits have rolled over, forcing re-election"},
    {"log-truncated", "Last transaction was partial."},
    {"duplicate-id", "Connection broken for id 1, my id = 1"},
    {"client-ahead", "our last zxid is 0x0 client must try another server"},
    {"client-over-limit", "Too many connections from /10.0.0.9 - max is 60"},
    {"client-over-limit", "too many connections from this address (maxClientCnxns is 60)"},
    {"client-over-limit", "packet length 2000000 is out of range; jute.maxbuffer is 1048575"},
    {"client-over-limit", "Error accepting new connection: Too many connections max allowed is 500"},
    {"client-wrong-protocol", "Len error -720899"},
    {"client-login-failed",
     "Client failed to SASL authenticate: javax.security.sasl.SaslException: DIGEST-MD5"},
    {"client-login-failed", "Client /10.0.0.9:46972 failed to SASL authenticate: {}"},
    {"client-login-failed", "User 'app' not found in list of DIGEST-MD5 authenticateable users."},
    {"client-tls-failed", "Unsuccessful handshake with session 0x0"},
    {"jaas-invalid",
     "Unexpected exception, exiting abnormally\njava.io.IOException: Could not configure server because SASL "
     "configuration did not allow the  ZooKeeper server to authenticate itself properly"},
    {"jaas-invalid", "Unexpected exception, exiting abnormally\njava.io.IOException: No JAAS configuration "
                     "section named 'Server' was found in '/conf/jaas.conf'."},
    {"key-store-invalid",
     "org.apache.zookeeper.common.X509Exception$SSLContextException: Failed to create KeyManager"},
    {"tls-needs-netty", "Unexpected exception, exiting abnormally\njava.lang.UnsupportedOperationException: "
                        "SSL isn't supported in NIOServerCnxn"},
    {"directories-swapped",
     "Unable to access datadir, exiting "
     "abnormally\norg.apache.zookeeper.server.persistence.FileTxnSnapLog$SnapDirContentCheckException: "
     "Snapshot directory has log files. Check if dataLogDir and dataDir configuration is correct."},
    {"admin-server-failed", "Unable to start AdminServer, exiting abnormally"},
    {"port-in-use", "Unable to start AdminServer, exiting abnormally\nCaused by: java.net.BindException: "
                    "Address already in use"},
    {"fatal-error", "Exiting JVM with code 14"},
    {"fatal-error", "Committing zxid 0x200000005 but next pending txn 0x200000004"},
    {"fatal-error", "Got unexpected packet from leader: PING, exiting ... "},
    {"data-unreadable", "data/version-2/log.1 is corrupt at offset 0: the valid records end before zxid "
                        "0x12e, which the server had written to disk; run viv inspect check on the data "
                        "directory to see what is lost and how to recover"},
    {"rollback-failed", "Not able to truncate the log 0x100000007"},
    {"log-rolled-back", "Truncating log to get in sync with the leader 0x100000007"},
    {"log-rolled-back", "log truncated after zxid 0x100000007"},
    {"log-rolled-back",
     "the leader lacks this server's transactions after zxid 0x100000007; renamed 4 files to discarded.*"},
    {"sessions-expiring", "Expiring session 0x100, timeout of 6000ms exceeded"},
    {"sessions-expiring", "session 0x100 expired: its timeout is 6000 ms, and its last contact was 7012 ms "
                          "ago; it had 1 ephemeral znode"},
};

TEST(LogFindings, EachCauseIsNamedOnceAndIsPastAfterACleanRestart) {
    for (const auto& [id, message] : kLoggedCauses) {
        const Explanation current = explained(logged(0, message));
        ASSERT_EQ(current.findings.size(), 1U) << message;
        EXPECT_EQ(current.findings[0].id, id);
        EXPECT_FALSE(current.findings[0].clearing) << message;

        const std::string restart = logged(60, "Reading configuration from: zoo.cfg") + logged(62, kJoined);
        EXPECT_EQ(findingsIn(logged(0, message) + restart), "past " + id);
    }
}

TEST(LogFindings, ExpiringSessionsIsOnlyAnAttemptUnlessTheLeaderRemains) {
    const std::string leads = "Peer state changed: leading - broadcast";
    std::string attempts = logged(0, leads);
    for (int session = 1; session <= 6; ++session)
        attempts += logged(40, "Expiring session 0x" + std::to_string(session));

    const std::string steppedDown = logged(41, "LOOKING"), later = logged(70, "Snapshotting");
    const std::pair<std::string, health::Severity> cases[] = {
        {"", health::Severity::Info},
        {steppedDown + later, health::Severity::Info},
        {steppedDown + logged(42, kJoined) + later, health::Severity::Info},
        {steppedDown + logged(42, leads) + later, health::Severity::Info},
        {later, health::Severity::Warning},
    };
    for (const auto& [ending, severity] : cases) {
        const std::vector<Finding> findings = explained(attempts + ending).findings;
        const auto found = std::ranges::find(findings, "sessions-expiring", &Finding::id);
        ASSERT_NE(found, findings.end()) << ending;
        EXPECT_EQ(found->severity, severity) << ending;
        const bool isAttempt = found->title.english().find("tried to expire") != std::string::npos;
        EXPECT_EQ(isAttempt, severity == health::Severity::Info) << ending;
    }
}

TEST(LogFindings, ARefusedSecondProcessDoesNotChangeTheState) {
    for (const unsigned seed : zk::test::SeedRange(30)) {
        std::mt19937 random(seed);
        std::string alone = logged(0, kJoined), shared = alone;
        for (int second = 10; second < 100; second += 10) {
            const std::string messages[] = {"LOOKING", kJoined, "Snapshotting"};
            const std::string line = logged(second, messages[random() % std::size(messages)]);
            alone += line;
            shared += line;

            if (random() % 2 == 0) shared += logged(second, "Starting the server, myid=1");
            shared += logged(second, "Cannot start the server: data is in use by process 7; stop that "
                                     "process, or use another directory");

            const Explanation expected = explained(alone), result = explained(shared);
            ASSERT_EQ(result.outages.size(), expected.outages.size()) << shared;
            for (std::size_t index = 0; index < expected.outages.size(); ++index)
                ASSERT_EQ(result.outages[index].end, expected.outages[index].end) << shared;
            ASSERT_NE(findingsIn(shared).find("directory-in-use"), std::string::npos) << shared;
        }
    }
}

TEST(LogFindings, RefusalsMatterOnlyIfTheyLast) {
    const std::string start = logged(0, "LOOKING") + logged(0, kRefused);
    EXPECT_EQ(findingsIn(start + logged(2, kRefused)), "info election-port-refused");
    EXPECT_EQ(findingsIn(start + logged(30, kRefused)), "critical election-port-refused");
    EXPECT_EQ(findingsIn(start + logged(1, kJoined) + logged(600, "Snapshotting")),
              "warning election-port-refused");
    EXPECT_EQ(
        findingsIn(start + logged(30, kRefused) + logged(31, "Follower sid: 2 : info") + logged(31, kJoined)),
        "");
}

TEST(LogFindings, OnlyARecoveryEndsALastingOutage) {
    for (const unsigned seed : zk::test::SeedRange(40)) {
        std::mt19937 random(seed);
        std::string log = logged(0, kJoined) + logged(5, "LOOKING") + logged(5, kRefused) +
                          logged(20, kRefused) + logged(40, kRefused);
        std::int64_t now = 40;
        std::uint64_t refusals = 3, restarts = 0;
        const auto countedRefusals = [&log] {
            std::uint64_t count = 0;
            for (const Finding& finding : explained(log).findings)
                if (finding.id == "election-port-refused") count += finding.count;
            return count;
        };

        for (int step = 0; step < 8; ++step) {
            now += random() % 3 == 0 ? static_cast<std::int64_t>(random() % 9000) : 1;
            const std::string messages[] = {kRefused, "LOOKING", "Reading configuration from: zoo.cfg",
                                            "STOPPED at zxid 0x1, epoch 1", "Snapshotting"};
            const std::string& message = messages[random() % std::size(messages)];
            if (message == kStarted && ++restarts > 2) continue; // More would be a finding of their own.
            log += logged(now, message);
            if (message == kRefused) ++refusals;

            const Explanation result = explained(log);
            ASSERT_TRUE(result.hasProblem()) << log;
            ASSERT_FALSE(result.outages.empty()) << log;
            ASSERT_EQ(countedRefusals(), refusals) << log;
        }

        log += logged(now + 1, "Follower sid: 2 : info") + logged(now + 1, kJoined);
        ASSERT_EQ(findingsIn(log), "past election-port-refused") << log;
        log += logged(now + 60, "LOOKING") + logged(now + 60, kRefused);
        ASSERT_EQ(findingsIn(log), "info election-port-refused, past election-port-refused") << log;
    }
}

TEST(LogFindings, TheTimeInWhichAServerIsNotRunningIsNotAFailedElection) {
    for (const int start : {60, 9000}) {
        const std::string log = logged(0, kJoined) + logged(5, "LOOKING") + logged(5, kRefused) +
                                logged(6, kRefused) + logged(start, "Using config") +
                                logged(start, "Reading configuration from: zoo.cfg") +
                                logged(start + 30, "LOOKING") + logged(start + 30, kRefused);
        EXPECT_EQ(findingsIn(log), "info election-port-refused") << start;
    }
}

TEST(LogFindings, AFailureThatVivariumLogsOnceLastsUntilThePeerResponds) {
    const std::string vote = ": leader 1, zxid 0x0, epoch 1, round 2";
    const std::string log = logged(0, "serving clients in epoch 1") +
                            logged(5, "LOOKING at zxid 0x0, epoch 1") +
                            logged(5, "cannot reach the election port of server 2: connection refused") +
                            logged(90, "vote sent to server 2" + vote);
    EXPECT_EQ(findingsIn(log + logged(95, "STOPPED at zxid 0x0, epoch 1")), "critical election-port-refused");
    EXPECT_EQ(findingsIn(log + logged(95, "vote from server 2 (LOOKING)" + vote) +
                         logged(96, "serving clients in epoch 2")),
              "past election-port-refused");
}

TEST(LogFindings, APeriodicProblemIsNotPastBetweenItsOccurrences) {
    std::string log = logged(0, kJoined);
    for (const int second : {600, 1200, 1800})
        log += logged(second, "fsync-ing the write ahead log in SyncThread:1 took 15000ms");
    EXPECT_EQ(findingsIn(log + logged(2300, "Snapshotting")), "warning slow-disk");
    EXPECT_EQ(findingsIn(log + logged(3100, "Snapshotting")), "past slow-disk");
}

TEST(LogFindings, AClockThatIsSetBackHidesNoFailure) {
    const std::string log = logged(0, kJoined) + logged(3600, "Snapshotting");
    EXPECT_EQ(findingsIn(log + logged(60, "No space left on device")), "critical disk-full");
    EXPECT_TRUE(explained(log + logged(-60, kSilence)).notes.at(0).english().starts_with("The parts of log"));
}

TEST(LogFindings, OnlyExceptionsThatAffectTheServerAreReported) {
    const std::string exception = "] - Unexpected exception\njava.lang.NullPointerException\n";
    EXPECT_EQ(findingsIn("WARN [main:QuorumPeer@1" + exception), "info other-error");
    EXPECT_EQ(findingsIn("WARN [main:NIOServerCnxn@1" + exception), "");
    EXPECT_EQ(findingsIn("log4j:ERROR setFile(null,true) call failed.\njava.io.FileNotFoundException: "
                         "zookeeper.log (Permission denied)\n" +
                         logged(0, "LOOKING")),
              "");
}

TEST(LogFindings, AServerThatKeepsFailingHasNotRecovered) {
    std::string log = logged(0, kSilence) + logged(1, kJoined);
    EXPECT_EQ(findingsIn(log), "past leader-silent");
    for (const int second : {20, 40})
        log += logged(second, kSilence) + logged(second + 1, kJoined);
    EXPECT_EQ(findingsIn(log), "warning leader-silent");
    EXPECT_EQ(findingsIn(log + logged(3600, "Snapshotting")), "past leader-silent");
}

TEST(LogFindings, AnOutageDoesNotOutlastItsEvidence) {
    const std::string refusal = "ZooKeeperServer not running";
    for (const std::string& loss : {kSilence, refusal, std::string("LOOKING")}) {
        const Explanation result =
            explained(logged(0, loss) + logged(0, kRefused) + logged(9000, "Unable to read additional data"));
        EXPECT_FALSE(result.hasProblem()) << loss;
        EXPECT_TRUE(result.outages.empty()) << loss;
    }
    EXPECT_EQ(findingsIn(logged(0, refusal) + logged(9000, refusal)), "");
}

TEST(LogFindings, LaterEvidenceOverridesAnEarlierState) {
    for (const std::string state : {"LOOKING", "FOLLOWING"}) {
        const std::string log =
            logged(0, state) + logged(900, "Established session 0x1") + logged(9000, "LOOKING");
        EXPECT_TRUE(explained(log).outages.empty()) << state;
    }

    std::string refusing = logged(0, kJoined), readOnly = logged(0, "LOOKING");
    for (int second = 60; second <= 900; second += 60) {
        refusing += logged(3600 + second, "ZooKeeperServer not running");
        readOnly +=
            logged(second, "Notification time out: 60000") + logged(second, "Established session 0x1");
    }
    EXPECT_EQ(findingsIn(refusing), "critical no-leader");
    EXPECT_EQ(findingsIn(readOnly), "critical no-leader");
}

TEST(LogFindings, TheExitOfASecondProcessIsNotAnOutage) {
    const std::string log = logged(0, kJoined) + logged(60, "Reading configuration from: zoo.cfg") +
                            logged(61, "exiting abnormally\njava.net.BindException: Address already in use");
    EXPECT_EQ(explained(log).servers.at(0).state, std::nullopt);
    EXPECT_TRUE(explained(log).outages.empty());
    EXPECT_EQ(findingsIn(log + logged(900, "Established session 0x1")), "past port-in-use");
}

TEST(LogFindings, OnlyLeadersOfTheSameEpochAreRivals) {
    const std::string leads =
        "Have quorum of supporters, sids: [ 1,2 ]; starting up and setting last processed zxid: ";
    const std::string first = logged(0, leads + "0x100000000");
    EXPECT_EQ(findingsIn(first + logged(1, leads + "0x100000000", 3)), "critical two-leaders");
    EXPECT_EQ(findingsIn(first + logged(1, leads + "0x200000000", 3)), "");
}

TEST(LogFindings, QuotedLinesHaveTheirNumbersAndNoControlCharacters) {
    const Finding finding = explained("\n" + logged(0, kRefused + "\x1b]0;title\a\xff")).findings.at(0);
    EXPECT_EQ(finding.lines.at(1).number, 3U);
    EXPECT_EQ(finding.lines.at(1).text, "java.net.ConnectException: Connection refused ]0;title \ufffd");
}

TEST(LogLimits, RepetitionsAreCountedAndEndlessEventsLoseTheirMiddle) {
    std::string repeated, changing = logged(0, "Invalid server id: 4");
    for (std::size_t count = 0; count < LogReader::kMostEntries; ++count) {
        repeated += logged(0, "Expiring session 0x1");
        changing += logged(0, count % 2 == 0 ? "LOOKING" : "FOLLOWING");
    }
    EXPECT_EQ(explained(repeated).findings.at(0).count, LogReader::kMostEntries);

    const Explanation cut = explained(changing + logged(1, "No space left on device"));
    EXPECT_EQ(joinWith(cut.findings, " ", &Finding::id), "disk-full unknown-server");
    EXPECT_TRUE(cut.omissions.at(0).reason.english().starts_with("log has too many events"));
}

TEST(LogLimits, FurtherPrefixesAndServersAreReported) {
    std::string log = std::string(3 * LogReader::kLongestRecord, 'x') + "\n";
    for (std::size_t id = 1; id <= LogReader::kMostLabels; ++id)
        log += "zk" + std::to_string(id) + " | " + logged(0, "LOOKING", static_cast<Sid>(id));

    const Explanation cut = explained(log);
    EXPECT_EQ(cut.servers.size(), kMostServers);
    EXPECT_TRUE(
        cut.omissions.at(0).reason.english().starts_with("log has more than 1000 different prefixes"));
    EXPECT_TRUE(cut.omissions.at(1).reason.english().starts_with("Only the first 100"));
}

TEST(LogReplay, ApachesVotesAreSentOnlyIfTheirReceiptWasLogged) {
    const auto inputs = inputsAt(VIV_TESTS_DIR "/vectors/logs/3.9.3/leader-paused.log.gz");
    const Explanation explanation = explainLogs(inputs.value()).value();
    ASSERT_GE(explanation.elections.size(), 2U);

    for (const Election& election : explanation.elections) {
        std::set<std::uint64_t> inFlight;
        for (const trace::Event& event : election.events) {
            if (event.is<trace::VoteSent>()) inFlight.insert(*trace::messageNumber(event));
            if (event.is<trace::VoteReceived>()) inFlight.erase(*trace::messageNumber(event));
        }
        EXPECT_TRUE(inFlight.empty()) << election.title;
    }
}

TEST(LogReplay, AFailoverHasOnlyItsOwnDecisionsAndTheNewEpoch) {
    for (const std::string release : {"3.4.13", "3.8.0", "3.9.3", "vivarium"}) {
        const auto inputs = inputsAt(VIV_TESTS_DIR "/vectors/logs/" + release + "/leader-killed.log.gz");
        const Election failover = explainLogs(inputs.value()).value().elections.back();
        EXPECT_EQ(failover.members.at(2).state, trace::ServerState::Following) << release;

        std::vector<std::int64_t> epochs;
        for (const trace::Event& event : failover.events)
            if (const auto* const serving = event.as<trace::Serving>()) epochs.push_back(serving->epoch);
        EXPECT_EQ(epochs, (std::vector<std::int64_t>{2, 2})) << release;
    }
}

TEST(LogInputs, ReadingCanBeCancelled) {
    const auto result =
        explainLogs({textInput("log", logged(0, "LOOKING"))}, [](const auto&) { return false; });
    ASSERT_FALSE(result);
    EXPECT_TRUE(inspect::isCancelled(result.error()));
}

} // namespace
} // namespace zk::explain
