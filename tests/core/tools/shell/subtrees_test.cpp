// du, find, diff, export, import and cp.
#include "bench.h"

#include "acts/glob.h"
#include "shell/words.h"

#include <boost/json/parse.hpp>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <random>

namespace zk::shell {
namespace {

namespace fs = std::filesystem;

class ShellSubtrees : public testing::Test, protected Bench {
  protected:
    ShellSubtrees() {
        fs::create_directories(folder);
        environment.background = [](const std::function<void()>& work, const std::function<void()>& then) {
            work();
            then();
        };
        put("/", "");
        put("/app", "top");
        put("/app/config", "host = DB1\nport = 5432");
        put("/app/config/big", std::string(2048, 'x'));
        put("/app/lock-1", "me").stat.ephemeralOwner = 0x1000a;
        client.znodes["/app/config"].acl = restricted;
    }
    ~ShellSubtrees() override { fs::remove_all(folder); }

    acts::FakeClient::Znode& put(const std::string& path, const std::string& value) {
        return client.znodes[path] = {value, {}, jute::openAcl()};
    }
    // Runs a command line. The fake client does not maintain the sizes in its stats, so this function does.
    Outcome type(const std::string& line) {
        for (auto& [path, znode] : client.znodes) {
            znode.stat.dataLength = static_cast<std::int32_t>(znode.data.value_or("").size());
            znode.stat.numChildren = static_cast<std::int32_t>(client.childrenOf(path).size());
        }
        return run(splitWords(line).value());
    }
    std::string file(const char* name) const { return "'" + (folder / name).generic_string() + "'"; }
    std::string contents(const char* name) const {
        std::ifstream in(folder / name, std::ios::binary);
        return {std::istreambuf_iterator<char>(in), {}};
    }

