#include "base/base64.h"

#include <gtest/gtest.h>

namespace zk {
namespace {

TEST(Base64, EncodesWithPadding) {
    EXPECT_EQ(base64(""), "");
    EXPECT_EQ(base64("f"), "Zg==");
    EXPECT_EQ(base64("fo"), "Zm8=");
    EXPECT_EQ(base64("foo"), "Zm9v");
    EXPECT_EQ(base64("foob"), "Zm9vYg==");
}

TEST(Base64, DecodesWhatItEncodesAtAnyLength) {
    for (const std::size_t size : {0, 1, 2, 3, 36863, 36864, 36865, 49151, 49152, 49153, 200000}) {
        std::string bytes(size, '\0');
        for (std::size_t at = 0; at < size; ++at)
            bytes[at] = static_cast<char>(at * 7);
        const std::string text = base64(bytes);
        EXPECT_EQ(text.size(), (size + 2) / 3 * 4);
        EXPECT_TRUE(fromBase64(text) == bytes) << size;
    }
}

TEST(Base64, RejectsInvalidText) {
    for (const char* text :
         {"Z", "Zg=", "Z===", "====", "Zg==Zg==", "Z=g=", " Zm9", "Zm9\n", "Zm9v    ", "Zm-_", "\xffm9v"})
        EXPECT_FALSE(fromBase64(text)) << text;
}

} // namespace
} // namespace zk
