// What two people made of the same text, brought together.
#include "lines/line_merge.h"

#include "base/rng.h"
#include "tests/seeds.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <numeric>
#include <random>

namespace zk::lines {
namespace {

std::vector<Change> between(std::string_view a, std::string_view b) {
    return changesBetween(linesOf(a), linesOf(b));
}
// The second text, made of the first by its changes.
std::string applied(std::string_view a, std::string_view b) {
    const auto aLines = linesOf(a), bLines = linesOf(b);
    std::string out;
    std::size_t at = 0;
    for (const Change& change : changesBetween(aLines, bLines)) {
        for (; at < change.aFrom; ++at)
            out += aLines[at];
        for (std::size_t j = change.bFrom; j < change.bTo; ++j)
            out += bLines[j];
        at = change.aTo;
    }
    for (; at < aLines.size(); ++at)
        out += aLines[at];
    return out;
}

TEST(LineDiff, FindsWhatChanged) {
    EXPECT_TRUE(between("a\nb\n", "a\nb\n").empty());
    EXPECT_EQ(between("a\nb\nc\n", "a\nx\nc\n"), (std::vector<Change>{{1, 2, 1, 2}}));
    EXPECT_EQ(between("a\nc\n", "a\nb\nc\n"), (std::vector<Change>{{1, 1, 1, 2}}));
    EXPECT_EQ(between("a\nb\nc\nd\ne\n", "a\nc\nd\nx\n"), (std::vector<Change>{{1, 2, 1, 1}, {4, 5, 3, 4}}));
    EXPECT_EQ(between("a", "a\n").size(), 1u) << "the last line end counts";
    EXPECT_EQ(between("", "a\n"), (std::vector<Change>{{0, 0, 0, 1}}));
}

TEST(LineDiff, MakesOneTextOfTheOther) {
    zk::Rng rng(7);
    const auto text = [&rng] {
        std::string made;
        for (std::uint64_t lines = rng.below(12); lines > 0; --lines)
            made += std::string(1, char('a' + rng.below(4))) + "\n";
        return made;
    };
    for (int i = 0; i < 2000; ++i) {
        const std::string a = text(), b = text();
        ASSERT_EQ(applied(a, b), b) << a << "---\n" << b;
    }
}

TEST(LineDiff, TooManyDifferencesAreOne) {
    std::string a = "same\n", b = "same\n";
    for (std::size_t i = 0; i <= kDiffedLines; ++i) {
        a += "a" + std::to_string(i) + "\n";
        b += "b" + std::to_string(i) + "\n";
    }
    EXPECT_EQ(between(a, b).size(), 1u);
    EXPECT_EQ(applied(a, b), b);
}

TEST(LineMerge, ChangesToTheValuesOfAdjacentSettingsConflictOnlyOnTheSameLine) {
    for (const unsigned seed : zk::test::SeedRange(300)) {
        std::mt19937 random(seed);
        const char* const sign = std::array{"=", " = ", ": "}[seed % 3];
        std::string base, mine, theirs, expected;
        std::size_t conflicts = 0;
        for (int key = 0; key < 6; ++key) {
            const std::string start = "key" + std::to_string(key) + sign;
            const bool byMine = random() % 2 == 0, byTheirs = random() % 2 == 0;
            base += start + "old\n";
            mine += start + (byMine ? "mine\n" : "old\n");
            theirs += start + (byTheirs ? "theirs\n" : "old\n");
            expected += start + (byMine ? "mine\n" : byTheirs ? "theirs\n" : "old\n");
            conflicts += byMine && byTheirs ? 1 : 0;
        }

        const LineMerge merge(base, mine, theirs);
        EXPECT_EQ(merge.text(), expected);
        EXPECT_EQ(merge.conflicts(), conflicts);
    }
}

TEST(LineMerge, KeepsEachUneditedLineOnceIfTheOtherSideReorders) {
    for (const unsigned seed : test::SeedRange(300, 0)) {
        std::mt19937 random(seed);
        const std::array<std::array<std::string, 4>, 3> formats{
            {{"", "w", ",x\n", ""}, {"", "key", "=x\n", ""}, {"<a>\n", "  <f name=\"n", "\" v=\"x\"/>\n", "</a>\n"}}};
        const auto& format = formats[seed % formats.size()];
        const auto textOf = [&](const std::vector<std::string>& lines) {
            return std::accumulate(lines.begin(), lines.end(), format[0]) + format[3];
        };

        std::vector<std::string> base;
        for (int line = 0; line < 60; ++line)
            base.push_back(format[1] + std::to_string(line) + format[2]);
        std::vector<std::string> mine = base, theirs = base;
        const std::size_t edited = random() % base.size();
        mine[edited].insert(mine[edited].rfind('x'), "mine");
        for (auto swaps = 1 + random() % 60; swaps > 0; --swaps) {
            const std::size_t first = random() % theirs.size();
            std::swap(theirs[first], theirs[random() % theirs.size()]);
        }

        const std::string merged = LineMerge(textOf(base), textOf(mine), textOf(theirs)).text();
        const std::vector<std::string_view> lines = linesOf(merged);
        for (const std::string& line : mine)
            ASSERT_EQ(std::ranges::count(lines, line), 1) << "seed " << seed << ": " << line << merged;
    }
}

TEST(LineMerge, KeepsALineThatWasAddedNextToAMovedOne) {
    const LineMerge merge("a,1\nb,2\nc,3\nd,4\ne,5\n", "a,1\nb,2,mine\nc,3\nd,4\ne,5\n", "a,1\nc,3\nd,4\ne,5\nb,2\nnew,6\n");
    EXPECT_EQ(merge.text(), "a,1\nb,2,mine\nc,3\nd,4\ne,5\nnew,6\n");
}

TEST(LineMerge, TakesWhatOnlyOneSideChanged) {
    const LineMerge merge("a\nb\nc\nd\ne\n", "A\nb\nc\nd\ne\n", "a\nb\nc\nd\nE\nf\n");
    EXPECT_EQ(merge.conflicts(), 0u);
    EXPECT_EQ(merge.text(), "A\nb\nc\nd\nE\nf\n");
}

TEST(LineMerge, TakesTheSameChangeOnce) {
    const LineMerge merge("a\nb\nc\n", "a\nX\nc\n", "a\nX\nc\n");
    EXPECT_EQ(merge.conflicts(), 0u);
    EXPECT_EQ(merge.text(), "a\nX\nc\n");
}

TEST(LineMerge, AsksWhereBothChangedTheSameLines) {
    LineMerge merge("a\nb\nc\nd\ne\n", "a\nmine\nc\nd\ne\n", "a\ntheirs\nc\nd\nE\n");
    ASSERT_EQ(merge.conflicts(), 1u);
    EXPECT_EQ(merge.conflict(0).base, "b\n");
    EXPECT_EQ(merge.conflict(0).mine, "mine\n");
    EXPECT_EQ(merge.conflict(0).theirs, "theirs\n");
    EXPECT_EQ(merge.lineOf(0), 1);
    EXPECT_EQ(merge.text(), "a\nmine\nc\nd\nE\n");
    merge.choose(0, Side::Theirs);
    EXPECT_EQ(merge.text(), "a\ntheirs\nc\nd\nE\n");
    merge.choose(0, Side::Base);
    EXPECT_EQ(merge.text(), "a\nb\nc\nd\nE\n");
    merge.choose(0, Side::MineThenTheirs);
    EXPECT_EQ(merge.text(), "a\nmine\ntheirs\nc\nd\nE\n");
}

TEST(LineMerge, AWholeSideIsAChoiceOfAllItsPieces) {
    zk::Rng rng(11);
    const auto text = [&rng] {
        std::string made;
        for (std::uint64_t lines = rng.below(9); lines > 0; --lines)
            made += std::string(1, char('a' + rng.below(3))) + (lines == 1 && rng.below(2) ? "" : "\n");
        return made;
    };
    for (int i = 0; i < 3000; ++i) {
        const std::string base = text(), mine = text();
        // With one side unchanged, the other one is the result.
        ASSERT_EQ(LineMerge(base, mine, base).text(), mine) << base << "---\n" << mine;
        ASSERT_EQ(LineMerge(base, base, mine).text(), mine) << base << "---\n" << mine;
        ASSERT_EQ(LineMerge(base, mine, mine).text(), mine);
    }
}

} // namespace
} // namespace zk::lines
