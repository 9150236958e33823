#include "ui/connections/models/connection_text.h"

#include "client/target.h"
#include "ui/bridge/text.h"

namespace viv {

QString qualifiedName(const Connection& connection) {
    if (connection.group.isEmpty()) return connection.name;
    return Connections::tr("%1 / %2").arg(connection.group, connection.name);
}

QString addressSummary(const Connection& connection) {
    const auto parsed = zk::client::parseServers(connection.hosts.toStdString());
    if (!parsed) return connection.hosts;

    QString servers = fromUtf8(zk::client::toString(parsed->servers.front()));
    if (const std::size_t others = parsed->servers.size() - 1; others > 0)
        servers = Connections::tr("%1 and %2 more").arg(servers, countText(others));
    return parsed->chroot.empty() ? servers : listed({servers, fromUtf8(parsed->chroot)});
}

QString sshRouteText(const Connection::Tunnel& tunnel) {
    const QString account = tunnel.user.isEmpty() ? tunnel.host : tunnel.user + u'@' + tunnel.host;
    return tunnel.port == 0 ? account : account + u':' + QString::number(tunnel.port);
}

QString accessSummary(const Connection& connection) {
    QStringList parts;
    if (connection.tunnel.on) parts += Connections::tr("SSH: %1").arg(connection.tunnel.host);
    if (connection.tls.on) parts += QStringLiteral("TLS");
    if (connection.sasl.method == Connection::Sasl::Method::Kerberos) parts += QStringLiteral("Kerberos");
    if (connection.sasl.method == Connection::Sasl::Method::Password) parts += QStringLiteral("SASL");
    if (!connection.users.isEmpty()) parts += Connections::tr("digest: %1").arg(listed(connection.users));
    return listed(parts);
}

std::vector<Connection> connectionsNamed(const Connections& saved, const QString& name) {
    std::vector<Connection> found;
    for (const Qt::CaseSensitivity sensitivity : {Qt::CaseSensitive, Qt::CaseInsensitive}) {
        for (int row = 0; row < saved.rowCount(); ++row) {
            const Connection& each = saved.at(row);
            const QStringList spellings{each.name, each.group + u'/' + each.name, qualifiedName(each)};
            if (spellings.contains(name, sensitivity)) found.push_back(each);
        }
        if (!found.empty()) break;
    }
    return found;
}

} // namespace viv
