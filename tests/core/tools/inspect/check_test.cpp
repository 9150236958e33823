// Tests the check and the repair of data directories. tests/interop/inspect_check_test.py compares the
// predictions with real servers.
#include "inspect/repair.h"

#include "base/text_file.h"
#include "inspect/check_defects.h"
#include "server/recovery.h"
#include "storage/discarded_files.h"
#include "tests/core/tools/inspect/directory_builder.h"
#include "tests/core/tools/inspect/verdicts.h"
#include "tests/seeds.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace zk::inspect {
namespace {

namespace fs = std::filesystem;

// A member's directory with two epochs, two snapshots and three logs. /nN is created by zxid 1·N or 2·N-10.
class DirectoryCheck : public testing::Test {
  protected:
    DirectoryCheck() {
        for (int index = 1; index <= 15; ++index) {
            builder.create("/n" + std::to_string(index), "value");
            if (index == 5) snapshot = builder.snapshot();
            if (index != 10) continue;
            builder.newEpoch();
            builder.roll();
        }
        DirectoryBuilder::writeFile(builder.path() + "/myid", "2\n");
    }

    CheckReport report(CheckOptions options = {}) const { return check(*builder.open(), options).value(); }
    RepairPlan plan() const { return planRepair(*builder.open(), report()).value(); }
    // Returns the verdicts for Apache ZooKeeper 3.8.0 and 3.9.3, and for Vivarium.
    static std::string outcomes(const CheckReport& checked) {
        using enum StartPrediction::Server;
        return verdictsFor(checked, Apache38) + verdictsFor(checked, Apache393) +
               verdictsFor(checked, Vivarium);
    }
    std::uint64_t offsetOf(Zxid zxid) const {
        const auto directory = builder.open();
        return directory->placeOf(directory->countUpTo(zxid) - 1).offset;
    }
    std::string copy() const { return builder.folder() + "/copy"; }
    // Repairs the directory, and returns the report on the copy.
    CheckReport repaired() const {
        repairInto(*builder.open(), plan(), copy()).value();
        return check(*DataDirectory::open(findFiles({copy()}).value()).value()).value();
    }

