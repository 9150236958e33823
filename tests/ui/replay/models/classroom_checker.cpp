#include "tests/ui/replay/models/classroom_checker.h"

#include "tests/ui/diagram/models/drawn_texts.h"
#include "tests/ui/replay/models/continued_votes.h"
#include "tests/ui/replay/models/live_slide_truth.h"
#include "tests/ui/replay/models/server_history.h"
#include "ui/bridge/text.h"
#include "ui/diagram/models/diagram.h"
#include "ui/diagram/models/diagram_logs_columns.h"
#include "ui/labs/models/open_lab.h"
#include "ui/replay/models/classroom_ensemble.h"
#include "ui/replay/models/live_caption.h"
#include "ui/replay/models/recorded_zxids.h"
#include "ui/replay/models/replay_text.h"
#include "ui/replay/models/write_client.h"

#include <gtest/gtest.h>

#include <QCoreApplication>
#include <QRegularExpression>
#include <QTest>

#include <algorithm>
#include <cmath>
#include <functional>
#include <iostream>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

namespace viv::test {

using zk::trace::Event;
using zk::trace::ServerState;

void expectLinesInTheirOwnEpochs(const zk::health::MetricHistory& history) {
    const zk::health::Chart chart = zk::health::chartOf(history, zk::health::Metric::Zxid);
    for (const zk::health::ChartRun& run : chart.runs) {
        const auto& points = history.members[run.member].points;
        const zk::health::ChartPoint& end = run.points.back();
        const auto own = std::ranges::find(points.rbegin(), points.rend(), end.time.ms,
                                           [](const auto& each) { return each.time.ms; });
        if (own == points.rend() || !own->zxid) continue;
        const std::string zxid = zk::health::zxidLabel(*own->zxid);
        for (const zk::health::ChartLabel& label : chart.labels) {
            if (label.value == end.value) {
                EXPECT_EQ(label.text, zxid);
            } else if (std::abs(label.value - end.value) < chart.high / 50) {
                EXPECT_EQ(std::stoll(label.text), own->zxid->epoch()) << zxid << " is at " << label.text;
            }
        }
    }
}

void expectNoCommitBeforeTheLeader(const Recording& recording, Instant moment) {
    const LogGrid grid = logGridOf({.recording = recording, .moment = moment});
    for (const LogRow& leader : grid.rows) {
        // A leader that is not yet established may have missed its predecessor's last commit. A successor may
        // commit what a paused leader had only proposed.
        const bool isEstablished = recording.sceneAt(moment).servers.at(leader.key).phase == Phase::Broadcast;
        const auto isNewer = [&leader](const LogRow& row) { return row.epoch > leader.epoch; };
        if (leader.state != ServerState::Leading || !isEstablished || std::ranges::any_of(grid.rows, isNewer))
            continue;

        zk::Zxid committed(leader.epoch, 0);
        for (const LogCell& cell : leader.cells)
            if (cell.entry.committed) committed = std::max(committed, cell.entry.zxid);

        for (const LogRow& row : grid.rows)
            for (const LogCell& cell : row.cells)
                if (cell.entry.committed && cell.entry.zxid.epoch() == leader.epoch) {
                    EXPECT_LE(cell.entry.zxid, committed)
                        << "Server " << recording.firstScene().nameOf(row.key);
                }
    }
}

namespace {

// One ensemble with its recording, as the classroom keeps them.
class WatchedEnsemble {
  public:
    WatchedEnsemble(const zk::ensemble::Stage::Opened& opened, TruthCounts& counts)
        : opened_(opened), live_(opened.ensemble, false), ensemble_(live_, nullptr),
          values_(live_, recording()), driver_(*opened.ensemble, [] { QCoreApplication::processEvents(); }),
          counts_(counts) {
        ensemble_.playback().pause();
    }

