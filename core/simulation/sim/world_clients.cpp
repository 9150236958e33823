// The World's client side: connections from simulated clients to the servers' client ports.
#include "sim/machine.h"

#include "sasl/exchange.h"

#include <algorithm>

namespace zk::sim {

std::optional<std::string> takeFrame(std::string& received) {
    constexpr std::size_t length = 4;
    if (received.size() < length) return std::nullopt;
    const auto size = static_cast<std::size_t>(loadBigEndian<std::int32_t>(received.data()));
    if (received.size() < length + size) return std::nullopt;
    std::string payload = received.substr(length, size);
    received.erase(0, length + size);
    return payload;
}

std::string withLength(std::string_view payload) {
    std::string bytes;
    jute::Writer(bytes).bytes(payload);
    return bytes;
}

ClientId World::connectClient(Sid sid, ClientEnd end) {
    return connectClient(sid, std::move(end), "127.0.0.1");
}

ClientId World::connectClient(Sid sid, ClientEnd end, std::string address) {
    if (!isUp(sid)) return 0;
    const ClientId id = nextClient_++;
    auto pipe = std::make_unique<ClientPipe>();
    pipe->id = pipe->link.id = id;
    pipe->sid = sid;
    pipe->link.address = std::move(address);
    pipe->link.port = static_cast<std::uint16_t>(30000 + id % 30000);
    clients_[id] = std::move(pipe);
    clientEnds_[id] = std::move(end);
    scheduler_.after(options_.clientDelay, [this, id, sid] {
        turn(sid, [this, id](server::Node& node) {
            if (const auto found = clients_.find(id); found != clients_.end())
                node.accepted(found->second->link);
        });
    });
    return id;
}

void World::sendClient(ClientId client, std::string bytes) {
    const auto found = clients_.find(client);
    if (found == clients_.end()) return;
    if (found->second->socket) found->second->socket->inFlight += bytes.size();
    Instant& last = found->second->lastToServer;
    last = std::max(last, scheduler_.now() + options_.clientDelay);
    scheduler_.at(last, [this, client, bytes = std::move(bytes)]() mutable {
        const auto then = clients_.find(client);
        if (then == clients_.end()) return;
        std::optional<ClientSocket>& socket = then->second->socket;
        if (socket) socket->inFlight -= bytes.size();
        if (clientTamper_) clientTamper_(Way::ToServer, client, bytes);
        (socket ? socket->input : then->second->inbox) += bytes;
        offerClientBytes(client);
    });
}

void World::offerClientBytes(ClientId client) {
    const auto found = clients_.find(client);
    if (found == clients_.end()) return;
    turn(found->second->sid, [this, client](server::Node& node) {
        const auto then = clients_.find(client);
        if (then == clients_.end()) return;
        hear(*then->second, node);
        if (then->second->socket) readSocket(*then->second, node);
    });
}

void World::hear(ClientPipe& pipe, server::Node& node) {
    if (!pipe.gone && !pipe.link.closing) pipe.inbox.erase(0, node.received(pipe.link, pipe.inbox));
}

void World::feedClient(ClientId client, std::string_view bytes) {
    const auto found = clients_.find(client);
    if (found == clients_.end()) return;
    ClientPipe& pipe = *found->second;
    pipe.inbox += bytes;
    if (!isUp(pipe.sid) || isPaused(pipe.sid)) return;
    server::Node& node = *machine(pipe.sid).node;
    node.tick(scheduler_.now(), wallOf(machine(pipe.sid)));
    hear(pipe, node);
}

void World::letClientRead(ClientId client, bool reads) {
    const auto found = clients_.find(client);
    if (found == clients_.end()) return;
    found->second->reads = reads;
    if (!reads) return;
    takeWritten(*found->second);
    turn(found->second->sid, [](server::Node&) {}); // what was written may have more behind it
}

server::ClientLink& World::clientLink(ClientId client) {
    return clients_.at(client)->link;
}

void World::closeClient(ClientId client) {
    clientEnds_.erase(client);
    const auto found = clients_.find(client);
    if (found != clients_.end() && found->second->socket) return closeSocket(*found->second);
    endClient(client);
}

// Behind what its server has said before.
void World::tellClosed(const ClientPipe& pipe) {
    scheduler_.at(std::max(pipe.lastToClient, scheduler_.now() + options_.clientDelay), [this, id = pipe.id] {
        const auto end = clientEnds_.extract(id);
        if (!end.empty() && end.mapped().onClosed) end.mapped().onClosed();
    });
}

void World::endClient(ClientId client) {
    const auto found = clients_.find(client);
    if (found == clients_.end() || found->second->gone) return;
    found->second->gone = true;
    tellClosed(*found->second);
    scheduler_.after(Duration(0), [this, client, sid = found->second->sid] {
        turn(sid, [this, client](server::Node& node) {
            const auto then = clients_.find(client);
            if (then == clients_.end()) return;
            node.closed(then->second->link);
            clients_.erase(then);
        });
    });
}

// The server's process is gone: nobody is left who could be told of a closed link.
void World::forgetClients(Sid sid) {
    std::vector<ClientId> dropped;
    for (const auto& [id, pipe] : clients_)
        if (pipe->sid == sid) dropped.push_back(id);
    for (const ClientId id : dropped) {
        tellClosed(*clients_[id]);
        clients_.erase(id);
    }
}

// Carries to the client what its server has written.
void World::takeWritten(ClientPipe& pipe) {
    server::ClientLink& link = pipe.link;
    if (pipe.gone) return; // a connection that is broken, of which the server has not heard yet
    if (!link.out.empty()) {
        if (clientTamper_) clientTamper_(Way::ToClient, link.id, link.out);
        std::string written = pipe.socket ? writeSocket(pipe) : std::exchange(link.out, {});
        pipe.lastToClient = std::max(pipe.lastToClient, scheduler_.now() + options_.clientDelay);
        scheduler_.at(pipe.lastToClient, [this, id = pipe.id, bytes = std::move(written)] {
            const auto end = clientEnds_.find(id);
            if (end == clientEnds_.end()) return;
            if (const auto told = end->second.onBytes) told(bytes); // a copy: it may close its end
        });
    }
    if (link.closing)
        endClient(link.id);
    else if (!pipe.inbox.empty() || link.listing || (pipe.socket && !pipe.socket->input.empty()))
        scheduler_.after(Duration(0), [this, id = link.id] { offerClientBytes(id); });
}

void World::performClients(Machine& at, server::Ready& ready) {
    for (server::ClientLink* link : ready.dirty) {
        link->dirty = false;
        if (const auto found = clients_.find(link->id); found != clients_.end() && found->second->reads)
            takeWritten(*found->second);
    }
    for (server::ClientLink* link : ready.resumed)
        scheduler_.after(Duration(0), [this, id = link->id] { offerClientBytes(id); });
    for (const server::SaslStep& step : ready.saslSteps)
        scheduler_.after(Duration(0), [this, sid = at.sid, step] {
            turn(sid, [step](server::Node& node) {
                node.saslStepped(step.connection, step.exchange->step(step.token));
            });
        });
    if (ready.dropClients) dropClients(at.sid);
}

void World::dropClients(Sid sid) {
    std::vector<ClientId> dropped;
    for (const auto& [id, pipe] : clients_)
        if (pipe->sid == sid) dropped.push_back(id);
    for (const ClientId id : dropped)
        endClient(id);
}

} // namespace zk::sim
