#include "host/session_probe.h"

#include "base/address.h"
#include "net/clock.h"
#include "server/sessions.h"
#include "tree/watches.h"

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

// Returns the CreateMode or the AddWatchMode of a request, or 0. Both are at the end of the body.
std::int32_t requestedMode(jute::OpCode op, std::string_view body) {
    using enum jute::OpCode;
    const bool endsWithMode = op == Create || op == Create2 || op == CreateContainer || op == AddWatch;
    if (!endsWithMode && op != CreateTtl) return 0;

    const std::size_t fromEnd = sizeof(std::int32_t) + (op == CreateTtl ? sizeof(std::int64_t) : 0);
    return body.size() < fromEnd ? 0 : jute::Reader(body.substr(body.size() - fromEnd)).i32();
}

} // namespace

void SessionProbe::recordInto(ensemble::RequestLog& log, Sid sid) {
    log_ = &log;
    sid_ = sid;
}

void SessionProbe::setPlan(ensemble::FaultPlan plan, ensemble::ReportSink sink) {
    plan_ = std::move(plan);
    sink_ = std::move(sink);
}

void SessionProbe::readClocks() {
    now_ = net::now();
    wall_ = net::wallNow();
}

SessionProbe::Connection& SessionProbe::connectionOf(const server::ClientLink& link) {
    if (latest_.first != &link) latest_ = {&link, &connections_[&link]};
    return *latest_.second;
}

const SessionProbe::Connection* SessionProbe::find(const server::ClientLink& link) const {
    const auto found = connections_.find(&link);
    return found == connections_.end() ? nullptr : &found->second;
}

std::int64_t SessionProbe::lossTicketOf(SessionId session) const {
    const auto found = plan_.lossTickets.find(session);
    return found == plan_.lossTickets.end() ? 0 : found->second;
}

bool SessionProbe::holdsOutput(const server::ClientLink& link) const {
    const Connection* const connection = find(link);
    return connection != nullptr && connection->isCutOff && !link.closing;
}

bool SessionProbe::postponesClose(const server::ClientLink& link) const {
    const Connection* const connection = find(link);
    return connection != nullptr && connection->lossTicket != 0 &&
           connection->lossTicket == lossTicketOf(link.session);
}

// The node responds in the order of the requests, so a result waits for all earlier requests.
SessionProbe::Mark SessionProbe::outputMark(const server::ClientLink& link) const {
    const Connection* const connection = find(link);
    if (connection == nullptr || link.listing) return {};

    const std::int64_t answered = connection->firstUnanswered;
    return {std::min(answered, connection->dropped.value_or(answered)), connection->notifications.end()};
}

void SessionProbe::sent(const server::ClientLink& link, Mark mark) {
    if (mark.responses == 0 && mark.notifications == 0) return;

    Connection& connection = connectionOf(link);
    for (auto& requests = connection.requests; requests.first() < mark.responses; requests.pop()) {
        Request& request = requests[requests.first()];
        log_->addEntry(request.record);
        for (const Record& part : std::exchange(request.parts, {}))
            log_->addEntry(part);
    }
    for (auto& events = connection.notifications; events.first() < mark.notifications; events.pop())
        log_->addEntry(events[events.first()]);
}

void SessionProbe::closed(const server::ClientLink& link) {
    if (find(link) == nullptr) return;
    Connection& connection = connectionOf(link);
    readClocks();

    for (std::int64_t position = connection.requests.first(); position < connection.requests.end();
         ++position) {
        Request& request = connection.requests[position];
        request.record.replyLost = request.isAnswered;
        if (!request.isAnswered) complete(connection, position, Zxid(), jute::ErrorCode::ConnectionLoss);
    }
    for (std::int64_t position = connection.notifications.first(); position < connection.notifications.end();
         ++position)
        connection.notifications[position].replyLost = true;
    sent(link, {connection.requests.end(), connection.notifications.end()});

    Record record;
    begin(record, Record::Type::Disconnected, link.session);
    record.detail = log_->store(hostAndPort(link.address, link.port));
    log_->addEntry(record);

    latest_ = {};
    connections_.erase(&link);
}

