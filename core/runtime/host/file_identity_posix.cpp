#include "host/file_identity.h"

#include <sys/stat.h>

namespace zk::host {

std::optional<FileIdentity> identityOf(const std::string& path) {
    struct stat status{};
    if (::stat(path.c_str(), &status) != 0) return std::nullopt;
    return FileIdentity{static_cast<std::uint64_t>(status.st_dev), static_cast<std::uint64_t>(status.st_ino)};
}

} // namespace zk::host
