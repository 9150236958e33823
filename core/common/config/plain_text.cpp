#include "config/plain_text.h"

#include "base/characters.h"

namespace zk::config {

std::size_t commentStart(std::string_view value) {
    for (const std::string_view marker : {"#", "＃"})
        for (std::size_t at = value.find(marker); at != std::string_view::npos;
             at = value.find(marker, at + 1)) {
            const auto last = value.substr(0, at).find_last_not_of(" \t");
            if (last != std::string_view::npos && last + 1 < at) return last + 1;
        }
    return std::string_view::npos;
}

std::string readAsLatin1(std::string_view name) {
    std::string out;
    for (const char c : name)
        appendUtf8(out, static_cast<unsigned char>(c));
    return out;
}

} // namespace zk::config
