#include "control/control_records.h"

#include "control/fault_records.h"

#include <algorithm>
#include <bit>
#include <iterator>

namespace zk::control {

namespace {

struct ServerRecord {
    Sid sid = 0;
    std::int32_t state = 0;
    bool observer = false, inferred = false, serving = false;
    std::string host;
    std::vector<std::int32_t> ports; // client, quorum, election
    std::string directory;
    std::int64_t epoch = 0;
    Zxid zxid;
    std::string problem;
    ZK_FIELDS(ServerRecord, sid, state, observer, inferred, serving, host, ports, directory, epoch, zxid,
              problem);
};

// The servers' problems stand in it in English, for programs of every version, and once more behind it, in a
// vector, with their data apart. Then come the links that are cut, the servers' seats, an AccessRecord, the
// servers' MembershipRecords and the faults. Older programs ignore the parts that they do not know.
struct ViewRecord {
    std::string name, directory, connectString;
    std::vector<ServerRecord> servers;
    ZK_FIELDS(ViewRecord, name, directory, connectString, servers);
};

struct LinkRecord {
    Sid from = 0, to = 0;
    ZK_FIELDS(LinkRecord, from, to);
};

struct SeatRecord {
    std::int64_t weight = 1, group = 0;
    bool inGroup = false;
    std::int64_t silenceMs = 0;
    ZK_FIELDS(SeatRecord, weight, group, inGroup, silenceMs);
};

struct MembershipRecord {
    std::int64_t configVersion = 0;
    bool isMember = true;
    ZK_FIELDS(MembershipRecord, configVersion, isMember);
};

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

SeatRecord recordOf(const ensemble::Seat& seat) {
    using namespace std::chrono;
    return {seat.weight, seat.group.value_or(0), seat.group.has_value(),
            duration_cast<milliseconds>(seat.silence).count()};
}

void take(ensemble::Seat& seat, const SeatRecord& record) {
    seat.weight = record.weight;
    if (record.inGroup) seat.group = record.group;
    seat.silence = std::chrono::milliseconds(record.silenceMs);
}

// The fields of a status in wire order, for the encoder and the decoder alike. `archive` is called with each.
template <class Archive, class Connection>
void visitConnection(Archive& archive, Connection& one) {
    archive(one.address, one.session, one.timeoutMs, one.queued, one.received, one.sent, one.lastOperation,
            one.establishedMs, one.lastCxid, one.lastResponseMs, one.lastZxid, one.lastLatencyMs,
            one.minLatencyMs, one.maxLatencyMs, one.avgLatencyMs);
}

template <class Archive, class Status>
void visitStatus(Archive& archive, Status& status) {
    archive(status.version, status.state, status.serving, status.readOnly, status.sid, status.zxid,
            status.epoch, status.leader, status.uptimeMs, status.avgLatencyMs, status.minLatencyMs,
            status.maxLatencyMs, status.received, status.sent, status.outstanding, status.znodes,
            status.ephemerals, status.watches, status.watchingConnections, status.watchedPaths,
            status.dataSize, status.sessions, status.followers, status.syncedFollowers,
            status.syncedObservers, status.learners, status.lastProposalSize, status.minProposalSize,
            status.maxProposalSize, status.lastResponseSize, status.minResponseSize, status.maxResponseSize,
            status.counters, status.connections, status.sessionExpiries, status.ephemeralsBySession,
            status.configuration, status.ensembleText, status.environment);
}

class Encoder {
  public:
    explicit Encoder(std::string& out) : out_(out) {}
    template <class... Values>
    void operator()(const Values&... values) {
        (put(values), ...);
    }

  private:
    void put(bool value) { out_.boolean(value); }
    void put(std::int32_t value) { out_.i32(value); }
    void put(std::int64_t value) { out_.i64(value); }
    void put(std::size_t value) { out_.i64(static_cast<std::int64_t>(value)); }
    void put(double value) { out_.i64(std::bit_cast<std::int64_t>(value)); }
    void put(Zxid value) { out_.i64(value.value); }
    void put(trace::ServerState value) { out_.i32(static_cast<std::int32_t>(value)); }
    void put(const std::string& value) { out_.bytes(value); }
    void put(const std::optional<Sid>& value) {
        out_.boolean(value.has_value());
        out_.i64(value.value_or(0));
    }
    void put(const admin::ConnectionStatus& value) { visitConnection(*this, value); }
    void put(const admin::Counters& values) { // by their names, whatever version reads them
        std::map<std::string, std::int64_t> byName;
        for (const admin::CounterRow& row : admin::counterRows())
            if (row.absent.empty()) byName.emplace(row.name, values[row.counter]);
        put(byName);
    }
    template <class First, class Second>
    void put(const std::pair<First, Second>& value) {
        put(value.first);
        put(value.second);
    }
    template <class Container>
        requires requires(const Container& one) {
            typename Container::value_type;
            one.begin();
        }
    void put(const Container& values) {
        out_.i32(static_cast<std::int32_t>(values.size()));
        for (const auto& value : values)
            put(value);
    }

