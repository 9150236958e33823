#include "subtrees/quota.h"

#include "tests/core/znodes/acts/fake_client.h"

#include <gtest/gtest.h>

namespace zk::subtrees {
namespace {

constexpr const char* kLimits = "/zookeeper/quota/a/zookeeper_limits";
constexpr const char* kStats = "/zookeeper/quota/a/zookeeper_stats";

class Quotas : public testing::Test {
  protected:
    Quotas() {
        for (const char* path : {"/a", "/a/b", "/a/b/c"})
            client.znodes[path] = {};
    }
    Quota read(const std::string& path) {
        Result<Quota> quota = Error();
        readQuota(client, path, [&](Result<Quota> answer) { quota = std::move(answer); });
        return quota.value();
    }
    // Returns the path of the conflicting quota, or the name of the error.
    std::string write(const std::string& path, const QuotaLimits& limits, const Quota& known) {
        std::string said = "no answer";
        writeQuota(client, path, limits, known, [&](const Result<std::string>& other) {
            said = other ? *other : std::string(jute::name(client::toErrorCode(other.error())));
        });
        return said;
    }

    acts::FakeClient client;
};

TEST_F(Quotas, TheTextIsTheOneThatOthersWrite) {
    EXPECT_EQ(toText({5, -1, 10, 200}), "count=5,bytes=-1=;byteHardLimit=200;countHardLimit=10");
    for (const QuotaLimits& limits :
         {QuotaLimits{}, QuotaLimits{1, 2, 3, 4}, QuotaLimits{0, 1LL << 40, -1, -1}})
        EXPECT_EQ(parseQuota(toText(limits)), limits);
    EXPECT_EQ(parseQuota("count=7,bytes=9"), (QuotaLimits{7, 9, -1, -1})) << "as older tools write it";
    EXPECT_EQ(parseQuota("nonsense,count=x"), QuotaLimits{});
    EXPECT_EQ(parseQuota(""), QuotaLimits{});
}

TEST_F(Quotas, OneIsWrittenOverOnlyAsItWasRead) {
    EXPECT_FALSE(read("/a").set);
    EXPECT_EQ(write("/a", {5, -1, -1, -1}, {}), "");
    const Quota known = read("/a");
    EXPECT_EQ(known.limits, (QuotaLimits{5, -1, -1, -1}));
    EXPECT_EQ(write("/a", {6, -1, -1, -1}, known), "");
    EXPECT_EQ(write("/a", {7, -1, -1, -1}, known), "BadVersion");
    EXPECT_EQ(read("/a").limits.count, 6);
    const Quota seen = read("/a");
    client.znodes[kLimits].stat.czxid = Zxid(9);
    EXPECT_EQ(write("/a", {7, -1, -1, -1}, seen), "BadVersion") << "made anew, in the same version";
    EXPECT_EQ(write("/a", {7, -1, -1, -1}, {}), "NodeExists") << "somebody else has set it";
    EXPECT_EQ(read("/a").limits.count, 6);
}

TEST_F(Quotas, ItsZnodesGoTogetherOrNotAtAll) {
    EXPECT_EQ(write("/a", {5, -1, -1, -1}, {}), "");
    const Quota known = read("/a");
    client.refusals[kStats] = jute::ErrorCode::NoAuth;
    Result<void> removed;
    removeQuota(client, "/a", known, [&](const Result<void>& result) { removed = result; });
    EXPECT_FALSE(removed);
    EXPECT_TRUE(client.znodes.contains(kLimits));
    client.refusals.clear();
    removeQuota(client, "/a", known, [&](const Result<void>& result) { removed = result; });
    EXPECT_TRUE(removed);
    EXPECT_EQ(client.childrenOf("/zookeeper/quota"), std::vector<std::string>{});
}

TEST_F(Quotas, OnlyAQuotaStandsInTheWayOfAnother) {
    client.znodes["/zookeeper/quota/a"] = {};
    client.znodes["/zookeeper/quota/a/b"] = {}; // Other tools leave this after deleting a quota.
    EXPECT_EQ(write("/a", {5, -1, -1, -1}, {}), "");
    EXPECT_EQ(write("/a/b/c", {5, -1, -1, -1}, {}), "/a");
    EXPECT_EQ(write("/none", {5, -1, -1, -1}, {}), "NoNode");
    EXPECT_EQ(write("/", {5, -1, -1, -1}, {}), "BadArguments");
    EXPECT_EQ(write("/zookeeper/quota", {5, -1, -1, -1}, {}), "BadArguments");
}

} // namespace
} // namespace zk::subtrees
