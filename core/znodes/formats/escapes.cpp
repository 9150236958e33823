#include "formats/escapes.h"

#include "base/characters.h"
#include "base/parse.h"

#include <algorithm>

namespace zk::formats {

namespace {

struct EscapeSequence {
    std::size_t bytes = 0;             // The length is 0 if the sequence is invalid.
    std::optional<char32_t> code = {}; // A line continuation represents no character.
};

EscapeSequence escapeOfCode(std::size_t bytes, std::optional<std::uint32_t> code) {
    if (!code || *code > 0x10FFFF || (*code >= 0xD800 && *code < 0xE000)) return {};
    return {bytes, *code};
}

// Parses the digits that follow a backslash and a letter.
std::optional<std::uint32_t> escapedNumber(std::string_view text, std::size_t digits) {
    if (text.size() < 2 + digits) return {};
    return parseInteger<std::uint32_t>(text.substr(2, digits), 16);
}

EscapeSequence readUtf16Escape(std::string_view text) {
    const auto high = escapedNumber(text, 4);
    const bool startsPair = high && *high >= 0xD800 && *high < 0xDC00 && text.substr(6).starts_with("\\u");
    if (!startsPair) return escapeOfCode(6, high);

    const auto low = escapedNumber(text.substr(6), 4);
    if (!low || *low < 0xDC00 || *low >= 0xE000) return {};
    return {12, 0x10000 + ((*high - 0xD800) << 10) + (*low - 0xDC00)};
}

EscapeSequence readBackslashEscape(std::string_view text) {
    if (text.size() < 2) return {};
    if (text.starts_with("\\\n") || text.starts_with("\\\r\n"))
        return {std::min(text.find_first_not_of(" \t", text.find('\n') + 1), text.size())};
    if (std::string_view("\\/\"':=#! ").find(text[1]) != std::string_view::npos) return {2, text[1]};

    switch (text[1]) {
    case 'n': return {2, U'\n'};
    case 'r': return {2, U'\r'};
    case 't': return {2, U'\t'};
    case 'x': return escapeOfCode(4, escapedNumber(text, 2));
    case 'u': return readUtf16Escape(text);
    case 'U': return escapeOfCode(10, escapedNumber(text, 8));
    default: return {};
    }
}

EscapeSequence readXmlReference(std::string_view text) {
    constexpr std::pair<std::string_view, char32_t> entities[] = {
        {"&amp;", U'&'}, {"&lt;", U'<'}, {"&gt;", U'>'}, {"&quot;", U'"'}, {"&apos;", U'\''}};
    for (const auto& [entity, code] : entities)
        if (text.starts_with(entity)) return {entity.size(), code};

    constexpr std::size_t longestReference = 12;
    const std::size_t end = text.substr(0, longestReference).find(';');
    if (!text.starts_with("&#") || end == std::string_view::npos) return {};

    const bool isHex = text[2] == 'x';
    const std::string_view digits = text.substr(0, end).substr(isHex ? 3 : 2);
    return escapeOfCode(end + 1, parseInteger<std::uint32_t>(digits, isHex ? 16 : 10));
}

} // namespace

UnescapedText::UnescapedText(std::string_view source, char introducer) {
    const auto read = introducer == '&' ? readXmlReference : readBackslashEscape;
    text_.reserve(source.size());
    for (std::size_t at = 0; at < source.size();) {
        const EscapeSequence escape = source[at] == introducer ? read(source.substr(at)) : EscapeSequence();
        if (escape.bytes == 0) {
            text_ += source[at++];
            continue;
        }

        if (escape.code) appendUtf8(text_, *escape.code);
        at += escape.bytes;
        ends_.push_back({text_.size(), at});
    }
}

std::size_t UnescapedText::sourceOffset(std::size_t offset) const {
    const auto next = std::ranges::upper_bound(ends_, offset, {}, &SequenceEnd::inText);
    if (next == ends_.begin()) return offset;

    const SequenceEnd& previous = *std::prev(next);
    return previous.inSource + (offset - previous.inText);
}

std::vector<UnescapedText> unescapedForms(std::string_view source) {
    std::vector<UnescapedText> forms;
    for (const char introducer : {'\\', '&'}) {
        if (source.find(introducer) == std::string_view::npos) continue;
        if (UnescapedText form(source, introducer); form.differs()) forms.push_back(std::move(form));
    }
    return forms;
}

} // namespace zk::formats
