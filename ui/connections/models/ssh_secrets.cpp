#include "ui/connections/models/ssh_secrets.h"

#include "ui/bridge/text.h"
#include "ui/connections/models/secrets.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace viv {

namespace {

// Returns the name of the keychain item, written by an earlier version of the console, that can safely answer
// ssh's prompt, or an empty string. A passphrase is safe because it never leaves this machine. A password is
// sent only to the host that the connection itself names, and so never to a jump host.
QString oldSshItemFor(const Connection::Tunnel& tunnel, const zk::TunnelQuestion& question) {
    if (!question.keyFile.empty()) return kOldSshPassphraseItem;
    const QString account = fromUtf8(question.account);
    const QString user = tunnel.user.isEmpty() ? tunnel.host.section(u'@', 0, -2) : tunnel.user;
    const bool sameHost =
        account.section(u'@', -1).compare(tunnel.host.section(u'@', -1), Qt::CaseInsensitive) == 0;
    const bool sameUser = user.isEmpty() || user == account.section(u'@', 0, -2);
    return sameHost && sameUser ? QString(kOldSshPasswordItem) : QString();
}

} // namespace

QString sshSecretOwner(const Connection& connection, const zk::TunnelQuestion& question) {
    if (question.kind != zk::TunnelQuestion::Kind::Secret) return {};
    if (!question.keyFile.empty()) return QStringLiteral("key ") + fromUtf8(question.keyFile);
    if (question.account.empty()) return {};
    // Another port of the same host may lead to another machine.
    return QStringLiteral("account %1:%2")
        .arg(fromUtf8(question.account), QString::number(connection.tunnel.port));
}

void readSshSecret(Keychain& keychain, const Connection& connection, const zk::TunnelQuestion& question,
                   QObject* receiver, std::function<void(const Keychain::Reading&)> done) {
    const QString owner = sshSecretOwner(connection, question);
    if (owner.isEmpty()) return done({});
    const QString old = oldSshItemFor(connection.tunnel, question);
    keychain.read(inKeychain(connection, kSshSecretsItem), receiver,
                  [&keychain, connection, owner, old, receiver, done](const Keychain::Reading& item) {
                      const QJsonValue secret =
                          QJsonDocument::fromJson(item.secret.toUtf8()).object().value(owner);
                      if (secret.isString()) return done({true, secret.toString(), {}});
                      if (old.isEmpty() || !item.problem.isEmpty()) return done({false, {}, item.problem});
                      keychain.read(inKeychain(connection, old), receiver, done);
                  });
}

QString withSshSecret(const QString& item, const QString& owner, const QString& secret) {
    QJsonObject all = QJsonDocument::fromJson(item.toUtf8()).object();
    all[owner] = secret;
    return QString::fromUtf8(QJsonDocument(all).toJson(QJsonDocument::Compact));
}

} // namespace viv
