// Feeds the classroom's zxid chart. A lab's chart ends at the present, and any other at the playback
// position.
#include "ui/classroom/views/classroom_page.h"

#include "ui/classroom/models/polled_servers.h"
#include "ui/chart/views/zxid_chart.h"

#include <algorithm>
#include <utility>

namespace viv {

static zk::health::ZxidRecorder replayedZxids(const Recording& recording) {
    zk::health::ZxidRecorder recorder;
    recorder.sample(serversOf(recording.contents(recording.start()).first), recording.start());
    const auto& events = recording.events();
    auto next = events.begin();
    zk::ensemble::Links cuts;
    for (const Recording::Link& link : recording.links()) {
        const auto later = std::ranges::lower_bound(events, link.at, {}, &zk::trace::Event::at);
        recorder.take({std::exchange(next, later), later});
        if (link.cut)
            cuts.insert({link.from, link.to});
        else
            cuts.erase({link.from, link.to});
        recorder.sampleLinks(cuts, link.at);
    }
    recorder.take({next, events.end()});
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
