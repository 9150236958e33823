#include "ui/replay/models/recorded_zxids.h"

#include "ui/replay/models/protocol_text.h"

#include <algorithm>
#include <utility>

namespace viv {

RecordedZxids::RecordedZxids(const Recording& recording) : recording_(recording) {
    recorder_.sample(recording.firstScene().views(), recording.start());

    const auto& events = recording.events();
    auto next = events.begin();
    zk::ensemble::Links cuts;
    for (const Recording::Link& link : recording.links()) {
        const auto later = std::ranges::lower_bound(events, link.at, {}, &zk::trace::Event::at);
        recorder_.recordEvents({std::exchange(next, later), later});
        if (link.cut)
            cuts.insert({link.from, link.to});
        else
            cuts.erase({link.from, link.to});
        recorder_.sampleLinks(cuts, link.at);
    }
    recorder_.recordEvents({next, events.end()});
    markGaps();
}

// Nothing is known about a server without events, nor about a polled one while it is not polled.
void RecordedZxids::markGaps() {
    const auto& events = recording_.events();
    const Instant start = recording_.start(), firstPoll = events.empty() ? zk::kNever : events.front().at;
    const ElectionScene& scene = recording_.sceneAt(start);
    for (const zk::ensemble::ServerView& view : scene.views()) {
        const SceneServer& server = scene.servers.at(view.sid);
        if (server.inferred && !server.isUp())
            recorder_.addGap(view.sid, start, server.hasNoLog ? zk::kNever : firstPoll);
    }

    for (auto event = events.begin(); event != events.end(); ++event) {
        const auto* const log = event->as<zk::trace::Log>();
        if (log == nullptr || !log->text.empty()) continue;
        const auto next =
            std::ranges::find(event + 1, events.end(), event->server, &zk::trace::Event::server);
        recorder_.addGap(event->server, event->at, next == events.end() ? zk::kNever : next->at);
    }
}

zk::health::MetricHistory RecordedZxids::history(Instant to, std::chrono::seconds range) const {
    using zk::trace::ServerState;
    zk::health::MetricHistory history = recorder_.history(to, range, {});
    const ElectionScene& first = recording_.firstScene();
    const bool isPolled = ProtocolText::isPolled(recording_.sceneAt(to));

    for (zk::health::MemberHistory& member : history.members) {
        // The chart labels this state NO RESPONSE, as the diagram does.
        for (zk::health::StatePhase& phase : member.phases)
            if (isPolled && phase.state == ServerState::Stopped) phase.state = ServerState::Crashed;

        if (!member.id || first.idOf(member.id.value())) continue;
        member.address = {first.nameOf(member.id.value()), 0};
        member.id.reset();
    }

    // Only the shortest text of an election does not name its winner.
    for (zk::health::HistoryNote& note : history.notes)
        if (!first.unidentified.empty() && !note.shorter.empty())
            note.text = std::exchange(note.shorter, {}).front();
    return history;
}

} // namespace viv
