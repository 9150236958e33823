#include "ui/operate/models/activity_tables.h"

#include "acts/names.h"
#include "tree/path.h"
#include "ui/bridge/background_task.h"
#include "ui/bridge/text.h"
#include "ui/common/models/name_display.h"

#include <QDateTime>
#include <QLocale>

#include <algorithm>

namespace viv {
namespace {

std::size_t activityEntryBytes(const zk::queries::ActivityEntry& entry) {
    return entry.path.size() + (entry.before ? entry.before->bytes.size() : 0) +
           (entry.after ? entry.after->bytes.size() : 0);
}

} // namespace

void ActivityTable::Entries::push(const zk::queries::ActivityEntry& entry) {
    bytes += activityEntryBytes(entry);
    all.push_back({entry, nullptr});
}

void ActivityTable::Entries::pop() {
    bytes -= activityEntryBytes(all.front());
    all.pop_front();
}

std::size_t ActivityTable::Entries::excess() const {
    std::size_t count = 0;
    for (std::size_t left = bytes; all.size() - count > kEntriesKept || left > kBytesKept; ++count)
        left -= activityEntryBytes(all[count]);
    return count;
}

void ActivityTable::append(const std::vector<zk::queries::ActivityEntry>& entries) {
    if (paused_) {
        for (const zk::queries::ActivityEntry& entry : entries)
            held_.push(entry);
        for (std::size_t count = held_.excess(); count > 0; --count) {
            held_.pop();
            heldOverflowed_ = true;
        }
        return;
    }

    std::vector<const Row*> added;
    for (const zk::queries::ActivityEntry& entry : entries) {
        shown_.push(entry);
        if (accepts(entry)) added.push_back(&shown_.all.back());
    }
    if (!added.empty()) {
        beginInsertRows({}, 0, int(added.size()) - 1);
        rows_.insert(rows_.begin(), added.rbegin(), added.rend());
        endInsertRows();
    }

    const std::size_t excess = shown_.excess();
    const auto dropped = std::count_if(shown_.all.begin(), shown_.all.begin() + std::ptrdiff_t(excess),
                                       [this](const auto& entry) { return accepts(entry); });
    if (dropped > 0) {
        beginRemoveRows({}, rowCount() - int(dropped), rowCount() - 1);
        rows_.erase(rows_.end() - dropped, rows_.end());
        endRemoveRows();
    }
    for (std::size_t count = 0; count < excess; ++count)
        shown_.pop();
}

void ActivityTable::clear() {
    beginResetModel();
    rows_.clear();
    shown_ = held_ = Entries();
    heldOverflowed_ = false;
    endResetModel();
}

void ActivityTable::setFilter(const QString& text) {
    beginResetModel();
    filter_ = text.trimmed();
    rows_.clear();
    for (const Row& entry : shown_.all)
        if (accepts(entry)) rows_.push_front(&entry);
    endResetModel();
}

void ActivityTable::setPaused(bool paused) {
    paused_ = paused;
    if (paused) return;
    const Entries held = std::exchange(held_, Entries());
    // If held entries were dropped, the older rows are dropped too, so that the feed has no unmarked gap.
    if (heldOverflowed_) clear();
    append({held.all.begin(), held.all.end()});
}

bool ActivityTable::accepts(const zk::queries::ActivityEntry& entry) const {
    const auto containsFilter = [this](std::string_view path) {
        return fromUtf8(path).contains(filter_, Qt::CaseInsensitive);
    };
    return filter_.isEmpty() || !entry.isChange() || zk::acts::matchesName(entry.path, containsFilter);
}

const zk::queries::ActivityEntry* ActivityTable::at(const QModelIndex& index) const {
    return index.isValid() && index.row() < rowCount() ? rows_[std::size_t(index.row())] : nullptr;
}

void ActivityTable::setDecoder(ValueDecoder decoder) {
    decoder_ = std::move(decoder);
    for (const Row& row : shown_.all)
        row.previews.reset();
}

// The previews of large values are empty until they have been decoded in the background.
const PerSide<QString>& ActivityTable::previewsOf(const Row& row) const {
    if (row.previews) return *row.previews;

    constexpr std::size_t kRowsPerScreen = 16;
    const std::size_t cost = decodingCostOf(row) * kRowsPerScreen;
    auto* const self = const_cast<ActivityTable*>(this);
    row.previews = std::make_shared<PerSide<QString>>();

    BackgroundTask::run(
        cost, self, [row, decode = decoder_] { return activityPreviews(row, decode); },
        [self, cost, previews = row.previews](PerSide<QString> made) {
            *previews = std::move(made);
            if (cost > BackgroundTask::kInlineBytes && self->rowCount() > 0)
                Q_EMIT self->dataChanged(self->index(0, OldValue),
                                         self->index(self->rowCount() - 1, NewValue));
        });
    return *row.previews;
}

QString ActivityTable::cell(const Row& entry, int column) const {
    using Type = zk::queries::ActivityEntry::Kind;
    switch (column) {
    case Time: return QDateTime::fromMSecsSinceEpoch(entry.time.ms).toString(QStringLiteral("HH:mm:ss.zzz"));
    case Kind:
        if (entry.kind == Type::Created) return tr("Created");
        if (entry.kind == Type::Changed) return tr("Changed");
        return entry.kind == Type::Deleted ? tr("Deleted") : tr("Gap");
    case Path:
        if (entry.kind == Type::Skipped) return tr("%Ln changes not listed", nullptr, int(entry.count));
        if (entry.kind == Type::ConnectionLost) return tr("Connection lost");
        return entry.kind == Type::Resumed ? tr("Reconnected") : displayedName(entry.path);
    case OldValue:
        if (entry.kind != Type::Changed && entry.kind != Type::Deleted) return {};
        if (!entry.before) return tr("(unknown)");
        return entry.beforeIsExact ? previewsOf(entry).left : tr("(earlier) %1").arg(previewsOf(entry).left);
    case NewValue:
        if (entry.kind != Type::Created && entry.kind != Type::Changed) return {};
        return entry.after ? previewsOf(entry).right : tr("(unknown)");
    default: return entry.owner() != 0 ? fromUtf8(zk::hex(entry.owner())) : QString();
    }
}

static QVariant copiedActivityCell(const zk::queries::ActivityEntry& entry, int column,
                                   const ValueDecoder& decode) {
    if (column == ActivityTable::Path && entry.isChange()) return fromUtf8(entry.path);
    if (column != ActivityTable::OldValue && column != ActivityTable::NewValue) return {};
    const zk::queries::SharedValue& value = column == ActivityTable::OldValue ? entry.before : entry.after;
    if (!value) return {};
    if (std::size_t(value->stat.dataLength) > value->bytes.size()) return false;
    return clipboardText(decode(value->bytes, entry.path));
}

QVariant ActivityTable::data(const QModelIndex& index, int role) const {
    if (at(index) == nullptr) return {};
    if (role == kZnodeNameRole && index.column() == Path && at(index)->isChange())
        return displayedName(zk::tree::nameOf(at(index)->path));
    if (role == kCopyRole) return copiedActivityCell(*at(index), index.column(), decoder_);
    if (role != Qt::DisplayRole) return {};
    return cell(*rows_[std::size_t(index.row())], index.column());
}

QVariant ActivityTable::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal) return {};
    if (section == Owner && role == Qt::ToolTipRole)
        return tr("The session that owns the ephemeral znode. Another session may have made the change.");
    if (role != Qt::DisplayRole) return {};
    const QStringList titles{tr("Time"),      tr("Event"),     tr("Path"),
                             tr("Old value"), tr("New value"), tr("Ephemeral owner")};
    return titles.value(section);
}

