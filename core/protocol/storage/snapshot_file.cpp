#include "storage/snapshot_file.h"

#include "base/checksum.h"
#include "jute/archive.h"
#include "storage/discarded_files.h"
#include "storage/txn_log.h"

#include <algorithm>
#include <functional>

namespace zk::storage {

namespace {

constexpr std::int32_t kSnapshotMagic = 0x5A4B534E; // "ZKSN"
constexpr std::int32_t kSnapshotVersion = 2;
constexpr std::int64_t kDatabaseId = -1;
constexpr std::size_t kSnapshotHeader = 16;
constexpr std::int32_t kDigestVersion = 2;
constexpr std::string_view kEnd{"\0\0\0\1/", 5}; // ustring "/"
constexpr std::size_t kSealBytes = 8 + 5, kDigestBytes = 8 + 4 + 8, kLastZxidBytes = 8;
constexpr std::size_t kLongestTail = kSealBytes + kDigestBytes + kSealBytes + kLastZxidBytes + kSealBytes;
constexpr std::size_t kReadAtOnce = 256 * 1024;
// What is synced in one go while a snapshot is written: on the same disk a server's writers wait for their
// log.
constexpr std::uint64_t kSyncedAtOnce = 1024 * 1024;

Error corrupt(const std::string& path, std::uint64_t offset, const Sentence& what) {
    return {Errc::Corrupt, Core::tr("%1 is corrupt at offset %2: %3", path, offset, what)};
}

Error badSeal(const std::string& path, std::uint64_t offset) {
    return corrupt(path, offset, Core::tr("the snapshot checksum does not match"));
}

bool beginsAsSnapshot(std::string_view bytes) {
    jute::Reader in(bytes);
    return in.i32() == kSnapshotMagic && in.i32() == kSnapshotVersion && in.ok();
}

// A server goes by the name of a snapshot. The contents decide only if the file has been renamed.
Result<Compression> snapshotCompression(File& file, const std::string& path) {
    if (zxidOfName("snapshot", path.substr(path.rfind('/') + 1))) return compressionOf(path);
    const auto start = file.read(0, 2);
    if (!start) return start.error();
    return compressionOfContents(*start);
}

// Passes the file's decompressed bytes to `take` in pieces. `taker`, if given, first receives their size.
Result<void> readThrough(Disk& disk, const std::string& path,
                         const std::function<Result<void>(std::string_view)>& take,
                         SnapshotTaker* taker = nullptr) {
    const auto file = disk.openToRead(path);
    if (!file) return file.error();
    const auto method = snapshotCompression(**file, path);
    if (!method) return method.error();
    const auto unpacker = decompressorFor(*method, path);
    if (!unpacker) return unpacker.error();
    if (taker != nullptr && !*unpacker)
        if (const auto size = (*file)->size()) taker->expectSize(*size);
    std::string plain;
    for (std::uint64_t at = 0;;) {
        const auto piece = (*file)->read(at, kReadAtOnce);
        if (!piece) return piece.error();
        if (piece->empty()) break;
        at += piece->size();
        plain.clear();
        if (*unpacker)
            if (auto done = (*unpacker)->add(*piece, plain); !done) return done;
        if (auto done = take(*unpacker ? plain : *piece); !done) return done;
    }
    return *unpacker ? (*unpacker)->finish() : Result<void>();
}

class SnapshotReader {
  public:
    SnapshotReader(std::string path, SnapshotTaker& taker) : path_(std::move(path)), taker_(taker) {
        taker_.begin();
    }

    Result<void> add(std::string_view bytes) {
        if (header_.size() < kSnapshotHeader) {
            const std::string_view part = bytes.substr(0, kSnapshotHeader - header_.size());
            header_ += part;
            sum(part);
            bytes.remove_prefix(part.size());
            if (header_.size() == kSnapshotHeader && !beginsAsSnapshot(header_)) return noSnapshot();
        }
        if (tail_.empty() && !bytes.empty()) {
            const auto taken = taker_.take(bytes);
            if (!taken) return corrupt(path_, summed_, taken.error().sentence());
            sum(bytes.substr(0, *taken));
            bytes.remove_prefix(*taken);
        }
        tail_ += bytes;
        if (tail_.size() <= kLongestTail) return {};
        return corrupt(path_, summed_ + kLongestTail,
                       Core::tr("unexpected data after the end of the snapshot"));
    }

    Result<StoredSnapshot> finish(Zxid zxid) {
        if (header_.size() < kSnapshotHeader) return noSnapshot();
        if (tail_.empty()) return corrupt(path_, summed_, Core::tr("the snapshot is truncated"));
        jute::Reader in(tail_);
        if (!seal(in)) return badSeal(path_, summed_);
        StoredSnapshot snapshot{zxid, {}, {}, path_};
        if (in.left() >= kDigestBytes + kSealBytes) { // the last zxid with its seal is shorter
            const Zxid digestZxid(in.i64());
            const std::int32_t version = in.i32();
            const auto digest = static_cast<std::uint64_t>(in.i64());
            if (!seal(in)) return badSeal(path_, summed_);
            if (digestZxid.value != 0 && version == kDigestVersion) {
                snapshot.digest = digest;
                snapshot.digestZxid = digestZxid;
            }
        }
        if (in.left() > 0) {
            in.i64(); // the last processed zxid: the one in the file's name
            if (!seal(in)) return badSeal(path_, summed_);
        }
        if (in.left() > 0)
            return corrupt(path_, summed_, Core::tr("unexpected data after the end of the snapshot"));
        return snapshot;
    }

