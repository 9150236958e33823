#include "inspect/log_indexer.h"

#include "storage/txn_log.h"

#include <algorithm>

namespace zk::inspect {

namespace {

class LogIndexer {
  public:
    LogIndexer(TxnIndex& index, const OnProgress& progress) : index_(index), progress_(progress) {
        for (const DataFile& file : index.files.logs)
            totalBytes_ += file.bytes;
    }

    Result<void> run() {
        readEvidence();
        for (log_ = 0; log_ < index_.files.logs.size(); ++log_) {
            if (const auto read = readLog(); !read) {
                if (isCancelled(read.error()) || full_) return read;
                const std::uint64_t rest = file().bytes - std::min(file().bytes, offset_);
                list(Damage::Kind::Unreadable, offset_, rest, read.error().sentence());
                noteLoss();
            }
            doneBytes_ += file().bytes;
        }
        index_.finish();
        findGaps();
        return {};
    }

  private:
    using State = storage::LogRecord::State;
    static constexpr std::uint64_t kReportBytes = 1 << 20;

    const DataFile& file() const { return index_.files.logs[log_]; }

    // The zxids of the marks apply only if the files include the newest log. A running server may have
    // started another one since they were listed.
    void readEvidence() {
        const Files& files = index_.files;
        const auto evidence =
            storage::readLossEvidence(*index_.disk, files.snapshotDirectory, files.logDirectory);
        const auto logs = storage::filesNamed(*index_.disk, files.logDirectory, "log");
        if (!evidence || !logs) return;

        index_.evidence = *evidence;
        storage::SyncMarks& marks = index_.evidence.marks;
        const bool hasNewest =
            logs->empty() || (!files.logs.empty() && files.logs.back().zxid >= logs->back().zxid);
        if (files.singleFile || !hasNewest) marks.first.zxid = marks.second.zxid = {};
    }

    Result<void> report(std::uint64_t offset) {
        reportAt_ = offset + kReportBytes;
        if (!progress_ || progress_({stage_, doneBytes_ + std::min(offset, file().bytes), totalBytes_}))
            return {};
        return cancelled();
    }

    void list(Damage damage) {
        if (index_.damage.size() < DataDirectory::kMostDamage)
            index_.damage.push_back(std::move(damage));
        else
            ++index_.unlistedDamage;
    }
    void list(Damage::Kind kind, std::uint64_t offset, std::uint64_t bytes, Sentence text) {
        list({kind, log_, offset, bytes, index_.size(), std::move(text)});
    }
    // Records that a transaction may be missing before the next one.
    void noteLoss() {
        if (losses_.empty() || losses_.back() != index_.size()) losses_.push_back(index_.size());
    }

    Result<void> readLog() {
        offset_ = 0;
        previous_ = Zxid();
        skippedEnd_ = 0;
        stage_ = readingFileStage(file().path);
        if (auto going = report(0); !going) return going;

        const auto opened = index_.disk->openToRead(file().path);
        if (!opened) return opened.error();
        const auto size = (*opened)->size();
        if (!size) return size.error();
        storage::LogFile log(**opened, file().path, *size, kInspectReadOptions);

        const auto header = log.view(0, storage::kLogHeader);
        if (!header) return header.error();
        if (header->size() < storage::kLogHeader) {
            list(Damage::Kind::NoHeader, 0, *size,
                 Core::tr("%1 is empty or has an incomplete header.", file().path));
            return {};
        }

        constexpr std::size_t kMagicAndVersionBytes = 8;
        index_.headers[file().zxid] = *header;
        if (!header->starts_with(storage::logHeader().substr(0, kMagicAndVersionBytes)))
            list(Damage::Kind::BadHeader, 0, storage::kLogHeader,
                 Core::tr("%1 does not start with the header of a transaction log.", file().path));

        searchBudget_ = 8 * std::min<std::uint64_t>(*size, INT64_MAX / 16) +
                        4 * std::uint64_t{kInspectReadOptions.largestTxn};
        return readRecords(log);
    }

    Result<void> readRecords(storage::LogFile& log) {
        for (offset_ = storage::kLogHeader; offset_ < log.size();) {
            if (offset_ >= reportAt_)
                if (auto going = report(offset_); !going) return going;

            const auto record = log.recordAt(offset_);
            if (!record) return record.error();
            if (record->state != State::Whole) {
                if (auto skipped = skipInvalid(log); !skipped) return skipped;
                continue;
            }

            take(record->txn);
            if (full_)
                return Error{make_error_code(boost::system::errc::value_too_large),
                             Core::tr("The logs contain too many transactions. Open fewer files at once.")};
            offset_ += record->txn.size() + storage::kRecordFraming;
        }
        return {};
    }

