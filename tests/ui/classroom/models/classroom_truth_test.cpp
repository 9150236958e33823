// Applies seeded random faults to simulations and real labs, and checks what the classroom states about them.
// The present is compared with the servers' status. Every step of every replay is compared with
// ServerHistory, which reads the servers' events without ElectionScene. VIV_SEEDS and VIV_FIRST_SEED select
// the seeds.
#include "control/attached.h"
#include "control/control.h"
#include "local/lab.h"
#include "sim/sim_ensemble.h"
#include "tests/ui/support/random_faults.h"
#include "ui/bridge/text.h"
#include "ui/classroom/models/classroom_ensemble.h"
#include "ui/classroom/models/diagram.h"
#include "ui/classroom/models/election_text.h"

#include <gtest/gtest.h>

#include <QCoreApplication>
#include <QRegularExpression>
#include <QTest>

#include <algorithm>
#include <iostream>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <vector>

namespace viv::test {
namespace {

using zk::trace::Event;
using zk::trace::ServerState;
using zk::trace::Vote;

// What one server has reported up to a moment.
struct ServerHistory {
    ServerHistory(const std::vector<Event>& events, Sid sid, Instant moment) {
        for (const Event& event : events) {
            if (const auto* const sent = event.as<zk::trace::VoteSent>();
                sent != nullptr && event.at <= moment) {
                if (sent->vote.leader < 0) observers_.insert(event.server);
                if (sent->vote.leader == event.server) observers_.erase(event.server);
            }
            if (event.server != sid) continue;
            if (event.at <= moment) {
                take(event);
                continue;
            }
            // A learner reveals its leader by connecting to it, which may happen after the moment.
            if (event.is<zk::trace::StateChanged>()) break;
            noteLeader(event);
        }
    }

    ServerState state = ServerState::Stopped;
    std::optional<Sid> leader;
    std::vector<Vote> adopted; // The votes that the server has held in its current round, in order.

    // Returns the comparison that decided the latest vote, as the table words it.
    QString comparison() const {
        if (adopted.size() < 2) return {};
        const Vote &winner = adopted.back(), &loser = adopted[adopted.size() - 2];
        if (winner.peerEpoch != loser.peerEpoch)
            return QStringLiteral("larger epoch: %1 > %2").arg(winner.peerEpoch).arg(loser.peerEpoch);
        if (winner.zxid != loser.zxid)
            return QStringLiteral("larger zxid: %1 > %2").arg(zxidText(winner.zxid), zxidText(loser.zxid));
        return QStringLiteral("larger ID: %1 > %2").arg(winner.leader).arg(loser.leader);
    }

  private:
    void noteLeader(const Event& event) {
        const auto* const link = event.as<zk::trace::LinkUp>();
        if (link != nullptr && link->port == zk::trace::Port::Quorum && !leader) leader = link->peer;
    }
    void take(const Event& event) {
        noteLeader(event);
        if (const auto* const changed = event.as<zk::trace::StateChanged>()) {
            const bool resumes = state == ServerState::Paused && zk::ensemble::isRunning(changed->state);
            state = changed->state;
            if (resumes || state == ServerState::Paused) return;
            leader.reset();
            if (state != ServerState::Looking) return;
            own_ = {event.server, changed->zxid, 0, changed->epoch};
            adopted.clear();
            isVoting_ = false;
        } else if (const auto* const truncated = event.as<zk::trace::LogTruncated>()) {
            own_.zxid = truncated->zxid;
        } else if (event.is<zk::trace::ElectionDecided>()) {
            isVoting_ = false;
        } else if (const auto* const sent = event.as<zk::trace::VoteSent>()) {
            const bool isNewRound = adopted.empty() || sent->vote.round > adopted.back().round;
            if (sent->state == ServerState::Looking && sent->vote.leader >= 0 && isNewRound) {
                adopted = {{own_.leader, own_.zxid, sent->vote.round, own_.peerEpoch}};
                compare(sent->vote); // A server can receive a vote before it has sent its own.
                isVoting_ = true;
            }
        } else if (const auto* const received = event.as<zk::trace::VoteReceived>()) {
            if (isVoting_ && received->state == ServerState::Looking && !observers_.contains(received->from))
                compare(received->vote);
        }
    }
    void compare(const Vote& vote) {
        const auto rank = [](const Vote& each) { return std::tie(each.peerEpoch, each.zxid, each.leader); };
        if (vote.leader < 0 || vote.round < adopted.back().round) return;
        if (vote.round > adopted.back().round)
            adopted = {{own_.leader, own_.zxid, vote.round, own_.peerEpoch}};
        if (rank(vote) > rank(adopted.back())) adopted.push_back(vote);
    }

