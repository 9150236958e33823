// Removes files from directories whose true state is known. A verdict may then stay right or become "cannot
// tell", but it must never be clean about what was removed.
#include "inspect/diverge.h"
#include "inspect/repair.h"
#include "inspect/versions.h"

#include "tests/core/tools/inspect/directory_builder.h"
#include "tests/seeds.h"

#include <gtest/gtest.h>

namespace zk::inspect {
namespace {

using VerdictOutcome = Verdict::Outcome;

constexpr int kHistorySteps = 20;

// Writes one step of a history that depends only on the seed. Each member rolls its files at its own times.
void writeHistoryStep(DirectoryBuilder& member, unsigned seed, int step, std::mt19937& own) {
    std::mt19937 shared(seed * 1000 + static_cast<unsigned>(step));
    if (step > 0 && shared() % 12 == 0) {
        member.newEpoch();
        member.roll();
    }

    const std::string earlier = "/n" + std::to_string(shared() % static_cast<unsigned>(step + 1));
    if (member.tree().find(earlier) != nullptr && shared() % 3 == 0)
        member.setData(earlier, std::to_string(step));
    else
        member.create("/n" + std::to_string(step));

    if (own() % 9 == 0) member.snapshot();
    if (own() % 9 == 0) member.roll();
}

void writeHistory(DirectoryBuilder& member, unsigned seed, int from, int to, std::mt19937& own) {
    for (int step = from; step < to; ++step)
        writeHistoryStep(member, seed, step, own);
}

enum class Withheld { OneFile, AllLogs, AllSnapshots, Permission };

// Withholds a random part of the directory, and returns its kind.
Withheld withholdFiles(DirectoryBuilder& member, std::mt19937& random) {
    member.close();
    const Files files = findFiles(member.location()).value();
    std::vector<DataFile> all = files.logs;
    all.insert(all.end(), files.snapshots.begin(), files.snapshots.end());

    const auto kind = static_cast<Withheld>(random() % 4);
    std::vector<DataFile> chosen{all[random() % all.size()]};
    if (kind == Withheld::AllLogs) chosen = files.logs;
    if (kind == Withheld::AllSnapshots) chosen = files.snapshots;
    for (const DataFile& file : chosen)
        std::filesystem::remove(pathOf(file.path));
    if (kind != Withheld::Permission) return kind;

    // The test may run as root, who can open any file except a link to itself. Windows may refuse the link.
    std::error_code failure;
    std::filesystem::create_symlink(pathOf(chosen[0].path), pathOf(chosen[0].path), failure);
    return failure ? Withheld::OneFile : kind;
}

bool namesZxid(const Verdict& verdict, Zxid zxid) {
    return verdict.headline().english().find(hex(zxid)) != std::string::npos;
}

TEST(WithheldEvidence, ACompleteHealthyDirectoryIsCleanAndAnInaccessibleOneIsNotCalledDamaged) {
    for (const unsigned seed : test::SeedRange(12)) {
        std::mt19937 random(seed);
        DirectoryBuilder member({.digests = seed % 4 != 0, .separateLogs = seed % 2 == 0});
        writeHistory(member, seed, 0, kHistorySteps, random);

        const CheckReport report = check(*member.open()).value();
        EXPECT_TRUE(report.verdict.isClean()) << report.verdict.summary();
        EXPECT_TRUE(planRepair(*member.open(), report).value().verdict.isClean());
        EXPECT_TRUE(deletionVerdict(*member.open(), 0).isClean());

        if (withholdFiles(member, random) != Withheld::Permission) continue;
        const CheckReport partial = check(*member.open()).value();
        EXPECT_EQ(partial.verdict.outcome(), VerdictOutcome::CannotTell) << partial.verdict.summary();
        EXPECT_TRUE(partial.predictions.empty());
    }
}

TEST(WithheldEvidence, ADamagedDirectoryIsNeverSoundBeyondItsDamage) {
    for (const unsigned seed : test::SeedRange(24)) {
        std::mt19937 random(seed);
        DirectoryBuilder member({.separateLogs = seed % 2 == 0});
        writeHistory(member, seed, 0, kHistorySteps, random);
        const Zxid damaged = member.create("/damaged");
        member.create("/last");

        const auto intact = member.open();
        const RecordPlace place = intact->placeOf(loggedPosition(*intact, damaged).value());
        member.overwrite(intact->files().logs[place.log].path, place.offset + 50, "?");
        ASSERT_EQ(check(*member.open()).value().verdict.outcome(), VerdictOutcome::Found);

        withholdFiles(member, random);
        const auto directory = member.open();
        const CheckReport report = check(*directory).value();
        const auto plan = planRepair(*directory, report);

        // The loss of only the newest log leaves no trace, so the verdict must state where the files end.
        for (const Verdict& verdict : {report.verdict, plan ? plan->verdict : Verdict()}) {
            if (verdict.outcome() != VerdictOutcome::NoneFound) continue;
            EXPECT_GT(directory->size(), 0U) << verdict.summary();
            EXPECT_LT(directory->lastZxid(), damaged) << verdict.summary();
            EXPECT_TRUE(namesZxid(verdict, directory->lastZxid())) << verdict.summary();
        }
        EXPECT_TRUE(!plan || !directory->files().logs.empty() || plan->mayLackLogs());
    }
}

TEST(WithheldEvidence, ALogThatWasCutWithinARecordIsNotSound) {
    for (const unsigned seed : test::SeedRange(12)) {
        std::mt19937 random(seed);
        DirectoryBuilder member;
        writeHistory(member, seed, 0, kHistorySteps, random);
        member.create("/last");

        const auto intact = member.open();
        const RecordPlace place = intact->placeOf(intact->size() - 1);
        const std::string log = intact->files().logs.back().path;
        member.truncate(log, place.offset + 12 + random() % place.bytes);
        const CheckReport report = check(*member.open()).value();
        EXPECT_NE(report.verdict.outcome(), VerdictOutcome::NoneFound) << report.verdict.summary();
        EXPECT_TRUE(planRepair(*member.open(), report).value().mayLackLogs());

        // A crash leaves the same record before preallocated space.
        member.truncate(log, place.offset + 4096);
        EXPECT_FALSE(check(*member.open()).value().verdict.hasOmission(kLogsEndEarly));
    }
}

TEST(WithheldEvidence, TheTransactionsThatARestoredMemberLacksAreCounted) {
    for (const unsigned seed : test::SeedRange(8)) {
        std::mt19937 random(seed);
        DirectoryBuilder restored, complete;
        for (DirectoryBuilder* const member : {&restored, &complete})
            writeHistory(*member, seed, 0, kHistorySteps, random);

        const auto lost = 2 + random() % 30;
        for (auto count = lost; count > 0; --count)
            complete.createSession();
        restored.newEpoch();
        restored.create("/new");

        const MemberComparison result = compareMembers({restored.open(), complete.open()}).value();
        EXPECT_NE(result.verdict.summary().english().find(std::to_string(lost) + " transactions"),
                  std::string::npos);
        EXPECT_NE(result.advice.english().find("acknowledged writes are missing"), std::string::npos);
    }
}

TEST(WithheldEvidence, FilesOutsideVersion2AreNotSound) {
    for (const unsigned seed : test::SeedRange(8)) {
        std::mt19937 random(seed);
        DirectoryBuilder member({.separateLogs = seed % 2 == 0});
        writeHistory(member, seed, 0, kHistorySteps, random);
        member.close();

        const auto inner = pathOf(random() % 2 == 0 ? member.snapshots() : member.logs());
        for (const auto& file : std::filesystem::directory_iterator(inner))
            std::filesystem::copy_file(file, inner.parent_path() / file.path().filename());
        std::filesystem::remove_all(inner);
        EXPECT_EQ(check(*member.open()).value().verdict.outcome(), VerdictOutcome::CannotTell);

        const std::string config = member.folder() + "/zoo.cfg";
        member.writeFile(config, "dataDir=" + member.path() + "\ndataLogDir=" + member.logDir());
        const auto configured = DataDirectory::open(findFiles({config}).value()).value();
        EXPECT_EQ(check(*configured).value().verdict.outcome(), VerdictOutcome::Found);
    }
}

TEST(WithheldEvidence, ADeletionIsNeverDeniedForTheTimeInWhichItHappened) {
    for (const unsigned seed : test::SeedRange(24)) {
        std::mt19937 random(seed);
        DirectoryBuilder member;
        const int before = 1 + static_cast<int>(random() % (kHistorySteps - 1));
        writeHistory(member, seed, 0, before, random);
        member.create("/needle");
        const Zxid deleted = member.remove("/needle");
        writeHistory(member, seed, before, kHistorySteps, random);

        withholdFiles(member, random);
        const auto directory = member.open();
        const Verdict verdict =
            deletionVerdict(*directory, findDeleted(*directory, "needle", {10}).value().size());
        if (verdict.outcome() != VerdictOutcome::NoneFound) continue;

        ASSERT_GT(directory->size(), 0U) << verdict.summary();
        const Zxid last = directory->zxidAt(directory->size() - 1);
        const bool isOutsideScope = (deleted < directory->zxidAt(0) && verdict.hasOmission("older-logs")) ||
                                    (deleted > last && namesZxid(verdict, last));
        // The zxids do not show how long an epoch was, so the loss of its last log leaves no trace.
        const bool endedItsEpoch =
            directory->countUpTo(Zxid(deleted.epoch() + 1, 0)) == directory->countUpTo(deleted);
        EXPECT_TRUE(isOutsideScope || (deleted < last && endedItsEpoch)) << verdict.summary();
    }
}

TEST(WithheldEvidence, HealthyMembersAgreeAndOnlyFaultyFilesMakeThemDiffer) {
    for (const unsigned seed : test::SeedRange(24)) {
        std::mt19937 random(seed);
        const BuilderOptions options{.digests = seed % 4 != 0};
        DirectoryBuilder one(options), other(options);
        writeHistory(one, seed, 0, kHistorySteps, random);
        writeHistory(other, seed, 0, kHistorySteps - static_cast<int>(random() % 10), random);
        const Verdict complete = compareMembers({one.open(), other.open()}).value().verdict;
        EXPECT_TRUE(complete.isClean()) << complete.summary();

        DirectoryBuilder& partial = random() % 2 == 0 ? one : other;
        const Withheld withheld = withholdFiles(partial, random);
        const Verdict verdict = compareMembers({one.open(), other.open()}).value().verdict;
        EXPECT_TRUE(withheld == Withheld::OneFile || !verdict.isClean()) << verdict.summary();
        if (verdict.outcome() != VerdictOutcome::Found) continue;

        EXPECT_EQ(withheld, Withheld::OneFile) << verdict.summary();
    }
}

TEST(WithheldEvidence, DivergedMembersNeverAgreeBeyondTheirDivergence) {
    enum class Fault { OtherTransaction, OtherSnapshot, LostLog };
    for (const unsigned seed : test::SeedRange(30)) {
        std::mt19937 random(seed);
        const BuilderOptions options{.digests = seed % 4 != 0};
        DirectoryBuilder good(options), bad(options);
        for (DirectoryBuilder* const member : {&good, &bad})
            writeHistory(*member, seed, 0, kHistorySteps, random);

        const auto fault = static_cast<Fault>(random() % 3);
        const Zxid diverged = good.create("/right");
        bad.roll();
        bad.setLogging(fault != Fault::OtherSnapshot);
        bad.create(fault == Fault::LostLog ? "/right" : "/wrong");
        if (fault == Fault::OtherSnapshot) bad.snapshot();
        bad.setLogging(true);
        bad.roll();
        for (DirectoryBuilder* const member : {&good, &bad})
            member->create("/later");
        if (fault == Fault::LostLog) std::filesystem::remove(pathOf(bad.logPath(diverged)));
        if (random() % 2 == 0) good.create("/ahead");
        EXPECT_EQ(compareMembers({good.open(), bad.open()}).value().verdict.outcome(), VerdictOutcome::Found);

        withholdFiles(random() % 2 == 0 ? good : bad, random);
        const Verdict verdict = compareMembers({good.open(), bad.open()}).value().verdict;
        if (verdict.outcome() != VerdictOutcome::NoneFound) continue;

        const Zxid shared = std::min(good.open()->lastZxid(), bad.open()->lastZxid());
        EXPECT_LT(shared, diverged) << verdict.summary();
        EXPECT_TRUE(namesZxid(verdict, shared)) << verdict.summary();
    }
}

} // namespace
} // namespace zk::inspect
