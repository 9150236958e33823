#include "control/remote_faults.h"

#include "net/clock.h"

namespace zk::control {

namespace {

FaultRequest faultRequest(FaultOp op, std::int64_t subject = 0, bool on = false) {
    return {static_cast<std::int32_t>(op), subject, 0, on, 0, 0, {}};
}

void ignoreFaultResponse(const Result<std::string>&) {}

} // namespace

RemoteFaults::RemoteFaults(Send send) : send_(std::move(send)), subscribers_([this] { endUnusedTraces(); }) {}

void RemoteFaults::reconnected() {
    for (const SessionId session : subscribers_.sessions())
        subscribers_.deliver({ensemble::TracedRequest::gap(session, 0, net::wallNow())});

    const std::lock_guard lock(mutex_);
    for (const SessionId session : traced_)
        send_(faultRequest(FaultOp::Trace, session, true), ignoreFaultResponse);
}

void RemoteFaults::received(std::string_view bytes) {
    auto report = decodeReport(bytes);
    if (!report) return;
    subscribers_.deliver(*report);
    const std::lock_guard lock(mutex_);
    if (sink_) sink_(std::move(*report));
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

ensemble::Subscription RemoteFaults::trace(SessionId session, TraceSink request, Done started) {
    auto subscription = subscribers_.add(session, std::move(request));
    const std::lock_guard lock(mutex_);
    traced_.insert(session);
    sendRequest(faultRequest(FaultOp::Trace, session, true), std::move(started));
    return subscription;
}

// TraceSubscribers holds its lock during this call, so no subscriber can be added in the meantime.
void RemoteFaults::endUnusedTraces() {
    const std::set<SessionId> wanted = subscribers_.sessions();
    const std::lock_guard lock(mutex_);
    for (const SessionId session : traced_)
        if (!wanted.contains(session)) send_(faultRequest(FaultOp::Trace, session), ignoreFaultResponse);
    std::erase_if(traced_, [&](SessionId session) { return !wanted.contains(session); });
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
    send_(request, [done = std::move(done)](const Result<std::string>& body) {
        if (!body) return done({});
        auto sessions = jute::decode<ensemble::ServerSessions>(*body);
        done(sessions ? std::move(*sessions) : ensemble::ServerSessions());
    });
}

} // namespace zk::control
