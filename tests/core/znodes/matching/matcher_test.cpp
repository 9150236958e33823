#include "matching/matcher.h"

#include "tests/seeds.h"

#include <gtest/gtest.h>

#include <random>

namespace zk::matching {
namespace {

// Returns the text with each match in angle brackets, or "refused".
std::string marked(const Pattern& pattern, std::string text) {
    const Result<Matcher> matcher = Matcher::compile(pattern);
    if (!matcher) return "refused";

    const std::vector<Range> matches = matcher->findAll(text, 100).value();
    for (auto match = matches.rbegin(); match != matches.rend(); ++match)
        text.insert(match->end, "»").insert(match->begin, "«");
    return text;
}

TEST(Matcher, AnEscapeHasItsUsualMeaningOrIsRefused) {
    const std::tuple<const char*, const char*, const char*> cases[] = {
        {R"([\u4e00-\u9fa5]+)", "name=订单 Port", "name=«订单» Port"},
        {R"([\x{4e00}-\x{9fa5}]+)", "a订单", "a«订单»"},
        {R"(\ud83d\ude00|\u{1F601})", "😀😁😂", "«😀»«😁»😂"},
        {R"(\p{L}+)", "name=订单 Port=80", "«name»=«订单» «Port»=80"},
        {R"(host=\'old\')", "host='old'", "«host='old'»"},
        {R"(\\u0041)", R"(A\u0041)", R"(A«\u0041»)"},
        {R"(\Q\u0041\E)", R"(A\u0041)", R"(A«\u0041»)"},
        {R"([]\<]+)", "a]<b", "a«]<»b"},
        {R"([[:digit:]\<]+)", "a1<b", "a«1<»b"},
        {"^host=.*$", "a\r\nhost=b\r\n", "a\r\n«host=b»\r\n"},
        {"^name=..$", "name=张三", "«name=张三»"},
        {"[订单]", "\xFF认单", "\xFF认«单»"},
        {R"(\U0001F600)", "😀", "refused"},
        {R"(\ud83d)", "😀", "refused"},
        {R"(\y)", "y", "refused"}};
    for (const auto& [expression, text, expected] : cases)
        EXPECT_EQ(marked({expression, true}, text), expected) << expression;

    EXPECT_EQ(marked({R"(\<port\>)", true}, "<port>port"), "«<port>»port");
    EXPECT_EQ(marked({R"(\u+)", true}, "A"), "refused");
}

TEST(Matcher, IgnoresTheCaseOfAllLetters) {
    for (const bool isRegex : {false, true})
        EXPECT_EQ(marked({"münchen", isRegex, true}, "\xFFMÜNCHEN"), "\xFF«MÜNCHEN»");
    EXPECT_EQ(marked({"a.(", false, true}, "Ab( A.("), "Ab( «A.(»");
}

TEST(Matcher, AWholeWordIsNotPartOfAWordOrNumber) {
    const auto words = [](const char* text, bool isRegex) { return Pattern{text, isRegex, false, true}; };
    EXPECT_EQ(marked(words("10.0.0.1", false), "10.0.0.1:1 10.0.0.11 110.0.0.1"),
              "«10.0.0.1»:1 10.0.0.11 110.0.0.1");
    EXPECT_EQ(marked(words("db", false), "主机db dbü db_1"), "主机«db» dbü db_1");
    EXPECT_EQ(marked(words("=1", false), "a=1 a=12"), "a«=1» a=12");
    EXPECT_EQ(marked(words("a|ab", true), "ab abc"), "«ab» abc");
    EXPECT_EQ(marked(words("a)(b", true), "ab"), "refused");
}

TEST(Matcher, ASetMatchesOnlyItsOwnCharacters) {
    // Several of these share their first or their second UTF-16 unit.
    const std::vector<std::string> characters{"a", "é", "订", "😀", "😁", "𠈀", "𠈁", "𠁡"};
    zk::test::forEachSeed([&](std::uint64_t seed) {
        std::mt19937_64 random(seed);
        const auto pick = [&] { return characters[random() % characters.size()]; };
        const std::string first = pick(), second = pick();
        const bool isNegated = random() % 2 == 0;
        const std::string set = (isNegated ? "[^" : "[") + first + second + "]";

        std::string text, expected;
        for (int count = 0; count < 40; ++count) {
            const std::string character = pick();
            const bool isListed = character == first || character == second;
            text += character;
            expected += isListed != isNegated ? "«" + character + "»" : character;
        }
        EXPECT_EQ(marked({set, true}, text), expected) << set;
    });
}

TEST(Matcher, HandlesLargeTextsAndFailsInsteadOfHanging) {
    const std::string large(1 << 16, 'a');
    for (const char* expression : {"^.*a$", "^(a|b)*$"})
        EXPECT_TRUE(Matcher::compile({expression, true}).value().matches(large).value()) << expression;
    EXPECT_TRUE(Matcher::compile({large}).value().matches(large).value());

    // No single position needs many steps, but there are many positions.
    EXPECT_FALSE(Matcher::compile({"(a|aa){1,16}[bc]", true}).value().matches(large).has_value());
}

} // namespace
} // namespace zk::matching
