#include "formats/space_file.h"

#include <gtest/gtest.h>

namespace zk::formats {
namespace {

// A file of version 1, which must remain readable.
constexpr std::string_view kSpaceFileOfVersion1 =
    R"({"format":"vivarium-space","version":1,"root":"/app","time":1700000000000,"unreadable":1,)"
    R"("omitted":{"path":"","znodes":1,"subtreeBytes":2,"ephemerals":0,"valueBytes":2,"children":0,)"
    R"("listBytes":0},"largest":[)"
    R"({"path":"/app","znodes":3,"subtreeBytes":12,"ephemerals":1,"valueBytes":4,"children":2,"listBytes":99},)"
    R"({"path":"/app/q\"","znodes":1,"subtreeBytes":6,"ephemerals":1,"valueBytes":6,"children":0,)"
    R"("listBytes":88}]})"
    "\n";

std::string spaceFileProblem(std::string_view from, std::string_view to) {
    std::string text(kSpaceFileOfVersion1);
    const auto scan = readSpaceFile(text.replace(text.find(from), from.size(), to));
    return scan ? std::string() : scan.error().message();
}

TEST(SpaceFile, IsReadAndWrittenWithoutLoss) {
    auto scan = readSpaceFile(kSpaceFileOfVersion1);
    ASSERT_TRUE(scan) << scan.error().message();
    EXPECT_TRUE(scan->complete);
    EXPECT_EQ(scan->find("/app/q\"")->ownBytes, 6);
    EXPECT_EQ(scan->find("/app")->subtree.valueBytes, 12);
    EXPECT_EQ(writeSpaceFile(*scan), kSpaceFileOfVersion1);

    const std::string unusual("/app/\xff\n\0", 8);
    scan->znodes.back().subtree.path = unusual;
    EXPECT_NE(readSpaceFile(writeSpaceFile(*scan)).value().find(unusual), nullptr);
}

TEST(SpaceFile, RejectsNewerAndDamagedFiles) {
    const auto expectProblem = [](std::string_view from, std::string_view to, std::string_view part) {
        EXPECT_NE(spaceFileProblem(from, to).find(part), std::string::npos) << from << " -> " << to;
    };
    expectProblem("\"version\":1,\"root\"", "\"version\":2,\"top\"", "Upgrade Vivarium");
    expectProblem("vivarium-space", "other", "not a saved scan");
    expectProblem("]}", "", "damaged");
    expectProblem("\"znodes\":3", "\"znodes\":-3", "\"znodes\"");
    expectProblem("\"children\":2", "\"children\":9223372036854775807", "\"children\"");
    expectProblem("\"time\"", "\"date\"", "\"time\"");
    expectProblem("/app/q", "/other/q", "\"largest\"");
    expectProblem("\"root\":\"/app\"", "\"root\":\"/\"", "\"largest\"");
    EXPECT_FALSE(readSpaceFile("[]"));
}

TEST(SpaceFile, RecordsWhichSubtreesAreIncomplete) {
    auto scan = readSpaceFile(kSpaceFileOfVersion1).value();
    EXPECT_EQ(scan.znodes.back().unreadable, 1); // The file does not state where the unreadable znode is.

    scan.znodes.back().unreadable = 0;
    const auto saved = readSpaceFile(writeSpaceFile(scan)).value();
    EXPECT_EQ(saved.znodes.front().unreadable, 1);
    EXPECT_EQ(saved.znodes.back().unreadable, 0);
}

} // namespace
} // namespace zk::formats
