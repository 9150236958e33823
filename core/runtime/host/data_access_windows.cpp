#include "host/data_access.h"

namespace zk::host {

// The files inherit the permissions of their folder, which a start does not change.
Sentence dataAccessWarning(const std::string& /*directory*/) {
    return {};
}

} // namespace zk::host
