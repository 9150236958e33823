#include "sim/network.h"

#include <gtest/gtest.h>

namespace zk::sim {

namespace {

using std::chrono::milliseconds;

// Writes down what the network tells.
struct Ends : NetworkEnds {
    std::set<Sid> up{1, 2, 3};
    std::uint64_t links = 100;
    std::string told;

    std::vector<Sid> servers() const override { return {1, 2, 3}; }
    bool isUp(Sid sid) const override { return up.contains(sid); }
    std::uint64_t accepted(Sid at, Sid) override {
        told += "accepted at " + std::to_string(at) + "; ";
        return ++links;
    }
    void connected(Sid at, std::uint64_t) override { told += "connected at " + std::to_string(at) + "; "; }
    void received(Sid at, std::uint64_t, std::string bytes) override {
        told += std::to_string(at) + " hears " + bytes + "; ";
    }
    void writable(Sid, std::uint64_t) override {}
    void closed(Sid at, std::uint64_t, const Sentence&) override {
        told += "closed at " + std::to_string(at) + "; ";
    }
    void electionMessage(Sid at, Sid from, std::string payload) override {
        told += std::to_string(at) + " hears " + payload + " of " + std::to_string(from) + "; ";
    }
    void electionUndelivered(Sid, Sid to) override { told += "undelivered to " + std::to_string(to) + "; "; }
    void electionConnected(Sid, Sid) override {}
};

class NetworkTest : public testing::Test {
  protected:
    std::string happens(Duration span = milliseconds(600)) {
        const Instant limit = scheduler.now() + span;
        while (scheduler.step(limit)) {
        }
        return std::exchange(ends.told, {});
    }

    Ends ends;
    Scheduler scheduler;
    Network network{{.electionLoss = 0}, scheduler, Rng(1), ends};
};

TEST_F(NetworkTest, AStreamKeepsItsOrderAndItsEndComesLast) {
    network.dial(1, 7, 2);
    EXPECT_EQ(happens(), "accepted at 2; connected at 1; ");
    for (const char* word : {"a", "b", "c"})
        network.send(1, 7, word);
    network.hangUp(1, 7);
    EXPECT_EQ(happens(), "2 hears a; 2 hears b; 2 hears c; closed at 2; ");
}

TEST_F(NetworkTest, APartitionHoldsAStreamUntilItHeals) {
    network.dial(1, 7, 2);
    happens();
    network.partition({1});
    network.send(1, 7, "late");
    EXPECT_EQ(happens(), "");
    network.heal();
    EXPECT_EQ(happens(), "2 hears late; ");
}

TEST_F(NetworkTest, ACutHoldsOneDirectionOfOnePair) {
    network.dial(1, 7, 2);
    happens();
    const std::uint64_t far = ends.links;
    network.cut(1, 2);
    network.send(1, 7, "there");
    network.send(2, far, "back");
    EXPECT_EQ(happens(), "1 hears back; ");
    network.mend(1, 2);
    EXPECT_EQ(happens(), "2 hears there; ");
    EXPECT_FALSE(network.isPartitioned());
}

TEST_F(NetworkTest, EachMessageIsToldAsItLeaves) {
    std::string told;
    network.onFlight([&](const Flight& flight) {
        told += std::to_string(flight.id) + ": " + std::string(flight.bytes) + " from " +
                std::to_string(flight.from) + " to " + std::to_string(flight.to) +
                (flight.arrives == kNever         ? ", lost; "
                 : flight.arrives > flight.leaves ? "; "
                                                  : "?; ");
    });
    network.sendElection(1, 2, "vote");
    network.setElectionLoss(1);
    network.sendElection(1, 3, "gone");
    network.dial(1, 7, 2);
    EXPECT_EQ(happens(), "2 hears vote of 1; accepted at 2; connected at 1; ");
    network.send(1, 7, "word");
    EXPECT_EQ(told, "1: vote from 1 to 2; 2: gone from 1 to 3, lost; 3: word from 1 to 2; ");
}

TEST_F(NetworkTest, ADialAcrossAPartitionFails) {
    network.partition({2});
    network.dial(1, 7, 2);
    EXPECT_EQ(happens(), "closed at 1; ");
}

TEST_F(NetworkTest, ACrashBreaksItsConnections) {
    network.dial(1, 7, 2);
    happens();
    ends.up.erase(2);
    network.crashed(2);
    EXPECT_EQ(happens(), "closed at 1; ");
}

TEST_F(NetworkTest, ElectionMessagesToNobodyAreUndelivered) {
    network.sendElection(1, 2, "vote");
    EXPECT_EQ(happens(), "2 hears vote of 1; ");
    ends.up.erase(2);
    network.sendElection(1, 2, "vote");
    EXPECT_EQ(happens(), "undelivered to 2; ");
    ends.up.insert(2);
    network.started(2);
    EXPECT_EQ(happens(), "2 hears vote of 1; ") << "the last message is said again on a new connection";
}

} // namespace

} // namespace zk::sim
