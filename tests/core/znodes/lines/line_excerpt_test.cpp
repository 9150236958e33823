// The parts of long lines that a view of differences omits.
#include "lines/line_excerpt.h"

#include "base/characters.h"
#include "base/rng.h"
#include "tests/seeds.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace zk::lines {
namespace {

// Returns Latin or Chinese characters, of which there are this many kinds.
std::vector<std::string> randomCharacters(Rng& rng, std::uint64_t count, std::uint64_t kinds) {
    std::vector<std::string> characters(count);
    for (std::string& character : characters) {
        const auto kind = static_cast<char32_t>(rng.below(kinds));
        appendUtf8(character, kind < 2 ? U'a' + kind : 0x4E00 + kind);
    }
    return characters;
}

std::string concatenated(const std::vector<std::string>& characters) {
    std::string text;
    for (const std::string& character : characters)
        text += character;
    return text;
}

std::string excerptOf(const std::string& line, const std::vector<Gap>& gaps, std::size_t Gap::* from,
                      std::size_t Gap::* to) {
    std::string excerpt;
    std::size_t copied = 0;
    for (const Gap& gap : gaps) {
        EXPECT_TRUE(copied <= gap.*from && gap.*from <= gap.*to && gap.*to <= line.size());
        excerpt += line.substr(copied, gap.*from - copied) + '|';
        copied = gap.*to;
    }
    return excerpt + line.substr(copied);
}

TEST(LineExcerpt, IsShortAndReportsEachGapThatHidesAChange) {
    for (const unsigned seed : test::SeedRange(200)) {
        Rng rng(seed);
        const std::uint64_t kinds = 1 + rng.below(5);
        std::vector<std::string> characters = randomCharacters(rng, rng.below(20'000), kinds);
        const std::string a = concatenated(characters);
        for (std::uint64_t edits = rng.below(1ULL << rng.below(7)); edits > 0; --edits) {
            const auto at = static_cast<std::ptrdiff_t>(rng.below(characters.size() + 1));
            const auto removed = std::min(static_cast<std::ptrdiff_t>(rng.below(1ULL << rng.below(13))),
                                          std::ssize(characters) - at);
            const auto added = randomCharacters(rng, rng.below(1ULL << rng.below(13)), kinds);
            characters.insert(characters.erase(characters.begin() + at, characters.begin() + at + removed),
                              added.begin(), added.end());
        }
        const std::string b = concatenated(characters);

        const std::vector<Gap> gaps = gapsOfExcerpt(a, b);
        const std::string left = excerptOf(a, gaps, &Gap::aFrom, &Gap::aTo);
        const std::string right = excerptOf(b, gaps, &Gap::bFrom, &Gap::bTo);
        EXPECT_LT(std::max(left.size(), right.size()), 4096U);
        EXPECT_TRUE(isUtf8(left) && isUtf8(right));
        for (const auto& [aFrom, aTo, bFrom, bTo, hasChanges] : gaps)
            EXPECT_EQ(hasChanges, a.substr(aFrom, aTo - aFrom) != b.substr(bFrom, bTo - bFrom));
        EXPECT_EQ(a != b, left != right || std::ranges::any_of(gaps, &Gap::hasChanges));
    }
}

TEST(LineExcerpt, ShowsEachOfAFewDistantChanges) {
    for (const unsigned seed : test::SeedRange(50)) {
        Rng rng(seed);
        std::string a, b;
        std::vector<std::string> removed, added;
        for (int change = 0; change < 6; ++change) {
            const std::string equal = concatenated(randomCharacters(rng, 500 + rng.below(20'000), 20));
            removed.emplace_back(rng.below(100), static_cast<char>('A' + change));
            added.emplace_back(rng.below(100), static_cast<char>('0' + change));
            a += equal + removed.back();
            b += equal + added.back();
        }

        const std::vector<Gap> gaps = gapsOfExcerpt(a, b);
        EXPECT_TRUE(std::ranges::none_of(gaps, &Gap::hasChanges));
        for (const std::string& text : removed)
            EXPECT_NE(excerptOf(a, gaps, &Gap::aFrom, &Gap::aTo).find(text), std::string::npos);
        for (const std::string& text : added)
            EXPECT_NE(excerptOf(b, gaps, &Gap::bFrom, &Gap::bTo).find(text), std::string::npos);
    }
}

} // namespace
} // namespace zk::lines
