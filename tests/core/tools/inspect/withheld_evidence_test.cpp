// Removes files from directories whose true state is known. A verdict may then stay right or become "cannot
// tell", but it must never be clean about what was removed.
#include "inspect/diverge.h"
#include "inspect/repair.h"
#include "inspect/versions.h"

#include "tests/core/tools/inspect/directory_builder.h"
#include "tests/seeds.h"

#include <gtest/gtest.h>

#include <algorithm>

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

// The ensemble discards the last `lost` transactions of `owner`, which then rejoins and receives a snapshot.
struct DiscardedWrites {
    DiscardedWrites(unsigned seed, std::mt19937& random) : lost(2 + random() % 30) {
        for (DirectoryBuilder* const member : {&owner, &leader})
            writeHistory(*member, seed, 0, kHistorySteps, random);
        kept = leader.last();
        for (auto count = lost; count > 0; --count) {
            owner.createSession();
            if (random() % 9 == 0) owner.snapshot();
        }
        leader.newEpoch();
        leader.create("/new");
        owner.close();
    }
    void rejoin() {
        const std::string snapshot = leader.snapshot();
        std::filesystem::copy_file(pathOf(snapshot), pathOf(owner.snapshots() + "/" + fileNameIn(snapshot)));
        const Zxid next = leader.create("/later");
        std::filesystem::copy_file(pathOf(leader.logPath(next)), pathOf(owner.logPath(next)));
    }
    MemberComparison compared() const { return compareMembers({owner.open(), leader.open()}).value(); }

    DirectoryBuilder owner, leader;
    std::uint64_t lost;
    Zxid kept;
};

TEST(WithheldEvidence, DiscardedTransactionsAreReportedAlikeAfterASnapshotHasReplacedThem) {
    for (const unsigned seed : test::SeedRange(12)) {
        std::mt19937 random(seed);
        DiscardedWrites members(seed, random);
        const MemberComparison before = members.compared();
        members.rejoin();
        const MemberComparison after = members.compared();

        EXPECT_EQ(after.divergence.value().skippedCount, members.lost);
        EXPECT_EQ(after.divergence.value().zxid, members.kept.next());
        EXPECT_EQ(after.verdict.summary(), before.verdict.summary());
        EXPECT_EQ(after.advice, before.advice);
    }
}

TEST(WithheldEvidence, MembersNeverAgreeWhileAFileShowsADiscardedTransaction) {
    for (const unsigned seed : test::SeedRange(40)) {
        std::mt19937 random(seed);
        DiscardedWrites members(seed, random);
        members.rejoin();

        // Each step deletes the oldest log of a member, as a purge does.
        for (;;) {
            DirectoryBuilder& purged = random() % 2 == 0 ? members.owner : members.leader;
            const std::vector<DataFile> logs = findFiles(purged.location()).value().logs;
            if (logs.size() == 1) break;
            std::filesystem::remove(pathOf(logs.front().path));

            const auto owner = members.owner.open();
            const auto isDiscarded = [&members](Zxid zxid) {
                return zxid > members.kept && zxid.epoch() == members.kept.epoch();
            };
            const bool hasTrace = owner->zxidAt(0).epoch() <= members.kept.epoch() ||
                                  std::ranges::any_of(owner->files().snapshots, isDiscarded, &DataFile::zxid);
            const Verdict verdict = members.compared().verdict;
            EXPECT_TRUE(!hasTrace || verdict.outcome() != VerdictOutcome::NoneFound) << verdict.summary();
        }
    }
}

