#include "ui/tree/views/sticky_parent_row.h"

#include "ui/common/models/name_display.h"
#include "ui/common/views/style.h"
#include "ui/tree/models/tree_model.h"
#include "ui/tree/views/tree_view.h"

#include <QCoreApplication>
#include <QWheelEvent>

namespace viv {

StickyParentRow::StickyParentRow(TreeView& view, const TreeModel& model)
    : ElidedLabel(&view), view_(view), model_(model) {
    setObjectName(QStringLiteral("treeParent"));
    setFont(fixedFont());
    setCursor(Qt::PointingHandCursor);
    hide();

    connect(&view, &TreeView::sightChanged, this, &StickyParentRow::refresh);
    connect(view.selectionModel(), &QItemSelectionModel::currentChanged, this, &StickyParentRow::refresh,
            Qt::QueuedConnection);
}

void StickyParentRow::refresh() {
    const QModelIndex covered = view_.indexAt({1, 1}).siblingAtColumn(0);
    parent_ = view_.indexBelow(covered).parent();

    const std::string path = parent_.isValid() ? model_.pathOf(parent_) : std::string();
    const bool isNeeded =
        path.size() > 1 && parent_ != covered && view_.currentIndex().siblingAtColumn(0) != covered;
    setText(isNeeded ? displayedName(path) : QString());
    setGeometry(
        QRect(view_.viewport()->pos(), QSize(view_.viewport()->width(), view_.visualRect(covered).height())));
    setVisible(isNeeded);
}

void StickyParentRow::mousePressEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton || !parent_.isValid()) return;

    const QModelIndex before = view_.currentIndex();
    view_.setFocus(Qt::MouseFocusReason);
    view_.setCurrentIndex(parent_);
    view_.scrollTo(parent_);
    Q_EMIT view_.picked(parent_, TreeView::Pick::Alone, before);
}

void StickyParentRow::wheelEvent(QWheelEvent* event) {
    QCoreApplication::sendEvent(view_.viewport(), event);
}

} // namespace viv