void BusiestTable::setPaths(std::vector<zk::queries::BusyPath> paths) {
    Q_EMIT layoutAboutToBeChanged();
    const QModelIndexList before = persistentIndexList();
    paths_.swap(paths);
    QModelIndexList after;
    for (const QModelIndex& each : before) {
        const zk::queries::BusyPath& old = paths[std::size_t(each.row())];
        const auto found = std::ranges::find_if(
            paths_, [&](const auto& busy) { return busy.path == old.path && busy.scope == old.scope; });
        after += index(int(found - paths_.begin()), each.column()); // Invalid if the path is not listed.
    }
    changePersistentIndexList(before, after);
    Q_EMIT layoutChanged();
}

const zk::queries::BusyPath* BusiestTable::at(const QModelIndex& index) const {
    return index.isValid() && index.row() < rowCount() ? &paths_[std::size_t(index.row())] : nullptr;
}

QVariant BusiestTable::data(const QModelIndex& index, int role) const {
    const zk::queries::BusyPath* const busy = at(index);
    if (busy == nullptr) return {};

    if (role == Qt::TextAlignmentRole) return headerData(index.column(), Qt::Horizontal, role);
    if (role == Qt::ToolTipRole && index.column() == Total)
        return tr("Created: %1, changed: %2, deleted: %3")
            .arg(countText(std::size_t(busy->created)), countText(std::size_t(busy->changed)),
                 countText(std::size_t(busy->deleted)));
    if (role != Qt::DisplayRole && role != kCopyRole) return {};

    if (index.column() == Rate) return QLocale().toString(busy->perSecond, 'f', 1);
    if (index.column() == Total) return countText(std::size_t(busy->total()));

    using Scope = zk::queries::BusyPath::Scope;
    const QString path = displayedName(
        busy->scope == Scope::Children ? zk::tree::join(busy->path, "*") : busy->path, role != kCopyRole);
    return busy->scope == Scope::Remainder ? tr("Other changes under %1").arg(path) : path;
}

QVariant BusiestTable::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal) return {};
    if (role == Qt::TextAlignmentRole)
        return int(Qt::AlignVCenter | (section == Path ? Qt::AlignLeft : Qt::AlignRight));
    if (role != Qt::DisplayRole) return {};
    return QStringList{tr("Busiest paths"), tr("Changes/s"), tr("Total")}.value(section);
}

} // namespace viv
