#include "storage/full_sync_posix.h"

#include <gtest/gtest.h>

namespace zk::storage {
namespace {

auto failingWith(int code) {
    return [code] {
        errno = code;
        return -1;
    };
}

TEST(FullSync, FallsBackIfTheFileSystemDoesNotSupportIt) {
    for (const int code : {ENOTSUP, ENOTTY, EINVAL}) {
        EXPECT_EQ(syncWithFallback(failingWith(code), [] { return 0; }), 0) << code;
        EXPECT_EQ(syncWithFallback(failingWith(code), failingWith(ENOSPC)), -1);
        EXPECT_EQ(errno, ENOSPC);
    }
}

TEST(FullSync, DoesNotHideAnIoError) {
    EXPECT_EQ(syncWithFallback(failingWith(EIO), [] { return 0; }), -1);
    EXPECT_EQ(errno, EIO);
}

TEST(FullSync, IsEnoughIfItSucceeds) {
    errno = ENOTSUP;
    EXPECT_EQ(syncWithFallback([] { return 0; }, failingWith(EIO)), 0);
}

} // namespace
} // namespace zk::storage
