#include "ui/labs/models/labs_model.h"

#include "ui/bridge/text.h"

#include <QCoreApplication>
#include <QLocale>

#include <algorithm>

namespace viv {

using zk::ensemble::SavedLab;

namespace {
constexpr int kFirstPort = 2181, kPortStep = 100, kLastPort = 65535;
}

void LabsModel::setLabs(std::vector<SavedLab> labs, std::set<std::string> openHere, qint64 nowMs) {
    beginResetModel();
    labs_ = std::move(labs);
    openHere_ = std::move(openHere);
    nowMs_ = nowMs;
    endResetModel();
}

int LabsModel::rowOf(const std::string& name) const {
    const auto at =
        std::find_if(labs_.begin(), labs_.end(), [&](const SavedLab& lab) { return lab.name == name; });
    return at == labs_.end() ? -1 : int(at - labs_.begin());
}

bool LabsModel::runsElsewhere(int row) const {
    const int process = at(row).process;
    return process != 0 && (!isOpenHere(row) || process != QCoreApplication::applicationPid());
}

QString LabsModel::stateOf(int row) const {
    const SavedLab& lab = at(row);
    if (runsElsewhere(row)) return tr("running in process %1").arg(lab.process);
    if (isOpenHere(row)) return tr("open in this window");
    return lab.problem.empty() ? tr("closed") : fromCore(lab.problem);
}

QVariant LabsModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};
    const SavedLab& lab = at(index.row());
    if (role == Qt::ToolTipRole) return lab.problem.empty() ? fromUtf8(lab.directory) : fromCore(lab.problem);
    if (role != Qt::DisplayRole) return {};
    const bool known = lab.servers > 0;
    switch (index.column()) {
    case Name: return fromUtf8(lab.name);
    case Servers: return known ? serversText(lab.servers, lab.observers) : QString();
    case Security: return protectionText(lab.tls, lab.sasl);
    case Ports: return portsText(lab.clientPorts);
    case Data: return !known ? QString() : lab.dataBytes == 0 ? tr("empty") : sizeText(qint64(lab.dataBytes));
    case Written:
        return lab.writtenMs == 0 ? QString() : ageText(std::max<qint64>(0, nowMs_ - lab.writtenMs));
    case State: return stateOf(index.row());
    default: return {};
    }
}

QStringList LabsModel::titles() const {
    return {tr("Name"), tr("Servers"),    tr("Security"), tr("Client ports"),
            tr("Data"), tr("Last write"), tr("State")};
}

QString serversText(int servers, int observers) {
    if (observers == 0) return QLocale().toString(servers);
    return LabsModel::tr("%1 + %Ln observers", nullptr, observers).arg(servers);
}

QString protectionText(bool tls, bool sasl) {
    if (tls && sasl) return LabsModel::tr("TLS and SASL");
    return tls ? LabsModel::tr("TLS") : sasl ? LabsModel::tr("SASL") : QString();
}

QString portsText(const std::vector<std::uint16_t>& ports) {
    if (ports.empty()) return {};
    const bool inRow = std::adjacent_find(ports.begin(), ports.end(),
                                          [](int a, int b) { return b != a + 1; }) == ports.end();
    if (inRow && ports.size() > 1) return QStringLiteral("%1\u2013%2").arg(ports.front()).arg(ports.back());
    QStringList all;
    for (const std::uint16_t port : ports)
        all += QString::number(port);
    return listed(all);
}

QString portsInRow(int first, int count) {
    return count == 1 ? QString::number(first) : LabsModel::tr("%1 to %2").arg(first).arg(first + count - 1);
}

QString quorumText(int servers) {
    if (servers == 1) return LabsModel::tr("A standalone server has no fault tolerance.");
    const int quorum = servers / 2 + 1, failures = servers - quorum;
    if (failures == 0)
        return LabsModel::tr("With two servers, the quorum is 2, so the lab stops serving if either fails. "
                             "Three servers tolerate one failure.");
    const QString tolerance =
        LabsModel::tr("The quorum is %1 of %2, so the lab tolerates %Ln server failures.", nullptr, failures)
            .arg(quorum)
            .arg(servers);
    return servers % 2 == 1
               ? tolerance
               : LabsModel::tr("%1 An even number of servers adds no fault tolerance.").arg(tolerance);
}

QString freeLabName(const std::vector<SavedLab>& labs, const QString& first) {
    const auto isTaken = [&](const QString& name) {
        return std::any_of(labs.begin(), labs.end(), [&](const SavedLab& lab) {
            return fromUtf8(lab.name).compare(name, Qt::CaseInsensitive) ==
                   0; // some systems take them for the same
        });
    };
    QString name = first;
    for (int number = 2; isTaken(name); ++number)
        name = QStringLiteral("%1 %2").arg(first).arg(number);
    return name;
}

const SavedLab* labAtPorts(const std::vector<SavedLab>& labs, int first, int count) {
    for (const SavedLab& lab : labs)
        for (const int port : lab.clientPorts)
            if (port >= first && port < first + count) return &lab;
    return nullptr;
}

std::uint16_t freeLabPort(const std::vector<SavedLab>& labs, int count) {
    for (int first = kFirstPort; first + count - 1 <= kLastPort; first += kPortStep)
        if (labAtPorts(labs, first, count) == nullptr) return std::uint16_t(first);
    return 0;
}

} // namespace viv
