// A folder carries the protection of its znodes from export to import.
#include "base/text_file.h"
#include "plan/access.h"
#include "simulated_shell.h"
#include "tests/seeds.h"

namespace zk::shell {
namespace {

// Creates random znodes with one of the ACLs each, and returns their relative paths.
std::vector<std::string> growProtectedTree(SimulatedShell& shell, std::mt19937_64& random,
                                           const std::vector<std::string>& acls) {
    const std::string names[] = {"/a", "/b c", "/.hidden", "/zknode.data"};
    std::vector<std::string> paths{""};
    for (int step = 0; step < 10; ++step) {
        const std::string parent = paths[random() % paths.size()], path = parent + names[random() % 4];
        if (std::ranges::count(paths, path) == 0) paths.push_back(path);
    }

    for (const std::string& path : paths)
        shell.asOther("create '/app" + path + "' value " + acls[random() % acls.size()] + " --no-check");
    return paths;
}

TEST(FolderAcls, NoImportedZnodeGrantsMoreThanItsSource) {
    zk::test::forEachSeed([](std::uint64_t seed) {
        SimulatedShell shell;
        std::mt19937_64 random(seed);
        const auto paths =
            growProtectedTree(shell, random,
                              {"world:anyone:cdrwa", "auth::cdrwa", "auth::cdrwa,world:anyone:r",
                               "world:anyone:cr,ip:10.0.0.0/8:cdrwa"});
        shell.runOn(seed % 2 == 0 ? *shell.other : *shell.session, "export -format folder /app @/conf");

        for (const std::string options : {"", " -f --keep-acls", " -f --replace-acls --no-check"}) {
            shell.runOn(*shell.session, "import @/conf /copy" + options);
            for (const std::string& path : paths)
                if (shell.find("/copy" + path) != nullptr) {
                    EXPECT_FALSE(plan::grantsMore(shell.aclOf("/copy" + path), shell.aclOf("/app" + path)))
                        << path << options;
                    EXPECT_FALSE(acts::hidesDigests(shell.aclOf("/copy" + path))) << path << options;
                }
        }
    });
}

TEST_F(ShellWrites, AFolderRestoresAclsWithoutDigests) {
    run("create /app");
    run("create /app/dir x world:anyone:cdra");
    run("create /app/dir/leaf x world:anyone:ra,ip:10.0.0.0/8:w");
    run("export -format folder /app @/conf");

    run("import @/conf /copy");
    run("import @/conf/dir /part");
    run("diff /app /copy");
    run("diff /app/dir /part");
}

TEST_F(ShellWrites, AFolderHasNoDigestsSoTheParentMustSupplyThem) {
    asOther("create /app x auth::cdrwa");
    asOther("create /app/db password=1 auth::cdrwa");
    asOther("export -format folder /app @/conf");
    EXPECT_EQ(readBytes(pathText(directory / "conf/.vivarium-acls"), 1000).value(),
              "vivarium-acls 1\n. digest:other:x:cdrwa\ndb digest:other:x:cdrwa\n");
    asOther("diff /app file:@/conf");

    EXPECT_TRUE(mentions(run("import @/conf /copy", kStatusFailed), "with their ACLs first"));
    EXPECT_EQ(find("/copy"), nullptr);

    asOther("create /copy x auth::cdrwa");
    asOther("import @/conf /copy");
    asOther("diff /app /copy");

    asOther("create /open x");
    asOther("create /open/db old");
    run("import -f @/conf /open", kStatusFailed);
    EXPECT_EQ(values("/open").at("/db"), "old");
}

TEST_F(ShellWrites, AFileKeepsItsAclAsLongAsItExists) {
    for (const std::string znode : {"/app x", "/app/dir x", "/app/dir/a x auth::cdrwa", "/app/dir/b x"})
        asOther("create " + znode);
    asOther("export -format folder /app @/conf");

    run("export -format folder /app @/conf", kStatusCannotTell);
    asOther("export --values-only -format folder /app @/conf");
    asOther("delete /app/dir/a");
    asOther("export -format folder /app @/conf");
    run("import @/conf /copy", kStatusFailed);
    EXPECT_EQ(find("/copy/dir/a"), nullptr);

    writeFile("conf/.vivarium-acls", "vivarium-acls 1\ndir\n");
    EXPECT_TRUE(mentions(run("import @/conf /copy", kStatusFailed), "is damaged"));
}

} // namespace
} // namespace zk::shell
