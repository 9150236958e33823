#include "ui/znode/views/children_table.h"
#include "ui/common/models/zoom.h"
#include "ui/common/views/scroll_anchor.h"

#include <QFocusEvent>
#include <QHeaderView>

#include <algorithm>

namespace viv {

ChildrenTable::ChildrenTable(ChildrenModel& children, QWidget* parent)
    : Table(tr("Children"), {ChildrenModel::Name, ChildrenModel::Value}, parent), children_(children) {
    // Qt would track every selected cell, or else extend a complete selection to new rows. These two
    // connections surround setModel(), so that Qt's own handlers see an empty selection.
    connect(&children, &ChildrenModel::layoutAboutToBeChanged, this, [this] {
        selected_ = selectedChildren();
        const QSignalBlocker blocker(selectionModel());
        clearSelection();
    });
    setModel(&children);
    connect(&children, &ChildrenModel::layoutChanged, this, &ChildrenTable::restoreSelection);

    anchorCurrentRow(*this);
    setSelectionMode(ExtendedSelection);
    setTextElideMode(Qt::ElideRight);
    sortByColumn(ChildrenModel::Name, Qt::AscendingOrder);
    setSortingEnabled(true);

    header()->setStretchLastSection(false);
    header()->setSectionResizeMode(ChildrenModel::Value, QHeaderView::Stretch);
    header()->resizeSection(ChildrenModel::Name, zoomed(210));
    header()->resizeSection(ChildrenModel::Size, zoomed(80));
    // Otherwise the header would check the selection of every row each time it is painted.
    header()->setSelectionModel(new QItemSelectionModel(&children, this));

    connect(&children, &ChildrenModel::statusChanged, this,
            [this] { header()->setSortIndicatorShown(!children_.isSorting()); });
    connect(&children, &ChildrenModel::nameOrderRequested, this,
            [this] { sortByColumn(ChildrenModel::Name, Qt::AscendingOrder); });
}

// Table selects the first row if there is no current one. If the selected child was deleted while a menu was
// open, the chosen command would then apply to that row.
void ChildrenTable::focusInEvent(QFocusEvent* event) {
    const Qt::FocusReason reason = event->reason();
    const bool isReturning = reason == Qt::PopupFocusReason || reason == Qt::MenuBarFocusReason ||
                             reason == Qt::ActiveWindowFocusReason;
    if (!currentIndex().isValid() && (isReturning || selectionModel()->hasSelection()))
        return QAbstractScrollArea::focusInEvent(event); // NOLINT(bugprone-parent-virtual-call)
    Table::focusInEvent(event);
}

ChildRows ChildrenTable::selectedChildren() const {
    ChildRows selected;
    for (const QItemSelectionRange& range : selectionModel()->selection())
        for (int row = range.top(); range.left() == 0 && row <= range.bottom(); ++row)
            selected.push_back(children_.rows()[std::size_t(row)]);
    return selected;
}

std::vector<std::string> ChildrenTable::selectedPaths() const {
    std::vector<std::string> paths;
    for (const auto& child : selectedChildren())
        paths.push_back(children_.pathAt(child->position));
    return paths;
}

void ChildrenTable::restoreSelection() {
    if (selected_.empty()) return;

    std::vector<char> isSelected(children_.rows().size());
    for (const auto& child : std::exchange(selected_, {}))
        if (child->position >= 0) isSelected[std::size_t(child->position)] = 1;

    QItemSelection ranges;
    const auto begin = isSelected.begin(), end = isSelected.end();
    for (auto first = std::find(begin, end, 1); first != end;) {
        const auto after = std::find(first, end, 0);
        ranges.select(children_.index(int(first - begin), ChildrenModel::Name),
                      children_.index(int(after - begin) - 1, ChildrenModel::Modified));
        first = std::find(after, end, 1);
    }

    const QSignalBlocker blocker(selectionModel()); // The whole view is repainted anyway.
    selectionModel()->select(ranges, QItemSelectionModel::Select);
}

} // namespace viv
