#include "net/stream_impl.h"

#include <windows.h>

namespace zk::net {

const bool kLocalSockets = false;
const char* const kHostsFile = "C:\\Windows\\System32\\drivers\\etc\\hosts";
const bool kAllowsOverlappingListeners = true;

Sentence deniedPortAdvice() {
    return Core::tr("Hyper-V, WSL or Docker may have reserved the port. Choose one outside the ranges that "
                    "\"netsh interface ipv4 show excludedportrange protocol=tcp\" lists.");
}

Sentence withNoRouteAdvice(const Sentence& cause) {
    return cause;
}

// The declarations of SIO_TCP_INITIAL_RTO are repeated here, because older MinGW headers lack them.
void reportRefusalAtOnce(Stream::Impl::tcp::socket& socket) {
    constexpr DWORD initialRto = _WSAIOW(IOC_VENDOR, 17);
    struct {
        USHORT roundTripMs = 0xffff;        // Unspecified.
        UCHAR maxSynRetransmissions = 0xfe; // None.
    } parameters;
    DWORD returned = 0;
    WSAIoctl(socket.native_handle(), initialRto, &parameters, sizeof parameters, nullptr, 0, &returned,
             nullptr, nullptr);
}

void setRetransmissionTimeout(Stream::Impl::tcp::socket& socket, std::chrono::seconds timeout) {
    constexpr int maxRetransmissionTime = 5; // TCP_MAXRT, which older MinGW headers lack.
    const auto seconds = static_cast<DWORD>(timeout.count());
    ::setsockopt(socket.native_handle(), IPPROTO_TCP, maxRetransmissionTime,
                 reinterpret_cast<const char*>(&seconds), sizeof seconds);
}

void keepFromChildren(Stream::Impl::tcp::socket::native_handle_type socket) {
    SetHandleInformation(reinterpret_cast<HANDLE>(static_cast<SOCKET>(socket)), HANDLE_FLAG_INHERIT, 0);
}

// Windows allows rebinding after a restart by default. SO_REUSEADDR would let two servers share a port.
boost::system::error_code allowRestart(Stream::Impl::tcp::acceptor&) {
    return {};
}

boost::system::error_code connectLocally(Stream::Impl::tcp::socket&, const std::string&) {
    return boost::asio::error::operation_not_supported;
}

} // namespace zk::net
