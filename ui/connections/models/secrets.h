// Secrets: what a connection needs and no file may hold, and a connection as the client's Options with them.
// Here for a moment only: on the way from a field or the keychain to the session.
#pragma once

#include "client/client.h"
#include "ui/bridge/keychain.h"
#include "ui/connections/models/connections.h"

#include <QMap>

namespace viv {

struct Secrets {
    QMap<QString, QString> byName; // names as below

    QString of(const QString& name) const { return byName.value(name); }
    // Returns the names of the secrets that the connection needs before it can be opened, and that are not
    // here.
    QStringList missingFor(const Connection& connection) const;
    bool suffice(const Connection& connection) const { return missingFor(connection).isEmpty(); }
};

// Names of secrets, which begin with the connection's ID in the keychain.
QString passwordOf(const QString& user); // of a digest identity
QString keyPassword();                   // of the key of our certificate
QString trustStorePassword();
QString saslPasswordOf(const QString& user);
// All that this connection may have.
QStringList secretNames(const Connection& connection);
bool isOfTunnel(const QString& name);
// Returns the name of a secret's keychain item. It includes the servers and the tunnel, or the SSH host for a
// secret of the tunnel, so that the secret is not found if the connection is changed to lead elsewhere.
QString inKeychain(const Connection& connection, const QString& name);

// These store a password of a saved connection, which is used only if the connection has keepSecrets set. The
// SSH password is sent only to the tunnel's own host. `done` is called on the GUI thread while `receiver`
// exists, with the cause of a failure or with an empty string.
void storeDigestPassword(Keychain& keychain, const Connection& saved, const QString& user,
                         const QString& password, QObject* receiver,
                         std::function<void(const QString& problem)> done);
void storeSshPassword(Keychain& keychain, const Connection& saved, const QString& password, QObject* receiver,
                      std::function<void(const QString& problem)> done);

// Returns true if the file is a JKS store, or a PEM file with an encrypted key.
bool isEncrypted(const QString& file);
// Replaces a leading "~/" with the home directory. Saved paths keep it, so that users can share them.
QString expandedPath(const QString& path);

// Returns the settings that optionsOf() turns into this login. The password is not among them.
Connection::Sasl saslSettingsOf(const zk::SaslOptions& options);
// Returns the connection with the TLS files and the SASL login that a session uses. For a lab, and for
// --connect, they do not come from the connection's own settings.
Connection withCredentialsOf(Connection connection, const zk::client::Options& options);
// Returns the passwords that a session uses.
Secrets secretsOf(const zk::client::Options& options);

// Who is asked on the way is for the caller to add (Options::tunnel). Error: a sentence that says what is
// wrong with it.
zk::Result<zk::client::Options> optionsOf(const Connection& connection, const Secrets& secrets = {});

} // namespace viv
