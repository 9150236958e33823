#include "formats/packing.h"

#include "base/assert.h"
#include "base/bytes.h"
#include "base/checksum.h"
#include "formats/compression_level.h"
#include "formats/znode_text.h"

#include <algorithm>
#include <array>

#include <zlib.h>
#ifdef VIV_SNAPPY
#include <snappy.h>
#endif

namespace zk::formats {
namespace {

constexpr int kZlibWindow = 15, kGzipWindow = 15 + 16;
#ifdef VIV_SNAPPY
constexpr std::string_view kStreamHeader{"\x82SNAPPY\0\0\0\0\1\0\0\0\1", 16};
constexpr std::size_t kStreamMagic = 8;
#endif

Sentence tooLarge(std::size_t atMost) {
    return Core::tr("The decompressed value is larger than the limit of %1 bytes.", atMost);
}

// Solr's ZLibCompressor appends the uncompressed size, and that size XOR this number.
constexpr std::uint32_t kSolrTrailerKey = 2018370979;

std::string solrTrailer(std::size_t size) {
    std::string trailer(8, '\0');
    storeBigEndian(trailer.data(), static_cast<std::uint32_t>(size));
    storeBigEndian(trailer.data() + 4, static_cast<std::uint32_t>(size) ^ kSolrTrailerKey);
    return trailer;
}

struct Inflated {
    std::string content;
    std::string_view trailer;
    std::size_t headerBytes = 0;
};

Result<Inflated> inflated(std::string_view bytes, int window, std::size_t atMost) {
    z_stream stream{};
    if (inflateInit2(&stream, window) != Z_OK)
        return Error{Errc::Malformed, Core::tr("zlib could not be initialised.")};
    stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(bytes.data()));
    stream.avail_in = static_cast<uInt>(bytes.size());
    std::string out, piece(64 * 1024, '\0');
    // With Z_BLOCK the first call returns after the header.
    stream.next_out = reinterpret_cast<Bytef*>(piece.data());
    stream.avail_out = static_cast<uInt>(piece.size());
    int state = inflate(&stream, Z_BLOCK);
    const std::size_t headerBytes = stream.total_in;
    while (state == Z_OK && out.size() <= atMost) {
        stream.next_out = reinterpret_cast<Bytef*>(piece.data());
        stream.avail_out = static_cast<uInt>(piece.size());
        state = inflate(&stream, Z_NO_FLUSH);
        out.append(piece.data(), piece.size() - stream.avail_out);
    }
    const std::string_view trailer = bytes.substr(bytes.size() - stream.avail_in);
    inflateEnd(&stream);
    if (out.size() > atMost) return Error{Errc::Malformed, tooLarge(atMost)};
    if (state != Z_STREAM_END)
        return Error{Errc::Malformed, Core::tr("The compressed data is damaged or incomplete.")};
    return Inflated{std::move(out), trailer, headerBytes};
}

Result<std::string> contentOf(Result<Inflated> stream) {
    if (!stream) return stream.error();
    return std::move(stream->content);
}

// A negative window gives a raw stream, without header and checksum.
std::string deflated(std::string_view bytes, int window, int level = Z_DEFAULT_COMPRESSION) {
    z_stream stream{};
    ZK_ASSERT(deflateInit2(&stream, level, Z_DEFLATED, window, 8, Z_DEFAULT_STRATEGY) == Z_OK);
    std::string out(deflateBound(&stream, static_cast<uLong>(bytes.size())), '\0');
    stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(bytes.data()));
    stream.avail_in = static_cast<uInt>(bytes.size());
    stream.next_out = reinterpret_cast<Bytef*>(out.data());
    stream.avail_out = static_cast<uInt>(out.size());
    ZK_ASSERT(deflate(&stream, Z_FINISH) == Z_STREAM_END);
    out.resize(out.size() - stream.avail_out);
    deflateEnd(&stream);
    return out;
}

