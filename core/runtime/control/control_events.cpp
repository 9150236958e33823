// Encodes events for the control port. All kinds of event use one record type, and the table below defines
// what its fields mean for each kind. Different versions of Vivarium exchange these records, so neither the
// record nor an existing table entry may change.
//
// For compatibility, event kinds that the first version of Vivarium does not know are encoded as kinds that
// it knows. Started is sent as a log line. Packet events and Logged are sent as Acknowledged, which that
// version does not display, with the real kind in `state`. Later versions skip a kind that they do not know.
#include "control/control_records.h"

namespace zk::control {

namespace {

struct EventRecord {
    std::int32_t kind = 0; // The index in trace::What.
    std::int64_t atNs = 0, wallMs = 0;
    Sid server = 0;
    std::int32_t state = 0;
    Sid peer = 0, leader = 0;
    Zxid zxid;
    std::int64_t epoch = 0, round = 0;
    SessionId session = 0;
    std::string text;
    ZK_FIELDS(EventRecord, kind, atNs, wallMs, server, state, peer, leader, zxid, epoch, round, session,
              text);

    // A message is sent twice: in English in `text`, which every version reads, and after the record in
    // translatable form.
    Sentence said;
};

// The number of leading alternatives of trace::What that every version knows.
constexpr std::size_t kKinds = 22;
constexpr std::int32_t kAcknowledged = 11;

constexpr std::string_view kStarted = "started", kByItsClient = "by its client",
                           kNotByItsClient = "by expiry, or by a client of another server",
                           kReasonSeparator = ": ";

// Returns the record's `text` for an event that has no text field of its own.
std::string textOf(const trace::SyncStarted& event) {
    return std::string(name(event.way));
}
std::string textOf(const trace::SessionClosed& event) {
    return std::string(event.byItsClient ? kByItsClient : kNotByItsClient);
}
std::string textOf(const trace::LinkUp& event) {
    return std::string(name(event.port));
}
std::string textOf(const trace::LinkDown& event) {
    return std::string(name(event.port)) + std::string(kReasonSeparator) + event.why.english();
}
std::string textOf(const trace::Logged& event) {
    return event.operation + ' ' + event.path;
}

trace::Port portOf(std::string_view text) {
    return text.starts_with(name(trace::Port::Quorum)) ? trace::Port::Quorum : trace::Port::Election;
}
void takeText(const std::string& text, trace::SyncStarted& event) {
    for (const auto way : {jute::PacketType::Diff, jute::PacketType::Trunc, jute::PacketType::Snap})
        if (text == name(way)) event.way = way;
}
void takeText(const std::string& text, trace::SessionClosed& event) {
    event.byItsClient = text == kByItsClient;
}
void takeText(const std::string& text, trace::LinkUp& event) {
    event.port = portOf(text);
}
void takeText(const std::string& text, trace::LinkDown& event) {
    event.port = portOf(text);
    event.why =
        Sentence::data(text.substr(std::min(text.size(), name(event.port).size() + kReasonSeparator.size())));
}
void takeText(const std::string& text, trace::Logged& event) {
    const std::size_t space = text.find(' ');
    event.operation = text.substr(0, space);
    if (space != std::string::npos) event.path = text.substr(space + 1);
}

// Copies fields from an event to the record, or back, so that each kind lists them once.
struct Pack {
    void operator()(auto& field, const auto& value) const {
        field = static_cast<std::remove_reference_t<decltype(field)>>(value);
    }
    void text(std::string& field, const auto& event) const { field = textOf(event); }
    void sentence(EventRecord& record, const Sentence& said) const {
        record.text = said.english();
        if (!said.isData()) record.said = said;
    }
};
struct Unpack {
    void operator()(const auto& field, auto& value) const {
        value = static_cast<std::remove_reference_t<decltype(value)>>(field);
    }
    void text(const std::string& field, auto& event) const { takeText(field, event); }
    void sentence(const EventRecord& record, Sentence& said) const {
        said = record.said ? record.said : Sentence::data(record.text);
    }
};

template <class Copy>
class Table {
  public:
    explicit Table(EventRecord& record) : record_(record) {}

