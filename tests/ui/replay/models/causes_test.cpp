// Tests the inference of causes and effects on recordings of simulated servers.
#include "tests/ui/replay/models/simulated.h"

#include "ui/replay/models/causes.h"

#include <algorithm>

namespace viv::test {
namespace {

using zk::jute::PacketType;
using zk::trace::PacketReceived;
using zk::trace::PacketSent;
using zk::trace::VoteSent;

// Returns the first message that matches the predicate.
std::optional<std::size_t> find(const Recording& recording, const auto& is) {
    const auto& messages = recording.messages();
    const auto found = std::ranges::find_if(messages, [&](const Recording::Message& message) {
        return is(message, recording.events()[message.sending]);
    });
    if (found == messages.end()) return {};
    return std::size_t(found - messages.begin());
}

std::optional<std::size_t> packet(const Recording& recording, PacketType type, zk::Zxid zxid, Sid from,
                                  Sid to) {
    return find(recording, [&](const Recording::Message& message, const zk::trace::Event& sending) {
        const auto* const sent = sending.as<PacketSent>();
        return sent != nullptr && sent->type == type && sent->zxid == zxid && message.from == from &&
               message.to == to;
    });
}

TEST(Causes, AVoteCausesAnImmediateResponse) {
    Simulated two(2);
    two.play("start 1");
    two.run(50);
    two.play("start 2");
    two.run(100);

    // Server 2 announces its vote for itself, which makes server 1 vote for server 2.
    const auto cause = find(two.recording, [](const Recording::Message& message, const auto& sending) {
        return message.from == 2 && sending.template as<VoteSent>()->vote.leader == 2 &&
               message.receiving != Recording::kNone;
    });
    ASSERT_TRUE(cause);

    const auto effects = effectsOf(two.recording, *cause);
    ASSERT_FALSE(effects.empty());
    const Recording::Message& answer = two.recording.messages()[effects.front()];
    EXPECT_EQ(answer.from, 1);
    EXPECT_EQ(two.recording.events()[answer.sending].as<VoteSent>()->vote.leader, 2);
    EXPECT_EQ(causeOf(two.recording, effects.front()), cause);

    const auto former = previousMessageOf(two.recording, effects.front());
    if (former) {
        EXPECT_LT(*former, effects.front());
        EXPECT_EQ(two.recording.messages()[*former].to, answer.to);
    }
    EXPECT_EQ(causeOf(two.recording, 0), std::nullopt) << "the first vote comes of the start";
}

TEST(Causes, AProposalCausesItsAcknowledgementAfterTheDiskWrite) {
    Simulated three(3);
    three.play("start all");
    three.run(1000);
    three.play("create /a");
    three.run(100);

    const auto& events = three.recording.events();
    const auto last = std::ranges::find_if(events.rbegin(), events.rend(), [](const zk::trace::Event& event) {
        const auto* const sent = event.as<PacketSent>();
        return sent != nullptr && sent->type == PacketType::Proposal;
    });
    ASSERT_NE(last, events.rend());

    const zk::Zxid zxid = last->as<PacketSent>()->zxid;
    const auto proposal = packet(three.recording, PacketType::Proposal, zxid, 3, 1);
    const auto ack = packet(three.recording, PacketType::Ack, zxid, 1, 3);
    ASSERT_TRUE(proposal && ack);

    EXPECT_GT(three.recording.messages()[*ack].sent, three.recording.messages()[*proposal].received);
    EXPECT_EQ(causeOf(three.recording, *ack), proposal);
    EXPECT_TRUE(std::ranges::count(effectsOf(three.recording, *proposal), *ack));
}

// A client's request has no zxid, like many other packets, so it must not be matched by zxid.
TEST(Causes, AClientWriteHasNoCause) {
    Simulated three(3);
    const auto at = Simulated::at;
    three.recording.recordEvents({{at(1), {}, 3, PacketSent{1, PacketType::Revalidate, zk::Zxid{-1}}},
                                  {at(2), {}, 1, PacketReceived{3, PacketType::Revalidate, zk::Zxid{-1}}},
                                  {at(9), {}, 1, PacketSent{3, PacketType::Request, zk::Zxid{-1}}}});
    ASSERT_EQ(three.recording.messages().size(), 2U);
    EXPECT_EQ(causeOf(three.recording, 1), std::nullopt);
    EXPECT_TRUE(effectsOf(three.recording, 0).empty());
}

} // namespace
} // namespace viv::test
