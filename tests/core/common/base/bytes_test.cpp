#include "base/bytes.h"

#include "base/assert.h"
#include "base/ids.h"

#include <gtest/gtest.h>

namespace zk {
namespace {

TEST(Bytes, AreBigEndianBothWays) {
    char wire[8];
    storeBigEndian(wire, std::int32_t{0x01020304});
    EXPECT_EQ(toHex(std::string_view(wire, 4)), "01020304");
    storeBigEndian(wire, INT64_MIN + 1);
    EXPECT_EQ(toHex(std::string_view(wire, 8)), "8000000000000001");
    for (const std::int64_t value :
         {INT64_MIN, std::int64_t{-1}, std::int64_t{0}, std::int64_t{255}, INT64_MAX}) {
        storeBigEndian(wire, value);
        EXPECT_EQ(loadBigEndian<std::int64_t>(wire), value);
    }
    for (const std::int32_t value : {INT32_MIN, -1, 0, 255, INT32_MAX}) {
        storeBigEndian(wire, value);
        EXPECT_EQ(loadBigEndian<std::int32_t>(wire), value);
    }
}

TEST(Hex, GivesEveryByteBack) {
    std::string all;
    for (int byte = 0; byte < 256; ++byte)
        all.push_back(static_cast<char>(byte));
    EXPECT_EQ(fromHex(toHex(all)), all);
    EXPECT_EQ(fromHex("0AfF"), std::string("\x0a\xff"));
    EXPECT_EQ(fromHex(""), "");
}

TEST(Hex, RefusesWhatIsNotHex) {
    EXPECT_FALSE(fromHex("0"));
    EXPECT_FALSE(fromHex("0g"));
    EXPECT_FALSE(fromHex("0x00"));
    EXPECT_FALSE(fromHex("0 "));
}

TEST(Ids, PrintAsZooKeeperDoes) {
    EXPECT_EQ(hex(Zxid(1, 5)), "0x100000005");
    EXPECT_EQ(hex(Zxid(0)), "0x0");
    EXPECT_EQ(hex(std::int64_t{-1}), "0xffffffffffffffff");
}

TEST(Text, ControlsAreWrittenAsNumbersButForThoseThatStay) {
    EXPECT_EQ(withoutControls("a\nb\x1B[2J\x7F"), "a\\x0ab\\x1b[2J\\x7f");
    EXPECT_EQ(withoutControls("a\n\tb\r", "\n\t"), "a\n\tb\\x0d");
    EXPECT_EQ(withoutControls("\xC2\x9Bü\xE2\x80\xAE中\xE2\x81\xA9"), "\\u009bü\\u202e中\\u2069");
}

TEST(Text, IsCutBetweenLettersAndSaysSo) {
    EXPECT_EQ(shortened("short", 5), "short");
    EXPECT_EQ(shortened("longer", 4), "long... (2 more bytes)");
    EXPECT_EQ(shortened("gr\xC3\xBC\xC3\x9F", 3), "gr... (4 more bytes)");
}

TEST(Zxid, HoldsEpochAndCounter) {
    constexpr Zxid zxid(7, 0xFFFFFFFFu);
    static_assert(zxid.epoch() == 7 && zxid.counter() == 0xFFFFFFFFu);
    static_assert(Zxid(7, 1) < zxid && zxid < Zxid(8, 0));
    EXPECT_EQ(Zxid(7, 1).next(), Zxid(7, 2));
}

TEST(Assert, ThrowsWithTheConditionAndThePlace) {
    EXPECT_NO_THROW(ZK_ASSERT(1 + 1 == 2));
    try {
        ZK_ASSERT(1 + 1 == 3);
        FAIL();
    } catch (const BrokenPromise& broken) {
        EXPECT_NE(std::string(broken.what()).find("1 + 1 == 3"), std::string::npos);
        EXPECT_NE(std::string(broken.what()).find("bytes_test.cpp"), std::string::npos);
    }
}

} // namespace
} // namespace zk
