#include "ui/common/views/sizing.h"

#include "ui/common/views/style.h"

#include <QApplication>
#include <QDialog>
#include <QHeaderView>
#include <QLayout>
#include <QPointer>
#include <QScreen>

namespace viv {

namespace {

// Qt keeps a widget's first font in this property, and restores it each time the style sheet is applied.
constexpr const char* kFontBeforeStyleSheet = "_q_styleSheetWidgetFont";

// Calls a function whenever its parent receives an event of one type.
class EventHook : public QObject {
  public:
    EventHook(QWidget& widget, QEvent::Type type, std::function<void()> call)
        : QObject(&widget), type_(type), call_(std::move(call)) {
        widget.installEventFilter(this);
    }
    bool eventFilter(QObject*, QEvent* event) override {
        if (event->type() == type_) call_();
        return false;
    }

  private:
    const QEvent::Type type_;
    const std::function<void()> call_;
};

void scaleColumns(QHeaderView& header, double ratio) {
    for (int column = 0; column < header.count() - int(header.stretchLastSection()); ++column) {
        const QHeaderView::ResizeMode mode = header.sectionResizeMode(column);
        if (!header.isSectionHidden(column) &&
            (mode == QHeaderView::Interactive || mode == QHeaderView::Fixed))
            header.resizeSection(column, qRound(header.sectionSize(column) * ratio));
    }
}

} // namespace

void applyZoom(QApplication& application, int percent) {
    const double factor = percent / 100.0, ratio = factor / zoomFactor();
    if (qFuzzyCompare(ratio, 1)) return;

    // Each widget gets its own font, because widgets with a style sheet do not inherit fonts.
    std::vector<std::tuple<QPointer<QWidget>, QFont, QVariant>> fonts;
    for (QWidget* widget : QApplication::allWidgets())
        fonts.emplace_back(widget, widget->font(), widget->property(kFontBeforeStyleSheet));

    setZoomFactor(factor);
    application.setFont(scaled(application.font(), ratio));

    for (const auto& [widget, font, saved] : fonts) {
        if (!widget) continue;
        widget->setFont(scaled(font, ratio));
        if (saved.isValid()) {
            QFont restored = saved.value<QFont>();
            restored.setPointSizeF(font.pointSizeF() * ratio);
            widget->setProperty(kFontBeforeStyleSheet, restored);
        }
        if (auto* header = qobject_cast<QHeaderView*>(widget)) scaleColumns(*header, ratio);
    }
}

void followZoom(QWidget& widget, std::function<void()> resize) {
    resize();
    new EventHook(widget, QEvent::FontChange, std::move(resize));
}

void keepTextVisible(QDialog& dialog) {
    new EventHook(dialog, QEvent::Polish, [&dialog] {
        if (zoomFactor() <= 1 || !dialog.testAttribute(Qt::WA_Resized)) return;
        const QSize largest = (dialog.screen()->availableSize() * 0.9).expandedTo(dialog.size());
        dialog.resize((dialog.size() * zoomFactor()).boundedTo(largest));
    });
    // Qt's minimum size of a window does not account for wrapped text.
    new EventHook(dialog, QEvent::LayoutRequest, [&dialog] {
        // A minimum width that the dialog has set is meant for the default zoom. A dialog that is limited to
        // its screen has no size constraint.
        if (zoomFactor() > 1 && dialog.layout()->sizeConstraint() != QLayout::SetNoConstraint)
            dialog.setMinimumWidth(std::max(dialog.minimumWidth(), dialog.layout()->minimumSize().width()));
        const int needed = dialog.layout()->minimumHeightForWidth(dialog.width());
        if (dialog.isVisible() && !dialog.isMaximized() && needed > dialog.height())
            dialog.resize(dialog.width(), needed);
    });
}

} // namespace viv