// The header gives only a range of levels, and Java does not set it in a gzip header.
int levelOf(std::string_view like, const Inflated& old, bool gzip, int windowBits) {
    const int hint = gzip ? (like[8] == 2   ? 9
                             : like[8] == 4 ? 1
                                            : 6)
                          : std::array{1, 5, 6, 9}[static_cast<unsigned char>(like[1]) >> 6];
    like.remove_prefix(old.headerBytes);
    like.remove_suffix(old.trailer.size() + (gzip ? 8 : 4)); // The checksum, and gzip's size field.
    return compressionLevelOf(like, old.content.size(), {hint, 1, 9, 6, 0, 2, 3, 4, 5, 7, 8},
                              [&](int level) { return deflated(old.content, -windowBits, level); });
}

std::string deflatedLike(std::string_view bytes, int window, std::string_view like) {
    const auto old = inflated(like, window, kUnpackedAtMost);
    if (!old) return deflated(bytes, window);
    const bool gzip = window == kGzipWindow;
    // zlib rounds the smallest window up, but then looks back less than its 256 bytes.
    const int windowBits = gzip ? kZlibWindow : std::max(9, (static_cast<unsigned char>(like[0]) >> 4) + 8);
    std::string out(like.substr(0, old->headerBytes));
    out += deflated(bytes, -windowBits, levelOf(like, *old, gzip, windowBits));
    const auto append = [&out](std::uint32_t number, bool bigEndian) {
        for (int index = 0; index < 4; ++index)
            out += static_cast<char>(number >> 8 * (bigEndian ? 3 - index : index));
    };
    append(gzip ? zk::crc32(bytes) : zk::adler32(bytes), !gzip);
    if (gzip) append(static_cast<std::uint32_t>(bytes.size()), false);
    if (old->trailer == solrTrailer(old->content.size())) out += solrTrailer(bytes.size());
    return out;
}

#ifdef VIV_SNAPPY
Result<std::string> unsnapped(std::string_view bytes, std::size_t atMost) {
    std::size_t length = 0;
    if (!snappy::GetUncompressedLength(bytes.data(), bytes.size(), &length))
        return Error{Errc::Malformed, Core::tr("The data is not a Snappy block.")};
    if (length > atMost) return Error{Errc::Malformed, tooLarge(atMost)};
    std::string out;
    if (!snappy::IsValidCompressedBuffer(bytes.data(), bytes.size()) ||
        !snappy::Uncompress(bytes.data(), bytes.size(), &out))
        return Error{Errc::Malformed, Core::tr("The data is not a Snappy block, or it is damaged.")};
    return out;
}

Result<std::string> unsnappedStream(std::string_view bytes, std::size_t atMost) {
    if (bytes.size() < kStreamHeader.size() || !bytes.starts_with(kStreamHeader.substr(0, kStreamMagic)))
        return Error{Errc::Malformed, Core::tr("The data is not a Snappy stream.")};
    bytes.remove_prefix(kStreamHeader.size());
    std::string out;
    while (!bytes.empty()) {
        if (bytes.size() < 4)
            return Error{Errc::Malformed, Core::tr("The compressed data is damaged or incomplete.")};
        const auto length = loadBigEndian<std::int32_t>(bytes.data());
        bytes.remove_prefix(4);
        if (length <= 0 || std::size_t(length) > bytes.size())
            return Error{Errc::Malformed, Core::tr("The compressed data is damaged or incomplete.")};
        Result<std::string> block = unsnapped(bytes.substr(0, std::size_t(length)), atMost - out.size());
        if (!block) return block;
        out += *block;
        bytes.remove_prefix(std::size_t(length));
    }
    return out;
}

std::string snapped(std::string_view bytes) {
    std::string out;
    snappy::Compress(bytes.data(), bytes.size(), &out);
    return out;
}

std::string snappedStream(std::string_view bytes, std::string_view like) {
    // Larger blocks than snappy-java's default compress better, so their size is kept.
    const std::string_view first = like.substr(std::min(like.size(), kStreamHeader.size() + 4));
    std::size_t blockBytes = 0;
    if (!snappy::GetUncompressedLength(first.data(), first.size(), &blockBytes)) blockBytes = 0;
    blockBytes = std::max(blockBytes, std::size_t{32} * 1024);
    const bool hasHeader =
        like.size() >= kStreamHeader.size() && like.starts_with(kStreamHeader.substr(0, kStreamMagic));
    std::string out(hasHeader ? like.substr(0, kStreamHeader.size()) : kStreamHeader);
    for (; !bytes.empty(); bytes.remove_prefix(std::min(blockBytes, bytes.size()))) {
        const std::string block = snapped(bytes.substr(0, blockBytes));
        char length[4];
        storeBigEndian(length, std::int32_t(block.size()));
        out.append(length, sizeof length);
        out += block;
    }
    return out;
}
#endif