    jute::Writer out_;
};

class Decoder {
  public:
    explicit Decoder(std::string_view bytes) : in_(bytes) {}
    template <class... Values>
    void operator()(Values&... values) {
        (get(values), ...);
    }
    bool ok() const { return in_.ok(); }
    std::size_t offset() const { return in_.offset(); }

  private:
    void get(bool& value) { value = in_.boolean(); }
    void get(std::int32_t& value) { value = in_.i32(); }
    void get(std::int64_t& value) { value = in_.i64(); }
    void get(std::size_t& value) { value = static_cast<std::size_t>(in_.i64()); }
    void get(double& value) { value = std::bit_cast<double>(in_.i64()); }
    void get(Zxid& value) { value = Zxid(in_.i64()); }
    void get(trace::ServerState& value) { value = static_cast<trace::ServerState>(in_.i32()); }
    void get(std::string& value) { value = in_.ustring(); }
    void get(std::optional<Sid>& value) {
        const bool there = in_.boolean();
        const Sid sid = in_.i64();
        if (there) value = sid;
    }
    void get(admin::ConnectionStatus& value) { visitConnection(*this, value); }
    void get(admin::Counters& values) {
        std::map<std::string, std::int64_t> byName;
        get(byName);
        for (const admin::CounterRow& row : admin::counterRows())
            if (const auto found = byName.find(std::string(row.name));
                row.absent.empty() && found != byName.end())
                values[row.counter] = found->second;
    }
    template <class First, class Second>
    void get(std::pair<First, Second>& value) {
        get(const_cast<std::remove_const_t<First>&>(value.first));
        get(value.second);
    }
    template <class Container>
        requires requires(const Container& one) {
            typename Container::value_type;
            one.begin();
        }
    void get(Container& values) {
        const std::int32_t count = in_.count();
        for (std::int32_t index = 0; index < count && in_.ok(); ++index) {
            typename Plain<typename Container::value_type>::type value{};
            get(value);
            values.insert(values.end(), std::move(value));
        }
    }
    // A map's element without the const of its key.
    template <class Value>
    struct Plain {
        using type = Value;
    };
    template <class Key, class Value>
    struct Plain<std::pair<const Key, Value>> {
        using type = std::pair<Key, Value>;
    };

