#include "host/quorum_links.h"

#include <set>

namespace zk::host {

namespace {

constexpr Duration kConnectPatience = std::chrono::seconds(5);
constexpr std::size_t kLinkLimit = 512; // learners, and connections that have not said who they are
constexpr std::size_t kPeerOutputLimit = 512 * 1024 * 1024; // bytes for one link that does not read

} // namespace

struct QuorumLinks::Link : net::StreamUser {
    Link(QuorumLinks& of, server::LinkId number, std::unique_ptr<net::Stream> open, std::optional<Sid> to)
        : owner(of), id(number), stream(std::move(open)), dialled(to) {}

    void received(std::string_view bytes) override { owner.turn_.node().quorumReceived(id, bytes); }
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
    void follow(const CutPeers& cuts) {
        if (!dialled || hungUp) return;
        cuts.unheard.contains(*dialled) ? stream->pause() : stream->resume();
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
};

QuorumLinks::QuorumLinks(Turn& turn, net::Loop& loop, const config::ServerConfig& config,
                         std::unique_ptr<net::Listener> listener)
    : turn_(turn), loop_(loop), listener_(std::move(listener)) {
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
    listener_->accept(
        [this](std::unique_ptr<net::Stream> stream) {
            if (links_.size() >= kLinkLimit) {
                turn_.log(trace::Severity::Warning,
                          Core::tr("rejected a quorum connection from %1: too many connections",
                                   net::hostAndPort(stream->address(), stream->port())));
                return;
            }
            const server::LinkId id = lastIncoming_++;
            std::string address = net::hostAndPort(stream->address(), stream->port());
            add(id, std::move(stream));
            turn_.node().quorumAccepted(id, std::move(address));
        },
        [this](Sentence trouble) { turn_.log(trace::Severity::Warning, std::move(trouble)); });
}

void QuorumLinks::open(std::unique_ptr<net::Listener> listener) {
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
        link->follow(cuts_);
}

void QuorumLinks::dial(const server::DialQuorum& wanted) {
    const auto peer = peers_.find(wanted.to);
    if (peer == peers_.end()) {
        turn_.node().quorumClosed(wanted.link, Core::tr("server %1 is not in the configuration", wanted.to));
        return turn_.again();
    }
    dials_[wanted.link] = std::make_unique<net::Dial>(
        loop_, peer->second.host, peer->second.port, kConnectPatience,
        [this, id = wanted.link, to = wanted.to](Result<std::unique_ptr<net::Stream>> stream) {
            finishedDials_.push_back(std::move(dials_.extract(id).mapped()));
            if (cuts_.has(to)) stream = cutOffError();
            if (!stream) return turn_.node().quorumClosed(id, stream.error().sentence());
            add(id, std::move(*stream), to);
            turn_.node().quorumConnected(id);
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
        if (out.empty())
            out = std::move(one.bytes);
        else
            out += one.bytes;
        written.insert(one.link);
    }
    for (const server::LinkId id : written) {
        const auto found = links_.find(id);
        if (found == links_.end()) continue;
        if (found->second->output().size() > kPeerOutputLimit)
            lose(id, Core::tr("the peer is not reading the data sent to it"));
        else
            found->second->flush();
    }
    for (const server::LinkId id : ready.hangUp) {
        dials_.erase(id);
        const auto found = links_.find(id);
        if (found == links_.end()) continue;
        found->second->hungUp = true;
        found->second->stream->closeWhenWritten(kClosePatience);
    }
    gone_.clear();
    finishedDials_.clear();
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