    const std::vector<jute::Acl> restricted{{jute::kPermAll, {"ip", "10.0.0.1"}}};
    const fs::path folder =
        fs::temp_directory_path() / ("viv_shell_" + std::to_string(std::random_device()()));
};

TEST_F(ShellSubtrees, DuAddsUpSubtrees) {
    EXPECT_EQ(type("du /app/").out, "       BYTES    ZNODES EPHEMERALS  PATH\n"
                                    "        2075         4          1  /app\n"
                                    "        2070         2          0  /app/config\n"
                                    "           2         1          1  /app/lock-1\n");
    EXPECT_TRUE(type("du -sh /app").out.ends_with("PATH\n     2.0 KiB         4          1  /app\n"));
    const auto sorted = boost::json::parse(type("du -S --max-depth=2 /app --json").out).at("subtrees");
    EXPECT_EQ(sorted.at(2).at("path"), "/app/config/big");
    EXPECT_EQ(type("du /none").err, "Node does not exist: /none\n");
    client.refusals["/app/config"] = jute::ErrorCode::NoAuth;
    EXPECT_EQ(type("du").status, kStatusCannotTell);
}

TEST_F(ShellSubtrees, FindMatchesEscapedValues) {
    put("/app/json", R"({"name":"\u8ba2\u5355","url":"http:\/\/db"})");
    for (const char* tests : {"-value 订单", "-value u8ba2 -grep 'http://d.'"})
        EXPECT_EQ(type(std::string("find /app ") + tests).out, "/app/json\n") << tests;
}

TEST_F(ShellSubtrees, WritingAMaskThroughZkCliSucceedsWithAWarning) {
    environment.isZkCli = true;
    const Outcome outcome = type("set /app password=***");
    EXPECT_EQ(outcome.status, kStatusOk);
    EXPECT_EQ(outcome.err, "Warning: /app: Line 1 of the new value has the mask *** in place of a secret.\n");
}

TEST_F(ShellSubtrees, FindAppliesAllTests) {
    const std::pair<const char*, const char*> cases[] = {
        {"", "/app\n/app/config\n/app/config/big\n/app/lock-1\n"},
        {"-name 'lock-*'", "/app/lock-1\n"},
        {"-name lock", ""},
        {"-iname CONF??", "/app/config\n"},
        {"-regex 'g/b.g$'", "/app/config/big\n"},
        {"-value db1", ""},
        {"-i -value db1", "/app/config\n"},
        {"-grep '^port = \\d+$'", "/app/config\n"},
        {"-ephemeral", "/app/lock-1\n"},
        {"-owner 0x1000a -ls", "        2         0 0x1000a             /app/lock-1\n"},
        {"-owner 0x1000b", ""},
        {"-size +1k", "/app/config/big\n"},
        {"-size -3", "/app/lock-1\n"},
        {"-children +1", "/app\n"},
        {"-children 0 -size 2k", "/app/config/big\n"},
        {"-mindepth 1 -maxdepth 1", "/app/config\n/app/lock-1\n"}};
    for (const auto& [tests, expected] : cases) {
        const Outcome outcome = type(std::string("find /app ") + tests);
        EXPECT_EQ(outcome.out, expected) << tests;
        EXPECT_EQ(outcome.status, kStatusOk) << tests;
    }

    for (const char* invalid : {"-size big", "-children 1k", "-owner x", "-grep (", "-maxdepth -1"})
        EXPECT_EQ(type(std::string("find ") + invalid).status, kStatusUsage) << invalid;
    EXPECT_FALSE(parseCommand({"find", "-size", "+1", "-size", "-9"})) << "the first test would be ignored";
    EXPECT_EQ(withoutValues("find /db -value s3cret -ls"), "find /db -value ");
}

TEST_F(ShellSubtrees, FindReportsAnIncompleteList) {
    client.refusals["/app/config"] = jute::ErrorCode::NoAuth;
    const Outcome denied = type("find /app -name '*[g1]'");
    EXPECT_EQ(denied.out, "/app/config\n/app/lock-1\n");
    EXPECT_EQ(denied.status, kStatusCannotTell);
    EXPECT_NE(denied.err.find("incomplete"), std::string::npos);
    client.refusals.clear();
    stopped = [] { return true; };
    const Outcome cut = type("find /app --json");
    EXPECT_EQ(cut.status, kStatusInterrupted);
    EXPECT_EQ(boost::json::parse(cut.out).at_pointer("/assessment/omissions/0/id"), "stopped");
}

TEST(ShellPatterns, GlobsMatchWholeCharacters) {
    const auto matches = [](const char* glob, const char* text) {
        return acts::matchesGlob(glob, text, false);
    };
    EXPECT_TRUE(matches("a*b*c", "aXbbYc"));
    EXPECT_FALSE(matches("a*b", "aXbY"));
    EXPECT_TRUE(matches("??", "配置"));
    EXPECT_TRUE(matches("n[0-9][!a]", "n7b"));
    EXPECT_FALSE(matches("n[0-9][!a]", "n7a"));
    EXPECT_TRUE(matches("\\*[", "*["));
}

TEST_F(ShellSubtrees, CpKeepsAclsAndSkipsEphemerals) {
    const Outcome planned = type("cp -r --dry-run /app /backup/");
    EXPECT_EQ(planned.out, "Would create /backup\nWould create /backup/app\nWould create /backup/app/config\n"
                           "Would create /backup/app/config/big\n"
                           "Dry run. To create: 4, to overwrite: 0, unchanged: 0, to skip: 0.\n");
    EXPECT_TRUE(client.log.empty());
    const Outcome copied = type("cp -R --replace-acls /app /backup/");
    EXPECT_EQ(copied.status, kStatusOk);
    EXPECT_TRUE(copied.err.starts_with("Ephemeral znodes skipped: 1.\nWarning: The new ACLs may prevent"));
    EXPECT_EQ(client.znodes["/backup/app/config"].acl, restricted);
    EXPECT_FALSE(client.znodes.contains("/backup/app/lock-1"));
    EXPECT_EQ(type("cp -r /app /backup/app").out,
              "Created: 0, overwritten: 0, unchanged: 3, skipped: 0, failed: 0.\n");
    EXPECT_NE(type("cp /app /single").err.find("use -r"), std::string::npos);
    EXPECT_TRUE(client.childrenOf("/single").empty());
}

TEST_F(ShellSubtrees, CpOverwritesOnlyWithForce) {
    put("/copy", "other");
    const Outcome skipped = type("cp -r /app /copy");
    EXPECT_EQ(skipped.status, kStatusFailed);
    EXPECT_TRUE(
        skipped.out.starts_with("Skipped /copy: it exists with a different value\nCreated /copy/config\n"));
    EXPECT_TRUE(type("cp -rfn /app /copy").out.starts_with("Would overwrite /copy\n"));
    EXPECT_EQ(client.znodes["/copy"].data, "other");
    EXPECT_EQ(boost::json::parse(type("cp -rf /app /copy --json").out).at("overwritten").at(0), "/copy");
    EXPECT_EQ(client.znodes["/copy"].data, "top");
}

TEST_F(ShellSubtrees, ImportCanSkipAdvancingSequenceCounters) {
    std::ofstream(folder / "orders") << "vivarium-branch 1\n/orders\n/orders/order-0000099000\n";
    EXPECT_NE(type("import -n " + file("orders")).err.find("use --no-counters"), std::string::npos);
    const Outcome imported = type("import --no-counters " + file("orders"));
    EXPECT_EQ(imported.status, kStatusOk);
    EXPECT_NE(imported.err.find("1 sequence counter stays lower"), std::string::npos);
    EXPECT_EQ(client.log.size(), 2U);
}

TEST_F(ShellSubtrees, CpRefusesUnsafeCopies) {
    for (const char* line :
         {"cp -r /app /app/config/x", "cp -r /app /", "cp -r / /x", "cp /app /app", "cp /app x"})
        EXPECT_EQ(type(line).status, kStatusUsage) << line;
    for (const char* line :
         {"cp /app/lock-1 /x", "cp -r /app/lock-1 /x", "cp /app /zookeeper/x", "cp /none /x"})
        EXPECT_EQ(type(line).status, kStatusFailed) << line;
    environment.readOnly = true;
    EXPECT_NE(type("cp /app /x").err.find("read-only"), std::string::npos);
    EXPECT_EQ(type("cp -n /app /x").status, kStatusOk);
    EXPECT_TRUE(client.log.empty());
}

TEST_F(ShellSubtrees, AnUnfinishedCpReportsWhatItWrote) {
    stopped = [this] { return !client.log.empty(); };
    const Outcome cut = type("cp -r /app /copy");
    EXPECT_EQ(cut.status, kStatusInterrupted);
    EXPECT_EQ(
        cut.out,
        "Created /copy\nCreated: 1, overwritten: 0, unchanged: 0, skipped: 0, failed: 0, remaining: 2.\n");
    stopped = {};
    client.refusals["/copy/config"] = jute::ErrorCode::NoAuth;
    const auto report = boost::json::parse(type("cp -rf --replace-acls /app /copy --json").out);
    EXPECT_EQ(report.at("skipped").at(0).at("kind"), "unreadable");
    EXPECT_EQ(report.at("failed").at(0).at("path"), "/copy/config/big");
}

TEST_F(ShellSubtrees, ExportAndImportRoundTrip) {
    put("/app/binary", std::string("\0\xff", 2));
    for (const char* name : {"app.txt", "app.JSON"}) {
        EXPECT_TRUE(type("export /app " + file(name)).out.starts_with("Exported 4 znodes"));
        const std::string target = std::string("/") + name;
        // The fake server has no stats, so the file has no counters.
        EXPECT_EQ(type("import --replace-acls --no-counters " + file(name) + " " + target).status, kStatusOk);
        EXPECT_EQ(type("diff /app " + target).status, kStatusOk);
    }
    EXPECT_EQ(type("export /app").out, contents("app.txt"));
    EXPECT_EQ(type("export -format json /app").out, contents("app.JSON"));
    const std::string oneLine = type("export /app --json").out;
    EXPECT_EQ(oneLine.find('\n') + 1, oneLine.size());
    EXPECT_EQ(boost::json::parse(oneLine), boost::json::parse(contents("app.JSON")));
    client.znodes.erase("/app/binary");
    EXPECT_TRUE(type("import " + file("app.txt")).out.starts_with("Created /app/binary\nCreated: 1,"));
}

TEST_F(ShellSubtrees, AZkuiFileNeitherChangesNorComparesAcls) {
    put("/shop", "top");
    put("/shop/pool", "5").acl = restricted;
    put("/shop/same", "x").acl = restricted;
    std::ofstream(folder / "zkui") << "/shop=pool=10\n/shop=same=x\n/shop/dev=url=a=b\n";
    const Outcome imported = type("import -f " + file("zkui"));
    EXPECT_EQ(imported.status, kStatusOk);
    EXPECT_TRUE(imported.out.ends_with("Created: 2, overwritten: 1, unchanged: 1, skipped: 0, failed: 0.\n"))
        << imported.out;
    EXPECT_EQ(imported.err, "");
    EXPECT_EQ(client.znodes["/shop"].data, "top");
    EXPECT_EQ(client.znodes["/shop/pool"].data, "10");
    EXPECT_EQ(client.znodes["/shop/pool"].acl, restricted);
    EXPECT_EQ(client.znodes["/shop/dev/url"].acl, jute::openAcl());
    const std::string operand = "'file:" + file("zkui").substr(1);
    EXPECT_EQ(type("diff /shop " + operand).status, kStatusOk);
    client.znodes["/shop/pool"].data = "11";
    EXPECT_NE(type("diff /shop " + operand).out.find("/pool"), std::string::npos);
}

TEST_F(ShellSubtrees, AFolderIsDownloadedEditedAndUploaded) {
    const std::string download = "export -format folder /app " + file("conf");
    EXPECT_EQ(type(download).status, kStatusOk);
    EXPECT_EQ(contents("conf/zknode.data"), "top");
    std::ofstream(folder / "conf/config/big", std::ios::binary) << "a\r\n";
    EXPECT_NE(type(download).err.find("use -f"), std::string::npos);
    fs::remove(folder / "conf/zknode.data");
    EXPECT_TRUE(type("import -f --keep-acls " + file("conf") + " /app")
                    .out.starts_with("Overwrote /app/config/big\nCreated: 0,"));
    EXPECT_EQ(client.znodes["/app"].data, "top") << "a folder without zknode.data keeps the existing value";
    EXPECT_EQ(client.znodes["/app/config"].acl, restricted);
    EXPECT_EQ(type("import " + file("conf") + " /configs/").status, kStatusOk);
    EXPECT_EQ(client.znodes["/configs/conf/config/big"].data, "a\r\n");
    EXPECT_TRUE(type("import " + file("conf/.") + " /").out.starts_with("Created /config\n"));
    fs::create_directory(folder / "conf/zookeeper");
    EXPECT_NE(type("import " + file("conf/.") + " /").err.find("reserved"), std::string::npos);
}

TEST_F(ShellSubtrees, ValuesOnlyWorksWithHiddenAclsAndNeverChangesAnAcl) {
    const std::vector<jute::Acl> hidden{{jute::kPermAll, {"digest", "admin:x"}}, jute::openAcl().front()};
    client.znodes["/app/config"].acl = hidden;
    for (const char* line : {"export /app", "export /app/config", "cp /app/config /x"})
        EXPECT_NE(type(line).err.find("--values-only"), std::string::npos) << line;
    for (const char* name : {"a.txt", "a.json"}) {
        EXPECT_EQ(type("export /app " + file(name)).status, kStatusCannotTell);
        for (const char* omitted : {"/app/config/big", "/app/lock-1"})
            EXPECT_NE(contents(name).find(omitted), std::string::npos);
        EXPECT_NE(type("import -n " + file(name)).err.find("omits 2 znodes"), std::string::npos);
        EXPECT_EQ(type("export -f --values-only /app " + file(name)).status, kStatusOk);
        client.znodes["/app/config"].data = "changed";
        EXPECT_TRUE(type("import -f --keep-acls " + file(name)).out.starts_with("Overwrote /app/config\n"));
        EXPECT_EQ(client.znodes["/app/config"].acl, hidden);
    }
    EXPECT_NE(type("cp -r --values-only --keep-acls /app /copy").err.find("everyone can read"),
              std::string::npos);
    EXPECT_EQ(client.znodes["/copy/config"].data, client.znodes["/app/config"].data);
}

TEST_F(ShellSubtrees, TheListOfOmissionsIsNeverTruncated) {
    for (std::size_t number = 0; number <= 1000; ++number) {
        put("/app/config/" + std::to_string(number), "");
        client.refusals["/app/config/" + std::to_string(number)] = jute::ErrorCode::NoAuth;
    }
    EXPECT_EQ(boost::json::parse(run({"export", "-n", "--json", "/app/config"}).out)
                  .at("omitted")
                  .as_array()
                  .size(),
              client.refusals.size());
}

TEST_F(ShellSubtrees, OneValueIsTransferredByteForByte) {
    const std::string bytes("\xFF\xFE\0a\r\n", 6);
    std::ofstream(folder / "in", std::ios::binary) << bytes;
    EXPECT_EQ(type("create /new -file " + file("in") + " ip:10.0.0.1:cdrwa").status, kStatusOk);
    EXPECT_EQ(client.znodes["/new"].acl, restricted);
    EXPECT_EQ(type("get /new -file -").out, bytes);
    EXPECT_EQ(type("get /app -file " + file("in")).status, kStatusFailed);
    EXPECT_EQ(type("set /app -file " + file("in")).status, kStatusOk);
    EXPECT_EQ(type("set /app -file " + file("missing")).status, kStatusFailed);
    EXPECT_EQ(type("set /app -file -").status, kStatusUsage);
    EXPECT_EQ(type("get /app -file " + file("out")).status, kStatusOk);
    EXPECT_EQ(contents("out"), bytes);
    type("set /app -");
    type("get /app -f -file " + file("out"));
    EXPECT_EQ(contents("out"), "-");
    EXPECT_FALSE(parseCommand({"set", "/app", "data", "-file", "in"}));
}

TEST_F(ShellSubtrees, CreateWithParentsAppliesItsOptionsOnlyToTheLastZnode) {
    EXPECT_EQ(type("create -p /app/a/b/c x invalid").status, kStatusUsage);
    EXPECT_EQ(type("create -pe /app/a/b/c x").out, "Created /app/a\nCreated /app/a/b\nCreated /app/a/b/c\n");
    EXPECT_EQ(client.log, (Words{"create /app/a 0", "create /app/a/b 0", "create /app/a/b/c 1"}));
    EXPECT_EQ(type("create -ps /queue/").out, "Created /queue\nCreated /queue/0000000007\n");
    EXPECT_EQ(type("create -p /app/a other").err, "Node already exists: /app/a\n");
}

TEST_F(ShellSubtrees, ExportProtectsExistingFiles) {
    std::ofstream(folder / "a") << "mine";
    std::ofstream(folder / "a.tmp") << "also mine";
    EXPECT_NE(type("export /app " + file("a")).err.find("Use -f"), std::string::npos);
    EXPECT_TRUE(type("export -fn /app " + file("a")).out.starts_with("Would export"));
    EXPECT_EQ(type("export -f /none " + file("a")).status, kStatusFailed);
    EXPECT_EQ(contents("a"), "mine");
    EXPECT_EQ(type("export -f /app " + file("a")).status, kStatusOk);
    EXPECT_EQ(contents("a.tmp"), "also mine");
    EXPECT_EQ(std::distance(fs::directory_iterator(folder), fs::directory_iterator()), 2);
    EXPECT_NE(type("export -f /app " + file("")).err.find("not a regular file"), std::string::npos);
    EXPECT_EQ(type("export /app " + file("missing/a")).status, kStatusFailed);
    EXPECT_NE(type("export /app " + file("new/")).err.find("use -format folder"), std::string::npos);
    client.refusals["/app/config"] = jute::ErrorCode::NoAuth;
    EXPECT_EQ(type("export /app").status, kStatusCannotTell) << "an incomplete backup is not a success";
}

#ifndef _WIN32
TEST_F(ShellSubtrees, AReplacedFileKeepsItsModeUnlessItReceivesAProtectedValue) {
    const fs::path target = folder / "value";
    put("/one", "");
    for (const std::string& command :
         {"get /one/value -f -file " + file("value"), "export -f /one " + file("value"),
          "export -f -format folder /one " + file("")}) {
        for (const bool isProtected : {false, true}) {
            SCOPED_TRACE(command);
            put("/one/value", "fresh").acl = isProtected ? restricted : jute::openAcl();
            fs::remove(target);
            EXPECT_EQ(type(command).status, kStatusOk);
            EXPECT_EQ(fs::status(target).permissions(), fs::perms(0600));

            for (const int mode : {0600, 0640, 0755}) {
                std::ofstream(target) << "old";
                fs::permissions(target, fs::perms(mode));
                const Outcome outcome = type(command);
                EXPECT_EQ(outcome.status, kStatusOk);
                EXPECT_NE(contents("value").find("fresh"), std::string::npos);
                EXPECT_EQ(fs::status(target).permissions(), fs::perms(isProtected ? 0600 : mode));
            }
        }
    }
}
#endif

TEST_F(ShellSubtrees, WithoutABackgroundThreadNoFileIsUsed) {
    type("export /app " + file("a"));
    environment = {};
    for (const std::string& line :
         {"export /app " + file("b"), "import " + file("a") + " /x", std::string("diff /app a")})
        EXPECT_EQ(type(line).err, "This shell cannot read or write files.\n") << line;
    EXPECT_FALSE(fs::exists(folder / "b"));
}

TEST_F(ShellSubtrees, DiffUsesTheStatusesOfDiff) {
    type("export /app " + file("a"));
    const std::string exported = "'file:" + file("a").substr(1);
    type("cp -r --replace-acls /app /copy");
    put("/copy/config", "host = DB2\nport = 5432");
    put("/copy/new", "");
    const Outcome different = type("diff /app /copy");
    EXPECT_EQ(different.status, kStatusDifferent);
    EXPECT_EQ(different.out, "Different value and ACL: /app/config\nOnly in /copy: /copy/new\n"
                             "Znodes compared: 4. Differences: 2.\nEphemeral znodes skipped: 1.\n");
    EXPECT_EQ(type("diff /app/config " + exported).status, kStatusOk) << "a part of the file is compared";
    EXPECT_EQ(boost::json::parse(type("diff " + exported + " /copy --json").out).at("differing"), 2);
    const Outcome missing = type("diff /app /tmp/app.txt");
    EXPECT_EQ(missing.status, kStatusNotCompared);
    EXPECT_NE(missing.err.find("file:/tmp/app.txt"), std::string::npos);
    client.refusals["/copy/config"] = jute::ErrorCode::NoAuth;
    EXPECT_EQ(type("diff /app /copy").status, kStatusDifferent) << "/copy/new is known to differ";
}

} // namespace
} // namespace zk::shell