bool SessionProbe::hasUnrecordedRequests(const server::ClientLink& link) const {
    const Connection* const connection = find(link);
    return connection != nullptr && !connection->requests.empty();
}

void SessionProbe::listWatches(const server::ClientLink& link, ensemble::ServerSessions::Connection& into,
                               std::size_t& room) const {
    watches_->forEach(link.id, [&](tree::WatchKind kind, std::string_view path) {
        ++into.watchCount;
        if (room == 0) return;
        --room;
        into.watches.push_back({kind, shortened(path, ensemble::kRecordedPathBytes)});
    });
}

void SessionProbe::begin(Record& record, Record::Type type, SessionId session) const {
    record.type = type;
    record.session = session;
    record.server = sid_;
    record.receivedMs = wall_.ms;
    record.instant = now_ - Instant();
    record.number = 0;
    record.detail = {};
}

bool SessionProbe::wasReset(SessionId session) const {
    return plan_.resetAtMs != 0 && server::SessionIds::isOlder(session, {plan_.resetAtMs});
}

void SessionProbe::connected(const server::ClientLink& link, std::int32_t timeoutMs, bool isNewSession) {
    connectionOf(link);
    readClocks();

    Record record;
    begin(record, isNewSession ? Record::Type::Connected : Record::Type::Reconnected, link.session);
    record.number = timeoutMs;
    record.detail = log_->store(hostAndPort(link.address, link.port));
    log_->addEntry(record);
}

SessionProbe::Action SessionProbe::requested(const server::ClientLink& link, std::int32_t xid,
                                             jute::OpCode op, std::string_view body) {
    Connection& connection = connectionOf(link);
    const Action usual = connection.isCutOff ? Action::Ignore : Action::Serve;
    if (op == jute::OpCode::Ping) return usual;

    if (connection.requests.size() >= kProbedRequestLimit) {
        log_->countDropped(1);
        if (connection.isCutOff) return usual; // The last request that was served must not be forgotten.
        connection.requests.pop();
        connection.firstUnanswered = std::max(connection.firstUnanswered, connection.requests.first());
    }

    Request& request = connection.requests.push();
    request.xid = xid;
    request.isAnswered = false;
    request.decision = {};
    request.parts.clear();

    Record& record = request.record;
    begin(record, Record::Type::Request, link.session);
    record.op = op;
    record.mode = requestedMode(op, body);
    record.setsWatch = requestsWatch(op, body);
    record.path = log_->store(requestedPath(op, body));
    if (record.hasParts()) beginParts(request, body);
    if (!plan_.interceptor) return usual;

    const std::string path =
        shortened(op == jute::OpCode::Multi ? firstWrittenPath(body) : requestedPath(op, body),
                  ensemble::kRecordedPathBytes);
    request.decision = plan_.interceptor->requested({link.session, op, path, record.setsWatch});
    if (request.decision.treatment == Treatment::ServeLast) connection.isCutOff = true;
    return request.decision.treatment == Treatment::LoseRequest ? Action::Disconnect : usual;
}

void SessionProbe::beginParts(Request& request, std::string_view multi) {
    const auto operations = jute::decodeMulti(multi);
    if (!operations) return;

    for (const jute::MultiOp& operation : *operations) {
        Record& part = request.parts.emplace_back();
        begin(part, Record::Type::Part, request.record.session);
        part.op = operation.type;
        part.mode = requestedMode(operation.type, operation.body);
        part.path = log_->store(requestedPath(operation.type, operation.body));
    }
}

