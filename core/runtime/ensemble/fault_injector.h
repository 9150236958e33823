// FaultInjector injects faults into a lab, so that users can see how their application copes with them. Only
// labs have one (Ensemble::faultInjector()); a server that runs on its own cannot be made to misbehave.
//
// Every call may be made from any thread and returns immediately. `done` is called on one of the lab's
// threads, with an empty sentence on success or with an error message. By then the fault is in effect, and
// EnsembleView::faults shows it. Observers are notified whenever the active faults change.
#pragma once

#include "ensemble/ensemble.h"

namespace zk::ensemble {

// The longest latency, jitter or delay that can be injected.
inline constexpr std::chrono::milliseconds kLongestFaultDelay = std::chrono::minutes(10);

// A session that a lab has not expired or closed yet.
struct LabSession {
    SessionId id = 0;
    std::optional<Sid> server; // The server that the client is connected to. Empty if it is disconnected.
    std::string address;       // The client's address and port. Empty if it is disconnected.
    Duration timeout{};        // The negotiated session timeout.
    std::int64_t ephemerals = 0;

    bool operator==(const LabSession&) const = default;
};

// One completed request of a traced session. Pings are not traced.
struct TracedRequest {
    SessionId session = 0;
    Sid server = 0;
    WallTime received;
    Duration took{};        // From the arrival of the request until its response was ready.
    std::string operation;  // ZooKeeper's name for it, such as "getData" or "multi".
    std::string path;       // Empty if the operation has none. For a multi, the path of its first operation.
    std::string result;     // "OK", or ZooKeeper's name for the error, such as "NoNode".
    Zxid zxid;              // The zxid in the response.
    bool replyLost = false; // True if loseReply() dropped the response.
};

class FaultInjector {
  public:
    using Done = std::function<void(Sentence problem)>;
    virtual ~FaultInjector() = default;

    // Lists the sessions in the order of their IDs. Fails if no server is serving.
    virtual void sessions(std::function<void(Result<std::vector<LabSession>>)> done) = 0;

    // The following functions fail if the session does not exist.

    // Expires the session as if it had timed out. When `done` is called, its ephemeral znodes are deleted.
    virtual void expire(SessionId session, Done done) = 0;
    // Closes the session's connection. The session survives, and the client may reconnect at once.
    virtual void disconnect(SessionId session, Done done) = 0;
    // Holds back all of the session's traffic without closing its connection, also after it reconnects. The
    // session expires unless the stall ends in time. If `stalled` is false, the held traffic is delivered.
    virtual void stall(SessionId session, bool stalled, Done done) = 0;
    // Adds `latency` and a random time of up to `jitter` to each round trip. Messages keep their order. If
    // both are zero, the delay ends. Fails if either is negative or longer than kLongestFaultDelay.
    virtual void delay(SessionId session, Duration latency, Duration jitter, Done done) = 0;
    // Drops the response to the session's next successful write after it is committed, and closes the
    // connection. This happens once. If `armed` is false, a pending loss is cancelled.
    virtual void loseReply(SessionId session, bool armed, Done done) = 0;

    // The following two faults also apply after a server restarts. A delay of zero ends them. They fail if a
    // server does not exist, or if the delay is negative or longer than kLongestFaultDelay.

    // Makes each sync of the server's transaction log take `delay` longer.
    virtual void slowDisk(Sid sid, Duration delay, Done done) = 0;
    // Delays all messages from `link.from` to `link.to`. Ensemble::actOnLink() cuts a link.
    virtual void delayLink(Link link, Duration delay, Done done) = 0;

    // Ends all faults and restores all cut links. Stopped and paused servers stay as they are.
    virtual void clear(Done done) = 0;

    // Reports each request of the session until the subscription is destroyed, on any server. `started` is
    // called once the servers are tracing. `request` is called on the lab's threads and must not block. If
    // it cannot keep up, requests are left out, and `skipped` counts those since the previous call.
    using TraceSink = std::function<void(const TracedRequest& request, std::uint64_t skipped)>;
    [[nodiscard]] virtual Subscription trace(SessionId session, TraceSink request, Done started) = 0;
};

} // namespace zk::ensemble
