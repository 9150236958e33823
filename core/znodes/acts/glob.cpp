#include "acts/glob.h"

#include "base/characters.h"
#include "base/wildcard.h"

namespace zk::acts {
namespace {

// Returns one element for each UTF-8 character. The elements sort in the order of the code points.
std::u32string charactersOf(std::string_view text) {
    std::u32string characters;
    for (const char each : text) {
        const auto byte = static_cast<unsigned char>(each);
        if ((byte & 0xC0) == 0x80 && !characters.empty())
            characters.back() = characters.back() << 8 | byte;
        else
            characters.push_back(byte);
    }
    return characters;
}

// Returns the length of the glob's first element if that element matches the character, and otherwise 0.
std::size_t matchElement(std::u32string_view glob, char32_t character) {
    if (glob[0] == U'?') return 1;
    if (glob[0] == U'\\' && glob.size() > 1) return glob[1] == character ? 2 : 0;

    const bool negated = glob.starts_with(U"[!") || glob.starts_with(U"[^");
    const std::size_t first = negated ? 2 : 1;
    const std::size_t end = glob[0] == U'[' ? glob.find(U']', first + 1) : std::u32string_view::npos;
    if (end == std::u32string_view::npos) return glob[0] == character ? 1 : 0;

    bool found = false;
    for (std::size_t at = first; at < end; ++at) {
        const char32_t low = glob[at];
        if (at + 2 < end && glob[at + 1] == U'-') at += 2;
        found = found || (character >= low && character <= glob[at]);
    }
    return found != negated ? end + 1 : 0;
}

bool matchesCharacters(std::u32string_view glob, std::u32string_view text) {
    return matchesWithWildcard(glob, text, U'*', [&](std::size_t element, std::size_t item) {
        const std::size_t length = matchElement(glob.substr(element), text[item]);
        return length > 0 ? std::optional(PatternStep{.elements = length}) : std::nullopt;
    });
}

} // namespace

bool matchesGlob(std::string_view glob, std::string_view text, bool ignoreCase) {
    if (ignoreCase) return matchesGlob(lowered(glob), lowered(text), false);
    return matchesCharacters(charactersOf(glob), charactersOf(text));
}

} // namespace zk::acts
