#include "trace/trace.h"

#include "base/bytes.h"

namespace zk::trace {

std::string_view name(ServerState state) {
    switch (state) {
    case ServerState::Looking: return "LOOKING";
    case ServerState::Following: return "FOLLOWING";
    case ServerState::Leading: return "LEADING";
    case ServerState::Observing: return "OBSERVING";
    case ServerState::Stopped: return "STOPPED";
    case ServerState::Crashed: return "CRASHED";
    case ServerState::Standalone: return "STANDALONE";
    case ServerState::Paused: return "PAUSED";
    }
    return "UNKNOWN";
}

std::string_view name(Port port) {
    return port == Port::Election ? "election" : "quorum";
}

namespace {

Sentence words(const Vote& vote) {
    if (vote.leader == INT64_MIN)
        return Core::tr("no candidate, round %1", vote.round); // An observer's vote.
    return Core::tr("leader %1, zxid %2, epoch %3, round %4", vote.leader, hex(vote.zxid), vote.peerEpoch,
                    vote.round);
}
Sentence words(const Log& log) {
    return log.text;
}
Sentence words(const Started&) {
    return Core::tr("started");
}
Sentence words(const StateChanged& changed) {
    const bool lacksData = changed.zxid == Zxid(-1);
    const Sentence what = lacksData ? Core::tr("%1 without data, epoch %2", name(changed.state), changed.epoch) :
        Core::tr("%1 at zxid %2, epoch %3", name(changed.state), hex(changed.zxid), changed.epoch);
    return changed.why ? Core::tr("%1: %2", what, changed.why) : what;
}
Sentence words(const VoteSent& sent) {
    return Core::tr("vote sent to server %1: %2", sent.to, words(sent.vote));
}
Sentence words(const VoteReceived& received) {
    return Core::tr("vote from server %1 (%2): %3", received.from, name(received.state),
                    words(received.vote));
}
Sentence words(const ElectionDecided& decided) {
    return Core::tr("election decided: %1", words(decided.vote));
}
Sentence words(const EpochProposed& proposed) {
    return Core::tr("epoch %1 announced by the leader", proposed.epoch);
}
Sentence words(const EpochAgreed& agreed) {
    return Core::tr("epoch %1 accepted by a quorum", agreed.epoch);
}
Sentence words(const SyncStarted& started) {
    return Core::tr("synchronising server %1 using %2, up to zxid %3", started.learner, name(started.way),
                    hex(started.zxid));
}
Sentence words(const SyncFinished& finished) {
    return Core::tr("server %1 is up to date at zxid %2", finished.learner, hex(finished.zxid));
}
Sentence words(const Serving& serving) {
    return Core::tr("serving clients in epoch %1", serving.epoch);
}
Sentence words(const Proposed& proposed) {
    return Core::tr("proposed %1", hex(proposed.zxid));
}
Sentence words(const Acknowledged& acknowledged) {
    return Core::tr("%1 acknowledged by server %2", hex(acknowledged.zxid), acknowledged.by);
}
Sentence words(const Committed& committed) {
    return Core::tr("committed %1", hex(committed.zxid));
}
Sentence words(const SessionOpened& opened) {
    return Core::tr("session %1 opened, timeout %2 ms", hex(opened.session), opened.timeoutMs);
}
Sentence words(const SessionClosed& closed) {
    return closed.byItsClient
               ? Core::tr("session %1 closed by its client", hex(closed.session))
               : Core::tr("session %1 expired or was closed through another server", hex(closed.session));
}
Sentence words(const LinkUp& link) {
    return link.port == Port::Election ? Core::tr("election link to server %1 is up", link.peer)
                                       : Core::tr("quorum link to server %1 is up", link.peer);
}
Sentence words(const LinkDown& link) {
    return link.port == Port::Election
               ? Core::tr("election link to server %1 is down: %2", link.peer, link.why)
               : Core::tr("quorum link to server %1 is down: %2", link.peer, link.why);
}
Sentence words(const LogTruncated& truncated) {
    return Core::tr("log truncated after zxid %1", hex(truncated.zxid));
}
Sentence words(const SnapshotTaken& taken) {
    return Core::tr("snapshot taken at zxid %1", hex(taken.zxid));
}
Sentence words(const ClientConnected& client) {
    return Core::tr("client %1 connected, session %2", client.address, hex(client.session));
}
Sentence words(const ClientDisconnected& client) {
    return Core::tr("client %1 disconnected", client.address);
}
Sentence words(const DigestMismatch& mismatch) {
    return Core::tr("the data tree's digest differs from the leader's at zxid %1", hex(mismatch.zxid));
}

Sentence words(const Logged& logged) {
    const std::string operation = logged.operation + (logged.path.empty() ? "" : " " + logged.path);
    return Core::tr("logged %1: %2", hex(logged.zxid), operation);
}

// "PROPOSAL 0x100000001"; only its name where it speaks of no zxid.
std::string packet(jute::PacketType type, Zxid zxid) {
    return std::string(name(type)) + (zxid.value == -1 ? "" : " " + hex(zxid));
}
Sentence words(const PacketSent& sent) {
    return Core::tr("%1 to server %2", packet(sent.type, sent.zxid), sent.to);
}
Sentence words(const PacketReceived& received) {
    return Core::tr("%1 from server %2", packet(received.type, received.zxid), received.from);
}

bool goesWithTransactions(jute::PacketType type, Zxid zxid) {
    using jute::PacketType;
    switch (type) {
    case PacketType::Ack: return zxid.counter() != 0; // otherwise of NEWLEADER
    case PacketType::NewLeader:
    case PacketType::FollowerInfo:
    case PacketType::ObserverInfo:
    case PacketType::LeaderInfo:
    case PacketType::AckEpoch:
    case PacketType::Diff:
    case PacketType::Trunc:
    case PacketType::Snap:
    case PacketType::UpToDate: return false;
    default: return true;
    }
}

// What a message says, as a number.
template <class... Parts>
std::uint64_t numberOf(const Parts&... parts) {
    std::string bytes;
    jute::Writer out(bytes);
    (jute::write(out, parts), ...);
    return std::hash<std::string>()(bytes);
}

void limit(std::string& text) {
    if (text.size() > kTextLimit) text = shortened(text, kTextLimit);
}
void limit(Sentence& text) {
    const std::string whole = text.english();
    if (whole.size() > kTextLimit) text = Sentence::data(shortened(whole, kTextLimit));
}
void limit(const auto&) {}

// What peers and clients say stands in these sentences, too, and must not command a terminal.
Sentence tamed(const Sentence& said) {
    std::string text = withoutControls(said.text()); // a phrase, too, may be what another program has sent
    if (said.isData()) return Sentence::data(std::move(text));
    std::vector<Sentence> values;
    for (const Sentence& value : said.values())
        values.push_back(tamed(value));
    return Sentence::phrase(std::move(text), std::move(values));
}

} // namespace

Sentence sentence(const Event& event) {
    return tamed(std::visit([](const auto& what) { return words(what); }, event.what));
}

Severity severityOf(const Event& event) {
    if (const auto* const log = event.as<Log>()) return log->severity;
    return event.is<DigestMismatch>() ? Severity::Error : Severity::Info;
}

bool isOfTransaction(const PacketSent& packet) {
    return goesWithTransactions(packet.type, packet.zxid);
}
bool isOfTransaction(const PacketReceived& packet) {
    return goesWithTransactions(packet.type, packet.zxid);
}

std::optional<std::uint64_t> messageNumber(const Event& event) {
    if (const auto* const sent = event.as<VoteSent>())
        return numberOf(event.server, sent->to, sent->state, sent->vote);
    if (const auto* const received = event.as<VoteReceived>())
        return numberOf(received->from, event.server, received->state, received->vote);
    if (const auto* const sent = event.as<PacketSent>())
        return numberOf(event.server, sent->to, sent->type, sent->zxid);
    if (const auto* const received = event.as<PacketReceived>())
        return numberOf(received->from, event.server, received->type, received->zxid);
    return {};
}

void Tracer::say(What what) {
    std::visit([](auto& one) { one.visit(one, [](const char*, auto& field) { limit(field); }); }, what);
    sink_.event({now_, wall_, server_, std::move(what)});
}

} // namespace zk::trace
