#include "scheduling/link_budget.h"

#include <algorithm>

namespace zk::scheduling {

// Batches take time to transmit and to execute, so they may add this much even to a shorter round trip.
static constexpr Duration kBatchDelay = std::chrono::milliseconds(50);

void LinkBudget::restart(std::optional<Duration> roundTrip) {
    shortest_ = roundTrip;
    limit_ = kInitial;
    if (isSlow()) limit_.operations = kMaxRequests; // Each doubling would take a long round trip.
}

// Each member throttles its clients at globalOutstandingLimit divided by the number of the other voters (see
// FollowerZooKeeperServer.getGlobalOutstandingLimit). A quarter of that share is left for other clients.
void LinkBudget::setVoters(std::size_t voters) {
    constexpr std::size_t kDefaultOutstandingLimit = 1000;
    const std::size_t share = kDefaultOutstandingLimit / (voters > 2 ? voters - 1 : 1);
    requestLimit_ = std::clamp<std::size_t>(share * 3 / 4, 1, kMaxRequests);
}

bool LinkBudget::admits(std::size_t bytes) const {
    return requests_ < requestLimit_ && inFlight_.operations < limit_.operations &&
           inFlight_.bytes < (bytes > limit_.bytes ? kMin.bytes : limit_.bytes);
}

LinkBudget::Ticket LinkBudget::sent(LinkLoad load, std::size_t requests) {
    requests_ += requests;
    inFlight_.operations += load.operations;
    inFlight_.bytes += load.bytes;
    return {load, delivered_, requests};
}

void LinkBudget::received(const Ticket& ticket, std::size_t bytes, std::optional<Duration> roundTrip) {
    requests_ -= ticket.requests;
    inFlight_.operations -= ticket.load.operations;
    inFlight_.bytes -= ticket.load.bytes;
    delivered_.operations += ticket.load.operations;
    delivered_.bytes += bytes;
    if (!roundTrip || *roundTrip <= Duration(0)) return;
    if (!shortest_) restart(roundTrip);
    shortest_ = std::min(shortest_.value(), *roundTrip);

    // A limit becomes the amount that the link delivers in the target time. A response that is early does not
    // lower it, because there may have been little to send.
    const auto adapt = [&](std::size_t LinkLoad::* part, Duration target) {
        const double rate = static_cast<double>(delivered_.*part - ticket.deliveredBefore.*part) /
                            static_cast<double>(roundTrip->count());
        const auto ideal = static_cast<std::size_t>(std::clamp(rate * static_cast<double>(target.count()),
                                                               static_cast<double>(kMin.*part),
                                                               static_cast<double>(kMax.*part)));
        // A single pause of the server must not empty the link, so a limit at most halves per round trip.
        std::size_t& limit = limit_.*part;
        if (*roundTrip <= target)
            limit = std::max(limit, ideal);
        else if (ideal < limit)
            limit -= std::min(limit - ideal, (ticket.load.*part + 1) / 2);
    };
    adapt(&LinkLoad::operations, *shortest_ + (isSlow() ? std::max(*shortest_, kBatchDelay) : *shortest_));
    adapt(&LinkLoad::bytes, *shortest_ + kByteDelay);
}

} // namespace zk::scheduling
