#include "values/validity.h"

#include "syntax/check.h"

#include <algorithm>

namespace zk::values {
namespace {

// Returns nothing for a binary value. Its codec might display it in a way that merely resembles YAML.
std::optional<std::string> textToCheck(const std::string& path, const Buffer* bytes, const Decode& decode) {
    if (bytes == nullptr || !*bytes) return "";

    Content content = contentOf(path, **bytes, {});
    const auto isControl = [](unsigned char byte) { return byte < '\t' || (byte > '\r' && byte < ' '); };
    const bool needsCodecs =
        !content.isText && (content.problem || std::ranges::none_of(content.bytes, isControl));
    if (needsCodecs && decode) content = decode(path, **bytes);

    if (!content.isText) return {};
    return std::move(content.bytes);
}

} // namespace

Sentence checkValue(const std::string& path, const Buffer* before, const Buffer& after,
                    const Decode& decode) {
    if (before != nullptr && *before == after) return {};

    const std::string oldText = textToCheck(path, before, decode).value_or("");
    const syntax::Syntax expected = syntax::syntaxOf(oldText, path);
    if (expected == syntax::Syntax::Plain) return {};

    const std::optional<std::string> newText = textToCheck(path, &after, decode);
    const std::optional<syntax::Fault> fault =
        newText ? newFaultOf(oldText, *newText, expected) : std::nullopt;
    if (!fault) return {};
    return Core::tr("The new value is not valid %1. %2", displayName(expected), describe(*fault));
}

} // namespace zk::values
