// The write gate keeps the requests of one Session::write() from waiting for a connection, and lets the user
// withdraw them. Without it, a client would send them whenever it reconnects.
#pragma once

#include "client/client.h"

#include <atomic>
#include <memory>
#include <optional>

namespace viv {

// Refers to the writes of one Session::write(). Its copies share their state, and work on any thread.
class WriteHandle {
  public:
    // Prevents all further writes. Returns false if one has already been sent, and may thus be applied.
    bool withdraw() { return (flags_->fetch_or(kWithdrawn) & kSent) == 0; }
    // Records that a write is about to be sent. Returns false, and records nothing, after withdraw().
    bool claim();

  private:
    static constexpr unsigned kSent = 1, kWithdrawn = 2;
    std::shared_ptr<std::atomic<unsigned>> flags_ = std::make_shared<std::atomic<unsigned>>(0);
};

// Returns a client that passes requests to `target` only while that is connected, and writes only until they
// are withdrawn. Other requests fail at once, with an error for which writes::isNotApplied() is true. If
// `refusal` is set, every request fails with that error instead.
//
// The client supports the calls of writes::ResolvingClient, and exists until their callbacks have returned.
// Use it on the target's thread only.
std::shared_ptr<zk::client::Client> makeWriteGate(std::shared_ptr<zk::client::Client> target,
                                                  WriteHandle handle, std::optional<zk::Error> refusal);

} // namespace viv