    DirectoryBuilder builder;
    std::string snapshot;
    const std::string oldLog = builder.logPath({1, 1}), middleLog = builder.logPath({1, 6}),
                      lastLog = builder.logPath({2, 1});
};

TEST_F(DirectoryCheck, AHealthyDirectoryIsSound) {
    const CheckReport checked = report();
    EXPECT_TRUE(checked.findings.empty());
    EXPECT_EQ(outcomes(checked), "SSSSSS");
    EXPECT_EQ(checked.recoverable.value().zxid, Zxid(2, 5));
    EXPECT_EQ(checked.digestsCompared, 11U);
}

TEST_F(DirectoryCheck, TheLeftoversOfAKilledServerAreSound) {
    const std::string unfinished = builder.snapshot(storage::Compression::Gz);
    builder.truncate(unfinished, fs::file_size(unfinished) / 2);
    builder.overwrite(middleLog, fs::file_size(middleLog), std::string("\0\0\0\0\1\2\3\4\0\0\0\x50torn", 16));
    builder.truncate(middleLog, 65536);
    builder.truncate(lastLog, fs::file_size(lastLog) + 65536);
    const CheckReport checked = report();
    EXPECT_EQ(checked.findings.size(), 2U);
    EXPECT_TRUE(checked.hasOnlyNotes());
    EXPECT_EQ(outcomes(checked), "SSSSSS");
}

TEST_F(DirectoryCheck, AGapThatASnapshotCoversIsSoundOnlyIfVivariumRunsTheMember) {
    builder.setLogging(false);
    builder.create("/sent");
    builder.snapshot();
    builder.setLogging(true);
    builder.create("/after");
    EXPECT_FALSE(report().hasOnlyNotes());

    builder.writeSyncMark(builder.last());
    const CheckReport checked = report();
    ASSERT_EQ(checked.findings.size(), 1U);
    EXPECT_EQ(checked.findings[0].kind, Finding::Kind::Gap);
    EXPECT_TRUE(checked.hasOnlyNotes());
}

TEST_F(DirectoryCheck, TheRemedyForAGapWithinALogKeepsThatLog) {
    builder.setLogging(false);
    builder.create("/sent");
    builder.setLogging(true);
    builder.create("/after");
    builder.snapshot();
    EXPECT_NE(report().findings.at(0).remedy.english().find("snapshotSizeFactor=-1"), std::string::npos);
}

TEST(DirectoryGap, ADeletedOlderLogOfAnApacheMemberIsAWarningUntilTheLogsBeforeItAreMoved) {
    for (const unsigned seed : zk::test::SeedRange(16)) {
        std::mt19937 random(seed);
        const bool isMember = seed % 4 != 0;
        DirectoryBuilder server({.epoch = isMember ? 1 : 0});
        for (int log = 0; log < 5; ++log) {
            if (isMember && random() % 2 == 0) server.newEpoch();
            for (auto count = 1 + random() % 3; count > 0; --count)
                server.createSession();
            server.snapshot();
        }
        server.close();

        const std::vector<DataFile> logs = server.open()->files().logs;
        for (const DataFile& log : logs)
            server.overwrite(log.path, 0, storage::logHeader()); // Apache records no preceding zxid.
        const std::size_t deleted = 1 + random() % (logs.size() - 2);
        fs::remove(logs[deleted].path);

        const CheckReport checked = check(*server.open()).value();
        ASSERT_EQ(checked.findings.size(), 1U);
        EXPECT_EQ(checked.findings[0].severity,
                  isMember ? Finding::Severity::Warning : Finding::Severity::Note);
        EXPECT_NE(
            checked.findings[0].remedy.english().find("older than " + fileNameIn(logs[deleted + 1].path)),
            std::string::npos);
        for (const StartPrediction& prediction : checked.predictions)
            EXPECT_EQ(prediction.outcome, StartPrediction::Outcome::Starts);

        for (std::size_t older = 0; older < deleted; ++older)
            fs::remove(logs[older].path);
        const CheckReport after = check(*server.open()).value();
        EXPECT_TRUE(after.verdict.isClean()) << after.verdict.summary();
        EXPECT_EQ(after.recoverable.value().zxid, server.last());
    }
}

TEST_F(DirectoryCheck, ARepairDoesNotLoseWhatAFailedMultiNamed) {
    builder.multi({builder.part(jute::OpCode::Delete, jute::DeleteTxn{"/n1"}),
                   builder.part(jute::OpCode::Error, jute::ErrorTxn{-101})});
    builder.overwrite(builder.logPath({2, 1}), offsetOf({2, 4}) + 50, "?");
    EXPECT_EQ(plan().lostPaths, std::vector<std::string>{"/n15"});
}

TEST_F(DirectoryCheck, ABadChecksumStopsEveryServerAndTheRepairCutsThere) {
    const std::uint64_t offset = offsetOf({1, 8});
    builder.overwrite(middleLog, offset + 50, "?");
    const CheckReport checked = report();
    EXPECT_EQ(outcomes(checked), "FFFFFR");
    const Finding& finding = checked.findings.at(0);
    EXPECT_EQ(finding.file, middleLog);
    EXPECT_EQ(finding.offset, offset);
    EXPECT_EQ(finding.apacheError, "CRC check failed");
    EXPECT_TRUE(finding.consequence && finding.remedy);
    EXPECT_EQ(checked.predictions[0].reason, finding.problem);

    const RepairPlan planned = plan();
    EXPECT_EQ(planned.state.zxid, Zxid(1, 7));
    EXPECT_EQ(planned.lostMissing, 1U);
    EXPECT_EQ(planned.lostReadable, 7U);
    ASSERT_EQ(planned.lostRanges.size(), 3U);
    EXPECT_EQ(planned.lostRanges[1].first, Zxid(1, 9));
    EXPECT_EQ(planned.lostRanges[1].last, Zxid(1, 10));
    EXPECT_EQ(planned.lostPaths,
              (std::vector<std::string>{"/n10", "/n11", "/n12", "/n13", "/n14", "/n15", "/n9"}));

    const CheckReport after = repaired();
    EXPECT_TRUE(after.findings.empty());
    EXPECT_EQ(after.recoverable.value().zxid, Zxid(1, 7));
    EXPECT_EQ(after.recoverable.value().znodes, 4U + 7U);
    // The copy must neither win an election with its old epoch nor reuse the lost zxids.
    EXPECT_EQ(readBytes(copy() + "/version-2/currentEpoch", 9).value(), "1");
    EXPECT_EQ(readBytes(copy() + "/version-2/acceptedEpoch", 9).value(), "2");
    EXPECT_EQ(readBytes(copy() + "/myid", 9).value(), "2\n");
#ifndef _WIN32
    EXPECT_EQ(fs::status(copy()).permissions(), fs::perms::owner_all);
#endif
}

TEST_F(DirectoryCheck, AWriteAfterInvalidQuotaUsageStopsApacheUntilASnapshotCoversIt) {
    const std::string stats = tree::quotaStatsPath("/n1");
    builder.create(tree::quotaPath("/n1"));
    builder.create(tree::quotaLimitsPath("/n1"), "count=9,bytes=-1");
    builder.create(stats, "count=0,bytes=0");
    builder.setData(stats, "junk");
    builder.setData(stats, "count=1,bytes=5");
    builder.create("/n1/a");
    EXPECT_TRUE(report().hasOnlyNotes());

    builder.setData(stats, "count=0,bytes=0 ");
    builder.create("/n2/outside");
    EXPECT_EQ(outcomes(report()), "SSSSSS");
    EXPECT_EQ(report().findings.at(0).severity, Finding::Severity::Warning);

    const Zxid fatal = builder.create("/n1/b");
    EXPECT_EQ(verdictsByServer(report()), "FF SS FF FF SS SS");
    EXPECT_EQ(report().findings.at(0).zxid, fatal);
    EXPECT_TRUE(plan().losses.empty());
    EXPECT_TRUE(repaired().hasOnlyNotes());
    builder.snapshot();
    EXPECT_TRUE(report().hasOnlyNotes());
}

TEST_F(DirectoryCheck, AMisplacedQuotaZnodeStopsApacheInALogAndInASnapshot) {
    builder.create("/zookeeper/quota/zookeeper_limits", "count=1,bytes=1");
    EXPECT_EQ(verdictsByServer(report()), "FF SS FF FF SS SS");
    builder.snapshot();
    EXPECT_EQ(verdictsByServer(report()), "FF SS FF FF SS SS");
    EXPECT_TRUE(plan().notes.at(0).english().ends_with("The repair cannot correct this."));
    builder.remove("/zookeeper/quota/zookeeper_limits");
    EXPECT_TRUE(repaired().hasOnlyNotes());
}

TEST_F(DirectoryCheck, AVeryDeepTreeStopsApache) {
    builder.setLogging(false);
    std::string path;
    const auto reportAt = [&](std::size_t depth) {
        while (path.size() < 2 * depth)
            builder.create(path += "/a");
        builder.snapshot();
        return report();
    };
    EXPECT_TRUE(reportAt(kDoubtfulDepth - 1).hasOnlyNotes());
    const CheckReport doubtful = reportAt(kDoubtfulDepth);
    EXPECT_EQ(outcomes(doubtful), "SSSSSS");
    EXPECT_EQ(doubtful.findings.at(0).kind, Finding::Kind::Depth);
    const CheckReport fatal = reportAt(kFatalDepth);
    EXPECT_EQ(outcomes(fatal), "FFFFSS");
    EXPECT_EQ(verdictsByServer(fatal), "FF SS FF FF SS SS");
}

TEST_F(DirectoryCheck, DamageAtTheEndOfAnEpochIsALossOfUnknownSize) {
    builder.overwrite(middleLog, offsetOf({1, 10}) + 50, "?");
    const RepairPlan planned = plan();
    EXPECT_EQ(planned.state.zxid, Zxid(1, 9));
    EXPECT_EQ(planned.lostMissing, 0U);
    EXPECT_EQ(planned.losses.size(), 2U);
}

TEST_F(DirectoryCheck, DamageInFilesThatNoServerNeedsIsAWarning) {
    builder.overwrite(oldLog, offsetOf({1, 2}) + 50, "?");
    builder.overwrite(builder.snapshots() + "/snapshot.0", 40, "?");
    builder.snapshot();
    const CheckReport checked = report();
    EXPECT_FALSE(checked.hasOnlyNotes());
    EXPECT_EQ(checked.findings.at(1).severity, Finding::Severity::Warning);
    EXPECT_EQ(outcomes(checked), "SSSSSS");
    EXPECT_TRUE(plan().losses.empty());
}

TEST_F(DirectoryCheck, OnlyOlderApacheVersionsFailOnAnEmptyLastLog) {
    DirectoryBuilder::writeFile(builder.logPath({2, 6}), "");
    EXPECT_EQ(verdictsByServer(report()), "FF FF SS SS SS SS");
    EXPECT_TRUE(plan().losses.empty());
    EXPECT_EQ(repaired().recoverable.value().zxid, Zxid(2, 5));
}

TEST_F(DirectoryCheck, EpochFilesMatterOnlyToMembers) {
    DirectoryBuilder::writeFile(builder.snapshots() + "/currentEpoch", "1");
    EXPECT_EQ(outcomes(report()), "SFSFSS");
    DirectoryBuilder::writeFile(builder.snapshots() + "/acceptedEpoch", "");
    EXPECT_EQ(outcomes(report()), "SFSFSF");
    EXPECT_TRUE(repaired().hasOnlyNotes());
}

TEST_F(DirectoryCheck, NeitherAdviceNorRepairConfirmsAnEpochThatIsTooHigh) {
    DirectoryBuilder::writeFile(builder.snapshots() + "/currentEpoch", "6");
    EXPECT_TRUE(report().findings.at(0).remedy.english().starts_with("If the server is in an ensemble"));
    EXPECT_EQ(plan().epochs.value().current, 2);
}

TEST_F(DirectoryCheck, TheRemedyForARenamedLogNamesTheOriginal) {
    fs::rename(lastLog, lastLog + ".bak");
    EXPECT_NE(report().findings.at(0).remedy.english().find("no " + fileNameIn(lastLog) + ","),
              std::string::npos);
}

TEST_F(DirectoryCheck, AConfigurationMustNotNameVersion2Itself) {
    const std::string file = builder.folder() + "/zoo.cfg";
    const auto generic = [](const std::string& path) { return fs::path(path).generic_string() + "\n"; };
    DirectoryBuilder::writeFile(file, "dataDir=" + generic(builder.path()));
    EXPECT_TRUE(findFiles({file}));
    DirectoryBuilder::writeFile(file, "dataDir=" + generic(builder.path()) +
                                          "dataLogDir=" + generic(builder.logs()));
    EXPECT_FALSE(findFiles({file}));
}

TEST_F(DirectoryCheck, DigestsRevealAnOldSnapshotWithALaterName) {
    fs::copy(snapshot, builder.snapshots() + "/snapshot.200000005");
    EXPECT_EQ(report().findings.at(0).kind, Finding::Kind::Digest);
}

TEST_F(DirectoryCheck, DigestsRevealALogThatIsMissingBetweenEpochs) {
    builder.overwrite(lastLog, 0, storage::logHeader()); // Apache ZooKeeper records no preceding zxid.
    fs::remove(middleLog);
    const CheckReport checked = report();
    ASSERT_EQ(checked.findings.size(), 1U);
    EXPECT_EQ(checked.findings[0].kind, Finding::Kind::Digest);
    EXPECT_EQ(checked.findings[0].zxid, Zxid(2, 1));
    EXPECT_EQ(plan().state.doubts.size(), 1U);
}

TEST_F(DirectoryCheck, LogsWithoutASnapshotAreRepairedOnlyIfTheyStartAtAnEmptyTree) {
    fs::remove(snapshot);
    fs::remove(builder.snapshots() + "/snapshot.0");
    EXPECT_EQ(outcomes(report()), "FFFFFR");
    EXPECT_EQ(repaired().recoverable.value().znodes, 4U + 15U);
    for (const std::string& log : {oldLog, middleLog}) {
        fs::remove(log);
        EXPECT_FALSE(planRepair(*builder.open(), report()));
    }
}

TEST_F(DirectoryCheck, TheRepairAvoidsASnapshotThatIsAheadOfTheIntactLog) {
    builder.fuzzySnapshot({2, 1});
    EXPECT_TRUE(report().findings.empty());
    builder.overwrite(lastLog, offsetOf({2, 3}) + 50, "?");
    const RepairPlan planned = plan();
    EXPECT_EQ(planned.state.snapshot.value().path, snapshot);
    EXPECT_TRUE(planned.state.doubts.empty());
    EXPECT_EQ(planned.state.znodes, 4U + 12U);
    fs::remove(oldLog);
    fs::remove(snapshot);
    EXPECT_EQ(plan().state.doubts.size(), 1U);
}

TEST(DirectoryRepair, DamageAfterAFuzzySnapshotIsNotTakenForMissingLogs) {
    for (const unsigned seed : zk::test::SeedRange(24)) {
        std::mt19937 random(seed);
        DirectoryBuilder member({.separateLogs = true});
        const Zxid named = member.create("/named");
        std::vector<Zxid> later;
        const auto write = [&](std::size_t count) {
            for (; count > 0; --count)
                later.push_back(member.create("/n" + std::to_string(later.size())));
        };
        write(1 + random() % 4);
        member.fuzzySnapshot(named);
        write(random() % 3);

        const Zxid damaged = later[random() % later.size()];
        const auto intact = member.open();
        const RecordPlace place = intact->placeOf(loggedPosition(*intact, damaged).value());
        member.overwrite(intact->files().logs[place.log].path, place.offset + 50, "?");

        const CheckReport checked = check(*member.open()).value();
        const RepairPlan planned = planRepair(*member.open(), checked).value();
        EXPECT_EQ(planned.state.zxid.next(), damaged);
        EXPECT_TRUE(std::ranges::any_of(planned.notes, [](const Sentence& note) {
            return note.english().find("start the server with an empty dataLogDir") != std::string::npos;
        }));

        // Only a later record proves that no log is missing.
        if (damaged == later.back()) continue;
        EXPECT_FALSE(planned.mayLackLogs());
        EXPECT_EQ(std::ranges::count(checked.findings, Finding::Kind::FuzzySnapshot, &Finding::kind), 0);
    }
}

TEST_F(DirectoryCheck, OversizedValuesDependOnTheLimit) {
    builder.setData("/n1", std::string(3 << 20, 'x'));
    EXPECT_EQ(outcomes(report()), "FFFFSS");
    EXPECT_TRUE(report({4 << 20}).hasOnlyNotes());
    EXPECT_EQ(plan().state.oversized, std::vector<std::string>{"/n1"});
    EXPECT_TRUE(repaired().hasOnlyNotes());
    builder.setData("/n1", "small again");
    EXPECT_EQ(outcomes(report()), "FFFFSS");
    EXPECT_TRUE(plan().losses.empty());
}

TEST_F(DirectoryCheck, ARenamedLogIsReportedBecauseApacheStillReadsIt) {
    fs::copy_file(lastLog, lastLog + ".bak");
    EXPECT_EQ(report().findings.at(0).kind, Finding::Kind::Layout);
}

TEST_F(DirectoryCheck, ASingleFileHasNoVerdicts) {
    for (const std::string& file : {middleLog, snapshot}) {
        const CheckReport checked = check(*DataDirectory::open(findFiles({file}).value()).value()).value();
        EXPECT_TRUE(checked.findings.empty()) << file;
        EXPECT_TRUE(checked.predictions.empty());
    }
}

TEST_F(DirectoryCheck, TheNumberOfFindingsIsBounded) {
    for (std::uint32_t index = 0; index < kMaxFindingsOfAKind + 5; ++index)
        DirectoryBuilder::writeFile(builder.logPath({3, index + 1}), "x");
    const CheckReport checked = report();
    EXPECT_EQ(checked.findings.size(), kMaxFindingsOfAKind);
    EXPECT_EQ(checked.omittedFindings, 5U);
}

TEST_F(DirectoryCheck, TheRepairRefusesUnsuitableDestinations) {
    const auto directory = builder.open();
    DirectoryBuilder::writeFile(copy() + "/mine", "kept");
    std::vector<std::string> refused{copy(), copy() + "/mine", "", builder.path() + "/new/deeper",
                                     copy() + "/../data/version-2/new"};
    std::error_code unsupported;
    fs::create_directory_symlink(builder.path(), builder.folder() + "/link", unsupported);
    if (!unsupported) refused.push_back(builder.folder() + "/link/new");
    for (const std::string& destination : refused)
        EXPECT_FALSE(repairInto(*directory, plan(), destination)) << destination;
    EXPECT_FALSE(fs::exists(builder.path() + "/new"));
    EXPECT_EQ(readBytes(copy() + "/mine", 9).value(), "kept");
    fs::remove(copy() + "/mine");
    EXPECT_TRUE(repairInto(*directory, plan(), copy()));
}

TEST_F(DirectoryCheck, ACancelledRepairLeavesNothing) {
    const auto directory = builder.open();
    const RepairPlan planned = plan();
    for (int allowed = 0;; ++allowed) {
        int left = allowed;
        const auto done = repairInto(*directory, planned, copy(), [&](const Progress&) {
            EXPECT_FALSE(fs::exists(copy() + "/version-2"));
            return left-- > 0;
        });
        if (done) break;
        ASSERT_TRUE(isCancelled(done.error()));
        ASSERT_FALSE(fs::exists(copy()));
    }
}

TEST_F(DirectoryCheck, TheCheckCanBeCancelledAtEveryStep) {
    builder.overwrite(lastLog, offsetOf({2, 3}) + 50, "?");
    const auto directory = builder.open();
    for (int allowed = 0;; ++allowed) {
        int left = allowed;
        const auto checked = check(*directory, {}, [&left](const Progress&) { return left-- > 0; });
        ASSERT_EQ(!checked && isCancelled(checked.error()), left < 0);
        if (checked) break;
    }
}

// Returns what Vivarium's server does with the directory. It does not distinguish incomplete data.
StartPrediction::Outcome startServerOn(const std::string& directory, bool member) {
    config::ServerConfig config;
    config.dataDir = directory;
    if (member) config.servers[1];
    storage::StoreOptions options;
    options.dataDir = directory;
    options.alone = !member;
    options.canRejoin = member;

    using enum StartPrediction::Outcome;
    const auto disk = storage::systemDisk();
    const auto store = storage::Store::open(*disk, options);
    if (!store || !server::recover(**store, config)) return Fails;
    return (*store)->loss() ? Rejoins : Starts;
}

bool serverLoadsCopyOf(const std::string& original, const std::string& scratch, bool member) {
    fs::remove_all(scratch);
    fs::copy(original, scratch, fs::copy_options::recursive);
    return startServerOn(scratch, member) == StartPrediction::Outcome::Starts;
}

TEST(DirectoryGap, NeitherTheServerNorARepairPassesALogThatIsLostAtTheEndOfAnEpoch) {
    for (const unsigned seed : zk::test::SeedRange(16)) {
        std::mt19937 random(seed);
        DirectoryBuilder member;
        const auto write = [&] {
            for (auto count = 1 + random() % 3; count > 0; --count)
                member.create("/n" + hex(member.last()));
        };
        write();
        if (random() % 2 == 0) member.snapshot();
        if (random() % 2 == 0) write();
        const Zxid intact = member.last();
        const std::size_t znodes = member.tree().znodeCount() - 1;

        // The member lacks these transactions, unless its leader has sent them in a snapshot.
        const bool receivedSnapshot = seed % 2 == 0;
        member.setLogging(false);
        write();
        if (receivedSnapshot) member.snapshot();
        member.setLogging(true);
        member.newEpoch();
        member.roll();
        write();
        member.close();
        member.overwrite(member.logPath({2, 1}), 0,
                         storage::logHeader()); // Apache records no preceding zxid.

        EXPECT_EQ(serverLoadsCopyOf(member.path(), member.folder() + "/scratch", true), receivedSnapshot);
        const CheckReport checked = check(*member.open()).value();
        using enum StartPrediction::Outcome;
        EXPECT_EQ(checked.predictions.front().outcome, receivedSnapshot ? Starts : StartsIncomplete);
        EXPECT_EQ(checked.predictions.back().outcome, receivedSnapshot ? Starts : Rejoins);

        const RepairPlan planned = planRepair(*member.open(), checked).value();
        EXPECT_EQ(planned.state.zxid, receivedSnapshot ? member.last() : intact);
        EXPECT_EQ(planned.state.znodes, receivedSnapshot ? member.tree().znodeCount() - 1 : znodes);
        EXPECT_EQ(planned.losses.empty(), receivedSnapshot);
    }
}

TEST_F(DirectoryCheck, TheServerStartsOnAFuzzySnapshotThatReachesIntoTheNextEpoch) {
    builder.fuzzySnapshot({1, 10});
    builder.close();
    builder.overwrite(lastLog, 0, storage::logHeader());
    for (const bool logEndsEarly : {false, true}) {
        if (logEndsEarly) builder.truncate(lastLog, offsetOf({2, 3}));
        EXPECT_TRUE(serverLoadsCopyOf(builder.path(), copy(), true));
        EXPECT_EQ(outcomes(report()), "SSSSSS");
    }
}

TEST_F(DirectoryCheck, ApacheMayLackDataUntilACorruptNewestSnapshotIsMoved) {
    builder.overwrite(snapshot, 100, "?");
    EXPECT_EQ(outcomes(report()), "IIIISS");
    EXPECT_EQ(report().findings.at(0).severity, Finding::Severity::Error);
    EXPECT_TRUE(plan().losses.empty());

    fs::remove(snapshot);
    EXPECT_TRUE(report().hasOnlyNotes());
}

TEST_F(DirectoryCheck, TheServerTrustsLogsWithoutASnapshotOnlyIfTheyStartAtAnEmptyTree) {
    builder.close();
    config::ServerConfig config;
    config.trustEmptySnapshot = true;
    const auto disk = storage::systemDisk();
    storage::StoreOptions options;
    options.dataDir = builder.path();

    builder.overwrite(lastLog, 0, storage::logHeader()); // The log follows a snapshot from a leader.
    for (const std::string& file : {snapshot, builder.snapshots() + "/snapshot.0", oldLog, middleLog})
        fs::remove(file);
    const auto recovered = server::recover(*storage::Store::open(*disk, options).value(), config);
    ASSERT_FALSE(recovered);
    EXPECT_NE(recovered.error().sentence().english().find("does not apply"), std::string::npos);
}

TEST_F(DirectoryCheck, TheSyncMarkRevealsThatTheEndOfTheLogIsLost) {
    builder.writeSyncMark(builder.last());
    EXPECT_TRUE(report().findings.empty());

    builder.truncate(lastLog, offsetOf({2, 4}));
    EXPECT_EQ(outcomes(report()), "IIIIFR");
    EXPECT_EQ(plan().losses.size(), 1U);
    EXPECT_TRUE(repaired().hasOnlyNotes());

    const Finding finding = report().findings.at(0);
    const auto disk = storage::systemDisk();
    const auto refused = storage::Store::open(*disk, {builder.path(), ""});
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().sentence().english(),
              finding.problem.english() + " " + finding.remedy.english());
}

