#include "host/process_memory.h"

#include <cstdio>
#include <fstream>
#include <string>

#include <malloc.h>
#include <sys/mman.h>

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

// A mapping with anonymous pages has been modified, by relocations or by a debugger, and must be kept.
std::vector<std::span<std::byte>> programMappings() {
    std::vector<std::span<std::byte>> mappings;
    std::span<std::byte> candidate;
    std::ifstream smaps("/proc/self/smaps");
    for (std::string line; std::getline(smaps, line);) {
        void *begin = nullptr, *end = nullptr;
        char access[5] = {};
        unsigned long inode = 0, kilobytes = 0;
        if (std::sscanf(line.c_str(), "%p-%p %4s %*s %*s %lu", &begin, &end, access, &inode) == 4) {
            candidate = {};
            if (inode != 0 && access[1] != 'w')
                candidate = {static_cast<std::byte*>(begin), static_cast<std::byte*>(end)};
        } else if (std::sscanf(line.c_str(), "Anonymous: %lu", &kilobytes) == 1 && kilobytes > 0) {
            candidate = {};
        } else if (std::sscanf(line.c_str(), "Swap: %lu", &kilobytes) == 1 && kilobytes == 0 &&
                   !candidate.empty()) {
            mappings.push_back(candidate);
        }
    }
    return mappings;
}

void releaseMappings(const std::vector<std::span<std::byte>>& mappings) {
    for (const std::span<std::byte> mapping : mappings)
        ::madvise(mapping.data(), mapping.size(), MADV_DONTNEED);
}

} // namespace zk::host
