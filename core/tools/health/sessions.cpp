#include "health/sessions.h"

#include <algorithm>
#include <utility>

namespace zk::health {

std::vector<SessionInfo> SessionTracker::addSample(const client::Address& member, const Sample& sample,
                                                   bool clientsHidden) {
    ++samples_;
    note(member, sample);
    if (sample.connections)
        for (const ClientConnection& connection : *sample.connections)
            if (connection.session != 0) recordConnection(member, sample, connection);

    const bool mayBeHidden =
        clientsHidden || sample.state == State::NotResponding ||
        (sample.state == State::Unknown && !sample.connections) ||
        std::ranges::any_of(sources_, [](const Source& each) { return each.serving && !each.listsClients; });
    // Only a sample of the session's own member can end it. Between two such samples the other members have
    // been polled too, so a session that has moved was seen, however long the interval is.
    std::vector<SessionInfo> ended;
    for (auto& [id, entry] : entries_) {
        if (entry.ending != 0 || entry.sample == samples_ || entry.info.server != member) continue;
        if (!entry.missingSince) {
            entry.missingSince = sample.at;
            entry.info.status = SessionInfo::Status::Unknown;
            entry.info.requestsPerSecond.reset();
            entry.info.queued = 0;
            list_.reset();
        }
        if (!servingSince_) continue;
        // A new leader grants every session its full timeout again.
        const Duration missing = sample.at - std::max(*entry.missingSince, *servingSince_);
        if (std::chrono::duration_cast<std::chrono::milliseconds>(missing).count() <= entry.info.timeoutMs ||
            (mayBeHidden && missing <= kUnknownFor))
            continue;
        end(entry, SessionInfo::Status::Ended);
        if (!mayBeHidden) ended.push_back(entry.info);
    }
    dropOldestEnded();
    return ended;
}

void SessionTracker::remove(const client::Address& member) {
    std::erase_if(sources_, [&](const Source& each) { return each.address == member; });
    for (auto& [id, entry] : entries_)
        if (entry.ending == 0 && entry.info.server == member) end(entry, SessionInfo::Status::Unknown);
    dropOldestEnded();
}

void SessionTracker::setMonitorSession(SessionId id) {
    constexpr std::size_t kKept = 64;
    if (std::ranges::count(monitors_, id) > 0) return;
    if (monitors_.size() == kKept) monitors_.pop_front();
    monitors_.push_back(id);

    if (const auto found = entries_.find(id); found != entries_.end()) found->second.info.isMonitor = true;
    list_.reset();
}

SessionList SessionTracker::list() {
    if (list_) return list_;
    auto all = std::make_shared<std::vector<SessionInfo>>();
    all->reserve(entries_.size());
    for (const auto& [id, entry] : entries_)
        all->push_back(entry.info);
    list_ = std::move(all);
    return list_;
}

void SessionTracker::note(const client::Address& member, const Sample& sample) {
    const auto found = std::ranges::find(sources_, member, &Source::address);
    (found != sources_.end() ? *found : sources_.emplace_back()) =
        Source{member, isServing(sample.state), sample.connections.has_value()};
    if (std::ranges::none_of(sources_, &Source::serving))
        servingSince_.reset();
    else if (!servingSince_)
        servingSince_ = sample.at;
}

void SessionTracker::recordConnection(const client::Address& member, const Sample& sample,
                                      const ClientConnection& connection) {
    auto found = entries_.lower_bound(connection.session);
    const bool isNew = found == entries_.end() || found->first != connection.session;
    if (isNew && entries_.size() - ended_.size() >= kOpenKept) return;
    if (isNew) found = entries_.emplace_hint(found, connection.session, Entry());
    Entry& entry = found->second;
    SessionInfo& info = entry.info;

    // After a client has reconnected, its old connection may still be listed. The newer one counts.
    const bool isListed = !isNew && info.status == SessionInfo::Status::Connected;
    const bool isSecondConnection = isListed && (info.server != member || entry.sample == samples_);
    if (isSecondConnection && connection.established.ms <= entry.established.ms) return;

    // A rate needs two counts of one connection, without a reset of its statistics between them.
    const bool isSameConnection = !isNew && info.server == member && info.port == connection.port &&
                                  entry.established.ms == connection.established.ms;
    const bool hasKeptCounting = entry.received >= 0 && connection.received >= entry.received;
    const auto previousRate = std::exchange(info.requestsPerSecond, std::nullopt);
    if (isSameConnection && hasKeptCounting && sample.at > entry.seen)
        info.requestsPerSecond = static_cast<double>(connection.received - entry.received) /
                                 std::chrono::duration<double>(sample.at - entry.seen).count();
    info.sustainedRequestsPerSecond = std::min(previousRate, info.requestsPerSecond);

    if (isNew) info.firstSeen = sample.time;
    info.id = connection.session;
    info.host = connection.host;
    info.port = connection.port;
    info.server = member;
    info.timeoutMs = connection.timeoutMs;
    info.queued = connection.queued;
    info.lastOperation = connection.lastOperation;
    info.lastSeen = sample.time;
    info.status = SessionInfo::Status::Connected;
    if (isNew) info.isMonitor = std::ranges::count(monitors_, info.id) > 0;

    entry.sample = samples_;
    entry.seen = sample.at;
    entry.received = connection.received;
    entry.established = connection.established;
    entry.missingSince.reset();
    if (entry.ending != 0) ended_.erase(std::exchange(entry.ending, 0));
    list_.reset();
}

void SessionTracker::end(Entry& entry, SessionInfo::Status status) {
    entry.info.status = status;
    entry.info.requestsPerSecond.reset();
    entry.info.queued = 0;
    entry.ending = ++endings_;
    ended_.emplace(entry.ending, entry.info.id);
    list_.reset();
}

void SessionTracker::dropOldestEnded() {
    while (ended_.size() > kEndedKept) {
        entries_.erase(ended_.begin()->second);
        ended_.erase(ended_.begin());
    }
}

} // namespace zk::health
