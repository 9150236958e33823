#include "storage/compression.h"

#include "base/assert.h"
#include "base/bytes.h"
#include "storage/disk.h"
#include "storage/txn_log.h"

#include <zlib.h>
#ifdef VIV_SNAPPY
#include <snappy.h>
#endif

namespace zk::storage {

namespace {

constexpr int kGzipWindow = 15 + 16; // with gzip's header
constexpr std::string_view kSnappyHeader{"\x82SNAPPY\0\0\0\0\1\0\0\0\1", 16};
constexpr std::string_view kSnappyMark = kSnappyHeader.substr(0, 8);
constexpr std::size_t kSnappyBlock = 32 * 1024;

Error corrupt(const std::string& path, const Sentence& what) {
    return {Errc::Corrupt, Core::tr("%1 is corrupt: %2", path, what)};
}

constexpr Bytef kGzipFirstByte = 0x1f;

class GzDecompressor : public Decompressor {
  public:
    explicit GzDecompressor(std::string path) : path_(std::move(path)) {
        ZK_ASSERT(inflateInit2(&stream_, kGzipWindow) == Z_OK);
    }
    ~GzDecompressor() override { inflateEnd(&stream_); }

    Result<void> add(std::string_view bytes, std::string& out) override {
        char piece[64 * 1024];
        stream_.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(bytes.data()));
        stream_.avail_in = static_cast<uInt>(bytes.size());
        while (!ended_ || stream_.avail_in > 0) {
            // A file may consist of several members (RFC 1952, section 2.2).
            if (ended_ && *stream_.next_in != kGzipFirstByte)
                return corrupt(path_, Core::tr("unexpected data after the end of the gzip stream"));
            if (ended_) inflateReset(&stream_);

            stream_.next_out = reinterpret_cast<Bytef*>(piece);
            stream_.avail_out = sizeof piece;
            const int state = inflate(&stream_, Z_NO_FLUSH);
            out.append(piece, sizeof piece - stream_.avail_out);

            ended_ = state == Z_STREAM_END;
            if (state == Z_BUF_ERROR) break; // More input is needed.
            if (!ended_ && state != Z_OK) return noStream();
        }
        return {};
    }
    Result<void> finish() override { return ended_ ? Result<void>() : noStream(); }

  private:
    Error noStream() const { return corrupt(path_, Core::tr("invalid or truncated gzip stream")); }
    const std::string path_;
    z_stream stream_{};
    bool ended_ = false;
};

class GzCompressor : public Compressor {
  public:
    GzCompressor() {
        ZK_ASSERT(deflateInit2(&stream_, Z_DEFAULT_COMPRESSION, Z_DEFLATED, kGzipWindow, 8,
                               Z_DEFAULT_STRATEGY) == Z_OK);
    }
    ~GzCompressor() override { deflateEnd(&stream_); }
    void add(std::string_view bytes, std::string& out) override { run(bytes, Z_NO_FLUSH, out); }
    void finish(std::string& out) override { run({}, Z_FINISH, out); }

  private:
    void run(std::string_view bytes, int flush, std::string& out) {
        char piece[64 * 1024];
        stream_.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(bytes.data()));
        stream_.avail_in = static_cast<uInt>(bytes.size());
        do {
            stream_.next_out = reinterpret_cast<Bytef*>(piece);
            stream_.avail_out = sizeof piece;
            deflate(&stream_, flush);
            out.append(piece, sizeof piece - stream_.avail_out);
        } while (stream_.avail_out == 0);
    }
    z_stream stream_{};
};

#ifdef VIV_SNAPPY
class SnappyDecompressor : public Decompressor {
  public:
    explicit SnappyDecompressor(std::string path) : path_(std::move(path)) {}