// Zeroes a sector of the only log, and lets a server repair it. Returns the last transaction that remains.
Zxid repairZeroedSector(DirectoryBuilder& server, const std::string& log, std::uint64_t sector) {
    server.close();
    server.writeSyncMark({}); // The mark is behind, as after a power failure.
    server.overwrite(log, 512 * sector, std::string(512, '\0'));
    const auto disk = storage::systemDisk();
    return storage::Store::open(*disk, {server.path(), ""}).value()->lastLogged().value();
}

TEST(DiscardedLogs, ARepairImprovesNoVerdictUntilTheHistoryHasTheTransactionsAgain) {
    for (const unsigned seed : zk::test::SeedRange(8)) {
        const std::int64_t epoch = seed % 2;
        DirectoryBuilder server({.epoch = epoch}), successor({.epoch = epoch});
        for (int index = 0; index < 30; ++index)
            server.create("/n" + std::to_string(index), std::string(100, 'x'));
        const std::string log = server.logPath({epoch, 1}), intact = server.folder() + "/intact";
        fs::copy(log, intact);
        ASSERT_LT(repairZeroedSector(server, log, 1 + seed % 7), server.last());

        const CheckReport checked = check(*server.open()).value();
        ASSERT_FALSE(checked.hasOnlyNotes());
        EXPECT_NE(checked.findings[0].problem.english().find(hex(server.last())), std::string::npos);
        EXPECT_EQ(planRepair(*server.open(), checked).value().losses.size(), 1U);

        // Other transactions with the same zxids do not replace the lost ones.
        successor.advance(1);
        for (int index = 0; index < 30; ++index)
            successor.create("/other" + std::to_string(index));
        fs::remove(log); // With MinGW, copy() cannot overwrite a file.
        fs::copy(successor.logPath({epoch, 1}), log);
        EXPECT_FALSE(check(*server.open()).value().hasOnlyNotes());

        fs::remove(log);
        fs::copy(intact, log);
        EXPECT_TRUE(check(*server.open()).value().verdict.isClean());
    }
}

