#include "ensemble/request_history.h"

#include <algorithm>
#include <cstdint>
#include <utility>

namespace zk::ensemble {

RequestCursor RequestHistory::cursorOf(Sid sid) const {
    const auto found = cursors_.find(sid);
    return found == cursors_.end() ? RequestCursor() : found->second;
}

LabClient& RequestHistory::clientOf(SessionId session) {
    const auto [place, isNew] = clients_.try_emplace(session);
    if (isNew) place->second = {.number = ++applications_, .session = session};
    return place->second;
}

void RequestHistory::markConsoleSession(SessionId session) {
    LabClient& client = clients_[session];
    if (client.isConsole()) return;

    const bool hasRecords = client.number != 0;
    client.session = session;
    client.number = -++consoles_;
    if (hasRecords) log_.renumber(session, client.number);
}

bool RequestHistory::isConsoleSession(SessionId session) const {
    const auto found = clients_.find(session);
    return found != clients_.end() && found->second.isConsole();
}

void RequestHistory::removeServer(Sid sid, WallTime now) {
    cursors_.erase(sid);
    log_.add({.type = RequestRecord::Type::Gap, .server = sid, .receivedMs = now.ms});
}

void RequestHistory::end(LabClient& client, LabClient::State state) {
    if (!client.hasEnded()) ended_.push_back(client.session);
    client.state = state;
}

void RequestHistory::add(RequestRecord& record) {
    using State = LabClient::State;
    using Type = RequestRecord::Type;
    if (record.type == Type::Gap) return log_.add(record);

    // Every server reports an expiry, and the connection closes after every session.
    LabClient& client = clientOf(record.session);
    const bool hasRecordedEnd = client.state == State::Closed || client.state == State::Expired;
    if (hasRecordedEnd && (record.type == Type::Expired || record.type == Type::Disconnected)) return;

    if (record.type == Type::Expired) end(client, State::Expired);
    if (record.op == jute::OpCode::CloseSession && record.result == jute::ErrorCode::Ok && !hasRecordedEnd)
        end(client, State::Closed);

    // The console polls, so its reads would in time displace all records of an idle application.
    if (client.isConsole() && record.isOperation() && !changesZnodes(record.op)) {
        const std::int64_t added = log_.read({.position = INT64_MAX}).next.position;
        if (std::cmp_greater_equal(added, kRequestLogRecords / 2)) return;
    }

    record.client = client.number;
    log_.add(record);
}

void RequestHistory::updateConnections(std::map<Sid, ServerSessions>& servers, const std::set<Sid>& silent) {
    for (auto& [session, client] : clients_) {
        if (client.server && silent.contains(*client.server)) continue;
        client.server.reset();
        client.watchCount = 0;
        client.watches.clear();
    }

    // A server may not have noticed that a client has moved, so the newest connection counts.
    std::map<SessionId, std::int64_t> newest;
    for (auto& [sid, server] : servers) {
        for (ServerSessions::Connection& connection : server.connections) {
            if (connection.acceptedMs < newest[connection.session]) continue;
            newest[connection.session] = connection.acceptedMs;

            LabClient& client = clientOf(connection.session);
            client.server = sid;
            client.address = connection.address;
            client.watchCount = connection.watchCount;
            client.watches = std::move(connection.watches);
        }
    }
}

void RequestHistory::update(std::map<Sid, ServerSessions>& servers, const std::set<Sid>& silent,
                            const std::function<bool(SessionId)>& hasEnded) {
    std::vector<RequestRecord*> records;
    for (auto& [sid, server] : servers) {
        cursors_[sid] = server.requests.next;
        log_.countDropped(server.requests.dropped);
        for (RequestRecord& record : server.requests.records)
            records.push_back(&record);
    }
    std::ranges::stable_sort(records, {}, &RequestRecord::instant);
    for (RequestRecord* const record : records)
        add(*record);

    updateConnections(servers, silent);
    for (auto& [session, client] : clients_) {
        if (client.hasEnded()) continue;
        client.state = client.server ? LabClient::State::Connected : LabClient::State::Disconnected;
        if (!client.server && hasEnded(session)) end(client, LabClient::State::Ended);
    }

    for (; ended_.size() > kRememberedEndedClients; ended_.pop_front())
        clients_.erase(ended_.front());
}

LabRequests RequestHistory::read(RequestCursor after) const {
    LabRequests result{log_.read(after), {}};
    for (const auto& [session, client] : clients_)
        if (!client.hasEnded()) result.clients.push_back(client);
    for (std::size_t index = ended_.size() - std::min(ended_.size(), kListedEndedClients);
         index < ended_.size(); ++index)
        result.clients.push_back(clients_.at(ended_[index]));

    std::ranges::sort(result.clients, {}, [](const LabClient& client) {
        return std::pair(client.isConsole(), std::abs(client.number));
    });

    // Each server has kept the limit only for its own clients.
    std::size_t room = kListedWatches;
    for (LabClient& client : result.clients) {
        client.watches.resize(std::min(client.watches.size(), room));
        room -= client.watches.size();
    }
    return result;
}

} // namespace zk::ensemble
