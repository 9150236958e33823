#include "shell/decoding.h"

#include "shell/text.h"
#include "values/validity.h"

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

std::string invalidValueWarning(const std::string& path, const Sentence& problem) {
    return Core::tr("Warning: %1: %2", path, problem).english() + "\n";
}

std::string warningForWrite(const Environment& environment, const std::string& path, const Buffer* before,
                            const Buffer& after) {
    const Sentence problem = values::checkValue(path, before, after, contentDecoder(environment));
    return problem ? invalidValueWarning(path, problem) : std::string();
}

} // namespace zk::shell
