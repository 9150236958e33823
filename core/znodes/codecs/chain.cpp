#include "codecs/chain.h"

#include "codecs/proto_schema.h"
#include "codecs/rows.h"
#include "formats/znode_text.h"

#include <algorithm>

namespace zk::codecs {
namespace {

Sentence cannotDecode(const Codec& codec, const Error& error) {
    return Core::tr("The value cannot be read as %1: %2", codec.name, error);
}

Sentence cannotEncode(const Codec& codec) {
    return Core::tr("This value is read-only, because Vivarium can read %1 but cannot write it.", codec.name);
}

// Decodes one layer after the other, and records the codecs that succeed.
class LayerDetector {
  public:
    LayerDetector(std::string_view bytes, FormatTest isOtherFormat)
        : isOtherFormat_(std::move(isOtherFormat)) {
        setContent({std::string(bytes)});
    }

    Detected run(std::string_view path, const Assignment& assignment) {
        found_.isAssigned = true;
        for (const Layer layer : kLayers) {
            Chain& chain = found_.chain;
            if (layer == Layer::Format)
                chain.messageType = assignment.messageType
                                        ? assignment.messageType
                                        : builtInMessageType(path, chain.framing, found_.content);

            const auto& assigned = assignment.codecs[std::size_t(layer)];
            if (!assigned)
                guess(layer);
            else if (*assigned != nullptr && !apply(**assigned))
                return {.problem = found_.problem};
        }
        return std::move(found_);
    }

  private:
    void guess(Layer layer) {
        if (layer == Layer::Format && found_.chain.messageType && apply(*findCodec("protobuf"))) return;
        if (layer == Layer::Format && isProtobuf_) apply(*findCodec("protobuf-raw"));
        if (isProtobuf_ || isText_) return;
        if (layer == Layer::Format && isOtherFormat_ != nullptr && isOtherFormat_(found_.content)) return;
        for (const Codec& codec : allCodecs())
            if (codec.layer == layer && codec.recognises != nullptr && codec.recognises(found_.content) &&
                apply(codec))
                return;
    }

    bool apply(const Codec& codec) {
        Result<Decoded> decoded = decode(codec, found_.content, {found_.chain.messageType.get()});
        if (!decoded) {
            found_.problem = cannotDecode(codec, decoded.error());
            return false;
        }
        found_.chain[codec.layer] = &codec;
        if (codec.layer != Layer::Format) setContent(std::move(*decoded));
        return true;
    }

    void setContent(Decoded decoded) {
        found_.content = std::move(decoded.content);
        isProtobuf_ = decoded.isProtobuf;
        isText_ = formats::isPlainText(found_.content);
    }

    const FormatTest isOtherFormat_;
    Detected found_;
    bool isProtobuf_ = false, isText_ = false;
};

// Returns the reason why a layer cannot be edited, or an empty message.
Sentence whyReadOnly(const Codec& codec, std::string_view bytes, const Decoded& decoded,
                     const Context& context) {
    if (codec.encode == nullptr) return cannotEncode(codec);
    if (decoded.trailerBytes > 0)
        return Core::tr("This value is read-only: the %1 stream is followed by %2 B of unknown data, which "
                        "saving would lose or invalidate.",
                        codec.name, decoded.trailerBytes);
    if (codec.layer == Layer::Compression) return {};
    const Encoded again = codec.encode(decoded.content, codec.layer == Layer::Format ? "" : bytes, context);
    if (!again.error && again.bytes == bytes) return {};
    return Core::tr("This value is read-only, because encoding it again as %1 would change its bytes.",
                    codec.name);
}

} // namespace

Detected detect(std::string_view bytes, std::string_view path, const Assignment& assignment,
                const FormatTest& isOtherFormat) {
    Detected assigned = LayerDetector(bytes, isOtherFormat).run(path, assignment);
    if (assigned.isAssigned) return assigned;
    Detected guessed = LayerDetector(bytes, isOtherFormat).run(path, {});
    guessed.problem = assigned.problem;
    guessed.isAssigned = false;
    return guessed;
}

bool mayExpandGreatly(std::string_view bytes) {
    return std::ranges::any_of(
        allCodecs(), [bytes](const Codec& codec) { return codec.expandsGreatly && codec.recognises(bytes); });
}

DecodedValue decodeValue(std::string_view bytes, const Chain& chain) {
    const Context context{chain.messageType.get()};
    DecodedValue value{.content = std::string(bytes)};
    for (const Layer layer : kLayers) {
        const Codec* codec = chain[layer];
        if (codec == nullptr) continue;

        const bool isFormat = layer == Layer::Format;
        Sentence& readOnly = isFormat ? value.textReadOnly : value.contentReadOnly;
        Result<Decoded> decoded = decode(*codec, value.content, context);
        if (!decoded) {
            value.failed = codec;
            readOnly = cannotDecode(*codec, decoded.error());
            if (!isFormat) value.content = bytes;
            break;
        }

        if (!value.contentReadOnly) readOnly = whyReadOnly(*codec, value.content, *decoded, context);
        (isFormat ? value.text : value.content) = std::move(decoded->content);
    }

    if (!value.textReadOnly) value.textReadOnly = value.contentReadOnly;
    return value;
}

Encoded encodeText(std::string_view text, const Chain& chain) {
    if (chain.format->encode == nullptr) return errorAtOffset(text, 0, cannotEncode(*chain.format));
    return chain.format->encode(text, {}, {chain.messageType.get()});
}

std::string encodeContent(std::string_view content, std::string_view original, const Chain& chain) {
    std::string bytes(content);
    if (chain.framing != nullptr) {
        const std::string framed = chain.compression != nullptr
                                       ? decode(*chain.compression, original).value().content
                                       : std::string(original);
        bytes = chain.framing->encode(bytes, framed, {}).bytes;
    }
    return chain.compression != nullptr ? chain.compression->encode(bytes, original, {}).bytes : bytes;
}

} // namespace zk::codecs
