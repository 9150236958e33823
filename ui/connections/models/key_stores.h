// The key store and the trust store of a connection, and the passwords that open them.
#pragma once

#include "ensemble/examiner.h"
#include "ui/connections/models/secrets.h"

#include <QStringList>

namespace viv {

// Returns the key store if `name` is keyPassword(), and otherwise the trust store.
zk::KeyStore storeOpenedBy(const QString& name, const Connection::Tls& tls, const Secrets& secrets);

// Returns the file that the password `name` opens. If the key has its own file, that is not the certificate.
QString fileOpenedBy(const QString& name, const Connection::Tls& tls);

// Returns the names of the TLS passwords that are missing or wrong. It reads the files on the calling thread.
// The result is empty if `examiner` is null.
QStringList lockedStoresOf(const Connection::Tls& tls, const Secrets& secrets,
                           zk::ensemble::Examiner* examiner);

} // namespace viv
