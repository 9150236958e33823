#include "values/displayed_text.h"

#include "base/characters.h"
#include "base/parse.h"
#include "matching/matcher.h"

#include <algorithm>

namespace zk::values {
namespace {

constexpr std::size_t kJsonEscapeBytes = 6;
constexpr char32_t kHighSurrogates = 0xD800, kLowSurrogates = 0xDC00, kFirstPairedCode = 0x10000;

// Returns the UTF-16 code unit of the escape with which `text` begins, or 0.
char32_t escapedCodeUnit(std::string_view text) {
    if (text.size() < kJsonEscapeBytes || !text.starts_with("\\u")) return 0;
    return parseInteger<std::uint32_t>(text.substr(2, 4), 16).value_or(0);
}

// Control, format and unassigned characters and spaces cannot be seen in the editor.
bool isVisibleCharacter(char32_t code) {
    static const matching::Matcher invisible = matching::Matcher::compile({R"([\p{C}\p{Z}])", true}).value();
    std::string character;
    appendUtf8(character, code);
    return !invisible.matches(character).value();
}

// Returns the character that the one or two escapes at the beginning of `text` encode. The result is invalid
// if there is no escape, or if the character is in ASCII or invisible.
Character visibleEscapedCharacter(std::string_view text) {
    Character character{escapedCodeUnit(text), kJsonEscapeBytes};
    if ((character.code & 0xF800) == kHighSurrogates) {
        const char32_t low = escapedCodeUnit(text.substr(kJsonEscapeBytes));
        if (character.code >= kLowSurrogates || (low & 0xFC00) != kLowSurrogates) return {};

        character.code =
            kFirstPairedCode + ((character.code - kHighSurrogates) << 10) + (low - kLowSurrogates);
        character.bytes += kJsonEscapeBytes;
    }

    character.valid = character.code >= 0x80 && isVisibleCharacter(character.code);
    return character;
}

std::string unescapeJson(std::string_view json) {
    std::string text;
    while (!json.empty()) {
        if (const Character character = visibleEscapedCharacter(json); character.valid) {
            appendUtf8(text, character.code);
            json.remove_prefix(character.bytes);
            continue;
        }

        // The second of two backslashes does not begin an escape.
        const std::string_view literal = json.substr(0, json.find('\\', json.front() == '\\' ? 2 : 0));
        text += literal;
        json.remove_prefix(literal.size());
    }
    return text;
}

// Replaces each character outside ASCII with its escape. Invalid bytes are copied.
std::string escapeJson(std::string_view text, EscapeCase digits) {
    const std::string_view alphabet = digits == EscapeCase::Upper ? "0123456789ABCDEF" : "0123456789abcdef";
    std::string escaped;
    const auto appendUnit = [&](char32_t unit) {
        escaped += "\\u";
        for (const int shift : {12, 8, 4, 0})
            escaped += alphabet[(unit >> shift) & 0xFU];
    };

    while (!text.empty()) {
        const Character character = firstCharacter(text);
        if (character.code < 0x80) {
            escaped += text.front();
        } else if (character.code < kFirstPairedCode) {
            appendUnit(character.code);
        } else {
            appendUnit(kHighSurrogates + ((character.code - kFirstPairedCode) >> 10));
            appendUnit(kLowSurrogates + (character.code & 0x3FF));
        }
        text.remove_prefix(character.bytes);
    }
    return escaped;
}

// In European languages, an accented letter is alone, or one of two in a word that also has ASCII letters.
// The encodings of other scripts have longer runs of such bytes, or use the codes of control characters.
bool looksLikeLatin1(std::string_view bytes) {
    const auto isHigh = [](unsigned char byte) { return byte >= 0x80; };
    const auto isLetterAt = [bytes](std::size_t offset) {
        return offset < bytes.size() && isLetterOrDigit(bytes[offset]) && !isDigit(bytes[offset]);
    };

    for (std::size_t at = 0; at < bytes.size(); ++at) {
        const Character character{static_cast<unsigned char>(bytes[at])};
        const bool isSpace = bytes[at] == '\t' || bytes[at] == '\n' || bytes[at] == '\r';
        if (character.isControl() && !isSpace) return false;
        if (at == 0 || !isHigh(bytes[at]) || !isHigh(bytes[at - 1])) continue;

        const bool isThirdInRun = at > 1 && isHigh(bytes[at - 2]);
        const bool isInWord = (at > 1 && isLetterAt(at - 2)) || isLetterAt(at + 1);
        if (isThirdInRun || !isInWord) return false;
    }
    return true;
}

} // namespace

std::string TextConversion::storedLayout(std::string_view displayed) const {
    return line ? line->store(displayed) : std::string(displayed);
}

std::string TextConversion::storedText(std::string_view displayed) const {
    return escapes ? escapeJson(storedLayout(displayed), *escapes) : storedLayout(displayed);
}

std::optional<DisplayedText> displayedJson(std::string_view stored, Layouts layouts) {
    std::optional<DisplayedText> displayed;
    if (layouts == Layouts::StoredAndIndented)
        if (auto json = syntax::indentLongLine(stored))
            displayed = DisplayedText{std::move(json->indented), {std::move(json->line)}};

    const std::string_view escaped = displayed ? std::string_view(displayed->text) : stored;
    if (escaped.find("\\u") == std::string_view::npos) return displayed;

    std::string unescaped = unescapeJson(escaped);
    if (unescaped == escaped) return displayed;

    for (const EscapeCase digits : {EscapeCase::Lower, EscapeCase::Upper})
        if (escapeJson(unescaped, digits) == escaped)
            return DisplayedText{std::move(unescaped),
                                 {displayed ? displayed->conversion.line : std::nullopt, digits}};
    return displayed;
}

bool isLatin1Properties(std::string_view bytes, std::string_view path) {
    return looksLikeLatin1(bytes) && !isUtf8(bytes) &&
           syntax::syntaxOf(utf8FromLatin1(bytes), path) == syntax::Syntax::Properties;
}

} // namespace zk::values
