#include "host/process_status.h"

#include "net/open_files.h"

#include <filesystem>
#include <pwd.h>
#include <sys/utsname.h>
#include <unistd.h>

namespace zk::host {

namespace {

std::string megabytes(long pages) {
    return std::to_string(static_cast<long long>(pages) * sysconf(_SC_PAGESIZE) / (1024 * 1024)) + "MB";
}

std::map<std::string, std::string> userEnvironment() {
    passwd entry{}, *user = nullptr;
    char texts[4096];
    if (getpwuid_r(getuid(), &entry, texts, sizeof texts, &user) != 0 || user == nullptr) return {};
    return {{"user.name", user->pw_name}, {"user.home", user->pw_dir}};
}

} // namespace

int processId() {
    return getpid();
}

void fillProcessStatus(admin::NodeStatus& status) {
    auto& environment = status.environment;
    utsname system{};
    if (uname(&system) == 0) {
        environment["host.name"] = system.nodename;
        environment["os.name"] = system.sysname;
        environment["os.arch"] = system.machine;
        environment["os.version"] = system.release;
    }
    static const auto user = userEnvironment(); // The lookup reads files, so only the first call does it.
    environment.insert(user.begin(), user.end());
    std::error_code failed;
    environment["user.dir"] = std::filesystem::current_path(failed).string();
#ifdef _SC_AVPHYS_PAGES
    environment["os.memory.free"] = megabytes(sysconf(_SC_AVPHYS_PAGES));
#endif
    environment["os.memory.max"] = environment["os.memory.total"] = megabytes(sysconf(_SC_PHYS_PAGES));
    status.maxFiles = net::openFileLimit().value_or(status.maxFiles);
    status.openFiles = net::openFileCount();
}

} // namespace zk::host
