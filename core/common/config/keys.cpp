// The keys that have an effect, in the order in which write() writes them; unused_keys.cpp has the others.
// The keys for SASL, TLS between servers and the audit log are in security_keys.cpp.
#include "config/keys.h"

#include "base/join.h"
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
         Core::tr("Length of one tick, the unit of the timeouts between servers. By default, session "
                  "timeouts range from 2 to 20 ticks.")},
        {"initLimit", "10", number(ZK_AT(initLimit), {1, kMost, Core::tr("ticks")}),
         Core::tr("Time allowed for a follower to connect to a new leader and synchronise with it. An "
                  "ensemble must set this key explicitly.")},
        {"syncLimit", "5", number(ZK_AT(syncLimit), {1, kMost, Core::tr("ticks")}),
         Core::tr("How long a leader and a follower wait for a message from each other before they "
                  "disconnect. An ensemble must set this key explicitly.")},
        {"dataDir", "", directory<&ServerConfig::dataDir>(),
         Core::tr("Directory for snapshots, and for transaction logs unless dataLogDir is set. Required. "
                  "Each server needs its own directory.")},
        {"dataLogDir", "dataDir", directory<&ServerConfig::dataLogDir>(),
         Core::tr("Directory for transaction logs. A dedicated disk makes writes faster.")},
        {"clientPort", "", number(kPlain<&Endpoint::port>, {0, kLastPort, Core::tr("port number")}),
         Core::tr("Port for unencrypted client connections. 0 selects any free port.")},
        {"clientPortAddress", "all addresses", words<readHost>(kPlain<&Endpoint::host>),
         Core::tr("Local address on which clientPort listens.")},
    };
}

std::vector<Key> tlsKeys() {
    return {
        {"secureClientPort", "", number(kSecure<&Endpoint::port>, {0, kLastPort, Core::tr("port number")}),
         Core::tr("Port for TLS client connections. 0 selects any free port.")},
        {"secureClientPortAddress", "all addresses", words<readHost>(kSecure<&Endpoint::host>),
         Core::tr("Local address on which secureClientPort listens.")},
        {"client.portUnification", "false", onOff(ZK_AT(portUnification)),
         Core::tr("Accepts both TLS and unencrypted connections on clientPort.")},
        {"ssl.keyStore.location", "", words<readText>(ZK_AT(tls.keyStore.location)),
         Core::tr("File that contains this server's private key and certificate.")},
        {"ssl.keyStore.password", "", words<readText>(ZK_AT(tls.keyStore.password)),
         Core::tr("Password of the key store.")},
        {"ssl.keyStore.passwordPath", "", words<readText>(ZK_AT(tls.keyStore.passwordPath)),
         Core::tr("File that contains the password of the key store. Overrides ssl.keyStore.password.")},
        {"ssl.keyStore.type", "", words<readStoreType>(ZK_AT(tls.keyStore.type)),
         Core::tr("Format of the store: PEM, PKCS12 or JKS. If unset, the format is detected from the file's "
                  "name or content.")},
        {"ssl.trustStore.location", "", words<readText>(ZK_AT(tls.trustStore.location)),
         Core::tr("File that contains the CA certificates used to verify client certificates.")},
        {"ssl.trustStore.password", "", words<readText>(ZK_AT(tls.trustStore.password)),
         Core::tr("Password of the trust store.")},
        {"ssl.trustStore.passwordPath", "", words<readText>(ZK_AT(tls.trustStore.passwordPath)),
         Core::tr("File that contains the password of the trust store. Overrides ssl.trustStore.password.")},
        {"ssl.trustStore.type", "", words<readStoreType>(ZK_AT(tls.trustStore.type)),
         Core::tr("Format of the store: PEM, PKCS12 or JKS. If unset, the format is detected from the file's "
                  "name or content.")},
        {"ssl.enabledProtocols", "TLSv1.2,TLSv1.3", words<readProtocols>(ZK_AT(tls.protocols)),
         Core::tr("Comma-separated list of the allowed TLS versions: TLSv1.2, TLSv1.3 or both.")},
        {"ssl.protocol", "TLSv1.3",
         Text{[](const std::string& value, ServerConfig& to) {
                  return readNewestProtocol(value, to.tls.protocols);
              },
              nothing},
         Core::tr("Highest TLS version to use if ssl.enabledProtocols is not set.")},
        {"ssl.ciphersuites", "", words<readCipherSuites>(ZK_AT(tls.ciphersuites)),
         Core::tr("Comma-separated list of the allowed cipher suites, by IANA or OpenSSL name. If unset, "
                  "OpenSSL's defaults apply.")},
        {"ssl.clientAuth", "need", words<readClientAuth>(ZK_AT(tls.clientAuth)),
         Core::tr("Whether clients must present a certificate: need (required), want (optional) or none.")},
        {"ssl.authProvider", "x509",
         Only{"x509",
              Core::tr("only the x509 provider is supported; set the value to x509, or remove the line")},
         Core::tr("Authentication provider that checks client certificates.")},
        {"ssl.hostnameVerification", "true", onOff<Switch::Words::False>(ZK_AT(tls.hostnameVerification)),
         Core::tr("Makes a client check that the server's certificate matches the server's host name.")},
        {"ssl.handshakeDetectionTimeoutMillis", "5000",
         words<readHandshakeTimeout>(ZK_AT(tls.handshakeTimeout)),
         Core::tr("Timeout for a client's TLS handshake, in milliseconds.")},
        {"client.certReload", "false", onOff(ZK_AT(tls.reload)),
         Core::tr("Reloads keys and certificates when their files change.")},
    };
}

