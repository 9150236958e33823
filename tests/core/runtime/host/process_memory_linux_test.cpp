#include "host/process_memory.h"

#include <gtest/gtest.h>

#include <memory>
#include <vector>

#include <unistd.h>

#if defined(__has_feature) // Clang does not define the macros of GCC that name its sanitizers.
#if __has_feature(address_sanitizer) || __has_feature(thread_sanitizer)
#define ZK_SANITIZER_HEAP
#endif
#endif

namespace zk::host {
namespace {

TEST(ProcessMemory, WhatWasFreedInTheMidstOfTheHeapGoesBack) {
#if defined(ZK_SANITIZER_HEAP) || defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__) ||           \
    !defined(__GLIBC__)
    GTEST_SKIP() << "another heap";
#endif
    std::vector<std::unique_ptr<char[]>> blocks;
    for (int count = 0; count < 50'000; ++count)
        blocks.push_back(std::make_unique<char[]>(2'000));
    const auto last = std::move(blocks.back());
    blocks.clear();
    const double before = *residentMegabytes(::getpid());
    giveBackFreedMemory();
    EXPECT_LT(*residentMegabytes(::getpid()), before - 60);
}

} // namespace
} // namespace zk::host
