#include "ui/replay/models/live_caption.h"

#include "base/time_format.h"
#include "ui/bridge/text.h"

#include <algorithm>
#include <chrono>
#include <utility>
#include <vector>

namespace viv {

using zk::trace::ServerState;

namespace {

class LiveText {
    Q_DECLARE_TR_FUNCTIONS(LiveText)
};

// A period in which one server was LEADING.
struct LeaderTerm {
    ServerKey leader = 0;
    Instant from = Instant::min(); // This remains if the term began before the recording.
    std::int64_t epoch = 0;        // The epoch that a poll found. Other servers report theirs only later.
    const zk::trace::Event* end = nullptr;

    ServerState nextState() const { return end->as<zk::trace::StateChanged>()->state; }
};

// Returns the terms that began by this time, oldest first.
std::vector<LeaderTerm> leaderTermsOf(const Recording& recording, Instant moment) {
    std::vector<LeaderTerm> terms;
    for (const auto& [key, server] : recording.firstScene().servers)
        if (server.state == ServerState::Leading) terms.push_back({.leader = key, .epoch = server.epoch});

    for (const auto& [key, changes] : recording.changes()) {
        const auto initial = std::ranges::find(terms, key, &LeaderTerm::leader);
        std::size_t latest = initial == terms.end() ? SIZE_MAX : std::size_t(initial - terms.begin());
        bool wasPaused = false;
        for (const std::size_t index : changes) {
            const zk::trace::Event& event = recording.events()[index];
            if (event.at > moment) break;
            const auto& changed = *event.as<zk::trace::StateChanged>();
            const bool resumes = std::exchange(wasPaused, changed.state == ServerState::Paused);
            if (latest < terms.size() && terms[latest].end == nullptr) terms[latest].end = &event;
            if (changed.state != ServerState::Leading) continue;

            if (resumes && latest < terms.size()) {
                terms[latest].end = nullptr;
            } else {
                latest = terms.size();
                terms.push_back({key, event.at, changed.epoch});
            }
        }
    }
    std::ranges::stable_sort(terms, {}, &LeaderTerm::from);
    return terms;
}

QString timeSince(Instant then, Instant now) {
    return ageText(std::chrono::duration_cast<std::chrono::milliseconds>(now - then).count());
}

bool wasCutAt(const Recording& recording, ServerKey one, ServerKey other, Instant moment) {
    const auto wasCut = [&](ServerKey from, ServerKey to) {
        bool cut = recording.firstScene().isCut(from, to);
        for (const Recording::Link& link : recording.links())
            if (link.at <= moment && link.from == from && link.to == to) cut = link.cut;
        return cut;
    };
    return wasCut(one, other) || wasCut(other, one);
}

QString whyLeaderChanged(const Recording& recording, const LeaderTerm& previous, const LeaderTerm& current) {
    if (previous.leader == current.leader) return {};

    const bool hadEnded = previous.end != nullptr && previous.end->at <= current.from;
    QString text = LiveText::tr("The previous leader was server %1.");
    if (hadEnded && previous.nextState() == ServerState::Crashed)
        text = LiveText::tr("The previous leader, server %1, crashed.");
    else if (hadEnded && previous.nextState() == ServerState::Stopped)
        text = LiveText::tr("The previous leader, server %1, stopped.");
    else if (hadEnded && previous.nextState() == ServerState::Paused)
        text = LiveText::tr("The previous leader, server %1, was paused.");
    else if (wasCutAt(recording, previous.leader, current.leader, current.from))
        text = LiveText::tr("A partition cut off the previous leader, server %1.");
    return text.arg(nameOf(recording.firstScene(), previous.leader));
}

// Returns true if this is a server's first event after a pause in polling, so that its real time is unknown.
bool followsPollingPause(const Recording& recording, const zk::trace::Event& event) {
    const auto& events = recording.events();
    const auto before = std::ranges::find(events.rend() - (&event - events.data()), events.rend(),
                                          event.server, &zk::trace::Event::server);
    return before != events.rend() && before->is<zk::trace::Log>();
}

// Describes a term that has ended.
QString previousPolledLeader(const Recording& recording, const LeaderTerm& previous, Instant now) {
    const QString name = nameOf(recording.firstScene(), previous.leader);
    if (zk::ensemble::isRunning(previous.nextState()) || followsPollingPause(recording, *previous.end))
        return LiveText::tr("Server %1 led epoch %2.").arg(name).arg(previous.epoch);
    return LiveText::tr("The leader of epoch %1, server %2, stopped responding %3.")
        .arg(QString::number(previous.epoch), name, timeSince(previous.end->at, now));
}

ProtocolText::Caption polledCaption(const Recording& recording, const ElectionScene& scene,
                                    std::vector<LeaderTerm> terms, Instant now) {
    ProtocolText::Caption caption = ProtocolText::summaryOf(recording, scene, true);
    // A lab can also have servers that report their own events, whose terms have no epoch.
    if (!std::ranges::all_of(scene.servers, [](const auto& each) { return each.second.inferred; }))
        return caption;

    std::ranges::stable_sort(terms, {}, &LeaderTerm::epoch);
    if (!terms.empty() && terms.back().end == nullptr) {
        const LeaderTerm current = terms.back();
        std::erase_if(terms, [&](const LeaderTerm& each) { return each.epoch == current.epoch; });
        const auto length = std::chrono::floor<std::chrono::seconds>(
            recording.end() - std::max(current.from, recording.start()));
        caption.title = LiveText::tr("Server %1 leads epoch %2")
                            .arg(nameOf(recording.firstScene(), current.leader))
                            .arg(current.epoch);
        if (length.count() > 0)
            caption.title = LiveText::tr("Server %1 has led epoch %2 for at least %3")
                                .arg(nameOf(recording.firstScene(), current.leader),
                                     QString::number(current.epoch), fromCore(zk::durationText(length)));
    }
    // The summary already explains a previous leader that is still LEADING.
    if (!terms.empty() && terms.back().end != nullptr)
        caption.reason =
            oneAfterTheOther({previousPolledLeader(recording, terms.back(), now), caption.reason});
    return caption;
}

// Quotes the last reason that a server has given for failing to join this leader, if there is one.
QString whyNotJoined(const Recording& recording, const ElectionScene& scene, const LeaderTerm& term,
                     Instant moment) {
    const std::set<ServerKey> waiting = ProtocolText::unsynchronised(scene, term.leader);
    QString text;
    for (const auto& [key, changes] : recording.changes()) {
        if (!waiting.contains(key)) continue;

        for (const std::size_t index : changes) {
            const zk::trace::Event& event = recording.events()[index];
            const auto& changed = *event.as<zk::trace::StateChanged>();
            const bool isInTerm = event.at > term.from && event.at <= moment;
            if (isInTerm && changed.state == ServerState::Looking && changed.why)
                text = LiveText::tr("Server %1 last reported: %2.")
                           .arg(nameOf(scene, key), fromCore(changed.why));
        }
    }
    return text;
}

QString observersText(const ElectionScene& scene) {
    std::set<ServerKey> observers;
    for (const auto& [key, server] : scene.servers)
        if (server.observer && !server.isOutsider && server.isUp()) observers.insert(key);
    if (observers.empty()) return {};
    return (observers.size() == 1 ? LiveText::tr("Server %1 is an observer and does not vote.")
                                  : LiveText::tr("Servers %1 are observers and do not vote."))
        .arg(ProtocolText::list(scene, observers));
}

QString missingVotersText(const ElectionScene& scene, const Prediction& prediction) {
    const QString count = LiveText::tr("Running voters: %1 of %2. A quorum needs %3 more.")
                              .arg(scene.running().size())
                              .arg(scene.voters())
                              .arg(scene.needed() - std::ssize(scene.running()));
    return oneAfterTheOther({count, ProtocolText::absent(prediction, scene)});
}

} // namespace

LiveCaption liveCaptionOf(const Recording& recording, Instant moment, Instant now, bool predicts) {
    const ElectionScene& scene = recording.sceneAt(moment);
    const std::vector<LeaderTerm> terms = leaderTermsOf(recording, moment);
    if (ProtocolText::isPolled(scene)) return {polledCaption(recording, scene, terms, now)};

    const Prediction prediction = scene.predict();
    LiveCaption caption{ProtocolText::summaryOf(recording, scene, predicts)};
    if (prediction.kind == Prediction::Kind::TooFew && !scene.votesInGroups())
        caption.text.reason = missingVotersText(scene, prediction);

    QString change, refusal;
    const auto term = std::ranges::find(terms.rbegin(), terms.rend(), prediction.leader, &LeaderTerm::leader);
    if (prediction.kind == Prediction::Kind::HasLeader && term != terms.rend() && term->end == nullptr &&
        term->from != Instant::min()) {
        // The successor of a leader that a reconfiguration removes sends no vote.
        const bool hasVoted = scene.servers.at(term->leader).sent.has_value();
        //: %2 is "just now", or an age such as "13 s ago".
        const QString title = hasVoted ? LiveText::tr("Server %1 was elected %2")
                                       : LiveText::tr("Server %1 became the leader %2");
        caption.text.title = title.arg(nameOf(scene, term->leader), timeSince(term->from, now));
        caption.election = recording.electionAt(term->from, std::chrono::seconds(1));
        if (term + 1 != terms.rend()) change = whyLeaderChanged(recording, term[1], *term);
        refusal = whyNotJoined(recording, scene, *term, moment);
    }
    caption.text.reason = oneAfterTheOther({change, caption.text.reason, refusal, observersText(scene)});
    return caption;
}

} // namespace viv
