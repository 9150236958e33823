// Feeds the classroom's zxid chart. A lab's chart ends at the present, and any other at the playback
// position.
#include "ui/classroom/views/classroom_page.h"

#include "ui/classroom/models/polled_servers.h"
#include "ui/labs/views/zxid_chart.h"

#include <algorithm>

namespace viv {

static zk::health::ZxidRecorder replayedZxids(const Recording& recording) {
    std::vector<zk::ensemble::ServerView> servers;
    const ElectionScene scene = recording.contents(recording.start()).first;
    for (const auto& [sid, first] : scene.servers) {
        zk::ensemble::ServerView& server = servers.emplace_back();
        server.sid = sid;
        server.inferred = first.inferred;
        server.state = first.state;
        server.zxid = first.zxid;
    }
    zk::health::ZxidRecorder recorder;
    recorder.sample(servers, recording.start());
    recorder.take(recording.events());
    PolledServers::markGaps(recording, recorder);
    return recorder;
}

// Returns the time just before the election's first decision, which the chart's band for it contains.
static std::optional<Instant> votingTimeOf(const Election* election) {
    if (election == nullptr) return {};
    const auto decided = std::ranges::find(election->steps, ElectionStep::Kind::Decided, &ElectionStep::kind);
    return decided == election->steps.end() ? election->until() : decided->from - Duration(1);
}

void ClassroomPage::showChartOf(StagedEnsemble* shown) {
    chartLink_ = std::make_unique<QObject>();
    OpenLab* const lab = shown != nullptr ? model_.lab() : nullptr;
    chart_->setSource({});
    chart_->follow(lab, nullptr);
    chart_->setElectionsActivatable(lab != nullptr);
    chart_->highlightElection({});
    if (shown == nullptr) return;
    if (lab != nullptr) {
        connect(&shown->playback(), &Playback::changed, chartLink_.get(),
                [this, shown] { chart_->highlightElection(votingTimeOf(shown->playback().election())); });
        return;
    }
    const auto replay = std::make_shared<std::optional<zk::health::ZxidRecorder>>();
    connect(&shown->playback(), &Playback::moved, chartLink_.get(), [this] { chart_->invalidate(); });
    connect(&shown->recording(), &Recording::changed, chartLink_.get(), [this, replay] {
        replay->reset();
        chart_->invalidate();
    });
    chart_->setSource([replay, source = QPointer(shown)](std::chrono::seconds range) {
        if (!source) return zk::health::MetricHistory();
        const Instant moment = source->playback().moment();
        std::optional<zk::health::ZxidRecorder>& recorder = *replay;
        if (!recorder) recorder = replayedZxids(source->recording());
        return recorder->history(moment, range, {});
    });
}

} // namespace viv
