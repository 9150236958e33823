// The runs into which a long line is divided for measuring.
#include "lines/character_runs.h"

#include <gtest/gtest.h>

namespace zk::lines {
namespace {

std::string runsAsDigits(std::string_view text) {
    std::string runs = alternatingRuns(text);
    for (char& run : runs)
        run = static_cast<char>('0' + run);
    return runs;
}

TEST(CharacterRuns, SeparateLatinAndChineseCharacters) {
    EXPECT_EQ(runsAsDigits("ab配置é\xff"), "10111000110");
}

TEST(CharacterRuns, KeepCombiningMarksAndArabicWordsTogether) {
    EXPECT_EQ(runsAsDigits("e\u0301x"), "1110");
    EXPECT_EQ(runsAsDigits(" \u0645\u0646 "), "111110");
}

} // namespace
} // namespace zk::lines
