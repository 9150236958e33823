// Resolver: looks a name up on a thread of its own. Asio's has one thread for all names of a loop, so a name
// server that is silent about one of them would hold up the others, and the end of the program.
#pragma once

#include "net/sockets.h"

#include <boost/asio/ip/tcp.hpp>

namespace zk::net {

// The loop's thread; it does not outlive the loop without cancel().
class Resolver {
  public:
    using Endpoints = std::vector<boost::asio::ip::tcp::endpoint>;
    using Found = std::function<void(const boost::system::error_code&, Endpoints)>;

    explicit Resolver(Loop& loop) : loop_(loop) {}
    ~Resolver() { cancel(); }
    // `found` comes once, in a later turn, and not after cancel(). Errors: those of getaddrinfo, which also
    // bounds how long the thread lives; that of a system which gives no more threads.
    void resolve(const std::string& host, std::uint16_t port, Found found);
    void cancel();

  private:
    struct Question;
    Loop& loop_;
    std::shared_ptr<Question> question_;
};

} // namespace zk::net
