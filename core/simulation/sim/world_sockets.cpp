// Client connections with limited socket buffers. This file must read and write them under the same
// conditions as host/client_links.cpp, or the simulator would test a different server.
#include "sim/machine.h"

#include <algorithm>

namespace zk::sim {

void World::limitSocket(ClientId client, std::size_t capacity) {
    ClientPipe& pipe = *clients_.at(client);
    ClientSocket& socket = pipe.socket.emplace();
    socket.capacity = capacity;
    pipe.link.socketInput = [&socket] {
        return server::SocketInput{socket.read, std::min(socket.input.size(), socket.capacity)};
    };
}

bool World::isSendBlocked(ClientId client) const {
    const auto found = clients_.find(client);
    if (found == clients_.end()) return false;

    const ClientSocket& socket = found->second->socket.value();
    return socket.inFlight + socket.input.size() > socket.capacity;
}

// As on Linux, a full socket becomes writable only when a large part of its buffer is free.
void World::consumeOutput(ClientId client, std::size_t bytes) {
    const auto found = clients_.find(client);
    if (found == clients_.end()) return;

    ClientSocket& socket = found->second->socket.value();
    socket.unread -= bytes;
    if (!socket.full || socket.unread > socket.capacity / 2) return;

    socket.full = false;
    turn(found->second->sid, [this, client](server::Node& node) {
        const auto pipe = clients_.find(client);
        if (pipe == clients_.end()) return;
        if (isInputHeld(*pipe->second)) node.clientActive(pipe->second->link);
        takeWritten(*pipe->second);
    });
}

// Returns true if the node takes no requests from this connection now.
bool World::isInputHeld(const ClientPipe& pipe) const {
    return pipe.link.paused || pipe.link.out.size() >= machine(pipe.sid).config.buffers.clientOutput;
}

bool World::readsSocket(const ClientPipe& pipe) const {
    if (pipe.gone || pipe.link.closing) return false;
    if (!isInputHeld(pipe)) return true;

    const config::ServerConfig& config = machine(pipe.sid).config;
    if (!pipe.link.readsAhead && !pipe.link.waitsForClient(config.buffers.clientOutput)) return false;
    if (pipe.inbox.size() <= config.jutemaxbuffer + sizeof(std::int32_t)) return true;

    std::size_t readAhead = 0;
    for (const auto& [id, other] : clients_)
        if (other->sid == pipe.sid && other->inbox.size() > config.jutemaxbuffer)
            readAhead += other->inbox.size() - config.jutemaxbuffer;
    return config.buffers.allowsReadAhead(pipe.inbox.size(), readAhead);
}

void World::readSocket(ClientPipe& pipe, server::Node& node) {
    ClientSocket& socket = pipe.socket.value();
    while (!socket.input.empty() && readsSocket(pipe)) {
        socket.read += std::min(socket.input.size(), socket.capacity);
        pipe.inbox.append(socket.input, 0, socket.capacity);
        socket.input.erase(0, socket.capacity);
        hear(pipe, node);
        if (isInputHeld(pipe)) node.clientActive(pipe.link);
    }

    if (socket.closedByClient && readsSocket(pipe)) endClient(pipe.id);
}

// Removes and returns as much of the node's output as the socket accepts.
std::string World::writeSocket(ClientPipe& pipe) {
    ClientSocket& socket = pipe.socket.value();
    if (socket.closedByClient) endClient(pipe.id);
    if (socket.full) return {};

    std::string bytes = pipe.link.out.substr(0, socket.capacity - socket.unread);
    pipe.link.out.erase(0, bytes.size());
    socket.unread += bytes.size();
    socket.full = !pipe.link.out.empty();
    return bytes;
}

// The end of the stream arrives after the client's data. If the client leaves output unread, the connection
// is reset instead.
void World::closeSocket(const ClientPipe& pipe) {
    scheduler_.after(options_.clientDelay, [this, client = pipe.id] {
        const auto found = clients_.find(client);
        if (found == clients_.end()) return;
        if (found->second->socket->unread > 0) return endClient(client);

        found->second->socket->closedByClient = true;
        offerClientBytes(client);
    });
}

} // namespace zk::sim
