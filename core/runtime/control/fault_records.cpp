#include "control/fault_records.h"

#include "control/field_codec.h"

namespace zk::control {

using ensemble::FaultKind;

namespace {

template <class Record>
Result<Record> decodeFaultRecord(std::string_view bytes) {
    FieldReader in(bytes);
    Record record;
    in(record);
    if (!in.ok()) return jute::malformed(Record::kName, in.offset());
    return record;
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
    return encodeFields(plan.lossTickets, plan.resetAtMs, encodeFaults(plan.faults));
}

Result<ensemble::FaultPlan> decodePlan(std::string_view bytes) {
    FieldReader in(bytes);
    ensemble::FaultPlan plan;
    in(plan.lossTickets, plan.resetAtMs);

    auto faults = decodeFaults(in.ustring());
    if (!in.ok() || !faults) return jute::malformed("FaultPlan", in.offset());
    plan.faults = std::move(*faults);
    return plan;
}

// An action of 0 means none.
std::string encodeQuery(const ensemble::SessionQuery& query) {
    return encodeFields(query.sessions, query.action.value_or(FaultKind()), query.requestsAfter.has_value(),
                        query.requestsAfter.value_or(ensemble::RequestCursor()));
}

Result<ensemble::SessionQuery> decodeQuery(std::string_view bytes) {
    FieldReader in(bytes);
    ensemble::SessionQuery query;
    FaultKind action{};
    bool wantsRequests = false;
    ensemble::RequestCursor cursor;
    in(query.sessions, action, wantsRequests, cursor);
    if (!in.ok()) return jute::malformed("SessionQuery", in.offset());
    if (action != FaultKind()) query.action = action;
    if (wantsRequests) query.requestsAfter = cursor;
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

std::string encodeServerSessions(const ensemble::ServerSessions& sessions) {
    return encodeFields(sessions);
}

Result<ensemble::ServerSessions> decodeServerSessions(std::string_view bytes) {
    return decodeFaultRecord<ensemble::ServerSessions>(bytes);
}

std::string encodeRequests(const ensemble::LabRequests& requests) {
    return encodeFields(requests);
}

Result<ensemble::LabRequests> decodeRequests(std::string_view bytes) {
    return decodeFaultRecord<ensemble::LabRequests>(bytes);
}

} // namespace zk::control
