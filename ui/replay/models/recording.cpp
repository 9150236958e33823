#include "ui/replay/models/recording.h"

#include "ensemble/seats.h"
#include "recording/split_brain.h"
#include "recording/writes.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

namespace viv {

using zk::ensemble::isSample;
using zk::ensemble::Seat;
using zk::ensemble::ServerView;
using zk::recording::Recorded;
using zk::trace::Event;
using zk::trace::PacketReceived;
using zk::trace::PacketSent;
using zk::trace::VoteReceived;
using zk::trace::VoteSent;

namespace {

constexpr std::size_t kEventsPerCheckpoint = 512;
constexpr Duration kMaxLatency = std::chrono::seconds(2);
constexpr std::size_t kMaxFlights = 300;
// How long a lost message stays visible, as a multiple of the minimum display time of a message.
constexpr double kLostMessageDurationFactor = 1.6;

// The other server of a send or receive event. messagePeerOf() returns nothing for other events.
struct MessagePeer {
    Sid peer = 0;
    bool sent = false;
};
std::optional<MessagePeer> messagePeerOf(const Event& event) {
    if (const auto* const sent = event.as<VoteSent>()) return MessagePeer{sent->to, true};
    if (const auto* const received = event.as<VoteReceived>()) return MessagePeer{received->from, false};
    if (const auto* const sent = event.as<PacketSent>()) return MessagePeer{sent->to, true};
    if (const auto* const received = event.as<PacketReceived>()) return MessagePeer{received->from, false};
    return {};
}

// Removes the writes after a time. The client of an unfinished write gets `unfinished` as its outcome.
void cutWritesAfter(std::vector<Recording::Write>& writes, Instant moment,
                    Recording::Write::Outcome unfinished) {
    std::erase_if(writes, [moment](const auto& write) { return write.at > moment; });
    for (Recording::Write& write : writes) {
        if (write.outcome != Recording::Write::Outcome::Waiting && write.at + write.took <= moment) continue;
        write.outcome = unfinished;
        write.took = moment - write.at;
    }
}

// Returns the largest zxid that a quorum of the servers has reached. If no quorum is running, the zxids no
// longer move, and it returns the largest of all.
zk::Zxid quorumZxidOf(std::vector<ServerView> servers) {
    const zk::Quorum quorum = zk::ensemble::quorumOf(zk::ensemble::seatsOf(servers));
    std::ranges::sort(servers, std::greater(), &ServerView::zxid);

    std::set<Sid> running;
    for (const ServerView& server : servers)
        if (zk::ensemble::isRunning(server.state)) running.insert(server.sid);

    std::set<Sid> reached;
    for (const ServerView& server : servers) {
        reached.insert(server.sid);
        if (quorum.contains(reached) || !quorum.contains(running)) return server.zxid;
    }
    return {};
}

bool isEarlier(const Event& one, const Event& other) {
    return one.at < other.at;
}

} // namespace

zk::ensemble::Links cutsOf(const ElectionScene& scene) {
    zk::ensemble::Links links;
    for (const auto& [from, to] : scene.cuts)
        links.insert({from, to});
    return links;
}

// --- Input ---

void Recording::begin(const std::vector<ServerView>& servers, Instant at) {
    events_.clear();
    links_.clear();
    members_.clear();
    notes_.clear();
    writes_.clear();
    written_.clear();
    isOver_ = false;
    auto unidentified = firstScene().unidentified;
    checkpoints_.assign(1, {});
    start_ = end_ = at;

    ElectionScene& first = checkpoints_.front().scene;
    first.unidentified = std::move(unidentified);
    for (const ServerView& view : servers) {
        first.setSeat(view.sid, view);
        SceneServer& server = first.servers[view.sid];
        server.state = view.state;
        server.epoch = view.epoch;
        server.zxid = view.zxid;

        if (view.serving)
            server.phase = Phase::Broadcast;
        else if (!server.isUp())
            server.phase = Phase::Down;
        else if (view.state == zk::trace::ServerState::Looking)
            server.phase = Phase::Election;
        else
            server.phase = Phase::Discovery;
        first.startLog(view.sid);
    }

    // The current leader was elected before the recording started, so the votes are reconstructed.
    for (const ServerView& leader : servers) {
        if (leader.state != zk::trace::ServerState::Leading) continue;
        for (auto& [sid, server] : first.servers)
            if (server.phase > Phase::Election && (!server.vote || server.epoch == leader.epoch))
                server.vote = {leader.sid, leader.zxid, 0, leader.epoch};
    }

    discardFrom(Instant::min());
    indexAll();
    Q_EMIT changed();
}

void Recording::begin(const Recorded& recorded) {
    setUnidentified(recorded.unidentified);
    begin(recorded.servers, recorded.start);
    markMissingLogs(recorded);
    coverage_ = {};
    writes_ = recorded.writes;
    for (const Link& link : recorded.links)
        setLink(link);
    members_ = recorded.members;
    recordEvents(recorded.events);
    notes_ = recorded.notes;
    if (!recorded.hasNewNotes) written_ = notes_;
    isOver_ = true;
    extendTo(recorded.end);
}

void Recording::setUnidentified(const std::map<Sid, zk::client::Address>& addresses) {
    if (addresses == firstScene().unidentified) return;
    checkpoints_.front().scene.unidentified = addresses;
    discardFrom(Instant::min());
}

void Recording::markMissingLogs(const Recorded& recorded) {
    std::set<ServerKey> reporting;
    for (const Event& event : recorded.events)
        reporting.insert(event.server);

    for (auto& [sid, server] : checkpoints_.front().scene.servers) {
        // A server without an ID was polled, and has no events because it never responded.
        if (!firstScene().idOf(sid)) continue;
        // Only the ensemble itself knows a silent server's timeout, or that it is serving.
        if (reporting.contains(sid) || server.silence != Duration(0) || server.phase == Phase::Broadcast)
            continue;
        server.hasNoLog = server.inferred = true;
        server.state = zk::trace::ServerState::Stopped;
        server.phase = Phase::Down;
        server.zxid.reset();
    }
    discardFrom(Instant::min());
}

Recorded Recording::toRecorded(Instant until) const {
    Recorded made;
    made.start = start_;
    made.end = std::clamp(until, start_, end_);
    const ElectionScene& first = checkpoints_.front().scene;
    made.servers = first.views();

    const auto isIn = [&made](const auto& each) { return each.at <= made.end; };
    for (const auto& [from, to] : first.cuts)
        made.links.push_back({start_, from, to, true});
    std::ranges::copy_if(links_, std::back_inserter(made.links), isIn);
    std::ranges::copy_if(members_, std::back_inserter(made.members), isIn);
    std::ranges::copy_if(notes_, std::back_inserter(made.notes), isIn);

    made.unidentified = first.unidentified;
    made.writes = writes_;
    cutWritesAfter(made.writes, made.end, Write::Outcome::Waiting);
    made.hasNewNotes = hasNewNotes();
    made.events.assign(events_.begin(), events_.begin() + std::ptrdiff_t(countAt(made.end)));
    return made;
}

Recording::Contents Recording::contents(Instant until) const {
    return {toRecorded(until), checkpoints_.front().scene, sceneAt(until), written_, values_};
}

void Recording::restore(Contents contents) {
    start_ = contents.recorded.start;
    end_ = contents.recorded.end;
    events_ = std::move(contents.recorded.events);
    links_ = std::move(contents.recorded.links);
    members_ = std::move(contents.recorded.members);
    notes_ = std::move(contents.recorded.notes);
    writes_ = std::move(contents.recorded.writes);
    cutWritesAfter(writes_, end_, Write::Outcome::ConnectionLost);
    written_ = std::move(contents.savedNotes);
    values_ = std::move(contents.values);
    checkpoints_.assign(1, {std::move(contents.first)});
    discardFrom(Instant::min());
    indexAll();
    Q_EMIT changed();
}

bool Recording::hasAnythingBetween(Instant from, Instant until) const {
    const auto isBetween = [=](const auto& each) { return from < each.at && each.at <= until; };
    return countAt(until) > countAt(from) || std::ranges::any_of(links_, isBetween) ||
           std::ranges::any_of(notes_, isBetween);
}

void Recording::setServers(const std::vector<ServerView>& servers, Instant at) {
    using zk::ensemble::seatsOf;
    std::map<Sid, Seat> seats = seatsOf(servers);
    if (seats == (members_.empty() ? seatsOf(firstScene().views()) : members_.back().seats)) return;
    if (!members_.empty()) at = std::max(at, members_.back().at);
    if (at <= start_ && members_.empty())
        checkpoints_.front().scene.setSeats(seats);
    else
        members_.push_back({at, std::move(seats)});
    discardFrom(at);
    end_ = std::max(end_, at);
    Q_EMIT changed();
}

void Recording::recordEvents(const std::vector<Event>& told) {
    if (told.empty()) return;

    std::vector<Event> sorted = told;
    std::ranges::stable_sort(sorted, isEarlier);
    // Drops events from before the start of the recording.
    std::erase_if(sorted, [this](const Event& event) { return event.at < start_; });
    if (sorted.empty()) return;

    const std::size_t from = countAt(sorted.front().at);
    const std::size_t before = events_.size();
    invalidateReplays(sorted.front().at);
    unindexFrom(from);

    events_.insert(events_.end(), std::make_move_iterator(sorted.begin()),
                   std::make_move_iterator(sorted.end()));
    if (from < before) { // Some events arrived out of order.
        const auto begin = events_.begin() + std::ptrdiff_t(from);
        std::inplace_merge(begin, events_.begin() + std::ptrdiff_t(before), events_.end(), isEarlier);
        discardFrom(events_[from].at);
    }

    for (std::size_t each = from; each < events_.size(); ++each)
        index(each);
    end_ = std::max(end_, events_.back().at);

    if (keepsElections_ && events_.size() > kMaxLabEvents) discardRoutineEvents();
    if (events_.size() > kMostEvents) discardOldest();
    Q_EMIT changed();
}

// The sample before the latest stays, because an event that precedes the latest may still arrive.
void Recording::sample(const std::vector<ServerView>& servers, Instant at) {
    const auto first = std::find_if_not(events_.rbegin(), events_.rend(), isSample).base();
    if (first != events_.end() && first->at != events_.back().at) {
        const Instant oldest = first->at;
        const auto from = std::size_t(first - events_.begin());
        unindexFrom(from);
        events_.erase(first, events_.begin() + std::ptrdiff_t(countAt(oldest)));
        discardFrom(oldest);
        for (std::size_t each = from; each < events_.size(); ++each)
            index(each);
    }
    recordEvents(samplesOf(servers, at));
    extendTo(at);
}

std::vector<Event> Recording::samplesOf(const std::vector<ServerView>& servers, Instant at) {
    const zk::Zxid limit = quorumZxidOf(servers);
    std::vector<Event> commits;
    for (const ServerView& server : servers) {
        zk::Zxid zxid = std::min(server.zxid, limit);
        for (const ServerView& leader : servers)
            if (leader.state == zk::trace::ServerState::Leading && leader.epoch == server.epoch)
                zxid = std::min(zxid, leader.zxid);
        if (server.serving && zxid.epoch() == server.zxid.epoch())
            commits.push_back({at, {}, server.sid, zk::trace::Committed{zxid}});
    }
    return commits;
}

void Recording::correctSampledLogs(const std::vector<Event>& events) {
    using zk::trace::ServerState;
    std::vector<Event> entries;
    for (const Event& event : events) {
        const auto* const changed = event.as<zk::trace::StateChanged>();
        if (changed == nullptr || changed->state != ServerState::Looking) continue;

        std::map<Sid, Link> incoming;
        for (const Link& link : links_)
            if (link.to == event.server && link.at < event.at) incoming[link.from] = link;

        for (const auto& [sender, link] : incoming) {
            if (!link.cut) continue;
            const auto& servers = sceneAt(link.at).servers;
            const auto serves = [&](Sid sid, ServerState state) {
                const auto found = servers.find(sid);
                return found != servers.end() && found->second.state == state &&
                       found->second.phase == Phase::Broadcast &&
                       found->second.epoch == changed->zxid.epoch();
            };
            if (!serves(sender, ServerState::Leading) || !serves(event.server, ServerState::Following))
                continue;

            for (const Sid sid : {sender, event.server})
                if (servers.at(sid).zxid < changed->zxid)
                    entries.push_back({link.at, {}, sid, zk::trace::Logged{changed->zxid, {}, {}, 0}});
        }
    }
    recordEvents(entries);
}

void Recording::setLink(const Link& link) {
    links_.insert(std::ranges::upper_bound(links_, link.at, {}, &Link::at), link);
    discardFrom(link.at);
    end_ = std::max(end_, link.at); // The next event may be much later.
    Q_EMIT changed();
}

void Recording::setWrite(const Write& write) {
    std::erase_if(writes_, [&](const Write& each) { return each.at == write.at; });
    writes_.insert(std::ranges::upper_bound(writes_, write.at, {}, &Write::at), write);
    end_ = std::max(end_, write.at + write.took);
    invalidateReplays(end_);
    Q_EMIT changed();
}

void Recording::setValues(Values values) {
    if (values == values_) return;
    values_ = std::move(values);
    Q_EMIT changed();
}

void Recording::setHandshake(Handshake handshake) {
    elections_.setHandshake(handshake);
    writeReplays_.reset();
    Q_EMIT changed();
}

void Recording::extendTo(Instant moment) {
    if (moment <= end_) return;
    end_ = moment;
    invalidateReplays(moment);
    Q_EMIT changed();
}

void Recording::cutAfter(Instant moment) {
    const std::size_t left = countAt(moment);
    unindexFrom(left);
    events_.resize(left);
    const auto isLater = [moment](const auto& each) { return each.at > moment; };
    std::erase_if(links_, isLater);
    std::erase_if(notes_, isLater);
    std::erase_if(members_, isLater);
    cutWritesAfter(writes_, moment, Write::Outcome::ConnectionLost); // A rewind ends all sessions.
    discardFrom(moment);
    end_ = std::max(moment, start_);
    Q_EMIT changed();
}

void Recording::note(Instant moment, const std::string& text) {
    const auto there = std::ranges::lower_bound(notes_, moment, {}, &Note::at);
    const bool replaces = there != notes_.end() && there->at == moment;
    if (text == (replaces ? there->text : std::string())) return;

    end_ = std::max(end_, moment); // The last step of a replay can end just after the last event.
    if (!replaces)
        notes_.insert(there, {moment, text});
    else if (text.empty())
        notes_.erase(there);
    else
        there->text = text;
    Q_EMIT changed();
}

// --- Derived data ---

std::size_t Recording::countAt(Instant moment) const {
    return std::size_t(std::ranges::upper_bound(events_, moment, {}, &Event::at) - events_.begin());
}

Instant Recording::lastActivity() const {
    const auto event = std::find_if_not(events_.rbegin(), events_.rend(), isSample);
    return std::max(event == events_.rend() ? start_ : event->at, links_.empty() ? start_ : links_.back().at);
}

const std::vector<Replay>& Recording::elections() const {
    writeReplays(); // This decides whether the elections are abridged.
    return abridgedElections_ ? *abridgedElections_ : completeElections();
}

const std::vector<Replay>& Recording::completeElections() const {
    return elections_.elections({checkpoints_.front().scene, events_, links_, members_, end_});
}

const std::vector<Replay>& Recording::writeReplays() const {
    if (writeReplays_) return *writeReplays_;

    writeReplays_ = zk::recording::narrateWrites(writes_, events_, links_, end_);
    abridgedElections_.reset();
    if (handshake() == Handshake::Brief &&
        std::ranges::any_of(*writeReplays_, zk::recording::beginsSplitBrain)) {
        abridgedElections_ = completeElections();
        zk::recording::abridgeSplitBrains(*abridgedElections_, *writeReplays_, links_);
    }
    return *writeReplays_;
}

void Recording::invalidateReplays(Instant from) {
    elections_.invalidate(from);
    writeReplays_.reset();
}

std::vector<const Replay*> Recording::replays() const {
    std::vector<const Replay*> all;
    for (const auto* const list : {&elections(), &writeReplays()})
        for (const Replay& replay : *list)
            all.push_back(&replay);
    std::ranges::stable_sort(all, {}, &Replay::began);
    return all;
}

const Replay* Recording::writeAt(Instant sent) const {
    const auto found = std::ranges::find(writeReplays(), sent, &Replay::began);
    return found == writeReplays().end() ? nullptr : &*found;
}

const Replay* Recording::electionAt(Instant moment, Duration tolerance) const {
    const Replay* nearest = nullptr;
    for (const Replay& election : elections()) {
        const Duration distance =
            std::max({Duration(0), election.from() - moment, moment - election.until()});
        if (distance > tolerance) continue;
        nearest = &election;
        tolerance = distance;
    }
    return nearest;
}

// Discards the cached scenes and elections that may include this time.
void Recording::discardFrom(Instant moment) {
    const auto earlier =
        std::size_t(std::ranges::lower_bound(events_, moment, {}, &Event::at) - events_.begin());
    checkpoints_.resize(std::min(checkpoints_.size(), earlier / kEventsPerCheckpoint + 1));
    shown_ = checkpoints_.front();
    shownAt_ = start_;
    invalidateReplays(moment);
}

// Discards the older routine events, and the oldest elections too if that frees too little.
void Recording::discardRoutineEvents() {
    zk::recording::eraseRoutineEvents(events_, events_[events_.size() - kMaxLabEvents / 8].at, writes_);
    discardFrom(Instant::min());
    indexAll();
    if (events_.size() > kMaxLabEvents * 3 / 4) discardOldest();
}

void Recording::discardOldest() {
    const std::size_t count = events_.size() / 2;
    Checkpoint first;
    const Instant until = events_[count - 1].at;
    first.scene = sceneAt(until);

    const std::size_t gone = countAt(until);
    events_.erase(events_.begin(), events_.begin() + std::ptrdiff_t(gone));
    std::erase_if(links_, [until](const Link& link) { return link.at <= until; });
    std::erase_if(members_, [until](const auto& members) { return members.at <= until; });
    std::erase_if(notes_, [until](const Note& note) { return note.at < until; });
    std::erase_if(writes_, [until](const Write& write) { return write.at <= until; });

    start_ = until;
    checkpoints_.assign(1, first);
    discardFrom(Instant::min());
    indexAll();
}

void Recording::indexAll() {
    messages_.clear();
    latest_.clear();
    changes_.clear();
    longest_ = {};
    axis_ = EventAxis(start_);
    for (std::size_t each = 0; each < events_.size(); ++each)
        index(each);
}

// Returns the message whose arrival this event reports. If it was resent, returns the latest copy.
std::size_t Recording::arriving(const Event& event) const {
    const auto latest = latest_.find(zk::trace::messageNumber(event).value_or(0));
    std::size_t sent = latest == latest_.end() ? kNone : latest->second;
    while (sent != kNone && messages_[sent].sent >= event.at) // This copy cannot have arrived yet.
        sent = messages_[sent].former;
    return sent;
}

// Identical messages can be in flight together. The first arrival is attributed to the latest copy, because
// the earlier one may be lost. If a second arrival follows, both have arrived, in the order of sending.
void Recording::receive(std::size_t at) {
    const Event& event = events_[at];
    const std::size_t latest = arriving(event);
    std::size_t waiting = latest;
    while (waiting != kNone && messages_[waiting].receiving != kNone) {
        waiting = messages_[waiting].former;
        if (waiting != kNone && event.at - messages_[waiting].sent > kLostAfter) return;
    }
    if (waiting == kNone) return; // It was sent before the recording started.

    for (std::size_t copy = latest, arrival = at; arrival != kNone; copy = messages_[copy].former) {
        Message& message = messages_[copy];
        message.received = events_[arrival].at;
        longest_ = std::clamp(message.received - message.sent, longest_, kMaxLatency);
        std::swap(message.receiving, arrival);
    }
}

void Recording::index(std::size_t at) {
    const Event& event = events_[at];
    axis_.add(event.at);
    if (event.is<zk::trace::StateChanged>()) changes_[event.server].push_back(at);

    const auto mail = messagePeerOf(event);
    if (!mail) return;

    if (mail->sent) {
        const std::uint64_t number = zk::trace::messageNumber(event).value_or(0);
        const auto [latest, isFirst] = latest_.try_emplace(number, kNone);
        messages_.push_back(
            {event.server, mail->peer, event.at, zk::kNever, at, kNone, number, latest->second});
        latest->second = messages_.size() - 1;
        return;
    }
    receive(at);
}

// Reverts index() for the events from `first` on, in reverse order. longest_ is kept, because it is only an
// upper bound.
void Recording::unindexFrom(std::size_t first) {
    for (std::size_t at = events_.size(); at-- > first;) {
        const Event& event = events_[at];
        if (event.is<zk::trace::StateChanged>()) changes_[event.server].pop_back();

        const auto mail = messagePeerOf(event);
        if (!mail) continue;
        if (mail->sent) {
            latest_[messages_.back().number] = messages_.back().former;
            messages_.pop_back();
            continue;
        }

        std::size_t sent = arriving(event);
        while (sent != kNone && messages_[sent].receiving == kNone) // See receive().
            sent = messages_[sent].former;
        if (sent == kNone || messages_[sent].receiving != at) continue;
        messages_[sent].received = zk::kNever;
        messages_[sent].receiving = kNone;
    }

    axis_.keep(first);
}

// Advances a scene to the time `until`. `events` is the number of events up to that time.
void Recording::play(Checkpoint& checkpoint, std::size_t events, Instant until) const {
    const auto applyChanges = [&](Instant moment) {
        for (; checkpoint.members < members_.size() && members_[checkpoint.members].at <= moment;
             ++checkpoint.members)
            checkpoint.scene.setSeats(members_[checkpoint.members].seats);
        for (; checkpoint.links < links_.size() && links_[checkpoint.links].at <= moment;
             ++checkpoint.links) {
            const Link& next = links_[checkpoint.links];
            checkpoint.scene.setLink(next.from, next.to, next.cut, next.at);
        }
    };

    while (checkpoint.events < events) {
        applyChanges(events_[checkpoint.events].at);
        checkpoint.scene.applyEvent(events_[checkpoint.events]);
        if (++checkpoint.events == checkpoints_.size() * kEventsPerCheckpoint)
            checkpoints_.push_back(checkpoint);
    }
    applyChanges(until);
}

const ElectionScene& Recording::sceneAt(Instant moment) const {
    const std::size_t events = countAt(moment);
    const std::size_t nearest = std::min(events / kEventsPerCheckpoint, checkpoints_.size() - 1);
    const bool goesOn =
        moment >= shownAt_ && shown_.events <= events && shown_.events >= checkpoints_[nearest].events;
    if (!goesOn) shown_ = checkpoints_[nearest];
    play(shown_, events, moment);
    shownAt_ = moment;
    return shown_.scene;
}

zk::trace::ServerState Recording::stateAt(Sid server, Instant moment) const {
    if (const auto changes = changes_.find(server); changes != changes_.end()) {
        const auto next = std::ranges::lower_bound(changes->second, countAt(moment));
        if (next != changes->second.begin())
            return events_[*std::prev(next)].as<zk::trace::StateChanged>()->state;
    }
    const auto& servers = checkpoints_.front().scene.servers;
    const auto first = servers.find(server);
    return first == servers.end() ? zk::trace::ServerState::Stopped : first->second.state;
}

// Returns true if the message's link is cut or its receiver is down at this time.
bool Recording::isBlocked(const Message& message, Instant moment) const {
    bool cut = checkpoints_.front().scene.cuts.contains({message.from, message.to});
    for (const Link& link : links_)
        if (link.at <= moment && link.from == message.from && link.to == message.to) cut = link.cut;
    return cut || !zk::ensemble::isRunning(stateAt(message.to, moment));
}

bool Recording::isLost(const Message& message) const {
    if (message.receiving != kNone) return false;
    const auto& servers = checkpoints_.front().scene.servers;
    if (servers.contains(message.to) && servers.at(message.to).hasNoLog) return false;
    // A comparison extends a finished recording, so its end says nothing about timeouts.
    const Instant known = isOver_ ? events_.back().at : end_;
    // A paused server reads its messages when it resumes.
    const bool waits = stateAt(message.to, message.sent + kLostAfter) == zk::trace::ServerState::Paused &&
                       stateAt(message.to, end_) == zk::trace::ServerState::Paused;
    if (known - message.sent > kLostAfter && !waits) return true;
    return isBlocked(message, message.sent) || isBlocked(message, end_);
}

std::vector<Recording::Flight> Recording::inFlight(Instant moment, Duration least) const {
    std::vector<Flight> all;
    const auto seconds = [](Duration span) { return std::chrono::duration<double>(span).count(); };
    const Duration falls = std::chrono::duration_cast<Duration>(least * kLostMessageDurationFactor);
    const Instant earliest = moment - std::max(2 * least, longest_);

    auto next = std::ranges::upper_bound(messages_, moment, {}, &Message::sent);
    while (next != messages_.begin() && all.size() < kMaxFlights) {
        const Message& message = *--next;
        if (message.sent < earliest) break;

        const bool arrives = message.receiving != kNone;
        const bool lost = isLost(message);
        Duration way = lost ? falls : 2 * least;
        if (arrives) way = std::max(message.received - message.sent, least);
        const double share = way.count() == 0 ? 1 : seconds(moment - message.sent) / seconds(way);
        if (share < 1) all.push_back({&message, share, lost});
    }
    return all;
}

} // namespace viv