TEST_F(DirectoryCheck, TransactionsThatALeaderDiscardedAreANote) {
    builder.close();
    const auto disk = storage::systemDisk();
    storage::Store::open(*disk, {builder.path(), ""}).value()->truncate({2, 3}).value();

    const CheckReport checked = report();
    ASSERT_EQ(checked.findings.size(), 1U);
    EXPECT_TRUE(checked.verdict.isClean());

    // A member that rejoins with a snapshot leaves such a file too, with acknowledged transactions.
    const std::string consequence = checked.findings.front().consequence.english();
    EXPECT_NE(consequence.find("may still be part of the tree"), std::string::npos) << consequence;
    EXPECT_EQ(consequence.find("acknowledged"), std::string::npos) << consequence;
}

TEST_F(DirectoryCheck, ALeaderDiscardsNothingFromABackupOfHardLinks) {
    builder.close();
    const auto disk = storage::systemDisk();
    const std::string backup = builder.path() + "/backup";
    fs::copy(builder.logs(), backup, fs::copy_options::recursive | fs::copy_options::create_hard_links);
    const auto lastLoggedIn = [](const std::string& path) {
        const auto directory = DataDirectory::open(findFiles({path}).value(), {}).value();
        return directory->zxidAt(directory->size() - 1);
    };
    const Zxid last = lastLoggedIn(backup);
    ASSERT_GT(last, Zxid(2, 3));

    storage::Store::open(*disk, {builder.path(), ""}).value()->truncate({2, 3}).value();

    EXPECT_EQ(lastLoggedIn(backup), last);
    EXPECT_EQ(lastLoggedIn(builder.path()), Zxid(2, 3));
    EXPECT_EQ(storage::discardedLogs(*disk, builder.logs()).size(), 1U);
    EXPECT_TRUE(report().verdict.isClean());
}

