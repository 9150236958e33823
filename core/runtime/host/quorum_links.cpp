#include "host/quorum_links.h"

#include "base/address.h"
#include "host/delay_line.h"

#include <set>

namespace zk::host {

namespace {

constexpr Duration kConnectPatience = std::chrono::seconds(5);
constexpr std::size_t kLinkLimit = 512; // learners, and connections that have not said who they are

} // namespace

struct QuorumLinks::Link : net::StreamUser {
    Link(QuorumLinks& of, server::LinkId number, std::unique_ptr<net::Stream> open, std::optional<Sid> to)
        : owner(of), id(number), stream(std::move(open)), dialled(to),
          delayedIn(of.loop_, [this](const std::string& bytes) { receiveDelayed(bytes); }),
          delayedOut(of.loop_, [this](const std::string& bytes) { sendDelayed(bytes); }) {
        applyDelays();
    }

    void received(std::string_view bytes) override {
        if (!std::exchange(hasReceived, true)) owner.turn_.nodeAtPresent();
        if (!delayedIn.isActive()) return owner.turn_.node().quorumReceived(id, bytes);
        delayedIn.push(std::string(bytes));
        steer();
    }
    void receiveDelayed(const std::string& bytes) {
        if (hungUp || !stream->isOpen()) return;
        owner.turn_.node().quorumReceived(id, bytes);
        steer();
    }
    void sendDelayed(const std::string& bytes) {
        if (hungUp || !stream->isOpen()) return;
        output() += bytes;
        flush();
    }
    void applyDelays() {
        if (!dialled) return;
        delayedIn.setDelay(delayOf(owner.delayFrom_, *dialled));
        delayedOut.setDelay(delayOf(owner.delayTo_, *dialled));
    }
    // Pauses or resumes reading. Precondition: this server opened the connection.
    void steer() {
        const bool waits = owner.paused_ == id || owner.cuts_.unheard.contains(*dialled) ||
                           delayedIn.bytes() > kDelayedPeerInputLimit;
        waits ? stream->pause() : stream->resume();
    }
    void drained() override {
        if (hungUp) return;
        owner.turn_.node().quorumWritable(id);
        owner.turn_.again();
    }
    void lost(const Sentence& why) override { owner.lose(id, why); }

    bool isHeld() const { return dialled && owner.cuts_.deaf.contains(*dialled); }
    // Where what the node says goes.
    std::string& output() { return isHeld() ? held : out; }
    void flush() {
        if (!isHeld()) stream->flush();
    }
    void followCuts() {
        if (!dialled || hungUp) return;
        steer();
        if (isHeld()) return;
        out += std::exchange(held, {});
        stream->flush();
    }

