#include "matching/replacer.h"

#include <gtest/gtest.h>

namespace zk::matching {
namespace {

std::string replaced(const Pattern& pattern, const std::string& newText, const std::string& text) {
    const Result<Replacer> replacer = Replacer::compile(pattern, newText);
    if (!replacer) return "refused";
    const Result<ReplacedText> result = replacer->replace(text);
    return result ? result->text : "failed";
}

TEST(Replacer, ExpandsGroupsAndMatchesWholeCharacters) {
    const std::tuple<Pattern, const char*, const char*, const char*> cases[] = {
        {{"a."}, "$1\\n\\.", "a.ab A.", "$1\\n\\.ab A."},
        {{"db", false, true}, "dbdb", "DB db", "dbdb dbdb"},
        {{"(\\w+):(\\d+)", true}, "$2${1}0\\1$$1${HOME}$", "h:1", "1h0h$1${HOME}$"},
        {{"(?<host>\\w+):", true}, "${host}\\\\\\d", "h:", "h\\\\d"},
        {{"[订单].", true}, "<$0>", "认单😀x", "认<单😀>x"},
        {{"[😀-😂]{2}|\\x{20000}", true}, "_", "😁😂😃𠀀𠀁", "_😃_𠀁"},
        {{"\\w+", true, true}, "_", "a𠁁B", "_𠁁_"},
        {{".*", true}, "x", "a\r\nb\n", "x\r\nx\n"},
        {{"^", true}, "#", "a\nb\n", "#a\n#b\n"},
        {{"(x)?B$", true, true}, "$1\\t", "ab\r\nbc", "a\t\r\nbc"}};
    for (const auto& [pattern, newText, text, expected] : cases)
        EXPECT_EQ(replaced(pattern, newText, text), expected) << pattern.text;
}

TEST(Replacer, RefusesWhatItWouldMisread) {
    for (const char* newText : {"$1", "${12}", "\xff", "$&", "\\U$0", "10\\.0", "\\u4e2d", "\\r\\n", "\\$"})
        EXPECT_EQ(replaced({"a", true}, newText, "a"), "refused") << newText;
    EXPECT_EQ(replaced({""}, "x", "a"), "refused");
    EXPECT_EQ(replaced({"(", true}, "x", "a"), "refused");
}

TEST(Replacer, LimitsTheSizeOfItsResult) {
    for (const bool isRegex : {false, true})
        EXPECT_EQ(replaced({"a", isRegex}, std::string(1 << 20, 'b'), std::string(65, 'a')), "failed");
}

} // namespace
} // namespace zk::matching