std::vector<Key> limitKeys() {
    return {
        {"maxCnxns", "0",
         number(ZK_AT(limits.maxCnxns),
                {0, kMost, Core::tr("connections; 0 means no limit"), kDecoded, kRaised}),
         Core::tr("Maximum total number of client connections.")},
        {"netty.server.outstandingHandshake.limit", "-1",
         number(ZK_AT(limits.outstandingHandshakes),
                {-1, kMost, Core::tr("handshakes; -1 means no limit"), kDecoded, kRaised}),
         Core::tr("Maximum number of concurrent TLS handshakes.")},
        {"largeRequestMaxBytes", "104857600",
         number(ZK_AT(limits.largeRequestMaxBytes), {1, kMost, Core::tr("bytes"), kDecoded}),
         Core::tr("Maximum total size of the large requests in progress. See largeRequestThreshold.")},
        {"largeRequestThreshold", "-1",
         number(ZK_AT(limits.largeRequestThreshold),
                {-1, kMost, Core::tr("bytes; -1 disables the check"), kDecoded, Bounds::Below::Refused,
                 Core::tr("the value must be a positive number of bytes, or -1 to disable the check for "
                          "large requests")}),
         Core::tr("Size above which a request counts towards largeRequestMaxBytes.")},
        {"multiRead.maxOps", "1000",
         number(ZK_AT(limits.multiRead.maxOps),
                {0, kMost, Core::tr("reads; 0 means no limit"), kDecoded, kRaised}),
         Core::tr("Maximum number of reads in one multiRead request."), "none"},
        {"multiRead.maxResponseBytes", "67108864",
         number(ZK_AT(limits.multiRead.maxResponseBytes),
                {0, INT64_MAX, Core::tr("bytes; 0 means no limit"), kDecoded, kRaised}),
         Core::tr("Maximum size of the response to a multiRead request, not counting its last read.")},
    };
}

