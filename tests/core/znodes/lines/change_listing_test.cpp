#include "lines/change_listing.h"

#include <gtest/gtest.h>

namespace zk::lines {
namespace {

TEST(ChangeListing, ListsOnlyTheLinesThatDiffer) {
    EXPECT_EQ(listChanges("/a", "a=1\r\nb\r\nc=1", "a=2\r\nb\r\nc=2"),
              "  -1: a=1\n  +1: a=2\n  -3: c=1\n  +3: c=2\n");
    EXPECT_EQ(listChanges("/a", "a\nb\nc\n", "a\nx\ny\nc\n"), "  -2: b\n  +2: x\n  +3: y\n");
    EXPECT_EQ(listChanges("/a", "a,b\nsame\nc,d\n", "a\nb\nsame\nc\nd\n"),
              "  -1: a,b\n  +1: a\n  +2: b\n  -3: c,d\n  +4: c\n  +5: d\n");

    const std::string padding(300, '.'), context(43, '.');
    EXPECT_EQ(listChanges("/a", padding + "1" + padding, padding + "2" + padding),
              "  -1: " + context + "1" + context + "\n  +1: " + context + "2" + context + "\n");
}

TEST(ChangeListing, NeverShowsASecret) {
    EXPECT_EQ(listChanges("/a", "password=old", "password=new"), "  -1: password=***\n  +1: password=***\n");
    EXPECT_EQ(listChanges("/a", "password=old", "renamed=old"), "  -1: password=***\n  +1: ***\n");
    EXPECT_EQ(listChanges("/a", "password=old\na\nb\n", "a\nb\nrenamed=old\n"),
              "  -1: password=***\n  +3: ***\n");
    EXPECT_EQ(listChanges("/db.password", "a\nold", "a\nnew"), "  -2: ***\n  +2: ***\n");
}

} // namespace
} // namespace zk::lines
