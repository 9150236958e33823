// The control port's records for faults. A FaultRequest follows a ControlRequest with ControlOp::Fault in the
// same frame. All durations are nanoseconds. The decoders accept any bytes, and fail with Errc::Malformed.
#pragma once

#include "ensemble/server_faults.h"

namespace zk::control {

// SetPlan and QuerySessions call ServerFaults, which only a server's child process offers. The others call
// the FaultInjector function of the same name. Any other value is an ensemble::FaultKind.
enum class FaultOp : std::int32_t {
    Sessions = 1,
    Clear = 9,
    Requests = 10,
    SetPlan = 11,
    QuerySessions = 12,
    MarkConsoleSession = -1
};

struct FaultRequest {
    std::int32_t op = 0;
    std::int64_t subject = 0; // The session, the server, or the sender of a link.
    Sid receiver = 0;         // The other end of a link.
    bool on = false;          // The faults with FaultSetting::Switch use this flag.
    std::int64_t delayNs = 0, jitterNs = 0;
    std::string body; // An encoded FaultPlan, SessionQuery or RequestCursor.
    ZK_FIELDS(FaultRequest, op, subject, receiver, on, delayNs, jitterNs, body);
};

FaultRequest requestFor(const ensemble::Fault& fault);
// Returns nothing if the request is not a fault that this version knows.
std::optional<ensemble::Fault> faultIn(const FaultRequest& request);

std::string encodeFaults(const ensemble::Faults& faults);
// This and decodePlan() also fail if a delay is negative or longer than kLongestFaultDelay.
Result<ensemble::Faults> decodeFaults(std::string_view bytes);
std::string encodePlan(const ensemble::FaultPlan& plan);
Result<ensemble::FaultPlan> decodePlan(std::string_view bytes);
std::string encodeQuery(const ensemble::SessionQuery& query);
Result<ensemble::SessionQuery> decodeQuery(std::string_view bytes);
std::string encodeSessions(const std::vector<ensemble::LabSession>& sessions);
Result<std::vector<ensemble::LabSession>> decodeSessions(std::string_view bytes);
std::string encodeServerSessions(const ensemble::ServerSessions& sessions);
Result<ensemble::ServerSessions> decodeServerSessions(std::string_view bytes);
std::string encodeRequests(const ensemble::LabRequests& requests);
Result<ensemble::LabRequests> decodeRequests(std::string_view bytes);

} // namespace zk::control
