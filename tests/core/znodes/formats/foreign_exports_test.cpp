// Tests reading the export files of zkui and ZooNavigator. The samples follow the source code of both tools.
#include "formats/packing.h"
#include "formats/subtree_entry.h"
#include "formats/subtree_file.h"

#include "tests/core/znodes/formats/sample_znodes.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

namespace zk::formats {
namespace {

const std::string kZkuiFirstLine =
    "#App Config Dashboard (ACD) dump created on :Tue Mar 03 10:15:00 UTC 2026\n";
const std::string kNavigatorReadOnly = R"({"id":"anyone","scheme":"world","permissions":["read"]})";

std::string navigatorTree(const std::string& path, const std::string& children = {},
                          const std::string& data = R"("")", const std::string& acl = kNavigatorReadOnly) {
    return R"({"h":{"acl":[)" + acl + R"(],"path":")" + path + R"(","data":)" + data + R"(},"t":[)" +
           children + "]}";
}

SubtreeFile openExportWith(const std::string& bytes) {
    const std::string file = testing::TempDir() + "foreign_export_" + std::to_string(std::random_device()());
    std::ofstream(file, std::ios::binary) << bytes;
    SubtreeFile read = openSubtreeFile(file);
    std::filesystem::remove(file);
    return read;
}

void expectRejectedExport(const std::string& contents, const std::string& message) {
    const SubtreeFile read = readSubtreeFile(contents);
    EXPECT_NE(read.problem.english().find(message), std::string::npos)
        << read.problem << "\nExpected: " << message;
    EXPECT_TRUE(read.branch.znodes.empty());
}

TEST(ZkuiExport, HasValuesButNoAcls) {
    const std::string lines = "/shop/dev=url=jdbc:h2:mem:a;MODE=x\n\n  # A comment\n/=top=\n"
                              "/shop/dev=motd= one\\ntwo C:\\temp \r\n/shop=名称=值";
    const Images expected{{"/shop/dev/motd", " one\ntwo C:\\temp ", {}, {}},
                          {"/shop/dev/url", "jdbc:h2:mem:a;MODE=x", {}, {}},
                          {"/shop/名称", "值", {}, {}},
                          {"/top", "", {}, {}}};
    for (const std::string& contents :
         {lines, kZkuiFirstLine + lines, "\xEF\xBB\xBF" + lines, packed(lines, Packing::Gzip)}) {
        const SubtreeFile read = openExportWith(contents);
        EXPECT_EQ(read.problem, Sentence());
        EXPECT_EQ(shown(read.branch.znodes), shown(expected));
        EXPECT_EQ(read.branch.roots.size(), expected.size());
    }
}

TEST(ZkuiExport, LinesThatCannotBeImportedFaithfullyAreRejected) {
    const std::pair<const char*, const char*> cases[] = {
        {"-/shop/old", "Line 3: this line deletes a znode"},
        {"/shop=password=SOPA/PIPA BLACKLISTED VALUE", "Line 3: zkui replaced this password"},
        {"/shop=logo=\xEF\xBF\xBDPNG", "Line 3: zkui damaged this value"},
        {"/shop=name=caf\xE9", "Line 3: the text is not valid UTF-8"},
        {"/shop/pool=10", "Line 3: expected /parent=name=value"},
        {"/shop==10", "Line 3: expected /parent=name=value"},
        {"shop=pool=10", "Line 3: expected /parent=name=value"},
        {"/shop＝pool＝10", "full-width"},
        {"/k=v/x=name=1", "Line 3: the name after the first = contains a slash"},
        {"/shop/=pool=10", "Line 3, \"/shop//pool\""},
        {"/shop=a=2", "this path appears twice"},
        {"/shop/a/b=c=1", "Line 3: the file defines /shop/a, but not its descendant /shop/a/b"},
    };
    for (const auto& [line, message] : cases)
        expectRejectedExport(kZkuiFirstLine + "/shop=a=1\n" + line, message);
    expectRejectedExport(kZkuiFirstLine, "no znodes");
}

TEST(ZkuiExport, LikelyMistakesAreReported) {
    EXPECT_NE(readSubtreeFile("/shop = pool = 10").warning.english().find("Line 1: a space next to"),
              std::string::npos);
    EXPECT_NE(readSubtreeFile("/shop=pool=10 ").warning.english().find("Line 1: the line ends with a space"),
              std::string::npos);
    const SubtreeFile read = openExportWith(std::string("/shop=counter=\0\1", 16));
    EXPECT_NE(read.warning.english().find("Line 1: the value looks binary"), std::string::npos);
    EXPECT_EQ(shown(read.branch.znodes), shown({{"/shop/counter", std::string("\0\1", 2), {}, {}}}));
}

TEST(ZkuiExport, ALargeFileIsReadToItsEndAndItsSizeIsLimited) {
    std::string lines;
    for (std::size_t number = 0; number < 10'000; ++number)
        lines += "/shop=" + std::to_string(number) + "=value\n";
    EXPECT_EQ(openExportWith(lines).branch.znodes.size(), 10'000U);
    EXPECT_TRUE(checkImportLimits(kMaxImportZnodes, "/a"));
    EXPECT_FALSE(checkImportLimits(kMaxImportZnodes + 1, "/a"));
    std::string parent;
    for (std::size_t level = 1; level < kMaxImportDepth; ++level)
        parent += "/a";
    EXPECT_EQ(readSubtreeFile(parent + "=a=").problem, Sentence());
    expectRejectedExport(parent + "/a=a=", "Line 1: the path has more than 100 levels");
}

TEST(ZooNavigatorExport, HasValuesAndAcls) {
    const std::string alice = R"({"id":"alice:hash=","scheme":"digest",)"
                              R"("permissions":["create","delete","read","write","admin"]},)";
    const std::string child = navigatorTree("/shop/key", {}, R"("AP8=")", alice + kNavigatorReadOnly);
    const std::string json =
        "[" + navigatorTree("/shop", child, R"("b3Blbg==")") + ",\n" + navigatorTree("/a/b") + "]";
    const Acl readOnly{jute::kPermRead, {"world", "anyone"}}, all{jute::kPermAll, {"digest", "alice:hash="}};
    const Images expected{{"/a/b", "", {readOnly}, {}},
                          {"/shop", "open", {readOnly}, {}},
                          {"/shop/key", std::string("\0\xff", 2), {all, readOnly}, {}}};
    for (const std::string& contents : {json, "\xEF\xBB\xBF\r\n" + json, packed(json, Packing::Gzip)}) {
        const SubtreeFile read = openExportWith(contents);
        EXPECT_EQ(read.problem, Sentence());
        EXPECT_TRUE(read.importWarning.english().starts_with("The source does not record sequence counters"));
        EXPECT_EQ(shown(read.branch.znodes), shown(expected));
        EXPECT_EQ(read.branch.roots, (std::vector<std::string>{"/shop", "/a/b"}));
    }
}

TEST(ZooNavigatorExport, ReservedZnodesAreSkippedWithAWarning) {
    const std::string children =
        navigatorTree("/zookeeper", navigatorTree("/zookeeper/quota")) + "," + navigatorTree("/shop");
    const SubtreeFile read = readSubtreeFile("[" + navigatorTree("/", children) + "]");
    ASSERT_EQ(read.branch.znodes.size(), 2U) << read.problem;
    EXPECT_EQ(read.branch.znodes.back().path, "/shop");
    EXPECT_TRUE(read.warning.english().starts_with("/zookeeper and its descendants are skipped"));
}

TEST(ZooNavigatorExport, NoValueOrAclIsDroppedSilently) {
    const auto withAcl = [](const std::string& acl) { return navigatorTree("/a", {}, R"("")", acl); };
    const std::pair<std::string, const char*> cases[] = {
        {"", "no znodes"},
        {R"({"path":"/nifi","data":[1],"acls":[]})", "The format of this JSON file is unknown"},
        {"1", "expected an object with the key \"h\""},
        {R"({"path":"/a","t":[]})", "unknown key \"path\""},
        {R"({"h":{"path":"/a","data":""},"t":[]})", "\"/a\": expected an object with the key \"acl\""},
        {navigatorTree("/a", {}, R"("plain text")"), "not valid Base64"},
        {navigatorTree("/a", {}, "null"), "not valid Base64"},
        {navigatorTree("/a", {}, R"("","data":"")"), "appears twice"},
        {navigatorTree("/a", navigatorTree("/b/c")), "Znode 2, \"/b/c\": it is listed as a child of /a"},
        {navigatorTree("/a") + "," + navigatorTree("/a"), "this path appears twice"},
        {navigatorTree("a"), "Znode 1"},
        {withAcl(""), "at least one entry"},
        {withAcl(R"({"id":1,"scheme":"ip","permissions":[]})"), "must be strings"},
        {withAcl(R"({"id":"anyone","scheme":"world","permissions":["READ"]})"),
         "unknown permission \"READ\""},
        {withAcl(R"({"id":"alice:x","scheme":"digest","permissions":["read"]})"), "hid the password digest"},
    };

    for (const auto& [trees, message] : cases)
        expectRejectedExport("[" + trees + "]", message);
}

TEST(ZooNavigatorExport, DepthIsLimited) {
    const auto chain = [](std::size_t levels) {
        std::string path, tree;
        for (std::size_t level = 0; level < levels; ++level)
            path += "/a";
        for (; !path.empty(); path.resize(path.size() - 2))
            tree = navigatorTree(path, tree);
        return "[" + navigatorTree("/", tree) + "]";
    };
    EXPECT_EQ(readSubtreeFile(chain(kMaxImportDepth)).branch.znodes.size(), kMaxImportDepth + 1);
    expectRejectedExport(chain(kMaxImportDepth + 1), "Export a smaller subtree.");
    expectRejectedExport(std::string(100'000, '['), "nested too deeply");
}

TEST(CompressedExport, IsNeverReadInPart) {
    const std::string compressed = packed("/shop=pool=10\n", Packing::Gzip);
    expectRejectedExport(compressed.substr(0, compressed.size() - 1), "damaged or incomplete");
    expectRejectedExport(compressed + compressed, "More data follows the compressed stream.");
    expectRejectedExport(packed(std::string(kUnpackedAtMost + 1, '\n'), Packing::Gzip), "gunzip");
}

// A value or a comment that looks like another format must not change how a file is read.
TEST(ExportDetection, OwnFilesAreNotMistakenForOthers) {
    Images all{{"/k=v=w", "[1]\n/a=b=c", kOpen, {}}};
    all[0].stat.czxid = Zxid(1);
    for (const std::string& contents : {subtreeAsLines(all), kZkuiFirstLine + subtreeAsLines(all),
                                        subtreeAsJson(all), packed(subtreeAsJson(all), Packing::Gzip)}) {
        const SubtreeFile read = openExportWith(contents);
        EXPECT_EQ(shown(read.branch.znodes), shown(all)) << read.problem;
        EXPECT_EQ(read.warning, Sentence());
    }
    expectRejectedExport("name=value\n", "not a subtree exported by Vivarium, zkui or ZooNavigator");
    EXPECT_NE(openExportWith(std::string("PK\3\4\0\0", 6)).problem.english().find("not a text file"),
              std::string::npos);
}

} // namespace
} // namespace zk::formats
