#include "ui/connections/models/key_stores.h"

namespace viv {

zk::KeyStore storeOpenedBy(const QString& name, const Connection::Tls& tls, const Secrets& secrets) {
    zk::KeyStore store;
    store.location = expandedPath(name == keyPassword() ? tls.certificate : tls.trust).toStdString();
    if (name == keyPassword()) store.keyLocation = expandedPath(tls.key).toStdString();
    store.password = secrets.of(name).toStdString();
    return store;
}

QString fileOpenedBy(const QString& name, const Connection::Tls& tls) {
    const zk::KeyStore store = storeOpenedBy(name, tls, {});
    return QString::fromStdString(store.keyLocation.empty() ? store.location : store.keyLocation);
}

QStringList lockedStoresOf(const Connection::Tls& tls, const Secrets& secrets,
                           zk::ensemble::Examiner* examiner) {
    QStringList names;
    if (!tls.on || examiner == nullptr) return names;

    for (const QString& name : {keyPassword(), trustStorePassword()}) {
        const zk::KeyStore store = storeOpenedBy(name, tls, secrets);
        if (store.location.empty()) continue;
        const auto read = examiner->certificatesIn(store);
        if (!read && read.error().code == boost::system::errc::permission_denied) names += name;
    }
    return names;
}

} // namespace viv