    Vote own_;
    std::set<Sid> observers_; // These servers pass votes on, but are not counted.
    bool isVoting_ = false;
};

// Returns the lines of text that a frame draws for the item with this key.
QStringList drawnTexts(const Frame& frame, const QString& key) {
    QStringList texts;
    for (const FrameItem& item : frame.items)
        for (const Shape& shape : item.shapes)
            if (item.key == key && shape.kind == Shape::Kind::Text) texts += shape.text;
    return texts;
}

struct TruthCounts {
    int faults = 0, elections = 0, steps = 0, followers = 0, comparisons = 0, quorums = 0;
};

// One ensemble with its recording, as the classroom keeps them.
class WatchedEnsemble {
  public:
    WatchedEnsemble(const zk::ensemble::Stage::Opened& opened, TruthCounts& counts)
        : opened_(opened), live_(opened.ensemble, false), ensemble_(live_, nullptr),
          driver_(*opened.ensemble, [] { QCoreApplication::processEvents(); }), counts_(counts) {
        ensemble_.playback().pause();
    }

    void run(const FaultScenario& scenario) {
        for (const FaultStep& step : scenario.steps) {
            const Instant from = now();
            const int votersBefore = voters();
            apply(step);
            ++counts_.faults;
            std::string problem;
            Instant checked; // The recording dates the next change from the last time that it read the view.
            const bool agrees = driver_.waitFor([&] {
                const FaultDriver::Statuses statuses = driver_.statuses();
                checked = now();
                problem = driver_.isSettled(statuses) ? checkPresent(statuses) : "The servers do not settle.";
                return problem.empty();
            });
            ASSERT_TRUE(agrees) << problem << "\n" << driver_.description();
            if (step.kind < FaultStep::Kind::AddVoter) periods_.push_back({from, checked, votersBefore});
        }
        // All elections are checked at the end, so later changes of the members must not have altered them.
        for (const Election& election : ensemble_.recording().elections()) {
            ++counts_.elections;
            for (const ElectionStep& step : election.steps)
                checkStep(election, step);
            checkOtherViews(election.until());
        }
        checkOtherViews(recording().end());
        if (testing::Test::HasFailure()) std::cerr << driver_.description();
    }

  private:
    // A time during which the ensemble had this many voters.
    struct Period {
        Instant from, until;
        int voters;
    };

    Instant now() const {
        return live_.isSimulated() ? opened_.ensemble->timeline()->now() : LiveEnsemble::now();
    }
    int voters() const {
        return int(
            std::ranges::count(opened_.ensemble->view().servers, false, &zk::ensemble::ServerView::observer));
    }
    Recording& recording() { return const_cast<Recording&>(ensemble_.recording()); }

    // The classroom records a simulation's links when it changes them. Here the driver changes them instead.
    void apply(const FaultStep& step) {
        const zk::ensemble::Links before = opened_.ensemble->view().cuts;
        driver_.apply(step);
        if (!live_.isSimulated()) return;
        const zk::ensemble::Links after = opened_.ensemble->view().cuts;
        std::vector<zk::ensemble::Link> changed;
        std::ranges::set_symmetric_difference(before, after, std::back_inserter(changed));
        for (const zk::ensemble::Link& link : changed)
            recording().setLink({now(), link.from, link.to, after.contains(link)});
    }

    Frame frameAt(Instant moment, const Election* election = nullptr, const ElectionStep* step = nullptr) {
        return layOutDiagram({.recording = recording(), .moment = moment, .election = election, .step = step},
                             {1300, 520});
    }

