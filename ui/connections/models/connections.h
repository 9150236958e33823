// The connections that the user has saved, in groups. They are stored in the settings, which other consoles
// may change at the same time. Passwords are not part of them; see secrets.h.
#pragma once

#include "ui/bridge/host_names.h"
#include "ui/common/models/connection.h"
#include "ui/common/models/theme.h"

#include <QAbstractListModel>
#include <QSettings>
#include <QStringList>

#include <algorithm>
#include <vector>

namespace viv {

// How servers are to be treated, and which of two asks for more: their kind, and whether writes are locked.
using Care = std::pair<Connection::Kind, bool>;

class Connections : public QAbstractListModel {
    Q_OBJECT

  public:
    explicit Connections(QSettings& settings, QObject* parent = nullptr);

    // The rows are in the user's order. Each group is contiguous, and connections without a group are first.
    const Connection& at(int row) const { return all_[std::size_t(row)]; }
    // Returns the connection with this ID, or null. The pointer is valid until the next change.
    const Connection* find(const QString& id) const;
    // Replaces the connection with the same ID. If there is none, or if its group has changed, the connection
    // is appended to its group. Returns the ID, which is new if the connection had none.
    //
    // `seen` is the connection on which the edit was based. By default, it is the one that find() returns.
    // Protection is removed only by a caller that has seen it: if the stored environment, lock or history
    // setting differs from that of `seen`, the stricter of the stored and the new value is saved. Any other
    // field keeps its stored value unless the caller has changed it.
    QString put(Connection connection, const Connection* seen = nullptr);
    // Appends the connections with a single write, and returns them with their new IDs.
    std::vector<Connection> add(std::vector<Connection> connections);
    void remove(const QString& id);
    // Moves a connection into `group`, before `beforeId`, or to the end if that is not in the group.
    void move(const QString& id, const QString& group, const QString& beforeId);
    // Moves these connections to the end of `group`, which may be new or empty, with a single write.
    void moveToGroup(const QStringList& ids, const QString& group);
    // Renames a group in its place. If the new name exists, the groups are joined.
    void renameGroup(const QString& group, const QString& name);
    // Makes these connections production and read-only.
    void markAsProduction(const QStringList& ids);
    QStringList groups() const;
    // Returns true if a connection with another ID has the same name and group.
    bool isNameTaken(const Connection& connection) const;
    // Returns an unsaved copy with a name that is not taken.
    Connection copyOf(Connection saved) const;
    // Returns the name of a saved connection, with its group or its hosts if the name alone is ambiguous.
    QString labelOf(const Connection& saved) const;
    // Returns the connection of an open tab with the current label of the saved connection that it is named
    // after. If that one now leads to other servers, the result has no name and no ID.
    Connection relabelled(Connection open) const;
    // Takes over what another window has saved meanwhile.
    void readAgain();
    // The saved one that has a server in common with this one, saved or not: both lead to the same ensemble.
    // Of several, the one that is treated with most care. Null: none. If the settings file may hide a
    // connection, the result is always read-only production, and may be a placeholder without hosts.
    const Connection* sharingServers(const Connection& with) const;
    // What is saved of these servers asks for; the least where nothing is.
    Care careOf(const Connection& with) const;
    // Looks up whose servers these are, so that sharingServers() knows them by other names and addresses,
    // too. `then`: at once where nothing has to be looked up.
    void lookUp(const Connection& connection, std::function<void()> then);
    HostNames& names() { return names_; }
    // Returns the strictest settings of all protected connections, or the default if there is none.
    Care strictestCare() const;
    // If `open` uses the hosts of a protected connection, stores its fingerprints for sharingServers().
    // Returns false if they belong to another ensemble than the stored ones. Both ensembles are then
    // protected, until the hosts lead to the first again or acceptEnsemble() is called.
    bool storeFingerprints(const Connection& open);
    // Makes the ensemble that `open` has reached the only one that is stored for its hosts.
    void acceptEnsemble(const Connection& open);
    // Sets the addresses at which the containers of a target currently publish their client ports.
    void setPublished(const QString& target, const QStringList& addresses) { published_[target] = addresses; }
    // One that is not saved, with the kind, the lock and the colour that are known of its servers; with the
    // name, too, where it is the same part of their tree.
    Connection recognised(Connection unsaved) const;

    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;

  Q_SIGNALS:
    void changed();
    void notKept(); // the disk did not take it

  private:
    // Reloads the list from the settings, applies `edit`, and writes the result.
    void change(const std::function<void(std::vector<Connection>&)>& edit);
    void take(std::vector<Connection> all);

    QSettings& settings_;
    HostNames names_;
    QMap<QString, QStringList> published_;
    std::vector<Connection> all_;
    QHash<QString, int> rowsById_;
};

// "development", "test", "production", in the user's language.
QString kindWord(Connection::Kind kind);
// Of the mark beside its name: production has one of its own, unless another was chosen.
const QColor& markOf(const Connection& connection, const Theme& theme);

} // namespace viv
