#include "base/characters.h"

#include <boost/nowide/utf/utf.hpp>

#include <algorithm>
#include <cstdio>
#include <iterator>

namespace zk {

namespace {

using Utf8Traits = boost::nowide::utf::utf_traits<char>;

constexpr char32_t kFullWidthSpace = 0x3000, kFullWidthOffset = 0xFEE0;

bool isQuote(char32_t code) {
    return code >= 0x2018 && code <= 0x201F;
}

bool isInvisible(char32_t code) {
    return code == kFullWidthSpace || code == 0xA0 || code == 0xAD || (code >= 0x2000 && code <= 0x200B) ||
           code == 0x200E || code == 0x200F || (code >= 0x2028 && code <= 0x202F) || code == 0x2060 ||
           code == 0xFEFF;
}

bool isLookAlike(char32_t code) {
    return isQuote(code) || isInvisible(code) || (code >= 0xFF01 && code <= 0xFF5E) || code == 0x3002;
}

bool isNameCharacter(char c) {
    return isLetterOrDigit(c) || c == '.' || c == '_' || c == '-';
}

Sentence describe(char32_t code) {
    std::string shown;
    appendUtf8(shown, code);
    if (isQuote(code)) return Core::tr("%1 is a typographic quotation mark; remove it", shown);
    if (!isInvisible(code))
        return Core::tr("%1 is a full-width character; replace it with %2", shown,
                        code == 0x3002 ? '.' : static_cast<char>(code - kFullWidthOffset));

    char number[16];
    std::snprintf(number, sizeof number, "U+%04X", static_cast<unsigned>(code));
    Sentence kind = Core::tr("an invisible character");
    if (code == kFullWidthSpace) kind = Core::tr("a full-width space");
    if (code == 0xA0) kind = Core::tr("a no-break space");
    return Core::tr("the text contains %1 (%2); remove it or type a normal space", kind,
                    std::string_view(number));
}

// Describes the first character for which `matches(code, isAtAnEnd)` is true.
template <class Matches>
std::optional<Sentence> describeFirst(std::string_view text, const Matches& matches) {
    for (std::size_t at = 0; at < text.size();) {
        const Character one = firstCharacter(text.substr(at));
        if (matches(one.code, at == 0 || at + one.bytes == text.size())) return describe(one.code);
        at += one.bytes;
    }
    return {};
}

} // namespace

Character firstCharacter(std::string_view text) {
    auto next = text.begin();
    const char32_t code = Utf8Traits::decode(next, text.end());
    if (!boost::nowide::utf::is_valid_codepoint(code)) return {};
    return {code, static_cast<std::size_t>(next - text.begin()), true};
}

void appendUtf8(std::string& out, char32_t code) {
    Utf8Traits::encode(code, std::back_inserter(out));
}

std::string lowered(std::string_view text) {
    std::string lower(text);
    for (char& c : lower)
        if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
    return lower;
}

std::string uppered(std::string_view text) {
    std::string upper(text);
    for (char& c : upper)
        if (c >= 'a' && c <= 'z') c = static_cast<char>(c - 'a' + 'A');
    return upper;
}

std::string utf8FromLatin1(std::string_view latin1) {
    std::string text;
    for (const char byte : latin1)
        appendUtf8(text, static_cast<unsigned char>(byte));
    return text;
}

// 0xE3 is the first byte of U+3000, and most characters from there on are wide.
std::size_t displayWidth(std::string_view text) {
    std::size_t width = 0;
    for (const char each : text) {
        const auto byte = static_cast<unsigned char>(each);
        if ((byte & 0xC0) != 0x80) width += byte >= 0xE3 ? 2 : 1;
    }
    return width;
}

bool isUtf8(std::string_view text) {
    while (!text.empty()) {
        const Character one = firstCharacter(text);
        if (!one.valid) return false;
        text.remove_prefix(one.bytes);
    }
    return true;
}

std::optional<Sentence> lookAlike(std::string_view text) {
    return describeFirst(text, [](char32_t code, bool) { return isLookAlike(code); });
}

std::optional<Sentence> lookAlikeAtName(std::string_view key) {
    std::string_view name = key;
    while (!name.empty() && isInvisible(firstCharacter(name).code))
        name.remove_prefix(firstCharacter(name).bytes);
    const auto end = std::find_if_not(name.begin(), name.end(), isNameCharacter);
    const bool before = name.size() < key.size();
    const bool after = end != name.end() && isLookAlike(firstCharacter({end, name.end()}).code);
    if (end == name.begin() || (!before && !after)) return {};
    return lookAlike(key);
}

std::optional<Sentence> lookAlikeAround(std::string_view value) {
    return describeFirst(
        value, [](char32_t code, bool atAnEnd) { return atAnEnd && (isQuote(code) || isInvisible(code)); });
}

std::optional<Sentence> invisibleCharacter(std::string_view text) {
    return describeFirst(text, [](char32_t code, bool atAnEnd) {
        return isInvisible(code) && (atAnEnd || code != kFullWidthSpace);
    });
}

} // namespace zk
