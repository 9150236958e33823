// Applies random faults to simulated ensembles and real labs, and compares the cards, the header and the zxid
// chart with what the servers report about themselves. Set VIV_SEEDS to run more seeds.
#include "health/chart.h"
#include "local/lab.h"
#include "sim/sim_ensemble.h"
#include "tests/seeds.h"
#include "tests/ui/support/fakes.h"
#include "tests/ui/support/random_faults.h"
#include "ui/bridge/text.h"
#include "ui/labs/models/open_lab.h"
#include "ui/labs/views/server_card.h"

#include <QLabel>
#include <QRegularExpression>
#include <QTest>

namespace viv::test::seeded_lab_test {
namespace {

using namespace std::chrono_literals;
using zk::Instant, zk::Sid, zk::Zxid;
using zk::ensemble::ServerState, zk::ensemble::ServerView;
using Statuses = FaultDriver::Statuses;

// The checks return their findings, because a real lab is compared again if it has changed meanwhile.
struct Findings {
    std::string text;
    void require(bool holds, const std::string& otherwise) { text += holds ? "" : otherwise + "\n"; }
};

std::string label(Zxid zxid) {
    return zk::health::zxidLabel(zxid);
}

// A leader reports the start of its epoch until that epoch has a transaction.
bool hasZxid(const zk::admin::NodeStatus& status, const std::string& shown) {
    return shown == label(status.zxid) ||
           (status.state == ServerState::Leading && status.zxid.counter() == 0);
}

class SeededLab {
  public:
    SeededLab(zk::ensemble::Stage::Opened opened)
        : opened_(std::move(opened)), live_(opened_.ensemble, false) {
        QObject::connect(&live_, &LiveEnsemble::viewChanged, [this] { takeView(); });
        QObject::connect(&live_, &LiveEnsemble::told, [this](const auto& events) { takeEvents(events); });
        takeView();
    }

    void run(const FaultScenario& scenario) {
        for (const FaultStep& step : scenario.steps) {
            restingCards_.clear();
            for (const ServerView& server : live_.view().servers)
                if (!zk::ensemble::isRunning(server.state)) restingCards_[server.sid] = cardText(server);
            startWrites(int(step.choice % 40));
            const Instant applied = now();
            driver_.apply(step);
            std::string findings;
            const bool agrees = driver_.waitFor([&] { return compare(applied, findings); });
            ASSERT_TRUE(agrees && findings.empty()) << findings << driver_.description();
            ASSERT_EQ(eventFindings_.text, "") << driver_.description();
        }
    }

  private:
    bool isSimulated() const { return live_.isSimulated(); }
    Instant now() const { return isSimulated() ? opened_.ensemble->timeline()->now() : LiveEnsemble::now(); }

    // These two repeat what OpenLab does, but on the ensemble's clock.
    void takeView() {
        recorder_.sample(live_.view().servers, now());
        recorder_.sampleLinks(live_.view().cuts, now());
        quorumStatus_.setServers(live_.view().servers, false, live_.view().cuts);
    }
    void takeEvents(const std::vector<zk::trace::Event>& events) {
        recorder_.recordEvents(events);
        quorumStatus_.receiveEvents(events);
        for (const zk::trace::Event& event : events) {
            const auto* const sent = event.as<zk::trace::VoteSent>();
            if (sent != nullptr && sent->state == ServerState::Looking && sent->vote.leader == event.server)
                ownVotes_[event.server] = sent->vote;
            const auto* const changed = event.as<zk::trace::StateChanged>();
            if (changed != nullptr && changed->state == ServerState::Leading && !changed->why)
                votesAtElection_[event.server] = ownVotes_;
            if (changed == nullptr || !zk::ensemble::isAwake(changed->state)) continue;
            const auto card = restingCards_.extract(event.server);
            if (!card) continue;

            // The card of a server without data shows no zxid.
            const bool showsItsZxid = changed->zxid > Zxid()
                                          ? card.mapped().ends_with(" " + label(changed->zxid))
                                          : card.mapped().find("zxid") == std::string::npos;
            eventFindings_.require(showsItsZxid,
                                   "a server started at " + label(changed->zxid) + " after " + card.mapped());
        }
    }

    // On a real lab, the next fault interrupts these writes.
    void startWrites(int count) {
        const auto leader = std::ranges::find_if(live_.view().servers, &ServerView::serving);
        if (quorumStatus_.state() != QuorumStatus::State::Serving || !zk::ensemble::isAwake(leader->state))
            return;
        zk::client::Options options;
        options.connect.servers = {{leader->host, leader->clientPort}};
        const auto written = std::make_shared<std::atomic<int>>(0);
        writer_ = opened_.dialer->dial(options, [](const auto&) {});
        writer_->use([count, written](zk::client::Client& client) {
            for (int write = 0; write <= count; ++write)
                client.setData("/", "x", -1, [written](const auto&) { ++*written; });
        });
        EXPECT_TRUE(QTest::qWaitFor([&] { return *written > (isSimulated() ? count : 0); }, kPatienceMs));
    }

