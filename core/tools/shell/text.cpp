#include "shell/text.h"

#include <fmt/format.h>

#include <cstdint>

namespace zk::shell {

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

bool isHexDump(std::string_view text) {
    const std::string empty = hexDump({});
    return text.starts_with(empty.substr(0, empty.rfind('|')));
}

} // namespace zk::shell
