// ConnectionImport is the table in which the user reviews the entries of a file before they are saved. An
// import adds connections, and passwords to saved duplicates that store none. It overwrites nothing, and
// connects to nothing. GUI thread only.
#pragma once

#include "ui/bridge/keychain.h"
#include "ui/common/models/table_model.h"
#include "ui/connections/models/connection_file.h"

namespace viv {

class ConnectionImport : public TableModel {
    Q_OBJECT

  public:
    // kChosen and kProduction have a Qt::CheckStateRole in the rows that can be imported.
    enum Column { kChosen, kName, kHosts, kSsh, kProduction, kDetails, kColumns };

    // Chooses all entries that are valid and not duplicates. An entry gets the safeguards of any saved
    // connection that shares its servers, and a number if its name is taken. For another program's file, the
    // names also propose groups and production marks. `saved` must outlive the import.
    ConnectionImport(ConnectionFile file, Connections& saved, QObject* parent = nullptr);

    // Applies withSshUser() to the file's entries, and looks for duplicates again. The user's marks are kept.
    void setSshUser(const QString& user);
    // Returns true if the name of any entry proposes a group.
    bool hasProposedGroups() const;
    // Decides whether the entries are saved in their proposed groups. Initially they are.
    void setUsesProposedGroups(bool uses);
    // Returns true if any entry uses an SSH tunnel.
    bool hasTunnels() const;

    // Returns the first row that is a production connection although its saved copy is not, or -1.
    int firstUnprotectedRow() const;

    int chosenCount() const;
    // Returns the number of passwords in the chosen entries, and of those that saved duplicates lack.
    int passwordCount() const;

    // Saves the chosen entries, and returns their number. Production connections are saved as read-only.
    // Passwords are stored only if `keychain` is not null. `failed` is then called, while `receiver` exists,
    // with the cause of each failure to store one.
    int apply(Keychain* keychain, QObject* receiver, const std::function<void(const QString& cause)>& failed);

    QVariant data(const QModelIndex& index, int role) const override;
    bool setData(const QModelIndex& index, const QVariant& value, int role) override;

  private:
    struct Row {
        ConnectionFile::Entry original,
            entry = {}; // `entry` has the SSH user and the name that will be saved.
        QString proposedGroup = {};
        bool isChosen = false, isProduction = false, isSaved = false;
        bool isDeclined = false; // The user has cleared the row's check box.
        bool hasUnprotectedCopy = false;
    };

    int countRows() const override { return int(rows_.size()); }
    QStringList titles() const override;
    static QString detailsOf(const Row& row);
    void prepareRows();
    void skipDuplicates();
    void numberTakenNames();
    // Returns each saved connection that stores no passwords, with a duplicate entry that has some.
    std::vector<std::pair<Connection, const ConnectionFile::Entry*>> missingPasswords() const;

    Connections& saved_;
    std::vector<Row> rows_;
    QString sshUser_;
    bool usesProposedGroups_ = true;
};

} // namespace viv
