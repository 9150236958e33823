// How long the window's tests wait for what has to come: as long as a busy machine may take. What has come is
// not waited for any longer.
#pragma once

#include <chrono>

namespace viv::test {

inline constexpr int kPatienceMs = 60000;
inline constexpr std::chrono::milliseconds kPatience{kPatienceMs};

} // namespace viv::test