template <int Window>
Result<std::string> inflatedContent(std::string_view bytes, std::size_t atMost) {
    return contentOf(inflated(bytes, Window, atMost));
}

template <int Window>
std::string deflatedContent(std::string_view bytes, std::string_view like) {
    return deflatedLike(bytes, Window, like);
}

bool isGzipStream(std::string_view bytes) {
    return bytes.starts_with("\x1f\x8b") && unpacked(bytes, Packing::Gzip);
}

// The first two bytes of a zlib stream are a multiple of 31, and it ends with a checksum.
bool isZlibStream(std::string_view bytes) {
    return bytes.size() > 6 && (bytes[0] & 0x0f) == 8 &&
           loadBigEndian<std::uint16_t>(bytes.data()) % 31 == 0 && unpacked(bytes, Packing::Zlib);
}

#ifdef VIV_SNAPPY
// A raw block has no magic number. It is recognised if its content is text and the block itself is not.
bool isSnappyBlock(std::string_view bytes) {
    if (bytes.size() <= 2 || isPlainText(bytes)) return false;
    const Result<std::string> block = unpacked(bytes, Packing::Snappy);
    return block && block->size() > 2 && isPlainText(*block);
}
#endif

struct PackingRow {
    Packing packing;
    bool (*recognises)(std::string_view bytes);
    Result<std::string> (*unpack)(std::string_view bytes, std::size_t atMost);
    std::string (*pack)(std::string_view bytes, std::string_view like);
};
// The compressions that this build supports. The console's other codecs are in codecs/codec.cpp.
constexpr PackingRow kPackingRows[] = {
    {Packing::Gzip, isGzipStream, inflatedContent<kGzipWindow>, deflatedContent<kGzipWindow>},
    {Packing::Zlib, isZlibStream, inflatedContent<kZlibWindow>, deflatedContent<kZlibWindow>},
#ifdef VIV_SNAPPY
    {Packing::Snappy, isSnappyBlock, unsnapped,
     [](std::string_view bytes, std::string_view) { return snapped(bytes); }},
    {Packing::SnappyStream,
     [](std::string_view bytes) { return unsnappedStream(bytes, kUnpackedAtMost).has_value(); },
     unsnappedStream, snappedStream},
#endif
};

} // namespace

Sentence nameOf(Packing packing) {
    switch (packing) {
    case Packing::None: return Core::tr("not compressed");
    case Packing::Gzip: return Core::tr("gzip");
    case Packing::Zlib: return Core::tr("zlib");
    case Packing::Snappy: return Core::tr("snappy");
    case Packing::SnappyStream: return Core::tr("snappy stream");
    }
    return {};
}

std::vector<Packing> packings() {
    std::vector<Packing> all{Packing::None};
    for (const PackingRow& row : kPackingRows)
        all.push_back(row.packing);
    return all;
}

bool isPackedAs(std::string_view bytes, Packing packing) {
    for (const PackingRow& row : kPackingRows)
        if (row.packing == packing) return row.recognises(bytes);
    return false;
}

Result<std::string> unpacked(std::string_view bytes, Packing packing, std::size_t atMost) {
    if (packing == Packing::None) return std::string(bytes);
    for (const PackingRow& row : kPackingRows)
        if (row.packing == packing) return row.unpack(bytes, atMost);
    return Error{Errc::Malformed, Core::tr("This build does not support Snappy.")};
}

std::size_t unknownTrailerBytes(std::string_view bytes, Packing packing) {
    if (packing != Packing::Gzip && packing != Packing::Zlib) return 0;
    const auto stream =
        inflated(bytes, packing == Packing::Gzip ? kGzipWindow : kZlibWindow, kUnpackedAtMost);
    return !stream || stream->trailer == solrTrailer(stream->content.size()) ? 0 : stream->trailer.size();
}

std::string packed(std::string_view bytes, Packing packing, std::string_view like) {
    for (const PackingRow& row : kPackingRows)
        if (row.packing == packing) return row.pack(bytes, like);
    return std::string(bytes);
}

} // namespace zk::formats
