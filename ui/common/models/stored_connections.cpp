#include "ui/common/models/stored_connections.h"

#include <QCryptographicHash>
#include <QSet>

#include <algorithm>

namespace viv {
namespace {

constexpr QLatin1String kConnectionsGroup("connections");

// Keeps only the fields of the chosen method. If no method is given, the other fields determine it.
Connection::Sasl completedSasl(Connection::Sasl sasl, bool hasMethod) {
    using Method = Connection::Sasl::Method;
    const QString kerberosFields =
        sasl.principal + sasl.keyTab + sasl.ticketCache + sasl.service + sasl.serverRealm;
    if (!hasMethod && !sasl.user.isEmpty()) sasl.method = Method::Password;
    if (!hasMethod && !kerberosFields.isEmpty()) sasl.method = Method::Kerberos;

    if (sasl.method == Method::None) return {};
    if (sasl.method == Method::Password) return {.method = Method::Password, .user = sasl.user};
    sasl.user.clear();
    return sasl;
}

// Reads the connection in the current group.
Connection readOneConnection(const QSettings& settings) {
    const auto has = [&settings](const char* key) { return settings.contains(QLatin1String(key)); };

    Connection connection;
    connection.kind = Connection::Kind::Production;
    for (const ConnectionField& field : fieldsOf(connection))
        if (has(field.key)) field.setValue(settings.value(QLatin1String(field.key)));

    Connection::Tls& tls = connection.tls;
    if (connection.name.isEmpty()) connection.name = connection.hosts;
    if (!has("readOnly")) connection.readOnly = connection.kind == Connection::Kind::Production;
    if (!has("tls")) tls.on = !tls.trust.isEmpty() || !tls.certificate.isEmpty() || !tls.key.isEmpty();
    if (!has("tunnel")) connection.tunnel.on = !connection.tunnel.host.isEmpty();
    connection.sasl = completedSasl(connection.sasl, has("sasl"));
    connection.users.removeAll(QString());
    return connection;
}

// Returns true if readOneConnection() gives the field this value anyway. Every change of a setting rewrites
// the whole file, so such fields are not stored.
bool isImplied(const ConnectionField& field, const ConnectionField& initial) {
    constexpr std::string_view kDerivedKeys[] = {"kind", "readOnly", "tls", "tunnel", "sasl"};
    return std::ranges::count(kDerivedKeys, std::string_view(field.key)) == 0 &&
           field.value() == initial.value();
}

// The ID defaults to the name, which gives the same result in every console. An entry that was copied in the
// file gets an ID of its own.
void completeIds(std::vector<Connection>& connections) {
    QSet<QString> taken;
    for (Connection& connection : connections) {
        if (taken.contains(connection.id)) connection.id.clear();
        taken.insert(connection.id);
    }

    for (Connection& connection : connections) {
        if (!connection.id.isEmpty()) continue;

        connection.id = connection.name;
        for (int number = 2; taken.contains(connection.id); ++number)
            connection.id = connection.name + u'#' + QString::number(number);
        taken.insert(connection.id);
    }
}

} // namespace

// The key "size" is ignored, because users easily forget to update it.
std::vector<Connection> readConnections(QSettings& settings) {
    settings.beginGroup(kConnectionsGroup);
    QStringList numbers = settings.childGroups();
    std::ranges::sort(numbers, {}, [](const QString& number) { return number.toInt(); });

    std::vector<Connection> connections;
    for (const QString& number : std::as_const(numbers)) {
        settings.beginGroup(number);
        connections.push_back(readOneConnection(settings));
        settings.endGroup();
    }
    settings.endGroup();

    std::erase_if(connections, [](const Connection& connection) { return connection.hosts.isEmpty(); });
    completeIds(connections);
    return connections;
}

void writeConnections(QSettings& settings, const std::vector<Connection>& connections) {
    settings.remove(kConnectionsGroup);
    settings.beginWriteArray(kConnectionsGroup, int(connections.size()));

    Connection initial, connection;
    const std::vector<ConnectionField> defaults = fieldsOf(initial), fields = fieldsOf(connection);
    for (std::size_t index = 0; index < connections.size(); ++index) {
        settings.setArrayIndex(int(index));
        connection = connections[index];
        for (std::size_t at = 0; at < fields.size(); ++at)
            if (!isImplied(fields[at], defaults[at]))
                settings.setValue(QLatin1String(fields[at].key), fields[at].value());
    }
    settings.endArray();
}

// "v2" is the version of the format.
QString fingerprintsSettingOf(const Route& route) {
    const QByteArray hash =
        QCryptographicHash::hash(QByteArray::fromStdString(route.key()), QCryptographicHash::Sha256);
    return QStringLiteral("fingerprints/v2/") + QString::fromLatin1(hash.left(8).toHex());
}

QString unconfirmedFingerprintsSettingOf(const Route& route) {
    return fingerprintsSettingOf(route) + QStringLiteral("-unconfirmed");
}

} // namespace viv
