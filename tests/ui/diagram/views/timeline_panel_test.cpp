// Tests the Timeline panel of the classroom's diagram.
#include "tests/ui/diagram/views/drawn_panel.h"

namespace viv::test {
namespace {

using zk::jute::PacketType;

TEST(TimelinePanel, ShowsAJoinAndAWriteInProtocolOrder) {
    PanelLesson lesson(3, 0,
                       "- {title: S, do: [start 2 3, 'A@2: ls /'], until: 2 and 3 serve}\n"
                       "- {title: S, do: start 1, until: 1 is FOLLOWING}\n"
                       "- {title: S, until: [all serve, 50 ms have passed]}\n"
                       "- {title: S, do: 'A: create /a', until: all have committed /a}\n");
    const DrawnPanel start(drawTimeline, lesson.endOf(0), kProjectorPanel);
    const DrawnPanel vote(drawTimeline, lesson.endOf(1), kProjectorPanel);
    EXPECT_TRUE(vote.shows("LOOKING") && vote.shows("FOLLOWING") && vote.shows("VOTE"));

    const DiagramInput joined = lesson.endOf(2);
    for (const QSizeF size : {kProjectorPanel, kNarrowPanel}) {
        const std::string names = DrawnPanel(drawTimeline, joined, size).messages();
        std::size_t at = 0;
        for (const char* const name :
             {"FOLLOWERINFO", "LEADERINFO", "ACKEPOCH", "NEWLEADER", " ACK ", "UPTODATE"}) {
            at = names.find(name, at);
            ASSERT_NE(at, std::string::npos) << name << " in " << names;
        }
    }

    DiagramInput written = lesson.endOf(3);
    const DrawnPanel write(drawTimeline, written, kProjectorPanel);
    EXPECT_TRUE(write.messages().starts_with("REQUEST PROPOSAL ACK")) << write.messages();
    EXPECT_TRUE(write.shows("COMMIT 1·2"));
    EXPECT_TRUE(write.frame.description.contains(QStringLiteral("Server 2 sends REQUEST to server 3.")));

    const auto request = std::ranges::find(write.frame.items, PanelRole::Message, &FrameItem::role);
    ASSERT_NE(request, write.frame.items.end());
    written.moment = written.recording.messages().at(request->index.value()).sent;
    EXPECT_EQ(DrawnPanel(drawTimeline, written, kProjectorPanel).messages(), "REQUEST")
        << "the future is hidden";
}

TEST(TimelinePanel, CombinesTheMessagesOfAWholeElection) {
    for (const auto& [voters, observers] : {std::pair(3, 0), std::pair(5, 0), std::pair(9, 3)}) {
        PanelLesson lesson(voters, observers, "- {title: S, do: start all, until: all serve}\n");
        DiagramInput input = lesson.endOf(0);
        input.caption = QStringLiteral("FOLLOWERINFO comes after the last VOTE.");
        for (const QSizeF size : {kProjectorPanel, kNarrowPanel, minimumTimelineSize(input)}) {
            const DrawnPanel panel(drawTimeline, input, size);
            EXPECT_TRUE(panel.shows("VOTE") && panel.shows("FOLLOWERINFO")) << panel.messages();
            if (voters > 5 || size != kProjectorPanel) continue;
            EXPECT_TRUE(panel.shows("LEADERINFO") && panel.shows("UPTODATE")) << panel.messages();
            EXPECT_TRUE(panel.shows("ms later"));
        }
    }
}

TEST(TimelinePanel, DistinguishesMessagesInFlightFromLostOnes) {
    PanelRecording made(3);
    made.add(3, zk::trace::PacketSent{1, PacketType::Proposal, {1, 1}});
    const auto dash = [&made] {
        return DrawnPanel(drawTimeline, made.input(), kProjectorPanel)
            .item("timeline:arrow:0")
            .shapes.front()
            .stroke.dash;
    };
    EXPECT_EQ(dash(), Stroke::Dash::Dotted);
    made.now += std::chrono::seconds(2);
    made.recording.extendTo(made.now);
    EXPECT_EQ(dash(), Stroke::Dash::Dashed);
    EXPECT_TRUE(DrawnPanel(drawTimeline, made.input(), kProjectorPanel).shows("2.000 s later"));
}

TEST(TimelinePanel, CountsWhatDoesNotFitAndKeepsTheNamedMessage) {
    PanelRecording made(3);
    made.send(3, 1, PacketType::Trunc, {1, 1});
    for (std::uint32_t counter = 2; counter < 30; ++counter) {
        made.now += std::chrono::seconds(1);
        made.send(3, 1, PacketType::Proposal, {1, counter});
    }
    DiagramInput input = made.input();
    EXPECT_FALSE(DrawnPanel(drawTimeline, input, kProjectorPanel).shows("TRUNC"));
    input.messages = {"TRUNC"};
    const DrawnPanel panel(drawTimeline, input, kProjectorPanel);
    EXPECT_TRUE(
        panel.frame.description.startsWith(QStringLiteral("Server 3 sends TRUNC 1·1 to server 1. Server 3")));
    EXPECT_TRUE(panel.shows("TRUNC 1·1") && panel.shows("PROPOSAL 1·29") &&
                panel.shows("messages not shown"));
}

} // namespace
} // namespace viv::test
