// TunnelOptions: the machine through which servers are reached by SSH, as the system's own ssh is told of it,
// and who answers what ssh asks. Here because the options of a client, the network and the programs speak of
// it; runtime/launch opens it.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

namespace zk {

// What ssh wants to know from a person while it connects.
struct TunnelQuestion {
    enum class Kind {
        UnknownHost,  // is this its key? The answer "yes" has it written into known_hosts
        Secret,       // a password, the passphrase of a key, a one-time code
        Confirmation, // Any other question that is answered with "yes" or refused.
    };
    Kind kind = Kind::Secret;
    std::string host;                   // "jo@jump.example"
    std::string prompt;                 // in ssh's own words
    std::string algorithm, fingerprint; // of the unknown key: "ED25519", "SHA256:..."
    // What the secret belongs to, if ssh itself says so. At most one is set. A stored secret may be used only
    // if it was stored for the same key file or account. The rest of a prompt can come from the server.
    std::string keyFile = {}, account = {}; // The account has the form "user@host".
};

struct TunnelOptions {
    std::string host;       // a name, an address, or a Host of ssh's own configuration
    std::uint16_t port = 0; // 0: as ssh's configuration says, or 22
    std::string user;       // empty: likewise, or one's own name
    std::string keyFile;    // empty: ssh's agent and its usual files
    std::string knownHosts; // empty: ssh's usual files
    // Asks a person; the answer may come from any thread, at any time, nothing where it is refused. Null:
    // nobody can be asked, so unknown keys and secrets are refused.
    using Answer = std::function<void(std::optional<std::string>)>;
    std::function<void(const TunnelQuestion&, Answer)> ask;
};

} // namespace zk
