#include "bridge/branch_file.h"

#include <gtest/gtest.h>

#include <QTemporaryDir>
#include <QTest>

#include "tests/ui/patience.h"

#include <random>

namespace viv::test {
namespace {

using zk::jute::Acl;

const std::vector<Acl> kOpen = zk::jute::openAcl();

Images everyKind() {
    Images all{{"/app", "", kOpen, {}},
               {"/app/lines", "host = 10.0.0.7\nport = 2181\n", kOpen, {}},
               {"/app/null", std::nullopt, kOpen, {}},
               {"/app/two words ", "  indented\n\n| a bar\n# no remark", kOpen, {}},
               {"/app/windows", "a\r\nb", kOpen, {}},
               {"/app/zero", std::string("a\0b", 3), kOpen, {}},
               {"/app/\xe8\x8a\x82\xe7\x82\xb9", "\xef\xbb\xbfmark", kOpen, {}}};
    all[1].acl = {{31, {"digest", "alice:hash="}}, {1, {"x509", "CN=a,O=b: c"}}};
    all[2].stat.ephemeralOwner = zk::tree::kContainerOwner;
    all[3].stat.ephemeralOwner = std::int64_t(0xff) << 56 | 60000;
    std::mt19937 chance(7); // NOLINT: the same bytes every time
    std::string bytes(5000, '\0');
    for (char& each : bytes)
        each = static_cast<char>(chance());
    all.push_back({"/app/bytes", bytes, kOpen, {}});
    sortParentsFirst(all);
    return all;
}

std::string shown(const Images& images) {
    std::string text;
    for (const Image& one : images) {
        text += one.path + " " + one.bytes.value_or("(null)") + " " + std::to_string(one.stat.ephemeralOwner);
        for (const Acl& entry : one.acl)
            text += " " + entry.id.scheme + ":" + entry.id.id + ":" + std::to_string(entry.perms);
        text += "\n";
    }
    return text;
}

TEST(BranchFile, BothFormsHoldAnyBytesAclAndKind) {
    const Images all = everyKind();
    for (const std::string& text : {branchAsLines(all), branchAsJson(all)}) {
        const BranchFile read = readBranchFile(text);
        ASSERT_EQ(read.problem, QString());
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
    ASSERT_EQ(read.problem, QString());
    EXPECT_EQ(shown(read.branch.znodes), shown(all));
}

TEST(BranchFile, OneChangedLineIsOneChangedLine) {
    EXPECT_EQ(branchAsLines(
                  {{"/app", "a\nb\n", {{1, {"world", "anyone"}}}, {}}, {"/app/x", std::nullopt, kOpen, {}}}),
              "vivarium-branch 1\n\n/app\n  acl world:anyone:r\n  | a\n  | b\n  |\n/app/x\n");
}

TEST(BranchFile, WhatIsBrokenSaysWhere) {
    const auto problem = [](const std::string& text) { return readBranchFile(text).problem.toStdString(); };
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

TEST(BranchFile, IsSavedAndOpenedInEitherForm) {
    const QTemporaryDir folder;
    const Images all = everyKind();
    QObject receiver;
    for (const char* name : {"branch.txt", "branch.json"}) {
        const QString file = folder.filePath(QString::fromLatin1(name));
        bool over = false;
        saveBranch(file, all, &receiver, [&](const QString& problem) {
            EXPECT_EQ(problem, QString());
            openBranch(file, &receiver, [&](const BranchFile& read) {
                EXPECT_EQ(read.problem, QString());
                EXPECT_EQ(shown(read.branch.znodes), shown(all));
                over = true;
            });
        });
        ASSERT_TRUE(QTest::qWaitFor([&] { return over; }, kPatienceMs));
    }
    QString problem;
    openBranch(folder.filePath(QStringLiteral("none.txt")), &receiver,
               [&](const BranchFile& read) { problem = read.problem; });
    ASSERT_TRUE(QTest::qWaitFor([&] { return !problem.isEmpty(); }, kPatienceMs));
    EXPECT_TRUE(problem.contains(QStringLiteral("none.txt"))) << problem.toStdString();
}

} // namespace
} // namespace viv::test
