// SessionProbe applies the parts of a fault plan that concern single requests: it traces them, and it decides
// which request or response is lost (see ensemble/server_faults.h). Use it on the host's thread.
//
// A request is reported only when the fate of its response is known. Either the response has been written to
// the socket (sent()), or the connection has closed first (closed()), whichever fault caused that.
#pragma once

#include "ensemble/server_faults.h"
#include "server/node.h"
#include "server/request_probe.h"

#include <deque>

namespace zk::host {

// A traced path is shortened to about this many bytes.
inline constexpr std::size_t kTracedPathBytes = 1024;
// The probe remembers this many unanswered requests of a connection, which is more than a server queues.
inline constexpr std::size_t kProbedRequestLimit = 2048;
// The probe remembers this many responses of a connection that have not been sent yet.
inline constexpr std::size_t kUnsentResponseLimit = 64 * 1024;

class SessionProbe final : public server::RequestProbe {
  public:
    // Replaces the plan. `sink` receives the reports, which name `sid` as their server.
    void setPlan(Sid sid, ensemble::FaultPlan plan, ensemble::ReportSink sink);
    const ensemble::Faults& faults() const { return plan_.faults; }
    // Returns true if the node must call the probe for any session.
    bool isNeeded() const { return !plan_.sessions.empty() || plan_.interceptor; }
    // Returns true if the connection's output must not be sent yet. See Treatment::ServeLast.
    bool holdsOutput(const server::ClientLink& link) const;
    // Returns true if the connection has lost a response, and must stay open until the next plan allows it.
    bool postponesClose(const server::ClientLink& link) const;

    // A position in the sequence of requests. It stands for the responses to all requests before it.
    using Mark = std::uint64_t;
    // Returns the mark of the responses that the node has added to `link.out` so far.
    Mark outputMark(const server::ClientLink& link) const;
    // Reports the requests before the mark. Call it when their responses have been written to the socket.
    void sent(const server::ClientLink& link, Mark mark);
    // Forgets a connection. It reports unsent responses as lost, and unanswered requests as ConnectionLoss.
    void closed(const server::ClientLink& link);
    // Returns true if the connection has a traced response that has not been reported yet.
    bool hasUnsentResponses(const server::ClientLink& link) const;

    Action requested(const server::ClientLink& link, std::int32_t xid, jute::OpCode op,
                     std::string_view body) override;
    void answered(const server::ClientLink& link, std::int32_t xid, Zxid zxid, jute::ErrorCode err) override;
    bool losesReply(const server::ClientLink& link, const jute::TxnHeader& write,
                    const tree::Applied& applied) override;

  private:
    using Treatment = ensemble::RequestInterceptor::Treatment;
    struct Request {
        std::int32_t xid = 0;
        jute::OpCode op = jute::OpCode::Error;
        std::string path;
        WallTime wall;
        Instant arrived;
        Mark position = 0;
        ensemble::RequestInterceptor::Decision decision = {};
    };
    struct Connection {
        std::deque<Request> requests; // These requests await a response. The oldest is first.
        std::map<Mark, ensemble::TracedRequest> unreported; // These traced requests have a result.
        std::optional<Mark> dropped; // The node sends no response from this position on.
        std::uint64_t skipped = 0;
        std::int64_t lossTicket = 0; // Set once the connection has lost a response.
        bool isCutOff = false;       // Set once a request has received Treatment::ServeLast.
    };
    bool isProbed(SessionId session) const { return plan_.interceptor || plan_.sessions.contains(session); }
    ensemble::SessionPlan planOf(SessionId session) const;
    std::optional<Request> takeRequest(const server::ClientLink& link, std::int32_t xid);
    void complete(const server::ClientLink& link, Request request, Zxid zxid, jute::ErrorCode err,
                  std::string_view resultPath = {});
    void reportOldest(Connection& connection);

    Sid sid_ = 0;
    Mark nextPosition_ = 0;
    ensemble::FaultPlan plan_;
    ensemble::ReportSink sink_;
    std::map<const server::ClientLink*, Connection> connections_; // Only probed sessions have entries.
};

} // namespace zk::host
