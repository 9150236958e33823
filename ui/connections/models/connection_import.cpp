#include "ui/connections/models/connection_import.h"

#include "ui/bridge/text.h"
#include "ui/common/models/check_text.h"
#include "ui/common/models/theme.h"
#include "ui/connections/models/connection_text.h"
#include "ui/connections/models/name_hints.h"
#include "ui/connections/models/secrets.h"

#include <QGuiApplication>
#include <QPalette>
#include <QSet>

#include <algorithm>

namespace viv {
namespace {

// Returns equal lists for connections that reach the same znodes by the same route and with the same login.
QStringList importIdentityOf(const Connection& connection) {
    QStringList parts{fromUtf8(connection.route().key())};
    const Connection::Sasl& sasl = connection.sasl;
    parts << QString::number(int(connection.tls.on)) << QString::number(int(sasl.method)) << sasl.user
          << sasl.principal << connection.users;
    return parts;
}

int passwordCountOf(const ConnectionFile::Entry& entry) {
    return int(entry.digestPasswords.size()) + (entry.sshPassword.isEmpty() ? 0 : 1);
}

} // namespace

ConnectionImport::ConnectionImport(ConnectionFile file, Connections& saved, QObject* parent)
    : TableModel(kColumns, parent), saved_(saved) {
    const bool isAnyProtected = saved.strictestCare() != Care();
    for (ConnectionFile::Entry& entry : file.entries) {
        Connection& connection = entry.connection;
        const auto [kind, readOnly] =
            entry.problem.isEmpty() && isAnyProtected ? saved.careOf(connection) : Care();
        connection.readOnly = connection.readOnly || readOnly;

        // The console's own files state each group and environment.
        const EnvironmentHint hint = file.program == u"Vivarium"
                                         ? EnvironmentHint()
                                         : environmentHintOf(connection.name).value_or(EnvironmentHint());
        const bool isProduction =
            hint.isProduction || std::max(connection.kind, kind) == Connection::Kind::Production;
        const QString group = connection.group.isEmpty() ? hint.group : QString();
        rows_.push_back({.original = std::move(entry), .proposedGroup = group, .isProduction = isProduction});
    }
    prepareRows();
}

void ConnectionImport::setSshUser(const QString& user) {
    sshUser_ = user;
    prepareRows();
}

bool ConnectionImport::hasProposedGroups() const {
    return std::ranges::any_of(rows_, [](const Row& row) { return !row.proposedGroup.isEmpty(); });
}

void ConnectionImport::setUsesProposedGroups(bool uses) {
    usesProposedGroups_ = uses;
    prepareRows();
}

void ConnectionImport::prepareRows() {
    for (Row& row : rows_) {
        row.entry = withSshUser(row.original, sshUser_);
        if (usesProposedGroups_ && !row.proposedGroup.isEmpty())
            row.entry.connection.group = row.proposedGroup;
        row.isChosen = row.entry.problem.isEmpty();
        row.isSaved = row.hasUnprotectedCopy = false;
    }
    skipDuplicates();
    numberTakenNames();

    for (Row& row : rows_)
        row.isChosen = row.isChosen && !row.isDeclined;
    if (!rows_.empty()) Q_EMIT dataChanged(index(0, 0), index(countRows() - 1, kColumns - 1));
}

bool ConnectionImport::hasTunnels() const {
    return std::ranges::any_of(rows_, [](const Row& row) { return row.entry.connection.tunnel.on; });
}

QStringList ConnectionImport::titles() const {
    return {QString(), tr("Name"), tr("Hosts"), tr("SSH tunnel"), tr("Production"), tr("Details")};
}

// Within the file, entries with different names or safeguards are kept, because their author chose both.
void ConnectionImport::skipDuplicates() {
    QHash<QStringList, const Connection*> savedCopies; // The strictest one of each identity.
    for (int row = 0; row < saved_.rowCount(); ++row) {
        const Connection*& copy = savedCopies[importIdentityOf(saved_.at(row))];
        if (copy == nullptr || copy->kind <= saved_.at(row).kind) copy = &saved_.at(row);
    }

    QSet<QStringList> earlier;
    for (Row& row : rows_) {
        if (!row.isChosen) continue;

        const Connection& connection = row.entry.connection;
        const QStringList identity = importIdentityOf(connection);
        const QStringList inFile =
            identity + QStringList{connection.group, connection.name, kindWord(connection.kind)};
        const Connection* const copy = savedCopies.value(identity);
        row.hasUnprotectedCopy = copy != nullptr && connection.kind == Connection::Kind::Production &&
                                 copy->kind != connection.kind;
        if (row.hasUnprotectedCopy)
            row.entry.problem = tr("It is a production connection, but the saved copy “%1” is not. Edit that "
                                   "copy to protect it.")
                                    .arg(qualifiedName(*copy));
        else if (copy != nullptr)
            row.entry.problem = tr("It is already saved as “%1”.").arg(qualifiedName(*copy));
        else if (earlier.contains(inFile))
            row.entry.problem = tr("It repeats an earlier entry.");

        earlier.insert(inFile);
        row.isSaved = copy != nullptr;
        row.isChosen = row.entry.problem.isEmpty();
    }
}

void ConnectionImport::numberTakenNames() {
    QSet<QString> taken;
    for (int row = 0; row < saved_.rowCount(); ++row)
        taken.insert(qualifiedName(saved_.at(row)));

    for (Row& row : rows_) {
        if (!row.isChosen) continue;

        Connection& connection = row.entry.connection;
        const QString name = connection.name;
        for (int number = 2; taken.contains(qualifiedName(connection)); ++number)
            connection.name = QStringLiteral("%1 (%2)").arg(name, QString::number(number));
        taken.insert(qualifiedName(connection));
    }
}

std::vector<std::pair<Connection, const ConnectionFile::Entry*>> ConnectionImport::missingPasswords() const {
    QHash<QStringList, const ConnectionFile::Entry*> entries;
    for (const Row& row : rows_)
        if (row.isSaved && passwordCountOf(row.entry) > 0)
            entries.insert(importIdentityOf(row.entry.connection), &row.entry);

    std::vector<std::pair<Connection, const ConnectionFile::Entry*>> missing;
    for (int row = 0; row < saved_.rowCount(); ++row) {
        const Connection& saved = saved_.at(row);
        const ConnectionFile::Entry* const entry = entries.value(importIdentityOf(saved));
        if (entry != nullptr && !saved.keepSecrets) missing.emplace_back(saved, entry);
    }
    return missing;
}

int ConnectionImport::firstUnprotectedRow() const {
    const auto found = std::ranges::find_if(rows_, &Row::hasUnprotectedCopy);
    return found == rows_.end() ? -1 : int(found - rows_.begin());
}

int ConnectionImport::chosenCount() const {
    return int(std::ranges::count(rows_, true, &Row::isChosen));
}

int ConnectionImport::passwordCount() const {
    int count = 0;
    for (const Row& row : rows_)
        if (row.isChosen) count += passwordCountOf(row.entry);
    for (const auto& [saved, entry] : missingPasswords())
        count += passwordCountOf(*entry);
    return count;
}

int ConnectionImport::apply(Keychain* keychain, QObject* receiver,
                            const std::function<void(const QString& cause)>& failed) {
    // Another console may have imported the same file meanwhile.
    saved_.readAgain();
    beginResetModel();
    skipDuplicates();
    endResetModel();

    std::vector<const ConnectionFile::Entry*> entries;
    std::vector<Connection> connections;
    for (const Row& row : rows_) {
        if (!row.isChosen) continue;

        entries.push_back(&row.entry);
        Connection& connection = connections.emplace_back(row.entry.connection);
        connection.keepSecrets = keychain != nullptr && passwordCountOf(row.entry) > 0;
        connection.readOnly = connection.readOnly || row.isProduction;
        if (row.isProduction)
            connection.kind = Connection::Kind::Production;
        else if (connection.kind == Connection::Kind::Production)
            connection.kind = Connection::Kind::Development;
    }
    connections = saved_.add(std::move(connections));
    const int added = int(connections.size());
    if (keychain == nullptr) return added;

    for (auto& [saved, entry] : missingPasswords()) {
        saved.keepSecrets = true;
        saved_.put(saved);
        connections.push_back(saved);
        entries.push_back(entry);
    }

    const auto done = [failed](const QString& cause) {
        if (!cause.isEmpty()) failed(cause);
    };
    for (std::size_t index = 0; index < entries.size(); ++index) {
        const ConnectionFile::Entry& entry = *entries[index];
        for (auto each = entry.digestPasswords.cbegin(); each != entry.digestPasswords.cend(); ++each)
            storeDigestPassword(*keychain, connections[index], each.key(), each.value(), receiver, done);
        if (!entry.sshPassword.isEmpty())
            storeSshPassword(*keychain, connections[index], entry.sshPassword, receiver, done);
    }
    return added;
}

QString ConnectionImport::detailsOf(const Row& row) {
    if (row.hasUnprotectedCopy) return tr("Warning: %1").arg(row.entry.problem);
    if (!row.entry.problem.isEmpty()) return tr("Skipped: %1").arg(row.entry.problem);

    Connection connection = row.entry.connection;
    connection.tunnel.on = false; // The tunnel has its own column.
    const bool isRenamed = connection.name != row.original.connection.name;
    connection.name = row.original.connection.name;
    const QString outcome =
        isRenamed ? tr("Added as a separate entry. “%1” is not replaced.").arg(qualifiedName(connection))
                  : QString();
    return oneAfterTheOther({row.entry.warning, outcome, accessSummary(connection)});
}

QVariant ConnectionImport::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};

    const Row& row = rows_[std::size_t(index.row())];
    const ConnectionFile::Entry& entry = row.entry;
    const bool isBox = index.column() == kChosen || index.column() == kProduction;
    if (isBox && role == Qt::CheckStateRole && entry.problem.isEmpty()) {
        const bool isChecked = index.column() == kChosen ? row.isChosen : row.isProduction;
        return int(isChecked ? Qt::Checked : Qt::Unchecked);
    }
    if (role == Qt::AccessibleTextRole) return checkCellText(index);
    if (index.column() == kDetails && role == kElideRole) return int(Qt::ElideRight);
    if (role == Qt::ForegroundRole && row.hasUnprotectedCopy)
        return themeOf(QGuiApplication::palette()).crashed;
    if (role != Qt::DisplayRole) return {};

    switch (index.column()) {
    case kName: return qualifiedName(entry.connection);
    case kHosts: return entry.connection.hosts.left(300).simplified();
    case kSsh:
        return entry.connection.tunnel.on ? sshRouteText(entry.connection.tunnel).simplified() : QString();
    case kDetails: return detailsOf(row);
    default: return {};
    }
}

bool ConnectionImport::setData(const QModelIndex& index, const QVariant& value, int role) {
    if (role != Qt::CheckStateRole || !data(index, role).isValid()) return false;

    Row& row = rows_[std::size_t(index.row())];
    (index.column() == kChosen ? row.isChosen : row.isProduction) = value.toInt() == Qt::Checked;
    if (index.column() == kChosen) row.isDeclined = !row.isChosen;
    Q_EMIT dataChanged(index, index);
    return true;
}

} // namespace viv