    // Returns how the table and the status line differ from the servers' status, or an empty string.
    std::string checkPresent(const FaultDriver::Statuses& statuses) {
        live_.look();
        ensemble_.sample();
        const Instant moment = recording().end();
        const Frame frame = frameAt(moment);
        const ElectionScene scene = recording().sceneAt(moment);
        int running = 0, supporters = 0;
        Sid leader = 0;
        for (const zk::ensemble::ServerView& server : opened_.ensemble->view().servers) {
            const std::string name = "Server " + std::to_string(server.sid);
            const auto found = statuses.find(server.sid);
            const auto shown = scene.servers.find(server.sid);
            if (shown == scene.servers.end() || shown->second.state != server.state)
                return name + " has the wrong state.";
            if (found == statuses.end()) continue;
            const zk::admin::NodeStatus& status = found->second;
            // This also ensures that the recording contains the whole election when its steps are checked.
            if (status.serving && shown->second.phase != zk::ensemble::Phase::Broadcast)
                return name + " is not shown as serving.";
            if (server.observer) continue;
            ++running;
            supporters += int(status.serving);
            if (status.state == ServerState::Leading) leader = server.sid;
            if (shown->second.epoch != status.epoch) return name + " has the wrong epoch.";
            const QStringList row = drawnTexts(frame, QStringLiteral("vote:%1").arg(server.sid));
            if (status.state == ServerState::Following &&
                !row.contains(QStringLiteral("follows %1").arg(status.leader.value_or(0))))
                return name + " is shown with the wrong leader: " + row.join(u' ').toStdString();
        }
        const int all = voters();
        if (all < 2) return {};
        const QString status = statusOf({.recording = recording(), .moment = moment});
        const QString count =
            running == all
                ? QStringLiteral("quorum: %1 of %2").arg(all / 2 + 1).arg(all)
                : QStringLiteral("%1 of %2 running, quorum %3").arg(running).arg(all).arg(all / 2 + 1);
        if (!status.endsWith(count)) return "The status line is wrong: " + status.toStdString();
        const QString tally = drawnTexts(frame, QStringLiteral("tally")).value(0);
        const QString card = drawnTexts(frame, QStringLiteral("prediction")).value(0);
        const bool isRight = leader == 0 ? card == QLatin1String("No leader possible")
                                         : card == QStringLiteral("Leader: server %1").arg(leader) &&
                                               tally == QStringLiteral("Leader %1 has %2 of %3 voters")
                                                            .arg(leader)
                                                            .arg(supporters)
                                                            .arg(all);
        return isRight ? std::string() : "The summary is wrong: " + (tally + u' ' + card).toStdString();
    }

    // Returns the server's last events up to the moment, for the message of a failure.
    std::string eventsOf(Sid sid, Instant moment) {
        std::string text;
        int left = 16;
        for (auto event = recording().events().rbegin(); event != recording().events().rend() && left > 0;
             ++event)
            if (event->server == sid && event->at <= moment && !event->is<zk::trace::VoteSent>() &&
                left-- > 0)
                text.insert(0, "\n" + std::to_string((event->at - moment).count()) +
                                   " ns: " + sentence(*event).english());
        return text;
    }

    void checkStep(const Election& election, const ElectionStep& step) {
        ++counts_.steps;
        const Frame frame = frameAt(step.until, &election, &step);
        const ElectionScene scene = recording().sceneAt(step.until);
        const ProtocolText::Caption caption = ElectionText::captionOf(step, scene);
        SCOPED_TRACE((caption.title + QLatin1String(". ") + caption.reason).toStdString());
        const QString drawn = drawnTexts(frame, QStringLiteral("caption")).join(u' ');
        EXPECT_TRUE(drawn.startsWith((caption.title + u' ' + caption.reason).trimmed()))
            << "Only this fits: " << drawn.toStdString();
        for (const auto& [sid, server] : scene.servers)
            checkRow(sid, drawnTexts(frame, QStringLiteral("vote:%1").arg(sid)), step.until);
        for (const auto& [sid, part] : step.servers)
            checkPart(step, sid, part);
        static const QRegularExpression kQuorum(QStringLiteral(R"(needs (\d+) of (\d+) votes)"));
        const QRegularExpressionMatch quorum = kQuorum.match(caption.reason);
        for (const Period& period : periods_)
            if (period.from <= step.from && step.until <= period.until) {
                ++counts_.quorums;
                EXPECT_EQ(scene.voters(), period.voters);
                if (quorum.hasMatch()) {
                    EXPECT_EQ(
                        quorum.captured(0),
                        QStringLiteral("needs %1 of %2 votes").arg(period.voters / 2 + 1).arg(period.voters));
                }
            }
    }

