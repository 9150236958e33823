#include "ui/classroom/views/tally.h"

#include <QPainter>

namespace viv {

void paintShare(QPainter& painter, const QRectF& bar, const ElectionScene& scene, const Share& share,
                const std::set<Sid>& votes, const QColor& colour, const Theme& theme) {
    constexpr double kGap = 3, kBeyond = 4; // The gap between segments, and the overhang of the quorum mark.
    const double step = (bar.width() + kGap) / double(share.all);
    double left = bar.left();
    painter.setPen(Qt::NoPen);
    for (const bool voted : {true, false})
        for (const auto& [sid, server] : scene.servers) {
            if (server.observer || server.group != share.group || votes.contains(sid) != voted) continue;
            const double width = step * double(scene.votesInGroups() ? server.weight : 1);
            if (width <= 0) continue;
            painter.setBrush(voted ? colour : theme.line);
            painter.drawRoundedRect(QRectF(left, bar.top(), width - kGap, bar.height()), 2, 2);
            left += width;
        }
    const double mark = bar.left() + step * double(share.needed()) - kGap / 2;
    painter.setPen(QPen(theme.text, 2));
    painter.drawLine(QPointF(mark, bar.top() - kBeyond), QPointF(mark, bar.bottom() + kBeyond));
}

} // namespace viv
