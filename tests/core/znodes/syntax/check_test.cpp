#include "syntax/check.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>
#include <set>

namespace zk::syntax {
namespace {

TEST(SyntaxCheck, ReportsWhatALoaderRejectsOrMisreads) {
    const std::tuple<Syntax, const char*, int> cases[] = {
        {Syntax::Json, "{\"a\": {\"b\": 1},\n\"a\": 2}", 2},
        {Syntax::Xml, "<a>\n<b k='1' k='2'/></a>", 2},
        {Syntax::Xml, "<a>\nx&y</a>", 2},
        {Syntax::Yaml, "spring:\n  a: 1\n'spring':\n  b: 2\n", 3},
        {Syntax::Yaml, "a: 1\npassword: *s3cret\n", 2},
        {Syntax::Yaml, "a: 1\npassword: &s3cret\n", 2},
        {Syntax::Yaml, "a: 1\npassword: !s3cret\n", 2},
        {Syntax::Yaml, "a: 1\npassword: @s3cret\n", 2},
        {Syntax::Yaml, "a: 1\npassword: {{ s3cret }}\n", 2},
        {Syntax::Yaml, "a:\n\u00a0\u00a0b: 1\n", 2},
        {Syntax::Yaml, "a: 1\nb: \x01\n", 2},
        {Syntax::Yaml, "<<<<<<< HEAD\n- a\n=======\n- b\n>>>>>>> main\n", 1}};
    for (const auto& [syntax, text, line] : cases) {
        const Fault fault = faultOf(text, syntax).value_or(Fault());
        EXPECT_EQ(fault.line, line) << text;
        EXPECT_EQ(fault.what.english().find("s3cret"), std::string::npos);
    }
}

TEST(SyntaxCheck, AcceptsTheUsualIdioms) {
    const std::pair<Syntax, const char*> cases[] = {
        {Syntax::Json, R"([{"a": {"a": 1}, "b": {}}, {"a": 2}])"},
        {Syntax::Xml, "<?xml version='1.0' encoding='GBK'?><!DOCTYPE a SYSTEM 'a.dtd'><a>&external;订单</a>"},
        {Syntax::Yaml, "a: 1\n---\na: 2\n"},
        {Syntax::Yaml, "- a: 1\n- a: 2\n- a\n- a\n"},
        {Syntax::Yaml, "a: &x {k: k}\nb: &y\n  l: 1\nc:\n  <<: *x\n  <<: *y\n  k: 2\n"},
        {Syntax::Yaml, "- !SHARDING\n  tables: ${name}\n  1: a\n  '1': b\n  empty:\n"},
        {Syntax::Yaml, "# A comment\n\n---\n\n"}};
    for (const auto& [syntax, text] : cases)
        EXPECT_TRUE(faultsOf(text, syntax).empty()) << text;
}

TEST(SyntaxCheck, BlamesAChangeOnlyForItsOwnFaults) {
    const char* const duplicated = "a: 1\na: 2\n";
    EXPECT_EQ(syntaxOf(duplicated, "/x"), Syntax::Yaml);
    EXPECT_FALSE(newFaultOf(duplicated, "b: 1\na: 1\na: 3\n", Syntax::Yaml));
    EXPECT_TRUE(newFaultOf(duplicated, "a: 1\na: 2\na: 3\n", Syntax::Yaml));
    EXPECT_TRUE(newFaultOf(duplicated, "a: 1\na: [\n", Syntax::Yaml));

    EXPECT_TRUE(newFaultOf("", "{\"a\": ${A}}", Syntax::Json));
    EXPECT_FALSE(newFaultOf("{\"a\": ${A}}", "{\"b\": ${B}", Syntax::Json));
    EXPECT_FALSE(newFaultOf("", "", Syntax::Json));
}

TEST(SyntaxCheck, ReportsExactlyTheRepeatedKeysOfProperties) {
    for (unsigned seed = 0; seed < 500; ++seed) {
        std::mt19937 random(seed);
        const auto pick = [&](const std::vector<std::string>& all) { return all[random() % all.size()]; };
        const std::string newline = pick({"\n", "\r\n"});

        std::string text;
        std::set<std::string> keys;
        std::vector<int> expected;
        for (int entry = 0; entry < 8; ++entry) {
            const std::string other = pick({"", "", "# a=1 \\", "! b=\\u", "  ", "word", "#---"});
            if (other == "#---") keys.clear();
            if (!other.empty()) text += other + newline;

            const std::string key = pick({"a", "b", "a.b", "a\\=b", "a\\ b", "名"});
            if (!keys.insert(key).second) expected.push_back(1 + int(std::ranges::count(text, '\n')));
            text += pick({"", " \t"}) + key + pick({"=", " = ", ":", " "});
            text += pick({"1", "a=1", "c:\\\\users\\\\", "x,\\" + newline + "  a=1", "\\u00e4"}) + newline;
        }

        std::vector<int> lines;
        for (const Fault& fault : faultsOf(text, Syntax::Properties))
            lines.push_back(fault.line);
        EXPECT_EQ(lines, expected) << text;
        EXPECT_TRUE(canParse(text, Syntax::Properties)) << text;
        EXPECT_FALSE(canParse(text + "z=\\" + newline + "#\\u12", Syntax::Properties)) << text;
    }
}

TEST(SyntaxCheck, IsBoundedForHostileText) {
    std::string entities = "<!DOCTYPE a [<!ENTITY e0 'aaaaaaaaaa'>", nested, keys;
    for (int level = 1; level < 40; ++level) {
        const std::string previous = "&e" + std::to_string(level - 1) + ";";
        entities += "<!ENTITY e" + std::to_string(level) + " '" + previous + previous + "'>";
    }
    EXPECT_TRUE(faultOf(entities + "]><a>&e39;</a>", Syntax::Xml));

    for (int count = 0; count <= kDeepest; ++count) {
        nested = "<a>" + nested + "</a>";
        keys += "a: 1\n";
    }
    EXPECT_TRUE(faultOf(nested, Syntax::Xml));
    EXPECT_EQ(faultsOf(keys, Syntax::Yaml).size(), kMaxFaults);
}

} // namespace
} // namespace zk::syntax
