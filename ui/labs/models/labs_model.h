// LabsModel: the labs that are saved by name, a row each: servers, ports, how much they hold, and who has
// them open. It shows what it was given last; who asks the Stage anew gives it the answer.
#pragma once

#include "ensemble/ensemble.h"
#include "ui/common/models/table_model.h"

#include <set>

namespace viv {

class LabsModel : public TableModel {
    Q_OBJECT

  public:
    enum Column { Name, Servers, Security, Ports, Data, Written, State, ColumnCount };

    explicit LabsModel(QObject* parent = nullptr) : TableModel(ColumnCount, parent) {}

    // `openHere`: the directories of those that this window has open.
    void setLabs(std::vector<zk::ensemble::SavedLab> labs, std::set<std::string> openHere, qint64 nowMs);
    const zk::ensemble::SavedLab& at(int row) const { return labs_[std::size_t(row)]; }
    const std::vector<zk::ensemble::SavedLab>& labs() const { return labs_; }
    bool isOpenHere(int row) const { return openHere_.contains(at(row).directory); }
    // Returns true if another program hosts the lab, even if this window also shows it.
    bool runsElsewhere(int row) const;
    // -1 where there is none of this name.
    int rowOf(const std::string& name) const;

    QVariant data(const QModelIndex& index, int role) const override;

  private:
    int countRows() const override { return int(labs_.size()); }
    QStringList titles() const override;
    QString stateOf(int row) const;

    std::vector<zk::ensemble::SavedLab> labs_;
    std::set<std::string> openHere_;
    qint64 nowMs_ = 0;
};

// "3", or "3 and 1 observer".
QString serversText(int servers, int observers);
// Returns "TLS", "SASL" or "TLS and SASL", or an empty string for a lab that is not secured.
QString protectionText(bool tls, bool sasl);
// "2181\u20132183" where they follow one another, otherwise all of them.
QString portsText(const std::vector<std::uint16_t>& ports);
QString portsInRow(int first, int count);
// What so many voting servers mean: how many make a quorum, how many may fail, and why an even number gains
// nothing.
QString quorumText(int servers);
// A name that none of them has: "lab", "lab 2"; after a name that is given: "NAME 2".
QString freeLabName(const std::vector<zk::ensemble::SavedLab>& labs,
                    const QString& first = QStringLiteral("lab"));
// The first of so many ports in a row that no lab uses: 2181, 2281...
std::uint16_t freeLabPort(const std::vector<zk::ensemble::SavedLab>& labs, int count);
// The one whose client ports begin within these; null where none does.
const zk::ensemble::SavedLab* labAtPorts(const std::vector<zk::ensemble::SavedLab>& labs, int first,
                                         int count);

} // namespace viv
