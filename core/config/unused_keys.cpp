// The keys of Apache's that have no effect here, each with the reason.
#include "config/keys.h"

namespace zk::config {

namespace {

constexpr Unused kWarned, kRefused{.refused = true};
constexpr Unused kWarnedIfTrue{.onlyTrue = true}, kRefusedIfTrue{.refused = true, .onlyTrue = true};

const Sentence kNoTls = Core::tr("TLS is spoken with clients only");
const Sentence kNoQuorumTls = Core::tr("TLS between servers is not built");
const Sentence kNoSasl =
    Core::tr("SASL is not supported, and ignoring this setting would admit unauthenticated connections");
const Sentence kNoSaslHere = Core::tr("SASL is not built");
const Sentence kOneThread =
    Core::tr("a server runs on one thread, and its disk on another: there is no pool to size");
const Sentence kNoCache = Core::tr("answers are encoded straight from the tree: there is no cache to bound");
const Sentence kNoReconfig =
    Core::tr("reconfiguration is not built; change the servers' files, and start the servers again");
const Sentence kNoLogback = Core::tr("the log goes to standard output, or to the file that --log-file names");
const Sentence kSaslClientsFail =
    Core::tr("SASL is not supported, so clients that use it will fail to authenticate");
const Sentence kNoJvm = Core::tr("there is no JVM");
const Sentence kNoMulti = Core::tr("a server has one address here");
const Sentence kNoLocal = Core::tr("local sessions are not built; every session is global");
const Sentence kNoWatchManager = Core::tr("there is one table of watches, cleaned at once");
const Sentence kNoObserverMaster =
    Core::tr("followers do not feed observers; each observer follows the leader");
const Sentence kNoPipeline = Core::tr("a request of a learner takes one way here");
const Sentence kNoAsync = Core::tr("nothing that this server sends or closes blocks");

std::vector<Key> unusedServerKeys() {
    return {
        {"observerMasterPort", "0", kWarned, kNoObserverMaster},
        {"observerMaster.sizeLimit", "33554432", kWarned, kNoObserverMaster},
        {"reconfigEnabled", "false", kWarned, kNoReconfig},
        {"localSessionsUpgradingEnabled", "false", kWarned, kNoLocal},
        {"sslQuorum", "false", kRefused, kNoQuorumTls},
        {"sslQuorumReloadCertFiles", "false", kWarned, kNoQuorumTls},
        {"portUnification", "false", kWarned, kNoQuorumTls},
        {"multiAddress.enabled", "false", kWarned, kNoMulti},
        {"multiAddress.reachabilityCheckEnabled", "true", kWarned, kNoMulti},
        {"multiAddress.reachabilityCheckTimeoutMs", "1000", kWarned, kNoMulti},
        {"quorum.auth.enableSasl", "false", kRefused, kNoSasl},
        {"quorum.auth.serverRequireSasl", "false", kRefused, kNoSasl},
        {"quorum.auth.learnerRequireSasl", "false", kRefused, kNoSasl},
        {"quorum.auth.*", "", kWarned, kNoSaslHere},
        {"quorum.cnxn.threads.size", "20", kWarned, kOneThread},
        {"jvm.pause.*", "false", kWarned, kNoJvm},
        {"jmx.*", "", kWarned, kNoJvm},
        {"log.*", "", kWarned, kNoLogback},
        {"root.logger", "", kWarned, kNoLogback},
        {"console.threshold", "", kWarned, kNoLogback},
        {"intBufferStartingSizeBytes", "1024", kWarned, Core::tr("buffers grow as they are needed")},
        {"metricsProvider.httpsPort", "", kRefused, kNoTls},
        {"metricsProvider.ssl.*", "", kRefused, kNoTls},
        {"metricsProvider.exportJvmInfo", "true", kWarned, kNoJvm},
        {"metricsProvider.numWorkerThreads", "1", kWarned, kOneThread},
        {"metricsProvider.maxQueueSize", "1000000", kWarned, Core::tr("what is measured waits in no queue")},
        {"metricsProvider.workerShutdownTimeoutMs", "1000", kWarned, kOneThread},
        {"metricsProvider.prometheusMetricsSummaryRotateIntervalSeconds", "60", kWarned,
         Core::tr("quantiles are of everything since the start, or since srst")},
        {"oraclePath", "", kWarned,
         Core::tr("the oracle of two servers is not built: a quorum of them would need both")},
    };
}

std::vector<Key> unusedAdminKeys() {
    return {
        {"admin.restore.enabled", "true", kWarned,
         Core::tr("restore is refused; see the AdminServer's commands")},
        {"admin.needClientAuth", "false", kRefusedIfTrue, kNoTls},
        {"admin.forceHttps", "false", kRefusedIfTrue, kNoTls},
        {"admin.portUnification", "false", kWarnedIfTrue, kNoTls},
        {"admin.httpVersion", "11", kWarned, Core::tr("the AdminServer speaks HTTP/1.1 and 1.0")},
    };
}

std::vector<Key> unusedStorageKeys() {
    return {
        {"emulate353TTLNodes", "false", kWarnedIfTrue,
         Core::tr("TTL znodes have the form that 3.5.4 and later give them")},
    };
}

std::vector<Key> unusedPipelineKeys() {
    return {
        {"maxWriteQueuePollTime", "flushDelay/3", kWarned,
         Core::tr("the disk is given what has gathered as soon as it may be")},
        {"commitProcessor.*", "", kWarned, kOneThread},
        {"maxReadBatchSize", "-1", kWarned, kOneThread},
        {"maxCommitBatchSize", "1", kWarned, kOneThread},
        {"maxResponseCacheSize", "400", kWarned, kNoCache},
        {"maxGetChildrenResponseCacheSize", "400", kWarned, kNoCache},
        {"request_throttle_stall_time", "100", kWarned,
         Core::tr("a request that waits is let in as soon as there is room")},
        {"request_throttle", "true", kWarned, Core::tr("request_throttle_max_requests=0 turns it off")},
        {"request_throttler.shutdownTimeout", "10000", kWarned,
         Core::tr("a server that stops lets nothing more in")},
        {"request_stale_connection_check", "true", kWarned,
         Core::tr("what a closed connection sent and nobody has begun is dropped")},
        {"throttled_op_wait_time", "0", kWarned,
         Core::tr("requests wait at the door, and fail nowhere for that")},
    };
}

std::vector<Key> unusedQuorumKeys() {
    return {
        {"quorumCnxnTimeoutMs", "-1", kWarned,
         Core::tr("a connection of the election port is kept for as long as it stands")},
        {"leader.maxTimeToWaitForEpoch", "-1", kWarned,
         Core::tr("a leader waits initLimit ticks for its quorum")},
        {"leader.maxConcurrentSnapSyncs", "10", kWarned,
         Core::tr("snapshots for learners are streamed piece by piece, all at once")},
        {"leader.maxConcurrentSnapshots", "10", kWarned,
         Core::tr("snapshots for learners are streamed piece by piece, all at once")},
        {"leader.maxConcurrentDiffSyncs", "100", kWarned,
         Core::tr("what learners missed is sent piece by piece, to all at once")},
        {"leader.maxConcurrentDiffs", "100", kWarned,
         Core::tr("what learners missed is sent piece by piece, to all at once")},
        {"observer.reconnectDelayMs", "0", kWarned,
         Core::tr("an observer dials again at once, and then more slowly")},
        {"observer.election.DelayMs", "200", kWarned,
         Core::tr("an observer waits for nothing before it votes")},
        {"follower.skipLearnerRequestToNextProcessor", "false", kWarnedIfTrue, kNoPipeline},
        {"forward_learner_requests_to_commit_processor_disabled", "false", kWarnedIfTrue, kNoPipeline},
        {"forceSnapshotSync", "false", kWarnedIfTrue,
         Core::tr("a learner gets a snapshot where it lacks too much for a DIFF")},
        {"leaderConnectDelayDuringRetryMs", "100", kWarned,
         Core::tr("a learner waits longer after each failure")},
        {"leader.ackLoggingFrequency", "1000", kWarned,
         Core::tr("N_ack_latency always samples one transaction in a thousand")},
        {"learner.asyncSending", "false", kWarnedIfTrue, kNoAsync},
        {"learner.closeSocketAsync", "false", kWarnedIfTrue, kNoAsync},
        {"leader.closeSocketAsync", "false", kWarnedIfTrue, kNoAsync},
    };
}

std::vector<Key> unusedNetworkKeys() {
    return {
        {"leader.nodelay", "true", kWarned, Core::tr("TCP_NODELAY is always on")},
        {"follower.nodelay", "true", kWarned, Core::tr("TCP_NODELAY is always on")},
        {"nio.*", "", kWarned, kOneThread},
        {"netty.*", "", kWarned, Core::tr("there is no Netty")},
        {"serverCnxnFactory", "", kWarned, Core::tr("there is one way to take connections")},
        {"jute.maxbuffer.extrasize", "1024", kWarned,
         Core::tr("a transaction may be as large as its request made it")},
    };
}

std::vector<Key> unusedAccessKeys() {
    return {
        {"enableEagerACLCheck", "false", kWarnedIfTrue,
         Core::tr("a request is judged where it becomes a transaction")},
        {"IPAuthenticationProvider.usexforwardedfor", "false", kWarnedIfTrue,
         Core::tr("the ip scheme goes by the address that a connection comes from")},
        {"superUser*", "", kWarned, kNoSaslHere},
        {"authProvider.*", "", kWarned,
         Core::tr("only the schemes world, auth, digest, ip and x509 are supported; clients that use SASL or "
                  "another scheme will fail to authenticate")},
        {kJaasProperty, "", kWarned, kSaslClientsFail},
        {"jaasLoginRenew", "", kWarned, kSaslClientsFail},
        {"requireClientAuthScheme", "", kRefused, kNoSasl},
        {"sessionRequireClientSASLAuth", "false", kRefusedIfTrue, kNoSasl},
        {"enforce.auth.enabled", "false", kRefusedIfTrue,
         Core::tr("enforced authentication is not supported, and ignoring this setting would admit "
                  "unauthenticated clients")},
        {"enforce.auth.schemes", "", kWarned, Core::tr("enforce.auth.enabled is not built")},
        {"allowSaslFailedClients", "false", kWarnedIfTrue, kNoSaslHere},
        {"ensembleAuthName", "", kWarned, Core::tr("the ensemble authentication scheme is not built")},
        {"kerberos.*", "", kWarned, kNoSaslHere},
        {"sasl.*", "", kWarned, kNoSaslHere},
        {"SASLAuthenticationProvider.*", "", kWarned, kNoSaslHere},
        {"letAnySaslUserDoX", "", kWarned, kNoSaslHere},
        {"requireKerberosConfig", "", kWarned, kNoSaslHere},
        {"security.auth_to_local", "", kWarned, kNoSaslHere},
        {"kinit", "", kWarned, kNoSaslHere},
        {"fips-mode", "false", kWarned, kNoTls},
        {"audit.enable", "false", kWarnedIfTrue, Core::tr("the audit log is not built")},
        {"audit.impl.class", "", kWarned, Core::tr("the audit log is not built")},
        {"ssl.crl", "false", kRefusedIfTrue,
         Core::tr("revoked certificates are not looked up; give them an authority of their own")},
        {"ssl.ocsp", "false", kRefusedIfTrue,
         Core::tr("revoked certificates are not looked up; give them an authority of their own")},
        {"ssl.clientHostnameVerification", "false", kRefusedIfTrue,
         Core::tr("names in clients' certificates are not compared with where the clients are")},
        {"ssl.context.supplier.class", "", kRefused, Core::tr("a Java class cannot be loaded here")},
        {"ssl.quorum.*", "", kWarned, Core::tr("TLS between servers is not built")},
        {"ssl.sslProvider", "", kWarned, Core::tr("TLS always uses OpenSSL")},
        {"ssl.tcnative.*", "", kWarned, Core::tr("TLS always uses OpenSSL")},
        {"ssl.allowReverseDnsLookup", "false", kWarnedIfTrue,
         Core::tr("host names are never checked by reverse lookup")},
        {"watchManagerName", "", kWarned, kNoWatchManager},
        {"watcherCleanThreshold", "1000", kWarned, kNoWatchManager},
        {"watcherCleanIntervalInSeconds", "600", kWarned, kNoWatchManager},
        {"watcherCleanThreadsNum", "2", kWarned, kNoWatchManager},
        {"maxInProcessingDeadWatchers", "-1", kWarned, kNoWatchManager},
        {"bitHashCacheSize", "10", kWarned, kNoWatchManager},
        {"messageTracker.*", "", kWarned, Core::tr("the trace of a server tells the same")},
        {"pathStats.*", "", kWarned, Core::tr("read_per_namespace and write_per_namespace tell of paths")},
    };
}

} // namespace

std::vector<Key> unusedKeys() {
    std::vector<Key> rows;
    for (const auto& part : {unusedServerKeys(), unusedAdminKeys(), unusedStorageKeys(), unusedPipelineKeys(),
                             unusedQuorumKeys(), unusedNetworkKeys(), unusedAccessKeys()})
        rows.insert(rows.end(), part.begin(), part.end());
    return rows;
}

} // namespace zk::config
