#include "host/data_access.h"

#include <sys/stat.h>
#include <unistd.h>

namespace zk::host {

Sentence dataAccessWarning(const std::string& directory) {
    const std::string data = directory + "/version-2";
    struct stat status{};
    const bool admitsOthers = ::stat((data + "/..").c_str(), &status) == 0 && (status.st_mode & S_IRWXO) != 0;
    if (directory.empty() || !admitsOthers || ::stat(data.c_str(), &status) != 0) return {};

    const bool canChangeMode = ::geteuid() == 0 || ::geteuid() == status.st_uid;
    if (!canChangeMode || (status.st_mode & S_IRWXO) == 0) return {};
    return Core::tr("starting the server makes %1 unreadable for other users; add backup users to its group",
                    data);
}

} // namespace zk::host
