#include "net/open_files.h"

namespace zk::net {

void raiseOpenFileLimit() {}

std::optional<std::int64_t> openFileLimit() {
    return {};
}

std::int64_t openFileCount() {
    return 0;
}

} // namespace zk::net
