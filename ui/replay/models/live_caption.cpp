#include "ui/replay/models/live_caption.h"

#include "base/time_format.h"
#include "ui/bridge/text.h"
#include "ui/replay/models/latest_change.h"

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

// A server that starts this soon after an election has started together with the others.
constexpr Duration kStartWithElection = std::chrono::seconds(1);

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

QString titleOfChange(const LatestChange& change, const ElectionScene& scene, Instant now) {
    using enum LatestChange::Kind;
    const QString age = timeSince(change.at, now);
    const auto about = [&](const QString& one, const QString& several) {
        return (change.servers.size() == 1 ? one : several)
            .arg(ProtocolText::list(scene, change.servers), age);
    };

    switch (change.kind) {
    case Crashed:
        //: In these titles, the last placeholder is "just now", or an age such as "13 s ago".
        return about(LiveText::tr("Server %1 crashed %2"), LiveText::tr("Servers %1 crashed %2"));
    case Stopped: return about(LiveText::tr("Server %1 stopped %2"), LiveText::tr("Servers %1 stopped %2"));
    case Started: return about(LiveText::tr("Server %1 started %2"), LiveText::tr("Servers %1 started %2"));
    case Paused:
        return about(LiveText::tr("Server %1 was paused %2"), LiveText::tr("Servers %1 were paused %2"));
    case Resumed: return about(LiveText::tr("Server %1 resumed %2"), LiveText::tr("Servers %1 resumed %2"));
    case FellSilent:
        return about(LiveText::tr("Server %1 stopped responding %2"),
                     LiveText::tr("Servers %1 stopped responding %2"));
    case Responded:
        return about(LiveText::tr("Server %1 responded again %2"),
                     LiveText::tr("Servers %1 responded again %2"));
    case Cut:
        if (change.servers.empty()) return LiveText::tr("Network links were cut %1").arg(age);
        return about(LiveText::tr("Server %1 was cut off %2"), LiveText::tr("Servers %1 were cut off %2"));
    case Restored: break;
    }
    if (change.servers.empty()) return LiveText::tr("Network links were restored %1").arg(age);
    return about(LiveText::tr("Server %1 was reconnected %2"),
                 LiveText::tr("Servers %1 were reconnected %2"));
}

