#include "syntax/properties_check.h"

#include "base/property_scanner.h"

#include <algorithm>
#include <unordered_set>

namespace zk::syntax {
namespace {

// java.util.Properties rejects only "\u" without four hexadecimal digits. Returns the backslash's offset.
std::optional<std::size_t> findInvalidEscape(std::string_view setting) {
    for (std::size_t at = setting.find('\\'); at != std::string_view::npos; at = setting.find('\\', at + 2)) {
        if (!setting.substr(at + 1).starts_with('u')) continue;

        const std::string_view digits = setting.substr(at + 2, 4);
        if (digits.size() < 4 || digits.find_first_not_of("0123456789abcdefABCDEF") != std::string_view::npos)
            return at;
    }
    return {};
}

} // namespace

std::vector<Fault> faultsOfProperties(std::string_view text) {
    std::vector<Fault> faults;
    std::unordered_set<std::string> keys;
    for (PropertyScanner scanner(text); const std::optional<PropertyEntry> entry = scanner.next();) {
        if (entry->source == "#---" || entry->source == "!---") keys = decltype(keys)();
        if (entry->isComment()) continue;

        if (const auto escape = findInvalidEscape(entry->source))
            return {faultAt(text, entry->offset + *escape, Core::tr("“\\u” needs four hexadecimal digits."))};

        // A line that is only one word could be a secret, which a message must not quote.
        const std::string_view key = entry->key();
        if (key != entry->joined && faults.size() < kMaxFaults && !keys.emplace(key).second) {
            faults.push_back(faultAt(text, entry->offset, duplicateKey(key)));
            faults.back().stopsParser = false;
        }
    }
    return faults;
}

std::optional<std::size_t> firstNonAsciiInProperties(std::string_view text) {
    for (PropertyScanner scanner(text); const std::optional<PropertyEntry> entry = scanner.next();) {
        const auto found =
            std::ranges::find_if(entry->source, [](unsigned char byte) { return byte >= 0x80; });
        if (found != entry->source.end() && !entry->isComment())
            return entry->offset + static_cast<std::size_t>(found - entry->source.begin());
    }
    return {};
}

} // namespace zk::syntax
