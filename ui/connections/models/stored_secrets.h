// Reads, moves and deletes the passwords of saved connections in the keychain. A password is deleted only if
// the user has given it up, or after its copy has been read back.
//
// Use the functions on the GUI thread. Callbacks run there while `receiver` exists.
#pragma once

#include "ui/bridge/keychain.h"
#include "ui/connections/models/secrets.h"

#include <functional>

namespace viv {

// The passwords that were read for a connection, except those of its tunnel.
struct StoredSecrets {
    Connection owner;
    Secrets secrets;
    QString problem;         // Why the keychain could not be read, if it could not.
    bool lacksHosts = false; // True if an item does not record its hosts, which the user must then confirm.
};

// Receives a message for the user about a password that could not be stored or deleted.
using OnKeychainFailure = std::function<void(const QString& message)>;

// Returns the message about passwords that were not stored because of this problem of the keychain.
QString notStoredText(const QString& problem);

// Calls `done` at once, with no passwords, if `keychain` is null or the connection does not store any.
void readSecrets(Keychain* keychain, const Connection& connection, QObject* receiver,
                 std::function<void(const StoredSecrets&)> done);

void writeSecrets(Keychain& keychain, const Connection& saved, const Secrets& secrets, QObject* receiver,
                  const OnKeychainFailure& failed);

// Updates the keychain after the connection dialog has saved `after`. The dialog showed the passwords
// `shown`, and ended with `entered`. `before` is the previous version of the connection, or null if it is new
// or a duplicate. Passwords that differ from those shown are not stored.
void updateSecrets(Keychain& keychain, const Connection* before, const Connection& after,
                   const StoredSecrets& shown, const Secrets& entered, QObject* receiver,
                   const OnKeychainFailure& failed);

// Returns a sentence that names the SSH passwords that updateSecrets() will delete because the tunnel has
// changed, or an empty string.
QString sshSecretDeletionText(const Connection& before, const Connection& after);

// Deletes all passwords of a connection.
void eraseSecrets(Keychain& keychain, const Connection& saved, QObject* receiver,
                  const OnKeychainFailure& failed);

} // namespace viv
