// Tests how ClassroomEnsemble follows a live lab.
#include "base/rng.h"
#include "health/chart.h"
#include "recording/file.h"
#include "tests/seeds.h"
#include "tests/ui/diagram/models/drawn_texts.h"
#include "tests/ui/replay/models/live_slide_truth.h"
#include "tests/ui/support/fake_monitor.h"
#include "tests/ui/support/fakes.h"
#include "tests/ui/support/patience.h"
#include "trace/handover.h"
#include "ui/replay/models/classroom_ensemble.h"
#include "ui/replay/models/protocol_text.h"
#include "ui/replay/models/recorded_zxids.h"
#include "ui/slides/models/slide.h"

#include <algorithm>
#include <gtest/gtest.h>

#include <QRegularExpression>
#include <QTest>

namespace viv::test {
namespace {

using zk::trace::Committed;
using zk::trace::ServerState;
using zk::trace::StateChanged;

TEST(ClassroomEnsemble, RecordsTransactionsOnlyWhileItIsOnScreen) {
    const auto lab = std::make_shared<FakeEnsemble>(3);
    LiveEnsemble live(lab, false);
    ClassroomEnsemble ensemble(live, nullptr);
    const auto& events = ensemble.recording().events();

    // Commits a transaction and changes the state of server 1. Returns the number of recorded commits.
    const auto told = [&](ServerState next) {
        lab->tell(1, Committed{zk::Zxid(0, 1)});
        lab->setState(1, next);
        EXPECT_TRUE(QTest::qWaitFor(
            [&] {
                const auto* const last = events.empty() ? nullptr : events.back().as<StateChanged>();
                return last != nullptr && last->state == next;
            },
            kPatienceMs));
        return std::ranges::count_if(events,
                                     [](const zk::trace::Event& event) { return event.is<Committed>(); });
    };

    EXPECT_EQ(told(ServerState::Looking), 1);
    ensemble.setOnScreen(false);
    EXPECT_EQ(told(ServerState::Leading), 1);

    lab->commit(7);
    ensemble.setOnScreen(true);
    EXPECT_EQ(ensemble.recording().sceneAt(ensemble.recording().end()).servers.at(1).zxid, zk::Zxid(0, 7));
}

TEST(ClassroomEnsemble, ABusyLabIsOnlySampled) {
    const auto lab = std::make_shared<FakeEnsemble>(1);
    LiveEnsemble live(lab, false);
    ClassroomEnsemble ensemble(live, nullptr);
    lab->setState(1, ServerState::Leading);
    for (int tick = 1; tick <= 500; ++tick) {
        lab->commit(50);
        live.look();
        ensemble.sample();
        if (tick > 1) lab->tell(1, zk::trace::Proposed{zk::Zxid(0, 1)});
    }
    lab->setState(1, ServerState::Stopped);
    const auto& events = ensemble.recording().events();
    ASSERT_TRUE(
        QTest::qWaitFor([&] { return !events.empty() && events.back().is<StateChanged>(); }, kPatienceMs));
    EXPECT_EQ(events.size(), 4U) << "These are the two changes of state and the last two samples.";
    EXPECT_EQ(ensemble.recording().sceneAt(events.back().at - Duration(1)).servers.at(1).zxid,
              lab->view().servers[0].zxid);
}

// A lab whose view the test edits. It begins with three serving voters, and server 3 leads.
class EditedLab : public FakeEnsemble {
  public:
    EditedLab() : FakeEnsemble(3) {
        addVoter(1, ServerState::Following);
        addVoter(2, ServerState::Following);
        addVoter(3, ServerState::Leading);
    }
    zk::ensemble::EnsembleView view() const override { return shown; }

    void addVoter(Sid sid, ServerState state) {
        zk::ensemble::ServerView& server = shown.servers.emplace_back();
        server.sid = sid;
        server.state = state;
        server.serving = zk::ensemble::isAwake(state);
    }

