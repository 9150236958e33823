#include "control/control_records.h"

#include "control/fault_records.h"
#include "control/field_codec.h"

#include <utility>

namespace zk::control {

namespace {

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
// their names, so that a new counter does not change the encoding.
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
            status.environment, status.ttlZnodes);
}

// Lists the fields of a view that need no conversion, in wire order.
void visitView(auto& archive, auto& view) {
    archive(view.name, view.directory, view.connectString);
    archive.each(view.servers, [&](auto& one) {
        archive(one.sid, one.state, one.observer, one.weight, one.group, one.silence, one.inferred, one.serving,
                one.host, one.clientPort, one.quorumPort, one.electionPort, one.directory, one.epoch, one.zxid,
                one.problem, one.configVersion, one.isMember, one.pendingKeys, one.warning);
    });

    auto& setup = view.setup;
    archive(setup.settings, setup.listenAddress, setup.remoteHosts, setup.authenticates, setup.mixedKeys);
}

// Returns the default value of this alternative of trace::What, or nothing if the index is out of range.
template <std::size_t Index = 0>
std::optional<trace::What> eventOfKind(std::size_t kind) {
    if constexpr (Index == std::variant_size_v<trace::What>)
        return std::nullopt;
    else
        return kind == Index ? trace::What(std::in_place_index<Index>) : eventOfKind<Index + 1>(kind);
}

} // namespace

std::int64_t packLink(const ensemble::Link& link) {
    return (link.from << 32) | link.to;
}

ensemble::Link unpackLink(std::int64_t packed) {
    return {packed >> 32, packed & 0xFFFFFFFF};
}

std::string encodeView(const ensemble::EnsembleView& view) {
    std::string bytes;
    FieldWriter out(bytes);
    visitView(out, view);
    out.each(view.cuts, [&](const ensemble::Link& cut) { out(cut.from, cut.to); });
    out(accessOf(view), encodeFaults(view.faults));
    return bytes;
}

Result<ensemble::EnsembleView> decodeView(std::string_view bytes) {
    FieldReader in(bytes);
    ensemble::EnsembleView view;
    std::vector<std::pair<Sid, Sid>> cuts;
    AccessRecord access;
    visitView(in, view);
    in(cuts, access);
    auto faults = decodeFaults(in.ustring());
    if (!in.ok() || !faults) return jute::malformed("EnsembleView", in.offset());

    for (const auto& [from, to] : cuts)
        view.cuts.insert({from, to});
    takeAccess(view, access);
    view.faults = std::move(*faults);
    return view;
}

std::string encodeEvent(const trace::Event& event) {
    std::string bytes = encodeFields(event.what.index(), event.at.time_since_epoch(), event.wall.ms, event.server);
    std::visit(FieldWriter(bytes), event.what);
    return bytes;
}

Result<trace::Event> decodeEvent(std::string_view bytes) {
    FieldReader in(bytes);
    std::size_t kind = 0;
    Duration at{};
    WallTime wall;
    Sid server = 0;
    in(kind, at, wall.ms, server);

    std::optional<trace::What> what = eventOfKind(kind);
    if (what) std::visit(in, *what);
    if (!what || !in.ok()) return jute::malformed("Event", in.offset());
    return trace::Event{Instant(at), wall, server, std::move(*what)};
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
    return bytes;
}

Result<admin::NodeStatus> decodeStatus(std::string_view bytes) {
    FieldReader in(bytes);
    admin::NodeStatus status;
    std::map<std::string, std::int64_t> counters;
    visitStatus(in, status, counters);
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
