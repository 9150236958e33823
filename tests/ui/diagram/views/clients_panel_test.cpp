// Tests the Clients panel of the classroom's diagram.
#include "tests/ui/diagram/views/drawn_panel.h"

namespace viv::test {
namespace {

constexpr QSizeF kWideClients(1216, 490), kPhoneClients(508, 744);

// Returns a queue for a lock. The first znode was just deleted, and all other clients were watching it.
DiagramInput panelHerd(const PanelRecording& made, int clients, int children) {
    DiagramInput input = made.input();
    input.clean = true;
    input.moment = SimulatedClassroom::at(10);

    zk::lesson::ClientScene& scene = input.clients;
    scene.znodes.push_back({"/lock", "", true, false, "", {}});
    for (int index = 0; index < children; ++index) {
        const std::string number = std::to_string(10000000000LL + index).substr(1),
                          owner(1, char('A' + index % 26));
        auto& znodes = index == 0 ? scene.deleted : scene.znodes;
        znodes.push_back({"/lock/n-" + number, owner, true, true, owner, {}});
    }

    for (int index = 0; index < clients; ++index) {
        zk::lesson::SceneClient client;
        client.name = std::string(1, char('A' + index));
        client.state = zk::lesson::SceneClient::State::Connected;
        client.server = 1 + index % 3;
        client.command = "create -e -s /lock/n- " + client.name;
        client.response = "Created /lock/n-000000000" + std::to_string(index);
        if (index > 0)
            scene.notifications.push_back({client.name, "/lock/n-0000000000", "NodeDeleted",
                                           SimulatedClassroom::at(1), SimulatedClassroom::at(2)});
        scene.clients.push_back(client);
    }

    scene.clients.front().label = {"released the lock", ""};
    scene.watches.push_back({"A", "/lock", zk::lesson::SceneWatch::Kind::Children});
    return input;
}

TEST(ClientsPanel, FitsFourClientsSixZnodesAndAHerd) {
    const PanelRecording made(3);
    const DiagramInput input = panelHerd(made, 4, 5);
    for (const QSizeF size : {kWideClients, QSizeF(992, 538), QSizeF(868, 464), kPhoneClients}) {
        const DrawnPanel panel(drawClients, input, size);
        EXPECT_FALSE(panel.shows("not shown") || panel.shows("…")) << size.width();
        EXPECT_EQ(panel.messages(), "NodeDeleted NodeDeleted NodeDeleted child");
        for (const char* const text : {"released the lock", "notified", "on server 2",
                                       "Created /lock/n-0000000003", "ephemeral, owned by E", "deleted"})
            EXPECT_TRUE(panel.shows(text)) << text << " at " << size.width();
    }
    const DrawnPanel wide(drawClients, input, kWideClients);
    EXPECT_EQ(wide.textOf("client:D"),
              "D|on server 1|notified|create -e -s /lock/n- D|→\u00a0Created /lock/n-0000000003");
    EXPECT_TRUE(wide.frame.description.contains(QStringLiteral("Client A watches /lock (child watch).")));
}

TEST(ClientsPanel, MarksTheHolderOfALockUntilALaterStepRemovesTheMark) {
    PanelLesson lesson(3, 0,
                       "- {title: S, do: [start all, 'A: create -e /lock'], holders: A}\n"
                       "- {title: S, do: 'B: stat -w /lock'}\n"
                       "- {title: S, do: 'A: delete /lock', holders: []}\n");
    const auto hasPadlock = [](const FrameItem& card) {
        return std::ranges::count(card.shapes, Tint{Hue::Leading}, &Shape::fill) == 1;
    };
    const DrawnPanel held(drawClients, lesson.endOf(1), kWideClients);
    EXPECT_TRUE(hasPadlock(held.item("client:A")) && held.shows("holds the lock"));
    EXPECT_FALSE(hasPadlock(held.item("client:B")));
    EXPECT_FALSE(hasPadlock(DrawnPanel(drawClients, lesson.endOf(2), kWideClients).item("client:A")));
}

TEST(ClientsPanel, DropsWhatTheCaptionNamesLast) {
    const PanelRecording made(3);
    DiagramInput input = panelHerd(made, 12, 30);
    input.caption = QStringLiteral("Client L waits for n-0000000029.");
    for (const QSizeF size :
         {kWideClients, kPhoneClients, minimumClientsSize(false), minimumClientsSize(true)}) {
        const DrawnPanel panel(drawClients, input, size);
        EXPECT_NE(panel.find("client:L"), nullptr);
        EXPECT_NE(panel.find("znode:/lock/n-0000000029"), nullptr);
        EXPECT_TRUE(panel.shows("not shown"));
    }
}

TEST(ClientsPanel, ANotificationTravelsForTheShortestVisibleTime) {
    const PanelRecording made(3);
    DiagramInput input = panelHerd(made, 2, 2);
    input.clean = false;
    input.shortest = std::chrono::milliseconds(10);
    const std::string key = "notification:NodeDeleted:B:/lock/n-0000000000";
    const auto at = [&input](double ms) {
        input.moment = SimulatedClassroom::at(ms);
        return DrawnPanel(drawClients, input, kWideClients);
    };
    EXPECT_EQ(at(0.5).find(key), nullptr);
    const DrawnPanel early = at(3), late = at(9), arrived = at(11);
    EXPECT_GT(early.item(key).bounds.left(), late.item(key).bounds.left());
    EXPECT_FALSE(late.shows("notified"));
    EXPECT_TRUE(arrived.shows("notified") && arrived.shows("NodeDeleted"));
    input.reducedMotion = true;
    EXPECT_EQ(at(3).frame, at(9).frame);
}

TEST(ClientsPanel, ShowsAMissingZnodeAndASessionThatIsAboutToExpire) {
    PanelLesson lesson(
        3, 0,
        "- {title: S, do: [start all, 'A@1: create -e /me here', 'A: stat -w /alarm', 'B@2: stat /me']}\n"
        "- {title: S, do: crash 1, until: 1 s has passed}\n");
    DiagramInput input = lesson.endOf(0);
    input.caption = QStringLiteral("See the field ephemeralOwner.");
    const DrawnPanel before(drawClients, input, kWideClients);
    EXPECT_EQ(before.textOf("znode:/alarm"), "does not exist|/alarm");
    EXPECT_EQ(before.textOf("znode:/me"), "ephemeral, owned by A|/me|= here");
    EXPECT_TRUE(before.shows("exists watch") && before.shows("ephemeralOwner = 0x"));

    const DrawnPanel after(drawClients, lesson.endOf(1), kWideClients);
    EXPECT_TRUE(after.textOf("client:A").starts_with("A|disconnected|session may expire"))
        << after.textOf("client:A");
    EXPECT_TRUE(after.shows("server 1 CRASHED"));
}

TEST(ClientsPanel, ExplainsWhyItIsEmptyAndShortensLongTexts) {
    const PanelRecording made(12);
    EXPECT_TRUE(DrawnPanel(drawClients, made.input(), kPhoneClients).shows("No clients are connected."));

    DiagramInput input = panelHerd(made, 3, 3);
    const std::string text(5000, 'W');
    zk::lesson::SceneClient& client = input.clients.clients.front();
    client.name = "AVeryLongNameOfAClient";
    client.label.en = client.command = client.response = text;
    input.clients.znodes.push_back({"/" + std::string(200, 'x'), text, true, true, client.name, {}});
    for (const QSizeF size : {kWideClients, kPhoneClients})
        EXPECT_TRUE(DrawnPanel(drawClients, input, size).shows("…"));
}

TEST(PanelCaptions, MatchWholeWordsAndPaths) {
    EXPECT_TRUE(captionHasWord(QStringLiteral("ACKEPOCH, then ACK."), QStringLiteral("ACK")));
    EXPECT_TRUE(captionHasWord(QStringLiteral("发送ACK消息"), QStringLiteral("ACK")));
    EXPECT_FALSE(captionHasWord(QStringLiteral("ACKEPOCH"), QStringLiteral("ACK")));
    EXPECT_FALSE(captionHasWord(QStringLiteral("zxid 1·20"), QStringLiteral("1·2")));
    EXPECT_TRUE(captionHasPath(QStringLiteral("B owns n-1."), "/lock/n-1"));
    EXPECT_FALSE(captionHasPath(QStringLiteral("a server logs /app"), "/a"));
}

} // namespace
} // namespace viv::test
