#include "host/process_status.h"

#include <cstdlib>
#include <filesystem>
#include <windows.h>

namespace zk::host {

int processId() {
    return static_cast<int>(GetCurrentProcessId());
}

void fillProcessStatus(admin::NodeStatus& status) {
    auto& environment = status.environment;
    char text[256];
    DWORD size = sizeof text;
    if (GetComputerNameA(text, &size)) environment["host.name"] = text;
    size = sizeof text;
    if (GetUserNameA(text, &size)) environment["user.name"] = text;
    environment["os.name"] = "Windows";
    if (const char* const kind = std::getenv("PROCESSOR_ARCHITECTURE")) environment["os.arch"] = kind;
    if (const char* const home = std::getenv("USERPROFILE")) environment["user.home"] = home;
    OSVERSIONINFOA version{}; // the true one, since the programs' manifest names Windows 10
    version.dwOSVersionInfoSize = sizeof version;
    if (GetVersionExA(&version))
        environment["os.version"] =
            std::to_string(version.dwMajorVersion) + "." + std::to_string(version.dwMinorVersion);
    std::error_code failed;
    environment["user.dir"] = std::filesystem::current_path(failed).string();
    MEMORYSTATUSEX memory{};
    memory.dwLength = sizeof memory;
    if (GlobalMemoryStatusEx(&memory)) {
        constexpr unsigned long long megabyte = 1024 * 1024;
        environment["os.memory.free"] = std::to_string(memory.ullAvailPhys / megabyte) + "MB";
        environment["os.memory.max"] = environment["os.memory.total"] =
            std::to_string(memory.ullTotalPhys / megabyte) + "MB";
    }
}

} // namespace zk::host
