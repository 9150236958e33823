// zoo.cfg: what a server is told at its start. Parsing gives a ServerConfig and warnings, or an error with
// file, line and what to do. Facts: the keys and defaults of Apache's QuorumPeerConfig.
#pragma once

#include "base/ids.h"
#include "base/quorum.h"
#include "base/result.h"
#include "base/tls_options.h"
#include "config/buffer_limits.h"
#include "config/limits.h"
#include "config/properties.h"
#include "config/security.h"

#include <chrono>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace zk::config {

enum class Errc { BadValue = 1, Missing = 2, Contradiction = 3, Unreadable = 4 };
const boost::system::error_category& configCategory();
inline boost::system::error_code make_error_code(Errc code) {
    return {static_cast<int>(code), configCategory()};
}

enum class Role { Participant, Observer };

// A host and a port; an IPv6 host stands in brackets in text, never here.
struct Endpoint {
    std::string host;
    std::uint16_t port = 0;
    bool operator==(const Endpoint&) const = default;
};

// server.N=host:quorumPort:electionPort[:role][;[clientHost:]clientPort]
struct Server {
    Sid sid = 0;
    Endpoint quorum, election;
    Role role = Role::Participant;
    std::optional<Endpoint> client;
    bool operator==(const Server&) const = default;
};

// Who belongs to an ensemble, and who of them votes. A zoo.cfg lists them; Apache's servers can change them
// while they run, and tell them to one another as quorumText() writes them.
struct Members {
    std::map<Sid, Server> servers; // empty: standalone
    std::map<Sid, std::int64_t> weights, groups;
    std::uint64_t version = 0; // how new they are: the zxid that they were agreed on with
    Quorum quorum() const;     // of the participants
    bool operator==(const Members&) const = default;
};

// The AdminServer: commands over HTTP.
struct AdminServer {
    bool enabled = false;
    Endpoint at{"127.0.0.1", 8080}; // host empty: every address. Port 0: any free one
    std::string commandUrl = "/commands";
    std::chrono::milliseconds idleTimeout{30000};
    std::chrono::milliseconds rateLimit{300000}; // between two snapshots that it takes
    bool snapshotEnabled = true;
    // HTTPS uses the stores of ssl.quorum.*, as in Apache ZooKeeper. forceHttps overrides portUnification.
    bool portUnification = false, forceHttps = false, needClientAuth = false;
    bool usesTls() const { return enabled && (portUnification || forceHttps); }
    bool operator==(const AdminServer&) const = default;
};

// Metrics for Prometheus, over HTTP at /metrics.
struct PrometheusServer {
    bool enabled = false;
    Endpoint at{"", 7000};
    bool operator==(const PrometheusServer&) const = default;
};

enum class Compression { None, Gz, Snappy };

// How the servers of an ensemble find their leader; no key of zoo.cfg.
enum class ElectionWay {
    Prompt,  // fast leader election, whose last wait ends as soon as there is nobody to wait for
    Patient, // with all of that wait, as Apache's servers
    Polled,  // the older election of the textbooks
};

// Deliberate bugs, with which the simulator's tests show that its checkers work. Not a key of zoo.cfg.
enum class PlantedBug {
    None,
    OldQuorumOnly,          // The leader commits a change without a quorum of the new members.
    NewQuorumOnly,          // The leader commits a change without a quorum of the old members.
    OldQuorumAfterCommit,   // The leader keeps counting the old members after a change.
    RemovedLeaderStays,     // The same, and a leader that is removed keeps its followers and commits.
    ElectionIgnoresPending, // A leader is elected and established without a quorum of a pending change.
    RestartForgetsPending,  // A restarted server does not know about a pending change.
};

