#include "ui/window/views/dock.h"

#include "ui/common/views/icons.h"
#include "ui/common/views/style.h"

#include <QAction>
#include <QChildEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QTabBar>
#include <QToolButton>

#include <utility>

namespace viv {

static constexpr int kShareOfDocks = 3; // of the height, a third
static constexpr int kDetachedBy = 32;

Dock::Dock(QWidget* panel, const QString& name, const QString& title, QWidget* parent)
    : QDockWidget(title, parent) {
    setObjectName(name);
    setAttribute(Qt::WA_StyledBackground); // with the frame of a detached one
    panel->setMinimumWidth(1);             // what it would like must not widen the window
    setWidget(panel);
    auto* bar = new QWidget(this);
    auto* row = new QHBoxLayout(bar);
    row->setContentsMargins(12, 2, 4, 2);
    row->setSpacing(4);
    auto* label = new QLabel(title, bar);
    makeCaption(*label);
    row->addWidget(label, 1);
    const auto button = [&](const QString& tip) {
        auto* made = new QToolButton(bar);
        made->setIconSize(QSize(14, 14));
        made->setToolTip(tip);
        made->setAccessibleName(tip);
        row->addWidget(made);
        return made;
    };
    detach_ = button({});
    detach_->setObjectName(QStringLiteral("detach"));
    QToolButton* close = button(tr("Put the panel “%1” away").arg(title));
    close->setIcon(icon(QStringLiteral("close")));
    setTitleBarWidget(bar);
    showFloating(false);
    connect(detach_, &QToolButton::clicked, this, [this] {
        setFloating(!isFloating());
        if (isFloating()) move(pos() + QPoint(kDetachedBy, kDetachedBy)); // one sees that it has happened
    });
    connect(close, &QToolButton::clicked, this, &QDockWidget::close);
    connect(this, &QDockWidget::topLevelChanged, this, &Dock::showFloating);
}

void Dock::setVisible(bool visible) {
    const QWidget* const focus = window()->focusWidget();
    const bool goesWithFocus = !visible && isVisible() && focus != nullptr && isAncestorOf(focus);
    QDockWidget::setVisible(visible);
    if (goesWithFocus) Q_EMIT wentWithFocus();
}

void Dock::showFloating(bool floating) {
    const QString tip = floating ? tr("Put the panel “%1” back into the window").arg(windowTitle())
                                 : tr("Detach the panel “%1”").arg(windowTitle());
    detach_->setIcon(icon(floating ? QStringLiteral("attach") : QStringLiteral("detach")));
    detach_->setToolTip(tip);
    detach_->setAccessibleName(tip);
}

DockArea::DockArea(QWidget* centre, QWidget* parent) : QMainWindow(parent, Qt::Widget) {
    setCentralWidget(centre);
    setDockOptions(QMainWindow::AllowTabbedDocks | QMainWindow::AllowNestedDocks);
}

QAction* DockArea::add(QWidget* panel, const QString& name, const QString& title) {
    auto* dock = new Dock(panel, name, title, this);
    connect(dock, &Dock::wentWithFocus, this, &DockArea::focusLost);
    addDockWidget(Qt::BottomDockWidgetArea, dock);
    const QList<Dock*> all = findChildren<Dock*>();
    if (all.size() > 1) tabifyDockWidget(all[all.size() - 2], dock);
    return dock->toggleViewAction();
}

void DockArea::bringToFront(QWidget* panel) {
    for (Dock* dock : findChildren<Dock*>()) {
        if (dock->widget() != panel) continue;
        dock->show();
        dock->raise();
    }
}

void DockArea::putAway(QWidget* panel) {
    for (Dock* dock : findChildren<Dock*>())
        if (dock->widget() == panel) dock->close();
}

void DockArea::toggleAll() {
    QList<QPointer<Dock>> shown;
    for (Dock* dock : findChildren<Dock*>())
        if (!dock->isHidden()) shown += dock;
    const bool away = !shown.isEmpty();
    if (!away) shown = together_.isEmpty() ? QList<QPointer<Dock>>{findChildren<Dock*>().front()} : together_;
    for (const auto& dock : shown)
        if (dock) dock->setVisible(!away);
    together_ = away ? shown : QList<QPointer<Dock>>();
}

void DockArea::putBack() {
    const QList<Dock*> all = findChildren<Dock*>();
    for (Dock* dock : all) {
        dock->setFloating(false);
        addDockWidget(Qt::BottomDockWidgetArea, dock);
        if (dock != all.front()) tabifyDockWidget(all.front(), dock);
        dock->show();
    }
    all.front()->raise();
}

void DockArea::suspend(const QList<QWidget*>& panels) {
    if (panels == suspended_) return;
    suspended_ = panels;
    showSuspended();
    if (shown_) hideSuspended(); // before that it is not known which one is in front
}

void DockArea::hideSuspended() {
    for (Dock* dock : findChildren<Dock*>()) {
        if (dock->isHidden() || !suspended_.contains(dock->widget())) continue;
        if (!dock->isFloating() && !dock->visibleRegion().isEmpty()) front_ = dock;
        hidden_ += dock;
    }
    for (Dock* dock : std::as_const(hidden_))
        dock->hide();
}

void DockArea::showSuspended() {
    if (hidden_.isEmpty()) return;
    for (Dock* dock : std::as_const(hidden_))
        dock->show();
    (front_ != nullptr ? front_ : hidden_.front())->raise();
    hidden_.clear();
    front_ = nullptr;
}

QByteArray DockArea::save() {
    if (!shown_) return {};
    showSuspended();
    const QByteArray state = saveState();
    hideSuspended();
    return state;
}

void DockArea::restore(const QByteArray& state) {
    state_ = state;
}

// Panels are as high as they were only where there is room for it, and there is no front before the tabs are
// shown: the last one added would be it.
void DockArea::showEvent(QShowEvent* event) {
    QMainWindow::showEvent(event);
    if (!std::exchange(shown_, true) && !restoreState(state_)) {
        Dock* const first = findChildren<Dock*>().front();
        first->raise();
        resizeDocks({first}, {height() / kShareOfDocks}, Qt::Vertical);
    }
    hideSuspended();
}

// Qt makes the bars of tabs itself, when it first needs them.
void DockArea::childEvent(QChildEvent* event) {
    QMainWindow::childEvent(event);
    if (auto* tabs = qobject_cast<QTabBar*>(event->child()); tabs != nullptr && event->polished())
        tabs->setAccessibleName(tr("Panels"));
}

} // namespace viv
