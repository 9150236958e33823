#include "net/stream_impl.h"

#include <boost/asio/local/stream_protocol.hpp>

#include <algorithm>
#include <climits>

#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>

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

void setRetransmissionTimeout([[maybe_unused]] Stream::Impl::tcp::socket& socket,
                              [[maybe_unused]] std::chrono::seconds timeout) {
#if defined(TCP_USER_TIMEOUT)
    const auto ms = static_cast<int>(std::min<std::int64_t>(timeout.count() * 1000, INT_MAX));
    ::setsockopt(socket.native_handle(), IPPROTO_TCP, TCP_USER_TIMEOUT, &ms, sizeof ms);
#elif defined(TCP_RXT_CONNDROPTIME)
    const auto seconds = static_cast<int>(timeout.count());
    ::setsockopt(socket.native_handle(), IPPROTO_TCP, TCP_RXT_CONNDROPTIME, &seconds, sizeof seconds);
#endif
}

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
