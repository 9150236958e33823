#include "storage/txn_log.h"

#include "base/bytes.h"
#include "base/checksum.h"
#include "storage/compression.h"
#include "storage/log_file.h"

#include <algorithm>
#include <charconv>

namespace zk::storage {

namespace {

constexpr std::int32_t kLogVersion = 2;
constexpr std::size_t kHeaderUsed = 8; // magic and version; nobody reads the database id
constexpr std::uint64_t kReserveAhead = 4096;
constexpr std::size_t kSkipWindow = 4096; // The bytes that are read to get the header of a skipped record.
constexpr std::uint64_t kSector = 512; // bytes that every drive writes all or none of
constexpr std::size_t kKeptBatchBytes = 1
                                        << 20; // A larger write buffer is freed when the writes become small.
// One write holds what came while the one before it was synced. No disk takes so long, in milliseconds.
constexpr std::int64_t kLongestWriteMs = 60 * 1000;

std::string fileHeader() {
    std::string header(kLogHeader, '\0');
    storeBigEndian(header.data(), kLogMagic);
    storeBigEndian(header.data() + 4, kLogVersion);
    return header;
}

// Reads one log for a server, and decides whether it ends cleanly, is torn or is corrupt.
class LogReader {
  public:
    LogReader(File& file, std::string path, std::uint64_t size, LastWrite lastWrite)
        : log_(file, std::move(path), size), lastWrite_(lastWrite) {}

    Result<LogScan> scan(const TakeRecord& take);
    // Whole records from `offset` on, which it moves along; false where the log ends well behind them.
    Result<bool> readOn(std::uint64_t& offset, std::size_t bytes, const TakeRecord& take);

  private:
    // Says what stands after the last whole record: nothing, a torn tail, or damage.
    Result<LogScan> finish(LogScan scan);
    // Did a sector of the last write, from `from` up to `to`, never reach the disk?
    Result<bool> lacksSector(std::uint64_t from, std::uint64_t to);
    // The same for the sector in which a record begins, where that holds but a part of its checksum.
    Result<bool> lacksBeginning(std::uint64_t from, std::string_view txn);
    // May the records from `offset` on, up to the next that is not whole, have come in one write?
    Result<bool> isOneWrite(std::uint64_t offset);
    LogScan torn(LogScan scan) const {
        scan.torn = Core::tr("%1 ends with an incomplete record at offset %2", log_.path(), scan.end);
        return scan;
    }
    Error corrupt(std::uint64_t offset, const Sentence& what) const {
        return {Errc::Corrupt,
                Core::tr("%1 is corrupt at offset %2: %3; %4", log_.path(), offset, what, remedy())};
    }

    Error badChecksum(std::uint64_t offset) const {
        return corrupt(offset, Core::tr("the record's checksum does not match"));
    }

    LogFile log_;
    LastWrite lastWrite_;
};

Result<LogScan> LogReader::scan(const TakeRecord& take) {
    LogScan scan;
    const auto header = log_.view(0, kLogHeader);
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
        const auto record = log_.recordAt(scan.end);
        if (!record) return record.error();
        if (record->state == LogRecord::State::Torn) return finish(scan);
        const std::uint64_t end = scan.end + kRecordHeader + record->txn.size() + 1;
        if (record->state == LogRecord::State::BadChecksum) {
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
        const auto record = log_.recordAt(offset);
        if (!record) return record.error();
        if (record->state == LogRecord::State::Torn) {
            const auto rest = log_.view(offset, kRecordHeader);
            if (!rest) return rest.error();
            if (allZero(*rest)) return false;
            return Error{Errc::Corrupt, *torn({offset, {}, {}}).torn};
        }
        if (record->state == LogRecord::State::BadChecksum) return badChecksum(offset);
        const std::uint64_t end = offset + kRecordHeader + record->txn.size() + 1;
        if (auto done = take(record->zxid, record->txn, end); !done) return done.error();
        offset = end;
    }
    return true;
}

Result<LogScan> LogReader::finish(LogScan scan) {
    const auto clean = log_.isZero(scan.end, log_.size());
    if (!clean) return clean.error();
    if (*clean) return scan;
    const auto next = log_.findRecord(scan.end + 1, log_.size(), [&scan](std::string_view headers) {
        const Zxid zxid(loadBigEndian<std::int64_t>(headers.data() + kRecordHeader + kZxidInTxn));
        return zxid > scan.last.value_or(Zxid(-1));
    });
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
    const auto found = log_.view(from, kChecksum);
    if (!found) return found.error();
    return loadBigEndian<std::uint64_t>(found->data()) == left;
}

// What is reserved for records is zeros until it is written. No record begins with so many of them as its
// checksum is long; so a sector of which less belongs to the record tells nothing here.
Result<bool> LogReader::lacksSector(std::uint64_t from, std::uint64_t to) {
    if (lastWrite_ == LastWrite::Done) return false;
    for (std::uint64_t at = from; at < to;) {
        const std::uint64_t end = (at / kSector + 1) * kSector;
        const auto bytes = log_.view(at, static_cast<std::size_t>(end - at));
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
        const auto record = log_.recordAt(offset);
        if (!record) return record.error();
        if (record->state != LogRecord::State::Whole) return true;
        const auto time = loadBigEndian<std::int64_t>(record->txn.data() + kTimeInTxn);
        if (time - first.value_or(time) > kLongestWriteMs) return false;
        if (!first) first = time;
        offset += kRecordHeader + record->txn.size() + 1;
    }
}

// Moves `offset` past the records that are older than `first`. Only their headers are read, so that a search
// among large records is fast. Returns false if it has read about `bytes` bytes and more remain to be
// skipped.
Result<bool> skipOlder(LogFile log, std::uint64_t& offset, Zxid first, std::size_t bytes) {
    constexpr std::size_t kHeaders = kRecordHeader + kTxnHeader;
    offset = std::max<std::uint64_t>(offset, kLogHeader);
    for (std::size_t read = 0; read < bytes;) {
        const auto headers = log.view(offset, kHeaders);
        if (!headers) return headers.error();
        if (headers->size() < kHeaders) return true;
        const auto length = loadBigEndian<std::int32_t>(headers->data() + kChecksum);
        const Zxid zxid(loadBigEndian<std::int64_t>(headers->data() + kRecordHeader + kZxidInTxn));
        if (length < static_cast<std::int32_t>(kTxnHeader) || zxid >= first) return true;
        const std::size_t whole = static_cast<std::size_t>(length) + kRecordFraming;
        if (offset + whole > log.size()) return true;
        offset += whole;
        read += std::min(whole, kSkipWindow);
    }
    return false;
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
    const Zxid wanted = std::max(place.after, place.log);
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
    if (!place.isKnown) {
        const auto arrived = skipOlder(LogFile(**file, log->path, *size, {.leastWindow = kSkipWindow}),
                                       place.offset, place.after, bytes);
        if (!arrived) return arrived.error();
        if (!*arrived) return true;
    }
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
    const bool shrinks = pending_.capacity() > kKeptBatchBytes && pending_.size() < pending_.capacity() / 64;
    pending_.clear();
    if (shrinks) pending_.shrink_to_fit();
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
