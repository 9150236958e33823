// Checks what the classroom states in replays of servers' text logs, which reveal less than a recording.
#include "explain/explain.h"
#include "tests/ui/diagram/models/drawn_texts.h"
#include "tests/ui/replay/models/continued_votes.h"
#include "ui/diagram/models/diagram.h"
#include "ui/operate/models/log_analysis.h"
#include "ui/replay/models/classroom_ensemble.h"

#include <gtest/gtest.h>

#include <QFile>
#include <QTemporaryDir>

namespace viv::test {
namespace {

// A text log has a server's zxid only in its first vote, and nothing about a leader after it was killed.
TEST(ClassroomTruth, HoldsInReplaysOfLogs) {
    for (const std::string release : {"3.4.13", "3.9.3", "vivarium"}) {
        SCOPED_TRACE(release);
        const auto inputs =
            zk::explain::inputsAt(VIV_TESTS_DIR "/vectors/logs/" + release + "/leader-killed.log.gz");
        const ClassroomEnsemble opened(
            recordingOf(zk::explain::explainLogs(inputs.value()).value().elections.back()));
        const Recording& recording = opened.recording();

        QString captions;
        for (const Replay& election : recording.elections()) {
            expectVotesToContinue(recording, election);
            for (const ReplayStep& step : election.steps) {
                const DiagramInput input{
                    .recording = recording, .moment = step.until, .replay = &election, .step = &step};
                const Frame frame = layOutDiagram(input, {1300, 520});
                captions += drawnTexts(frame, QStringLiteral("caption")).join(u' ') + u'\n';
                for (const auto& [sid, server] : input.scene().servers) {
                    const QString zxid =
                        drawnTexts(frame, QStringLiteral("vote:%1").arg(input.nameOf(sid))).value(2);
                    if (server.phase == Phase::Broadcast || step.kind == ReplayStep::Kind::FirstVotes) {
                        EXPECT_EQ(zxid == QStringLiteral("–"), server.phase != Phase::Election)
                            << frame.description.toStdString();
                    }
                }
            }
        }
        EXPECT_TRUE(captions.contains(QLatin1String("Server 3 was the leader."))) << captions.toStdString();
    }
}

// Apache's receiver thread starts before the election does.
TEST(ClassroomTruth, NoStoppedServerReceivesAVoteInReplaysOfLogs) {
    const auto line = [](const char* seconds, const QByteArray& text) -> QByteArray {
        return QByteArray("2027-01-03 00:44:") + seconds +
               " [main] INFO org.apache.zookeeper.server.quorum.QuorumPeer - " + text + '\n';
    };
    const auto voteOf = [](const QByteArray& sid) -> QByteArray {
        return "Notification: my state:LOOKING; n.sid:" + sid + ", n.state:LOOKING, n.leader:" + sid +
               ", n.round:0x1, n.peerEpoch:0x1, n.zxid:0x100000002, message format version:0x2, n.config "
               "version:0x0";
    };

    const QTemporaryDir folder;
    for (const auto& [sid, other, looking] : {std::tuple("1", "2", "13,500"), {"2", "1", "13,000"}}) {
        const bool isLate = sid == std::string_view("1");
        QFile file(folder.filePath(QLatin1String(sid) + QLatin1String(".log")));
        ASSERT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(line("11,500", "Reading configuration from: zoo.cfg"));
        file.write(line("11,600", QByteArray("Starting quorum peer, myid=") + sid));
        if (isLate) file.write(line("13,100", voteOf(other)));
        file.write(line(looking, "LOOKING"));
        file.write(line(looking, voteOf(sid)));
        file.write(line("13,600", voteOf(other)));
    }

    const auto inputs = zk::explain::inputsAt(folder.path().toStdString());
    const ClassroomEnsemble opened(
        recordingOf(zk::explain::explainLogs(inputs.value()).value().elections.at(0)));
    for (const zk::trace::Event& event : opened.recording().events()) {
        const bool isUp = opened.recording().sceneAt(event.at).servers.at(event.server).isUp();
        EXPECT_TRUE(isUp || !event.is<zk::trace::VoteReceived>()) << "Server " << event.server;
    }
}

// A follower does not log its zxid, so no winner can be predicted before all servers have voted.
TEST(ClassroomTruth, AnUnknownZxidPreventsAPrediction) {
    for (const zk::Zxid zxid : {zk::Zxid(1, 3), zk::ensemble::kUnknownZxid}) {
        std::vector<zk::ensemble::ServerView> servers(3);
        for (Sid sid = 0; zk::ensemble::ServerView & server : servers) {
            server.sid = ++sid;
            server.state = zk::trace::ServerState::Looking;
            server.zxid = sid == 1 ? zxid : zk::Zxid(1, 2);
        }

        Recording recording;
        recording.begin(servers, {});
        EXPECT_EQ(ProtocolText::summaryOf(recording, recording.firstScene(), true).title.toStdString(),
                  zxid == zk::Zxid(1, 3) ? "Prediction: server 1 will lead" : "Which server will lead next?");
    }
}

// A text log has a server's last zxid, but not whether that transaction was committed.
TEST(ClassroomTruth, AReplayOfLogsCallsNoEntryUncommitted) {
    const auto inputs = zk::explain::inputsAt(VIV_TESTS_DIR "/vectors/logs/3.9.3/leader-killed.log.gz");
    auto recorded = recordingOf(zk::explain::explainLogs(inputs.value()).value().elections.back());
    // The logged ensemble had no transactions.
    for (zk::trace::Event& event : recorded.events)
        if (auto* const changed = std::get_if<zk::trace::StateChanged>(&event.what);
            changed != nullptr && changed->zxid != zk::ensemble::kUnknownZxid)
            changed->zxid = zk::Zxid(1, 13);
    const ClassroomEnsemble opened(recorded);
    const Recording& recording = opened.recording();

    int dashed = 0;
    for (const ReplayStep& step : recording.elections().at(0).steps) {
        const Frame frame =
            layOutDiagram({.recording = recording, .moment = step.until, .view = View::Logs}, {1300, 520});
        QString texts = frame.description;
        bool hasDashed = false;
        for (const FrameItem& item : frame.items)
            for (const Shape& shape : item.shapes) {
                texts += shape.text;
                hasDashed |= item.role == FrameItem::Role::Entry && shape.stroke.dash == Stroke::Dash::Dashed;
            }
        if (!hasDashed) continue;
        ++dashed;
        EXPECT_FALSE(texts.contains(QLatin1String("not committed"))) << texts.toStdString();
    }
    EXPECT_GT(dashed, 0);
}

} // namespace
} // namespace viv::test
