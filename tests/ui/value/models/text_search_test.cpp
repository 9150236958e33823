// Tests finding and replacing in the editor's text.
#include "tests/seeds.h"
#include "ui/value/models/text_search.h"

#include <gtest/gtest.h>

#include <array>
#include <random>

namespace viv::test {
namespace {

std::string afterRegexReplacement(const std::string& text, const char* expression, const char* replacement) {
    const auto result = replaceMatches(text, {expression, true}, QString::fromUtf8(replacement));
    return result ? result->text : "error";
}

TEST(TextReplacement, ExpandsGroupsAndEscapes) {
    EXPECT_EQ(afterRegexReplacement("host=a", "(host=).*", "$110.0.0.1"), "host=10.0.0.1");
    EXPECT_EQ(afterRegexReplacement("ab", "(a)(b)", R"(\2\1)"), "ba");
    EXPECT_EQ(afterRegexReplacement("ab", "(a)(x)?(b)", "${3}$2$1 $0 $$1 ${name}"), "ba ab $1 ${name}");
    EXPECT_EQ(afterRegexReplacement("a", "a", R"(\t\n\\n\d)"), "\t\n\\n\\d");
}

TEST(TextReplacement, KeepsWindowsLineEndings) {
    EXPECT_EQ(afterRegexReplacement("a=1\r\nb=2", "=.*", R"(\n)"), "a\r\n\r\nb\r\n");
    EXPECT_EQ(afterRegexReplacement("a\r\nb", "$", ";"), "a;\r\nb;");
    EXPECT_EQ(afterRegexReplacement("a\r\nb", "^", "#"), "#a\r\n#b");
}

TEST(TextReplacement, ChangesEachLineOnce) {
    EXPECT_EQ(afterRegexReplacement("a\n\nb\n", ".*", "[$0]"), "[a]\n[]\n[b]\n");
    EXPECT_EQ(afterRegexReplacement("a\n", "$", ";"), "a;\n");
}

TEST(TextReplacement, FailsInsteadOfReplacingOnlyAPart) {
    EXPECT_EQ(afterRegexReplacement("a", "(", ""), "error");
    EXPECT_EQ(afterRegexReplacement("a", "a", "$1"), "error");
    EXPECT_EQ(afterRegexReplacement("a\n" + std::string(80, 'a') + "!", "^(a|aa)+$", ""), "error");
    EXPECT_FALSE(replaceMatches(std::string(65, 'a'), {"a"}, QString(1 << 20, u'b')));
}

TEST(TextReplacement, LiteralTextChangesOnlyTheMatchingBytes) {
    const std::array<std::string, 9> pieces{"a", "A", ".", "$1", "\\n", "配", "😀", "\ufeff", {'\0'}};
    for (const unsigned seed : zk::test::SeedRange(300, 0)) {
        std::mt19937 random(seed);
        std::string text;
        for (int count = 0; count < 30; ++count)
            text += pieces[random() % pieces.size()];
        const std::string from = pieces[random() % 7], to = pieces[random() % 7] + from;

        std::string expected = text;
        for (auto at = expected.find(from); at != std::string::npos; at = expected.find(from, at + to.size()))
            expected.replace(at, from.size(), to);
        const auto result = replaceMatches(text, {from}, QString::fromStdString(to));
        ASSERT_EQ(result.value().text, expected) << "seed " << seed;
    }
}

TEST(FollowedRange, CoversTheSameWordsOrTheirSuccessors) {
    EXPECT_EQ(followRange("t=9 host=a n=1", "t=10 host=a n=2", {4, 8}), (TextRange{5, 9}));
    EXPECT_EQ(followRange("t=10 x", "t=100 x", {2, 4}), (TextRange{2, 5}));
    EXPECT_EQ(followRange("a", "a b", {0, 1}), (TextRange{0, 3}));
}

} // namespace
} // namespace viv::test
