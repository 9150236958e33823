#include "base/bytes.h"

#include "base/assert.h"
#include "base/characters.h"
#include "base/escaping.h"
#include "base/ids.h"
#include "base/sentence.h"

#include <algorithm>
#include <array>
#include <cstdio>

namespace zk {

std::string toHex(std::string_view bytes) {
    constexpr char digits[] = "0123456789abcdef";
    std::string text;
    text.reserve(bytes.size() * 2);
    for (const char byte : bytes) {
        text.push_back(digits[static_cast<unsigned char>(byte) >> 4]);
        text.push_back(digits[static_cast<unsigned char>(byte) & 0xF]);
    }
    return text;
}

std::optional<std::string> fromHex(std::string_view text) {
    const auto digit = [](char letter) {
        if (letter >= '0' && letter <= '9') return letter - '0';
        if (letter >= 'a' && letter <= 'f') return letter - 'a' + 10;
        if (letter >= 'A' && letter <= 'F') return letter - 'A' + 10;
        return -1;
    };
    if (text.size() % 2 != 0) return std::nullopt;
    std::string bytes;
    for (std::size_t index = 0; index < text.size(); index += 2) {
        const int high = digit(text[index]), low = digit(text[index + 1]);
        if (high < 0 || low < 0) return std::nullopt;
        bytes.push_back(static_cast<char>(high * 16 + low));
    }
    return bytes;
}

// Copies the text, and passes each control character that is not in `kept` through `escape`.
template <class Escape>
static std::string withEscapedControls(std::string_view text, std::string_view kept, const Escape& escape) {
    const auto isPrintableAscii = [](unsigned char byte) { return byte >= 0x20 && byte < 0x7F; };
    std::string shown;
    shown.reserve(text.size());
    while (!text.empty()) {
        const auto plain =
            static_cast<std::size_t>(std::ranges::find_if_not(text, isPrintableAscii) - text.begin());
        shown += text.substr(0, plain);
        text.remove_prefix(plain);
        if (text.empty()) break;

        const Character character = firstCharacter(text);
        const std::string_view bytes = text.substr(0, character.bytes);
        const bool isControl = character.valid && (character.isControl() || isBidiControl(character.code));
        if (isControl && kept.find(bytes) == std::string_view::npos)
            shown += escape(character.code);
        else
            shown += bytes;
        text.remove_prefix(bytes.size());
    }
    return shown;
}

static std::string unicodeEscape(char32_t code) {
    return "\\u" + toHex(std::string{static_cast<char>(code >> 8), static_cast<char>(code & 0xFF)});
}

std::string withoutControls(std::string_view text, std::string_view kept) {
    return withEscapedControls(text, kept, [](char32_t code) {
        return code < 0x80 ? "\\x" + toHex(std::string(1, static_cast<char>(code))) : unicodeEscape(code);
    });
}

std::string escapedJson(std::string_view json) {
    return withEscapedControls(json, "\n\r\t", unicodeEscape);
}

std::string shortened(std::string_view text, std::size_t most) {
    if (text.size() <= most) return std::string(text);
    while (most > 0 && (static_cast<unsigned char>(text[most]) & 0xC0) == 0x80) // within a letter
        --most;
    return std::string(text.substr(0, most)) +
           Core::tr("... (%1 more {byte|bytes})", text.size() - most).english();
}

std::string hex(std::int64_t id) {
    std::array<char, 24> text{};
    const int length = std::snprintf(text.data(), text.size(), "0x%llx", static_cast<unsigned long long>(id));
    return {text.data(), static_cast<std::size_t>(length)};
}

std::string hex(Zxid zxid) {
    return hex(zxid.value);
}

void brokenPromise(const char* condition, const char* file, int line) {
    throw BrokenPromise(std::string("assertion failed: ") + condition + " (" + file + ":" +
                        std::to_string(line) + ")");
}

} // namespace zk
