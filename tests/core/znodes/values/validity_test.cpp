#include "values/validity.h"

#include "tests/core/znodes/plan/solr_state.h"

#include <gtest/gtest.h>

namespace zk::values {
namespace {

bool warns(const std::string& path, const Buffer& before, const Buffer& after, const Decode& decode = {}) {
    return !checkValue(path, &before, after, decode).empty();
}

TEST(ValueValidity, DependsOnTheNameOrTheOldValue) {
    EXPECT_TRUE(warns("/a", "{}", "{"));
    EXPECT_TRUE(warns("/a", "{}", {}));
    EXPECT_TRUE(warns("/a.json", "", "{"));
    EXPECT_TRUE(checkValue("/a.json", nullptr, "{", {}));

    EXPECT_FALSE(warns("/a", "text", "{"));
    EXPECT_FALSE(checkValue("/a", nullptr, "{", {}));
    EXPECT_FALSE(checkValue("/a.json", nullptr, {}, {}));
}

TEST(ValueValidity, TheRemovalOfASolrReplicaIsTheFirstProblem) {
    using zk::test::booksState;
    const auto problemsOf = [](const std::string& before, const std::string& after) {
        const Buffer old = before;
        return problemsOfValue(zk::test::kBooksState, &old, after, {});
    };
    const auto zlib = [](const std::string& text) { return packed(text, formats::Packing::Zlib); };

    for (const std::string& after : {booksState(1), booksState(1) + ",", std::string()})
        EXPECT_EQ(problemsOf(booksState(2), after).at(0).kind, ValueProblem::Kind::Replicas) << after;
    EXPECT_EQ(problemsOf(zlib(booksState(2)), zlib(booksState(1))).at(0).kind, ValueProblem::Kind::Replicas);
    EXPECT_EQ(problemsOf(booksState(2), booksState(2) + ",").at(0).kind, ValueProblem::Kind::Syntax);
    EXPECT_TRUE(problemsOf(zlib(booksState(2)), zlib(booksState(2, "down"))).empty());
}

TEST(ValueValidity, ChecksTheDecodedText) {
    const auto gzip = [](const char* text) { return packed(text, formats::Packing::Gzip); };
    EXPECT_TRUE(warns("/a", gzip("{}"), gzip("{")));
    EXPECT_FALSE(warns("/a", gzip("{}"), gzip("[]")));
    EXPECT_FALSE(warns("/a", gzip("\xEF\xBB\xBF{}"), gzip("\xEF\xBB\xBF[]")));

    const Decode dropsFirstByte = [](const std::string&, const std::string& bytes) {
        return Content{bytes.substr(1), true};
    };
    EXPECT_TRUE(warns("/a", "\xC0{}", "\xC0{", dropsFirstByte));
    EXPECT_FALSE(warns("/a", "{}", "\x28\xb5\x2f\xfd{")) << "it may be valid inside zstd";
}

TEST(ValueValidity, ChecksTextInAnUnknownEncoding) {
    EXPECT_TRUE(warns("/a.yml", "a: 1\n", "a: 1 # caf\xE9\n"));
    EXPECT_TRUE(warns("/a.yml", "a: caf\xE9\n", "a: [caf\xE9\n"));
    EXPECT_TRUE(warns("/a", "{}", "\001{}"));
    EXPECT_FALSE(warns("/a.yml", "a: caf\xE9\n", "b: caf\xE9\n"));
    EXPECT_FALSE(warns("/a.properties", "a=1", "a=caf\xE9"));
}

TEST(ValueValidity, ReportsUtf8InXmlThatDeclaresAnotherEncoding) {
    for (const formats::Packing packing : formats::packings())
        for (const std::string name : {"ISO-8859-1", "GBK", "US-ASCII", "UTF-8", "utf-8"})
            for (const std::string quote : {"'", "\""}) {
                const auto xml = [&](const std::string& text) {
                    return packed("<?xml version='1.0' encoding = " + quote + name + quote + "?><a>" + text +
                                      "</a>",
                                  packing);
                };
                const bool isOther = !name.ends_with("-8");
                EXPECT_EQ(warns("/a", xml("x"), xml("Köln")), isOther) << name;
                EXPECT_EQ(!checkValue("/a.xml", nullptr, xml("张三"), {}).empty(), isOther) << name;
                EXPECT_FALSE(warns("/a", xml("x"), xml("K&#246;ln")));
                EXPECT_FALSE(warns("/a", xml("ö"), xml("Köln")));
            }

    const std::string latin1 = "<?xml version='1.0' encoding='ISO-8859-1'?>";
    EXPECT_FALSE(warns("/a", latin1 + "<a/>", latin1 + "<a>K\xF6ln</a>"));
    EXPECT_TRUE(warns("/a", "<a>Köln</a>", latin1 + "<a>Köln</a>"));
    EXPECT_FALSE(warns("/a", "<a/>", "<?xml version='1.0'?><a encoding='GBK'>Köln</a>"));
}

TEST(ValueValidity, ReportsTheFirstUtf8SettingOfProperties) {
    for (const formats::Packing packing : formats::packings()) {
        const auto warnsFor = [packing](const char* path, const char* before, const char* after) {
            return warns(path, packed(before, packing), packed(after, packing));
        };
        EXPECT_TRUE(warnsFor("/a.properties", "a=1", "a=1\nb=Köln"));
        EXPECT_TRUE(warnsFor("/a.properties", "# 注释\na=1", "# 注释\na=订单"));

        EXPECT_FALSE(warnsFor("/a.properties", "a=1", "# 注释\na=2"));
        EXPECT_FALSE(warnsFor("/a.properties", "a=1", "a=K\\u00f6ln"));
        EXPECT_FALSE(warnsFor("/a.properties", "a=ö", "a=Köln"));
        EXPECT_FALSE(warnsFor("/a", "a=1", "a=Köln")) << "Only the name shows that Java reads it.";
    }
}

TEST(ValueValidity, ReportsAChangeOfTheEncoding) {
    const Decode readsGbk = [](const std::string&, const std::string&) {
        return Content{"a=中", true, {}, Sentence::data("GBK")};
    };
    EXPECT_TRUE(warns("/a", "a=中", "a=\xD6\xD0", readsGbk));
    EXPECT_TRUE(warns("/a", "a=1",
                      "\xEF\xBB\xBF"
                      "a=2"));
    EXPECT_FALSE(warns("/a", "b=\xD6\xD0", "a=\xD6\xD0", readsGbk));
    EXPECT_FALSE(warns("/a", "", "a=\xD6\xD0", readsGbk));
}

TEST(ValueValidity, ReportsAChangeOfAnEncodingThatHasNoName) {
    const Decode asInTheShell = [](const std::string&, const std::string&) { return Content{"a=中", true}; };
    for (const Decode& decode : {Decode(), asInTheShell}) {
        EXPECT_TRUE(warns("/a", "a=中", "a=\xD6\xD0", decode));
        EXPECT_TRUE(warns("/a", "a=\xD6\xD0", "a=中", decode));
        EXPECT_FALSE(warns("/a", "b=\xD6\xD0", "a=\xD6\xD0", decode));
        EXPECT_FALSE(warns("/a", "a=\xD6\xD0", "a=1", decode));
    }
}

TEST(ValueValidity, ReportsThatCompressionIsAddedOrRemoved) {
    for (const formats::Packing packing : formats::packings()) {
        const bool isCompressed = packing != formats::Packing::None;
        const std::string text(100, 'a'), stored = packed(text, packing);
        EXPECT_EQ(warns("/a", stored, text + "b"), isCompressed);
        EXPECT_EQ(warns("/a", text + "b", stored), isCompressed);
        EXPECT_FALSE(warns("/a", stored, packed(text + "b", packing)));
    }
    EXPECT_TRUE(warns("/a", "\x28\xb5\x2f\xfd zstd", "text"));
}

TEST(ValueValidity, ReportsNewConflictMarkers) {
    const std::string conflict = "<<<<<<< HEAD\nred\n=======\nblue\n>>>>>>> main\n";
    EXPECT_TRUE(checkValue("/a", nullptr, conflict, {}).english().starts_with("Line 1 "));
    EXPECT_TRUE(checkValue("/a", nullptr, "a\n" + conflict, {}).english().starts_with("Line 2 "));
    EXPECT_FALSE(warns("/a", conflict, conflict + "a"));
    EXPECT_FALSE(warns("/a", "a", "<<<<<<< only a start"));
}

TEST(ValueValidity, ReportsAMaskThatReplacesASecret) {
    EXPECT_TRUE(warns("/a", R"({"password":"x"})", R"({"password":"***"})"));
    EXPECT_FALSE(warns("/a", "password=***\na=1", "password=***\na=2"));
    EXPECT_FALSE(warns("/a", "title=x", "title=***"));
}

TEST(ValueValidity, ReportsThatAllSettingsAreLost) {
    for (const char* settings : {"a: 1\nb: 2\n", "a=1\n", "{}", "<a/>"})
        for (const char* empty : {"", "\n"})
            EXPECT_TRUE(warns("/a", settings, empty)) << settings;

    EXPECT_FALSE(warns("/a", "text", ""));
    EXPECT_FALSE(checkValue("/a.yml", nullptr, "", {}));
}

TEST(ValueValidity, AsciiIsNotAnotherEncoding) {
    const Decode readsLatin1 = [](const std::string&, const std::string&) {
        return Content{"a=Müller", true, {}, Sentence::data("ISO-8859-1")};
    };
    EXPECT_FALSE(warns("/a", "a=M\xFCller", "a=Miller", readsLatin1));
    EXPECT_TRUE(warns("/a", "a=M\xFCller", "a=Möller", readsLatin1));
}

} // namespace
} // namespace zk::values