    zk::ensemble::EnsembleView shown;
};

TEST(ClassroomEnsemble, AServerThatJoinsBetweenTwoViewsIsANonMemberFirst) {
    const auto lab = std::make_shared<EditedLab>();
    LiveEnsemble live(lab, false);
    const ClassroomEnsemble ensemble(live, nullptr);
    const Recording& recording = ensemble.recording();

    lab->addVoter(4, ServerState::Following);
    live.look();

    const ElectionScene joining = recording.sceneAt(recording.end() - Duration(1));
    EXPECT_TRUE(joining.servers.contains(4));
    EXPECT_EQ(joining.voters(), 3);
    EXPECT_EQ(recording.sceneAt(recording.end()).voters(), 4);
}

// The lab lists the removed leader as an observer, and does so only after the handover.
TEST(ClassroomEnsemble, ALeaderThatHandsOverIsNeitherAVoterNorAnObserver) {
    const auto lab = std::make_shared<EditedLab>();
    LiveEnsemble live(lab, false);
    ClassroomEnsemble ensemble(live, nullptr);
    const Recording& recording = ensemble.recording();

    StateChanged handover;
    handover.state = ServerState::Looking;
    handover.why = zk::trace::handoverReason(2);
    lab->tell(1, handover);
    ASSERT_TRUE(QTest::qWaitFor([&] { return recording.changes().contains(1); }, kPatienceMs));
    const Instant moment = recording.events().at(recording.changes().at(1).back()).at;
    ensemble.sample();
    lab->shown.servers.back().observer = true;
    live.look();

    EXPECT_EQ(recording.sceneAt(moment).voters(), 2);
    const Frame frame = layOutDiagram({.recording = recording, .moment = moment}, {1300, 520});
    const QString row = drawnTexts(frame, QStringLiteral("vote:3")).join(u' ');
    EXPECT_TRUE(row.contains(u"not a member")) << row.toStdString();
    EXPECT_FALSE(frame.description.contains(u"observer", Qt::CaseInsensitive))
        << frame.description.toStdString();
}

TEST(ClassroomEnsemble, ALaterChangeOfTheMembersIsNotDatedToAHandover) {
    const auto lab = std::make_shared<EditedLab>();
    LiveEnsemble live(lab, false);
    ClassroomEnsemble ensemble(live, nullptr);
    const Recording& recording = ensemble.recording();

    // The classroom sees that the leader was removed before it receives the event of the handover.
    StateChanged handover;
    handover.state = ServerState::Looking;
    handover.why = zk::trace::handoverReason(2);
    lab->tell(1, handover);
    ensemble.sample();
    lab->shown.servers.pop_back();
    live.look();
    ASSERT_TRUE(QTest::qWaitFor([&] { return recording.changes().contains(1); }, kPatienceMs));

    const Instant before = LiveEnsemble::now();
    ensemble.sample();
    lab->addVoter(4, ServerState::Stopped);
    live.look();

    EXPECT_EQ(recording.sceneAt(before).voters(), 2);
    EXPECT_EQ(recording.sceneAt(recording.end()).voters(), 3);
}

TEST(ClassroomEnsemble, PollsARemoteEnsembleOnlyWhileItIsOnScreen) {
    FakeMonitorService monitors;
    zk::health::Report report = healthyThreeMembers();
    zk::client::Options remote;
    remote.connect.servers = {report.members[2].address, report.members[0].address};
    ClassroomEnsemble ensemble(monitors, remote);
    EXPECT_TRUE(monitors.last().options.statusOnly);
    const auto server = [&](Sid sid) {
        return ensemble.recording().sceneAt(ensemble.recording().end()).servers.at(sid);
    };

    monitors.publish(report);
    EXPECT_EQ(server(3).state, ServerState::Leading);
    EXPECT_EQ(server(2).state, ServerState::Following);

    ensemble.setOnScreen(false);
    EXPECT_FALSE(monitors.last().onReport);

    ensemble.setOnScreen(true);
    report.members[2].state = zk::health::State::Down;
    report.members[2].reachable = false;
    monitors.publish(report);
    EXPECT_EQ(server(3).state, ServerState::Stopped);
}

TEST(ClassroomEnsemble, TheZxidChartHasAGapWhileNothingWasPolled) {
    using std::chrono::seconds;
    FakeMonitorService monitors;
    zk::health::Report report = healthyThreeMembers();
    report.members.resize(1);
    zk::client::Options remote;
    remote.connect.servers = {report.members[0].address};
    ClassroomEnsemble ensemble(monitors, remote);
    monitors.publish(report);
    ensemble.setOnScreen(false);
    ensemble.setOnScreen(true);
    monitors.publish(report);

    // The gap survives in a file. The first poll, the pause and the next poll are moved to 0, 10 and 20 s.
    auto saved = zk::recording::read(zk::recording::write(ensemble.toRecorded()), "polled.jsonl");
    ASSERT_TRUE(saved) << saved.error().message();
    std::erase_if(saved->events,
                  [](const zk::trace::Event& event) { return event.is<zk::trace::Serving>(); });
    ASSERT_EQ(saved->events.size(), 3U);
    for (std::size_t each = 0; each < 3; ++each)
        saved->events[each].at = saved->end = Instant(seconds(10 * each));
    Recording recording;
    recording.begin(*saved);

    const auto history = RecordedZxids(recording).history(Instant(seconds(30)), seconds(40));
    EXPECT_EQ(zk::health::chartOf(history, zk::health::Metric::Zxid).runs.size(), 2U);
    for (const auto& point : history.members.at(0).points)
        EXPECT_EQ(point.zxid.has_value(), point.time.ms < 10'000 || point.time.ms >= 20'000) << point.time.ms;
    for (const auto& phase : history.members.at(0).phases)
        EXPECT_TRUE(phase.to.ms <= 10'000 || phase.from.ms >= 20'000);
}

TEST(ClassroomEnsemble, AnElectionWhileNothingWasPolledSpansTheGap) {
    using std::chrono::seconds;
    FakeMonitorService monitors;
    ClassroomEnsemble ensemble(monitors, {});
    const auto pollInEpoch = [&monitors](std::uint32_t epoch) {
        zk::health::Report report = healthyThreeMembers();
        for (zk::health::Member& member : report.members)
            member.zxid = zk::Zxid(epoch, 0);
        monitors.publish(report);
    };
    pollInEpoch(1);
    const std::size_t polled = ensemble.recording().events().size();
    ensemble.setOnScreen(false);
    const std::size_t paused = ensemble.recording().events().size();
    ensemble.setOnScreen(true);
    pollInEpoch(2);

    // The first poll, the pause and the next poll are moved to 0, 10 and 26 s.
    zk::recording::Recorded saved = ensemble.toRecorded();
    saved.start = {};
    saved.members.clear();
    for (std::size_t each = 0; each < saved.events.size(); ++each) {
        const seconds afterFirstPoll(each < paused ? 10 : 26);
        saved.events[each].at = saved.end = each < polled ? Instant() : Instant(afterFirstPoll);
    }
    Recording recording;
    recording.begin(saved);

    const auto notes =
        zk::health::chartNotes(RecordedZxids(recording).history(Instant(seconds(30)), seconds(40)));
    ASSERT_EQ(notes.size(), 1U);
    EXPECT_EQ(notes.front().from.ms, 10'000);
    EXPECT_EQ(notes.front().to.ms, 26'000);
}

TEST(ClassroomEnsemble, ARemoteServerWithoutAResponseIsNotCalledDown) {
    FakeMonitorService monitors;
    zk::health::Report report = healthyThreeMembers();
    zk::client::Options remote;
    for (zk::health::Member& member : report.members) {
        remote.connect.servers.push_back(member.address);
        member.state = zk::health::State::Down;
        member.reachable = false;
    }
    ClassroomEnsemble ensemble(monitors, remote);
    monitors.publish(report);
    const ElectionScene& scene = ensemble.recording().sceneAt(ensemble.recording().end());
    const ProtocolText::Caption told = ProtocolText::of(scene.predict(), scene);
    EXPECT_EQ(told.title.toStdString(), "No leader is visible");
    EXPECT_EQ(told.reason.toStdString(), "A server without a response may be down or only unreachable.");
    EXPECT_EQ(ProtocolText::of(scene.servers.at(1).state, true).toStdString(), "NO RESPONSE");
    EXPECT_EQ(ProtocolText::of(ServerState::Stopped, false).toStdString(), "STOPPED");
}

// A view must use nameOf() or idOf() to show a server.
template <class Key>
concept Printable = std::constructible_from<Sid, Key> || requires(Key key) { QString().arg(key); };
static_assert(Printable<Sid> && !Printable<decltype(ElectionScene::servers)::key_type>);
static_assert(!Printable<decltype(Prediction::leader)> && !Printable<decltype(SceneServer::zxid)>);

// Checks that no view of a recording, and no text of its chart, gives a server a number.
void expectNoServerIds(const Recording& recording) {
    QStringList texts;
    for (const View view : {View::Votes, View::Logs, View::Timeline}) {
        const Frame frame =
            layOutDiagram({.recording = recording, .moment = recording.end(), .view = view}, {1300, 520});
        texts += frame.description;
        for (const FrameItem& item : frame.items) {
            texts += item.explanation;
            if (item.server && !item.key.isEmpty())
                texts += QLatin1String("server ") + drawnTexts(frame, item.key).value(0);
        }
    }

    const auto history = RecordedZxids(recording).history(recording.end(), std::chrono::minutes(1));
    for (const zk::health::MemberHistory& member : history.members)
        EXPECT_FALSE(member.id);
    for (const zk::health::HistoryNote& note : zk::health::chartNotes(history))
        texts += QString::fromStdString(note.text.english());

    static const QRegularExpression kId(QStringLiteral(R"([Ss]ervers? \d+(?!\d|\.\d))"));
    EXPECT_EQ(texts.filter(kId).join(u'\n').toStdString(), "");
}

TEST(ClassroomTruth, AServerThatNeverRespondedHasNoNumberInASavedRecording) {
    FakeMonitorService monitors;
    ClassroomEnsemble ensemble(monitors, {});
    zk::health::Report report = healthyThreeMembers();
    for (zk::health::Member& member : report.members)
        member.id.reset();
    report.members.front().state = zk::health::State::Down;
    report.members.front().reachable = false;
    monitors.publish(report);

    expectNoServerIds(ensemble.recording());
    expectNoServerIds(ClassroomEnsemble(ensemble.toRecorded()).recording());
}

TEST(ClassroomTruth, IfOneServerHidesItsIdAllAreNamedByTheirAddresses) {
    for (std::size_t hiding = 0; hiding < 3; ++hiding) {
        FakeMonitorService monitors;
        ClassroomEnsemble ensemble(monitors, {});
        zk::health::Report report = healthyThreeMembers();
        report.members.at(hiding).id.reset();
        monitors.publish(report);

        expectNoServerIds(ensemble.recording());
    }
}

// Each seed polls a random part of an ensemble, with or without its IDs, while the leader changes.
TEST(ClassroomTruth, HoldsForPolledEnsembles) {
    for (const std::uint64_t seed : zk::test::SeedRange(30)) {
        zk::Rng rng(seed);
        FakeMonitorService monitors;
        ClassroomEnsemble ensemble(monitors, {});
        const std::uint64_t visible = 1 + rng.below(7);
        const bool hasIds = rng.chance(0.5);

        for (int epoch = 1; epoch <= 3; ++epoch) {
            zk::health::Report report = healthyThreeMembers();
            std::erase_if(report.members,
                          [&](const auto& member) { return (visible >> (*member.id - 1)) % 2 == 0; });
            const Sid leader = 1 + Sid(rng.below(3));
            std::optional<zk::client::Address> leaderAddress;
            std::string title = "A follower is visible, but its leader is not";
            for (zk::health::Member& member : report.members) {
                member.state =
                    member.id == leader ? zk::health::State::Leading : zk::health::State::Following;
                // Until the next write, a follower reports the last zxid of the previous epoch.
                member.zxid = member.id == leader || epoch == 2 ? zk::Zxid(epoch, 0) : zk::Zxid(epoch - 1, 5);
                if (member.id == leader) title = "epoch " + std::to_string(epoch);
                if (member.id == leader) leaderAddress = member.address;
                if (!hasIds) member.id.reset();
            }
            monitors.publish(report);
            const Instant before = LiveEnsemble::now();
            monitors.publish(report);
            EXPECT_GE(ensemble.playback().moment(), before) << "The chart moves on without a change.";

            for (const auto& [key, server] : ensemble.scene().servers) {
                const QString shown = ProtocolText::epochOf(server);
                EXPECT_TRUE(shown == QString::number(epoch) || shown == u"\u2013") << shown.toStdString();
            }

            const Frame frame = layOutDiagram(diagramInputOf(ensemble, nullptr), {1300, 520});
            const QString drawn = drawnTexts(frame, QStringLiteral("caption")).value(0);
            EXPECT_TRUE(drawn.contains(QString::fromStdString(title))) << drawn.toStdString();
            if (leaderAddress) {
                const std::string name = drawn.section(u' ', 1, 1).toStdString();
                EXPECT_TRUE(hasIds
                                ? name == std::to_string(leader)
                                : toString(*leaderAddress).find(name) != std::string::npos && name.size() > 1)
                    << name;
            }
            EXPECT_EQ(frame.description.contains(
                          QStringLiteral("%1 of 3 servers shown").arg(report.members.size())),
                      visible != 7);
            for (const char* const unknown : {"already the leader", "beats", "quorum", "follows server"})
                EXPECT_FALSE(frame.description.contains(QLatin1String(unknown))) << unknown;
        }

        ClassroomEnsemble reopened(ensemble.toRecorded());
        EXPECT_TRUE(ProtocolText::unresponsive(reopened.scene()).empty()) << "It opens on an outage.";
        reopened.playback().step(Playback::Step::Caption, true);
        EXPECT_EQ(reopened.scene().servers.begin()->second.epoch, 2);

        if (hasIds) continue;
        expectNoServerIds(ensemble.recording());
        const auto saved = zk::recording::read(zk::recording::write(ensemble.toRecorded()), "polled.jsonl");
        ASSERT_TRUE(saved) << saved.error().message();
        expectNoServerIds(ClassroomEnsemble(*saved).recording());
    }
}

// Each seed has an old leader that is still LEADING, and then a leader that is the only server to respond.
TEST(ClassroomTruth, APolledLeaderWithoutAQuorumIsExplained) {
    for (const std::uint64_t seed : zk::test::SeedRange(9)) {
        zk::Rng rng(seed);
        FakeMonitorService monitors;
        ClassroomEnsemble ensemble(monitors, {});
        const auto reasonAfter = [&](const zk::health::Report& report) {
            monitors.publish(report);
            return layOutDiagram(diagramInputOf(ensemble, nullptr), {1300, 520}).description;
        };

        const Sid old = 1 + Sid(rng.below(3)), leader = 1 + (old + Sid(rng.below(2))) % 3;
        zk::health::Report report = healthyThreeMembers();
        for (zk::health::Member& member : report.members) {
            const bool leads = member.id == old || member.id == leader;
            member.state = leads ? zk::health::State::Leading : zk::health::State::Following;
            member.zxid = zk::Zxid(member.id == old ? 1 : 2, 0);
        }
        EXPECT_TRUE(reasonAfter(report).contains(QStringLiteral("Server %1 still reports LEADING").arg(old)));

        for (zk::health::Member& member : report.members) {
            member.reachable = member.id == leader;
            if (!member.reachable) member.state = zk::health::State::Down;
        }
        EXPECT_TRUE(reasonAfter(report).contains(QLatin1String("Fewer servers than a quorum respond.")));
    }
}

// Each seed polls servers in random states. Only one that serves has a zxid, and a follower has the colour of
// the leader only if that one is visible.
TEST(ClassroomTruth, APolledServerHasOnlyTheZxidAndTheLeaderThatItsPollsReveal) {
    using zk::health::State;
    for (const std::uint64_t seed : zk::test::SeedRange(20)) {
        zk::Rng rng(seed);
        FakeMonitorService monitors;
        ClassroomEnsemble ensemble(monitors, {});
        for (int poll = 0; poll < 4; ++poll) {
            zk::health::Report report = healthyThreeMembers();
            const Sid leader = Sid(rng.below(4));
            for (zk::health::Member& member : report.members) {
                member.state = rng.chance(0.5) ? State::Following : State::NotServing;
                if (member.id == leader) member.state = State::Leading;
                member.zxid =
                    member.state == State::NotServing ? std::nullopt : std::optional(zk::Zxid(3, 7));
            }
            monitors.publish(report);

            const Frame frame = layOutDiagram(diagramInputOf(ensemble, nullptr), {1300, 520});
            const auto history = RecordedZxids(ensemble.recording())
                                     .history(ensemble.recording().end(), std::chrono::minutes(1));
            for (std::size_t index = 0; index < report.members.size(); ++index) {
                const zk::health::Member& member = report.members[index];
                EXPECT_EQ(history.members.at(index).points.back().zxid, member.zxid) << seed;

                const Sid sid = member.id.value();
                const auto supported = leader != 0 && member.zxid ? std::optional(leader) : std::nullopt;
                EXPECT_EQ(checkDisc(frame, sid, ensemble.scene().servers.at(sid).state, supported), "")
                    << seed;
            }
        }
    }
}

TEST(ClassroomEnsemble, ThePolledCaptionNamesASilentFollowerAndAMissingQuorum) {
    FakeMonitorService monitors;
    ClassroomEnsemble ensemble(monitors, {});
    zk::health::Report report = healthyThreeMembers();
    const auto titleAfterPoll = [&] {
        monitors.publish(report);
        const Frame frame = layOutDiagram(diagramInputOf(ensemble, nullptr), {1300, 520});
        return drawnTexts(frame, QStringLiteral("caption")).value(0);
    };
    const auto silence = [&report](zk::health::State state) {
        zk::health::Member& member = *std::ranges::find(report.members, state, &zk::health::Member::state);
        member.state = zk::health::State::Down;
        member.reachable = false;
        return member.id.value();
    };

    EXPECT_TRUE(titleAfterPoll().contains(u"epoch"));
    const Sid follower = silence(zk::health::State::Following);
    EXPECT_TRUE(titleAfterPoll().startsWith(QStringLiteral("Server %1 stopped responding").arg(follower)));

    silence(zk::health::State::Leading);
    std::ranges::find(report.members, true, &zk::health::Member::reachable)->state =
        zk::health::State::NotServing;
    EXPECT_EQ(titleAfterPoll().toStdString(), "The quorum is missing");
}

// Otherwise the countdown rings would not move.
TEST(ClassroomEnsemble, TimePassesWhileAServerWaitsForATimeout) {
    const auto lab = std::make_shared<FakeEnsemble>(1);
    LiveEnsemble live(lab, false);
    ClassroomEnsemble ensemble(live, nullptr);
    const Recording& recording = ensemble.recording();
    const auto rests = [&] {
        return ensemble.playback().moment() >= recording.end() && !ensemble.isPassingTime();
    };

    lab->setState(1, ServerState::Leading);
    EXPECT_TRUE(QTest::qWaitFor([&] { return !recording.events().empty(); }, kPatienceMs));
    EXPECT_TRUE(QTest::qWaitFor(rests, kPatienceMs)) << "nobody waits";

    lab->tell(1, zk::trace::SessionOpened{7, 60000});
    lab->tell(1, zk::trace::ClientConnected{7, {}});
    lab->tell(1, zk::trace::ClientDisconnected{7, {}});
    EXPECT_TRUE(QTest::qWaitFor(
        [&] { return recording.end() > recording.events().back().at + std::chrono::milliseconds(200); },
        kPatienceMs));
    EXPECT_FALSE(rests());

    lab->tell(1, zk::trace::SessionClosed{7, false});
    EXPECT_TRUE(QTest::qWaitFor(rests, kPatienceMs));
}

} // namespace
} // namespace viv::test
