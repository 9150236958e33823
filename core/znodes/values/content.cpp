#include "values/content.h"

#include "formats/znode_text.h"

#include <algorithm>

namespace zk::values {
namespace {

constexpr std::string_view kUtf8Mark = "\xEF\xBB\xBF", kGzipMagic = "\x1f\x8b\x08";

// Returns true if the bytes begin like gzip, zstd, LZ4, Snappy, UTF-16 or zlib.
bool looksEncoded(std::string_view bytes) {
    constexpr std::string_view kMagicNumbers[] = {kGzipMagic, "\x28\xb5\x2f\xfd", "\x04\x22\x4d\x18",
                                                  "LZ4Block", "\x82SNAPPY"};
    if (std::ranges::any_of(kMagicNumbers,
                            [bytes](std::string_view magic) { return bytes.starts_with(magic); }))
        return true;

    // Two bytes also occur by chance, for example in a binary number, so these need more evidence.
    const bool hasUtf16Mark = bytes.starts_with("\xFF\xFE") || bytes.starts_with("\xFE\xFF");
    const bool hasZlibHeader = bytes.starts_with("\x78\x9c") || bytes.starts_with("\x78\xda");
    return (hasUtf16Mark && bytes.size() > 8 && bytes.size() % 2 == 0) ||
           (hasZlibHeader && bytes.size() > 32);
}

// Only the first of several joined gzip streams is decompressed.
bool hasSecondGzipStream(std::string_view bytes) {
    return bytes.starts_with(kGzipMagic) && bytes.find(kGzipMagic, 1) != std::string_view::npos &&
           unknownTrailerBytes(bytes, formats::Packing::Gzip) > 0;
}

} // namespace

Unpacked unpack(const std::string& bytes) {
    Unpacked value{{bytes, formats::isPlainText(bytes)}};
    for (const formats::Packing packing : formats::packings()) {
        if (value.content.isText) break;
        if (packing == formats::Packing::None || !isPackedAs(bytes, packing)) continue;
        if (Result<std::string> inner = unpacked(bytes, packing)) {
            const bool isText = formats::isPlainText(*inner);
            value = {{std::move(*inner), isText}, packing};
            break;
        }
    }

    if (value.content.isText && value.content.bytes.starts_with(kUtf8Mark)) {
        value.byteOrderMark = kUtf8Mark;
        value.content.bytes.erase(0, kUtf8Mark.size());
    }
    return value;
}

bool mayBeTextInUnknownEncoding(const Content& content) {
    const auto isControl = [](unsigned char byte) { return byte < '\t' || (byte > '\r' && byte < ' '); };
    return !content.isText && std::ranges::none_of(content.bytes, isControl);
}

Content contentOf(const std::string& path, const std::string& bytes, const Decode& decode) {
    if (formats::isPlainText(bytes))
        return {bytes.substr(bytes.starts_with(kUtf8Mark) ? kUtf8Mark.size() : 0), true};

    Content content = decode ? decode(path, bytes) : Content{bytes};
    if (!content.isText && content.bytes == bytes) {
        Sentence problem = std::move(content.problem);
        content = unpack(bytes).content;
        if (!content.isText) content.problem = std::move(problem);
    }

    if (content.problem) return content;
    if (!content.isText && looksEncoded(content.bytes))
        content.problem =
            Core::tr("The value seems to be compressed or encoded, but it is damaged, too large "
                     "or in a format that this program cannot decode.");
    else if (hasSecondGzipStream(bytes))
        content.problem = Core::tr("More data follows the compressed stream.");
    return content;
}

} // namespace zk::values
