// What two Apache servers said on their election ports: read to its end, and ours has the same bytes.
#include "tests/wire.h"

#include "election/election.h"

namespace zk::election {
namespace {

// The votes that the rest of a side's bytes hold.
std::vector<Notification> votes(const std::string& said) {
    std::vector<Notification> all;
    for (const std::string& frame : zk::test::frames(said)) {
        const auto vote = decodeNotification(frame);
        EXPECT_TRUE(vote.has_value());
        if (!vote) continue;
        EXPECT_EQ(toHex(encode(*vote)), toHex(frame));
        all.push_back(*vote);
    }
    return all;
}

TEST(ElectionWire, AnElectionOfApachesIsReadAndWrittenTheSame) {
    const std::string dialler = zk::test::wire("election.dialler");
    std::string_view rest = dialler;
    const auto handshake = takeHandshake(rest);
    ASSERT_TRUE(handshake && *handshake);
    EXPECT_EQ((*handshake)->sid, 3);
    EXPECT_EQ(toHex(encode(**handshake)), toHex(dialler.substr(0, dialler.size() - rest.size())));

    const auto threes = votes(std::string(rest)), twos = votes(zk::test::wire("election.listener"));
    ASSERT_FALSE(threes.empty() || twos.empty());
    EXPECT_EQ(threes.front().vote.leader, 3);
    EXPECT_EQ(twos.front().vote.leader, 2) << "at first each votes for itself";
    EXPECT_EQ(twos.back().vote.leader, 3) << "then for the larger id";
    EXPECT_EQ(twos.back().state, ServerState::Looking);
}

} // namespace
} // namespace zk::election
