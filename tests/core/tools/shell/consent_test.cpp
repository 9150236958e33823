// Writes that need the user's consent, and the ACLs that writes get by default.
#include "simulated_shell.h"
#include "tests/core/znodes/plan/solr_state.h"
#include "tests/seeds.h"

#include "plan/access.h"
#include "tree/path.h"

#include <random>

namespace zk::shell {
namespace {

using ZnodeStates = std::map<std::string, std::pair<std::string, std::vector<jute::Acl>>>;

ZnodeStates statesOf(const SimulatedShell& shell) {
    ZnodeStates states;
    for (const auto& [path, value] : shell.values("/t"))
        states["/t" + path] = {value, shell.aclOf("/t" + path)};
    return states;
}

struct DoubtfulWrite {
    std::string line, option;
    bool isApaches = false;
};

const DoubtfulWrite kDoubtfulWrites[] = {
    {"set /t/json {", "--no-check", true},
    {"set /t/json ''", "--no-check", true},
    {"set /t/db password=***", "--no-check", true},
    {"set /t/json -file @/broken", "--no-check"},
    {"create /t/new.json {", "--no-check", true},
    {"create -b /t/new.json ew==", "--no-check"},
    {"create -p /t/a/b password=***", "--no-check"},
    {"create /t/new x digest:bob:secret:cdrwa", "--no-check", true},
    {"setAcl /t/db digest:bob:secret:cdrwa", "--no-check", true},
    {"setAcl /t/db world:anyone:a,digest:bob:x:r", "--no-check", true},
    {"setAcl /t/db world:anyone:r", "--no-check", true},
    {"setAcl -R /t/db ip:10.9.9.9:cdrwa", "--no-check", true},
    {"setAcl -R /t world:anyone:cdrwa", "--replace-acls", true},
    {"replace /t Winter 'a\"b'", "--no-check"},
    {"cp -f /t/db /t/json", "--no-check"},
    {"import -f @/folder /t", "--no-check"},
    {"import -f --delete @/folder/. /", "--yes"},
    {"replace / Winter Summer", "--yes"},
};

struct ShellWithTree : SimulatedShell {
    ShellWithTree() {
        run("addauth digest ann:password");
        run("create /t");
        run(R"(create /t/json '{"name":"Winter"}')");
        run("create /t/plain Winter");
        run("create /t/db password=real");
        run("create /t/private x auth::cdrwa");
        writeFile("broken", "{");
        writeFile("folder/json", "{");
        writeFile("folder/added", "1");
    }
};

TEST(ShellConsent, AScriptWritesNothingUntilItHasTheOption) {
    for (const auto& [line, option, isApaches] : kDoubtfulWrites) {
        ShellWithTree shell;
        const ZnodeStates before = statesOf(shell);
        EXPECT_TRUE(mentions(shell.run(line, kStatusFailed), "add " + option + "."));
        EXPECT_EQ(statesOf(shell), before) << line;

        shell.run(line + " " + option);
        EXPECT_NE(statesOf(shell), before) << line;
    }
}

struct ShellWithSolr : SimulatedShell {
    ShellWithSolr() {
        run("create -p /solr/live_nodes/a");
        run("create -p " + state + " '" + zk::test::booksState(1) + "'");
        run("export /solr @/backup.json");
        run("cp " + state + " /older");
        run("set " + state + " '" + zk::test::booksState(2) + "'");
        run("create -p /empty/films");
    }

