#include "net/proxy.h"

namespace zk::net {

ProxySettings systemProxies() {
    return {};
}

} // namespace zk::net
