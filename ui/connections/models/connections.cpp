#include "ui/connections/models/connections.h"

#include "base/address.h"
#include "client/client.h"
#include "client/target.h"
#include "ui/bridge/text.h"
#include "ui/common/models/settings_file.h"
#include "ui/common/models/shared_file.h"
#include "ui/connections/models/connection_text.h"

#include <QCryptographicHash>
#include <QSet>
#include <QUuid>
#include <algorithm>
#include <array>
#include <tuple>

namespace viv {
namespace {

const QString kSavedConnections = QStringLiteral("connections");
// As the settings write them: never translated.
const std::array<std::pair<Connection::Kind, QString>, 3> kKinds = {
    {{Connection::Kind::Development, QStringLiteral("development")},
     {Connection::Kind::Test, QStringLiteral("test")},
     {Connection::Kind::Production, QStringLiteral("production")}}};

bool comesBefore(const Connection& a, const Connection& b) {
    if (const int groups = a.group.localeAwareCompare(b.group); groups != 0) return groups < 0;
    return a.name.localeAwareCompare(b.name) < 0;
}

Connection::Sasl readSaslKeys(const QSettings& settings) {
    using Method = Connection::Sasl::Method;
    const auto text = [&](const char* key) { return settings.value(QLatin1String(key)).toString(); };
    if (text("sasl").isEmpty() || text("sasl") == u"none") return {};
    if (text("sasl") != u"kerberos") return {.method = Method::Password, .user = text("saslUser")};
    return {.method = Method::Kerberos,
            .principal = text("saslPrincipal"),
            .keyTab = text("saslKeytab"),
            .ticketCache = text("saslTicketCache"),
            .service = text("saslService"),
            .serverRealm = text("saslServerRealm"),
            .canonicalizeHost = settings.value(QStringLiteral("saslCanonicalizeHost"), true).toBool()};
}

void writeSaslKeys(QSettings& settings, const Connection::Sasl& sasl) {
    const auto put = [&](const char* key, const QVariant& value) {
        settings.setValue(QLatin1String(key), value);
    };
    switch (sasl.method) {
    case Connection::Sasl::Method::None: return;
    case Connection::Sasl::Method::Password:
        put("sasl", QStringLiteral("password"));
        put("saslUser", sasl.user);
        return;
    case Connection::Sasl::Method::Kerberos:
        put("sasl", QStringLiteral("kerberos"));
        put("saslPrincipal", sasl.principal);
        put("saslKeytab", sasl.keyTab);
        put("saslTicketCache", sasl.ticketCache);
        put("saslService", sasl.service);
        put("saslServerRealm", sasl.serverRealm);
        put("saslCanonicalizeHost", sasl.canonicalizeHost);
    }
}

Connection read(const QSettings& settings) {
    const auto text = [&](const char* key) { return settings.value(QLatin1String(key)).toString(); };
    Connection one;
    one.id = text("id");
    one.name = text("name");
    one.group = text("group");
    one.notes = text("notes");
    one.hosts = text("hosts");
    one.users = settings.value(QStringLiteral("users")).toStringList();
    one.kind = Connection::Kind::Production; // a kind that this version does not know is handled with care
    for (const auto& [kind, word] : kKinds)
        if (word == text("kind")) one.kind = kind;
    one.colour = std::max(0, settings.value(QStringLiteral("colour")).toInt());
    one.timeoutSeconds = std::clamp(settings.value(QStringLiteral("timeout"), 30).toInt(), 1, 3600);
    one.readOnly =
        settings.value(QStringLiteral("readOnly"), one.kind == Connection::Kind::Production).toBool();
    const auto flag = [&](const char* key, bool otherwise) {
        return settings.value(QLatin1String(key), otherwise).toBool();
    };
    one.keepSecrets = flag("keepSecrets", false);
    one.keepHistory = flag("keepHistory", true);
    one.tls = {flag("tls", false), text("tlsTrust"), text("tlsCertificate"), text("tlsKey"),
               flag("tlsVerifyHost", true)};
    one.tunnel = {flag("tunnel", false), text("tunnelHost"), text("tunnelUser"), text("tunnelKey"),
                  std::clamp(settings.value(QStringLiteral("tunnelPort")).toInt(), 0, 65535)};
    one.sasl = readSaslKeys(settings);
    return one;
}

void write(QSettings& settings, const Connection& one) {
    const auto put = [&](const char* key, const QVariant& value) {
        settings.setValue(QLatin1String(key), value);
    };
    put("id", one.id);
    put("name", one.name);
    put("group", one.group);
    put("notes", one.notes);
    put("hosts", one.hosts);
    put("users", one.users);
    put("kind", kKinds[std::size_t(one.kind)].second);
    put("colour", one.colour);
    put("timeout", one.timeoutSeconds);
    put("readOnly", one.readOnly);
    put("keepSecrets", one.keepSecrets);
    put("keepHistory", one.keepHistory);
    put("tls", one.tls.on);
    put("tlsTrust", one.tls.trust);
    put("tlsCertificate", one.tls.certificate);
    put("tlsKey", one.tls.key);
    put("tlsVerifyHost", one.tls.verifyHost);
    put("tunnel", one.tunnel.on);
    put("tunnelHost", one.tunnel.host);
    put("tunnelUser", one.tunnel.user);
    put("tunnelKey", one.tunnel.keyFile);
    put("tunnelPort", one.tunnel.port);
    writeSaslKeys(settings, one.sasl);
}

// Makes each group contiguous, in the order of first appearance, after the connections without a group.
void gatherGroups(std::vector<Connection>& all) {
    QHash<QString, qsizetype> ranks{{QString(), 0}};
    for (const Connection& one : all)
        if (!ranks.contains(one.group)) ranks.insert(one.group, ranks.size());
    std::ranges::stable_sort(all, {}, [&ranks](const Connection& one) { return ranks.value(one.group); });
}

// Up to schema 4, the name identified a connection in the keychain, the bookmarks and the previous tabs. A
// connection without an ID therefore takes its name as its ID, which keeps all of those valid, and gives the
// same result in every console. An entry that was copied in the file gets an ID of its own.
void completeIds(std::vector<Connection>& all) {
    QSet<QString> taken;
    for (Connection& one : all) {
        if (taken.contains(one.id)) one.id.clear();
        taken.insert(one.id);
    }

    for (Connection& one : all) {
        if (!one.id.isEmpty()) continue;
        one.id = one.name;
        for (int number = 2; taken.contains(one.id); ++number)
            one.id = one.name + u'#' + QString::number(number);
        taken.insert(one.id);
    }
}

std::vector<Connection> readAll(QSettings& settings) {
    std::vector<Connection> all;
    const int count = settings.beginReadArray(kSavedConnections);
    for (int each = 0; each < count; ++each) {
        settings.setArrayIndex(each);
        Connection one = read(settings);
        if (!one.name.isEmpty() && !one.hosts.isEmpty()) all.push_back(std::move(one));
    }
    settings.endArray();

    const bool hasStoredOrder = std::ranges::any_of(all, [](const auto& one) { return !one.id.isEmpty(); });
    if (!hasStoredOrder) std::ranges::stable_sort(all, comesBefore);
    completeIds(all);
    gatherGroups(all);
    return all;
}

void writeAll(QSettings& settings, const std::vector<Connection>& all) {
    settings.remove(kSavedConnections);
    settings.beginWriteArray(kSavedConnections, int(all.size()));
    for (std::size_t each = 0; each < all.size(); ++each) {
        settings.setArrayIndex(int(each));
        write(settings, all[each]);
    }
    settings.endArray();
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

struct Place {
    QStringList servers; // each written in one way
    QStringList fingerprints;
    QString sshHost; // It is empty for a direct connection.
    std::string chroot;
};

// Returns the typed and the learned addresses. Through a tunnel, a loopback address means the SSH host.
std::vector<zk::client::Address> knownAddressesOf(const Connection& connection) {
    std::vector<zk::client::Address> all;
    for (const QString& hosts : QStringList(connection.hosts) + connection.learned.addresses)
        if (const auto parsed = zk::client::parseServers(hosts.toStdString()))
            all.insert(all.end(), parsed->servers.begin(), parsed->servers.end());

    const auto isOwn = [](const std::string& host) { return zk::isLoopback(host) || zk::isWildcard(host); };
    for (zk::client::Address& server : all) {
        if (connection.tunnel.on && isOwn(server.host)) server.host = sshHostOf(connection).toStdString();
        if (isOwn(server.host)) server.host = "localhost";
    }
    return all;
}

Place placeOf(const Connection& connection, const HostNames& names) {
    const auto parsed = zk::client::parseServers(connection.hosts.toStdString());
    Place place{{},
                connection.learned.fingerprints,
                sshHostOf(connection).toLower(),
                parsed ? parsed->chroot : std::string()};
    for (const zk::client::Address& server : knownAddressesOf(connection)) {
        place.servers += fromUtf8(zk::client::toString(server)).toLower();
        for (const QString& address : names.addressesOf(fromUtf8(server.host)))
            place.servers += fromUtf8(zk::client::toString({address.toStdString(), server.port})).toLower();
    }
    return place;
}

// A Docker target without a context may lead to the ensemble of that name on any engine.
bool isPinnedFormOf(const Place& pinned, const Place& unpinned) {
    const QString target = unpinned.servers.value(0);
    return target.startsWith(u"docker:") && pinned.servers.value(0).startsWith(target + u'@');
}

// Two SSH hosts may lead to different networks, in which the same address is another server. In every other
// case, a common address counts, so that a protected ensemble stays protected on a VPN or for another user.
bool shareServers(const Place& one, const Place& other) {
    const auto overlap = [](const QStringList& first, const QStringList& second) {
        return std::ranges::any_of(first, [&](const QString& each) { return second.contains(each); });
    };
    const bool areOtherNetworks =
        !one.sshHost.isEmpty() && !other.sshHost.isEmpty() && one.sshHost != other.sshHost;
    if (isPinnedFormOf(one, other) || isPinnedFormOf(other, one)) return true;
    return overlap(one.fingerprints, other.fingerprints) ||
           (!areOtherNetworks && overlap(one.servers, other.servers));
}

// "v1" is the version of the fingerprints' format.
QString fingerprintsKeyOf(const QString& hosts, const QString& tunnel) {
    const QString route = hosts + u' ' + tunnel;
    return QStringLiteral("fingerprints/v1/") +
           QString::fromLatin1(
               QCryptographicHash::hash(route.toUtf8(), QCryptographicHash::Sha256).left(8).toHex());
}

// Returns the settings key for the fingerprints of a connection's route.
QString fingerprintsKeyOf(const Connection& connection) {
    return fingerprintsKeyOf(connection.hosts, sshRouteOf(connection));
}

// Like fingerprintsKeyOf(), but falls back to the key of earlier releases, which has only the SSH host.
QString storedFingerprintsKeyOf(const Connection& connection, const QSettings& settings) {
    const QString key = fingerprintsKeyOf(connection);
    const bool isCurrent = !connection.tunnel.on || settings.contains(key);
    return isCurrent ? key : fingerprintsKeyOf(connection.hosts, connection.tunnel.host);
}

// Returns true if fingerprints will show whether `open` reaches the ensemble of `saved`. A connection that
// has not been checked yet is read-only until its fingerprints have been read.
bool canCompareFingerprints(const Connection& saved, const Connection& open, const QSettings& settings) {
    const bool hasFoundNone = !open.learned.addresses.isEmpty() && open.learned.fingerprints.isEmpty();
    return !hasFoundNone && settings.contains(storedFingerprintsKeyOf(saved, settings));
}

// Returns the key for the fingerprints of other ensembles that the same hosts have led to.
QString unconfirmedKeyOf(const QString& fingerprintsKey) {
    return fingerprintsKey + QStringLiteral("-unconfirmed");
}

bool hasProtectedRoute(const std::vector<Connection>& all, const QString& key) {
    return std::ranges::any_of(
        all, [&](const Connection& one) { return one.isProtected() && fingerprintsKeyOf(one) == key; });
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
    : QAbstractListModel(parent), settings_(settings), all_(readAll(settings)) {}

const Connection* Connections::find(const QString& id) const {
    const auto found = std::ranges::find(all_, id, &Connection::id);
    return found == all_.end() ? nullptr : &*found;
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

void Connections::change(const std::function<void(std::vector<Connection>&)>& edit) {
    std::vector<Connection> all;
    const bool kept = changeShared(settings_, [&] {
        all = settings_.contains(kConnectionsIncompleteKey) ? all_ : readAll(settings_);
        edit(all);
        gatherGroups(all);
        writeAll(settings_, all);
        for (const Connection& former : all_)
            if (const QString key = fingerprintsKeyOf(former); !hasProtectedRoute(all, key)) {
                settings_.remove(key);
                settings_.remove(unconfirmedKeyOf(key));
            }
    });
    take(std::move(all));
    if (!kept) Q_EMIT notKept();
}

void Connections::readAgain() {
    if (!settings_.contains(kConnectionsIncompleteKey)) take(readAll(settings_));
}

void Connections::take(std::vector<Connection> all) {
    if (all == all_) return;
    beginResetModel();
    all_ = std::move(all);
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

    const Place own = placeOf(open, names_), other = placeOf(*saved, names_);
    const bool hasSameRoute = open.id.isEmpty() || sshRouteOf(open) == sshRouteOf(*saved);
    if (shareServers(own, other) && hasSameRoute && own.chroot == other.chroot) {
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
    const QString key = fingerprintsKeyOf(open);
    const QStringList& seen = open.learned.fingerprints;
    if (seen.isEmpty() || !hasProtectedRoute(all_, key)) return true;

    const QStringList stored = settings_.value(key).toStringList();
    const auto isStored = [&stored](const QString& fingerprint) { return stored.contains(fingerprint); };
    if (stored.isEmpty() || std::ranges::any_of(seen, isStored)) {
        acceptEnsemble(open);
        return true;
    }

    changeShared(settings_, [&] {
        QStringList unconfirmed = seen + settings_.value(unconfirmedKeyOf(key)).toStringList();
        unconfirmed.removeDuplicates();
        settings_.setValue(unconfirmedKeyOf(key), unconfirmed.mid(0, kUnconfirmedMax));
    });
    return false;
}

void Connections::acceptEnsemble(const Connection& open) {
    const QString key = fingerprintsKeyOf(open);
    const QStringList& fingerprints = open.learned.fingerprints;
    const bool isCurrent =
        settings_.value(key).toStringList() == fingerprints && !settings_.contains(unconfirmedKeyOf(key));
    if (fingerprints.isEmpty() || !hasProtectedRoute(all_, key) || isCurrent) return;

    changeShared(settings_, [&] {
        settings_.setValue(key, fingerprints);
        settings_.remove(unconfirmedKeyOf(key));
    });
}

void Connections::lookUp(const Connection& connection, std::function<void()> then) {
    QStringList hosts;
    const auto add = [&hosts](const Connection& of) {
        for (const zk::client::Address& server : knownAddressesOf(of)) {
            const QString host = fromUtf8(server.host);
            // Names behind a tunnel belong to another network.
            if (of.tunnel.on && host != sshHostOf(of)) continue;
            if (host != u"localhost" && !zk::client::targetOf({server})) hosts += host;
        }
    };
    for (const Connection& one : all_)
        if (one.isProtected()) add(one);
    if (strictestCare() == Care()) return then(); // there is nothing to be careful with
    add(connection);
    names_.lookUp(hosts, std::move(then));
}

const Connection* Connections::sharingServers(const Connection& with) const {
    const Place wanted = placeOf(with, names_);
    const Connection* found = nullptr;
    std::tuple<Connection::Kind, bool, bool> most;
    for (const Connection& one : all_) {
        Connection known = one;
        // Published ports change, so they count only for a tab, whose check has just listed them.
        if (!with.learned.addresses.isEmpty()) {
            const QString key = storedFingerprintsKeyOf(one, settings_);
            known.learned = {published_.value(one.hosts),
                             settings_.value(key).toStringList() +
                                 settings_.value(unconfirmedKeyOf(key)).toStringList()};
        }

        // Two SSH hosts may also lead to the same network, so only fingerprints can end the protection.
        Place place = placeOf(known, names_);
        if (one.isProtected() && one.tunnel.on && !canCompareFingerprints(one, with, settings_))
            place.sshHost.clear();

        const std::tuple care(one.kind, one.readOnly, place.chroot == wanted.chroot);
        if (!shareServers(place, wanted) || (found != nullptr && care <= most)) continue;
        found = &one;
        most = care;
    }
    const bool locked = found != nullptr && found->kind == Connection::Kind::Production && found->readOnly;
    return !locked && settings_.contains(kConnectionsIncompleteKey) ? &unreadableConnection() : found;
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
    if (placeOf(*known, names_).chroot != placeOf(unsaved, names_).chroot) return unsaved;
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
