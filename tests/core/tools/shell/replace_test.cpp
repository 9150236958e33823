// The command replace.
#include "simulated_shell.h"

#include "formats/packing.h"
#include "shell/pattern.h"
#include "tests/seeds.h"

namespace zk::shell {
namespace {

TEST(ShellReplacer, ExpandsGroupsAndMatchesWholeCharacters) {
    const std::tuple<Replacement, const char*, const char*> cases[] = {
        {{"a.", "$1\\n"}, "a.ab A.", "$1\\nab A."},
        {{"db", "dbdb", false, true}, "DB db", "dbdb dbdb"},
        {{"(\\w+):(\\d+)", "$2${1}0\\1$$1${HOME}", true}, "h:1", "1h0h$1${HOME}"},
        {{"[订单].", "<$0>", true}, "认单😀x", "认<单😀>x"},
        {{"[😀-😂]{2}|\\x{20000}", "_", true}, "😁😂😃𠀀𠀁", "_😃_𠀁"},
        {{"\\w+", "_", true, true}, "a𠁁B", "_𠁁_"},
        {{".*", "x", true}, "a\r\nb\n", "x\r\nx\n"},
        {{"^", "#", true}, "a\nb\n", "#a\n#b\n"},
        {{"(x)?B$", "$1\\t", true, true}, "ab\r\nbc", "a\t\r\nbc"}};
    for (const auto& [replacement, text, expected] : cases)
        EXPECT_EQ(makeReplacer(replacement).value()(text).value().text, expected) << replacement.oldText;

    for (const Replacement& invalid :
         {Replacement{"", "x"}, {"(", "x", true}, {"a", "$1", true}, {"a", "\xff"}})
        EXPECT_FALSE(makeReplacer(invalid)) << invalid.oldText;
    for (const bool isRegex : {false, true})
        EXPECT_FALSE(makeReplacer({"a", std::string(1 << 20, 'b'), isRegex}).value()(std::string(65, 'a')));
    EXPECT_EQ(withoutValues("replace -n /app old-secret new-secret"), "replace -n /app ");
}

TEST(ShellReplacer, ASetMatchesOnlyItsOwnCharacters) {
    // Several of these share their first or their second UTF-16 unit.
    const std::vector<std::string> characters{"a", "é", "订", "😀", "😁", "𠈀", "𠈁", "𠁡"};
    zk::test::forEachSeed([&](std::uint64_t seed) {
        std::mt19937_64 random(seed);
        const auto pick = [&] { return characters[random() % characters.size()]; };
        const std::string first = pick(), second = pick();
        const bool isNegated = random() % 2 == 0;
        const std::string set = (isNegated ? "[^" : "[") + first + second + "]";
        const Matcher finds = regexMatcher(set, false).value();

        std::string text, expected;
        for (int count = 0; count < 40; ++count) {
            const std::string character = pick();
            const bool isListed = character == first || character == second;
            EXPECT_EQ(finds(character).value(), isListed != isNegated) << set << character;
            text += character;
            expected += isListed != isNegated ? "<" + character + ">" : character;
        }

        EXPECT_EQ(makeReplacer({set, "<$0>", true}).value()(text).value().text, expected) << set;
    });
}

TEST(ShellMatcher, FindsBytesAndSearchesBinaryValues) {
    EXPECT_TRUE(regexMatcher(R"(^\xEF\xBB\xBF)", false).value()("\xEF\xBB\xBFtext").value());
    EXPECT_TRUE(regexMatcher(R"(^\xEF\xBB\xBF订单)", false).value()("\xEF\xBB\xBF订单").value());
    EXPECT_TRUE(regexMatcher("订单", false).value()("\xFF订单").value());
    EXPECT_TRUE(regexMatcher(R"(\xFF订单)", false).value()("\xFF订单").value());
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
    EXPECT_TRUE(mentions(run("replace /app missing x"), "Overwritten: 0,"));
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

} // namespace
} // namespace zk::shell
