// The import of a folder keeps what has changed on the server since the export.
#include "simulated_shell.h"
#include "tests/seeds.h"

namespace zk::shell {
namespace {

struct ShellWithExport : SimulatedShell {
    ShellWithExport() {
        environment.folderRecords = pathText(directory / "records");
        for (const std::string name : {"always", "0", "1", "2", "3"})
            run("create -p /app/dir/" + name + " first");
        run("export -format folder /app @/conf");
    }
};

TEST(ServerChanges, AnImportAppliesTheEditsAndKeepsTheServersChanges) {
    zk::test::forEachSeed([](std::uint64_t seed) {
        ShellWithExport shell;
        std::mt19937_64 random(seed);
        std::set<std::string> changed;

        for (int round = 0; round < 10; ++round) {
            const std::string name = "/" + std::to_string(random() % 6), path = "/app/dir" + name;
            const std::string value = std::to_string(round);
            const auto sides = random() % 4;
            const bool inFolder = sides != 0, onServer = sides < 2, deletesFile = random() % 3 == 0;
            if (inFolder) shell.writeFile("conf/dir" + name, value);
            if (inFolder && deletesFile) std::filesystem::remove(shell.directory / ("conf/dir" + name));
            if (onServer) shell.asOther((shell.find(path) ? "set " : "create ") + path + " hotfix");
            if (onServer) changed.insert(name);

            auto expected = shell.values("/app/dir");
            if (!changed.contains(name)) expected[name] = value;
            if (!changed.contains(name) && deletesFile) expected.erase(name);
            shell.run(random() % 2 == 0 ? "import -f --delete @/conf /app"
                                        : "import -f --delete @/conf/dir /app/dir",
                      changed.empty() ? kStatusOk : kStatusFailed);
            ASSERT_EQ(shell.values("/app/dir"), expected) << "round " << round;
        }

        shell.run("import -f --delete --overwrite-newer @/conf /app");
        shell.run("diff /app file:@/conf");
        shell.writeFile("conf/dir/0", "last");
        shell.run("import -f @/conf /app");
    });
}

TEST(ServerChanges, AreKeptIfTheFolderIsMovedOrCopiedOrTheChrootDiffers) {
    zk::test::forEachSeed([](std::uint64_t seed) {
        ShellWithExport shell;
        const auto inChroot = shell.connect("/app");
        std::mt19937_64 random(seed);
        std::set<std::string> changed;
        std::string folder = "conf";

        for (int round = 0; round < 4; ++round) {
            const std::string value = "round" + std::to_string(round),
                              name = "/" + std::to_string(random() % 4);
            const std::string hotfixed = "/" + std::to_string(random() % 4);
            const std::string path = "/app/dir" + hotfixed;
            if (shell.find(path) != nullptr)
                shell.asOther(random() % 3 == 0 ? "delete " + path : "set " + path + " hotfix");
            changed.insert(hotfixed);

            if (const auto way = random() % 3; way != 0) {
                std::filesystem::copy(shell.directory / folder, shell.directory / value,
                                      std::filesystem::copy_options::recursive);
                if (way == 1) std::filesystem::remove_all(shell.directory / folder);
                folder = value;
            }
            shell.writeFile(std::string(folder).append("/dir").append(name), value);

            auto expected = shell.values("/app/dir");
            if (!changed.contains(name)) expected[name] = value;
            const bool usesChroot = random() % 2 == 0;
            const Outcome outcome = shell.runOn(usesChroot ? *inChroot : *shell.session,
                                                "import -f @/" + folder + (usesChroot ? "/. /" : " /app"));
            EXPECT_EQ(outcome.status, kStatusFailed) << outcome.err;
            ASSERT_EQ(shell.values("/app/dir"), expected) << "round " << round;
        }
    });
}

TEST(ServerChanges, DoNotConcernAnUnrelatedFolder) {
    ShellWithExport shell;
    shell.asOther("set /app/dir/0 hotfix");
    shell.writeFile("other/dir/0", "release");
    shell.run("import -f @/other /app");
    EXPECT_EQ(shell.values("/app/dir").at("/0"), "release");
}

TEST(ServerChanges, AreReportedWithTheOptionThatDiscardsThem) {
    ShellWithExport shell;
    shell.asOther("set /app/dir/0 hotfix");
    for (const std::string options : {"-n", "", "--json"}) {
        const std::string output = shell.run("import -f @/conf /app " + options, kStatusFailed);
        EXPECT_TRUE(mentions(output, options == "--json" ? "\"newer\"" : "0: it has changed on the server"));
        EXPECT_TRUE(mentions(output, "add --overwrite-newer"));
    }

    shell.run("export -f -format folder /app @/conf");
    shell.writeFile("conf/dir/0", "edited");
    shell.run("import -f @/conf /app");
}

TEST(EditedFiles, SurviveAnExportThatRefreshesTheOthers) {
    ShellWithExport shell;
    shell.writeFile("conf/dir/0", "edited");
    shell.writeFile("conf/dir/1", "edited");
    shell.asOther("delete /app/dir/1");
    shell.asOther("set /app/dir/2 hotfix");

    const std::string output = shell.run("export -f --delete -format folder /app @/conf", kStatusFailed);
    EXPECT_TRUE(mentions(output, "Replaced dir/2") && mentions(output, "Kept dir/0") &&
                mentions(output, "Kept dir/1"))
        << output;
    shell.run("import -f @/conf /app", kStatusFailed);
    EXPECT_EQ(shell.values("/app/dir").at("/0"), "edited");
    EXPECT_EQ(shell.find("/app/dir/1"), nullptr);

    shell.writeFile("conf/dir/3", "edited");
    shell.run("export -f --delete --overwrite-newer -format folder /app @/conf");
    shell.run("diff /app file:@/conf");
}

TEST(ServerChanges, IncludeDeletions) {
    ShellWithExport shell;
    shell.asOther("delete /app/dir/0");
    for (const std::string options : {"", "-f"}) {
        EXPECT_TRUE(mentions(shell.run("import @/conf /app " + options, kStatusFailed), "--overwrite-newer"));
        EXPECT_EQ(shell.find("/app/dir/0"), nullptr);
    }

    shell.run("import --overwrite-newer @/conf /app");
    shell.run("diff /app file:@/conf");
}

TEST(ServerChanges, EndWhenTheirSubfolderIsExported) {
    ShellWithExport shell;
    shell.asOther("set /app/dir/0 hotfix");
    shell.run("export -f -format folder /app/dir @/conf/dir");
    shell.writeFile("conf/dir/0", "edited");
    shell.run("import -f @/conf /app");
    EXPECT_EQ(shell.values("/app/dir").at("/0"), "edited");
}

TEST(ServerChanges, PreventNeitherACompleteRestoreNorAnImportElsewhere) {
    ShellWithExport shell;
    shell.run("deleteall /app");
    shell.run("import @/conf /app");

    for (const std::string value : {"one", "two"}) {
        shell.run("import -f @/conf /copy");
        shell.asOther("set /copy/dir/0 " + value);
    }
}

TEST(ServerChanges, ADamagedRecordPreventsRecreatingAndOverwriting) {
    ShellWithExport shell;
    for (const auto& entry : std::filesystem::recursive_directory_iterator(shell.directory / "records"))
        if (entry.is_regular_file()) std::ofstream(entry.path()) << "damaged";

    shell.asOther("delete /app/dir/1");
    EXPECT_TRUE(mentions(shell.run("import @/conf /app", kStatusFailed), "is damaged"));
    EXPECT_FALSE(shell.values("/app/dir").contains("/1"));

    shell.asOther("set /app/dir/0 hotfix");
    EXPECT_TRUE(mentions(shell.run("import -f @/conf /app", kStatusFailed), "is damaged"));
    EXPECT_EQ(shell.values("/app/dir").at("/0"), "hotfix");
    shell.run("import -f --overwrite-newer @/conf /app");
}

} // namespace
} // namespace zk::shell
