#include "ui/window/views/dock.h"

#include "ui/common/views/buttons.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/keeps_focus.h"
#include "ui/common/views/overflow_area.h"
#include "ui/common/views/style.h"

#include <QAction>
#include <QChildEvent>
#include <QFrame>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QResizeEvent>
#include <QScopedValueRollback>
#include <QScreen>
#include <QTabBar>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace viv {

static constexpr int kDockPercent = 48; // The panels' initial share of the height.
static constexpr int kDetachedBy = 32;
static constexpr int kUsefulDockHeight = 270;    // The chart of seven servers needs this much.
static constexpr int kCollapseBelowHeight = 660; // In a lower window, the panels start collapsed.
static constexpr QSize kSmallestPanel(120, 56);
// The version number of a saved layout records whether the user collapsed the panels.
static constexpr int kExpandedLayout = 0, kCollapsedLayout = 1;

// A panel that exists for typing names its input field in the property "panelInput". The focus moves after
// the current click has brought the panel to the front.
static void focusPanelInput(const QWidget& panel) {
    if (auto* input = panel.property("panelInput").value<QWidget*>())
        QMetaObject::invokeMethod(input, [input] { input->setFocus(); }, Qt::QueuedConnection);
}

Dock::Dock(QWidget* panel, const QString& name, const QString& title, QWidget* parent)
    : QDockWidget(title, parent), panel_(panel) {
    setObjectName(name);
    setAttribute(Qt::WA_StyledBackground); // with the frame of a detached one
    setWidget(new OverflowArea(panel, kSmallestPanel, this));
    QSizePolicy policy = widget()->sizePolicy();
    policy.setRetainSizeWhenHidden(true); // The size of a tab group must not depend on the selected tab.
    widget()->setSizePolicy(policy);
    auto* bar = new QFrame(this);
    bar->setObjectName(QStringLiteral("dockTitle"));
    auto* row = makeInnerRow(bar, 0);
    tabs_ = new QTabBar(bar);
    tabs_->setAccessibleName(DockArea::tr("Panels"));
    tabs_->setDrawBase(false);
    tabs_->setElideMode(Qt::ElideRight);
    tabs_->setUsesScrollButtons(false);
    tabs_->setMinimumWidth(kSmallestPanel.width() / 2); // Other panels' tabs must not widen a detached one.
    setGroup({this});
    connect(tabs_, &QTabBar::currentChanged, this, &Dock::switchTo);
    connect(tabs_, &QTabBar::tabBarClicked, this, [this](int tab) {
        if (const Dock* clicked = group_.value(tab)) focusPanelInput(*clicked->panel());
    });
    row->addWidget(tabs_, 0, Qt::AlignBottom);
    row->addStrut(tabs_->fontMetrics().height() + 20);
    row->addStretch(1);
    if (auto* tools = panel->findChild<QWidget*>(QStringLiteral("panelTools"))) row->addWidget(tools);
    row->addSpacing(4);
    const auto button = [&](const QString& tip) {
        auto* made = new QToolButton(bar);
        made->setIconSize(QSize(14, 14));
        describeButton(*made, tip);
        row->addWidget(made);
        return made;
    };
    detach_ = button({});
    detach_->setObjectName(QStringLiteral("detach"));
    QToolButton* close = button(tr("Close the “%1” panel").arg(title));
    close->setObjectName(QStringLiteral("closePanel"));
    close->setIcon(icon(QStringLiteral("close")));
    setTitleBarWidget(bar);
    showFloating(false);
    connect(detach_, &QToolButton::clicked, this, [this] {
        setFloating(!isFloating());
        if (!isFloating()) return;
        // The offset shows that the panel is detached. Its buttons are on the right, and must stay on screen.
        const int room = screen()->availableGeometry().right() - geometry().right();
        move(pos() + QPoint(std::min(kDetachedBy, room), kDetachedBy));
    });
    connect(close, &QToolButton::clicked, this, &Dock::closeRequested);
    connect(this, &QDockWidget::topLevelChanged, this, &Dock::showFloating);
    connect(this, &QDockWidget::topLevelChanged, this, &Dock::hideContentIfCovered);
}

void Dock::setGroup(const QList<Dock*>& group) {
    const QSignalBlocker blocker(tabs_);
    if (group != group_) {
        group_ = group;
        while (tabs_->count() > 0)
            tabs_->removeTab(0);
        for (const Dock* dock : group)
            tabs_->addTab(dock->windowTitle());
        tabs_->updateGeometry(); // A hidden tab bar does not do this itself.
    }
    for (int tab = 0; tab < group.size(); ++tab)
        if (tabs_->tabText(tab) != group[tab]->windowTitle()) tabs_->setTabText(tab, group[tab]->windowTitle());
    tabs_->setCurrentIndex(int(group.indexOf(this)));
}

