#include "ui/diagram/models/diagram_messages.h"

#include "ui/bridge/text.h"
#include "ui/diagram/models/classroom_tooltips.h"
#include "ui/diagram/models/routes.h"
#include "ui/diagram/models/server_style.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <tuple>

namespace viv {

namespace {

class MessageText {
    Q_DECLARE_TR_FUNCTIONS(MessageText)
};

constexpr std::size_t kMaxMessageLabels = 7; // With more labels than this, messages are combined.
constexpr std::size_t kMaxBoldArrows = 12;   // With more arrows than this, they are drawn lighter.
constexpr std::size_t kMaxMessageDots = 60;  // With more messages than this, only their arrows are drawn.
constexpr std::size_t kMaxExplainedMessages = 6;
constexpr double kLostArrowLength = 0.72; // The share of its link that a lost message's arrow covers.

// A message with everything that its layout needs.
struct RoutedMessage {
    ShownMessage shown;
    Sid from = 0, to = 0;
    const zk::trace::Event* sending = nullptr;
    QString label;
    QLineF route;
    bool twoWay = false; // True if another message uses the link in the opposite direction.
    double share = 0.5;  // Where on the route its own label belongs, from 0 at the sender to 1.

    Hue hue() const { return shown.lost ? Hue::Quiet : messageHue(*sending); }
};

// Returns the unit vector that points to the side of a link on which this route runs.
QPointF sideOfRoute(const QLineF& route) {
    return QPointF(-route.dy(), route.dx()) / std::max(route.length(), 1.0);
}

// The label of one message, or of several.
struct MessageTag {
    std::vector<const RoutedMessage*> messages{};
    QString text{};
    QRectF box{};
    std::optional<QPointF> pointsTo{}; // Set if the label is not on its arrow.

