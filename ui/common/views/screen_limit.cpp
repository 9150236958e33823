#include "ui/common/views/screen_limit.h"

#include <QApplication>
#include <QLayout>
#include <QPointer>
#include <QScreen>
#include <QWidget>

namespace viv {
namespace {

// On Wayland, a screen's available size includes the desktop's panels. The window's frame needs room too.
constexpr QSize kPanelsAndFrame(100, 100);
// This property marks a window whose minimum size is set here instead of by its layout.
constexpr const char* kIsLimited = "limitedToScreen";

void limitMinimumSize(QWidget& window) {
    QLayout* const layout = window.layout();
    if (layout == nullptr || window.screen() == nullptr) return;

    const QSize room = (window.screen()->availableSize() - kPanelsAndFrame).expandedTo({1, 1});
    if (!window.property(kIsLimited).toBool()) {
        // A layout enlarges its window at once, which would be too late to correct for a maximised one.
        const bool fillsScreen = window.isMaximized() || window.isFullScreen();
        const bool fits = window.minimumSize().boundedTo(room) == window.minimumSize();
        if (layout->sizeConstraint() != QLayout::SetDefaultConstraint || (fits && !fillsScreen)) return;

        window.setProperty(kIsLimited, true);
        layout->setSizeConstraint(QLayout::SetNoConstraint);
    }

    layout->activate();
    window.setMinimumSize(layout->totalMinimumSize().boundedTo(room));
}

class ScreenLimit : public QObject {
  public:
    explicit ScreenLimit(QApplication& application) : QObject(&application) {
        for (const QScreen* screen : QApplication::screens())
            follow(screen);
        connect(&application, &QApplication::screenAdded, this, &ScreenLimit::follow);
    }

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override {
        switch (event->type()) {
        case QEvent::Show:
        case QEvent::Resize:
        case QEvent::LayoutRequest:
        case QEvent::WindowStateChange:
        case QEvent::ScreenChangeInternal:
            if (auto* widget = qobject_cast<QWidget*>(watched)) limitIfShownWindow(*widget);
            return false;
        default: return false;
        }
    }

  private:
    static void limitIfShownWindow(QWidget& widget) {
        if (widget.isWindow() && widget.isVisible()) limitMinimumSize(widget);
    }

    void follow(const QScreen* screen) {
        connect(screen, &QScreen::availableGeometryChanged, this, [] {
            for (QWidget* window : QApplication::topLevelWidgets())
                limitIfShownWindow(*window);
        });
    }
};

} // namespace

void limitWindowsToScreen(QApplication& application) {
    static QPointer<ScreenLimit> limit;
    if (!limit) limit = new ScreenLimit(application);
    application.installEventFilter(limit);
}

} // namespace viv
