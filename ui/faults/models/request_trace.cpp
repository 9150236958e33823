#include "ui/faults/models/request_trace.h"

#include "ui/bridge/error_text.h"
#include "ui/bridge/request_feed.h"
#include "ui/bridge/text.h"
#include "ui/common/models/theme.h"

#include <QDateTime>
#include <QGuiApplication>
#include <QLocale>

#include <algorithm>

namespace viv {

using zk::ensemble::TracedRequest;

RequestTrace::RequestTrace(LabFaults& faults, zk::SessionId session, QObject* parent)
    : QAbstractTableModel(parent) {
    auto* feed = new RequestFeed(*faults.ensemble(), session, this);
    connect(feed, &RequestFeed::received, this, &RequestTrace::receiveRequests);
    connect(feed, &RequestFeed::started, this, [this](const zk::Result<void>& result) {
        problem_ = errorText(result);
        setState(result ? State::Tracing : State::Failed);
    });
    connect(feed, &RequestFeed::ended, this, [this] {
        if (state_ == State::Tracing) setState(State::SessionEnded);
    });

    // The feed belongs to one process. The lab may continue in another one, which knows nothing of this
    // trace.
    const auto checkHost = [this, lab = QPointer(&faults), traced = QPointer(faults.ensemble())] {
        if (!lab || lab->ensemble() == nullptr)
            setState(State::LabClosed);
        else if (lab->ensemble() != traced || lab->view().hostExited)
            setState(State::HostExited);
    };
    connect(&faults, &LabFaults::changed, this, checkHost);
    connect(faults.ensemble(), &LiveEnsemble::viewChanged, this, checkHost);
}

void RequestTrace::setState(State state) {
    const bool isFinal = state_ == State::HostExited || state_ == State::LabClosed;
    if (state_ == state || isFinal) return;
    state_ = state;
    Q_EMIT statusChanged();
}

QString RequestTrace::statusText() const {
    QStringList parts;
    switch (state_) {
    case State::Starting: return tr("Starting the trace\u2026");
    case State::Failed: return problem_;
    case State::Tracing: parts += paused_ ? tr("Paused.") : tr("Tracing."); break;
    case State::SessionEnded: parts += tr("The session has ended."); break;
    case State::HostExited:
        parts +=
            tr("The trace stopped when the lab's process exited. Start a new trace to see later requests.");
        break;
    case State::LabClosed: parts += tr("The lab was closed."); break;
    }
    parts += tr("Requests: %1.").arg(countText(received_));
    if (received_ > kMaxRequests) parts += tr("Only the latest %1 are kept.").arg(countText(kMaxRequests));
    if (hasGap_) parts += tr("Some requests may be missing.");
    if (skipped_ > 0) parts += tr("Skipped because they arrived too quickly: %1.").arg(countText(skipped_));
    return oneAfterTheOther(parts);
}

void RequestTrace::receiveRequests(const std::vector<TracedRequest>& requests, std::uint64_t skipped) {
    const auto gaps = std::size_t(std::ranges::count_if(requests, &TracedRequest::isGap));
    hasGap_ = hasGap_ || gaps > 0;
    received_ += requests.size() - gaps;
    skipped_ += skipped;
    pending_.insert(pending_.end(), requests.begin(), requests.end());
    if (pending_.size() > kMaxRequests)
        pending_.erase(pending_.begin(), pending_.end() - std::ptrdiff_t(kMaxRequests));
    showPending();
}

void RequestTrace::showPending() {
    if (!paused_ && !pending_.empty()) {
        if (const std::size_t total = rows_.size() + pending_.size(); total > kMaxRequests) {
            const int excess = int(total - kMaxRequests);
            beginRemoveRows({}, 0, excess - 1);
            rows_.erase(rows_.begin(), rows_.begin() + excess);
            endRemoveRows();
        }
        beginInsertRows({}, rowCount(), rowCount() + int(pending_.size()) - 1);
        std::ranges::move(pending_, std::back_inserter(rows_));
        pending_.clear();
        endInsertRows();
    }
    Q_EMIT statusChanged();
}

void RequestTrace::setPaused(bool paused) {
    paused_ = paused;
    showPending();
}

void RequestTrace::clear() {
    beginResetModel();
    rows_.clear();
    pending_.clear();
    received_ = skipped_ = 0;
    hasGap_ = false;
    endResetModel();
    Q_EMIT statusChanged();
}

int RequestTrace::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : int(rows_.size());
}

int RequestTrace::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : Columns;
}

QString RequestTrace::cell(const TracedRequest& request, int column) {
    if (request.isGap() && column != Time) {
        if (column != Path) return {};
        return request.server == 0 ? tr("Requests may be missing here.")
                                   : tr("Requests to server %1 may be missing here.").arg(request.server);
    }

    switch (column) {
    case Time:
        return QDateTime::fromMSecsSinceEpoch(request.received.ms).toString(QStringLiteral("HH:mm:ss.zzz"));
    case Operation: return fromUtf8(request.operation);
    case Path: return fromUtf8(zk::withoutControls(request.path));
    case Outcome:
        return request.replyLost ? tr("%1, response lost").arg(fromUtf8(request.result))
                                 : fromUtf8(request.result);
    case Took:
        return tr("%1 ms").arg(
            QLocale().toString(std::chrono::duration<double, std::milli>(request.took).count(), 'f', 2));
    default: return QString::number(request.server);
    }
}

QVariant RequestTrace::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};
    const TracedRequest& request = rows_[std::size_t(index.row())];
    if (role == Qt::DisplayRole) return cell(request, index.column());
    if (role == Qt::TextAlignmentRole) return headerData(index.column(), Qt::Horizontal, role);

    const bool lacksResponse =
        request.replyLost || request.result == zk::jute::name(zk::jute::ErrorCode::ConnectionLoss);
    if (role == Qt::ForegroundRole && (lacksResponse || request.isGap()))
        return themeOf(QGuiApplication::palette()).crashed;
    return {};
}

QVariant RequestTrace::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal) return {};
    if (role == Qt::TextAlignmentRole)
        return int(Qt::AlignVCenter | (section == Took ? Qt::AlignRight : Qt::AlignLeft));
    if (role == Qt::ToolTipRole && section == Took)
        return tr("The time from the request's arrival at the server until its response was ready");
    if (role != Qt::DisplayRole) return {};
    return QStringList{tr("Time"), tr("Operation"), tr("Path"), tr("Result"), tr("Duration"), tr("Server")}
        .value(section);
}

} // namespace viv
