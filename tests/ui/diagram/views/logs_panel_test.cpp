// Tests the Logs panel of the classroom's diagram.
#include "tests/ui/diagram/views/drawn_panel.h"

namespace viv::test {
namespace {

using zk::jute::PacketType;
using zk::trace::ServerState;

std::string panelEntryKey(Sid sid, std::int64_t epoch, std::uint32_t counter) {
    return "entry:" + std::to_string(sid) + ":" + std::to_string(zk::Zxid(epoch, counter).value);
}

TEST(LogsPanel, ShowsAnEntryFromItsProposalToItsTruncation) {
    PanelLesson lesson(
        3, 0,
        "- {title: S, do: [start all, 'A@3: create /a'], until: all have committed /a}\n"
        "- {title: S, do: [split 3, 'A: create /half'], until: 3 has logged /half}\n"
        "- {title: S, do: crash 3, until: [2 is LEADING, 1 and 2 serve, epoch is 2], within: 60 s}\n"
        "- {title: S, do: ['B@2: create /new'], until: 1 and 2 have committed /new}\n"
        "- {title: S, do: [heal all, start 3], until: 2 has sent TRUNC to 3}\n"
        "- {title: S, until: [3 serves, all have the same log]}\n"
        "- {title: S, do: 'B: set /new 1', until: all have the same log}\n");
    const std::string half = panelEntryKey(3, 1, 3);
    const DrawnPanel proposed(drawLogs, lesson.endOf(1), kProjectorPanel);
    EXPECT_EQ(proposed.textOf(panelEntryKey(1, 1, 1)), "1·1|session A");
    EXPECT_EQ(proposed.textOf(half), "1·3|/half");
    EXPECT_EQ(proposed.find(panelEntryKey(1, 1, 3)), nullptr);
    EXPECT_EQ(proposed.item(half).shapes.front().stroke.dash, Stroke::Dash::Dashed);
    EXPECT_EQ(proposed.item(panelEntryKey(3, 1, 2)).shapes.front().stroke.dash, Stroke::Dash::Solid);
    EXPECT_TRUE(proposed.frame.description.contains(QStringLiteral("1·3 /half (logged, not committed)")));

    const DrawnPanel pending(drawLogs, lesson.endOf(4), kProjectorPanel);
    EXPECT_TRUE(pending.shows("to be removed"));
    EXPECT_LT(pending.item("log:3:cut").bounds.right(), pending.item(half).bounds.left());
    const FrameItem newer = pending.item(panelEntryKey(2, 2, 1));
    EXPECT_EQ(newer.bounds.left(), pending.item(half).bounds.left()) << "diverging entries share a column";
    EXPECT_NE(newer.shapes.front().fill, pending.item(panelEntryKey(2, 1, 2)).shapes.front().fill);
    EXPECT_EQ(pending.textOf("log:3"), "3|epoch 1");
    EXPECT_EQ(pending.textOf("log:2"), "2|epoch 2");

    const DrawnPanel removed(drawLogs, lesson.endOf(5), kProjectorPanel);
    EXPECT_TRUE(removed.shows("removed") && !removed.shows("to be removed"));
    EXPECT_TRUE(removed.shows("added"));
    EXPECT_EQ(removed.textOf(half), "1·3|/half");
    EXPECT_DOUBLE_EQ(removed.item(panelEntryKey(3, 2, 2)).bounds.center().x(),
                     removed.item(panelEntryKey(1, 2, 2)).bounds.center().x());

    const DrawnPanel later(drawLogs, lesson.endOf(6), kProjectorPanel);
    EXPECT_EQ(later.find(half), nullptr);
    EXPECT_FALSE(later.shows("removed") || later.shows("added"));
    EXPECT_TRUE(later.shows("set /new"));
}

TEST(LogsPanel, MarksWhatADiffOrASnapshotBrought) {
    PanelLesson lesson(
        3, 0,
        "- {title: S, do: [start all, 'A@3: create /a'], until: all have committed /a}\n"
        "- {title: S, do: [stop 1, 'A: create /b', start 1], until: [1 serves, all have the same log]}\n");
    const DrawnPanel diff(drawLogs, lesson.endOf(1), kProjectorPanel);
    EXPECT_TRUE(diff.shows("added by DIFF"));
    const auto outline = [&diff](const std::string& key) {
        return diff.item(key).shapes.front().stroke.width;
    };
    EXPECT_GT(outline(panelEntryKey(1, 1, 3)), outline(panelEntryKey(1, 1, 2)));

    for (const int servers : {3, 9}) {
        PanelRecording made(servers);
        made.add(servers, zk::trace::Logged{{1, 1}, "create", "/a", 0});
        made.add(servers, zk::trace::Logged{{1, 2}, "create", "/b", 0});
        made.add(1, zk::trace::StateChanged{ServerState::Following, {}, 0, {}});
        made.send(servers, 1, PacketType::Snap, {1, 2});
        EXPECT_EQ(DrawnPanel(drawLogs, made.input(), kProjectorPanel).shows("to be replaced by SNAP"),
                  servers == 3);
        made.add(1, zk::trace::SnapshotTaken{{1, 2}});
        const DrawnPanel snap(drawLogs, made.input(), kProjectorPanel);
        EXPECT_TRUE(snap.shows("replaced by SNAP") && !snap.shows("to be"));
        EXPECT_EQ(snap.textOf(panelEntryKey(1, 1, 2)), "snapshot up to 1·2");
    }
}

TEST(LogsPanel, KeepsTheNewestEntryAndThoseThatTheCaptionNames) {
    for (const int servers : {1, 3, 5, 7, 9, 12}) {
        PanelRecording made(servers);
        for (std::uint32_t counter = 1; counter <= 20; ++counter)
            for (Sid sid = 1; sid <= servers; ++sid)
                made.add(sid, zk::trace::Logged{{1, counter}, "create", "/n" + std::to_string(counter), 0});
        made.add(servers, zk::trace::Committed{{1, 19}});
        DiagramInput input = made.input();
        input.caption = QStringLiteral("Look at /n2.");
        for (const QSizeF size : {kProjectorPanel, minimumLogsSize(input)}) {
            const DrawnPanel panel(drawLogs, input, size);
            EXPECT_EQ(panel.textOf(panelEntryKey(servers, 1, 2)), "1·2|/n2");
            EXPECT_EQ(panel.textOf(panelEntryKey(1, 1, 20)), "1·20|/n20");
            EXPECT_EQ(panel.find(panelEntryKey(1, 1, 10)), nullptr);
            EXPECT_NE(panel.find("log:1:more:0"), nullptr);
        }
    }
}

TEST(LogsPanel, HandlesEmptyUnusualAndUnreportedLogs) {
    PanelRecording made(3);
    EXPECT_TRUE(DrawnPanel(drawLogs, made.input(), kProjectorPanel).shows("empty log"));
    made.add(1, zk::trace::Logged{{1, 1}, "frobnicate", "/" + std::string(99, 'x'), 0});
    EXPECT_TRUE(DrawnPanel(drawLogs, made.input(), kNarrowPanel).shows("frobnicate"));
    made.add(2,
             zk::trace::Logged{{2000000000, 4000000000}, "create", "/a/very/long/path/to/a/znode/leaf", 0});
    EXPECT_TRUE(DrawnPanel(drawLogs, made.input(), kProjectorPanel).shows("2000000000·4000000000|leaf"));

    const PanelRecording polled(3, true);
    const DrawnPanel unknown(drawLogs, polled.input(), kProjectorPanel);
    EXPECT_TRUE(
        unknown.frame.description.startsWith(QStringLiteral("These servers do not report their logs.")));
}

} // namespace
} // namespace viv::test
