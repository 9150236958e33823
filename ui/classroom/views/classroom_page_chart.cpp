// Feeds the classroom's zxid chart, which ends at the playback position.
#include "ui/classroom/views/classroom_page.h"

#include "ui/classroom/models/polled_servers.h"
#include "ui/labs/views/zxid_chart.h"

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

void ClassroomPage::showChartOf(StagedEnsemble* shown) {
    chartLink_ = std::make_unique<QObject>();
    if (shown == nullptr) return chart_->setSource({});
    const auto replay = std::make_shared<std::optional<zk::health::ZxidRecorder>>();
    connect(&shown->playback(), &Playback::moved, chartLink_.get(), [this] { chart_->invalidate(); });
    connect(&shown->recording(), &Recording::changed, chartLink_.get(), [this, replay] {
        replay->reset();
        chart_->invalidate();
    });
    chart_->setSource([this, replay, source = QPointer(shown)](std::chrono::seconds range) {
        if (!source) return zk::health::MetricHistory();
        const Instant moment = source->playback().moment();
        // The recording of a lab lacks the transactions from the times when the classroom was hidden.
        for (const OpenLab* lab : labs_)
            if (source->isOf(lab->ensemble())) return lab->progress().history(moment, range, {});
        std::optional<zk::health::ZxidRecorder>& recorder = *replay;
        if (!recorder) recorder = replayedZxids(source->recording());
        return recorder->history(moment, range, {});
    });
}

} // namespace viv
