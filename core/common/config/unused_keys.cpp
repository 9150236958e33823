// The Apache ZooKeeper configuration keys that have no effect in Vivarium, each with the reason.
#include "config/keys.h"

namespace zk::config {

namespace {

constexpr Unused kWarned, kRefused{.refused = true};
constexpr Unused kWarnedIfTrue{.onlyTrue = true}, kRefusedIfTrue{.refused = true, .onlyTrue = true};

const Sentence kNoTls = Core::tr("the Prometheus endpoint does not support HTTPS");
const Sentence kOneThread =
    Core::tr("the server has no thread pools; it uses one thread for requests and one for disk I/O");
const Sentence kNoCache =
    Core::tr("the server has no response cache; it encodes responses directly from the data tree");
const Sentence kNoLogback =
    Core::tr("the server logs to standard output, or to the file given with --log-file");
const Sentence kNoRevocation = Core::tr("certificate revocation checks are not supported; use a dedicated "
                                        "certificate authority that you can replace");
const Sentence kOwnRenewal =
    Core::tr("the server obtains new Kerberos tickets from its keytab before the old ones expire");
const Sentence kNoJvm = Core::tr("the server does not run on a JVM");
const Sentence kNoMulti = Core::tr("multiple addresses per server are not supported");
const Sentence kNoLocal = Core::tr("local sessions are not supported; every session is global");
const Sentence kNoWatchManager =
    Core::tr("the server has a single watch manager, which removes obsolete watches immediately");
const Sentence kNoObserverMaster =
    Core::tr("followers cannot act as observer masters; observers always connect to the leader");
const Sentence kNoPipeline = Core::tr("the server has no chain of request processors to bypass");
const Sentence kNoAsync = Core::tr("the server always sends data and closes sockets asynchronously");

std::vector<Key> unusedServerKeys() {
    return {
        {"observerMasterPort", "0", kWarned, kNoObserverMaster},
        {"observerMaster.sizeLimit", "33554432", kWarned, kNoObserverMaster},
        {"localSessionsUpgradingEnabled", "false", kWarned, kNoLocal},
        {"multiAddress.enabled", "false", kWarned, kNoMulti},
        {"multiAddress.reachabilityCheckEnabled", "true", kWarned, kNoMulti},
        {"multiAddress.reachabilityCheckTimeoutMs", "1000", kWarned, kNoMulti},
        {"quorum.cnxn.threads.size", "20", kWarned, kOneThread},
        {"jvm.pause.*", "false", kWarned, kNoJvm},
        {"jmx.*", "", kWarned, kNoJvm},
        {"log.*", "", kWarned, kNoLogback},
        {"root.logger", "", kWarned, kNoLogback},
        {"console.threshold", "", kWarned, kNoLogback},
        {"intBufferStartingSizeBytes", "1024", kWarned, Core::tr("buffers grow automatically as needed")},
        {"metricsProvider.httpsPort", "", kRefused, kNoTls},
        {"metricsProvider.ssl.*", "", kRefused, kNoTls},
        {"metricsProvider.exportJvmInfo", "true", kWarned, kNoJvm},
        {"metricsProvider.numWorkerThreads", "1", kWarned, kOneThread},
        {"metricsProvider.maxQueueSize", "1000000", kWarned,
         Core::tr("metrics are recorded directly, without a queue")},
        {"metricsProvider.workerShutdownTimeoutMs", "1000", kWarned, kOneThread},
        {"metricsProvider.prometheusMetricsSummaryRotateIntervalSeconds", "60", kWarned,
         Core::tr("quantiles cover all samples since startup or since the last srst command")},
        {"oraclePath", "", kWarned,
         Core::tr(
             "the quorum oracle is not supported, so an ensemble of two servers needs both to be running")},
    };
}

std::vector<Key> unusedAdminKeys() {
    return {
        {"admin.restore.enabled", "true", kWarned,
         Core::tr("the AdminServer's restore command is not supported")},
        {"admin.httpVersion", "11", kWarned,
         Core::tr("the AdminServer always accepts HTTP/1.1 and HTTP/1.0")},
    };
}

std::vector<Key> unusedStorageKeys() {
    return {
        {"emulate353TTLNodes", "false", kWarnedIfTrue,
         Core::tr("TTL znodes always use the format of ZooKeeper 3.5.4 and later")},
    };
}

std::vector<Key> unusedPipelineKeys() {
    return {
        {"maxWriteQueuePollTime", "flushDelay/3", kWarned,
         Core::tr("the server does not poll its write queue; it flushes pending writes as soon as flushDelay "
                  "allows")},
        {"commitProcessor.*", "", kWarned, kOneThread},
        {"maxReadBatchSize", "-1", kWarned, kOneThread},
        {"maxCommitBatchSize", "1", kWarned, kOneThread},
        {"maxResponseCacheSize", "400", kWarned, kNoCache},
        {"maxGetChildrenResponseCacheSize", "400", kWarned, kNoCache},
        {"request_throttle_stall_time", "100", kWarned,
         Core::tr("a throttled request resumes as soon as there is capacity for it")},
        {"request_throttle", "true", kWarned,
         Core::tr("to disable request throttling, set request_throttle_max_requests=0")},
        {"request_throttler.shutdownTimeout", "10000", kWarned,
         Core::tr("the server does not wait for throttled requests when it shuts down")},
        {"request_stale_connection_check", "true", kWarned,
         Core::tr("when a connection closes, the server always drops its requests that have not started")},
        {"throttled_op_wait_time", "0", kWarned,
         Core::tr("throttled requests wait without a time limit instead of failing")},
    };
}

std::vector<Key> unusedQuorumKeys() {
    return {
        {"quorumCnxnTimeoutMs", "-1", kWarned,
         Core::tr("connections to the election port have no read timeout")},
        {"leader.maxTimeToWaitForEpoch", "-1", kWarned,
         Core::tr("a new leader always waits up to initLimit ticks for a quorum")},
        {"leader.maxConcurrentSnapSyncs", "10", kWarned,
         Core::tr("the leader streams snapshots to any number of followers and observers concurrently")},
        {"leader.maxConcurrentSnapshots", "10", kWarned,
         Core::tr("the leader streams snapshots to any number of followers and observers concurrently")},
        {"leader.maxConcurrentDiffSyncs", "100", kWarned,
         Core::tr(
             "the leader streams missed transactions to any number of followers and observers concurrently")},
        {"leader.maxConcurrentDiffs", "100", kWarned,
         Core::tr(
             "the leader streams missed transactions to any number of followers and observers concurrently")},
        {"observer.reconnectDelayMs", "0", kWarned,
         Core::tr("an observer reconnects immediately, then retries at increasing intervals")},
        {"observer.election.DelayMs", "200", kWarned,
         Core::tr("an observer starts looking for the leader without a delay")},
        {"follower.skipLearnerRequestToNextProcessor", "false", kWarnedIfTrue, kNoPipeline},
        {"forward_learner_requests_to_commit_processor_disabled", "false", kWarnedIfTrue, kNoPipeline},
        {"forceSnapshotSync", "false", kWarnedIfTrue,
         Core::tr("the leader sends a snapshot only if it cannot synchronise a server with a DIFF")},
        {"leaderConnectDelayDuringRetryMs", "100", kWarned,
         Core::tr("the delay before reconnecting to the leader increases automatically after each failure")},
        {"leader.ackLoggingFrequency", "1000", kWarned,
         Core::tr("the acknowledgement latency metrics always sample one transaction in a thousand")},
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
        {"netty.*", "", kWarned, Core::tr("the server does not use Netty")},
        {"serverCnxnFactory", "", kWarned, Core::tr("the server has only one network implementation")},
        {"jute.maxbuffer.extrasize", "1024", kWarned,
         Core::tr(
             "the server needs no extra buffer space for transactions that are larger than their requests")},
    };
}

std::vector<Key> unusedAccessKeys() {
    return {
        {"enableEagerACLCheck", "false", kWarnedIfTrue,
         Core::tr("ACLs are always checked when a request is converted into a transaction")},
        {"IPAuthenticationProvider.usexforwardedfor", "false", kWarnedIfTrue,
         Core::tr("the ip scheme always uses the connection's source address")},
        {"ensembleAuthName", "", kWarned, Core::tr("the ensemble authentication scheme is not supported")},
        {"ssl.crl", "false", kRefusedIfTrue, kNoRevocation},
        {"ssl.ocsp", "false", kRefusedIfTrue, kNoRevocation},
        {"ssl.clientHostnameVerification", "false", kRefusedIfTrue,
         Core::tr("host name verification of client certificates is not supported")},
        {"ssl.context.supplier.class", "", kRefused, Core::tr("custom Java classes cannot be loaded")},
        {"ssl.sslProvider", "", kWarned, Core::tr("TLS always uses OpenSSL")},
        {"ssl.tcnative.*", "", kWarned, Core::tr("TLS always uses OpenSSL")},
        {"ssl.allowReverseDnsLookup", "false", kWarnedIfTrue,
         Core::tr("host names are never verified by reverse DNS lookup")},
        {"watchManagerName", "", kWarned, kNoWatchManager},
        {"watcherCleanThreshold", "1000", kWarned, kNoWatchManager},
        {"watcherCleanIntervalInSeconds", "600", kWarned, kNoWatchManager},
        {"watcherCleanThreadsNum", "2", kWarned, kNoWatchManager},
        {"maxInProcessingDeadWatchers", "-1", kWarned, kNoWatchManager},
        {"bitHashCacheSize", "10", kWarned, kNoWatchManager},
        {"messageTracker.*", "", kWarned,
         Core::tr("the server has no message tracker; its trace records the messages between servers")},
        {"pathStats.*", "", kWarned,
         Core::tr("path statistics are not supported; use the metrics read_per_namespace and "
                  "write_per_namespace")},
    };
}

std::vector<Key> unusedSecurityKeys() {
    return {
        {"jaasLoginRenew", "", kWarned, kOwnRenewal},
        {"kinit", "", kWarned, kOwnRenewal},
        {"kerberos.minReLoginTimeMs", "60000", kWarned, kOwnRenewal},
        {"kerberos.canonicalizeHostNames", "false", kWarnedIfTrue,
         Core::tr("Kerberos uses the host names in the server.N lines as they are written")},
        {"requireKerberosConfig", "false", kWarnedIfTrue,
         Core::tr("the Kerberos configuration is needed only if a JAAS section uses Kerberos")},
        {"letAnySaslUserDoX", "", kWarned, Core::tr("a sasl ACL matches only the user that it names")},
        {"sasl.client*", "", kWarned, Core::tr("this setting applies only to clients")},
        {"audit.impl.class", "", kWarned,
         Core::tr("custom Java classes cannot be loaded; the audit log is written to audit.file")},
        {"ssl.quorum.crl", "false", kRefusedIfTrue, kNoRevocation},
        {"ssl.quorum.ocsp", "false", kRefusedIfTrue, kNoRevocation},
        {"ssl.quorum.context.supplier.class", "", kRefused, Core::tr("custom Java classes cannot be loaded")},
        {"ssl.quorum.sslProvider", "", kWarned, Core::tr("TLS always uses OpenSSL")},
    };
}

} // namespace

std::vector<Key> unusedKeys() {
    std::vector<Key> rows;
    for (const auto& part :
         {unusedServerKeys(), unusedAdminKeys(), unusedStorageKeys(), unusedPipelineKeys(),
          unusedQuorumKeys(), unusedNetworkKeys(), unusedAccessKeys(), unusedSecurityKeys()})
        rows.insert(rows.end(), part.begin(), part.end());
    return rows;
}

} // namespace zk::config
