#include "values/tab_list.h"

#include <gtest/gtest.h>

namespace zk::values {
namespace {

TEST(TabList, ThePreviewIsReplacedUntilItIsKept) {
    TabList tabs;
    tabs.open("/a");
    tabs.open("/b");
    tabs.keep("/b");
    tabs.open("/c");
    tabs.keep("/d");
    tabs.open("/b");
    tabs.open("/e");
    EXPECT_EQ(tabs.all(), (std::vector<TabList::Tab>{{"/b", true}, {"/e", false}, {"/d", true}}));
    EXPECT_EQ(tabs.neighbourOf("/b"), "/e");
    EXPECT_EQ(tabs.neighbourOf("/d"), "/e");
}

TEST(TabList, EqualNamesShowAsMuchOfTheirParentsAsTheyNeed) {
    TabList tabs;
    for (const char* path : {"/", "/x", "/a/x", "/prod/a/x", "/c/test/a/x", "/c/b/x", "/c/ax"})
        tabs.keep(path);

    std::string qualifiers;
    for (const TabList::Tab& tab : tabs.all())
        qualifiers += tabs.qualifierOf(tab.path) + '|';
    EXPECT_EQ(qualifiers, "|/|/a|prod/a|test/a|b||");
}

TEST(TabList, ATabRemainsBesideTheOthers) {
    TabList tabs;
    const auto panes = [&tabs] { return tabs.mainPath() + '|' + tabs.besidePath(); };
    tabs.keep("/a");
    tabs.open("/b");
    tabs.setBeside("/b");
    EXPECT_EQ(panes(), "/a|/b");

    tabs.open("/c");
    tabs.open("/b");
    EXPECT_EQ(panes(), "/c|/b");
    tabs.close("/c");
    EXPECT_EQ(panes(), "/a|/b");
    tabs.close("/a");
    EXPECT_EQ(panes(), "/b|");
}

} // namespace
} // namespace zk::values
