// Derives a server's state and votes from its events. It does not use ElectionScene, so tests can compare the
// two.
#pragma once

#include "ui/bridge/text.h"
#include "ui/replay/models/recording.h"

#include <cstdint>
#include <optional>
#include <set>
#include <tuple>
#include <vector>

namespace viv::test {

// What one server has reported up to a moment.
struct ServerHistory {
    using Event = zk::trace::Event;
    using ServerState = zk::trace::ServerState;
    using Vote = zk::trace::Vote;

    ServerHistory(const std::vector<Event>& events, Sid sid, Instant moment) {
        for (const Event& event : events) {
            if (const auto* const sent = event.as<zk::trace::VoteSent>();
                sent != nullptr && event.at <= moment) {
                if (sent->vote.leader < 0) observers_.insert(event.server);
                if (sent->vote.leader == event.server) observers_.erase(event.server);
            }
            if (event.server != sid) continue;
            if (event.at <= moment) {
                take(event);
                continue;
            }
            // A learner reveals its leader by connecting to it, which may happen after the moment.
            if (event.is<zk::trace::StateChanged>()) break;
            noteLeader(event);
        }
    }

    ServerState state = ServerState::Stopped;
    std::optional<Sid> leader;
    std::vector<Vote> adopted; // The votes that the server has held in its current round, in order.

    // Returns the server's own epoch and zxid when it became LOOKING.
    const Vote& own() const { return own_; }

    // Returns the comparison that decided the latest vote, as the table words it.
    QString comparison() const {
        return adopted.size() < 2 ? QString() : reasonOfChange(adopted[adopted.size() - 2], adopted.back());
    }

    // Returns why a server replaces the vote `loser` with `winner`, as the table words it. Only a newer round
    // can make it give up a better vote.
    static QString reasonOfChange(const Vote& loser, const Vote& winner) {
        if (rank(winner) < rank(loser))
            return winner.round > loser.round
                       ? QStringLiteral("newer round: %1 > %2").arg(winner.round).arg(loser.round)
                       : QString();
        if (winner.peerEpoch != loser.peerEpoch)
            return QStringLiteral("larger epoch: %1 > %2").arg(winner.peerEpoch).arg(loser.peerEpoch);
        if (winner.zxid != loser.zxid)
            return QStringLiteral("larger zxid: %1 > %2").arg(zxidText(winner.zxid), zxidText(loser.zxid));
        return QStringLiteral("larger ID: %1 > %2").arg(winner.leader).arg(loser.leader);
    }

  private:
    static std::tuple<std::int64_t, zk::Zxid, Sid> rank(const Vote& vote) {
        return {vote.peerEpoch, vote.zxid, vote.leader};
    }
    void noteLeader(const Event& event) {
        const auto* const link = event.as<zk::trace::LinkUp>();
        if (link != nullptr && link->port == zk::trace::Port::Quorum && !leader) leader = link->peer;
    }
    void take(const Event& event) {
        noteLeader(event);

        if (const auto* const changed = event.as<zk::trace::StateChanged>()) {
            const bool resumes = state == ServerState::Paused && zk::ensemble::isRunning(changed->state);
            state = changed->state;
            if (resumes || state == ServerState::Paused) return;
            leader.reset();
            if (state != ServerState::Looking) return;

            own_ = {event.server, changed->zxid, 0, changed->epoch};
            adopted.clear();
            isVoting_ = false;
        } else if (const auto* const truncated = event.as<zk::trace::LogTruncated>()) {
            own_.zxid = truncated->zxid;
        } else if (event.is<zk::trace::ElectionDecided>()) {
            isVoting_ = false;
        } else if (const auto* const sent = event.as<zk::trace::VoteSent>()) {
            const bool isNewRound = adopted.empty() || sent->vote.round > adopted.back().round;
            if (sent->state == ServerState::Looking && sent->vote.leader >= 0 && isNewRound) {
                adopted = {{own_.leader, own_.zxid, sent->vote.round, own_.peerEpoch}};
                compare(sent->vote); // A server can receive a vote before it has sent its own.
                isVoting_ = true;
            }
        } else if (const auto* const received = event.as<zk::trace::VoteReceived>()) {
            if (isVoting_ && received->state == ServerState::Looking && !observers_.contains(received->from))
                compare(received->vote);
        }
    }
    void compare(const Vote& vote) {
        if (vote.leader < 0 || vote.round < adopted.back().round) return;
        if (vote.round > adopted.back().round)
            adopted = {{own_.leader, own_.zxid, vote.round, own_.peerEpoch}};
        if (rank(vote) > rank(adopted.back())) adopted.push_back(vote);
    }

    Vote own_;
    std::set<Sid> observers_; // These servers pass votes on, but are not counted.
    bool isVoting_ = false;
};

} // namespace viv::test
