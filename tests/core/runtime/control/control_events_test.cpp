// Checks control port events against the first version's encoding (tests/vectors/control), because a console
// and the process that hosts a lab may be different versions.
#include "control/control_records.h"

#include <gtest/gtest.h>

#include <fstream>
#include <set>

namespace zk::control {
namespace {

TEST(ControlEvents, AreThoseOfOlderPrograms) {
    std::ifstream recorded(VIV_TESTS_DIR "/vectors/control/events.txt"); // a sentence, and the event's bytes
    std::size_t events = 0;
    std::set<std::size_t> kinds;
    for (std::string sentence, bytes; std::getline(recorded, sentence) && std::getline(recorded, bytes);) {
        const auto event = decodeEvent(*fromHex(bytes));
        ASSERT_TRUE(event.has_value()) << sentence;
        EXPECT_EQ(trace::sentence(*event), sentence);
        EXPECT_EQ(event->at, Instant(Duration(5)));
        EXPECT_EQ(event->wall.ms, 7);
        EXPECT_EQ(event->server, 2);
        EXPECT_EQ(toHex(encodeEvent(*event)), bytes) << sentence;
        kinds.insert(event->what.index());
        ++events;
    }
    EXPECT_EQ(events, 28U);
    EXPECT_EQ(kinds.size(), 22U) << "all that those programs know";
}

TEST(ControlEvents, ThatOlderProgramsDoNotKnowAreLinesOfTheLogThere) {
    const std::string bytes = encodeEvent({{}, {}, 2, trace::Started{}});
    EXPECT_EQ(bytes, encodeEvent({{}, {}, 2, trace::Log{trace::Severity::Info, Core::tr("started")}}));
    const auto back = decodeEvent(bytes);
    ASSERT_TRUE(back.has_value());
    EXPECT_TRUE(back->is<trace::Started>());
}

// The console needs a message's arguments separately to translate it. Older versions read the English text.
TEST(ControlEvents, KeepTheDataOfTheirSentencesApart) {
    const Sentence why = Core::tr("the connection to leader %1 ended: %2", 3, Core::tr("killed"));
    const auto back = decodeEvent(encodeEvent({{}, {}, 1, trace::StateChanged{{}, {}, 1, why}}));
    ASSERT_TRUE(back.has_value());
    EXPECT_EQ(back->as<trace::StateChanged>()->why, why);
}

TEST(ControlEvents, OfPacketsAreNothingToOlderPrograms) {
    const trace::Event sent{
        Instant(Duration(5)), {7}, 2, trace::PacketSent{3, jute::PacketType::NewLeader, Zxid(1, 0)}};
    const trace::Event received{{}, {}, 3, trace::PacketReceived{2, jute::PacketType::Commit, Zxid(1, 4)}};
    for (const trace::Event& event : {sent, received}) {
        const std::string bytes = encodeEvent(event);
        EXPECT_EQ(bytes.substr(0, 4), std::string("\0\0\0\x0B", 4))
            << "Acknowledged, which has no line there";
        const auto back = decodeEvent(bytes);
        ASSERT_TRUE(back.has_value());
        EXPECT_EQ(back->what.index(), event.what.index());
        EXPECT_EQ(trace::sentence(*back), trace::sentence(event));
        EXPECT_EQ(trace::messageNumber(*back), trace::messageNumber(event));
    }
}

TEST(ControlEvents, LoggedHasAKindThatOlderProgramsIgnore) {
    for (const trace::Logged& logged : {trace::Logged{Zxid(1, 3), "create", "/two words", 7},
                                        trace::Logged{Zxid(1, 4), "closeSession", {}, 7}}) {
        const std::string bytes = encodeEvent({{}, {}, 2, logged});
        EXPECT_EQ(bytes.substr(0, 4), std::string("\0\0\0\x0B", 4)) << "the kind of Acknowledged";
        const auto back = decodeEvent(bytes);
        ASSERT_TRUE(back.has_value());
        EXPECT_EQ(back->what, trace::What(logged));
    }
}

TEST(ControlEvents, OfNewerProgramsAreNoEvents) {
    std::string bytes = encodeEvent({{}, {}, 1, trace::Committed{}});
    bytes[3] = 120; // the kind
    EXPECT_FALSE(decodeEvent(bytes).has_value());
}

} // namespace
} // namespace zk::control
