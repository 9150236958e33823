#include "formats/branch_file.h"

#include "tests/core/formats/sample_znodes.h"

#include <gtest/gtest.h>

namespace zk::formats {
namespace {

TEST(BranchFile, BothFormsHoldAnyBytesAclAndKind) {
    const Images all = everyKind();
    for (const std::string& text : {branchAsLines(all), branchAsJson(all)}) {
        const BranchFile read = readBranchFile(text);
        ASSERT_EQ(read.problem, Sentence());
        EXPECT_EQ(shown(read.branch.znodes), shown(all));
        EXPECT_EQ(read.branch.roots, std::vector<std::string>{"/app"});
    }
}

// As a version control system or an editor may leave it.
TEST(BranchFile, LinesSurviveOtherEndings) {
    const Images all = everyKind();
    std::string text;
    for (const char letter : branchAsLines(all))
        text += letter == '\n' ? std::string("\r\n") : std::string(1, letter);
    const BranchFile read = readBranchFile(text);
    ASSERT_EQ(read.problem, Sentence());
    EXPECT_EQ(shown(read.branch.znodes), shown(all));
}

TEST(BranchFile, OneChangedLineIsOneChangedLine) {
    EXPECT_EQ(branchAsLines(
                  {{"/app", "a\nb\n", {{1, {"world", "anyone"}}}, {}}, {"/app/x", std::nullopt, kOpen, {}}}),
              "vivarium-branch 1\n\n/app\n  acl world:anyone:r\n  | a\n  | b\n  |\n/app/x\n");
}

TEST(BranchFile, WhatIsBrokenSaysWhere) {
    const auto problem = [](const std::string& text) { return readBranchFile(text).problem.english(); };
    const auto says = [&](const std::string& text, const std::string& words) {
        const std::string said = problem(text);
        EXPECT_NE(said.find(words), std::string::npos) << said << "\nof\n" << text;
    };
    const std::string begin = "vivarium-branch 1\n\n";
    says("hello\n", "Line 1");
    says("", "no znode");
    says("vivarium-branch 2\n\n/app\n", "version 2");
    says(begin + "/app\n  acl anyone\n", "Line 4");
    says(begin + "/app\n  colour red\n", "Line 4");
    says(begin + "/app\nhost = 1\n", "Line 4");
    says(begin + "/app\n  ttl soon\n", "Line 4");
    says(begin + "/app\n  base64 !!\n/b\n", "Line 5");
    says(begin + "/app\n/app//x\n", "Line 4");
    says(begin + "/app\n/app\n", "twice");
    says(begin + "/zookeeper/config\n", "servers");
    says("{\"vivariumBranch\": 1,\n \"znodes\": [\n  {\"path\": \"/a\",}\n]}", "Line 3");
    says("{\"znodes\": []}", "vivariumBranch");
    says("{\"vivariumBranch\": 9, \"znodes\": []}", "version 9");
    says("{\"vivariumBranch\": 1, \"znodes\": [{\"path\": \"/a\"}, {\"data\": \"x\"}]}", "Znode 2");
    says("{\"vivariumBranch\": 1, \"znodes\": [{\"path\": \"a\"}]}", "Znode 1");
    says("{\"vivariumBranch\": 1, \"znodes\": [{\"path\": \"/a\", \"acl\": [\"x\"]}]}", "Znode 1");
}

} // namespace
} // namespace zk::formats
