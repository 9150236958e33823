// File::append() on the real disk, where it uses direct I/O if the file system supports it.
#include "storage/disk.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <random>

#include <unistd.h>

namespace zk::storage {
namespace {

class DirectAppend : public testing::Test {
  protected:
    static constexpr std::size_t kSize = 8 * std::size_t{1024} * 1024 + 16;

    void SetUp() override {
        file = *disk->create(path);
        ASSERT_TRUE(file->truncate(kSize));
    }
    void TearDown() override { std::filesystem::remove(path); }

    void append(std::size_t size, std::size_t zeros) {
        std::string bytes(size, '\0');
        for (char& byte : bytes)
            byte = static_cast<char>(random() % 255 + 1);
        ASSERT_TRUE(file->append(expected.size(), bytes, zeros));
        expected += bytes;
    }
    // Reads through another descriptor, as a leader does for a follower while the log is being written.
    bool hasExpectedContents() {
        return *(*disk->openToRead(path))->read(0, kSize + 1) ==
               expected + std::string(kSize - expected.size(), '\0');
    }

    // In the build directory, because the temporary directory is often in memory.
    std::string path =
        std::filesystem::current_path().string() + "/vivarium-direct-" + std::to_string(::getpid());
    std::unique_ptr<Disk> disk = systemDisk();
    std::unique_ptr<File> file;
    std::string expected;
    std::mt19937 random{std::random_device{}()};
};

TEST_F(DirectAppend, ReadersSeeEveryAppendWhateverItsAlignment) {
    for (const std::size_t size :
         {1U, 4095U, 4096U, 100U, 3996U, 4097U, 45000U, 1044480U, 1U, 3000000U, 7U}) {
        append(size, size % 2 == 0 ? 0 : 300000);
        ASSERT_TRUE(hasExpectedContents()) << size;
    }
}

TEST_F(DirectAppend, ZerosUpToTheEndDoNotLengthenTheFile) {
    append(100, kSize - 100);
    EXPECT_TRUE(hasExpectedContents());
}

TEST_F(DirectAppend, MixesWithOrdinaryReadsAndWrites) {
    append(5000, 8192);
    EXPECT_EQ(*file->read(3, 10), expected.substr(3, 10));
    ASSERT_TRUE(file->write(4500, "changed"));
    expected.replace(4500, 7, "changed");
    append(10, 0);
    EXPECT_TRUE(hasExpectedContents());
}

TEST_F(DirectAppend, ContinuesAFileThatAlreadyHasContents) {
    append(5000, 0);
    file = *disk->open(path);
    append(10, 8192);
    EXPECT_TRUE(hasExpectedContents());
}

} // namespace
} // namespace zk::storage
