#include "values/replacement.h"

#include "tests/seeds.h"
#include "values/text_replacement.h"

#include <gtest/gtest.h>

#include <random>

namespace zk::values {
namespace {

// Returns the new text of a value that the console would display with indentation.
std::string afterReplacing(const matching::Pattern& pattern, const std::string& newText, Layouts layouts) {
    const std::string padding = R"({"padding":")" + std::string(80, 'x') + "\",";
    subtrees::SubtreeContents source;
    source.znodes.push_back({"/a", padding + "\"host\":\"db\",\"max\":16}\n", {}, {}});

    std::string result = padding + "unchanged";
    ReplaceOptions options{.layouts = layouts};
    options.changed = [&result](const std::string&, std::string_view, std::string_view after) {
        result = after;
    };
    EXPECT_TRUE(replaceInSubtrees(source, matching::Replacer::compile(pattern, newText).value(), options));
    return result.substr(padding.size());
}

TEST(SubtreeReplacement, MatchesDisplayedAndStoredJsonAndKeepsItOnOneLine) {
    const auto inConsole = [](const matching::Pattern& pattern, const std::string& newText) {
        return afterReplacing(pattern, newText, displayedLayoutsFor(pattern));
    };
    EXPECT_EQ(inConsole({R"("max": 16)"}, R"("max": 32)"), "\"host\":\"db\",\"max\":32}\n");
    EXPECT_EQ(inConsole({R"("max":1\d)", true}, R"("max":32)"), "\"host\":\"db\",\"max\":32}\n");
    EXPECT_EQ(inConsole({R"(^.*"host".*$)", true}, ""), "\"max\":16}\n");
    EXPECT_EQ(inConsole({"db", true}, "\""), "\"host\":\"\"\",\"max\":16}\n");
    EXPECT_EQ(afterReplacing({R"("max": 16)"}, "x", Layouts::Stored), "unchanged");
}

TEST(SubtreeReplacement, UsesTheEncoderUnlessTheValueIsAndRemainsPlainAscii) {
    const auto storedAfter = [](const std::string& bytes, const std::string& text,
                                const std::string& newText) {
        subtrees::SubtreeContents source;
        source.znodes.push_back({"/a", bytes, {}, {}});
        const ReplaceOptions options{
            .decode = [&text](const std::string&, const std::string&) { return Content{text, true}; },
            .encode = [](const std::string&, const std::string&,
                         const std::string&) { return std::string("encoded"); }};
        const auto replaced =
            replaceInSubtrees(source, matching::Replacer::compile({"db"}, newText).value(), options);
        return replaced.value().request.znodes->front().value.value().value();
    };
    EXPECT_EQ(storedAfter("h=db\n", "h=db\n", "x"), "h=x\n");
    EXPECT_EQ(storedAfter("h=db\n", "h=db\n", "\xC3\xA4"), "encoded");
    EXPECT_EQ(storedAfter("h=db\r\n", "h=db\r\n", "x"), "encoded");
    EXPECT_EQ(storedAfter("db==", "decoded db", "x"), "encoded");
}

// The test builds each value from its parts, so it knows the secrets without asking the scanner.
TEST(SubtreeReplacement, ChangesEverythingExceptTheSecrets) {
    const std::pair<std::string, std::string> notations[] = {
        {"password=", "\n"},       {R"({"apiKey":")", "\"}\n"},  {"<token>", "</token>\n"},
        {"dsn=u:", "@tcp(h)/d\n"}, {"x%3Fpwd%3D", "%26n%3D1\n"}, {R"({"c":"{\"pwd\":\")", "\\\"}\"}\n"}};

    for (const unsigned seed : zk::test::SeedRange(500)) {
        std::mt19937_64 random(seed);
        const Secrets secrets = random() % 4 == 0 ? Secrets::Replace : Secrets::Keep;
        std::string stored, expected;
        std::size_t kept = 0;
        for (auto lines = 1 + random() % 5; lines > 0; --lines) {
            const bool isSecret = random() % 2 == 0, isKept = isSecret && secrets == Secrets::Keep;
            const auto [start, end] = isSecret ? notations[random() % std::size(notations)]
                                               : std::pair<std::string, std::string>("db=", "\n");
            stored += start;
            expected += start;
            for (auto words = 1 + random() % 3; words > 0; --words) {
                const bool matches = random() % 2 == 0;
                const std::string word = matches ? "shop" : "Shop";
                stored += word;
                expected += matches && !isKept ? "store" : word;
                kept += matches && isKept ? 1 : 0;
            }
            stored += end;
            expected += end;
        }

        SCOPED_TRACE(stored);
        subtrees::SubtreeContents source;
        source.znodes.push_back({"/a", stored, {}, {}});
        const auto replacer = matching::Replacer::compile({"shop"}, "store").value();
        const auto [request, verdict] = replaceInSubtrees(source, replacer, {.secrets = secrets}).value();
        EXPECT_EQ(request.znodes->empty() ? stored : request.znodes->front().value.value().value(), expected);
        ASSERT_EQ(verdict.hasOmission(kSecretsOmission), kept > 0);
        EXPECT_TRUE(kept == 0 ||
                    verdict.omissions()[0].reason.english().starts_with(std::to_string(kept) + " "));
    }
}

TEST(SubtreeReplacement, NeitherUnmasksNorAltersASecretFromOutside) {
    const std::string stored = "host=a\ndb.password=\"hunter2\"\ntoken=abc\n";
    const std::tuple<const char*, const char*, std::string, bool> cases[] = {
        {"db\\.", "sql.", "host=a\nsql.password=\"hunter2\"\ntoken=abc\n", false},
        {"password", "word", stored, true},
        {"token=a", "token=", stored, true},
        {"\\n\\z", "x", stored, true},
        {"^host(?=(?s:.*)token=(\\w+))", "$1", stored, true},
        {"(host|token)=.*", "$0;", "host=a;\ndb.password=\"hunter2\"\ntoken=abc\n", true}};

    for (const auto& [pattern, newText, expected, isIncomplete] : cases) {
        subtrees::SubtreeContents source;
        source.znodes.push_back({"/a", stored, {}, {}});
        const auto replacer = matching::Replacer::compile({pattern, true}, newText).value();
        const auto [request, verdict] = replaceInSubtrees(source, replacer, {}).value();
        const std::string result =
            request.znodes->empty() ? stored : request.znodes->front().value.value().value();
        EXPECT_EQ(result, expected) << pattern;
        EXPECT_EQ(verdict.hasOmission(kSecretsOmission), isIncomplete) << pattern;
    }
}

// Each piece is a text as an application reads it, and as a program that writes only ASCII stores it.
TEST(TextReplacement, ChangesWhatAnApplicationReadsAndNoOtherByte) {
    const std::vector<std::pair<std::string, std::string>> pieces{{"退", R"(\u9000)"},
                                                                  {"款", R"(\u6b3e)"},
                                                                  {"😀", R"(\ud83d\ude00)"},
                                                                  {"\u200b", R"(\u200b)"},
                                                                  {"9000", "9000"},
                                                                  {"200", "200"},
                                                                  {"3e", "3e"},
                                                                  {"u", "u"}};

    zk::test::forEachSeed([&](std::uint64_t seed) {
        std::mt19937_64 random(seed);
        const auto pick = [&] { return pieces[random() % pieces.size()]; };
        const auto [oldText, oldStored] = pick();
        const bool isJson = random() % 2 == 0;

        std::string stored = isJson ? R"({"a":")" : "a=", expected = stored;
        std::size_t count = 0;
        for (std::size_t left = random() % 40; left > 0; --left) {
            const std::string piece = pick().second;
            stored += piece;
            expected += piece == oldStored ? "X" : piece;
            count += piece == oldStored;
        }
        const std::string end = isJson ? "\"}\n" : "\n";

        const auto replacer = matching::Replacer::compile({oldText, random() % 2 == 0}, "X").value();
        const Layouts layouts = random() % 2 == 0 ? Layouts::Stored : Layouts::StoredAndIndented;
        const TextReplacement result = replaceInText(stored + end, "/a", replacer, layouts).value();

        // The editor shows the escapes of properties, and those of invisible characters.
        const bool isHidden = oldText != oldStored && (!isJson || oldText == "\u200b");
        EXPECT_EQ(result.isIncomplete, isHidden && count > 0) << oldText << " in " << stored;
        EXPECT_EQ(result.text, (isHidden ? stored : expected) + end) << oldText;
        EXPECT_EQ(result.count, isHidden ? 0 : count);
    });
}

