// What a process of this machine keeps in memory, as the system tells it.
#pragma once

#include <optional>

namespace zk::host {

// Megabytes (2^20 bytes) that the process has resident; null where there is no such process, or the system
// does not tell.
std::optional<double> residentMegabytes(int pid);

// Gives the system what this process has freed and its heap still keeps, where heaps do so. All threads that
// ask for memory wait meanwhile: some milliseconds for a hundred megabytes.
void giveBackFreedMemory();

} // namespace zk::host
