// LabDialer opens the sessions of one lab. They dial only the ports on which its servers are running, so they
// never reach another server that has taken the port of a stopped one. It may be used on any thread.
#pragma once

#include "ensemble/restrictable_dialer.h"

#include <cstdint>
#include <memory>
#include <set>

namespace viv {

class LabDialer : public zk::ensemble::Dialer {
  public:
    // If `next` is not a RestrictableDialer, it uses no real ports, and its sessions are not restricted.
    // `opened` is called on any thread with the ID of a session whenever it has connected.
    using SessionListener = std::function<void(zk::SessionId session)>;
    explicit LabDialer(std::shared_ptr<zk::ensemble::Dialer> next, SessionListener opened = {});

    // Returns that function, for the sessions that the console opens without this dialer.
    const SessionListener& sessionListener() const { return opened_; }

    // Sets the client ports of the running servers. At first there are none.
    void setPorts(std::set<std::uint16_t> ports);
    bool hasPort(std::uint16_t port) const;
    // Returns a filter that accepts the ports that are set when it is called. It may outlive this dialer.
    zk::ensemble::AddressFilter filter() const;

    std::shared_ptr<Connection> dial(zk::client::Options options,
                                     std::function<void(const zk::client::Status&)> onStatus) override;

  private:
    struct Ports;

    const std::shared_ptr<zk::ensemble::Dialer> next_;
    const SessionListener opened_;
    const std::shared_ptr<Ports> ports_; // A closing session may outlive this dialer.
};

} // namespace viv
