#include "local/session_survey.h"

#include <algorithm>
#include <tuple>

namespace zk::local {

using ensemble::ServerSessions;

namespace {

bool listsSession(const ServerSessions& server, SessionId session) {
    return std::ranges::binary_search(server.sessions, session, {}, &ServerSessions::Session::id);
}

} // namespace

SessionSurvey::SessionSurvey(std::map<Sid, ServerSessions> servers) : servers_(std::move(servers)) {
    std::erase_if(servers_, [](const auto& entry) { return !entry.second.serving; });
}

// A follower's zxid can be higher than its leader's only because it responded later.
const ServerSessions* SessionSurvey::reference() const {
    const auto best = std::ranges::max_element(servers_, {}, [](const auto& entry) {
        return std::tuple(entry.second.epoch, entry.second.leads, entry.second.zxid.value);
    });
    return best == servers_.end() ? nullptr : &best->second;
}

Result<std::vector<ensemble::LabSession>> SessionSurvey::sessions() const {
    const ServerSessions* const source = reference();
    if (source == nullptr)
        return Error{client::toErrorCode(jute::ErrorCode::ConnectionLoss),
                     Core::tr("No server of this lab is serving clients. Start enough servers for a quorum, "
                              "and try again.")};

    std::map<SessionId, std::pair<Sid, const ServerSessions::Connection*>> newest;
    for (const auto& [sid, server] : servers_)
        for (const ServerSessions::Connection& connection : server.connections) {
            auto& known = newest[connection.session];
            if (known.second == nullptr || known.second->acceptedMs < connection.acceptedMs)
                known = {sid, &connection};
        }

    std::vector<ensemble::LabSession> all;
    for (const ServerSessions::Session& session : source->sessions) {
        all.push_back({session.id, {}, {}, std::chrono::milliseconds(session.timeoutMs), session.ephemerals});
        const auto connected = newest.find(session.id);
        if (connected == newest.end()) continue;
        all.back().server = connected->second.first;
        all.back().address = connected->second.second->address;
    }
    return all;
}

Result<ensemble::LabSession> SessionSurvey::find(SessionId session) const {
    const auto all = sessions();
    if (!all) return all.error();
    const auto found = std::ranges::find(*all, session, &ensemble::LabSession::id);
    if (found != all->end()) return *found;
    return Error{client::toErrorCode(jute::ErrorCode::UnknownSession),
                 Core::tr("Session %1 does not exist in this lab. It may have expired or been closed; list "
                          "the sessions again.",
                          hex(session))};
}

bool SessionSurvey::hasEnded(SessionId session) const {
    const ServerSessions* const source = reference();
    return source != nullptr && source->leads && !listsSession(*source, session);
}

bool SessionSurvey::isVisible(SessionId session) const {
    return std::ranges::any_of(servers_, [session](const auto& entry) {
        return !entry.second.paused && listsSession(entry.second, session);
    });
}

bool SessionSurvey::hasActiveLeader() const {
    const ServerSessions* const source = reference();
    return source != nullptr && source->leads && !source->paused;
}

bool SessionSurvey::isPaused(Sid sid) const {
    const auto found = servers_.find(sid);
    return found != servers_.end() && found->second.paused;
}

} // namespace zk::local