    // Every view can be drawn, and the timeline has a lifeline for exactly the members at the moment.
    void checkOtherViews(Instant moment) {
        const auto frameOf = [&](View view) {
            return layOutDiagram({.recording = recording(), .moment = moment, .view = view}, {1300, 520});
        };
        EXPECT_FALSE(frameOf(View::Logs).items.empty());
        EXPECT_FALSE(frameOf(View::Clients).items.empty());
        const auto lifelines =
            std::ranges::count_if(frameOf(View::Timeline).items, [](const FrameItem& item) {
                return item.key.startsWith(QLatin1String("timeline:lifeline:"));
            });
        EXPECT_EQ(std::size_t(lifelines), recording().sceneAt(moment).servers.size());
    }

    void checkRow(Sid sid, const QStringList& row, Instant moment) {
        SCOPED_TRACE("Row: " + row.join(u' ').toStdString());
        const ServerHistory truth(recording().events(), sid, moment);
        for (const QString& text : row) {
            if (text.startsWith(QLatin1String("follows "))) {
                ++counts_.followers;
                const Sid leader = text.section(u' ', 1).toLongLong();
                EXPECT_NE(leader, sid) << eventsOf(sid, moment);
                EXPECT_EQ(leader, truth.leader.value_or(leader)) << eventsOf(sid, moment);
            } else if (text.startsWith(QLatin1String("larger "))) {
                ++counts_.comparisons;
                EXPECT_TRUE(truth.comparison().startsWith(text))
                    << truth.comparison().toStdString() << eventsOf(sid, moment);
            }
        }
    }

    // Checks that the server reported, during the step, what the step says about it.
    void checkPart(const ElectionStep& step, Sid sid, const ElectionStep::Part& part) {
        using enum ElectionStep::Kind;
        using zk::jute::PacketType;
        // Simultaneous steps are a few nanoseconds apart.
        const Instant earliest = step.from - std::chrono::microseconds(1);
        const auto reported = [&]<class What>(Sid by, const std::function<bool(const What&)>& matches) {
            return std::ranges::any_of(recording().events(), [&](const Event& event) {
                return event.server == by && event.at <= step.until && event.at > earliest &&
                       event.is<What>() && matches(*event.as<What>());
            });
        };
        const auto became = [&](ServerState state) {
            return reported(
                sid, std::function([&](const zk::trace::StateChanged& each) { return each.state == state; }));
        };
        const auto received = [&](Sid by, Sid from, std::initializer_list<PacketType> types) {
            return reported(by, std::function([&](const zk::trace::PacketReceived& each) {
                                return each.from == from && std::ranges::count(types, each.type) > 0 &&
                                       (step.kind != EpochOffered || each.zxid.epoch() == step.epoch);
                            }));
        };
        bool isTrue = true;
        switch (step.kind) {
        case Crashed: isTrue = became(ServerState::Crashed); break;
        case Stopped: isTrue = became(ServerState::Stopped); break;
        case Paused: isTrue = became(ServerState::Paused); break;
        case Looking: isTrue = became(ServerState::Looking); break;
        case FirstVotes: isTrue = part.vote && part.vote->leader == sid; break;
        case VoteChange: // A server reports its vote at the end of its turn, which may be after the step.
            isTrue = std::ranges::any_of(recording().events(), [&](const Event& event) {
                const auto* const sent = event.as<zk::trace::VoteSent>();
                const auto* const decided = event.as<zk::trace::ElectionDecided>();
                return event.server == sid && event.at > earliest &&
                       ((sent != nullptr && sent->vote == part.vote) ||
                        (decided != nullptr && decided->vote == part.vote));
            });
            break;
        case Decided:
            isTrue = reported(sid, std::function([&](const zk::trace::ElectionDecided& each) {
                                  return each.vote.leader == step.leader;
                              }));
            break;
        case Contact:
            isTrue = received(step.leader, sid, {PacketType::FollowerInfo, PacketType::ObserverInfo});
            break;
        case EpochOffered: isTrue = received(sid, step.leader, {PacketType::LeaderInfo}); break;
        case EpochAccepted: isTrue = received(step.leader, sid, {PacketType::AckEpoch}); break;
        case Synchronising: isTrue = received(sid, step.leader, {part.method, PacketType::NewLeader}); break;
        case Synchronised: isTrue = received(step.leader, sid, {PacketType::Ack}); break;
        case Serving:
            isTrue = reported(
                sid, std::function([&](const zk::trace::Serving& each) { return each.epoch == step.epoch; }));
            break;
        case NoLeader:
            isTrue = ServerHistory(recording().events(), sid, step.until).state == ServerState::Looking;
            break;
        default: break;
        }
        EXPECT_TRUE(isTrue) << "Server " << sid << " did not report this." << eventsOf(sid, step.until);
    }

