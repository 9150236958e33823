// PolledElection implements the older election algorithm that textbooks still describe. Votes are not
// broadcast. Instead, a LOOKING server polls each voter in turn for its vote, and counts the responses. A
// candidate with a quorum becomes the leader. Otherwise the server votes for the best candidate, by zxid and
// then by ID, and polls again a second later. There are no shared rounds, and epochs are ignored.
//
// The rules are those of Apache's LeaderElection (electionAlg=0, up to 3.5). Its datagrams are sent as
// notifications here, and a query is a notification that proposes nobody. All servers of the ensemble must
// use this algorithm. As with datagrams, only the timeout shows that a server does not respond. A lost
// connection does not, because two servers that start together often replace their first connection.
#pragma once

#include "election/election.h"

#include <map>

namespace zk::election {

class PolledElection final : public Election {
  public:
    static constexpr Duration kResponseTimeout = std::chrono::milliseconds(200),
                              kPause = std::chrono::seconds(1);

    PolledElection(ElectionOptions options, trace::Tracer& tracer);

    void start(Instant now, Zxid lastLogged, std::int64_t currentEpoch) override;
    void receive(Instant now, Sid from, const Notification& notification) override;
    void tick(Instant now) override;
    void unreachable(Instant, Sid) override {}
    void reachable(Sid peer) override;
    void epochAgreed(std::int64_t epoch) override;
    void setMembers(Quorum quorum, std::set<Sid> everyone, std::string config) override;
    void appoint(Sid leader) override;

    bool looking() const override { return state_ == ServerState::Looking; }
    const Vote& vote() const override { return vote_; }
    Ready take() override;

  private:
    bool isVoter() const { return options_.quorum.isVoter(options_.self); }
    void sendVote(Sid to, const Vote& vote);
    void queryAll(Instant now);
    void queryNext(Instant now);
    void count(Instant now);
    void decide(const Vote& vote);

    ElectionOptions options_;
    trace::Tracer& tracer_;
    bool started_ = false;
    ServerState state_ = ServerState::Looking;
    std::int64_t round_ = 0; // The number of polls so far.
    Vote own_, vote_;
    std::vector<Sid> unasked_; // This round has yet to poll these servers, from the back.
    Sid asked_ = 0;            // The server whose response is awaited, or 0.
    std::set<Sid> connected_;  // The servers to which there has been a connection.
    std::map<Sid, Vote> answers_;
    Instant wakeAt_ = kNever; // The next poll or the next round starts at this time.
    Ready ready_;
};

} // namespace zk::election
