#include "lab/user_folder.h"

#include <array>

#include <pwd.h>
#include <unistd.h>

namespace zk::lab {

std::string accountHome() {
    constexpr std::size_t kEntryBytes = 16384;
    std::array<char, kEntryBytes> buffer{};
    passwd entry{};
    passwd* found = nullptr;
    getpwuid_r(geteuid(), &entry, buffer.data(), buffer.size(), &found);
    return found != nullptr && found->pw_dir != nullptr ? found->pw_dir : "";
}

} // namespace zk::lab