std::vector<Key> throttleKeys() {
    const Bounds weight{1, kMostTokens, Core::tr("weight"), kDecoded};
    return {
        {"connection_throttle_tokens", "0",
         number(ZK_AT(limits.connections.tokens),
                {0, kMostTokens, Core::tr("tokens; 0 means no limit"), kDecoded}),
         Core::tr("Size of the token bucket that limits the rate of new sessions. Connections are refused "
                  "while the bucket is empty.")},
        {"connection_throttle_fill_time", "1",
         number(ZK_AT(limits.connections.fillTime), {1, kMost, Core::tr("milliseconds"), kDecoded}),
         Core::tr("Interval at which tokens are added to the bucket.")},
        {"connection_throttle_fill_count", "1",
         number(ZK_AT(limits.connections.fillCount), {1, kMostTokens, Core::tr("tokens"), kDecoded}),
         Core::tr("Number of tokens added to the bucket in each interval.")},
        {"connection_throttle_freeze_time", "-1",
         number(ZK_AT(limits.connections.freezeTime), {-1, kMost, Core::tr("milliseconds"), kDecoded}),
         Core::tr("How often the server adjusts the probability of dropping a new connection. -1 disables "
                  "random dropping.")},
        {"connection_throttle_drop_increase", "0.02",
         words<readFraction>(ZK_AT(limits.connections.dropIncrease)),
         Core::tr("How much each adjustment raises the drop probability (0 to 1) while the token bucket is "
                  "empty.")},
        {"connection_throttle_drop_decrease", "0.002",
         words<readFraction>(ZK_AT(limits.connections.dropDecrease)),
         Core::tr("How much each adjustment lowers the drop probability (0 to 1) while the token bucket has "
                  "enough tokens.")},
        {"connection_throttle_decrease_ratio", "0",
         words<readFraction>(ZK_AT(limits.connections.decreaseRatio)),
         Core::tr("The drop probability falls only if the consumed fraction of the token bucket is at most "
                  "this value (0 to 1). 0 requires a full bucket.")},
        {"connection_throttle_weight_enabled", "false", onOff(ZK_AT(limits.connections.weighted)),
         Core::tr("Enables session weights, so that new and reconnecting sessions can consume different "
                  "numbers of tokens.")},
        {"connection_throttle_global_session_weight", "3",
         number(ZK_AT(limits.connections.globalWeight), weight),
         Core::tr("Number of tokens that a new session consumes if weights are enabled.")},
        {"connection_throttle_local_session_weight", "1",
         number(ZK_AT(limits.connections.localWeight), weight),
         Core::tr("Number of tokens that a local session would consume. Vivarium does not create local "
                  "sessions.")},
        {"connection_throttle_renew_session_weight", "2",
         number(ZK_AT(limits.connections.renewWeight), weight),
         Core::tr("Number of tokens that a reconnecting session consumes if weights are enabled.")},
        {"request_throttle_max_requests", "0",
         number(ZK_AT(limits.requests.maxRequests),
                {0, kMost, Core::tr("requests; 0 means no limit"), kDecoded, kRaised}),
         Core::tr("Maximum number of requests in progress. Further requests wait.")},
        {"request_throttle_drop_stale", "true", onOff(ZK_AT(limits.requests.dropStale)),
         Core::tr("Drops a throttled request if its connection has closed.")},
        {"request_stale_latency_check", "false", onOff(ZK_AT(limits.requests.staleLatencyCheck)),
         Core::tr("Also drops a throttled request that has waited longer than its session timeout.")},
    };
}

std::vector<Key> sessionKeys() {
    return {
        {"clientPortListenBacklog", "-1",
         number(ZK_AT(clientPortListenBacklog),
                {-1, kMost, Core::tr("connections"), Bounds::Digits::Decimal, kRaised}),
         Core::tr("Length of the operating system's queue of connections that the server has not yet "
                  "accepted. -1 uses the system default.")},
        {"maxClientCnxns", "60",
         number(ZK_AT(maxClientCnxns),
                {0, kMost, Core::tr("connections; 0 means no limit"), Bounds::Digits::Decimal, kRaised}),
         Core::tr("Maximum number of connections from one IP address.")},
        {"minSessionTimeout", "-1", number(ZK_AT(minSessionTimeout), {-1, kMost, Core::tr("milliseconds")}),
         Core::tr("Shortest session timeout that a client can request. -1 means 2 ticks.")},
        {"maxSessionTimeout", "-1", number(ZK_AT(maxSessionTimeout), {-1, kMost, Core::tr("milliseconds")}),
         Core::tr("Longest session timeout that a client can request. -1 means 20 ticks.")},
        {"4lw.commands.whitelist", "srvr", line<&Parser::readWhitelist>([](const ServerConfig& from) {
             return WrittenValue(joinWith(from.whitelist, ", "));
         }),
         Core::tr("Comma-separated list of the enabled four-letter words. * enables all of them.")},
    };
}

