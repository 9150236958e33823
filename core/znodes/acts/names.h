// Decodes percent-encoded znode names, such as Dubbo's URLs, for displaying and matching. A decoded name may
// contain slashes, so it must never be used in a request. The functions may be called on any thread.
#pragma once

#include "base/characters.h"
#include "base/parse.h"

namespace zk::acts {

// Decodes a name, or each name of a path: "a%3Ab" becomes "a:b". A name that would not be valid UTF-8 is
// returned unchanged.
inline std::string decodedName(std::string_view nameOrPath) {
    std::string result;
    for (const std::string_view name : splitAt(nameOrPath, '/')) {
        const std::string decoded = urlDecoded(name, '+');
        result.append(isUtf8(decoded) ? std::string_view(decoded) : name).push_back('/');
    }
    result.pop_back();
    return result;
}

// Returns true if `test` accepts the name or path as it is stored, or decoded up to `levels` times. The
// parameters of an encoded URL are encoded twice. Every filter and search matches names with this function.
template <class Test>
bool matchesName(std::string_view nameOrPath, const Test& test, int levels = 3) {
    return test(nameOrPath) || (levels > 0 && nameOrPath.find('%') != std::string_view::npos &&
                                matchesName(decodedName(nameOrPath), test, levels - 1));
}

} // namespace zk::acts
