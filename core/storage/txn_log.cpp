#include "storage/txn_log.h"

#include "base/bytes.h"
#include "base/checksum.h"
#include "storage/compression.h"

#include <algorithm>
#include <charconv>
#include <cstring>

namespace zk::storage {

namespace {

constexpr std::int32_t kLogMagic = 0x5A4B4C47; // "ZKLG"
constexpr std::int32_t kLogVersion = 2;
constexpr std::size_t kLogHeader = 16;
constexpr std::size_t kHeaderUsed = 8;                   // magic and version; nobody reads the database id
constexpr std::size_t kRecordHeader = 12, kChecksum = 8; // which begins it
constexpr std::size_t kTxnHeader = 32;
constexpr std::size_t kZxidInTxn = 12, kTimeInTxn = 20;
constexpr char kEndOfRecord = 0x42;
constexpr std::uint64_t kReserveAhead = 4096;
constexpr std::size_t kWindow = 1 << 20;
constexpr std::uint64_t kSector = 512; // bytes that every drive writes all or none of
// One write holds what came while the one before it was synced. No disk takes so long, in milliseconds.
constexpr std::int64_t kLongestWriteMs = 60 * 1000;

std::string fileHeader() {
    std::string header(kLogHeader, '\0');
    storeBigEndian(header.data(), kLogMagic);
    storeBigEndian(header.data() + 4, kLogVersion);
    return header;
}

bool allZero(std::string_view bytes) {
    return bytes.empty() ||
           (bytes[0] == 0 && std::memcmp(bytes.data(), bytes.data() + 1, bytes.size() - 1) == 0);
}

// A record that begins at the start of `bytes`, if one does and is whole.
struct Record {
    enum class State { Whole, Torn, BadChecksum } state = State::Torn;
    Zxid zxid;
    std::string_view txn; // of a BadChecksum too
};

// One log being read, through a window over the file.
class LogReader {
  public:
    LogReader(File& file, std::string path, std::uint64_t size, LastWrite lastWrite)
        : file_(file), path_(std::move(path)), size_(size), lastWrite_(lastWrite) {}

    Result<LogScan> scan(const TakeRecord& take);
    // Whole records from `offset` on, which it moves along; false where the log ends well behind them.
    Result<bool> readOn(std::uint64_t& offset, std::size_t bytes, const TakeRecord& take);

  private:
    // Up to `size` bytes at `offset`: fewer only at the end of the file. Valid until the next call.
    Result<std::string_view> view(std::uint64_t offset, std::size_t size);
    Result<Record> recordAt(std::uint64_t offset);
    // Says what stands after the last whole record: nothing, a torn tail, or damage.
    Result<LogScan> finish(LogScan scan);
    // The offset of the first whole record, newer than `newerThan`, that begins after `offset`.
    Result<std::optional<std::uint64_t>> recordAfter(std::uint64_t offset, Zxid newerThan);
    Result<bool> zeroFrom(std::uint64_t offset);
    // Did a sector of the last write, from `from` up to `to`, never reach the disk?
    Result<bool> lacksSector(std::uint64_t from, std::uint64_t to);
    // The same for the sector in which a record begins, where that holds but a part of its checksum.
    Result<bool> lacksBeginning(std::uint64_t from, std::string_view txn);
    // May the records from `offset` on, up to the next that is not whole, have come in one write?
    Result<bool> isOneWrite(std::uint64_t offset);
    LogScan torn(LogScan scan) const {
        scan.torn = Core::tr("%1 ends with an incomplete record at offset %2", path_, scan.end);
        return scan;
    }
    Error corrupt(std::uint64_t offset, const Sentence& what) const {
        return {Errc::Corrupt, Core::tr("%1 is corrupt at offset %2: %3; %4", path_, offset, what, remedy())};
    }

    Error badChecksum(std::uint64_t offset) const {
        return corrupt(offset, Core::tr("the record's checksum does not match"));
    }