void Dock::switchTo(int tab) {
    Dock* const other = group_.at(tab);
    const bool hadFocus = tabs_->hasFocus();
    setGroup(group_);
    other->toFront();
    if (hadFocus) other->tabs_->setFocus();
}

// raise() alone does nothing if the dock was raised last, although restoring a layout or hiding the dock may
// have selected another tab since then.
void Dock::toFront() {
    if (!isFloating()) lower();
    raise();
}

void Dock::setVisible(bool visible) {
    if (visible && isHidden()) Q_EMIT opening();
    const QWidget* const focus = window()->focusWidget();
    const bool goesWithFocus = !visible && isVisible() && focus != nullptr && isAncestorOf(focus);
    QDockWidget::setVisible(visible);
    if (goesWithFocus) Q_EMIT wentWithFocus();
}

void Dock::showEvent(QShowEvent* event) {
    QDockWidget::showEvent(event);
    if (isFloating()) QMetaObject::invokeMethod(this, &Dock::addWindowFrame, Qt::QueuedConnection);
}

void Dock::moveEvent(QMoveEvent* event) {
    QDockWidget::moveEvent(event);
    hideContentIfCovered();
}

// Qt does not hide a covered dock, but moves it outside the window.
bool Dock::isCovered() const {
    return !isFloating() && geometry().right() < 0;
}

// Otherwise the controls of a covered dock would still take the focus and respond to their access keys.
void Dock::hideContentIfCovered() {
    const bool covered = isCovered();
    if (covered == widget()->isHidden()) return;

    if (covered && isVisible() && isAncestorOf(window()->focusWidget())) Q_EMIT wentWithFocus();
    titleBarWidget()->setHidden(covered);
    widget()->setHidden(covered);
}

// Qt omits the desktop's title bar if a dock has its own. Changing that during a drag would end the drag.
void Dock::addWindowFrame() {
    if (!isFloating() || isHidden() || !windowFlags().testFlag(Qt::FramelessWindowHint) ||
        QGuiApplication::mouseButtons() != Qt::NoButton)
        return;
    const QRect place = geometry();
    setWindowFlag(Qt::FramelessWindowHint, false);
    setGeometry(place);
    show();
}

void Dock::showFloating(bool floating) {
    // A QStackedLayout disables the painting of all its descendants while it switches pages, and re-enables
    // it for all except windows. A saved layout is restored during such a switch.
    if (floating) setUpdatesEnabled(true);
    const QString tip = floating ? tr("Dock the “%1” panel in the main window").arg(windowTitle())
                                 : tr("Detach the “%1” panel").arg(windowTitle());
    detach_->setIcon(icon(floating ? QStringLiteral("attach") : QStringLiteral("detach")));
    detach_->setToolTip(tip);
    detach_->setAccessibleName(tip);
}

DockArea::DockArea(QWidget* centre, QWidget* parent)
    : QMainWindow(parent, Qt::Widget), bar_(new QFrame(this)), barRow_(new QHBoxLayout(bar_)) {
    bar_->setObjectName(QStringLiteral("panelBar"));
    bar_->hide();
    barRow_->setContentsMargins(4, 2, 4, 1);
    barRow_->setSpacing(0);
    barRow_->addStretch(1);
    auto* middle = new QWidget(this);
    auto* column = makeInnerColumn(middle, 0);
    column->addWidget(centre, 1);
    column->addWidget(bar_);
    setCentralWidget(middle);
    setDockOptions(QMainWindow::AllowTabbedDocks | QMainWindow::AllowNestedDocks);
}

