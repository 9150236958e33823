// The table of codecs. A codec converts a znode's bytes into something more readable, and usually back.
//
// A value has up to three layers, each decoded by one codec: a compression, a framing inside it, and a binary
// format inside that. To add a codec, write a function that returns its Codec, declare it in rows.h, and list
// it in codec.cpp. Detection, the console's menus and the codec rules all read the table.
//
// Every decoder accepts any bytes. Nothing here keeps state, so everything may be used on any thread.
#pragma once

#include "base/result.h"

#include <array>
#include <span>
#include <string>
#include <string_view>

namespace zk::codecs {

class MessageType;

// The layers of a value, from the outside in. A Format codec decodes to UTF-8 text, and the others to bytes.
enum class Layer { Compression, Framing, Format };
inline constexpr std::array kLayers{Layer::Compression, Layer::Framing, Layer::Format};

// The largest output of a decoder. It keeps a small value from filling the memory.
inline constexpr std::size_t kMaxDecodedBytes = std::size_t(64) * 1024 * 1024;

// A Context holds the parameters that a codec may need in addition to its input.
struct Context {
    const MessageType* messageType = nullptr;
    std::size_t limitBytes = kMaxDecodedBytes;
};

struct Decoded {
    std::string content;
    std::size_t trailerBytes = 0; // The size of unknown data after a compressed stream.
    bool isProtobuf = false;      // True if the layer declares that its content is a protobuf message.
};

// The output of an encoder. Only a Format codec can fail, and it then gives the position in the text.
struct Encoded {
    std::string bytes{};
    Sentence error{};
    int line = 0, column = 0; // Both count from 1. The column counts characters.
};

// A Codec is one row of allCodecs().
struct Codec {
    std::string_view id{}; // Stored in the settings file, so it must never change.
    Layer layer = Layer::Format;
    Sentence name{};
    // Returns true if the bytes appear to be in this format. It is never called for plain text. If it is
    // null, the codec is used only when it is chosen.
    bool (*recognises)(std::string_view bytes) = nullptr;
    // Fails with Errc::Malformed. It is null if this build lacks the library that the codec needs.
    Result<Decoded> (*decode)(std::string_view bytes, const Context& context) = nullptr;
    // `original` is the input of an earlier successful decode(), whose headers and options are kept. It is
    // empty for a Format codec. If the function is null, the codec is read-only.
    Encoded (*encode)(std::string_view content, std::string_view original, const Context& context) = nullptr;
    bool needsMessageType = false;
    // True if a few bytes can decode to many megabytes, so that even a small value takes long to decode.
    bool expandsGreatly = false;
};

// Returns all codecs, including unsupported ones, in the order in which detection tries them.
std::span<const Codec> allCodecs();
// Returns the codec with this id, or null.
const Codec* findCodec(std::string_view id);
// Returns true if this build has the library that the codec needs.
inline bool isSupported(const Codec& codec) {
    return codec.decode != nullptr;
}
// Returns the error for using a codec that is not supported.
Error unsupportedError(const Sentence& name);
// Calls the codec's decoder, or fails with unsupportedError().
Result<Decoded> decode(const Codec& codec, std::string_view bytes, const Context& context = {});

} // namespace zk::codecs
