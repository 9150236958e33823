// Gives one random write to the editor, a review, the Shell panel and a script. Each must either perform it
// at the first attempt, or leave the server unchanged, and all must agree.
#include "base/base64.h"
#include "shell/run.h"
#include "shell/words.h"
#include "tests/seeds.h"
#include "tests/ui/seeded/slow_link.h"
#include "ui/bridge/shell_script.h"
#include "ui/changes/models/recording_client.h"
#include "ui/changes/views/review_dialog.h"
#include "ui/tree/views/node_tree.h"
#include "ui/tree/views/transfer.h"
#include "ui/znode/views/acl_page.h"

#include <random>

namespace viv::test {
namespace {

// In each value, @ stands for a number.
const std::vector<std::vector<std::string>> kValuesBySyntax{
    {R"({"pool":@})", R"({"pool":@)", R"({"pool":@,"password":"real"})", R"({"pool":@,"password":"***"})",
     ""},
    {"<pool>@</pool>", "<pool>@</poo>", "<pool size=\"@\"/>", ""},
    {"---\npool: @\nhost: db\n", "---\npool: [@\nhost: db\n", "---\npool: @\npassword: '***'\n", ""},
    {"pool=@\npassword=real\n", "pool=@\npassword=***\n", "pool=@\ntoken=***\npassword=real\n",
     "pool=@\ntoken=***\npassword=***\n", "<<<<<<< ours\npool=@\n=======\n>>>>>>> theirs\n", "text @"}};

class SameDecision : public SlowLink {
  protected:
    void put(const std::string& path, const std::string& value) {
        desktop.server().changeLater({}, path, value);
        desktop.runFor(500);
    }
    void dismissDialog() {
        desktop.runFor(3000);
        if (desktop.dialog() != nullptr) desktop.dialog()->close();
        desktop.runFor(500);
    }

    // Returns true if the script exits with 0.
    bool runScript(const std::string& line) {
        std::optional<int> status;
        session().use([&](zk::client::Client& client) {
            zk::shell::Runner runner{client, false, {}};
            runner.environment.background = [](const auto& work, const auto& then) {
                work();
                then();
            };
            runner.run(zk::shell::parseCommand(zk::shell::splitWords(line).value()).value(),
                       [&](const zk::shell::Outcome& outcome) { status = outcome.status; });
        });
        desktop.runUntil([&] { return status.has_value(); });
        return status.value() == zk::kStatusOk;
    }
    void runInPanel(const std::string& line) {
        if (desktop.find("line") == nullptr || !desktop.find("line")->hasFocus())
            desktop.runCommand("shell.focus");
        desktop.enter(line);
        desktop.press("Return");
        desktop.runFor(3000);
    }
    void copyInReview(const std::string& from, const std::string& to) {
        reviewTransfer(desktop.window().tree(), desktop.window().tree(), {{from, to}}, false);
        desktop.runFor(5000);
        const auto* dialog = qobject_cast<ReviewDialog*>(desktop.dialog());
        ASSERT_NE(dialog, nullptr);
        if (dialog->review().canApply()) dialog->review().apply();
        dismissDialog();
    }
};

std::string randomValue(std::mt19937& random, const std::vector<std::string>& values, int number) {
    std::string value = values[random() % values.size()];
    if (const std::size_t at = value.find('@'); at != std::string::npos)
        value.replace(at, 1, std::to_string(number));
    return value;
}

TEST_F(SameDecision, ForAValue) {
    std::set<bool> decisions;
    for (const unsigned seed : zk::test::SeedRange(40)) {
        std::mt19937 random(seed);
        const auto& values = kValuesBySyntax[random() % kValuesBySyntax.size()];
        const std::string before = randomValue(random, values, 1), after = randomValue(random, values, 2);
        if (before == after) continue;
        SCOPED_TRACE(before + "\nbecomes\n" + after);

        const std::string base = "/" + std::to_string(seed) + "-", encoded = '"' + zk::base64(after) + '"';
        put(base + "source", after);
        for (const char* route : {"editor", "review", "panel", "set", "cp"})
            put(base + route, before);

        open(base + "editor");
        page().editor().takeText(after);
        page().save();
        dismissDialog();
        copyInReview(base + "source", base + "review");
        runInPanel("get " + base + "panel");
        runInPanel("set -b " + base + "panel " + encoded);
        const bool isAllowed = runScript("set -b " + base + "set " + encoded);
        EXPECT_EQ(runScript("cp -f " + base + "source " + base + "cp"), isAllowed);

        for (const char* route : {"editor", "review", "panel", "set", "cp"})
            EXPECT_EQ(stored().at(base + route) != before, isAllowed) << route;
        decisions.insert(isAllowed);
    }
    EXPECT_TRUE(decisions.size() == 2 || !zk::test::usesDefaultSeeds());
}

TEST_F(SameDecision, ForAnAcl) {
    using namespace zk::jute;
    const Id ids[] = {{"world", "anyone"}, {"ip", "10.9.9.9"}, {"digest", "bob:secret"}, {"digest", "bob:x"}};
    std::set<bool> decisions;
    for (const unsigned seed : zk::test::SeedRange(24)) {
        std::mt19937 random(seed);
        std::vector<Acl> acl{{random() % 3 == 0 ? kPermRead : kPermRead | kPermAdmin, ids[0]}};
        if (const std::size_t other = random() % std::size(ids); other > 0)
            acl.push_back({kPermAll, ids[other]});
        SCOPED_TRACE(shellAcl(acl));

        const std::string base = "/" + std::to_string(seed) + "-";
        for (const char* route : {"editor", "panel", "script", "recursive"})
            put(base + route, "x");

        open(base + "editor");
        page().tabs().setCurrentWidget(&page().aclPage());
        desktop.runFor(2000);
        page().aclPage().model().setAcl(acl);
        page().aclPage().apply();
        dismissDialog();
        runInPanel("getAcl " + base + "panel");
        runInPanel("setAcl " + base + "panel " + shellAcl(acl));
        const bool isAllowed = runScript("setAcl " + base + "script " + shellAcl(acl));
        EXPECT_EQ(runScript("setAcl -R " + base + "recursive " + shellAcl(acl)), isAllowed);

        for (const char* route : {"editor", "panel", "script", "recursive"})
            EXPECT_EQ(desktop.server().acls().at(base + route), isAllowed ? acl : openAcl()) << route;
        decisions.insert(isAllowed);
    }
    EXPECT_TRUE(decisions.size() == 2 || !zk::test::usesDefaultSeeds());
}

TEST_F(SameDecision, AParentThatTheConsoleCreatesInheritsItsAcl) {
    ASSERT_TRUE(runScript("create /guarded x world:anyone:cra"));
    createWithParents(session(), {"/guarded/a/b", "x", zk::jute::openAcl()}, &session(), [](const auto&) {});
    desktop.runFor(5000);

    const auto acls = desktop.server().acls();
    EXPECT_EQ(acls.at("/guarded/a"), acls.at("/guarded"));
    EXPECT_EQ(acls.at("/guarded/a/b"), zk::jute::openAcl());
}

} // namespace
} // namespace viv::test
