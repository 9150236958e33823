#include "faultsearch/ending.h"

#include "tests/seeds.h"

#include <gtest/gtest.h>

#include <random>

namespace zk::faultsearch {
namespace {

Ending endingOfOutput(const std::string& output, int status = 1) {
    return endingOf(status, notableLines(output), {{"cleaning up", 1}});
}

bool isConnectionError(const Ending& ending) {
    return ending.kind == Ending::Kind::ConnectionError;
}

TEST(Ending, TheHeadlineIsTheErrorAndNotTheRunnersFooter) {
    const std::pair<const char*, const char*> runners[] = {
        {"Traceback (most recent call last):\n    assert n == 9\nAssertionError: 8 left\n",
         "AssertionError: 8 left"},
        {">  assert n == 9\nE  assert 8 == 9\nFAILED t.py::test - assert\n=== 1 failed in 0.12s ===\n",
         "assert 8 == 9"},
        {"AssertionError: 8 != 9\n------\nRan 1 test in 0.1s\n\nFAILED (failures=1)\n",
         "AssertionError: 8 != 9"},
        {"java.lang.AssertionError: was 8\n\tat T.a(T.java:4)\n[ERROR] [Help 1]\n",
         "java.lang.AssertionError: was 8"},
        {"--- FAIL: TestA (0.10s)\n    a_test.go:12: got 8\nFAIL\tapp\t0.2s\n", "a_test.go:12: got 8"},
        {"AssertionError [ERR_ASSERTION]: 8\n    at a.js:1:1\nNode.js v18.19.0\n",
         "AssertionError [ERR_ASSERTION]: 8"},
        {"\x1b[31mthe count is 8\x1b[0m\ncleaning up\n", "the count is 8"},
        {"cleaning up\n", "exit status 1"}};

    for (const auto& [output, headline] : runners) {
        EXPECT_EQ(endingOfOutput(output).headline, headline);
        EXPECT_EQ(endingOfOutput(output).kind, Ending::Kind::Other) << output;
    }
}

TEST(Ending, AConnectionErrorIsTheSameAtEveryZnode) {
    const std::string error =
        "org.apache.zookeeper.KeeperException$ConnectionLossException: ConnectionLoss for ";
    const Ending first = endingOfOutput(error + "/a\n\tat A.a(A.java:1)\n");
    EXPECT_EQ(first.kind, Ending::Kind::ConnectionError);
    EXPECT_EQ(first.key, endingOfOutput(error + "/b/c\n\tat A.a(A.java:1)\n").key);
}

TEST(Ending, AnotherErrorOrACrashIsNotAConnectionError) {
    const std::string loss = "kazoo.exceptions.ConnectionLoss\n";
    EXPECT_TRUE(isConnectionError(endingOfOutput(loss)));

    for (const int status : {124, 139})
        EXPECT_FALSE(isConnectionError(endingOfOutput(loss, status)));
    for (const char* const other : {"E   StopIteration\nt.py:4: StopIteration\n",
                                    "Traceback (most recent call last):\n  File t.py\nGaveUp: no\n",
                                    "  | Traceback (most recent call last):\n  |   File t.py\n  | GaveUp\n",
                                    "FAILED t.py::a - Failed: wrong\n"})
        EXPECT_FALSE(isConnectionError(endingOfOutput(other + loss + "FAILED (errors=1)\n"))) << other;
    EXPECT_FALSE(isConnectionError(endingOf(std::nullopt, notableLines(loss), {})));
    std::string manyLines;
    for (int line = 0; line < 1000; ++line)
        manyLines += "working\n";
    EXPECT_FALSE(isConnectionError(endingOfOutput("ValueError: early\n" + manyLines + loss)));
}

TEST(Ending, TheSummariesOfMavenAndMakeAreNotErrors) {
    const std::string loss = "org.apache.zookeeper.KeeperException$ConnectionLossException: for /a\n";
    const std::string maven =
        "[ERROR] Tests run: 1, Failures: 0, Errors: 1, Skipped: 0 <<< FAILURE! - in LockTest\n"
        "[ERROR] lock(LockTest)  Time elapsed: 0.2 s  <<< ERROR!\n" +
        loss +
        "[INFO] Results:\n[ERROR] Errors: \n[ERROR]   LockTest.lock:23 ConnectionLoss\n[INFO] BUILD FAILURE\n"
        "[ERROR] Failed to execute goal surefire:test\n[ERROR] \n[ERROR] Please refer to reports\n"
        "[ERROR] -> [Help 1]\n[ERROR] Re-run Maven using the -X switch\n[ERROR] [Help 1] "
        "MojoFailureException\n";
    EXPECT_TRUE(isConnectionError(endingOfOutput(maven)));

    const std::string make = "1 of 1 tests failed\nmake: Target 'check' not remade because of errors.\n";
    EXPECT_TRUE(isConnectionError(endingOfOutput(loss + make, 2)));
}

TEST(Ending, AnErrorThatPassingRunsSurviveCountsIfItIsLastOrMoreFrequent) {
    const std::string loss = "KeeperErrorCode = ConnectionLoss for /a\n",
                      missing = "Node does not exist: /a\n";
    LineCounts harmless;
    for (const OutputLine& line : notableLines(missing + loss))
        harmless[line.key] = 1;

    const auto ended = [&](const std::string& output) { return endingOf(1, notableLines(output), harmless); };
    EXPECT_TRUE(isConnectionError(ended(missing + loss)));
    EXPECT_FALSE(isConnectionError(ended(loss + missing)));
    EXPECT_NE(ended(missing + loss + missing + loss).key, ended(missing + loss).key);
}

TEST(Ending, ARunThatCountsMoreFailuresThanItShowsIsNotAConnectionError) {
    const std::string summaries[] = {"=== @ failed, 7 passed in 0.31s ===",
                                     "=== @ errors in 0.31s ===",
                                     "FAILED (failures=@)",
                                     "Tests run: 9,  Failures: 0, Errors: @",
                                     "# fail @",
                                     "[         @ tests failed          ]",
                                     " @ FAILED TESTS",
                                     "@ of 9 tests failed",
                                     "  @ failing"};
    for (const unsigned seed : test::SeedRange(200)) {
        std::mt19937 random(seed);
        const std::size_t shown = 1 + random() % 3, hidden = random() % 2 * (1 + random() % 9);
        std::string output;
        for (std::size_t failure = 0; failure < shown; ++failure)
            output += "FAILED t.py::a - kazoo.exceptions.ConnectionLoss\n";
        for (auto frames = random() % 2 * 300; frames > 0; --frames)
            output += "  at a.js\n";

        std::string summary = summaries[random() % std::size(summaries)];
        output += summary.replace(summary.find('@'), 1, std::to_string(shown + hidden)) + "\n";
        EXPECT_EQ(isConnectionError(endingOfOutput(output)), hidden == 0) << output;
    }
}

TEST(Ending, RunsShareAKeyExactlyIfOnlyTheirTimesDiffer) {
    for (const unsigned seed : test::SeedRange(100)) {
        std::mt19937 random(seed);
        const std::optional<int> status = seed % 4 == 0 ? std::nullopt : std::optional(1);
        const auto keyOf = [&](std::size_t failure) {
            const std::string output =
                "AssertionError: Expected values to be strictly equal:\n" + std::to_string(2 + failure % 2) +
                " !== 1\n    at test.js:" + std::to_string(11 + failure / 2 * 10) + ":8\n" +
                "Ended at 12:00:" + std::to_string(random() % 60) + "\nNode.js v20\n";
            return endingOf(status, notableLines(output), {}).key;
        };

        const std::size_t one = random() % 4, other = random() % 4;
        EXPECT_EQ(keyOf(one) == keyOf(other), one == other) << one << " " << other;
    }
}

// The reports of test runners, shortened. Each has an error in the place of @.
struct Runner {
    const char *report, *loss, *bug;
};
constexpr const char *kNodeLoss = "Exception: CONNECTION_LOSS[-4]",
                     *kNodeBug = "Exception: NODE_EXISTS[-110]";
constexpr const char* kTap =
    "not ok 1 - adds\n  ---\n  failureType: 'testCodeFailure'\n  error: @\n  ...\n1..1\n# fail 1\n";
constexpr const char* kMocha =
    "  1 failing\n  1) adds:\n     @\n      at TCP.<anonymous> (node:net:343:12)\n";
constexpr const char* kNodeAssertion =
    "AssertionError [ERR_ASSERTION]: Expected values to be strictly equal:\n\n2 !== 1";
constexpr const char* kJavaLoss = "org.apache.zookeeper.KeeperException$ConnectionLossException: for /a";
constexpr const char* kLauncher =
    "EndOfStreamException: Unable to read additional data from server\nFailures (1):\n    => @\n"
    "       Test.run(Test.java:4)\n[         1 tests failed          ]\n";
const Runner kRunners[] = {
    {kLauncher, kJavaLoss, "Wanted but not invoked:"},
    {kLauncher, kJavaLoss, "QueueTest$InvariantViolation: queued twice"},
    {"1) run(Test)\n@\n\tat Test.run(Test.java:4)\nFAILURES!!!\nTests run: 1,  Failures: 1\n", kJavaLoss,
     "org.mockito.exceptions.verification.TooManyActualInvocations: "},
    {"unknown file: Failure\n@\n[  FAILED  ] A.B (1 ms)\n[  PASSED  ] 0 tests.\n[  FAILED  ] A.B\n\n 1 "
     "FAILED TEST\n",
     "C++ exception with description \"connection closed\" thrown in the test body.", "Value of: isEmpty"},
    {kTap, "'Exception: CONNECTION_LOSS[-4]'", "'Exception: NODE_EXISTS[-110]'"},
    {kTap, "'Exception: CONNECTION_LOSS[-4]'",
     "|-\n    Expected values to be strictly equal:\n    \n    2 !== 1"},
    {"ℹ fail 1\n✖ failing tests:\ntest at t.js:1:21\n✖ adds (16.9ms)\n  { code: -4, message: '@' }\n",
     kNodeLoss, kNodeBug},
    {kMocha, "CONNECTION_LOSS: Exception: CONNECTION_LOSS[-4]", "NODE_EXISTS: Exception: NODE_EXISTS[-110]"},
    {kMocha, "CONNECTION_LOSS: Exception: CONNECTION_LOSS[-4]", kNodeAssertion},
    {"CODE: @\n    at E (a.js:2:25) {\n  code: -4,\n  path: undefined\n}\n\nNode.js v20.20.2\n", kNodeLoss,
     kNodeBug},
    {"2027/01/03 00:33:41 Recv loop terminated: err=EOF\n--- FAIL: TestClaim (0.02s)\n    c_test.go:5: \n"
     "        \tError Trace:\tc_test.go:5\n        \tError:      \tReceived unexpected error:\n"
     "        \t            \t@\n        \tTest:       \tTestClaim\nFAIL\nFAIL\tapp\t0.032s\nFAIL\n",
     "zk: connection closed", "zk: node already exists"},
    {"--- FAIL: TestA (0.10s)\n    a_test.go:12: @\nFAIL\tapp\t0.2s\n", "zk: connection closed", "got 8"},
    {"Traceback (most recent call last):\n  File t.py\n@\n------\nRan 1 test in 0.1s\n\nFAILED (errors=1)\n",
     "kazoo.exceptions.ConnectionLoss", "AssertionError: 8 != 9"}};

TEST(Ending, ARunIsAConnectionErrorExactlyIfAllItsErrorsAre) {
    for (const unsigned seed : test::SeedRange(300)) {
        std::mt19937 random(seed);
        const Runner& runner = kRunners[random() % std::size(kRunners)];

        std::string output;
        bool hasBug = false;
        for (auto failures = 1 + random() % 3; failures > 0; --failures) {
            const bool isBug = random() % 3 == 0;
            std::string report = runner.report;
            output += report.replace(report.find('@'), 1, isBug ? runner.bug : runner.loss);
            hasBug = hasBug || isBug;
        }

        EXPECT_EQ(isConnectionError(endingOfOutput(output)), !hasBug) << output;
    }
}

} // namespace
} // namespace zk::faultsearch
