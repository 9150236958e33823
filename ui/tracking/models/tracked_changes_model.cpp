#include "ui/tracking/models/tracked_changes_model.h"

#include "tracking/operations.h"
#include "ui/bridge/background_task.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/znode_edits.h"
#include "ui/common/models/name_display.h"
#include "ui/common/models/theme.h"
#include "ui/value/models/compare_text.h"

#include <QGuiApplication>

#include <algorithm>
#include <span>

namespace viv {
namespace {

using TrackedKind = tracking::TrackedChange::Kind;

QString trackedTimeText(const tracking::TrackedChange& change) {
    switch (change.source) {
    case tracking::Source::WhileClosed: return TrackedChangesModel::tr("While closed");
    case tracking::Source::WhileDisconnected: return TrackedChangesModel::tr("While disconnected");
    case tracking::Source::Comparison:
        return TrackedChangesModel::tr("Before %1").arg(momentText({change.atMs}));
    default: return momentText({change.atMs});
    }
}

QString trackedTimeToolTip(const tracking::TrackedChange& change) {
    QStringList sentences{TrackedChangesModel::tr("Recorded at %1.").arg(dateTimeText({change.atMs}))};
    if (change.version && !change.version->isUnreadable)
        sentences += TrackedChangesModel::tr("The server wrote this value at %1.")
                         .arg(dateTimeText({change.version->stat.mtime}));
    return oneAfterTheOther(sentences);
}

QString trackedKindText(TrackedKind kind) {
    switch (kind) {
    case TrackedKind::Created: return TrackedChangesModel::tr("Created");
    case TrackedKind::Recreated: return TrackedChangesModel::tr("Recreated");
    case TrackedKind::Deleted: return TrackedChangesModel::tr("Deleted");
    case TrackedKind::Unreadable: return TrackedChangesModel::tr("Unreadable");
    case TrackedKind::Changed: break;
    }
    return TrackedChangesModel::tr("Changed");
}

} // namespace

void TrackedChangesModel::setTracking(Tracking* tracking) {
    if (tracking_) tracking_->disconnect(this);
    tracking_ = tracking;
    reload();
    if (tracking == nullptr) return;

    connect(tracking, &Tracking::reset, this, &TrackedChangesModel::reload);
    connect(tracking, &Tracking::recorded, this, &TrackedChangesModel::append);
}

void TrackedChangesModel::reload() {
    beginResetModel();
    rows_.clear();
    if (tracking_)
        for (TrackedSubtree* subtree : tracking_->subtrees()) {
            const auto merged = std::ptrdiff_t(rows_.size());
            const QPointer owner(subtree);
            for (const tracking::SharedChange& change : subtree->timeline().changes())
                if (auto listed = tracking::asListed(subtree->timeline(), change))
                    rows_.push_back({owner, std::move(listed)});
            std::ranges::inplace_merge(rows_, rows_.begin() + merged, {},
                                       [](const Row& row) { return row.change->atMs; });
        }
    summaries_.clear();
    endResetModel();
}

void TrackedChangesModel::append(TrackedSubtree* subtree, std::size_t first) {
    constexpr std::size_t kMaxSingleRemovals = 50;
    std::vector<Row> added;
    std::vector<tracking::SharedChange> recreations; // Each replaces the row of a deletion.
    for (const tracking::SharedChange& change : std::span(subtree->timeline().changes()).subspan(first)) {
        const tracking::SharedChange listed = tracking::asListed(subtree->timeline(), change);
        if (listed) added.push_back({subtree, listed});
        if (listed && listed != change) recreations.push_back(listed);
    }
    if (recreations.size() > kMaxSingleRemovals) return reload();

    for (const tracking::SharedChange& recreation : recreations)
        removeLatestRowOf(recreation->path);
    if (added.empty()) return;

    beginInsertRows({}, 0, int(added.size()) - 1);
    rows_.insert(rows_.end(), added.begin(), added.end());
    endInsertRows();
}

void TrackedChangesModel::removeLatestRowOf(const std::string& path) {
    const auto found = std::find_if(rows_.rbegin(), rows_.rend(),
                                    [&path](const Row& row) { return row.change->path == path; });
    if (found == rows_.rend()) return;

    const int row = int(found - rows_.rbegin());
    beginRemoveRows({}, row, row);
    rows_.erase(std::next(found).base());
    endRemoveRows();
}

TrackedChangesModel::Row TrackedChangesModel::at(int row) const {
    if (row < 0 || row >= countRows() || !tracking_) return {};
    return rows_[rows_.size() - 1 - std::size_t(row)];
}

int TrackedChangesModel::rowOf(const tracking::TrackedChange& change) const {
    const auto found = std::find_if(rows_.rbegin(), rows_.rend(), [&change](const Row& row) {
        return row.change->atMs == change.atMs && row.change->path == change.path;
    });
    return found != rows_.rend() ? int(found - rows_.rbegin()) : -1;
}

QString TrackedChangesModel::valueSummaryOf(const tracking::SharedChange& change) const {
    constexpr std::size_t kMaxSummaries = 1000;
    if (const auto known = summaries_.find(change); known != summaries_.end()) return known->second;
    if (summaries_.size() >= kMaxSummaries) summaries_.clear();
    summaries_[change].clear();

    auto* const self = const_cast<TrackedChangesModel*>(this);
    BackgroundTask::run(
        self,
        [change, decode = decoderFor(ZnodeEdits::of(tracking_->session()).choices())] {
            return changeSummary({decode(change->before->value.value(), change->path),
                                  decode(change->version->value.value(), change->path)});
        },
        [self, change](const QString& text) {
            if (!self->summaries_.contains(change)) return;
            self->summaries_[change] = text;
            Q_EMIT self->dataChanged(self->index(0, Summary), self->index(self->countRows() - 1, Summary));
        });
    return {};
}

QString TrackedChangesModel::summaryOf(const tracking::SharedChange& change) const {
    const tracking::SharedVersion &before = change->before, &after = change->version;
    const tracking::SharedVersion& existing = after ? after : before;

    QStringList parts;
    if (change->kind() == TrackedKind::Unreadable) {
        parts += tr("this connection cannot read it");
    } else if (!before || !after) {
        const bool wasNeverRead = existing->isUnreadable && !existing->value;
        if (!wasNeverRead) parts += sizeText(existing->stat.dataLength);
    } else if (!before->value || !after->value) {
        parts += tr("the protected value was not stored");
    } else {
        if (before->acl != after->acl) parts += tr("ACL changed");
        if (before->value != after->value) parts += valueSummaryOf(change);
        if (parts.isEmpty()) parts += tr("same value");
    }

    if (const auto missed = change->missedVersions())
        parts += missed->first == missed->second
                     ? tr("version %1 not recorded").arg(missed->first)
                     : tr("versions %1 to %2 not recorded").arg(missed->first).arg(missed->second);
    parts.removeAll(QString());
    return parts.join(QStringLiteral(" · "));
}

QVariant TrackedChangesModel::data(const QModelIndex& cell, int role) const {
    const auto [subtree, change] = at(cell.row());
    if (!change || !subtree) return {};
    const int column = cell.column();

    if (role == Qt::ForegroundRole) {
        const Theme& theme = themeOf(QGuiApplication::palette());
        const bool isLoss =
            change->kind() == TrackedKind::Deleted || change->kind() == TrackedKind::Unreadable;
        if (column == When || subtree->timeline().isSeen(*change)) return theme.quiet;
        if (column == Unseen) return theme.accent;
        return column == What && isLoss ? theme.crashed : theme.text;
    }
    if (column == Unseen && role == Qt::AccessibleTextRole)
        return subtree->timeline().isSeen(*change) ? tr("Seen") : tr("Not seen");
    if (column == When && role == Qt::ToolTipRole) return trackedTimeToolTip(*change);
    if (column == Path && role == kCopyRole) return fromUtf8(change->path);
    if (column == Summary && role == kElideRole) return int(Qt::ElideRight);
    if (role != Qt::DisplayRole) return {};

    switch (column) {
    case Unseen: return subtree->timeline().isSeen(*change) ? QString() : QStringLiteral("●");
    case When: return trackedTimeText(*change);
    case What: return trackedKindText(change->kind());
    case Path: return displayedName(change->path);
    default: return summaryOf(change);
    }
}

QStringList TrackedChangesModel::titles() const {
    return {tr("Seen"), tr("Time"), tr("Change"), tr("Path"), tr("Difference")};
}

} // namespace viv