    // Indexes the record at offset_, whose checksum is correct.
    void take(std::string_view bytes) {
        const std::uint64_t recordBytes = bytes.size() + storage::kRecordFraming;
        const jute::Txn* const txn = decoder_.decode(bytes);
        if (!txn || txn->header.zxid.value <= 0) {
            list(Damage::Kind::Undecodable, offset_, recordBytes,
                 Core::tr("The record at offset %2 of %1 is not a valid transaction.", file().path, offset_));
            noteLoss();
            previous_ = Zxid();
            return;
        }

        const Zxid zxid = txn->header.zxid;
        const bool wanted = (zxid > last_ && previous_ == last_) || resolveOverlap(*txn);
        previous_ = zxid;
        if (!wanted) return listSkipped(recordBytes);

        full_ = !index_.add(*txn, {log_, offset_, static_cast<std::uint32_t>(bytes.size())}, decoder_);
        last_ = zxid;
    }

    // Removes the transactions that this one replaces. Returns false if it must be skipped instead.
    bool resolveOverlap(const jute::Txn& txn) {
        const Zxid zxid = txn.header.zxid;
        if (zxid > last_) {
            const bool continues =
                previous_.value > 0 && storage::follows(previous_, zxid) && isIndexed(previous_);
            if (continues) removeObsolete(index_.countUpTo(previous_));
            return true;
        }
        if (zxid.epoch() < last_.epoch() || !isIndexed(zxid)) return false;
        const Position position = index_.countUpTo(zxid) - 1;
        if (index_.describes(position, txn)) return false;
        removeObsolete(position);
        return true;
    }

    bool isIndexed(Zxid zxid) const {
        const Position count = index_.countUpTo(zxid);
        return count > 0 && index_.blockOf(count - 1).zxidAt(count - 1) == zxid;
    }

    void removeObsolete(Position first) {
        const RecordPlace place = index_.placeOf(first);
        const TxnIndex::Block* lastBlock = &index_.blockOf(first);
        const Zxid from = lastBlock->zxidAt(first);
        while (lastBlock != &index_.blocks().back() && (lastBlock + 1)->log == place.log)
            ++lastBlock;
        list({Damage::Kind::OutOfOrder, place.log, place.offset, lastBlock->endOffset - place.offset, first,
              Core::tr("The transactions %2 to %3, starting in %1, are ignored because %4 replaces them.",
                       index_.files.logs[place.log].path, hex(from), hex(last_), file().path)});
        index_.truncate(first);
        for (Damage& damage : index_.damage)
            damage.next = std::min(damage.next, first);
        while (!losses_.empty() && losses_.back() > first)
            losses_.pop_back();
    }

    // Lists the record at offset_ as out of order. Adjacent ones are listed together.
    void listSkipped(std::uint64_t recordBytes) {
        if (skippedEnd_ != offset_)
            list(Damage::Kind::OutOfOrder, offset_, recordBytes,
                 Core::tr(
                     "Records from offset %2 of %1 are ignored, because zxid %3 is repeated or out of order.",
                     file().path, offset_, hex(previous_)));
        else if (index_.unlistedDamage == 0)
            index_.damage.back().bytes += recordBytes;
        skippedEnd_ = offset_ + recordBytes;
    }

    // Moves offset_ from a place without a valid record to the next valid record, or to the end of the file.
    Result<void> skipInvalid(storage::LogFile& log) {
        const auto clean = endsHere(log);
        if (!clean) return clean.error();
        if (*clean) {
            offset_ = log.size();
            return {};
        }
        const auto next = findNext(log);
        if (!next) return next.error();
        // A running server may have written the record in the meantime.
        log.refresh();
        const auto record = log.recordAt(offset_);
        if (!record) return record.error();
        if (record->state == State::Whole) return {};
        spend(record->txn.size());

        const std::uint64_t bytes = *next - offset_;
        bool lost = true;
        if (record->state == State::BadChecksum) {
            list(Damage::Kind::Checksum, offset_, bytes,
                 Core::tr("The record at offset %2 of %1 has a wrong checksum.", file().path, offset_));
        } else if (*next < log.size() || searchBudget_ == 0) {
            list(Damage::Kind::BadLength, offset_, bytes,
                 Core::tr("The record at offset %2 of %1 has an invalid length or end marker.", file().path,
                          offset_));
        } else {
            list(Damage::Kind::TornTail, offset_, bytes,
                 Core::tr("%1 ends with an incomplete record at offset %2.", file().path, offset_));
            const auto interrupted = wasInterrupted(log);
            if (!interrupted) return interrupted.error();
            lost = !*interrupted;
            if (index_.unlistedDamage == 0) index_.damage.back().isCutShort = lost;
        }
        if (lost) noteLoss();
        offset_ = *next;
        previous_ = Zxid();
        return {};
    }

    // Returns true if only preallocated space follows offset_. That is often most of a file, so it is not
    // read if the next log shows that nothing is missing.
    Result<bool> endsHere(storage::LogFile& log) {
        const auto header = log.view(offset_, storage::kRecordHeader);
        if (!header) return header.error();
        if (!storage::allZero(*header)) return false;
        const std::vector<DataFile>& logs = index_.files.logs;
        if (previous_.value > 0 && log_ + 1 < logs.size() && logs[log_ + 1].zxid == previous_.next())
            return true;
        return isZeroFrom(log, offset_);
    }

