#include "ui/connections/models/secrets.h"

#include "base/text_file.h"
#include "client/target.h"
#include "ui/bridge/text.h"
#include "ui/connections/models/ssh_secrets.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QRandomGenerator>

namespace viv {

namespace {

zk::Error wrong(const QString& sentence) {
    return {make_error_code(zk::Errc::Malformed), zk::Sentence::data(sentence.toStdString())};
}

zk::TlsOptions tlsOf(const Connection::Tls& tls, const Secrets& secrets) {
    zk::TlsOptions options;
    options.trustStore.location = expandedPath(tls.trust).toStdString();
    options.trustStore.password = secrets.of(trustStorePassword()).toStdString();
    options.keyStore.location = expandedPath(tls.certificate).toStdString();
    options.keyStore.keyLocation = expandedPath(tls.key).toStdString();
    options.keyStore.password = secrets.of(keyPassword()).toStdString();
    options.hostnameVerification = tls.verifyHost;
    return options;
}

zk::SaslOptions saslOptionsOf(const Connection::Sasl& sasl, const Secrets& secrets) {
    zk::SaslOptions options;
    if (sasl.method == Connection::Sasl::Method::Password) {
        options.login.user = sasl.user.toStdString();
        options.login.password = secrets.of(saslPasswordOf(sasl.user)).toStdString();
        return options;
    }
    options.login.mechanism = zk::SaslLogin::Mechanism::Kerberos;
    options.login.principal = sasl.principal.toStdString();
    options.login.keyTab = sasl.keyTab.toStdString();
    options.login.ticketCache = sasl.ticketCache.toStdString();
    if (sasl.service.contains(u'/') || sasl.service.contains(u'@'))
        options.serverPrincipal = sasl.service.toStdString();
    else if (!sasl.service.isEmpty())
        options.service = sasl.service.toStdString();
    options.serverRealm = sasl.serverRealm.toStdString();
    options.canonicalizeHost = sasl.canonicalizeHost;
    return options;
}

} // namespace

QString passwordOf(const QString& user) {
    return QStringLiteral("digest/") + user;
}
QString keyPassword() {
    return QStringLiteral("tls-key");
}
QString trustStorePassword() {
    return QStringLiteral("tls-trust");
}
QString saslPasswordOf(const QString& user) {
    return QStringLiteral("sasl/") + user;
}
bool isOfTunnel(const QString& name) {
    return name == kSshSecretsItem || name == kOldSshPassphraseItem || name == kOldSshPasswordItem;
}

QStringList secretNames(const Connection& connection) {
    QStringList all;
    for (const QString& user : connection.users)
        all += passwordOf(user);
    if (connection.sasl.method == Connection::Sasl::Method::Password)
        all += saslPasswordOf(connection.sasl.user);
    if (connection.tls.on) all += keyPassword();
    if (connection.tls.on && !connection.tls.trust.isEmpty()) all += trustStorePassword();
    if (connection.tunnel.on) all << kSshSecretsItem << kOldSshPassphraseItem << kOldSshPasswordItem;
    return all;
}

QString inKeychain(const Connection& connection, const QString& name) {
    const QString machines =
        isOfTunnel(name) ? connection.tunnel.host : fromUtf8(connection.route().withoutChroot().key());
    return QStringLiteral("%1 (%2)/%3").arg(connection.id, machines, name);
}

void storeDigestPassword(Keychain& keychain, const Connection& saved, const QString& user,
                         const QString& password, QObject* receiver,
                         std::function<void(const QString& problem)> done) {
    keychain.write(inKeychain(saved, passwordOf(user)), password, receiver, std::move(done));
}

void storeSshPassword(Keychain& keychain, const Connection& saved, const QString& password, QObject* receiver,
                      std::function<void(const QString& problem)> done) {
    keychain.write(inKeychain(saved, kOldSshPasswordItem), password, receiver, std::move(done));
}

QString expandedPath(const QString& path) {
    return path.startsWith(u"~/") ? QDir::homePath() + path.mid(1) : path;
}

bool isEncrypted(const QString& file) {
    const auto text = zk::readTextFile(file.toStdString(), zk::kSmallFileLimit);
    if (text && text->find("ENCRYPTED") != std::string::npos) return true;
    QFile store(file);
    return QFileInfo(file).isFile() && store.open(QIODevice::ReadOnly) && store.read(4) == "\xFE\xED\xFE\xED";
}

QStringList Secrets::missingFor(const Connection& connection) const {
    QStringList names;
    for (const QString& user : connection.users)
        names += passwordOf(user);
    if (connection.sasl.method == Connection::Sasl::Method::Password)
        names += saslPasswordOf(connection.sasl.user);
    const Connection::Tls& tls = connection.tls;
    if (tls.on && of(keyPassword()).isEmpty() &&
        isEncrypted(expandedPath(tls.key.isEmpty() ? tls.certificate : tls.key)))
        names += keyPassword();

    names.removeIf([this](const QString& name) { return !of(name).isEmpty(); });
    return names;
}

Connection::Sasl saslSettingsOf(const zk::SaslOptions& options) {
    using Method = Connection::Sasl::Method;
    const zk::SaslLogin& login = options.login;
    if (login.mechanism == zk::SaslLogin::Mechanism::Digest)
        return {.method = Method::Password, .user = fromUtf8(login.user)};
    const std::string& service = options.serverPrincipal.empty() ? options.service : options.serverPrincipal;
    return {.method = Method::Kerberos,
            .principal = fromUtf8(login.principal),
            .keyTab = fromUtf8(login.keyTab),
            .ticketCache = fromUtf8(login.ticketCache),
            .service = service == zk::SaslOptions().service ? QString() : fromUtf8(service),
            .serverRealm = fromUtf8(options.serverRealm),
            .canonicalizeHost = options.canonicalizeHost};
}

Connection withCredentialsOf(Connection connection, const zk::client::Options& options) {
    if (options.sasl) connection.sasl = saslSettingsOf(*options.sasl);
    if (const auto& tls = options.tls)
        connection.tls = {true, fromUtf8(tls->trustStore.location), fromUtf8(tls->keyStore.location),
                          fromUtf8(tls->keyStore.keyLocation), tls->hostnameVerification};
    return connection;
}

Secrets secretsOf(const zk::client::Options& options) {
    Secrets secrets;
    const auto add = [&secrets](const QString& name, std::string_view secret) {
        if (!secret.empty()) secrets.byName[name] = fromUtf8(secret);
    };
    for (const auto& [scheme, auth] : options.identities)
        if (const auto colon = auth.find(':'); scheme == "digest" && colon != auth.npos)
            add(passwordOf(fromUtf8(auth.substr(0, colon))), auth.substr(colon + 1));
    if (options.sasl) add(saslPasswordOf(fromUtf8(options.sasl->login.user)), options.sasl->login.password);
    if (options.tls) {
        add(keyPassword(), options.tls->keyStore.password);
        add(trustStorePassword(), options.tls->trustStore.password);
    }
    return secrets;
}

zk::Result<zk::client::Options> optionsOf(const Connection& connection, const Secrets& secrets) {
    auto parsed = zk::client::parseServers(connection.hosts.trimmed().toStdString());
    if (!parsed) return parsed.error();
    zk::client::Options options;
    options.connect = *parsed;
    options.seed = QRandomGenerator::global()->generate64();
    options.sessionTimeout = std::chrono::seconds(connection.timeoutSeconds);
    options.readOnly = options.acceptReadOnly = connection.readOnly;
    for (const QString& user : connection.users)
        options.identities.push_back(
            {"digest", (user + QLatin1Char(':') + secrets.of(passwordOf(user))).toStdString()});
    if (connection.sasl.method == Connection::Sasl::Method::Password && connection.sasl.user.isEmpty())
        return wrong(Connections::tr("Enter the user name on the SASL/Kerberos tab."));
    if (connection.sasl.method != Connection::Sasl::Method::None)
        options.sasl = saslOptionsOf(connection.sasl, secrets);
    if (connection.tls.on) {
        if (connection.tls.certificate.isEmpty() && !connection.tls.key.isEmpty())
            return wrong(Connections::tr("Choose the client certificate that belongs to this key."));
        options.tls = tlsOf(connection.tls, secrets);
    }
    if (connection.tunnel.on) {
        if (zk::client::targetOf(options.connect.servers))
            return wrong(Connections::tr(
                "An SSH tunnel cannot be combined with Kubernetes, Docker or Podman. Turn the tunnel off."));
        if (connection.tunnel.host.isEmpty())
            return wrong(Connections::tr("Enter the SSH host for the tunnel."));
        options.tunnel.emplace();
        options.tunnel->host = connection.tunnel.host.toStdString();
        options.tunnel->port = std::uint16_t(connection.tunnel.port);
        options.tunnel->user = connection.tunnel.user.toStdString();
        options.tunnel->keyFile = connection.tunnel.keyFile.toStdString();
    }
    return options;
}

} // namespace viv
