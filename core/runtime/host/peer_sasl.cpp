#include "host/peer_sasl.h"

#include "base/characters.h"
#include "jute/archive.h"
#include "sasl/exchange.h"
#include "sasl/names.h"

#include <algorithm>

namespace zk::host {

namespace {

constexpr std::size_t kPeerSaslHeaderBytes = 16; // The magic bytes, the status and the token's length.
constexpr std::size_t kPeerNameBytesShown = 200;

bool isSameHostName(std::string_view one, std::string_view other) {
    return lowered(one) == lowered(other);
}

std::string shownPeerName(const std::string& name) {
    return withoutControls(shortened(name, kPeerNameBytesShown));
}

} // namespace

std::string encodePeerSasl(const PeerSaslPacket& packet) {
    std::string bytes(kPeerSaslMagic);
    jute::Writer out(bytes);
    out.i32(static_cast<std::int32_t>(packet.status));
    out.buffer(packet.token);
    return bytes;
}

Result<std::optional<PeerSaslPacket>> takePeerSasl(std::string& input) {
    std::optional<PeerSaslPacket> incomplete;
    if (!kPeerSaslMagic.starts_with(std::string_view(input).substr(0, kPeerSaslMagic.size())))
        return Error{Errc::Malformed, Core::tr("the peer did not send a SASL packet; check that "
                                               "quorum.auth.enableSasl=true is set on that server")};
    if (input.size() < kPeerSaslHeaderBytes) return incomplete;

    jute::Reader in(std::string_view(input).substr(kPeerSaslMagic.size()));
    const std::int32_t status = in.i32(), length = in.i32();
    if (status < -1 || status > 1)
        return Error{Errc::Malformed, Core::tr("the peer sent the invalid SASL status %1", status)};
    if (length < -1 || length > static_cast<std::int32_t>(sasl::kTokenLimit))
        return Error{Errc::Malformed, Core::tr("the peer sent a SASL token with the invalid length %1; the "
                                               "limit is %2 bytes",
                                               length, sasl::kTokenLimit)};

    const auto size = static_cast<std::size_t>(std::max(length, 0));
    if (in.left() < size) return incomplete;
    std::optional<PeerSaslPacket> packet(PeerSaslPacket{static_cast<PeerSaslPacket::Status>(status), {}});
    if (length >= 0) packet->token.emplace(in.raw(size));
    input.erase(0, kPeerSaslHeaderBytes + size);
    return packet;
}

Result<void> authorizePeer(SaslLogin::Mechanism mechanism, const std::string& authenticated,
                           const std::string& requested, const std::vector<std::string>& memberHosts) {
    if (!requested.empty() && requested != authenticated)
        return Error{sasl::Errc::Rejected, Core::tr("the peer logged in as %1, but asked to act as %2",
                                                    shownPeerName(authenticated), shownPeerName(requested))};
    if (mechanism == SaslLogin::Mechanism::Digest) return {};

    const auto principal = sasl::parsePrincipal(authenticated);
    // A backslash escapes a separator, so "user\/host@REALM" has no host.
    const bool hasHost = principal && !principal->host.empty() && !principal->realm.empty() &&
                         authenticated.find('\\') == std::string::npos;
    const auto isItsHost = [&](const std::string& member) { return isSameHostName(member, principal->host); };
    if (hasHost && std::ranges::any_of(memberHosts, isItsHost)) return {};

    return Error{sasl::Errc::Rejected,
                 Core::tr("the Kerberos principal %1 does not belong to a member of the ensemble; use "
                          "NAME/HOST@REALM, with HOST as it appears in a server.N line",
                          shownPeerName(authenticated))};
}

} // namespace zk::host
