#include "ui/connections/models/secrets.h"

#include "base/text_file.h"
#include "ui/connections/models/ssh_secrets.h"

#include <QRandomGenerator>

namespace viv {

namespace {

zk::Error wrong(const QString& sentence) {
    return {make_error_code(zk::Errc::Malformed), zk::Sentence::data(sentence.toStdString())};
}

zk::TlsOptions tlsOf(const Connection::Tls& tls, const QString& password) {
    zk::TlsOptions options;
    options.trustStore.location = tls.trust.toStdString();
    options.keyStore.location = tls.certificate.toStdString();
    options.keyStore.keyLocation = tls.key.toStdString();
    options.keyStore.password = password.toStdString();
    options.hostnameVerification = tls.verifyHost;
    return options;
}

} // namespace

QString passwordOf(const QString& user) {
    return QStringLiteral("digest/") + user;
}
QString keyPassword() {
    return QStringLiteral("tls-key");
}
bool isOfTunnel(const QString& name) {
    return name == kSshSecretsItem || name == kOldSshPassphraseItem || name == kOldSshPasswordItem;
}

QStringList secretNames(const Connection& connection) {
    QStringList all;
    for (const QString& user : connection.users)
        all += passwordOf(user);
    if (connection.tls.on) all += keyPassword();
    if (connection.tunnel.on) all << kSshSecretsItem << kOldSshPassphraseItem << kOldSshPasswordItem;
    return all;
}

QString inKeychain(const Connection& connection, const QString& name) {
    QString machines = connection.tunnel.host;
    if (!isOfTunnel(name)) {
        machines = connection.hosts.section(QLatin1Char('/'), 0, 0);
        if (connection.tunnel.on) machines += QStringLiteral(" by ") + connection.tunnel.host;
    }
    return QStringLiteral("%1 (%2)/%3").arg(connection.name, machines, name);
}

QString formerlyInKeychain(const Connection& connection, const QString& name) {
    return connection.name + QLatin1Char('/') + name;
}

bool isEncrypted(const QString& file) {
    const auto text = zk::readTextFile(file.toStdString(), zk::kSmallFileLimit);
    return text && text->find("ENCRYPTED") != std::string::npos;
}

bool Secrets::suffice(const Connection& connection) const {
    for (const QString& user : connection.users)
        if (of(passwordOf(user)).isEmpty()) return false;
    const Connection::Tls& tls = connection.tls;
    return !tls.on || !of(keyPassword()).isEmpty() ||
           !isEncrypted(tls.key.isEmpty() ? tls.certificate : tls.key);
}

zk::Result<zk::client::Options> optionsOf(const Connection& connection, const Secrets& secrets) {
    auto parsed = zk::client::parseConnectString(connection.hosts.trimmed().toStdString());
    if (!parsed) return parsed.error();
    zk::client::Options options;
    options.connect = *parsed;
    options.seed = QRandomGenerator::global()->generate64();
    options.sessionTimeout = std::chrono::seconds(connection.timeoutSeconds);
    options.readOnly = connection.readOnly;
    for (const QString& user : connection.users)
        options.identities.push_back(
            {"digest", (user + QLatin1Char(':') + secrets.of(passwordOf(user))).toStdString()});
    if (connection.tls.on) {
        if (connection.tls.certificate.isEmpty() && !connection.tls.key.isEmpty())
            return wrong(Connections::tr("Choose the client certificate that belongs to this key."));
        options.tls = tlsOf(connection.tls, secrets.of(keyPassword()));
    }
    if (connection.tunnel.on) {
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
