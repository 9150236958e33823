// A RestrictableDialer can keep a session away from some of its addresses. A lab needs that, because another
// server may listen on the port of one that is stopped.
#pragma once

#include "ensemble/ensemble.h"

namespace zk::ensemble {

// Returns true if the address may be dialled now. It is called on the dialer's thread before each attempt,
// and whenever data arrives: a connection to an address that it rejects is dropped.
using AddressFilter = std::function<bool(const client::Address&)>;

class RestrictableDialer : public Dialer {
  public:
    // Like dial(), but an attempt to connect to an address that `mayDial` rejects fails without sending
    // anything. The session stays open, and keeps trying. A null filter accepts every address.
    virtual std::shared_ptr<Connection> dialOnly(AddressFilter mayDial, client::Options options,
                                                 std::function<void(const client::Status&)> onStatus) = 0;

    std::shared_ptr<Connection> dial(client::Options options,
                                     std::function<void(const client::Status&)> onStatus) final {
        return dialOnly(nullptr, std::move(options), std::move(onStatus));
    }
};

} // namespace zk::ensemble