// Returns the title and the reason as consecutive sentences.
QString asSentences(const ProtocolText::Caption& caption) {
    const bool isQuestion = caption.title.back().isPunct();
    return oneAfterTheOther(
        {isQuestion ? caption.title : LiveText::tr("%1.").arg(caption.title), caption.reason});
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

// Describes a term that has ended.
QString previousPolledLeader(const Recording& recording, const LeaderTerm& previous, Instant now) {
    const QString name = nameOf(recording.firstScene(), previous.leader);
    if (zk::ensemble::isRunning(previous.nextState()) || followsPollingPause(recording, *previous.end))
        return LiveText::tr("Server %1 led epoch %2.").arg(name).arg(previous.epoch);
    return LiveText::tr("The leader of epoch %1, server %2, stopped responding %3.")
        .arg(QString::number(previous.epoch), name, timeSince(previous.end->at, now));
}

ProtocolText::Caption polledCaption(const Recording& recording, const ElectionScene& scene,
                                    std::vector<LeaderTerm> terms, const std::optional<LatestChange>& change,
                                    Instant now) {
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

        if (change && change->at > current.from) {
            const QString count = LiveText::tr("Voters that respond: %1 of %2.")
                                      .arg(scene.running().size())
                                      .arg(scene.voters());
            return {titleOfChange(*change, scene, now), oneAfterTheOther({count, asSentences(caption)})};
        }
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

// States how many voters serve with the leader. If `isAfterLoss` is true, the latest event took some away.
QString supportText(const ElectionScene& scene, ServerKey leader, bool isAfterLoss) {
    std::set<ServerKey> serving = scene.running();
    std::erase_if(serving, [&](ServerKey key) {
        const SceneServer& server = scene.servers.at(key);
        const bool follows = server.vote && server.vote->leader == leader && scene.joined(key, leader);
        return server.phase != Phase::Broadcast || (key != leader && !follows);
    });
    if (scene.voters() < 2 || !scene.isMajority(serving)) return {};

    const QString name = nameOf(scene, leader);
    if (scene.votesInGroups()) return LiveText::tr("Server %1 has a quorum, so writes continue.").arg(name);

    const bool hasObservers = std::ssize(scene.servers) > scene.voters();
    const QString count = (hasObservers ? LiveText::tr("%1 of %2 voters") : LiveText::tr("%1 of %2 servers"))
                              .arg(serving.size())
                              .arg(scene.voters());
    if (isAfterLoss)
        //: %1 is "4 of 5 servers" or "4 of 5 voters".
        return LiveText::tr("%1 remain, so writes continue. Server %2 still leads.").arg(count, name);
    //: %1 is "4 of 5 servers" or "4 of 5 voters".
    return LiveText::tr("Server %2 is supported by %1, and a quorum needs %3.")
        .arg(count, name, QString::number(scene.needed()));
}

// Describes an ensemble in which no leader has a quorum.
ProtocolText::Caption leaderlessCaption(const Recording& recording, const ElectionScene& scene,
                                        const std::optional<LatestChange>& change, Instant now,
                                        bool predicts) {
    ProtocolText::Caption caption = ProtocolText::summaryOf(recording, scene, predicts);
    if (scene.predict().kind == Prediction::Kind::TooFew && !scene.votesInGroups())
        caption.reason = LiveText::tr("Running voters: %1 of %2. A quorum needs %3, so no write can commit.")
                             .arg(scene.running().size())
                             .arg(scene.voters())
                             .arg(scene.needed());
    if (!change) return caption;

    // Without a prediction, the summary is a question, which does not mention a deposed leader.
    const bool asks = !predicts && scene.predict().kind == Prediction::Kind::WillLead;
    return {titleOfChange(*change, scene, now),
            oneAfterTheOther({asks ? ProtocolText::deposedLeader(scene) : QString(), asSentences(caption)})};
}

// Describes an ensemble that has a leader. The election is the latest event, unless a change has followed it.
LiveCaption ledCaption(const Recording& recording, const ElectionScene& scene,
                       const std::vector<LeaderTerm>& terms, const std::optional<LatestChange>& change,
                       Instant moment, Instant now) {
    const ServerKey leader = scene.predict().leader;
    const auto term = std::ranges::find(terms.rbegin(), terms.rend(), leader, &LeaderTerm::leader);
    const bool wasElected = term != terms.rend() && term->end == nullptr && term->from != Instant::min();
    const Duration margin =
        change && change->kind == LatestChange::Kind::Started ? kStartWithElection : Duration(0);

    LiveCaption caption{{ProtocolText::of(scene.predict(), scene).title, {}}};
    QString cause;
    bool isAfterLoss = false;
    if (change && (!wasElected || change->at > term->from + margin)) {
        caption.text.title = titleOfChange(*change, scene, now);
        isAfterLoss = change->isLoss();
    } else if (wasElected) {
        // The successor of a leader that a reconfiguration removes sends no vote.
        const bool hasVoted = scene.servers.at(leader).sent.has_value();
        //: %2 is "just now", or an age such as "13 s ago".
        const QString title = hasVoted ? LiveText::tr("Server %1 was elected %2")
                                       : LiveText::tr("Server %1 became the leader %2");
        caption.text.title = title.arg(nameOf(scene, leader), timeSince(term->from, now));
        caption.election = recording.electionAt(term->from, std::chrono::seconds(1));
        if (term + 1 != terms.rend()) cause = whyLeaderChanged(recording, term[1], *term);
    }

    caption.text.reason =
        oneAfterTheOther({cause, supportText(scene, leader, isAfterLoss), ProtocolText::deposedLeader(scene),
                          ProtocolText::unsynchronisedText(scene, leader),
                          wasElected ? whyNotJoined(recording, scene, *term, moment) : QString()});
    return caption;
}

} // namespace

LiveCaption liveCaptionOf(const Recording& recording, Instant moment, Instant now, bool predicts) {
    const std::optional<LatestChange> change = latestChangeOf(recording, moment);
    const ElectionScene& scene = recording.sceneAt(moment);
    const std::vector<LeaderTerm> terms = leaderTermsOf(recording, moment);
    if (ProtocolText::isPolled(scene)) return {polledCaption(recording, scene, terms, change, now)};

    LiveCaption caption = scene.predict().kind == Prediction::Kind::HasLeader
                              ? ledCaption(recording, scene, terms, change, moment, now)
                              : LiveCaption{leaderlessCaption(recording, scene, change, now, predicts)};
    caption.text.reason = oneAfterTheOther({caption.text.reason, observersText(scene)});
    return caption;
}

} // namespace viv