    File& file_;
    std::string path_;
    std::uint64_t size_;
    LastWrite lastWrite_;
    std::string window_;
    std::uint64_t windowAt_ = 0;
};

Result<std::string_view> LogReader::view(std::uint64_t offset, std::size_t size) {
    const std::uint64_t have = offset < size_ ? size_ - offset : 0;
    size = static_cast<std::size_t>(std::min<std::uint64_t>(size, have));
    if (offset < windowAt_ || offset + size > windowAt_ + window_.size()) {
        auto bytes = file_.read(offset, std::max(size, kWindow));
        if (!bytes) return bytes.error();
        window_ = std::move(*bytes);
        windowAt_ = offset;
        if (window_.size() < size)
            return Error{Errc::Io, Core::tr("%1 was truncated while it was being read", path_)};
    }
    return std::string_view(window_).substr(static_cast<std::size_t>(offset - windowAt_), size);
}

Result<Record> LogReader::recordAt(std::uint64_t offset) {
    const auto header = view(offset, kRecordHeader);
    if (!header) return header.error();
    if (header->size() < kRecordHeader) return Record{};
    const auto checksum = loadBigEndian<std::uint64_t>(header->data());
    const auto length = loadBigEndian<std::int32_t>(header->data() + 8);
    if (length <= 0 || offset + kRecordHeader + static_cast<std::uint64_t>(length) + 1 > size_)
        return Record{};
    const std::size_t whole = kRecordHeader + static_cast<std::size_t>(length) + 1;
    if (whole > kWindow) { // the mark first: a length that is garbage must not make us read a great deal
        const auto mark = file_.read(offset + whole - 1, 1);
        if (!mark) return mark.error();
        if (*mark != std::string_view(&kEndOfRecord, 1)) return Record{};
    }
    const auto bytes = view(offset, whole);
    if (!bytes) return bytes.error();
    if (bytes->back() != kEndOfRecord) return Record{};
    const auto txn = bytes->substr(kRecordHeader, static_cast<std::size_t>(length));
    if (adler32(txn) != checksum || txn.size() < kTxnHeader)
        return Record{Record::State::BadChecksum, {}, txn};
    return Record{Record::State::Whole, Zxid(loadBigEndian<std::int64_t>(txn.data() + kZxidInTxn)), txn};
}

Result<LogScan> LogReader::scan(const TakeRecord& take) {
    LogScan scan;
    const auto header = view(0, kLogHeader);
    if (!header) return header.error();
    const std::string usual = fileHeader();
    if (!header->starts_with(std::string_view(usual).substr(0, kHeaderUsed))) {
        // What a torn write leaves is a beginning of the header, and zeros.
        const std::string_view written = header->substr(0, header->find_last_not_of('\0') + 1);
        if (!usual.starts_with(written)) return corrupt(0, Core::tr("invalid transaction log header"));
        return finish(scan);
    }
    if (header->size() < kLogHeader) return finish(scan);
    scan.end = kLogHeader;
    for (;;) {
        const auto record = recordAt(scan.end);
        if (!record) return record.error();
        if (record->state == Record::State::Torn) return finish(scan);
        const std::uint64_t end = scan.end + kRecordHeader + record->txn.size() + 1;
        if (record->state == Record::State::BadChecksum) {
            const auto begins = lacksBeginning(scan.end, record->txn);
            if (!begins) return begins.error();
            const auto lacking = *begins ? isOneWrite(end) : lacksSector(scan.end, end);
            if (!lacking) return lacking.error();
            if (*lacking) return torn(scan);
            return badChecksum(scan.end);
        }
        if (auto done = take(record->zxid, record->txn, end); !done) return done.error();
        scan.end = end;
        scan.last = record->zxid;
    }
}

Result<bool> LogReader::readOn(std::uint64_t& offset, std::size_t bytes, const TakeRecord& take) {
    offset = std::max<std::uint64_t>(offset, kLogHeader);
    for (const std::uint64_t enough = offset + bytes; offset < enough;) {
        const auto record = recordAt(offset);
        if (!record) return record.error();
        if (record->state == Record::State::Torn) {
            const auto rest = view(offset, kRecordHeader);
            if (!rest) return rest.error();
            if (allZero(*rest)) return false;
            return Error{Errc::Corrupt, *torn({offset, {}, {}}).torn};
        }
        if (record->state == Record::State::BadChecksum) return badChecksum(offset);
        const std::uint64_t end = offset + kRecordHeader + record->txn.size() + 1;
        if (auto done = take(record->zxid, record->txn, end); !done) return done.error();
        offset = end;
    }
    return true;
}

Result<LogScan> LogReader::finish(LogScan scan) {
    const auto clean = zeroFrom(scan.end);
    if (!clean) return clean.error();
    if (*clean) return scan;
    const auto next = recordAfter(scan.end, scan.last.value_or(Zxid(-1)));
    if (!next) return next.error();
    if (!*next) return torn(scan);
    const auto lacking = lacksSector(scan.end, **next);
    if (!lacking) return lacking.error();
    if (*lacking) return torn(scan);
    return corrupt(scan.end,
                   Core::tr("the record is invalid, but a valid record follows at offset %1", **next));
}

// What is left of the checksum then still is that of the transaction.
Result<bool> LogReader::lacksBeginning(std::uint64_t from, std::string_view txn) {
    const std::uint64_t missing = kSector - from % kSector; // bytes
    if (lastWrite_ == LastWrite::Done || missing >= kChecksum) return false;
    const std::uint64_t left = adler32(txn) & (UINT64_MAX >> (8 * missing));
    const auto found = view(from, kChecksum);
    if (!found) return found.error();
    return loadBigEndian<std::uint64_t>(found->data()) == left;
}

// What is reserved for records is zeros until it is written. No record begins with so many of them as its
// checksum is long; so a sector of which less belongs to the record tells nothing here.
Result<bool> LogReader::lacksSector(std::uint64_t from, std::uint64_t to) {
    if (lastWrite_ == LastWrite::Done) return false;
    for (std::uint64_t at = from; at < to;) {
        const std::uint64_t end = (at / kSector + 1) * kSector;
        const auto bytes = view(at, static_cast<std::size_t>(end - at));
        if (!bytes) return bytes.error();
        if (bytes->size() >= kChecksum && allZero(*bytes)) return isOneWrite(to);
        at = end;
    }
    return false;
}

// A znode may hold a sector of zeros, too: what was written long after it tells damage to such a record from
// a hole.
Result<bool> LogReader::isOneWrite(std::uint64_t offset) {
    std::optional<std::int64_t> first; // the time of a transaction, in milliseconds
    for (;;) {
        const auto record = recordAt(offset);
        if (!record) return record.error();
        if (record->state != Record::State::Whole) return true;
        const auto time = loadBigEndian<std::int64_t>(record->txn.data() + kTimeInTxn);
        if (time - first.value_or(time) > kLongestWriteMs) return false;
        if (!first) first = time;
        offset += kRecordHeader + record->txn.size() + 1;
    }
}

Result<bool> LogReader::zeroFrom(std::uint64_t offset) {
    while (offset < size_) {
        const auto bytes = view(offset, kWindow);
        if (!bytes) return bytes.error();
        if (!allZero(*bytes)) return false;
        offset += bytes->size();
    }
    return true;
}

Result<std::optional<std::uint64_t>> LogReader::recordAfter(std::uint64_t offset, Zxid newerThan) {
    constexpr std::size_t kStep = kWindow - kRecordHeader;
    for (std::uint64_t at = offset + 1; at + kRecordHeader + kTxnHeader + 1 <= size_; at += kStep) {
        const auto bytes = file_.read(at, kWindow);
        if (!bytes) return bytes.error();
        if (allZero(*bytes)) continue;
        for (std::size_t index = 0; index < kStep && index + kRecordHeader <= bytes->size(); ++index) {
            // The checksum is a long of 32 bits: four zeros begin every record.
            if (loadBigEndian<std::uint32_t>(bytes->data() + index) != 0) continue;
            if (loadBigEndian<std::int32_t>(bytes->data() + index + 8) < static_cast<int>(kTxnHeader))
                continue;
            const auto record = recordAt(at + index);
            if (!record) return record.error();
            if (record->state == Record::State::Whole && record->zxid > newerThan)
                return std::optional<std::uint64_t>(at + index);
        }
    }
    return std::optional<std::uint64_t>();
}

} // namespace

std::string nameOf(std::string_view prefix, Zxid zxid) {
    return std::string(prefix) + "." + hex(zxid).substr(2);
}

std::optional<Zxid> zxidOfName(std::string_view prefix, std::string_view name) {
    if (!name.starts_with(prefix) || name.size() <= prefix.size() + 1 || name[prefix.size()] != '.')
        return {};
    std::string_view digits = name.substr(prefix.size() + 1);
    if (prefix == "snapshot") digits.remove_suffix(extensionOf(compressionOf(digits)).size());
    std::uint64_t value = 0;
    const auto [end, failure] = std::from_chars(digits.data(), digits.data() + digits.size(), value, 16);
    if (failure != std::errc() || end != digits.data() + digits.size()) return {};
    return Zxid(static_cast<std::int64_t>(value));
}

Result<std::vector<NamedFile>> filesNamed(Disk& disk, const std::string& directory, std::string_view prefix) {
    const auto names = disk.list(directory);
    if (!names) return names.error();
    std::vector<NamedFile> found;
    for (const std::string& name : *names)
        if (const auto zxid = zxidOfName(prefix, name)) found.push_back({*zxid, directory + "/" + name});
    std::sort(found.begin(), found.end(),
              [](const NamedFile& a, const NamedFile& b) { return a.zxid < b.zxid; });
    return found;
}

bool follows(Zxid last, Zxid next) {
    return next == last.next() || (next.epoch() > last.epoch() && next.counter() == 1);
}

Result<LogScan> scanLog(Disk& disk, const std::string& path, const TakeRecord& take, LastWrite lastWrite) {
    const auto file = disk.openToRead(path);
    if (!file) return file.error();
    const auto size = (*file)->size();
    if (!size) return size.error();
    return LogReader(**file, path, *size, lastWrite).scan(take);
}

Result<bool> readOn(Disk& disk, const std::string& directory, LogPlace& place, std::size_t bytes,
                    const std::function<void(Zxid, std::string_view txn)>& take) {
    const auto logs = filesNamed(disk, directory, "log");
    if (!logs) return logs.error();
    const Zxid wanted = place.log.value < 0 ? place.after : place.log;
    auto log = std::upper_bound(logs->begin(), logs->end(), wanted,
                                [](Zxid zxid, const NamedFile& file) { return zxid < file.zxid; });
    if (log != logs->begin()) --log;
    if (log == logs->end()) return false;
    // Where it went on may have been removed meanwhile, with others behind it.
    if (log->zxid != place.log) place = {place.after, log->zxid};

    const auto add = [&](Zxid zxid, std::string_view txn, std::uint64_t) -> Result<void> {
        if (zxid < place.after) return {};
        const bool isIt = zxid == place.after;
        // In an epoch the next number vouches for the one before it.
        if (!isIt && zxid != place.after.next() && !(place.isKnown && follows(place.after, zxid)))
            return Error{Errc::Missing, Core::tr("the transactions after zxid %1 are missing from the logs",
                                                 hex(place.after))};
        place.isKnown = true;
        place.after = zxid;
        if (!isIt) take(zxid, txn);
        return {};
    };
    const auto file = disk.openToRead(log->path);
    if (!file) return file.error();
    const auto size = (*file)->size();
    if (!size) return size.error();
    const auto more = LogReader(**file, log->path, *size, LastWrite::Done).readOn(place.offset, bytes, add);
    if (!more || *more) return more;
    if (++log == logs->end()) return false;
    place.log = log->zxid, place.offset = 0;
    return true;
}

LogWriter::LogWriter(Disk& disk, std::string directory, std::uint64_t preallocateBytes, bool forceSync)
    : disk_(disk), directory_(std::move(directory)), preallocateBytes_(preallocateBytes),
      forceSync_(forceSync) {}

Result<void> LogWriter::append(Zxid zxid, std::string_view txn) {
    if (sizeLimit_ > 0 && file_ != nullptr && bytes() > sizeLimit_) rollAsked_ = true;
    if (rollAsked_) {
        if (auto done = sync(); !done) return done;
        close();
    }
    if (pending_.empty()) firstPending_ = zxid;
    char header[kRecordHeader];
    storeBigEndian(header, static_cast<std::uint64_t>(adler32(txn)));
    storeBigEndian(header + 8, static_cast<std::int32_t>(txn.size()));
    pending_.append(header, sizeof header);
    pending_.append(txn);
    pending_.push_back(kEndOfRecord);
    return {};
}

void LogWriter::close() {
    file_.reset();
    pending_.clear();
    end_ = filled_ = reserved_ = 0;
    rollAsked_ = false;
}

Result<void> LogWriter::sync() {
    if (pending_.empty()) return {};
    const bool starts = file_ == nullptr;
    if (starts)
        if (auto done = startFile(); !done) return done;
    if (auto done = reserve(end_ + pending_.size()); !done) return done;
    const bool prefills = forceSync_ && prefillLimit_ > 0 && preallocateBytes_ > 0;
    if (auto done = prefills ? file_->append(end_, pending_, zerosAfter(end_ + pending_.size()))
                             : file_->write(end_, pending_);
        !done)
        return done;
    if (forceSync_) {
        if (auto done = file_->sync(); !done) return done;
        if (starts)
            if (auto done = disk_.syncDirectory(directory_); !done) return done;
    }
    end_ += pending_.size();
    pending_.clear();
    return {};
}

Result<void> LogWriter::startFile() {
    const std::string path = directory_ + "/" + nameOf("log", firstPending_);
    const auto there = disk_.exists(path);
    if (!there) return there.error();
    if (*there)
        return Error{Errc::Corrupt,
                     Core::tr("cannot create the transaction log %1: the file already exists", path)};
    auto file = disk_.create(path);
    if (!file) return file.error();
    file_ = std::move(*file);
    reserved_ = kLogHeader;
    pending_.insert(0, fileHeader());
    return {};
}

// Returns how many zeros to write after the records that end at `end`. The amount grows with the log, so that
// a log with few records stays small. Large writes gain nothing, and would be written twice.
std::size_t LogWriter::zerosAfter(std::uint64_t end) {
    constexpr std::uint64_t kLeast = 32 * 1024, kBlock = 4096;
    if (end < filled_ || pending_.size() > prefillLimit_ / 4) return 0;
    filled_ = std::min(end + std::min(std::max(end, kLeast), prefillLimit_), reserved_) / kBlock * kBlock;
    return static_cast<std::size_t>(std::max(filled_, end) - end);
}

// Apache's steps: a file is 16 bytes and whole steps long. What is not written yet takes no room on the disk.
Result<void> LogWriter::reserve(std::uint64_t end) {
    if (preallocateBytes_ == 0 || end + kReserveAhead <= reserved_) return {};
    while (end + kReserveAhead > reserved_)
        reserved_ += preallocateBytes_;
    return file_->truncate(reserved_);
}

} // namespace zk::storage
