// The way of clients through the system's proxy. ZooKeeper's protocol is no HTTP, so of a system's proxies
// only that for SOCKS counts, as with Java's `useSystemProxies`. Servers call one another directly.
#pragma once

#include "client/client.h"
#include "net/sockets.h"

#include <optional>

namespace zk::net {

// As Windows keeps them among its Internet Settings.
struct ProxySettings {
    std::string servers;    // "http=web:3128;socks=gate:1080"
    std::string exceptions; // "*.example.org;10.*;<local>"; the last are the names without a dot
};
// What this user has turned on now; empty on other systems than Windows. Any thread.
ProxySettings systemProxies();

// The SOCKS proxy that leads to this host. Nothing: it is called directly, as this machine always is.
std::optional<client::Address> proxyFor(const std::string& host, const ProxySettings& settings);

// A client's Dial: through the proxy where there is one for this server, with SOCKS 5 and no login
// (RFC 1928). The proxy then looks the name up. Reports once; destroying it gives it up. The loop's thread.
class ClientDial : StreamUser {
  public:
    ClientDial(Loop& loop, client::Address server, Duration patience, Dial::Done done, std::size_t turn = 0,
               const ProxySettings& settings = systemProxies());

  private:
    void greet(std::unique_ptr<Stream> stream);
    void received(std::string_view bytes) override;
    void lost(const Sentence& why) override;
    void finish(Result<std::unique_ptr<Stream>> result);

    const client::Address server_;
    const std::optional<client::Address> proxy_;
    Dial::Done done_;
    Timer deadline_;
    std::string in_, out_;
    bool asked_ = false; // for the server
    std::unique_ptr<Dial> dial_;
    std::unique_ptr<Stream> stream_;
};

} // namespace zk::net
