#include "ui/common/views/overflow_area.h"

#include <QEvent>
#include <QHBoxLayout>

namespace viv {
namespace {

// If the content has a label that wraps, QScrollArea treats its preferred height as the minimum and scrolls
// although everything would fit. This layout hides the dependency on the width.
class MinimumOnlyLayout : public QHBoxLayout {
  public:
    using QHBoxLayout::QHBoxLayout;
    bool hasHeightForWidth() const override { return false; }
};

} // namespace

OverflowArea::OverflowArea(QWidget* content, QSize limit, QWidget* parent) : OverflowArea(limit, parent) {
    setContent(content);
}

OverflowArea::OverflowArea(QSize limit, QWidget* parent) : QScrollArea(parent), limit_(limit) {
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::NoFocus);
    setWidgetResizable(true);
    auto* holder = new QWidget;
    auto* row = new MinimumOnlyLayout(holder);
    row->setContentsMargins(0, 0, 0, 0);
    setWidget(holder);
    holder->setAutoFillBackground(false);
    viewport()->setAutoFillBackground(false);
}

void OverflowArea::setContent(QWidget* content) {
    widget()->layout()->addWidget(content);
}

QSize OverflowArea::minimumSizeHint() const {
    return widget()->minimumSizeHint().boundedTo(limit_);
}

bool OverflowArea::event(QEvent* event) {
    if (event->type() == QEvent::LayoutRequest) updateGeometry();
    return QScrollArea::event(event);
}

} // namespace viv
