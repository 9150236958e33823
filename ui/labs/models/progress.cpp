#include "ui/labs/models/progress.h"

#include <algorithm>

namespace viv {

using zk::trace::Event;
using zk::trace::ServerState;

double Progress::heightOf(zk::Zxid zxid) {
    const auto [known, isNew] = epochBase_.try_emplace(zxid.epoch(), highest_);
    // What an ensemble did before we looked is not drawn: the first epoch seen starts where it stands.
    if (isNew && epochBase_.size() == 1) known->second = -double(zxid.counter());
    return std::max(0.0, known->second + zxid.counter());
}

void Progress::reach(zk::Sid sid, zk::Zxid zxid, bool mayFall) {
    const auto line = lines_.find(sid);
    if (line == lines_.end() || zxid.value == 0) return;
    const double height = heightOf(zxid);
    if (height == line->second.height || (height < line->second.height && !mayFall)) return;
    line->second.height = height;
    highest_ = std::max(highest_, height);
    lastMove_ = now_;
}

void Progress::setServers(const std::vector<zk::ensemble::ServerView>& servers, double seconds, bool missed) {
    if (total_.empty()) now_ = seconds;
    std::erase_if(lines_, [&](const auto& line) {
        return std::none_of(servers.begin(), servers.end(),
                            [&](const auto& server) { return server.sid == line.first; });
    });
    for (const auto& server : servers) {
        const bool isNew = lines_.try_emplace(server.sid).second;
        if (isNew || missed) setState(server.sid, server.state, server.epoch, seconds);
        reach(server.sid, server.zxid, false);
    }
}

void Progress::clear() {
    lines_.clear();
    epochBase_.clear();
    elections_.clear();
    rate_.clear();
    total_.clear();
    highest_ = now_ = lastMove_ = born_ = 0;
}

void Progress::take(const std::vector<Event>& events) {
    for (const Event& event : events) {
        const double seconds = secondsOf(event.at);
        if (const auto* const finished = event.as<zk::trace::SyncFinished>())
            reach(event.server, finished->zxid, false);
        else if (const auto* const truncated = event.as<zk::trace::LogTruncated>())
            reach(event.server, truncated->zxid, true);
        else if (const auto* const changed = event.as<zk::trace::StateChanged>())
            setState(event.server, changed->state, changed->epoch, seconds);
        else if (const auto* const agreed = event.as<zk::trace::EpochAgreed>())
            judgeElection(agreed->epoch, seconds);
        else if (const auto* const serving = event.as<zk::trace::Serving>())
            judgeElection(serving->epoch, seconds);
    }
}

void Progress::setState(zk::Sid sid, ServerState state, std::int64_t epoch, double seconds) {
    const auto line = lines_.find(sid);
    if (line == lines_.end()) return;
    auto& phases = line->second.phases;
    if (!phases.empty() && phases.back().state == state) return;
    if (!phases.empty()) seconds = std::max(seconds, phases.back().from); // that was seen in a later view
    phases.push_back({seconds, state});
    lastMove_ = now_;
    judgeElection(state == ServerState::Leading ? epoch : 0, seconds);
}

// An election lasts from the moment when someone looks and nobody leads until somebody leads.
void Progress::judgeElection(std::int64_t epoch, double seconds) {
    const auto anybody = [this](ServerState state) {
        return std::any_of(lines_.begin(), lines_.end(), [state](const auto& line) {
            return !line.second.phases.empty() && line.second.phases.back().state == state;
        });
    };
    const bool led = anybody(ServerState::Leading), looked = anybody(ServerState::Looking);
    const bool open = !elections_.empty() && !elections_.back().to;
    if (!open && looked && !led) elections_.push_back({.from = seconds, .to = {}, .epoch = 0});
    if (open && led)
        elections_.back().to = seconds;
    else if (open && !looked && !led)
        elections_.pop_back(); // everybody was stopped
    if (led && !elections_.empty() && elections_.back().to)
        elections_.back().epoch = std::max(elections_.back().epoch, epoch);
}

// A deposed leader may still believe that it leads, so the highest of the leaders counts.
double Progress::leaderHeight() const {
    std::optional<double> leader;
    double highest = 0;
    for (const auto& [sid, line] : lines_) {
        highest = std::max(highest, line.height);
        if (!line.phases.empty() && line.phases.back().state == ServerState::Leading)
            leader = std::max(leader.value_or(0), line.height);
    }
    return leader.value_or(highest);
}

void Progress::sample(double seconds) {
    now_ = seconds;
    if (total_.empty()) born_ = seconds;
    const double leader = leaderHeight();
    for (auto& [sid, line] : lines_) {
        auto& points = line.points;
        const QPointF point(seconds, std::max(0.0, leader - line.height));
        // While a line runs level two points are enough for it.
        const bool level = points.size() >= 2 && points[points.size() - 2].y() == point.y() &&
                           points.last().y() == point.y();
        if (level)
            points.replaceLast(point);
        else
            points.push(point);
    }
    total_.push({seconds, highest_});
    const QPointF& before = total_[0];
    const double span = seconds - before.x();
    rate_.push({seconds, span > 0 ? (highest_ - before.y()) / span : 0});
    forgetOld();
    Q_EMIT sampled();
}

void Progress::takePoll(const std::map<zk::Sid, Polled>& servers, double commits, double seconds) {
    now_ = lastMove_ = seconds;
    if (total_.empty()) born_ = seconds;
    std::erase_if(lines_, [&servers](const auto& line) { return !servers.contains(line.first); });
    std::int64_t epoch = polledEpoch_.value_or(0);
    for (const auto& [sid, server] : servers) {
        auto& phases = lines_[sid].phases;
        if (phases.empty() || phases.back().state != server.state) phases.push_back({seconds, server.state});
        if (server.zxid) reach(sid, *server.zxid, true);
        if (server.zxid && server.state == ServerState::Leading) epoch = server.zxid->epoch();
    }
    // Most elections start and end between two polls, so only the new epoch reveals them.
    const bool electing = !elections_.empty() && !elections_.back().to;
    if (!electing && polledEpoch_ > 0 && epoch > polledEpoch_)
        elections_.push_back({seconds, seconds, epoch});
    judgeElection(epoch, seconds);
    polledEpoch_ = epoch;
    const double leader = leaderHeight();
    for (const auto& [sid, server] : servers)
        if (Line& line = lines_[sid]; server.zxid || !line.points.empty())
            line.points.push({seconds, server.lag.value_or(std::max(0.0, leader - line.height))});
    total_.push({seconds, highest_});
    rate_.push({seconds, commits});
    forgetOld();
    Q_EMIT sampled();
}

void Progress::forgetOld() {
    const double edge = now_ - kWindowSeconds;
    std::erase_if(elections_,
                  [edge](const Election& election) { return election.to && *election.to < edge; });
    for (auto& [sid, line] : lines_) {
        auto& phases = line.phases;
        while (phases.size() > 1 && phases[1].from < edge)
            phases.erase(phases.begin());
    }
}

} // namespace viv
