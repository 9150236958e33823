#include "syntax/properties_check.h"

#include <algorithm>
#include <unordered_set>

namespace zk::syntax {
namespace {

// Returns the offset of the first of these characters that no backslash escapes, or the size of the text.
std::size_t findUnescaped(std::string_view text, std::string_view characters) {
    std::size_t at = 0;
    while (at < text.size() && characters.find(text[at]) == std::string_view::npos) {
        if (text[at] == '\\') at += text.substr(at + 1).starts_with("\r\n") ? 2 : 1;
        ++at;
    }
    return std::min(at, text.size());
}

bool isPropertiesComment(std::string_view entry) {
    return entry.starts_with('#') || entry.starts_with('!');
}

// Removes and returns the next comment or setting, or an empty text at the end. A setting includes its
// continuation lines.
std::string_view takePropertiesEntry(std::string_view& rest) {
    rest.remove_prefix(std::min(rest.find_first_not_of(" \t\f\r\n"), rest.size()));
    const std::string_view entry =
        rest.substr(0, isPropertiesComment(rest) ? rest.find_first_of("\r\n") : findUnescaped(rest, "\r\n"));
    rest.remove_prefix(entry.size());
    return entry;
}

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
    std::unordered_set<std::string_view> keys;
    for (std::string_view rest = text; !rest.empty();) {
        const std::string_view entry = takePropertiesEntry(rest);
        if (entry == "#---" || entry == "!---") keys = decltype(keys)();
        if (entry.empty() || isPropertiesComment(entry)) continue;

        const std::size_t offset = text.size() - rest.size() - entry.size();
        if (const auto escape = findInvalidEscape(entry))
            return {faultAt(text, offset + *escape, Core::tr("“\\u” needs four hexadecimal digits."))};

        // A line that is only one word could be a secret, which a message must not quote.
        const std::string_view key = entry.substr(0, findUnescaped(entry, "=: \t\f"));
        if (key != entry && faults.size() < kMaxFaults && !keys.insert(key).second) {
            faults.push_back(faultAt(text, offset, duplicateKey(key)));
            faults.back().stopsParser = false;
        }
    }
    return faults;
}

std::optional<std::size_t> firstNonAsciiInProperties(std::string_view text) {
    for (std::string_view rest = text; !rest.empty();) {
        const std::string_view entry = takePropertiesEntry(rest);
        const auto found = std::ranges::find_if(entry, [](unsigned char byte) { return byte >= 0x80; });
        if (found != entry.end() && !isPropertiesComment(entry))
            return text.size() - rest.size() - static_cast<std::size_t>(entry.end() - found);
    }
    return {};
}

} // namespace zk::syntax
