// Sounding: asks one server whether it takes writes ("isro"), on a connection of its own.
#pragma once

#include "client/client.h"
#include "net/proxy.h"
#include "net/sockets.h"
#include "net/tls.h"

namespace zk::net {

class Sounding : private StreamUser {
  public:
    // Calls `at`; `host` is the name that its certificate must have. `tls` null: plain. `done` comes once,
    // with false where the server cannot be asked; this may be destroyed in it.
    Sounding(Loop& loop, const client::Address& at, const std::string& host,
             std::shared_ptr<const TlsContext> tls, std::function<void(bool takesWrites)> done);

  private:
    void received(std::string_view bytes) override;
    void secured(const TlsPeer&) override { stream_->flush(); }
    void lost(const Sentence& why) override;

    const std::function<void(bool)> done_;
    std::unique_ptr<ClientDial> dial_;
    std::unique_ptr<Stream> stream_;
    std::string in_, out_{"isro"};
};

inline constexpr std::chrono::seconds kSoundingPatience{1};

} // namespace zk::net
