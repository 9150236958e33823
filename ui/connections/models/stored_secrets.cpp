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

// Returns the name that the first version gave to an item. It does not record the hosts.
QString itemWithoutHosts(const Connection& connection, const QString& name) {
    return connection.id + u'/' + name;
}

// Returns the names that earlier versions gave to a secret's item, the latest first.
QStringList earlierItemsOf(const Connection& connection, const QString& name) {
    // This name had the hosts as they were typed, and neither the SSH user nor the SSH port.
    QString hosts = connection.hosts.section(u'/', 0, 0);
    if (connection.tunnel.on) hosts += QStringLiteral(" by ") + connection.tunnel.host;
    const QString withTypedHosts = QStringLiteral("%1 (%2)/%3").arg(connection.id, hosts, name);

    QStringList items{itemWithoutHosts(connection, name)};
    if (!isOfTunnel(name) && withTypedHosts != inKeychain(connection, name)) items.prepend(withTypedHosts);
    return items;
}

// Returns every name under which a secret may be stored.
QStringList allItemsOf(const Connection& connection, const QString& name) {
    return QStringList(inKeychain(connection, name)) + earlierItemsOf(connection, name);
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

// Writes the item `to`, and deletes the items `replaced` once it has been read back.
void copyKeychainItem(Keychain& keychain, const QString& secret, const QString& to,
                      const QStringList& replaced, QObject* receiver, const OnKeychainFailure& failed) {
    keychain.write(to, secret, receiver, [=, &keychain](const QString& problem) {
        if (!problem.isEmpty()) return failed(notStoredText(problem));
        if (replaced.isEmpty()) return;

        keychain.read(to, receiver, [=, &keychain](const Keychain::Reading& copy) {
            if (!copy.found || copy.secret != secret) return;

            for (const QString& item : replaced)
                if (item.compare(to, Qt::CaseInsensitive) != 0) // Windows ignores the case of a name.
                    eraseKeychainItem(keychain, item, receiver, failed);
        });
    });
}

// Adds the secrets `names` to `found`. For the first of them, `attempt` counts the item names that were
// tried.
//
// An item with an earlier name is renamed now, and not at startup, because reading may prompt the user. If it
// does not record its hosts, updateSecrets() renames it after the user has confirmed them.
void readAndConvertSecrets(Keychain& keychain, const StoredSecrets& found, const QStringList& names,
                           int attempt, QObject* receiver,
                           const std::function<void(const StoredSecrets&)>& done) {
    if (names.isEmpty() || !found.problem.isEmpty()) return done(found);

    const QString& name = names.first();
    const QStringList items = allItemsOf(found.owner, name);
    const QString &current = items.first(), &item = items[attempt];

    keychain.read(item, receiver, [=, &keychain](const Keychain::Reading& reading) {
        if (!reading.found && reading.problem.isEmpty() && item != items.last())
            return readAndConvertSecrets(keychain, found, names, attempt + 1, receiver, done);

        StoredSecrets next = found;
        next.problem = reading.problem;
        if (reading.found) {
            const bool lacksHosts = item == itemWithoutHosts(found.owner, name);
            if (item != current && !lacksHosts) // If this fails, the next use tries again.
                copyKeychainItem(keychain, reading.secret, current, {item}, receiver, [](const QString&) {});

            next.secrets.byName[name] = reading.secret;
            next.lacksHosts = next.lacksHosts || lacksHosts;
        }
        readAndConvertSecrets(keychain, next, names.mid(1), 0, receiver, done);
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
    for (const QString& item : allItemsOf(saved, name))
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
    readAndConvertSecrets(*keychain, none, names, 0, receiver, done);
}

void writeSecrets(Keychain& keychain, const Connection& saved, const Secrets& secrets, QObject* receiver,
                  const OnKeychainFailure& failed) {
    for (const auto& [name, secret] : secrets.byName.asKeyValueRange())
        copyKeychainItem(keychain, secret, inKeychain(saved, name), earlierItemsOf(saved, name), receiver,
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
    for (const auto& [name, secret] : shown.secrets.byName.asKeyValueRange()) {
        if (!retained.contains(name)) continue;

        const QString target = inKeychain(after, name);
        const bool mustMove = shown.lacksHosts || inKeychain(shown.owner, name) != target;
        const QStringList replaced = before != nullptr ? allItemsOf(shown.owner, name) : QStringList();

        if (entered.of(name) == secret || !inDialog.contains(name)) {
            if (mustMove) copyKeychainItem(keychain, secret, target, replaced, receiver, failed);
        } else if (before != nullptr && (entered.of(name).isEmpty() || mustMove)) {
            eraseSecret(keychain, shown.owner, name, receiver, failed);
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
        eraseKeychainItem(keychain, itemWithoutHosts(saved, QStringLiteral("ssh")), receiver, failed);
}

} // namespace viv