  private:
    Error noSnapshot() const { return corrupt(path_, 0, Core::tr("invalid snapshot header")); }
    void sum(std::string_view bytes) {
        adler_ = adler32(bytes, adler_);
        summed_ += bytes.size();
    }
    bool seal(jute::Reader& in) {
        sum(std::string_view(tail_).substr(tailSummed_, in.offset() - tailSummed_));
        tailSummed_ = in.offset();
        return static_cast<std::uint64_t>(in.i64()) == adler_ && in.raw(kEnd.size()) == kEnd && in.ok();
    }

    const std::string path_;
    SnapshotTaker& taker_;
    std::string header_, tail_; // what lies around the body
    std::uint64_t summed_ = 0;  // bytes of the file that adler_ covers
    std::size_t tailSummed_ = 0;
    std::uint32_t adler_ = 1;
};

} // namespace

Result<StoredSnapshot> readSnapshot(Disk& disk, const std::string& path, Zxid zxid, SnapshotTaker& taker) {
    SnapshotReader reader(path, taker);
    const auto add = [&reader](std::string_view bytes) { return reader.add(bytes); };
    if (auto done = readThrough(disk, path, add, &taker); !done) return done.error();
    return reader.finish(zxid);
}

// The last seal covers everything before it.
Result<void> checkSnapshot(Disk& disk, const std::string& path) {
    std::string last; // as long as a seal, once as much has been read
    std::uint64_t summed = 0;
    std::uint32_t adler = 1;
    const auto add = [&](std::string_view bytes) -> Result<void> {
        last += bytes;
        const std::size_t known = last.size() - std::min(last.size(), kSealBytes);
        if (summed == 0 && known > 0 && !beginsAsSnapshot(last))
            return corrupt(path, 0, Core::tr("invalid snapshot header"));
        adler = adler32(std::string_view(last).substr(0, known), adler);
        summed += known;
        last.erase(0, known);
        return {};
    };
    if (auto done = readThrough(disk, path, add); !done) return done;
    jute::Reader in(last);
    if (summed == 0 || static_cast<std::uint64_t>(in.i64()) != adler || in.rest() != kEnd)
        return badSeal(path, summed);
    return {};
}

Result<bool> looksWhole(Disk& disk, const std::string& path) {
    const auto file = disk.openToRead(path);
    if (!file) return file.error();
    const auto size = (*file)->size();
    if (!size) return size.error();
    if (*size < kSnapshotHeader + kEnd.size()) return false;
    if (const Compression method = compressionOf(path); method != Compression::None) {
        const auto begins = (*file)->read(0, 2);
        if (!begins) return begins.error();
        return compressionOfContents(*begins) == method;
    }
    const auto magic = (*file)->read(0, 4);
    if (!magic) return magic.error();
    const auto tail = (*file)->read(*size - kEnd.size(), kEnd.size());
    if (!tail) return tail.error();
    return magic->size() == 4 && loadBigEndian<std::int32_t>(magic->data()) == kSnapshotMagic &&
           *tail == kEnd;
}

SnapshotWriter::SnapshotWriter(Disk& disk, std::string directory, Zxid zxid, Compression method)
    : disk_(disk), directory_(std::move(directory)), name_(snapshotName(zxid, method)),
      temporary_(directory_ + "/" + std::string(kUnfinishedPrefix) + name_), zxid_(zxid),
      compressor_(compressorFor(method)) {}

SnapshotWriter::~SnapshotWriter() {
    if (!file_) return;
    file_.reset();
    // What cannot be removed now is removed when the store is opened the next time.
    static_cast<void>(disk_.remove(temporary_));
}

Result<void> SnapshotWriter::begin() {
    auto file = disk_.create(temporary_);
    if (!file) return file.error();
    file_ = std::move(*file);
    std::string header;
    jute::Writer out(header);
    out.i32(kSnapshotMagic);
    out.i32(kSnapshotVersion);
    out.i64(kDatabaseId);
    return piece(header);
}

Result<void> SnapshotWriter::piece(std::string_view bytes) {
    adler_ = adler32(bytes, adler_);
    if (!compressor_) return write(bytes);
    std::string packed;
    compressor_->add(bytes, packed);
    return write(packed);
}

Result<void> SnapshotWriter::write(std::string_view bytes) {
    if (bytes.empty()) return {};
    if (auto done = file_->write(written_, bytes); !done) return done;
    written_ += bytes.size();
    if (written_ - synced_ < kSyncedAtOnce) return {};
    synced_ = written_;
    return file_->sync();
}

void SnapshotWriter::seal(std::string& tail) {
    // adler_ covers what has been written; `tail` is still to be summed.
    jute::Writer(tail).i64(adler32(tail, adler_));
    tail += kEnd;
}

Result<void> SnapshotWriter::finish(std::optional<std::uint64_t> digest, bool withLastZxid) {
    std::string tail;
    jute::Writer out(tail);
    seal(tail);
    if (digest) {
        // Before the first transaction Apache writes no digest, but the record all the same.
        out.i64(zxid_.value);
        out.i32(kDigestVersion);
        out.i64(zxid_.value == 0 ? 0 : static_cast<std::int64_t>(*digest));
        seal(tail);
    }
    // Never without the digest: readers that look for one first would take this for it.
    if (digest && withLastZxid) {
        out.i64(zxid_.value);
        seal(tail);
    }
    if (auto done = piece(tail); !done) return done;
    if (compressor_) {
        std::string packed;
        compressor_->finish(packed);
        if (auto done = write(packed); !done) return done;
    }
    if (auto done = file_->sync(); !done) return done;
    file_.reset();

    const std::string path = directory_ + "/" + name_;
    const auto kept = keepReplacedSnapshot(disk_, path, temporary_);
    if (!kept) return kept.error();
    hasReplacedAnother_ = kept->has_value();
    if (auto done = disk_.rename(temporary_, path); !done) return done;
    return disk_.syncDirectory(directory_);
}

} // namespace zk::storage