void DockArea::add(QWidget* panel, const QString& name, const QString& title) {
    auto* dock = new Dock(panel, name, title, this);
    connect(dock, &Dock::wentWithFocus, this, &DockArea::focusLost);
    connect(dock, &Dock::opening, this, [this, dock] { onOpening(dock); });
    // The panels at the bottom share their place, so closing only one would show the next instead.
    connect(dock, &Dock::closeRequested, this, [this, dock] {
        if (isAtBottom(dock))
            setCollapsed(true);
        else
            dock->close();
    });
    connect(dock, &Dock::visibilityChanged, this, &DockArea::updateTabs, Qt::QueuedConnection);
    connect(dock, &Dock::dockLocationChanged, this, &DockArea::updateTabs, Qt::QueuedConnection);
    addDockWidget(Qt::BottomDockWidgetArea, dock);
    if (!buttons_.isEmpty()) tabifyDockWidget(buttons_.back().first, dock);
    auto* button = new QToolButton(bar_);
    button->setObjectName(QStringLiteral("expand-") + name);
    button->setText(title);
    button->setToolTip(tr("Show the “%1” panel").arg(title));
    button->hide();
    connect(button, &QToolButton::clicked, this, [this, panel] {
        bringToFront(panel);
        focusPanelInput(*panel);
    });
    connect(panel, &QWidget::windowTitleChanged, dock, [this, dock, button](const QString& text) {
        dock->setWindowTitle(text);
        button->setText(text);
        updateTabs();
    });

    const int position = panel->property("panelIsFirst").toBool() ? 0 : int(buttons_.size());
    barRow_->insertWidget(position, button);
    buttons_.insert(position, {dock, button});

    // A panel that is added later must not expand the others.
    if (!shown_ || !collapsed_) return;
    dock->hide();
    hidden_ += dock;
    updateBar();
}

void DockArea::updateTabs() {
    for (Dock* dock : findChildren<Dock*>()) {
        QList<Dock*> group;
        for (const auto& [other, button] : std::as_const(buttons_))
            if (other == dock || (!dock->isFloating() && !other->isFloating() && !other->isHidden() &&
                                  tabifiedDockWidgets(dock).contains(other)))
                group += other;
        dock->setGroup(group);
    }
    updateBar();
}

// The bar has a button for each panel that is collapsed or closed.
void DockArea::updateBar() {
    if (!shown_) return;

    bool any = false;
    for (const auto& [dock, button] : std::as_const(buttons_)) {
        const bool offered = dock->isHidden() && !suspended_.contains(dock->panel());
        button->setVisible(offered);
        any = any || offered;
    }
    bar_->setVisible(any);
}

void DockArea::bringToFront(QWidget* panel) {
    for (Dock* dock : findChildren<Dock*>()) {
        if (dock->panel() != panel) continue;
        dock->show();
        dock->toFront();
    }
}

void DockArea::putAway(QWidget* panel) {
    for (Dock* dock : findChildren<Dock*>()) {
        if (dock->panel() != panel) continue;
        hidden_.removeAll(dock);
        dock->close();
    }
    arrange();
}

void DockArea::toggleAll() {
    const QList<Dock*> all = findChildren<Dock*>();
    const auto isShown = [](const Dock* dock) { return !dock->isHidden(); };
    if (std::ranges::any_of(all, isShown)) {
        setCollapsed(true);
        together_.clear();
        for (Dock* dock : all) {
            if (dock->isHidden()) continue;
            together_ += dock;
            dock->hide();
        }
        return;
    }
    setCollapsed(false);
    for (const auto& dock : std::exchange(together_, {}))
        if (dock) dock->show();
    if (std::ranges::any_of(all, isShown)) return;
    const auto first =
        std::ranges::find_if(all, [this](const Dock* dock) { return !suspended_.contains(dock->panel()); });
    if (first != all.end()) (*first)->show();
}

void DockArea::putBack() {
    setCollapsed(false);
    Dock* const first = buttons_.front().first; // Unlike the children, this list is not reordered by raise().
    for (const auto& [dock, button] : std::as_const(buttons_)) {
        dock->setFloating(false);
        addDockWidget(Qt::BottomDockWidgetArea, dock);
        if (dock != first) tabifyDockWidget(first, dock);
        dock->show();
    }
    defaultDock()->toFront();
    arrange();
}

void DockArea::suspend(const QList<QWidget*>& panels) {
    if (panels == suspended_) return;
    suspended_ = panels;
    if (isFocusKept(*this)) choiceWithSuspended_ = false; // The panel that the user types in stays open.
    arrange();
}

bool DockArea::isAtBottom(Dock* dock) const {
    return !dock->isFloating() && dockWidgetArea(dock) == Qt::BottomDockWidgetArea;
}

// The panels that are never suspended are empty until the user works with them.
bool DockArea::shouldCollapse() const {
    if (!suspended_.isEmpty()) return choiceWithSuspended_.value_or(true);
    return choiceWithAll_.value_or(window()->height() < kCollapseBelowHeight);
}

std::optional<bool>& DockArea::collapseChoice() {
    return suspended_.isEmpty() ? choiceWithAll_ : choiceWithSuspended_;
}