std::vector<Key> dataKeys() {
    return {
        {"autopurge.snapRetainCount", "3",
         number(ZK_AT(snapRetainCount),
                {kFewestSnapshots, kMost, Core::tr("snapshots"), Bounds::Digits::Decimal, kRaised}),
         Core::tr("Number of snapshots to keep, with their transaction logs, when old files are purged.")},
        {"autopurge.purgeInterval", "0",
         Text{
             [](const std::string& value, ServerConfig& to) { return readInterval(value, to.purgeInterval); },
             [](const ServerConfig& from) { return WrittenValue(intervalText(from.purgeInterval)); }},
         Core::tr("Interval between purges of old snapshots and logs: a number of hours, or a number with "
                  "the unit ms, s, m, h or d. 0 disables purging.")},
        {"preAllocSize", "65536", number(ZK_AT(preallocateKilobytes), {0, kMost, Core::tr("kilobytes")}),
         Core::tr("Amount of space that is preallocated each time a transaction log file grows.")},
        {"snapCount", "100000",
         number(ZK_AT(snapCount), {2, kMost, Core::tr("transactions"), kDecoded, kRaised}),
         Core::tr("Number of transactions after which the server writes a snapshot.")},
        {"jute.maxbuffer", "1048575", number(ZK_AT(jutemaxbuffer), {1, kMost, Core::tr("bytes"), kDecoded}),
         Core::tr("Maximum size of a request, which also limits the size of a znode's value. Apache ZooKeeper "
                  "ignores it in zoo.cfg, and needs the JVM option -Djute.maxbuffer.")},
        {"forceSync", "yes", onOff<Switch::Words::No>(ZK_AT(forceSync)),
         Core::tr("Flushes each write to disk before acknowledging it. If this is off, a power failure can "
                  "lose acknowledged writes.")},
        {"closeSessionTxn.enabled", "true", onOff(ZK_AT(listsClosed)),
         Core::tr("Records a session's ephemeral znodes in its closeSession transaction. Must be the same on "
                  "all servers.")},
        {"digest.enabled", "true", onOff(ZK_AT(digestEnabled)),
         Core::tr("Compares digests of the data tree to detect inconsistencies between servers.")},
        {"extendedTypesEnabled", "false", onOff(ZK_AT(extendedTypes)),
         Core::tr("Enables znodes with a time to live (TTL).")},
        {"enforceQuota", "false", onOff(ZK_AT(enforceQuota)),
         Core::tr("Rejects writes that would exceed a hard quota, and logs those that exceed a soft quota.")},
        {"znode.container.checkIntervalMs", "60000",
         number(ZK_AT(containerCheckInterval), {1, kMost, Core::tr("milliseconds"), kDecoded}),
         Core::tr("Interval between checks for empty container znodes and expired TTL znodes.")},
        {"znode.container.maxPerMinute", "10000",
         number(ZK_AT(containersPerMinute), {1, kMost, Core::tr("znodes"), kDecoded}),
         Core::tr("Maximum number of empty container znodes and expired TTL znodes deleted per minute.")},
        {"znode.container.maxNeverUsedIntervalMs", "0",
         number(ZK_AT(containerNeverUsed), {0, kMost, Core::tr("milliseconds"), kDecoded}),
         Core::tr("How long the server keeps a container znode that has never had a child. 0 keeps it "
                  "indefinitely.")},
    };
}

