// Connects clients through the system proxy. ZooKeeper does not use HTTP, so only a SOCKS proxy applies, as
// with Java's `useSystemProxies`. Servers always connect to each other directly.
#pragma once

#include "client/client.h"
#include "net/sockets.h"

#include <optional>

namespace zk::net {

// Proxy settings in the format of Windows Internet Settings.
struct ProxySettings {
    std::string servers;    // "http=web:3128;socks=gate:1080"
    std::string exceptions; // "*.example.org;10.*;<local>", where <local> matches names without a dot
};
// Returns the user's active settings. They are empty except on Windows. May be called on any thread.
ProxySettings systemProxies();

// Returns the SOCKS proxy for this host, or nothing for a direct connection. Loopback is always direct.
std::optional<client::Address> proxyFor(const std::string& host, const ProxySettings& settings);

// Opens a client connection, through the proxy if one applies. It uses SOCKS 5 without authentication
// (RFC 1928), and the proxy resolves the host name. `done` is called once. Destroying the object cancels the
// attempt. Use it on the loop's thread.
class ClientDial : StreamUser {
  public:
    ClientDial(Loop& loop, client::Address server, Duration patience, Dial::Done done, std::size_t turn = 0,
               const ProxySettings& settings = systemProxies());

  private:
    void startHandshake(std::unique_ptr<Stream> stream);
    void received(std::string_view bytes) override;
    void lost(const Sentence& why) override;
    void fail(const boost::system::error_code& code, const Sentence& why);
    void finish(Result<std::unique_ptr<Stream>> result);

    const client::Address server_;
    const std::optional<client::Address> proxy_;
    Dial::Done done_;
    Timer deadline_;
    std::string in_, out_;
    bool asked_ = false; // True once the CONNECT request has been sent.
    std::unique_ptr<Dial> dial_;
    std::unique_ptr<Stream> stream_;
};

} // namespace zk::net
