#include "storage/txn_log.h"

#include "base/bytes.h"
#include "base/checksum.h"
#include "storage/compression.h"
#include "storage/log_file.h"

#include <algorithm>
#include <charconv>
#include <iterator>

namespace zk::storage {

namespace {

constexpr std::int32_t kLogVersion = 2;
constexpr std::size_t kHeaderUsed = 8; // The magic number and the version.
constexpr std::uint64_t kReserveAhead = 4096;
constexpr std::size_t kSkipWindow = 4096; // The bytes that are read to get the header of a skipped record.
constexpr std::size_t kKeptBatchBytes = 1
                                        << 20; // A larger write buffer is freed when the writes become small.

// Reads one log for a server, and decides whether it ends cleanly, is torn or is corrupt.
class LogReader {
  public:
    LogReader(File& file, std::string path, std::uint64_t size, const SyncMark* newest)
        : log_(file, std::move(path), size), newest_(newest) {}

    Result<LogScan> scan(const TakeRecord& take);
    // Whole records from `offset` on, which it moves along; false where the log ends well behind them.
    Result<bool> readOn(std::uint64_t& offset, std::size_t bytes, const TakeRecord& take);

  private:
    // Says what stands after the last whole record: nothing, a torn tail, or damage.
    Result<LogScan> finish(LogScan scan);
    // Returns true if the tail can be one interrupted write.
    bool canBeInterrupted(const LogScan& scan) const;
    LogScan torn(LogScan scan) const {
        scan.torn = Core::tr("%1 ends with an incomplete record at offset %2", log_.path(), scan.end);
        return scan;
    }
    Error corrupt(std::uint64_t offset, const Sentence& what) const {
        return corruptLogError(log_.path(), offset, what);
    }

    Error badChecksum(std::uint64_t offset) const {
        return corrupt(offset, Core::tr("the record's checksum does not match"));
    }

    LogFile log_;
    const SyncMark* newest_;
};

Result<LogScan> LogReader::scan(const TakeRecord& take) {
    LogScan scan;
    const auto header = log_.view(0, kLogHeader);
    if (!header) return header.error();
    const std::string usual = logHeader();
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
        if (record->state != LogRecord::State::Whole) return finish(scan);
        const std::uint64_t end = scan.end + kRecordHeader + record->txn.size() + 1;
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
            return Error{Errc::Corrupt, *torn({offset, {}, {}, {}}).torn};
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

    const auto tail = examineTail(log_, scan.end, scan.last.value_or(Zxid(-1)));
    if (!tail) return tail.error();
    scan.tail = *tail;
    if (canBeInterrupted(scan)) return torn(scan);

    const auto record = log_.recordAt(scan.end);
    if (!record) return record.error();
    if (record->state == LogRecord::State::BadChecksum) return badChecksum(scan.end);
    if (tail->records == 0) return torn(scan);
    return invalidRecordError(log_.path(), scan);
}

bool LogReader::canBeInterrupted(const LogScan& scan) const {
    if (newest_ == nullptr || !scan.tail.fitsPowerFailure) return false;

    // Without a mark, another program wrote the log, and nothing shows that the records after the damage were
    // unacknowledged. Apache ZooKeeper does not start without the header either.
    const bool hasLaterRecords = scan.tail.records > 0;
    if (!newest_->exists && (hasLaterRecords || scan.end == 0)) return false;
    return newest_->precedesLongWrite || !scan.tail.times.exceedsOneWrite();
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

std::string logHeader(Zxid preceding) {
    std::string header(kLogHeader, '\0');
    storeBigEndian(header.data(), kLogMagic);
    storeBigEndian(header.data() + 4, kLogVersion);
    storeBigEndian(header.data() + kHeaderUsed, preceding.value);
    return header;
}

bool headerShowsGap(std::string_view header, Zxid last, Zxid first) {
    if (header.size() < kLogHeader) return false;
    const Zxid preceding(loadBigEndian<std::int64_t>(header.data() + kHeaderUsed));
    return preceding.counter() != 0 && last < preceding && preceding < first;
}

Result<bool> headerShowsGap(Disk& disk, const NamedFile& log, Zxid last) {
    const auto file = disk.openToRead(log.path);
    if (!file) return file.error();
    const auto header = (*file)->read(0, kLogHeader);
    if (!header) return header.error();
    return headerShowsGap(*header, last, log.zxid);
}

Sentence damageRemedy() {
    return Core::tr("replace the version-2 directories with another member's or, only if none has the data, "
                    "restore one backup on all members or run viv inspect check --repair-into");
}

Error invalidRecordError(const std::string& path, const LogScan& scan) {
    return corruptLogError(
        path, scan.end,
        Core::tr("the record is invalid, but a valid record follows at offset %1", scan.tail.firstOffset));
}

Error corruptLogError(const std::string& path, std::uint64_t offset, const Sentence& what) {
    return {Errc::Corrupt,
            Core::tr("%1 is corrupt at offset %2: %3; %4", path, offset, what, damageRemedy())};
}

Result<LogScan> scanLog(Disk& disk, const std::string& path, const TakeRecord& take, const SyncMark* newest) {
    const auto file = disk.openToRead(path);
    if (!file) return file.error();
    const auto size = (*file)->size();
    if (!size) return size.error();
    return LogReader(**file, path, *size, newest).scan(take);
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

    const auto missing = [&place] {
        return Error{Errc::Missing,
                     Core::tr("the transactions after zxid %1 are missing from the logs", hex(place.after))};
    };
    const auto add = [&](Zxid zxid, std::string_view txn, std::uint64_t) -> Result<void> {
        if (zxid < place.after) return {};
        const bool isIt = zxid == place.after;
        // In an epoch the next number vouches for the one before it.
        if (!isIt && zxid != place.after.next() && !(place.isKnown && follows(place.after, zxid)))
            return missing();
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
    const auto more = LogReader(**file, log->path, *size, nullptr).readOn(place.offset, bytes, add);
    if (!more || *more) return more;
    if (++log == logs->end()) return false;

    // If the next log begins an epoch, its first zxid does not reveal that zeros have replaced records.
    if (log->zxid != place.after.next()) {
        const auto endsHere = LogFile(**file, std::prev(log)->path, *size).isZero(place.offset, *size);
        if (!endsHere) return endsHere.error();
        const auto hasGap = headerShowsGap(disk, *log, place.after);
        if (!hasGap) return hasGap.error();
        if (!*endsHere || *hasGap) return missing();
    }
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
    if (pending_.empty()) {
        firstPending_ = zxid;
        beforePending_ = last_;
    }
    last_ = zxid;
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

Result<void> LogWriter::flush() {
    if (file_ == nullptr) return {};
    if (auto done = file_->sync(); !done) return done;
    return disk_.syncDirectory(directory_);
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
    pending_.insert(0, logHeader(firstPending_.epoch() > beforePending_.epoch() ? beforePending_ : Zxid()));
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