TEST_F(DirectoryCheck, ReportsThatASeparateLogDirectoryIsMissing) {
    builder.close();
    for (const fs::directory_entry& file : std::vector(fs::directory_iterator(builder.logs()), {}))
        if (file.path().filename().string().starts_with("log.")) fs::remove(file);
    const auto disk = storage::systemDisk();
    storage::replaceFile(*disk, storage::separateLogsPath(builder.snapshots()), "1\n").value();

    EXPECT_EQ(outcomes(report()), "IIIIFR");
}

// Returns the report on a copy of a data directory.
CheckReport checkBackup(const std::string& path) {
    return check(*DataDirectory::open(findFiles({path}).value()).value()).value();
}

TEST(CheckedBackup, IsSoundOnlyIfItReachesTheLastSyncedTransaction) {
    for (const unsigned seed : zk::test::SeedRange(16)) {
        std::mt19937 random(seed);
        DirectoryBuilder server;
        server.create("/first");
        server.snapshot();
        for (int index = 0; index < 30; ++index)
            server.create("/n" + std::to_string(index), std::string(300, 'x'));
        server.writeSyncMark(server.last());

        const std::string backup = server.folder() + "/backup";
        fs::copy(server.path(), backup, fs::copy_options::recursive);
        ASSERT_TRUE(checkBackup(backup).verdict.isClean());

        // The log is missing, has no end, or has a gap where the server overtook the backup.
        const std::string log = backup + "/version-2/log.100000002";
        const std::uint64_t offset = server.open()->placeOf(2 + random() % 20).offset;
        if (seed % 3 == 0)
            fs::remove(log);
        else
            server.overwrite(log, offset, std::string(seed % 3 == 1 ? fs::file_size(log) : 1024, '\0'));

        const CheckReport checked = checkBackup(backup);
        EXPECT_EQ(checked.verdict.outcome(), Verdict::Outcome::CannotTell);
        EXPECT_TRUE(checked.verdict.hasOmission("copy-ends-early"));
    }
}

