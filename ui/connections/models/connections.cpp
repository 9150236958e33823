#include "ui/connections/models/connections.h"

#include "base/address.h"
#include "client/client.h"
#include "client/target.h"
#include "ui/bridge/text.h"
#include "ui/common/models/settings.h"
#include "ui/common/models/shared_file.h"
#include "ui/common/models/stored_connections.h"

#include <QUuid>
#include <algorithm>
#include <tuple>

namespace viv {
namespace {

// Makes each group contiguous, in the order of first appearance, after the connections without a group.
void gatherGroups(std::vector<Connection>& all) {
    QHash<QString, qsizetype> ranks{{QString(), 0}};
    for (const Connection& one : all)
        if (!ranks.contains(one.group)) ranks.insert(one.group, ranks.size());
    std::ranges::stable_sort(all, {}, [&ranks](const Connection& one) { return ranks.value(one.group); });
}

std::vector<Connection> readAll(QSettings& settings) {
    std::vector<Connection> all = readConnections(settings);
    if (settings.contains(kSettingsProblemKey))
        for (Connection& connection : all)
            connection.readOnly = true;
    gatherGroups(all);
    return all;
}

QHash<QString, int> rowsByIdOf(const std::vector<Connection>& all) {
    QHash<QString, int> rows;
    for (int row = 0; const Connection& one : all)
        rows.insert(one.id, row++);
    return rows;
}

// Represents the connections that a damaged settings file may hide. It has no hosts.
const Connection& unreadableConnection() {
    static const Connection kUnreadable = [] {
        Connection made;
        made.name = QStringLiteral("vivarium.ini");
        made.kind = Connection::Kind::Production;
        made.readOnly = true;
        return made;
    }();
    return kUnreadable;
}

// Returns the route with the addresses that a tab has learned from its ensemble.
Route knownRouteOf(const Connection& connection) {
    return connection.route().withServers(connection.learned.addresses);
}

bool haveCommonFingerprint(const QStringList& first, const QStringList& second) {
    return std::ranges::any_of(first, [&second](const QString& each) { return second.contains(each); });
}

// Returns true if fingerprints will show whether `open` reaches the ensemble of `saved`. A connection that
// has not been checked yet is read-only until its fingerprints have been read.
bool canCompareFingerprints(const Connection& saved, const Connection& open, const QSettings& settings) {
    const bool hasFoundNone = !open.learned.addresses.isEmpty() && open.learned.fingerprints.isEmpty();
    return !hasFoundNone && settings.contains(fingerprintsSettingOf(saved.route()));
}

bool hasProtectedRoute(const std::vector<Connection>& all, const Route& route) {
    return std::ranges::any_of(
        all, [&](const Connection& one) { return one.isProtected() && one.route() == route; });
}

// See Connections::put().
void keepUneditedFields(Connection& edited, const Connection& seen, const Connection& stored) {
    const auto merge = [](auto& into, const auto& base, const auto& current, auto... fields) {
        ((into.*fields = into.*fields == base.*fields ? current.*fields : into.*fields), ...);
    };
    merge(edited, seen, stored, &Connection::name, &Connection::group, &Connection::notes, &Connection::hosts,
          &Connection::users, &Connection::colour, &Connection::timeoutSeconds, &Connection::keepSecrets,
          &Connection::tls, &Connection::sasl);

    using Tunnel = Connection::Tunnel;
    merge(edited.tunnel, seen.tunnel, stored.tunnel, &Tunnel::on, &Tunnel::host, &Tunnel::user,
          &Tunnel::keyFile, &Tunnel::port);
}

// See Connections::put().
void keepUnseenProtection(Connection& edited, const Connection& seen, const Connection& stored) {
    if (stored.kind != seen.kind) edited.kind = std::max(edited.kind, stored.kind);
    if (stored.readOnly && !seen.readOnly) edited.readOnly = true;
    if (!stored.keepHistory && seen.keepHistory) edited.keepHistory = false;
}

} // namespace

const QColor& markOf(const Connection& connection, const Theme& theme) {
    if (connection.colour == 0 && connection.kind == Connection::Kind::Production) return theme.crashed;
    return theme.marks[std::size_t(connection.colour) % theme.marks.size()];
}

QString kindWord(Connection::Kind kind) {
    switch (kind) {
    case Connection::Kind::Development: return Connections::tr("Development");
    case Connection::Kind::Test: return Connections::tr("Test");
    case Connection::Kind::Production: break;
    }
    return Connections::tr("Production");
}

Connections::Connections(QSettings& settings, QObject* parent)
    : QAbstractListModel(parent), settings_(settings), all_(readAll(settings)), rowsById_(rowsByIdOf(all_)) {}

const Connection* Connections::find(const QString& id) const {
    const int row = rowsById_.value(id, -1);
    return row < 0 ? nullptr : &at(row);
}

QString Connections::put(Connection connection, const Connection* seen) {
    if (connection.id.isEmpty()) connection.id = QUuid::createUuid().toString(QUuid::WithoutBraces);
    connection.learned = {};
    connection.namedAfter.clear();

    if (seen == nullptr) seen = find(connection.id);
    const Connection base = seen != nullptr ? *seen : Connection();

    change([&connection, &base](std::vector<Connection>& all) {
        const auto former = std::ranges::find(all, connection.id, &Connection::id);
        if (former != all.end()) {
            keepUneditedFields(connection, base, *former);
            keepUnseenProtection(connection, base, *former);
        }
        if (former != all.end() && former->group == connection.group) {
            *former = connection;
            return;
        }
        if (former != all.end()) all.erase(former);
        all.push_back(connection);
    });
    return connection.id;
}

std::vector<Connection> Connections::add(std::vector<Connection> connections) {
    for (Connection& connection : connections)
        connection.id = QUuid::createUuid().toString(QUuid::WithoutBraces);

    change([&connections](std::vector<Connection>& all) {
        all.insert(all.end(), connections.begin(), connections.end());
    });
    return connections;
}

void Connections::remove(const QString& id) {
    if (find(id) == nullptr) return;
    change([&id](std::vector<Connection>& all) {
        std::erase_if(all, [&id](const Connection& one) { return one.id == id; });
    });
}

void Connections::move(const QString& id, const QString& group, const QString& beforeId) {
    change([&](std::vector<Connection>& all) {
        const auto former = std::ranges::find(all, id, &Connection::id);
        if (former == all.end() || id == beforeId) return;
        const bool isAloneInGroup = std::ranges::count(all, former->group, &Connection::group) == 1;
        if (isAloneInGroup && former->group == group) return;

        Connection moved = *former;
        moved.group = group;
        all.erase(former);
        const auto before = std::ranges::find_if(
            all, [&](const Connection& one) { return one.id == beforeId && one.group == group; });
        all.insert(before, std::move(moved));
    });
}

void Connections::moveToGroup(const QStringList& ids, const QString& group) {
    change([&](std::vector<Connection>& all) {
        const auto stays = [&](const Connection& one) { return !ids.contains(one.id) || one.group == group; };
        for (Connection& moved : std::ranges::stable_partition(all, stays))
            moved.group = group;
    });
}

void Connections::renameGroup(const QString& group, const QString& name) {
    change([&](std::vector<Connection>& all) {
        for (Connection& one : all)
            if (one.group == group) one.group = name;
    });
}

void Connections::markAsProduction(const QStringList& ids) {
    change([&ids](std::vector<Connection>& all) {
        for (Connection& one : all) {
            if (!ids.contains(one.id)) continue;
            one.kind = Connection::Kind::Production;
            one.readOnly = true;
        }
    });
}

void Connections::change(const std::function<void(std::vector<Connection>&)>& edit) {
    std::vector<Connection> all;
    const bool kept = changeShared(settings_, [&] {
        all = readAll(settings_);
        edit(all);
        gatherGroups(all);
        writeConnections(settings_, all);
        for (const Connection& former : all_) {
            const Route route = former.route();
            if (!settings_.contains(fingerprintsSettingOf(route)) || hasProtectedRoute(all, route)) continue;

            settings_.remove(fingerprintsSettingOf(route));
            settings_.remove(unconfirmedFingerprintsSettingOf(route));
        }
    });
    take(std::move(all));
    if (!kept) Q_EMIT notKept();
}

void Connections::readAgain() {
    take(readAll(settings_));
}

void Connections::take(std::vector<Connection> all) {
    if (all == all_) return;
    beginResetModel();
    all_ = std::move(all);
    rowsById_ = rowsByIdOf(all_);
    endResetModel();
    Q_EMIT changed();
}

QStringList Connections::groups() const {
    QStringList groups;
    for (const Connection& one : all_)
        if (!one.group.isEmpty() && !groups.contains(one.group)) groups += one.group;
    return groups;
}

bool Connections::isNameTaken(const Connection& connection) const {
    return std::ranges::any_of(all_, [&](const Connection& other) {
        return other.id != connection.id && other.name == connection.name && other.group == connection.group;
    });
}

Connection Connections::copyOf(Connection saved) const {
    const QString name = saved.name;
    saved.id.clear();
    saved.name = tr("%1 (copy)").arg(name);
    for (int number = 2; isNameTaken(saved); ++number)
        saved.name = tr("%1 (copy %2)").arg(name, QString::number(number));
    return saved;
}

QString Connections::labelOf(const Connection& saved) const {
    if (isNameTaken(saved)) return QStringLiteral("%1 (%2)").arg(saved.name, saved.hosts);
    const bool isAmbiguous = std::ranges::count(all_, saved.name, &Connection::name) > 1;
    return isAmbiguous && !saved.group.isEmpty() ? tr("%1 / %2").arg(saved.group, saved.name) : saved.name;
}

Connection Connections::relabelled(Connection open) const {
    const Connection* const saved = find(open.labelId());
    if (saved == nullptr) return open;

    const Route own = knownRouteOf(open), other = saved->route();
    const bool hasSameTunnel = open.id.isEmpty() || own.hasSameTunnel(other);
    if (own.overlaps(other, names_) && hasSameTunnel && own.chroot() == other.chroot()) {
        open.name = labelOf(*saved);
    } else {
        open.id.clear();
        open.namedAfter.clear();
        open.name.clear();
    }
    return open;
}

Care Connections::strictestCare() const {
    Care strictest;
    for (const Connection& one : all_)
        if (one.isProtected()) strictest = std::max(strictest, Care(one.kind, one.readOnly));
    return strictest;
}

bool Connections::storeFingerprints(const Connection& open) {
    constexpr qsizetype kUnconfirmedMax = 100;
    const Route route = open.route();
    const QStringList& seen = open.learned.fingerprints;
    if (seen.isEmpty() || !hasProtectedRoute(all_, route)) return true;

    const QStringList stored = settings_.value(fingerprintsSettingOf(route)).toStringList();
    if (stored.isEmpty() || haveCommonFingerprint(seen, stored)) {
        acceptEnsemble(open);
        return true;
    }

    changeShared(settings_, [&] {
        QStringList unconfirmed =
            seen + settings_.value(unconfirmedFingerprintsSettingOf(route)).toStringList();
        unconfirmed.removeDuplicates();
        settings_.setValue(unconfirmedFingerprintsSettingOf(route), unconfirmed.mid(0, kUnconfirmedMax));
    });
    return false;
}

void Connections::acceptEnsemble(const Connection& open) {
    const Route route = open.route();
    const QString key = fingerprintsSettingOf(route);
    const QStringList& fingerprints = open.learned.fingerprints;
    const bool isCurrent = settings_.value(key).toStringList() == fingerprints &&
                           !settings_.contains(unconfirmedFingerprintsSettingOf(route));
    if (fingerprints.isEmpty() || !hasProtectedRoute(all_, route) || isCurrent) return;

    changeShared(settings_, [&] {
        settings_.setValue(key, fingerprints);
        settings_.remove(unconfirmedFingerprintsSettingOf(route));
    });
}

void Connections::lookUp(const Connection& connection, std::function<void()> then) {
    QStringList hosts;
    const auto add = [&hosts](const Connection& of) {
        const Route route = knownRouteOf(of), direct = route.withoutTunnel();
        for (const zk::client::Address& server : direct.servers()) {
            // Names behind a tunnel belong to another network.
            if (route.ssh() && server.host != route.sshHost()) continue;
            if (!zk::isLoopback(server.host) && !zk::client::targetOf({server}))
                hosts += fromUtf8(server.host);
        }
    };
    for (const Connection& one : all_)
        if (one.isProtected()) add(one);
    if (strictestCare() == Care()) return then(); // there is nothing to be careful with
    add(connection);
    names_.lookUp(hosts, std::move(then));
}

const Connection* Connections::sharingServers(const Connection& with) const {
    const Route wanted = knownRouteOf(with);
    const Connection* found = nullptr;
    std::tuple<Connection::Kind, bool, bool> most;
    for (const Connection& one : all_) {
        Route route = one.route();
        QStringList fingerprints;
        // Published ports change, so they count only for a tab, whose check has just listed them.
        if (!with.learned.addresses.isEmpty()) {
            fingerprints = settings_.value(fingerprintsSettingOf(route)).toStringList() +
                           settings_.value(unconfirmedFingerprintsSettingOf(route)).toStringList();
            route = route.withServers(published_.value(one.hosts));
        }

        // Two SSH hosts may also lead to the same network, so only fingerprints can end the protection.
        if (one.isProtected() && one.tunnel.on && !canCompareFingerprints(one, with, settings_))
            route = route.withoutTunnel();

        const bool isSameEnsemble =
            route.overlaps(wanted, names_) || haveCommonFingerprint(fingerprints, with.learned.fingerprints);
        const std::tuple care(one.kind, one.readOnly, route.chroot() == wanted.chroot());
        if (!isSameEnsemble || (found != nullptr && care <= most)) continue;
        found = &one;
        most = care;
    }
    const bool locked = found != nullptr && found->kind == Connection::Kind::Production && found->readOnly;
    return !locked && settings_.contains(kSettingsProblemKey) ? &unreadableConnection() : found;
}

Care Connections::careOf(const Connection& with) const {
    const Connection* known = sharingServers(with);
    return known != nullptr ? Care(known->kind, known->readOnly) : Care();
}

Connection Connections::recognised(Connection unsaved) const {
    const Connection* known = sharingServers(unsaved);
    if (known == nullptr) return unsaved;
    unsaved.raiseProtectionTo(*known);
    unsaved.colour = known->colour;
    if (known->hosts.isEmpty()) return unsaved;
    unsaved.keepHistory = unsaved.keepHistory && known->keepHistory;
    if (known->route().chroot() != unsaved.route().chroot()) return unsaved;
    unsaved.name = known->name;
    unsaved.namedAfter = known->id;
    return unsaved;
}

int Connections::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : int(all_.size());
}

QVariant Connections::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};
    const Connection& one = at(index.row());
    switch (role) {
    case Qt::DisplayRole: return one.group.isEmpty() ? one.name : tr("%1 / %2").arg(one.group, one.name);
    case Qt::ToolTipRole: return QStringLiteral("%1\n%2\n%3").arg(one.name, one.hosts, one.notes).trimmed();
    case Qt::AccessibleTextRole:
        return tr("%1, %2, %3")
            .arg(one.name, kindWord(one.kind), one.readOnly ? tr("read-only") : tr("writable"));
    default: return {};
    }
}

} // namespace viv
