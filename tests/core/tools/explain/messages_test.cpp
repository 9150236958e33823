// Checks the rules that each row of the table of messages must follow.
#include "explain/causes.h"
#include "tests/manual/generated.h"

#include <gtest/gtest.h>

#include <map>
#include <set>

namespace zk::explain {
namespace {

// Returns the messages in an example of the pattern.
std::vector<Match> matchesOf(const Pattern& pattern) {
    const std::map<std::string, std::string> values{{"{state}", "LOOKING"},    {"{peerState}", "LOOKING"},
                                                    {"{address}", "zk2:3888"}, {"{name}", "zk2"},
                                                    {"{*}", "text "},          {"{alone}", ""}};
    std::string example(pattern.text);
    for (std::size_t at = example.find('{'); at != std::string::npos; at = example.find('{')) {
        const std::string placeholder = example.substr(at, example.find('}') + 1 - at);
        example.replace(at, placeholder.size(), values.contains(placeholder) ? values.at(placeholder) : "2");
    }

    std::vector<Match> matches;
    findMessages(example, matches);
    return matches;
}

TEST(LogMessages, NoRowIsHiddenByARowOfAnotherKind) {
    for (const Pattern& pattern : patterns()) {
        const std::vector<Match> matches = matchesOf(pattern);
        ASSERT_FALSE(matches.empty()) << pattern.text;
        EXPECT_EQ(matches.front().message.kind, pattern.meaning.kind) << pattern.text;
    }
}

TEST(LogMessages, ARowAboutAnotherServerCapturesItsId) {
    const std::set<Kind> kinds{Kind::VoteReceived,       Kind::VoteSent,      Kind::AwaitingCallback,
                               Kind::ElectionDialFailed, Kind::ChannelBroken, Kind::UnknownPeer};
    for (const Pattern& pattern : patterns()) {
        if (!kinds.contains(pattern.meaning.kind)) continue;
        EXPECT_NE(pattern.text.find("{peer}"), std::string_view::npos) << pattern.text;
    }
}

TEST(LogMessages, EachProblemHasACauseThatTheManualLists) {
    for (const Pattern& pattern : patterns()) {
        if (pattern.meaning.kind <= Kind::NotServing || pattern.meaning.kind == Kind::Connected) continue;

        // Some messages show a problem only together with a failure.
        Entry entry{pattern.meaning};
        entry.failure = Failure::Tls;
        entry.peer = 2;

        const std::optional<Cause> cause = causeOf({}, entry, entry.peer);
        ASSERT_TRUE(cause) << "causes.cpp has no case for: " << pattern.text;
        for (const char* page : {"logs.md", "zh_CN/logs.md"})
            EXPECT_NE(zk::test::manualText(page).find('`' + std::string(cause->id) + '`'), std::string::npos)
                << page << " lacks " << cause->id;
    }
}

} // namespace
} // namespace zk::explain
