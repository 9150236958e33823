// Connection: what the server knows of one client's connection: its session, its identities, and the requests
// that wait for their turn. Requests are answered strictly in order: a read behind a write that is on its way
// waits for it.
#pragma once

#include "server/node.h"
#include "server/silence.h"
#include "tree/acl.h"
#include "tree/data_tree.h"

#include <deque>
#include <memory>
#include <optional>

namespace zk::server {

// "10.0.0.7:41234"
inline std::string addressOf(const ClientLink& link) {
    return link.address + ":" + std::to_string(link.port);
}

// Who asked for a transaction, so that its answer finds the way back; connection 0: nobody here.
struct Origin {
    std::uint64_t connection = 0;
    std::uint64_t number = 0; // Pending::number
};

// A request that has come and is not answered yet.
struct Pending {
    enum class Kind {
        OnItsWay, // a write or a sync: the commit answers it; `bytes` is a sync's body, or a multi's create2s
        Waiting,  // a read behind one of those; `bytes` is its body
        Answered, // its answer lies in `bytes` until those before it are answered
    };
    std::uint64_t number = 0;
    std::int32_t xid = 0;
    jute::OpCode op = jute::OpCode::Error;
    Kind kind = Kind::OnItsWay;
    Instant since{};
    std::size_t size = 0;         // of the request
    std::size_t responseSize = 0; // An estimate for a waiting read, and 0 otherwise.
    bool isLargeWrite = false;
    bool isUpdate = false; // True if a transaction has produced the response in `bytes`.
    std::string bytes;
};

// The answer to a getChildren of very many, which goes out piece by piece. Whatever else the connection is
// told meanwhile waits in `behind`.
struct Listing {
    std::shared_ptr<tree::DataTree> tree; // outlives the walk
    std::unique_ptr<tree::ChildWalk> walk;
    std::optional<jute::Stat> stat; // ends the answer to a getChildren2
    std::string behind;
};

// Names that one listing writes in a turn, how many bytes may wait to be taken before it goes on, and how
// many bytes of names an answer can have: its length is a 32-bit number.
inline constexpr std::size_t kListedInATurn = 4000, kListingOutput = 256 * 1024,
                             kLargestListing = INT32_MAX - 1024;

// Describes a response for the latency metrics.
struct ResponseTiming {
    Instant since{};       // When the request arrived.
    bool isUpdate = false; // True if a transaction has produced the response.
};

struct Latency {
    std::int64_t count = 0, sumMs = 0, minMs = 0, maxMs = 0, lastMs = 0;
    void add(std::int64_t ms) {
        minMs = count == 0 ? ms : std::min(minMs, ms);
        maxMs = std::max(maxMs, ms);
        lastMs = ms, sumMs += ms, ++count;
    }
    double averageMs() const {
        return count == 0 ? 0 : static_cast<double>(sumMs) / static_cast<double>(count);
    }
};

// The last, smallest and largest of some sizes; -1 before the first.
struct Sizes {
    std::int64_t last = -1, least = -1, most = -1;
    void add(std::size_t size) {
        last = static_cast<std::int64_t>(size);
        least = least < 0 ? last : std::min(least, last);
        most = std::max(most, last);
    }
};

// Requests of one connection that may wait before it is paused, and how few must be left before it is
// resumed.
inline constexpr std::size_t kPauseAt = 1000, kResumeAt = 500;

// Identities that one connection may prove, and how long their names may be in all. A follower sends them
// with each write.
inline constexpr std::size_t kIdentitiesMax = 1000, kIdentityBytes = 256 * 1024;

// While authentication is enforced, a client that has not authenticated may send this many packets, each of
// at most this many bytes. The size leaves room for the largest SASL token.
inline constexpr std::int64_t kUnauthenticatedPackets = 64;
inline constexpr std::size_t kUnauthenticatedPacketBytes = 65 * 1024;

struct Connection {
    enum class Stage {
        New,     // nothing but a four-letter word or a ConnectRequest may come
        Opening, // its session is being made or looked up
        Open,
        Closed, // nothing more is read or written
    };

    // A connection has at most one SASL exchange.
    enum class SaslState {
        AwaitsToken,
        Stepping, // The driver is using the exchange, and the connection is paused.
        Ended,
    };

    explicit Connection(ClientLink& ofLink)
        : link(ofLink), identities{tree::makeId(tree::Scheme::Ip, ofLink.address)} {}

    ClientLink& link;
    Stage stage = Stage::New;
    SessionId session = 0;
    std::int32_t timeoutMs = 0;
    bool closesWhenAnswered = false;       // its session is closed
    std::optional<Instant> throttledSince; // its next request has waited for room in the pipeline since then
    std::size_t throttledSize = 0;         // The size of that request.
    SilenceDetector silence;               // It is updated only while the connection is paused.
    bool saysReadOnly = false;             // the ConnectRequest carried the flag, so the answer must
    // By its ConnectRequest. That may be an epoch's first number, which stands for the same tree as our last
    // transaction does: no answer tells less.
    Zxid seen;
    std::vector<jute::Id> identities;
    bool mustAuthenticate = false; // It has no identity of an enforced scheme, so it can only authenticate.
    bool sessionDeferred = false;  // It takes over its session only after it has authenticated.
    bool followsEarlierWrites = false; // Writes from the session's previous connections may be in flight.
    SaslState saslState = SaslState::AwaitsToken;
    std::int32_t saslXid = 0; // Of the last SASL request.
    std::shared_ptr<sasl::Exchange>
        exchange; // Null before the first token, and after the exchange has ended.
    std::deque<Pending> pending;
    std::size_t pendingBytes = 0; // The sum of `size` and `responseSize` in `pending`.
    std::size_t largestWrite = 0; // The size of the largest write in `pending`, unless all are small.
    std::unique_ptr<Listing> listing;
    // Returns the size of the responses and events that the client has not received yet.
    std::size_t unsent() const { return link.out.size() + (listing ? listing->behind.size() : 0); }
    // Returns what counts against the limit for the requests of one connection.
    std::size_t heldBytes() const { return pendingBytes + (listing ? listing->behind.size() : 0); }
    // Where the next answer or event is written.
    std::string& output() { return listing ? listing->behind : link.out; }
    std::uint64_t lastNumber = 0;

    std::int64_t received = 0, sent = 0, establishedMs = 0, lastCxid = 0, lastResponseMs = 0;
    Zxid lastZxid;
    Instant lastHeard{};
    jute::OpCode lastOp = jute::OpCode::Error;
    Latency latency;
    // These are used only with an audit log. `unreleased` has the responses that the driver cannot send yet.
    std::vector<ResponseTiming> unreleased;
    bool isHeldForAudit = false;
};

} // namespace zk::server
