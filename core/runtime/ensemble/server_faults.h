// ServerFaults is the interface between a lab's FaultInjector and one of its servers, which may run in
// another process. The injector owns the state. It sends each server a complete plan after every change, so a
// server that restarts or resumes needs only the last one.
//
// A response is lost in three steps, so that a client that reconnects at once cannot lose a second one:
//
//  1. The server drops the response and reports the plan's ticket. It keeps the connection open.
//  2. The injector ends FaultKind::LoseReply on all servers.
//  3. The injector clears the ticket, and the server closes the connection.
#pragma once

#include "ensemble/fault_injector.h"
#include "ensemble/request_interceptor.h"

namespace zk::ensemble {

// In a FaultPlan, this value replaces the ID of the server that receives the plan.
inline constexpr Sid kThisServer = -1;

// All faults that one server applies.
struct FaultPlan {
    Faults faults; // These are the faults of all sessions, of kThisServer, and of its links.
    // A ticket identifies one FaultKind::LoseReply until its last step.
    std::map<SessionId, std::int64_t> lossTickets = {};
    // The time at which the data of all servers was last wiped, or 0. Older sessions count as expired.
    std::int64_t resetAtMs = 0;
    std::shared_ptr<RequestInterceptor> interceptor = {}; // It is not sent to other processes.

    bool operator==(const FaultPlan&) const = default;
};

// The notice that FaultKind::LoseReply has dropped a response.
struct LossReport {
    SessionId session = 0;
    std::int64_t ticket = 0;
    ZK_FIELDS(LossReport, session, ticket);
};
using ReportSink = std::function<void(LossReport report)>;

struct SessionQuery {
    std::set<SessionId> sessions; // If it is empty, all sessions are listed.
    // A fault with FaultSetting::Once. It applies to `sessions` after they are listed, unless the server is
    // paused.
    std::optional<FaultKind> action = {};
    // If this is set, the response has the server's records after it, and the watches of each connection.
    std::optional<RequestCursor> requestsAfter = {};

    bool operator==(const SessionQuery&) const = default;
};

// The sessions as one server knows them. A server that is not serving lists none.
struct ServerSessions {
    struct Session {
        SessionId id = 0;
        std::int32_t timeoutMs = 0;
        std::int64_t ephemerals = 0;
        ZK_FIELDS(Session, id, timeoutMs, ephemerals);
    };
    struct Connection {
        SessionId session = 0;
        std::string address;
        std::int64_t acceptedMs = 0; // Milliseconds since 1970.
        std::int64_t watchCount = 0;
        std::vector<ClientWatch> watches = {};
        ZK_FIELDS(Connection, session, address, acceptedMs, watchCount, watches);
    };

    bool serving = false, paused = false;
    bool leads = false; // True if the server is the leader or standalone.
    std::int64_t epoch = 0;
    Zxid zxid;
    std::vector<Session> sessions; // The sessions are sorted by ID.
    std::vector<Connection> connections;
    RequestPage requests; // A server keeps its records while it is stopped.
    ZK_FIELDS(ServerSessions, serving, paused, leads, epoch, zxid, sessions, connections, requests);
};

// Every call may be made from any thread and returns immediately. Calls take effect in order, also while the
// server is stopped or paused. The callbacks run on the server's threads and must not block.
class ServerFaults {
  public:
    virtual ~ServerFaults() = default;
    // Replaces the plan and the sink. Both also apply to later runs of the server.
    virtual void setFaults(FaultPlan plan, ReportSink sink, std::function<void()> done) = 0;
    virtual void querySessions(SessionQuery query, std::function<void(ServerSessions)> done) = 0;
};

} // namespace zk::ensemble
