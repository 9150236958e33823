// Tests the Logs, Timeline and Clients panels. If VIV_PICTURES names a directory, each frame is saved there.
#include "tests/ui/classroom/views/staging.h"

#include "lesson/reader.h"
#include "ui/classroom/models/diagram_panels.h"
#include "ui/classroom/models/frame_painter.h"
#include "ui/classroom/models/lesson_play.h"
#include "ui/classroom/models/slide.h"

#include <QDir>
#include <QImage>
#include <QPainter>
#include <QSet>

#include <algorithm>
#include <chrono>

namespace viv::test {
namespace {

using PanelRole = FrameItem::Role;
using DrawPanel = void (*)(Canvas&, const DiagramInput&, const QRectF&);
using zk::jute::PacketType;
using zk::trace::ServerState;

constexpr QSizeF kProjectorPanel(620, 490), kNarrowPanel(450, 464), kWideClients(1216, 490),
    kPhoneClients(508, 744);

// One panel, drawn by itself. The constructor checks the rules that apply to every frame.
class DrawnPanel {
  public:
    DrawnPanel(DrawPanel draw, const DiagramInput& input, QSizeF size) {
        Canvas canvas(size + QSizeF(16, 16));
        const QRectF area(QPointF(8, 8), size);
        draw(canvas, input, area);
        frame = canvas.take();
        save();
        checkItems(area.adjusted(-0.5, -0.5, 0.5, 0.5));
        checkTexts();
    }

    const FrameItem* find(const std::string& key) const {
        const auto found = std::ranges::find(frame.items, QString::fromStdString(key), &FrameItem::key);
        return found == frame.items.end() ? nullptr : &*found;
    }
    FrameItem item(const std::string& key) const {
        EXPECT_NE(find(key), nullptr) << key;
        return find(key) != nullptr ? *find(key) : FrameItem{.shapes = {Shape()}};
    }
    // Returns the texts of an item, separated by "|".
    static std::string textOf(const FrameItem& of) {
        QStringList texts;
        for (const Shape& shape : of.shapes)
            if (shape.kind == Shape::Kind::Text) texts += shape.text;
        return texts.join(u'|').toStdString();
    }
    std::string textOf(const std::string& key) const { return textOf(item(key)); }
    bool shows(const std::string& text) const {
        return std::ranges::any_of(
            frame.items, [&](const FrameItem& each) { return textOf(each).find(text) != std::string::npos; });
    }
    // Returns the first word of each message's label, from top to bottom.
    std::string messages() const {
        QStringList names;
        for (const FrameItem& each : frame.items)
            if (each.role == PanelRole::Message)
                names += QString::fromStdString(textOf(each)).section(u' ', 0, 0);
        return names.join(u' ').toStdString();
    }

    Frame frame;

  private:
    static bool overlap(const QRectF& one, const QRectF& other) {
        return one.adjusted(0.1, 0.1, -0.1, -0.1).intersects(other);
    }

    void checkItems(const QRectF& area) const {
        QSet<QString> keys;
        std::vector<const FrameItem*> solid;
        for (const FrameItem& each : frame.items) {
            EXPECT_TRUE(area.contains(each.bounds.topLeft()) && area.contains(each.bounds.bottomRight()))
                << each.key.toStdString() << textOf(each);
            EXPECT_FALSE(!each.key.isEmpty() && keys.contains(each.key)) << each.key.toStdString();
            keys.insert(each.key);
            if (each.role == PanelRole::Background || each.role == PanelRole::Link) continue;
            for (const FrameItem* const other : solid)
                EXPECT_FALSE(overlap(each.bounds, other->bounds))
                    << textOf(each) << " and " << textOf(*other);
            solid.push_back(&each);
        }
    }
    void checkTexts() const {
        for (const FrameItem& each : frame.items) {
            std::vector<QRectF> texts;
            for (const Shape& shape : each.shapes) {
                if (shape.kind != Shape::Kind::Text) continue;
                EXPECT_GE(shape.style.size, kSmallestText);
                const Shape& box = each.shapes.front();
                const bool boxed = box.kind == Shape::Kind::Box && each.role != PanelRole::Label;
                EXPECT_TRUE(!boxed || box.box.contains(shape.box)) << textOf(each);
                for (const QRectF& other : texts)
                    EXPECT_FALSE(overlap(shape.box, other)) << textOf(each);
                texts.push_back(shape.box);
            }
        }
    }
    void save() const {
        static int count = 0;
        const QString directory = qEnvironmentVariable("VIV_PICTURES");
        if (directory.isEmpty()) return;
        QImage image(frame.size.toSize(), QImage::Format_RGB32);
        QPainter painter(&image);
        paintFrame(painter, frame, ++count % 3 == 0 ? darkTheme() : lightTheme());
        const char* const test = testing::UnitTest::GetInstance()->current_test_info()->name();
        image.save(QDir(directory).filePath(
            QStringLiteral("panel-%1-%2.png").arg(count, 3, 10, QChar(u'0')).arg(QLatin1String(test))));
    }
};

// Runs a lesson on simulated servers, and stops at the end of a step.
class PanelLesson {
  public:
    PanelLesson(int servers, int observers, const std::string& steps)
        : staging_(servers, observers, StagedEnsemble::Time::Led),
          play_(lessonOf(servers, observers, steps), staging_.staged, staging_.opened) {}

