#include "election/polled_election.h"
#include "tests/core/protocol/election/network.h"

#include <gtest/gtest.h>

namespace zk::election::test {
namespace {

using std::chrono::milliseconds;

// One real server in an ensemble of five. The test acts as the other four.
class Polled : public testing::Test, private trace::Sink {
  protected:
    Polled() {
        ElectionOptions options;
        options.self = 1;
        options.quorum = Quorum({1, 2, 3, 4, 5});
        election = std::make_unique<PolledElection>(options, tracer_);
        election->start(now, Zxid(5), 1);
    }
    // Returns the server that is being polled, or 0.
    Sid asks() {
        last = election->take();
        Sid asked = 0;
        for (const Outgoing& message : last.send)
            if (message.notification.vote.leader == kNobody) asked = message.to;
        return asked;
    }
    void says(Sid from, Sid leader, Zxid zxid, ServerState state = ServerState::Looking) {
        election->receive(now, from, {state, {leader, zxid, 1, 1}, 2, {}});
    }

    std::unique_ptr<PolledElection> election;
    Ready last;
    Instant now{};

  private:
    void event(const trace::Event&) override {}
    trace::Tracer tracer_{1, *this};
};

TEST_F(Polled, AsksOneAfterAnotherAndWaitsForEachAnswer) {
    EXPECT_EQ(asks(), 2);
    EXPECT_EQ(last.wakeAt, now + milliseconds(200));
    EXPECT_EQ(asks(), 0);
    says(2, 2, Zxid(5));
    EXPECT_EQ(asks(), 3);
    election->tick(now += milliseconds(200)); // Server 3 does not respond.
    EXPECT_EQ(asks(), 4);
    says(4, 4, Zxid(5));
    EXPECT_EQ(asks(), 5);
    says(5, 5, Zxid(5));
    EXPECT_EQ(asks(), 0);
    EXPECT_EQ(last.wakeAt, now + std::chrono::seconds(1)) << "then all are asked anew";
    EXPECT_EQ(election->vote().leader, 5);
}

TEST_F(Polled, KeepsWaitingForAServerWhoseConnectionIsLost) {
    EXPECT_EQ(asks(), 2);
    election->unreachable(now + milliseconds(1), 2);
    EXPECT_EQ(asks(), 0);
    EXPECT_EQ(last.wakeAt, now + milliseconds(200));
    says(2, 2, Zxid(9));
    for (const Sid sid : {3, 4, 5})
        says(sid, sid, Zxid(5));
    EXPECT_EQ(election->vote().leader, 2);
}

TEST_F(Polled, RepeatsThePendingQueryOnAReplacedConnection) {
    EXPECT_EQ(asks(), 2);
    election->reachable(2);
    election->reachable(3);
    EXPECT_EQ(asks(), 0) << "The first connection delivers the queued query.";
    election->reachable(3);
    EXPECT_EQ(asks(), 0) << "Server 3 is not being polled.";
    election->reachable(2);
    EXPECT_EQ(asks(), 2);
    EXPECT_EQ(last.wakeAt, now + milliseconds(200)) << "The timeout is not extended.";
}

TEST_F(Polled, TheLargestZxidThenTheLargestIdHasItsNextVote) {
    says(2, 2, Zxid(9));
    says(3, 3, Zxid(9));
    says(4, 4, Zxid(5));
    says(5, 5, Zxid(5));
    EXPECT_EQ(election->vote().leader, 3);
    EXPECT_TRUE(election->looking());
}

TEST_F(Polled, AVoteForWhoHasNotAnsweredDoesNotCount) {
    says(2, 5, Zxid(9));
    says(3, 5, Zxid(9));
    says(4, 5, Zxid(9));
    election->tick(now += milliseconds(200)); // Server 5 does not respond.
    EXPECT_TRUE(election->looking());
    EXPECT_EQ(election->vote().leader, 1) << "only its own vote is left";
}

TEST_F(Polled, WhoIsNamedByAMajorityLeads) {
    says(2, 5, Zxid(9), ServerState::Following);
    says(3, 5, Zxid(9), ServerState::Following);
    says(4, 4, Zxid(5));
    says(5, 5, Zxid(9), ServerState::Leading);
    const auto decided = election->take().decided;
    ASSERT_TRUE(decided);
    EXPECT_EQ(decided->vote.leader, 5);
    EXPECT_EQ(decided->state, ServerState::Following);
}

TEST_F(Polled, AnswersWhomItVotesFor) {
    asks();
    election->receive(now, 4, {ServerState::Looking, nobodysVote(1), 2, {}});
    const Ready ready = election->take();
    ASSERT_EQ(ready.send.size(), 1U);
    EXPECT_EQ(ready.send[0].to, 4);
    EXPECT_EQ(ready.send[0].notification.vote.leader, 1);
}

TEST(PolledElection, ServersThatStartTogetherAgreeWhenTheyAskAgain) {
    Shape shape;
    shape.voters = {1, 2, 3};
    shape.polled = true;
    Network network(shape);
    for (const Sid sid : shape.voters)
        network.start(sid, Zxid(0), 0);
    network.run(milliseconds(900));
    EXPECT_EQ(network.state(1), ServerState::Looking);
    network.run(milliseconds(2000));
    EXPECT_EQ(network.state(1), ServerState::Following);
    EXPECT_EQ(network.state(2), ServerState::Following);
    EXPECT_EQ(network.state(3), ServerState::Leading);
}

TEST(PolledElection, WhoComesLateFindsTheLeaderAtOnce) {
    Shape shape;
    shape.voters = {1, 2, 3};
    shape.polled = true;
    Network network(shape);
    network.start(1, Zxid(0), 0);
    network.start(2, Zxid(0), 0);
    network.run(std::chrono::seconds(4));
    ASSERT_EQ(network.state(2), ServerState::Leading);
    network.start(3, Zxid(0), 0);
    network.run(milliseconds(10));
    EXPECT_EQ(network.state(3), ServerState::Following);
    EXPECT_EQ(network.decisions().at(3).vote.leader, 2);
}

} // namespace
} // namespace zk::election::test
