// FaultInjector injects faults into a lab, so that users can see how their application copes with them. Only
// labs have one (Ensemble::faultInjector()); a server that runs on its own cannot be made to misbehave.
//
// Every call may be made from any thread and returns immediately. `done` is called on one of the lab's
// threads, with an empty sentence on success or with an error message. By then the fault is in effect, and
// EnsembleView::faults shows it. Observers are notified whenever the active faults change.
#pragma once

#include "ensemble/ensemble.h"

namespace zk::ensemble {

// A session that a lab has not expired or closed yet.
struct LabSession {
    SessionId id = 0;
    std::optional<Sid> server; // The server that the client is connected to. Empty if it is disconnected.
    std::string address;       // The client's address and port. Empty if it is disconnected.
    Duration timeout{};        // The negotiated session timeout.
    std::int64_t ephemerals = 0;
    ZK_FIELDS(LabSession, id, server, address, timeout, ephemerals);
};

// One completed request of a traced session. Pings are not traced.
struct TracedRequest {
    SessionId session = 0;
    Sid server = 0;
    WallTime received;
    Duration took{};       // The server took this long from receiving the request to having the response.
    std::string operation; // This is ZooKeeper's name, such as "getData" or "multi".
    std::string path;      // A multi has the path of its first operation. The path may be empty.
    std::string result;    // "OK", or ZooKeeper's name for the error, such as "NoNode".
    Zxid zxid;             // The zxid in the response.
    bool replyLost =
        false; // True if the server had a response, but the connection closed before it was sent.

    // Returns a marker for a place in the trace where an unknown number of requests may be missing, because
    // the reports of `server` were interrupted. If `server` is 0, those of all servers were.
    static TracedRequest gap(SessionId session, Sid server, WallTime at) {
        TracedRequest marker;
        marker.session = session;
        marker.server = server;
        marker.received = at;
        return marker;
    }
    // Returns true if this is such a marker, and not a request.
    bool isGap() const { return operation.empty() && result.empty() && !isEnd(); }

    // Returns the last entry of a trace: the session has ended, and all its requests have been reported.
    static TracedRequest end(SessionId session, WallTime at) { return gap(session, kEndOfTrace, at); }
    // Returns true if this is that entry, and not a request.
    bool isEnd() const { return server == kEndOfTrace; }

  private:
    static constexpr Sid kEndOfTrace = -1;
};

class FaultInjector {
  public:
    using Done = std::function<void(Sentence problem)>;
    virtual ~FaultInjector() = default;

    // Lists the sessions in the order of their IDs. Fails if no server is serving.
    virtual void sessions(std::function<void(Result<std::vector<LabSession>>)> done) = 0;

    // Injects a fault, changes its setting, or ends it if it is not active. Fails if its session, server or
    // link does not exist, or if checkDelays() reports an error. After FaultKind::Expire, `done` is called
    // only when the session's ephemeral znodes are deleted. Ensemble::actOnLink() cuts a link.
    virtual void inject(Fault fault, Done done) = 0;
    // Ends all faults and restores all cut links. Stopped and paused servers stay as they are.
    virtual void clear(Done done) = 0;

    // Reports each request of the session until the subscription is destroyed, on any server. `started` is
    // called once the servers are tracing. `request` is called on the lab's threads and must not block. If
    // it cannot keep up, requests are left out, and `skipped` counts those since the previous call. If
    // their number is unknown, `request` receives a TracedRequest::gap(). Only TracedRequest::end() shows
    // that the trace is complete, because a server can still hold requests of a session that has ended.
    using TraceSink = std::function<void(const TracedRequest& request, std::uint64_t skipped)>;
    [[nodiscard]] virtual Subscription trace(SessionId session, TraceSink request, Done started) = 0;
};

} // namespace zk::ensemble