    void run(const FaultScenario& scenario) {
        if (scenario.options.seed % 2 == 0) ensemble_.setHandshake(Recording::Handshake::Detailed);
        std::vector<Instant> settled;
        for (const FaultStep& step : scenario.steps) {
            const Instant from = now();
            isSimultaneous_ = std::exchange(lastFault_, from) == from;
            const int votersBefore = voters();
            reconfiguringSince_ = step.kind >= FaultStep::Kind::AddVoter ? from : zk::kNever;
            const zk::ensemble::EnsembleView before = opened_.ensemble->view();
            apply(step);
            ++counts_.faults;

            std::string problem;
            Instant checked; // The recording dates the next change from the last time that it read the view.
            const bool agrees = driver_.waitFor([&] {
                const FaultDriver::Statuses statuses = driver_.statuses();
                checked = now();
                problem = driver_.isSettled(statuses) ? checkPresent(statuses) : "The servers do not settle.";
                if (problem.empty()) problem = checkLiveSlide(statuses, before);
                return problem.empty();
            });
            ASSERT_TRUE(agrees) << problem << "\n" << driver_.description();

            settled.push_back(recording().end());
            if (step.kind < FaultStep::Kind::AddVoter) periods_.push_back({from, checked, votersBefore});
            if (step.choice % 3 != 0) checkWrite(step.choice / 3);
        }

        // All elections are checked at the end, so later changes of the members must not have altered them.
        for (const Replay& election : ensemble_.recording().elections()) {
            ++counts_.elections;
            checkCause(election);
            expectVotesToContinue(recording(), election);
            for (const ReplayStep& step : election.steps)
                checkStep(election, step);
            checkOtherViews(election.until());
        }

        for (const Instant moment : settled)
            checkChart(moment);
        checkVotes();
        checkMoments();
        checkOtherViews(recording().end());
        if (testing::Test::HasFailure()) std::cerr << driver_.description();
    }

  private:
    // A leader that has voted was elected. If a reconfiguration has just appointed it, it was not.
    bool namesLeader(const LiveCaption& live, Sid leader) const {
        if (live.election == nullptr) return false;

        const bool hasVoted = std::ranges::any_of(live.election->steps, [leader](const ReplayStep& step) {
            return step.kind == ReplayStep::Kind::FirstVotes && step.servers.contains(leader);
        });
        const bool saysElected =
            live.text.title.startsWith(QStringLiteral("Server %1 was elected ").arg(leader));
        const bool saysAppointed =
            live.text.title.startsWith(QStringLiteral("Server %1 became the leader ").arg(leader));

        if (hasVoted) return saysElected;
        return live.election->until() >= reconfiguringSince_ ? saysAppointed : saysElected || saysAppointed;
    }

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