TEST(CheckedBackup, StartsWhicheverFilesWereCopiedBeforeAnElection) {
    const std::vector<std::string> names{"acceptedEpoch", "currentEpoch", "lastSynced", "log.100000001"};
    for (unsigned early = 0; early < 1U << names.size(); ++early) {
        SCOPED_TRACE(early);
        DirectoryBuilder server;
        const std::string backup = server.folder() + "/backup";
        fs::create_directories(backup + "/version-2");

        server.create("/before");
        server.writeSyncMark(server.last());
        for (std::size_t index = 0; index < names.size(); ++index)
            if ((early >> index & 1U) != 0)
                fs::copy_file(server.snapshots() + "/" + names[index], backup + "/version-2/" + names[index]);

        server.newEpoch();
        server.create("/after");
        server.writeSyncMark(server.last());
        for (const fs::directory_entry& file : fs::directory_iterator(server.snapshots()))
            if (const fs::path copy = fs::path(backup) / "version-2" / file.path().filename();
                !fs::exists(copy))
                fs::copy_file(file, copy);
        EXPECT_EQ(checkBackup(backup).predictions.back().outcome, StartPrediction::Outcome::Starts);

        config::ServerConfig config;
        config.servers[1] = config.servers[2] = config.servers[3] = {};
        storage::StoreOptions options{backup, ""};
        options.canRejoin = true;
        const auto disk = storage::systemDisk();
        const auto store = storage::Store::open(*disk, options).value();
        const auto recovered = server::recover(*store, config);
        ASSERT_TRUE(recovered) << recovered.error().message();
        EXPECT_NE(recovered->tree->find("/before"), nullptr);
        EXPECT_GE(store->acceptedEpoch().value(), recovered->lastLogged.epoch());
    }
}

