// One item of a Curator queue. ItemSerializer writes its version, the byte 01, a big-endian 32-bit length,
// the item, and the byte 02. A value with several items is not supported.
#include "base/bytes.h"
#include "codecs/rows.h"

namespace zk::codecs {
namespace {

constexpr std::string_view kQueueItemStart("\0\1\0\1\1", 5);
constexpr std::size_t kQueueHeaderBytes = kQueueItemStart.size() + sizeof(std::uint32_t);
constexpr char kQueueEnd = '\2';

bool isQueueItem(std::string_view bytes) {
    if (bytes.size() <= kQueueHeaderBytes || !bytes.starts_with(kQueueItemStart)) return false;

    const std::size_t length = loadBigEndian<std::uint32_t>(bytes.data() + kQueueItemStart.size());
    return length == bytes.size() - kQueueHeaderBytes - 1 && bytes.back() == kQueueEnd;
}

Result<Decoded> decodeQueueItem(std::string_view bytes, const Context&) {
    if (!isQueueItem(bytes)) return Error{Errc::Malformed, Core::tr("The header is missing or incomplete.")};
    return Decoded{std::string(bytes.substr(kQueueHeaderBytes, bytes.size() - kQueueHeaderBytes - 1))};
}

Encoded encodeQueueItem(std::string_view content, std::string_view, const Context&) {
    std::string bytes(kQueueItemStart);
    bytes.resize(kQueueHeaderBytes);
    storeBigEndian(bytes.data() + kQueueItemStart.size(), static_cast<std::uint32_t>(content.size()));
    return {bytes.append(content) + kQueueEnd};
}

} // namespace

Codec curatorQueueCodec() {
    return {.id = "curator-queue",
            .layer = Layer::Framing,
            .name = Core::tr("Curator queue item"),
            .recognises = isQueueItem,
            .decode = decodeQueueItem,
            .encode = encodeQueueItem};
}

} // namespace zk::codecs
