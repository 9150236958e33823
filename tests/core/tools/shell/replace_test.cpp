// The command replace.
#include "simulated_shell.h"

#include "formats/packing.h"

namespace zk::shell {
namespace {

TEST_F(ShellWrites, ADryRunOfReplacePrintsTheChangedLinesWithoutSecrets) {
    writeFile("value", "host=db1\nport=1\npassword=db1\n");
    run("create /app -file @/value");
    EXPECT_EQ(run("replace -n --secrets /app db1 db2"),
              "Would overwrite /app\n  -1: host=db1\n  +1: host=db2\n  -3: password=***\n  +3: password=***\n"
              "Dry run. To overwrite: 1, to skip: 0.\n");
    EXPECT_EQ(withoutValues("replace -n /app old-secret new-secret"), "replace -n /app ");
}

TEST_F(ShellWrites, ReplaceChangesASecretOnlyIfItIsAskedTo) {
    run("create /app db?user=shop&password=shop1");
    run("create /app/password shop2");

    const std::string output = run("replace /app shop store", kStatusCannotTell);
    EXPECT_TRUE(mentions(output, "2 matches are left unchanged to protect secrets."));
    EXPECT_TRUE(mentions(output, "add --secrets"));
    EXPECT_EQ(values("/app"), (Values{{"", "db?user=store&password=shop1"}, {"/password", "shop2"}}));

    run("replace --secrets /app shop store");
    EXPECT_EQ(values("/app"), (Values{{"", "db?user=store&password=store1"}, {"/password", "store2"}}));
}

TEST_F(ShellWrites, SetWorksWithoutPermissionToReadTheOldValue) {
    run("create /app.json {} world:anyone:w");
    EXPECT_EQ(run("set /app.json []"), "");
    EXPECT_TRUE(
        mentions(run("set /app.json [", kStatusFailed), "/app.json: The new value is not valid JSON."));
}

TEST_F(ShellWrites, ReplaceKeepsCompressionAndListsWhatItCannotRewrite) {
    const std::string gzip = packed("host=db1", formats::Packing::Gzip);
    Values expected{{"", ""},
                    {"/text-0000000050", "\xEF\xBB\xBFh=db1\r\n"},
                    {"/gzip", gzip},
                    {"/trailer", gzip + "more"},
                    {"/binary", "\003db1"},
                    {"/opaque", "\001\002"},
                    {"/escaped", "d\\u00621"}};
    for (const auto& [path, value] : expected) {
        writeFile("value", value);
        run("create /app" + path + " -file @/value world:anyone:crw");
    }

    run("replace -n /app db1 db22", kStatusFailed);
    EXPECT_EQ(values("/app"), expected);
    const std::string output = run("replace /app db1 db22", kStatusFailed);
    expected["/text-0000000050"] = "\xEF\xBB\xBFh=db22\r\n";
    expected["/gzip"] = packed("host=db22", formats::Packing::Gzip, gzip);
    EXPECT_EQ(values("/app"), expected);
    EXPECT_EQ(aclOf("/app/gzip"), aclOf("/app"));

    for (const char* part : {"Overwritten: 2, skipped: 3, failed: 0.", "Omitted /app/trailer:",
                             "Omitted /app/binary:", "Omitted /app/escaped:", "/app/opaque was not searched"})
        EXPECT_TRUE(mentions(output, part));
    EXPECT_FALSE(mentions(output, "counter"));
    EXPECT_TRUE(mentions(run("replace /app missing x", kStatusCannotTell), "Overwritten: 0,"));
}

TEST_F(ShellWrites, ReplaceNeverRevertsAnotherClientsChange) {
    for (const std::string name : {"edited", "same", "deleted/child"})
        run("create -p /app/" + name + " db1");

    std::function<void()> resume;
    environment.background = [&resume](const auto& work, const std::function<void()>& then) {
        work();
        if (resume) return then();
        resume = then;
    };
    std::optional<Outcome> outcome;
    start(*session, "replace /app db1 db2", [&outcome](Outcome result) { outcome = std::move(result); });
    until([&] { return resume != nullptr; });

    asOther("set /app/edited newer");
    asOther("deleteall /app/deleted");
    session->use([&](client::Client&) { resume(); });
    until([&] { return outcome.has_value(); });
    EXPECT_EQ(outcome->status, kStatusFailed);
    EXPECT_EQ(values("/app"), (Values{{"", ""}, {"/edited", "newer"}, {"/same", "db2"}}));
}

TEST_F(ShellWrites, ReplaceKeepsPropertiesInLatin1) {
    writeFile("value", "host=db1\nowner=M\xFCller\n");
    run("create /app -file @/value");
    run("replace /app db1 db2");
    run("replace /app ü ö");
    EXPECT_TRUE(mentions(run("replace /app ö 中", kStatusFailed), "ISO-8859-1"));
    EXPECT_EQ(values("/app").at(""), "host=db2\nowner=M\xF6ller\n");
}

TEST_F(ShellWrites, SetAndCreateApplyTheWholeValueCheck) {
    writeFile("conflict", "<<<<<<< HEAD\na=1\n=======\na=2\n>>>>>>> main\n");
    writeFile("gzip", packed("a=1", formats::Packing::Gzip));

    const std::pair<std::string, const char*> writes[] = {
        {"create /app -file @/conflict", "unresolved merge conflict"},
        {"set /app -file @/gzip", "The encoding changes"},
        {"set /app a=2", "The encoding changes"},
        {"set /app ''", "The new value is empty"}};
    for (const auto& [line, problem] : writes) {
        EXPECT_TRUE(mentions(run(line, kStatusFailed), problem));
        run(line + " --no-check");
    }
}

TEST_F(ShellWrites, ASlowExpressionSkipsALargeValueAndStopsAtShortOnes) {
    const std::string slow = "'^(a|aa)+$'";
    run("create -p /app/a " + std::string(20'000, 'a') + "!");
    run("create /app/b aa");
    const std::string found = run("find /app -grep " + slow, kStatusCannotTell);
    EXPECT_TRUE(mentions(found, "/app/b\n"));
    EXPECT_TRUE(mentions(found, "/app/a: The regular expression"));

    for (const std::string name : {"a", "b", "c", "d"})
        run("create -p /short/" + name + " " + std::string(80, 'a') + "!");
    run("create /short/e aa");
    EXPECT_TRUE(mentions(run("replace -regex /short " + slow + " x", kStatusFailed), "takes too long"));
    EXPECT_EQ(values("/short").at("/e"), "aa");
}

} // namespace
} // namespace zk::shell
