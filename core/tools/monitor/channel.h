// A Channel sends four-letter words and AdminServer commands to one member, one at a time. Use it on the
// loop's thread. Destroying it cancels the command that is in progress.
#pragma once

#include "base/result.h"
#include "health/monitor.h"
#include "monitor/exchange.h"

namespace zk::monitor {

// Returns what to check if an AdminServer cannot be used, in whole sentences.
Sentence adminServerAdvice(const health::AdminTransport& transport, const client::Options& connection);

class Channel {
  public:
    // Done is called once, in a later turn of the loop. It may send the next command or destroy the channel.
    using Done = Exchange::Done;

    // The fields of `transport` that are set override those of Access::adminTransport.
    Channel(std::shared_ptr<Access> access, client::Address member, health::AdminTransport transport = {});

    void sendWord(std::string_view word, Done done);
    // Sends a GET request. The response's text is the body. An HTTP status other than 200 is a failure, and
    // so is an AdminServer that belongs to another member on the same host.
    void sendAdmin(std::uint16_t port, const std::string& command, Done done);
    // Reads the version of the AdminServer that would receive the command. `done` receives an error if the
    // command must not be sent. The message has whole sentences. `done` is called like `Done`.
    void checkVersion(const health::Command& command, std::function<void(Result<void>)> done);

    // Commands go to the IP address that responded first, because a name can have several servers. After this
    // call, the name is resolved again.
    void forgetIp() { ip_.clear(); }
    const std::string& ip() const { return ip_; }
    // Returns the time of the fastest command that has received a response, including its connection.
    std::optional<Duration> roundTrip() const { return roundTrip_; }

  private:
    health::AdminTransport transport() const;
    bool isOwnConfiguration(std::string_view json) const;
    void exchange(const client::Address& server, const health::AdminTransport* admin, std::string request,
                  Done done);
    void get(std::uint16_t port, const std::string& command, Done done);

    const std::shared_ptr<Access> access_;
    const client::Address member_;
    const health::AdminTransport transport_;
    std::string ip_;
    std::optional<Duration> roundTrip_;
    bool ownsAdminServer_ = false; // True once the AdminServer is known to be this member's.
    std::unique_ptr<Exchange> exchange_;
};

} // namespace zk::monitor
