// The two lists beside the table of the Requests panel: a lab's clients, and their watches. GUI thread only.
#pragma once

#include "ensemble/fault_injector.h"
#include "ui/common/models/table_model.h"

namespace viv {

// One client or one watch, which is drawn as a title above a line of details.
struct ClientEntry {
    enum class Dot { None, Connected, Disconnected, Ended };

    zk::SessionId session = 0; // It is 0 in the entry for all clients, and in a note.
    QString title = {}, details = {};
    Dot dot = Dot::None;
    QString owner = {};    // The short name of a watch's client.
    std::string path = {}; // The path of a watch.
    bool operator==(const ClientEntry&) const = default;
};

// Returns the entry for all clients, followed by one for each client.
std::vector<ClientEntry> clientEntries(const std::vector<zk::ensemble::LabClient>& clients);
// Returns the watches of one session, or of all if it is 0. A last entry counts those that are not listed.
std::vector<ClientEntry> watchEntries(const std::vector<zk::ensemble::LabClient>& clients,
                                      zk::SessionId session);

class ClientEntries : public TableModel {
    Q_OBJECT

  public:
    explicit ClientEntries(QObject* parent = nullptr) : TableModel(1, parent) {}

    // Replaces the entries without a reset, so that a view keeps its scroll position.
    void set(std::vector<ClientEntry> entries);
    const ClientEntry& at(int row) const { return entries_[std::size_t(row)]; }
    // Returns the first row of the session, or -1.
    int rowOf(zk::SessionId session) const;

    QVariant data(const QModelIndex& index, int role) const override;

  private:
    int countRows() const override { return int(entries_.size()); }

    std::vector<ClientEntry> entries_;
};

} // namespace viv
