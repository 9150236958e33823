// A Channel sends four-letter words and AdminServer commands to one member, one at a time. Use it on the
// loop's thread. Destroying it cancels the command that is in progress.
#pragma once

#include "monitor/exchange.h"

namespace zk::monitor {

class Channel {
  public:
    // Is called once, in a later turn of the loop. It may send the next command or destroy the channel.
    using Done = Exchange::Done;

    Channel(std::shared_ptr<Access> access, client::Address member);

    void sendWord(std::string_view word, Done done);
    // Sends a GET request, with TLS if the connection uses TLS. The response's text is the body. An HTTP
    // status other than 200 is a failure, and so is an AdminServer that belongs to another member on the same
    // host.
    void sendAdmin(std::uint16_t port, const std::string& command, Done done);

    // Commands go to the IP address that responded first, because a name can have several servers. After this
    // call, the name is resolved again.
    void forgetIp() { ip_.clear(); }
    const std::string& ip() const { return ip_; }

  private:
    void exchange(const client::Address& server, std::string request, Done done);
    void get(std::uint16_t port, const std::string& command, Done done);

    const std::shared_ptr<Access> access_;
    const client::Address member_;
    std::string ip_;
    bool ownsAdminServer_ = false; // True once the AdminServer is known to be this member's.
    std::unique_ptr<Exchange> exchange_;
};

} // namespace zk::monitor
