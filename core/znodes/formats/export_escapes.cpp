#include "formats/export_escapes.h"

#include "base/bytes.h"
#include "base/characters.h"
#include "base/escaping.h"
#include "base/parse.h"

#include <algorithm>

namespace zk::formats {
namespace {

bool isUnsafeCharacter(const Character& character) {
    return character.isControl() || isBidiControl(character.code);
}

// Removes the printable ASCII characters at the start of the text, and returns them.
std::string_view takePrintableAscii(std::string_view& text) {
    const auto end =
        std::ranges::find_if(text, [](unsigned char byte) { return byte < 0x20 || byte > 0x7E; });
    const std::string_view start(text.begin(), end);
    text.remove_prefix(start.size());
    return start;
}

} // namespace

bool hasUnsafeCharacter(std::string_view text, std::string_view allowed) {
    for (takePrintableAscii(text); !text.empty(); takePrintableAscii(text)) {
        const Character character = firstCharacter(text);
        if (isUnsafeCharacter(character) && allowed.find(text.front()) == std::string_view::npos) return true;
        text.remove_prefix(character.bytes);
    }
    return false;
}

std::string escapeField(std::string_view bytes, std::string_view separators) {
    std::string text;
    while (!bytes.empty()) {
        const Character character = firstCharacter(bytes);
        const bool isSyntax = bytes.starts_with("\\x") || separators.find(bytes[0]) != std::string_view::npos;
        if (isSyntax || isUnsafeCharacter(character))
            for (std::size_t at = 0; at < character.bytes; ++at)
                text += "\\x" + toHex(bytes.substr(at, 1));
        else
            text += bytes.substr(0, character.bytes);
        bytes.remove_prefix(character.bytes);
    }
    return text;
}

std::string unescapeField(std::string_view text) {
    constexpr std::size_t kEscapeLength = 4;
    std::string bytes;
    while (!text.empty()) {
        const bool mayBeEscape = text.starts_with("\\x") && text.size() >= kEscapeLength;
        const auto code = mayBeEscape ? parseInteger<std::uint32_t>(text.substr(2, 2), 16) : std::nullopt;
        bytes += code ? static_cast<char>(*code) : text.front();
        text.remove_prefix(code ? kEscapeLength : 1);
    }
    return bytes;
}

} // namespace zk::formats
