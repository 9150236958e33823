#include "values/changed_lines.h"

#include <gtest/gtest.h>

namespace zk::values {
namespace {

TEST(ChangedLines, ListsOnlyTheLinesThatDiffer) {
    EXPECT_EQ(changedLines("/a", "a=1\r\nb\r\nc=1", "a=2\r\nb\r\nc=2"),
              "  -1: a=1\n  +1: a=2\n  -3: c=1\n  +3: c=2\n");
    EXPECT_EQ(changedLines("/a", "a\nb\nc\n", "a\nx\ny\nc\n"), "  -2: b\n  +2: x\n  +3: y\n");

    const std::string padding(300, '.'), context(43, '.');
    EXPECT_EQ(changedLines("/a", padding + "1" + padding, padding + "2" + padding),
              "  -1: " + context + "1" + context + "\n  +1: " + context + "2" + context + "\n");
}

TEST(ChangedLines, NeverShowsASecret) {
    EXPECT_EQ(changedLines("/a", "password=old", "password=new"), "  -1: password=***\n  +1: password=***\n");
    EXPECT_EQ(changedLines("/a", "password=old", "renamed=old"), "  -1: password=***\n  +1: ***\n");
    EXPECT_EQ(changedLines("/db.password", "a\nold", "a\nnew"), "  -2: ***\n  +2: ***\n");
}

} // namespace
} // namespace zk::values
