// Produces the lines of the audit log, in the format of Apache's AuditHelper and AuditEvent; see security.md.
// It performs no I/O: the lines are appended to Ready::audit. Use an AuditTrail on its node's thread.
//
// Every write that this server accepts from a client produces at least one line, even if the client
// disconnects first. If the server cannot learn the outcome, the result is "invoked".
#pragma once

#include "base/time.h"
#include "server/connection.h"

#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

namespace zk::server {

// A client can claim any number of digest user names. A line shows at most this many bytes of them.
inline constexpr std::size_t kAuditDigestBytes = 1024;

enum class AuditResult { Success, Failure, Invoked };

// Returns the line for an operation of the server itself, such as "serverStart", with its line break.
std::string auditServerLine(WallTime time, std::string_view user, std::string_view operation,
                            AuditResult result);

class AuditTrail {
  public:
    // Lines are appended to `out` and dated by `clock`. Both must outlive the trail.
    AuditTrail(std::string_view serverUser, const WallTime& clock, std::string& out);

    // Records a write that is about to be submitted. `body` may be malformed.
    void submitted(const Connection& connection, std::uint64_t number, jute::OpCode op,
                   std::string_view body);
    // Logs the request that caused this transaction, if it was submitted on this server.
    void committed(const Origin& origin, const jute::TxnHeader& header, const tree::Applied& applied);
    // Logs the ephemeral znodes that a transaction deletes. Call it before `tree` applies the transaction.
    void applying(const jute::TxnHeader& header, const tree::DataTree& tree);
    // Logs all requests in progress as "invoked". Call it when the server stops serving.
    void abandon();

  private:
    // The texts are already escaped.
    struct Request {
        std::string client; // The fields session, user and ip.
        jute::OpCode op = jute::OpCode::Error;
        std::string path, acl;
        std::vector<std::int32_t> modes; // The flags of a create, or of each part of a multi.
    };
    using Requests = std::map<std::tuple<SessionId, std::uint64_t, std::uint64_t>, Request>;

    void log(const Request& request, AuditResult result);
    void logParts(const Request& request, const std::vector<tree::OpResult>& parts);

    std::string serverUser_;
    const WallTime& clock_;
    std::string& out_;
    Requests requests_; // The key is the session, the connection and Pending::number.
};

} // namespace zk::server
