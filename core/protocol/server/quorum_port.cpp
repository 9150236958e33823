#include "server/quorum_port.h"

namespace zk::server {

LinkId QuorumPort::dial(Sid to) {
    links_[++lastDialled_];
    common_.ready.dial.push_back({lastDialled_, to});
    return lastDialled_;
}

void QuorumPort::send(LinkId link, zab::Output output) {
    for (const trace::PacketSent& packet : output.packets)
        common_.tracer.tell(packet);
    common_.ready.quorum.push_back({link, std::move(output.bytes)});
}

void QuorumPort::sendAfterSync(LinkId link, zab::Output output) {
    common_.store.after([this, term = term_, link, waiting = std::move(output)]() mutable {
        if (term == term_) send(link, std::move(waiting));
    });
}

void QuorumPort::hangUp(LinkId link) {
    if (links_.erase(link) > 0) common_.ready.hangUp.push_back(link);
}

void QuorumPort::bufferEarlyInput(LinkId link, std::string_view bytes) {
    constexpr std::size_t kEarlyBytes = 64 * 1024;
    std::string& early = links_.at(link).early;
    if (early.size() + bytes.size() <= kEarlyBytes) {
        early += bytes;
        return;
    }
    common_.tracer.log(trace::Severity::Warning,
                       Core::tr("closed the quorum connection from %1: %2", links_.at(link).address,
                                Core::tr("the peer sent too much data during the handshake")));
    hangUp(link);
}

void QuorumPort::hangUpIncoming() {
    for (auto next = links_.begin(); next != links_.end();)
        if (const LinkId link = (next++)->first; link != lastDialled_) hangUp(link);
}

void QuorumPort::hangUpAll(bool keepIncoming) {
    ++term_;
    hangUp(lastDialled_);
    if (!keepIncoming) hangUpIncoming();
}

} // namespace zk::server
