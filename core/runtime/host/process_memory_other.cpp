#include "host/process_memory.h"

namespace zk::host {

std::optional<double> residentMegabytes(int) {
    return std::nullopt;
}

void giveBackFreedMemory() {}

std::vector<std::span<std::byte>> programMappings() {
    return {};
}

void releaseMappings(const std::vector<std::span<std::byte>>&) {}

} // namespace zk::host
