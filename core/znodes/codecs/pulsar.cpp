// Pulsar's compressed ledger and cursor metadata (MetaStoreImpl): the bytes 47 78, the big-endian 32-bit size
// of a protobuf header, the header, and a compressed protobuf message. Field 1 of the header is the method,
// and field 2 is the original size. The codec is read-only.
#include "base/bytes.h"
#include "codecs/rows.h"
#include "formats/packing.h"

#include <zlib.h>

namespace zk::codecs {
namespace {

struct PulsarHeader {
    std::uint64_t method = 0, size = 0;
    std::string_view payload;
};

std::optional<PulsarHeader> pulsarHeaderOf(std::string_view bytes) {
    if (bytes.size() < 6 || !bytes.starts_with("\x47\x78")) return {};
    const std::size_t length = loadBigEndian<std::uint32_t>(bytes.data() + 2);
    if (length > bytes.size() - 6) return {};
    std::string_view header = bytes.substr(6, length);
    const auto takeField = [&header](std::uint64_t number) {
        return takeVarint(header) == number << 3 ? takeVarint(header) : std::nullopt;
    };
    const auto method = takeField(1), size = takeField(2);
    if (!method || !size) return {};
    return PulsarHeader{*method, *size, bytes.substr(6 + length)};
}

// Pulsar flushes its zlib stream but never ends it, so formats::unpacked() would reject it.
Result<std::string> inflateUnfinished(std::string_view bytes, std::size_t size) {
    z_stream stream{};
    if (inflateInit(&stream) != Z_OK) return damagedError();
    std::string out(size + 1, '\0'); // The extra byte reveals a stream that is too long.
    stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(bytes.data()));
    stream.avail_in = static_cast<uInt>(bytes.size());
    stream.next_out = reinterpret_cast<Bytef*>(out.data());
    stream.avail_out = static_cast<uInt>(out.size());
    const int state = inflate(&stream, Z_SYNC_FLUSH);
    out.resize(stream.total_out);
    inflateEnd(&stream);
    if (state != Z_OK && state != Z_STREAM_END) return damagedError();
    return out;
}

Result<std::string> decompressPulsar(const PulsarHeader& header) {
    const auto size = std::size_t(header.size);
    switch (header.method) {
    case 1: return decompressLz4Block(header.payload, size);
    case 2: return inflateUnfinished(header.payload, size);
    case 3: {
        Result<Decoded> frame = decode(zstdCodec(), header.payload, {.limitBytes = size});
        if (!frame) return frame.error();
        return std::move(frame->content);
    }
    case 4: return formats::unpacked(header.payload, formats::Packing::Snappy, size);
    default: return Error{Errc::Malformed, Core::tr("Unknown compression method %1.", header.method)};
    }
}

Result<Decoded> decodePulsar(std::string_view bytes, const Context& context) {
    const auto header = pulsarHeaderOf(bytes);
    if (!header) return damagedError();
    if (header->size > context.limitBytes) return limitError(context);
    Result<std::string> content = decompressPulsar(*header);
    if (!content) return content.error();
    if (content->size() != header->size) return damagedError();
    return Decoded{.content = std::move(*content), .isProtobuf = true};
}

} // namespace

Codec pulsarCodec() {
    return {.id = "pulsar",
            .layer = Layer::Compression,
            .name = Core::tr("Pulsar metadata"),
            .recognises = [](std::string_view bytes) { return pulsarHeaderOf(bytes).has_value(); },
            .decode = decodePulsar,
            .expandsGreatly = true};
}

} // namespace zk::codecs
