// Checkers for the quorums of elections and commits.
//
// They work out the voters from the reconfig transactions in a leader's history, and never use a server's own
// idea of the members. They count the messages that were sent, not those that the leader received.
#include "sim/checkers.h"

#include "election/election.h"
#include "jute/txn.h"
#include "sim/machine.h"

#include <algorithm>
#include <map>
#include <set>

namespace zk::sim {

namespace {

using trace::ServerState;

// Tracks the reconfig transactions of all histories. A history is identified by its last zxid, and a change
// by the zxid of its transaction. Zxid 0 stands for the voters in zoo.cfg.
class QuorumChecker : public Checker {
  public:
    void appended(Sid, Zxid zxid, const std::string& txn) override {
        jute::Reader in(txn);
        jute::TxnHeader header;
        read(in, header);
        if (header.type != static_cast<std::int32_t>(jute::OpCode::Reconfig) || isChange(zxid)) return;
        const auto decoded = jute::decodeTxn(txn);
        if (!decoded) return;
        const auto members =
            config::parseMembers(std::get<jute::SetDataTxn>(decoded->body).data.value_or(""));
        if (members) voters_[zxid] = members->quorum().voters();
    }

  protected:
    // Derived classes must pass every event to this function.
    void trackEpochs(const trace::Event& event) {
        if (const auto* const changed = event.as<trace::StateChanged>()) states_[event.server] = *changed;
        const auto* const agreed = event.as<trace::EpochAgreed>();
        if (agreed == nullptr || !isLeading(event.server)) return;
        if (const Zxid last = states_[event.server].zxid; last.epoch() < agreed->epoch)
            predecessors_[agreed->epoch] = last;
    }

    bool isLeading(Sid sid) { return states_[sid].state == ServerState::Leading; }
    bool isChange(Zxid zxid) const { return voters_.contains(zxid); }

    // Returns the last change in the history that ends with `last`.
    Zxid lastChange(Zxid last) const {
        while (!voters_.empty()) {
            const auto after = voters_.upper_bound(last);
            if (after != voters_.begin() && std::prev(after)->first.epoch() == last.epoch())
                return std::prev(after)->first;
            const auto predecessor = predecessors_.find(last.epoch());
            if (predecessor == predecessors_.end()) break;
            last = predecessor->second;
        }
        return {};
    }
    Zxid changeBefore(Zxid zxid) const { return lastChange(Zxid(zxid.value - 1)); }

    // Returns true if `supports` holds for a majority of the voters after `change`.
    bool hasMajority(Zxid change, const std::set<Sid>& listed, const auto& supports) const {
        const std::set<Sid>& voters = isChange(change) ? voters_.at(change) : listed;
        return std::ranges::count_if(voters, supports) > std::ssize(voters) / 2;
    }

  private:
    std::map<Zxid, std::set<Sid>> voters_;
    std::map<Sid, trace::StateChanged> states_; // The last one of each server.
    std::map<std::int64_t, Zxid> predecessors_; // The history that each epoch continues.
};

// Checks that a quorum, including the leader, voted for it and accepted its history before it serves. A
// server that has lost data must not vote until it has a leader's history.
class ALeaderHasAQuorum : public QuorumChecker {
  public:
    void event(const trace::Event& event, const World& world) override {
        trackEpochs(event);
        checkAbstention(event, world);

        const Sid server = event.server;
        if (const auto* const sent = event.as<trace::VoteSent>()) {
            // A server that is already following may have chosen its leader in another round.
            const std::int64_t round = sent->state == ServerState::Looking ? sent->vote.round : kAnyRound;
            if (sent->vote.leader == sent->to) votes_[{sent->to, round}].insert(server);
        } else if (const auto* const packet = event.as<trace::PacketSent>()) {
            if (packet->type == jute::PacketType::Ack && packet->zxid.counter() == 0)
                accepted(server, {packet->to, packet->zxid.epoch()}, world);
        } else if (const auto* const agreed = event.as<trace::EpochAgreed>()) {
            if (isLeading(server)) accepted(server, {server, agreed->epoch}, world);
        } else if (const auto* const committed = event.as<trace::Committed>()) {
            if (!isChange(committed->zxid)) return;
            changedAt_[server] = event.at;
            if (isLeading(server)) committed_.insert(committed->zxid);
        } else if (const auto* const decided = event.as<trace::ElectionDecided>()) {
            rounds_[server] = decided->vote.round;
        } else if (const auto* const changed = event.as<trace::StateChanged>()) {
            if (changed->state == ServerState::Leading) checkVotes(event, changed->zxid, world);
        } else if (const auto* const serving = event.as<trace::Serving>()) {
            if (isLeading(server) && !isEstablished({server, serving->epoch}, world))
                wrong("server " + std::to_string(server) +
                      " served clients as leader without a quorum in epoch " +
                      std::to_string(serving->epoch));
        }
    }

