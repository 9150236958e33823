#include "viv/container/entry_point.h"

#include <iostream>

namespace zk::viv::container {

int runEntryPoint(char**) {
    std::cerr << "The container's entry point is supported only on Linux.\n";
    return 1;
}

void reapOrphans() {}

} // namespace zk::viv::container