std::vector<Key> accessKeys() {
    return {
        {"DigestAuthenticationProvider.superDigest", "", words<readSuperDigest>(ZK_AT(superDigest)),
         Core::tr("Credentials of the superuser, who bypasses all ACLs, in the form user:digest.")},
        {"DigestAuthenticationProvider.digestAlg", "SHA1", words<readDigestAlgorithm>(ZK_AT(digestAlgorithm)),
         Core::tr("Hash algorithm for passwords: SHA1, MD5, SHA-224, SHA-256, SHA-384, SHA-512, SHA3-224, "
                  "SHA3-256, SHA3-384 or SHA3-512.")},
        {"X509AuthenticationProvider.superUser", "", words<readText>(ZK_AT(x509SuperUser)),
         Core::tr("Distinguished name of the client certificate that has superuser rights.")},
        {"authProvider.x509", "",
         Text{[](const std::string& value, ServerConfig& to) -> ValueProblem {
                  if (value != kX509Provider)
                      return Core::tr("custom Java classes cannot be loaded; remove the line");
                  to.x509Logins = true;
                  return std::nullopt;
              },
              [](const ServerConfig& from) -> WrittenValue {
                  // Where TLS is spoken it goes without saying.
                  if (!from.x509Logins || from.secureClient || from.portUnification) return std::nullopt;
                  return std::string(kX509Provider);
              }},
         Core::tr("Enables the x509 ACL scheme. The scheme is enabled automatically if any client port uses "
                  "TLS.")},
        {"readonlymode.enabled", "false", onOff(ZK_AT(readOnlyMode)),
         Core::tr(
             "Lets a server that has lost its quorum serve reads to clients that allow read-only mode.")},
    };
}

std::vector<Key> quorumKeys() {
    return {
        {"quorumListenOnAllIPs", "false", onOff<Switch::Words::TrueOrFalse>(ZK_AT(quorumListenOnAllIPs)),
         Core::tr("Accepts connections from other servers on all local addresses, not only on the address in "
                  "the server.N line.")},
        {"electionPortBindRetry", "3",
         number(ZK_AT(electionPortBindRetry), {0, kMost, Core::tr("attempts; 0 means no limit"), kDecoded}),
         Core::tr("Maximum number of attempts to resolve the server's own host name at startup.")},
        {"localSessionsEnabled", "false", onOff(ZK_AT(localSessions)),
         Core::tr("Lets a leader accept writes from the local sessions of Apache ZooKeeper servers in the "
                  "ensemble. Vivarium's own sessions are always global.")},
        {"syncEnabled", "true", line<&Parser::readSyncEnabled>([](const ServerConfig& from) {
             return WrittenValue(from.syncEnabled ? "true" : "false");
         }),
         Core::tr("Makes an observer write transaction logs and snapshots, so that it restarts faster.")},
        {"observer.syncEnabled", "", Switch{Switch::Words::True, onOff(ZK_AT(syncEnabled)).read, nothing},
         Core::tr("Alias of syncEnabled. If both are set, observer.syncEnabled applies.")},
    };
}

