// SshAsker is the function that answers ssh's questions for one connection. The connection's session and its
// monitor each run their own ssh, and both use the secrets that the user has entered. If one ssh repeats a
// question, the secret was wrong, so the function has to know which of them is asking.
#pragma once

#include "base/tunnel_options.h"

namespace viv {

enum class SshUser { Session, Monitor, Download };

struct SshAsker {
    std::function<void(SshUser, const zk::TunnelQuestion&, zk::TunnelOptions::Answer)> ask;
    SshUser user = SshUser::Session;

    void operator()(const zk::TunnelQuestion& question, zk::TunnelOptions::Answer answer) const {
        ask(user, question, std::move(answer));
    }
};

// Attributes the tunnel's questions to `user`. Has no effect unless its function is an SshAsker.
inline void setSshUser(zk::TunnelOptions& tunnel, SshUser user) {
    if (auto* asker = tunnel.ask.target<SshAsker>()) asker->user = user;
}

} // namespace viv
