// Resolves a host name on its own thread. Asio's resolver uses one thread for all lookups of a loop, so one
// lookup that hangs would delay the others, and the program's exit.
#pragma once

#include "net/pending_result.h"
#include "net/sockets.h"

#include <boost/asio/ip/tcp.hpp>

namespace zk::net {

// Use it on the loop's thread. Cancel or destroy it before the loop is destroyed.
class Resolver {
  public:
    using Endpoints = std::vector<boost::asio::ip::tcp::endpoint>;
    using Found = std::function<void(const boost::system::error_code&, Endpoints)>;

    explicit Resolver(Loop& loop) : loop_(loop) {}
    ~Resolver() { cancel(); }
    // Calls `found` once, in a later turn of the loop, unless cancel() is called first. It fails if
    // getaddrinfo fails or no thread can be created. The thread lives until getaddrinfo returns.
    void resolve(const std::string& host, std::uint16_t port, Found found);
    // Works like resolve(), for a reverse lookup. The name is empty if there is none or the lookup fails.
    void resolveAddress(const std::string& address, std::function<void(const std::string& name)> found);
    void cancel();

  private:
    struct Answer;
    void start(std::function<Answer()> lookUp, std::function<void(Answer)> found);

    Loop& loop_;
    std::shared_ptr<PendingResult<Answer>> pending_;
};

} // namespace zk::net
