// ServersModel: one row a server, in the order of their ids. Fed with the ensemble's view; tells only the
// rows that changed.
#pragma once

#include <QAbstractListModel>

#include "ensemble/ensemble.h"

#include <vector>

namespace viv {

// Returns false if the server is not running and has reported no epoch or zxid, for example because it failed
// to start. Its data directory can still hold transactions, so neither value may be shown as 0.
bool hasReportedPosition(const zk::ensemble::ServerView& server);

class ServersModel : public QAbstractListModel {
    Q_OBJECT

  public:
    using QAbstractListModel::QAbstractListModel;

    void setServers(std::vector<zk::ensemble::ServerView> servers);
    const zk::ensemble::ServerView& at(int row) const { return servers_[std::size_t(row)]; }
    const std::vector<zk::ensemble::ServerView>& servers() const { return servers_; }

    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;

  private:
    std::vector<zk::ensemble::ServerView> servers_;
};

} // namespace viv
