#include "tests/ui/seeded/virtual_clock.h"

#include <ctime>
#include <dlfcn.h>

static thread_local std::chrono::milliseconds virtualNow{0}; // It is 0 on threads that use the real clock.

// The program's definition overrides the C library's, also for calls from Qt.
// NOLINTNEXTLINE(readability-identifier-naming)
extern "C" int clock_gettime(clockid_t clock, timespec* time) noexcept {
    static const auto real = reinterpret_cast<decltype(&clock_gettime)>(dlsym(RTLD_NEXT, "clock_gettime"));
    if (clock != CLOCK_MONOTONIC || virtualNow.count() == 0) return real(clock, time);
    time->tv_sec = virtualNow.count() / 1000;
    time->tv_nsec = virtualNow.count() % 1000 * 1'000'000;
    return 0;
}

namespace viv::test {

VirtualClock::VirtualClock() {
    virtualNow = std::chrono::ceil<std::chrono::hours>(std::chrono::steady_clock::now().time_since_epoch());
}

void VirtualClock::advance(std::chrono::milliseconds duration) {
    virtualNow += duration;
    elapsed_ += duration;
}

} // namespace viv::test
