// The packets and the authorisation rule of SASL between servers. They follow Apache's QuorumAuth and
// SaslQuorumServerCallbackHandler. The functions perform no I/O and may be called on any thread.
#pragma once

#include "base/result.h"
#include "base/sasl_options.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace zk::host {

// The eight bytes that start every packet: the Java long -0xa0dbcafecafe1234.
inline constexpr std::string_view kPeerSaslMagic = "\x5f\x24\x35\x01\x35\x01\xed\xcc";

// On the wire, the magic bytes are followed by the status as an int, and by the token as a buffer.
struct PeerSaslPacket {
    // The side that connects always sends InProgress.
    enum class Status : std::int32_t { InProgress = 0, Success = 1, Error = -1 };
    Status status = Status::InProgress;
    std::optional<std::string> token;
};

std::string encodePeerSasl(const PeerSaslPacket& packet);
// Removes a packet from the front of `input`. Returns nothing if the packet is incomplete. Fails with
// Errc::Malformed as soon as the header is invalid or announces a token larger than sasl::kTokenLimit.
Result<std::optional<PeerSaslPacket>> takePeerSasl(std::string& input);

// Decides whether an authenticated peer may join the ensemble. It must not ask to act as another identity. A
// Kerberos principal must also have the form NAME/HOST@REALM with the host of a member. Without this rule,
// every user of the realm could join (CVE-2023-44981).
Result<void> authorizePeer(SaslLogin::Mechanism mechanism, const std::string& authenticated,
                           const std::string& requested, const std::vector<std::string>& memberHosts);

} // namespace zk::host
