// The znodes of a ClickHouse part, both read-only. Current versions store a header in the part's own znode
// (ReplicatedMergeTreePartHeader). Older ones have a child "checksums": a line of text and binary data.
#include "base/bytes.h"
#include "codecs/rows.h"
#include "formats/znode_text.h"

namespace zk::codecs {
namespace {

bool hasChecksumsHeader(std::string_view bytes) {
    if (!bytes.starts_with("checksums format version: ")) return false;
    const std::size_t end = bytes.find('\n');
    return end != std::string_view::npos && formats::isPlainText(bytes.substr(0, end));
}

Result<Decoded> decodeChecksums(std::string_view bytes, const Context& context) {
    constexpr std::size_t bytesPerLine = 16;
    if (!hasChecksumsHeader(bytes))
        return Error{Errc::Malformed, Core::tr("The header is missing or incomplete.")};
    std::string text(bytes.substr(0, bytes.find('\n') + 1));
    for (std::size_t at = text.size(); at < bytes.size(); at += bytesPerLine) {
        text.append(toHex(bytes.substr(at, bytesPerLine))).push_back('\n');
        if (text.size() > context.limitBytes) return limitError(context);
    }
    return Decoded{std::move(text)};
}

constexpr std::string_view kPartHeaderLine = "part header format version: 1\n";

// After the line come a hash, two varints and three more hashes. Each hash has 16 bytes.
Result<Decoded> decodePartHeader(std::string_view bytes, const Context&) {
    constexpr std::size_t hashBytes = 16;
    Error incomplete{Errc::Malformed, Core::tr("The header is missing or incomplete.")};
    if (!bytes.starts_with(kPartHeaderLine) || bytes.size() < kPartHeaderLine.size() + hashBytes)
        return incomplete;
    bytes.remove_prefix(kPartHeaderLine.size());

    std::string text(kPartHeaderLine);
    const auto takeHash = [&](const std::string& name) {
        text += name + ": " + toHex(bytes.substr(0, hashBytes)) + "\n";
        bytes.remove_prefix(hashBytes);
    };
    takeHash("columns_hash");

    const auto compressed = takeVarint(bytes), uncompressed = takeVarint(bytes);
    if (!compressed || !uncompressed || bytes.size() != 3 * hashBytes) return incomplete;
    text += "num_compressed_files: " + std::to_string(*compressed) + "\n";
    text += "num_uncompressed_files: " + std::to_string(*uncompressed) + "\n";

    takeHash("hash_of_all_files");
    takeHash("hash_of_uncompressed_files");
    takeHash("uncompressed_hash_of_compressed_files");
    return Decoded{std::move(text)};
}

} // namespace

Codec clickHousePartHeaderCodec() {
    return {.id = "clickhouse-part-header",
            .name = Core::tr("ClickHouse part header"),
            .recognises = [](std::string_view bytes) { return bytes.starts_with(kPartHeaderLine); },
            .decode = decodePartHeader};
}

Codec clickHouseChecksumsCodec() {
    return {.id = "clickhouse-checksums",
            .name = Core::tr("ClickHouse checksums"),
            .recognises = hasChecksumsHeader,
            .decode = decodeChecksums};
}

} // namespace zk::codecs
