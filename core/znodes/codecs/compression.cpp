// The compressions of formats/packing.h, which viv uses too: gzip, zlib and Snappy.
#include "codecs/rows.h"
#include "formats/packing.h"

#include <algorithm>

namespace zk::codecs {
namespace {

using formats::Packing;

template <Packing Kind>
Codec compressionCodec(std::string_view id, bool (*recognises)(std::string_view)) {
    Codec codec{.id = id, .layer = Layer::Compression, .name = nameOf(Kind), .recognises = recognises};
    if (std::ranges::count(formats::packings(), Kind) == 0) return codec;
    codec.decode = [](std::string_view bytes, const Context& context) -> Result<Decoded> {
        Result<std::string> content = unpacked(bytes, Kind, context.limitBytes);
        if (!content) return content.error();
        return Decoded{std::move(*content), unknownTrailerBytes(bytes, Kind)};
    };
    codec.encode = [](std::string_view content, std::string_view original, const Context&) {
        return Encoded{packed(content, Kind, original)};
    };
    return codec;
}

// zlib and raw Snappy have no reliable magic number, so only decompressing identifies them.
template <Packing Kind>
bool decompressesAs(std::string_view bytes) {
    return formats::isPackedAs(bytes, Kind);
}

} // namespace

Codec gzipCodec() {
    return compressionCodec<Packing::Gzip>(
        "gzip", [](std::string_view bytes) { return bytes.starts_with("\x1f\x8b"); });
}

Codec zlibCodec() {
    return compressionCodec<Packing::Zlib>("zlib", decompressesAs<Packing::Zlib>);
}

Codec snappyCodec() {
    return compressionCodec<Packing::Snappy>("snappy", decompressesAs<Packing::Snappy>);
}

Codec snappyStreamCodec() {
    return compressionCodec<Packing::SnappyStream>(
        "snappy-stream", [](std::string_view bytes) { return bytes.starts_with("\x82SNAPPY"); });
}

} // namespace zk::codecs
