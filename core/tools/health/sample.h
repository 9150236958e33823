// A Sample is what one poll learned about one member of an ensemble. It has the same form whether the data
// came from four-letter words or from the AdminServer, and whatever the server's version is.
//
// These are plain values that may be passed between threads. Every string in them comes from the server, so
// treat it as untrusted text.
#pragma once

#include "admin/status.h"
#include "base/ids.h"
#include "base/time.h"
#include "client/client.h"
#include "jute/dialect.h"

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace zk::health {

enum class State {
    Unknown,       // The member has not been polled yet, or the polls do not reveal its state.
    Down,          // The connection was refused or could not be made.
    NotResponding, // The connection or the request timed out.
    NotServing,    // The server runs, but serves no clients, or only read-only ones.
    Leading,
    Following,
    Observing,
    Standalone,
};

// Returns true if a server in this state accepts reads and writes.
constexpr bool isServing(State state) {
    return state >= State::Leading;
}
// Returns true if a leader or standalone server must still have a zxid that it has reported. A leader starts
// its epoch with a zxid that no transaction has, so a standalone server need not have that one.
inline bool mustHaveZxid(State state, Zxid reported) {
    return reported.counter() > 0 || state == State::Leading;
}
// Returns the state's name as JSON and CSV output have it: "UNKNOWN", "DOWN", "NOT_RESPONDING",
// "NOT_SERVING", "LEADING", "FOLLOWING", "OBSERVING" or "STANDALONE".
constexpr std::string_view name(State state) {
    constexpr std::string_view kNames[] = {"UNKNOWN", "DOWN",      "NOT_RESPONDING", "NOT_SERVING",
                                           "LEADING", "FOLLOWING", "OBSERVING",      "STANDALONE"};
    return kNames[static_cast<int>(state)];
}

enum class Product { Unknown, Apache, Vivarium, Keeper };

// Returns how a product behaves. An unknown product is assumed to behave like ZooKeeper.
constexpr const jute::Dialect& dialectOf(Product product) {
    return product == Product::Keeper ? jute::kKeeperDialect : jute::kZooKeeperDialect;
}

// Sources records which commands supplied a sample's data.
struct Sources {
    bool srvr = false, mntr = false, cons = false, adminServer = false;
    bool operator==(const Sources&) const = default;
};

// One connection of a client to a member, as `cons` reports it.
struct ClientConnection {
    SessionId session = 0; // 0 if the connection has no session.
    std::string host;      // The client's IP address, without brackets.
    std::uint16_t port = 0;
    std::int64_t timeoutMs = 0;
    std::int64_t received = 0, sent = 0; // The packets that the server has received and sent.
    std::int64_t queued = 0;             // The requests that are waiting for a response.
    WallTime established;                // This time is by the server's clock, or 0 if it is unknown.
    std::string lastOperation;           // The server's abbreviation, such as "PING", "GETD" or "CREA".
};

// The certificate that a server presented on its client port.
struct ServerCertificate {
    WallTime validFrom;
    std::optional<WallTime> validUntil; // Empty if the server presented no certificate.
    bool isOutOfDate = false; // True if it was rejected because its chain has expired or is not yet valid.
};

struct Sample {
    Instant at;                        // The first response arrived, or the poll failed, at this time.
    WallTime time;                     // This is `at` by this machine's wall clock.
    std::optional<Duration> roundTrip; // The fastest command so far took this long, including its connection.
    State state = State::Unknown;
    // The cause, if the state is Unknown, Down or NotResponding. It starts in lower case and has no full
    // stop.
    Sentence problem;
    bool noAccess = false;        // True if the state is Down only because of a certificate or a tunnel.
    bool connectTimedOut = false; // True if the state is NotResponding because no connection was opened.
    ServerCertificate certificate;
    // The reason why a Vivarium server accepts no clients. A server that is only behind still has the state
    // Following or Observing, because it is part of the ensemble.
    std::optional<admin::NotServing> notServing;
    Product product = Product::Unknown;
    std::string version; // The product's own version, such as "3.9.3". Empty if it is unknown.
    std::optional<Zxid> zxid;
    Sources sources;
    bool mixed = false;        // True if the responses cannot all have come from one server.
    bool singleServer = false; // True if this poll has passed an AddressCheck.
    // True if the previous poll may have reached another server. A restart or an election looks the same.
    bool otherServer = false;
    // The metrics that responses.cpp lists, under the names that `mntr` uses, without the prefix "zk_". The
    // figures of `srvr` and `dirs` are stored under these names too: packets_received,
    // num_alive_connections, outstanding_requests, znode_count, datadir_size and logdir_size.
    // If two responses have a figure, that of `srvr` is kept, so that it matches `zxid` and `at`.
    std::map<std::string, double, std::less<>> metrics;
    // The settings that `conf` last reported, such as serverId, tickTime and maxClientCnxns. May be empty.
    std::map<std::string, std::string, std::less<>> settings;
    // If `settings` has no server list, this may have the lines of the member's own /zookeeper/config.
    std::map<std::string, std::string, std::less<>> configuration;
    // The member's clients, without the monitor's own polls. Empty if the server does not report them.
    std::optional<std::vector<ClientConnection>> connections;
    std::size_t ownConnections = 0; // num_alive_connections includes this many sessions of the monitor.

    // Returns true if the server is known to be looking for a leader. Read-only mode exists only in that
    // state. Any other server that is not serving may have a leader, and be unable to synchronise with it.
    bool isLooking() const {
        return state == State::NotServing && (zxid || notServing == admin::NotServing::Looking);
    }
    // Returns whichever of `settings` and `configuration` has the member's server list.
    const auto& serverLines() const { return configuration.empty() ? settings : configuration; }
    // Returns true if that list is a leader's /zookeeper/config. A follower writes its own list to that znode
    // when it joins, but an Apache leader keeps the one from its snapshot, even if its zoo.cfg has changed.
    bool listMayBeOutdated() const { return state == State::Leading && !configuration.empty(); }
    // Returns the metric, or nothing if the server did not report it.
    std::optional<double> metric(std::string_view key) const {
        const auto found = metrics.find(key);
        return found == metrics.end() ? std::nullopt : std::optional(found->second);
    }
};

// A monitored server. Roster decides which member of the ensemble it is.
struct MemberInfo {
    client::Address address; // The client port. It identifies the member.
    std::optional<Sid> id;   // The server's myid, if it is known.
    bool observer = false;
    bool inConfiguration = false; // True if the server is known to be in the ensemble's configuration.
    bool addedByUser = false;
    bool shared = false;   // True if the address leads to several servers in turn, as a load balancer does.
    bool outsider = false; // True if the configuration lacks the server's ID, for example after its removal.

    bool mayVote() const { return !observer && !outsider; }
    bool operator==(const MemberInfo&) const = default;
};

// The servers to poll.
struct Membership {
    std::vector<MemberInfo> members;
    // The number of voters in the ensemble's configuration, or nothing if it could not be read. It can exceed
    // the voters in `members`, because a configuration need not have client ports.
    std::optional<std::size_t> voters;
    bool operator==(const Membership&) const = default;
};

} // namespace zk::health
