// How findings are grouped by their cause, and the causes that concern clients and TLS.
#include "tests/core/tools/explain/logged.h"
#include "tests/seeds.h"

#include <gtest/gtest.h>

#include <map>
#include <random>

namespace zk::explain {
namespace {

// Returns the title of each diagnosis, with the IDs of its related findings in brackets.
std::string diagnosesIn(const std::string& text) {
    return joinWith(explained(text).diagnoses, "\n", [](const Diagnosis& each) {
        const std::string related = joinWith(each.related, " ", &Finding::id);
        return each.cause.title.english() + (related.empty() ? "" : " [" + related + "]");
    });
}

std::string loggedByClient(int second, const std::string& message) {
    return "[2026-03-01 10:00:" + std::to_string(10 + second) + ",000] WARN " + message +
           " (org.apache.zookeeper.ClientCnxn)\n";
}

TEST(LogDiagnoses, ServersAreGroupedAndConsequencesFollowTheCause) {
    std::string log;
    for (const Sid server : {1, 2, 3})
        log += logged(0, "LOOKING", server) +
               logged(1, "java.io.IOException: Unreasonable length = 2700048", server);
    log += logged(20, kRefused) + logged(30, "Timeout while waiting for epoch", 3);

    const std::vector<Diagnosis> diagnoses = explained(log).diagnoses;
    ASSERT_EQ(diagnoses.size(), 3U);
    EXPECT_EQ(diagnoses[0].cause.title, "Server 1 read a record that exceeds jute.maxbuffer or is invalid");
    EXPECT_EQ(diagnoses[0].cause.extent, "at 2026-03-01 10:00:01");
    EXPECT_EQ(diagnoses[0].related.size(), 2U);
    EXPECT_EQ(explained(log).findings.size(), 5U);
}

TEST(LogDiagnoses, IndependentProblemsStaySeparate) {
    const std::string log =
        logged(0, "LOOKING") + logged(20, "fsync-ing the write ahead log in SyncThread:1 took 4000ms") +
        logged(20, kRefused) + logged(20, "Too many connections from /10.0.0.9 - max is 60");
    EXPECT_EQ(diagnosesIn(log),
              "Server 1 waited up to 4000 ms for its disk\n"
              "Server 1 could not connect to the election port of server 2\n"
              "Server 1 refused connections from 10.0.0.9, which had reached maxClientCnxns");
}

std::string slowSync(std::int64_t ms) {
    return "fsync-ing the write ahead log in SyncThread:1 took " + std::to_string(ms) + "ms";
}

TEST(LogDiagnoses, ADelayIsExactAndDatedAtItsBeginning) {
    const Finding finding = explained(logged(0, kJoined) + logged(30, slowSync(2599))).findings.at(0);
    EXPECT_EQ(finding.title, "Server 1 waited up to 2599 ms for its disk");
    EXPECT_EQ(finding.since.ms, kLogStartMs + 30'000 - 2599);
    EXPECT_EQ(finding.extent, "at 2026-03-01 10:00:27");

    const std::string twice = logged(0, kJoined) + logged(10, slowSync(2599)) + logged(30, slowSync(2599));
    EXPECT_EQ(explained(twice).findings.at(0).extent, "logged 2 times, last at 2026-03-01 10:00:30");
}

TEST(LogDiagnoses, ARepeatedProblemQuotesItsLatestOccurrence) {
    const std::string refusal = "Too many connections from /10.0.0.9 - max is 60";
    const std::string log = logged(0, kJoined) + logged(10, refusal) + logged(3000, refusal);
    EXPECT_EQ(explained(log).findings.at(0).lines.at(0).number, 3U);
}

TEST(LogDiagnoses, TheLossesOfTwoLeadersAreSeparateIncidents) {
    const std::string log = logged(0, kJoined) + logged(10, "lost the connection to the leader (server 3)") +
                            logged(11, kJoined) + logged(40, "lost the connection to the leader (server 2)") +
                            logged(41, kJoined);
    EXPECT_EQ(diagnosesIn(log), "Server 1 lost the connection to its leader, server 3\n"
                                "Server 1 lost the connection to its leader, server 2");
}

TEST(LogDiagnoses, EachServerIsShownWithItsOwnMeasurement) {
    for (const unsigned seed : test::SeedRange(60)) {
        std::mt19937 random(seed);
        std::string log;
        std::multimap<std::int64_t, Sid, std::greater<>> serversBySeconds;
        for (const Sid server : {1, 2, 3}) {
            const std::int64_t seconds = 2 + static_cast<std::int64_t>(random() % 3);
            log += logged(0, kJoined, server) + logged(10, slowSync(seconds * 1000), server);
            serversBySeconds.emplace(seconds, server);
        }

        const Diagnosis diagnosis = explained(log).diagnoses.at(0);
        std::vector<Finding> shown = diagnosis.related;
        shown.insert(shown.begin(), diagnosis.cause);
        ASSERT_EQ(shown.size(), serversBySeconds.size());

        auto finding = shown.begin();
        for (const auto& [seconds, server] : serversBySeconds)
            EXPECT_EQ((finding++)->title.english(), "Server " + std::to_string(server) + " waited up to " +
                                                        std::to_string(seconds) + "000 ms for its disk");
    }
}

TEST(LogDiagnoses, ADiskWriteIsReportedBeforeItCompletes) {
    const std::string stuck =
        logged(0, "serving clients in epoch 1") +
        logged(10, "a write to this server's disk has been in progress for 2000 ms; check the disk");
    EXPECT_EQ(diagnosesIn(stuck), "Server 1 had a disk write that was still in progress after 2 s");
    EXPECT_TRUE(explained(stuck).hasProblem());

    const std::string completed = "fsync of log.1 took 30000 ms (over fsync.warningthresholdms)";
    EXPECT_EQ(diagnosesIn(stuck + logged(38, completed)), "Server 1 waited up to 30000 ms for its disk");
}

TEST(LogDiagnoses, AServerIsBehindUntilItHasCaughtUp) {
    std::string log = logged(0, kJoined);
    for (int round = 1; round <= 4; ++round) {
        log += logged(20 * round, "this server is more than syncLimit behind the leader");
        EXPECT_EQ(findingsIn(log + logged(3000, "Snapshotting")), "warning member-lagging");
        log += logged(20 * round + 10, "this server has caught up with the leader");
        EXPECT_EQ(findingsIn(log), "past member-lagging");
    }
}

TEST(LogDiagnoses, AnObserversVoteNamesNoServer) {
    const std::string text =
        omissionsText(explained(logged(0, "vote from server 4 (LOOKING): no candidate, round 1")).omissions)
            .english();
    EXPECT_NE(text.find("these servers: 4."), std::string::npos) << text;
}

TEST(LogDiagnoses, AConnectionThatAStopHasClosedIsNotReported) {
    const std::string closed = "Connection broken for id 2, my id = 1\njava.io.EOFException";
    const std::string stuck =
        logged(0, "LOOKING") + logged(25, "Notification time out: 25600") + logged(30, closed);
    EXPECT_EQ(findingsIn(stuck + logged(60, kStarted) + logged(61, "Unable to load database on disk")),
              "critical data-unreadable");
    EXPECT_EQ(findingsIn(stuck + logged(40, closed) + logged(50, closed)),
              "critical election-connection-closed");
}

TEST(LogDiagnoses, ATlsFailureNamesItsReasonAndTheRightSide) {
    const std::pair<std::string, std::string> reasons[] = {
        {"PKIX path validation failed: java.security.cert.CertPathValidatorException: validity check failed",
         "Server 1 rejected the certificate of %1, which has expired or is not valid yet"},
        {"PKIX path building failed: unable to find valid certification path to requested target",
         "Server 1 does not trust the certificate of %1"},
        {"Received fatal alert: certificate_unknown", "Server 1 presented a certificate that %1 rejected"},
        {"Empty client certificate chain", "Server 1 received no certificate from %1"},
        {"no cipher suites in common", "Server 1 has no TLS version or cipher suite in common with %1"}};

    for (const auto& [reason, title] : reasons) {
        const std::string exception = "javax.net.ssl.SSLHandshakeException: " + reason;
        EXPECT_EQ(diagnosesIn(logged(
                      0, "Cannot open secure channel to 2 at election address /10.0.0.2:3888\n" + exception)),
                  Sentence::phrase(title, {toSentence("server 2")}).english());
        EXPECT_EQ(
            diagnosesIn(logged(0, "Unsuccessful handshake with session 0x0", 1, "ERROR") +
                        logged(0, "Exception caught\nio.netty.handler.codec.DecoderException: " + exception)),
            Sentence::phrase(title, {toSentence("a client")}).english());
    }
}

TEST(LogDiagnoses, AnExpiredCertificateExplainsWhyItsServerCannotJoin) {
    const std::string rejecting =
        logged(0, "LOOKING") +
        logged(0, "Cannot open channel to 3 at election address "
                  "/10.0.0.3:3888\njavax.net.ssl.SSLHandshakeException: validity check failed") +
        logged(1, kJoined) +
        logged(30, "Accepted TLS connection from /10.0.0.3:38612 - NONE - TLS_AES_256_GCM_SHA384");
    const std::string rejected =
        logged(0, "LOOKING", 3) + logged(30,
                                         "Cannot open channel to 1 at election address "
                                         "/10.0.0.1:3888\njava.net.SocketException: Broken pipe",
                                         3);
    EXPECT_EQ(diagnosesIn(rejecting + rejected),
              "Server 1 rejected the certificate of server 3, which has expired or is not "
              "valid yet [tls-failed]\n"
              "Server 3 could not connect to the election port of server 1");
}

TEST(LogDiagnoses, AServerThatStaysBehindAClientIsAWarning) {
    for (const int seconds : {1, 3, 15, 80, 200}) {
        std::string log = logged(0, kJoined);
        for (int second = 1; second <= seconds; ++second)
            log += logged(second, "our last zxid is 0x0 client must try another server");
        EXPECT_EQ(findingsIn(log), seconds > 10 ? "warning client-ahead" : "info client-ahead") << seconds;
    }
}

TEST(LogDiagnoses, AnExceptionThatEndsTheMainThreadIsFatalDespiteTheExitCode) {
    const std::string log =
        logged(0, "FOLLOWING") + logged(0, "Authentication scheme sasl is not available.", 1, "ERROR") +
        logged(0, "Exception occurred from thread "
                  "QuorumPeer[myid=1](plain=[0:0:0:0:0:0:0:0]:2181)\njava.lang.NullPointerException") +
        logged(0, "Exiting JVM with code 0", 1, "INFO");
    ASSERT_EQ(findingsIn(log), "critical fatal-error");
    EXPECT_TRUE(explained(log).findings.front().lines.front().text.starts_with("Authentication scheme"));
}

TEST(LogDiagnoses, AClientsLogShowsItsOwnCauses) {
    const std::pair<std::string, std::string> causes[] = {
        {"response-too-large", "java.io.IOException: Packet len1500000 is out of range!"},
        {"client-paused", "Detected pause in JVM or host machine (eg GC): pause of approximately 95000ms"},
        {"client-timed-out",
         "Client session timed out, have not heard from server in 9000ms for session id 0x1"},
        {"client-session-expired", "Unable to reconnect to ZooKeeper service, session 0x1 has expired"},
        {"client-jaas-invalid", "SASL configuration failed. Will continue connection to Zookeeper server"},
        {"client-login-failed", "SASL authentication with Zookeeper Quorum member failed."},
        {"client-connect-failed", "Socket error occurred: zk1/10.0.0.1:2181: Connection refused"},
        {"client-tls-failed",
         "Exception caught\nio.netty.handler.codec.DecoderException: javax.net.ssl.SSLHandshakeException"}};

    for (const auto& [id, message] : causes) {
        EXPECT_EQ(findingsIn(loggedByClient(0, message)), "warning " + id);
        EXPECT_TRUE(explained(loggedByClient(0, message)).servers.empty()) << id;
    }
}

TEST(LogDiagnoses, AShortPauseOfAClientIsOnlyInformation) {
    EXPECT_EQ(findingsIn(loggedByClient(0, "Detected pause in JVM: pause of approximately 1200ms")),
              "info client-paused");
}

TEST(LogDiagnoses, AClientsNormalStartIsIgnoredAndItsOtherErrorsGetNoRemedyOfAServer) {
    const std::string client =
        loggedByClient(0, "Socket error occurred: zk1/10.0.0.1:2181: Connection refused") +
        loggedByClient(2, "Session establishment complete on server zk1/10.0.0.1:2181");
    EXPECT_EQ(findingsIn(client), "");
    EXPECT_TRUE(explainLogs({textInput("client", client), textInput("server", logged(0, kJoined))})
                    ->findings.empty());
    EXPECT_EQ(findingsIn(client + "ERROR java.lang.OutOfMemoryError\nERROR Exiting JVM with code 1\n"),
              "info other-error, info other-error");
}

} // namespace
} // namespace zk::explain
