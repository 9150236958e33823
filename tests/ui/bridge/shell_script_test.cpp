#include "plan/producers.h"
#include "ui/bridge/shell_script.h"

#include <gtest/gtest.h>

namespace viv::test {
namespace {

using zk::jute::Acl;
using zk::jute::kPermAll;
using zk::jute::kPermRead;

const std::string kNeedsViv =
    "# Run this script with viv shell. Apache's zkCli.sh may reject the lines with -b or --no-check, "
    "and would still run the others.\n";

QString puttingBackScript(const Images& znodes) {
    zk::plan::Plan plan;
    const zk::plan::WantedZnodes writes = zk::plan::writesOf(znodes);
    for (const zk::plan::Wanted& znode : writes)
        plan.rows.push_back(
            {.path = znode.path, .wanted = &znode, .acl = znode.acl.get(), .action = zk::plan::Action::Create});
    return planScript(plan);
}

QString changesScript(const std::vector<zk::client::Op>& ops) {
    std::vector<zk::plan::TransactionStep> steps;
    for (const zk::client::Op& op : ops)
        steps.push_back({op, {}});
    return planScript(zk::plan::planTransaction(steps, 0));
}

TEST(ShellScript, NoValueIsReadableUnderTheOtherValuesAcl) {
    const zk::plan::Acl open = zk::jute::openAcl(), ann{{kPermAll, {"ip", "10.0.0.1"}}},
                        bob{{kPermAll, {"ip", "10.0.0.2"}}};
    const zk::plan::Wanted wanted{.path = "/a", .value = "new"};
    const auto script = [&](const zk::plan::Acl& from, const zk::plan::Acl& to) {
        zk::plan::Plan plan;
        plan.rows.push_back({.path = "/a",
                             .seen = {.acl = &from, .valueDiffers = true},
                             .wanted = &wanted,
                             .acl = &to,
                             .action = zk::plan::Action::Change});
        return planScript(plan).toStdString();
    };

    EXPECT_TRUE(script(open, ann).starts_with("setAcl "));
    EXPECT_TRUE(script(ann, open).starts_with("set "));
    EXPECT_EQ(script(ann, bob).find("/a"), std::string::npos);
}

TEST(ShellScript, StatesWhatTheShellWouldNotDoByDefault) {
    using zk::plan::Action;
    const zk::plan::Acl open = zk::jute::openAcl(), guarded{{kPermAll, {"ip", "10.0.0.1"}}};
    const zk::plan::Wanted wanted{.path = "/a", .value = "new"};
    zk::plan::Plan plan;
    plan.rows.push_back({.path = "/a",
                         .seen = {.acl = &guarded, .valueDiffers = true},
                         .wanted = &wanted,
                         .hasInvalidValue = true,
                         .acl = &guarded,
                         .action = Action::Change});
    plan.rows.push_back(
        {.path = "/a/b", .wanted = &wanted, .parent = 0, .acl = &open, .action = Action::Create});

    EXPECT_EQ(planScript(plan).toStdString(),
              kNeedsViv + "set --no-check -v 0 /a new\ncreate /a/b new world:anyone:cdrwa\n");
}

TEST(ShellScript, AnAclIsWrittenAsTheShellReadsIt) {
    EXPECT_EQ(shellAcl({{kPermRead, {"world", "anyone"}}, {kPermAll, {"ip", "10.0.0.1"}}}),
              "world:anyone:r,ip:10.0.0.1:cdrwa");
    EXPECT_EQ(shellAcl({{kPermAll, {"x509", "CN=a,O=b"}}}), "") << "a comma would end the entry";
    EXPECT_EQ(aclScript({"/a", "/b c"}, zk::jute::openAcl()),
              QStringLiteral("setAcl -R /a world:anyone:cdrwa\nsetAcl -R \"/b c\" world:anyone:cdrwa\n"));
}

TEST(ShellScript, PutsZnodesBackWithTheirValuesAndAcls) {
    const std::vector<Acl> open = zk::jute::openAcl(), readers{{kPermRead, {"world", "anyone"}}};
    zk::jute::Stat ephemeral;
    ephemeral.ephemeralOwner = 7;
    const QString script = puttingBackScript({{"/text", "two words", open, {}},
                                              {"/empty", "", readers, {}},
                                              {"/null", {}, readers, {}},
                                              {"/bytes", std::string("\0\xff", 2), open, {}},
                                              {"/latin", "caf\xe9", open, {}},
                                              {"/option", "-e", open, {}},
                                              {"/lock", "", open, ephemeral}});
    EXPECT_EQ(script.toStdString(),
              kNeedsViv + "create /text \"two words\"\n"
                          "create /empty \"\" world:anyone:r\n"
                          "create /null \"\" world:anyone:r\n"
                          "create -b /bytes AP8=\n"
                          "create -b /latin Y2Fm6Q==\n"
                          "create -b /option LWU=\n"
                          "# (1 znode is omitted from this script: it is ephemeral, too large, or "
                          "cannot be written as a command)\n");
}

TEST(ShellScript, WritesChangesOverTheVersionsThatTheyStandOn) {
    using zk::jute::CreateMode;
    EXPECT_EQ(
        changesScript({zk::client::SetDataOp{"/a", "two words", 3},
                       zk::client::SetDataOp{"/a", "line\nline", 0}, zk::client::DeleteOp{"/b c", 7},
                       zk::client::CreateOp{"/new", "x", zk::jute::openAcl(), CreateMode::Persistent, {}},
                       zk::client::CreateOp{"/lock", "", zk::jute::openAcl(), CreateMode::Ephemeral, {}}})
            .toStdString(),
        kNeedsViv +
            "set -v 3 /a \"two words\"\n"
            "set -v 0 -b /a bGluZQpsaW5l\n"
            "delete -v 7 \"/b c\"\n"
            "create /new x\n"
            "# (1 znode is omitted from this script: it is ephemeral, too large, or cannot be written as a "
            "command)\n");
}

} // namespace
} // namespace viv::test