void DockArea::setCollapsed(bool collapsed) {
    collapseChoice() = collapsed;
    arrange();
}

// Opening one panel at the bottom, by whatever means, expands all of them.
void DockArea::onOpening(Dock* dock) {
    if (arranging_ || !shown_) return;
    if (collapsed_ && isAtBottom(dock)) {
        setCollapsed(false);
        dock->toFront();
    }
    hidden_.removeAll(dock);
}

// Hides the docks that are suspended or collapsed, and shows those that no longer are.
void DockArea::arrange() {
    if (!shown_) return; // Which dock is in front is not known before that.
    const QScopedValueRollback<bool> guard(arranging_, true);
    collapsed_ = shouldCollapse();
    QList<Dock*> toHide, toShow;
    for (const auto& [dock, button] : std::as_const(buttons_)) { // In the order in which they were added.
        const bool hides = suspended_.contains(dock->panel()) || (collapsed_ && isAtBottom(dock));
        if (hides && !dock->isHidden()) toHide += dock;
        if (!hides && hidden_.contains(dock)) toShow += dock;
    }
    if (toHide.contains(frontDock()) && !hidden_.contains(front_)) front_ = frontDock();
    for (Dock* dock : std::as_const(toHide))
        dock->hide();
    hidden_ += toHide;
    reveal(toShow);
    updateBar();
}

Dock* DockArea::defaultDock() const {
    for (const auto& [dock, button] : buttons_)
        if (!dock->panel()->property("panelIsOnRequest").toBool()) return dock;
    return buttons_.front().first;
}

Dock* DockArea::frontDock() const {
    for (const auto& [dock, button] : buttons_)
        if (!dock->isHidden() && isAtBottom(dock) && !dock->isCovered()) return dock;
    return nullptr;
}

// A dock that returns covers the one in front only if it was in front when it was hidden.
void DockArea::reveal(const QList<Dock*>& docks) {
    if (docks.isEmpty()) return;
    Dock* const front = docks.contains(front_) ? std::exchange(front_, nullptr) : frontDock();
    for (Dock* dock : docks) {
        hidden_.removeAll(dock);
        dock->show();
    }
    Dock* const fallback = docks.contains(defaultDock()) ? defaultDock() : docks.front();
    (front != nullptr ? front : fallback)->toFront();
}

QByteArray DockArea::save() {
    if (!shown_) return {};
    const QScopedValueRollback<bool> guard(arranging_, true);
    reveal(QList<Dock*>(hidden_));
    const QByteArray state = saveState(choiceWithAll_.value_or(false) ? kCollapsedLayout : kExpandedLayout);
    arrange();
    return state;
}

void DockArea::restore(const QByteArray& state) {
    state_ = state;
}

// Panels are as high as they were only where there is room for it, and there is no front before the tabs are
// shown: the last one added would be it.
void DockArea::showEvent(QShowEvent* event) {
    QMainWindow::showEvent(event);
    if (!shown_ && !restoreState(state_, kExpandedLayout)) {
        if (restoreState(state_, kCollapsedLayout)) {
            choiceWithAll_ = true;
        } else {
            Dock* const first = defaultDock();
            first->toFront();
            resizeDocks({first}, {std::max(height() * kDockPercent / 100, kUsefulDockHeight)}, Qt::Vertical);
        }
    }
    shown_ = true;
    arrange();
}

void DockArea::resizeEvent(QResizeEvent* event) {
    QMainWindow::resizeEvent(event);
    if (!arranging_ && shouldCollapse() != collapsed_) arrange();
    // Qt would give all of the added height to the central widget.
    Dock* const front = frontDock();
    if (front == nullptr || !shown_ || !event->oldSize().isValid()) return;
    const int growth = height() * kDockPercent / 100 - event->oldSize().height() * kDockPercent / 100;
    const int least = std::min(front->height(), kUsefulDockHeight);
    if (growth != 0) resizeDocks({front}, {std::max(front->height() + growth, least)}, Qt::Vertical);
}

// The tabs are in the title bars. Qt's own tab bars have no height (see the style sheet) and take no input.
void DockArea::childEvent(QChildEvent* event) {
    QMainWindow::childEvent(event);
    if (auto* tabs = qobject_cast<QTabBar*>(event->child()); tabs != nullptr && event->polished()) {
        tabs->setFocusPolicy(Qt::NoFocus);
        tabs->setEnabled(false);
    }
}

} // namespace viv
