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
        {{"\\w+", true, true}, "_", "a𠁁B😀Müller", "_😀_"},
        {{"\\bller", true}, "_", "Müller ller", "Müller _"},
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

TEST(Replacer, ALineBreakMatchesBothLineEndings) {
    const std::tuple<const char*, const char*, const char*> cases[] = {
        {R"(^old=.*\n)", "a\r\nold=1\r\nb\nold=2\n", "a\r\n_b\n_"},
        {R"(\n{2})", "a\r\nb\r\n\r\n", "a\r\nb_"},
        {R"((?<=(\n))b\n)", "b\r\nb\r\n", "b\r\n_"},
        {R"((?<!\r)\n)", "a\r\nb\n", "a\r\nb_"},
        {R"(\\n|[\n])", "\\n\r\n", "_\r_"}};
    for (const auto& [expression, text, expected] : cases)
        EXPECT_EQ(replaced({expression, true}, "_", text), expected) << expression;
}

TEST(Replacer, AppendsAfterTheLastLine) {
    EXPECT_EQ(replaced({R"(\z)", true}, "b=2\\n", "a=1\n"), "a=1\nb=2\n");
    EXPECT_EQ(replaced({"$", true}, ";", "a=1\n"), "a=1;\n");
}

TEST(Replacer, ReplacesAnEscapeOnlyAsAWhole) {
    const std::string escapes = R"(\u9000 \\u9000 \U00009000 &#9000; &#x9000;)";
    for (const bool isRegex : {false, true})
        EXPECT_EQ(replaced({"9000", isRegex}, "1", escapes + "9000"), escapes + "1");

    EXPECT_EQ(replaced({R"(\d+)", true}, "_", R"(\u90009000)"), R"(\u9000_)");
    EXPECT_EQ(replaced({"\\"}, "/", R"(a\b\u9000\user)"), R"(a/b\u9000/user)");
    EXPECT_EQ(replaced({R"(\u9000)"}, "x", R"(\u9000\u6b3e)"), R"(x\u6b3e)");
}

} // namespace
} // namespace zk::matching
