#include "formats/subtree_file.h"

#include "base/characters.h"
#include "tests/core/znodes/formats/sample_znodes.h"
#include "tests/seeds.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <sstream>

namespace zk::formats {
namespace {

TEST(SubtreeFile, BothFormsHoldAnyBytesAclAndKind) {
    const Images all = everyKind();
    for (const std::string& text : {subtreeAsLines(all), subtreeAsJson(all)}) {
        const SubtreeFile read = readSubtreeFile(text);
        ASSERT_EQ(read.problem, Sentence());
        EXPECT_EQ(shown(read.branch.znodes), shown(all));
        EXPECT_EQ(read.branch.roots, std::vector<std::string>{"/app"});
    }
}

// Returns a text that is not empty. A name has only characters that ZooKeeper allows in a path.
std::string awkwardText(std::mt19937& random, bool isName) {
    const std::vector<std::string> inNames{"a", " ",  ":",  "\\",     "\\x",         "41",
                                           "#", "\"", "节", "\u00A0", "\xE2\x80\xAE"};
    const std::vector<std::string> elsewhere{"\n", "\r", "\t", "\x1b]0;", "\x7f", "\xC2\x9B", "/"};

    std::string text;
    for (auto parts = 1 + random() % 5; parts > 0; --parts) {
        const auto kind = isName ? 0 : random() % 3;
        if (kind == 0) text += inNames[random() % inNames.size()];
        if (kind == 1) text += elsewhere[random() % elsewhere.size()];
        if (kind == 2) text += static_cast<char>(random());
    }
    return text;
}

subtrees::SubtreeContents awkwardSubtree(unsigned seed) {
    std::mt19937 random(seed);
    const auto path = [&random] { return "/" + awkwardText(random, true); };
    const auto bytes = [&random] { return awkwardText(random, false); };

    subtrees::SubtreeContents branch;
    branch.roots = {path()};
    branch.chroot = seed % 3 == 0 ? "" : path();
    std::string deepest = branch.roots.front();
    for (int level = 0; level < 4; ++level, deepest += path())
        branch.znodes.push_back({deepest, bytes(), {{int(random() % 32), {bytes(), bytes()}}}, {}});
    branch.omissions = {{deepest, Sentence::data(awkwardText(random, true)), seed % 2 == 0}};
    return branch;
}

bool isSafeForTerminal(std::string_view text) {
    for (Character character; !text.empty(); text.remove_prefix(character.bytes)) {
        character = firstCharacter(text);
        if ((character.isControl() && text[0] != '\n' && text[0] != '\t') || character.code == 0x202E)
            return false;
    }
    return true;
}

TEST(SubtreeFile, EveryFieldHoldsAnyBytesAndNoneReachesATerminal) {
    for (const unsigned seed : test::SeedRange(500))
        for (const ExportForm form : {ExportForm::Text, ExportForm::Json}) {
            const subtrees::SubtreeContents branch = awkwardSubtree(seed);
            const std::string text = exported(branch, form);
            ASSERT_TRUE(isSafeForTerminal(text)) << withoutControls(text, "\n");

            const SubtreeFile read = readSubtreeFile(text);
            ASSERT_EQ(shown(read.branch.znodes), shown(branch.znodes)) << read.problem << text;
            ASSERT_EQ(read.branch.chroot, branch.chroot) << text;
            ASSERT_TRUE(omittedPaths(read.branch).contains(branch.omissions.front().path)) << text;
        }
}

TEST(SubtreeFile, EarlierVersionsHaveNeitherEscapesNorAChroot) {
    const Images expected{{"/a\\x41", "v", {{1, {"x509", "CN=\\x41\\,b"}}}, {}}};
    for (const std::string version : {"1", "2", "3"})
        for (const std::string& text :
             {"vivarium-branch " + version + "\n/a\\x41\n  acl x509:CN=\\x41\\,b:r\n  | v\n",
              R"({"znodes": [{"path": "/a\\x41", "acl": ["x509:CN=\\x41\\,b:r"], "data": "v"}],)"
              R"("vivariumBranch": )" +
                  version + "}"}) {
            const SubtreeFile read = readSubtreeFile(text);
            EXPECT_EQ(shown(read.branch.znodes), shown(expected)) << read.problem;
            EXPECT_EQ(read.branch.chroot, std::nullopt);
        }
}

// Version control systems and editors make such changes to a file.
TEST(SubtreeFile, LinesSurviveOtherEndings) {
    const Images all = everyKind();
    std::string text;
    for (const char letter : subtreeAsLines(all))
        text += letter == '\n' ? std::string("\r\n") : std::string(1, letter);
    const SubtreeFile read = readSubtreeFile(text);
    ASSERT_EQ(read.problem, Sentence());
    EXPECT_EQ(shown(read.branch.znodes), shown(all));
}

TEST(SubtreeFile, OneChangedLineIsOneChangedLine) {
    EXPECT_EQ(subtreeAsLines(
                  {{"/app", "a\nb\n", {{1, {"world", "anyone"}}}, {}}, {"/app/x", std::nullopt, kOpen, {}}}),
              "vivarium-branch 4\n# This file is complete only if it has the line \"# end of "
              "export\".\n\n/app\n  acl world:anyone:r\n  | a\n  | b\n  |\n/app/x\n# end of export\n");
}

TEST(SubtreeFile, WhatIsBrokenSaysWhere) {
    const auto problem = [](const std::string& text) { return readSubtreeFile(text).problem.english(); };
    const auto says = [&](const std::string& text, const std::string& words) {
        const std::string said = problem(text);
        EXPECT_NE(said.find(words), std::string::npos) << said << "\nof\n" << text;
    };

    const std::string begin = "vivarium-branch 1\n\n";
    says("hello\n", "Line 1");
    says("", "no znode");
    says("vivarium-branch 5\n\n/app\n", "version 5");
    says(begin + "chroot solr\n/app\n", "Line 3");
    says(begin + "/app\n  acl anyone\n", "Line 4");
    says(begin + "/app\n  colour red\n", "Line 4");
    says(begin + "/app\nhost = 1\n", "Line 4");
    says(begin + "/app\n  ttl soon\n", "Line 4");
    says(begin + "/app\n  base64 !!\n/b\n", "Line 5");
    says(begin + "/app\n/app//x\n", "Line 4");
    says(begin + "/app\n/app\n", "twice");

    says("{\"vivariumBranch\": 1,\n \"znodes\": [\n  {\"path\": \"/a\",}\n]}", "Line 3");
    says("{\"znodes\": []}", "vivariumBranch");
    says("{\"vivariumBranch\": 9, \"znodes\": []}", "version 9");
    says("{\"vivariumBranch\": 1, \"znodes\": [{\"path\": \"/a\"}, {\"data\": \"x\"}]}", "Znode 2");
    says("{\"vivariumBranch\": 1, \"znodes\": [{\"path\": \"a\"}]}", "Znode 1");
    says("{\"vivariumBranch\": 1, \"znodes\": [{\"path\": \"/a\", \"acl\": [\"x\"]}]}", "Znode 1");
}

TEST(SubtreeFile, NoValueOrAclIsDroppedSilently) {
    const auto json = [](const std::string& members) {
        return R"({"vivariumBranch": 1, "znodes": [{"path": "/a", )" + members + "}]}";
    };
    const std::string lines = "vivarium-branch 1\n/a\n";
    const std::pair<std::string, const char*> cases[] = {
        {json(R"("data": 2181)"), R"(Write it as "2181")"},
        {json(R"("data": {"a": 1})"), "must be a string or null"},
        {json(R"("Data": "x")"), R"(unknown key "Data")"},
        {json(R"("ACL": ["world:anyone:r"])"), R"(unknown key "ACL")"},
        {json(R"("acl": "world:anyone:r")"), "must be a list"},
        {json(R"("acl": [])"), "at least one entry"},
        {json(R"("acl": [{"scheme": "world"}])"), "not a valid ACL entry"},
        {json(R"("data": "x", "data": "y")"), "appears twice"},
        {json(R"("data": "x", "dataBase64": "eA==")"), "not both"},
        {json(R"("dataBase64": 5)"), "not valid Base64"},
        {json(R"("container": "true")"), "true or false"},
        {json(R"("container": true, "ttl": 5)"), "and only once"},
        {json(R"("ttl": "5")"), "time to live"},
        {json(R"("data"："x")"), "full-width"},
        {json("\"data\": \"caf\xE9\""), "UTF-8"},
        {R"({"vivariumBranch": 1, "acl": [], "znodes": [{"path": "/a"}]})", R"(unknown key "acl")"},
        {lines + "  ACL world:anyone:r\n", R"(Line 3: unknown keyword "ACL")"},
        {lines + "  | x\n  base64 eA==\n", "not both"},
        {lines + "\u3000| x\n", "full-width space"},
        {lines + "  | caf\xE9\n", "UTF-8"},
    };

    for (const auto& [text, message] : cases) {
        const SubtreeFile read = readSubtreeFile(text);
        EXPECT_NE(read.problem.english().find(message), std::string::npos) << read.problem << "\n" << text;
        EXPECT_TRUE(read.branch.znodes.empty());
    }
}

TEST(SubtreeFile, StraySpacesAreAcceptedOrReported) {
    const SubtreeFile read = readSubtreeFile("\nvivarium-branch 1 \n/config \n\tacl world:anyone:r \n");
    EXPECT_EQ(read.problem, Sentence());
    EXPECT_EQ(read.warning.english(),
              "Line 3, \"/config \": the path ends with a space, which becomes part of the name.");
    EXPECT_NE(readSubtreeFile("vivarium-branch 1\n/a\u00A0\n").warning.english().find("no-break space"),
              std::string::npos);
}

TEST(SubtreeFile, ATruncatedExportIsRejectedAtEveryLength) {
    Images all = everyKind();
    all[1].bytes->resize(100);
    for (const std::string& text : {subtreeAsLines(all), subtreeAsJson(all)})
        for (std::size_t size = 0; size + 1 < text.size(); ++size)
            ASSERT_TRUE(readSubtreeFile(text.substr(0, size)).problem) << text.substr(0, size);
    EXPECT_EQ(readSubtreeFile(subtreeAsLines(all) + "/app/added\n").branch.znodes.size(), all.size() + 1);
}

TEST(SubtreeFile, CommentsNeverChangeAnotherZnodeSilently) {
    const std::string start = "vivarium-branch 1\n/a\n  | one\n";
    for (const char* rest :
         {"#/b\n  | two\n", "\n## /b\n#  | two\n  acl world:anyone:r\n", "\n  # /b\n  | two\n"})
        EXPECT_NE(readSubtreeFile(start + rest).problem.english().find("commented out"), std::string::npos)
            << rest;
    for (const char* rest : {"/b # the pool\n", "\n# old: /b\n  | two\n"})
        EXPECT_TRUE(readSubtreeFile(start + rest).warning) << rest;
    for (const char* rest :
         {"#/b\n#  | two\n/c\n  | three\n", "  # /etc has a copy\n  | two\n", "#  | two\n  | three\n"}) {
        const SubtreeFile read = readSubtreeFile(start + rest);
        EXPECT_EQ(joinWarnings(read.problem, read.warning), Sentence()) << rest;
    }
}

TEST(SubtreeFile, OnlyAPathWithoutItsParentHasADepthLimit) {
    Images chain;
    for (std::string path = "/a"; chain.size() <= kMaxImportDepth; path += "/a")
        chain.push_back({path, "", kOpen, {}});
    for (const auto write : {subtreeAsLines, subtreeAsJson}) {
        EXPECT_EQ(readSubtreeFile(write(chain)).problem, Sentence());
        EXPECT_EQ(readSubtreeFile(write({chain[kMaxImportDepth - 1]})).problem, Sentence());
        EXPECT_NE(readSubtreeFile(write({chain.back()})).problem.english().find("100 levels"),
                  std::string::npos);
    }
}

TEST(SubtreeFile, ALargeExportIsWrittenInSmallPieces) {
    const subtrees::SubtreeContents branch{
        {}, Images(500, {"/a", std::string(1000, 'x'), kOpen, {}}), 0, {}, 0};
    for (const ExportForm form : {ExportForm::Text, ExportForm::Json}) {
        std::size_t largest = 0;
        const std::uint64_t size = writeSubtree(branch, form, [&](std::string_view piece) {
            largest = std::max(largest, piece.size());
            return true;
        });
        EXPECT_EQ(size, exported(branch, form).size());
        EXPECT_LT(largest, 70'000U);
    }
}

TEST(SubtreeFile, FilesAreReadAsEditorsSaveThem) {
    const std::string file = testing::TempDir() + "subtree_file_" + std::to_string(std::random_device()());
    const Images all{{"/app", "a\nb", {{1, {"world", "anyone"}}}, {}}};
    for (const std::string& text : {subtreeAsLines(all), subtreeAsJson(all)}) {
        std::string little = "\xFF\xFE", big = "\xFE\xFF", classic;
        for (const char each : text) {
            little += {each, '\0'};
            big += {'\0', each};
            classic += each == '\n' ? '\r' : each;
        }
        for (const std::string& bytes : {"\xEF\xBB\xBF" + text, little, big, classic}) {
            std::ofstream(file, std::ios::binary) << bytes;
            const SubtreeFile read = openSubtreeFile(file);
            EXPECT_EQ(read.problem, Sentence());
            EXPECT_EQ(shown(read.branch.znodes), shown(all));
        }
    }
    std::filesystem::remove(file);
}

TEST(SubtreeFile, TheExamplesInTheManualCanBeImported) {
    std::ostringstream contents;
    contents << std::ifstream(VIV_TESTS_DIR "/../resources/help/formats.md").rdbuf();
    const std::string page = contents.str();
    for (const std::string fence : {"```text", "```json"}) {
        SCOPED_TRACE(fence);
        const std::size_t found = page.find(fence);
        ASSERT_NE(found, std::string::npos);
        const std::size_t begin = page.find('\n', found) + 1;
        const SubtreeFile read = readSubtreeFile(page.substr(begin, page.find("```", begin) - begin));
        EXPECT_EQ(read.problem.english(), "");
        EXPECT_EQ(read.warning.english(), "");
        EXPECT_EQ(read.branch.znodes.size(), 3U);
    }
}

} // namespace
} // namespace zk::formats
