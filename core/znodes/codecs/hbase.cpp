// HBase's framing. ZKMetadata writes the byte FF, a big-endian 32-bit length, and that many bytes that
// identify the writer. ProtobufUtil then writes "PBUF" before a protobuf message. Either part may be absent.
#include "base/bytes.h"
#include "codecs/rows.h"

namespace zk::codecs {
namespace {

constexpr std::string_view kHbaseProtobufMagic = "PBUF";

struct HbaseHeader {
    std::size_t size = 0; // It is 0 if the bytes have neither part.
    bool isProtobuf = false;
};

HbaseHeader hbaseHeaderOf(std::string_view bytes) {
    HbaseHeader header;
    if (bytes.size() >= 5 && bytes[0] == '\xff') {
        const std::size_t length = loadBigEndian<std::uint32_t>(bytes.data() + 1);
        if (length == 0 || length > bytes.size() - 5) return {};
        header.size = 5 + length;
    }
    header.isProtobuf = bytes.substr(header.size).starts_with(kHbaseProtobufMagic);
    if (header.isProtobuf) header.size += kHbaseProtobufMagic.size();
    return header;
}

Result<Decoded> decodeHbase(std::string_view bytes, const Context&) {
    const HbaseHeader header = hbaseHeaderOf(bytes);
    if (header.size == 0) return Error{Errc::Malformed, Core::tr("The header is missing or incomplete.")};
    return Decoded{.content = std::string(bytes.substr(header.size)), .isProtobuf = header.isProtobuf};
}

Encoded encodeHbase(std::string_view content, std::string_view original, const Context&) {
    return {std::string(original.substr(0, hbaseHeaderOf(original).size)).append(content)};
}

} // namespace

Codec hbaseCodec() {
    return {.id = "hbase",
            .layer = Layer::Framing,
            .name = Core::tr("HBase"),
            .recognises = [](std::string_view bytes) { return hbaseHeaderOf(bytes).size > 0; },
            .decode = decodeHbase,
            .encode = encodeHbase};
}

} // namespace zk::codecs
