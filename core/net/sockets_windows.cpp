#include "net/stream_impl.h"

#include <windows.h>

namespace zk::net {

const bool kLocalSockets = false;

void keepFromChildren(Stream::Impl::tcp::socket::native_handle_type socket) {
    SetHandleInformation(reinterpret_cast<HANDLE>(static_cast<SOCKET>(socket)), HANDLE_FLAG_INHERIT, 0);
}

// It is allowed as it is, and SO_REUSEADDR would let two servers share a port.
boost::system::error_code allowRestart(Stream::Impl::tcp::acceptor&) {
    return {};
}

boost::system::error_code connectLocally(Stream::Impl::tcp::socket&, const std::string&) {
    return boost::asio::error::operation_not_supported;
}

} // namespace zk::net