    DiagramInput endOf(std::size_t step) {
        const auto wait = [this] { return QTest::qWaitFor([this] { return !play_.isBusy(); }, kPatienceMs); };
        for (int press = 0; press < 20 && wait() && !(play_.step() == step && play_.isOver()); ++press)
            play_.goOn();
        EXPECT_TRUE(play_.step() == step && play_.isOver());
        staging_.settle();
        EXPECT_TRUE(play_.problem().empty());
        return diagramInputOf(staging_.staged, &play_);
    }

  private:
    static zk::lesson::Lesson lessonOf(int servers, int observers, const std::string& steps) {
        const auto read = zk::lesson::read("title: T\nservers: " + std::to_string(servers) + "\nobservers: " +
                                           std::to_string(observers) + "\nsteps:\n" + steps);
        EXPECT_TRUE(read.faults.empty());
        return read.lesson;
    }

    Staging staging_;
    LessonPlay play_;
};

// A recording whose events the test writes, one millisecond apart. The last server leads in epoch 1.
class PanelRecording {
  public:
    explicit PanelRecording(int servers, bool polled = false) {
        std::vector<zk::ensemble::ServerView> views(std::size_t(servers), zk::ensemble::ServerView{});
        Sid sid = 0;
        for (zk::ensemble::ServerView& view : views) {
            view.sid = ++sid;
            view.state = sid == servers ? ServerState::Leading : ServerState::Following;
            view.serving = true;
            view.epoch = 1;
            view.inferred = polled;
        }
        recording.begin(views, {});
    }
    void add(Sid server, zk::trace::What what) {
        now += std::chrono::milliseconds(1);
        recording.take({{now, {}, server, std::move(what)}});
    }
    void send(Sid from, Sid to, PacketType type, zk::Zxid zxid) {
        add(from, zk::trace::PacketSent{to, type, zxid});
        add(to, zk::trace::PacketReceived{from, type, zxid});
    }
    DiagramInput input() const { return {.recording = recording, .moment = now}; }

    Recording recording;
    Instant now{};
};

std::string panelEntryKey(Sid sid, std::int64_t epoch, std::uint32_t counter) {
    return "entry:" + std::to_string(sid) + ":" + std::to_string(zk::Zxid(epoch, counter).value);
}

// --- Logs ---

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
        EXPECT_EQ(snap.textOf(panelEntryKey(1, 1, 2)), "1·2|/b");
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
        for (const QSizeF size : {kProjectorPanel, leastLogsSize(input)}) {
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

// --- Timeline ---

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
        for (const QSizeF size : {kProjectorPanel, kNarrowPanel, leastTimelineSize(input)}) {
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
    made.recording.reach(made.now);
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

// --- Clients ---

// Returns a queue for a lock. The first znode was just deleted, and all other clients were watching it.
DiagramInput panelHerd(const PanelRecording& made, int clients, int children) {
    DiagramInput input = made.input();
    input.clean = true;
    input.moment = Staging::at(10);
    zk::lesson::ClientScene& scene = input.clients;
    scene.znodes.push_back({"/lock", "", true, false, "", {}});
    for (int index = 0; index < children; ++index) {
        const std::string number = std::to_string(10000000000LL + index).substr(1),
                          owner(1, char('A' + index % 26));
        (index == 0 ? scene.deleted : scene.znodes)
            .push_back({"/lock/n-" + number, owner, true, true, owner, {}});
    }
    for (int index = 0; index < clients; ++index) {
        zk::lesson::SceneClient client;
        client.name = std::string(1, char('A' + index));
        client.state = zk::lesson::SceneClient::State::Connected;
        client.server = 1 + index % 3;
        client.command = "create -e -s /lock/n- " + client.name;
        client.response = "Created /lock/n-000000000" + std::to_string(index);
        if (index > 0)
            scene.notifications.push_back(
                {client.name, "/lock/n-0000000000", "NodeDeleted", Staging::at(1), Staging::at(2)});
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
    for (const QSizeF size : {kWideClients, kPhoneClients, leastClientsSize(false), leastClientsSize(true)}) {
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
        input.moment = Staging::at(ms);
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
    EXPECT_TRUE(after.textOf("client:A").starts_with("A|disconnected|session expires in"))
        << after.textOf("client:A");
    EXPECT_TRUE(after.shows("session timeout") && after.shows("server 1 CRASHED"));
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
