#include "ui/bridge/keychain_lock.h"

#include <QDBusConnection>
#include <QDBusMessage>
#include <QDBusMetaType>
#include <QDBusObjectPath>
#include <QMap>

namespace viv {

bool isKeychainItemLocked(const QString& service, const QString& name) {
    using Attributes = QMap<QString, QString>;
    qDBusRegisterMetaType<Attributes>();

    // QtKeychain identifies its items by these two attributes.
    const Attributes attributes{{QStringLiteral("server"), service}, {QStringLiteral("user"), name}};
    QDBusMessage search = QDBusMessage::createMethodCall(
        QStringLiteral("org.freedesktop.secrets"), QStringLiteral("/org/freedesktop/secrets"),
        QStringLiteral("org.freedesktop.Secret.Service"), QStringLiteral("SearchItems"));
    search.setAutoStartService(false); // The desktop may use another keychain.
    search << QVariant::fromValue(attributes);

    // The response lists the unlocked items, and then the locked ones.
    const QVariantList lists = QDBusConnection::sessionBus().call(search).arguments();
    return lists.size() == 2 && !qdbus_cast<QList<QDBusObjectPath>>(lists[1]).isEmpty();
}

} // namespace viv