std::vector<Key> pipelineKeys() {
    return {
        {"snapSizeLimitInKb", "4194304",
         number(ZK_AT(snapSizeLimitKilobytes),
                {0, kMost, Core::tr("kilobytes; 0 means no limit"), kDecoded, kRaised}),
         Core::tr("Amount of transaction data after which the server writes a snapshot.")},
        {"txnLogSizeLimitInKb", "-1",
         number(ZK_AT(txnLogSizeLimitKilobytes),
                {-1, kMost, Core::tr("kilobytes; -1 means no limit"), kDecoded, kRaised}),
         Core::tr("Maximum size of one transaction log file.")},
        {"fsync.warningthresholdms", "1000",
         number(ZK_AT(fsyncWarning), {0, kMost, Core::tr("milliseconds"), kDecoded}),
         Core::tr(
             "The server logs a warning if flushing the transaction log to disk takes longer than this.")},
        {"commitLogCount", "500", number(ZK_AT(commitLogCount), {1, 1'000'000, Core::tr("transactions")}),
         Core::tr("Number of recent transactions kept in memory to synchronise servers that rejoin.")},
        {"leader.maxDiskBacklogBytes", "134217728",
         number(ZK_AT(buffers.leaderBacklog), {33'554'432, INT64_MAX, Core::tr("bytes")}),
         Core::tr("Maximum size of the committed transactions that a leader keeps in memory while its disk "
                  "stalls. At the limit, writes wait for the disk.")},
        {"snapshotSizeFactor", "0.33", words<readFactor>(ZK_AT(snapshotSizeFactor)),
         Core::tr("Size limit for the missed transactions sent to a rejoining server, as a fraction of the "
                  "snapshot size. Above the limit, the leader sends a snapshot instead. 0 means no limit. A "
                  "negative value limits them to commitLogCount transactions.")},
        {"globalOutstandingLimit", "1000",
         number(ZK_AT(globalOutstandingLimit), {1, kMost, Core::tr("requests"), kDecoded, kRaised}),
         Core::tr("Maximum number of requests, across all clients, that can wait for a response."), "none"},
        {"maxBatchSize", "1000",
         number(ZK_AT(maxBatchSize),
                {0, kMost, Core::tr("transactions; 0 means no limit"), kDecoded, kRaised}),
         Core::tr("Maximum number of transactions written to disk in one flush."), "none"},
        {"flushDelay", "0", number(ZK_AT(flushDelay), {0, kMost, Core::tr("milliseconds"), kDecoded}),
         Core::tr("How long the server waits for more writes, so that it can flush them to disk together.")},
        {"fastleader.minNotificationInterval", "200",
         number(ZK_AT(minNotificationInterval), {1, kMost, Core::tr("milliseconds"), kDecoded}),
         Core::tr("How long a server waits for election messages before it resends its vote.")},
        {"fastleader.maxNotificationInterval", "60000",
         number(ZK_AT(maxNotificationInterval), {1, kMost, Core::tr("milliseconds"), kDecoded}),
         Core::tr(
             "Maximum interval before a server resends its vote. The interval doubles after each attempt.")},
        {"connectToLearnerMasterLimit", "0",
         number(ZK_AT(connectToLearnerMasterLimit), {0, kMost, Core::tr("ticks")}),
         Core::tr(
             "How long a follower or observer keeps trying to connect to the leader. 0 uses initLimit.")},
        {"cnxTimeout", "5000", number(ZK_AT(cnxTimeout), {1, kMost, Core::tr("milliseconds")}),
         Core::tr("Timeout for connecting to another server's election port.")},
        {"nio.sessionlessCnxnTimeout", "10000",
         number(ZK_AT(sessionlessTimeout), {1, kMost, Core::tr("milliseconds"), kDecoded}),
         Core::tr("How long a new connection can stay open without requesting a session.")},
    };
}

std::vector<Key> habitKeys() {
    return {
        {"snapshot.compression.method", "", words<readCompression>(ZK_AT(snapshotCompression)),
         Core::tr("Compression of new snapshots: gz or snappy. If unset, snapshots are not compressed.")},
        {"serializeLastProcessedZxid.enabled", "true", onOff(ZK_AT(serializeLastProcessedZxid)),
         Core::tr("Stores the last processed zxid in each snapshot, as Apache ZooKeeper 3.9 does.")},
        {"datadir.autocreate", "true", onOff(ZK_AT(dataDirAutocreate)),
         Core::tr("Creates dataDir and dataLogDir if they do not exist.")},
        {"db.autocreate", "true", onOff(ZK_AT(dbAutocreate)),
         Core::tr("Treats an empty data directory as a new installation. If false, the server assumes that "
                  "its data was lost.")},
        {"snapshot.trust.empty", "false", onOff(ZK_AT(trustEmptySnapshot)),
         Core::tr("Lets the server start if it has transaction logs but no snapshot. This is needed to "
                  "upgrade from ZooKeeper 3.4.")},
        {"DigestAuthenticationProvider.enabled", "true", onOff(ZK_AT(digestScheme)),
         Core::tr("Lets clients authenticate with a user name and password (the digest scheme).")},
        {"skipACL", "no", onOff<Switch::Words::Yes>(ZK_AT(skipAcl)),
         Core::tr("Disables all ACL checks, so that every client has full access.")},
        {"leaderServes", "yes", onOff<Switch::Words::No>(ZK_AT(leaderServes)),
         Core::tr("Lets the leader accept client connections.")},
        {"tcpKeepAlive", "false", onOff(ZK_AT(tcpKeepAlive)),
         Core::tr("Enables TCP keepalive on connections between servers.")},
        {"clientTcpKeepAlive", "false", onOff(ZK_AT(clientTcpKeepAlive)),
         Core::tr("Enables TCP keepalive on client connections.")},
    };
}

