#include "values/replacement.h"

#include <gtest/gtest.h>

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

} // namespace
} // namespace zk::values
