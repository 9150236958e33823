// Adapts the tests' limits on speed to a build with AddressSanitizer.
#pragma once

#ifdef __SANITIZE_ADDRESS__
#define VIV_ADDRESS_SANITIZER
#elif defined(__has_feature) // Clang does not define GCC's macro.
#if __has_feature(address_sanitizer)
#define VIV_ADDRESS_SANITIZER
#endif
#endif

namespace viv::test {

// This build runs the console up to this many times slower than an ordinary one. Multiply a limit on
// processor time by it, and divide a minimum rate by it.
#ifdef VIV_ADDRESS_SANITIZER
inline constexpr int kSlowdown = 5;
#else
inline constexpr int kSlowdown = 1;
#endif

} // namespace viv::test
