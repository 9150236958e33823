#include "base/text_file.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <random>

namespace zk {
namespace {

using namespace std::string_literals;

template <class Unit>
std::string encoded(const std::basic_string<Unit>& text, bool bigEndian) {
    std::string bytes;
    for (const Unit unit : text)
        for (std::size_t index = 0; index < sizeof unit; ++index)
            bytes += static_cast<char>(unit >> 8 * (bigEndian ? sizeof unit - 1 - index : index));
    return bytes;
}

TEST(TextDecoder, GivesTheSameTextForEveryEncodingAndPieceSize) {
    // In UTF-16, U+4E0A and U+4E0D contain the bytes of LF and CR.
    const std::string expected = "a=上不\nb=😀\n\nc\n";
    const std::u16string utf16 = u"a=上不\r\nb=😀\r\rc\n";

    for (const std::string& bytes : {expected, "\xEF\xBB\xBF" + expected, "a=上不\r\nb=😀\r\rc\r\n"s,
                                     encoded(u"\uFEFF" + utf16, false), encoded(u"\uFEFF" + utf16, true)}) {
        EXPECT_EQ(decodeText(bytes), expected);
        for (std::size_t size = 1; size <= 5; ++size) {
            TextDecoder decoder;
            std::string text;
            for (std::size_t at = 0; at < bytes.size(); at += size)
                decoder.add(std::string_view(bytes).substr(at, size), text);
            decoder.finish(text);
            EXPECT_EQ(text, expected) << "in pieces of " << size;
        }
    }
}

TEST(TextDecoder, HandlesShortAndDamagedInput) {
    EXPECT_EQ(decodeText(""), "");
    EXPECT_EQ(decodeText("1"), "1");
    EXPECT_EQ(decodeText("\xFF\xFE"), "");
    EXPECT_EQ(decodeText("caf\xE9"), "caf\xE9") << "invalid UTF-8 is left for the caller to report";
    EXPECT_EQ(decodeText("\xFF\xFEx\0y"s), "x\uFFFD") << "half a character";
    EXPECT_EQ(decodeText("\xFF\xFE\x3D\xDCx\0"s), "\uFFFDx") << "an unpaired surrogate";
}

class TextFile : public testing::Test {
  protected:
    ~TextFile() override { std::filesystem::remove(file); }
    void write(const std::string& bytes) const { std::ofstream(file, std::ios::binary) << bytes; }
    static std::string messageOf(const Result<std::string>& result) {
        return result ? "no error" : result.error().message();
    }

    const std::string file = testing::TempDir() + "text_file_" + std::to_string(std::random_device()());
};

TEST_F(TextFile, TheLimitIsInclusive) {
    write(std::string(2048, 'x'));
    EXPECT_EQ(readTextFile(file, 2048).value().size(), 2048U);
    EXPECT_EQ(messageOf(readTextFile(file, 1024)),
              file + " is larger than the limit of 1 KiB. Check that it is the right file.");
    EXPECT_EQ(readBytes(file, 2047).error().code, boost::system::errc::file_too_large);
}

TEST_F(TextFile, ErrorsNameTheFileAndTheCause) {
    EXPECT_TRUE(messageOf(readTextFile(file, kMiB)).starts_with("Cannot read " + file));
    EXPECT_EQ(readTextFile(file, kMiB).error().code, boost::system::errc::no_such_file_or_directory);
    EXPECT_EQ(readTextFile(testing::TempDir(), kMiB).error().code, boost::system::errc::is_a_directory);
    write("\x1f\x8b\x08\0\r\n"s);
    EXPECT_TRUE(messageOf(readTextFile(file, kMiB)).starts_with(file + " is not a text file"));
    EXPECT_EQ(readBytes(file, kMiB).value(), "\x1f\x8b\x08\0\r\n"s);
}

TEST_F(TextFile, AFileOfTheWrongKindIsNotReadToItsEnd) {
    write(std::string(kMiB, 'x'));
    EXPECT_EQ(readTextFile(file, kMiB, [](std::string_view) { return false; }).value().size(), 64U * 1024);
    EXPECT_EQ(readTextFile(file, kMiB, [](std::string_view) { return true; }).value().size(), kMiB);
}

} // namespace
} // namespace zk
