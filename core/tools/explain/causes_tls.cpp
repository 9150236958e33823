// Words the failures of TLS handshakes. The same reasons occur between servers, on a server's client port and
// in a client.
#include "explain/causes.h"

namespace zk::explain {

namespace {

// Returns a cause that has only its title and its remedy, or nothing if the failure has no specific reason.
// `who` has logged the failure, and `other` is the other end of the connection.
std::optional<Cause> tlsReason(const Sentence& who, const Sentence& other, Failure failure) {
    const auto reason = [](Sentence title, Sentence remedy) {
        return Cause{{}, {}, {}, {}, std::move(title), std::move(remedy)};
    };

    switch (failure) {
    case Failure::CertificateExpired:
        return reason(
            Core::tr("%1 rejected the certificate of %2, which has expired or is not valid yet", who, other),
            Core::tr(
                "Renew the rejected certificate, or that of its CA. \"keytool -list -v -keystore FILE\" "
                "shows the dates. Check the other certificates too, because they often expire together."));
    case Failure::CertificateUntrusted:
        return reason(Core::tr("%1 does not trust the certificate of %2", who, other),
                      Core::tr("Add the CA that issued that certificate to the trust store, or use a "
                               "certificate from a CA that is already in it."));
    case Failure::CertificateMissing:
        return reason(Core::tr("%1 received no certificate from %2", who, other),
                      Core::tr("Give the other side a key store with a certificate from a trusted CA."));
    case Failure::OwnCertificateRejected:
        return reason(
            Core::tr("%1 presented a certificate that %2 rejected", who, other),
            Core::tr("Check that the certificate has not expired and has the right host name, and that the "
                     "other side's trust store has its CA. The other side's log has the exact reason."));
    case Failure::NoCommonCipher:
        return reason(Core::tr("%1 has no TLS version or cipher suite in common with %2", who, other),
                      Core::tr("Compare the enabledProtocols and ciphersuites settings of both sides, and "
                               "check that the server's key store has a private key."));
    default: return std::nullopt;
    }
}

} // namespace

Cause peerTlsProblem(const Server& server, const Entry& entry, std::optional<Sid> peer) {
    // Joining a quorum with other servers does not show that the connection to this peer works.
    const Failure failure = entry.failure;
    const bool isOnElectionPort = entry.peer && entry.kind != Kind::LeaderLost;
    const Sentence other = peer ? Core::tr("server %1", *peer) : Core::tr("another server");
    Cause cause{
        "tls-failed",
        Weight::Fault,
        isOnElectionPort ? Ending::PeerHeard : Ending::Joined,
        Rank::Peer,
        Core::tr("%1 could not complete a TLS handshake on an election or quorum port", server.subject),
        Core::tr("Check that all servers have the same sslQuorum setting, that their certificates have not "
                 "expired, and that they trust each other's certificates. The other server's log may have "
                 "the exact reason.")};

    if (const auto reason = tlsReason(server.subject, other, failure)) {
        cause.title = reason->title;
        cause.remedy = reason->remedy;
        if (failure != Failure::OwnCertificateRejected)
            cause.rank = Rank::OwnSetup; // It has the exact reason.
    } else if (failure == Failure::NotTls) {
        cause.title = Core::tr("%1 received data without TLS on an election or quorum port", server.subject);
        cause.remedy = Core::tr("Give all servers the same sslQuorum setting. If they have it, find the "
                                "health check or scanner that connects to these ports.");
    }
    return cause;
}

Cause clientTlsProblem(const Server& writer, Failure failure) {
    const Sentence& who = writer.subject;
    const Sentence other = writer.isClient ? Core::tr("the server") : Core::tr("a client");

    // Health checks and scanners also fail to complete a handshake.
    Cause cause{"client-tls-failed",
                writer.isClient ? Weight::ClientFault : Weight::Notice,
                writer.isClient ? Ending::Connected : Ending::Quiet,
                Rank::Peer,
                Core::tr("%1 could not complete a TLS handshake with %2", who, other),
                Core::tr("The other side's log may have the reason. Check that only clients with TLS use "
                         "secureClientPort.")};

    if (const auto reason = tlsReason(who, other, failure)) {
        cause.weight = Weight::ClientFault;
        cause.title = reason->title;
        cause.remedy = reason->remedy;
    } else if (failure == Failure::NotTls && !writer.isClient) {
        cause.title = Core::tr("%1 received a connection without TLS on its secure client port", who);
        cause.remedy = Core::tr("Point the client or health check to clientPort, or enable TLS in it. A Java "
                                "client needs -Dzookeeper.client.secure=true and "
                                "-Dzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty.");
    }
    return cause;
}

} // namespace zk::explain