    Frame frameAt(Instant moment, const Replay* election = nullptr, const ReplayStep* step = nullptr) {
        return layOutDiagram({.recording = recording(), .moment = moment, .replay = election, .step = step},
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
        const QString card = drawnTexts(frame, QStringLiteral("caption")).value(0);
        const bool isRight = leader == 0 ? card == QLatin1String("No leader possible")
                                         : card == QStringLiteral("Leader: server %1").arg(leader) &&
                                               tally == QStringLiteral("Leader %1 has %2 of %3 voters")
                                                            .arg(leader)
                                                            .arg(supporters)
                                                            .arg(all);
        return isRight ? std::string() : "The summary is wrong: " + (tally + u' ' + card).toStdString();
    }

    // Returns how the live slide differs from the servers' status, or an empty string. `before` is the view
    // before the latest fault.
    std::string checkLiveSlide(const FaultDriver::Statuses& statuses,
                               const zk::ensemble::EnsembleView& before) {
        const Instant moment = recording().end();
        const zk::ensemble::EnsembleView view = opened_.ensemble->view();
        const Frame frame =
            layOutDiagram({.recording = recording(), .moment = moment, .now = moment}, {1300, 520});
        if (std::string problem = checkLiveColours(frame, view, statuses); !problem.empty()) return problem;
        if (voters() < 2) return {};

        const LiveCaption live = liveCaptionOf(recording(), moment, moment);
        const std::string caption = (live.text.title + u'\n' + live.text.reason + u'\n').toStdString();
        const zk::ensemble::ServerView* const leader = findLeader(view.servers);
        if (live.election == nullptr) {
            const std::string problem =
                checkTitleOfChange(live.text.title, view, driver_.quorumSide(statuses));
            if (!problem.empty()) return caption + problem;
        } else if (leader == nullptr || !namesLeader(live, leader->sid)) {
            return caption + "It names the wrong election.";
        }
        if (leader == nullptr)
            return live.text.reason.startsWith(u"No leader possible.") ? "" : caption + "There is no leader.";

        const auto serving = std::ranges::count_if(view.servers, [](const zk::ensemble::ServerView& server) {
            return server.serving && !server.observer && zk::ensemble::isAwake(server.state);
        });
        const QString support =
            QStringLiteral(
                R"(%3 is supported by %1 of %2 |\b%1 of %2 \w+ remain, .*\. Server %3 still leads)")
                .arg(serving)
                .arg(voters())
                .arg(leader->sid);
        if (!live.text.reason.contains(QRegularExpression(support))) return caption + "The count is wrong.";

        const zk::ensemble::ServerView* const former = findLeader(before.servers);
        const QString expected = titleAfter(before, view);
        if (former == nullptr || former->epoch != leader->epoch || expected.isEmpty() ||
            reconfiguringSince_ != zk::kNever || isSimultaneous_)
            return {};
        if (!live.text.title.contains(QRegularExpression(expected))) return caption + "It ignores the fault.";
        ++counts_.followerFaults;
        return {};
    }

    // A learner has the colour of the leader to which it connects, and a LOOKING server that of its badge.
    void checkColours(const Frame& frame, const Replay& election, const ReplayStep& step) {
        const DiagramInput input{
            .recording = recording(), .moment = step.until, .replay = &election, .step = &step};
        for (const zk::ensemble::ServerView& server : input.scene().views()) {
            const ServerHistory truth(recording().events(), server.sid, step.until);
            std::optional<Sid> supported;
            if (server.state == ServerState::Looking)
                supported = candidateOnBadge(frame, server.sid);
            else if (truth.state == ServerState::Leading || truth.state == ServerState::Standalone)
                supported = server.sid;
            else if (zk::ensemble::isAwake(truth.state) && truth.leader)
                supported = truth.leader;
            else if (zk::ensemble::isAwake(truth.state))
                continue; // It never reached the leader that it had chosen.
            EXPECT_EQ(checkDisc(frame, server.sid, server.state, supported), "")
                << eventsOf(server.sid, step.until);
        }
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

    void checkStep(const Replay& election, const ReplayStep& step) {
        ++counts_.steps;
        const Frame frame = frameAt(step.until, &election, &step);
        const ElectionScene scene = recording().sceneAt(step.until);
        const ProtocolText::Caption caption = ReplayText::captionOf(recording(), election, step);
        SCOPED_TRACE((caption.title + QLatin1String(". ") + caption.reason).toStdString());

        // A list of more than five servers can need more words.
        if (scene.servers.size() <= 5) {
            EXPECT_LE((caption.title + u' ' + caption.reason).simplified().count(u' ') + 1, 15);
        }

        const QString drawn = drawnTexts(frame, QStringLiteral("caption")).join(u' ');
        EXPECT_TRUE(drawn.startsWith((caption.title + u' ' + caption.reason).trimmed()))
            << "Only this fits: " << drawn.toStdString();

        // A lesson's table without a previous step has the last reason of every server.
        const Frame taught = layOutDiagram(
            {.recording = recording(), .moment = step.until, .since = zk::kNever, .lesson = SlideStep()},
            {1300, 520});
        for (const zk::ensemble::ServerView& server : scene.views())
            checkRow(server.sid, drawnTexts(taught, QStringLiteral("vote:%1").arg(server.sid)), step.until);
        checkComparison(step, caption.reason, frame);
        checkColours(frame, election, step);
        if (step.kind == ReplayStep::Kind::Decided) checkDecision(step, caption.title, frame);
        if (step.kind == ReplayStep::Kind::VoteChange) checkChanges(step, caption.reason, frame);
        if (step.kind == ReplayStep::Kind::Serving &&
            !caption.reason.contains(QRegularExpression(QStringLiteral("member|LEADING|survives"))))
            for (const auto& [key, server] : scene.servers) {
                const bool isNonMember = server.observer && server.state == ServerState::Following;
                EXPECT_FALSE(step.involves(key) && isNonMember) << "The caption treats it as a member.";
            }
        checkTally(frame, step);
        checkPrediction(frameAt(step.until), step.until);
        expectNoCommitBeforeTheLeader(recording(), step.until);

        for (const FrameItem& item : frame.items)
            if (step.kind <= ReplayStep::Kind::Decided && item.key.startsWith(QLatin1String("arrow:"))) {
                EXPECT_TRUE(scene.isVoter(item.key.section(u':', 1, 1).toLongLong()))
                    << "This vote does not count.";
            }
        for (const auto& [sid, part] : step.servers)
            checkPart(election, step, sid, part);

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

    // If none of the step's servers has sent or received a vote, there was no election.
    void checkDecision(const ReplayStep& step, const QString& title, const Frame& frame) {
        std::set<Sid> voted;
        for (const Event& event : recording().events()) {
            if (event.at > step.until || !step.servers.contains(event.server)) continue;
            const auto* const changed = event.as<zk::trace::StateChanged>();
            if (changed != nullptr && changed->state == ServerState::Looking) voted.erase(event.server);
            if (event.is<zk::trace::VoteSent>() || event.is<zk::trace::VoteReceived>())
                voted.insert(event.server);
        }
        if (!voted.empty() || recording().sceneAt(step.until).voters() == 1) return;

        ++counts_.handovers;
        const ElectionScene scene = recording().sceneAt(step.until);
        EXPECT_TRUE(std::ranges::none_of(scene.running(), [&](ServerKey key) {
            return key != step.leader && scene.servers.at(key).state == ServerState::Leading;
        })) << "The removed leader still counts as a voter.";
        EXPECT_TRUE(title.startsWith(QLatin1String("The leader hands over")));
        for (const auto& [sid, part] : step.servers) {
            const QString disc = drawnTexts(frame, QStringLiteral("server:%1").arg(sid)).join(u' ');
            EXPECT_FALSE(disc.contains(QLatin1String("Vote"))) << disc.toStdString();
        }
    }

    // A change starts from a vote that its server has sent, and a caption's reason holds for all of its
    // servers.
    void checkChanges(const ReplayStep& step, const QString& reason, const Frame& frame) {
        for (const auto& each : step.servers) {
            const Sid sid = each.first;
            const QStringList row = drawnTexts(frame, QStringLiteral("vote:%1").arg(sid));
            if (reason.contains(QLatin1String("larger"))) {
                EXPECT_TRUE(reason.contains(row.value(4).section(u':', 0, 0)))
                    << row.join(u' ').toStdString();
            }

            if (!row.value(3).contains(u'→')) continue;
            const Sid from = row.value(3).section(u' ', 0, 0).toLongLong();
            std::vector<zk::trace::Vote> held;
            for (const Event& event : recording().events()) {
                if (event.server != sid || event.at > step.until) continue;
                if (const auto* const sent = event.as<zk::trace::VoteSent>();
                    sent != nullptr && sent->vote.leader == from)
                    held.push_back(sent->vote);
            }
            if (from == sid) held.push_back(ServerHistory(recording().events(), sid, step.until).own());
            EXPECT_TRUE(!held.empty() || !live_.isSimulated()) << eventsOf(sid, step.until);
            if (!held.empty()) checkReason(step, sid, held, row.value(4));
        }
    }

    // `held` has the server's votes for its previous candidate. The reason must be the true one for the
    // change from one of them. checkPart() verifies the new vote.
    void checkReason(const ReplayStep& step, Sid sid, std::vector<zk::trace::Vote> held,
                     const QString& shown) {
        const ReplayStep::Part& part = step.servers.at(sid);
        if (shown == QLatin1String("delayed vote")) return;

        const zk::trace::Vote &vote = part.vote.value(), &before = part.before.value();
        std::erase_if(held, [&before](const zk::trace::Vote& each) {
            return each.peerEpoch != before.peerEpoch || each.zxid != before.zxid;
        });
        const auto explains = [&](const zk::trace::Vote& each) {
            return !shown.isEmpty() && ServerHistory::reasonOfChange(each, vote).startsWith(shown);
        };
        ++counts_.reasons;
        counts_.laterRounds += int(vote.round > before.round && shown.startsWith(QLatin1String("larger")));
        EXPECT_TRUE(std::ranges::any_of(held, explains))
            << "Server " << sid << " has the reason: " << shown.toStdString() << eventsOf(sid, step.until);
    }

    // A caption that compares two servers must agree with their rows.
    static void checkComparison(const ReplayStep& step, const QString& reason, const Frame& frame) {
        static const QRegularExpression kLarger(
            QStringLiteral(R"(Its (\w+) is larger than server (\d+)'s: (\S+) > (\S+)\.)"));
        const auto larger = kLarger.match(reason);
        if (!larger.hasMatch()) return;

        const auto numbers = [&](const QString& sid) {
            return drawnTexts(frame, QLatin1String("vote:") + sid).mid(1, 2) << sid;
        };
        const auto column = QStringLiteral("epoch zxid ID").split(u' ').indexOf(larger.captured(1));
        const QStringList winner = numbers(QString::number(step.leader)), loser = numbers(larger.captured(2));
        EXPECT_EQ(winner.value(column), larger.captured(3));
        EXPECT_EQ(loser.value(column), larger.captured(4));
        EXPECT_EQ(winner.mid(0, column), loser.mid(0, column));
    }

    // Returns true if the server was LOOKING at any time during the step.
    bool wasLookingDuring(const ReplayStep& step, Sid sid) {
        // Simultaneous steps are a few nanoseconds apart.
        const Instant earliest = step.from - std::chrono::microseconds(1);
        const auto becomesLooking = [&](const Event& event) {
            const auto* const changed = event.as<zk::trace::StateChanged>();
            return event.server == sid && event.at > earliest && event.at <= step.until &&
                   changed != nullptr && changed->state == ServerState::Looking;
        };
        return ServerHistory(recording().events(), sid, earliest).state == ServerState::Looking ||
               std::ranges::any_of(recording().events(), becomesLooking);
    }

    // While all voters on the slide are LOOKING or down, the tally counts their badges. A server can vote and
    // stop with one timestamp, so a step may show the vote of a server that is down at its end.
    void checkTally(const Frame& frame, const ReplayStep& step) {
        static const QRegularExpression kTally(QStringLiteral(R"((\d+) votes? for server (\d+))"));
        const ElectionScene atEnd = recording().sceneAt(step.until);
        const ElectionScene shown = sceneOfStep(atEnd, step);

        QStringList discs;
        for (const ServerKey key : shown.running()) {
            const Sid sid = shown.idOf(key).value();
            if (shown.servers.at(sid).state != ServerState::Looking) return;
            EXPECT_TRUE(atEnd.servers.at(sid).isUp() || wasLookingDuring(step, sid))
                << "Server " << sid << " is down, but is shown as LOOKING." << eventsOf(sid, step.until);
            discs += drawnTexts(frame, QStringLiteral("server:%1").arg(sid));
        }
        for (const auto& tally : kTally.globalMatch(drawnTexts(frame, QStringLiteral("tally")).join(u'|'))) {
            ++counts_.tallies;
            EXPECT_EQ(discs.count(QLatin1String("Vote: ") + tally.captured(2)), tally.captured(1).toInt());
        }
    }

    // If a connected quorum is LOOKING, the prediction names its best server and the field that decides.
    void checkPrediction(const Frame& frame, Instant moment) {
        const ElectionScene scene = recording().sceneAt(moment);
        std::set<std::tuple<std::int64_t, zk::Zxid, Sid>, std::greater<>> ranks;
        for (const ServerKey key : scene.running()) {
            const Sid sid = scene.idOf(key).value();
            const ServerHistory truth(recording().events(), sid, moment);
            if (truth.state != ServerState::Looking) return;
            ranks.emplace(truth.own().peerEpoch, truth.own().zxid, sid);
        }
        if (!scene.cuts.empty() || std::ssize(ranks) < std::max(2, scene.needed())) return;

        ++counts_.predictions;
        const auto [epoch, zxid, sid] = *ranks.begin();
        const auto [nextEpoch, nextZxid, nextSid] = *std::next(ranks.begin());
        const char* field = zxid != nextZxid ? "zxid" : "ID";
        if (epoch != nextEpoch) field = "epoch";
        const QString expected =
            QStringLiteral("server %1 has the largest %2.").arg(sid).arg(QLatin1String(field));
        EXPECT_TRUE(frame.description.contains(expected, Qt::CaseInsensitive))
            << frame.description.toStdString();

        const Frame live = layOutDiagram(
            {.recording = recording(), .moment = moment, .predicts = false, .now = moment}, {1300, 520});
        EXPECT_TRUE(live.description.contains(u"Which server will lead next?"));
    }

    // A vote from an older round must change neither the receiver's vote nor what it has counted.
    void checkVotes() {
        std::map<Sid, std::int64_t> rounds;
        ElectionScene scene;
        for (const Event& event : recording().events()) {
            if (event.is<zk::trace::StateChanged>()) rounds.erase(event.server);
            const auto* const sent = event.as<zk::trace::VoteSent>();
            if (sent != nullptr && sent->state == ServerState::Looking && sent->vote.leader >= 0)
                rounds[event.server] = sent->vote.round;
            const auto* const received = event.as<zk::trace::VoteReceived>();
            if (received == nullptr || received->vote.round >= rounds[event.server]) continue;

            scene = recording().sceneAt(event.at);
            if (!scene.isVoter(event.server) || !scene.servers.at(event.server).vote) continue;
            SceneServer& server = scene.servers.at(event.server);
            if (server.state != ServerState::Looking || server.decision) continue;
            ++counts_.votes;
            server.heard.clear();
            scene.applyEvent(event);
            EXPECT_TRUE(server.heard.empty());
            EXPECT_GE(server.vote->round, rounds[event.server]);
        }
    }

    // A note identifies its step by time, so the steps of a replay must end at different times, in order.
    void checkMoments() {
        for (const Replay* const replay : recording().replays())
            EXPECT_TRUE(std::ranges::adjacent_find(replay->steps, std::greater_equal(), &ReplayStep::until) ==
                        replay->steps.end())
                << ReplayText::titleOf(*replay).toStdString();
    }

    // A fault of one server is blamed only if it hit a leader, cost a quorum, or brought that server back.
    void checkCause(const Replay& election) {
        if (!election.cause || election.cause->kind > ReplayStep::Kind::Paused) return;
        const ElectionScene& after = recording().sceneAt(election.cause->until);
        const bool hitLeader = std::ranges::any_of(election.cause->servers, [](const auto& each) {
            return each.second.was == ServerState::Leading || each.second.was == ServerState::Paused;
        });
        EXPECT_TRUE(hitLeader || after.predict().kind != Prediction::Kind::HasLeader)
            << ReplayText::titleOf(election).toStdString();
    }

    // Writes through a running server. The replay must show a commit by a quorum exactly if the write
    // succeeds.
    void checkWrite(std::uint64_t choice) {
        using Outcome = Recording::Write::Outcome;
        const std::set<Sid> side = driver_.quorumSide(driver_.statuses());
        const zk::ensemble::ServerView server = live_.view().servers[choice % live_.view().servers.size()];
        if (!zk::ensemble::isAwake(server.state)) return;

        zk::client::Options options;
        options.connect.servers = {{server.host, server.clientPort}};
        const std::size_t index = recording().writes().size();
        {
            WriteClient client(live_, *opened_.dialer, options, server.sid, recording(), values_);
            QObject::connect(&client, &WriteClient::prepared, &client, &WriteClient::send);
            const auto hasEnded = [&] {
                if (recording().writes().size() == index) return false;
                const Recording::Write& write = recording().writes().back();
                if (write.outcome != Outcome::Succeeded) return write.outcome != Outcome::Waiting;
                const ReplayStep& last = recording().writeAt(write.at)->steps.back();
                return last.progress.committed.contains(server.sid) &&
                       last.progress.committed.contains(last.leader);
            };
            ASSERT_TRUE(QTest::qWaitFor(hasEnded, kPatienceMs)) << driver_.description();
        }
        driver_.runFor(std::chrono::milliseconds(50)); // The session closes.

        const Replay replay = *recording().writeAt(recording().writes().back().at);
        const bool succeeded = replay.write->outcome == Outcome::Succeeded;
        // On a busy machine, a real lab can start an election at any time.
        if (live_.isSimulated() || succeeded) {
            EXPECT_EQ(succeeded, side.contains(server.sid));
        }
        counts_.writes += int(succeeded);
        for (const ReplayStep& step : replay.steps) {
            EXPECT_TRUE(std::ranges::includes(side, step.progress.logged));
            if (step.kind != ReplayStep::Kind::Acknowledged) continue;
            const Frame frame = frameAt(step.until, &replay, &step);
            const int count =
                drawnTexts(frame, QStringLiteral("caption")).value(0).section(u' ', 3, 3).toInt();
            EXPECT_GT(2 * count, voters());
            EXPECT_GE(frame.description.count(QLatin1String("logged, not committed")), count);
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

    // The chart's lanes end with the states that the servers had reported by the moment.
    void checkChart(Instant moment) {
        const auto history = RecordedZxids(recording()).history(moment, std::chrono::minutes(1));
        expectLinesInTheirOwnEpochs(history);
        for (const zk::health::MemberHistory& member : history.members) {
            ASSERT_TRUE(member.id);
            const ServerState state = ServerHistory(recording().events(), *member.id, moment).state;
            if (member.phases.empty()) {
                EXPECT_EQ(state, ServerState::Stopped);
                continue;
            }
            ++counts_.lanes;
            EXPECT_EQ(member.phases.back().state, state) << eventsOf(*member.id, moment);
        }
    }

    void checkRow(Sid sid, const QStringList& row, Instant moment) {
        SCOPED_TRACE("Row: " + row.join(u' ').toStdString());
        const ServerHistory truth(recording().events(), sid, moment);
        if (truth.state == ServerState::Looking) {
            EXPECT_EQ(row.value(1).toLongLong(), truth.own().peerEpoch) << eventsOf(sid, moment);
            EXPECT_EQ(row.value(2), zxidText(truth.own().zxid)) << eventsOf(sid, moment);
        }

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
            } else if (text.startsWith(QLatin1String("newer round"))) {
                EXPECT_EQ(truth.comparison().toStdString(), "") << eventsOf(sid, moment);
            }
        }
    }

    // Checks that the server reported, during the step, what the step says about it.
    void checkPart(const Replay& election, const ReplayStep& step, Sid sid, const ReplayStep::Part& part) {
        using enum ReplayStep::Kind;
        using zk::jute::PacketType;
        // Simultaneous steps are a few nanoseconds apart.
        Instant earliest = step.from - std::chrono::microseconds(1);
        // These stages also have events from the time of the stages before them.
        if (step.kind == VoteChange || (&step != election.steps.data() && (&step - 1)->kind == Truncated))
            earliest = election.began - std::chrono::microseconds(1);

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
    ValueSource values_;
    FaultDriver driver_;
    TruthCounts& counts_;
    std::vector<Period> periods_;
    Instant lastFault_ = zk::kNever;
    bool isSimultaneous_ = false; // True if no simulated time has passed between the last two faults.
    Instant reconfiguringSince_ = zk::kNever; // It is set during a step that changes the members.
};

} // namespace

void checkScenario(const zk::ensemble::Stage::Opened& opened, const FaultScenario& scenario,
                   TruthCounts& counts) {
    WatchedEnsemble(opened, counts).run(scenario);
}

} // namespace viv::test
