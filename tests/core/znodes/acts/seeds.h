// Repeats a randomised test. To run more seeds, set VIV_SEEDS.
#pragma once

#include <gtest/gtest.h>

#include <cstdlib>
#include <functional>

namespace zk::acts {

// Runs the seeds from 1 to `count`, and stops at the first that fails.
inline void forEachSeed(const std::function<void(std::uint64_t seed)>& run, std::uint64_t count = 40) {
    const char* const given = std::getenv("VIV_SEEDS");
    for (std::uint64_t seed = 1; seed <= (given != nullptr ? std::stoull(given) : count); ++seed) {
        SCOPED_TRACE(testing::Message() << "seed " << seed);
        run(seed);
        if (testing::Test::HasFailure()) return;
    }
}

} // namespace zk::acts
