// The text, JSON and exit status of the summary command.
#include "bench.h"

#include <gtest/gtest.h>

namespace zk::shell {

TEST(SummaryCommand, PrintsALockAndReportsWhatItCouldNotRead) {
    Bench bench;
    bench.environment.now = [] { return WallTime{46'000}; };
    bench.add({"/job", "/job/lock-0000000007", "/job/lock-0000000008"});
    bench.client.znodes["/job"].stat.numChildren = 2;
    bench.client.znodes["/job/lock-0000000007"].stat.ephemeralOwner = 0x2a;
    bench.client.znodes["/job/lock-0000000007"].stat.ctime = 1000;
    bench.client.refusals["/job/lock-0000000008"] = jute::ErrorCode::NoAuth;
    const Outcome outcome = bench.run({"summary", "/job"});
    EXPECT_EQ(outcome.out, "Lock\nHolder: 0x2a\nWaiting: 1\n\n"
                           "#  State    Value    Created   Session  Name\n"
                           "1  holding  -        45 s ago  0x2a     lock-0000000007\n"
                           "2  waiting  unknown  unknown   unknown  lock-0000000008\n");
    EXPECT_EQ(outcome.err, "The summary is incomplete. An ACL denies read access to /job/lock-0000000008.\n"
                           "If an ACL denies access, authenticate and try again.\n");
    EXPECT_EQ(outcome.status, kStatusCannotTell);
    EXPECT_EQ(bench.run({"summary", "job"}).status, kStatusUsage);
    EXPECT_EQ(bench.run({"summary", "/none"}).err, "Node does not exist: /none\n");
}

TEST(SummaryCommand, DoesNotBlameAnAclForALongQueue) {
    Bench bench;
    bench.add({"/queue"});
    for (int number = 1000; number < 1501; ++number)
        bench.client.znodes["/queue/qn-000000" + std::to_string(number)] = {};
    bench.client.znodes["/queue"].stat.numChildren = 501;

    EXPECT_EQ(bench.run({"summary", "/queue"}).err,
              "The summary is incomplete. Only the first 500 of 501 rows are shown.\n");
}

TEST(SummaryCommand, OmitsAPathThatContainsAPassword) {
    Bench bench;
    bench.add({"/s", "/s/providers", "/s/providers/dubbo%3A%2F%2Fann%3As3cret%40host%2Fs"});
    bench.client.znodes["/s"].stat.numChildren = bench.client.znodes["/s/providers"].stat.numChildren = 1;
    const Outcome outcome = bench.run({"summary", "/s", "--json"});
    EXPECT_EQ(outcome.status, kStatusOk);
    EXPECT_NE(outcome.out.find(R"("address":"dubbo://host")"), std::string::npos) << outcome.out;
    EXPECT_EQ(outcome.out.find("s3cret"), std::string::npos) << outcome.out;
}

} // namespace zk::shell
