#include "shell/complete.h"

#include "shell/words.h"

#include <gtest/gtest.h>

namespace zk::shell {

using Words = std::vector<std::string>;

TEST(ShellComplete, TheFirstWordIsACommand) {
    EXPECT_EQ(completionQuery("dele").commands, (Words{"delete", "deleteall"}));
    EXPECT_EQ(completionQuery("help get").commands,
              (Words{"get", "getAcl", "getAllChildrenNumber", "getEphemerals"}));
    EXPECT_TRUE(completionQuery("xyz").commands.empty());
    EXPECT_GE(completionQuery("").commands.size(), 29u);
}

TEST(ShellComplete, AfterACommandOnZnodesPathsAreCompleted) {
    EXPECT_EQ(completionQuery("ls /").parent, "/");
    EXPECT_EQ(completionQuery("ls -s /a").parent, "/");
    EXPECT_EQ(completionQuery("get /a/b/c").parent, "/a/b");
    EXPECT_EQ(completionQuery("get /a/").parent, "/a");
    EXPECT_EQ(completionQuery("get a").parent, "");
    EXPECT_EQ(completionQuery("addauth /a").parent, "");
    EXPECT_EQ(completionQuery("frob /a").parent, "");
}

TEST(ShellComplete, OptionsAndWhatFollowsThem) {
    EXPECT_EQ(completionQuery("ls -").commands, (Words{"-s", "-w", "-R"}));
    EXPECT_EQ(completionQuery("reconfig -m").commands, Words{"-members"});
    EXPECT_EQ(completionQuery("addWatch -m P").commands, (Words{"PERSISTENT", "PERSISTENT_RECURSIVE"}));
    EXPECT_EQ(completionQuery("printwatches o").commands, (Words{"off", "on"}));
    EXPECT_TRUE(completionQuery("ls ").commands.empty()) << "options only behind a dash";
    EXPECT_EQ(completionQuery("ls -s /a").parent, "/");
}

TEST(ShellComplete, SubtreeAndServerCommands) {
    EXPECT_EQ(completionQuery("mn").commands, Words{"mntr"});
    EXPECT_EQ(completionQuery("4lw st").commands, Words{"stat"});
    EXPECT_EQ(completionQuery("admin mon").commands, Words{"monitor"});
    EXPECT_EQ(completionQuery("cp --").commands,
              (Words{"--delete", "--yes", "--keep-acls", "--replace-acls", "--prefer-acl", "--no-check",
                     "--no-counters", "--all-counters", "--values-only", "--erase-indexes", "--dry-run", "--json"}));
    EXPECT_EQ(completionQuery("export -format j").commands, Words{"json"});
    EXPECT_EQ(completionQuery("cp -r /a /b/").parent, "/b");
    EXPECT_EQ(completionQuery("export /a").parent, "/");
    EXPECT_EQ(completionQuery("export /a /tm").parent, "") << "a file is not completed with znodes";
    EXPECT_EQ(completionQuery("import -n /tm").parent, "");
    EXPECT_EQ(completionQuery("import /tmp/a.txt /a").parent, "/");
}

TEST(ShellComplete, PathsThatBeginLikeTheStem) {
    EXPECT_EQ(matchingPaths(completionQuery("ls /lo"), {"zoo", "lock", "log"}), (Words{"/lock", "/log"}));
    EXPECT_EQ(matchingPaths(completionQuery("ls /a/"), {"c", "b"}), (Words{"/a/b", "/a/c"}));
    EXPECT_TRUE(matchingPaths(completionQuery("ls /x"), {"a"}).empty());
}

TEST(ShellComplete, WritesOnAsFarAsAllAgree) {
    EXPECT_EQ(completedLine("get /l", {"/lock", "/log"}), "get /lo");
    EXPECT_EQ(completedLine("get /lo", {"/lock", "/log"}), "get /lo");
    EXPECT_EQ(completedLine("get /a", {"/app"}), "get /app");
    EXPECT_EQ(completedLine("hist", {"history"}), "history ");
    EXPECT_EQ(completedLine("/a", {"/a", "/ab"}), "/a");
    EXPECT_EQ(completedLine("get /", {"/配", "/酒"}), "get /");
    EXPECT_EQ(completedLine("get /a", {"/a b", "/a c"}), "get \"/a ");
    EXPECT_EQ(completedLine("get '/a", {"/ab c", "/abd"}), "get '/ab");
}

TEST(ShellComplete, ACompletedLineNamesTheZnode) {
    for (const std::string name : {"x y", "x\"y", "x'y", "x\\", "x\u3000y", "x "})
        for (const char* line : {"get \"/a b/", "get '/a b/x", "get \"/a b\"/x"}) {
            const CompletionQuery query = completionQuery(line);
            ASSERT_EQ(query.parent, "/a b");
            EXPECT_EQ(splitWords(completedLine(line, matchingPaths(query, {name}))).value(),
                      (Words{"get", "/a b/" + name}));
        }
}

} // namespace zk::shell