struct ServerConfig : Members {
    std::string file; // where it was read from; empty: made by a program
    std::string text; // what it was read from
    std::map<std::string, std::string>
        properties;                       // what stands for a Java system property, without "zookeeper."
    std::string dataDir, dataLogDir;      // dataLogDir empty: dataDir
    Endpoint client;                      // host empty: every address. Port 0: any free one
    bool plainClients = true;             // false: no clientPort, only the secure one
    std::optional<Endpoint> secureClient; // where TLS is spoken; host and port as above
    bool portUnification = false;         // TLS may be spoken on the client port too
    TlsOptions tls;                       // of both
    std::chrono::milliseconds tickTime{3000};
    int initLimit = 10, syncLimit = 5;                                      // ticks
    std::chrono::milliseconds minSessionTimeout{-1}, maxSessionTimeout{-1}; // -1: 2 and 20 ticks
    int maxClientCnxns = 60;                                                // per address; 0: no limit
    int clientPortListenBacklog = -1;
    std::vector<std::string> whitelist{"srvr"}; // four-letter words that may run; "*": all
    int snapRetainCount = 3;
    std::chrono::milliseconds purgeInterval{0}; // 0: never
    std::optional<Sid> self;             // from myid; set where servers are listed
    bool reconfigEnabled = false;
    bool standaloneEnabled = true;
    // If false, a reconfiguration does not change `file` or write dynamic files. Not a key of zoo.cfg.
    bool writesConfigFiles = true;
    std::optional<Members> pendingMembers; // From the file `file`.dynamic.next.
    PlantedBug plantedBug = PlantedBug::None;
    // If true, the client ports also listen on 127.0.0.1 and ::1, as those of a lab do. Not a key of zoo.cfg.
    bool listensOnLoopback = false;
    // If true, the server does not start if it would delete TTL znodes. Not a key of zoo.cfg.
    bool protectsTtlZnodes = false;
    bool quorumListenOnAllIPs = false;
    int electionPortBindRetry =
        3; // how often this server looks for its own name at its start; 0: until it is known
    bool syncEnabled = true;
    std::uint64_t preallocateKilobytes = 65536;
    std::uint64_t snapCount = 100000;
    std::uint64_t snapSizeLimitKilobytes =
        4194304;                                  // of logged transactions between two snapshots; 0: no limit
    std::int64_t txnLogSizeLimitKilobytes = -1;   // of one log file; -1: no limit
    std::chrono::milliseconds fsyncWarning{1000}; // a sync of the log that takes longer is warned of
    BufferLimits buffers;
    std::size_t commitLogCount = 500;             // committed transactions kept for learners
    // A learner that lacks more than this many times a snapshot's size is sent one. 0: it never is for that;
    // below 0: whoever lacks more than commitLogCount.
    double snapshotSizeFactor = 0.33;
    Compression snapshotCompression = Compression::None;
    bool serializeLastProcessedZxid = true;
    bool dataDirAutocreate = true;
    bool dbAutocreate = true;        // false: a server without data does not vote; see server::recover()
    bool trustEmptySnapshot = false; // logs without a snapshot are played from the first transaction on
    bool forceSync = true;
    bool keepsHistory =
        true; // false: what a snapshot makes needless goes with it (files in memory); no key of zoo.cfg
    bool digestEnabled = true;
    bool listsClosed =
        true; // closeSessionTxn.enabled: the end of a session lists the ephemerals that go with it
    bool localSessions = false;          // a leader takes writes of sessions that only another server knows
    std::size_t jutemaxbuffer = 1048575; // bytes
    Limits limits;
    bool readOnlyMode = false;  // without a quorum, serve those who only read
    std::string superDigest;    // "user:base64" or empty
    std::string labDigest; // A second super user, with which a lab reconfigures itself. Not a key of zoo.cfg.
    bool extendedTypes = false; // extendedTypesEnabled: znodes with a TTL
    bool enforceQuota = false;  // hard quotas refuse what exceeds them
    // Removal of containers and TTL znodes: how often it looks, how many it deletes in a minute, and after
    // which time a container goes that never had a child (0: never).
    std::chrono::milliseconds containerCheckInterval{60000}, containerNeverUsed{0};
    int containersPerMinute = 10000;
    bool digestScheme = true; // DigestAuthenticationProvider.enabled
    bool skipAcl = false;
    int globalOutstandingLimit = 0; // requests of all clients that wait; 0: no limit
    int maxBatchSize = 0;           // transactions that one sync makes durable; 0: no limit
    std::chrono::milliseconds flushDelay{0};
    bool leaderServes = true;
    bool tcpKeepAlive = false, clientTcpKeepAlive = false;
    std::chrono::milliseconds minNotificationInterval{200}, maxNotificationInterval{60000};
    ElectionWay electionWay = ElectionWay::Prompt;
    // If false, leaders treat this server like an Apache server, and send it SNAP instead of TRUNC. Only the
    // simulator changes this; it is not a key of zoo.cfg.
    bool offersTruncation = true;
    int connectToLearnerMasterLimit = 0;                 // ticks; 0: initLimit
    std::chrono::milliseconds cnxTimeout{5000};          // to connect to a peer's election port
    std::chrono::milliseconds sessionlessTimeout{10000}; // for a connection without a session
    AdminServer admin;
    PrometheusServer prometheus;
    std::string digestAlgorithm = "SHA1"; // of the digest scheme
    bool x509Logins = false;              // an x509 scheme; wherever TLS is spoken
    std::string x509SuperUser;            // the distinguished name of one; empty: none
    ClientSasl sasl;
    PeerSecurity peers;
    Audit audit;
    std::string jaasFile;  // java.security.auth.login.config. The parser reads the logins from this file.
    bool fipsMode = false; // fips-mode. The parser then refuses logins that use DIGEST-MD5.

