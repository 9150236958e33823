// SessionProbe records the requests of a lab's server, and applies the parts of a fault plan that concern
// single requests: it decides which request or response is lost (see ensemble/server_faults.h). Use it on the
// host's thread. A server that is not in a lab never calls it.
//
// A request is recorded only when the fate of its response is known. Either the response has been written to
// the socket (sent()), or the connection has closed first (closed()), whichever fault caused that. The same
// applies to a watch event. To keep reads fast, the probe neither allocates memory nor reads a clock for
// them.
#pragma once

#include "ensemble/server_faults.h"
#include "server/node.h"
#include "server/request_probe.h"

#include <unordered_map>

namespace zk::host {

// The probe remembers this many unrecorded requests of a connection, and as many watch events.
inline constexpr std::size_t kProbedRequestLimit = 64 * 1024;

class SessionProbe final : public server::RequestProbe {
  public:
    // Must be called before the node calls the probe. The log must outlive the probe.
    void recordInto(ensemble::RequestLog& log, Sid sid);
    bool isRecording() const { return log_ != nullptr; }
    // Replaces the plan. `sink` receives the reports of lost responses.
    void setPlan(ensemble::FaultPlan plan, ensemble::ReportSink sink);
    const ensemble::Faults& faults() const { return plan_.faults; }
    // Returns true if the connection's output must not be sent yet. See Treatment::ServeLast.
    bool holdsOutput(const server::ClientLink& link) const;
    // Returns true if the connection has lost a response, and must stay open until the next plan allows it.
    bool postponesClose(const server::ClientLink& link) const;

    // Updates the time of the following records. Call it before the node receives input.
    void readClocks();

    // A place in a connection's output. It stands for all responses and watch events before it.
    struct Mark {
        std::int64_t responses = 0, notifications = 0;
    };
    // Returns the mark of what the node has added to `link.out` so far.
    Mark outputMark(const server::ClientLink& link) const;
    // Records everything before the mark. Call it when that output has been written to the socket.
    void sent(const server::ClientLink& link, Mark mark);
    // Forgets a connection. It records unsent responses as lost, and unanswered requests as ConnectionLoss.
    void closed(const server::ClientLink& link);
    // Returns true if the connection has a request that has not been recorded yet.
    bool hasUnrecordedRequests(const server::ClientLink& link) const;
    // Counts the connection's watches, and lists as many as `room` allows. It subtracts those from `room`.
    void listWatches(const server::ClientLink& link, ensemble::ServerSessions::Connection& into,
                     std::size_t& room) const;

    void attached(const tree::Watches& watches) override { watches_ = &watches; }
    bool wasReset(SessionId session) const override;
    void connected(const server::ClientLink& link, std::int32_t timeoutMs, bool isNewSession) override;
    Action requested(const server::ClientLink& link, std::int32_t xid, jute::OpCode op,
                     std::string_view body) override;
    void answered(const server::ClientLink& link, std::int32_t xid, Zxid zxid, jute::ErrorCode err,
                  std::int32_t children) override;
    bool losesReply(const server::ClientLink& link, const jute::TxnHeader& write,
                    const tree::Applied& applied) override;
    void notified(const server::ClientLink& link, jute::EventType type, std::string_view path) override;
    void expired(SessionId session) override;

  private:
    using Record = ensemble::RequestLog::Entry;
    using Treatment = ensemble::RequestInterceptor::Treatment;
    struct Request {
        Record record;
        std::vector<Record> parts; // The operations of a multi.
        std::int32_t xid = 0;
        bool isAnswered = false;
        ensemble::RequestInterceptor::Decision decision = {};
    };
    struct Connection {
        ensemble::Ring<Request> requests;
        ensemble::Ring<Record> notifications;
        std::int64_t firstUnanswered = 0;    // A position in `requests`, or its end.
        std::optional<std::int64_t> dropped; // The node sends no response from this position on.
        std::int64_t lossTicket = 0;         // Set once the connection has lost a response.
        bool isCutOff = false;               // Set once a request has received Treatment::ServeLast.
    };

    Connection& connectionOf(const server::ClientLink& link);
    const Connection* find(const server::ClientLink& link) const;
    std::int64_t lossTicketOf(SessionId session) const;
    // Prepares a new or reused record, and gives it the current time.
    void begin(Record& record, Record::Type type, SessionId session) const;
    // Gives a request one record for each operation in the body of a multi.
    void beginParts(Request& request, std::string_view multi);
    // Gives those records their own results, after the multi has been applied.
    void completeParts(Request& request, const tree::Applied& applied);
    // Returns the position of the oldest unanswered request with this xid.
    static std::optional<std::int64_t> unanswered(const Connection& connection, std::int32_t xid);
    void complete(Connection& connection, std::int64_t position, Zxid zxid, jute::ErrorCode err,
                  std::string_view resultPath = {});

    ensemble::RequestLog* log_ = nullptr;
    Sid sid_ = 0;
    const tree::Watches* watches_ = nullptr;
    Instant now_{};
    WallTime wall_;
    ensemble::FaultPlan plan_;
    ensemble::ReportSink sink_;
    std::unordered_map<const server::ClientLink*, Connection> connections_;
    std::pair<const server::ClientLink*, Connection*> latest_; // The last result of connectionOf().
};

} // namespace zk::host
