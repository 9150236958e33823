#include "net/stream_impl.h"

#include <boost/asio/local/stream_protocol.hpp>

#include <fcntl.h>

namespace zk::net {

const bool kLocalSockets = true;
const char* const kHostsFile = "/etc/hosts";
#if defined(__linux__)
const bool kAllowsOverlappingListeners = false;
#else
const bool kAllowsOverlappingListeners = true;
#endif

Sentence deniedPortAdvice() {
    return Core::tr("Choose a port of 1024 or above.");
}

Sentence withNoRouteAdvice(const Sentence& cause) {
#if defined(__APPLE__)
    return Core::tr("%1; check that System Settings > Privacy & Security > Local Network allows this program",
                    cause);
#else
    return cause;
#endif
}

void reportRefusalAtOnce(Stream::Impl::tcp::socket&) {}

void keepFromChildren(Stream::Impl::tcp::socket::native_handle_type socket) {
    ::fcntl(socket, F_SETFD, FD_CLOEXEC);
}

boost::system::error_code allowRestart(Stream::Impl::tcp::acceptor& acceptor) {
    boost::system::error_code error;
    acceptor.set_option(Stream::Impl::tcp::acceptor::reuse_address(true), error);
    return error;
}

boost::system::error_code connectLocally(Stream::Impl::tcp::socket& socket, const std::string& path) {
    boost::system::error_code error;
    boost::asio::local::stream_protocol::socket local(socket.get_executor());
    local.connect(path, error);
    if (!error) socket.assign(Stream::Impl::tcp::v4(), local.release(), error);
    return error;
}

} // namespace zk::net
