#include "ui/connections/models/stored_secrets.h"

#include "ui/connections/models/ssh_secrets.h"

#include <utility>

namespace viv {
namespace {

// Includes the secrets of TLS and of the tunnel while those are turned off, which does not give them up.
QStringList retainedSecretNames(Connection connection) {
    if (!connection.keepSecrets) return {};
    connection.tls.on = true;
    connection.tunnel.on = !connection.tunnel.host.isEmpty();
    return secretNames(connection);
}

void readRemainingSecrets(Keychain& keychain, StoredSecrets found, QStringList names, QObject* receiver,
                          const std::function<void(const StoredSecrets&)>& done) {
    if (names.isEmpty() || !found.problem.isEmpty()) return done(found);

    const QString name = names.takeFirst();
    const QString current = inKeychain(found.owner, name), former = formerlyInKeychain(found.owner, name);
    const auto take = [=, &keychain](const QString& item, const Keychain::Reading& reading) {
        StoredSecrets next = found;
        next.problem = reading.problem;
        if (reading.found) {
            next.secrets.byName[name] = reading.secret;
            next.items[name] = item;
            next.lacksHosts = next.lacksHosts || item == former;
        }
        readRemainingSecrets(keychain, next, names, receiver, done);
    };

    keychain.read(current, receiver, [=, &keychain](const Keychain::Reading& reading) {
        if (reading.found || !reading.problem.isEmpty()) return take(current, reading);
        keychain.read(former, receiver, [=](const Keychain::Reading& older) { take(former, older); });
    });
}

void eraseKeychainItem(Keychain& keychain, const QString& item, QObject* receiver,
                       const OnKeychainFailure& failed) {
    keychain.erase(item, receiver, [failed](const QString& problem) {
        if (problem.isEmpty()) return;
        failed(QObject::tr(
                   "The saved passwords could not be deleted: %1. Delete the “vivarium” items that you no "
                   "longer need in the system keychain.")
                   .arg(problem));
    });
}

// Writes the item `to`. Deletes the item `replaced`, if one is named, once the new one has been read back.
void copyKeychainItem(Keychain& keychain, const QString& secret, const QString& to, const QString& replaced,
                      QObject* receiver, const OnKeychainFailure& failed) {
    keychain.write(to, secret, receiver, [=, &keychain](const QString& problem) {
        if (!problem.isEmpty()) return failed(notStoredText(problem));
        if (replaced.isEmpty()) return;
        keychain.read(to, receiver, [=, &keychain](const Keychain::Reading& copy) {
            if (copy.found && copy.secret == secret) eraseKeychainItem(keychain, replaced, receiver, failed);
        });
    });
}

// Returns true if a secret of the tunnel does not apply to `after`. An imported SSH password does not record
// its account, so it is valid only for the same user and port.
bool isForOtherSshAccount(const QString& name, const Connection::Tunnel& before,
                          const Connection::Tunnel& after) {
    if (before.host != after.host) return isOfTunnel(name);
    return name == kOldSshPasswordItem && (before.user != after.user || before.port != after.port);
}

void copyTunnelSecrets(Keychain& keychain, const Connection& from, const Connection& to, QObject* receiver,
                       const OnKeychainFailure& failed) {
    if (!from.keepSecrets) return;
    for (const QString& name : retainedSecretNames(to)) {
        if (!isOfTunnel(name) || isForOtherSshAccount(name, from.tunnel, to.tunnel)) continue;
        keychain.read(inKeychain(from, name), receiver, [=, &keychain](const Keychain::Reading& reading) {
            if (!reading.problem.isEmpty()) return failed(notStoredText(reading.problem));
            if (reading.found)
                copyKeychainItem(keychain, reading.secret, inKeychain(to, name), {}, receiver, failed);
        });
    }
}

void eraseSecret(Keychain& keychain, const Connection& saved, const QString& name, QObject* receiver,
                 const OnKeychainFailure& failed) {
    for (const QString& item : {inKeychain(saved, name), formerlyInKeychain(saved, name)})
        eraseKeychainItem(keychain, item, receiver, failed);
}

} // namespace

QString notStoredText(const QString& problem) {
    return QObject::tr("The passwords could not be saved: %1. You must enter them each time you connect.")
        .arg(problem);
}

void readSecrets(Keychain* keychain, const Connection& connection, QObject* receiver,
                 std::function<void(const StoredSecrets&)> done) {
    StoredSecrets none;
    none.owner = connection;
    if (keychain == nullptr || !connection.keepSecrets || connection.id.isEmpty()) return done(none);

    QStringList names = secretNames(connection);
    names.removeIf(isOfTunnel); // These are read when ssh asks for them.
    readRemainingSecrets(*keychain, none, names, receiver, done);
}

void writeSecrets(Keychain& keychain, const Connection& saved, const Secrets& secrets, QObject* receiver,
                  const OnKeychainFailure& failed) {
    for (const auto& [name, secret] : secrets.byName.asKeyValueRange())
        copyKeychainItem(keychain, secret, inKeychain(saved, name), formerlyInKeychain(saved, name), receiver,
                         failed);
}

void updateSecrets(Keychain& keychain, const Connection* before, const Connection& after,
                   const StoredSecrets& shown, const Secrets& entered, QObject* receiver,
                   const OnKeychainFailure& failed) {
    const QStringList retained = retainedSecretNames(after);
    if (before == nullptr) {
        copyTunnelSecrets(keychain, shown.owner, after, receiver, failed);
    } else {
        for (const QString& name : retainedSecretNames(*before))
            if (!retained.contains(name) || isForOtherSshAccount(name, before->tunnel, after.tunnel))
                eraseSecret(keychain, *before, name, receiver, failed);
    }

    const QStringList inDialog = secretNames(after);
    for (const auto& [name, item] : shown.items.asKeyValueRange()) {
        if (!retained.contains(name)) continue;
        const QString secret = shown.secrets.of(name), target = inKeychain(after, name);
        const QString replaced = before != nullptr ? item : QString();

        if (entered.of(name) == secret || !inDialog.contains(name)) {
            if (item != target) copyKeychainItem(keychain, secret, target, replaced, receiver, failed);
        } else if (before != nullptr && (entered.of(name).isEmpty() || item != target)) {
            eraseKeychainItem(keychain, item, receiver, failed);
        }
    }
}

QString sshSecretDeletionText(const Connection& before, const Connection& after) {
    const QStringList stored = retainedSecretNames(before);
    const auto deletes = [&](const QString& name) {
        return stored.contains(name) && isForOtherSshAccount(name, before.tunnel, after.tunnel);
    };

    if (deletes(kSshSecretsItem))
        return QObject::tr(
                   "The SSH host has changed. Saving deletes any SSH password or passphrase that this "
                   "connection has stored for %1.")
            .arg(before.tunnel.host);
    if (deletes(kOldSshPasswordItem))
        return QObject::tr(
            "The SSH user or port has changed. If this connection has an imported SSH password, "
            "saving deletes it.");
    return {};
}

void eraseSecrets(Keychain& keychain, const Connection& saved, QObject* receiver,
                  const OnKeychainFailure& failed) {
    for (const QString& name : retainedSecretNames(saved))
        eraseSecret(keychain, saved, name, receiver, failed);
    if (saved.keepSecrets)
        eraseKeychainItem(keychain, formerlyInKeychain(saved, QStringLiteral("ssh")), receiver, failed);
}

} // namespace viv
