// Checkers for leader election.
#include "sim/checkers.h"

#include <map>
#include <set>

namespace zk::sim {

namespace {

using trace::ServerState;

class OneLeaderAnEpoch : public Checker {
  public:
    void event(const trace::Event& event, const World& world) override {
        const auto* const serving = event.as<trace::Serving>();
        if (serving == nullptr) return;
        const server::Node* const node = world.node(event.server);
        if (node == nullptr || node->state() != ServerState::Leading) return;
        const auto [found, first] = leaders_.emplace(serving->epoch, event.server);
        if (!first && found->second != event.server)
            wrong("epoch " + std::to_string(serving->epoch) + " has two leaders: servers " +
                  std::to_string(found->second) + " and " + std::to_string(event.server));
    }

  private:
    std::map<std::int64_t, Sid> leaders_;
};

// Checks that a majority of the voters, including the leader, voted for it and accepted its history before it
// serves. The checker counts the messages that were sent, not those that the leader received.
class ALeaderHasAQuorum : public Checker {
  public:
    void event(const trace::Event& event, const World& world) override {
        if (const auto* const sent = event.as<trace::VoteSent>()) {
            // A server that is already following may have chosen its leader in another round.
            const std::int64_t round = sent->state == ServerState::Looking ? sent->vote.round : kAnyRound;
            if (sent->vote.leader == sent->to) votes_[{sent->to, round}].insert(event.server);
        } else if (const auto* const packet = event.as<trace::PacketSent>()) {
            if (packet->type == jute::PacketType::Ack && packet->zxid.counter() == 0)
                learners_[{packet->to, packet->zxid.epoch()}].insert(event.server);
        } else if (const auto* const decided = event.as<trace::ElectionDecided>()) {
            if (decided->state != ServerState::Leading) return;
            std::set<Sid> voters = votes_[{event.server, decided->vote.round}];
            voters.merge(std::set(votes_[{event.server, kAnyRound}]));
            if (!isQuorum(voters, event.server, world))
                wrong("server " + std::to_string(event.server) +
                      " became leader without a majority of the votes in round " +
                      std::to_string(decided->vote.round));
        } else if (const auto* const serving = event.as<trace::Serving>()) {
            const server::Node* const node = world.node(event.server);
            if (node == nullptr || node->state() != ServerState::Leading) return;
            if (!isQuorum(learners_[{event.server, serving->epoch}], event.server, world))
                wrong("server " + std::to_string(event.server) +
                      " served clients as leader without a quorum in epoch " +
                      std::to_string(serving->epoch));
        }
    }

  private:
    static constexpr std::int64_t kAnyRound = -1;

    static bool isQuorum(std::set<Sid> supporters, Sid leader, const World& world) {
        const std::set<Sid> voters = world.listed(leader);
        supporters.insert(leader);
        std::erase_if(supporters, [&voters](Sid sid) { return !voters.contains(sid); });
        return supporters.size() > voters.size() / 2;
    }

    using Term = std::pair<Sid, std::int64_t>; // a leader, and its round or epoch
    std::map<Term, std::set<Sid>> votes_, learners_;
};

} // namespace

std::unique_ptr<Checker> oneLeaderAnEpoch() {
    return std::make_unique<OneLeaderAnEpoch>();
}
std::unique_ptr<Checker> aLeaderHasAQuorum() {
    return std::make_unique<ALeaderHasAQuorum>();
}

} // namespace zk::sim
