// Checks that resources/help/commands.md lists every four-letter word, command and metric. With
// VIV_REWRITE=1, the test regenerates the lists of metrics. The descriptions of words and commands are edited
// in the page.
#include "admin/commands.h"
#include "tests/manual/generated.h"

#include <gtest/gtest.h>
#include <map>
#include <set>

namespace zk::admin {
namespace {

template <class Names>
std::string codeList(const Names& names) {
    std::string text;
    for (const std::string_view name : names)
        text += (text.empty() ? "`" : ", `") + std::string(name) + "`";
    return text;
}

std::string metricsTable() {
    std::set<std::string_view> counters, summaries, withQuantiles;
    for (const CounterRow& row : counterRows())
        if (row.absent.empty()) counters.insert(row.name);
    for (const SummaryRow& row : summaryRows())
        if (row.absent.empty()) (row.advanced ? withQuantiles : summaries).insert(row.name);
    return "| Type | Metrics |\n|---|---|\n| Counters | " + codeList(counters) + " |\n| Summaries | " +
           codeList(summaries) + " |\n| Summaries with quantiles | " + codeList(withQuantiles) + " |\n";
}

std::string alwaysZeroTable() {
    std::map<std::string_view, std::set<std::string_view>> byReason;
    for (const CounterRow& row : counterRows())
        if (!row.absent.empty()) byReason[row.absent].insert(row.name);
    for (const SummaryRow& row : summaryRows())
        if (!row.absent.empty()) byReason[row.absent].insert(row.name);
    std::string text = "| Metrics | Reason |\n|---|---|\n";
    for (const auto& [reason, names] : byReason)
        text += "| " + codeList(names) + " | " + std::string(reason) + ". |\n";
    return text;
}

TEST(GeneratedReference, Metrics) {
    zk::test::expectGeneratedBlock("commands.md", "metrics", metricsTable());
    zk::test::expectGeneratedBlock("commands.md", "always zero", alwaysZeroTable());
}

TEST(Help, EveryCommandHasARow) {
    const std::string text = zk::test::manualText("commands.md");
    for (const CommandRow& row : commandRows()) {
        const std::vector<std::string_view> aliases(row.names.begin() + 1, row.names.end());
        const std::string start = "\n| `" + std::string(row.names.front()) + "` | " + codeList(aliases) +
                                  (row.post ? " | POST" : " | GET") +
                                  (row.authenticated ? ", authenticated | " : " | ") +
                                  (row.absent.empty() ? "" : "Not supported");
        EXPECT_NE(text.find(start), std::string::npos) << start;
    }
}

TEST(Help, EveryWordHasARow) {
    const std::string text = zk::test::manualText("commands.md");
    const std::string beforeAdminServer = text.substr(0, text.find("\n## AdminServer"));
    for (const std::string_view word : words())
        EXPECT_NE(beforeAdminServer.find("\n| `" + std::string(word) + "` | "), std::string::npos) << word;
}

} // namespace
} // namespace zk::admin
