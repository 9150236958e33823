#include "codecs/codec.h"

#include "codecs/rows.h"

#include <algorithm>

namespace zk::codecs {

std::span<const Codec> allCodecs() {
    // Within a layer, codecs with a magic number come before those that are recognised by their structure.
    static const std::array kTable{
        // Compression
        gzipCodec(),
        zstdCodec(),
        lz4FrameCodec(),
        lz4JavaCodec(),
        snappyStreamCodec(),
        pulsarCodec(),
        zlibCodec(),
        snappyCodec(),
        // Framing
        hbaseCodec(),
        bookKeeperCodec(),
        curatorQueueCodec(),
        delimitedCodec(),
        base64Codec(),
        // Format
        clickHouseChecksumsCodec(),
        clickHousePartHeaderCodec(),
        int32Codec(),
        int64Codec(),
        protobufCodec(),
        rawProtobufCodec(),
    };
    return kTable;
}

const Codec* findCodec(std::string_view id) {
    const std::span<const Codec> table = allCodecs();
    const auto found = std::ranges::find(table, id, &Codec::id);
    return found == table.end() ? nullptr : &*found;
}

Error unsupportedError(const Sentence& name) {
    return {Errc::Malformed, Core::tr("%1 is not supported by this build.", name)};
}

Result<Decoded> decode(const Codec& codec, std::string_view bytes, const Context& context) {
    if (!isSupported(codec)) return unsupportedError(codec.name);
    return codec.decode(bytes, context);
}

Error damagedError() {
    return {Errc::Malformed, Core::tr("The compressed data is damaged or incomplete.")};
}

Error limitError(const Context& context) {
    return {Errc::Malformed,
            Core::tr("The decompressed value is larger than the limit of %1 bytes.", context.limitBytes)};
}

Encoded errorAtOffset(std::string_view text, std::size_t offset, Sentence error) {
    const std::string_view before = text.substr(0, offset), line = before.substr(before.rfind('\n') + 1);
    const auto startsCharacter = [](char byte) { return (byte & 0xc0) != 0x80; };
    return {.error = std::move(error),
            .line = int(std::ranges::count(before, '\n')) + 1,
            .column = int(std::ranges::count_if(line, startsCharacter)) + 1};
}

} // namespace zk::codecs
