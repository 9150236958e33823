#include "ui/diagram/models/pulses.h"

#include "ui/diagram/models/label_space.h"

#include <algorithm>
#include <chrono>
#include <cmath>

namespace viv {

namespace {

constexpr double kHeartbeatSeconds = 2, kHeartbeatTravel = 0.6; // The heartbeat rests for the other share.
constexpr double kWritePulseSeconds = 1.2, kWritePulseStagger = 0.37;
constexpr double kHeartbeatSize = 10, kWritePulseSize = 14;

bool isHeartbeat(const FrameItem& item) {
    return item.key.startsWith(QLatin1String("heartbeat:"));
}

// The first shape of a server is its disc.
bool isUnderServer(const Frame& frame, QPointF point) {
    return std::ranges::any_of(frame.items, [point](const FrameItem& item) {
        if (item.role != FrameItem::Role::Server) return false;
        const QRectF& disc = item.shapes.front().box;
        return QLineF(disc.center(), point).length() < disc.width() / 2 + 1;
    });
}

} // namespace

// The item's shapes are the invisible track and the dot.
void drawPulse(Canvas& canvas, Pulse pulse, const QString& learner, const QLineF& line, Hue hue) {
    const bool isWrite = pulse == Pulse::Write;
    const double size = isWrite ? kWritePulseSize : kHeartbeatSize;
    canvas.begin(FrameItem::Role::Link, QLatin1String(isWrite ? "pulse:" : "heartbeat:") + learner);
    canvas.line(QPolygonF() << line.p1() << line.p2(), {});
    canvas.ellipse(centredAt(line.center(), {size, size}), {hue});
}

bool isPulse(const FrameItem& item) {
    return isHeartbeat(item) || item.key.startsWith(QLatin1String("pulse:"));
}

void movePulses(Frame& frame, zk::Instant now) {
    const double seconds = std::chrono::duration<double>(now.time_since_epoch()).count();
    double stagger = 0;
    for (FrameItem& item : frame.items) {
        if (!isPulse(item)) continue;

        stagger += kWritePulseStagger;
        const double share = isHeartbeat(item) ? std::fmod(seconds / kHeartbeatSeconds, 1) / kHeartbeatTravel
                                               : std::fmod(seconds / kWritePulseSeconds + stagger, 1);
        const QPolygonF& track = item.shapes.front().points;
        const QPointF centre = QLineF(track.front(), track.back()).pointAt(std::min(share, 1.0));

        double size = isHeartbeat(item) ? kHeartbeatSize : kWritePulseSize;
        if (share >= 1 || isUnderServer(frame, centre)) size = 0;
        item.shapes.back().box = centredAt(centre, {size, size});
    }
}

} // namespace viv
