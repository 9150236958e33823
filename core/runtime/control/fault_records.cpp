#include "control/fault_records.h"

#include "control/field_codec.h"

namespace zk::control {

using ensemble::FaultKind;

namespace {

void visitReport(auto& archive, auto& report) {
    auto& request = report.request;
    archive(request.session, request.server, request.received.ms, request.took, request.operation,
            request.path, request.result, request.zxid, request.replyLost, report.skipped, report.lossTicket);
}

} // namespace

FaultRequest requestFor(const ensemble::Fault& fault) {
    return {static_cast<std::int32_t>(fault.kind),
            fault.subject,
            fault.receiver,
            fault.on,
            fault.delay.count(),
            fault.jitter.count(),
            {}};
}

std::optional<ensemble::Fault> faultIn(const FaultRequest& request) {
    const ensemble::FaultType* const type = ensemble::findFaultType(static_cast<FaultKind>(request.op));
    if (type == nullptr) return std::nullopt;
    return ensemble::Fault{type->kind,
                           request.subject,
                           Duration(type->hasDelay() ? request.delayNs : 0),
                           Duration(type->hasJitter() ? request.jitterNs : 0),
                           type->target == ensemble::FaultTarget::Link ? request.receiver : 0,
                           request.on};
}

std::string encodeFaults(const ensemble::Faults& faults) {
    std::vector<FaultRequest> requests;
    for (const ensemble::Fault& fault : faults)
        requests.push_back(requestFor(fault));
    return encodeFields(requests);
}

Result<ensemble::Faults> decodeFaults(std::string_view bytes) {
    FieldReader in(bytes);
    std::vector<FaultRequest> requests;
    in(requests);

    ensemble::Faults faults;
    for (const FaultRequest& request : requests) {
        const auto fault = faultIn(request);
        if (fault && ensemble::checkDelays(*fault))
            faults.set(*fault);
        else
            in.fail();
    }
    if (!in.ok()) return jute::malformed("Faults", in.offset());
    return faults;
}

std::string encodePlan(const ensemble::FaultPlan& plan) {
    std::string bytes;
    FieldWriter out(bytes);
    out.each(plan.sessions,
             [&](const auto& one) { out(one.first, one.second.lossTicket, one.second.traced); });
    out(encodeFaults(plan.faults));
    return bytes;
}

Result<ensemble::FaultPlan> decodePlan(std::string_view bytes) {
    FieldReader in(bytes);
    ensemble::FaultPlan plan;
    for (std::int32_t left = in.count(); left > 0 && in.ok(); --left) {
        ensemble::SessionPlan& session = plan.sessions[in.i64()];
        in(session.lossTicket, session.traced);
    }

    auto faults = decodeFaults(in.ustring());
    if (!in.ok() || !faults) return jute::malformed("FaultPlan", in.offset());
    plan.faults = std::move(*faults);
    return plan;
}

// An action of 0 means none.
std::string encodeQuery(const ensemble::SessionQuery& query) {
    return encodeFields(query.sessions, query.action.value_or(FaultKind()));
}

Result<ensemble::SessionQuery> decodeQuery(std::string_view bytes) {
    FieldReader in(bytes);
    ensemble::SessionQuery query;
    FaultKind action{};
    in(query.sessions, action);
    if (!in.ok()) return jute::malformed("SessionQuery", in.offset());
    if (action != FaultKind()) query.action = action;
    return query;
}

std::string encodeSessions(const std::vector<ensemble::LabSession>& sessions) {
    return encodeFields(sessions);
}

Result<std::vector<ensemble::LabSession>> decodeSessions(std::string_view bytes) {
    FieldReader in(bytes);
    std::vector<ensemble::LabSession> sessions;
    in(sessions);
    if (!in.ok()) return jute::malformed(ensemble::LabSession::kName, in.offset());
    return sessions;
}

std::string encodeReport(const ensemble::RequestReport& report) {
    std::string bytes;
    FieldWriter out(bytes);
    visitReport(out, report);
    return bytes;
}

Result<ensemble::RequestReport> decodeReport(std::string_view bytes) {
    FieldReader in(bytes);
    ensemble::RequestReport report;
    visitReport(in, report);
    if (!in.ok()) return jute::malformed("RequestReport", in.offset());
    return report;
}

} // namespace zk::control
