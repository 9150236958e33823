// The SSH passwords and passphrases of a connection in the keychain. One item holds all of them, as a JSON
// object whose keys name the account or key file that each belongs to. Use the functions on the GUI thread.
#pragma once

#include "base/tunnel_options.h"
#include "ui/bridge/keychain.h"
#include "ui/connections/models/connections.h"

#include <functional>

namespace viv {

// The names of the keychain items; see inKeychain(). The two kOld items come from an import or from an
// earlier version of the console, and do not record which account or key file their secret belongs to.
inline constexpr QLatin1String kSshSecretsItem("ssh-secrets"), kOldSshPassphraseItem("ssh-passphrase"),
    kOldSshPasswordItem("ssh-password");

// Returns the account or key file whose secret ssh asks for. If the result is empty, the question must be put
// to the user, and the answer must not be stored.
QString sshSecretOwner(const Connection& connection, const zk::TunnelQuestion& question);

// Calls `done` with the secret that was stored for the question's account or key file, if there is one.
void readSshSecret(Keychain& keychain, const Connection& connection, const zk::TunnelQuestion& question,
                   QObject* receiver, std::function<void(const Keychain::Reading&)> done);

// Returns the contents of kSshSecretsItem with this secret added or replaced.
QString withSshSecret(const QString& item, const QString& owner, const QString& secret);

} // namespace viv
