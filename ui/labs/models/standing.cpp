#include "ui/labs/models/standing.h"

#include "ui/bridge/text.h"

#include <QStringList>

#include <algorithm>

namespace viv {

using zk::Sid;
using zk::trace::Event;
using zk::trace::ServerState;

void Standing::setServers(const std::vector<zk::ensemble::ServerView>& servers, bool starting) {
    voting_.clear();
    running_ = paused_ = 0;
    leader_ = 0;
    standalone_ = false;
    bool anyUp = false;
    int unknown = 0;
    for (const auto& server : servers) {
        const bool up = zk::ensemble::isAwake(server.state);
        anyUp = anyUp || up;
        if (server.observer) continue;
        voting_.insert(server.sid);
        running_ += up;
        unknown += server.inferred && !up;
        standalone_ = standalone_ || server.state == ServerState::Standalone;
        paused_ += server.state == ServerState::Paused;
        if (server.state == ServerState::Leading || server.state == ServerState::Standalone)
            leader_ = server.sid;
    }
    voters_ = int(voting_.size());
    state_ = !anyUp && paused_ == 0 ? (starting ? State::Starting : State::Stopped)
             : running_ + (leader_ != 0 ? unknown : 0) < needed() ? State::Lacking
             : leader_ == 0                                       ? State::Electing
                                                                  : State::Serving;
}

void Standing::take(const std::vector<Event>& events) {
    for (const Event& event : events) {
        if (const auto* const changed = event.as<zk::trace::StateChanged>()) {
            if (changed->state != ServerState::Looking) continue;
            came_[event.server] = {changed->epoch, changed->zxid};
            heard_[event.server].clear();
        } else if (const auto* const vote = event.as<zk::trace::VoteReceived>()) {
            if (vote->state == ServerState::Looking) heard_[event.server].insert(vote->from);
        } else if (const auto* const decided = event.as<zk::trace::ElectionDecided>()) {
            if (decided->vote.leader != event.server) continue;
            elected_ = event.server;
            reason_ = reasonFor(elected_);
        }
    }
}

// The order of votes: the later epoch wins, then the later zxid, then the larger id.
QString Standing::reasonFor(Sid winner) const {
    const auto own = came_.find(winner);
    const auto heard = heard_.find(winner);
    if (own == came_.end() || heard == heard_.end()) return {};
    std::set<Sid> rivals;
    for (const Sid each : heard->second)
        if (each != winner && voting_.contains(each)) rivals.insert(each);
    const std::size_t all = rivals.size();
    if (all == 0 || std::ranges::any_of(rivals, [&](Sid each) { return !came_.contains(each); })) return {};
    const auto of = [this](Sid sid) { return came_.at(sid); };
    QStringList why;
    if (std::ranges::any_of(rivals, [&](Sid each) { return of(each).epoch > own->second.epoch; })) return {};
    std::erase_if(rivals, [&](Sid each) { return of(each).epoch < own->second.epoch; });
    why += rivals.size() == all ? tr("same epoch") : tr("latest epoch");
    if (rivals.empty()) return why.join(QString());
    if (std::ranges::any_of(rivals, [&](Sid each) { return of(each).zxid > own->second.zxid; })) return {};
    const std::size_t inEpoch = rivals.size();
    std::erase_if(rivals, [&](Sid each) { return of(each).zxid < own->second.zxid; });
    why += rivals.size() == inEpoch ? tr("same zxid") : tr("latest zxid");
    if (!rivals.empty()) {
        if (*rivals.rbegin() > winner) return {};
        // A server with a larger id may have joined too late, or had an older epoch or zxid.
        const bool everybody = rivals.size() + 1 == voting_.size();
        QStringList ids;
        for (const Sid each : rivals)
            ids += QString::number(each);
        why += everybody ? tr("largest ID") : tr("larger ID than %1").arg(listed(ids));
    }
    return listed(why);
}

QString Standing::summary() const {
    if (state_ == State::Stopped) return tr("Stopped");
    if (state_ == State::Starting) return tr("Starting\u2026");
    if (standalone_) return tr("Standalone server");
    if (voters_ == 1 && running_ == 0) return tr("Server not running");
    return needed() == 1 ? tr("%1 of %2 running").arg(running_).arg(voters_)
                         : tr("%1 of %2 running, quorum %3").arg(running_).arg(voters_).arg(needed());
}

QString Standing::leader() const {
    if (state_ != State::Serving || voters_ == 1) return {};
    if (leader_ != elected_ || reason_.isEmpty()) return tr("Leader: server %1").arg(leader_);
    return tr("Leader: server %1 (%2)").arg(leader_).arg(reason_);
}

QString Standing::trouble() const {
    switch (state_) {
    case State::Stopped: return tr("The lab is stopped.");
    case State::Starting: return tr("The servers are starting.");
    case State::Lacking:
        return voters_ == 1 ? tr("The lab's only server is not running.")
                            : tr("No quorum: %1 of %2 servers running, %3 required.")
                                  .arg(running_)
                                  .arg(voters_)
                                  .arg(needed());
    case State::Electing: return tr("The servers are electing a leader.");
    case State::Serving: break;
    }
    return {};
}

} // namespace viv
