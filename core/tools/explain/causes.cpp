#include "explain/causes.h"

#include "base/address.h"
#include "base/time_format.h"
#include "health/rules_wording.h"

namespace zk::explain {

using health::rules::followedBy;
using health::rules::resynchronisationAdvice;

namespace {

Cause ownProblem(std::string_view id, Weight weight, Ending ending, Sentence title, Sentence remedy,
                 Sentence evidence = {}) {
    return {id, weight, ending, Rank::OwnSetup, std::move(title), std::move(remedy), std::move(evidence)};
}

Cause fatalProblem(std::string_view id, Sentence title, Sentence remedy) {
    return ownProblem(id, Weight::Fatal, Ending::Joined, std::move(title), std::move(remedy));
}

Cause consequence(std::string_view id, Weight weight, Sentence title, Sentence remedy,
                  Sentence evidence = {}) {
    Cause cause =
        ownProblem(id, weight, Ending::Joined, std::move(title), std::move(remedy), std::move(evidence));
    cause.rank = Rank::Consequence;
    return cause;
}

Cause unresolvedName(const Server& server, const std::string& host, std::optional<Sid> peer) {
    Cause cause{
        "name-unresolved", Weight::Fault, peer ? Ending::PeerHeard : Ending::Joined, Rank::Peer, {}, {}};
    Sentence name = host.empty() ? Core::tr("the name of a server") : toSentence(host);
    if (peer && !host.empty()) name = Core::tr("%1, the name of server %2", host, *peer);

    cause.title = Core::tr("%1 could not resolve %2", server.subject, name);
    cause.remedy = Core::tr(
        "Check the server.%1 line in zoo.cfg, and run \"getent hosts %2\" on %3. A container's name resolves "
        "only while it is running. On Kubernetes, the headless Service needs publishNotReadyAddresses: true.",
        peer ? std::to_string(*peer) : "N", host.empty() ? "HOST" : host, server.name);
    return cause;
}

Sentence dialEvidence(Failure failure, const Endpoint& at) {
    if (failure == Failure::Timeout)
        return Core::tr("The attempt timed out. A firewall may drop the packets, the machine may be down, or "
                        "the address may be out of date.");
    if (failure == Failure::NoRoute)
        return Core::tr("There was no route to the host. A firewall such as firewalld may reject the "
                        "connection, the machine may be down, or the address may be out of date.");
    if (failure == Failure::Silent || failure == Failure::Closed)
        return Core::tr("The connection was opened, but its handshake was not completed. The other server or "
                        "a proxy may be stalled, or may reject this server.");
    if (failure != Failure::Refused)
        return Core::tr("The reason is in the exception that follows this message in the complete log.");
    if (!at.ip.empty() && (isLoopback(at.ip) || isWildcard(at.ip)))
        return Core::tr("The connection was refused. The address %1 is local, so it is correct only if the "
                        "other server or a proxy runs on the same machine and in the same container.",
                        at.ip);
    return Core::tr("The connection was refused, so probably nothing was listening at that address.");
}

Cause dialProblem(const Server& server, const Entry& entry, std::optional<Sid> peer) {
    const Endpoint at(entry.address);
    // Java prints a name that it has resolved together with its IP address.
    const bool lacksIp = entry.failure == Failure::Unknown && entry.stage == Stage::Unknown &&
                         !at.name.empty() &&
                         (entry.address.find('/') == std::string::npos ||
                          entry.address.find("<unresolved>") != std::string::npos);
    if (entry.failure == Failure::Unresolved || lacksIp) return unresolvedName(server, at.host(), peer);
    if (isTls(entry.failure)) return peerTlsProblem(server, entry, peer);

    const bool isRefused = entry.failure == Failure::Refused;
    const bool isOrdinary = isRefused || entry.failure <= Failure::Closed;
    Cause cause{{},
                isOrdinary ? Weight::Transient : Weight::Fault,
                Ending::Joined,
                Rank::Peer,
                {},
                {},
                dialEvidence(entry.failure, at)};
    const Sentence other = peer ? Core::tr("server %1", *peer) : Core::tr("the elected leader");
    if (entry.kind == Kind::ElectionDialFailed) {
        cause.id = isRefused ? "election-port-refused" : "election-port-unreachable";
        cause.ending = Ending::PeerHeard;
        cause.title = Core::tr("%1 could not connect to the election port of %2", server.subject, other);
    } else {
        cause.id = isRefused ? "quorum-port-refused" : "quorum-port-unreachable";
        cause.title = Core::tr("%1 could not connect to the quorum port of %2", server.subject, other);
    }

    const std::string target = at.port.empty() ? "HOST PORT" : at.host() + " " + at.port;
    cause.remedy = isRefused ? Core::tr("Check that %1 is running, and read its log. Run \"ss -ltn\" there: "
                                        "if it listens on another address, such as 127.0.1.1, correct its "
                                        "hosts file or set quorumListenOnAllIPs=true.",
                                        other)
                             : Core::tr("Run \"nc -vz %1\" on %2. Check the address, and that firewalls and "
                                        "network policies allow both ports of each server.N line.",
                                        target, server.name);
    return cause;
}

Cause bindProblem(const Server& server, const Entry& entry) {
    Cause cause =
        fatalProblem("listen-failed", Core::tr("%1 could not listen on one of its ports", server.subject),
                     Core::tr("Check that the server's own server.N line has an address of its machine, and "
                              "that its ports are free."));

    if (entry.failure == Failure::Unresolved || entry.address.find("<unresolved>") != std::string::npos) {
        cause.id = "own-name-unresolved";
        cause.title =
            Core::tr("%1 could not resolve its own name, so it could not open its port", server.subject);
        cause.remedy = Core::tr("Check the name in the server's own server.N line with \"getent hosts\", and "
                                "restart the server when it resolves. On Kubernetes, check the cluster's DNS "
                                "and domain, set publishNotReadyAddresses: true on the headless Service, and "
                                "set electionPortBindRetry=0 so that the server keeps trying.");
    } else if (entry.failure == Failure::InUse) {
        cause.id = "port-in-use";
        cause.title = Core::tr("%1 could not open a port, because it was in use", server.subject);
        cause.remedy = Core::tr("Find the process that holds the port with \"ss -ltnp\". It may be another "
                                "copy of this server. The client, quorum, election and AdminServer ports "
                                "(admin.serverPort, 8080 by default) must all differ.");
    } else if (entry.failure == Failure::NotLocal) {
        cause.id = "address-not-local";
        cause.title =
            Core::tr("%1 tried to listen on an address that does not belong to its machine", server.subject);
        cause.remedy =
            Core::tr("Check that myid matches this machine's server.N line. If the address is forwarded to "
                     "this machine, like a public or a Service address, set quorumListenOnAllIPs=true.");
    }

    return cause;
}

Cause lostLeader(const Server& server, const Entry& entry, std::optional<Sid> peer) {
    const Sentence leader = peer ? Core::tr("its leader, server %1", *peer) : Core::tr("its leader");
    if (entry.stage == Stage::Synchronising)
        return consequence(
            "sync-failed", Weight::Fault,
            Core::tr("%1 could not synchronise with %2", server.subject, leader),
            Core::tr(
                "Read the leader's log at this time. If each attempt fails after initLimit times "
                "tickTime, check the network between the two servers, also with large packets, and "
                "their disks. Raising initLimit helps only if the transfer is slow but makes progress."));

    if (entry.stage == Stage::Registering)
        return consequence("join-failed", Weight::Change,
                           Core::tr("%1 connected, but received no epoch from %2", server.subject, leader),
                           Core::tr("Read the leader's log at this time. The leader may lack a quorum, or a "
                                    "proxy may accept the connection without reaching it. If the leader was "
                                    "still loading its data, raise initLimit."));

    if (entry.failure == Failure::Silent)
        return consequence(
            "leader-silent", Weight::Fault, Core::tr("%1 timed out waiting for %2", server.subject, leader),
            Core::tr("Check the leader's machine for long garbage collections, swapping, a blocked disk or a "
                     "suspension, and check the network."),
            Core::tr(
                "A follower's log cannot distinguish a paused leader from a failed network or machine."));

    return consequence("leader-lost", Weight::Change,
                       Core::tr("%1 lost the connection to %2", server.subject, leader),
                       Core::tr("Unless the leader was restarted on purpose, read its log at this time, and "
                                "check whether its process was killed."),
                       entry.failure == Failure::Closed
                           ? Core::tr("The other side closed the connection. This happens when a leader is "
                                      "stopped, crashes, steps down or drops a follower.")
                           : Sentence());
}

std::optional<Cause> connectionProblem(const Server& server, const Entry& entry, std::optional<Sid> peer) {
    const Sentence& who = server.subject;
    switch (entry.kind) {
    case Kind::ElectionDialFailed:
    case Kind::QuorumDialFailed: return dialProblem(server, entry, peer);
    case Kind::NameUnresolved: return unresolvedName(server, Endpoint(entry.address).host(), peer);
    case Kind::BindFailed: return bindProblem(server, entry);
    case Kind::LeaderLost:
        if (isTls(entry.failure)) return peerTlsProblem(server, entry, peer);
        return entry.stage == Stage::Connecting ? dialProblem(server, entry, peer)
                                                : lostLeader(server, entry, peer);
    case Kind::HandshakeFailed:
        return isTls(entry.failure) ? std::optional(peerTlsProblem(server, entry, peer)) : std::nullopt;
    case Kind::ChannelBroken:
        if (isTls(entry.failure)) return peerTlsProblem(server, entry, peer);
        return Cause{
            "election-connection-closed",
            Weight::Transient,
            Ending::PeerHeard,
            Rank::Consequence,
            Core::tr("%1 repeatedly lost its election connection to server %2", who, peer.value()),
            Core::tr("Check that server %1 is running. If a proxy such as Istio accepts its connections, set "
                     "quorumListenOnAllIPs=true, or exclude the election and quorum ports from the proxy.",
                     peer.value())};
    case Kind::AwaitingCallback:
        return Cause{
            "no-callback",
            Weight::Transient,
            Ending::PeerHeard,
            Rank::Peer,
            Core::tr("%1 reached the election port of server %2, but received no vote from it", who,
                     peer.value()),
            Core::tr("Check that server %1 can resolve and reach the election address of %2. If the server.N "
                     "lines contain 0.0.0.0, or a proxy such as Istio is in use, use real names and set "
                     "quorumListenOnAllIPs=true. If the addresses are correct, restart server %1 at a time "
                     "when the ensemble can tolerate it.",
                     peer.value(), server.name),
            Core::tr("The server with the lower ID always closes its connection, and the other server must "
                     "then connect back.")};
    case Kind::ListenerEnded:
        return Cause{"listener-ended",
                     Weight::Fatal,
                     Ending::Restarted,
                     Rank::Consequence,
                     Core::tr("%1 gave up listening on its election port", who),
                     Core::tr("Correct the error that precedes this message, and restart the server.")};
    case Kind::Listening:
    case Kind::LoopbackName:
        return ownProblem(
            "listens-on-loopback", Weight::Fault,
            entry.kind == Kind::Listening ? Ending::Reached : Ending::Joined,
            Core::tr("%1 opened its election port on the loopback address %2", who,
                     Endpoint(entry.address).ip),
            Core::tr("Make the name in the server's own server.N line resolve to its network address in "
                     "/etc/hosts, or set quorumListenOnAllIPs=true. Then restart it."),
            Core::tr("Servers on other machines or in other containers cannot connect to that address."));
    default: return std::nullopt;
    }
}

std::optional<Cause> quorumProblem(const Server& server, const Entry& entry) {
    const Sentence& who = server.subject;
    switch (entry.kind) {
    case Kind::LearnerLost:
        if (isTls(entry.failure)) return peerTlsProblem(server, entry, {});
        if (entry.failure != Failure::Silent) return std::nullopt;
        return Cause{
            "follower-silent",
            Weight::Fault,
            Ending::Quiet,
            Rank::Peer,
            entry.peer ? Core::tr("%1 timed out waiting for server %2", who, *entry.peer)
                       : Core::tr("%1 timed out waiting for a follower", who),
            Core::tr("Read the follower's log at this time. If it was still loading a snapshot, raise "
                     "initLimit. Otherwise check it for pauses and a slow disk, and check the network.")};
    case Kind::QuorumLost:
        return consequence("quorum-lost", Weight::Change,
                           Core::tr("%1 stepped down as leader, because too few followers remained", who),
                           Core::tr("Read the followers' logs at this time. If they timed out, check the "
                                    "leader for pauses and a slow disk, and check the network."));
    case Kind::ElectionUndone:
        return consequence(
            "election-undone", Weight::Transient,
            Core::tr("%1 restarted an election, because other servers withdrew their votes", who),
            Core::tr("Read the other servers' logs. If this repeats, check that they can reach the elected "
                     "leader's quorum port."));
    case Kind::NoFollowers:
        return consequence(
            "no-followers", Weight::Fault,
            Core::tr("%1 was elected, but too few followers joined it within initLimit", who),
            Core::tr(
                "Read the other servers' logs. Check that they can reach this server's quorum port, which is "
                "the first port in its server.N line, and that all servers have the same server.N lines."));
    case Kind::FollowersNotSynced:
        return consequence(
            "sync-timeout", Weight::Fault,
            Core::tr("%1 was elected, but too few followers synchronised within initLimit", who),
            Core::tr("Read the followers' logs. If they were still loading a snapshot, raise initLimit."));
    case Kind::LeaderBehind:
        return fatalProblem(
            "leader-behind", Core::tr("%1 refused the leader, whose epoch is older than its own", who),
            Core::tr("Do not delete this server's data. If the other servers have lost theirs, it may be the "
                     "only copy. Back up every data directory, and compare them with \"viv inspect\"."));
    case Kind::FollowerAhead:
        return ownProblem(
            "follower-ahead", Weight::Fault, Ending::Joined,
            Core::tr("%1 refused a follower that has a later history", who),
            Core::tr("Do not delete the follower's data, which may be the only copy of some writes. Back up "
                     "every data directory, and compare them with \"viv inspect\"."));
    case Kind::ZxidExhausted:
        return ownProblem("zxid-overflow", Weight::Change, Ending::Joined,
                          Core::tr("%1 forced an election, because the zxid counter was exhausted", who),
                          Core::tr("The new epoch resets the counter. If this happens often, find the client "
                                   "that writes the most."));
    default: return std::nullopt;
    }
}

std::optional<Cause> securityProblem(const Server& server, const Entry& entry) {
    const Sentence& who = server.subject;
    switch (entry.kind) {
    case Kind::CertificateMismatch:
        return ownProblem(
            "certificate-mismatch", Weight::Fault, Ending::Joined,
            Core::tr("%1 rejected a certificate that does not match the peer's address or name", who),
            Core::tr("Compare the names in the certificate with the result of \"getent hosts\" for the "
                     "peer's IP address, because ZooKeeper uses reverse DNS. Correct the reverse DNS entry, "
                     "or reissue the certificate."));
    case Kind::LoginFailed:
        return ownProblem("peer-login-failed", Weight::Fault, Ending::Joined,
                          Core::tr("%1 logged a failed SASL login between servers", who),
                          Core::tr("Compare the quorum.auth settings, and the QuorumServer and QuorumLearner "
                                   "sections of the JAAS files, on all servers."));
    case Kind::JaasInvalid:
        return fatalProblem(
            "jaas-invalid", Core::tr("%1 could not log in with its JAAS configuration", who),
            Core::tr(
                "Check that the file in -Djava.security.auth.login.config has the section Server, and for "
                "logins between servers also QuorumServer and QuorumLearner. With Kerberos, check that the "
                "server's user can read the keytab, and that \"klist -k KEYTAB\" lists the principal."));
    case Kind::KeyStoreInvalid:
        return ownProblem(
            "key-store-invalid", Weight::Fault, Ending::Quiet,
            Core::tr("%1 could not load its TLS key store or trust store", who),
            Core::tr(
                "Check the location, password and type in the ssl.keyStore and ssl.trustStore settings, or "
                "in those of ssl.quorum, and that the server's user can read the files."));
    case Kind::NettyRequired:
        return fatalProblem(
            "tls-needs-netty", Core::tr("%1 could not use secureClientPort without Netty", who),
            Core::tr("Set serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory in zoo.cfg."));
    case Kind::ForeignProtocol:
        return consequence("invalid-handshake", Weight::Change,
                           Core::tr("%1 received an invalid handshake on its election port", who),
                           Core::tr("Check that all servers have compatible versions and the same sslQuorum "
                                    "setting, and that no client or health check uses the election port."));
    default: return std::nullopt;
    }
}

Cause exitProblem(const Server& server, const Entry& entry) {
    const Sentence& who = server.subject;
    if (entry.stage == Stage::StartingAdminServer)
        return fatalProblem(
            entry.failure == Failure::InUse ? "port-in-use" : "admin-server-failed",
            Core::tr("%1 exited, because its AdminServer could not start", who),
            Core::tr(
                "Usually another program uses its port, which is 8080 by default. Set admin.serverPort in "
                "zoo.cfg to a free port, or set admin.enableServer=false."));

    if (entry.stage == Stage::Loading)
        return causeOf(server, {{Kind::DataUnreadable, entry.failure}}, {}).value();
    if (entry.failure >= Failure::InUse || entry.failure == Failure::Unresolved)
        return bindProblem(server, entry);
    return consequence("fatal-error", Weight::Fatal, Core::tr("%1 logged a fatal error", who),
                       Core::tr("Read the whole message in the log, and the lines before it."));
}

std::optional<Cause> configurationProblem(const Server& server, const Entry& entry) {
    const Sentence& who = server.subject;
    const Sentence setId =
        Core::tr("Give each server a different number in the file myid in its dataDir, and a server.N line "
                 "with that number. In a container, check the variable that sets the ID.");
    const Sentence compareLists = Core::tr("Compare the server.N lines and the myid files of all servers.");

    switch (entry.kind) {
    case Kind::DuplicateId:
        return ownProblem("duplicate-id", Weight::Fault, Ending::Joined,
                          Core::tr("%1 received a connection from a server with the same ID", who), setId,
                          Core::tr("Either two servers have the same myid, or another server's server.N line "
                                   "leads back to this server."));
    case Kind::IdNotListed:
        return fatalProblem("id-not-listed", Core::tr("%1 found no server.N line for its own ID", who),
                            setId);
    case Kind::IdMissing:
        return fatalProblem("id-missing", Core::tr("%1 found no valid myid file", who), setId);
    case Kind::UnknownPeer:
        // A new member follows the leader before a reconfiguration adds it.
        return ownProblem(
            "unknown-server", entry.stage == Stage::Registering ? Weight::Change : Weight::Fault,
            Ending::Quiet,
            Core::tr("%1 did not recognise server %2 as a voting member", who, entry.peer.value()),
            compareLists,
            Core::tr("Unless that server was just being added or removed, the server lists "
                     "differ or a myid is wrong."));
    case Kind::ListsDiffer:
        return ownProblem("server-lists-differ", Weight::Fault, Ending::Restarted,
                          Core::tr("%1 found that another server has a different server list", who),
                          compareLists);
    case Kind::DirectoryLocked:
        return ownProblem(
            "directory-in-use", Weight::Fault, Ending::Quiet,
            Core::tr("%1 was started while another process was using its data directory", who),
            Core::tr("The new process exited. If the other process is the same server, no action is needed. "
                     "Otherwise give each server its own dataDir and dataLogDir."));
    case Kind::InvalidConfiguration:
        return consequence("invalid-configuration", Weight::Fatal,
                           Core::tr("%1 exited, because it could not load its configuration", who),
                           Core::tr("Correct the problem that the message names. \"viv server check\" "
                                    "validates a zoo.cfg file."));
    case Kind::DirectoriesSwapped:
        return fatalProblem(
            "directories-swapped", Core::tr("%1 found data files in the wrong directory", who),
            Core::tr(
                "Check whether dataDir or dataLogDir has changed. Back up both. Then move the log.* files "
                "to version-2 in dataLogDir, and the snapshot.* files to version-2 in dataDir."));
    case Kind::Exited: return exitProblem(server, entry);
    case Kind::OtherError: return unknownError(server);
    default: return std::nullopt;
    }
}

std::optional<Cause> synchronisationProblem(const Server& server, const Entry& entry) {
    const Sentence& who = server.subject;
    const Sentence compareData = Core::tr(
        "Back up dataDir and dataLogDir of every server, and compare them with \"viv inspect diff\".");

    switch (entry.kind) {
    case Kind::Starting:
        if (entry.stage != Stage::Synchronising) return std::nullopt;
        return ownProblem("sync-interrupted", Weight::Fault, Ending::Joined,
                          Core::tr("%1 was restarted while it was receiving the leader's data", who),
                          repeatedStarts(server).remedy);
    case Kind::Synchronising:
        if (entry.stage != Stage::Truncating) return std::nullopt;
        return consequence(
            "log-rolled-back", Weight::Change,
            Core::tr("%1 discarded its transactions after %2 to match the leader", who, hex(entry.vote.zxid)),
            Core::tr("This is normal for writes that were not yet committed at the election. The log does "
                     "not show whether they were, so run \"viv health\" to check that all servers have the "
                     "same data. If the other servers have lost their data or were restored from a backup, "
                     "committed writes were lost."),
            entry.learnerZxid > entry.vote.zxid
                ? Core::tr("Its last transaction was %1.", hex(entry.learnerZxid))
                : Sentence());
    case Kind::TooFarBehind:
        return ownProblem(
            "member-lagging", Weight::Fault, Ending::Restarted,
            Core::tr("%1 fell too far behind the leader, and stopped accepting clients", who),
            Core::tr("Check its disk and its network connection. Writes may depend on it, so stop "
                     "it only if the other voters form a quorum."));
    case Kind::RollbackFailed:
        return fatalProblem(
            "rollback-failed",
            Core::tr("%1 exited, because it was ahead of the leader and could not truncate its log", who),
            followedBy(
                Core::tr(
                    "Do not delete this server's data, which may be the only copy of some writes. Check that "
                    "dataLogDir has its transaction logs."),
                compareData));
    case Kind::DigestMismatch:
    case Kind::MismatchesCounted:
        return ownProblem(
            "digest-mismatch", Weight::Fatal, Ending::DataCopied,
            Core::tr("%1 found that its data differed from the leader's", who),
            followedBy(compareData, resynchronisationAdvice()),
            Core::tr("The digest of its tree does not match the digest in a transaction. Either this server "
                     "or that leader had the wrong data. The server does not stop because of that."));
    case Kind::ZxidDecreased:
        return ownProblem("zxid-decreased", Weight::Fatal, Ending::Aged,
                          Core::tr("%1 began to serve without transactions that had been committed", who),
                          Core::tr("Unless a backup was restored on purpose, stop the clients, and back up "
                                   "dataDir and dataLogDir "
                                   "of every server. Do not start a server that still has the later data, "
                                   "because it would discard it."),
                          Core::tr("Its data ended at zxid %1, but a server had reached %2 earlier.",
                                   hex(entry.learnerZxid), hex(entry.vote.zxid)));
    case Kind::EpochReused:
        return ownProblem(
            "epoch-reused", Weight::Fatal, Ending::Aged,
            Core::tr("%1 became the leader without the ensemble's earlier data", who),
            Core::tr(
                "Unless the data was reset on purpose, stop the clients, and back up dataDir and dataLogDir "
                "of every "
                "server. Do not restart a server that still has the data, because the leader can make it "
                "truncate its log. "
                "Check that all volumes are persistent, and restore the data from that server or a backup."),
            entry.peer
                ? Core::tr("Server %1 had transactions up to %2 from an earlier leader with the same epoch.",
                           *entry.peer, hex(entry.learnerZxid))
                : Core::tr("An earlier leader had the same or a later epoch, unless the logs belong to "
                           "different ensembles."));
    default: return std::nullopt;
    }
}

std::optional<Cause> machineProblem(const Server& server, const Entry& entry) {
    const Sentence& who = server.subject;
    const Sentence checkData = followedBy(Core::tr("Check the free disk space, back up dataDir and "
                                                   "dataLogDir, and run \"viv inspect check zoo.cfg\"."),
                                          resynchronisationAdvice());

    switch (entry.kind) {
    case Kind::EpochFilesInvalid:
        return fatalProblem(
            "epoch-files-invalid",
            Core::tr("%1 could not start, because its epoch files do not match its data", who), checkData);
    case Kind::DataUnreadable:
        return consequence(
            "data-unreadable", Weight::Fatal, Core::tr("%1 could not load its data", who), checkData,
            entry.failure == Failure::Closed ? Core::tr("A data file ends unexpectedly. A crash or a full "
                                                        "disk may have left an empty transaction log.")
                                             : Sentence());
    case Kind::LogTruncated:
        return ownProblem(
            "log-truncated", Weight::Change, Ending::Joined,
            Core::tr("%1 found an incomplete transaction log, as a crash or a full disk leaves it", who),
            checkData);
    case Kind::SnapshotMissing:
        return fatalProblem("snapshot-missing", Core::tr("%1 found transaction logs, but no snapshot", who),
                            Core::tr("Back up the data directory. After an upgrade from 3.4, start once with "
                                     "snapshot.trust.empty=true. Otherwise check that dataDir is the right "
                                     "volume, and restore the snapshot."));
    case Kind::DataInaccessible:
        return ownProblem("file-inaccessible", entry.state ? Weight::Fatal : Weight::Fault, Ending::Joined,
                          Core::tr("%1 could not access a file or directory", who),
                          Core::tr("Check that the path exists, that its volume is writable, and that the "
                                   "server's user may write to it."));
    case Kind::PacketTooLarge:
        return ownProblem(
            "record-too-large", Weight::Fault, Ending::Joined,
            Core::tr("%1 read a record that exceeds jute.maxbuffer or is invalid", who),
            Core::tr(
                "Set jute.maxbuffer on all servers to the same value above the logged length, and restart "
                "them. Vivarium reads it from zoo.cfg, but Apache ZooKeeper needs -Djute.maxbuffer=BYTES in "
                "SERVER_JVMFLAGS. If the server failed while loading its data, first run \"viv inspect check "
                "zoo.cfg\", which distinguishes a large record from a damaged file. Otherwise a length of "
                "hundreds of megabytes means that another program connected to the quorum port. "
                "The log does not show what the record contains. It can be a large value or multi, or the "
                "end of a session with thousands of ephemeral znodes, which recurs whenever such a session "
                "ends."));
    case Kind::DiskFull:
        return ownProblem(
            "disk-full", Weight::Fatal, Ending::Quiet,
            Core::tr("%1 could not write, because its disk was full", who),
            Core::tr(
                "Free some space or enlarge the volume, and restart this server unless it has rejoined. "
                "Do not delete transaction logs by hand. Set autopurge.purgeInterval, which also purges at "
                "startup, or use Apache's zkCleanup.sh."));
    case Kind::OutOfResources:
        return ownProblem("out-of-resources", Weight::Fatal, Ending::Quiet,
                          Core::tr("%1 ran out of memory, threads or file descriptors", who),
                          Core::tr("Raise the limit that the message names, and restart this server. Check "
                                   "whether the tree or the number of connections has grown."));
    case Kind::SlowDisk:
        return ownProblem(
            "slow-disk", Weight::Fault, Ending::Quiet,
            entry.stage == Stage::Writing
                ? Core::tr("%1 had a disk write that was still in progress after %2", who,
                           durationText(LogTime(entry.ms)))
                : Core::tr("%1 waited up to %2 for its disk", who, latencyText(LogTime(entry.ms))),
            Core::tr("Look for other processes or volume limits that slow the disk down. The "
                     "transaction log works best on a disk of its own."));
    case Kind::Paused:
        return ownProblem(
            "process-paused", Weight::Fault, Ending::Quiet,
            Core::tr("%1 was paused for up to %2", who, latencyText(LogTime(entry.ms))),
            Core::tr(
                "Check its machine for long garbage collections, swapping, CPU limits or a suspension."));
    default: return std::nullopt;
    }
}

} // namespace

Cause unknownError(const Server& writer) {
    return {kUnknownError,
            Weight::Notice,
            writer.isClient ? Ending::Connected : Ending::Joined,
            Rank::Consequence,
            Core::tr("%1 logged an error that Vivarium cannot explain", writer.subject),
            Core::tr("Read the whole message in the log.")};
}

Cause repeatedStarts(const Server& server) {
    Cause cause = consequence(
        "repeated-starts", Weight::Fault, Core::tr("%1 restarted repeatedly", server.subject),
        Core::tr(
            "Find out what stops the process, for example with \"kubectl describe pod\" or \"dmesg\". If "
            "it is a liveness probe, allow more time for the start. If it is a memory limit, raise it."));
    cause.ending = Ending::Quiet;
    return cause;
}

std::optional<Cause> causeOf(const Server& server, const Entry& entry, std::optional<Sid> peer) {
    if (server.isClient || isLoggedByClient(entry.kind)) return problemInClient(server, entry);
    if (auto cause = connectionProblem(server, entry, peer)) return cause;
    for (const auto problem : {quorumProblem, securityProblem, clientProblem, configurationProblem,
                               synchronisationProblem, machineProblem})
        if (auto cause = problem(server, entry)) return cause;
    return std::nullopt;
}

} // namespace zk::explain
