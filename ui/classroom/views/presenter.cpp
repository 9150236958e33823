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

// What is drawn with the pen, over the whole page. It takes the pointer while the pen is in the hand.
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
constexpr double kLeastPageWidth = 720, kLeastHeight = 500; // that a page needs, at its usual size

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

// Each by itself: with a style sheet no widget takes over the font of the one that it stands in.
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

// The innermost first: what stands around them is laid out anew with them.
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

// With Alt or Ctrl they are keys of something else.
bool Presenter::press(const QKeyEvent& event) {
    if (event.modifiers() & (Qt::AltModifier | Qt::ControlModifier | Qt::MetaModifier)) return false;
    if (event.key() == Qt::Key_F5) return begin(), true;
    if (!isOn()) return false;
    switch (event.key()) {
    case Qt::Key_Escape: return ink_->isTaken() ? ink_->take(false) : end(), true;
    case Qt::Key_PageDown: Q_EMIT stepAsked(true); return true;
    case Qt::Key_PageUp: Q_EMIT stepAsked(false); return true;
    case Qt::Key_Period: Q_EMIT playAsked(); return true;
    case Qt::Key_P: ink_->take(!ink_->isTaken()); return true;
    case Qt::Key_E: ink_->wipe(); return true;
    default: return false;
    }
}

// Keys come to the page from whatever part of it does not use them. The window has another use for F5: where
// the page has the focus, this one goes before.
bool Presenter::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize) ink_->resize(page_.size());
    if (event->type() == QEvent::ShortcutOverride && static_cast<QKeyEvent*>(event)->key() == Qt::Key_F5) {
        event->accept();
        return true;
    }
    if (event->type() == QEvent::KeyPress && press(*static_cast<QKeyEvent*>(event))) return true;
    if (isOn() && event->type() == QEvent::Close) { // its own window is closed, not the page
        event->ignore();
        end();
        return true;
    }
    return QObject::eventFilter(watched, event);
}

} // namespace viv
