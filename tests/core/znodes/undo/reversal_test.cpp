// The sources of the znodes that a move has written.
#include "undo/reversal.h"

#include <gtest/gtest.h>

namespace zk::undo {
namespace {

MoveSources sourcesOfMove(std::vector<std::string> sources, std::vector<std::string> targets) {
    Change removal, copy;
    removal.roots = std::move(sources);
    removal.movedTo = targets.front();
    copy.roots = std::move(targets);
    return {removal, copy};
}

TEST(MoveSources, OneRootMayBeRenamed) {
    const MoveSources renamed = sourcesOfMove({"/old"}, {"/new"});
    EXPECT_EQ(renamed.sourceOf("/new"), "/old");
    EXPECT_EQ(renamed.sourceOf("/new/a/b"), "/old/a/b");
    EXPECT_EQ(renamed.sourceOf("/newer"), "");
    EXPECT_EQ(sourcesOfMove({"/old"}, {"/"}).sourceOf("/a"), "/old/a");
}

TEST(MoveSources, SeveralRootsArePairedByTheirUniqueNames) {
    const MoveSources moved =
        sourcesOfMove({"/x/a", "/x/b", "/y/b", "/y/c"}, {"/t/c", "/t/b", "/t/b-copy", "/t/a"});
    EXPECT_EQ(moved.sourceOf("/t/a/1"), "/x/a/1");
    EXPECT_EQ(moved.sourceOf("/t/c"), "/y/c");
    for (const char* unknown : {"/t", "/t/b", "/t/b-copy"})
        EXPECT_EQ(moved.sourceOf(unknown), "") << unknown;
}

} // namespace
} // namespace zk::undo
