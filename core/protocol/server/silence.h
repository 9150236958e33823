// SilenceDetector finds out whether the client of a paused connection is still sending. Bytes that were
// already waiting in the socket are no sign of life. But if no new bytes arrive, the socket may merely be
// full, so the client counts as silent only after the socket has been emptied. It is not thread-safe.
#pragma once

#include "server/node.h"

#include <algorithm>

namespace zk::server {

class SilenceDetector {
  public:
    // Records the current state of the socket. Bytes count as having arrived when this call first sees them.
    void update(Instant now, const SocketInput& input) {
        const std::uint64_t arrived = input.read + input.waiting;
        if (std::exchange(arrived_, arrived) != arrived) arrivedAt_ = now;
        emptySince_ = input.waiting == 0 ? std::min(emptySince_, now) : kNever;
        now_ = now;
    }

    // Returns true if a ping is overdue. Clients send one after at most a third of the session timeout.
    bool isPingOverdue(Duration timeout) const { return now_ - arrivedAt_ >= timeout / 3; }

    // Returns true if the client has missed two pings, although the socket has had room for a while.
    bool isSilent(Duration timeout) const {
        return now_ - arrivedAt_ >= timeout * 2 / 3 && emptySince_ <= now_ - timeout / 6;
    }

  private:
    std::uint64_t arrived_ = 0;
    Instant now_{}, arrivedAt_{}, emptySince_ = kNever;
};

} // namespace zk::server
