#include "local/command_lock.h"

#include "base/bytes.h"
#include "base/digest.h"
#include "lab/user_folder.h"

#include <chrono>
#include <thread>

namespace zk::local {

CommandLock awaitCommandLock(const std::string& directory) {
    constexpr std::chrono::minutes kTimeout{2};
    constexpr std::chrono::milliseconds kRetryInterval{10};

    // The locks are never deleted, so one byte of the digest limits their number to 256.
    const std::string place =
        lab::userFolder() + "/command-locks/" + toHex(messageDigest("SHA-256", directory).substr(0, 1));
    const auto disk = storage::privateDisk();
    if (lab::userFolder().empty() || !disk->makeDirectories(place)) return nullptr;

    const auto until = std::chrono::steady_clock::now() + kTimeout;
    for (; std::chrono::steady_clock::now() < until; std::this_thread::sleep_for(kRetryInterval)) {
        auto lock = disk->lock(place);
        if (lock) return std::move(*lock);
        if (lock.error().code != storage::Errc::Locked) break;
    }
    return nullptr;
}

} // namespace zk::local
