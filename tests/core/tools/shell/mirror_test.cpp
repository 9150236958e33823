// --delete in cp, import and export.
#include "formats/folder.h"
#include "simulated_shell.h"
#include "tests/seeds.h"
#include "tree/path.h"

namespace zk::shell {
namespace {

// Creates random znodes as the other client. If `special` is given, some are ephemeral or unreadable for the
// shell, and their relative paths are added to it.
void growTree(SimulatedShell& shell, std::mt19937_64& random, const std::string& root,
              const std::vector<std::string>& names, subtrees::PathSet* special) {
    shell.asOther("create " + root + " top");
    shell.asOther("create " + root + "/always x");
    std::vector<std::string> parents{"", ""};
    for (int step = 0; step < 16; ++step) {
        const std::string parent = parents[random() % parents.size()];
        const std::string path = parent + "/" + names[random() % names.size()];
        if (shell.find(root + path) != nullptr) continue;

        const auto kind = special != nullptr ? random() % 8 : 2;
        const std::string value = special == nullptr && random() % 3 == 0 ? "" : std::to_string(random() % 3);
        shell.asOther("create '" + root + path + "' " + value + (kind == 0 ? " -e" : "") +
                      (kind == 1 ? " auth::cdrwa" : ""));
        if (kind < 2) special->insert(path);
        if (kind > 0) parents.push_back(path);
    }
}

TEST(ShellMirror, DeletesExactlyWhatTheSourceIsKnownToLack) {
    zk::test::forEachSeed([](std::uint64_t seed) {
        SimulatedShell shell;
        std::mt19937_64 random(seed);
        subtrees::PathSet spared, sparedAtTarget;
        growTree(shell, random, "/source", {"a", "b", "c: d", "e "}, &spared);
        growTree(shell, random, "/target", {"a", "b", "c: d", "e "}, &sparedAtTarget);
        spared.insert(sparedAtTarget.begin(), sparedAtTarget.end());
        const auto original = shell.values("/source"), before = shell.values("/target");
        auto source = original;

        const std::string format = std::array{"text", "text", "json", "folder"}[seed % 4];
        shell.runOn(*shell.session, "export /source @/export -format " + format);
        const std::string line =
            std::string(seed % 4 == 0 ? "cp -r /source" : "import @/export") + " /target -f --delete";
        // A folder does not list ephemeral znodes, because the list would change with each download.
        if (format == "folder")
            std::erase_if(source, [&](const auto& entry) {
                if (shell.find("/source" + entry.first)->stat().ephemeralOwner == 0) return false;
                if (!sparedAtTarget.contains(entry.first)) spared.erase(entry.first);
                return true;
            });

        // On Windows, some names cannot be file names, so their absence from a folder proves nothing.
        for (const auto& [path, value] : before)
            if (format == "folder" && !source.contains(path) &&
                !formats::isUsableFileName(tree::nameOf(path)))
                spared.insert(path);

        const std::string preview = shell.runOn(*shell.session, line + " -n").out;
        EXPECT_EQ(shell.values("/target"), before);
        const std::string output = shell.runOn(*shell.session, line).out;

        for (const auto& entry : before) {
            const std::string& path = entry.first;
            const bool stays = std::ranges::any_of(before, [&](const auto& below) {
                return (below.first + "/").starts_with(path + "/") &&
                       (source.contains(below.first) || subtrees::containsAncestor(spared, below.first));
            });
            EXPECT_EQ(shell.find("/target" + path) != nullptr, stays) << path << "\n" << output;
            EXPECT_EQ(!mentions(preview, "Would delete /target" + path + "\n"), stays) << path;
            EXPECT_EQ(!mentions(output, "Deleted /target" + path + "\n"), stays) << path;
        }
        EXPECT_EQ(shell.values("/source"), original);
    });
}

TEST(ShellMirror, AnImportExitsWithZeroOnlyIfItsExportDid) {
    zk::test::forEachSeed([](std::uint64_t seed) {
        SimulatedShell shell;
        std::mt19937_64 random(seed);
        subtrees::PathSet spared;
        growTree(shell, random, "/source", {"a", "b", "c"}, &spared);

        const std::string format = std::array{"text", "json", "folder"}[seed % 3];
        const Outcome exported = shell.runOn(*shell.session, "export /source @/export -format " + format);
        for (const std::string option : {" -n", ""}) {
            const Outcome imported = shell.runOn(*shell.session, "import @/export /copy" + option);
            EXPECT_EQ(imported.status, exported.status == kStatusOk ? kStatusOk : kStatusCannotTell)
                << imported.out << imported.err;
        }
    });
}

TEST_F(ShellWrites, WhatADownloadCouldNotReadIsNeitherMissingNorDeleted) {
    for (const std::string znode : {"/app x", "/app/a x", "/app/a/b x", "/app/a/secret x auth::cdrwa"})
        asOther("create " + znode);
    run("export /app @/conf -format folder", kStatusCannotTell);
    run("addauth digest other:password");

    EXPECT_TRUE(
        mentions(run("diff /app file:@/conf", kStatusCannotTell), "Cannot be compared: /app/a/secret"));
    EXPECT_TRUE(mentions(run("import --delete @/conf/a /app/a", kStatusCannotTell), "Kept /app/a/secret"));
    writeFile("conf/a/.vivarium-omitted", "vivarium-omitted 2\n");
    EXPECT_TRUE(mentions(run("import --delete @/conf /app", kStatusFailed), "newer version"));

    run("export /app @/conf -format folder");
    EXPECT_FALSE(hasFile("conf/a/.vivarium-omitted"));
}

TEST_F(ShellWrites, TheOmissionsOfAFolderSurviveEditorsAndMounts) {
    for (const std::string path : {"/app", "/app/a"})
        run("create " + path + " x");
    run("export /app @/conf -format folder");
    run("create /app/secret x");

    for (const char* text : {"vivarium-omitted 1\r\nsecret\r\n", "vivarium-omitted 1\nsecret \n",
                             "\xEF\xBB\xBFvivarium-omitted 1\n\nsecret"}) {
        writeFile("conf/.vivarium-omitted", text);
        EXPECT_TRUE(mentions(run("import --delete @/conf /app", kStatusCannotTell), "Kept /app/secret"));
    }

#ifndef _WIN32
    std::filesystem::create_directory(directory / "conf/..data");
    std::filesystem::rename(directory / "conf/.vivarium-omitted",
                            directory / "conf/..data/.vivarium-omitted");
    std::filesystem::create_symlink("..data/.vivarium-omitted", directory / "conf/.vivarium-omitted");
    EXPECT_TRUE(mentions(run("import --delete @/conf /app", kStatusCannotTell), "Kept /app/secret"));
#endif
}

TEST_F(ShellWrites, ACopyDoesNotWriteToAnEphemeralZnode) {
    run("create -p /old/primary static");
    run("create /new");
    asOther("create -e /new/primary live");
    EXPECT_TRUE(
        mentions(run("cp -r -f /old /new", kStatusFailed), "/new/primary: the destination is an ephemeral"));
    EXPECT_EQ(values("/new").at("/primary"), "live");
}

TEST_F(ShellWrites, ADryRunPredictsNoFailureBelowAnUnreadableParent) {
    run("create /drop x world:anyone:cd");
    writeFile("conf/a", "1");
    EXPECT_TRUE(mentions(run("import @/conf /drop/conf", kStatusFailed), "cannot take its parent's ACL"));

    run("import @/conf");
    const std::string prediction = run("cp -rn --replace-acls /conf /drop/conf", kStatusCannotTell);
    EXPECT_TRUE(mentions(prediction, "unknown: 2"));
    EXPECT_TRUE(mentions(prediction, "Would widen access to /drop/conf"));
    EXPECT_FALSE(mentions(prediction, "fail"));
    run("cp -r --replace-acls /conf /drop/conf");
}

TEST_F(ShellWrites, OnlyAnImportMentionsTheCountersOfAFolder) {
    writeFile("conf/user-0000002000", "1");
    EXPECT_TRUE(mentions(run("import @/conf /conf", kStatusCannotTell), "may repeat"));
    EXPECT_FALSE(mentions(run("diff /conf file:@/conf"), "repeat"));
}

TEST_F(ShellWrites, AnEphemeralZnodeIsMissingFromAnExportAsFromItsServer) {
    for (const std::string znode : {"/app x", "/app/leader x -e", "/other x", "/other/leader x"})
        run("create " + znode);
    run("export /app @/app.txt");

    for (const std::string source : {"/app", "file:@/app.txt"})
        EXPECT_TRUE(
            mentions(run("diff /other " + source, kStatusDifferent), "Only in /other: /other/leader"));
}

TEST(ShellMirror, AnInterruptedDownloadNeverCausesADeletion) {
    zk::test::forEachSeed(
        [](std::uint64_t seed) {
            SimulatedShell shell;
            std::mt19937_64 random(seed);
            growTree(shell, random, "/app", {"a", "b", "c"}, nullptr);
            const auto before = shell.values("/app");
            subtrees::SubtreeContents source{{"/app"}, {}, 0, {}, 0};
            for (const auto& entry : before) {
                const std::string path = "/app" + entry.first;
                source.znodes.push_back({path, Buffer(shell.find(path)->data()), {}, {}});
            }
            acts::sortParentsFirst(source.znodes);

            auto left = 1 + random() % (before.size() - 1);
            ASSERT_FALSE(formats::writeFolder(pathText(shell.directory), source,
                                              {.stopped = [&left] { return left-- == 0; }}));
            shell.run("import -f --delete @ /app", kStatusFailed);
            shell.runOn(*shell.session, "import -f --delete @/a /app/a");
            EXPECT_EQ(shell.values("/app"), before);

            shell.run("export /app @ -format folder");
            shell.run("import --delete @ /app");
        },
        12);
}

TEST(ShellMirror, AFolderFollowsASubtreeThatChangesItsShape) {
    zk::test::forEachSeed(
        [](std::uint64_t seed) {
            SimulatedShell shell;
            std::mt19937_64 random(seed);
            const auto foreign = {"conf/.git/config", "conf/a~", "conf/Thumbs.db", "outside"};
            for (const char* file : foreign)
                shell.writeFile(file, "mine");

            for (int round = 0; round < 4; ++round) {
                growTree(shell, random, "/app", {"a", "b", "配置"}, nullptr);
                const std::string download = "export -f --delete -format folder --json /app @/conf";
                std::string preview = shell.run(download + " -n");
                EXPECT_EQ(shell.run(download), preview.replace(preview.find(":true"), 5, ":false"));

                shell.run("diff /app file:@/conf");
                shell.run("import @/conf /copy");
                EXPECT_EQ(shell.values("/copy"), shell.values("/app"));
                shell.run("deleteall / --yes");
            }
            for (const char* file : foreign)
                EXPECT_TRUE(shell.hasFile(file)) << file;
        },
        10);
}

TEST_F(ShellWrites, AnUploadSparesNamesThatAFolderCannotHold) {
    for (const std::string& name : std::vector<std::string>{"kept", ".hidden/child", "zknode.data", "a.bak",
                                                            "gone/.git", "caf\u00e9", std::string(256, 'n')})
        run("create -p /app/" + name + " x");
    Values expected = values("/app");
    run("create /app/gone/extra");

    writeFile("app/kept", "x");
    writeFile("app/cafe\u0301", "x");
    expected["/cafe\u0301"] = "x";
    EXPECT_TRUE(mentions(run("import --delete @/app"), "decomposed"));
    EXPECT_EQ(values("/app"), expected);
}

#ifndef _WIN32
TEST_F(ShellWrites, ADownloadSparesWhatItSkipsOrDoesNotOwn) {
    run("create -p /app/locks");
    asOther("create -e /app/lock x");
    asOther("create /app/private x auth::cdrwa");
    const auto spared = {"app/lock",        "app/private/key", "app/module/.git",
                         "app/module/file", "app/old/a.orig",  "outside/file"};
    for (const char* file : spared)
        writeFile(file, "mine");
    writeFile("app/old/a", "stale");
    std::filesystem::create_directory_symlink(directory / "outside", directory / "app/link");

    const std::string listed = run("export -f -format folder /app @/app", kStatusCannotTell);
    EXPECT_TRUE(mentions(listed, "No znode exists for old/\n"));
    EXPECT_TRUE(run("export --delete -format folder /app @/app", kStatusCannotTell)
                    .starts_with("Deleted old/a\nExported"));
    for (const char* file : spared)
        EXPECT_TRUE(hasFile(file)) << file;

    run("create -p /app/link/key");
    EXPECT_TRUE(mentions(run("import --delete @/app", kStatusFailed), "Kept /app/link/key:"));
}
#endif

TEST_F(ShellWrites, ASourceBelowTheTargetIsSpared) {
    run("create -p /app/releases/next/key x");
    run("create /app/releases/old");
    run("cp -r --delete /app/releases/next /app");
    EXPECT_EQ(values("/app"), (Values{{"", ""},
                                      {"/key", "x"},
                                      {"/releases", ""},
                                      {"/releases/next", ""},
                                      {"/releases/next/key", "x"}}));

    run("export / @/all");
    run("create -p /backup/zookeeper");
    EXPECT_TRUE(mentions(run("import -f --delete --yes @/all /backup"), "Kept /backup/zookeeper:"));
}

TEST_F(ShellWrites, APastedExportStillSparesItsOmissions) {
    run("create -p /app/private");
    writeFile("pasted", "vivarium-branch 1\n#\u00A0Omitted: /app/private:\u00A0denied\n/app\n/app/key\n");
    EXPECT_TRUE(mentions(run("import --delete @/pasted", kStatusCannotTell), "Kept /app/private:"));

    writeFile("zkui", "/app=a=1\n/app=b=2\n");
    EXPECT_TRUE(mentions(run("import --delete @/zkui", kStatusFailed), "without their parents"));
}

TEST_F(ShellWrites, DeleteRefusesAnEmptySource) {
    run("create -p /app/key x");
    run("create /empty new");
    run("create -e /empty/lock");
    run("export /empty @/export");
    writeFile("hollow/.gitkeep", "");
    writeFile("app/key", "x");

    for (const std::string line : {"cp -r /empty /app", "import @/export /app", "import @/hollow /app",
                                   "export -format folder /empty @/app"})
        EXPECT_TRUE(mentions(run(line + " -f --delete", kStatusFailed), "The source is empty"));
    run("cp --delete /empty /app", kStatusUsage);
    run("export --delete /app @/file", kStatusUsage);
    EXPECT_EQ(values("/app"), (Values{{"", ""}, {"/key", "x"}}));
    EXPECT_TRUE(hasFile("app/key"));
}

} // namespace
} // namespace zk::shell
