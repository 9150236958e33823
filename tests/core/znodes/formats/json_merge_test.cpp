#include "formats/json_merge.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace zk::formats {
namespace {

// The cases use single quotes, which are easier to read in C++ strings.
std::string withDoubleQuotes(std::string text) {
    std::ranges::replace(text, '\'', '"');
    return text;
}

struct MergeCase {
    std::string base, mine, theirs, merged;
    std::vector<std::string> collisions = {};
};

void expectMerge(const MergeCase& each, const std::vector<JsonSide>& choices = {}) {
    const auto merge = mergeJson(withDoubleQuotes(each.base), withDoubleQuotes(each.mine),
                                 withDoubleQuotes(each.theirs), choices);
    ASSERT_TRUE(merge) << each.mine;
    EXPECT_EQ(merge->text, withDoubleQuotes(each.merged));
    EXPECT_EQ(merge->collisions, each.collisions) << each.mine;
}

TEST(JsonMerge, MergesChangesOfDifferentKeys) {
    expectMerge({"{'a':1,'b':1}", "{'a':2,'b':1}", "{'a':1,'b':3}", "{'a':2,'b':3}"});
    expectMerge({"{'o':{'a':1,'b':1}}", "{'o':{'a':2,'b':1}}", "{'o':{'a':1,'b':3}}", "{'o':{'a':2,'b':3}}"});
    expectMerge({"{'a':1,'b':1}", "{'a':2,'b':1}", "{'a':2,'b':3}", "{'a':2,'b':3}"});
    expectMerge({"{'a':1,'b':1}", "{'a':2,'b':1}", "{'b':3,'a':1}", "{'b':3,'a':2}"});
}

TEST(JsonMerge, AddsAndRemovesKeys) {
    expectMerge({"{'a': 1}", "{'a': 1, 'm': 2}", "{'a': 1, 't': 3}", "{'a': 1, 't': 3, 'm': 2}"});
    expectMerge({"{}", "{'m': 2}", "{'t': 3}", "{'t': 3, 'm': 2}"});
    expectMerge({"{'a': 1, 'b': 1}", "{'b': 1}", "{'a': 1, 'b': 3}", "{'b': 3}"});
    expectMerge({"{'a':1,'b':1}", "{'a':1}", "{'b':1}", "{}"});
    expectMerge({"{'a':1}", "{'a':1,'m':2,'n':3}", "{}", "{'m':2,'n':3}"});
    expectMerge({"{\r\n\t'a': 1\r\n}", "{\r\n\t'a': 1,\r\n\t'm': 2\r\n}", "{\r\n\t'a': 3\r\n}",
                 "{\r\n\t'a': 3,\r\n\t'm': 2\r\n}"});
}

TEST(JsonMerge, KeepsTheBytesThatNeitherSideChanged) {
    const auto text = [](const char* a, const char* b) {
        return std::string(" { 'n' : 1.50e3 ,'big':123456789012345678901234567890\n, 's':'\\u00e9\\\\}, "
                           "\\'[', 'a':") +
               a + " , 'b':" + b + " }\r\n";
    };
    expectMerge({text("1", "1"), text("2", "1"), text("1", "3"), text("2", "3")});
}

TEST(JsonMerge, ResolvesEachCollisionAsChosen) {
    MergeCase each{"{'o':{'a':1},'b':1,'c':1}",
                   "{'o':{'a':2},'c':2}",
                   "{'o':{'a':3},'b':3,'c':1}",
                   "{'o':{'a':2},'c':2}",
                   {"o.a", "b"}};
    expectMerge(each);
    each.merged = "{'o':{'a':1},'b':3,'c':2}";
    expectMerge(each, {JsonSide::Base, JsonSide::Theirs});
}

TEST(JsonMerge, MergesArraysOnlyIfDifferentElementsChanged) {
    expectMerge({"[1, [1], 1]", "[2, [1], 1]", "[1, [1], 3]", "[2, [1], 3]"});
    expectMerge({"{'l':[],'b':1}", "{'l':[2],'b':1}", "{'l':[],'b':3}", "{'l':[2],'b':3}"});
    expectMerge({"{'l':[1]}", "{'l':[1,2]}", "{'l':[1,3]}", "{'l':[1,2]}", {"l"}});
    expectMerge({"{'l':['a','b']}", "{'l':['n','b']}", "{'l':['a','n']}", "{'l':['n','b']}", {"l"}});
    // The weight must not be applied to the host that moved to this index.
    const std::string mine = "{'l':[{'h':'x','w':2},{'h':'y','w':1}]}";
    expectMerge({"{'l':[{'h':'x','w':1},{'h':'y','w':1}]}",
                 mine,
                 "{'l':[{'h':'y','w':1},{'h':'x','w':1}]}",
                 mine,
                 {"l"}});
}

TEST(JsonMerge, ReturnsNothingIfThereAreNoKeysToMergeBy) {
    const std::string deep = std::string(1000, '[') + std::string(1000, ']');
    for (const std::string mine :
         {"", "1", "text", "{'a':", "{'a':2} x", "[1]", "{'a':2,'a':4}", deep.c_str()})
        EXPECT_FALSE(mergeJson(R"({"a":1})", withDoubleQuotes(mine), R"({"a":1,"b":3})")) << mine;
    EXPECT_FALSE(mergeJson("[1]", "[2]", "[3]"));
}

} // namespace
} // namespace zk::formats
