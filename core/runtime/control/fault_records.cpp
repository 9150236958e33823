#include "control/fault_records.h"

namespace zk::control {

namespace {

struct SessionPlanRecord {
    SessionId session = 0;
    std::int64_t latencyNs = 0, jitterNs = 0;
    bool stalled = false, loseNextReply = false;
    std::int64_t lossTicket = 0;
    bool traced = false;
    ZK_FIELDS(SessionPlanRecord, session, latencyNs, jitterNs, stalled, loseNextReply, lossTicket, traced);
};

struct ServerDelayRecord {
    Sid sid = 0;
    std::int64_t delayNs = 0;
    ZK_FIELDS(ServerDelayRecord, sid, delayNs);
};

struct LinkDelayRecord {
    Sid from = 0, to = 0;
    std::int64_t delayNs = 0;
    ZK_FIELDS(LinkDelayRecord, from, to, delayNs);
};

struct FaultsRecord {
    std::vector<SessionPlanRecord> sessions;
    std::vector<ServerDelayRecord> slowDisks;
    std::vector<LinkDelayRecord> delayedLinks;
    ZK_FIELDS(FaultsRecord, sessions, slowDisks, delayedLinks);
};

struct FaultPlanRecord {
    std::vector<SessionPlanRecord> sessions;
    std::int64_t syncDelayNs = 0;
    std::vector<ServerDelayRecord> delayTo, delayFrom;
    ZK_FIELDS(FaultPlanRecord, sessions, syncDelayNs, delayTo, delayFrom);
};

struct SessionQueryRecord {
    std::vector<SessionId> sessions;
    std::int32_t action = 0;
    ZK_FIELDS(SessionQueryRecord, sessions, action);
};

struct LabSessionRecord {
    SessionId id = 0;
    bool connected = false;
    Sid server = 0;
    std::string address;
    std::int64_t timeoutNs = 0, ephemerals = 0;
    ZK_FIELDS(LabSessionRecord, id, connected, server, address, timeoutNs, ephemerals);
};

struct LabSessionsRecord {
    std::vector<LabSessionRecord> sessions;
    ZK_FIELDS(LabSessionsRecord, sessions);
};

struct RequestReportRecord {
    SessionId session = 0;
    Sid server = 0;
    std::int64_t receivedMs = 0, tookNs = 0;
    std::string operation, path, result;
    Zxid zxid;
    bool replyLost = false;
    std::int64_t skipped = 0, lossTicket = 0;
    ZK_FIELDS(RequestReportRecord, session, server, receivedMs, tookNs, operation, path, result, zxid,
              replyLost, skipped, lossTicket);
};

SessionPlanRecord sessionPlanRecord(SessionId session, const ensemble::SessionPlan& plan) {
    const auto& [latency, jitter, stalled, loseNextReply] = plan.faults;
    return {session, latency.count(), jitter.count(), stalled, loseNextReply, plan.lossTicket, plan.traced};
}

ensemble::SessionFaults sessionFaultsIn(const SessionPlanRecord& record) {
    return {Duration(record.latencyNs), Duration(record.jitterNs), record.stalled, record.loseNextReply};
}

std::vector<ServerDelayRecord> serverDelayRecords(const std::map<Sid, Duration>& delays) {
    std::vector<ServerDelayRecord> records;
    records.reserve(delays.size());
    for (const auto& [sid, delay] : delays)
        records.push_back({sid, delay.count()});
    return records;
}

std::map<Sid, Duration> serverDelaysIn(const std::vector<ServerDelayRecord>& records) {
    std::map<Sid, Duration> delays;
    for (const ServerDelayRecord& record : records)
        delays[record.sid] = Duration(record.delayNs);
    return delays;
}

bool hasValidDelays(const FaultPlanRecord& plan) {
    const auto isValid = [](std::int64_t delayNs) {
        return delayNs >= 0 && Duration(delayNs) <= ensemble::kLongestFaultDelay;
    };
    for (const SessionPlanRecord& session : plan.sessions)
        if (!isValid(session.latencyNs) || !isValid(session.jitterNs)) return false;
    for (const auto* const links : {&plan.delayTo, &plan.delayFrom})
        for (const ServerDelayRecord& link : *links)
            if (!isValid(link.delayNs)) return false;
    return isValid(plan.syncDelayNs);
}

} // namespace

std::string encodeFaults(const ensemble::Faults& faults) {
    FaultsRecord record;
    for (const auto& [session, active] : faults.sessions)
        record.sessions.push_back(sessionPlanRecord(session, {active}));
    record.slowDisks = serverDelayRecords(faults.slowDisks);
    for (const auto& [link, delay] : faults.delayedLinks)
        record.delayedLinks.push_back({link.from, link.to, delay.count()});
    return jute::encode(record);
}

Result<ensemble::Faults> decodeFaults(std::string_view bytes) {
    const auto record = jute::decode<FaultsRecord>(bytes);
    if (!record) return record.error();
    ensemble::Faults faults;
    for (const SessionPlanRecord& session : record->sessions)
        faults.sessions[session.session] = sessionFaultsIn(session);
    faults.slowDisks = serverDelaysIn(record->slowDisks);
    for (const LinkDelayRecord& link : record->delayedLinks)
        faults.delayedLinks[{link.from, link.to}] = Duration(link.delayNs);
    return faults;
}

std::string encodePlan(const ensemble::FaultPlan& plan) {
    FaultPlanRecord record{
        {}, plan.syncDelay.count(), serverDelayRecords(plan.delayTo), serverDelayRecords(plan.delayFrom)};
    for (const auto& [session, sessionPlan] : plan.sessions)
        record.sessions.push_back(sessionPlanRecord(session, sessionPlan));
    return jute::encode(record);
}

Result<ensemble::FaultPlan> decodePlan(std::string_view bytes) {
    const auto record = jute::decode<FaultPlanRecord>(bytes);
    if (!record) return record.error();
    if (!hasValidDelays(*record)) return jute::malformed(FaultPlanRecord::kName, 0);
    ensemble::FaultPlan plan{{},
                             Duration(record->syncDelayNs),
                             serverDelaysIn(record->delayTo),
                             serverDelaysIn(record->delayFrom)};
    for (const SessionPlanRecord& session : record->sessions)
        plan.sessions[session.session] = {sessionFaultsIn(session), session.lossTicket, session.traced};
    return plan;
}

std::string encodeQuery(const ensemble::SessionQuery& query) {
    return jute::encode(SessionQueryRecord{std::vector(query.sessions.begin(), query.sessions.end()),
                                           static_cast<std::int32_t>(query.action)});
}

Result<ensemble::SessionQuery> decodeQuery(std::string_view bytes) {
    const auto record = jute::decode<SessionQueryRecord>(bytes);
    if (!record) return record.error();
    return ensemble::SessionQuery{std::set(record->sessions.begin(), record->sessions.end()),
                                  static_cast<ensemble::SessionQuery::Action>(record->action)};
}

std::string encodeSessions(const std::vector<ensemble::LabSession>& sessions) {
    LabSessionsRecord record;
    for (const ensemble::LabSession& session : sessions)
        record.sessions.push_back({session.id, session.server.has_value(), session.server.value_or(0),
                                   session.address, session.timeout.count(), session.ephemerals});
    return jute::encode(record);
}

Result<std::vector<ensemble::LabSession>> decodeSessions(std::string_view bytes) {
    const auto record = jute::decode<LabSessionsRecord>(bytes);
    if (!record) return record.error();
    std::vector<ensemble::LabSession> sessions;
    for (const LabSessionRecord& session : record->sessions)
        sessions.push_back({session.id, session.connected ? std::optional(session.server) : std::nullopt,
                            session.address, Duration(session.timeoutNs), session.ephemerals});
    return sessions;
}

std::string encodeReport(const ensemble::RequestReport& report) {
    const ensemble::TracedRequest& request = report.request;
    return jute::encode(RequestReportRecord{request.session, request.server, request.received.ms,
                                            request.took.count(), request.operation, request.path,
                                            request.result, request.zxid, request.replyLost,
                                            static_cast<std::int64_t>(report.skipped), report.lossTicket});
}

Result<ensemble::RequestReport> decodeReport(std::string_view bytes) {
    const auto record = jute::decode<RequestReportRecord>(bytes);
    if (!record) return record.error();
    return ensemble::RequestReport{{record->session, record->server, WallTime{record->receivedMs},
                                    Duration(record->tookNs), record->operation, record->path, record->result,
                                    record->zxid, record->replyLost},
                                   static_cast<std::uint64_t>(record->skipped),
                                   record->lossTicket};
}

} // namespace zk::control
