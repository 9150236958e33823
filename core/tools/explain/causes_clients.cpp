// Words the problems of clients, as a server logs them and as Apache's Java client logs them.
#include "base/time_format.h"
#include "explain/causes.h"
#include "health/rules_wording.h"

namespace zk::explain {

namespace {

Cause clientFault(std::string_view id, Sentence title, Sentence remedy, Ending ending = Ending::Quiet) {
    return {id, Weight::ClientFault, ending, Rank::OwnSetup, std::move(title), std::move(remedy)};
}

Cause clientNotice(std::string_view id, Sentence title, Sentence remedy, Ending ending = Ending::Quiet) {
    return {id, Weight::Notice, ending, Rank::Consequence, std::move(title), std::move(remedy)};
}

// Returns the evidence for a message that has the length of a packet, or nothing.
Sentence packetEvidence(const Entry& entry) {
    if (entry.ms == 0) return {};
    return Core::tr("The largest one had %1 bytes.", health::rules::grouped(static_cast<double>(entry.ms)));
}

Cause limitProblem(const Sentence& who, const Entry& entry) {
    const Sentence client = entry.address.empty() ? Core::tr("a client") : toSentence(entry.address);
    if (entry.kind == Kind::RequestTooLarge) {
        Cause cause = clientFault(
            "client-over-limit",
            Core::tr("%1 disconnected %2 for a request that exceeded jute.maxbuffer", who, client),
            Core::tr("Make the client send smaller values or fewer operations at once. Otherwise raise "
                     "jute.maxbuffer on all servers and Java clients. Vivarium reads it from zoo.cfg or the "
                     "lab's settings, but Apache ZooKeeper and Java clients need the JVM option "
                     "-Djute.maxbuffer=BYTES."));
        cause.evidence = packetEvidence(entry);
        return cause;
    }

    Cause cause =
        entry.kind == Kind::AddressLimitReached
            ? clientFault(
                  "client-over-limit",
                  Core::tr("%1 refused connections from %2, which had reached maxClientCnxns", who, client),
                  Core::tr(
                      "Check whether that client opens connections without closing them. If many clients "
                      "share the address, as behind a proxy or NAT, raise maxClientCnxns in zoo.cfg."))
            : clientFault("client-over-limit",
                          Core::tr("%1 refused connections, because it had reached maxCnxns", who),
                          Core::tr("Find the clients with the most connections, with the command \"cons\". "
                                   "If they need them all, raise maxCnxns in zoo.cfg."));
    if (entry.ms > 0) cause.evidence = Core::tr("The limit is %1.", entry.ms);
    return cause;
}

std::optional<Cause> connectProblem(const Server& client, const Entry& entry) {
    if (isTls(entry.failure)) return clientTlsProblem(client, entry.failure);
    if (!entry.wording.empty()) return unknownError(client);
    if (entry.failure < Failure::Timeout) return std::nullopt;

    const Endpoint at(entry.address);
    const Sentence server = at.port.empty() ? Core::tr("a server") : toSentence(at.host() + ":" + at.port);
    const bool isUnresolved = entry.failure == Failure::Unresolved;
    Cause cause = clientFault(
        "client-connect-failed",
        isUnresolved ? Core::tr("%1 could not resolve the name of %2", client.subject, server)
                     : Core::tr("%1 could not connect to %2", client.subject, server),
        Core::tr(
            "Check the client's connect string, and run \"viv health\" with it on the client's machine."),
        Ending::Connected);
    cause.rank = Rank::Peer;
    return cause;
}

} // namespace

std::optional<Cause> clientProblem(const Server& server, const Entry& entry) {
    const Sentence& who = server.subject;
    switch (entry.kind) {
    case Kind::AddressLimitReached:
    case Kind::ConnectionLimitReached:
    case Kind::RequestTooLarge: return limitProblem(who, entry);
    case Kind::ClientTlsFailed: return clientTlsProblem(server, entry.failure);
    case Kind::UnknownUser:
        return clientFault(
            "client-login-failed",
            Core::tr("%1 rejected a SASL login, because the user is not in its JAAS file", who),
            Core::tr("Correct the user name in the client, or add user_NAME=\"PASSWORD\" to the section "
                     "Server of the JAAS file on all servers, and restart them."));
    case Kind::ClientLoginRejected:
        return clientFault(
            "client-login-failed", Core::tr("%1 rejected a client that failed to authenticate", who),
            Core::tr("Compare the section Client of the client's JAAS file with the section Server of the "
                     "servers' file. With Kerberos, check the principals, keytabs and clocks."));
    case Kind::ClientAhead:
        return clientNotice("client-ahead", Core::tr("%1 refused a client that has seen a later zxid", who),
                            Core::tr("If this lasts, the server has probably lost data, or the client "
                                     "belongs to another ensemble. Check that dataDir is persistent. If the "
                                     "data was reset on purpose, restart the client."));
    case Kind::ClientProtocol:
        return clientNotice(
            "client-wrong-protocol",
            Core::tr("%1 received another protocol, such as TLS or HTTP, on its plaintext client port", who),
            Core::tr("Point TLS clients to secureClientPort, and HTTP checks to the AdminServer or the "
                     "metrics port."));
    case Kind::SessionExpired:
        return clientNotice(
            "sessions-expiring",
            Core::tr("%1 tried to expire a session, because it saw no heartbeat within the timeout", who),
            Core::tr("The session expired only if this server still led a quorum, which a paused or replaced "
                     "leader may not. The client's log shows whether it lost the session."));
    default: return std::nullopt;
    }
}

std::optional<Cause> problemInClient(const Server& client, const Entry& entry) {
    const Sentence& who = client.subject;
    const Sentence findSilence = Core::tr("Look for a long garbage collection in the client at this time. If "
                                          "it had none, check the network, and add the servers' logs.");
    switch (entry.kind) {
    case Kind::OtherError: return unknownError(client);
    case Kind::ConnectFailed: return connectProblem(client, entry);
    case Kind::Paused: {
        Cause cause = clientFault(
            "client-paused", Core::tr("%1 was paused for up to %2", who, latencyText(LogTime(entry.ms))),
            Core::tr("A pause that is longer than the session timeout ends the session. Check the client's "
                     "machine for long garbage collections, swapping, CPU limits or a suspension."));
        constexpr LogTime kShortestSessionTimeout = std::chrono::seconds(4); // With the usual tickTime.
        if (LogTime(entry.ms) < kShortestSessionTimeout) cause.weight = Weight::Notice;
        return cause;
    }
    case Kind::ServerSilent:
        return Cause{
            "client-timed-out",
            Weight::ClientFault,
            Ending::Connected,
            Rank::Consequence,
            Core::tr("%1 received nothing from its server for up to %2", who, latencyText(LogTime(entry.ms))),
            findSilence};
    case Kind::SessionLost:
        return Cause{
            "client-session-expired",
            Weight::ClientFault,
            Ending::Connected,
            Rank::Consequence,
            Core::tr("%1 lost its session and its ephemeral znodes, because the session expired", who),
            findSilence};
    case Kind::ResponseTooLarge: {
        Cause cause = clientFault(
            "response-too-large",
            Core::tr("%1 disconnected, because a response exceeded its jute.maxbuffer", who),
            Core::tr("Add -Djute.maxbuffer=BYTES to the client's JVM options, with more than that length. "
                     "Then find the large value or child list, and reduce it. A length of hundreds of "
                     "megabytes usually means that the port is not a plaintext client port."));
        cause.evidence = packetEvidence(entry);
        return cause;
    }
    case Kind::JaasUnusable:
        return clientFault(
            "client-jaas-invalid",
            Core::tr("%1 could not use its JAAS configuration, so it did not log in with SASL", who),
            Core::tr("Add or correct the section Client in the file that -Djava.security.auth.login.config "
                     "names. If ZooKeeper needs no SASL, set -Dzookeeper.sasl.client=false."),
            Ending::Connected);
    case Kind::OwnLoginFailed:
        return clientFault(
            "client-login-failed", Core::tr("%1 failed to log in with SASL", who),
            Core::tr("Compare the section Client of the client's JAAS file with the section Server of the "
                     "servers' file. With Kerberos, check the principals, keytabs and clocks."));
    default: return std::nullopt;
    }
}

} // namespace zk::explain
