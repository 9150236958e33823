// AddressCheck finds out whether an address leads to one server. Each four-letter word needs a connection of
// its own, and no response has both a server's ID and its state, so a load balancer can mix up servers.
//
// The check repeats srvr. One server keeps its role, and its count of received packets never falls. This is
// strong evidence but no proof, because a load balancer can choose one server many times by chance.
// The class performs no I/O. Use one object for each address, on one thread.
#pragma once

#include "health/sample.h"

namespace zk::health {

class AddressCheck {
  public:
    // A load balancer that chooses at random among three servers rarely gives this many fitting responses.
    static constexpr int kRepeats = 10;

    // Records a poll's response to srvr, which `sample` holds, and sets Sample::otherServer.
    void takeStatus(Sample& sample);
    // Returns true if the poll must end with another srvr. That is the case until the address has passed the
    // check, and again after a response that does not continue the previous one.
    bool needsRepeat(const Sample& sample) const;
    // Records the response to that srvr, which is empty if there was none. Sets Sample::mixed if it
    // contradicts the earlier ones, and Sample::singleServer after the last repeat.
    void takeRepeat(std::string_view response, Sample& sample);

  private:
    // Records the response, and returns true if the same server can have sent the previous one.
    bool continues(const Sample& status);

    std::optional<State> state_; // These two are from the latest response of a serving server.
    std::optional<double> received_;
    bool passed_ = false;
    int repeatsLeft_ = 0;
};

} // namespace zk::health
