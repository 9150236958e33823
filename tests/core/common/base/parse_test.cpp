#include "base/parse.h"

#include "base/session_id.h"

#include <gtest/gtest.h>

namespace zk {
namespace {

TEST(Parse, AnIntegerIsTheWholeText) {
    EXPECT_EQ(parseInteger("-42"), -42);
    EXPECT_EQ(parseInteger("7fFF", 16), 0x7fff);
    for (const char* const text : {"", "-", "+1", " 1", "1 ", "1.0", "0x1"})
        EXPECT_EQ(parseInteger(text), std::nullopt) << text;
}

TEST(Parse, AnIntegerMustFitItsType) {
    EXPECT_EQ(parseInteger<std::uint16_t>("65535"), 65535);
    EXPECT_EQ(parseInteger<std::uint16_t>("65536"), std::nullopt);
    EXPECT_EQ(parseInteger<std::uint16_t>("-1"), std::nullopt);
    EXPECT_EQ(parseInteger("9223372036854775808"), std::nullopt);
}

TEST(Parse, SessionIdsAreUnsignedHexadecimal) {
    for (const char* const text : {"0x1aB", "0X1AB", "1ab"})
        EXPECT_EQ(parseSessionId(text), 0x1ab) << text;
    EXPECT_EQ(parseSessionId("0xfffffffffffffffe"), -2);
    EXPECT_EQ(parseSessionId(hex(SessionId{-2})), -2);
    for (const char* const text : {"", "0x", "-1", "0x1g", " 1", "0x10000000000000000"})
        EXPECT_EQ(parseSessionId(text), std::nullopt) << text;
}

TEST(Parse, ATypedSessionIdMayBeDecimal) {
    EXPECT_EQ(parseTypedSessionId("72058297697075201"), 72058297697075201);
    EXPECT_EQ(parseTypedSessionId("-72057594037927935"), -72057594037927935);
    EXPECT_EQ(parseTypedSessionId("100000123450001"), 0x100000123450001) << "this also reads as hexadecimal";
    EXPECT_EQ(parseTypedSessionId("0x72058297697075201"), std::nullopt);
}

TEST(Parse, SplittingKeepsEmptyParts) {
    using Parts = std::vector<std::string_view>;
    EXPECT_EQ(splitAt("", ','), Parts{""});
    EXPECT_EQ(splitAt(",a,,b,", ','), (Parts{"", "a", "", "b", ""}));
}

TEST(Parse, ListItemsAreTrimmedAndNotEmpty) {
    EXPECT_EQ(listItems(", a b\t,\r\n,c", ','), (std::vector<std::string_view>{"a b", "c"}));
}

TEST(Parse, LinesEndInLfOrCrLfOrWithTheText) {
    std::string_view text = "a\r\n\nb\nc";
    for (const char* const line : {"a", "", "b", "c"})
        EXPECT_EQ(takeLine(text), line);
    EXPECT_EQ(text, "");
}

TEST(Parse, UrlDecodingKeepsInvalidEscapes) {
    EXPECT_EQ(urlDecoded("a+b%2f%2F"), "a b//");
    EXPECT_EQ(urlDecoded("a+b%20", '+'), "a+b ");
    EXPECT_EQ(urlDecoded("%zz%-1%2x%2"), "%zz%-1%2x%2");
}

} // namespace
} // namespace zk
