// Backups with export and import: chroots, the names in a folder, and incomplete exports.
#include "tests/core/tools/shell/simulated_shell.h"

#include "base/text_file.h"
#include "tests/seeds.h"

namespace zk::shell {
namespace {

// Returns "" or a path with up to two names.
std::string randomPrefix(std::mt19937& random) {
    std::string path;
    for (auto depth = random() % 3; depth > 0; --depth)
        path += random() % 2 == 0 ? "/a" : "/b";
    return path;
}

TEST(ShellExport, AnImportRestoresTheOriginalZnodesOrWritesNothing) {
    for (const unsigned seed : test::SeedRange(100)) {
        std::mt19937 random(seed);
        SimulatedShell shell;
        const std::string from = randomPrefix(random), root = randomPrefix(random) + "/app";
        const std::string original = from + root, to = seed % 5 == 0 ? original : randomPrefix(random);
        const std::string file = seed % 2 == 0 ? " @/a.txt" : " @/a.json";
        for (const std::string& path : {original + "/key", to + "/other"})
            shell.asOther("create -p " + path + " x");

        const auto completeA = shell.values("/a"), completeB = shell.values("/b");
        shell.session = shell.connect(from);
        shell.run("export " + root + file);
        shell.asOther("delete " + original + "/key");

        shell.session = shell.connect(to);
        if (from == to) {
            shell.run("import" + file);
        } else {
            const Zxid before = shell.world.node(1)->tree().lastZxid();
            const std::string refusal = shell.run("import" + file, kStatusFailed);
            ASSERT_EQ(shell.world.node(1)->tree().lastZxid(), before);
            if (!(original + "/").starts_with(to + "/")) {
                EXPECT_TRUE(mentions(refusal, "outside this connection's chroot"));
                continue;
            }

            const std::string destination = original == to ? "/." : original.substr(to.size());
            ASSERT_TRUE(mentions(refusal, '"' + destination + '"'));
            shell.run("import" + file + " " + destination);
        }
        EXPECT_NE(shell.find(original + "/key"), nullptr);
        EXPECT_EQ(shell.values("/a"), completeA);
        EXPECT_EQ(shell.values("/b"), completeB);
    }
}

TEST_F(ShellWrites, ASourceWithoutAChrootNeedsADestinationIfItsPathIsAmbiguous) {
    run("create /solr");
    session = connect("/solr");
    writeFile("full", "vivarium-branch 3\n/solr/conf\n");
    writeFile("relative", "vivarium-branch 3\n/conf\n");

    EXPECT_TRUE(mentions(run("import @/full", kStatusFailed), "\"/conf\" if that is a full path"));
    run("import @/relative");
    EXPECT_EQ(values("/solr"), (Values{{"", ""}, {"/conf", ""}}));
}

TEST_F(ShellWrites, AnIncompleteExportNeverReplacesABackup) {
    run("create -p /app/key x");
    const std::string file = pathText(directory / "backup");
    run("export /app @/backup");
    const std::string good = readBytes(file, kMiB).value();

    asOther("setAcl /app/key auth::cdrwa");
    for (const std::string options : {"-f", "-f -n", "-f --values-only", "-f -format json"}) {
        const std::string refusal = run("export " + options + " /app @/backup", kStatusFailed);
        EXPECT_TRUE(mentions(refusal, "Omitted /app/key"));
        EXPECT_TRUE(mentions(refusal, "only to a new file"));
        EXPECT_EQ(readBytes(file, kMiB).value(), good);
    }

    for (const char* line : {"export /app", "export /app @/partial", "export -format folder /app @/folder"})
        run(line, kStatusCannotTell);
    EXPECT_TRUE(hasFile("partial"));
}

TEST_F(ShellWrites, AnExportIsNotWrittenUnderTheNameOfACompressedFile) {
    run("create /app");
    EXPECT_TRUE(mentions(run("export /app @/backup.json.gz", kStatusFailed), "not compressed"));
    EXPECT_FALSE(hasFile("backup.json.gz"));
}

TEST_F(ShellWrites, AnImportKeepsTheFurtherEntriesOfAnOpenAcl) {
    run("create /app x world:anyone:cdrwa,ip:10.0.0.1:r");
    run("create /app/child x world:anyone:cdrwa");
    run("export /app @/backup");

    run("import @/backup /copy");
    EXPECT_EQ(aclOf("/copy"), aclOf("/app"));
    EXPECT_EQ(aclOf("/copy/child"), jute::openAcl());
}

void createAwkwardZnodes(SimulatedShell& shell, std::mt19937& random) {
    const std::vector<std::string> names{
        "a",           ".settings",       "rules.bak",          ".git", ".idea", "mine~", "config",
        "zknode.data", ".vivarium-names", std::string(300, 'n')};
    std::vector<std::string> paths{"/app"};
    shell.run("create /app");
    for (int step = 0; step < 15; ++step) {
        const std::string path = paths[random() % paths.size()] + "/" + names[random() % names.size()];
        if (shell.find(path) != nullptr) continue;

        shell.run("create " + path + (random() % 4 == 0 ? "" : " " + std::to_string(random() % 3)));
        paths.push_back(path);
    }
}

TEST(ShellExport, AFolderHoldsEveryNameAndNoneOfTheUsersFiles) {
    for (const unsigned seed : test::SeedRange(30)) {
        std::mt19937 random(seed);
        SimulatedShell shell;
        const auto usersFiles = {"conf/.git/config", "conf/.idea/workspace", "conf/mine~"};
        for (const char* file : usersFiles)
            shell.writeFile(file, "mine");

        for (int round = 0; round < 4; ++round) {
            createAwkwardZnodes(shell, random);
            shell.run("export -f --delete --yes -format folder /app @/conf");
            shell.run("import @/conf /copy");
            ASSERT_EQ(shell.values("/copy"), shell.values("/app"));
            shell.run("diff /copy file:@/conf");

            const auto values = shell.values("/copy");
            const auto lost = std::next(values.begin(), std::ptrdiff_t(1 + random() % (values.size() - 1)));
            shell.run("deleteall /copy" + lost->first);
            EXPECT_TRUE(mentions(shell.run("diff /copy file:@/conf", kStatusDifferent), lost->first + "\n"));

            shell.run("deleteall /copy");
            shell.run("deleteall /app");
        }
        for (const char* file : usersFiles)
            EXPECT_EQ(readBytes(pathText(shell.directory / file), kMiB).value(), "mine");
    }
}

} // namespace
} // namespace zk::shell
