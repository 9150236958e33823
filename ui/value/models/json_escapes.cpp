#include "ui/value/models/json_escapes.h"

#include "ui/bridge/text.h"

#include <charconv>

namespace viv {

static constexpr std::size_t kJsonEscapeSize = 6;

// Returns the UTF-16 code unit of the escape with which `text` begins, or 0.
static char16_t escapedCodeUnit(std::string_view text) {
    if (text.size() < kJsonEscapeSize || !text.starts_with("\\u")) return 0;

    unsigned unit = 0;
    const char* const end = text.data() + kJsonEscapeSize;
    return std::from_chars(text.data() + 2, end, unit, 16).ptr == end ? char16_t(unit) : u'\0';
}

// Returns the character that the one or two escapes at the beginning of `text` encode. The result is empty if
// the character is in ASCII, or if it would be invisible.
static QString visibleEscapedCharacter(std::string_view text) {
    char32_t character = escapedCodeUnit(text);
    if (QChar::isHighSurrogate(character))
        if (const char16_t low = escapedCodeUnit(text.substr(kJsonEscapeSize)); QChar::isLowSurrogate(low))
            character = QChar::surrogateToUcs4(char16_t(character), low);

    const bool isVisible = character >= 0x80 && QChar::isPrint(character) && !QChar::isSpace(character);
    return isVisible ? QString::fromUcs4(&character, 1) : QString();
}

std::optional<UnescapedJson> unescapeJson(std::string_view json) {
    if (json.find("\\u") == std::string_view::npos) return {};

    std::string text;
    for (std::string_view rest = json; !rest.empty();) {
        const QString character = rest.front() == '\\' ? visibleEscapedCharacter(rest) : QString();
        if (!character.isEmpty()) {
            text += character.toStdString();
            rest.remove_prefix(std::size_t(character.size()) * kJsonEscapeSize);
            continue;
        }

        // The second of two backslashes does not begin an escape.
        const std::string_view literal = rest.substr(0, rest.find('\\', rest.front() == '\\' ? 2 : 0));
        text += literal;
        rest.remove_prefix(literal.size());
    }
    if (text == json) return {};

    for (const EscapeCase digits : {EscapeCase::Lower, EscapeCase::Upper})
        if (escapeJson(text, digits) == json) return UnescapedJson{std::move(text), digits};
    return {};
}

std::string escapeJson(std::string_view text, EscapeCase digits) {
    const std::string_view alphabet = digits == EscapeCase::Upper ? "0123456789ABCDEF" : "0123456789abcdef";
    std::string escaped;
    for (const QChar unit : fromUtf8(text)) {
        if (unit.unicode() < 0x80) {
            escaped += char(unit.unicode());
            continue;
        }

        escaped += "\\u";
        for (const int shift : {12, 8, 4, 0})
            escaped += alphabet[std::size_t(unit.unicode() >> shift) & 0xfU];
    }
    return escaped;
}

} // namespace viv
