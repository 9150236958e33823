#include "local/held_ports.h"

#include "net/stream_impl.h"

#include <boost/asio/ip/udp.hpp>

namespace zk::local {

namespace {
// The listen backlog. If it is full, a connection attempt is dropped and retried only after a second, so a
// server that starts with the others would miss their election.
constexpr int kListenBacklog = 128;
} // namespace

struct HeldPorts::Claim {
    Claim(net::Loop& loop, std::uint16_t port) : socket(loop.context()) {
        socket.open(boost::asio::ip::udp::v4(), error);
        if (error) return;
        net::keepFromChildren(boost::asio::ip::tcp::socket::native_handle_type(socket.native_handle()));
        socket.bind({boost::asio::ip::address_v4::loopback(), port}, error);
    }
    boost::asio::ip::udp::socket socket;
    boost::system::error_code error;
};

bool HeldPorts::claim(const std::string& host, std::uint16_t port) {
    const std::lock_guard lock(mutex_);
    auto socket = claimed_.contains(port) ? claimed_[port] : std::make_shared<Claim>(loop_, port);
    if (socket->error == boost::asio::error::address_in_use || !net::portIsFree(host, port)) return false;

    claimed_[port] = std::move(socket);
    return true;
}

void HeldPorts::keepOnlyClaims(std::uint16_t first, int count) {
    const std::lock_guard lock(mutex_);
    std::erase_if(claimed_,
                  [&](const auto& claim) { return claim.first < first || claim.first >= first + count; });
}

bool HeldPorts::hold(const std::string& host, std::uint16_t port) {
    if (!claim(host, port)) return false;

    const std::lock_guard lock(mutex_);
    auto listener = net::Listener::open(loop_, host, port, kListenBacklog, Core::tr("port"));
    if (!listener) return false; // Another process took the port first.
    return held_.emplace(port, std::move(*listener)).second;
}

void HeldPorts::release(const config::ServerConfig& server) {
    const std::lock_guard lock(mutex_);
    held_.erase(server.client.port);
    if (server.secureClient) held_.erase(server.secureClient->port);
    if (!server.self || !server.servers.contains(*server.self)) return;
    const config::Server& own = server.servers.at(*server.self);
    held_.erase(own.quorum.port);
    held_.erase(own.election.port);
}

} // namespace zk::local