TextReplacement replaced(const char* stored, const matching::Pattern& pattern, const char* newText) {
    return replaceInText(stored, "/a", matching::Replacer::compile(pattern, newText).value(), Layouts::Stored)
        .value();
}

TEST(TextReplacement, EscapesNewCharactersLikeTheOthers) {
    EXPECT_EQ(replaced(R"(["\u9000\u6B3E"])", {"款"}, "货").text, R"(["\u9000\u8D27"])");
    EXPECT_EQ(replaced(R"(["\u9000\u6b3e"])", {R"(\u6b3e)"}, "x").text, R"(["\u9000x"])");
}

TEST(TextReplacement, ReportsAMatchThatAnEscapeHides) {
    for (const char* stored : {"url=db1\\:3306\nhealth=db1:3306", R"(["db1:1","\"db1\\u003a2\""])"})
        EXPECT_TRUE(replaced(stored, {R"(db1:\d+)", true}, "x").isIncomplete) << stored;

    EXPECT_FALSE(replaced("url=db1\\:3306", {R"(db1(:\d+)?)", true}, "x").isIncomplete);
    EXPECT_FALSE(replaced(R"(a=1\n2)", {"^", true}, "#").isIncomplete);
}

TEST(DisplayedText, RecognisesLatin1OnlyInProperties) {
    EXPECT_TRUE(isLatin1Properties("owner=M\xFCller\nsize=Gr\xF6\xDFz", "/a"));
    EXPECT_TRUE(isLatin1Properties("owner: M\xFCller", "/a.properties"));

    for (const char* other : {"M\xFCller", "a=Müller", "a=\xD6\xD0", "a=x\xD6\xD0\xCE\xC4", "a=\x83\x65"})
        EXPECT_FALSE(isLatin1Properties(other, "/a")) << other;
}

} // namespace
} // namespace zk::values
