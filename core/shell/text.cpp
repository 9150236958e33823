#include "shell/text.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>

namespace zk::shell {

bool isText(std::string_view bytes) {
    for (std::size_t at = 0; at < bytes.size();) {
        const auto lead = static_cast<unsigned char>(bytes[at]);
        const std::size_t more = lead < 0x80                   ? 0
                                 : lead >= 0xC2 && lead < 0xE0 ? 1
                                 : (lead & 0xF0) == 0xE0       ? 2
                                                               : 3;
        if ((lead >= 0x80 && lead < 0xC2) || lead > 0xF4 || bytes.size() - at <= more) return false;
        std::uint32_t point = more == 0 ? lead : lead & (0x3F >> more);
        for (std::size_t index = 1; index <= more; ++index) {
            const auto byte = static_cast<unsigned char>(bytes[at + index]);
            if ((byte & 0xC0) != 0x80) return false;
            point = (point << 6) | (byte & 0x3F);
        }
        const bool overlong = (more == 2 && point < 0x800) || (more == 3 && point < 0x10000);
        if (overlong || (point >= 0xD800 && point < 0xE000) || point > 0x10FFFF) return false;
        at += more + 1;
    }
    return true;
}

bool isPlainText(std::string_view bytes) {
    const auto isControl = [](unsigned char byte) {
        return (byte < 0x20 && byte != '\t' && byte != '\n' && byte != '\r') || byte == 0x7f;
    };
    return std::none_of(bytes.begin(), bytes.end(), isControl) && isText(bytes);
}

std::string hexDump(std::string_view bytes) {
    std::string out = "         +-------------------------------------------------+\n"
                      "         |  0  1  2  3  4  5  6  7  8  9  a  b  c  d  e  f |\n";
    const std::string line =
        "+--------+-------------------------------------------------+----------------+\n";
    out += line;
    for (std::size_t start = 0; start < bytes.size(); start += 16) {
        out += fmt::format("|{:08x}|", start);
        std::string letters;
        for (std::size_t at = start; at < start + 16; ++at) {
            if (at >= bytes.size()) {
                out += "   ";
                letters += ' ';
                continue;
            }
            const auto byte = static_cast<unsigned char>(bytes[at]);
            out += fmt::format(" {:02x}", byte);
            letters += byte > 0x1F && byte < 0x7F ? static_cast<char>(byte) : '.';
        }
        out += " |" + letters + "|\n";
    }
    return out + line;
}

} // namespace zk::shell
