// Protobuf with a schema, shown in the text format.
#include "codecs/proto_schema.h"
#include "codecs/rows.h"

namespace zk::codecs {

Codec protobufCodec() {
    Codec codec{.id = "protobuf", .name = Core::tr("protobuf with a schema"), .needsMessageType = true};
    if (!isSupported(rawProtobufCodec())) return codec;
    static const Sentence kNoType =
        Core::tr("No message type is assigned to this path. Add a codec rule that names one.");
    codec.decode = [](std::string_view bytes, const Context& context) -> Result<Decoded> {
        if (context.messageType == nullptr) return Error{Errc::Malformed, kNoType};
        return context.messageType->toText(bytes);
    };
    codec.encode = [](std::string_view text, std::string_view, const Context& context) {
        return context.messageType == nullptr ? errorAtOffset(text, 0, kNoType)
                                              : context.messageType->toBytes(text);
    };
    return codec;
}

} // namespace zk::codecs
