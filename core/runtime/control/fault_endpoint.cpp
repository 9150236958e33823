#include "control/fault_endpoint.h"

#include "base/error_message.h"
#include "control/control_records.h"

namespace zk::control {

namespace {

void respondWithList(const FaultEndpoint::Respond& respond, std::string list) {
    constexpr std::size_t kMessageHeaderBytes = 64;
    if (list.size() + kMessageHeaderBytes > kControlFrameLimit)
        return respond(
            makeError(Core::tr("The lab has too many sessions to list them from another process.")));
    respond(std::move(list));
}

} // namespace

FaultEndpoint::FaultEndpoint(ensemble::FaultInjector* injector, ensemble::ServerFaults* server,
                             ensemble::ReportSink sink)
    : injector_(injector), server_(server), sink_(std::move(sink)) {}

void FaultEndpoint::perform(std::string_view bytes, const Respond& respond) {
    const auto request = jute::decode<FaultRequest>(bytes);
    if (!request) return respond(request.error());
    if (injector_ != nullptr && performOnLab(*request, respond)) return;
    if (server_ != nullptr && performOnServer(*request, respond)) return;
    respond(
        makeError(Core::tr("The process that runs this lab does not support this request, because it is a "
                           "different version of Vivarium.")));
}

bool FaultEndpoint::performOnLab(const FaultRequest& request, const Respond& respond) {
    const auto done = [respond](const Sentence& problem) {
        if (problem) return respond(makeError(problem));
        respond(std::string());
    };
    if (const auto fault = faultIn(request)) {
        injector_->inject(*fault, done);
        return true;
    }

    switch (static_cast<FaultOp>(request.op)) {
    case FaultOp::Sessions:
        injector_->sessions([respond](const Result<std::vector<ensemble::LabSession>>& sessions) {
            if (!sessions) return respond(sessions.error());
            respondWithList(respond, encodeSessions(*sessions));
        });
        return true;
    case FaultOp::Clear: injector_->clear(done); return true;
    case FaultOp::Requests: {
        const auto after = jute::decode<ensemble::RequestCursor>(request.body);
        if (!after) return false;
        injector_->requests(*after, [respond](const Result<ensemble::LabRequests>& requests) {
            if (!requests) return respond(requests.error());
            respondWithList(respond, encodeRequests(*requests));
        });
        return true;
    }
    case FaultOp::MarkConsoleSession:
        injector_->markConsoleSession(request.subject);
        done({});
        return true;
    default: return false;
    }
}

bool FaultEndpoint::performOnServer(const FaultRequest& request, const Respond& respond) {
    if (request.op == static_cast<std::int32_t>(FaultOp::SetPlan)) {
        auto plan = decodePlan(request.body);
        if (plan) server_->setFaults(std::move(*plan), sink_, [respond] { respond(std::string()); });
        return plan.has_value();
    }
    auto query = decodeQuery(request.body);
    if (request.op != static_cast<std::int32_t>(FaultOp::QuerySessions) || !query) return false;
    server_->querySessions(std::move(*query), [respond](const ensemble::ServerSessions& sessions) {
        respondWithList(respond, encodeServerSessions(sessions));
    });
    return true;
}

} // namespace zk::control
