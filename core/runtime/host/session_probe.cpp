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

} // namespace

void SessionProbe::setPlan(Sid sid, ensemble::FaultPlan plan, ensemble::ReportSink sink) {
    sid_ = sid;
    plan_ = std::move(plan);
    sink_ = std::move(sink);
    std::erase_if(connections_,
                  [this](const auto& entry) { return !plan_.sessions.contains(entry.first->session); });
}

bool SessionProbe::postponesClose(const server::ClientLink& link) const {
    const auto found = connections_.find(&link);
    return found != connections_.end() && found->second.lossTicket != 0 &&
           found->second.lossTicket == plan_.sessions.at(link.session).lossTicket;
}

void SessionProbe::closed(const server::ClientLink& link) {
    const auto found = connections_.find(&link);
    if (found == connections_.end()) return;
    for (Request& request : found->second.requests)
        report(link, std::move(request), Zxid(), jute::ErrorCode::ConnectionLoss);
    connections_.erase(found);
}

void SessionProbe::requested(const server::ClientLink& link, std::int32_t xid, jute::OpCode op,
                             std::string_view body) {
    if (op == jute::OpCode::Ping || !plan_.sessions.contains(link.session)) return;
    Connection& connection = connections_[&link];
    if (connection.requests.size() >= kProbedRequestLimit) {
        connection.requests.pop_front();
        ++connection.skipped;
    }
    connection.requests.push_back(
        {xid, op, shortened(requestedPath(op, body), kTracedPathBytes), net::wallNow(), net::now()});
}

void SessionProbe::answered(const server::ClientLink& link, std::int32_t xid, Zxid zxid,
                            jute::ErrorCode err) {
    if (auto request = takeRequest(link, xid)) report(link, std::move(*request), zxid, err);
}

bool SessionProbe::losesReply(const server::ClientLink& link, const jute::TxnHeader& write) {
    const auto found = plan_.sessions.find(link.session);
    if (found == plan_.sessions.end() ||
        !faults().find(ensemble::FaultKind::LoseReply, link.session).isActive())
        return false;
    connections_[&link].lossTicket = found->second.lossTicket;
    // The request is unknown if it arrived before the plan.
    const Request unknown{write.cxid, static_cast<jute::OpCode>(write.type), {}, net::wallNow(), net::now()};
    report(link, takeRequest(link, write.cxid).value_or(unknown), write.zxid, jute::ErrorCode::Ok,
           found->second.lossTicket);
    return true;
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

void SessionProbe::report(const server::ClientLink& link, Request request, Zxid zxid, jute::ErrorCode err,
                          std::int64_t lossTicket) {
    if (lossTicket == 0 && !plan_.sessions.at(link.session).traced) return;
    sink_({.request = {.session = link.session,
                       .server = sid_,
                       .received = request.wall,
                       .took = net::now() - request.arrived,
                       .operation = std::string(jute::name(request.op)),
                       .path = std::move(request.path),
                       .result = std::string(err == jute::ErrorCode::Ok ? "OK" : jute::name(err)),
                       .zxid = zxid,
                       .replyLost = lossTicket != 0},
           .skipped = std::exchange(connections_.at(&link).skipped, 0),
           .lossTicket = lossTicket});
}

} // namespace zk::host
