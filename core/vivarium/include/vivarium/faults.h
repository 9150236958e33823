// The values that Ensemble returns about its sessions, its active faults and traced requests.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>

namespace vivarium {

// A session that has not expired or been closed.
struct SessionInfo {
    std::int64_t id = 0;
    int server = 0;      // The server that the client is connected to, or 0 if there is none.
    std::string address; // The client's address and port. Empty if it is disconnected.
    std::chrono::milliseconds timeout{0}; // The negotiated session timeout.
    std::int64_t ephemerals = 0;          // The number of ephemeral znodes that the session owns.
};

// The faults that are in effect. A map has an entry only while that entry has an effect.
struct ActiveFaults {
    struct Session {
        std::chrono::milliseconds latency{0}, jitter{0};
        bool stalled = false;
        bool loseNextReply = false;
    };
    using Link = std::pair<int, int>; // The sending server and the receiving server.

    std::map<std::int64_t, Session> sessions;           // The key is the session ID.
    std::map<int, std::chrono::milliseconds> slowDisks; // The key is the server's number.
    std::map<Link, std::chrono::milliseconds> delayedLinks;
    std::set<Link> cutLinks;

    bool empty() const {
        return sessions.empty() && slowDisks.empty() && delayedLinks.empty() && cutLinks.empty();
    }
};

// One request that a server has completed.
struct TracedRequest {
    int server = 0;
    std::int64_t receivedMs = 0;      // The arrival time, in milliseconds since the Unix epoch.
    std::chrono::nanoseconds took{0}; // The time from the arrival until the response was ready.
    std::string operation;            // ZooKeeper's name for the operation, such as "getData" or "multi".
    std::string path;                 // A multi has the path of its first operation. The path may be empty.
    std::string result;               // "OK", or ZooKeeper's name for the error, such as "NoNode".
    std::int64_t zxid = 0;            // The zxid in the response.
    bool replyLost = false;           // True if the connection closed before the server's response was sent.
};

// Collects the requests of one session, except pings, until it or its Ensemble is destroyed. Create it with
// Ensemble::trace(). It is thread-safe, and it may outlive the Ensemble. Do not use it after moving from it.
class RequestTrace {
  public:
    // While this many requests are unread, further requests are skipped.
    static constexpr std::size_t kMaxUnread = 10000;

    RequestTrace(RequestTrace&&) noexcept;
    RequestTrace& operator=(RequestTrace&&) noexcept;
    ~RequestTrace();

    // Returns the oldest unread request, or std::nullopt if none arrives within `timeout`. A request can
    // arrive here slightly after the client has received its response.
    std::optional<TracedRequest> next(std::chrono::milliseconds timeout);
    // Returns the number of requests that are missing from the trace because they arrived too fast. If the
    // ensemble's own history has overflowed, this includes the missing requests of other sessions.
    std::uint64_t skipped() const;

  private:
    friend class Ensemble;
    struct Impl;
    explicit RequestTrace(std::shared_ptr<Impl> impl);
    std::shared_ptr<Impl> impl_;
};

} // namespace vivarium
