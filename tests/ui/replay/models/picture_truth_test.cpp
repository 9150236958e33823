// Compares every value, zxid, epoch and colour of the overview with the servers' true state, after random
// actions. VIV_SEEDS and VIV_FIRST_SEED select the seeds. If VIV_PICTURES names a directory, the frames are
// saved there.
#include "ensemble/scriptable.h"
#include "local/lab.h"
#include "tests/seeds.h"
#include "tests/ui/classroom/views/simulated_classroom.h"
#include "tests/ui/diagram/models/drawn_texts.h"
#include "tests/ui/replay/models/live_slide_truth.h"
#include "ui/bridge/session.h"
#include "ui/bridge/text.h"
#include "ui/diagram/models/diagram.h"
#include "ui/diagram/models/frame_painter.h"

#include <QImage>
#include <QPainter>
#include <QSignalSpy>

#include <algorithm>
#include <future>
#include <iostream>
#include <map>
#include <random>
#include <set>
#include <string>
#include <vector>

namespace viv::test::picture_truth_test {
namespace {

using Verb = ClassroomEnsemble::Verb;
using zk::ensemble::ServerView;
using zk::trace::ServerState;
using Texts = std::set<std::string>;

constexpr QSizeF kProjector(1040, 542), kPhone(540, 920);

Frame overviewOf(const Recording& recording, QSizeF size = kProjector) {
    return layOutDiagram({.recording = recording, .moment = recording.end(), .view = View::Overview}, size);
}

// Returns the solid values or the notes next to a server.
Texts rowsOf(const Frame& frame, const char* kind, Sid sid) {
    Texts texts;
    for (const FrameItem& item : frame.items)
        if (item.key.startsWith(QStringLiteral("%1:%2:").arg(QLatin1String(kind)).arg(sid)) &&
            item.shapes.front().stroke.dash != Stroke::Dash::Dashed)
            texts.insert(item.shapes.back().text.toStdString());
    return texts;
}

void save(const Frame& frame, const QString& name) {
    const QString directory = qEnvironmentVariable("VIV_PICTURES");
    if (directory.isEmpty()) return;
    QImage image(frame.size.toSize(), QImage::Format_RGB32);
    QPainter painter(&image);
    paintFrame(painter, frame, lightTheme());
    painter.end();
    image.save(QStringLiteral("%1/overview-%2-%3.png").arg(directory, name).arg(image.width()));
}

void expectNoOverlap(const Frame& frame) {
    std::vector<const FrameItem*> solid;
    for (const FrameItem& item : frame.items) {
        if (item.role == FrameItem::Role::Background || item.role == FrameItem::Role::Link) continue;
        EXPECT_TRUE(QRectF({}, frame.size).contains(item.bounds)) << item.key.toStdString();
        for (const FrameItem* const other : solid)
            EXPECT_FALSE(item.bounds.adjusted(1, 1, -1, -1).intersects(other->bounds))
                << item.key.toStdString() << " overlaps " << other->key.toStdString();
        solid.push_back(&item);
    }
}

zk::client::Options optionsFor(const ServerView& server) {
    zk::client::Options options;
    options.connect.servers = {{server.host, server.clientPort}};
    return options;
}

// A student who acts at random, and waits for the ensemble to settle after each action.
class RandomStudent : public SimulatedClassroom {
  public:
    RandomStudent(int servers, unsigned seed) : SimulatedClassroom(servers), random_(seed) {
        ensemble.actOnAll(Verb::Start);
        wait();
    }

    void act() {
        const std::vector<ServerView> servers = opened.ensemble->view().servers;
        const ServerView& server = servers[random_() % servers.size()];
        const bool runs = zk::ensemble::isRunning(server.state);
        const auto choice = random_() % 10;
        history += std::to_string(choice) + "@" + std::to_string(server.sid) + " ";
        if (!runs && choice == 0) {
            ensemble.act(Verb::Wipe, server.sid);
            trees_.erase(server.sid);
        } else if (!runs) {
            ensemble.act(Verb::Start, server.sid);
        } else if (choice < 2) {
            ensemble.act(Verb::Crash, server.sid);
        } else if (choice < 4 && !ensemble.cuts().empty()) {
            ensemble.healAll();
        } else if (choice < 4) {
            ensemble.partitionAndWrite({server.sid, servers.back().sid});
        } else if (choice < 7 || !server.serving) {
            ensemble.writeAt(server.sid);
        } else {
            writeAsAnotherClient(server, choice);
        }
        wait();
    }

