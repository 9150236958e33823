#include "inspect/diverge.h"

#include "health/rules_wording.h"
#include "inspect/check.h"
#include "tests/core/tools/inspect/directory_builder.h"

#include <gtest/gtest.h>

namespace zk::inspect {
namespace {

// Two members that share their first three transactions.
class ComparedMembers : public testing::Test {
  protected:
    ComparedMembers() {
        for (const char* const path : {"/a", "/b", "/c"})
            onBoth(path);
    }
    void onBoth(const std::string& path) {
        one.create(path);
        other.create(path);
    }
    MemberComparison compared() const { return compareMembers({one.open(), other.open()}).value(); }

    DirectoryBuilder one, other;
};

TEST_F(ComparedMembers, AMemberThatIsBehindHasNotDiverged) {
    one.create("/d");
    one.newEpoch();
    one.create("/e");
    const MemberComparison result = compared();
    EXPECT_FALSE(result.divergence);
    EXPECT_EQ(result.transactionsCompared, 3U);
    EXPECT_EQ(result.treesCompared, 1U);
}

TEST_F(ComparedMembers, AMemberThatHasPurgedItsLogsHasNotDiverged) {
    other.snapshot();
    onBoth("/d");
    std::filesystem::remove(other.logPath({1, 1}));
    std::filesystem::remove(other.snapshots() + "/snapshot.0");
    EXPECT_FALSE(compared().divergence);
    EXPECT_EQ(compared().transactionsCompared, 1U);
}

TEST_F(ComparedMembers, AMemberThatReceivedASnapshotHasNotDiverged) {
    other.setLogging(false);
    onBoth("/d");
    other.snapshot();
    other.setLogging(true);
    one.newEpoch();
    other.newEpoch();
    onBoth("/e");
    EXPECT_FALSE(compared().divergence);
}

TEST_F(ComparedMembers, BothFormsOfAFailedMultiAreTheSameTransaction) {
    const jute::SubTxn deletion = DirectoryBuilder::part(jute::OpCode::Delete, jute::DeleteTxn{"/a"}),
                       error = DirectoryBuilder::part(jute::OpCode::Error, jute::ErrorTxn{-101});
    one.multi({deletion, error});
    other.multi({DirectoryBuilder::part(jute::OpCode::Error, jute::ErrorTxn{0}), error});
    EXPECT_FALSE(compared().divergence);

    one.multi({deletion, error});
    other.multi({deletion});
    EXPECT_EQ(compared().divergence.value().zxid, one.last());
}

TEST_F(ComparedMembers, DifferentTransactionsAreShownForEachSide) {
    one.create("/left");
    other.create("/right");
    onBoth("/later");
    const MemberComparison result = compared();
    EXPECT_EQ(result.divergence.value().kind, Divergence::Kind::Transaction);
    EXPECT_EQ(result.divergence.value().zxid, Zxid(1, 4));
    EXPECT_EQ(result.members[0].operations.at(0).path, "/left");
    EXPECT_EQ(result.members[1].operations.at(0).path, "/right");
    EXPECT_NE(result.members[0].name, result.members[1].name);
}

TEST_F(ComparedMembers, AdviceToRemoveDataAlwaysHasItsConditions) {
    one.create("/left");
    other.create("/right");
    std::vector<Sentence> advice{compared().advice};
    one.overwrite(one.logPath({1, 1}), one.open()->placeOf(1).offset + 49, "?");
    advice.push_back(compared().advice);
    advice.push_back(check(*one.open()).value().findings.at(0).remedy);

    const std::string conditions = health::rules::resynchronisationAdvice().english();
    for (const Sentence& each : advice) {
        const std::string text = each.english();
        EXPECT_NE(text.find(conditions), std::string::npos) << text;
        EXPECT_EQ(text.find("aside"), text.rfind("aside")) << text;
    }
}

TEST_F(ComparedMembers, AnUncommittedTailBecomesSeriousIfItSurvivesTheNextEpoch) {
    other.create("/uncommitted");
    one.newEpoch();
    one.create("/e");
    Divergence divergence = compared().divergence.value();
    EXPECT_EQ(divergence.kind, Divergence::Kind::Uncommitted);
    EXPECT_EQ(divergence.zxid, Zxid(1, 4));
    EXPECT_EQ(divergence.first, 1U);
    other.newEpoch();
    other.create("/e");
    divergence = compared().divergence.value();
    EXPECT_EQ(divergence.kind, Divergence::Kind::Missing);
    EXPECT_EQ(divergence.zxid, Zxid(1, 4));
}

TEST_F(ComparedMembers, TheLowestZxidOfAllPairsIsReported) {
    DirectoryBuilder third;
    third.create("/a");
    third.create("/other");
    one.create("/left");
    other.create("/right");
    EXPECT_EQ(compareMembers({one.open(), other.open(), third.open()}).value().divergence.value().zxid,
              Zxid(1, 2));
}

TEST_F(ComparedMembers, ADifferenceThatIsOnlyInASnapshotIsFound) {
    for (DirectoryBuilder* const member : {&one, &other}) {
        member->setLogging(false);
        member->create(member == &one ? "/left" : "/right");
        member->snapshot();
    }
    const Divergence divergence = compared().divergence.value();
    EXPECT_EQ(divergence.kind, Divergence::Kind::Tree);
    ASSERT_EQ(divergence.znodes.size(), 2U);
    EXPECT_EQ(divergence.znodes[0].path, "/left");
}

TEST_F(ComparedMembers, AFaultySnapshotIsNotHiddenByAnOlderOne) {
    DirectoryBuilder faulty;
    for (const char* const path : {"/a", "/b", "/x"})
        faulty.create(path);
    std::filesystem::rename(faulty.snapshot(), other.snapshot());
    onBoth("/d");

    EXPECT_EQ(compared().divergence.value().differingZnodes, 2U);
}

TEST_F(ComparedMembers, AnUncommittedTailDoesNotHideADifferentTree) {
    for (DirectoryBuilder* const member : {&one, &other}) {
        member->setLogging(false);
        member->create(member == &one ? "/left" : "/right");
        member->snapshot();
        member->setLogging(true);
    }
    onBoth("/d");
    other.create("/uncommitted");
    one.newEpoch();
    one.create("/e");

    EXPECT_EQ(compared().divergence.value().kind, Divergence::Kind::Tree);
}

TEST_F(ComparedMembers, AMemberThatIsOlderThanTheOthersFilesCannotBeJudged) {
    one.create("/d");
    one.snapshot();
    one.create("/e");
    std::filesystem::remove(one.logPath({1, 1}));
    std::filesystem::remove(one.snapshots() + "/snapshot.0");

    EXPECT_EQ(compared().verdict.outcome(), Verdict::Outcome::CannotTell);
    EXPECT_TRUE(compared().verdict.hasOmission("trees-not-compared"));
}

TEST_F(ComparedMembers, ADirectoryIsNotComparedWithItself) {
    const auto members = openMembers({one.location(), {one.snapshots()}}).value();
    EXPECT_FALSE(compareMembers(members));
}

TEST_F(ComparedMembers, TreesAreComparedInTreeOrder) {
    other.setData("/a", "new");
    other.create("/a/child");
    other.remove("/b");
    other.setData("/c", "");
    std::string seen;
    const auto take = [&seen](const ZnodeDifference& difference) {
        seen +=
            "-+~"[static_cast<int>(difference.kind)] + difference.path + (difference.value ? "=" : "") + " ";
        return true;
    };
    compareTrees(one.tree(), other.tree(), "/", take).value();
    EXPECT_EQ(seen, "~/a= +/a/child -/b ~/c ");
}

} // namespace
} // namespace zk::inspect