    const std::string state = zk::test::kBooksState;
};

const char* const kReplicaRemovals[] = {
    "set /solr/collections/books/state.json {} --no-check",
    "delete /solr/collections/books/state.json",
    "deleteall /solr/collections/books",
    "deleteall /solr --yes",
    "import -f --no-check --yes @/backup.json",
    "cp -f /older /solr/collections/books/state.json",
    "cp -r --delete --yes /empty /solr/collections",
    "replace /solr core_node2 core_node9",
};

TEST(ShellConsent, OnlyItsOwnOptionRemovesAReplicaFromARunningSolr) {
    for (const std::string line : kReplicaRemovals)
        for (const bool isZkCli : {false, true}) {
            ShellWithSolr shell;
            shell.environment.isZkCli = isZkCli;
            const auto before = shell.values("/solr");
            const std::string refusal = shell.run(line, kStatusFailed);
            EXPECT_TRUE(mentions(refusal, "Collections API"));
            EXPECT_TRUE(mentions(refusal, "add --erase-indexes."));
            EXPECT_EQ(shell.values("/solr"), before) << line;

            shell.run(line + " --erase-indexes");
            EXPECT_FALSE(mentions(shell.values(shell.state)[""], "core_node2")) << line;
        }
}

TEST(ShellConsent, ASolrWithoutLiveNodesNeedsItToo) {
    for (const char* const line : kReplicaRemovals) {
        ShellWithSolr shell;
        shell.run("delete /solr/live_nodes/a");
        shell.run(line, kStatusFailed);
        EXPECT_TRUE(mentions(shell.values(shell.state)[""], "core_node2")) << line;
    }
}

TEST_F(ShellWrites, SingleWritesPrintTheirFollowUpIfTheySucceed) {
    constexpr std::string_view kNotification = R"("entity_path":"topics/orders")";
    EXPECT_FALSE(mentions(run("create /kafka/config/topics/orders {}", kStatusFailed), kNotification));
    for (const char* line : {"create -p /kafka/config/topics/orders {}", "set /kafka/config/topics/orders []",
                             "delete /kafka/config/topics/orders", "create /kafka/config/topics/orders {}",
                             "deleteall /kafka/config/topics/orders"}) {
        const Outcome outcome = runOn(*session, line);
        EXPECT_EQ(outcome.status, kStatusOk) << line;
        EXPECT_TRUE(mentions(outcome.err, kNotification)) << line;
    }
}

TEST(ShellConsent, ATerminalAsksOnce) {
    for (const DoubtfulWrite& write : kDoubtfulWrites) {
        ShellWithTree shell;
        const ZnodeStates before = statesOf(shell);
        for (const bool consents : {false, true}) {
            int questions = 0;
            shell.environment.confirm = [&](const std::string&) { return ++questions > 0 && consents; };
            shell.run(write.line, consents ? kStatusOk : kStatusFailed);
            EXPECT_EQ(questions, 1) << write.line;
            EXPECT_EQ(statesOf(shell) != before, consents) << write.line;
        }
    }
}

TEST(ShellConsent, ZkCliProceedsOnlyWithApachesCommands) {
    for (const DoubtfulWrite& write : kDoubtfulWrites) {
        ShellWithTree shell;
        const ZnodeStates before = statesOf(shell);
        shell.environment.isZkCli = true;
        shell.run(write.line, write.isApaches ? kStatusOk : kStatusFailed);
        EXPECT_EQ(statesOf(shell) != before, write.isApaches) << write.line;
    }
}

TEST(ShellConsent, ADryRunPredictsTheRefusalOfAValue) {
    ShellWithTree shell;
    EXPECT_TRUE(mentions(shell.run("import -n -f @/folder /t", kStatusFailed), "needs --no-check"));
    shell.run("import -n -f --no-check @/folder /t");
}

TEST(ShellConsent, ARecursiveAclOfTheRootNeedsYes) {
    ShellWithTree shell;
    const ZnodeStates before = statesOf(shell);
    EXPECT_TRUE(mentions(shell.run("setAcl -R --keep-acls / auth::cdrwa", kStatusFailed), "add --yes."));
    EXPECT_EQ(statesOf(shell), before);

    shell.run("setAcl -R --keep-acls --yes / auth::cdrwa");
    EXPECT_NE(statesOf(shell), before);
}

TEST(ShellConsent, ARecursiveAclCanKeepStricterAcls) {
    ShellWithTree shell;
    const auto stricter = shell.aclOf("/t/private");
    EXPECT_TRUE(mentions(shell.run("setAcl -R --keep-acls /t world:anyone:cdra"), "Skipped 1 descendant"));
    EXPECT_EQ(shell.aclOf("/t/private"), stricter);
    EXPECT_NE(shell.aclOf("/t/db"), jute::openAcl());
}

TEST_F(ShellWrites, AnOldMaskDoesNotExcuseANewOne) {
    writeFile("old", "token=***\npassword=real\nport=1\n");
    writeFile("edited", "token=***\npassword=real\nport=2\n");
    writeFile("masked", "token=***\npassword=***\nport=2\n");
    run("create --no-check /a -file @/old");
    run("set /a -file @/edited");
    EXPECT_TRUE(mentions(run("set /a -file @/masked", kStatusFailed), "Line 2 "));
}

TEST_F(ShellWrites, TheAuthSchemeDoesNotAdmitAnEarlierPasswordUnnoticed) {
    run("addauth digest ann:old");
    run("addauth digest ann:new");
    environment.identities = {{"digest", "ann:old"}, {"digest", "ann:new"}};
    EXPECT_TRUE(mentions(run("create /a x auth::cdrwa", kStatusFailed), "several passwords"));
}

TEST_F(ShellWrites, AHiddenParentAclIsNotReplacedByAnOpenOne) {
    asOther("create /inbox x auth::cdrwa,world:anyone:cr");
    for (const char* line : {"create /inbox/a x", "create -p /inbox/a/b x world:anyone:r"})
        EXPECT_TRUE(mentions(run(line, kStatusFailed), "takes its parent's ACL"));
    EXPECT_EQ(find("/inbox/a"), nullptr);

    run("create /inbox/a x world:anyone:r");
    EXPECT_EQ(run("create /inbox/a/b", kStatusFailed), "Insufficient permission : /inbox/a/b\n");

    environment.isZkCli = true;
    run("create /inbox/b x");
    EXPECT_EQ(aclOf("/inbox/b"), jute::openAcl());
}

template <class Choices>
std::string pickFrom(std::mt19937& random, const Choices& choices) {
    return choices[random() % std::size(choices)];
}

void createRandomTree(SimulatedShell& shell, std::mt19937& random, const std::string& path, int depth) {
    constexpr const char* kAcls[] = {"world:anyone:cdrwa", "world:anyone:cdrwa", "auth::cdrwa",
                                     "auth::cdrwa,world:anyone:r"};
    shell.run("create " + path + " v" + std::to_string(random() % 3) + " " + pickFrom(random, kAcls));
    for (const char* name : {"/a", "/b"})
        if (depth > 0 && random() % 3 != 0) createRandomTree(shell, random, path + name, depth - 1);
}

TEST(ShellDefaults, NoWriteWidensAccess) {
    constexpr const char* kTargets[] = {"/t", "/t/a", "/t/b/a", "/t/x/y/z", "/t/a/x/y"};
    constexpr const char* kCommands[] = {"create", "create -p", "cp -r -f /source", "import -f @/export",
                                         "import -f @/folder"};
    for (const unsigned seed : test::SeedRange(200)) {
        std::mt19937 random(seed);
        SimulatedShell shell;
        shell.run("addauth digest ann:password");
        createRandomTree(shell, random, "/source", 2);
        createRandomTree(shell, random, "/t", 2);
        shell.run("export /source @/export");
        shell.run("export -format folder /source @/folder");

        const std::string command = pickFrom(random, kCommands), target = pickFrom(random, kTargets);
        SCOPED_TRACE(command + " " + target);
        const ZnodeStates before = statesOf(shell);
        const Outcome outcome = shell.runOn(*shell.session, command + " " + target);

        for (const auto& [path, state] : statesOf(shell)) {
            std::string existing = path;
            while (!before.contains(existing))
                existing = std::string(tree::parentOf(existing));
            const std::vector<jute::Acl>& limit = before.at(existing).second;
            EXPECT_TRUE(path == existing ? state.second == limit : !plan::grantsMore(state.second, limit))
                << path;
        }

        // Status 0 promises a complete copy.
        const bool copiesAcls = command.ends_with("source") || command.ends_with("export");
        if (!copiesAcls || outcome.status != kStatusOk) continue;
        for (const auto& [path, value] : shell.values("/source")) {
            EXPECT_EQ(shell.values(target).at(path), value);
            EXPECT_EQ(shell.aclOf(target + path), shell.aclOf("/source" + path)) << path;
        }
    }
}

} // namespace
} // namespace zk::shell
