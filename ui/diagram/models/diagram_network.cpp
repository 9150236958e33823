#include "ui/diagram/models/diagram_network.h"

#include "ensemble/partition.h"
#include "ui/bridge/text.h"
#include "ui/diagram/models/classroom_tooltips.h"
#include "ui/diagram/models/pulses.h"
#include "ui/diagram/models/server_style.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>
#include <functional>
#include <numbers>

namespace viv {

namespace {

class NetworkText {
    Q_DECLARE_TR_FUNCTIONS(NetworkText)
};

constexpr Stroke kCutLinkStroke{{Hue::Quiet, 60}, 2.5, Stroke::Dash::Dotted};

bool inSamePartition(const Partitions& partitions, ServerKey one, ServerKey other) {
    return std::ranges::any_of(partitions, [=](const std::set<ServerKey>& group) {
        return group.contains(one) && group.contains(other);
    });
}

bool partitionHasQuorum(const ElectionScene& scene, std::set<ServerKey> group) {
    const std::set<ServerKey> running = scene.running();
    std::erase_if(group, [&](ServerKey key) { return !running.contains(key); });
    return scene.isMajority(group);
}

// Returns true if the servers of two groups alternate around the ring.
bool partitionsAlternate(const std::set<ServerKey>& one, const std::set<ServerKey>& other) {
    std::set<ServerKey> both = one;
    both.insert(other.begin(), other.end());
    int changes = 0;
    ServerKey previous = *both.rbegin();
    for (const ServerKey key : both) {
        if (one.contains(key) != one.contains(previous)) ++changes;
        previous = key;
    }
    return changes > 2;
}

// Returns the sets of servers that share a region. These are the groups, unless their regions would cross.
Partitions regionsOf(const ElectionScene& scene, const Partitions& partitions) {
    bool crossing = false;
    for (std::size_t one = 0; one < partitions.size(); ++one)
        for (std::size_t other = 0; other < one; ++other)
            crossing = crossing || partitionsAlternate(partitions[one], partitions[other]);
    if (!crossing) return partitions;

    Partitions runs;
    for (const auto& [key, server] : scene.servers) {
        if (runs.empty() || !inSamePartition(partitions, key, *runs.back().begin())) runs.emplace_back();
        runs.back().insert(key);
    }

    // The last server is a neighbour of the first.
    if (inSamePartition(partitions, *runs.front().begin(), *runs.back().begin())) {
        runs.front().merge(runs.back());
        runs.pop_back();
    }
    return runs;
}

// Returns the convex hull of the points, by Andrew's monotone chain algorithm.
QPolygonF convexHullOf(std::vector<QPointF> points) {
    std::ranges::sort(points, {}, [](QPointF point) { return std::pair(point.x(), point.y()); });

    QPolygonF hull;
    for (int half = 0; half < 2; ++half) {
        const qsizetype first = hull.size();
        for (const QPointF& point : points) {
            while (hull.size() >= first + 2) {
                const QPointF last = hull.back() - hull[hull.size() - 2], next = point - hull.back();
                if (last.x() * next.y() - last.y() * next.x() > 0) break;
                hull.removeLast();
            }
            hull << point;
        }

        hull.removeLast();
        std::ranges::reverse(points);
    }
    return hull;
}

// Returns the outline of a group's servers at a distance of `margin`, with rounded corners.
QPolygonF regionOutline(const std::set<ServerKey>& group, const Ring& ring, double margin) {
    std::vector<QPointF> points;
    constexpr int kCorners = 32;
    for (const ServerKey key : group) {
        const double radius = ring.body(key).width() / 2 + Ring::kTimerMargin + margin;
        for (int corner = 0; corner < kCorners; ++corner) {
            const double angle = 2 * std::numbers::pi * corner / kCorners;
            points.push_back(ring.body(key).center() + QPointF(std::cos(angle), std::sin(angle)) * radius);
        }
    }
    return convexHullOf(std::move(points));
}

// Regions are grey, because the servers inside them have the colours.
LegendEntry regionLegend(bool hasQuorum) {
    return {.fill = {hasQuorum ? Hue::Quiet : Hue::Ground, 6},
            .stroke = {{Hue::Quiet, 45}, 2, hasQuorum ? Stroke::Dash::Solid : Stroke::Dash::Dashed},
            .text = hasQuorum ? NetworkText::tr("has a quorum") : NetworkText::tr("no quorum"),
            .explanation = hasQuorum
                               ? NetworkText::tr("This side of the network partition has a quorum of running "
                                                 "servers, so it can elect a leader and commit writes.")
                               : NetworkText::tr("This side of the network partition has no quorum, so it "
                                                 "cannot elect a leader or commit writes.")};
}

// A large region can reach the servers between its members, so it makes room for the smaller regions.
void drawRegions(Canvas& canvas, const ElectionScene& scene, const Partitions& partitions, Partitions regions,
                 const Ring& ring) {
    constexpr double kGap = 10;
    std::ranges::stable_sort(regions, std::greater(),
                             [](const std::set<ServerKey>& each) { return each.size(); });

    for (auto region = regions.begin(); region != regions.end(); ++region) {
        QPolygonF outline = regionOutline(*region, ring, kRegionMargin - 1);
        for (auto smaller = region + 1; smaller != regions.end() && region->size() > 1; ++smaller) {
            const QPolygonF avoided = regionOutline(*smaller, ring, kRegionMargin + kGap);
            if (outline.intersects(avoided)) outline = outline.subtracted(avoided);
        }

        const ServerKey first = *region->begin();
        const auto group =
            std::ranges::find_if(partitions, [first](const auto& each) { return each.contains(first); });
        const LegendEntry look = regionLegend(partitionHasQuorum(scene, *group));
        const QString members =
            NetworkText::tr("Servers in this partition: %1.").arg(ProtocolText::list(scene, *group));
        canvas.begin(FrameItem::Role::Background, QStringLiteral("region:%1").arg(nameOf(scene, first)),
                     oneAfterTheOther({members, look.explanation}));
        canvas.polygon(outline, look.fill, look.stroke);
        if (first == *group->begin()) canvas.describe(members);
    }
}

// A cross marks a cut link. If only one direction is cut, the cross is next to the server that receives
// nothing, and an arrowhead shows the direction that works.
void drawCutLink(Canvas& canvas, const QLineF& line, bool forwardCut, bool backwardCut, LabelSpace& space) {
    canvas.line(QPolygonF() << line.p1() << line.p2(), kCutLinkStroke);
    const bool both = forwardCut && backwardCut;
    const QLineF cut = forwardCut ? line : QLineF(line.p2(), line.p1());
    if (!both) canvas.arrow({cut.pointAt(0.6), cut.p1()}, {{Hue::Quiet}});
    // The cross is off centre, because several links can have the same midpoint.
    const QPointF mark = cut.pointAt(both ? 0.44 : 0.8);
    canvas.cross(mark, 7, {{Hue::Text}, 3});
    space.occupy(centredAt(mark, {14, 14}));
}

// Returns true if the server has committed a transaction a moment ago. A busy lab reports only samples,
// and a polled server reports once per second.
bool isCommitting(const DiagramInput& input, ServerKey key) {
    constexpr Duration kRecently = std::chrono::milliseconds(1200);
    const auto& events = input.recording.events();
    for (auto event = events.rbegin(); event != events.rend() && input.now.value() - event->at < kRecently;
         ++event)
        if (event->server == key && event->is<zk::trace::Committed>()) return true;
    return false;
}

// Returns true if the diagram shows that a server that is down has lost its link to a running one. Without a
// leader, a crashed server is missed by all the others.
bool missesServer(const ElectionScene& scene, ServerKey running, ServerKey down) {
    const SceneServer &first = scene.servers.at(running), &second = scene.servers.at(down);
    if (!first.isUp() || first.hasNoLog || second.isUp() || second.hasNoLog) return false;
    if (supportedBy(scene, running) == down) return true;
    if (!scene.joined(running, down)) return false;

    const auto leads = [](const auto& each) { return each.second.state == zk::trace::ServerState::Leading; };
    if (std::ranges::any_of(scene.servers, leads)) return first.state == zk::trace::ServerState::Leading;
    return second.state != zk::trace::ServerState::Stopped;
}

// Polls do not reveal heartbeats.
void drawLivePulse(Canvas& canvas, const DiagramInput& input, const ElectionScene& scene, ServerKey learner,
                   const QLineF& line) {
    const ServerKey leader = supportedBy(scene, learner).value();
    const bool commits = !ProtocolText::lacksQuorum(scene, leader) && isCommitting(input, leader);
    const bool beats = !input.reducedMotion && !scene.servers.at(learner).inferred;
    if (commits || beats)
        drawPulse(canvas, commits ? Pulse::Write : Pulse::Heartbeat, nameOf(scene, learner), line,
                  ownHueOf(scene, leader));
}

} // namespace

Partitions partitionsOf(const ElectionScene& scene) {
    Partitions partitions;
    for (const std::set<Sid>& side : zk::ensemble::findPartition(scene.views(), cutsOf(scene)).sides)
        partitions.emplace_back(side.begin(), side.end());
    return partitions;
}

std::vector<LegendEntry> networkLegend(const ElectionScene& scene, const Partitions& partitions) {
    std::vector<LegendEntry> entries;
    for (const bool hasQuorum : {true, false}) {
        const auto matches = [&](const std::set<ServerKey>& group) {
            return partitionHasQuorum(scene, group) == hasQuorum;
        };
        if (partitions.size() > 1 && std::ranges::any_of(partitions, matches))
            entries.push_back(regionLegend(hasQuorum));
    }

    bool twoWay = false, oneWay = false;
    for (const auto& [from, to] : scene.cuts) {
        if (!inSamePartition(partitions, from, to)) continue;
        if (scene.cuts.contains({to, from}))
            twoWay = true;
        else
            oneWay = true;
    }

    if (twoWay || oneWay)
        entries.push_back({.kind = Shape::Kind::Line,
                           .stroke = kCutLinkStroke,
                           .text = twoWay ? NetworkText::tr("cut link") : NetworkText::tr("one-way cut"),
                           .crossed = true,
                           .explanation = ClassroomTooltips::of(ClassroomTooltips::InDiagram::CutLink)});
    return entries;
}

void drawNetwork(Canvas& canvas, const ElectionScene& scene, const Partitions& partitions, const Ring& ring,
                 LabelSpace& space) {
    const Partitions regions = regionsOf(scene, partitions);
    if (partitions.size() > 1) drawRegions(canvas, scene, partitions, regions, ring);

    const QString working = ClassroomTooltips::of(ClassroomTooltips::InDiagram::Link),
                  cut = ClassroomTooltips::of(ClassroomTooltips::InDiagram::CutLink);

    for (const auto& [one, first] : scene.servers)
        for (const auto& [other, second] : scene.servers) {
            if (other <= one) continue;
            const bool joined = scene.joined(one, other);
            FrameItem& item =
                canvas.begin(FrameItem::Role::Link,
                             QStringLiteral("link:%1:%2").arg(nameOf(scene, one), nameOf(scene, other)),
                             joined ? working : cut);
            item.server = one;
            item.peer = other;

            const QLineF line = ring.link(one, other);
            if (!joined && inSamePartition(partitions, one, other)) {
                drawCutLink(canvas, line, scene.isCut(one, other), scene.isCut(other, one), space);
                canvas.describe(NetworkText::tr("The link between servers %1 and %2 is cut.")
                                    .arg(nameOf(scene, one), nameOf(scene, other)));
                continue;
            }

            // The regions already show that the links between them are cut.
            const bool joinsRegions = joined && !inSamePartition(regions, one, other);
            canvas.line(QPolygonF() << line.p1() << line.p2(),
                        {joinsRegions ? Tint{Hue::Quiet, 45} : Tint(), 2});
        }
}

void drawSupportLinks(Canvas& canvas, const DiagramInput& input, const ElectionScene& scene, const Ring& ring,
                      const std::vector<ShownMessage>& messages) {
    std::set<std::pair<ServerKey, ServerKey>> withArrows;
    for (const ShownMessage& shown : messages) {
        const Recording::Message& message = input.recording.messages()[shown.index];
        withArrows.emplace(message.from, message.to);
        withArrows.emplace(message.to, message.from);
    }

    for (const auto& [key, server] : scene.servers)
        for (const auto& [other, peer] : scene.servers) {
            const bool supports = other != key && supportedBy(scene, key) == other;
            const bool isBroken = missesServer(scene, key, other) || (supports && !scene.joined(key, other));
            if ((!supports && !isBroken) || withArrows.contains({key, other})) continue;

            const QLineF line = ring.link(other, key);
            canvas.begin(FrameItem::Role::Link,
                         (isBroken ? QStringLiteral("broken:%1:%2") : QStringLiteral("supports:%1:%2"))
                             .arg(nameOf(scene, key), nameOf(scene, other)));
            if (isBroken) {
                drawBrokenLink(canvas, line);
                continue;
            }

            canvas.line(QPolygonF() << line.p1() << line.p2(), {{ownHueOf(scene, other)}, 2.5});
            const bool isServed =
                server.phase == Phase::Broadcast && peer.phase == Phase::Broadcast && peer.isUp();
            if (input.now && isServed) drawLivePulse(canvas, input, scene, key, line);
        }
}

} // namespace viv
