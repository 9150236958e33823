#include "net/open_files.h"

#include <algorithm>
#include <filesystem>

#include <sys/resource.h>

namespace zk::net {

void raiseOpenFileLimit() {
#if defined(__APPLE__)
    constexpr rlim_t kHighest = 10240; // OPEN_MAX. macOS refuses more, whatever the hard limit is.
#else
    constexpr rlim_t kHighest = 1 << 20;
#endif
    rlimit files{};
    if (getrlimit(RLIMIT_NOFILE, &files) != 0) return;
    files.rlim_cur = std::max(files.rlim_cur, std::min(files.rlim_max, kHighest));
    (void)setrlimit(RLIMIT_NOFILE, &files); // If this fails, the previous limit is still respected.
}

std::optional<std::int64_t> openFileLimit() {
    rlimit files{};
    if (getrlimit(RLIMIT_NOFILE, &files) != 0 || files.rlim_cur == RLIM_INFINITY) return {};
    return static_cast<std::int64_t>(files.rlim_cur);
}

std::int64_t openFileCount() {
    std::error_code failed;
    std::int64_t count = 0;
    for (auto entry = std::filesystem::directory_iterator("/dev/fd", failed);
         !failed && entry != std::filesystem::directory_iterator(); entry.increment(failed))
        ++count;
    return count > 0 ? count - 1 : 0; // The listing itself uses one.
}

} // namespace zk::net