    void operator()(trace::Log& event) {
        copy_(record_.state, event.severity);
        copy_.sentence(record_, event.text);
    }
    void operator()(trace::StateChanged& event) {
        copy_(record_.state, event.state);
        copy_(record_.zxid, event.zxid);
        copy_(record_.epoch, event.epoch);
        copy_.sentence(record_, event.why);
    }
    void operator()(trace::VoteSent& event) {
        copy_(record_.peer, event.to);
        copy_(record_.state, event.state);
        vote(event.vote);
    }
    void operator()(trace::VoteReceived& event) {
        copy_(record_.peer, event.from);
        copy_(record_.state, event.state);
        vote(event.vote);
    }
    void operator()(trace::ElectionDecided& event) {
        copy_(record_.state, event.state);
        vote(event.vote);
    }
    void operator()(trace::EpochProposed& event) { copy_(record_.epoch, event.epoch); }
    void operator()(trace::EpochAgreed& event) { copy_(record_.epoch, event.epoch); }
    void operator()(trace::SyncStarted& event) {
        copy_(record_.peer, event.learner);
        copy_(record_.zxid, event.zxid);
        copy_.text(record_.text, event);
    }
    void operator()(trace::SyncFinished& event) {
        copy_(record_.peer, event.learner);
        copy_(record_.zxid, event.zxid);
    }
    void operator()(trace::Serving& event) { copy_(record_.epoch, event.epoch); }
    void operator()(trace::Proposed& event) { copy_(record_.zxid, event.zxid); }
    void operator()(trace::Acknowledged& event) {
        copy_(record_.peer, event.by);
        copy_(record_.zxid, event.zxid);
    }
    void operator()(trace::Committed& event) { copy_(record_.zxid, event.zxid); }
    void operator()(trace::SessionOpened& event) {
        copy_(record_.session, event.session);
        copy_(record_.round, event.timeoutMs);
    }
    void operator()(trace::SessionClosed& event) {
        copy_(record_.session, event.session);
        copy_.text(record_.text, event);
    }
    void operator()(trace::LinkUp& event) {
        copy_(record_.peer, event.peer);
        copy_.text(record_.text, event);
    }
    void operator()(trace::LinkDown& event) {
        copy_(record_.peer, event.peer);
        copy_.text(record_.text, event);
    }
    void operator()(trace::LogTruncated& event) { copy_(record_.zxid, event.zxid); }
    void operator()(trace::SnapshotTaken& event) { copy_(record_.zxid, event.zxid); }
    void operator()(trace::ClientConnected& event) {
        copy_(record_.session, event.session);
        copy_(record_.text, event.address);
    }
    void operator()(trace::ClientDisconnected& event) {
        copy_(record_.session, event.session);
        copy_(record_.text, event.address);
    }
    void operator()(trace::DigestMismatch& event) { copy_(record_.zxid, event.zxid); }
    void operator()(trace::Started&) {} // Already converted to a Log.
    void operator()(trace::PacketSent& event) {
        copy_(record_.peer, event.to);
        copy_(record_.round, event.type);
        copy_(record_.zxid, event.zxid);
    }
    void operator()(trace::PacketReceived& event) {
        copy_(record_.peer, event.from);
        copy_(record_.round, event.type);
        copy_(record_.zxid, event.zxid);
    }
    void operator()(trace::Logged& event) {
        copy_(record_.zxid, event.zxid);
        copy_(record_.session, event.session);
        copy_.text(record_.text, event);
    }

  private:
    void vote(trace::Vote& vote) {
        copy_(record_.leader, vote.leader);
        copy_(record_.zxid, vote.zxid);
        copy_(record_.epoch, vote.peerEpoch);
        copy_(record_.round, vote.round);
    }

    EventRecord& record_;
    Copy copy_;
};

// Returns a default-constructed event of that kind, or null if the kind is unknown.
template <std::size_t... kinds>
std::optional<trace::What> eventOfKind(std::int32_t kind, std::index_sequence<kinds...>) {
    std::optional<trace::What> made;
    (void)((static_cast<std::int32_t>(kinds) == kind && (made.emplace(std::in_place_index<kinds>), true)) ||
           ...);
    return made;
}

} // namespace

std::string encodeEvent(const trace::Event& event) {
    trace::What what = event.what;
    if (event.is<trace::Started>()) what = trace::Log{trace::Severity::Info, trace::sentence(event)};
    EventRecord record;
    record.kind = static_cast<std::int32_t>(what.index());
    if (event.is<trace::PacketSent, trace::PacketReceived, trace::Logged>())
        record.state = std::exchange(record.kind, kAcknowledged);
    record.atNs = event.at.time_since_epoch().count();
    record.wallMs = event.wall.ms;
    record.server = event.server;
    std::visit(Table<Pack>(record), what);
    std::string bytes = jute::encode(record);
    if (jute::Writer out(bytes); record.said) jute::write(out, record.said);
    return bytes;
}

Result<trace::Event> decodeEvent(std::string_view bytes) {
    jute::Reader in(bytes);
    EventRecord record;
    jute::read(in, record);
    if (in.left() > 0) jute::read(in, record.said);
    if (!in.ok()) return jute::malformed(EventRecord::kName, in.offset());
    const bool isLater = record.kind == kAcknowledged && record.state != 0;
    auto what = isLater
                    ? eventOfKind(record.state, std::make_index_sequence<std::variant_size_v<trace::What>>())
                    : eventOfKind(record.kind, std::make_index_sequence<kKinds>());
    if (!what) return jute::malformed(Core::tr("an event of type %1", record.kind), 0);
    std::visit(Table<Unpack>(record), *what);
    if (std::holds_alternative<trace::Log>(*what) && record.text == kStarted) what = trace::Started{};
    return trace::Event{Instant(Duration(record.atNs)), {record.wallMs}, record.server, std::move(*what)};
}

} // namespace zk::control