    // Returns the number of values that were compared.
    std::size_t check(const Frame& frame) {
        std::size_t compared = 0;
        for (const ServerView& server : opened.ensemble->view().servers) {
            SCOPED_TRACE("server " + std::to_string(server.sid));
            const auto status = statusOf(server.sid);
            std::optional<Sid> supported = status ? status->leader : std::nullopt;
            if (server.state == ServerState::Leading) supported = server.sid;
            if (server.state == ServerState::Looking) supported = candidateOnBadge(frame, server.sid);
            EXPECT_EQ(checkDisc(frame, server.sid, server.state, supported), "");

            // A server that does not serve has committed nothing since it last did.
            if (server.serving) trees_[server.sid] = treeOf(server.sid);
            const Texts &tree = trees_[server.sid], drawn = rowsOf(frame, "value", server.sid);
            const Texts notes = rowsOf(frame, "note", server.sid);
            const bool isAbridged =
                std::ranges::any_of(notes, [](const std::string& note) { return note.ends_with("more"); });
            EXPECT_TRUE(isAbridged ? std::ranges::includes(tree, drawn) : tree == drawn)
                << testing::PrintToString(drawn) << " instead of " << testing::PrintToString(tree);
            compared += drawn.size();

            // Until its first write, a serving server reports the start of its epoch instead of its log's
            // end.
            const zk::Zxid zxid = status ? status->zxid : server.zxid;
            if (zxid.counter() > 0) lastWrites_[server.sid] = zxid;
            const auto shows = [&notes](zk::Zxid each) {
                return notes.contains("zxid " + zxidText(each).toStdString());
            };
            const auto isShown = [&](const auto& each) { return shows(each.second); };
            EXPECT_TRUE(shows(zxid) ||
                        (zxid.counter() == 0 && (shows({}) || std::ranges::any_of(lastWrites_, isShown))))
                << testing::PrintToString(notes) << " instead of " << zxidText(zxid).toStdString();
            EXPECT_TRUE(notes.contains("epoch " + std::to_string(status ? status->epoch : server.epoch)))
                << testing::PrintToString(notes);
        }
        return compared;
    }

    std::string history;

  private:
    void wait() {
        for (int each = 0; each < 4; ++each) {
            settle();
            go(std::chrono::duration<double, std::milli>(live.time().time_since_epoch()).count() + 16000);
        }
    }

    // Deletes /x, creates a znode that ends with its session, or writes more than a log lists.
    void writeAsAnotherClient(const ServerView& server, unsigned long choice) {
        Session session(*opened.dialer, optionsFor(server));
        settle();
        session.use([choice](zk::client::Client& client) {
            using zk::jute::CreateMode;
            const auto ignore = [](const auto&) {};
            if (choice == 7) return client.remove("/x", -1, ignore);

            client.create("/y", "0", zk::jute::openAcl(),
                          choice == 8 ? CreateMode::Ephemeral : CreateMode::Persistent, ignore);
            for (int value = 1; value <= 30; ++value)
                client.setData("/y", std::to_string(value), -1, ignore);
        });
        settle();
    }

    std::optional<zk::admin::NodeStatus> statusOf(Sid sid) const {
        std::promise<std::optional<zk::admin::NodeStatus>> status;
        opened.ensemble->status(sid, [&status](const auto& own) { status.set_value(own); });
        return status.get_future().get();
    }

    Texts treeOf(Sid sid) const {
        std::promise<zk::ensemble::Scriptable::Znodes> tree;
        dynamic_cast<zk::ensemble::Scriptable&>(*opened.ensemble).readTree(sid, [&tree](const auto& znodes) {
            tree.set_value(znodes);
        });
        const zk::ensemble::Scriptable::Znodes znodes = tree.get_future().get();
        Texts texts;
        for (const auto& znode : znodes.value())
            texts.insert(znode.path.substr(1) + " = " + znode.value);
        return texts;
    }

