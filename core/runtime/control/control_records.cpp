#include "control/control_records.h"

#include "control/fault_records.h"
#include "control/field_codec.h"
#include "ensemble/lab_settings.h"

#include <algorithm>

namespace zk::control {

namespace {

using ensemble::ServerView;

constexpr std::int32_t kPortsOfServer = 3;

// What a client needs for a secured lab. It is sent only to a program that has shown the token, and the
// token's file is as private as the password's.
struct AccessRecord {
    std::string directory;
    bool tls = false;
    std::string keyStore, trustStore;
    bool sasl = false;
    std::string user, password;
    ZK_FIELDS(AccessRecord, directory, tls, keyStore, trustStore, sasl, user, password);
};

AccessRecord accessOf(const ensemble::EnsembleView& view) {
    const TlsOptions tls = view.clientTls.value_or(TlsOptions());
    const SaslLogin login = view.clientSasl.value_or(SaslOptions()).login;
    return {view.credentialsDirectory,
            view.clientTls.has_value(),
            tls.keyStore.location,
            tls.trustStore.location,
            view.clientSasl.has_value(),
            login.user,
            login.password};
}

void takeAccess(ensemble::EnsembleView& view, const AccessRecord& record) {
    view.credentialsDirectory = record.directory;
    if (record.tls) {
        view.clientTls.emplace().keyStore.location = record.keyStore;
        view.clientTls->trustStore.location = record.trustStore;
    }
    if (record.sasl) view.clientSasl.emplace().login = {.user = record.user, .password = record.password};
}

// Lists the fields of a status in wire order, for a FieldWriter or a FieldReader. The counters are sent with
// their names, so that any version can read them.
void visitStatus(auto& archive, auto& status, std::map<std::string, std::int64_t>& counters) {
    archive(status.version, status.state, status.serving, status.readOnly, status.sid, status.zxid,
            status.epoch, status.leader, status.uptimeMs, status.avgLatencyMs, status.minLatencyMs,
            status.maxLatencyMs, status.received, status.sent, status.outstanding, status.znodes,
            status.ephemerals, status.watches, status.watchingConnections, status.watchedPaths,
            status.dataSize, status.sessions, status.followers, status.syncedFollowers,
            status.syncedObservers, status.learners, status.lastProposalSize, status.minProposalSize,
            status.maxProposalSize, status.lastResponseSize, status.minResponseSize, status.maxResponseSize,
            counters);
    archive.each(status.connections, [&](auto& one) {
        archive(one.address, one.session, one.timeoutMs, one.queued, one.received, one.sent,
                one.lastOperation, one.establishedMs, one.lastCxid, one.lastResponseMs, one.lastZxid,
                one.lastLatencyMs, one.minLatencyMs, one.maxLatencyMs, one.avgLatencyMs);
    });
    archive(status.sessionExpiries, status.ephemeralsBySession, status.configuration, status.ensembleText,
            status.environment);
}

void visitSetup(auto& archive, auto& setup) {
    archive(setup.settings, setup.listenAddress, setup.remoteHosts, setup.authenticates);
}

void visitWarnings(auto& archive, auto& view) {
    archive(view.setup.mixedKeys);
    archive.each(view.servers, [&](auto& one) { archive(one.pendingKeys, one.warning); });
}

} // namespace

std::int64_t packLink(const ensemble::Link& link) {
    return (link.from << 32) | link.to;
}

ensemble::Link unpackLink(std::int64_t packed) {
    return {packed >> 32, packed & 0xFFFFFFFF};
}

// Every version reads the first part, which has the servers' problems in English. Older programs ignore the
// later parts that they do not know, and do not send them.
std::string encodeView(const ensemble::EnsembleView& view) {
    std::string bytes;
    FieldWriter out(bytes);
    out(view.name, view.directory, view.connectString);
    out.each(view.servers, [&](const ServerView& one) {
        const std::vector<std::int32_t> ports{one.clientPort, one.quorumPort, one.electionPort};
        out(one.sid, one.state, one.observer, one.inferred, one.serving, one.host, ports, one.directory,
            one.epoch, one.zxid, one.problem.english());
    });
    const bool isPlain = std::ranges::all_of(view.servers, [](const ensemble::ServerView& server) {
        return server.problem.empty() && server.weight == 1 && !server.group &&
               server.silence == Duration(0) && server.configVersion == 0 && server.isMember;
    });
    const bool isSecured = view.clientTls || view.clientSasl;
    const bool hasWarnings = !ensemble::configurationWarnings(view).empty();
    const bool hasSetup = hasWarnings || view.setup != ensemble::LabSetup();
    if (view.cuts.empty() && view.faults.empty() && isPlain && !isSecured && !hasSetup) return bytes;
    out.each(view.servers, [&](const ServerView& one) { out(one.problem); });
    out.each(view.cuts, [&](const ensemble::Link& cut) { out(cut.from, cut.to); });
    out.each(view.servers, [&](const ServerView& one) {
        out(one.weight, one.group.value_or(0), one.group.has_value(),
            std::int64_t{one.silence / std::chrono::milliseconds(1)});
    });
    out(accessOf(view));
    out.each(view.servers,
             [&](const ServerView& one) { out(static_cast<std::int64_t>(one.configVersion), one.isMember); });
    if (!view.faults.empty() || hasSetup) out(encodeFaults(view.faults));
    if (hasSetup) visitSetup(out, view.setup);
    if (hasWarnings) visitWarnings(out, view);
    return bytes;
}

Result<ensemble::EnsembleView> decodeView(std::string_view bytes) {
    FieldReader in(bytes);
    ensemble::EnsembleView view;
    in(view.name, view.directory, view.connectString);
    in.each(view.servers, [&](ServerView& one) {
        in(one.sid, one.state, one.observer, one.inferred, one.serving, one.host);
        if (in.count() != kPortsOfServer) in.fail();
        for (std::uint16_t* const port : {&one.clientPort, &one.quorumPort, &one.electionPort})
            *port = static_cast<std::uint16_t>(in.i32());
        in(one.directory, one.epoch, one.zxid);
        one.problem = Sentence::data(std::string(in.ustring()));
    });
    if (in.left() > 0) in.each(view.servers, [&](ServerView& one) { in(one.problem); });
    std::vector<std::pair<Sid, Sid>> cuts;
    if (in.left() > 0) in(cuts);
    for (const auto& [from, to] : cuts)
        view.cuts.insert({from, to});
    if (in.left() > 0)
        in.each(view.servers, [&](ServerView& one) {
            in(one.weight, one.group.emplace());
            if (!in.boolean()) one.group.reset();
            one.silence = std::chrono::milliseconds(in.i64());
        });
    AccessRecord access;
    if (in.left() > 0) in(access);
    takeAccess(view, access);
    if (in.left() > 0)
        in.each(view.servers, [&](ServerView& one) {
            one.configVersion = static_cast<std::uint64_t>(in.i64());
            in(one.isMember);
        });
    auto faults = in.left() > 0 ? decodeFaults(in.ustring()) : Result<ensemble::Faults>(ensemble::Faults());
    if (in.left() > 0) visitSetup(in, view.setup);
    if (in.left() > 0) visitWarnings(in, view);
    if (!in.ok() || !faults) return jute::malformed("EnsembleView", in.offset());
    view.faults = std::move(*faults);
    return view;
}

// An empty address and a negative port mean "unchanged".
std::string encodeChange(const ensemble::LabChange& change) {
    return encodeFields(change.settings, change.listenAddress.value_or(""),
                        change.clientPort ? std::int32_t{*change.clientPort} : -1);
}

Result<ensemble::LabChange> decodeChange(std::string_view bytes) {
    FieldReader in(bytes);
    ensemble::LabChange change;
    std::string address;
    std::int32_t port = 0;
    in(change.settings, address, port);
    if (!in.ok() || port > UINT16_MAX) return jute::malformed("LabChange", in.offset());
    if (!address.empty()) change.listenAddress = address;
    if (port >= 0) change.clientPort = static_cast<std::uint16_t>(port);
    return change;
}

std::string encodeStatus(const admin::NodeStatus& status) {
    std::map<std::string, std::int64_t> counters;
    for (const admin::CounterRow& row : admin::counterRows())
        if (row.absent.empty()) counters.emplace(row.name, status.counters[row.counter]);
    std::string bytes;
    FieldWriter out(bytes);
    visitStatus(out, status, counters);
    if (status.ttlZnodes > 0) out(status.ttlZnodes);
    return bytes;
}

Result<admin::NodeStatus> decodeStatus(std::string_view bytes) {
    FieldReader in(bytes);
    admin::NodeStatus status;
    std::map<std::string, std::int64_t> counters;
    visitStatus(in, status, counters);
    if (in.left() > 0) in(status.ttlZnodes);
    if (!in.ok()) return jute::malformed(Core::tr("the status of a server"), in.offset());
    for (const admin::CounterRow& row : admin::counterRows())
        if (row.absent.empty()) status.counters[row.counter] = counters[std::string(row.name)];
    status.openConnections = status.connections.size();
    return status;
}

Result<std::optional<std::string_view>> takeFrame(std::string_view stream, std::size_t& at) {
    if (stream.size() - at < sizeof(std::int32_t)) return std::nullopt;
    const auto length = loadBigEndian<std::int32_t>(stream.data() + at);
    if (length < 0 || static_cast<std::size_t>(length) > kControlFrameLimit)
        return jute::malformed(Core::tr("a frame of %1 {byte|bytes}", length), at);
    const auto size = static_cast<std::size_t>(length);
    if (stream.size() - at - sizeof length < size) return std::nullopt;
    const std::string_view payload = stream.substr(at + sizeof length, size);
    at += sizeof length + size;
    return payload;
}

} // namespace zk::control
