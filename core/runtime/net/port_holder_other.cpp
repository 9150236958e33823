#include "net/port_holder.h"

namespace zk::net {

Sentence portHolder(std::uint16_t) {
    return {};
}

} // namespace zk::net
