#include "ui/connections/views/connection_list_view.h"

#include "ui/common/views/command.h"
#include "ui/common/views/keyboard.h"
#include "ui/common/views/sizing.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"

#include <QApplication>
#include <QComboBox>
#include <QInputDialog>
#include <QKeyEvent>
#include <QMenu>
#include <QMouseEvent>
#include <QPainter>

#include <algorithm>
#include <utility>

namespace viv {

using ListRowKind = ConnectionList::Row::Kind;

ConnectionListView::ConnectionListView(Connections& saved, QSettings& settings, Layout layout,
                                       QWidget* parent)
    : QListView(parent), rows_(new ConnectionList(saved, settings, this)),
      delegate_(new ConnectionRowDelegate(*rows_, layout, this)) {
    setAccessibleName(tr("Saved connections"));
    setFrameShape(QFrame::NoFrame);
    viewport()->setAutoFillBackground(false);
    viewport()->setAttribute(Qt::WA_Hover);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollMode(ScrollPerPixel);
    setEditTriggers(NoEditTriggers);
    setSelectionMode(ExtendedSelection);
    setProperty(kFramesCurrentRow, true);
    setContextMenuPolicy(Qt::CustomContextMenu);
    setItemDelegate(delegate_);
    QListView::setModel(rows_);

    connect(this, &QListView::activated, this, &ConnectionListView::open);
    connect(this, &QWidget::customContextMenuRequested, this, &ConnectionListView::showMenu);
    connect(rows_, &ConnectionList::modelReset, this, &ConnectionListView::fitHeight);
    followZoom(*this, [this] { fitHeight(); });
    keepCurrentRow();
    addCommands();
}

void ConnectionListView::addCommands() {
    const auto current = [this] { return rows_->connectionAt(currentIndex().row()); };
    const CommandSet set{*this, MenuSection::FileConnection, CommandContext::Focus, tr("Saved connection"),
                         [this, current] { return current() != nullptr && selectedIds().size() <= 1; }};

    // The ID is copied, because the receiver may change the list.
    const auto emitting = [this, current](void (ConnectionListView::*signal)(const QString&)) {
        return [this, current, signal] { (this->*signal)(QString(current()->id)); };
    };
    set.add("saved.open", tr("Open"), "connect", {}, emitting(&ConnectionListView::openRequested));
    set.add("saved.newTab", tr("Open in a new tab"), nullptr, {},
            emitting(&ConnectionListView::newTabRequested));
    set.add("saved.edit", tr("Edit…"), nullptr, {}, emitting(&ConnectionListView::editRequested));
    set.add("saved.duplicate", tr("Duplicate…"), nullptr, {},
            emitting(&ConnectionListView::duplicateRequested));
    set.add("saved.diagnose", tr("Diagnose…"), nullptr, {},
            emitting(&ConnectionListView::diagnosisRequested));

    const auto addMove = [&](const char* id, const QString& text, const char* keys, int step) {
        set.add(
            id, text, nullptr, keys,
            [this, current, step] {
                moveConnections({current()->id}, rows_->placeAt(currentIndex().row() + step, step > 0));
            },
            [this, current, step] {
                return current() != nullptr && rows_->connectionAt(currentIndex().row() + step) != nullptr;
            });
    };
    addMove("saved.moveUp", tr("Move up"), "Ctrl+Shift+Up", -1);
    addMove("saved.moveDown", tr("Move down"), "Ctrl+Shift+Down", 1);

    addGroupCommands();

    const auto hasSelection = [this] { return !selectedIds().isEmpty(); };
    set.add(
        "saved.export", tr("Export…"), nullptr, {}, [this] { Q_EMIT exportRequested(selectedIds()); },
        hasSelection);
    set.add(
        "connection.remove", tr("Remove"), "trash", standardKeys(Shortcut::Delete),
        [this] {
            for (const QString& id : selectedIds())
                Q_EMIT removeRequested(id);
        },
        [current, hasSelection] { return current() != nullptr && hasSelection(); });
}

void ConnectionListView::addGroupCommands() {
    const CommandSet set{*this, MenuSection::FileConnection, CommandContext::Focus, tr("Saved connection"),
                         [this] { return !selectedIds().isEmpty(); }};
    Connections& saved = rows_->saved();

    set.add("saved.moveToGroup", tr("Move to group…"), nullptr, {}, [this, &saved] {
        const QStringList ids = selectedIds();
        QInputDialog& dialog = askForGroup(tr("Move %Ln connections", nullptr, int(ids.size())), tr("Move"));
        dialog.setLabelText(tr("Choose a &group or enter a new one. An empty name means no group."));
        dialog.setComboBoxItems(saved.groups());
        dialog.setComboBoxEditable(true);
        dialog.findChild<QComboBox*>()->setAccessibleName(tr("Group"));
        connect(&dialog, &QInputDialog::textValueSelected, &saved,
                [&saved, ids](const QString& group) { saved.moveToGroup(ids, group.simplified()); });
        dialog.open();
    });

    const auto rename = [this, &saved] {
        const QString group = currentGroup().value();
        QInputDialog& dialog = askForGroup(tr("Rename the group “%1”").arg(group), tr("Rename"));
        dialog.setLabelText(tr("New &name"));
        dialog.setTextValue(group);
        connect(&dialog, &QInputDialog::textValueSelected, &saved, [&saved, group](const QString& name) {
            if (!name.simplified().isEmpty()) saved.renameGroup(group, name.simplified());
        });
        dialog.open();
    };
    set.add("saved.renameGroup", tr("Rename group…"), nullptr, {}, rename,
            [this] { return currentGroup().has_value(); });

    const auto isUnmarked = [&saved](const QString& id) {
        const Connection* const connection = saved.find(id);
        return connection != nullptr && connection->kind != Connection::Kind::Production;
    };
    set.add(
        "saved.markProduction", tr("Mark as production"), "padlock", {},
        [this, &saved] { saved.markAsProduction(selectedIds()); },
        [this, isUnmarked] { return std::ranges::any_of(selectedIds(), isUnmarked); });
}

// A heading represents its group only if nothing else is selected, because a range may just pass over it.
QStringList ConnectionListView::selectedIds() const {
    QStringList ids;
    for (int row = 0; row < rows_->rowCount(); ++row)
        if (const Connection* connection = rows_->connectionAt(row);
            connection != nullptr && selectionModel()->isSelected(rows_->index(row)))
            ids += connection->id;
    return ids.isEmpty() ? rows_->idsAt(currentIndex().row()) : ids;
}

std::optional<QString> ConnectionListView::currentGroup() const {
    const std::optional<ConnectionList::Place> place = rows_->placeAt(currentIndex().row(), false);
    return place && !place->group.isEmpty() ? std::optional(place->group) : std::nullopt;
}

QInputDialog& ConnectionListView::askForGroup(const QString& title, const QString& action) {
    auto* dialog = new QInputDialog(window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(title);
    dialog->setOkButtonText(action);
    return *dialog;
}

// Unlike setCurrentIndex(), this ignores Ctrl and Shift, which a shortcut may still hold down.
void ConnectionListView::selectOnly(int row) {
    selectionModel()->setCurrentIndex(rows_->index(row), QItemSelectionModel::ClearAndSelect);
}

void ConnectionListView::keepCurrentRow() {
    connect(rows_, &ConnectionList::modelAboutToBeReset, this, [this] {
        currentBeforeReset_.reset();
        rowBeforeReset_ = currentIndex().row();
        if (currentIndex().isValid()) currentBeforeReset_ = rows_->at(currentIndex().row());
    });

    connect(rows_, &ConnectionList::modelReset, this, [this] {
        if (!currentBeforeReset_) return;
        const ConnectionList::Row former = *currentBeforeReset_;
        const bool wasRemoved =
            former.kind == ListRowKind::Saved && rows_->saved().find(former.key) == nullptr;

        setAutoScroll(false); // The user may have scrolled away from the current row.
        selectOnly(wasRemoved ? savedRowNear(rowBeforeReset_) : rows_->rowOf(former.kind, former.key));
        setAutoScroll(true);
    });
}

// Returns the first saved connection from `row` on, or else the last one before it, or -1.
int ConnectionListView::savedRowNear(int row) const {
    int found = -1;
    for (int each = 0; each < rows_->rowCount() && found < row; ++each)
        if (rows_->connectionAt(each) != nullptr) found = each;
    return found;
}

void ConnectionListView::fitHeight() {
    constexpr int kBottomMargin = 8, kFewestRows = 2;
    int height = 0;
    for (int row = 0; row < rows_->rowCount(); ++row)
        height += delegate_->heightOf(row);

    setMinimumHeight(std::min(height, kFewestRows * zoomed(kRowHeight)) + kBottomMargin);
    setMaximumHeight(height + kBottomMargin);
}

// The sidebar divides its height according to the hints. The start page stretches the list instead.
QSize ConnectionListView::sizeHint() const {
    return {QListView::sizeHint().width(),
            delegate_->layout() == Layout::Compact ? maximumHeight() : minimumHeight()};
}

void ConnectionListView::select(const QString& id) {
    selectOnly(rows_->rowOf(ListRowKind::Saved, id));
}

void ConnectionListView::markAsFront(const QString& id) {
    delegate_->setFrontId(id);
    viewport()->update();
}

void ConnectionListView::selectBestMatch() {
    selectOnly(rows_->bestMatch());
}

void ConnectionListView::activateCurrent() {
    if (!currentIndex().isValid()) return;

    const ConnectionList::Row& row = rows_->at(currentIndex().row());
    if (row.kind == ListRowKind::Heading)
        foldCurrent(!row.isFolded);
    else
        open(currentIndex());
}

void ConnectionListView::open(const QModelIndex& index) {
    if (!index.isValid()) return;

    const ConnectionList::Row row = rows_->at(index.row());
    switch (row.kind) {
    case ListRowKind::Heading: break; // The first click has already folded or unfolded it.
    case ListRowKind::Saved: Q_EMIT openRequested(row.key); break;
    case ListRowKind::Lab: Q_EMIT labRequested(row.key); break;
    case ListRowKind::Recent: Q_EMIT recentRequested(row.key); break;
    case ListRowKind::Hosts: Q_EMIT hostsRequested(row.key); break;
    }
}

// As in a tree, folding an entry moves to its heading.
void ConnectionListView::foldCurrent(bool isFolded) {
    int row = currentIndex().row();
    if (row < 0) return;
    if (rows_->at(row).kind == ListRowKind::Heading) return rows_->setFolded(row, isFolded);

    while (row >= 0 && rows_->at(row).kind != ListRowKind::Heading)
        --row;
    if (isFolded && row >= 0) selectOnly(row);
}

void ConnectionListView::showMenu(const QPoint& point) {
    const QModelIndex index = indexAt(point);
    if (rows_->idsAt(index.row()).isEmpty()) return;

    if (selectionModel()->isSelected(index))
        selectionModel()->setCurrentIndex(index, QItemSelectionModel::NoUpdate);
    else
        selectOnly(index.row());

    QMenu& menu = makeContextMenu(*this);
    for (QAction* action : actions()) {
        if (auto* command = qobject_cast<CommandAction*>(action)) command->refresh();
        if (action->isEnabled()) menu.addAction(action);
    }
    menu.popup(viewport()->mapToGlobal(point));
}

// The list takes the Undo shortcut, which would otherwise revert a change on the server.
bool ConnectionListView::event(QEvent* event) {
    if (event->type() == QEvent::ShortcutOverride &&
        static_cast<QKeyEvent*>(event)->matches(QKeySequence::Undo)) {
        event->accept();
        return true;
    }
    return QListView::event(event);
}

void ConnectionListView::showEvent(QShowEvent* event) {
    rows_->refresh();
    QListView::showEvent(event);
}

void ConnectionListView::keyPressEvent(QKeyEvent* event) {
    const int key = event->key();
    const bool isText = !event->text().isEmpty() && event->text().front().isPrint();
    if (key == Qt::Key_Escape && drag_) {
        drag_.reset();
        viewport()->update();
    } else if (event->matches(QKeySequence::Undo)) {
        Q_EMIT restoreRequested();
    } else if (key == Qt::Key_Return || key == Qt::Key_Enter) {
        activateCurrent();
    } else if (key == Qt::Key_Left || key == Qt::Key_Right) {
        foldCurrent(key == Qt::Key_Left);
    } else if (isText && delegate_->layout() == Layout::Wide) {
        event->ignore(); // The start page passes the text to its filter.
    } else {
        QListView::keyPressEvent(event);
    }
}

// Dragging does not use QDrag, which would run a nested event loop.
void ConnectionListView::mousePressEvent(QMouseEvent* event) {
    QListView::mousePressEvent(event);
    drag_.reset();
    if (event->button() != Qt::LeftButton) return;

    const Connection* const connection = rows_->connectionAt(indexAt(event->pos()).row());
    drag_ = Drag{connection != nullptr ? connection->id : QString(), event->pos()};
}

// The first click has already acted on a heading or a link.
void ConnectionListView::mouseDoubleClickEvent(QMouseEvent* event) {
    const QModelIndex index = indexAt(event->pos());
    const bool isEntry = index.isValid() && rows_->at(index.row()).kind != ListRowKind::Heading;
    if (isEntry && linkAt(event->pos()) == ConnectionRowDelegate::Link::None)
        QListView::mouseDoubleClickEvent(event);
}

void ConnectionListView::mouseMoveEvent(QMouseEvent* event) {
    if (!event->buttons().testFlag(Qt::LeftButton)) return QListView::mouseMoveEvent(event);
    if (!drag_ || drag_->id.isEmpty()) return;

    const int distance = (event->pos() - drag_->start).manhattanLength();
    if (!drag_->position && distance < QApplication::startDragDistance()) return;

    drag_->position = event->pos();
    if (!viewport()->rect().adjusted(0, autoScrollMargin(), 0, -autoScrollMargin()).contains(event->pos()))
        startAutoScroll();
    viewport()->update();
}

void ConnectionListView::mouseReleaseEvent(QMouseEvent* event) {
    const std::optional<Drag> drag = std::exchange(drag_, std::nullopt);
    stopAutoScroll();
    viewport()->update();
    if (drag && drag->position) {
        const QStringList selected = selectedIds();
        return moveConnections(selected.contains(drag->id) ? selected : QStringList{drag->id},
                               dropPlace(event->pos()));
    }

    // Some styles open a row with a single click, which must not happen on a link.
    if (linkAt(event->pos()) == ConnectionRowDelegate::Link::None) QListView::mouseReleaseEvent(event);
    if (drag && indexAt(drag->start) == indexAt(event->pos())) click(event->pos());
}

ConnectionRowDelegate::Link ConnectionListView::linkAt(const QPoint& point) const {
    const QModelIndex index = indexAt(point);
    if (rows_->connectionAt(index.row()) == nullptr) return ConnectionRowDelegate::Link::None;
    return delegate_->linkAt(visualRect(index), point);
}

void ConnectionListView::click(const QPoint& point) {
    const QModelIndex index = indexAt(point);
    if (!index.isValid()) return;

    const ConnectionList::Row row = rows_->at(index.row());
    if (row.kind == ListRowKind::Heading) return rows_->setFolded(index.row(), !row.isFolded);

    switch (linkAt(point)) {
    case ConnectionRowDelegate::Link::Edit: Q_EMIT editRequested(row.key); break;
    case ConnectionRowDelegate::Link::Menu: showMenu(point); break;
    case ConnectionRowDelegate::Link::None: break;
    }
}

std::optional<ConnectionList::Place> ConnectionListView::dropPlace(const QPoint& point) const {
    if (!viewport()->rect().contains(point)) return {};

    const QModelIndex index = indexAt(point);
    return rows_->placeAt(index.row(), point.y() > visualRect(index).center().y());
}

void ConnectionListView::moveConnections(const QStringList& ids,
                                         const std::optional<ConnectionList::Place>& place) {
    if (!place || ids.contains(place->beforeId)) return;

    for (const QString& id : ids)
        rows_->saved().move(id, place->group, place->beforeId);
    select(ids.front());
}

// During a drag, a line shows the new position, and a frame shows the new group.
void ConnectionListView::paintEvent(QPaintEvent* event) {
    QListView::paintEvent(event);
    if (!drag_ || !drag_->position) return;

    const QPoint point = *drag_->position;
    if (!dropPlace(point)) return;

    const QModelIndex index = indexAt(point);
    const QRect rect = visualRect(index).adjusted(1, 1, -1, -1);
    QPainter painter(viewport());
    painter.setPen(QPen(themeOf(*this).accent, 2));
    if (rows_->at(index.row()).kind == ListRowKind::Heading) return painter.drawRect(rect);

    const int y = point.y() > rect.center().y() ? rect.bottom() + 1 : rect.top();
    painter.drawLine(rect.left(), y, rect.right(), y);
}

} // namespace viv
