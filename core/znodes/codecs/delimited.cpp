// One protobuf message after its size as a varint, as Java's writeDelimitedTo() writes it. Version 3 of
// BookKeeper's ledger metadata (LedgerMetadataSerDe) is the same after a line of text.
#include "codecs/bookkeeper.h"
#include "codecs/rows.h"

namespace zk::codecs {
namespace {

constexpr std::string_view kBookKeeperHeader = "BookieMetadataFormatVersion\t3\n";

Result<Decoded> decodeDelimited(std::string_view bytes, const Context&) {
    const auto size = takeVarint(bytes);
    if (size != bytes.size())
        return Error{Errc::Malformed, Core::tr("The length prefix does not match the size of the value.")};
    return Decoded{.content = std::string(bytes), .isProtobuf = true};
}

Encoded encodeDelimited(std::string_view content, std::string_view, const Context&) {
    std::string out;
    std::size_t size = content.size();
    for (; size >= 0x80; size >>= 7)
        out += char(size | 0x80);
    out += char(size);
    return {out.append(content)};
}

// A bare message can start with a byte that equals its remaining size, so that reading is preferred.
bool looksDelimited(std::string_view bytes) {
    std::string_view message = bytes;
    const auto size = takeVarint(message);
    if (size != message.size()) return false;
    const auto looksLikeMessage = rawProtobufCodec().recognises;
    return looksLikeMessage != nullptr && looksLikeMessage(message) && !looksLikeMessage(bytes);
}

Result<Decoded> decodeBookKeeper(std::string_view bytes, const Context& context) {
    if (!bytes.starts_with(kBookKeeperHeader))
        return Error{Errc::Malformed, Core::tr("The header is missing or incomplete.")};
    return decodeDelimited(bytes.substr(kBookKeeperHeader.size()), context);
}

Encoded encodeBookKeeper(std::string_view content, std::string_view, const Context& context) {
    return {std::string(kBookKeeperHeader) + encodeDelimited(content, {}, context).bytes};
}

} // namespace

std::optional<std::uint64_t> takeVarint(std::string_view& bytes) {
    std::uint64_t number = 0;
    for (int shift = 0; shift < 64 && !bytes.empty(); shift += 7) {
        const auto byte = static_cast<unsigned char>(bytes.front());
        bytes.remove_prefix(1);
        number |= std::uint64_t(byte & 0x7f) << shift;
        if (byte < 0x80) return number;
    }
    return {};
}

bool hasUnnamedLedgerPassword(std::string_view content, const Chain& chain) {
    if (chain.format != nullptr && chain.format->needsMessageType) return false;
    return chain.framing == findCodec("bookkeeper") || content.starts_with(kBookKeeperHeader);
}

Codec delimitedCodec() {
    return {.id = "length-delimited",
            .layer = Layer::Framing,
            .name = Core::tr("length-delimited"),
            .recognises = looksDelimited,
            .decode = decodeDelimited,
            .encode = encodeDelimited};
}

Codec bookKeeperCodec() {
    return {.id = "bookkeeper",
            .layer = Layer::Framing,
            .name = Core::tr("BookKeeper"),
            .recognises = [](std::string_view bytes) { return bytes.starts_with(kBookKeeperHeader); },
            .decode = decodeBookKeeper,
            .encode = encodeBookKeeper};
}

} // namespace zk::codecs
