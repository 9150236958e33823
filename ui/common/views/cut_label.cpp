#include "ui/common/views/cut_label.h"

#include <QHelpEvent>
#include <QPainter>
#include <QStyle>
#include <QToolTip>

#include <algorithm>

namespace viv {

static constexpr int kLeastWidth = 40;

QSize CutLabel::minimumSizeHint() const {
    const QSize whole = sizeHint();
    return {std::min(whole.width(), kLeastWidth), whole.height()};
}

QString CutLabel::shown() const {
    return fontMetrics().elidedText(text(), Qt::ElideMiddle, contentsRect().width());
}

bool CutLabel::event(QEvent* event) {
    if (event->type() != QEvent::ToolTip || !toolTip().isEmpty() || shown() == text())
        return QLabel::event(event);
    QToolTip::showText(static_cast<QHelpEvent*>(event)->globalPos(), text(), this);
    return true;
}

void CutLabel::paintEvent(QPaintEvent* event) {
    const QString part = shown();
    if (part == text()) return QLabel::paintEvent(event);
    QPainter painter(this);
    drawFrame(&painter);
    style()->drawItemText(&painter, contentsRect(), int(alignment()), palette(), isEnabled(), part,
                          foregroundRole());
}

} // namespace viv