TEST_F(DirectoryCheck, AnEmptiedDirectoryHasVerdicts) {
    builder.writeSyncMark(builder.last());
    builder.close();
    for (const std::string& file :
         {snapshot, builder.snapshots() + "/snapshot.0", oldLog, middleLog, lastLog})
        fs::remove(file);

    EXPECT_EQ(outcomes(report()), "IIIIFR");
}

TEST_F(DirectoryCheck, AServerDoesNotFindLogsThatAreDirectlyInItsLogDirectory) {
    builder.writeSyncMark(builder.last());
    builder.close();
    const std::string logs = builder.folder() + "/new", config = builder.folder() + "/zoo.cfg";
    fs::create_directory(logs);
    for (const std::string& log : {oldLog, middleLog, lastLog})
        fs::rename(log, fs::path(logs) / fs::path(log).filename());
    DirectoryBuilder::writeFile(config, "dataDir=" + builder.path() + "\ndataLogDir=" + logs + "\n");

    EXPECT_EQ(outcomes(check(*DataDirectory::open(findFiles({config}).value()).value()).value()), "IIIIFR");
}

TEST_F(DirectoryCheck, AHeaderRevealsThatTheEndOfAnEpochIsLost) {
    builder.truncate(middleLog, offsetOf({1, 9}));
    EXPECT_EQ(outcomes(report()), "IIIIFR");
    EXPECT_EQ(plan().state.zxid, Zxid(1, 8));
}