std::vector<Key> adminKeys() {
    return {
        {"admin.enableServer", "true", onOff(ZK_AT(admin.enabled)),
         Core::tr("Enables the AdminServer, which provides administrative commands over HTTP."), "false"},
        {"admin.serverAddress", "0.0.0.0", words<readHost>(ZK_AT(admin.at.host)),
         Core::tr("Address on which the AdminServer listens."), "127.0.0.1"},
        {"admin.serverPort", "8080",
         number(ZK_AT(admin.at.port), {0, kLastPort, Core::tr("port number"), kDecoded}),
         Core::tr("Port of the AdminServer. 0 selects any free port.")},
        {"admin.commandURL", "/commands", words<readCommandUrl>(ZK_AT(admin.commandUrl)),
         Core::tr("URL path under which the AdminServer provides its commands.")},
        {"admin.idleTimeout", "30000",
         number(ZK_AT(admin.idleTimeout), {1, kMost, Core::tr("milliseconds"), kDecoded}),
         Core::tr("Timeout for idle connections to the AdminServer.")},
        {"admin.rateLimiterIntervalInMS", "300000",
         number(ZK_AT(admin.rateLimit), {0, kMost, Core::tr("milliseconds")}),
         Core::tr("Minimum interval between two snapshots requested through the AdminServer.")},
        {"admin.snapshot.enabled", "true", onOff(ZK_AT(admin.snapshotEnabled)),
         Core::tr("Enables the AdminServer's snapshot command.")},
        {"admin.forceHttps", "false", onOff<Switch::Words::TrueOrFalse>(ZK_AT(admin.forceHttps)),
         Core::tr("Makes the AdminServer accept only HTTPS, with the key in ssl.quorum.keyStore.location.")},
        {"admin.portUnification", "false", onOff(ZK_AT(admin.portUnification)),
         Core::tr("Makes the AdminServer accept both HTTP and HTTPS on its port. admin.forceHttps overrides "
                  "this key.")},
        {"admin.needClientAuth", "false", onOff<Switch::Words::TrueOrFalse>(ZK_AT(admin.needClientAuth)),
         Core::tr("Requires the AdminServer's HTTPS clients to present a certificate that "
                  "ssl.quorum.trustStore.location trusts.")},
        {"metricsProvider.className", "org.apache.zookeeper.metrics.impl.DefaultMetricsProvider",
         line<&Parser::readMetricsProvider>([](const ServerConfig& from) {
             return from.prometheus.enabled ? WrittenValue(kPrometheusProvider) : std::nullopt;
         }),
         Core::tr("To export metrics to Prometheus, set this key to "
                  "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider.")},
        {"metricsProvider.httpHost", "0.0.0.0", words<readHost>(ZK_AT(prometheus.at.host)),
         Core::tr("Address on which the Prometheus endpoint listens.")},
        {"metricsProvider.httpPort", "7000",
         number(ZK_AT(prometheus.at.port), {0, kLastPort, Core::tr("port number")}),
         Core::tr("Port of the Prometheus endpoint. 0 selects any free port.")},
    };
}

