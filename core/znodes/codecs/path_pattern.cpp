#include "codecs/path_pattern.h"

#include "base/error_message.h"
#include "base/parse.h"
#include "base/wildcard.h"

#include <vector>

namespace zk::codecs {
namespace {

std::vector<std::string_view> namesInPath(std::string_view path) {
    std::vector<std::string_view> names;
    for (takeUntil(path, '/'); !path.empty();)
        names.push_back(takeUntil(path, '/'));
    return names;
}

bool matchesName(std::string_view pattern, std::string_view name) {
    return matchesWithWildcard(pattern, name, '*', [&](std::size_t element, std::size_t item) {
        return singleStepIf(pattern[element] == name[item]);
    });
}

} // namespace

bool matchesPattern(std::string_view pattern, std::string_view path) {
    if (!pattern.starts_with('/')) return false;

    // Most paths lack one of the pattern's literal names, and finding that out needs no lists.
    for (std::string_view rest = pattern; !rest.empty();) {
        const std::string_view name = takeUntil(rest, '/');
        if (name.find('*') == std::string_view::npos && path.find(name) == std::string_view::npos)
            return false;
    }

    const std::vector<std::string_view> wanted = namesInPath(pattern), names = namesInPath(path);
    return matchesWithWildcard(wanted, names, "**", [&](std::size_t element, std::size_t item) {
        return singleStepIf(matchesName(wanted[element], names[item]));
    });
}

Result<void> checkPattern(std::string_view pattern) {
    if (!pattern.starts_with('/'))
        return makeError(Core::tr("The path pattern must start with a slash, as in /services/*/config."));
    if (pattern.size() > 1 && (pattern.ends_with('/') || pattern.find("//") != std::string_view::npos))
        return makeError(
            Core::tr("The path pattern \"%1\" has an empty name. Remove the extra slash.", pattern));
    return {};
}

} // namespace zk::codecs
