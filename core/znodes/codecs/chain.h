// Detects and applies the codecs of all layers of a value.
//
// Invariant: a framing or format is editable only if encoding what it decoded gives the original bytes.
// Compressors differ in their output, so a compression is editable if no unknown data follows its stream.
// The caller keeps the original bytes of an unedited value. The functions may be called on any thread.
#pragma once

#include "codecs/codec.h"

#include <functional>
#include <memory>
#include <optional>

namespace zk::codecs {

// The codecs of one value. A layer that the value does not have is null.
struct Chain {
    const Codec *compression = nullptr, *framing = nullptr, *format = nullptr;
    std::shared_ptr<const MessageType> messageType{}; // Used by a format that needs one.

    const Codec*& operator[](Layer layer) {
        if (layer == Layer::Compression) return compression;
        return layer == Layer::Framing ? framing : format;
    }
    const Codec* operator[](Layer layer) const { return const_cast<Chain&>(*this)[layer]; }
    bool operator==(const Chain&) const = default;
};

// The codecs that a user has assigned to a path.
struct Assignment {
    // The index is a Layer. An empty entry requests detection, and null means that the value lacks the layer.
    std::array<std::optional<const Codec*>, kLayers.size()> codecs{};
    std::shared_ptr<const MessageType> messageType{};
};

struct Detected {
    Chain chain{};
    std::string content{}; // The bytes inside the compression and the framing.
    Sentence problem{};    // Explains why an assigned codec, or one whose magic number matches, was not used.
    bool isAssigned = false; // True if the assignment fits the value.
};

// Returns true if the caller recognises the content itself.
using FormatTest = std::function<bool(std::string_view content)>;

// Returns codecs that can decode the value. If the assigned codecs cannot, all layers are detected. Plain
// text never gets a codec by guessing, and content for which `isOtherFormat` returns true gets no format.
Detected detect(std::string_view bytes, std::string_view path, const Assignment& assignment = {},
                const FormatTest& isOtherFormat = {});

// Returns true if decoding may take long even though the value is small.
bool mayExpandGreatly(std::string_view bytes);

struct DecodedValue {
    std::string content{}; // The bytes inside the compression and the framing, or the input if those fail.
    std::string text{};    // The output of the format, if there is one.
    const Codec* failed = nullptr; // The codec that could not decode its layer.
    // These explain why the content or the text is read-only. Read-only content implies read-only text.
    Sentence contentReadOnly{}, textReadOnly{};
};

// Decodes all layers, and checks whether each of them can be encoded again.
DecodedValue decodeValue(std::string_view bytes, const Chain& chain);
// Converts text to content. The chain must have a format; the function fails if that is read-only.
Encoded encodeText(std::string_view text, const Chain& chain);
// Adds the framing and the compression of `original`, whose content must be editable with this chain.
std::string encodeContent(std::string_view content, std::string_view original, const Chain& chain);

} // namespace zk::codecs
