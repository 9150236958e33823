#include "shell/decoding.h"

#include "shell/text.h"

namespace zk::shell {

values::Decode contentDecoder(const Environment& environment) {
    if (!environment.decode) return {};

    return
        [decode = environment.decode](const std::string& path, const std::string& bytes) -> values::Content {
            Result<std::string> text = decode(path, bytes);
            if (!text) return {bytes, false, text.error().sentence()};
            if (isHexDump(*text)) return {bytes};
            return {std::move(*text), true};
        };
}

} // namespace zk::shell
