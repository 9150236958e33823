#include "base/bytes.h"

#include "base/assert.h"
#include "base/ids.h"
#include "base/sentence.h"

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

std::string withoutControls(std::string_view text, std::string_view kept) {
    const auto commands = [&](std::size_t at) {
        const auto byte = static_cast<unsigned char>(text[at]);
        const bool isSecond = at > 0 && text[at - 1] == '\xC2' && byte < 0xA0; // of U+0080 to U+009F
        return (byte < 0x20 && kept.find(text[at]) == std::string_view::npos) || byte == 0x7F || isSecond;
    };
    std::string shown;
    shown.reserve(text.size());
    for (std::size_t at = 0; at < text.size(); ++at) {
        if (commands(at))
            shown += "\\x" + toHex(text.substr(at, 1));
        else
            shown += text[at];
    }
    return shown;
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
