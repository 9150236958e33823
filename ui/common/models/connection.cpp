#include "ui/common/models/connection.h"

#include <limits>
#include <type_traits>

namespace viv {

std::vector<ConnectionField> fieldsOf(Connection& connection) {
    static const QStringList kKinds = QStringLiteral("development test production").split(u' ');
    static const QStringList kMethods = QStringLiteral("none password kerberos").split(u' ');
    const auto number = [](const char* key, ConnectionField::JsonKey json, int* member, int least, int most) {
        return ConnectionField{key, json, member, {}, least, most};
    };
    const auto path = [](const char* key, ConnectionField::JsonKey json, QString* member) {
        return ConnectionField{.key = key, .json = json, .member = member, .isPath = true};
    };

    return {
        {"id", {}, &connection.id},
        {"name", {"name"}, &connection.name},
        {"group", {"group"}, &connection.group},
        {"notes", {"notes"}, &connection.notes},
        {"hosts", {"hosts"}, &connection.hosts},
        {"kind", {"environment"}, &connection.kind, kKinds},
        {"readOnly", {"readOnly"}, &connection.readOnly},
        {"keepSecrets", {}, &connection.keepSecrets},
        {"keepHistory", {"keepHistory"}, &connection.keepHistory},
        number("colour", {"colour"}, &connection.colour, 0, std::numeric_limits<int>::max()),
        number("timeout", {"timeoutSeconds"}, &connection.timeoutSeconds, 1, 3600),
        {"users", {"digestUsers"}, &connection.users},

        {"tls", {}, &connection.tls.on},
        path("tlsTrust", {"trust", "tls"}, &connection.tls.trust),
        path("tlsCertificate", {"certificate", "tls"}, &connection.tls.certificate),
        path("tlsKey", {"key", "tls"}, &connection.tls.key),
        {"tlsVerifyHost", {"verifyHost", "tls"}, &connection.tls.verifyHost},

        {"tunnel", {}, &connection.tunnel.on},
        {"tunnelHost", {"host", "ssh"}, &connection.tunnel.host},
        number("tunnelPort", {"port", "ssh"}, &connection.tunnel.port, 0, 65535),
        {"tunnelUser", {"user", "ssh"}, &connection.tunnel.user},
        path("tunnelKey", {"keyFile", "ssh"}, &connection.tunnel.keyFile),

        {"sasl", {"method", "sasl"}, &connection.sasl.method, kMethods},
        {"saslUser", {"user", "sasl"}, &connection.sasl.user},
        {"saslPrincipal", {"principal", "sasl"}, &connection.sasl.principal},
        path("saslKeytab", {"keytab", "sasl"}, &connection.sasl.keyTab),
        path("saslTicketCache", {"ticketCache", "sasl"}, &connection.sasl.ticketCache),
        {"saslService", {"service", "sasl"}, &connection.sasl.service},
        {"saslServerRealm", {"serverRealm", "sasl"}, &connection.sasl.serverRealm},
        {"saslCanonicalizeHost", {"canonicalizeHost", "sasl"}, &connection.sasl.canonicalizeHost},
    };
}

QVariant ConnectionField::value() const {
    const auto get = [this]<class T>(const T* source) -> QVariant {
        if constexpr (std::is_enum_v<T>)
            return words[int(*source)];
        else
            return *source;
    };
    return std::visit(get, member);
}

void ConnectionField::setValue(const QVariant& value) const {
    const auto set = [&]<class T>(T* target) {
        if constexpr (std::is_enum_v<T>) {
            if (const qsizetype index = words.indexOf(value.toString()); index >= 0) *target = T(index);
        } else if constexpr (std::is_same_v<T, int>) {
            *target = std::clamp(value.toInt(), least, most);
        } else {
            *target = value.value<T>();
        }
    };
    std::visit(set, member);
}

Route Connection::route() const {
    if (!tunnel.on) return Route(hosts);
    return Route(hosts, Route::Ssh{tunnel.host.toStdString(), tunnel.user.toStdString(), tunnel.port});
}

} // namespace viv
