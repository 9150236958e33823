// Tests the table of requests. With VIV_REWRITE=1, the last test regenerates health/requests.md.
#include "health/command_risk.h"

#include "admin/commands.h"
#include "base/error_message.h"
#include "health/responses.h"
#include "health/survey.h"
#include "tests/manual/generated.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <set>

namespace zk::health {
namespace {

std::string projectFileText(const std::filesystem::path& file) {
    std::ifstream input(file, std::ios::binary);
    return {std::istreambuf_iterator<char>(input), {}};
}

const std::string kProjectRoot = std::string(VIV_TESTS_DIR) + "/..";

TEST(RequestTable, SnapshotIsRefusedUnlessTheVersionIsKnownToBeSafe) {
    for (const char* name : {"snapshot", "snap", "snapshot?streaming=false", "snap?"}) {
        const Command command{Command::Kind::AdminServer, name};
        const auto refusal = [&](Product product, const char* version) {
            return errorMessage(checkSafeToSend(command, product, version)).english();
        };

        EXPECT_TRUE(needsVersion(command)) << name;
        for (const char* version : {"3.9.0", "3.9.1", "3.9.2", "3.9.3", "3.9.3.7.2.18"})
            EXPECT_NE(refusal(Product::Apache, version).find("corrupt this server"), std::string::npos)
                << version;
        for (const char* version : {"", "3", "3.9", "3.9.", "3..4", "0.0.0", "3.9.99999999999"})
            EXPECT_NE(refusal(Product::Apache, version).find("is unknown"), std::string::npos) << version;
        EXPECT_NE(refusal(Product::Apache, "3.8.6").find("3.9.4 or later"), std::string::npos);
        EXPECT_NE(refusal(Product::Unknown, "3.9.5"), "");
        EXPECT_NE(refusal(Product::Keeper, "24.8.4"), "");

        for (const char* version : {"3.9.4", "3.9.10", "3.10.0", "4.0.0"})
            EXPECT_EQ(refusal(Product::Apache, version), "") << version;
        EXPECT_EQ(refusal(Product::Vivarium, "0.1.0"), "");
    }
}

TEST(RequestTable, OnlyCheapReadsAreAutomatic) {
    for (const RequestRow& row : requestTable()) {
        EXPECT_TRUE(!row.automatic || row.risk == CommandRisk::None) << row.names.front();
        EXPECT_EQ(row.risk == CommandRisk::Refused, !row.refusal.empty()) << row.names.front();
    }
    EXPECT_FALSE(isAutomatic({Command::Kind::Word, "dirs"}, Product::Apache, "3.5.0"));
    EXPECT_TRUE(isAutomatic({Command::Kind::Word, "dirs"}, Product::Apache, "3.5.1"));
    EXPECT_FALSE(isAutomatic({Command::Kind::Word, "abcd"}, Product::Apache, "3.9.5"));
    EXPECT_EQ(riskOfRequest("getAllChildrenNumber"), CommandRisk::Expensive);
    // A poll starts with these commands, before it knows the version.
    for (const Topic topic : {Topic::Status, Topic::Metrics})
        for (const char* version : {"", "3.4.14", "3.5.10", "3.9.3"})
            EXPECT_TRUE(
                isAutomatic({Command::Kind::Word, std::string(wordOf(topic))}, Product::Apache, version));
}

TEST(RequestTable, EveryAliasOfAnAdminServerCommandHasTheRiskOfItsEffect) {
    for (const admin::CommandRow& row : admin::commandRows())
        for (const std::string_view name : row.names)
            EXPECT_EQ(riskOf({Command::Kind::AdminServer, std::string(name)}) == CommandRisk::ChangesState,
                      row.effect != admin::Effect::None)
                << name;
}

// The monitor and the summaries work without the user, so they may call only these functions of a client.
TEST(RequestTable, TheMonitorAndTheSummariesSendOnlyAutomaticRequests) {
    std::set<std::string> allowed{"status"}, called; // status() sends nothing.
    for (const RequestRow& row : requestTable())
        if (row.route == RequestRow::Route::Session && row.automatic)
            for (const std::string_view name : row.names)
                allowed.emplace(name);

    const std::string declarations = projectFileText(kProjectRoot + "/core/protocol/client/client.h");
    for (const char* module : {"/core/tools/health", "/core/tools/monitor", "/core/znodes/summary"}) {
        for (const auto& entry : std::filesystem::directory_iterator(kProjectRoot + module)) {
            const std::string text = projectFileText(entry.path());
            for (const std::string_view use : {"client.", "client_.", "client->", "client_->"}) {
                for (std::size_t at = 0; (at = text.find(use, at)) != std::string::npos;) {
                    at += use.size();
                    const std::string name = text.substr(at, text.find_first_of("( \n", at) - at);
                    if (!name.empty() && declarations.find(" " + name + "(") != std::string::npos)
                        called.insert(name);
                }
            }
        }
    }

    EXPECT_TRUE(called.contains("getChildren"));
    for (const std::string& name : called)
        EXPECT_TRUE(allowed.contains(name)) << name;
    EXPECT_EQ(Survey::kLongestList, 50'000) << "the table states this limit";
}

TEST(GeneratedReference, Requests) {
    constexpr const char* kRoutes[] = {"Word, AdminServer", "Word", "AdminServer", "Client"};
    constexpr const char* kSent[] = {"On request", "After confirmation",
                                     "After confirmation; never if read-only", "**Never**"};
    std::string table =
        "| Request | Kind | Apache versions | Sent | Cost and known defects |\n|---|---|---|---|---|\n";
    std::vector<std::string_view> previous;
    for (const RequestRow& row : requestTable()) {
        std::string names;
        for (const std::string_view name : row.names)
            names += (names.empty() ? "`" : ", `") + std::string(name) + "`";
        const std::string_view others = std::exchange(previous, row.names) == row.names ? "Others" : "All";
        table += "| " + names + " | " + kRoutes[static_cast<int>(row.route)] + " | " +
                 std::string(row.versions.label.empty() ? others : row.versions.label) + " | " +
                 (row.automatic ? "Automatically" : kSent[static_cast<int>(row.risk)]) + " | " +
                 std::string(row.cost) + " |\n";
    }
    zk::test::expectGeneratedBlock("../../core/tools/health/requests.md", "requests", table);
}

} // namespace
} // namespace zk::health
