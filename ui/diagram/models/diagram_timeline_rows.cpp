#include "ui/diagram/models/diagram_timeline_rows.h"

#include "ui/bridge/text.h"
#include "ui/common/models/state_look.h"
#include "ui/diagram/models/diagram_panels.h"
#include "ui/replay/models/protocol_text.h"

#include <algorithm>
#include <numeric>
#include <utility>

namespace viv {

namespace {

// A sent message or a change of state.
struct TimelineEvent {
    Instant at{};
    std::size_t index = 0; // Into Recording::events().
    ServerKey from = 0, to = 0;
    std::size_t message = Recording::kNone; // kNone for a change of state.
    zk::trace::ServerState state = zk::trace::ServerState::Looking;
    MessageCategory category = MessageCategory::Votes;
    QString name{}, label{}; // Events can share a row only if they have the same name.
    bool named = false;      // The caption or the step names it.

    bool isMessage() const { return message != Recording::kNone; }
};

// Which messages share a row. Each level includes the previous ones.
enum class TimelineDetail {
    Broadcasts,    // Equal messages that one server sends at once.
    EqualMessages, // Equal messages that have the same sender or the same receiver.
    EqualLabels,   // All equal messages. From this level on, votes and writes may change their order.
    EqualNames,    // All messages with the same name.
};

// Groups events into rows. Except as TimelineDetail allows, the messages between two servers keep their
// order.
class TimelineGrouping {
  public:
    struct Group {
        std::vector<const TimelineEvent*> events; // Empty for an idle period.
        Instant at{};
        Duration idle{};
    };

    TimelineGrouping(const std::vector<TimelineEvent>& events, TimelineDetail detail, Instant from,
                     Instant until)
        : detail_(detail), last_(from) {
        for (const TimelineEvent& event : events)
            add(event);
        addIdle(until);
    }
    std::vector<Group> groups;

  private:
    static constexpr Duration kShortestIdle = std::chrono::milliseconds(100);

    void addIdle(Instant until) {
        if (until - last_ >= kShortestIdle) groups.push_back({{}, until, until - last_});
    }

    bool isRelaxed() const { return detail_ >= TimelineDetail::EqualLabels; }

    // Adds the event to the earliest row that it can reach without passing an event that must precede it.
    void add(const TimelineEvent& event) {
        // Resent votes join their row, and do not end the idle period.
        const bool isResentVote = isRelaxed() && event.isMessage() &&
                                  event.category == MessageCategory::Votes &&
                                  event.at - last_ >= kShortestIdle;
        if (isResentVote && !groups.empty() && accepts(groups.back(), event))
            return groups.back().events.push_back(&event);

        addIdle(event.at);
        last_ = event.at;

        Group* chosen = nullptr;
        for (auto group = groups.rbegin(); group != groups.rend() && !group->events.empty(); ++group) {
            if (accepts(*group, event)) chosen = &*group;
            const auto blocks = [&](const TimelineEvent* earlier) { return mustPrecede(*earlier, event); };
            if (detail_ == TimelineDetail::Broadcasts || std::ranges::any_of(group->events, blocks)) break;
        }

        if (chosen == nullptr) chosen = &groups.emplace_back(Group{{}, event.at, {}});
        chosen->events.push_back(&event);
    }

    bool accepts(const Group& group, const TimelineEvent& event) const {
        const TimelineEvent& first = *group.events.front();
        if (first.name != event.name || first.category != event.category) return false;
        if (!event.isMessage()) return true;
        if (isRelaxed()) return detail_ == TimelineDetail::EqualNames || first.label == event.label;
        const auto all = [&group](auto predicate) { return std::ranges::all_of(group.events, predicate); };
        const bool sameSender = all([&](const TimelineEvent* other) { return other->from == event.from; });
        if (first.label != event.label) return false;
        if (detail_ == TimelineDetail::Broadcasts) return sameSender && first.at == event.at;
        return sameSender || all([&](const TimelineEvent* other) { return other->to == event.to; });
    }