TEST(WithheldEvidence, AFaultyMemberDoesNotHideTheLossBetweenTwoOthers) {
    for (const unsigned seed : test::SeedRange(6)) {
        std::mt19937 random(seed);
        DiscardedWrites members(seed, random);
        if (seed % 2 == 0) members.rejoin();
        DirectoryBuilder faulty;
        faulty.create("/wrong");

        const MemberComparison result =
            compareMembers({faulty.open(), members.owner.open(), members.leader.open()}).value();
        EXPECT_EQ(result.divergence.value().kind, Divergence::Kind::Transaction);
        EXPECT_NE(result.verdict.summary().english().find(std::to_string(members.lost) + " transactions"),
                  std::string::npos);
        EXPECT_NE(result.advice.english().find("acknowledged writes are missing"), std::string::npos);
    }
}

TEST(WithheldEvidence, LaterChangesAreCompleteOrUnknown) {
    for (const unsigned seed : test::SeedRange(40)) {
        std::mt19937 random(seed);
        DirectoryBuilder member;
        writeHistory(member, seed, 0, kHistorySteps / 2, random);
        const Zxid then = member.last();
        member.snapshot();
        writeHistory(member, seed, kHistorySteps / 2, kHistorySteps, random);
        member.snapshot();

        const auto marksAfter = [&] { return LaterChanges::of(PastTree::at(member.open(), then).value()); };
        const std::size_t changed = marksAfter().value()->markOf("/").changedBelow;

        member.close();
        const Files files = findFiles(member.location()).value();
        for (const DataFile& log : files.logs)
            if (random() % 2 == 0) std::filesystem::remove(pathOf(log.path));
        const auto marks = marksAfter();
        EXPECT_TRUE(!marks || (*marks)->markOf("/").changedBelow == changed) << "seed " << seed;
    }
}