    jute::Reader in_;
};

} // namespace

std::int64_t packLink(const ensemble::Link& link) {
    return (link.from << 32) | link.to;
}

ensemble::Link unpackLink(std::int64_t packed) {
    return {packed >> 32, packed & 0xFFFFFFFF};
}

std::string encodeView(const ensemble::EnsembleView& view) {
    ViewRecord record{view.name, view.directory, view.connectString, {}};
    std::vector<Sentence> problems;
    for (const ensemble::ServerView& one : view.servers) {
        problems.push_back(one.problem);
        record.servers.push_back({one.sid,
                                  static_cast<std::int32_t>(one.state),
                                  one.observer,
                                  one.inferred,
                                  one.serving,
                                  one.host,
                                  {one.clientPort, one.quorumPort, one.electionPort},
                                  one.directory,
                                  one.epoch,
                                  one.zxid,
                                  one.problem.english()});
    }
    std::string bytes = jute::encode(record);
    const bool isPlain = std::ranges::all_of(view.servers, [](const ensemble::ServerView& server) {
        return server.problem.empty() && server.weight == 1 && !server.group &&
               server.silence == Duration(0) && server.configVersion == 0 && server.isMember;
    });
    const bool isSecured = view.clientTls || view.clientSasl;
    if (view.cuts.empty() && view.faults.empty() && isPlain && !isSecured) return bytes;
    jute::Writer out(bytes);
    jute::write(out, problems);
    std::vector<LinkRecord> cuts;
    for (const auto [from, to] : view.cuts)
        cuts.push_back({from, to});
    jute::write(out, cuts);
    std::vector<SeatRecord> seats;
    std::ranges::transform(view.servers, std::back_inserter(seats), recordOf);
    jute::write(out, seats);
    jute::write(out, accessOf(view));
    std::vector<MembershipRecord> memberships;
    for (const ensemble::ServerView& one : view.servers)
        memberships.push_back({static_cast<std::int64_t>(one.configVersion), one.isMember});
    jute::write(out, memberships);
    if (!view.faults.empty()) out.bytes(encodeFaults(view.faults));
    return bytes;
}

Result<ensemble::EnsembleView> decodeView(std::string_view bytes) {
    jute::Reader in(bytes);
    ViewRecord record;
    std::vector<Sentence> problems;
    jute::read(in, record);
    std::vector<LinkRecord> cuts;
    if (in.left() > 0) jute::read(in, problems);
    std::vector<SeatRecord> seats;
    if (in.left() > 0) jute::read(in, cuts);
    if (in.left() > 0) jute::read(in, seats);
    AccessRecord access;
    if (in.left() > 0) jute::read(in, access);
    std::vector<MembershipRecord> memberships;
    if (in.left() > 0) jute::read(in, memberships);
    auto faults = in.left() > 0 ? decodeFaults(in.ustring()) : Result<ensemble::Faults>(ensemble::Faults());
    if (!in.ok() || !faults) return jute::malformed(ViewRecord::kName, in.offset());
    problems.resize(record.servers.size());
    seats.resize(record.servers.size());
    memberships.resize(record.servers.size());
    ensemble::EnsembleView view;
    view.name = std::move(record.name);
    view.directory = std::move(record.directory);
    view.connectString = std::move(record.connectString);
    takeAccess(view, access);
    view.faults = std::move(*faults);
    for (const LinkRecord& cut : cuts)
        view.cuts.insert({cut.from, cut.to});
    for (ServerRecord& one : record.servers) {
        if (one.ports.size() != 3) return jute::malformed(Core::tr("the ports of a server"), 0);
        ensemble::ServerView server;
        server.sid = one.sid;
        server.state = static_cast<trace::ServerState>(one.state);
        server.observer = one.observer;
        take(server, seats[view.servers.size()]);
        server.inferred = one.inferred;
        server.serving = one.serving;
        server.host = std::move(one.host);
        server.clientPort = static_cast<std::uint16_t>(one.ports[0]);
        server.quorumPort = static_cast<std::uint16_t>(one.ports[1]);
        server.electionPort = static_cast<std::uint16_t>(one.ports[2]);
        server.directory = std::move(one.directory);
        server.epoch = one.epoch;
        server.zxid = one.zxid;
        server.configVersion = static_cast<std::uint64_t>(memberships[view.servers.size()].configVersion);
        server.isMember = memberships[view.servers.size()].isMember;
        const Sentence& problem = problems[view.servers.size()];
        server.problem = problem ? problem : Sentence::data(std::move(one.problem));
        view.servers.push_back(std::move(server));
    }
    return view;
}

std::string encodeStatus(const admin::NodeStatus& status) {
    std::string bytes;
    Encoder encoder(bytes);
    visitStatus(encoder, status);
    return bytes;
}

Result<admin::NodeStatus> decodeStatus(std::string_view bytes) {
    Decoder decoder(bytes);
    admin::NodeStatus status;
    visitStatus(decoder, status);
    if (!decoder.ok()) return jute::malformed(Core::tr("the status of a server"), decoder.offset());
    status.openConnections = status.connections.size();
    return status;
}

Result<std::optional<std::string_view>> takeFrame(std::string_view stream, std::size_t& at) {
    if (stream.size() - at < sizeof(std::int32_t)) return std::nullopt;
    const auto length = loadBigEndian<std::int32_t>(stream.data() + at);
    if (length < 0 || static_cast<std::size_t>(length) > kControlFrameLimit)
        return jute::malformed(Core::tr("a frame of %1 bytes", length), at);
    const auto size = static_cast<std::size_t>(length);
    if (stream.size() - at - sizeof length < size) return std::nullopt;
    const std::string_view payload = stream.substr(at + sizeof length, size);
    at += sizeof length + size;
    return payload;
}

} // namespace zk::control
