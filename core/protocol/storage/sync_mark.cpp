#include "storage/sync_mark.h"

#include "base/bytes.h"
#include "base/checksum.h"
#include "storage/epochs.h"

#include <array>
#include <utility>

namespace zk::storage {

namespace {

constexpr std::int32_t kMarkMagic = 0x56564C53, kMarkVersion = 1;
// The offsets of the fields.
constexpr std::size_t kMarkZxid = 8, kMarkAccepted = 16, kMarkCurrent = 24, kMarkFlags = 32,
                      kMarkChecksum = 36;
using MarkBytes = std::array<char, 40>;

std::string syncMarkPath(const std::string& logDir) {
    return logDir + "/" + std::string(kSyncMarkName);
}

MarkBytes encodeMark(const SyncMark& mark) {
    MarkBytes bytes{};
    storeBigEndian(bytes.data(), kMarkMagic);
    storeBigEndian(bytes.data() + sizeof kMarkMagic, kMarkVersion);
    storeBigEndian(bytes.data() + kMarkZxid, mark.zxid.value);
    storeBigEndian(bytes.data() + kMarkAccepted, mark.acceptedEpoch);
    storeBigEndian(bytes.data() + kMarkCurrent, mark.currentEpoch);
    storeBigEndian(bytes.data() + kMarkFlags, std::int32_t{mark.precedesLongWrite ? 1 : 0});
    storeBigEndian(bytes.data() + kMarkChecksum,
                   static_cast<std::uint32_t>(adler32(std::string_view(bytes.data(), kMarkChecksum))));
    return bytes;
}

// An invalid file counts as missing, because a standalone server starts with it.
Result<std::int64_t> epochOrNone(Disk& disk, const std::string& path) {
    const auto epoch = readEpoch(disk, path);
    if (epoch) return epoch->value_or(-1);
    if (epoch.error().code == Errc::Corrupt) return std::int64_t{-1};
    return epoch.error();
}

} // namespace

std::string separateLogsPath(const std::string& snapDir) {
    return snapDir + "/" + std::string(kSeparateLogsName);
}

Result<SyncMark> readSyncMark(Disk& disk, const std::string& snapDir, const std::string& logDir) {
    const auto accepted = epochOrNone(disk, snapDir + "/acceptedEpoch");
    if (!accepted) return accepted.error();
    const auto current = epochOrNone(disk, snapDir + "/currentEpoch");
    if (!current) return current.error();

    SyncMark unknown;
    unknown.acceptedEpoch = *accepted;
    unknown.currentEpoch = *current;
    const auto file = disk.openToRead(syncMarkPath(logDir));
    if (!file && file.error().code == Errc::Missing) {
        const auto existed = disk.exists(separateLogsPath(snapDir));
        if (!existed) return existed.error();
        unknown.isLost = *existed;
        return unknown;
    }
    if (!file) return file.error();

    unknown.exists = true;
    const auto bytes = (*file)->read(0, sizeof(MarkBytes));
    if (!bytes) return bytes.error();
    if (bytes->size() < sizeof(MarkBytes)) return unknown;

    SyncMark mark = unknown;
    mark.zxid = Zxid(loadBigEndian<std::int64_t>(bytes->data() + kMarkZxid));
    mark.precedesLongWrite = loadBigEndian<std::int32_t>(bytes->data() + kMarkFlags) != 0;

    // An epoch file that is missing or invalid is no evidence of a new leader, so any stored value matches
    // it.
    SyncMark stored = mark;
    if (*accepted < 0) stored.acceptedEpoch = loadBigEndian<std::int64_t>(bytes->data() + kMarkAccepted);
    if (*current < 0) stored.currentEpoch = loadBigEndian<std::int64_t>(bytes->data() + kMarkCurrent);

    // Encoding the mark again checks the version, the epochs and the checksum.
    const MarkBytes expected = encodeMark(stored);
    return *bytes == std::string_view(expected.data(), expected.size()) ? mark : unknown;
}

Result<void> flushSyncMark(Disk& disk, const std::string& logDir) {
    const auto file = disk.open(syncMarkPath(logDir));
    if (!file) return file.error();
    return (*file)->sync();
}

SyncMarkFile::SyncMarkFile(Disk& disk, std::string snapDir, std::string logDir, const SyncMark& stored)
    : disk_(disk), snapDir_(std::move(snapDir)), logDir_(std::move(logDir)), mark_(stored) {}

Result<void> SyncMarkFile::open() {
    if (file_) return {};

    auto file = mark_.exists ? disk_.open(syncMarkPath(logDir_)) : disk_.create(syncMarkPath(logDir_));
    if (!file) return file.error();
    if (!mark_.exists)
        if (auto done = disk_.syncDirectory(logDir_); !done) return done;
    if (auto done = recordSeparateLogs(); !done) return done;

    file_ = std::move(*file);
    mark_.exists = true;
    mark_.isLost = false;
    return {};
}

Result<void> SyncMarkFile::recordSeparateLogs() {
    if (snapDir_ == logDir_) return {};

    const auto exists = disk_.exists(separateLogsPath(snapDir_));
    if (!exists) return exists.error();
    return *exists ? Result<void>() : replaceFile(disk_, separateLogsPath(snapDir_), "1\n");
}

Result<void> SyncMarkFile::write(const SyncMark& mark) {
    if (auto done = open(); !done) return done;

    mark_ = mark;
    mark_.exists = true;
    const MarkBytes bytes = encodeMark(mark_);
    return file_->write(0, std::string_view(bytes.data(), bytes.size()));
}

Result<void> SyncMarkFile::writeDurably(const SyncMark& mark) {
    if (auto done = write(mark); !done) return done;
    return file_->sync();
}

} // namespace zk::storage