    std::string cardText(const ServerView& server) {
        card_.setServer(server);
        return (card_.accessibleName() + u' ' + card_.findChild<QLabel*>(QStringLiteral("brief"))->text())
            .toStdString();
    }

    // Returns true when the step is finished. A simulation must agree at every moment, and a lab once it
    // rests.
    bool compare(Instant applied, std::string& text) {
        driver_.runFor({}); // This updates the zxids in the view of a simulation.
        const Statuses statuses = driver_.statuses();
        QCoreApplication::processEvents();
        live_.look();
        takeView();

        const bool settled = driver_.isSettled(statuses);
        const Sid leader = trueLeader(statuses, true);
        if (leader != trueLeader(statuses, false)) { // The followers are about to serve.
            lostAt_.reset();
            return false;
        }

        if (driver_.quorumSide(statuses).empty())
            quorumSince_.reset();
        else if (!quorumSince_)
            quorumSince_ = applied;
        if (leader == 0 && !lostAt_) lostAt_ = applied;

        Findings findings;
        checkCards(statuses, findings);
        checkHeader(statuses, leader, findings);
        if (settled || isSimulated()) checkOutage(statuses, leader, findings);
        if (settled) checkLines(statuses, findings);

        if (leader != 0) lostAt_.reset();
        text = findings.text;
        return isSimulated() ? settled || !text.empty() : settled && text.empty();
    }

    // Returns the server that can commit a write now, or 0.
    Sid trueLeader(const Statuses& statuses, bool countsOnlyServing) const {
        for (const Sid sid : driver_.quorumSide(statuses)) {
            const zk::admin::NodeStatus& status = statuses.at(sid);
            if (status.state == ServerState::Standalone) return sid;
            int votes = 0, voters = 0;
            for (const ServerView& server : live_.view().servers) {
                voters += !server.observer;
                votes += !server.observer && statuses.contains(server.sid) &&
                         statuses.at(server.sid).leader == sid &&
                         (statuses.at(server.sid).serving || !countsOnlyServing) &&
                         !live_.view().cuts.contains({sid, server.sid});
            }
            if (status.state == ServerState::Leading && status.serving && 2 * votes > voters) return sid;
        }
        return 0;
    }

    void checkCards(const Statuses& statuses, Findings& findings) {
        for (const ServerView& server : live_.view().servers) {
            const std::string text = cardText(server);
            findings.require(statuses.contains(server.sid) == zk::ensemble::isAwake(server.state), text);
            if (!statuses.contains(server.sid)) continue;
            const zk::admin::NodeStatus& status = statuses.at(server.sid);
            findings.require(text.find(zk::trace::name(status.state)) != std::string::npos &&
                                 text.find("epoch " + std::to_string(status.epoch) + " ") !=
                                     std::string::npos &&
                                 hasZxid(status, text.substr(text.rfind(' ') + 1)),
                             "the server is at " + label(status.zxid) + ", but its card shows " + text);
        }
    }

    void checkHeader(const Statuses& statuses, Sid leader, Findings& findings) {
        const std::string summary = quorumStatus_.summary().toStdString(),
                          trouble = quorumStatus_.outageReason().toStdString();
        std::array<int, 2> all{}, awake{}; // The voters are first, and the observers second.
        for (const ServerView& server : live_.view().servers) {
            ++all[server.observer];
            awake[server.observer] += statuses.contains(server.sid);
        }
        const auto count = [&](int of) {
            return std::to_string(awake[of]) + " of " + std::to_string(all[of]);
        };

        if (quorumStatus_.state() == QuorumStatus::State::Stopped)
            return findings.require(statuses.empty(), summary);
        if (all[0] + all[1] > 1) {
            findings.require(summary.starts_with(count(0)), count(0) + " voters run, not: " + summary);
            findings.require(all[1] == 0 || summary.find(count(1) + " observer") != std::string::npos,
                             summary);
            findings.require(trouble.starts_with("No quorum") == driver_.quorumSide(statuses).empty(),
                             "wrong statement about the quorum: " + trouble);
        }
        findings.require(trouble.empty() == (leader != 0),
                         "the leader is " + std::to_string(leader) + ": " + trouble);

        if (leader == 0 || all[0] == 1) return;
        const QString text = quorumStatus_.leader();
        findings.require(text.section(u' ', 2, 2).toInt() == leader, text.toStdString());

        // The servers whose IDs are compared must have voted for themselves with the winner's epoch and zxid.
        auto& votes = votesAtElection_[leader];
        QStringList tied =
            text.section(QStringLiteral("larger ID than "), 1).remove(u')').split(u',', Qt::SkipEmptyParts);
        for (const ServerView& server : live_.view().servers)
            if (isSimulated() && text.contains(QLatin1String("largest ID")) && !server.observer)
                tied += QString::number(server.sid);
        for (const QString& id : std::as_const(tied)) {
            const zk::trace::Vote &own = votes[leader], &other = votes[id.toInt()];
            findings.require(id.toInt() <= leader && other.zxid == own.zxid &&
                                 other.peerEpoch == own.peerEpoch,
                             "the vote of server " + id.toStdString() + " contradicts " + text.toStdString());
        }
    }

