#include "storage/sync_mark.h"

#include "base/assert.h"
#include "base/bytes.h"
#include "base/checksum.h"
#include "storage/epochs.h"

#include <algorithm>
#include <array>
#include <bit>
#include <optional>
#include <utility>

namespace zk::storage {

namespace {

constexpr std::int32_t kMarkMagic = 0x56564C53, kMarkVersion = 2;
// The offsets of the fields.
constexpr std::size_t kMarkZxid = 8, kMarkAccepted = 16, kMarkCurrent = 24, kMarkFlags = 32,
                      kMarkGeneration = 36, kMarkPlace = 44, kMarkChecksum = 52, kMarkChecksumInVersion1 = 36;
constexpr std::int32_t kLongWriteFlag = 1, kFinalFlag = 2, kSecondFlag = 4;
using MarkBytes = std::array<char, 56>;

// The contents of a valid file. Its mark has the epochs that were stored.
struct StoredMark {
    SyncMark mark;
    std::optional<std::uint64_t> place; // It is empty in version 1.
};

Result<void> writeMark(File& file, const SyncMark& mark, std::uint64_t place) {
    const std::int32_t flags = (mark.precedesLongWrite ? kLongWriteFlag : 0) |
                               (mark.isFinal ? kFinalFlag : 0) | (mark.isSecond ? kSecondFlag : 0);

    MarkBytes bytes{};
    storeBigEndian(bytes.data(), kMarkMagic);
    storeBigEndian(bytes.data() + sizeof kMarkMagic, kMarkVersion);
    storeBigEndian(bytes.data() + kMarkZxid, mark.zxid.value);
    storeBigEndian(bytes.data() + kMarkAccepted, mark.acceptedEpoch);
    storeBigEndian(bytes.data() + kMarkCurrent, mark.currentEpoch);
    storeBigEndian(bytes.data() + kMarkFlags, flags);
    storeBigEndian(bytes.data() + kMarkGeneration, mark.generation);
    storeBigEndian(bytes.data() + kMarkPlace, place);
    storeBigEndian(bytes.data() + kMarkChecksum,
                   static_cast<std::uint32_t>(adler32(std::string_view(bytes.data(), kMarkChecksum))));

    return file.write(0, std::string_view(bytes.data(), bytes.size()));
}

std::optional<StoredMark> decodeMark(std::string_view bytes) {
    if (bytes.size() < kMarkZxid || loadBigEndian<std::int32_t>(bytes.data()) != kMarkMagic) return {};
    const auto version = loadBigEndian<std::int32_t>(bytes.data() + sizeof kMarkMagic);
    if (version != 1 && version != kMarkVersion) return {};

    const std::size_t checksum = version == 1 ? kMarkChecksumInVersion1 : kMarkChecksum;
    if (bytes.size() < checksum + sizeof(std::uint32_t)) return {};
    if (loadBigEndian<std::uint32_t>(bytes.data() + checksum) != adler32(bytes.substr(0, checksum)))
        return {};

    StoredMark stored;
    SyncMark& mark = stored.mark;
    mark.zxid = Zxid(loadBigEndian<std::int64_t>(bytes.data() + kMarkZxid));
    mark.acceptedEpoch = loadBigEndian<std::int64_t>(bytes.data() + kMarkAccepted);
    mark.currentEpoch = loadBigEndian<std::int64_t>(bytes.data() + kMarkCurrent);

    const auto flags = loadBigEndian<std::int32_t>(bytes.data() + kMarkFlags);
    mark.precedesLongWrite = (flags & kLongWriteFlag) != 0;
    mark.isFinal = (flags & kFinalFlag) != 0;
    mark.isSecond = (flags & kSecondFlag) != 0;
    if (version == 1) return stored;

    mark.generation = loadBigEndian<std::int64_t>(bytes.data() + kMarkGeneration);
    stored.place = loadBigEndian<std::uint64_t>(bytes.data() + kMarkPlace);
    return stored;
}

// A hard link is the same file in another directory, and a restored file is another file in the same one.
Result<std::uint64_t> placeOfMark(Disk& disk, const std::string& directory, const char* suffix = "") {
    const auto folder = disk.identify(directory);
    if (!folder) return folder.error();
    const auto file = disk.identify(syncMarkPath(directory) + suffix);
    if (!file) return file.error();
    return std::rotl(*folder, 32) ^ *file;
}

// An invalid file counts as missing, because a standalone server starts with it.
Result<std::int64_t> epochOrNone(Disk& disk, const std::string& path) {
    const auto epoch = readEpoch(disk, path);
    if (epoch) return epoch->value_or(-1);
    if (epoch.error().code == Errc::Corrupt) return std::int64_t{-1};
    return epoch.error();
}

// `mark` is the result for a missing file, and has the present epochs.
Result<SyncMark> readMark(Disk& disk, const std::string& directory, SyncMark mark) {
    const auto file = disk.openToRead(syncMarkPath(directory));
    if (!file && file.error().code == Errc::Missing) return mark;
    if (!file) return file.error();

    mark.exists = true;
    const auto bytes = (*file)->read(0, sizeof(MarkBytes));
    if (!bytes) return bytes.error();
    const std::optional<StoredMark> stored = decodeMark(*bytes);
    if (!stored) return mark;

    const auto place = placeOfMark(disk, directory);
    if (!place) return place.error();
    mark.isCopy = stored->place.value_or(*place) != *place;
    mark.isSecond = stored->mark.isSecond;
    mark.generation = stored->mark.generation;

    // An epoch file that is missing or invalid is no evidence of a new leader.
    const auto differs = [&](std::int64_t SyncMark::* epoch) {
        return mark.*epoch >= 0 && mark.*epoch != stored->mark.*epoch;
    };
    if (differs(&SyncMark::acceptedEpoch) || differs(&SyncMark::currentEpoch)) return mark;

    mark.zxid = stored->mark.zxid;
    mark.precedesLongWrite = stored->mark.precedesLongWrite;
    mark.isFinal = stored->mark.isFinal;
    return mark;
}

Result<void> removeIfPresent(Disk& disk, const std::string& path) {
    auto removed = disk.remove(path);
    if (!removed && removed.error().code == Errc::Missing) return {};
    return removed;
}

} // namespace

std::string syncMarkPath(const std::string& directory) {
    return directory + "/" + std::string(kSyncMarkName);
}

std::string separateLogsPath(const std::string& snapDir) {
    return snapDir + "/" + std::string(kSeparateLogsName);
}

// A copy of the first mark may come from another server, whose generations mean nothing here.
Zxid SyncMarks::secondZxid() const {
    return !first.isCopy && second.generation < first.generation ? Zxid() : second.zxid;
}

Zxid SyncMarks::lastZxid() const {
    return std::max(first.zxid, secondZxid());
}

Result<SyncMarks> readSyncMarks(Disk& disk, const std::string& snapDir, const std::string& logDir) {
    const auto accepted = epochOrNone(disk, snapDir + "/acceptedEpoch");
    if (!accepted) return accepted.error();
    const auto current = epochOrNone(disk, snapDir + "/currentEpoch");
    if (!current) return current.error();
    const auto hasSeparateLogsFile = disk.exists(separateLogsPath(snapDir));
    if (!hasSeparateLogsFile) return hasSeparateLogsFile.error();

    SyncMark missing;
    missing.acceptedEpoch = *accepted;
    missing.currentEpoch = *current;
    SyncMarks marks{snapDir, logDir, missing, missing, *hasSeparateLogsFile};

    const auto withSnapshots = readMark(disk, snapDir, missing);
    if (!withSnapshots) return withSnapshots.error();
    if (snapDir == logDir) {
        (withSnapshots->isSecond ? marks.second : marks.first) = *withSnapshots;
        return marks;
    }

    const auto withLogs = readMark(disk, logDir, missing);
    if (!withLogs) return withLogs.error();
    marks.first = *withLogs;
    marks.second = *withSnapshots;
    return marks;
}

Result<void> flushSyncMarks(Disk& disk, const std::string& snapDir, const std::string& logDir) {
    const auto first = disk.open(syncMarkPath(logDir));
    if (!first) return first.error();
    if (auto done = (*first)->sync(); !done || snapDir == logDir) return done;

    // If the server is replacing the bytes just now, another flush follows.
    const auto bytes = (*first)->read(0, sizeof(MarkBytes));
    if (!bytes) return bytes.error();
    std::optional<StoredMark> stored = decodeMark(*bytes);
    if (!stored) return {};

    auto second = disk.open(syncMarkPath(snapDir));
    const bool isDeleted = !second && second.error().code == Errc::Missing;
    if (isDeleted) second = disk.create(syncMarkPath(snapDir));
    if (!second) return second.error();
    const auto previousBytes = (*second)->read(0, sizeof(MarkBytes));
    if (!previousBytes) return previousBytes.error();

    // A second mark that is ahead proves that the logs are outdated, and must remain.
    const auto rank = [](const SyncMark& mark) { return std::pair(mark.generation, mark.zxid); };
    const std::optional<StoredMark> previous = decodeMark(*previousBytes);
    if (previous && rank(previous->mark) > rank(stored->mark)) return {};

    const auto place = placeOfMark(disk, snapDir);
    if (!place) return place.error();

    stored->mark.isSecond = true;
    if (auto done = writeMark(**second, stored->mark, *place); !done) return done;
    if (auto done = (*second)->sync(); !done || !isDeleted) return done;
    return disk.syncDirectory(snapDir);
}

SyncMarkWriter::SyncMarkWriter(Disk& disk, SyncMarks stored) : disk_(disk), marks_(std::move(stored)) {}

// Creates an empty file, unless `mark` is final. The rename leaves no moment without a mark, in which a torn
// log would count as another program's.
Result<void> SyncMarkWriter::replaceIn(const std::string& directory, const SyncMark& mark) {
    const std::string path = syncMarkPath(directory);
    auto file = disk_.create(path + ".tmp");
    if (!file) return file.error();

    if (mark.isFinal) {
        const auto place = placeOfMark(disk_, directory, ".tmp");
        if (!place) return place.error();
        if (auto done = writeMark(**file, mark, *place); !done) return done;
        if (auto done = (*file)->sync(); !done) return done;
    }

    file->reset();
    if (auto done = disk_.rename(path + ".tmp", path); !done) return done;
    return disk_.syncDirectory(directory);
}

// A copy is replaced, because it may be a hard link to another server's mark. So is a file that belongs to
// another user.
Result<SyncMarkWriter::OpenMark> SyncMarkWriter::openIn(const std::string& directory,
                                                        const SyncMark& stored) {
    const std::string path = syncMarkPath(directory);
    OpenMark opened;
    if (stored.exists && !stored.isCopy)
        if (auto file = disk_.open(path)) opened.file = std::move(*file);

    if (opened.file == nullptr) {
        if (auto done = replaceIn(directory, {}); !done) return done.error();

        auto file = disk_.open(path);
        if (!file) return file.error();
        opened.file = std::move(*file);
    }

    const auto place = placeOfMark(disk_, directory);
    if (!place) return place.error();
    opened.place = *place;
    return opened;
}

Result<void> SyncMarkWriter::recreateIfDeleted() {
    const auto exists = disk_.exists(syncMarkPath(marks_.logDir));
    if (!exists) return exists.error();
    if (*exists) return {};

    auto created = openIn(marks_.logDir, {});
    if (!created) return created.error();
    first_ = std::move(*created);
    return {};
}

Result<void> SyncMarkWriter::open() {
    if (isOpen()) return {};

    auto first = openIn(marks_.logDir, marks_.first);
    if (!first) return first.error();
    first_ = std::move(*first);

    SyncMark& mark = marks_.first;
    mark.exists = true;
    mark.isCopy = mark.isFinal = mark.isSecond = false;
    mark.generation = std::max(mark.generation, marks_.second.generation);
    if (auto done = writeMark(*first_.file, mark, first_.place); !done) return done;
    if (auto done = updateSecond(!marks_.second.isSecond); !done) return done;

    if (!marks_.hasSeparateLogsFile) return {};
    return removeIfPresent(disk_, separateLogsPath(marks_.snapDir));
}

Result<void> SyncMarkWriter::write(const SyncMark& mark) {
    ZK_ASSERT(isOpen());
    if (auto done = recreateIfDeleted(); !done) return done;

    marks_.first = mark;
    return writeMark(*first_.file, mark, first_.place);
}

Result<void> SyncMarkWriter::writeDurably(const SyncMark& mark) {
    if (auto done = write(mark); !done) return done;
    return first_.file->sync();
}

Result<void> SyncMarkWriter::updateSecond(bool syncs) {
    if (marks_.snapDir == marks_.logDir) return {};

    // The file is not kept open, because flushSyncMarks() creates it again if it has been deleted.
    const auto second = openIn(marks_.snapDir, marks_.second);
    if (!second) return second.error();
    marks_.second.exists = true;
    marks_.second.isCopy = false;

    SyncMark mark = marks_.first;
    mark.isSecond = true;
    if (auto done = writeMark(*second->file, mark, second->place); !done || !syncs) return done;
    return second->file->sync();
}

Result<void> SyncMarkWriter::lower(Zxid zxid) {
    marks_.first.zxid = zxid; // A copy must not be stored in this place with its higher zxid.
    if (auto done = open(); !done) return done;

    ++marks_.first.generation;
    if (auto done = writeDurably(marks_.first); !done) return done;
    return updateSecond(true);
}

Result<void> SyncMarkWriter::finish(Zxid zxid) {
    first_ = {};

    SyncMark mark = marks_.first;
    mark.zxid = zxid;
    mark.isFinal = true;
    if (auto done = replaceIn(marks_.logDir, mark); !done || marks_.snapDir == marks_.logDir) return done;

    mark.isSecond = true;
    return replaceIn(marks_.snapDir, mark);
}

} // namespace zk::storage
