#include "ui/labs/models/servers_model.h"

#include "ui/bridge/text.h"
#include "ui/common/models/state_look.h"

#include <algorithm>

namespace viv {

using zk::ensemble::ServerView;

void ServersModel::setServers(std::vector<ServerView> servers) {
    const auto bySid = [](const ServerView& a, const ServerView& b) { return a.sid < b.sid; };
    const auto sameSid = [](const ServerView& a, const ServerView& b) { return a.sid == b.sid; };
    std::sort(servers.begin(), servers.end(), bySid);
    const bool grown = servers.size() > servers_.size() &&
                       std::equal(servers_.begin(), servers_.end(), servers.begin(), sameSid);
    if (!grown && !std::equal(servers.begin(), servers.end(), servers_.begin(), servers_.end(), sameSid)) {
        beginResetModel();
        servers_ = std::move(servers);
        endResetModel();
        return;
    }
    if (grown) {
        beginInsertRows({}, int(servers_.size()), int(servers.size()) - 1);
        servers_.insert(servers_.end(), servers.begin() + std::ptrdiff_t(servers_.size()), servers.end());
        endInsertRows();
    }
    for (std::size_t row = 0; row < servers_.size(); ++row) {
        if (servers_[row] == servers[row]) continue;
        servers_[row] = std::move(servers[row]);
        Q_EMIT dataChanged(index(int(row)), index(int(row)));
    }
}

int ServersModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : int(servers_.size());
}

bool hasReportedPosition(const ServerView& server) {
    return zk::ensemble::isRunning(server.state) || server.epoch != 0 || server.zxid != zk::Zxid();
}

QVariant ServersModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};
    const ServerView& server = at(index.row());
    switch (role) {
    case Qt::DisplayRole:
    case Qt::AccessibleTextRole:
        if (!hasReportedPosition(server))
            return tr("Server %1, %2").arg(server.sid).arg(stateWord(server.state));
        return tr("Server %1, %2, zxid %3")
            .arg(server.sid)
            .arg(stateWord(server.state), zxidText(server.zxid));
    default: return {};
    }
}

} // namespace viv
