// A value that is stored as Base64 text (RFC 4648). Many ordinary words are valid Base64, so the codec is
// used only when the user chooses it.
#include "base/base64.h"
#include "codecs/rows.h"

namespace zk::codecs {
namespace {

constexpr std::string_view kLineEndCharacters = "\r\n";

Result<Decoded> decodeBase64Text(std::string_view bytes, const Context&) {
    std::string text(bytes);
    std::erase_if(text, [](char each) { return kLineEndCharacters.find(each) != std::string_view::npos; });

    std::optional<std::string> content = fromBase64(text);
    if (!content) return Error{Errc::Malformed, Core::tr("The text is not valid Base64.")};
    return Decoded{std::move(*content)};
}

// Keeps the line length, the line ends and the final line end of the original.
Encoded encodeBase64Text(std::string_view content, std::string_view original, const Context&) {
    const std::string_view lines = original.substr(0, original.find_last_not_of(kLineEndCharacters) + 1);
    const std::size_t lineLength = lines.find_first_of(kLineEndCharacters);
    const std::string_view lineEnd = lines.find('\r') != std::string_view::npos ? "\r\n" : "\n";

    const std::string text = base64(content);
    std::string out;
    for (std::string_view rest = text; !rest.empty();) {
        const std::string_view line = lineLength == 0 ? rest : rest.substr(0, lineLength);
        rest.remove_prefix(line.size());
        out.append(line).append(rest.empty() ? "" : lineEnd);
    }
    return {out.append(original.substr(lines.size()))};
}

} // namespace

Codec base64Codec() {
    return {.id = "base64",
            .layer = Layer::Framing,
            .name = Core::tr("Base64"),
            .decode = decodeBase64Text,
            .encode = encodeBase64Text};
}

} // namespace zk::codecs
