#include "ui/znode/models/children_model.h"

#include "tree/path.h"
#include "ui/bridge/background_task.h"
#include "ui/bridge/text.h"
#include "ui/common/models/theme.h"
#include "ui/common/models/name_display.h"
#include "ui/tree/models/tree_level.h"
#include "ui/value/models/value_display.h"
#include "ui/changes/models/znode_edits.h"

#include <QGuiApplication>

#include <algorithm>

namespace viv {

ChildrenModel::ChildrenModel(QObject* parent) : TableModel(ColumnCount, parent) {
    connect(&timer_, &QTimer::timeout, this, [this] {
        if (!isListing_ && visibleReads_ == 0 && (outdated_ || isLive_())) poll();
        updateVisibleRows();
    });
}

void ChildrenModel::open(Session* session, const std::string& path) {
    stop();
    if (session_) session_->disconnect(this);
    session_ = session;
    path_ = path;
    revealed_ = listsAll_ = false;
    unlisted_ = 0;
    filter_.clear();
    clear({});
    if (session == nullptr) return;
    connect(session, &Session::told, this, [this](const std::vector<std::string>& changed) {
        if (std::ranges::any_of(changed,
                                [this](const auto& each) { return zk::tree::isAtOrBelow(each, path_); }))
            refresh();
    });
    for (const auto signal : {&Session::renewed, &Session::identified})
        connect(session, signal, this, [this] {
            if (receiver_) reload();
        });
}

void ChildrenModel::clear(const QString& reason) {
    beginResetModel();
    for (const Child& child : rows_)
        child->position = -1;
    rows_.clear();
    sorted_.clear();
    byName_.clear();
    listed_.reset();
    ++arrangements_;
    unread_ = 0;
    isArranging_ = unsorted_ = false;
    endResetModel();
    Q_EMIT emptied(reason);
    Q_EMIT statusChanged();
}

void ChildrenModel::setVisibleRows(int first, int count) {
    firstVisible_ = first;
    visibleCount_ = count;
    readVisibleRows();
}

bool ChildrenModel::isVisible(const ChildRow& child) const {
    return child.position >= firstVisible_ && child.position < firstVisible_ + visibleCount_;
}

void ChildrenModel::updateVisibleRows() {
    const int last = std::min(firstVisible_ + visibleCount_, rowCount()) - 1;
    if (firstVisible_ <= last) Q_EMIT dataChanged(index(firstVisible_, Name), index(last, Modified));
}

void ChildrenModel::sort(int column, Qt::SortOrder order) {
    const bool isOtherColumn = std::exchange(sortColumn_, column) != column;
    sortOrder_ = order;
    if (receiver_ && isOtherColumn) reload(); // The rows that are out of view may have changed.
    if (unread_ == 0) return arrange();
    unsorted_ = true;
}

ChildSortKey ChildrenModel::sortKeyOf(const ChildRow& child) const {
    if (!child.stat) return {};
    if (sortColumn_ == Size) return {child.stat->dataLength};
    if (sortColumn_ == Modified) return {child.stat->mzxid.value};
    return {0, isSortedByValue(child) ? lineOf(child).toStdString() : std::string()};
}

// Sorts the children by what has been read, in the background if there are many, and displays them.
void ChildrenModel::arrange() {
    std::vector<ChildSortKey> keys;
    if (sortColumn_ != Name)
        for (const Child& child : byName_)
            keys.push_back(sortKeyOf(*child));
    unsorted_ = false;
    isArranging_ = true;
    Q_EMIT statusChanged();
    const std::size_t cost = keys.size() * sizeof(ChildRow);
    BackgroundTask::run(
        cost, this,
        [all = byName_, by = std::move(keys), order = sortOrder_] { return sortedChildRows(all, by, order); },
        [this, number = ++arrangements_](ChildRows sorted) {
            if (number != arrangements_) return;
            isArranging_ = false;
            sorted_ = std::move(sorted);
            showRows();
        });
}

// Displays the sorted children that pass the filter. Each persistent index follows its child, or becomes
// invalid if that is no longer displayed.
void ChildrenModel::showRows() {
    ChildRows next;
    for (const Child& child : sorted_)
        if (passesNameFilter(child->name, filter_)) next.push_back(child);
    if (next != rows_) {
        Q_EMIT layoutAboutToBeChanged();
        const ChildRows previous = std::exchange(rows_, std::move(next));
        for (const Child& child : previous)
            child->position = -1;
        for (int row = 0; const Child& child : rows_)
            child->position = row++;
        const QModelIndexList old = persistentIndexList();
        QModelIndexList moved;
        for (const QModelIndex& each : old)
            moved += index(previous[std::size_t(each.row())]->position, each.column());
        changePersistentIndexList(old, moved);
        Q_EMIT layoutChanged();
    }
    if (!sorted_.empty())
        Q_EMIT emptied(rows_.empty() ? tr("No child's name matches the filter.") : QString());
    continueSort();
    Q_EMIT statusChanged();
}

void ChildrenModel::setFilter(const std::string& filter) {
    if (std::exchange(filter_, filter) == filter) return;
    const bool restarts = sortReads_ > 0; // The queued reads are for the previous rows.
    if (restarts) stop();
    showRows();
    if (restarts) start();
}

void ChildrenModel::setDrafts(std::set<std::string> paths) {
    drafts_ = std::move(paths);
    updateVisibleRows();
}

void ChildrenModel::revealSecrets() {
    revealed_ = true;
    updateVisibleRows();
    if (sortColumn_ == Value) arrange();
}

const QString& ChildrenModel::lineOf(const ChildRow& child) const {
    return revealed_ ? child.line : child.maskedLine;
}

bool ChildrenModel::isMasked(int row) const {
    return !revealed_ && rows_[std::size_t(row)]->hasSecret;
}

std::string ChildrenModel::pathAt(int row) const {
    return zk::tree::join(path_, rows_[std::size_t(row)]->name);
}

int ChildrenModel::rowOf(const std::string& path) const {
    const ChildRow* const child = findChildRow(byName_, std::string_view(path).substr(path.rfind('/') + 1));
    return child != nullptr && zk::tree::join(path_, child->name) == path ? child->position : -1;
}

std::optional<zk::client::Data> ChildrenModel::dataAt(int row) const {
    if (row < 0 || row >= rowCount() || !rows_[std::size_t(row)]->data) return {};
    return *rows_[std::size_t(row)]->data;
}

QVariant ChildrenModel::nameData(int row, int role) const {
    const std::string& stored = rows_[std::size_t(row)]->name;
    const QString name = displayedName(stored, decodesNames_());
    const bool isDraft = drafts_.contains(pathAt(row));
    switch (role) {
    case kCopyRole: return fromUtf8(stored);
    case kZnodeNameRole: return name;
    case Qt::DisplayRole: return isDraft ? QStringLiteral("● ") + name : name;
    case Qt::ToolTipRole:
    case Qt::AccessibleTextRole: return isDraft ? tr("%1 has an unsaved edit.").arg(name) : QVariant();
    default: return {};
    }
}

QVariant ChildrenModel::copiedValue(int row) const {
    const auto value = dataAt(row);
    if (!value || !session_) return false;
    const ValueDecoder decode = decoderFor(ZnodeEdits::of(*session_).choices());
    return clipboardText(decode(value->bytes, pathAt(row)),
                         revealed_ ? SecretDisplay::Revealed : SecretDisplay::Masked);
}

QVariant ChildrenModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || index.row() >= rowCount()) return {};
    const ChildRow& child = *rows_[std::size_t(index.row())];
    const int column = index.column();
    if (column == Name) return nameData(index.row(), role);
    if (role == kCopyRole && column == Value) return copiedValue(index.row());
    if (role == Qt::ForegroundRole && (column != Value || child.line.isEmpty()))
        return themeOf(QGuiApplication::palette()).quiet;
    if (role != Qt::DisplayRole) return {};
    if (column == Value) return child.line.isEmpty() ? child.note : lineOf(child);
    if (!child.stat) return QString();
    if (column == Size) return sizeText(child.stat->dataLength);
    return child.stat->mtime != 0 ? ageText(QDateTime::currentMSecsSinceEpoch() - child.stat->mtime)
                                  : QString();
}

} // namespace viv
