#include "host/session_probe.h"

#include "net/clock.h"

#include <algorithm>
#include <utility>

namespace zk::host {

namespace {

// Other requests are left out on purpose: the first field of a SASL request, for example, is a secret.
std::string_view requestedPath(jute::OpCode op, std::string_view body) {
    using enum jute::OpCode;
    jute::Reader in(body);
    switch (op) {
    case Multi:
    case MultiRead: {
        jute::MultiHeader first;
        jute::read(in, first);
        return in.ustring();
    }
    case AddWatch:
    case Check:
    case CheckWatches:
    case Create:
    case Create2:
    case CreateContainer:
    case CreateTtl:
    case Delete:
    case DeleteContainer:
    case Exists:
    case GetAcl:
    case GetAllChildrenNumber:
    case GetChildren:
    case GetChildren2:
    case GetData:
    case GetEphemerals:
    case RemoveWatches:
    case SetAcl:
    case SetData:
    case Sync: return in.ustring();
    default: return {};
    }
}

// Returns the path of the first operation of a multi that is not a check, or that of its last check.
std::string_view firstWrittenPath(std::string_view multi) {
    jute::Reader in(multi);
    std::string_view path;
    jute::MultiHeader header;
    for (jute::read(in, header); in.ok() && !header.done; jute::read(in, header)) {
        path = in.ustring();
        if (static_cast<jute::OpCode>(header.type) != jute::OpCode::Check) break;
        in.i32(); // The expected version.
    }
    return path;
}

bool requestsWatch(jute::OpCode op, std::string_view body) {
    using enum jute::OpCode;
    const bool endsWithFlag = op == Exists || op == GetData || op == GetChildren || op == GetChildren2;
    return endsWithFlag && !body.empty() && body.back() != 0;
}

} // namespace

void SessionProbe::setPlan(Sid sid, ensemble::FaultPlan plan, ensemble::ReportSink sink) {
    sid_ = sid;
    plan_ = std::move(plan);
    sink_ = std::move(sink);
    std::erase_if(connections_, [this](const auto& entry) { return !isProbed(entry.first->session); });
}

ensemble::SessionPlan SessionProbe::planOf(SessionId session) const {
    const auto found = plan_.sessions.find(session);
    return found == plan_.sessions.end() ? ensemble::SessionPlan() : found->second;
}

bool SessionProbe::holdsOutput(const server::ClientLink& link) const {
    const auto found = connections_.find(&link);
    return found != connections_.end() && found->second.isCutOff && !link.closing;
}

bool SessionProbe::postponesClose(const server::ClientLink& link) const {
    const auto found = connections_.find(&link);
    return found != connections_.end() && found->second.lossTicket != 0 &&
           found->second.lossTicket == planOf(link.session).lossTicket;
}

// The node responds in the order of the requests, so a result waits for all earlier requests.
SessionProbe::Mark SessionProbe::outputMark(const server::ClientLink& link) const {
    const auto found = connections_.find(&link);
    if (found == connections_.end() || link.listing) return 0;

    const Connection& connection = found->second;
    const Mark unanswered =
        connection.requests.empty() ? nextPosition_ : connection.requests.front().position;
    return std::min(unanswered, connection.dropped.value_or(unanswered));
}

void SessionProbe::sent(const server::ClientLink& link, Mark mark) {
    const auto found = connections_.find(&link);
    if (found == connections_.end()) return;

    Connection& connection = found->second;
    while (!connection.unreported.empty() && connection.unreported.begin()->first < mark)
        reportOldest(connection);
}

void SessionProbe::closed(const server::ClientLink& link) {
    const auto found = connections_.find(&link);
    if (found == connections_.end()) return;

    Connection& connection = found->second;
    for (auto& [position, request] : connection.unreported)
        request.replyLost = true;
    for (Request& request : connection.requests)
        complete(link, std::move(request), Zxid(), jute::ErrorCode::ConnectionLoss);

    while (!connection.unreported.empty())
        reportOldest(connection);
    connections_.erase(found);
}

bool SessionProbe::hasUnsentResponses(const server::ClientLink& link) const {
    const auto found = connections_.find(&link);
    return found != connections_.end() && !found->second.unreported.empty();
}

SessionProbe::Action SessionProbe::requested(const server::ClientLink& link, std::int32_t xid,
                                             jute::OpCode op, std::string_view body) {
    if (!isProbed(link.session)) return Action::Serve;
    Connection& connection = connections_[&link];
    const Action usual = connection.isCutOff ? Action::Ignore : Action::Serve;
    if (op == jute::OpCode::Ping) return usual;

    if (connection.requests.size() >= kProbedRequestLimit) {
        if (connection.isCutOff) return usual; // The last request that was served must not be forgotten.
        connection.requests.pop_front();
        ++connection.skipped;
    }
    connection.requests.push_back({xid, op, shortened(requestedPath(op, body), kTracedPathBytes),
                                   net::wallNow(), net::now(), nextPosition_++});
    if (!plan_.interceptor) return usual;

    Request& request = connection.requests.back();
    const std::string path =
        op == jute::OpCode::Multi ? shortened(firstWrittenPath(body), kTracedPathBytes) : request.path;
    request.decision = plan_.interceptor->requested({link.session, op, path, requestsWatch(op, body)});
    if (request.decision.treatment == Treatment::ServeLast) connection.isCutOff = true;
    return request.decision.treatment == Treatment::LoseRequest ? Action::Disconnect : usual;
}

void SessionProbe::answered(const server::ClientLink& link, std::int32_t xid, Zxid zxid,
                            jute::ErrorCode err) {
    if (auto request = takeRequest(link, xid)) complete(link, std::move(*request), zxid, err);
}

bool SessionProbe::losesReply(const server::ClientLink& link, const jute::TxnHeader& write,
                              const tree::Applied& applied) {
    const tree::OpResult& result = applied.result;
    const auto op = static_cast<jute::OpCode>(write.type);
    const bool isPlanned = result.err == jute::ErrorCode::Ok && op != jute::OpCode::CloseSession &&
                           faults().find(ensemble::FaultKind::LoseReply, link.session).isActive();
    const std::int64_t lossTicket = isPlanned ? planOf(link.session).lossTicket : 0;

    std::optional<Request> request = takeRequest(link, write.cxid);
    if (lossTicket != 0) {
        connections_[&link].lossTicket = lossTicket;
        sink_(ensemble::RequestReport::loss(link.session, lossTicket));
        // The request is unknown if it arrived before the plan.
        if (!request) request = Request{write.cxid, op, {}, net::wallNow(), net::now(), nextPosition_++};
    }
    if (!request) return false;

    const bool isLost = lossTicket != 0 || request->decision.treatment == Treatment::LoseReply;
    if (isLost) connections_.at(&link).dropped = request->position;

    complete(link, std::move(*request), write.zxid, result.err, result.path);
    return isLost;
}

std::optional<SessionProbe::Request> SessionProbe::takeRequest(const server::ClientLink& link,
                                                               std::int32_t xid) {
    const auto connection = connections_.find(&link);
    if (connection == connections_.end()) return std::nullopt;
    std::deque<Request>& requests = connection->second.requests;
    const auto found = std::ranges::find(requests, xid, &Request::xid);
    if (found == requests.end()) return std::nullopt;
    Request request = std::move(*found);
    requests.erase(found);
    return request;
}

void SessionProbe::complete(const server::ClientLink& link, Request request, Zxid zxid, jute::ErrorCode err,
                            std::string_view resultPath) {
    if (plan_.interceptor && request.decision.ticket != 0)
        plan_.interceptor->completed(request.decision.ticket, err, resultPath);
    if (!planOf(link.session).traced) return;

    Connection& connection = connections_.at(&link);
    if (connection.unreported.size() >= kUnsentResponseLimit) {
        connection.unreported.erase(connection.unreported.begin());
        ++connection.skipped;
    }
    connection.unreported[request.position] = {
        .session = link.session,
        .server = sid_,
        .received = request.wall,
        .took = net::now() - request.arrived,
        .operation = std::string(jute::name(request.op)),
        .path = std::move(request.path),
        .result = std::string(err == jute::ErrorCode::Ok ? "OK" : jute::name(err)),
        .zxid = zxid};
}

void SessionProbe::reportOldest(Connection& connection) {
    const auto oldest = connection.unreported.extract(connection.unreported.begin());
    sink_({.request = std::move(oldest.mapped()), .skipped = std::exchange(connection.skipped, 0)});
}

} // namespace zk::host
