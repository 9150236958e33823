// The keys that have an effect, in the order in which write() writes them; unused_keys.cpp has the others.
#include "config/keys.h"

#include "config/fields.h"

#include <algorithm>
#include <climits>

namespace zk::config {

namespace {

constexpr auto kDecoded = Bounds::Digits::Decoded;
constexpr auto kRaised = Bounds::Below::Raised;
constexpr std::int64_t kMost = INT_MAX, kLastPort = 65535, kMostTokens = INT_MAX / 1000;
constexpr int kFewestSnapshots = 3;
constexpr const char* kX509Provider = "org.apache.zookeeper.server.auth.X509AuthenticationProvider";

std::vector<Key> serverKeys() {
    return {
        {"tickTime", "3000", number(ZK_AT(tickTime), {1, kMost, Core::tr("milliseconds")}),
         Core::tr("the unit of the limits between servers; a session lasts 2 to 20 of them")},
        {"initLimit", "", number(ZK_AT(initLimit), {1, kMost, Core::tr("ticks")}),
         Core::tr("how long a server may take to follow a new leader; an ensemble needs it")},
        {"syncLimit", "", number(ZK_AT(syncLimit), {1, kMost, Core::tr("ticks")}),
         Core::tr("how far a server may fall behind its leader; an ensemble needs it")},
        {"dataDir", "", directory<&ServerConfig::dataDir>(),
         Core::tr("where snapshots lie, and logs too unless dataLogDir is given; each server needs its own")},
        {"dataLogDir", "dataDir", directory<&ServerConfig::dataLogDir>(),
         Core::tr("where the transaction log lies; a disk of its own makes writes faster")},
        {"clientPort", "", number(kPlain<&Endpoint::port>, {0, kLastPort, Core::tr("a port")}),
         Core::tr("where clients connect in clear; 0: any free port")},
        {"clientPortAddress", "every address", words<readHost>(kPlain<&Endpoint::host>),
         Core::tr("the one address of this machine at which clientPort listens")},
    };
}

std::vector<Key> tlsKeys() {
    return {
        {"secureClientPort", "", number(kSecure<&Endpoint::port>, {0, kLastPort, Core::tr("a port")}),
         Core::tr("where clients connect with TLS; 0: any free port")},
        {"secureClientPortAddress", "every address", words<readHost>(kSecure<&Endpoint::host>),
         Core::tr("the one address of this machine at which secureClientPort listens")},
        {"client.portUnification", "false", onOff(ZK_AT(portUnification)),
         Core::tr("clientPort takes connections with TLS as well")},
        {"ssl.keyStore.location", "", words<readText>(ZK_AT(tls.keyStore.location)),
         Core::tr("the file with this server's key and certificate")},
        {"ssl.keyStore.password", "", words<readText>(ZK_AT(tls.keyStore.password)),
         Core::tr("what opens ssl.keyStore.location")},
        {"ssl.keyStore.passwordPath", "", words<readText>(ZK_AT(tls.keyStore.passwordPath)),
         Core::tr("a file that holds this password; it goes before ssl.keyStore.password")},
        {"ssl.keyStore.type", "", words<readStoreType>(ZK_AT(tls.keyStore.type)),
         Core::tr("PEM or PKCS12; unset: as the file's name or content says")},
        {"ssl.trustStore.location", "", words<readText>(ZK_AT(tls.trustStore.location)),
         Core::tr("the file with the authorities whose certificates clients may show")},
        {"ssl.trustStore.password", "", words<readText>(ZK_AT(tls.trustStore.password)),
         Core::tr("what opens ssl.trustStore.location")},
        {"ssl.trustStore.passwordPath", "", words<readText>(ZK_AT(tls.trustStore.passwordPath)),
         Core::tr("a file that holds this password; it goes before ssl.trustStore.password")},
        {"ssl.trustStore.type", "", words<readStoreType>(ZK_AT(tls.trustStore.type)),
         Core::tr("PEM or PKCS12; unset: as the file's name or content says")},
        {"ssl.enabledProtocols", "TLSv1.2,TLSv1.3", words<readProtocols>(ZK_AT(tls.protocols)),
         Core::tr("what is spoken: TLSv1.2, TLSv1.3 or both, with a comma between")},
        {"ssl.protocol", "TLSv1.3",
         Text{[](const std::string& value, ServerConfig& to) {
                  return readNewestProtocol(value, to.tls.protocols);
              },
              nothing},
         Core::tr("the newest that is spoken, where ssl.enabledProtocols does not say it")},
        {"ssl.ciphersuites", "", words<readNames>(ZK_AT(tls.ciphersuites)),
         Core::tr("names of the IANA or of OpenSSL, with commas between; unset: OpenSSL's choice")},
        {"ssl.clientAuth", "need", words<readClientAuth>(ZK_AT(tls.clientAuth)),
         Core::tr("whether a client shows a certificate: need, want or none")},
        {"ssl.authProvider", "x509",
         Only{"x509", Core::tr("is not known here; write x509, or remove the line")},
         Core::tr("who looks at clients' certificates")},
        {"ssl.hostnameVerification", "true", onOff<Switch::Words::False>(ZK_AT(tls.hostnameVerification)),
         Core::tr("of the side that connects: the certificate must be made out to the host it called")},
        {"ssl.handshakeDetectionTimeoutMillis", "5000",
         words<readHandshakeTimeout>(ZK_AT(tls.handshakeTimeout)),
         Core::tr("the milliseconds that a client has to agree on TLS")},
        {"client.certReload", "false", onOff(ZK_AT(tls.reload)),
         Core::tr("keys and certificates are read anew once their files have changed")},
    };
}

std::vector<Key> limitKeys() {
    return {
        {"maxCnxns", "0",
         number(ZK_AT(limits.maxCnxns),
                {0, kMost, Core::tr("a number of connections, 0 for no limit,"), kDecoded, kRaised}),
         Core::tr("how many clients may be connected, in all")},
        {"netty.server.outstandingHandshake.limit", "-1",
         number(ZK_AT(limits.outstandingHandshakes),
                {-1, kMost, Core::tr("a number of handshakes, -1 for no limit,"), kDecoded, kRaised}),
         Core::tr("how many clients may be agreeing on TLS at once")},
        {"largeRequestMaxBytes", "104857600",
         number(ZK_AT(limits.largeRequestMaxBytes), {1, kMost, Core::tr("bytes"), kDecoded}),
         Core::tr("how large all large requests under way may be together")},
        {"largeRequestThreshold", "-1",
         number(ZK_AT(limits.largeRequestThreshold),
                {-1, kMost, Core::tr("bytes, -1 for no large requests,"), kDecoded, Bounds::Below::Refused,
                 Core::tr("is not possible; give bytes, or -1 for no large requests")}),
         Core::tr("the bytes above which a request is large; -1: none is")},
    };
}

std::vector<Key> throttleKeys() {
    const Bounds weight{1, kMostTokens, Core::tr("a weight"), kDecoded};
    return {
        {"connection_throttle_tokens", "0",
         number(ZK_AT(limits.connections.tokens),
                {0, kMostTokens, Core::tr("a number of tokens, 0 for no limit,"), kDecoded}),
         Core::tr("how many sessions may be opened at once before others are refused")},
        {"connection_throttle_fill_time", "1",
         number(ZK_AT(limits.connections.fillTime), {1, kMost, Core::tr("milliseconds"), kDecoded}),
         Core::tr("how often connection_throttle_tokens are filled up")},
        {"connection_throttle_fill_count", "1",
         number(ZK_AT(limits.connections.fillCount),
                {1, kMostTokens, Core::tr("a number of tokens"), kDecoded}),
         Core::tr("how many tokens come back each time")},
        {"connection_throttle_freeze_time", "-1",
         number(ZK_AT(limits.connections.freezeTime), {-1, kMost, Core::tr("milliseconds"), kDecoded}),
         Core::tr("between two changes of the chance that a new session is refused; -1: none is refused by "
                  "chance")},
        {"connection_throttle_drop_increase", "0.02",
         words<readShare>(ZK_AT(limits.connections.dropIncrease)),
         Core::tr("how much this chance rises while there are no tokens, from 0 to 1")},
        {"connection_throttle_drop_decrease", "0.002",
         words<readShare>(ZK_AT(limits.connections.dropDecrease)),
         Core::tr("how much this chance falls while there are enough tokens, from 0 to 1")},
        {"connection_throttle_decrease_ratio", "0", words<readShare>(ZK_AT(limits.connections.decreaseRatio)),
         Core::tr("which share of the tokens is enough, from 0 to 1")},
        {"connection_throttle_weight_enabled", "false", onOff(ZK_AT(limits.connections.weighted)),
         Core::tr("a session takes as many tokens as it weighs")},
        {"connection_throttle_global_session_weight", "3",
         number(ZK_AT(limits.connections.globalWeight), weight),
         Core::tr("the tokens that a new session takes")},
        {"connection_throttle_local_session_weight", "1",
         number(ZK_AT(limits.connections.localWeight), weight),
         Core::tr("the tokens that a local session takes; there are none")},
        {"connection_throttle_renew_session_weight", "2",
         number(ZK_AT(limits.connections.renewWeight), weight),
         Core::tr("the tokens that a session takes which comes back")},
        {"request_throttle_max_requests", "0",
         number(ZK_AT(limits.requests.maxRequests),
                {0, kMost, Core::tr("a number of requests, 0 for no limit,"), kDecoded, kRaised}),
         Core::tr("how many requests may be under way before others wait")},
        {"request_throttle_drop_stale", "true", onOff(ZK_AT(limits.requests.dropStale)),
         Core::tr("a request that waited is dropped where its connection is gone")},
        {"request_stale_latency_check", "false", onOff(ZK_AT(limits.requests.staleLatencyCheck)),
         Core::tr("a request that waited for longer than its session lasts is dropped, too")},
    };
}

std::vector<Key> sessionKeys() {
    return {
        {"clientPortListenBacklog", "-1",
         number(ZK_AT(clientPortListenBacklog),
                {-1, kMost, Core::tr("a number of connections"), Bounds::Digits::Decimal, kRaised}),
         Core::tr("clients that the system lets wait for the server to take them; -1: the system's choice")},
        {"maxClientCnxns", "60",
         number(ZK_AT(maxClientCnxns), {0, kMost, Core::tr("a number of connections, 0 for no limit,"),
                                        Bounds::Digits::Decimal, kRaised}),
         Core::tr("how many clients may be connected from one address")},
        {"minSessionTimeout", "-1", number(ZK_AT(minSessionTimeout), {-1, kMost, Core::tr("milliseconds")}),
         Core::tr("the shortest time that a client can ask for its session; -1: 2 ticks")},
        {"maxSessionTimeout", "-1", number(ZK_AT(maxSessionTimeout), {-1, kMost, Core::tr("milliseconds")}),
         Core::tr("the longest time that a client can ask for; -1: 20 ticks")},
        {"4lw.commands.whitelist", "srvr", line<&Parser::readWhitelist>([](const ServerConfig& from) {
             std::string all;
             for (const std::string& word : from.whitelist)
                 all += (all.empty() ? "" : ", ") + word;
             return Written(all);
         }),
         Core::tr("the four-letter words that are answered, with commas between; *: all")},
    };
}

std::vector<Key> dataKeys() {
    return {
        {"autopurge.snapRetainCount", "3",
         number(ZK_AT(snapRetainCount), {kFewestSnapshots, kMost, Core::tr("a number of snapshots"),
                                         Bounds::Digits::Decimal, kRaised}),
         Core::tr(
             "how many snapshots are kept, with the logs that go with them, when old files are removed")},
        {"autopurge.purgeInterval", "0",
         Text{
             [](const std::string& value, ServerConfig& to) { return readInterval(value, to.purgeInterval); },
             [](const ServerConfig& from) { return Written(intervalText(from.purgeInterval)); }},
         Core::tr(
             "how often old files are removed: hours, or a number with the unit ms, s, m, h or d; 0: never")},
        {"preAllocSize", "65536", number(ZK_AT(preallocateKilobytes), {0, kMost, Core::tr("kilobytes")}),
         Core::tr("by how much a log file grows at a time")},
        {"snapCount", "100000",
         number(ZK_AT(snapCount), {2, kMost, Core::tr("a number of transactions"), kDecoded, kRaised}),
         Core::tr("after how many transactions a snapshot is written")},
        {"jute.maxbuffer", "1048575", number(ZK_AT(jutemaxbuffer), {1, kMost, Core::tr("bytes"), kDecoded}),
         Core::tr("the largest request, and so the largest value of a znode")},
        {"forceSync", "yes", onOff<Switch::Words::No>(ZK_AT(forceSync)),
         Core::tr("a write is answered once it is safe on the disk; without it a power cut can lose some")},
        {"closeSessionTxn.enabled", "true", onOff(ZK_AT(listsClosed)),
         Core::tr("the end of a session lists the ephemerals that go with it; the same in every server")},
        {"digest.enabled", "true", onOff(ZK_AT(digestEnabled)),
         Core::tr("servers compare digests of their trees, and so notice a difference")},
        {"extendedTypesEnabled", "false", onOff(ZK_AT(extendedTypes)),
         Core::tr("znodes may have a time to live")},
        {"enforceQuota", "false", onOff(ZK_AT(enforceQuota)),
         Core::tr("what goes beyond a hard quota is refused")},
        {"znode.container.checkIntervalMs", "60000",
         number(ZK_AT(containerCheckInterval), {1, kMost, Core::tr("milliseconds"), kDecoded}),
         Core::tr("how often empty containers and znodes whose time is over are looked for")},
        {"znode.container.maxPerMinute", "10000",
         number(ZK_AT(containersPerMinute), {1, kMost, Core::tr("a number of znodes"), kDecoded}),
         Core::tr("how many empty containers and such znodes are removed in a minute")},
        {"znode.container.maxNeverUsedIntervalMs", "0",
         number(ZK_AT(containerNeverUsed), {0, kMost, Core::tr("milliseconds"), kDecoded}),
         Core::tr("after which time a container goes that never had a child; 0: never")},
    };
}

std::vector<Key> accessKeys() {
    return {
        {"DigestAuthenticationProvider.superDigest", "", words<readSuperDigest>(ZK_AT(superDigest)),
         Core::tr("user:digest of who may do everything")},
        {"DigestAuthenticationProvider.digestAlg", "SHA1", words<readDigestAlgorithm>(ZK_AT(digestAlgorithm)),
         Core::tr("how passwords are hashed: SHA1, MD5, or SHA-256 and SHA3-256, either with 224, 384 or 512 "
                  "too")},
        {"X509AuthenticationProvider.superUser", "", words<readText>(ZK_AT(x509SuperUser)),
         Core::tr("the name in the certificate of who may do everything")},
        {"authProvider.x509", "",
         Text{[](const std::string& value, ServerConfig& to) -> Wrong {
                  if (value != kX509Provider)
                      return Core::tr("names a Java class, which cannot be loaded here; remove the line");
                  to.x509Logins = true;
                  return std::nullopt;
              },
              [](const ServerConfig& from) -> Written {
                  // Where TLS is spoken it goes without saying.
                  if (!from.x509Logins || from.secureClient || from.portUnification) return std::nullopt;
                  return std::string(kX509Provider);
              }},
         Core::tr("ACLs may name certificates; it is so wherever clients speak TLS")},
        {"readonlymode.enabled", "false", onOff(ZK_AT(readOnlyMode)),
         Core::tr("without a quorum, clients that allow it can still read")},
    };
}

std::vector<Key> quorumKeys() {
    return {
        {"quorumListenOnAllIPs", "false", onOff<Switch::Words::TrueOrFalse>(ZK_AT(quorumListenOnAllIPs)),
         Core::tr("the other servers may reach this one at every address of its machine")},
        {"electionPortBindRetry", "3",
         number(ZK_AT(electionPortBindRetry), {0, kMost, Core::tr("attempts, 0 for no limit,"), kDecoded}),
         Core::tr("how often a server looks for its own name at its start before it gives up")},
        {"localSessionsEnabled", "false", onOff(ZK_AT(localSessions)),
         Core::tr(
             "as leader, take the writes of sessions that only an Apache server knows; its own are known "
             "to all")},
        {"syncEnabled", "true", line<&Parser::readSyncEnabled>([](const ServerConfig& from) {
             return Written(from.syncEnabled ? "true" : "false");
         }),
         Core::tr("an observer keeps logs and snapshots, and so starts faster")},
        {"observer.syncEnabled", "", Switch{Switch::Words::True, onOff(ZK_AT(syncEnabled)).read, nothing},
         Core::tr("another name of syncEnabled, which goes before it")},
    };
}

std::vector<Key> pipelineKeys() {
    return {
        {"snapSizeLimitInKb", "4194304",
         number(ZK_AT(snapSizeLimitKilobytes),
                {0, kMost, Core::tr("kilobytes, 0 for no limit,"), kDecoded, kRaised}),
         Core::tr("after how many kilobytes of transactions a snapshot is written")},
        {"txnLogSizeLimitInKb", "-1",
         number(ZK_AT(txnLogSizeLimitKilobytes),
                {-1, kMost, Core::tr("kilobytes, -1 for no limit,"), kDecoded, kRaised}),
         Core::tr("how large one log file grows")},
        {"fsync.warningthresholdms", "1000",
         number(ZK_AT(fsyncWarning), {0, kMost, Core::tr("milliseconds"), kDecoded}),
         Core::tr("a write to the disk that takes longer is warned of")},
        {"commitLogCount", "500",
         number(ZK_AT(commitLogCount), {1, 1'000'000, Core::tr("a number of transactions")}),
         Core::tr("how many of the last transactions stay in memory, for servers that come back")},
        {"snapshotSizeFactor", "0.33", words<readFactor>(ZK_AT(snapshotSizeFactor)),
         Core::tr(
             "up to which share of a snapshot's size a server that comes back is sent what it missed, and "
             "no snapshot; 0: always, below 0: not beyond commitLogCount")},
        {"globalOutstandingLimit", "1000; none here",
         number(ZK_AT(globalOutstandingLimit),
                {1, kMost, Core::tr("a number of requests"), kDecoded, kRaised}),
         Core::tr("how many requests of all clients may wait for their answers")},
        {"maxBatchSize", "1000; none here",
         number(ZK_AT(maxBatchSize),
                {0, kMost, Core::tr("a number of transactions, 0 for no limit,"), kDecoded, kRaised}),
         Core::tr("how many transactions go to the disk at once")},
        {"flushDelay", "0", number(ZK_AT(flushDelay), {0, kMost, Core::tr("milliseconds"), kDecoded}),
         Core::tr("how long a write waits for others, to go to the disk with them")},
        {"fastleader.minNotificationInterval", "200",
         number(ZK_AT(minNotificationInterval), {1, kMost, Core::tr("milliseconds"), kDecoded}),
         Core::tr("after which silence a server tells its vote again")},
        {"fastleader.maxNotificationInterval", "60000",
         number(ZK_AT(maxNotificationInterval), {1, kMost, Core::tr("milliseconds"), kDecoded}),
         Core::tr("the longest such silence: it doubles each time")},
        {"connectToLearnerMasterLimit", "0",
         number(ZK_AT(connectToLearnerMasterLimit), {0, kMost, Core::tr("ticks")}),
         Core::tr("how long a server tries to reach its leader; 0: initLimit")},
        {"cnxTimeout", "5000", number(ZK_AT(cnxTimeout), {1, kMost, Core::tr("milliseconds")}),
         Core::tr("how long a server tries to reach another for an election")},
        {"nio.sessionlessCnxnTimeout", "10000",
         number(ZK_AT(sessionlessTimeout), {1, kMost, Core::tr("milliseconds"), kDecoded}),
         Core::tr("after which time a connection is closed that has asked for no session")},
    };
}

std::vector<Key> habitKeys() {
    return {
        {"snapshot.compression.method", "", words<readCompression>(ZK_AT(snapshotCompression)),
         Core::tr("how snapshots are written: gz or snappy; unset: as they are")},
        {"serializeLastProcessedZxid.enabled", "true", onOff(ZK_AT(serializeLastProcessedZxid)),
         Core::tr("a snapshot says up to which transaction it goes, as 3.9 reads it")},
        {"datadir.autocreate", "true", onOff(ZK_AT(dataDirAutocreate)),
         Core::tr("directories for the data are made where there are none")},
        {"db.autocreate", "true", onOff(ZK_AT(dbAutocreate)),
         Core::tr("a server without data is a new one; false: it has lost its disk")},
        {"snapshot.trust.empty", "false", onOff(ZK_AT(trustEmptySnapshot)),
         Core::tr("logs without a snapshot are taken for the whole history, as 3.4 left them")},
        {"DigestAuthenticationProvider.enabled", "true", onOff(ZK_AT(digestScheme)),
         Core::tr("clients may log in with user and password")},
        {"skipACL", "no", onOff<Switch::Words::Yes>(ZK_AT(skipAcl)), Core::tr("everybody may do everything")},
        {"leaderServes", "yes", onOff<Switch::Words::No>(ZK_AT(leaderServes)),
         Core::tr("the leader of an ensemble takes clients too")},
        {"tcpKeepAlive", "false", onOff(ZK_AT(tcpKeepAlive)),
         Core::tr("the system looks after quiet connections between servers")},
        {"clientTcpKeepAlive", "false", onOff(ZK_AT(clientTcpKeepAlive)),
         Core::tr("the system looks after quiet connections of clients")},
    };
}

std::vector<Key> adminKeys() {
    return {
        {"admin.enableServer", "true; false here", onOff(ZK_AT(admin.enabled)),
         Core::tr("the AdminServer runs: commands over HTTP")},
        {"admin.serverAddress", "0.0.0.0; 127.0.0.1 here", words<readHost>(ZK_AT(admin.at.host)),
         Core::tr("the address at which the AdminServer listens")},
        {"admin.serverPort", "8080",
         number(ZK_AT(admin.at.port), {0, kLastPort, Core::tr("a port"), kDecoded}),
         Core::tr("the port of the AdminServer; 0: any free one")},
        {"admin.commandURL", "/commands", words<readCommandUrl>(ZK_AT(admin.commandUrl)),
         Core::tr("the path of the AdminServer before the name of a command")},
        {"admin.idleTimeout", "30000",
         number(ZK_AT(admin.idleTimeout), {1, kMost, Core::tr("milliseconds"), kDecoded}),
         Core::tr("after which silence the AdminServer closes a connection")},
        {"admin.rateLimiterIntervalInMS", "300000",
         number(ZK_AT(admin.rateLimit), {0, kMost, Core::tr("milliseconds")}),
         Core::tr("how long the AdminServer waits between two snapshots")},
        {"admin.snapshot.enabled", "true", onOff(ZK_AT(admin.snapshotEnabled)),
         Core::tr("the AdminServer takes snapshots when it is asked to")},
        {"metricsProvider.className", "org.apache.zookeeper.metrics.impl.DefaultMetricsProvider",
         line<&Parser::readMetricsProvider>([](const ServerConfig& from) {
             return from.prometheus.enabled ? Written(kPrometheusProvider) : std::nullopt;
         }),
         Core::tr("metrics for Prometheus, with "
                  "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider")},
        {"metricsProvider.httpHost", "0.0.0.0", words<readHost>(ZK_AT(prometheus.at.host)),
         Core::tr("the address at which Prometheus asks")},
        {"metricsProvider.httpPort", "7000",
         number(ZK_AT(prometheus.at.port), {0, kLastPort, Core::tr("a port")}),
         Core::tr("the port at which Prometheus asks; 0: any free one")},
    };
}

std::vector<Key> memberKeys() {
    return {
        {"peerType", "participant", line<&Parser::readPeerType>([](const ServerConfig& from) {
             return from.role() == Role::Observer ? Written("observer") : std::nullopt;
         }),
         Core::tr("observer or participant; the line of the server itself decides")},
        {"standaloneEnabled", "true", line<&Parser::readStandaloneEnabled>([](const ServerConfig& from) {
             const bool isAlone = !from.standalone() && from.quorum().voters().size() == 1;
             return isAlone ? Written("false") : std::nullopt;
         }),
         Core::tr(
             "a server that is listed alone runs alone; false: it is an ensemble, which others can join")},
        {"electionAlg", "3", Only{"3", Core::tr("is not possible; 3 is the only one left")},
         Core::tr("how a leader is elected")},
        {"dynamicConfigFile", "",
         // Parser::takeDynamicFile() reads it once all lines are.
         Text{[](const std::string&, ServerConfig&) { return Wrong(); }, nothing},
         Core::tr("the file with the server, group and weight lines")},
        {"version", "0",
         Text{[](const std::string& value, ServerConfig& to) { return readVersion(value, to.version); },
              [](const ServerConfig& from) {
                  return from.standalone() || from.version == 0 ? std::nullopt
                                                                : Written(versionText(from.version));
              }},
         Core::tr("how new the server, group and weight lines are: a hexadecimal number")},
        {"server.*", "",
         numbered<&Parser::readServer>(Core::tr("has no id; write server.N with a number from 0 up"),
                                       [](const Members& from) {
                                           std::map<std::int64_t, std::string> lines;
                                           for (const auto& [sid, server] : from.servers)
                                               lines[sid] = text(server);
                                           return lines;
                                       }),
         Core::tr("a server of the ensemble: host:quorumPort:electionPort, then :observer where it is one, "
                  "then ;clientPort")},
        {"group.*", "",
         numbered<&Parser::readGroup>(Core::tr("has no id; write group.N with a number from 0 up"),
                                      [](const Members& from) {
                                          std::map<std::int64_t, std::string> lines;
                                          for (const auto& [sid, group] : from.groups) {
                                              std::string& sids = lines[group];
                                              sids += (sids.empty() ? "" : ":") + std::to_string(sid);
                                          }
                                          return lines;
                                      }),
         Core::tr("the servers of a group, with colons between; a majority of most groups decides")},
        {"weight.*", "1",
         numbered<&Parser::readWeight>(Core::tr("has no id; write weight.N with the id of a server"),
                                       [](const Members& from) {
                                           std::map<std::int64_t, std::string> lines;
                                           for (const auto& [sid, weight] : from.weights)
                                               lines[sid] = std::to_string(weight);
                                           return lines;
                                       }),
         Core::tr("how much a server's vote counts in its group")},
    };
}

bool matches(const Key& key, std::string_view name) {
    if (!key.name.ends_with('*')) return key.name == name;
    return name.starts_with(key.name.substr(0, key.name.size() - 1));
}

} // namespace

const std::vector<Key>& keys() {
    static const std::vector<Key> all = [] {
        std::vector<Key> rows;
        for (const auto& part :
             {serverKeys(), tlsKeys(), limitKeys(), throttleKeys(), sessionKeys(), dataKeys(), accessKeys(),
              quorumKeys(), pipelineKeys(), habitKeys(), adminKeys(), memberKeys(), unusedKeys()})
            rows.insert(rows.end(), part.begin(), part.end());
        return rows;
    }();
    return all;
}

const Key* findKey(std::string_view name) {
    const auto& all = keys();
    const auto exact = std::find_if(all.begin(), all.end(), [&](const Key& key) { return key.name == name; });
    if (exact != all.end()) return &*exact;
    const auto family =
        std::find_if(all.begin(), all.end(), [&](const Key& key) { return matches(key, name); });
    return family == all.end() ? nullptr : &*family;
}

} // namespace zk::config