    std::mt19937 random_;
    std::map<Sid, Texts> trees_;
    std::map<Sid, zk::Zxid> lastWrites_;
};

TEST(PictureTruth, HoldsAfterRandomActions) {
    std::size_t compared = 0;
    for (const unsigned seed : zk::test::SeedRange(3)) {
        RandomStudent student(3 + int(seed % 3), seed);
        for (int action = 0; action < 20 && !HasFailure(); ++action) {
            student.act();
            SCOPED_TRACE("seed " + std::to_string(seed) + ": " + student.history);
            for (const QSizeF size : {kProjector, kPhone}) {
                const Frame frame = overviewOf(student.ensemble.recording(), size);
                save(frame, QStringLiteral("%1-%2").arg(seed).arg(action));
                expectNoOverlap(frame);
                compared += student.check(frame);
            }
        }
    }
    std::cout << compared << " values compared\n";
    EXPECT_GT(compared, 0U);
}

TEST(PictureTruth, AWriteStaysInTheOverviewAndIsSolidOnlyAfterItsCommit) {
    for (const int servers : {3, 5}) {
        RandomStudent student(servers, 1);
        student.ensemble.writeAt(1);
        student.settle();
        student.go(100'000);

        const Recording& recording = student.ensemble.recording();
        const Replay& write = *recording.replays().back();
        std::string stages;
        for (const ReplayStep& step : write.steps) {
            DiagramInput input{.recording = recording, .moment = step.until, .replay = &write, .step = &step};
            const QString name = QStringLiteral("write%1-%2").arg(servers).arg(int(step.kind));
            save(layOutDiagram(input, kProjector), name + QLatin1String("-panel"));
            input.view = View::Overview;
            const Frame frame = layOutDiagram(input, kProjector);
            save(frame, name);
            expectNoOverlap(frame);

            const bool isStored = !drawnTexts(frame, QStringLiteral("value:%1:0").arg(servers)).isEmpty();
            const char* const stored = isStored ? "dashed " : "none ";
            stages += rowsOf(frame, "value", servers) == Texts{"x = 1"} ? "solid " : stored;
        }
        EXPECT_EQ(stages, "none none none dashed solid solid ");
    }
}

TEST(PictureTruth, ALabShowsWhatAnyClientWritesToXAndKeepsOtherData) {
    const auto opened = zk::local::openReal({.servers = 3, .tickTimeMs = 500});
    ASSERT_TRUE(opened) << opened.error().message();
    LiveEnsemble live(opened->ensemble, false);
    ClassroomEnsemble ensemble(live, opened->dialer);
    const auto waitFor = [&](const auto& condition) {
        return QTest::qWaitFor(
            [&] {
                live.look();
                ensemble.sample();
                return condition();
            },
            kPatienceMs);
    };
    const auto shows = [&](const Texts& values) {
        return waitFor([&] {
            const Frame frame = overviewOf(ensemble.recording());
            return std::ranges::all_of(std::vector{1, 2, 3},
                                       [&](Sid sid) { return rowsOf(frame, "value", sid) == values; });
        });
    };
    ensemble.actOnAll(Verb::Start);
    ASSERT_TRUE(waitFor([&] { return std::ranges::all_of(live.view().servers, &ServerView::serving); }));
    Session other(*opened->dialer, optionsFor(live.view().servers.front()));
    ensemble.setClient(&other);
    ASSERT_TRUE(waitFor([&] { return other.connected(); }));
    const auto set = [&other](const char* value) {
        other.use(
            [value](zk::client::Client& client) { client.setData("/x", value, -1, [](const auto&) {}); });
    };

    ensemble.writeAt(2);
    ASSERT_TRUE(shows({"x = 1"}));
    set("41");
    ASSERT_TRUE(shows({"x = 41"}));
    ensemble.writeAt(1);
    ASSERT_TRUE(shows({"x = 42"}));
    const Frame slide = layOutDiagram(
        {.recording = ensemble.recording(), .moment = ensemble.recording().end(), .showsChart = true},
        kProjector);
    save(slide, QStringLiteral("lab"));
    EXPECT_EQ(rowsOf(slide, "note", 2), Texts{"epoch " + std::to_string(live.view().servers[1].epoch)});

    set("a secret");
    ASSERT_TRUE(shows({"x = ?"}));
    QSignalSpy refused(&ensemble, &ClassroomEnsemble::actionFailed);
    ensemble.writeAt(1);
    ASSERT_TRUE(waitFor([&] { return refused.count() == 1; }));
    EXPECT_EQ(ensemble.recording().writes().size(), 2U);

    other.use([](zk::client::Client& client) { client.remove("/x", -1, [](const auto&) {}); });
    EXPECT_TRUE(shows({}));
}

} // namespace
} // namespace viv::test::picture_truth_test