TEST_F(DirectoryCheck, AdviceThatCanLoseWritesFirstPointsToTheOtherMembers) {
    constexpr std::string_view kCheckOthers = "check the other members, including stopped ones";
    const std::string pristine = builder.folder() + "/pristine";
    builder.close();
    fs::copy(builder.path(), pristine, fs::copy_options::recursive);

    for (const unsigned seed : zk::test::SeedRange(16, 0)) {
        std::mt19937 random(seed);
        fs::remove_all(builder.path());
        fs::copy(pristine, builder.path(), fs::copy_options::recursive);

        const Zxid damaged(2, static_cast<std::uint32_t>(1 + random() % 5));
        if (seed % 2 == 0)
            builder.overwrite(lastLog, offsetOf(damaged) + 50, "?");
        else
            fs::remove(middleLog);
        if (seed % 4 == 3)
            for (const std::string& file : {snapshot, builder.snapshots() + "/snapshot.0", oldLog})
                fs::remove(file);

        const CheckReport checked = report();
        const std::string remedy = checked.findings.at(0).remedy.english();
        EXPECT_LT(remedy.find(kCheckOthers), remedy.find("backup")) << remedy;
        if (!checked.recoverable) continue;

        const std::string note = plan().notes.back().english();
        EXPECT_NE(note.find(kCheckOthers), std::string::npos) << note;
    }
}

TEST_F(DirectoryCheck, TheVerdictMatchesOurServerAfterRandomDamage) {
    const std::string pristine = builder.folder() + "/pristine", scratch = builder.folder() + "/scratch";
    for (int index = 0; index < 10; ++index)
        builder.create("/large" + std::to_string(index), std::string(200, 'x'));
    builder.close();
    const std::string membership = builder.snapshots() + "/membership";
    DirectoryBuilder::writeFile(membership, "format=1\ncommitted.server.2=127.0.0.1:2888:3888\n");
    fs::copy(builder.path(), pristine, fs::copy_options::recursive);
    const std::vector<std::string> files{membership,
                                         oldLog,
                                         middleLog,
                                         lastLog,
                                         snapshot,
                                         builder.snapshots() + "/snapshot.0",
                                         builder.snapshots() + "/currentEpoch",
                                         builder.snapshots() + "/acceptedEpoch"};

    for (const unsigned seed : zk::test::SeedRange(200, 0)) {
        std::mt19937 random(seed);
        fs::remove_all(builder.path());
        fs::copy(pristine, builder.path(), fs::copy_options::recursive);

        if (seed % 5 == 0)
            builder.overwrite(lastLog, 0, storage::logHeader()); // Apache ZooKeeper wrote this directory.
        else
            builder.writeSyncMark({2, static_cast<std::uint32_t>(seed % 2 == 0 ? 15 : 1 + random() % 15)});

        for (unsigned count = 1 + seed % 3; count > 0; --count) {
            const std::string& file = files[random() % files.size()];
            if (!fs::exists(file)) continue;
            const bool hitsHeader = random() % 3 == 0;
            const std::uint64_t size = fs::file_size(file);
            const std::uint64_t offset =
                random() % ((hitsHeader ? std::min<std::uint64_t>(size, 8) : size) + 1);
            switch (random() % 6) {
            case 5: builder.overwrite(file, offset / 512 * 512, std::string(512, '\0')); break;
            case 0: fs::remove(file); break;
            case 1: builder.truncate(file, offset); break;
            case 2: builder.overwrite(file, offset, std::string(random() % 600, '\0')); break;
            default: builder.overwrite(file, offset, std::string(1, static_cast<char>(random())));
            }
        }

        // The mark then belongs to another place.
        if (random() % 4 == 0) {
            fs::rename(builder.path(), scratch);
            fs::copy(scratch, builder.path(), fs::copy_options::recursive);
            fs::remove_all(scratch);
        }

        const CheckReport checked = report();
        if (checked.recoverable && seed % 8 == 0) {
            fs::remove_all(copy());
            EXPECT_TRUE(repaired().hasOnlyNotes());
        }

        using enum StartPrediction::Outcome;
        const StartPrediction& prediction =
            checked.predictions.at(checked.predictions.size() - 2 + random() % 2);
        EXPECT_EQ(prediction.outcome == StartsIncomplete ? Starts : prediction.outcome,
                  startServerOn(builder.path(), prediction.member))
            << prediction.reason;
    }
}

} // namespace
} // namespace zk::inspect
