// A check of replays that applies to simulations, labs and logs alike.
#pragma once

#include "tests/ui/diagram/models/drawn_texts.h"
#include "ui/diagram/models/diagram.h"
#include "ui/replay/models/recording.h"

#include <gtest/gtest.h>

#include <map>

namespace viv::test {

// While the servers vote, each slide must show either the previous slide's vote or a change from it. A server
// that has just become LOOKING must first vote for itself.
inline void expectVotesToContinue(const Recording& recording, const Replay& election) {
    std::map<ServerKey, QString> shown;
    for (const ReplayStep& step : election.steps) {
        if (!step.isVoting()) {
            shown.clear();
            continue;
        }

        const DiagramInput input{
            .recording = recording, .moment = step.until, .replay = &election, .step = &step};
        const Frame frame = layOutDiagram(input, {1300, 520});
        for (const auto& [sid, server] : input.scene().servers) {
            if (server.state != zk::trace::ServerState::Looking || server.observer) continue;
            const QString cell = drawnTexts(frame, QStringLiteral("vote:%1").arg(input.nameOf(sid))).value(3);
            const bool restarts = step.kind == ReplayStep::Kind::Looking && step.involves(sid);
            if (shown.contains(sid) && !restarts && cell != QStringLiteral("–")) {
                const QString expected = shown[sid] == QStringLiteral("–") ? input.nameOf(sid) : shown[sid];
                EXPECT_EQ(cell.section(u' ', 0, 0).toStdString(), expected.toStdString())
                    << frame.description.toStdString();
            }
            shown[sid] = cell.section(u' ', -1);
        }
    }
}

} // namespace viv::test
