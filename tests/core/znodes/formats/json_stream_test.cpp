// Parsing JSON and export files in pieces.
#include "formats/json_stream.h"

#include "formats/subtree_entry.h"
#include "tests/core/znodes/formats/sample_znodes.h"

#include <boost/json/serialize.hpp>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <random>

namespace zk::formats {
namespace {

// Returns the znodes or the error, after parsing the text in pieces of this size.
std::string parsedInPieces(ExportParser& parser, std::string_view text, std::size_t size) {
    for (std::size_t at = 0; at < text.size() && parser.add(text.substr(at, size));)
        at += size;
    const EntriesRead read = parser.finish();
    return read.problem ? read.problem.english() : subtreeAsJson(read.entries);
}

TEST(JsonStream, PassesOnEachValueBeforeTheDocumentEnds) {
    std::string taken;
    JsonStream stream(8, [&](std::span<const JsonStream::Parent> parents, const boost::json::value& value) {
        if (parents.size() == 2) taken += parents[0].key + boost::json::serialize(value);
        return parents.size() != 2;
    });
    EXPECT_TRUE(stream.add(R"({"a":[{"b":1},"c",  )"));
    EXPECT_EQ(taken, R"(a{"b":1}a"c")");
    EXPECT_TRUE(stream.add(R"(2],"d":true})"));
    boost::json::value document;
    EXPECT_TRUE(stream.finish(document));
    EXPECT_EQ(boost::json::serialize(document), R"({"a":[],"d":true})");
}

TEST(ExportParser, TheResultDoesNotDependOnWhereThePiecesEnd) {
    const std::string all = subtreeAsJson(everyKind());
    const std::string acl = R"("acl":[{"scheme":"world","id":"anyone","permissions":["read"]}])";
    const struct {
        std::unique_ptr<ExportParser> (*make)();
        std::string text, expected;
    } cases[] = {
        {makeJsonParser, all + "\n\n", all},
        {makeLinesParser, subtreeAsLines(everyKind()), all},
        {makeJsonParser,
         R"({"znodes":[{"path":"/节😀\u70b9\ud83d\ude00\"","ttl":12345}],"vivariumBranch":1})",
         R"("/节😀点😀\"","ttl":12345)"},
        {makeJsonParser, R"({"znodes":[{"new":1}],"vivariumBranch":5})", "version 5"},
        {makeJsonParser, R"({"znodes":[{"path":"/a"}],"vivariumBranch":1.0})", R"({"path":"/a")"},
        {makeJsonParser, "{\"znodes\":[{},\n ]}", "Line 2: invalid JSON (remove the comma before ])"},
        {makeJsonParser, "{\"a\":1, }", "remove the comma before }"},
        {makeJsonParser, "{\"a\":[{}\n{}]}", "a comma is missing"},
        {makeJsonParser, "{\"节\":\n\n[{\"path\"：1}]}", "Line 3: invalid JSON (："},
        {makeJsonParser, "{\"a\":1,\n\"\\u0061\":2}", "Line 2: the same key"},
        {makeJsonParser, all + "x", "invalid JSON (extra data)"},
        {makeJsonParser, all.substr(0, all.size() - 3), "invalid JSON (incomplete"},
        {makeZooNavigatorParser,
         R"([{"t":[{"t":[],"h":{"path":"/a/b","data":"eA==",)" + acl + R"(}}],"h":{"path":"/a","data":"",)" +
             acl + "}}]",
         R"({"path":"/a/b","acl":["world:anyone:r"],"data":"x"})"},
        {makeZooNavigatorParser, R"([{"h":0,"t":[]}])", "expected an object"},
    };

    for (const auto& each : cases)
        for (std::size_t size = 1; size <= 40; ++size) {
            const std::string result = parsedInPieces(*each.make(), each.text, size);
            ASSERT_NE(result.find(each.expected), std::string::npos) << result << "\nPiece size: " << size;
        }
}

TEST(ExportParser, AFileOfManyPiecesIsReadInUtf8AndUtf16) {
    acts::Images znodes;
    for (int number = 10'000; number < 13'000; ++number)
        znodes.push_back({"/n" + std::to_string(number), std::string(60, 'v'), jute::openAcl(), {}});
    const std::string file = testing::TempDir() + "pieces_" + std::to_string(std::random_device()());
    for (const std::string& text : {subtreeAsJson(znodes), subtreeAsLines(znodes)}) {
        std::string wide = "\xFF\xFE";
        for (const char each : text)
            wide += {each, '\0'};
        for (const std::string& bytes : {text, wide}) {
            std::ofstream(file, std::ios::binary) << bytes;
            EXPECT_TRUE(shown(openSubtreeFile(file).branch.znodes) == shown(znodes));
        }
    }
    std::filesystem::remove(file);
}

} // namespace
} // namespace zk::formats
