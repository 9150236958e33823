#include "viv/shell/shell_options.h"

#include <gtest/gtest.h>

namespace zk::viv {

using CommandLine = std::vector<std::string>;

TEST(ShellOptions, OneDashIsEnoughBeforeTheCommand) {
    EXPECT_EQ(withLongOptions({"shell", "-server", "h:1", "-r", "-timeout", "5", "ls", "-s", "/"}),
              (CommandLine{"shell", "--server", "h:1", "-r", "--timeout", "5", "ls", "-s", "/"}));
    EXPECT_EQ(withLongOptions({"shell", "set", "/a", "-server"}),
              (CommandLine{"shell", "set", "/a", "-server"}));
    EXPECT_EQ(withLongOptions({"shell", "--auth", "digest:a:b", "-server", "h"}),
              (CommandLine{"shell", "--auth", "digest:a:b", "--server", "h"}));
    EXPECT_EQ(withLongOptions({"shell", "--auth-file", "secrets", "-server", "h"}),
              (CommandLine{"shell", "--auth-file", "secrets", "--server", "h"}));
    EXPECT_EQ(withLongOptions({"shell", "--jaas", "jaas.conf", "-server", "h"}),
              (CommandLine{"shell", "--jaas", "jaas.conf", "--server", "h"}));
    EXPECT_EQ(withLongOptions({"shell", "-client-configuration", "-f", "--trust", "-t", "ls", "/"}),
              (CommandLine{"shell", "--client-configuration", "-f", "--trust", "-t", "ls", "/"}));
}

TEST(ShellOptions, WhatApachesShellWaitsForIsUnderstood) {
    EXPECT_EQ(withLongOptions({"shell", "-waitforconnection", "ls", "/"}),
              (CommandLine{"shell", "--waitforconnection", "ls", "/"}));
}

TEST(ShellOptions, OtherSubcommandsKeepTheirWords) {
    EXPECT_EQ(withLongOptions({"bench", "-server"}), (CommandLine{"bench", "-server"}));
    EXPECT_EQ(withLongOptions({}), CommandLine{});
}

} // namespace zk::viv