    void checkOutage(const Statuses& statuses, Sid leader, Findings& findings) {
        auto notes = recorder_.history(now(), 15min, {}).notes;
        std::erase_if(notes, [](const auto& note) { return note.member.has_value(); });
        const zk::health::HistoryNote note = notes.empty() ? zk::health::HistoryNote() : notes.back();
        const std::string text = "\"" + note.text.english() + "\"";

        const bool isOpen = !notes.empty() && note.ended == zk::kNever;
        findings.require(isOpen == (leader == 0 && quorumStatus_.state() != QuorumStatus::State::Stopped),
                         "the leader is " + std::to_string(leader) + ", but the chart shows " + text);

        if (leader == 0 || statuses.at(leader).state != ServerState::Leading) return;
        findings.require(text.find("server " + std::to_string(leader)) != std::string::npos &&
                             text.ends_with("epoch " + std::to_string(statuses.at(leader).epoch) + "\""),
                         "server " + std::to_string(leader) + " leads, but the chart shows " + text);
        findings.require(note.began <= note.voted && note.voted <= note.ended, "no vote within " + text);

        if (!isSimulated() || !lostAt_ || note.ended < *lostAt_) return;
        // The outage has just ended. It began with a step, and the election only once a quorum was possible.
        findings.require(text.find("no writes") == std::string::npos || note.began == *lostAt_,
                         text + " does not begin with its cause");
        const auto took =
            QRegularExpression(QStringLiteral("elected in ([0-9.]+) (m?)s")).match(fromUtf8(text));
        const std::chrono::duration<double> election(took.captured(1).toDouble() /
                                                     (took.capturedLength(2) > 0 ? 1000 : 1));
        findings.require(election <= note.ended - quorumSince_.value_or(zk::kNever),
                         text + " counts the wait for a quorum");
    }

    void checkLines(const Statuses& statuses, Findings& findings) {
        // At this later time, no transaction counts as in flight.
        const auto history = recorder_.history(now() + 1s, 2s, 2s);
        std::set<Zxid> zxids;
        for (const zk::health::ChartEnd& end : zk::health::chartEnds(history))
            for (const std::size_t index : end.members) {
                const ServerView& server = live_.view().servers.at(index);
                zxids.insert(server.zxid);
                findings.require(end.zxid == server.zxid &&
                                     history.members[index].phases.back().state == server.state,
                                 "the chart has " + label(end.zxid) + " for " + cardText(server));
            }

        std::set<double> ends;
        const zk::health::Chart chart = zk::health::chartOf(history, zk::health::Metric::Zxid);
        for (const zk::health::ChartRun& run : zk::health::sharedRuns(history, chart.runs)) {
            if (run.points.back().time.ms != history.to.ms) continue;
            findings.require(ends.insert(run.points.back().value).second, "equal zxids have two lines");
            findings.require(!run.halted || !statuses.contains(history.members[run.member].id.value_or(0)),
                             "a running server has a broken line");
        }
        findings.require(ends.size() == zxids.size(), "different zxids have one line");
    }

    zk::ensemble::Stage::Opened opened_;
    LiveEnsemble live_;
    FaultDriver driver_{*opened_.ensemble, [this] {
                            if (!isSimulated()) QCoreApplication::processEvents();
                        }};
    std::shared_ptr<zk::ensemble::Dialer::Connection> writer_;
    zk::health::ZxidRecorder recorder_;
    QuorumStatus quorumStatus_;
    FakeDialer fakeDialer_; // The card needs a lab for its menu only.
    FakeStage fakeStage_{fakeDialer_};
    OpenLab unopened_{fakeStage_, {}};
    ServerCard card_{unopened_, 1, nullptr};
    std::map<Sid, std::string>
        restingCards_; // The cards of the servers that were not running before the step.
    std::map<Sid, zk::trace::Vote> ownVotes_;
    std::map<Sid, std::map<Sid, zk::trace::Vote>> votesAtElection_;
    std::optional<Instant> lostAt_, quorumSince_;
    Findings eventFindings_;
};

void runSeed(std::uint64_t seed, bool isReal) {
    const FaultScenario scenario = randomFaults(seed, isReal);
    const auto opened =
        isReal ? zk::local::openReal(scenario.options) : zk::sim::openSimulation(scenario.options);
    ASSERT_TRUE(opened) << opened.error().message();
    SeededLab(*opened).run(scenario);
}

TEST(RandomFaults, TheCardsHeaderAndChartAgreeWithSimulatedServers) {
    zk::test::forEachSeed([](std::uint64_t seed) { runSeed(seed, false); }, 9);
}

TEST(RandomFaults, TheCardsHeaderAndChartAgreeWithRealServers) {
    zk::test::forEachSeed([](std::uint64_t seed) { runSeed(seed, true); }, 5);
}

} // namespace
} // namespace viv::test::seeded_lab_test
