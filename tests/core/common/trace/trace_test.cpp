#include "trace/trace.h"

#include <gtest/gtest.h>

namespace zk::trace {
namespace {

TEST(Sentence, IsOneLineWhateverAClientSays) {
    const auto said = [](std::string text) {
        return sentence({{}, {}, 1, Log{Severity::Info, Sentence::data(std::move(text))}});
    };
    EXPECT_EQ(said("scheme \"x\"\n2026-12-17 ERROR forged \x1B[31m\x7F \xC2\x9B gr\xC3\xBC\xC3\x9F"),
              "scheme \"x\"\\x0a2026-12-17 ERROR forged \\x1b[31m\\x7f \\u009b gr\xC3\xBC\xC3\x9F");
    EXPECT_EQ(said("nothing of that kind"), "nothing of that kind");
    EXPECT_EQ(sentence({{}, {}, 1, Log{Severity::Info, Sentence::phrase("\x1B[31m")}}), "\\x1b[31m")
        << "a phrase may be what another program has sent";
}

TEST(EventSeverity, ADigestMismatchIsAnError) {
    EXPECT_EQ(severityOf({{}, {}, 1, DigestMismatch{}}), Severity::Error);
    EXPECT_EQ(severityOf({{}, {}, 1, Log{Severity::Warning, {}}}), Severity::Warning);
    EXPECT_EQ(severityOf({{}, {}, 1, Serving{1}}), Severity::Info);
}

class Kept : public Sink {
  public:
    void event(const Event& event) override { events.push_back(event); }
    bool wantsTransactions() const override { return listens; }
    std::vector<Event> events;
    bool listens = false;
};

TEST(Tracer, CutsWhatIsTooLongForALog) {
    Kept kept;
    Tracer tracer(1, kept);
    tracer.log(Severity::Warning, Sentence::data(std::string(1'000'000, 'x')));
    tracer.tell(ClientConnected{7, std::string(1'000'000, 'x')});
    const std::string logged = std::get<Log>(kept.events.at(0).what).text.english();
    EXPECT_LT(logged.size(), kTextLimit + 50);
    EXPECT_TRUE(logged.ends_with("more bytes)"));
    EXPECT_EQ(std::get<ClientConnected>(kept.events.at(1).what).address, logged);
}

TEST(Tracer, TellsOfTransactionsOnlyWhileSomebodyListens) {
    Kept kept;
    Tracer tracer(1, kept);
    tracer.tell(Committed{Zxid(1, 1)});
    tracer.tell(Serving{1});
    kept.listens = true;
    tracer.tell(Committed{Zxid(1, 2)});
    ASSERT_EQ(kept.events.size(), 2U);
    EXPECT_TRUE(kept.events[0].is<Serving>());
    EXPECT_EQ(std::get<Committed>(kept.events[1].what).zxid, Zxid(1, 2));
}

TEST(MessageNumber, JoinsAVoteThatWasSentWithTheSameOneReceived) {
    const Vote vote{3, Zxid(1, 5), 4, 1};
    const auto number = [](Sid server, What what) {
        return messageNumber({{}, {}, server, std::move(what)});
    };
    const auto sent = number(1, VoteSent{2, ServerState::Looking, vote});
    EXPECT_TRUE(sent.has_value());
    EXPECT_EQ(number(2, VoteReceived{1, ServerState::Looking, vote}), sent);
    EXPECT_NE(number(3, VoteReceived{1, ServerState::Looking, vote}), sent) << "another received it";
    EXPECT_NE(number(2, VoteReceived{3, ServerState::Looking, vote}), sent) << "another sent it";
    EXPECT_NE(number(2, VoteReceived{1, ServerState::Looking, {3, Zxid(1, 5), 5, 1}}), sent);
    EXPECT_FALSE(number(1, Serving{1}).has_value());
}

TEST(MessageNumber, JoinsAPacketThatWasSentWithTheSameOneReceived) {
    using jute::PacketType;
    const auto number = [](Sid server, What what) {
        return messageNumber({{}, {}, server, std::move(what)});
    };
    const auto sent = number(1, PacketSent{2, PacketType::Commit, Zxid(1, 5)});
    EXPECT_TRUE(sent.has_value());
    EXPECT_EQ(number(2, PacketReceived{1, PacketType::Commit, Zxid(1, 5)}), sent);
    EXPECT_NE(number(3, PacketReceived{1, PacketType::Commit, Zxid(1, 5)}), sent) << "another received it";
    EXPECT_NE(number(2, PacketReceived{1, PacketType::Proposal, Zxid(1, 5)}), sent);
    EXPECT_NE(number(2, PacketReceived{1, PacketType::Commit, Zxid(1, 6)}), sent);
}

TEST(Packets, OfDiscoveryAndSynchronisationAreAlwaysTold) {
    using jute::PacketType;
    Kept kept;
    Tracer tracer(1, kept);
    const Zxid epoch(1, 0), txn(1, 1);
    tracer.tell(PacketSent{2, PacketType::Proposal, txn});
    tracer.tell(PacketReceived{2, PacketType::Ack, txn});
    EXPECT_TRUE(kept.events.empty()) << "nobody listens to transactions";
    tracer.tell(PacketSent{2, PacketType::NewLeader, epoch});
    tracer.tell(PacketReceived{2, PacketType::Ack, epoch});
    ASSERT_EQ(kept.events.size(), 2U);
    EXPECT_EQ(sentence(kept.events[0]), "NEWLEADER 0x100000000 to server 2");
    EXPECT_FALSE(isOfLog(kept.events[0]));
}

} // namespace
} // namespace zk::trace
