// Another program, such as a virus scanner, has a server's file open for a moment.
#include "storage/disk.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <future>

#include <windows.h>

namespace zk::storage {
namespace {

class ScannedFile : public testing::Test {
  protected:
    void SetUp() override {
        std::ofstream(file) << "1";
        std::ofstream(draft) << "2";
        scanner =
            CreateFileA(file.c_str(), GENERIC_READ, FILE_SHARE_READ, nullptr, OPEN_EXISTING, 0, nullptr);
        ASSERT_NE(scanner, INVALID_HANDLE_VALUE);
    }
    void TearDown() override {
        release();
        std::filesystem::remove(file);
        std::filesystem::remove(draft);
    }
    void release() {
        if (scanner != INVALID_HANDLE_VALUE) CloseHandle(std::exchange(scanner, INVALID_HANDLE_VALUE));
    }
    // The operation must still be in progress after the file was held for 200 ms, and then succeed.
    void expectSuccessAfterRelease(const std::function<Result<void>()>& operation) {
        auto result = std::async(std::launch::async, operation);
        EXPECT_EQ(result.wait_for(std::chrono::milliseconds(200)), std::future_status::timeout);
        release();
        EXPECT_TRUE(result.get());
    }

    const std::string file = testing::TempDir() + "currentEpoch." + std::to_string(GetCurrentProcessId());
    const std::string draft = file + ".tmp";
    const std::unique_ptr<Disk> disk = systemDisk();
    HANDLE scanner = INVALID_HANDLE_VALUE;
};

TEST_F(ScannedFile, IsReplacedOnceItIsReleased) {
    expectSuccessAfterRelease([this] { return disk->rename(draft, file); });
    EXPECT_EQ(std::ifstream(file).get(), '2');
}

TEST_F(ScannedFile, IsRemovedOnceItIsReleased) {
    expectSuccessAfterRelease([this] { return disk->remove(file); });
    EXPECT_FALSE(std::filesystem::exists(file));
}

TEST_F(ScannedFile, CausesAnErrorIfItIsNeverReleased) {
    EXPECT_FALSE(disk->rename(draft, file));
}

} // namespace
} // namespace zk::storage