    zk::ensemble::Stage::Opened opened_;
    LiveEnsemble live_;
    ClassroomEnsemble ensemble_;
    FaultDriver driver_;
    TruthCounts& counts_;
    std::vector<Period> periods_;
};

void checkRandomFaults(bool isReal, int usualSeeds) {
    const int first = std::max(1, qEnvironmentVariableIntValue("VIV_FIRST_SEED"));
    const int seeds =
        qEnvironmentVariableIsSet("VIV_SEEDS") ? qEnvironmentVariableIntValue("VIV_SEEDS") : usualSeeds;
    TruthCounts counts;
    for (int seed = first; seed < first + seeds && !testing::Test::HasFailure(); ++seed) {
        SCOPED_TRACE("Seed " + std::to_string(seed));
        const FaultScenario scenario = randomFaults(std::uint64_t(seed), isReal);
        const auto opened =
            isReal ? zk::local::openReal(scenario.options) : zk::sim::openSimulation(scenario.options);
        ASSERT_TRUE(opened) << opened.error().message();
        WatchedEnsemble(*opened, counts).run(scenario);
    }
    std::cout << counts.faults << " faults, " << counts.elections << " elections, " << counts.steps
              << " steps, " << counts.followers << " followers, " << counts.comparisons << " comparisons, "
              << counts.quorums << " counts of voters\n";
    if (seeds > 2) {
        EXPECT_GT(std::min({counts.followers, counts.comparisons, counts.quorums}), 0);
    }
}

TEST(ClassroomTruth, HoldsInSimulations) {
    checkRandomFaults(false, 18);
}

// The control port is how a console attaches to a lab in another process.
TEST(ClassroomTruth, ALabRemembersTheElectionsBeforeTheConsoleAttached) {
    using Kind = FaultStep::Kind;
    const auto opened = zk::local::openReal({.servers = 3, .tickTimeMs = 500});
    ASSERT_TRUE(opened) << opened.error().message();
    const auto port = zk::control::ControlServer::open(*opened->ensemble, "token");
    ASSERT_TRUE(port) << port.error().message();
    FaultDriver driver(*opened->ensemble);
    for (const Kind kind : {Kind::StartAll, Kind::CrashLeader, Kind::Recover, Kind::AddVoter}) {
        driver.apply({kind});
        ASSERT_TRUE(driver.settle());
    }
    const auto attached = zk::control::attach((*port)->port(), "token", kPatience);
    ASSERT_TRUE(attached) << attached.error().message();
    LiveEnsemble live(*attached, true);
    ClassroomEnsemble ensemble(live, nullptr);
    const Recording& recording = ensemble.recording();
    ASSERT_TRUE(QTest::qWaitFor([&] { return !recording.elections().empty(); }, kPatienceMs));
    const Election& first = recording.elections().front();
    EXPECT_TRUE(ElectionText::bannerOf(first).startsWith(QLatin1String("Replaying the start of server")));
    EXPECT_EQ(recording.sceneAt(first.until()).voters(), 3);
    EXPECT_EQ(recording.sceneAt(recording.end()).voters(), 4);
    EXPECT_TRUE(std::ranges::any_of(recording.elections(), [](const Election& election) {
        return std::ranges::count(election.steps, ElectionStep::Kind::Crashed, &ElectionStep::kind) > 0;
    }));
}

TEST(ClassroomTruth, HoldsInRealLabs) {
    checkRandomFaults(true, 9);
}

} // namespace
} // namespace viv::test