    Result<bool> isZeroFrom(storage::LogFile& log, std::uint64_t from) {
        for (std::uint64_t step = kInspectReadOptions.leastWindow; from < log.size(); step = kReportBytes) {
            if (auto going = report(from); !going) return going.error();
            if (auto zero = log.isZero(from, from + step); !zero || !*zero) return zero;
            from += step;
        }
        return true;
    }

    // Returns true if the torn record at offset_ is followed by preallocated space. A crash during
    // the write leaves that. Otherwise the file was cut short or overwritten.
    Result<bool> wasInterrupted(storage::LogFile& log) {
        const auto header = log.view(offset_, storage::kRecordHeader);
        if (!header) return header.error();
        if (header->size() < storage::kRecordHeader) return false;
        const std::uint64_t end = offset_ + storage::kRecordFraming +
                                  loadBigEndian<std::uint32_t>(header->data() + storage::kChecksum);
        if (end > log.size()) return false;
        return isZeroFrom(log, end);
    }

    // Returns the offset of the first valid record after offset_, or the size of the file.
    Result<std::uint64_t> findNext(storage::LogFile& log) {
        // If the framing is intact, skip the whole record, because its value could itself contain records.
        const auto damaged = log.recordAt(offset_);
        if (!damaged) return damaged.error();
        if (damaged->state != State::Torn) {
            const std::uint64_t end = offset_ + damaged->txn.size() + storage::kRecordFraming;
            const auto following = log.recordAt(end);
            if (!following) return following.error();
            if (following->state == State::Whole) return end;
            spend(following->txn.size());
        }

        const auto plausible = [this](std::string_view headers) {
            const char* const txn = headers.data() + storage::kRecordHeader;
            const auto length = loadBigEndian<std::int32_t>(headers.data() + storage::kChecksum);
            if (length > kInspectReadOptions.largestTxn || searchBudget_ == 0 ||
                !TxnDecoder::isTxnType(loadBigEndian<std::int32_t>(txn + storage::kTypeInTxn)) ||
                Zxid(loadBigEndian<std::int64_t>(txn + storage::kZxidInTxn)) <= previous_)
                return false;
            spend(static_cast<std::uint64_t>(length));
            return true;
        };

        std::uint64_t step = kInspectReadOptions.leastWindow;
        for (std::uint64_t from = offset_ + 1; from < log.size() && searchBudget_ > 0; step = kReportBytes) {
            if (auto going = report(from); !going) return going.error();
            const auto found = log.findRecord(from, from + step, plausible);
            if (!found) return found.error();
            if (*found) return **found;
            from += step;
        }
        return log.size();
    }

    void spend(std::uint64_t bytes) { searchBudget_ -= std::min(searchBudget_, bytes); }

    void findGaps() {
        const std::vector<TxnIndex::Block>& blocks = index_.blocks();
        for (std::size_t at = 1; at < blocks.size(); ++at) {
            const Gap gap{blocks[at - 1].zxidAt(blocks[at - 1].end - 1), blocks[at].zxid, blocks[at].first};
            if (gap.after.next() == gap.before) continue;

            // A snapshot with the counter 0 marks the start of an epoch, and proves no transaction.
            const auto provesTxn = [&gap](const DataFile& snapshot) {
                return snapshot.zxid > gap.after && snapshot.zxid < gap.before &&
                       snapshot.zxid.counter() != 0;
            };
            if (!storage::follows(gap.after, gap.before) || index_.headerShowsGap(gap.after, gap.before) ||
                std::binary_search(losses_.begin(), losses_.end(), gap.next) ||
                std::any_of(index_.files.snapshots.begin(), index_.files.snapshots.end(), provesTxn))
                index_.gaps.push_back(gap);
        }

        std::stable_sort(index_.damage.begin(), index_.damage.end(),
                         [](const Damage& left, const Damage& right) {
                             return std::pair(left.log, left.offset) < std::pair(right.log, right.offset);
                         });
    }

    TxnIndex& index_;
    const OnProgress& progress_;
    TxnDecoder decoder_;
    Zxid last_;                    // The last zxid in the index.
    std::vector<Position> losses_; // The positions before which a record could not be read, in order.
    std::uint64_t doneBytes_ = 0, totalBytes_ = 0;
    bool full_ = false;

    // These describe the log that is being read.
    std::size_t log_ = 0;
    Sentence stage_;
    std::uint64_t offset_ = 0, reportAt_ = 0, skippedEnd_ = 0;
    Zxid previous_; // The zxid of the record directly before offset_, or 0.
    // How many more bytes may be checksummed in the search for valid records. Without this limit, a crafted
    // file could take quadratic time.
    std::uint64_t searchBudget_ = 0;
};

} // namespace

Result<void> indexLogs(TxnIndex& index, const OnProgress& progress) {
    return LogIndexer(index, progress).run();
}

} // namespace zk::inspect