    // Messages of several colours have a neutral label.
    Hue hue() const {
        const Hue first = messages.front()->hue();
        const auto matches = [first](const RoutedMessage* each) { return each->hue() == first; };
        return std::ranges::all_of(messages, matches) ? first : Hue::Quiet;
    }
};

// Which messages share a label, from the most detailed choice to the most compact.
enum class Combining { None, SameServer, SameLabel, SameName };

// Returns the latest message of each name that the step lists, for each sender and receiver, newest first.
std::vector<ShownMessage> messagesKeptByStep(const DiagramInput& input) {
    std::vector<ShownMessage> kept;
    if (input.messages.empty()) return kept;
    const auto& all = input.recording.messages();
    std::set<std::tuple<Sid, Sid, std::string>> seen;
    auto index =
        std::size_t(std::ranges::upper_bound(all, input.moment, {}, &Recording::Message::sent) - all.begin());
    while (index-- > 0 && all[index].sent >= input.since) {
        const std::string name = messageName(input.recording.events()[all[index].sending]);
        if (std::ranges::find(input.messages, name) != input.messages.end() &&
            seen.emplace(all[index].from, all[index].to, name).second)
            kept.push_back({.index = index});
    }
    return kept;
}

// Returns the first copy of each first vote that a voter has sent to a running voter. The step itself is only
// a stage, so the votes can have been sent after it.
std::vector<ShownMessage> firstVotesOfStep(const DiagramInput& input, const ElectionScene& scene) {
    const auto& all = input.recording.messages();
    const std::set<ServerKey> running = scene.running();
    std::set<std::pair<Sid, Sid>> links;
    std::vector<ShownMessage> found;
    auto message = std::ranges::lower_bound(all, input.replay->from(), {}, &Recording::Message::sent);
    for (; message != all.end() && message->sent <= input.replay->until(); ++message) {
        const auto* const sent = input.recording.events()[message->sending].as<zk::trace::VoteSent>();
        const auto part = input.step->servers.find(message->from);
        if (sent == nullptr || part == input.step->servers.end() || part->second.vote != sent->vote) continue;

        if (running.contains(message->from) && running.contains(message->to) &&
            links.emplace(message->from, message->to).second)
            found.push_back({std::size_t(message - all.begin()),
                             input.reducedMotion ? std::nullopt : input.stepProgress});
    }
    return found;
}

// Returns the messages that the caption of the replayed step is about.
std::vector<ShownMessage> messagesOfReplayStep(const DiagramInput& input) {
    std::vector<ShownMessage> found;
    // The badges and the tally show the quorum.
    if (input.step->kind == ReplayStep::Kind::Decided && !input.step->established) return found;

    std::set<std::uint64_t> numbers; // A message that was repeated is drawn once.
    const auto& all = input.recording.messages();
    // A cut link or a paused server can delay a message, so it may have been sent before the election.
    constexpr std::ptrdiff_t kMaxSearched = 2000;
    const auto end = std::ranges::upper_bound(all, input.step->until, {}, &Recording::Message::sent);
    for (auto message = end - std::min(kMaxSearched, end - all.begin()); message != end; ++message) {
        const auto matches = [&](const ReplayStep::Message& wanted) {
            return wanted.number == message->number &&
                   (wanted.at == message->sent || wanted.at == message->received);
        };
        if (std::ranges::any_of(input.step->messages, matches) && numbers.insert(message->number).second)
            found.push_back({std::size_t(message - all.begin()),
                             input.reducedMotion ? std::nullopt : input.stepProgress});
    }
    return found;
}

std::vector<RoutedMessage> routeMessages(const Recording& recording,
                                         const std::vector<ShownMessage>& messages, const Ring& ring) {
    std::map<std::pair<Sid, Sid>, int> used, earlier;
    for (const ShownMessage& shown : messages)
        ++used[{recording.messages()[shown.index].from, recording.messages()[shown.index].to}];

    std::vector<RoutedMessage> routed;
    for (const ShownMessage& shown : messages) {
        const Recording::Message& message = recording.messages()[shown.index];
        const zk::trace::Event& sending = recording.events()[message.sending];
        const bool twoWay = used.contains({message.to, message.from});

        // Servers that exchange transactions have no badges.
        QLineF route = isOfTransaction(sending) ? ring.link(message.from, message.to)
                                                : ring.route(message.from, message.to);
        if (twoWay) route.translate(sideOfRoute(route) * 8);
        // An arrow ends outside the timers' rings.
        const double inset = 4 / std::max(route.length(), 30.0);
        route = {route.pointAt(inset), route.pointAt(1 - inset)};
        if (shown.lost) route.setP2(route.pointAt(kLostArrowLength));

        // Messages on the same route form a queue, with the earliest next to the receiver.
        const std::pair ends(message.from, message.to);
        const double share = std::clamp(0.5 + 0.25 * ((used.at(ends) - 1) / 2.0 - earlier[ends]++), 0.1, 0.9);
        const QString label = shown.label.isEmpty() ? messageLabel(sending) : shown.label;
        routed.push_back({shown, message.from, message.to, &sending, label, route, twoWay, share});
    }
    return routed;
}

std::vector<MessageTag> combineMessages(const std::vector<RoutedMessage>& messages, Combining combining) {
    std::map<std::pair<Sid, QString>, int> copies;
    for (const RoutedMessage& message : messages)
        ++copies[{message.from, message.label}];

    std::vector<MessageTag> tags;
    std::map<std::tuple<Sid, Sid, QString, bool>, std::size_t> found;
    for (const RoutedMessage& message : messages) {
        if (!message.shown.labelled) continue;

        // A broadcast is combined by its sender, and other messages, such as responses, by their receiver.
        const bool broadcast = copies.at({message.from, message.label}) > 1;
        const bool each = combining == Combining::None, byServer = combining == Combining::SameServer;
        const Sid from = each || (byServer && broadcast) ? message.from : -1;
        const Sid to = each || (byServer && !broadcast) ? message.to : -1;
        const QString text =
            combining == Combining::SameName ? fromUtf8(messageName(*message.sending)) : message.label;

        const auto [entry, isNew] = found.try_emplace({from, to, text, message.shown.lost}, tags.size());
        if (isNew) tags.push_back({.text = text});
        tags[entry->second].messages.push_back(&message);
    }

    for (MessageTag& tag : tags) {
        const QString& first = tag.messages.front()->label;
        if (std::ranges::all_of(tag.messages,
                                [&](const RoutedMessage* each) { return each->label == first; }))
            tag.text = first;
    }
    return tags;
}

// Returns where a label belongs on its arrows, as a share of their length. The label of several arrows is
// near the server that they have in common.
double preferredShare(const MessageTag& tag) {
    const RoutedMessage& first = *tag.messages.front();
    const bool oneSender = std::ranges::all_of(
        tag.messages, [&](const RoutedMessage* each) { return each->from == first.from; });
    const bool oneReceiver =
        std::ranges::all_of(tag.messages, [&](const RoutedMessage* each) { return each->to == first.to; });

    if (oneSender && oneReceiver) return first.share;
    if (oneSender) return 0.2;
    return oneReceiver ? 0.7 : 0.5;
}

// Returns the box of a label at a share of a message's route. On a link that is used in both directions, the
// label is on its arrow's side, so that it does not touch the opposite arrow.
QRectF tagBoxOnRoute(const RoutedMessage& message, double share, QSizeF size) {
    const QPointF side = sideOfRoute(message.route);
    const double halfExtent = (std::abs(side.x()) * size.width() + std::abs(side.y()) * size.height()) / 2;
    return centredAt(message.route.pointAt(share) + side * (message.twoWay ? halfExtent - 7 : 0), size);
}

// Returns the best free place for a label on one of its arrows. A good place is close to the preferred one,
// and covers many of the label's own arrows and few others.
std::optional<QRectF> placeOnRoute(const MessageTag& tag, const std::vector<RoutedMessage>& all,
                                   const LabelSpace& space) {
    const double preferred = preferredShare(tag);
    const QSizeF size = Canvas::tagSize(tag.text);

    std::optional<QRectF> best;
    double lowestCost = 0;
    for (std::size_t each = 0; each < std::min<std::size_t>(tag.messages.size(), 8); ++each)
        for (int step = 2; step <= 18; ++step) {
            const QRectF box = tagBoxOnRoute(*tag.messages[each], step / 20.0, size);
            if (!space.isFree(box)) continue;

            double cost = 5 * std::abs(step / 20.0 - preferred);
            if (all.size() <= 2 * kMaxBoldArrows)
                for (const RoutedMessage& other : all)
                    if (routeCrosses(other.route, box))
                        cost += std::ranges::find(tag.messages, &other) == tag.messages.end() ? 0.5 : -0.5;

            if (best && cost >= lowestCost) continue;
            best = box;
            lowestCost = cost;
        }
    return best;
}

// Gives each label a place that is at most `reach` from its arrows, and removes those for which there is
// none. Returns true if all have a place.
bool placeTags(std::vector<MessageTag>& tags, const std::vector<RoutedMessage>& all, LabelSpace space,
               double reach) {
    for (MessageTag& tag : tags) {
        std::optional<QRectF> box = placeOnRoute(tag, all, space);
        if (!box) {
            const RoutedMessage* const longest = std::ranges::max(
                tag.messages, {}, [](const RoutedMessage* each) { return each->route.length(); });
            const QPointF wanted = longest->route.pointAt(preferredShare(tag));
            box = space.nearestFree(tagBoxOnRoute(*longest, preferredShare(tag), Canvas::tagSize(tag.text)),
                                    reach);
            if (box && !box->contains(wanted)) tag.pointsTo = wanted;
        }

        if (!box) continue;
        tag.box = *box;
        space.occupy(*box);
    }

    return std::erase_if(tags, [](const MessageTag& tag) { return tag.box.isNull(); }) == 0;
}

std::vector<MessageTag> layOutTags(const std::vector<RoutedMessage>& messages, const LabelSpace& space) {
    constexpr double kAnywhere = 2000;
    std::map<QString, int> copies;
    int mostCopies = 0;
    for (const RoutedMessage& message : messages)
        mostCopies = std::max(mostCopies, ++copies[message.label]);

    for (const Combining combining : {Combining::None, Combining::SameServer, Combining::SameLabel}) {
        const bool separate = combining == Combining::None;
        if (separate && mostCopies > 2) continue; // A broadcast to many servers is clearer with one label.

        double reach = combining == Combining::SameServer ? 110 : 220;
        if (separate) reach = 40;
        std::vector<MessageTag> tags = combineMessages(messages, combining);
        if (tags.size() <= kMaxMessageLabels && placeTags(tags, messages, space, reach)) return tags;
    }

    std::vector<MessageTag> tags = combineMessages(messages, Combining::SameName);
    if (placeTags(tags, messages, space, kAnywhere)) return tags;

    // The names alone are narrower.
    tags = combineMessages(messages, Combining::SameName);
    for (MessageTag& tag : tags)
        tag.text = fromUtf8(messageName(*tag.messages.front()->sending));
    placeTags(tags, messages, space, kAnywhere);
    return tags;
}

QString routeSentence(const RoutedMessage& message) {
    return (message.shown.lost ? MessageText::tr("%1 from server %2 to server %3 is lost.")
                               : MessageText::tr("%1 from server %2 to server %3."))
        .arg(message.label, QString::number(message.from), QString::number(message.to));
}

QString explainTag(const MessageTag& tag) {
    const RoutedMessage& first = *tag.messages.front();
    QStringList lines;
    for (std::size_t each = 0; each < std::min(tag.messages.size(), kMaxExplainedMessages); ++each)
        lines += routeSentence(*tag.messages[each]);
    if (tag.messages.size() > kMaxExplainedMessages)
        lines += MessageText::tr("Messages not listed: %1").arg(tag.messages.size() - kMaxExplainedMessages);
    if (tag.text.startsWith(first.label)) lines += describeMessage(*first.sending).whole;
    lines += QString();
    lines += first.shown.lost ? ClassroomTooltips::of(ClassroomTooltips::InDiagram::LostMessage)
                              : ClassroomTooltips::of(categoryOf(*first.sending));
    return lines.join(QLatin1Char('\n'));
}

// Draws a vote that has no label as its candidate's ID, which travels to the receiver and stays there.
// Returns false if the message is something else, or if there is no room.
bool drawTravellingVote(Canvas& canvas, const RoutedMessage& message, LabelSpace& space) {
    constexpr double kHeight = 28, kBeforeTip = 36;
    const auto* const sent = message.sending->as<zk::trace::VoteSent>();
    const double length = message.route.length();
    if (sent == nullptr || sent->vote.leader < 0 || message.shown.labelled || message.shown.lost ||
        length < kHeight / 2 + kBeforeTip)
        return false;

    const QSizeF size = candidateChipSize(sent->vote.leader, kHeight);
    const double end = std::min(0.6, 1 - kBeforeTip / length);
    const QRectF destination = centredAt(message.route.pointAt(end), size * 0.6);
    if (!space.isFree(destination)) return false;

    space.occupy(destination);
    canvas.begin(FrameItem::Role::Link, QStringLiteral("dot:%1").arg(message.shown.index));
    drawCandidateChip(canvas, sent->vote.leader,
                      message.route.pointAt(end * message.shown.progress.value_or(1)), kHeight);
    return true;
}

// Draws one arrow for all messages on the same route, and keeps labels away from the arrowheads.
void drawMessageArrows(Canvas& canvas, const std::vector<RoutedMessage>& messages, LabelSpace& space) {
    std::map<std::tuple<Sid, Sid, bool>, const RoutedMessage*> arrows;
    for (const RoutedMessage& message : messages)
        arrows.try_emplace({message.from, message.to, message.shown.lost}, &message);

    const bool bold = arrows.size() <= kMaxBoldArrows;
    const int fadedStrength = arrows.size() <= 2 * kMaxBoldArrows ? 60 : 35;
    for (const auto& [ends, message] : arrows) {
        const QLineF& route = message->route;
        const QString key = QStringLiteral("arrow:%1:%2:%3")
                                .arg(message->from)
                                .arg(message->to)
                                .arg(int(message->shown.lost));
        canvas.begin(FrameItem::Role::Link, key, routeSentence(*message)).index = message->shown.index;

        const Stroke stroke{{message->hue(), bold ? 100 : fadedStrength}, bold ? 3.0 : 2.0};
        if (message->shown.lost) {
            canvas.line(QPolygonF() << route.p1() << route.p2(),
                        {stroke.tint, stroke.width, Stroke::Dash::Dashed});
            canvas.cross(route.p2(), bold ? 8 : 5, {stroke.tint, stroke.width + 1});
        } else {
            canvas.arrow(route, stroke);
        }

        const double tip = message->shown.lost ? 1 : 1 - 8 / std::max(route.length(), 8.0);
        if (bold) space.occupy(centredAt(route.pointAt(tip), {14, 14}));
    }

    for (const RoutedMessage& message : messages) {
        if (bold && drawTravellingVote(canvas, message, space)) continue;
        if (!message.shown.progress || messages.size() > kMaxMessageDots) continue;
        canvas.begin(FrameItem::Role::Link, QStringLiteral("dot:%1").arg(message.shown.index));
        const double side = bold ? 16 : 10;
        // The dot stops before the arrowhead.
        const double share = *message.shown.progress * (1 - 22 / std::max(message.route.length(), 44.0));
        canvas.ellipse(centredAt(message.route.pointAt(share), {side, side}), {message.hue()},
                       {{Hue::Ground}});
    }
}

} // namespace

std::string messageName(const zk::trace::Event& sending) {
    const auto* const packet = sending.as<zk::trace::PacketSent>();
    return packet == nullptr ? std::string("VOTE") : std::string(zk::jute::name(packet->type));
}

QString messageLabel(const zk::trace::Event& sending) {
    return describeMessage(sending).brief;
}

Hue messageHue(const zk::trace::Event& sending) {
    if (const auto* const vote = sending.as<zk::trace::VoteSent>(); vote != nullptr && vote->vote.leader >= 0)
        return hueOfCandidate(vote->vote.leader);

    const auto* const packet = sending.as<zk::trace::PacketSent>();
    if (packet == nullptr) return Hue::Quiet;

    using zk::jute::PacketType;
    switch (packet->type) {
    case PacketType::FollowerInfo:
    case PacketType::ObserverInfo:
    case PacketType::AckEpoch:
    case PacketType::Ack:
    case PacketType::Request: return hueOfCandidate(packet->to);
    case PacketType::Ping:
    case PacketType::Revalidate: return Hue::Quiet; // Either side sends these.
    default: return hueOfCandidate(sending.server);
    }
}

std::vector<ShownMessage> shownMessages(const DiagramInput& input, const ElectionScene& scene) {
    const auto& all = input.recording.messages();
    std::vector<ShownMessage> shown;
    if (input.now) return shown;
    if (input.step != nullptr) {
        const bool hasFirstVotes = input.step->kind == ReplayStep::Kind::FirstVotes;
        shown = hasFirstVotes ? firstVotesOfStep(input, scene) : messagesOfReplayStep(input);
    } else if (input.clean) {
        shown = messagesKeptByStep(input);
    } else {
        for (const Recording::Flight& flight : input.recording.inFlight(input.moment, input.shortest))
            shown.push_back(
                {std::size_t(flight.message - all.data()), input.reducedMotion ? 0.5 : flight.way});
    }
    std::erase_if(shown, [&](const ShownMessage& each) {
        const Recording::Message& message = all[each.index];
        if (message.from == message.to || !scene.servers.contains(message.from) ||
            !scene.servers.contains(message.to))
            return true;
        // The animation outlasts the real latency. It must not deliver a message to a server that has stopped
        // since the message arrived.
        return !input.clean && message.received <= input.moment && !scene.servers.at(message.to).isUp();
    });
    for (ShownMessage& each : shown) {
        const Recording::Message& message = all[each.index];
        each.lost = input.recording.isLost(message);
        if (input.step == nullptr) continue;

        // A busy lab may not have reported the arrival.
        const bool isBlocked =
            scene.cuts.contains({message.from, message.to}) || !scene.servers.at(message.to).isUp();
        each.lost = isBlocked && message.received > input.moment;
        each.labelled = !each.lost && !input.recording.events()[message.sending].is<zk::trace::VoteSent>();
    }
    std::ranges::sort(shown, {}, &ShownMessage::index);
    return shown;
}

LegendEntry lostMessageLegend() {
    return {.kind = Shape::Kind::Line,
            .stroke = {{Hue::Quiet}, 3, Stroke::Dash::Dashed},
            .text = MessageText::tr("lost message"),
            .explanation = ClassroomTooltips::of(ClassroomTooltips::InDiagram::LostMessage)};
}

void drawMessages(Canvas& canvas, const Recording& recording, const std::vector<ShownMessage>& messages,
                  const Ring& ring, LabelSpace space) {
    const std::vector<RoutedMessage> routed = routeMessages(recording, messages, ring);
    drawMessageArrows(canvas, routed, space);

    const std::vector<MessageTag> tags = layOutTags(routed, space);
    for (const MessageTag& tag : tags) {
        if (!tag.pointsTo) continue;
        canvas.begin(FrameItem::Role::Link);
        canvas.line(QPolygonF() << tag.box.center() << *tag.pointsTo, {{tag.hue()}, 2, Stroke::Dash::Dotted});
    }

    for (const MessageTag& tag : tags) {
        const RoutedMessage& first = *tag.messages.front();
        const QString key = QStringLiteral("message:%1").arg(first.shown.index);
        canvas.begin(FrameItem::Role::Message, key, explainTag(tag)).index = first.shown.index;
        canvas.tag(tag.text, tag.hue(), tag.box.center(),
                   first.shown.lost ? Stroke::Dash::Dashed : Stroke::Dash::Solid);
        if (!first.shown.progress) // Messages in flight change too quickly for a screen reader.
            for (const RoutedMessage* const message : tag.messages)
                canvas.describe(routeSentence(*message));
    }
}

} // namespace viv
