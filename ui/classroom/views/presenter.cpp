#include "ui/classroom/views/presenter.h"

#include "ui/common/views/icons.h"
#include "ui/common/views/style.h"
#include "ui/slides/views/diagram_view.h"

#include <QFrame>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QPolygonF>
#include <QToolButton>

namespace viv {

// An overlay for pen drawings that covers the page. It receives mouse events only while the pen is on.
class Ink : public QWidget {
  public:
    explicit Ink(QWidget& page) : QWidget(&page) {
        setObjectName(QStringLiteral("ink"));
        setMouseTracking(true);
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
    bool isEmpty() const { return strokes_.empty(); }
    void wipe() {
        strokes_.clear();
        setVisible(pen_);
        update();
    }

  protected:
    void mousePressEvent(QMouseEvent* event) override { strokes_.push_back({event->position()}); }
    void mouseMoveEvent(QMouseEvent* event) override {
        if (strokes_.empty() || event->buttons() == Qt::NoButton) return;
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
constexpr double kPresentedTextFactor = 1.6;
constexpr int kPresenterControlsMs = 2500;
} // namespace

Presenter::Presenter(QWidget& page, DiagramView& view)
    : QObject(&page), page_(page), view_(view), ink_(new Ink(page)), controls_(new QFrame(&page)) {
    makeControls();
    page.installEventFilter(this);
    view.installEventFilter(this);
    ink_->installEventFilter(this);
    hideControls_.setInterval(kPresenterControlsMs);
    connect(&hideControls_, &QTimer::timeout, this, [this] { showControls(controls_->underMouse()); });
}

void Presenter::makeControls() {
    controls_->setObjectName(QStringLiteral("card"));
    controls_->setAccessibleName(tr("Presentation controls"));
    controls_->setCursor(Qt::ArrowCursor);

    auto* row = new QHBoxLayout(controls_);
    row->setContentsMargins(8, 6, 8, 6);
    row->setSpacing(8);

    const auto add = [&](const QIcon& image, const QString& text, const QString& tip, auto act) {
        auto* made = new QToolButton(controls_);
        made->setIconSize({24, 24});
        made->setMinimumHeight(32);
        made->setFocusPolicy(Qt::TabFocus);
        row->addWidget(made);

        made->setIcon(image);
        made->setText(text);
        made->setToolTip(tip);
        made->setAccessibleName(tip);
        connect(made, &QToolButton::clicked, this, act);
        return made;
    };

    add(icon(QStringLiteral("back")), {}, tr("Go back (Page up)"), [this] { Q_EMIT stepRequested(false); });
    add(icon(QStringLiteral("play")), {}, tr("Play or pause (.)"), &Presenter::playRequested);
    add(icon(QStringLiteral("forward")), {}, tr("Continue (Page down)"),
        [this] { Q_EMIT stepRequested(true); });
    add({}, tr("Switch view"), tr("Show the next view (V)"), [this] { view_.showNextView(); });

    pen_ = add({}, tr("Pen"), tr("Draw with the mouse (P)"), &Presenter::setPen);
    pen_->setCheckable(true);
    add({}, tr("Erase"), tr("Erase the drawing (E)"), [this] { ink_->wipe(); });
    add(icon(QStringLiteral("close")), {}, tr("Leave presentation mode (Esc)"), &Presenter::end);

    controls_->hide();
    enlargeWhilePresenting(*controls_);
}

// The mouse pointer disappears with the controls.
void Presenter::showControls(bool shown) {
    controls_->adjustSize();
    controls_->move((page_.width() - controls_->width()) / 2, view_.mapTo(&page_, QPoint()).y() + 8);
    controls_->setVisible(shown);
    controls_->raise();
    if (shown)
        hideControls_.start();
    else
        hideControls_.stop();
    view_.setCursor(shown || !isOn_ ? Qt::ArrowCursor : Qt::BlankCursor);
}

void Presenter::setPen(bool on) {
    ink_->take(on);
    pen_->setChecked(on);
    controls_->raise();
}

// Each widget gets its own font, because widgets with a style sheet do not inherit fonts.
void Presenter::enlargeWhilePresenting(QWidget& widget) {
    enlarged_.emplace_back(&widget, widget.font());
    for (QWidget* each : widget.findChildren<QWidget*>())
        enlarged_.emplace_back(each, each->font());
}

void Presenter::begin() {
    if (std::exchange(isOn_, true)) return;
    Q_EMIT aboutToMove(true);
    for (auto& [widget, font] : enlarged_)
        font = widget->font(); // The zoom may have changed.
    for (const auto& [widget, font] : enlarged_)
        widget->setFont(scaled(font, kPresentedTextFactor));
    view_.setPresenting(true);
    page_.setWindowFlag(Qt::Window, true);
    page_.showFullScreen();
    page_.activateWindow();
    showControls(false);
    Q_EMIT moved();
}

void Presenter::end() {
    if (!isOn_) return;
    setPen(false);
    ink_->wipe();
    for (const auto& [widget, font] : enlarged_)
        widget->setFont(font);
    view_.setPresenting(false);
    page_.setWindowState(page_.windowState() & ~Qt::WindowFullScreen);
    page_.setWindowFlag(Qt::Window, false);
    Q_EMIT aboutToMove(false);
    page_.show();
    isOn_ = false;
    showControls(false);
    Q_EMIT moved();
}

// --- Keys ---

// Returns true if Space shows the next step. Otherwise it plays or pauses.
bool Presenter::movesBySteps() const {
    return view_.followsLesson() ||
           (showsReplay() && view_.ensemble()->playback().pace() == Playback::Pace::Manual);
}

bool Presenter::showsReplay() const {
    return view_.ensemble() != nullptr && view_.ensemble()->playback().replayStep() != nullptr;
}

// Handles a key. Combinations with Alt, Ctrl or Meta are left to other shortcuts.
bool Presenter::press(const QKeyEvent& event) {
    if (event.modifiers() & (Qt::AltModifier | Qt::ControlModifier | Qt::MetaModifier)) return false;

    const int key = event.key();
    if (key == Qt::Key_F5) {
        begin();
        return true;
    }

    if (!isOn_) return false;

    switch (key) {
    case Qt::Key_Escape:
        if (ink_->isTaken())
            setPen(false);
        else
            end();
        break;
    case Qt::Key_Period: Q_EMIT playRequested(); break;
    case Qt::Key_P: setPen(!ink_->isTaken()); break;
    case Qt::Key_E: ink_->wipe(); break;
    case Qt::Key_L:
        if (view_.ensemble() == nullptr || !view_.ensemble()->isLive()) return false;
        view_.ensemble()->playback().follow();
        break;
    case Qt::Key_Tab: view_.chooseNext(1); break;
    case Qt::Key_Backtab: view_.chooseNext(-1); break;
    case Qt::Key_Space:
        if (!movesBySteps()) return false;
        Q_EMIT stepRequested(true);
        break;
    case Qt::Key_Right:
    case Qt::Key_Down:
    case Qt::Key_Left:
    case Qt::Key_Up:
        if (!view_.followsLesson() && !showsReplay()) return false; // The arrow keys then select a server.
        Q_EMIT stepRequested(key != Qt::Key_Left && key != Qt::Key_Up);
        break;
    default: return false;
    }
    return true;
}

// This sees the keys of the view, and those that the page's other children do not handle.
bool Presenter::eventFilter(QObject* watched, QEvent* event) {
    switch (event->type()) {
    case QEvent::ShortcutOverride: {
        // These keys are also shortcuts: F5 reloads the tree, Space plays, and E may choose an answer.
        const int key = static_cast<QKeyEvent*>(event)->key();
        const bool isPlain = static_cast<QKeyEvent*>(event)->modifiers() == Qt::NoModifier;
        const bool overrides = key == Qt::Key_F5 || (isOn_ && key == Qt::Key_Space && movesBySteps()) ||
                               (isOn_ && key == Qt::Key_E && isPlain && !ink_->isEmpty());
        if (overrides) event->accept();
        return overrides;
    }
    case QEvent::KeyPress: return press(*static_cast<QKeyEvent*>(event));
    case QEvent::MouseMove:
        if (isOn_ && static_cast<QMouseEvent*>(event)->buttons() == Qt::NoButton) {
            showControls(true);
            // The controls would cover a server whenever the mouse moves to the bottom bar.
            const bool isNearTop =
                page_.mapFromGlobal(static_cast<QMouseEvent*>(event)->globalPosition()).y() <
                page_.height() / 5.0;
            if (!isNearTop) controls_->hide();
        }
        return false;
    case QEvent::Resize:
        if (watched == &page_) ink_->resize(page_.size());
        return false;
    case QEvent::Close: // Closing the full-screen window only ends the presentation.
        if (!isOn_) return false;
        event->ignore();
        end();
        return true;
    default: return false;
    }
}

} // namespace viv
