#include "host/process_memory.h"

#include <fstream>
#include <string>

#include <malloc.h>

namespace zk::host {

std::optional<double> residentMegabytes(int pid) {
    std::ifstream status("/proc/" + std::to_string(pid) + "/status");
    for (std::string word; status >> word;) {
        double kilobytes = 0;
        if (word == "VmRSS:" && status >> kilobytes) return kilobytes / 1024;
    }
    return std::nullopt;
}

void giveBackFreedMemory() {
#if defined(__GLIBC__)
    ::malloc_trim(0);
#endif
}

} // namespace zk::host