void SessionProbe::completeParts(Request& request, const tree::Applied& applied) {
    const bool hasFailed = applied.result.err != jute::ErrorCode::Ok;
    for (std::size_t index = 0; index < std::min(request.parts.size(), applied.parts.size()); ++index) {
        Record& part = request.parts[index];
        const tree::OpResult& result = applied.parts[index];
        if (hasFailed)
            part.result =
                result.err == jute::ErrorCode::Ok ? jute::ErrorCode::RuntimeInconsistency : result.err;
        else if (jute::isSequential(static_cast<jute::CreateMode>(part.mode)))
            part.detail = log_->store(result.path);
    }
}

std::optional<std::int64_t> SessionProbe::unanswered(const Connection& connection, std::int32_t xid) {
    for (std::int64_t position = connection.firstUnanswered; position < connection.requests.end();
         ++position) {
        const Request& request = connection.requests[position];
        if (request.xid == xid && !request.isAnswered) return position;
    }
    return std::nullopt;
}

void SessionProbe::answered(const server::ClientLink& link, std::int32_t xid, Zxid zxid, jute::ErrorCode err,
                            std::int32_t children) {
    Connection& connection = connectionOf(link);
    const auto position = unanswered(connection, xid);
    if (!position) return;

    Record& record = connection.requests[*position].record;
    record.number = children;
    if (record.op == jute::OpCode::Sync || record.op == jute::OpCode::Sasl) readClocks();
    complete(connection, *position, zxid, err);
}

bool SessionProbe::losesReply(const server::ClientLink& link, const jute::TxnHeader& write,
                              const tree::Applied& applied) {
    const tree::OpResult& result = applied.result;
    const bool hasSucceeded = result.err == jute::ErrorCode::Ok;
    const bool isPlanned = hasSucceeded &&
                           static_cast<jute::OpCode>(write.type) != jute::OpCode::CloseSession &&
                           faults().find(ensemble::FaultKind::LoseReply, link.session).isActive();
    const std::int64_t lossTicket = isPlanned ? lossTicketOf(link.session) : 0;

    Connection& connection = connectionOf(link);
    const auto position = unanswered(connection, write.cxid);
    if (!position) return false;

    if (lossTicket != 0) {
        connection.lossTicket = lossTicket;
        sink_({link.session, lossTicket});
    }
    Request& request = connection.requests[*position];
    const bool isLost = lossTicket != 0 || request.decision.treatment == Treatment::LoseReply;
    if (isLost) connection.dropped = position;

    Record& record = request.record;
    if (hasSucceeded && record.op == jute::OpCode::SetData) record.number = result.stat.version;
    if (hasSucceeded && jute::isSequential(static_cast<jute::CreateMode>(record.mode)))
        record.detail = log_->store(result.path);

    readClocks();
    complete(connection, *position, write.zxid, result.err, result.path);
    completeParts(request, applied);
    return isLost;
}

void SessionProbe::complete(Connection& connection, std::int64_t position, Zxid zxid, jute::ErrorCode err,
                            std::string_view resultPath) {
    Request& request = connection.requests[position];
    request.isAnswered = true;
    request.record.took = now_ - Instant() - request.record.instant;
    request.record.zxid = zxid;
    request.record.result = err;
    for (Record& part : request.parts) {
        part.zxid = zxid;
        part.result = err;
    }
    if (request.decision.ticket != 0 && plan_.interceptor)
        plan_.interceptor->completed(request.decision.ticket, err, resultPath);

    std::int64_t& first = connection.firstUnanswered;
    while (first < connection.requests.end() && connection.requests[first].isAnswered)
        ++first;
}

void SessionProbe::notified(const server::ClientLink& link, jute::EventType type, std::string_view path) {
    ensemble::Ring<Record>& notifications = connectionOf(link).notifications;
    if (notifications.size() >= kProbedRequestLimit) notifications.pop();
    readClocks();

    Record& record = notifications.push();
    begin(record, Record::Type::Notified, link.session);
    record.mode = static_cast<std::int32_t>(type);
    record.path = log_->store(path);
}

void SessionProbe::expired(SessionId session) {
    readClocks();
    Record record;
    begin(record, Record::Type::Expired, session);
    log_->addEntry(record);
}

} // namespace zk::host
