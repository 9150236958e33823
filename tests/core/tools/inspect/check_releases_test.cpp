// Tests the damage that only some releases of Apache ZooKeeper tolerate. tests/applications/apache compares
// these predictions with the real releases.
#include "directory_builder.h"
#include "verdicts.h"

#include <gtest/gtest.h>

namespace zk::inspect {
namespace {

class ReleaseVerdicts : public testing::Test {
  protected:
    // Writes the logs 1, 4 and 7 with three transactions each.
    void fill(BuilderOptions options = {}) {
        builder = std::make_unique<DirectoryBuilder>(options);
        for (int index = 1; index <= 9; ++index) {
            builder->create("/n" + std::to_string(index));
            if (index == 3 || index == 6) builder->roll();
        }
    }
    CheckReport report() const { return check(*builder->open()).value(); }
    std::string verdicts() const { return verdictsByServer(report()); }
    void removeLog(Zxid first) const { std::filesystem::remove(pathOf(builder->logPath(first))); }
    void writeFile(const std::string& name, const std::string& text) const {
        DirectoryBuilder::writeFile(builder->snapshots() + "/" + name, text);
    }

    std::unique_ptr<DirectoryBuilder> builder;
};

TEST_F(ReleaseVerdicts, AGapWithinAnEpochStopsApacheSince394) {
    fill();
    removeLog({1, 4});

    EXPECT_EQ(verdicts(), "II II II FF FF FR");
    EXPECT_EQ(report().findings.at(0).apacheError, "Committed proposal cached out of order");
}

TEST_F(ReleaseVerdicts, SkippingTheRestOfALogStopsApacheSince394) {
    fill();
    builder->overwrite(builder->logPath({1, 4}), builder->open()->placeOf(4).offset, std::string(20, '\0'));

    EXPECT_EQ(verdicts(), "II II II FF FF FR");
    EXPECT_EQ(report().findings.at(0).apacheError, "Committed proposal cached out of order");
}

TEST_F(ReleaseVerdicts, ApacheDoesNotCompareTheFirstTransactionWithTheSnapshot) {
    fill();
    builder->snapshot();
    builder->roll();
    builder->create("/lost");
    builder->roll();
    builder->create("/kept");
    removeLog({1, 10});

    EXPECT_EQ(verdicts(), "II II II II II FR");
}

TEST_F(ReleaseVerdicts, ApacheAcceptsAGapBeforeANewEpoch) {
    fill();
    builder->newEpoch();
    builder->roll();
    builder->create("/kept");
    removeLog({1, 7});

    EXPECT_EQ(verdictsFor(report(), StartPrediction::Server::Apache397), "II");
}

TEST_F(ReleaseVerdicts, Only34StartsWithoutASnapshot) {
    fill({.firstSnapshot = false, .digests = false});
    EXPECT_EQ(verdicts(), "SS FF FF FF FF FF FR");

    removeLog({1, 1});
    EXPECT_EQ(verdicts(), "II FF FF FF FF FF FR");
}

TEST_F(ReleaseVerdicts, Release34HasALowerLimitForRecordsAndValues) {
    fill({.digests = false});
    builder->setData("/n1", std::string(1'500'000, 'x'));
    EXPECT_EQ(verdicts(), "FF SS SS SS SS SS SS");

    builder->snapshot();
    std::filesystem::remove(pathOf(builder->snapshots() + "/snapshot.0"));
    for (const Zxid first : {Zxid(1, 1), Zxid(1, 4), Zxid(1, 7)})
        removeLog(first);
    builder->roll();
    builder->create("/later");
    EXPECT_EQ(verdicts(), "FF SS SS SS SS SS SS");
}

TEST_F(ReleaseVerdicts, Release34MarksAnUnfinishedEpochUpdateWithAnotherFile) {
    fill({.digests = false});
    writeFile("currentEpoch", "0");
    writeFile("currentEpoch.tmp", "1");
    EXPECT_EQ(verdicts(), "SF SS SS SS SS SS SS");

    std::filesystem::remove(pathOf(builder->snapshots() + "/currentEpoch.tmp"));
    writeFile("updatingEpoch", "");
    EXPECT_EQ(verdicts(), "SS SF SF SF SF SF SS");
}

TEST_F(ReleaseVerdicts, LogsOfLaterReleasesHaveNoVerdictFor34) {
    fill({.digests = false});
    builder->add(jute::OpCode::Create2, jute::CreateTxn{"/new", "", DirectoryBuilder::openAcl(), false, 10});

    EXPECT_EQ(verdicts(), "SS SS SS SS SS SS");
}

} // namespace
} // namespace zk::inspect
