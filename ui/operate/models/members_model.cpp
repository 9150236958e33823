#include "ui/operate/models/members_model.h"

#include "base/time_format.h"
#include "ui/bridge/text.h"

#include <QLocale>

namespace viv {
namespace {

// The columns from Zxid to Watches are in the order of the metrics.
std::optional<zk::health::Metric> metricOfMemberColumn(int column) {
    static_assert(MembersModel::Watches - MembersModel::Zxid == int(zk::health::Metric::Watches));
    if (column == MembersModel::Requests) return zk::health::Metric::Requests;
    if (column < MembersModel::Zxid || column > MembersModel::Watches) return {};
    return zk::health::Metric(column - MembersModel::Zxid);
}

QVariant memberColumnAlignment(int column) {
    return int(Qt::AlignVCenter | (column <= MembersModel::State ? Qt::AlignLeft : Qt::AlignRight));
}

} // namespace

MembersModel::MembersModel(QObject* parent)
    : TableModel(Columns, parent), report_(std::make_shared<const zk::health::Report>()) {}

void MembersModel::setReport(std::shared_ptr<const zk::health::Report> report) {
    if (report->members.size() != report_->members.size()) {
        beginResetModel();
        report_ = std::move(report);
        return endResetModel();
    }
    report_ = std::move(report);
    if (rowCount() > 0) Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, Columns - 1));
}

// Returns an empty string if the value is unknown.
QString MembersModel::text(const zk::health::Member& member, int column) {
    switch (column) {
    case Server:
        return member.id ? QStringLiteral("%1 \u00b7 %2").arg(*member.id).arg(memberAddressText(member))
                         : memberAddressText(member);
    case State: return memberStateText(member);
    case Ready:
        if (!member.pod || !member.pod->ready) return {};
        return *member.pod->ready ? tr("yes") : tr("no");
    case Restarts:
        return member.pod && member.pod->restarts ? QString::number(*member.pod->restarts) : QString();
    case Zxid: return member.zxid ? zxidText(*member.zxid) : QString();
    case Version: {
        const bool isOurs = member.product == zk::health::Product::Vivarium && !member.version.empty();
        return fromUtf8((isOurs ? "Vivarium " : "") + member.version);
    }
    case Uptime: return member.uptime ? fromCore(zk::durationText(*member.uptime)) : QString();
    default: break;
    }

    const std::optional<double> value = member.value(metricOfMemberColumn(column).value());
    if (!value) return {};
    if (column != Latency && column != Fsync) return QLocale().toString(*value, 'f', 0);
    return fromCore(zk::latencyText(std::chrono::duration<double, std::milli>(*value)));
}

const zk::health::Finding* MembersModel::findingAbout(const QModelIndex& cell) const {
    const auto metric = metricOfMemberColumn(cell.column());
    for (const zk::health::Finding& finding : report_->findings)
        if (metric && finding.metric == metric &&
            finding.member == report_->members[std::size_t(cell.row())].address)
            return &finding;
    return nullptr;
}

HealthLevel MembersModel::highlight(const QModelIndex& cell) const {
    const zk::health::Finding* finding = findingAbout(cell);
    return finding == nullptr ? HealthLevel::Unknown : healthLevelOf(finding->severity);
}

QVariant MembersModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};
    const zk::health::Member& member = report_->members[std::size_t(index.row())];
    if (role == Qt::TextAlignmentRole) return memberColumnAlignment(index.column());
    if (role == Qt::DisplayRole) {
        const QString shown = text(member, index.column());
        return shown.isEmpty() ? QStringLiteral("\u2013") : shown;
    }
    if (role != Qt::ToolTipRole) return {};
    if (const zk::health::Finding* finding = findingAbout(index)) return fromCore(finding->title);
    if (index.column() <= State) return memberToolTip(member);
    if (index.column() == Zxid && member.zxid) return fromUtf8(zk::hex(*member.zxid));
    if (index.column() == Version && !member.version.empty()) return fromUtf8(member.version);
    return {};
}

QVariant MembersModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || section < 0 || section >= Columns) return {};
    if (role == Qt::TextAlignmentRole) return memberColumnAlignment(section);
    if (role != Qt::DisplayRole && role != Qt::ToolTipRole) return {};

    const std::pair<QString, QString> titles[Columns] = {
        {tr("Server"), tr("The server's line colour in the charts, its ID and its client address")},
        {tr("State"), tr("The server's role in the ensemble")},
        {tr("Ready"), tr("The readiness of the server's pod or container")},
        {tr("Restarts"), tr("The number of times that the server's container has restarted")},
        {tr("Zxid"), tr("The server's latest transaction, as epoch·counter")},
        {tr("Lag"), tr("The number of transactions by which the server is behind the leader")},
        {tr("Latency"), tr("The mean request latency since the previous poll")},
        {tr("Fsync"), tr("The mean time of a transaction log sync since the previous poll")},
        {tr("Queued"), tr("The number of outstanding requests")},
        {tr("Clients"), tr("The number of client connections")},
        {tr("Znodes"), tr("The number of znodes")},
        {tr("Watches"), tr("The number of watches that this server's clients have set")},
        {tr("Req/s"), tr("The requests that the server receives per second, including reads and heartbeats")},
        {tr("Version"), tr("The version of the server's software")},
        {tr("Uptime"),
         tr("The uptime that the server reports. Apache ZooKeeper resets it at each election.")}};
    return role == Qt::DisplayRole ? titles[section].first : titles[section].second;
}

} // namespace viv
