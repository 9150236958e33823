// Disk usage on a file system with sparse files.
#include "tests/core/protocol/storage/fixture.h"

#include <filesystem>

#include <sys/stat.h>
#include <unistd.h>

namespace zk::storage {
namespace {

TEST(RoomOnTheDisk, ALogTakesThatOfWhatWasWritten) {
    const std::string folder =
        std::filesystem::temp_directory_path() / ("vivarium-room-" + std::to_string(::getpid()));
    const auto disk = systemDisk();
    {
        const auto store = *Store::open(*disk, {folder, ""});
        appendAll(*store, 1, 1000);
    }
    struct stat log{};
    ASSERT_EQ(::stat((folder + "/version-2/log.1").c_str(), &log), 0);
    EXPECT_EQ(log.st_size, 16 + 64 * 1024 * 1024) << "as Apache's";
    EXPECT_LT(log.st_blocks * 512, 1024 * 1024);
    std::filesystem::remove_all(folder);
}

TEST(RoomOnTheDisk, SkippingTheHoleOfALogMissesNoDataBeyondIt) {
    const std::string folder =
        std::filesystem::temp_directory_path() / ("vivarium-hole-" + std::to_string(::getpid()));
    const auto disk = systemDisk();
    appendAll(**Store::open(*disk, {folder, ""}), 1, 10);
    EXPECT_TRUE((*Store::open(*disk, {folder, ""}))->takeWarnings().empty());
    ASSERT_TRUE((*disk->open(folder + "/version-2/log.1"))->write(40 * 1024 * 1024, "stray bytes"));
    EXPECT_EQ((*Store::open(*disk, {folder, ""}))->takeWarnings().size(), 1u);
    std::filesystem::remove_all(folder);
}

} // namespace
} // namespace zk::storage
