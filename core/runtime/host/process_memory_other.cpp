#include "host/process_memory.h"

namespace zk::host {

std::optional<double> residentMegabytes(int) {
    return std::nullopt;
}

void giveBackFreedMemory() {}

} // namespace zk::host
