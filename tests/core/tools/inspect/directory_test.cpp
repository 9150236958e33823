// Finding a server's files, and reading logs that are intact, damaged, overlapping or changing.
#include "inspect/current_files.h"
#include "tests/core/tools/inspect/directory_builder.h"

#include "base/text_file.h"
#include "inspect/moment.h"

#include <gtest/gtest.h>

namespace zk::inspect {
namespace {

using DamageKinds = std::vector<Damage::Kind>;
using ZxidList = std::vector<Zxid>;

ZxidList indexedZxids(const DataDirectory& directory) {
    ZxidList zxids;
    const auto done = directory.scan(0, directory.size(), [&](Position position, const jute::Txn& txn) {
        EXPECT_EQ(directory.zxidAt(position), txn.header.zxid);
        zxids.push_back(txn.header.zxid);
        return true;
    });
    EXPECT_TRUE(done) << done.error().message();
    return zxids;
}

DamageKinds listedDamage(const DataDirectory& directory) {
    DamageKinds kinds;
    for (const Damage& damage : directory.damage())
        kinds.push_back(damage.kind);
    return kinds;
}

void createNumbered(DirectoryBuilder& builder, int count) {
    for (int number = 0; number < count; ++number)
        builder.create("/n" + hex(builder.last()), "value");
}

// Writes a log of deletions with these zxids into the builder's directory.
void writeDeletionLog(const DirectoryBuilder& builder, const ZxidList& zxids, std::int64_t timeMs = 1000,
                      std::uint64_t preallocate = 0) {
    const auto disk = storage::systemDisk();
    storage::LogWriter log(*disk, builder.logs(), preallocate, false);
    for (const Zxid zxid : zxids)
        log.append(zxid, jute::encode(jute::Txn{{1, 1, zxid, timeMs, 2}, jute::DeleteTxn{"/a"}, {}})).value();
    log.sync().value();
}

std::string whyNoFiles(const Location& location) {
    const auto files = findFiles(location);
    return files ? "found" : files.error().message();
}

void copyInspectedFiles(const std::string& from, const std::string& to) {
    std::filesystem::create_directories(pathOf(to).parent_path());
    std::filesystem::copy(pathOf(from), pathOf(to), std::filesystem::copy_options::recursive);
}

TEST(FindFiles, AcceptsEveryWayToNameADirectory) {
    DirectoryBuilder builder;
    createNumbered(builder, 2);
    builder.snapshot(storage::Compression::Gz);
    createNumbered(builder, 1);
    builder.writeFile(builder.path() + "/myid", "\xEF\xBB\xBF 7\r\n");
    builder.writeFile(builder.folder() + "/conf/zoo.cfg", "# A comment\r\nunknown=1\r\ndataDir = data/\r\n");

    for (const std::string& path :
         {builder.path(), builder.path() + "/", builder.snapshots(), builder.folder(),
          builder.folder() + "/conf/zoo.cfg", builder.folder() + "/conf"}) {
        SCOPED_TRACE(path);
        const Files files = findFiles({path}).value();
        EXPECT_EQ(files.name, fileNameIn(builder.folder()));
        EXPECT_EQ(files.myid, 7);
        EXPECT_EQ(files.snapshotDirectory, builder.snapshots());
        ASSERT_EQ(files.snapshots.size(), 2u);
        EXPECT_EQ(files.snapshots[1].zxid, Zxid(1, 2));
        ASSERT_EQ(files.logs.size(), 2u);
        EXPECT_GT(files.logs[1].bytes, 0u);
        EXPECT_GT(files.logs[1].modifiedMs, 1'600'000'000'000);
    }
}

TEST(FindFiles, TheConfigurationOfACopyDoesNotLeadToTheOriginal) {
    const DirectoryBuilder builder;
    const std::string copy = builder.folder() + "/copy";
    copyInspectedFiles(builder.path(), copy + "/data");

    for (const std::string& file : {copy + "/zoo.cfg", copy + "/conf/zoo.cfg"}) {
        builder.writeFile(file, "dataDir=" + builder.path());
        const auto files = findFiles({file});
        ASSERT_FALSE(files);
        EXPECT_NE(files.error().message().find(copy + "/data"), std::string::npos);

        builder.writeFile(file, "dataDir=" + copy + "/data");
        EXPECT_EQ(findFiles({file}).value().snapshotDirectory, copy + "/data/version-2");
    }
}

TEST(FindFiles, FindsSeparateLogs) {
    DirectoryBuilder builder({.separateLogs = true});
    createNumbered(builder, 1);
    builder.writeFile(builder.folder() + "/etc/a.cfg",
                      "dataDir=" + builder.path() + "\ndataLogDir=" + builder.logDir());
    for (const Location& location :
         {builder.location(), Location{builder.path(), builder.logs()}, Location{builder.folder()},
          Location{builder.folder() + "/etc/a.cfg"},
          Location{builder.snapshots() + "/snapshot.0", builder.logPath(Zxid(1, 1))}}) {
        const Files files = findFiles(location).value();
        EXPECT_EQ(files.snapshots.size(), 1u);
        EXPECT_EQ(files.logs.size(), 1u);
        EXPECT_EQ(files.logDirectory, builder.logs());
    }
    EXPECT_TRUE(findFiles({builder.path()}).value().logs.empty());
}

TEST(FindFiles, IdentifiesRenamedFilesByTheirContents) {
    for (const bool digests : {true, false})
        for (const auto method :
             {storage::Compression::None, storage::Compression::Gz, storage::Compression::Snappy}) {
            if (!storage::isBuilt(method)) continue;
            DirectoryBuilder builder({.digests = digests});
            builder.createSession();
            builder.create("/large", std::string(600'000, 'x'), {{1, {"ip", "10.0.0.1"}}});
            const Zxid changed = builder.setData("/large", std::string(600'000, 'y'));
            const Zxid last = builder.closeSession();

            const std::string renamed = builder.folder() + "/download (1)";
            copyInspectedFiles(builder.snapshot(method), renamed);
            const Files files = findFiles({renamed}).value();
            ASSERT_EQ(files.snapshots.size(), 1u);
            EXPECT_TRUE(files.singleFile && files.snapshots[0].renamed && files.logs.empty());
            EXPECT_EQ(files.snapshots[0].zxid, digests ? last : changed);
            EXPECT_TRUE(isCancelled(findFiles({renamed}, [](const Progress&) { return false; }).error()));
        }

    DirectoryBuilder builder;
    createNumbered(builder, 2);
    copyInspectedFiles(builder.logPath(Zxid(1, 1)), builder.folder() + "/copy.bak");
    const Files files = findFiles({builder.folder() + "/copy.bak"}).value();
    EXPECT_EQ(files.logs.at(0).zxid, Zxid(1, 1));
    EXPECT_EQ(DataDirectory::open(files).value()->size(), 2u);
}

TEST(FindFiles, ChoosesTheMostRecentServerOfALab) {
    DirectoryBuilder builder;
    const std::string lab = builder.folder() + "/lab";
    createNumbered(builder, 2);
    copyInspectedFiles(builder.path(), lab + "/server1/data");
    copyInspectedFiles(builder.path(), lab + "/server10/data");
    createNumbered(builder, 1);
    copyInspectedFiles(builder.path(), lab + "/server2/data");
    builder.writeFile(lab + "/server2/zoo.cfg", "dataDir=/before/the/move/server2/data");
    builder.writeFile(lab + "/server3/zoo.cfg", "dataDir=" + lab + "/server3/data");
    EXPECT_EQ(findFiles({lab}).value().name, "lab/server2");
    const std::vector<Files> members = findMembers({lab}).value();
    ASSERT_EQ(members.size(), 3u);
    EXPECT_EQ(members[2].name, "lab/server10");
    EXPECT_EQ(findFiles({lab + "/server2"}).value().name, "server2");
    EXPECT_EQ(findFiles({lab + "/server2/zoo.cfg"}).value().logs.size(), 1u);
}

TEST(FindFiles, NamesTheMembersInAFolder) {
    const DirectoryBuilder builder;
    const std::string ensemble = builder.folder() + "/ensemble";
    for (const char* const member : {"/zk2/data", "/zk1/data"})
        copyInspectedFiles(builder.path(), ensemble + member);
    builder.writeFile(ensemble + "/notes/readme.txt", "hello");

    EXPECT_TRUE(whyNoFiles({ensemble}).ends_with(": zk1, zk2.")) << whyNoFiles({ensemble});
}

TEST(FindFiles, ExplainsWhatIsWrong) {
    const DirectoryBuilder builder({.firstSnapshot = false});
    const std::string folder = builder.folder();
    builder.writeFile(folder + "/notes.txt", "hello");
    builder.writeFile(folder + "/other.cfg", "dataDir=/no/such/directory");
    builder.writeFile(folder + "/data.zip", "PK\3\4");
    std::filesystem::remove(builder.snapshots() + "/currentEpoch"); // It would prove that data is lost.
    const std::pair<Location, std::string> cases[] = {
        {{folder + "/missing"}, "does not exist"},
        {{builder.path(), folder + "/missing"}, "does not exist"},
        {{builder.path()}, "contains no ZooKeeper snapshots or transaction logs"},
        {{folder + "/notes.txt"}, "is not a ZooKeeper snapshot"},
        {{folder + "/other.cfg"}, "sets dataDir to \"/no/such/directory\""},
        {{folder + "/data.zip"}, "is an archive"}};
    for (const auto& [location, expected] : cases)
        EXPECT_NE(whyNoFiles(location).find(expected), std::string::npos) << whyNoFiles(location);
}

TEST(LogIndex, DescribesEachTransactionAcrossLogsAndEpochs) {
    DirectoryBuilder builder;
    builder.create("/a");
    for (int number = 0; number < 2500; ++number)
        builder.setData("/a", "v");
    builder.snapshot();
    builder.newEpoch();
    builder.advance(std::int64_t{100} * 24 * 3600 * 1000).as(0x77).createEphemeral("/e");
    const WallTime closed = builder.advance(std::int64_t{100} * 24 * 3600 * 1000).now();
    builder.closeSession();
    builder.multi({builder.part(jute::OpCode::Check, jute::CheckVersionTxn{"/a", 2500}),
                   builder.part(jute::OpCode::Delete, jute::DeleteTxn{"/e"})});

    const auto directory = builder.open();
    ASSERT_EQ(directory->size(), 2504u);
    EXPECT_EQ(indexedZxids(*directory).size(), 2504u);
    EXPECT_TRUE(directory->damage().empty() && directory->gaps().empty());
    EXPECT_EQ(directory->lastZxid(), Zxid(2, 3));
    EXPECT_EQ(directory->timeAt(2502).ms, closed.ms);
    EXPECT_EQ(directory->typeAt(2502), jute::OpCode::CloseSession);
    EXPECT_EQ(directory->countUpTo(Zxid(1, 0)), 0u);
    EXPECT_EQ(directory->countUpTo(Zxid(1, 1025)), 1025u);
    EXPECT_EQ(directory->countUpTo(Zxid(2, 0)), 2501u);
    EXPECT_EQ(directory->candidatesFor("/e"), (std::vector<Position>{2501, 2502, 2503}));
    for (const Position position : {0u, 1023u, 1024u, 2500u, 2503u})
        EXPECT_EQ(directory->placeOf(position).bytes, jute::encode(directory->read(position).value()).size());
}

TEST(LogIndex, FindsTimesWhenAClockWasSetBack) {
    DirectoryBuilder builder;
    for (const std::int64_t ms : {5000, 9000, 7000, 12'000})
        builder.at({ms}).createSession();
    const auto directory = builder.open();
    EXPECT_EQ(directory->lastAt({4999}), std::nullopt);
    EXPECT_EQ(directory->lastAt({6999}), 0u);
    EXPECT_EQ(directory->lastAt({9000}), 2u);
    EXPECT_EQ(directory->lastAt({99'000}), 3u);
}

TEST(LogIndex, LosesOnlyTheRecordInWhichAByteIsDamaged) {
    DirectoryBuilder builder;
    createNumbered(builder, 3);
    const auto intact = builder.open();
    const RecordPlace second = intact->placeOf(1);
    const std::string log = builder.logPath(Zxid(1, 1)), bytes = readBytes(log, kMiB).value();

    for (std::uint64_t at = second.offset; at < intact->placeOf(2).offset; ++at) {
        SCOPED_TRACE(at);
        builder.overwrite(log, at, std::string(1, static_cast<char>(bytes[at] ^ 0x10)));
        const auto directory = builder.open();

        ASSERT_EQ(indexedZxids(*directory), (ZxidList{Zxid(1, 1), Zxid(1, 3)}));
        ASSERT_EQ(directory->damage().size(), 1u);
        const Damage& damage = directory->damage()[0];
        EXPECT_EQ(damage.offset, second.offset);
        EXPECT_EQ(damage.bytes, second.bytes + 13u);
        EXPECT_EQ(damage.next, 1u);
        ASSERT_EQ(directory->gaps().size(), 1u);
        EXPECT_EQ(directory->gaps()[0].before, Zxid(1, 3));

        builder.overwrite(log, 0, bytes);
    }
}

TEST(LogIndex, ContinuesAfterAHoleAndABadHeader) {
    DirectoryBuilder builder;
    builder.create("/a");
    builder.setData("/a", std::string(3 << 20, 'x'));
    builder.remove("/a");
    const RecordPlace large = builder.open()->placeOf(1);
    builder.overwrite(builder.logPath(Zxid(1, 1)), large.offset, std::string(large.bytes + 13, '\0'));
    builder.overwrite(builder.logPath(Zxid(1, 1)), 0, "junk");
    builder.writeFile(builder.logPath(Zxid(1, 4)), "");
    std::filesystem::create_directory(pathOf(builder.logPath(Zxid(1, 5))));
    const auto directory = builder.open();
    EXPECT_EQ(indexedZxids(*directory), (ZxidList{Zxid(1, 1), Zxid(1, 3)}));
    const DamageKinds kinds = listedDamage(*directory);
    ASSERT_EQ(kinds.size(), 4u);
    EXPECT_EQ(DamageKinds(kinds.begin(), kinds.end() - 1),
              (DamageKinds{Damage::Kind::BadHeader, Damage::Kind::BadLength, Damage::Kind::NoHeader}));
}

TEST(LogIndex, DoesNotTakeRecordsInsideADamagedValueForTransactions) {
    DirectoryBuilder other({.epoch = 9}), builder;
    createNumbered(other, 2);
    builder.create("/backup", readBytes(other.logPath(Zxid(9, 1)), kMiB).value());
    builder.remove("/backup");
    builder.overwrite(builder.logPath(Zxid(1, 1)), 28, "damage");
    EXPECT_EQ(indexedZxids(*builder.open()), ZxidList{Zxid(1, 2)});
}

TEST(LogIndex, SkipsARecordThatIsNotATransaction) {
    DirectoryBuilder builder;
    builder.createSession();
    builder.add(jute::OpCode::GetData, jute::ErrorTxn{});
    builder.createSession();
    const auto directory = builder.open();
    EXPECT_EQ(listedDamage(*directory), DamageKinds{Damage::Kind::Undecodable});
    EXPECT_EQ(directory->gaps().size(), 1u);
}

TEST(LogIndex, MarksAGapAtANewEpochOnlyIfSomethingWasLost) {
    const DirectoryBuilder builder;
    writeDeletionLog(builder, {Zxid(1, 1), Zxid(1, 2)}, 1000, 8192);
    writeDeletionLog(builder, {Zxid(2, 1)});
    builder.writeFile(builder.snapshots() + "/snapshot.200000000", "");
    EXPECT_TRUE(builder.open()->gaps().empty());
    EXPECT_EQ(zxidBefore(*builder.open(), Zxid(2, 1)), Zxid(1, 2));

    // The leader sent a snapshot instead of the rest of the epoch.
    builder.writeFile(builder.snapshots() + "/snapshot.100000009", "");
    EXPECT_EQ(builder.open()->gaps().size(), 1u);
    EXPECT_EQ(zxidBefore(*builder.open(), Zxid(2, 1)), Zxid(2, 0));
    std::filesystem::remove(pathOf(builder.snapshots() + "/snapshot.100000009"));

    // The server crashed while it wrote the second record.
    const RecordPlace second = builder.open()->placeOf(1);
    builder.overwrite(builder.logPath(Zxid(1, 1)), second.offset + 20, std::string(100, '\0'));
    EXPECT_EQ(listedDamage(*builder.open()), DamageKinds{Damage::Kind::TornTail});
    EXPECT_TRUE(builder.open()->gaps().empty());

    // The file was cut short.
    builder.truncate(builder.logPath(Zxid(1, 1)), second.offset + 20);
    EXPECT_EQ(listedDamage(*builder.open()), DamageKinds{Damage::Kind::TornTail});
    EXPECT_EQ(builder.open()->gaps().size(), 1u);
}

TEST(LogIndex, ResolvesOverlappingLogs) {
    const struct {
        const char* name;
        ZxidList first, second;
        std::int64_t secondTimeMs;
        ZxidList expected;
    } cases[] = {
        {"repeated",
         {{1, 1}, {1, 2}, {1, 3}},
         {{1, 2}, {1, 3}, {1, 4}},
         1000,
         {{1, 1}, {1, 2}, {1, 3}, {1, 4}}},
        {"contained", {{1, 1}, {1, 2}, {1, 3}}, {{1, 2}}, 1000, {{1, 1}, {1, 2}, {1, 3}}},
        {"truncated", {{1, 1}, {1, 2}, {1, 3}}, {{1, 2}, {2, 1}}, 1000, {{1, 1}, {1, 2}, {2, 1}}},
        {"rewritten", {{1, 1}, {1, 2}, {1, 3}}, {{1, 2}}, 2000, {{1, 1}, {1, 2}}},
        {"left over from a truncation", {{1, 1}, {2, 1}}, {{1, 2}, {1, 3}}, 1000, {{1, 1}, {2, 1}}},
    };

    for (const auto& each : cases) {
        SCOPED_TRACE(each.name);
        const DirectoryBuilder builder({.firstSnapshot = false});
        writeDeletionLog(builder, each.first);
        writeDeletionLog(builder, each.second, each.secondTimeMs);

        const auto directory = builder.open();
        EXPECT_EQ(indexedZxids(*directory), each.expected);
        EXPECT_TRUE(directory->gaps().empty());
        EXPECT_EQ(directory->damage().at(0).kind, Damage::Kind::OutOfOrder);
        EXPECT_EQ(directory->timeAt(directory->size() - 1).ms, each.secondTimeMs);
    }
}

TEST(LogIndex, CountsTheDamageThatItDoesNotList) {
    const DirectoryBuilder builder({.firstSnapshot = false});
    ZxidList zxids(DataDirectory::kMostDamage + 4);
    zxids.front() = Zxid(1, 1);
    writeDeletionLog(builder, zxids);
    const auto directory = builder.open();
    EXPECT_EQ(directory->damage().size(), DataDirectory::kMostDamage);
    EXPECT_EQ(directory->unlistedDamage(), 3u);
}

TEST(LogIndex, ToleratesAServerThatWritesAndDeletesLogs) {
    DirectoryBuilder builder;
    createNumbered(builder, 3);
    const std::string log = builder.logPath(Zxid(1, 1)), bytes = readBytes(log, kMiB).value();
    const RecordPlace second = builder.open()->placeOf(1);
    builder.overwrite(log, second.offset + 20, std::string(bytes.size(), '\0'));
    // The second report comes after the reader has seen the incomplete record.
    int reports = 0;
    const auto directory = DataDirectory::open(findFiles(builder.location()).value(), [&](const Progress&) {
                               if (++reports == 2) builder.overwrite(log, 0, bytes);
                               return true;
                           }).value();
    EXPECT_EQ(directory->size(), 3u);
    EXPECT_TRUE(directory->damage().empty());

    builder.truncate(log, second.offset);
    EXPECT_TRUE(directory->read(0));
    EXPECT_NE(directory->read(1).error().message().find("has changed"), std::string::npos);
    builder.roll();
    builder.createSession();
    std::filesystem::remove(pathOf(log));
    EXPECT_FALSE(directory->read(0));
}

TEST(LogIndex, CanBeCancelled) {
    DirectoryBuilder builder;
    createNumbered(builder, 1);
    const OnProgress cancel = [](const Progress&) { return false; };
    EXPECT_TRUE(isCancelled(DataDirectory::open(findFiles(builder.location()).value(), cancel).error()));
    EXPECT_TRUE(isCancelled(
        builder.open()->scan(0, 1, [](Position, const jute::Txn&) { return true; }, cancel).error()));
}

TEST(CurrentFiles, AWriteIsDetectedEvenIfTheLogKeepsItsSizeAndTime) {
    DirectoryBuilder builder;
    const auto log = pathOf(builder.logPath(builder.create("/a")));
    std::filesystem::resize_file(log, 1 << 16);
    const auto modified = std::filesystem::last_write_time(log);
    const auto known = builder.open();
    EXPECT_EQ(readCurrentFiles(builder.location(), known).value(), known);

    builder.create("/b");
    std::filesystem::resize_file(log, 1 << 16);
    std::filesystem::last_write_time(log, modified);
    EXPECT_EQ(readCurrentFiles(builder.location(), known).value()->lastZxid(), builder.last());
    EXPECT_FALSE(requireUnchangedFiles(builder.location(), known));
}

} // namespace
} // namespace zk::inspect
