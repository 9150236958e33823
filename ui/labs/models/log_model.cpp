#include "ui/labs/models/log_model.h"

#include "trace/log_filter.h"
#include "ui/bridge/text.h"

#include <QDateTime>

#include <algorithm>

namespace viv {

using zk::trace::Event;
using zk::trace::Severity;

namespace {
bool isOfElection(const Event& event) {
    using namespace zk::trace;
    return event.is<StateChanged, VoteSent, VoteReceived, ElectionDecided, EpochProposed, EpochAgreed>();
}
} // namespace

bool LogModel::passes(const Line& line) const {
    return (line.election || !filter_.elections) && line.severity >= filter_.atLeast &&
           (!filter_.server || *filter_.server == line.server) &&
           (filter_.words.isEmpty() || line.text.contains(filter_.words, Qt::CaseInsensitive));
}

void LogModel::append(const std::vector<Event>& events) {
    std::vector<std::uint64_t> passing;
    for (const Event& event : events) {
        if (!zk::trace::belongsInLog(event)) continue;
        const Severity severity = zk::trace::severityOf(event);
        lines_.push_back({event.wall.ms, event.server, severity, isOfElection(event),
                          fromCore(zk::trace::sentence(event))});
        if (passes(lines_.back())) passing.push_back(firstLine_ + lines_.size() - 1);
    }
    if (!passing.empty()) {
        beginInsertRows({}, int(shown_.size()), int(shown_.size() + passing.size()) - 1);
        shown_.insert(shown_.end(), passing.begin(), passing.end());
        endInsertRows();
    }
    forgetOldest();
    Q_EMIT appended();
}

void LogModel::forgetOldest() {
    if (lines_.size() <= limit_) return;
    // Some more than needed, so that a full log does not remove rows with every line.
    const std::size_t gone = std::min(lines_.size(), lines_.size() - limit_ + limit_ / 10);
    const auto kept = std::lower_bound(shown_.begin(), shown_.end(), firstLine_ + gone);
    if (kept != shown_.begin()) {
        beginRemoveRows({}, 0, int(kept - shown_.begin()) - 1);
        shown_.erase(shown_.begin(), kept);
        lines_.erase(lines_.begin(), lines_.begin() + std::ptrdiff_t(gone));
        firstLine_ += gone;
        endRemoveRows();
        return;
    }
    lines_.erase(lines_.begin(), lines_.begin() + std::ptrdiff_t(gone));
    firstLine_ += gone;
}

void LogModel::setFilter(Filter filter) {
    if (filter == filter_) return;
    beginResetModel();
    filter_ = std::move(filter);
    choose();
    endResetModel();
}

void LogModel::choose() {
    shown_.clear();
    for (std::size_t i = 0; i < lines_.size(); ++i)
        if (passes(lines_[i])) shown_.push_back(firstLine_ + i);
}

void LogModel::copy(const LogModel& other) {
    beginResetModel();
    lines_ = other.lines_;
    firstLine_ = other.firstLine_;
    choose();
    endResetModel();
}

void LogModel::clear() {
    beginResetModel();
    firstLine_ += lines_.size();
    lines_.clear();
    shown_.clear();
    endResetModel();
}

QVariant LogModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};
    const Line& line = lines_[shown_[std::size_t(index.row())] - firstLine_];
    if (role == SeverityRole) return int(line.severity);
    if (role == Qt::ToolTipRole && index.column() == Text) return line.text;
    if (role != Qt::DisplayRole) return {};
    switch (index.column()) {
    case Time: return QDateTime::fromMSecsSinceEpoch(line.wallMs).toString(QStringLiteral("HH:mm:ss.zzz"));
    case Server: return QString::number(line.server);
    default: return line.text;
    }
}

QStringList LogModel::titles() const {
    return {tr("Time"), tr("Server"), tr("Message")};
}

} // namespace viv
