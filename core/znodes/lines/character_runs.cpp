#include "lines/character_runs.h"

#include "base/characters.h"

#include <algorithm>

namespace zk::lines {
namespace {

constexpr std::pair<char32_t, char32_t> kSeparateCharacters[] = {
    {0x0000, 0x02FF}, // Latin
    {0x0370, 0x0482}, // Greek and Cyrillic
    {0x3000, 0x3029}, // Chinese punctuation
    {0x3041, 0x3096}, // Hiragana
    {0x30A0, 0x9FFF}, // Katakana and Chinese
    {0xAC00, 0xD7A3}, // Hangul syllables
    {0xFF01, 0xFF60}, // Full-width forms
};

bool isSeparateCharacter(char32_t code) {
    return std::ranges::any_of(kSeparateCharacters, [code](const auto& range) {
        return range.first <= code && code <= range.second;
    });
}

} // namespace

std::string alternatingRuns(std::string_view text) {
    std::string runs(text.size(), 0);
    bool isOdd = false;
    for (std::size_t at = 0; at < text.size();) {
        const Character character = firstCharacter(text.substr(at));
        if (isSeparateCharacter(character.code)) isOdd = !isOdd;
        for (const std::size_t end = at + character.bytes; at < end; ++at)
            runs[at] = static_cast<char>(isOdd);
    }
    return runs;
}

} // namespace zk::lines
