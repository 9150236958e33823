// Compares the colours and the caption of a live slide with what the servers themselves report. Each function
// returns the first difference, or an empty string.
#pragma once

#include "tests/ui/diagram/models/drawn_texts.h"
#include "tests/ui/support/random_faults.h"
#include "ui/diagram/models/canvas.h"
#include "ui/replay/models/protocol_text.h"

#include <QRegularExpression>

#include <algorithm>
#include <optional>
#include <string>

namespace viv::test {

// Checks the disc of a server that is in this state and supports this server, if any.
inline std::string checkDisc(const Frame& frame, Sid sid, zk::trace::ServerState state,
                             std::optional<Sid> supported) {
    using enum zk::trace::ServerState;
    const QString key = QStringLiteral("server:%1").arg(sid);
    const auto item = std::ranges::find(frame.items, key, &FrameItem::key);
    const std::string name = "Server " + std::to_string(sid);
    if (item == frame.items.end()) return name + " is not drawn.";

    const Hue hue = supported ? hueOfCandidate(*supported) : Hue::Quiet;
    const Shape& disc = item->shapes.at(0);
    const bool isSolid = state == Leading || state == Standalone;
    if (disc.fill != (isSolid ? Tint{hue} : softTintOf(hue))) return name + " has the wrong colour.";
    if ((disc.stroke.dash == Stroke::Dash::Dashed) != (state == Looking))
        return name + " has the wrong edge.";
    if ((item->shapes.at(1).kind == Shape::Kind::Ellipse) != (state == Observing))
        return name + " has the wrong number of edges.";

    const QStringList texts = drawnTexts(frame, key);
    const QString badge =
        state == Looking && supported ? QStringLiteral("Vote: %1").arg(*supported) : QString();
    return texts.value(2) == badge ? std::string() : name + " has the wrong badge.";
}

// Returns the candidate on a server's badge, if it has one.
inline std::optional<Sid> candidateOnBadge(const Frame& frame, Sid sid) {
    const QString badge = drawnTexts(frame, QStringLiteral("server:%1").arg(sid)).value(2);
    return badge.isEmpty() ? std::nullopt : std::optional(badge.section(u' ', 1).toLongLong());
}

// Checks the discs, and that exactly the learners that serve have a link and a pulse from their leader.
inline std::string checkLiveColours(const Frame& frame, const zk::ensemble::EnsembleView& view,
                                    const FaultDriver::Statuses& statuses) {
    using enum zk::trace::ServerState;
    const auto has = [&frame](const QString& key) {
        return std::ranges::count(frame.items, key, &FrameItem::key) > 0;
    };

    for (const zk::ensemble::ServerView& server : view.servers) {
        const auto status = statuses.find(server.sid);
        const bool learns =
            status != statuses.end() && (server.state == Following || server.state == Observing);
        std::optional<Sid> supported = learns ? status->second.leader : std::nullopt;
        if (server.state == Leading || server.state == Standalone) supported = server.sid;
        if (server.state == Looking) supported = candidateOnBadge(frame, server.sid);
        if (std::string problem = checkDisc(frame, server.sid, server.state, supported); !problem.empty())
            return problem;

        const bool pulses = has(QStringLiteral("heartbeat:%1").arg(server.sid)) ||
                            has(QStringLiteral("pulse:%1").arg(server.sid));
        const bool isLinked =
            has(QStringLiteral("supports:%1:%2").arg(server.sid).arg(supported.value_or(0)));
        if (pulses != (learns && status->second.serving) || (pulses && !isLinked))
            return "Server " + std::to_string(server.sid) + " has the wrong link.";
    }
    return {};
}

// Returns a pattern for the title that must describe the difference between two views, provided that no
// election has followed it. The pattern is empty if there is no difference.
inline QString titleAfter(const zk::ensemble::EnsembleView& before, const zk::ensemble::EnsembleView& after) {
    using enum zk::trace::ServerState;
    QStringList titles;
    if (before.cuts != after.cuts) titles += QStringLiteral("cut off|reconnected|^Network links");
    for (const zk::ensemble::ServerView& server : after.servers) {
        const auto was = std::ranges::find(before.servers, server.sid, &zk::ensemble::ServerView::sid);
        if (was == before.servers.end() || was->state == server.state) continue;

        const QString named = QStringLiteral(R"(^Servers? [\d, and]*\b%1\b[\d, and]* )").arg(server.sid);
        if (server.state == Crashed) titles += named + QLatin1String("crashed");
        if (server.state == Stopped) titles += named + QLatin1String("stopped");
        if (server.state == Paused) titles += named + QLatin1String("(was|were) paused");
        if (was->state == Paused && zk::ensemble::isAwake(server.state))
            titles += named + QLatin1String("resumed");
        // A start within a second of an election counts as a part of that election.
        if (!zk::ensemble::isRunning(was->state) && zk::ensemble::isRunning(server.state))
            titles += named + QLatin1String("started|was elected|became the leader");
    }
    return titles.join(u'|');
}

// Checks that the servers in the title of a fault or a repair are in the state that it implies. `quorumSide`
// has the servers that serve clients.
inline std::string checkTitleOfChange(const QString& title, const zk::ensemble::EnsembleView& view,
                                      const std::set<Sid>& quorumSide) {
    using enum zk::trace::ServerState;
    static const QRegularExpression kTitle(QStringLiteral(
        R"(^Servers? ([\d, and]+?) (?:was |were )?(crashed|stopped|paused|started|resumed|cut off|reconnected) )"));
    static const QRegularExpression kNumber(QStringLiteral(R"(\d+)"));
    const QRegularExpressionMatch match = kTitle.match(title);
    if (!match.hasMatch())
        return title.startsWith(QLatin1String("Network links were ")) ? std::string() : "It names no event.";

    const QString verb = match.captured(2);
    for (const QRegularExpressionMatch& number : kNumber.globalMatch(match.captured(1))) {
        const Sid sid = number.captured().toLongLong();
        const auto server = std::ranges::find(view.servers, sid, &zk::ensemble::ServerView::sid);
        if (server == view.servers.end()) return "It names a server that does not exist.";

        bool isTrue = zk::ensemble::isAwake(server->state);
        if (verb == u"crashed") isTrue = server->state == Crashed;
        if (verb == u"stopped") isTrue = server->state == Stopped;
        if (verb == u"paused") isTrue = server->state == Paused;
        if (verb == u"cut off") isTrue = !quorumSide.contains(sid);
        if (verb == u"reconnected") isTrue = !isTrue || quorumSide.contains(sid);
        if (!isTrue) return "It is false for server " + std::to_string(sid) + ".";
    }
    return {};
}

} // namespace viv::test
