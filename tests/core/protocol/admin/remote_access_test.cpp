// Tests which AdminServer commands the container image runs for other hosts.
#include "admin/remote_access.h"

#include "config/config.h"
#include "tests/seeds.h"

#include <gtest/gtest.h>
#include <random>
#include <set>

namespace zk::admin {
namespace {

std::optional<CommandResponse> refusalOf(std::string_view name, const std::string& address,
                                         const std::vector<std::string>& whitelist) {
    return remoteRefusal({std::string(name), false, {}, {}, address}, whitelist);
}

TEST(RemoteAccess, OtherAddressesGetOnlyProbesAndWhitelistedCommandsUnderEveryName) {
    const std::set<std::string_view> alwaysAllowed = {"ruok", "server_stats", "snapshot", "restore"};
    for (const unsigned seed : test::SeedRange(50)) {
        std::mt19937_64 random(seed);
        std::set<std::string_view> allowed = alwaysAllowed;
        std::vector<std::string> whitelist;
        for (const CommandRow& row : commandRows()) {
            if (random() % 3 != 0) continue;
            allowed.insert(row.names.front());
            whitelist.emplace_back(whitelistName(row));
        }

        for (const CommandRow& row : commandRows())
            for (const std::string_view name : row.names) {
                for (const char* address : {"192.0.2.1", "2001:db8::1", "::ffff:192.0.2.1", ""})
                    EXPECT_EQ(!refusalOf(name, address, whitelist), allowed.contains(row.names.front()))
                        << name << " from " << address;
                for (const char* address : {"127.0.0.1", "127.0.0.6", "::1", "::ffff:127.0.0.1"})
                    EXPECT_FALSE(refusalOf(name, address, whitelist)) << name << " from " << address;
                EXPECT_FALSE(refusalOf(name, "192.0.2.1", {"*"})) << name;
            }
    }
}

TEST(RemoteAccess, TheRefusalNamesAnEntryThatTheConfigurationAcceptsWithoutAWarning) {
    for (const CommandRow& row : commandRows()) {
        const auto refusal = refusalOf(row.names.front(), "192.0.2.1", {});
        if (!refusal) continue;
        const std::string entry(whitelistName(row));
        EXPECT_EQ(refusal->status, 403);
        EXPECT_NE(refusal->json.find("add " + entry + " to 4lw.commands.whitelist"), std::string::npos);

        const auto parsed =
            config::parse("dataDir=/data\nclientPort=2181\n4lw.commands.whitelist=" + entry, "zoo.cfg",
                          [](const std::string&) { return std::optional<std::string>(); });
        ASSERT_TRUE(parsed);
        EXPECT_TRUE(parsed->warnings.empty()) << entry;
        EXPECT_FALSE(refusalOf(row.names.front(), "192.0.2.1", parsed->config.whitelist)) << entry;
    }
}

TEST(RemoteAccess, ACommandHasTheEntryOfItsFourLetterWord) {
    for (const std::string_view word : words())
        EXPECT_EQ(whitelistName(*findCommand(word)), word);
}

} // namespace
} // namespace zk::admin
