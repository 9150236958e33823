#include "ui/classroom/models/recording.h"

#include <algorithm>
#include <iterator>

namespace viv {

using zk::ensemble::Seat;
using zk::ensemble::ServerView;
using zk::recording::Recorded;
using zk::trace::Event;
using zk::trace::PacketReceived;
using zk::trace::PacketSent;
using zk::trace::VoteReceived;
using zk::trace::VoteSent;

namespace {

constexpr std::size_t kKeepEvery = 512;
constexpr Duration kLongestWay = std::chrono::seconds(2);
constexpr std::size_t kMostFlights = 300;
// How long a lost message stays visible, as a multiple of the minimum display time of a message.
constexpr double kFallsFor = 1.6;

// The other server of a send or receive event. mailOf() returns nothing for other events.
struct Mail {
    Sid peer = 0;
    bool sent = false;
};
std::optional<Mail> mailOf(const Event& event) {
    if (const auto* const sent = event.as<VoteSent>()) return Mail{sent->to, true};
    if (const auto* const received = event.as<VoteReceived>()) return Mail{received->from, false};
    if (const auto* const sent = event.as<PacketSent>()) return Mail{sent->to, true};
    if (const auto* const received = event.as<PacketReceived>()) return Mail{received->from, false};
    return {};
}

const Seat& seatOf(const Seat& server) {
    return server;
}

bool isEarlier(const Event& one, const Event& other) {
    return one.at < other.at;
}

} // namespace

// --- Input ---

void Recording::begin(const std::vector<ServerView>& servers, Instant at) {
    events_.clear();
    links_.clear();
    notes_.clear();
    written_.clear();
    isOver_ = false;
    kept_.assign(1, {});
    shown_ = {};
    start_ = end_ = at;
    ElectionScene& first = kept_.front().scene;
    for (const ServerView& view : servers) {
        first.seat(view.sid, view);
        SceneServer& server = first.servers[view.sid];
        server.state = view.state;
        server.epoch = view.epoch;
        server.zxid = view.zxid;
        server.phase = view.serving                                    ? Phase::Broadcast
                       : !server.isUp()                                ? Phase::Down
                       : view.state == zk::trace::ServerState::Looking ? Phase::Election
                                                                       : Phase::Discovery;
    }
    // The current leader was elected before the recording started, so the votes are reconstructed.
    const auto leader = std::ranges::find(servers, zk::trace::ServerState::Leading, &ServerView::state);
    for (auto& [sid, server] : first.servers)
        if (leader != servers.end() && server.isUp() && server.state != zk::trace::ServerState::Looking)
            server.vote = {leader->sid, leader->zxid, 0, leader->epoch};
    shown_ = kept_.front();
    shownAt_ = at;
    indexAll();
    Q_EMIT changed();
}

void Recording::begin(const Recorded& recorded) {
    begin(recorded.servers, recorded.start);
    for (const Link& link : recorded.links)
        setLink(link);
    take(recorded.events);
    notes_ = recorded.notes;
    if (!recorded.hasNewNotes) written_ = notes_;
    isOver_ = true;
    reach(recorded.end);
}

Recorded Recording::kept(Instant until) const {
    Recorded made;
    made.start = start_;
    made.end = std::clamp(until, start_, end_);
    const ElectionScene& first = kept_.front().scene;
    for (const auto& [sid, server] : first.servers) {
        ServerView view;
        static_cast<Seat&>(view) = server;
        view.sid = sid;
        view.state = server.state;
        view.serving = server.phase == Phase::Broadcast;
        view.epoch = server.epoch;
        view.zxid = server.zxid;
        made.servers.push_back(std::move(view));
    }
    const auto isIn = [&made](const auto& each) { return each.at <= made.end; };
    for (const auto& [from, to] : first.cuts)
        made.links.push_back({start_, from, to, true});
    std::ranges::copy_if(links_, std::back_inserter(made.links), isIn);
    std::ranges::copy_if(notes_, std::back_inserter(made.notes), isIn);
    made.hasNewNotes = hasNewNotes();
    made.events.assign(events_.begin(), events_.begin() + std::ptrdiff_t(countAt(made.end)));
    return made;
}

void Recording::setServers(const std::vector<ServerView>& servers) {
    ElectionScene& first = kept_.front().scene;
    const bool same =
        first.servers.size() == servers.size() && std::ranges::all_of(servers, [&](const ServerView& view) {
            const auto found = first.servers.find(view.sid);
            return found != first.servers.end() && seatOf(found->second) == seatOf(view);
        });
    if (same) return;
    std::set<Sid> there;
    for (const ServerView& view : servers) {
        first.seat(view.sid, view);
        there.insert(view.sid);
    }
    std::vector<Sid> gone;
    for (const auto& [sid, server] : first.servers)
        if (!there.contains(sid)) gone.push_back(sid);
    for (const Sid sid : gone)
        first.leave(sid);
    kept_.resize(1);
    shown_ = kept_.front();
    shownAt_ = start_;
    Q_EMIT changed();
}

void Recording::take(const std::vector<Event>& told) {
    if (told.empty()) return;
    std::vector<Event> sorted = told;
    std::ranges::stable_sort(sorted, isEarlier);
    // Drops events from before the start of the recording.
    std::erase_if(sorted, [this](const Event& event) { return event.at < start_; });
    if (sorted.empty()) return;
    const std::size_t from = countAt(sorted.front().at);
    const std::size_t before = events_.size();
    unindexFrom(from);
    events_.insert(events_.end(), std::make_move_iterator(sorted.begin()),
                   std::make_move_iterator(sorted.end()));
    if (from < before) { // Some events arrived out of order.
        const auto begin = events_.begin() + std::ptrdiff_t(from);
        std::inplace_merge(begin, events_.begin() + std::ptrdiff_t(before), events_.end(), isEarlier);
        forgetFrom(from);
    }
    for (std::size_t each = from; each < events_.size(); ++each)
        index(each);
    end_ = std::max(end_, events_.back().at);
    if (events_.size() > kMostEvents) forgetOldest();
    Q_EMIT changed();
}

void Recording::setLink(const Link& link) {
    links_.insert(std::ranges::upper_bound(links_, link.at, {}, &Link::at), link);
    forgetFrom(countAt(link.at - Duration(1)));
    end_ = std::max(end_, link.at); // The next event may be much later.
    Q_EMIT changed();
}

void Recording::reach(Instant moment) {
    if (moment <= end_) return;
    end_ = moment;
    Q_EMIT changed();
}

void Recording::cutAfter(Instant moment) {
    const std::size_t left = countAt(moment);
    unindexFrom(left);
    events_.resize(left);
    const auto isLater = [moment](const auto& each) { return each.at > moment; };
    std::erase_if(links_, isLater);
    std::erase_if(notes_, isLater);
    forgetFrom(left);
    end_ = std::max(moment, start_);
    Q_EMIT changed();
}

void Recording::note(Instant moment, const std::string& text) {
    const auto there = std::ranges::lower_bound(notes_, moment, {}, &Note::at);
    const bool replaces = there != notes_.end() && there->at == moment;
    if (text == (replaces ? there->text : std::string())) return;
    if (!replaces)
        notes_.insert(there, {moment, text});
    else if (text.empty())
        notes_.erase(there);
    else
        there->text = text;
    Q_EMIT changed();
}

void Recording::shareAxis(Recording& other) {
    std::vector<Instant> all;
    for (const Recording* each : {this, &other})
        for (const Event& event : each->events_)
            all.push_back(event.at);
    std::ranges::sort(all);
    axis_ = EventAxis(std::min(start_, other.start_));
    for (const Instant at : all)
        axis_.add(at);
    other.axis_ = axis_;
    Q_EMIT changed();
    Q_EMIT other.changed();
}

// --- Derived data ---

std::size_t Recording::countAt(Instant moment) const {
    return std::size_t(std::ranges::upper_bound(events_, moment, {}, &Event::at) - events_.begin());
}

// Discards the cached scenes that may include this event.
void Recording::forgetFrom(std::size_t event) {
    const std::size_t good = event / kKeepEvery + 1;
    if (kept_.size() > good) kept_.resize(good);
    shown_ = kept_.front();
    shownAt_ = start_;
}

void Recording::forgetOldest() {
    const std::size_t count = events_.size() / 2;
    Kept first;
    const Instant until = events_[count - 1].at;
    first.scene = sceneAt(until);
    const std::size_t gone = countAt(until);
    events_.erase(events_.begin(), events_.begin() + std::ptrdiff_t(gone));
    std::erase_if(links_, [until](const Link& link) { return link.at <= until; });
    std::erase_if(notes_, [until](const Note& note) { return note.at < until; });
    start_ = until;
    kept_.assign(1, first);
    shown_ = kept_.front();
    shownAt_ = start_;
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

void Recording::index(std::size_t at) {
    const Event& event = events_[at];
    axis_.add(event.at);
    if (event.is<zk::trace::StateChanged>()) changes_[event.server].push_back(at);
    const auto mail = mailOf(event);
    if (!mail) return;
    if (mail->sent) {
        const std::uint64_t number = zk::trace::messageNumber(event).value_or(0);
        const auto [latest, isFirst] = latest_.try_emplace(number, kNone);
        messages_.push_back(
            {event.server, mail->peer, event.at, zk::kNever, at, kNone, number, latest->second});
        latest->second = messages_.size() - 1;
        return;
    }
    const std::size_t sent = arriving(event);
    if (sent == kNone || messages_[sent].receiving != kNone) return; // Sent before the recording started.
    Message& message = messages_[sent];
    message.received = event.at;
    message.receiving = at;
    longest_ = std::clamp(event.at - message.sent, longest_, kLongestWay);
}

// Reverts index() for the events from `first` on, in reverse order. longest_ is kept, because it is only an
// upper bound.
void Recording::unindexFrom(std::size_t first) {
    for (std::size_t at = events_.size(); at-- > first;) {
        const Event& event = events_[at];
        if (event.is<zk::trace::StateChanged>()) changes_[event.server].pop_back();
        const auto mail = mailOf(event);
        if (!mail) continue;
        if (mail->sent) {
            latest_[messages_.back().number] = messages_.back().former;
            messages_.pop_back();
            continue;
        }
        const std::size_t sent = arriving(event);
        if (sent == kNone || messages_[sent].receiving != at) continue;
        messages_[sent].received = zk::kNever;
        messages_[sent].receiving = kNone;
    }
    axis_.keep(first);
}

// Advances a scene to the time `until`. `events` is the number of events up to that time.
void Recording::play(Kept& kept, std::size_t events, Instant until) const {
    const auto link = [&](Instant moment) {
        for (; kept.links < links_.size() && links_[kept.links].at <= moment; ++kept.links) {
            const Link& next = links_[kept.links];
            kept.scene.setLink(next.from, next.to, next.cut, next.at);
        }
    };
    while (kept.events < events) {
        link(events_[kept.events].at);
        kept.scene.take(events_[kept.events]);
        if (++kept.events == kept_.size() * kKeepEvery) kept_.push_back(kept);
    }
    link(until);
}

const ElectionScene& Recording::sceneAt(Instant moment) const {
    const std::size_t events = countAt(moment);
    const std::size_t nearest = std::min(events / kKeepEvery, kept_.size() - 1);
    const bool goesOn =
        moment >= shownAt_ && shown_.events <= events && shown_.events >= kept_[nearest].events;
    if (!goesOn) shown_ = kept_[nearest];
    play(shown_, events, moment);
    shownAt_ = moment;
    return shown_.scene;
}

std::vector<Recording::Flight> Recording::inFlight(Instant moment, Duration least) const {
    std::vector<Flight> all;
    const auto seconds = [](Duration span) { return std::chrono::duration<double>(span).count(); };
    const Duration falls = std::chrono::duration_cast<Duration>(least * kFallsFor);
    const Instant earliest = moment - std::max(2 * least, longest_);
    auto next = std::ranges::upper_bound(messages_, moment, {}, &Message::sent);
    while (next != messages_.begin() && all.size() < kMostFlights) {
        const Message& message = *--next;
        if (message.sent < earliest) break;
        const bool arrives = message.receiving != kNone;
        const bool lost =
            !arrives && (end_ - message.sent > kLostAfter ||
                         latest_.at(message.number) != std::size_t(&message - messages_.data()));
        const Duration way = arrives ? std::max(message.received - message.sent, least)
                             : lost  ? falls
                                     : 2 * least;
        const double share = way.count() == 0 ? 1 : seconds(moment - message.sent) / seconds(way);
        if (share < 1) all.push_back({&message, share, lost});
    }
    return all;
}

} // namespace viv
