#include "ui/window/views/work_splitter.h"

#include "ui/common/views/sizing.h"
#include "ui/connections/models/connections.h"

#include <QApplication>
#include <QEvent>
#include <QScrollArea>
#include <QVBoxLayout>

#include <algorithm>

namespace viv {

// The wide sidebar has room for the server cards beside a scroll bar.
static constexpr int kWideSidebar = 294, kNarrowSidebar = 208, kSidebarSlack = 44;

WorkSplitter::WorkSplitter(QWidget* labs, QWidget* connections, QWidget* work, QWidget* parent)
    : QSplitter(Qt::Horizontal, parent), sidebar_(new QWidget(this)), labs_(labs), connections_(connections),
      column_(new QVBoxLayout(sidebar_)) {
    setHandleWidth(1);
    setChildrenCollapsible(false);

    column_->setContentsMargins(0, 0, 0, 0);
    column_->setSpacing(0);
    column_->addWidget(labs_);
    column_->addWidget(connections_);

    addWidget(sidebar_);
    addWidget(work);
    setStretchFactor(0, 0);
    setStretchFactor(1, 1);

    for (QScrollArea* cards : labs_->findChildren<QScrollArea*>()) {
        cards->installEventFilter(this);
        cards->widget()->installEventFilter(this);
    }
    followZoom(*this, [this] { adapt(); });
}

void WorkSplitter::setLabs(bool anyOpen, bool showsServers) {
    anyLab_ = anyOpen;
    showsServers_ = showsServers;
    adapt();
}

void WorkSplitter::follow(const Connections& saved) {
    saved_ = &saved;
    connect(&saved, &Connections::changed, this, &WorkSplitter::adapt);
    adapt();
}

void WorkSplitter::resizeEvent(QResizeEvent* event) {
    QSplitter::resizeEvent(event);
    adapt();
}

bool WorkSplitter::eventFilter(QObject*, QEvent* event) {
    if (event->type() == QEvent::LayoutRequest || event->type() == QEvent::Resize)
        QMetaObject::invokeMethod(this, [this] { limitConnections(); }, Qt::QueuedConnection);
    return false;
}

// The saved connections may use a third of the sidebar, and any further space that the servers do not need.
void WorkSplitter::limitConnections() {
    if (!showsServers_) return connections_->setMaximumHeight(QWIDGETSIZE_MAX);

    int needed = labs_->height();
    for (const QScrollArea* cards : labs_->findChildren<QScrollArea*>())
        if (cards->isVisibleTo(labs_)) needed += cards->widget()->sizeHint().height() - cards->height();
    connections_->setMaximumHeight(
        std::max({height() / 3, height() - needed, connections_->minimumSizeHint().height()}));
}

// The width does not depend on the tab in front, so that the tabs do not move when the user switches them.
void WorkSplitter::adapt() {
    // An emptied list keeps the focus, so that Undo restores a connection instead of reverting a znode.
    const bool hasFocus = connections_->isAncestorOf(QApplication::focusWidget());
    const bool showsConnections = hasFocus || (saved_ != nullptr && saved_->rowCount() > 0);
    sidebar_->setHidden(!anyLab_ && !showsServers_ && !showsConnections);

    // The connections are at the top unless a lab is open.
    const bool serversFill = anyLab_ && showsServers_;
    column_->setDirection(anyLab_ ? QBoxLayout::TopToBottom : QBoxLayout::BottomToTop);
    column_->setStretchFactor(labs_, serversFill ? 1 : 0);
    column_->setStretchFactor(connections_, serversFill ? 0 : 1);
    limitConnections();
    const int wanted = zoomed(anyLab_ ? kWideSidebar : kNarrowSidebar);
    if (sidebar_->isHidden() || wanted == defaultWidth_) return;
    defaultWidth_ = wanted;
    sidebar_->setMinimumWidth(wanted - kSidebarSlack);
    setSizes({wanted, std::max(1, width() - wanted - handleWidth())});
}

} // namespace viv
