#include "ui/requests/models/request_rows.h"

#include "ui/bridge/text.h"
#include "ui/common/models/theme.h"
#include "ui/requests/models/request_text.h"

#include <QDateTime>
#include <QGuiApplication>
#include <QLocale>

#include <algorithm>

namespace viv {

using zk::ensemble::RequestRecord;

static QString requestTimeText(const RequestRecord& record, const char* format) {
    return QDateTime::fromMSecsSinceEpoch(record.receivedMs).toString(QLatin1String(format));
}

static QString requestCellText(const RequestRecord& record, int column) {
    switch (column) {
    case RequestRows::Time: return requestTimeText(record, "mm:ss.zzz");
    case RequestRows::Client: return RequestText::shortClientName(record.client);
    case RequestRows::Request: return RequestText::request(record);
    case RequestRows::Path: return record.hasParts() ? QString() : fromUtf8(zk::withoutControls(record.path));
    default: return RequestText::result(record);
    }
}

QStringList RequestRows::titles() const {
    return {tr("Time"), tr("Client"), tr("Request"), tr("Path"), tr("Result")};
}

bool RequestRows::matches(const RequestRecord& record) const {
    if (record.type == RequestRecord::Type::Gap) return true; // The missing records might have matched.
    if (record.client < 0 && !filter_.showsConsole) return false;
    if (filter_.session != 0 && record.session != filter_.session) return false;
    if (record.type == RequestRecord::Type::Expired) return true; // It may have deleted matching znodes.
    if (filter_.writesOnly && !zk::ensemble::changesZnodes(record.op)) return false;

    const auto hasText = [&](int column) {
        return requestCellText(record, column).contains(filter_.text, Qt::CaseInsensitive);
    };
    return filter_.text.isEmpty() || hasText(Path) || hasText(Request) || hasText(Outcome);
}

void RequestRows::refilter() {
    beginResetModel();
    rows_.clear();
    for (const RequestRecord& record : records_)
        if (matches(record)) rows_.push_back(&record);
    endResetModel();
}

void RequestRows::setFilter(const Filter& filter) {
    if (std::exchange(filter_, filter) != filter) refilter();
}

void RequestRows::clear() {
    beginResetModel();
    rows_.clear();
    records_.clear();
    dropped_ = 0;
    lastConsoleNumber_ = 0;
    endResetModel();
}

// The console marks a session only after it has connected, so its first records may have been read already.
void RequestRows::renumberConsoleSessions(const std::vector<zk::ensemble::LabClient>& clients) {
    bool hasChanged = false;
    for (const zk::ensemble::LabClient& client : clients) {
        if (client.number >= lastConsoleNumber_) continue;
        lastConsoleNumber_ = client.number;
        for (RequestRecord& record : records_) {
            if (record.session != client.session || record.client == client.number) continue;
            record.client = client.number;
            hasChanged = true;
        }
    }
    if (hasChanged) refilter();
}

void RequestRows::removeOldest(std::size_t count) {
    std::size_t rows = 0;
    for (std::size_t index = 0; index < count; ++index) {
        const RequestRecord& record = records_[index];
        if (record.isRequest()) ++dropped_;
        if (rows < rows_.size() && rows_[rows] == &record) ++rows;
    }

    if (rows > 0) {
        beginRemoveRows({}, 0, int(rows) - 1);
        rows_.erase(rows_.begin(), rows_.begin() + std::ptrdiff_t(rows));
        endRemoveRows();
    }
    records_.erase(records_.begin(), records_.begin() + std::ptrdiff_t(count));
}

void RequestRows::append(const zk::ensemble::LabRequests& read) {
    renumberConsoleSessions(read.clients);
    dropped_ += read.page.dropped;

    // If the lab has dropped requests, the earlier rows would be followed by a gap that nothing shows.
    const std::size_t total = records_.size() + read.page.records.size();
    const std::size_t excess = total - std::min(total, zk::ensemble::kRequestLogRecords);
    removeOldest(read.page.dropped > 0 ? records_.size() : std::min(excess, records_.size()));

    std::vector<const RequestRecord*> added;
    for (const RequestRecord& record : read.page.records)
        if (matches(records_.emplace_back(record))) added.push_back(&records_.back());
    if (added.empty()) return;

    beginInsertRows({}, countRows(), countRows() + int(added.size()) - 1);
    rows_.insert(rows_.end(), added.begin(), added.end());
    endInsertRows();
}

QVariant RequestRows::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};
    const RequestRecord& record = at(index.row());
    const int column = index.column();
    if (role == Qt::DisplayRole) return requestCellText(record, column);
    if (role == kElideRole && column >= Path) return int(Qt::ElideMiddle);

    if (role == Qt::ToolTipRole && column == Time) {
        const QString time = requestTimeText(record, "yyyy-MM-dd HH:mm:ss.zzz");
        if (!record.isRequest()) return time;
        const double tookMs = std::chrono::duration<double, std::milli>(record.took).count();
        return tr("%1, server %2, duration %3 ms")
            .arg(time, QString::number(record.server), QLocale().toString(tookMs, 'f', 2));
    }
    if (role != Qt::ForegroundRole) return {};

    const Theme& theme = themeOf(QGuiApplication::palette());
    const bool hasFailed = record.result != zk::jute::ErrorCode::Ok || record.replyLost ||
                           record.type == RequestRecord::Type::Gap;
    if (column == Outcome) return hasFailed ? theme.crashed : theme.quiet;
    if (column == Request && record.type == RequestRecord::Type::Expired) return theme.crashed;

    const bool isEvent = !record.isOperation() || record.op == zk::jute::OpCode::CloseSession;
    return column == Time || (column == Request && isEvent) ? theme.quiet : QVariant();
}

} // namespace viv
