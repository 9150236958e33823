#include "host/apache_server.h"

namespace zk::host {

Result<void> checkNoApacheServer(const config::ServerConfig& /*config*/) {
    return {};
}

} // namespace zk::host
