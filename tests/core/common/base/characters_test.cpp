#include "base/characters.h"

#include <gtest/gtest.h>

namespace zk {
namespace {

std::string descriptionOf(const std::optional<Sentence>& found) {
    return found ? found->english() : "";
}

TEST(Characters, Utf8HasNoOverlongFormsOrSurrogates) {
    for (const char* text :
         {"", "abc", "\xc3\xa9", "\xe4\xb8\xad", "\xf0\x9f\x90\x98", "\xed\x9f\xbf", "\xf4\x8f\xbf\xbf"})
        EXPECT_TRUE(isUtf8(text)) << text;
    for (const char* bytes :
         {"\x80", "\xc0\x80", "\xc1\xbf", "\xc3", "\xc3(", "\xe0\x80\x80", "\xe4\xb8", "\xed\xa0\x80",
          "\xf0\x80\x80\x80", "\xf4\x90\x80\x80", "\xf5\x80\x80\x80", "\xff"})
        EXPECT_FALSE(isUtf8(bytes));
}

TEST(Characters, Utf8IsValidatedStrictly) {
    for (const char32_t code : {0x7FU, 0x80U, 0x7FFU, 0x800U, 0xFFFFU, 0x10000U, 0x10FFFFU}) {
        std::string text;
        appendUtf8(text, code);
        EXPECT_TRUE(isUtf8(text)) << unsigned(code);
        EXPECT_EQ(text.size(), 1U + (code >= 0x80) + (code >= 0x800) + (code >= 0x10000));
    }
    for (const char* text : {"\x80", "\xC0\xAF", "\xE0\x80\xAF", "\xED\xA0\x80", "\xF4\x90\x80\x80",
                             "\xE4\xB8", "caf\xE9", "\xC9\xFA\xB2\xFA"})
        EXPECT_FALSE(isUtf8(text));
}

TEST(Characters, LookAlikesAreNamed) {
    EXPECT_EQ(descriptionOf(lookAlike("a＝b")), "＝ is a full-width character; replace it with =");
    EXPECT_EQ(descriptionOf(lookAlike("a。b")), "。 is a full-width character; replace it with .");
    EXPECT_EQ(descriptionOf(lookAlike("“a”")), "“ is a typographic quotation mark; remove it");
    EXPECT_TRUE(
        descriptionOf(lookAlike("a\u00A0b")).starts_with("the text contains a no-break space (U+00A0)"));
    EXPECT_TRUE(descriptionOf(lookAlike("\u200B")).find("invisible character (U+200B)") != std::string::npos);
    for (const char* text : {"", "a=b", "节点 données", "\xE4\xB8"})
        EXPECT_FALSE(lookAlike(text)) << text;
}

TEST(Characters, TheMiddleOfAValueMayContainThem) {
    EXPECT_TRUE(lookAlikeAround("/data\u00A0"));
    EXPECT_TRUE(lookAlikeAround("“/data”"));
    EXPECT_FALSE(lookAlikeAround("/a“b”\u3000c："));
    EXPECT_TRUE(lookAlikeAtName("dataDir＝/data"));
    EXPECT_TRUE(lookAlikeAtName("\u3000dataDir"));
    EXPECT_FALSE(lookAlikeAtName("说明：无"));
    EXPECT_TRUE(invisibleCharacter("/a\u200Bb"));
    EXPECT_TRUE(invisibleCharacter("/a\u3000"));
    EXPECT_FALSE(invisibleCharacter("/甲\u3000乙"));
}

} // namespace
} // namespace zk
