#include "codecs/proto_schema.h"

#include "codecs/chain.h"
#include "tests/core/znodes/codecs/samples.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <random>

namespace zk::codecs {
namespace {

class ProtoSchema : public testing::Test {
  protected:
    void SetUp() override {
        if (!isSupported(*findCodec("protobuf"))) GTEST_SKIP() << "This build has no protobuf.";
    }
    void TearDown() override { std::filesystem::remove_all(directory); }

    std::string write(const std::string& name, const std::string& text) const {
        const std::filesystem::path file = (directory / name).lexically_normal();
        std::filesystem::create_directories(file.parent_path());
        std::ofstream(file, std::ios::binary) << text;
        return file.string();
    }
    static void expectError(const Schema& schema, const std::string& part) {
        EXPECT_NE(schema.error.english().find(part), std::string::npos) << schema.error;
        EXPECT_TRUE(schema.types.empty());
    }
    static Chain chainFor(const std::string& source) {
        return {.format = findCodec("protobuf"),
                .messageType = parseSchema({{"a.proto", source}}).types.at("M")};
    }

    const std::filesystem::path directory =
        std::filesystem::temp_directory_path() / ("proto-" + std::to_string(std::random_device()()));
};

TEST_F(ProtoSchema, ResolvesImportsAndWellKnownTypes) {
    const std::string id = write("lib/shop/id.proto", "syntax = 'proto3'; message Id { int32 n = 1; }");
    const std::string order = write("app/order.proto", R"(syntax = "proto3"; package shop;
import "google/protobuf/timestamp.proto";
import "shop/id.proto";
message Order { Id id = 1; google.protobuf.Timestamp at = 2; map<string, int32> items = 3; })");
    const Schema schema = loadSchema({order, id}, {(directory / "lib").string()});
    ASSERT_EQ(schema.types.size(), 2U) << schema.error;
    EXPECT_EQ(schema.types.at("shop.Order")->toText(samples::bytesOfHex("0a02080712020805")).value().content,
              "id {\n  n: 7\n}\nat {\n  seconds: 5\n}\n");
    expectError(loadSchema({order}, {}),
                "order.proto, line 3, column 1: The imported file \"shop/id.proto\"");
}

TEST_F(ProtoSchema, ReadsFilesSavedOnWindows) {
    const std::string text = "syntax = \"proto3\";\r\nmessage M {}\r\n";
    std::string utf16 = "\xff\xfe";
    for (const char character : text)
        utf16 += {character, '\0'};
    for (const std::string& bytes : {text, "\xef\xbb\xbf" + text, utf16})
        EXPECT_TRUE(loadSchema({write("a.proto", bytes)}, {}).types.contains("M"));
}

TEST_F(ProtoSchema, ErrorsNameTheFileAndLine) {
    testing::internal::CaptureStderr();
    expectError(loadSchema({(directory / "missing.proto").string()}, {}), "missing.proto");
    expectError(loadSchema({write("a.proto", "message M {\n  optional int32 a = ;\n}")}, {}),
                "a.proto, line 2, column 22");
    expectError(loadSchema({write("a.proto", "message M {\n  optional N a = 1;\n}")}, {}), "a.proto, line 2");
    expectError(loadSchema({write("a.proto", "import 'a.proto';")}, {}), "recursively");
    expectError(loadSchema({write("a.proto", "")}, {(directory / "none").string()}), "does not exist");
    EXPECT_EQ(testing::internal::GetCapturedStderr(), "");
}

TEST_F(ProtoSchema, LimitsNestingAndImports) {
    std::string nested;
    for (int depth = 0; depth < 100'000; ++depth)
        nested += "message M {";
    expectError(loadSchema({write("a.proto", nested)}, {}), "deeper than the limit");
    std::string first;
    for (std::size_t number = kMaxProtoFiles + 1; number > 0; --number)
        first =
            write(std::to_string(number) + ".proto", "import '" + std::to_string(number + 1) + ".proto';");
    expectError(loadSchema({first}, {}), "more than 200 files");
}

TEST_F(ProtoSchema, AMessageThatWouldChangeIsReadOnly) {
    const Chain chain = chainFor("syntax = 'proto3'; message M { int32 a = 1; string b = 2; M m = 4; }");
    testing::internal::CaptureStderr();
    EXPECT_FALSE(decodeValue(samples::bytesOfHex("0801120178"), chain).textReadOnly);
    // The fields are out of order, a field is unknown, and a default value is explicit.
    for (const char* hex : {"1201780801", "08011801", "0800"}) {
        const DecodedValue value = decodeValue(samples::bytesOfHex(hex), chain);
        EXPECT_TRUE(value.textReadOnly && !value.failed && !value.contentReadOnly) << hex;
    }
    EXPECT_TRUE(decodeValue(samples::bytesOfHex("1201ff"), chain).failed);
    EXPECT_TRUE(encodeText("b: '\\377'", chain).error);
    const Encoded error = encodeText("a: 1\nb: 2", chain);
    EXPECT_EQ(std::pair(error.line, error.column), std::pair(2, 4));
    std::string nested;
    for (int depth = 0; depth < 100'000; ++depth)
        nested += "m {";
    EXPECT_TRUE(encodeText(nested, chain).error);
    EXPECT_EQ(testing::internal::GetCapturedStderr(), "");
}

} // namespace
} // namespace zk::codecs
