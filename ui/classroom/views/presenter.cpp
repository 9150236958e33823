#include "ui/classroom/views/presenter.h"

#include "ui/common/views/style.h"

#include <QAbstractButton>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QPolygonF>
#include <QScreen>
#include <QSplitter>

#include <algorithm>
#include <vector>

namespace viv {

// An overlay for pen drawings that covers the page. It receives mouse events only while the pen is on.
class Ink : public QWidget {
  public:
    explicit Ink(QWidget& page) : QWidget(&page) {
        setObjectName(QStringLiteral("ink"));
        hide();
    }
    void take(bool pen) {
        setAttribute(Qt::WA_TransparentForMouseEvents, !pen);
        setCursor(pen ? Qt::CrossCursor : Qt::ArrowCursor);
        pen_ = pen;
        setVisible(pen || !strokes_.empty());
        raise();
    }
    bool isTaken() const { return pen_; }
    void wipe() {
        strokes_.clear();
        setVisible(pen_);
        update();
    }

  protected:
    void mousePressEvent(QMouseEvent* event) override { strokes_.push_back({event->position()}); }
    void mouseMoveEvent(QMouseEvent* event) override {
        if (strokes_.empty()) return;
        strokes_.back() << event->position();
        update();
    }
    void paintEvent(QPaintEvent*) override {
        constexpr double kWidth = 4;
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(QPen(themeOf(*this).crashed, kWidth, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
        for (const QPolygonF& stroke : strokes_)
            painter.drawPolyline(stroke);
    }

  private:
    std::vector<QPolygonF> strokes_;
    bool pen_ = false;
};

namespace {

constexpr double kLarger = 1.6;
constexpr double kLeastPageWidth = 720, kLeastHeight = 500; // The size that the page needs without scaling.

void enlargeParts(QWidget& one, double factor) {
    if (auto* button = qobject_cast<QAbstractButton*>(&one)) button->setIconSize(button->iconSize() * factor);
    if (auto* splitter = qobject_cast<QSplitter*>(&one))
        splitter->setHandleWidth(qRound(splitter->handleWidth() * factor));
}

} // namespace

Presenter::Presenter(QWidget& page, QWidget& aside)
    : QObject(&page), page_(page), aside_(aside), ink_(new Ink(page)) {
    page.installEventFilter(this);
}

// Sets the font of each widget separately, because widgets with a style sheet do not inherit fonts.
void Presenter::enlarge() {
    usual_.emplace_back(&page_, page_.testAttribute(Qt::WA_SetFont) ? page_.font() : QFont());
    std::vector<QFont> larger = {scaled(page_.font(), factor_)};
    for (QWidget* each : page_.findChildren<QWidget*>()) {
        usual_.emplace_back(each, each->testAttribute(Qt::WA_SetFont) ? each->font() : QFont());
        larger.push_back(scaled(each->font(), factor_));
    }
    for (std::size_t each = 0; each < larger.size(); ++each) {
        usual_[each].first->setFont(larger[each]);
        enlargeParts(*usual_[each].first, factor_);
    }
}

// Restores the innermost widgets first, so that their parents are laid out with the restored sizes.
void Presenter::reduce() {
    for (; !usual_.empty(); usual_.pop_back())
        if (const auto& [widget, font] = usual_.back(); widget != nullptr) {
            widget->setFont(font);
            enlargeParts(*widget, 1 / factor_);
        }
}

void Presenter::begin() {
    if (isOn()) return;
    const QSizeF screen = page_.screen()->size();
    factor_ =
        std::clamp(std::min(screen.width() / kLeastPageWidth, screen.height() / kLeastHeight), 1.01, kLarger);
    aside_.hide();
    enlarge();
    page_.setWindowFlag(Qt::Window, true);
    page_.showFullScreen();
    page_.activateWindow();
    Q_EMIT moved();
}

void Presenter::end() {
    if (!isOn()) return;
    ink_->take(false);
    ink_->wipe();
    reduce();
    aside_.show();
    page_.setWindowState(page_.windowState() & ~Qt::WindowFullScreen);
    page_.setWindowFlag(Qt::Window, false);
    page_.show();
    factor_ = 1;
    Q_EMIT moved();
}

// Handles a key. Combinations with Alt, Ctrl or Meta are left to other shortcuts.
bool Presenter::press(const QKeyEvent& event) {
    if (event.modifiers() & (Qt::AltModifier | Qt::ControlModifier | Qt::MetaModifier)) return false;
    if (event.key() == Qt::Key_F5) return begin(), true;
    if (!isOn()) return false;
    switch (event.key()) {
    case Qt::Key_Escape: return ink_->isTaken() ? ink_->take(false) : end(), true;
    case Qt::Key_PageDown: Q_EMIT stepRequested(true); return true;
    case Qt::Key_PageUp: Q_EMIT stepRequested(false); return true;
    case Qt::Key_Period: Q_EMIT playRequested(); return true;
    case Qt::Key_P: ink_->take(!ink_->isTaken()); return true;
    case Qt::Key_E: ink_->wipe(); return true;
    default: return false;
    }
}

// The page receives the keys that its children do not handle. While the page has the focus, F5 overrides the
// main window's F5 shortcut.
bool Presenter::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize) ink_->resize(page_.size());
    if (event->type() == QEvent::ShortcutOverride && static_cast<QKeyEvent*>(event)->key() == Qt::Key_F5) {
        event->accept();
        return true;
    }
    if (event->type() == QEvent::KeyPress && press(*static_cast<QKeyEvent*>(event))) return true;
    // Closing the full-screen window only ends the presentation.
    if (isOn() && event->type() == QEvent::Close) {
        event->ignore();
        end();
        return true;
    }
    return QObject::eventFilter(watched, event);
}

} // namespace viv
