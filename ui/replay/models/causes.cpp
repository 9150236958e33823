#include "ui/replay/models/causes.h"

#include "zab/packet.h"

#include <algorithm>

namespace viv {

using zk::trace::Event;
using zk::trace::PacketReceived;
using zk::trace::PacketSent;
using zk::trace::VoteReceived;
using zk::trace::VoteSent;

namespace {

// The longest message latency, and the longest delay from cause to effect, that the searches consider.
constexpr Duration kMaxCauseAge = std::chrono::seconds(2);

// Returns the message whose arrival this event reports.
std::optional<std::size_t> arrivingWith(const Recording& recording, std::size_t event) {
    const auto& messages = recording.messages();
    const Instant at = recording.events()[event].at;
    auto next = std::ranges::upper_bound(messages, at, {}, &Recording::Message::sent);
    while (next != messages.begin() && std::prev(next)->sent >= at - kMaxCauseAge)
        if ((--next)->receiving == event) return std::size_t(next - messages.begin());
    return {};
}

} // namespace

std::optional<std::size_t> causeOf(const Recording& recording, std::size_t message) {
    const auto& events = recording.events();
    const Recording::Message& sent = recording.messages()[message];
    const auto* packet = events[sent.sending].as<PacketSent>();
    // Without a zxid, the packet did not wait for the disk.
    if (packet != nullptr && packet->zxid == zk::zab::kNoZxid) packet = nullptr;

    for (std::size_t each = sent.sending; each-- > 0;) {
        const Event& event = events[each];
        const bool inTurn = event.at == sent.sent;
        if (!inTurn && (packet == nullptr || event.at < sent.sent - kMaxCauseAge)) break;
        if (event.server != sent.from) continue;

        const auto* const received = event.as<PacketReceived>();
        const bool answered = received != nullptr && packet != nullptr && received->zxid == packet->zxid;
        if (answered || (inTurn && event.is<VoteReceived, PacketReceived>()))
            return arrivingWith(recording, each);
    }
    return {};
}

std::vector<std::size_t> effectsOf(const Recording& recording, std::size_t message) {
    std::vector<std::size_t> effects;
    const auto& messages = recording.messages();
    const auto& events = recording.events();
    const Recording::Message& cause = messages[message];
    if (cause.receiving == Recording::kNone) return effects;

    const auto* const packet = events[cause.sending].as<PacketSent>();
    auto next = std::ranges::lower_bound(messages, cause.received, {}, &Recording::Message::sent);
    for (; next != messages.end() && next->sent <= cause.received + kMaxCauseAge; ++next) {
        const bool inTurn = next->sent == cause.received;
        if (!inTurn && packet == nullptr) break;
        if (next->from != cause.to || effects.size() == kMaxEffects) continue;

        const auto* const later = events[next->sending].as<PacketSent>();
        const bool answers = packet != nullptr && later != nullptr && later->zxid == packet->zxid;
        const auto place = std::size_t(next - messages.begin());
        if ((inTurn || answers) && causeOf(recording, place) == message) effects.push_back(place);
    }
    return effects;
}

std::optional<std::size_t> previousMessageOf(const Recording& recording, std::size_t message) {
    const auto& messages = recording.messages();
    const auto& events = recording.events();
    const Recording::Message& later = messages[message];
    for (std::size_t each = message; each-- > 0;)
        if (messages[each].from == later.from && messages[each].to == later.to &&
            events[messages[each].sending].is<VoteSent>() == events[later.sending].is<VoteSent>())
            return each;
    return {};
}

} // namespace viv
