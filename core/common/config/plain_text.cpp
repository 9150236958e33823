#include "config/plain_text.h"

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

bool continuesOnNextLine(std::string_view line) {
    return (line.size() - (line.find_last_not_of('\\') + 1)) % 2 == 1;
}

} // namespace zk::config
