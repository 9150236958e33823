// What a process of this machine keeps in memory, as the system tells it.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <vector>

namespace zk::host {

// Megabytes (2^20 bytes) that the process has resident; null where there is no such process, or the system
// does not tell.
std::optional<double> residentMegabytes(int pid);

// Gives the system what this process has freed and its heap still keeps, where heaps do so. All threads that
// ask for memory wait meanwhile: some milliseconds for a hundred megabytes.
void giveBackFreedMemory();

// Returns the address ranges in which this process maps the unmodified code and constants of the program and
// its libraries. The list is empty on systems other than Linux. Call it before starting any thread, so that
// it contains no temporary mapping.
std::vector<std::span<std::byte>> programMappings();

// Removes these ranges from the resident memory of the process. They stay valid: a page that is used again
// is mapped again from the system's file cache.
void releaseMappings(const std::vector<std::span<std::byte>>& mappings);

} // namespace zk::host
