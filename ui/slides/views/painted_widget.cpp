#include "ui/slides/views/painted_widget.h"

#include "ui/common/views/plain_text.h"
#include "ui/common/views/style.h"

#include <QApplication>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QToolTip>
#include <QWhatsThis>

namespace viv {

namespace {
constexpr int kWidestTip = 380;
}

double PaintedWidget::zoom() const {
    return font().pointSizeF() / QApplication::font().pointSizeF();
}

QRectF PaintedWidget::area() const {
    return {0, 0, width() / zoom(), height() / zoom()};
}

void PaintedWidget::explainSelection() {
    QToolTip::hideText();
    if (const QString text = explain(selectionPoint()); !text.isEmpty())
        QWhatsThis::showText(mapToGlobal(toScaled(selectionPoint())), text, this);
}

bool PaintedWidget::event(QEvent* event) {
    switch (event->type()) {
    case QEvent::ToolTip: {
        const auto* const help = static_cast<QHelpEvent*>(event);
        const QString text = wrappedText(explain(toUnscaled(help->pos())), QToolTip::font(), kWidestTip);
        QToolTip::showText(help->globalPos(), text, this); // An empty text hides the tooltip.
        return true;
    }
    case QEvent::QueryWhatsThis: return true;
    case QEvent::WhatsThis: {
        const auto* const help = static_cast<QHelpEvent*>(event);
        QWhatsThis::showText(help->globalPos(), explain(toUnscaled(help->pos())), this);
        return true;
    }
    case QEvent::KeyPress: {
        const auto* const key = static_cast<QKeyEvent*>(event);
        if (key->key() != Qt::Key_F1 || key->modifiers() != Qt::ShiftModifier) break;
        explainSelection();
        return true;
    }
    default: break;
    }
    return QWidget::event(event);
}

} // namespace viv