std::vector<Key> memberKeys() {
    return {
        {"peerType", "participant", line<&Parser::readPeerType>([](const ServerConfig& from) {
             return from.role() == Role::Observer ? WrittenValue("observer") : std::nullopt;
         }),
         Core::tr("Role of this server: observer or participant. The role in its server.N line overrides "
                  "this key.")},
        {"standaloneEnabled", "true", line<&Parser::readStandaloneEnabled>([](const ServerConfig& from) {
             const bool isAlone = !from.standalone() && from.quorum().voters().size() == 1;
             return isAlone || !from.standaloneEnabled ? WrittenValue("false") : std::nullopt;
         }),
         Core::tr("Runs the server standalone if only one server is listed. If false, the server forms an "
                  "ensemble of one, which other servers can join.")},
        {"reconfigEnabled", "false", onOff<Switch::Words::TrueOrFalse>(ZK_AT(reconfigEnabled)),
         Core::tr("Allows the reconfig command to change the members. The server then updates its own "
                  "configuration files. Set it on every server.")},
        {"electionAlg", "3", Only{"3", Core::tr("only election algorithm 3 is supported")},
         Core::tr("Leader election algorithm. 3 is fast leader election.")},
        {"dynamicConfigFile", "",
         // Parser::takeDynamicFile() reads it once all lines are.
         Text{[](const std::string&, ServerConfig&) { return ValueProblem(); }, nothing},
         Core::tr("Separate file that contains the server.N, group.N and weight.N lines.")},
        {"version", "0",
         Text{[](const std::string& value, ServerConfig& to) { return readVersion(value, to.version); },
              [](const ServerConfig& from) {
                  return from.standalone() || from.version == 0 ? std::nullopt
                                                                : WrittenValue(versionText(from.version));
              }},
         Core::tr("Version of the ensemble's membership, as a hexadecimal number.")},
        {"server.*", "",
         numbered<&Parser::readServer>(
             Core::tr("the key has no valid server id; use server.N, where N is 0 or greater"),
             [](const Members& from) {
                 std::map<std::int64_t, std::string> lines;
                 for (const auto& [sid, server] : from.servers)
                     lines[sid] = text(server);
                 return lines;
             }),
         Core::tr("One member of the ensemble, as host:quorumPort:electionPort[:observer][;clientPort].")},
        {"group.*", "",
         numbered<&Parser::readGroup>(
             Core::tr("the key has no valid group id; use group.N, where N is 0 or greater"),
             [](const Members& from) {
                 std::map<std::int64_t, std::string> lines;
                 for (const auto& [sid, group] : from.groups) {
                     std::string& sids = lines[group];
                     sids += (sids.empty() ? "" : ":") + std::to_string(sid);
                 }
                 return lines;
             }),
         Core::tr("Colon-separated ids of the servers in a group. A quorum needs a majority of the votes in "
                  "more than half of the groups.")},
        {"weight.*", "1",
         numbered<&Parser::readWeight>(
             Core::tr("the key has no valid server id; use weight.N, where N is the id of a server"),
             [](const Members& from) {
                 std::map<std::int64_t, std::string> lines;
                 for (const auto& [sid, weight] : from.weights)
                     lines[sid] = std::to_string(weight);
                 return lines;
             }),
         Core::tr("Weight of a server's vote within its group.")},
    };
}

} // namespace

const std::vector<Key>& keys() {
    static const std::vector<Key> all = [] {
        std::vector<Key> rows;
        for (const auto& part : {serverKeys(), tlsKeys(), limitKeys(), throttleKeys(), sessionKeys(),
                                 dataKeys(), accessKeys(), securityKeys(), quorumKeys(), pipelineKeys(),
                                 habitKeys(), adminKeys(), memberKeys(), unusedKeys()})
            rows.insert(rows.end(), part.begin(), part.end());
        return rows;
    }();
    return all;
}

} // namespace zk::config