    QuorumLinks& owner;
    const server::LinkId id;
    std::unique_ptr<net::Stream> stream;
    const std::optional<Sid> dialled; // whom; null: it came in
    std::string out, held;            // the latter until the link is mended
    bool hungUp = false;              // by the node, which does not know it any more
    bool hasReceived = false;
    DelayLine delayedIn, delayedOut;
};

QuorumLinks::QuorumLinks(Turn& turn, net::Loop& loop, PeerGate& gate, const config::ServerConfig& config,
                         std::unique_ptr<net::Listener> listener)
    : turn_(turn), loop_(loop), gate_(gate), listener_(std::move(listener)) {
    setMembers(config.servers);
}

QuorumLinks::~QuorumLinks() = default;

void QuorumLinks::setMembers(const std::map<Sid, config::Server>& members) {
    peers_.clear();
    for (const auto& [sid, server] : members)
        peers_[sid] = server.quorum;
}

void QuorumLinks::open() {
    if (!listener_) return;
    gate_.listen(*listener_, trace::Port::Quorum, [this](PeerStream opened) { accepted(std::move(opened)); });
}

void QuorumLinks::accepted(PeerStream opened) {
    if (links_.size() >= kLinkLimit)
        return gate_.reportRefusal(trace::Severity::Warning, trace::Port::Quorum, *opened.stream,
                                   Core::tr("too many servers are already connected"));
    const server::LinkId id = lastIncoming_++;
    std::string address = hostAndPort(opened.stream->address(), opened.stream->port());
    add(id, std::move(opened.stream));
    turn_.node().quorumAccepted(id, std::move(address));
    if (!opened.received.empty()) turn_.nodeAtPresent().quorumReceived(id, opened.received);
}

void QuorumLinks::listen(std::unique_ptr<net::Listener> listener) {
    listener_ = std::move(listener);
    open();
}

void QuorumLinks::add(server::LinkId id, std::unique_ptr<net::Stream> stream, std::optional<Sid> dialled) {
    Link& link =
        *links_.emplace(id, std::make_unique<Link>(*this, id, std::move(stream), dialled)).first->second;
    link.stream->start(link, link.out);
}

void QuorumLinks::cutOff(const CutPeers& peers) {
    cuts_ = peers;
    std::vector<Link*> links;
    for (const auto& [id, link] : links_)
        links.push_back(link.get());
    for (Link* const link : links) // one that is lost meanwhile goes at the end of the turn
        link->followCuts();
}

void QuorumLinks::setDelays(PeerDelays to, PeerDelays from) {
    delayTo_ = std::move(to);
    delayFrom_ = std::move(from);
    for (const auto& [id, link] : links_)
        link->applyDelays();
}

void QuorumLinks::dial(const server::DialQuorum& wanted) {
    const auto peer = peers_.find(wanted.to);
    if (peer == peers_.end()) {
        turn_.node().quorumClosed(wanted.link, Core::tr("server %1 is not in the configuration", wanted.to));
        return turn_.again();
    }
    dials_[wanted.link] = gate_.dial(trace::Port::Quorum, wanted.to, peer->second, kConnectPatience,
                                     [this, id = wanted.link, to = wanted.to](Result<PeerStream> opened) {
                                         dials_.erase(id);
                                         if (!opened)
                                             return turn_.node().quorumClosed(id, opened.error().sentence());
                                         add(id, std::move(opened->stream), to);
                                         turn_.node().quorumConnected(id);
                                         if (!opened->received.empty())
                                             turn_.node().quorumReceived(id, opened->received);
                                     });
}

void QuorumLinks::finish(server::Ready& ready) {
    if (ready.members) setMembers(*ready.members);
    for (const server::DialQuorum& wanted : ready.dial)
        dial(wanted);
    std::set<server::LinkId> written;
    for (server::QuorumBytes& one : ready.quorum) {
        const auto found = links_.find(one.link);
        if (found == links_.end()) continue;
        std::string& out = found->second->output();
        if (found->second->delayedOut.isActive())
            found->second->delayedOut.push(std::move(one.bytes));
        else if (out.empty())
            out = std::move(one.bytes);
        else
            out += one.bytes;
        written.insert(one.link);
    }
    for (const server::LinkId id : written)
        if (const auto found = links_.find(id); found != links_.end()) found->second->flush();
    if (const server::LinkId before = std::exchange(paused_, ready.pausedLink); before != paused_)
        for (const server::LinkId id : {before, paused_})
            if (const auto found = links_.find(id); found != links_.end()) found->second->steer();
    for (const server::LinkId id : ready.hangUp) {
        dials_.erase(id);
        const auto found = links_.find(id);
        if (found == links_.end()) continue;
        found->second->hungUp = true;
        // A learner that is not reading must notice at once that its sessions are no longer being renewed.
        found->second->stream->closeWhenWritten(found->second->dialled ? kClosePatience : Duration::zero());
    }
    gone_.clear();
}

void QuorumLinks::lose(server::LinkId id, const Sentence& why) {
    auto found = links_.extract(id);
    if (found.empty()) return;
    const bool tell = !found.mapped()->hungUp;
    found.mapped()->stream->close();
    gone_.push_back(std::move(found.mapped()));
    if (tell) turn_.node().quorumClosed(id, why);
    turn_.again(); // at whose end it is freed
}

} // namespace zk::host
