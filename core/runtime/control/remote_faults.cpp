#include "control/remote_faults.h"

namespace zk::control {

namespace {

FaultRequest faultRequest(FaultOp op, std::int64_t subject = 0) {
    return {static_cast<std::int32_t>(op), subject, 0, false, 0, 0, {}};
}

} // namespace

RemoteFaults::RemoteFaults(Send send) : send_(std::move(send)) {}

void RemoteFaults::received(std::string_view bytes) {
    const auto report = jute::decode<ensemble::LossReport>(bytes);
    if (!report) return;
    const std::lock_guard lock(mutex_);
    if (sink_) sink_(*report);
}

void RemoteFaults::sendRequest(const FaultRequest& request, Done done) {
    send_(request, [done = std::move(done)](const Result<std::string>& body) {
        done(body ? Sentence() : body.error().sentence());
    });
}

void RemoteFaults::sessions(std::function<void(Result<std::vector<ensemble::LabSession>>)> done) {
    send_(faultRequest(FaultOp::Sessions), [done = std::move(done)](const Result<std::string>& body) {
        if (!body)
            return done(Error{client::toErrorCode(jute::ErrorCode::ConnectionLoss), body.error().sentence()});
        done(decodeSessions(*body));
    });
}

void RemoteFaults::inject(ensemble::Fault fault, Done done) {
    sendRequest(requestFor(fault), std::move(done));
}

void RemoteFaults::clear(Done done) {
    sendRequest(faultRequest(FaultOp::Clear), std::move(done));
}

void RemoteFaults::requests(ensemble::RequestCursor after,
                            std::function<void(Result<ensemble::LabRequests>)> done) {
    FaultRequest request = faultRequest(FaultOp::Requests);
    request.body = jute::encode(after);
    send_(request, [done = std::move(done)](const Result<std::string>& body) {
        if (!body) return done(body.error());
        done(decodeRequests(*body));
    });
}

void RemoteFaults::markConsoleSession(SessionId session) {
    sendRequest(faultRequest(FaultOp::MarkConsoleSession, session), [](const Sentence&) {});
}

void RemoteFaults::setFaults(ensemble::FaultPlan plan, ensemble::ReportSink sink,
                             std::function<void()> done) {
    FaultRequest request = faultRequest(FaultOp::SetPlan);
    request.body = encodePlan(plan);
    const std::lock_guard lock(mutex_);
    sink_ = std::move(sink);
    sendRequest(request, [done = std::move(done)](const Sentence&) { done(); });
}

void RemoteFaults::querySessions(ensemble::SessionQuery query,
                                 std::function<void(ensemble::ServerSessions)> done) {
    FaultRequest request = faultRequest(FaultOp::QuerySessions);
    request.body = encodeQuery(query);
    send_(request, [after = query.requestsAfter, done = std::move(done)](const Result<std::string>& body) {
        if (body) {
            if (auto sessions = decodeServerSessions(*body)) return done(std::move(*sessions));
        }

        ensemble::ServerSessions none;
        none.requests.next = after.value_or(ensemble::RequestCursor());
        done(std::move(none));
    });
}

} // namespace zk::control
