#include "ui/diagram/models/overview_movement.h"

#include "shell/grammar.h"
#include "ui/bridge/text.h"
#include "ui/diagram/models/diagram_values.h"
#include "ui/diagram/models/response_text.h"
#include "ui/diagram/models/server_style.h"

#include <QCoreApplication>

#include <algorithm>
#include <chrono>
#include <cmath>
#include <map>
#include <utility>

namespace viv {

namespace {

using TravellingMessages = std::vector<TravellingMessage>;

class MovementText {
    Q_DECLARE_TR_FUNCTIONS(MovementText)
};

constexpr double kHalfway = 0.5; // A message that does not arrive during the step stops here.

QString requestText(const zk::shell::Command& command) {
    using zk::shell::Verb;
    const Verb verb = command.spec->verb;
    const std::vector<std::string>& arguments = command.arguments;
    if (arguments.empty()) return fromUtf8(command.spec->name);

    if (verb == Verb::Create || verb == Verb::Set)
        return writeText({{}, arguments[0], arguments.size() > 1 ? arguments[1] : ""});
    if (command.has("w")) return MovementText::tr("Watch %1").arg(shortZnodeName(arguments[0]));
    if (verb == Verb::Get) return MovementText::tr("Read %1").arg(shortZnodeName(arguments[0]));
    return fromUtf8(command.spec->name);
}

TravellingMessages requestsOf(const OverviewInput::Step& step) {
    TravellingMessages requests;
    for (const zk::lesson::SceneClient& client : step.clientsAtEnd.clients) {
        const auto request = std::ranges::find(step.requests.rbegin(), step.requests.rend(), client.name,
                                               &zk::lesson::Action::ByClient::client);
        if (request != step.requests.rend())
            requests.push_back({0, client.server, client.name, requestText(request->command),
                                MovementText::tr("Command: %1").arg(fromUtf8(request->line)), Hue::Text, 1});
    }
    return requests;
}

// A notification replaces a response to the same client. A client reports a lost connection by itself.
TravellingMessages responsesOf(const OverviewInput::Step& step) {
    TravellingMessages responses;
    const auto& notifications = step.clientsAtEnd.notifications;
    for (const zk::lesson::SceneClient& client : step.clientsAtEnd.clients) {
        if (client.state != zk::lesson::SceneClient::State::Connected) continue;
        TravellingMessage response{client.server,
                                   0,
                                   client.name,
                                   MovementText::tr("OK"),
                                   MovementText::tr("The request has succeeded."),
                                   Hue::Text,
                                   1};

        const auto request = std::ranges::find(step.requests.rbegin(), step.requests.rend(), client.name,
                                               &zk::lesson::Action::ByClient::client);
        const bool reads =
            request != step.requests.rend() && request->command.spec->verb == zk::shell::Verb::Get;
        const auto notification =
            std::ranges::find(notifications, client.name, &zk::lesson::Notification::client);
        if (notification != notifications.end()) {
            response.text = MovementText::tr("Notification");
            response.explanation = MovementText::tr("A watch has fired: the server reports %1 for %2.")
                                       .arg(fromUtf8(notification->event), fromUtf8(notification->path));
        } else if (client.command.empty() || client.pending) {
            continue;
        } else if (client.failed) {
            response.text = MovementText::tr("Failed");
            response.explanation = responseTextOf(client);
            response.hue = Hue::Crashed;
        } else if (reads) {
            const std::string value = client.response.substr(0, client.response.find('\n'));
            response.text = writeText({{}, request->command.arguments.at(0), value});
        }
        responses.push_back(response);
    }
    return responses;
}

// Returns, for each link, the latest of the messages that the step names. Of the votes, it returns for each
// server only one that made it change its own.
TravellingMessages serverMessagesOf(const DiagramInput& input, const OverviewInput::Step& step) {
    if (input.messages.empty()) return {};
    const ElectionScene before = input.recording.sceneAt(input.since);
    const ElectionScene after = input.recording.sceneAt(step.until);
    const auto persuades = [&](const Recording::Message& message, Sid candidate) {
        return message.received <= step.until && supportedBy(after, message.to) == ServerKey(candidate) &&
               supportedBy(before, message.to) != ServerKey(candidate);
    };

    std::map<std::pair<Sid, Sid>, TravellingMessage> byLink;
    for (const Recording::Message& message : input.recording.messages()) {
        if (message.sent < step.cause || message.sent > step.until) continue;
        const zk::trace::Event& sending = input.recording.events()[message.sending];
        if (std::ranges::count(input.messages, messageName(sending)) == 0) continue;

        const TravellingMessage drawn{message.from,
                                      message.to,
                                      {},
                                      plainMessageText(input.recording, sending),
                                      describeMessage(sending).whole,
                                      messageHue(sending),
                                      message.received <= step.until ? 1 : kHalfway};
        const auto* const vote = sending.as<zk::trace::VoteSent>();
        if (vote == nullptr)
            byLink[std::minmax(message.from, message.to)] = drawn;
        else if (persuades(message, vote->vote.leader))
            byLink.try_emplace({0, message.to}, drawn);
    }

    TravellingMessages messages;
    for (const auto& [link, message] : byLink)
        messages.push_back(message);
    return messages;
}

// Servers do not report their pings, so these are drawn wherever a connection works.
TravellingMessages heartbeatsOf(const DiagramInput& input, double way) {
    using zk::lesson::Part;
    const QString text = MovementText::tr("Heartbeat");
    const QString meaning = ProtocolText::tr("This heartbeat shows that the sender is alive.");
    const ElectionScene& scene = input.recording.sceneAt(input.moment);
    TravellingMessages heartbeats;
    for (const auto& [key, server] : scene.servers) {
        if (!input.overview.drawing.has(Part::Heartbeats) || !server.isUp() || !server.vote) continue;
        const Sid leader = server.vote->leader, sid = scene.idOf(key).value();
        const bool isServed = server.phase == Phase::Broadcast && leader != sid &&
                              scene.servers.at(leader).isUp() && scene.joined(leader, key);
        if (isServed) heartbeats.push_back({leader, sid, {}, text, meaning, hueOfCandidate(leader), way});
    }

    for (const zk::lesson::SceneClient& client : input.clients.clients) {
        const bool sends = client.state == zk::lesson::SceneClient::State::Connected && !client.paused;
        if (sends && input.overview.drawing.has(Part::Sessions))
            heartbeats.push_back({0, client.server, client.name, text, meaning, Hue::Quiet, way});
    }
    return heartbeats;
}

} // namespace

QString plainMessageText(const Recording& recording, const zk::trace::Event& sending) {
    using zk::jute::PacketType;
    const auto* const packet = sending.as<zk::trace::PacketSent>();
    if (packet == nullptr) return messageLabel(sending);

    const auto& writes = recording.values().writes;
    const auto write =
        std::ranges::find(writes.rbegin(), writes.rend(), packet->zxid, &zk::ensemble::LoggedWrite::zxid);
    const bool carriesWrite = packet->type == PacketType::Proposal || packet->type == PacketType::Diff;
    if (carriesWrite && write != writes.rend()) return writeText(*write);
    if (packet->type == PacketType::Ack) return MovementText::tr("Stored");
    if (packet->type == PacketType::Commit) return MovementText::tr("Commit");
    if (packet->type == PacketType::Trunc) return MovementText::tr("Discard");
    return fromUtf8(messageName(sending));
}

// Returns the request or the response of a replayed write, if its step has one.
static TravellingMessages messagesOfWritingClient(const DiagramInput& input) {
    const Recording::Write& write = input.replay->write.value();
    const double way = input.reducedMotion ? 1 : input.stepProgress.value_or(1);
    if (input.step->kind == ReplayStep::Kind::Responded) {
        const bool succeeded = write.outcome == Recording::Write::Outcome::Succeeded;
        return {{write.server,
                 0,
                 std::string(),
                 succeeded ? MovementText::tr("OK") : MovementText::tr("Failed"),
                 {},
                 succeeded ? Hue::Text : Hue::Crashed,
                 way}};
    }
    if (input.step->kind != ReplayStep::Kind::Requested) return {};

    const auto& writes = input.recording.values().writes;
    const auto own = std::ranges::find_if(writes, [&](const zk::ensemble::LoggedWrite& each) {
        return each.zxid == input.step->progress.zxid;
    });
    const QString text = own != writes.end() ? writeText(*own) : MovementText::tr("Write");
    return {{0, write.server, std::string(), text, {}, Hue::Text, way}};
}

OverviewMovement movementOf(const DiagramInput& input) {
    if (input.step != nullptr && input.replay->write) return {input.moment, messagesOfWritingClient(input)};
    if (!input.overview.step) return {input.moment};
    const OverviewInput::Step& step = *input.overview.step;
    const std::chrono::duration<double> length = step.until - input.since;
    const double progress = input.clean || length.count() <= 0 ? 1 : (input.moment - input.since) / length;

    const TravellingMessages requests = requestsOf(step), between = serverMessagesOf(input, step),
                             responses = responsesOf(step);
    constexpr double kChangeLength = 0.6; // A journey has the length 1.
    const double requested = requests.empty() ? 0 : 1, delivered = requested + (between.empty() ? 0 : 1),
                 changed = delivered + kChangeLength;
    const double position = progress * (changed + (responses.empty() ? 0 : 1));

    OverviewMovement movement{input.moment};
    if (progress < 1) {
        const double share = std::clamp((position - delivered) / kChangeLength, 0.0, 1.0);
        movement.moment = input.since + std::chrono::duration_cast<Duration>(length * share);
    }

    const auto travel = [&](const TravellingMessages& messages, double start) {
        if (position < start) return;
        for (TravellingMessage message : messages) {
            if (!input.reducedMotion) message.way *= std::min(position - start, 1.0);
            movement.messages.push_back(std::move(message));
        }
    };
    if (responses.empty() || position < changed) travel(requests, 0);
    travel(between, requested);
    travel(responses, changed);

    const bool beats = progress < 1 && !input.reducedMotion;
    for (TravellingMessage& each : heartbeatsOf(input, beats ? std::fmod(1.5 * progress, 1) : kHalfway))
        movement.messages.push_back(std::move(each));
    return movement;
}

} // namespace viv
