// The comparison of texts with many changes.
#include "lines/line_diff.h"

#include "base/rng.h"
#include "tests/seeds.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <span>

namespace zk::lines {
namespace {

using Lines = std::vector<std::string_view>;

std::string randomLines(Rng& rng, std::uint64_t kinds) {
    std::string text;
    for (std::uint64_t lines = 1500 + rng.below(1500); lines > 0; --lines)
        text += std::to_string(rng.below(kinds)) + '\n';
    return text;
}

// Uses the textbook algorithm.
std::size_t mostSharedLines(const Lines& a, const Lines& b) {
    std::vector<std::size_t> above(b.size() + 1), row(b.size() + 1);
    for (const std::string_view line : a) {
        for (std::size_t index = 0; index < b.size(); ++index)
            row[index + 1] = line == b[index] ? above[index] + 1 : std::max(row[index], above[index + 1]);
        above.swap(row);
    }
    return above.back();
}

TEST(LineDiff, KeepsAsManyLinesAsPossible) {
    for (const unsigned seed : test::SeedRange(12)) {
        Rng rng(seed);
        const std::uint64_t kinds = std::uint64_t{2} << (seed % 6 * 3);
        const std::string before = randomLines(rng, kinds), after = randomLines(rng, kinds);
        const Lines a = linesOf(before), b = linesOf(after);

        Lines keptOfA = a, keptOfB = b;
        for (const Change& change : changesBetween(a, b)) {
            std::ranges::fill(std::span(keptOfA).first(change.aTo).subspan(change.aFrom), "");
            std::ranges::fill(std::span(keptOfB).first(change.bTo).subspan(change.bFrom), "");
        }
        std::erase(keptOfA, "");
        std::erase(keptOfB, "");
        ASSERT_EQ(keptOfA, keptOfB) << "seed " << seed;
        ASSERT_EQ(keptOfA.size(), mostSharedLines(a, b)) << "seed " << seed;
    }
}

TEST(LineDiff, CountsAnyNumberOfEditedLines) {
    constexpr std::size_t kRoutes = 20'000;
    std::string before, after;
    for (std::size_t number = 0; number < kRoutes; ++number) {
        before += std::to_string(number) + ".host=old\nport=80\n";
        after += std::to_string(number) + ".host=new\nport=80\n";
    }
    EXPECT_EQ(countChangedLines(changesBetween(linesOf(before), linesOf(after), 0)), kRoutes);
}

TEST(LineDiff, GivesNoCountBeyondItsLimit) {
    std::string text;
    for (std::size_t number = 0; number < kDiffedLines; ++number)
        text += std::to_string(number) + '\n';
    const Lines lines = linesOf(text), reversed(lines.rbegin(), lines.rend());

    constexpr std::uint64_t kPairs = kDiffedLines * kDiffedLines;
    EXPECT_TRUE(countChangedLines(changesBetween(lines, reversed, kPairs)));
    const std::vector<Change> coarse = changesBetween(lines, reversed, kPairs - 1);
    EXPECT_EQ(coarse, (std::vector<Change>{{0, kDiffedLines, 0, kDiffedLines, true}}));
    EXPECT_FALSE(countChangedLines(coarse));
}

} // namespace
} // namespace zk::lines