    std::string auditFile() const {
        return audit.file.empty() ? dataDir + "/zookeeper_audit.log" : audit.file;
    }
    bool standalone() const { return servers.empty(); }
    // Bytes of a transaction that servers take from one another: twice those of a request, as Apache's do.
    std::size_t largestTxn() const { return 2 * jutemaxbuffer; }
    std::chrono::milliseconds minTimeout() const {
        return minSessionTimeout.count() < 0 ? tickTime * 2 : minSessionTimeout;
    }
    std::chrono::milliseconds maxTimeout() const {
        return maxSessionTimeout.count() < 0 ? tickTime * 20 : maxSessionTimeout;
    }
    Role role() const;
};

struct Parsed {
    ServerConfig config;
    std::vector<Sentence> warnings; // a sentence each, with file and line
};

// The settings that come from outside a zoo.cfg. See config/environment.h.
struct Outside {
    // The -D options. Of two with the same name the last applies, and the zoo.cfg overrides both.
    std::vector<Property> definitions = {};
    // Settings in places that only other launchers read. They are not applied, but they are reported.
    std::vector<Property> unread = {};
    // False if the configuration is needed only to find a running server. A request for protection that
    // cannot be honoured is then a warning instead of an error, and the JAAS file is not read.
    bool starts = true;
    // The system properties of Java and of other products. A JAAS file can refer to them as ${name}.
    std::map<std::string, std::string> javaProperties = {};
    // Explains each word that mentions a security setting without setting it. See config/misplaced.h.
    std::vector<Sentence> misplaced = {};
    // If false, there is no warning about an even number of participants. A lab may have any size.
    bool advisesOnSize = true;
};

// Parses the text of a zoo.cfg; `file` is its name in messages. `read` gives the text of the other files that
// it speaks of, null where there is none: the dynamicConfigFile, the JAAS file, and <dataDir>/myid, asked for
// only where servers are listed. `exists` says whether there is such a directory, and so tells a name from a
// slip; without it the names of directories are taken as they stand.
Result<Parsed> parse(std::string_view text, const std::string& file,
                     const std::function<std::optional<std::string>(const std::string& path)>& read,
                     const Outside& outside = {},
                     const std::function<bool(const std::string& path)>& exists = {});

// The text of a zoo.cfg that says the same, laid out as the tutorials do.
std::string write(const ServerConfig& config);

// Does this key's value open something: a password, or the super user's digest?
bool isSecret(std::string_view key);
// The text of a properties file with *** for the values of such keys, remarks included.
std::string withoutSecrets(std::string_view text);

// The quorum verifier's text (protocol.md, "The members' text"): what /zookeeper/config holds and what
// NEWLEADER and votes carry.
std::string quorumText(const Members& members);
// The way back. Of several addresses of a server the first counts. Errors as parse() gives them.
Result<Members> parseMembers(std::string_view text);

} // namespace zk::config

template <>
struct boost::system::is_error_code_enum<zk::config::Errc> : std::true_type {};