    Result<void> add(std::string_view bytes, std::string& out) override {
        pending_ += bytes;
        std::string_view left = pending_;
        if (!begun_) {
            if (!left.starts_with(kSnappyMark.substr(0, left.size())))
                return corrupt(path_, Core::tr("invalid Snappy header"));
            if (left.size() < kSnappyHeader.size()) return {};
            left.remove_prefix(kSnappyHeader.size());
            begun_ = true;
        }
        std::string block;
        while (left.size() >= kLength) {
            const auto length = loadBigEndian<std::int32_t>(left.data());
            if (length <= 0) return corrupt(path_, Core::tr("invalid Snappy block"));
            const auto size = static_cast<std::size_t>(length);
            if (left.size() < kLength + size) break;
            if (!snappy::Uncompress(left.data() + kLength, size, &block))
                return corrupt(path_, Core::tr("invalid Snappy block"));
            out += block;
            left.remove_prefix(kLength + size);
        }
        pending_.erase(0, pending_.size() - left.size());
        return {};
    }
    Result<void> finish() override {
        if (begun_ && pending_.empty()) return {};
        return corrupt(path_, begun_ ? Core::tr("the last Snappy block is truncated")
                                     : Core::tr("invalid Snappy header"));
    }

  private:
    static constexpr std::size_t kLength = 4;
    const std::string path_;
    std::string pending_; // the start of a block
    bool begun_ = false;
};

class SnappyCompressor : public Compressor {
  public:
    void add(std::string_view bytes, std::string& out) override {
        begin(out);
        pending_ += bytes;
        std::size_t taken = 0;
        for (; pending_.size() - taken >= kSnappyBlock; taken += kSnappyBlock)
            block(std::string_view(pending_).substr(taken, kSnappyBlock), out);
        pending_.erase(0, taken);
    }
    void finish(std::string& out) override {
        begin(out);
        if (!pending_.empty()) block(pending_, out);
        pending_.clear();
    }

  private:
    void begin(std::string& out) {
        if (!std::exchange(begun_, true)) out += kSnappyHeader;
    }
    static void block(std::string_view bytes, std::string& out) {
        std::string packed;
        snappy::Compress(bytes.data(), bytes.size(), &packed);
        char length[4];
        storeBigEndian(length, static_cast<std::int32_t>(packed.size()));
        out.append(length, sizeof length);
        out += packed;
    }
    std::string pending_;
    bool begun_ = false;
};
#endif

} // namespace

bool isBuilt(Compression method) {
#ifdef VIV_SNAPPY
    static_cast<void>(method);
    return true;
#else
    return method != Compression::Snappy;
#endif
}

std::string_view extensionOf(Compression method) {
    if (method == Compression::Gz) return ".gz";
    return method == Compression::Snappy ? ".snappy" : "";
}

Compression compressionOf(std::string_view name) {
    if (name.ends_with(".gz")) return Compression::Gz;
    return name.ends_with(".snappy") ? Compression::Snappy : Compression::None;
}

Compression compressionOfContents(std::string_view start) {
    if (start.starts_with("\x1f\x8b")) return Compression::Gz;
    return start.starts_with("\x82S") ? Compression::Snappy : Compression::None;
}

std::string snapshotName(Zxid zxid, Compression method) {
    return nameOf("snapshot", zxid) + std::string(extensionOf(method));
}

Result<std::unique_ptr<Decompressor>> decompressorFor(Compression method, const std::string& path) {
    if (method == Compression::None) return std::unique_ptr<Decompressor>();
    if (method == Compression::Gz) return std::make_unique<GzDecompressor>(path);
#ifdef VIV_SNAPPY
    return std::make_unique<SnappyDecompressor>(path);
#else
    return Error{
        Errc::Corrupt,
        Core::tr("cannot read %1: this build does not support Snappy; rebuild Vivarium with libsnappy",
                 path)};
#endif
}

std::unique_ptr<Compressor> compressorFor(Compression method) {
    if (method == Compression::Gz) return std::make_unique<GzCompressor>();
#ifdef VIV_SNAPPY
    if (method == Compression::Snappy) return std::make_unique<SnappyCompressor>();
#endif
    return nullptr;
}

} // namespace zk::storage