    bool mustPrecede(const TimelineEvent& earlier, const TimelineEvent& event) const {
        const bool relaxed = isRelaxed();
        if (!earlier.isMessage()) return earlier.from == event.from || (!relaxed && earlier.from == event.to);
        const bool isVote = earlier.category == MessageCategory::Votes;
        if (!event.isMessage()) // A server can join the other servers' row although votes were sent since.
            return (earlier.from == event.from || earlier.to == event.from) &&
                   !(relaxed && isVote && earlier.from != event.from);
        if (relaxed && (isVote || event.category == MessageCategory::Votes)) return false;
        if (relaxed && earlier.category == MessageCategory::Transactions &&
            event.category == MessageCategory::Transactions)
            return false;
        return std::minmax(earlier.from, earlier.to) == std::minmax(event.from, event.to);
    }

    const TimelineDetail detail_;
    Instant last_;
};

TimelineEvent timelineEventOfMessage(const DiagramInput& input, std::size_t index) {
    const Recording::Message& message = input.recording.messages()[index];
    const zk::trace::Event& sending = input.recording.events()[message.sending];
    const std::string name = messageName(sending);

    TimelineEvent event{message.sent, message.sending, message.from, message.to, index};
    event.category = categoryOf(sending);
    event.name = fromUtf8(name);
    event.label = messageLabel(sending);
    event.named = std::ranges::count(input.messages, name) > 0 || captionHasWord(input.caption, event.name);

    // A message whose zxid is in the caption keeps its own row, so that the zxid stays visible.
    const auto* const packet = sending.as<zk::trace::PacketSent>();
    if (packet != nullptr && event.category == MessageCategory::Transactions &&
        captionHasWord(input.caption, zxidText(packet->zxid)))
        event.name = event.label;
    return event;
}

// Returns the messages and changes of state among the events with indexes from `begin` to before `end`.
std::vector<TimelineEvent> timelineEventsOf(const DiagramInput& input, std::size_t begin, std::size_t end,
                                            std::map<ServerKey, zk::trace::ServerState> states) {
    const auto& messages = input.recording.messages();
    auto message = std::ranges::lower_bound(messages, begin, {}, &Recording::Message::sending);

    std::vector<TimelineEvent> all;
    for (std::size_t index = begin; index < end; ++index) {
        const zk::trace::Event& event = input.recording.events()[index];
        if (message != messages.end() && message->sending == index) {
            const bool joinsLifelines = states.contains(message->from) && states.contains(message->to) &&
                                        message->from != message->to;
            if (joinsLifelines && input.timeline.shows(input.recording, *message))
                all.push_back(timelineEventOfMessage(input, std::size_t(message - messages.begin())));
            ++message;
        }

        const auto* const changed = event.as<zk::trace::StateChanged>();
        const auto state = states.find(event.server);
        if (changed == nullptr || state == states.end() || state->second == changed->state) continue;

        state->second = changed->state;
        const QString word = ProtocolText::of(
            changed->state, input.recording.sceneAt(input.moment).servers.at(event.server).inferred);
        all.push_back({event.at, index, event.server, event.server, Recording::kNone, changed->state,
                       MessageCategory::Votes, word, word, captionHasWord(input.caption, word)});
    }
    return all;
}

// Returns the state of each server before the event with this index.
std::map<ServerKey, zk::trace::ServerState> statesBeforeEvent(const DiagramInput& input, std::size_t event) {
    const Recording& recording = input.recording;
    std::map<ServerKey, zk::trace::ServerState> states;
    for (const auto& [key, server] : recording.sceneAt(recording.start() - Duration(1)).servers)
        states[key] = server.state;

    // Only the members at the diagram's moment have lifelines. Callers may hold a reference to this scene.
    const auto& members = recording.sceneAt(input.moment).servers;
    std::erase_if(states, [&](const auto& each) { return !members.contains(each.first); });
    for (const auto& [key, server] : members)
        states.try_emplace(key, zk::trace::ServerState::Stopped);
    for (const ServerKey key : input.timeline.hiddenServers)
        states.erase(key);

    for (auto& [key, state] : states) {
        const auto changes = recording.changes().find(key);
        if (changes == recording.changes().end()) continue;
        const auto next = std::ranges::lower_bound(changes->second, event);
        if (next != changes->second.begin())
            state = recording.events()[*(next - 1)].as<zk::trace::StateChanged>()->state;
    }
    return states;
}

TimelineRow timelineRowOf(const TimelineGrouping::Group& group) {
    TimelineRow row{TimelineRow::Kind::Idle, group.at};
    row.idle = group.idle;
    if (!group.events.empty()) row.event = group.events.front()->index;
    for (const TimelineEvent* const event : group.events) {
        row.kind = event->isMessage() ? TimelineRow::Kind::Messages : TimelineRow::Kind::State;
        row.state = event->state;
        if (event->isMessage())
            row.messages.push_back(event->message);
        else
            row.servers.insert(event->from);
    }
    return row;
}

// Returns the indexes of the groups, with the most important first: the latest one of each name that the step
// names, the others that it names except votes, and then the newest.
std::vector<std::size_t> timelineGroupsByImportance(const std::vector<TimelineGrouping::Group>& groups) {
    std::vector<std::size_t> order(groups.size());
    std::iota(order.rbegin(), order.rend(), std::size_t(0));

    std::vector<int> ranks(groups.size(), 0);
    std::set<QString> seen;
    for (const std::size_t index : order) {
        const auto& events = groups[index].events;
        if (events.empty() || !events.front()->named) continue;
        const TimelineEvent& first = *events.front();
        const bool isVote = first.isMessage() && first.category == MessageCategory::Votes;
        if (seen.insert(first.name).second)
            ranks[index] = 2;
        else if (!isVote)
            ranks[index] = 1;
    }

    std::ranges::stable_sort(order, std::greater(), [&ranks](std::size_t index) { return ranks[index]; });
    return order;
}

// Returns the index of the first event to show, so that the events before `end` have no more messages than
// the filter allows. The result is at least `earliest`.
std::size_t firstTimelineEvent(const DiagramInput& input, std::size_t earliest, std::size_t end) {
    const auto& messages = input.recording.messages();
    auto message = std::ranges::lower_bound(messages, end, {}, &Recording::Message::sending);
    std::size_t count = 0;
    while (message != messages.begin()) {
        --message;
        if (message->sending < earliest) break;
        if (input.timeline.shows(input.recording, *message)) ++count;
        if (count == input.timeline.maxMessages) return message->sending;
    }
    return earliest;
}

} // namespace

bool TimelineFilter::shows(const Recording& recording, const Recording::Message& message) const {
    return !hiddenServers.contains(message.from) && !hiddenServers.contains(message.to) &&
           !hiddenCategories.contains(categoryOf(recording.events()[message.sending]));
}

TimelineRows timelineRowsOf(const DiagramInput& input, std::size_t capacity) {
    // This bounds the work for each frame. It is enough for an election of twelve servers.
    constexpr std::size_t kMostEvents = 2000;
    const Recording& recording = input.recording;
    const std::size_t end = recording.countAt(input.moment);
    const std::size_t first = std::min(end, recording.countAt(input.since - Duration(1)));
    const std::size_t begin =
        firstTimelineEvent(input, std::max(first, end - std::min(end, kMostEvents)), end);
    const Instant from = begin == first ? input.since : recording.events()[begin].at;

    TimelineRows result;
    result.before = statesBeforeEvent(input, begin);
    const std::vector<TimelineEvent> events = timelineEventsOf(input, begin, end, result.before);
    std::vector<TimelineGrouping::Group> groups;
    for (const auto detail : {TimelineDetail::Broadcasts, TimelineDetail::EqualMessages,
                              TimelineDetail::EqualLabels, TimelineDetail::EqualNames}) {
        groups = TimelineGrouping(events, detail, from, input.moment).groups;
        if (groups.size() <= capacity) break;
    }
    for (const TimelineGrouping::Group& group : groups)
        result.rows.push_back(timelineRowOf(group));

    const auto firstMessageFrom = [&recording](std::size_t event) {
        return std::ranges::lower_bound(recording.messages(), event, {}, &Recording::Message::sending);
    };
    result.hiddenMessages = std::size_t(firstMessageFrom(begin) - firstMessageFrom(first));
    const std::vector<std::size_t> order = timelineGroupsByImportance(groups);
    for (std::size_t place = capacity; place < order.size(); ++place) {
        TimelineRow& row = result.rows[order[place]];
        row.hidden = true;
        result.hiddenMessages += row.messages.size();
    }
    // The length of an idle period is misleading without the row before it.
    for (std::size_t index = 1; index < result.rows.size(); ++index)
        if (result.rows[index].kind == TimelineRow::Kind::Idle && result.rows[index - 1].hidden)
            result.rows[index].hidden = true;
    return result;
}

} // namespace viv