TEST(WithheldEvidence, AFolderHasTheVerdictOfItsConfiguration) {
    enum class Fault { None, LogsCopied, LogsMoved, NoServerId, UnlistedServerId };
    for (const unsigned seed : test::SeedRange(15)) {
        std::mt19937 random(seed);
        DirectoryBuilder member({.separateLogs = true});
        writeHistory(member, seed, 0, kHistorySteps, random);
        member.close();

        const auto fault = static_cast<Fault>(seed % 5);
        const Files files = findFiles(member.location()).value();
        for (const DataFile& log : files.logs) {
            const std::filesystem::path from = pathOf(log.path),
                                        to = pathOf(member.snapshots()) / from.filename();
            if (fault == Fault::LogsCopied) std::filesystem::copy(from, to);
            if (fault == Fault::LogsMoved) std::filesystem::rename(from, to);
        }
        if (fault != Fault::NoServerId)
            member.writeFile(member.path() + "/myid", fault == Fault::UnlistedServerId ? "7" : "2");

        const std::string config = member.folder() + "/zoo.cfg";
        const std::string home = random() % 2 == 0 ? member.folder() : "/no/such/home";
        std::string servers = "server.1=a:1:2\nserver.2=b:1:2\n";
        if (seed % 2 == 1) {
            member.writeFile(member.folder() + "/servers", servers);
            servers = "dynamicConfigFile=" + home + "/servers\n";
        }
        member.writeFile(config,
                         ("dataDir=" + home + "/data\ndataLogDir=" + home + "/logs\n").append(servers));
        const DirectoryBuilder elsewhere;
        const std::string copy = elsewhere.folder() + "/copy";
        std::filesystem::copy(pathOf(member.folder()), pathOf(copy),
                              std::filesystem::copy_options::recursive);

        for (const std::string& path : {config, member.folder(), copy}) {
            const CheckReport report = check(*DataDirectory::open(findFiles({path}).value()).value()).value();
            EXPECT_EQ(report.verdict.isClean(), fault == Fault::None) << path << report.verdict.summary();
            for (const StartPrediction& each : report.predictions)
                EXPECT_TRUE(!each.member ||
                            (each.outcome == StartPrediction::Outcome::Fails) == (fault != Fault::None));
        }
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

// Every value and ACL in the history differs from the empty value and the open ACL of a substitute.
void writeProtectedHistory(DirectoryBuilder& member, std::mt19937& random) {
    const auto aclOf = [](int step) {
        return std::vector<jute::Acl>{{jute::kPermAll, {"ip", "10.0.0." + std::to_string(step)}}};
    };
    std::vector<std::string> paths{"/app"};
    member.create("/app", "root", aclOf(0));
    for (int step = 1; step <= kHistorySteps; ++step) {
        const std::string path = paths[random() % paths.size()], value = std::to_string(step);
        switch (random() % 4) {
        case 0: member.setData(path, value); break;
        case 1: member.setAcl(path, aclOf(step)); break;
        default: member.create(paths.emplace_back(tree::join(path, value)), value, aclOf(step));
        }
        if (random() % 9 == 0) member.snapshot();
        if (random() % 4 == 0) member.roll();
    }
    member.writeSyncMark(member.last());
    member.close();
}

TEST(WithheldEvidence, AnExportIsCompleteOrMarkedAndInventsNothing) {
    for (const unsigned seed : test::SeedRange(60)) {
        std::mt19937 random(seed);
        DirectoryBuilder member({.digests = seed % 4 != 0});
        writeProtectedHistory(member, random);
        const Files files = findFiles(member.location()).value();
        for (const auto* const kind : {&files.logs, &files.snapshots})
            for (const DataFile& file : *kind)
                if (random() % 2 == 0) std::filesystem::remove(pathOf(file.path));
        if (!findFiles(member.location())) continue;

        const auto directory = member.open();
        const auto past = PastTree::at(directory, directory->lastZxid()).value();
        const auto copy = past->subtree("/app", {}, PastTree::Chosen::ByTime);
        const bool isComplete = past->verdict(PastTree::Chosen::ByTime).isClean();
        ASSERT_TRUE(copy || !isComplete);
        if (!copy) continue;

        EXPECT_EQ(subtrees::omittedPaths(*copy).contains("/app"), !isComplete);
        EXPECT_TRUE(!isComplete || copy->znodes.size() == member.tree().find("/app")->descendantCount() + 1);
        for (const acts::Image& znode : copy->znodes) {
            EXPECT_NE(znode.bytes.value_or(""), "") << znode.path;
            EXPECT_NE(znode.acl, DirectoryBuilder::openAcl()) << znode.path;
            EXPECT_TRUE(!isComplete || znode.bytes == Buffer(member.tree().find(znode.path)->data()));
        }
    }
}

TEST(WithheldEvidence, ARepairedCopyIsSoundUntilItsFilesChange) {
    for (const unsigned seed : test::SeedRange(8)) {
        std::mt19937 random(seed);
        DirectoryBuilder member;
        writeHistory(member, seed, 0, kHistorySteps, random);
        const auto original = member.open();
        const std::string copy = member.folder() + "/copy";
        repairInto(*original, planRepair(*original, check(*original).value()).value(), copy).value();

        const auto opened = [&copy] { return DataDirectory::open(findFiles({copy}).value()).value(); };
        EXPECT_TRUE(check(*opened()).value().verdict.isClean());
        EXPECT_TRUE(
            PastTree::at(opened(), member.last()).value()->verdict(PastTree::Chosen::ByTime).isClean());

        // A server that starts on the copy rewrites or adds a file, and may keep its logs elsewhere.
        const std::string folder = copy + "/version-2/";
        const auto snapshot = pathOf(opened()->files().snapshots.front().path);
        switch (seed % 4) {
        case 0: std::filesystem::remove(pathOf(folder + "repaired")); break;
        case 1: member.overwrite(folder + "repaired", 0, "2"); break;
        case 2: member.writeFile(folder + "lastSynced", ""); break;
        default:
            std::filesystem::last_write_time(snapshot, std::filesystem::last_write_time(snapshot) +
                                                           std::chrono::seconds(2));
        }
        EXPECT_TRUE(check(*opened()).value().verdict.hasOmission(kNoLogs));
    }
}

} // namespace
} // namespace zk::inspect
