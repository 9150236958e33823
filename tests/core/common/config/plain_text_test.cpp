// Common encodings and typing mistakes: the file is read as intended, or the message names the cause.
#include "config/config.h"

#include <gtest/gtest.h>

namespace zk::config {
namespace {

Result<Parsed> read(const std::string& text, const std::string& myid = "1") {
    return parse(
        text, "zoo.cfg", [&](const std::string&) { return std::optional(myid); }, {},
        [](const std::string& path) { return path == "/there # it is" || path == "/old #1"; });
}

std::string refusal(const std::string& text, const std::string& myid = "1") {
    const auto result = read(text, myid);
    EXPECT_FALSE(result) << text;
    return result ? "" : result.error().message();
}

// Returns the only warning about a file that is accepted.
std::string warning(const std::string& text) {
    const auto result = read(text);
    if (!result) return "refused: " + result.error().message();
    EXPECT_EQ(result->warnings.size(), 1U) << text;
    return result->warnings.empty() ? "" : result->warnings[0].english();
}

// Encodes as UTF-16, which Windows calls "Unicode", with a byte order mark.
std::string utf16(const std::string& text, bool bigEndian) {
    std::string out = bigEndian ? "\xFE\xFF" : "\xFF\xFE";
    for (const char c : text) {
        if (bigEndian) out.push_back('\0');
        out.push_back(c);
        if (!bigEndian) out.push_back('\0');
    }
    return out;
}

const std::string kStandalone = "dataDir=/data\nclientPort=2181\n";
const std::string kThree =
    kStandalone +
    "initLimit=10\nsyncLimit=5\nserver.1=a:2888:3888\nserver.2=b:2888:3888\nserver.3=c:2888:3888\n";

TEST(PlainText, AByteOrderMarkIsNoPartOfTheFirstKey) {
    const auto result = read("\xEF\xBB\xBFtickTime=3333\r\n" + kStandalone);
    ASSERT_TRUE(result) << result.error().message();
    EXPECT_EQ(result->config.tickTime.count(), 3333);
    EXPECT_TRUE(result->warnings.empty());
}

TEST(PlainText, Utf16IsRead) {
    for (const bool bigEndian : {true, false}) {
        const auto result = read(utf16(kThree, bigEndian), utf16("2\r\n", bigEndian));
        ASSERT_TRUE(result) << result.error().message();
        EXPECT_EQ(result->config.text, kThree);
        EXPECT_EQ(result->config.self, 2);
    }
}

TEST(PlainText, MyIdMayHaveAByteOrderMark) {
    const auto result = read(kThree, "\xEF\xBB\xBF"
                                     "2\r\n");
    ASSERT_TRUE(result) << result.error().message();
    EXPECT_EQ(result->config.self, 2);
    EXPECT_NE(refusal(kThree, "２").find("２ is a full-width character; replace it with 2"),
              std::string::npos);
}

TEST(PlainText, FullWidthSignsAreNamedWithWhatToWrite) {
    const std::string unknown = "zoo.cfg:3: unknown key tickTime", ignored = ". The setting is ignored";
    const std::string space =
        "the text contains a full-width space (U+3000); remove it or type a normal space";
    EXPECT_EQ(warning(kStandalone + "tickTime＝2000\n"),
              unknown + ": ＝ is a full-width character; replace it with =" + ignored);
    EXPECT_EQ(warning(kStandalone + "tickTime：2000\n"),
              unknown + ": ： is a full-width character; replace it with :" + ignored);
    EXPECT_EQ(warning(kStandalone + "tickTime　= 2000\n"), unknown + "　: " + space + ignored);
    EXPECT_NE(warning(kStandalone + "\u00A0tickTime=2000\n").find("a no-break space (U+00A0)"),
              std::string::npos);
    EXPECT_EQ(refusal(kStandalone + "tickTime=2000　\n"), "zoo.cfg:3: tickTime=2000　: " + space);
    EXPECT_EQ(refusal(kStandalone + "tickTime=“2000”\n"),
              "zoo.cfg:3: tickTime=“2000”: “ is a typographic quotation mark; remove it");
    EXPECT_EQ(refusal(kStandalone + "tickTime=\"2000\"\n"),
              "zoo.cfg:3: tickTime=\"2000\": remove the quotation marks around the value");
    EXPECT_EQ(refusal("dataDir＝/data\n"),
              "zoo.cfg:1: unknown key dataDir: ＝ is a full-width character; replace it with =");
}

TEST(PlainText, ADirectoryNameThatLooksLikeAMistakeIsUsedWithAWarning) {
    for (const auto& [name, cause] : std::initializer_list<std::pair<std::string, std::string>>{
             {"~/zk/data", "are not expanded"},
             {"$HOME/zk/data", "are not expanded"},
             {"/srv/${USER}", "are not expanded"},
             {"%APPDATA%/zk", "are not expanded"},
             {"“/data”", "typographic quotation mark"},
             {"\"/data\"", "remove the quotation marks"},
             {"/data  # old", "on its own line"}}) {
        const std::string text = "dataDir=" + name + "\nclientPort=2181\n", printed = warning(text);
        EXPECT_NE(printed.find(cause), std::string::npos) << printed;
        EXPECT_TRUE(printed.ends_with("Using a directory with the literal name \"" + name + "\"")) << printed;
        EXPECT_EQ(read(text)->config.dataDir, name);
    }
}

TEST(PlainText, AValueThatIsNotUtf8IsReadAsApacheReadsIt) {
    const std::string text = "dataDir=/donn\351es\nclientPort=2181\n";
    EXPECT_NE(warning(text).find("dataDir is not valid UTF-8"), std::string::npos);
    EXPECT_EQ(read(text)->config.dataDir, "/données");
}

TEST(PlainText, ARemarkBehindAFullWidthSignIsPassedOver) {
    const auto result = read("＃ 端口：2181\n＃ 目录\n" + kStandalone);
    ASSERT_TRUE(result) << result.error().message();
    ASSERT_EQ(result->warnings.size(), 1U);
    EXPECT_NE(result->warnings[0].english().find("＃ is a full-width character; replace it with #"),
              std::string::npos);
    EXPECT_EQ(result->config.client.port, 2181);
}

TEST(PlainText, ACommentAfterAValueIsReported) {
    for (const std::string line : {"tickTime=2000 # ms", "server.1=a:2888:3888 (主机名,心跳端口、数据端口)"})
        EXPECT_TRUE(refusal(kStandalone + line + "\n")
                        .ends_with(". A comment must be on its own line, starting with #"))
            << refusal(kStandalone + line + "\n");
}

TEST(PlainText, ADirectoryOfThatNameGoesOnWorking) {
    for (const std::string name : {"/there # it is", "/old #1/data", "/数据（新）/＝", "/a#b"}) {
        const auto result = read("dataDir=" + name + "\nclientPort=2181\n");
        ASSERT_TRUE(result) << result.error().message();
        EXPECT_EQ(result->config.dataDir, name);
    }
}

} // namespace
} // namespace zk::config