  private:
    using Term = std::pair<Sid, std::int64_t>; // A leader, and its round or epoch.
    static constexpr std::int64_t kAnyRound = -1;

    void checkAbstention(const trace::Event& event, const World& world) {
        if (event.is<trace::Serving>()) synchronised_.erase(event.server);
        if (!world.machine(event.server).hasLostData) return;
        if (event.is<trace::EpochAgreed>()) synchronised_.insert(event.server);

        const auto* const sent = event.as<trace::VoteSent>();
        const bool votes = sent != nullptr && sent->state == ServerState::Looking &&
                           sent->vote.leader != election::kNobody && sent->vote.zxid != election::kNoData;
        if (votes && !synchronised_.contains(event.server))
            wrong("server " + std::to_string(event.server) + " voted although it had lost data");
    }

    // Until a change is committed, the voters from before it are needed as well.
    bool isQuorum(const std::set<Sid>& supporters, Sid leader, Zxid change, const World& world) const {
        const auto supports = [&](Sid sid) { return sid == leader || supporters.contains(sid); };
        return hasMajority(change, world.listed(leader), supports) &&
               (committed_.contains(change) ||
                hasMajority(changeBefore(change), world.listed(leader), supports));
    }
    bool isEstablished(Term term, const World& world) {
        return isQuorum(learners_[term], term.first, lastChange(Zxid(term.second, 0)), world);
    }
    // When a quorum has accepted a leader's history, the last change in it is committed.
    void accepted(Sid server, Term term, const World& world) {
        learners_[term].insert(server);
        const Zxid change = lastChange(Zxid(term.second, 0));
        if (isChange(change) && isEstablished(term, world)) committed_.insert(change);
    }
    void checkVotes(const trace::Event& event, Zxid last, const World& world) {
        const Sid leader = event.server;
        // The commit of a change can name the next leader, without an election.
        if (const auto changed = changedAt_.find(leader);
            changed != changedAt_.end() && changed->second == event.at)
            return;

        std::set<Sid> voters = votes_[{leader, rounds_[leader]}];
        voters.merge(std::set(votes_[{leader, kAnyRound}]));
        const auto suffices = [&](Zxid change) { return isQuorum(voters, leader, change, world); };
        // A server also learns of committed changes from votes, before they reach its log.
        const Zxid change = lastChange(last);
        if (!suffices(change) && std::none_of(committed_.upper_bound(change), committed_.end(), suffices))
            wrong("server " + std::to_string(leader) +
                  " became leader without a majority of the votes in round " +
                  std::to_string(rounds_[leader]));
    }

    std::map<Term, std::set<Sid>> votes_, learners_;
    std::map<Sid, std::int64_t> rounds_; // The round of each server's last decision.
    std::map<Sid, Instant> changedAt_;   // When each server last committed a change.
    std::set<Sid> synchronised_;         // The servers that have lost data and received a history since.
    std::set<Zxid> committed_;           // The committed changes.
};

// Checks that a majority has each transaction on disk when the leader commits it. A change needs a majority
// of both the old and the new voters.
class EveryCommitHasAQuorum : public QuorumChecker {
  public:
    void event(const trace::Event& event, const World& world) override {
        trackEpochs(event);
        if (const auto* const logged = event.as<trace::Logged>()) {
            Zxid& newest = logged_[{logged->zxid.epoch(), event.server}];
            newest = std::max(newest, logged->zxid);
        }

        const auto* const committed = event.as<trace::Committed>();
        if (committed == nullptr || !isLeading(event.server)) return;

        const Zxid zxid = committed->zxid;
        const auto hasLogged = [&](Sid sid) { return logged_[{zxid.epoch(), sid}] >= zxid; };
        const auto require = [&](Zxid change, const char* voters) {
            if (!hasMajority(change, world.listed(event.server), hasLogged))
                wrong("server " + std::to_string(event.server) + " committed " + hex(zxid) +
                      " before a majority of the " + voters + " had logged it");
        };
        require(changeBefore(zxid), "voters");
        if (isChange(zxid)) require(zxid, "new voters");
    }

  private:
    std::map<std::pair<std::int64_t, Sid>, Zxid> logged_; // The last durable zxid per epoch and server.
};

} // namespace

std::unique_ptr<Checker> aLeaderHasAQuorum() {
    return std::make_unique<ALeaderHasAQuorum>();
}
std::unique_ptr<Checker> everyCommitHasAQuorum() {
    return std::make_unique<EveryCommitHasAQuorum>();
}

} // namespace zk::sim
