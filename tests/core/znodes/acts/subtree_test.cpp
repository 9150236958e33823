#include "acts/bulk_acts.h"
#include "acts/write_operations.h"

#include "fake_client.h"

#include <gtest/gtest.h>

namespace zk::acts {
namespace {

class Subtrees : public testing::Test {
  protected:
    using Stage = Subtree::Stage;

    Subtrees() {
        for (const char* path : {"/a", "/a/b", "/a/b/c", "/a/d"})
            client.znodes[path] = {};
    }
    std::shared_ptr<Subtree> counted(std::size_t atMost = Subtree::kMaxFound) {
        auto subtree = std::make_shared<Subtree>(7, [this] { return stopped; });
        subtree->count(client, {"/a"}, atMost, {});
        return subtree;
    }

    FakeClient client;
    bool stopped = false;
};

TEST_F(Subtrees, CountsThenWorksFromBelow) {
    const auto subtree = counted();
    EXPECT_EQ(subtree->report().stage, Stage::Counted);
    EXPECT_EQ(subtree->report().survey.znodes, 4U);
    EXPECT_TRUE(client.log.empty());
    subtree->perform(client, deletion());
    EXPECT_EQ(subtree->report().stage, Stage::Finished);
    EXPECT_EQ(subtree->report().done, 4U);
    EXPECT_EQ(client.log.back(), "delete /a 0");
    EXPECT_FALSE(client.znodes.contains("/a"));
}

TEST_F(Subtrees, SaysWhyItCouldNotCount) {
    EXPECT_EQ(counted(3)->report().stage, Stage::TooMany);
    stopped = true;
    EXPECT_EQ(counted()->report().stage, Stage::Cancelled);
    stopped = false;
    client.znodes.erase("/a");
    const auto subtree = counted();
    EXPECT_EQ(subtree->report().stage, Stage::Failed);
    EXPECT_EQ(subtree->report().problem->path, "/a");
}

TEST_F(Subtrees, WhatFailsIsReportedAndWhatStandsAboveItIsKept) {
    const auto subtree = counted();
    client.refusals["/a/b/c"] = jute::ErrorCode::NoAuth;
    subtree->perform(client, deletion());
    const Subtree::Report& report = subtree->report();
    EXPECT_EQ(report.stage, Stage::Finished);
    EXPECT_EQ(report.done, 1U);
    EXPECT_EQ(report.kept, 2U) << "/a/b and /a";
    ASSERT_EQ(report.failures.size(), 1U);
    EXPECT_EQ(report.failures.front().path, "/a/b/c");
}

TEST_F(Subtrees, WaitsForAConnectionAndGoesOn) {
    const auto subtree = counted();
    client.refusals["/a/d"] = jute::ErrorCode::ConnectionLoss;
    subtree->perform(client, deletion());
    EXPECT_EQ(subtree->report().stage, Stage::Working);
    EXPECT_TRUE(subtree->report().waiting);
    client.refusals.clear();
    client::Status connected;
    connected.state = client::SessionState::Connected;
    client.tell(connected);
    EXPECT_EQ(subtree->report().stage, Stage::Finished);
    EXPECT_EQ(subtree->report().failed, 0U) << "the lost request is repeated";
    EXPECT_FALSE(client.znodes.contains("/a"));
}

TEST_F(Subtrees, CanBeStoppedWhileItWaits) {
    const auto subtree = counted();
    client.refusals["/a/d"] = jute::ErrorCode::ConnectionLoss;
    subtree->perform(client, deletion());
    stopped = true;
    subtree->stop(client);
    EXPECT_EQ(subtree->report().stage, Stage::Cancelled);
    EXPECT_TRUE(client.znodes.contains("/a/b"));
}

TEST(Subtree, RootsBelowOthersAreLeftOut) {
    using Paths = std::vector<std::string>;
    EXPECT_EQ(withoutDescendants({"/a/b", "/a-b", "/c", "/a", "/a"}), (Paths{"/a", "/a-b", "/c"}));
    EXPECT_EQ(withoutDescendants({"/a", "/"}), Paths{"/"});
}

TEST(WritePlan, DoesNotMistakeAZnodeWithTheSameZxidsForTheSource) {
    Image source{"/a", "one", jute::openAcl(), {}};
    source.stat.czxid = source.stat.mzxid = Zxid(7);
    const auto images = std::make_shared<const Images>(Images{source});
    const Subtree::Known plan = asPlanned(images);
    EXPECT_EQ(plan.compare(images->front(), source), Subtree::Obstacle::Itself);

    Image ofTheSameMulti = source;
    ofTheSameMulti.bytes = "two";
    EXPECT_EQ(plan.compare(images->front(), ofTheSameMulti), Subtree::Obstacle::OtherValue);

    Image inAClone = source;
    inAClone.acl.front().perms = 1;
    ++inAClone.stat.aversion;
    EXPECT_EQ(plan.compare(images->front(), inAClone), Subtree::Obstacle::OtherAcl);
}

} // namespace
} // namespace zk::acts
