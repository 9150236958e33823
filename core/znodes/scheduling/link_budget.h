// LinkBudget decides how much the bulk operations of one session may have in flight. It has three limits:
//
// - Requests are limited to a part of the server's queue, which protects it even if the server stalls.
// - Operations, of which a batch has many, are limited so that the latency roughly doubles. A distant server
//   therefore gets many, and a nearby or busy one gets few.
// - Bytes are limited so that an interactive request on the same connection waits for about kByteDelay.
//
// The last two limits follow the measured throughput. The class has no clock, and is not thread-safe.
#pragma once

#include "base/time.h"

#include <optional>

namespace zk::scheduling {

// The size of one or more requests. The bytes are those of the request or the response, whichever is larger.
struct LinkLoad {
    std::size_t operations = 0, bytes = 0;
};

class LinkBudget {
  public:
    // This is half of the default globalOutstandingLimit of a standalone Apache server.
    static constexpr std::size_t kMaxRequests = 500;
    // This limit applies while the size of the ensemble is unknown. It is safe for up to seven voters.
    static constexpr std::size_t kCautiousRequests = 150;
    static constexpr LinkLoad kMin{128, 16 << 10}, kInitial{128, 64 << 10}, kMax{4000, 4 << 20};
    static constexpr Duration kByteDelay = std::chrono::milliseconds(250);
    // Below this round-trip time, single requests are fast enough, and they delay other clients less.
    static constexpr Duration kSlowRoundTrip = std::chrono::milliseconds(10);

    // A Ticket describes a request in flight.
    struct Ticket {
        LinkLoad load, deliveredBefore;
        std::size_t requests = 1;
    };

    // Forgets the measurements. `roundTrip` is the session's latest one, if it has any.
    void restart(std::optional<Duration> roundTrip);
    // Adapts the limit on requests to the size of the ensemble, which is 0 for a standalone server.
    void setVoters(std::size_t voters);
    // Returns true if a request of this size may be sent. One that exceeds the limit travels almost alone.
    bool admits(std::size_t bytes) const;
    // Counts a load as in flight. The server receives it as this number of requests.
    Ticket sent(LinkLoad load, std::size_t requests = 1);
    // Ends a request, and adapts the limits to its actual size and its round-trip time, if that is known.
    void received(const Ticket& ticket, std::size_t bytes, std::optional<Duration> roundTrip);

    // Returns true if batching is worthwhile.
    bool isSlow() const { return shortest_ && *shortest_ >= kSlowRoundTrip; }
    const LinkLoad& limit() const { return limit_; }
    std::size_t requestsInFlight() const { return requests_; }

  private:
    LinkLoad limit_ = kInitial, inFlight_, delivered_;
    std::size_t requests_ = 0, requestLimit_ = kCautiousRequests;
    std::optional<Duration> shortest_; // The shortest round trip approximates that of an idle link.
};

} // namespace zk::scheduling
