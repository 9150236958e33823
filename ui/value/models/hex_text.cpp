#include "ui/value/models/hex_text.h"

namespace viv {
namespace {
constexpr std::size_t kBytesPerLine = 16;
} // namespace

QString hexDump(std::string_view bytes) {
    static constexpr char kHexDigits[] = "0123456789abcdef";
    std::string text;
    text.reserve(bytes.size() / kBytesPerLine * 78 + 80);
    for (std::size_t start = 0; start < bytes.size(); start += kBytesPerLine) {
        for (int shift = 28; shift >= 0; shift -= 4)
            text += kHexDigits[start >> shift & 0xf];
        text += ' ';
        const std::string_view line = bytes.substr(start, kBytesPerLine);
        for (std::size_t i = 0; i < kBytesPerLine; ++i) {
            if (i % 8 == 0) text += ' ';
            if (i < line.size()) {
                const auto byte = static_cast<unsigned char>(line[i]);
                text += kHexDigits[byte >> 4];
                text += kHexDigits[byte & 0xf];
            } else
                text += "  ";
            text += ' ';
        }
        text += " |";
        for (const char c : line)
            text += c >= 0x20 && c < 0x7f ? c : '.';
        text += "|\n";
    }
    if (!text.empty()) text.pop_back();
    return QString::fromLatin1(text.data(), qsizetype(text.size()));
}

} // namespace viv
