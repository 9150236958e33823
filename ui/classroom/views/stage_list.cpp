#include "ui/classroom/views/stage_list.h"

#include "ui/common/views/style.h"
#include "ui/replay/models/replay_text.h"

#include <QMouseEvent>
#include <QPainter>

#include <algorithm>
#include <numeric>

namespace viv {

StageList::StageList(QWidget* parent) : QWidget(parent) {
    setAccessibleName(tr("Stages of the replay"));
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setCursor(Qt::PointingHandCursor);
}

void StageList::display(Playback* playback) {
    playback_ = playback;
    stages_.clear();
    const ReplayStep* const shown = playback != nullptr ? playback->replayStep() : nullptr;
    if (shown == nullptr) return;

    const std::vector<ReplayStep>& steps = playback->replay()->steps;
    for (std::size_t index = 0; index < steps.size(); ++index) {
        // A fault belongs to the stage that it causes.
        const bool isCause = index == 0 && steps.size() > 1 && steps[0].isFault();
        const QString name = ReplayText::stageOf(steps[isCause ? 1 : index]);
        if (stages_.empty() || stages_.back().name != name) stages_.push_back({name, index});
        if (&steps[index] == shown) current_ = stages_.size() - 1;
    }

    setAccessibleDescription(stages_[current_].name);
    update();
}

std::vector<QRectF> StageList::layOut() const {
    if (stages_.empty()) return {};

    const QFontMetricsF metrics(inBold(font()));
    const double dot = metrics.height();
    std::vector<double> widths;
    widths.reserve(stages_.size());
    for (const Stage& stage : stages_)
        widths.push_back(dot + metrics.horizontalAdvance(stage.name) + 4);

    const double count = double(stages_.size());
    const double collapsed = std::clamp((width() - widths[current_]) / count, 0.0, dot);
    // Collapses the stages that are farthest from the current one until the list fits.
    std::size_t first = 0, last = widths.size() - 1;
    while (first < last && std::accumulate(widths.begin(), widths.end(), 0.0) > width()) {
        if (current_ - first >= last - current_)
            widths[first++] = collapsed;
        else
            widths[last--] = collapsed;
    }

    const double gap =
        std::clamp((width() - std::accumulate(widths.begin(), widths.end(), 0.0)) / count, 0.0, dot);
    std::vector<QRectF> areas;
    areas.reserve(widths.size());
    for (const double each : widths)
        areas.emplace_back(areas.empty() ? 0 : areas.back().right() + gap, 0, each, height());
    return areas;
}

void StageList::paintEvent(QPaintEvent*) {
    const Theme& theme = themeOf(*this);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);

    const double dot = QFontMetricsF(inBold(font())).height();
    const std::vector<QRectF> areas = layOut();
    for (std::size_t index = 0; index < areas.size(); ++index) {
        const QRectF& area = areas[index];
        const double radius = std::min(dot, area.width()) * 0.28;
        painter.setPen(QPen(index <= current_ ? theme.accent : theme.quiet, 1.5));
        painter.setBrush(index <= current_ ? QBrush(theme.accent) : QBrush());
        painter.drawEllipse(QPointF(area.left() + radius + 1, area.center().y()), radius, radius);
        if (area.width() <= dot) continue;

        painter.setFont(index == current_ ? inBold(font()) : font());
        painter.setPen(index == current_ ? theme.text : theme.quiet);
        painter.drawText(area.adjusted(dot, 0, 0, 0), Qt::AlignVCenter, stages_[index].name);
    }
}

void StageList::mousePressEvent(QMouseEvent* event) {
    if (!playback_ || playback_->replayStep() == nullptr || event->button() != Qt::LeftButton) return;
    const std::vector<QRectF> areas = layOut();
    for (std::size_t index = 0; index < areas.size(); ++index)
        if (areas[index].contains(event->position()))
            return playback_->pauseAt(playback_->replay()->steps.at(stages_[index].firstStep));
}

} // namespace viv
